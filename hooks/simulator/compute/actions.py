"""The actions of a server: power, and attaching or detaching other resources (api §8.9).

During an action the server is `Updating`, and so are the volumes and elastic IPs that it attaches or detaches. Both
sides show the new link when the action is complete.
"""

from __future__ import annotations

from collections.abc import Callable
from datetime import datetime

from hooks.simulator import lifecycle
from hooks.simulator.compute import references
from hooks.simulator.compute.server import assign_addresses, bind
from hooks.simulator.errors import dependency, not_settled, wrong_state
from hooks.simulator.network.elasticip import ELASTIC_IP
from hooks.simulator.network.security import SECURITY_GROUP
from hooks.simulator.network.subnet import SUBNET
from hooks.simulator.resource import TRANSITORY, Json, Kind, Resource, unlink
from hooks.simulator.storage.volume import VOLUME
from hooks.simulator.validation import Reader, last_segment
from hooks.simulator.world import World

Action = Callable[[World, Resource, Reader], None]


def power(end: str, needed: str) -> Action:
    """Returns `poweron` (from Stopped to Active) or `poweroff` (from Active to Stopped)."""

    def act(world: World, server: Resource, sent: Reader) -> None:
        if server.state != needed:
            raise not_settled("cloudServer")

        def done(when: datetime) -> None:
            server.hidden["power"] = end

        lifecycle.begin(world, server, "Updating", "action", done)

    return act


def volumes(world: World, server: Resource, sent: Reader) -> None:
    to_add = [_free_resource(world, server, VOLUME, uri) for uri in sent.uris("volumesToAttach")]
    to_remove = [_bound_resource(server, VOLUME, uri) for uri in sent.uris("volumesToDetach")]
    for volume in to_add:
        references.check_zone(sent, volume, server.properties["dataCenter"], "volumesToAttach")
    sent.check()
    if server.hidden["boot"] in to_remove:
        raise dependency("boot volume can't be detached")
    _change_both(world, server, to_add, to_remove, "attach")


def elastic_ips(world: World, server: Resource, sent: Reader) -> None:
    to_add = [_free_resource(world, server, ELASTIC_IP, uri) for uri in sent.uris("elasticIPsToAssociate")]
    to_remove = [_bound_resource(server, ELASTIC_IP, uri) for uri in sent.uris("elasticIPsToDisassociate")]
    sent.check()
    _change_both(world, server, to_add, to_remove, "action")


def groups(world: World, server: Resource, sent: Reader) -> None:
    to_add = references.in_vpc(world, server.hidden["vpc"], SECURITY_GROUP, sent, "securityGroupsToAssociate")
    to_remove = [_bound_resource(server, SECURITY_GROUP, uri) for uri in sent.uris("securityGroupsToDisassociate")]
    sent.check()
    _check_change(world, server, SECURITY_GROUP, to_add, to_remove)
    lifecycle.begin(world, server, "Updating", "action", _relink(server, to_add, to_remove))


def subnets(world: World, server: Resource, sent: Reader) -> None:
    to_add = references.in_vpc(world, server.hidden["vpc"], SUBNET, sent, "subnetsToAssociate")
    to_remove = [_bound_resource(server, SUBNET, uri) for uri in sent.uris("subnetsToDisassociate")]
    sent.check()
    _check_change(world, server, SUBNET, to_add, to_remove)
    relink = _relink(server, to_add, to_remove)

    def done(when: datetime) -> None:
        relink(when)
        interfaces = [one for one in server.hidden["interfaces"] if one["subnet"] not in to_remove]
        connected = [one["subnet"] for one in interfaces]
        added: list[Json] = [{"subnet": one, "mac": None, "ip": None} for one in to_add if one not in connected]
        server.hidden["interfaces"] = interfaces + added
        assign_addresses(world, server)

    lifecycle.begin(world, server, "Updating", "action", done)


def restore(world: World, server: Resource, sent: Reader) -> None:
    """Restores the boot volume from another volume. The attached volumes do not change."""
    uri = sent.uri("volumeToRestore", required=True)
    sent.check()
    _free_resource(world, server, VOLUME, uri or "")
    lifecycle.begin(world, server, "Updating", "action")


def refuse_while_changing(server: Resource) -> None:
    if server.state in TRANSITORY:
        raise wrong_state()
    if not server.settled:
        raise not_settled("cloudServer")


def _free_resource(world: World, server: Resource, kind: Kind, uri: str) -> Resource:
    found = references.required_resource(world, server.project, kind, uri, kind.typology)
    references.check_free(found, kind.typology)
    return found


def _bound_resource(server: Resource, kind: Kind, uri: str) -> Resource:
    for one in server.bound(kind.name):
        if one.id == last_segment(uri):
            return one
    raise dependency(f"{kind.typology} is not associated")


def _check_change(
    world: World, server: Resource, kind: Kind, to_add: list[Resource], to_remove: list[Resource]
) -> None:
    """Raises an error if the server would lose its last subnet or security group, or get one twice."""
    if world.quirks.refuse_second_associate and set(to_add) & set(server.bound(kind.name)):
        raise dependency(f"{kind.typology} is already associated")
    if not {*server.bound(kind.name), *to_add} - set(to_remove):
        raise dependency(f"at least one {kind.typology} must remain")


def _change_both(
    world: World, server: Resource, to_add: list[Resource], to_remove: list[Resource], operation: str
) -> None:
    """Changes the server and the other resources at the same time; both are `Updating` equally long."""
    lifecycle.begin(world, server, "Updating", operation, _relink(server, to_add, to_remove))
    pace = world.timings.pace(server.kind.name, operation)
    for one in (*to_add, *to_remove):
        lifecycle.begin_with_pace(world, one, "Updating", pace)


def _relink(server: Resource, to_add: list[Resource], to_remove: list[Resource]) -> Callable[[datetime], None]:
    def done(when: datetime) -> None:
        for one in to_remove:
            unlink(server, one)
            lifecycle.refresh_state(one, when)
        for one in to_add:
            if one.alive:
                bind(server, one, when)

    return done
