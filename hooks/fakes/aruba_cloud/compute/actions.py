"""The actions of a server: power, and attaching or detaching other resources (api §8.9).

An action sets the server, and the volumes and elastic IPs that it attaches or detaches, to `Updating`. Both
sides show the new link when the action is complete.
"""

from __future__ import annotations

from collections.abc import Callable
from datetime import datetime

from hooks.fakes.aruba_cloud import lifecycle
from hooks.fakes.aruba_cloud.compute import references
from hooks.fakes.aruba_cloud.compute.server import assign_addresses
from hooks.fakes.aruba_cloud.errors import dependency, not_settled, wrong_state
from hooks.fakes.aruba_cloud.network.elasticip import ELASTIC_IP
from hooks.fakes.aruba_cloud.network.security import SECURITY_GROUP
from hooks.fakes.aruba_cloud.network.subnet import SUBNET
from hooks.fakes.aruba_cloud.resource import TRANSITORY_STATES, Json, Kind, Resource
from hooks.fakes.aruba_cloud.storage.volume import VOLUME
from hooks.fakes.aruba_cloud.validation import BodyReader, last_segment, require_unused
from hooks.fakes.aruba_cloud.world import World

Action = Callable[[World, Resource, BodyReader], None]


def switch_power(from_state: str, to_state: str, world: World, server: Resource, reader: BodyReader) -> None:
    if server.state != from_state:
        raise not_settled("cloudServer")

    def on_done(time: datetime) -> None:
        server.hidden["power"] = to_state

    lifecycle.begin_transition(world, server, "Updating", "action", on_done)


def change_volumes(world: World, server: Resource, reader: BodyReader) -> None:
    to_add = [_require_unused(world, server, VOLUME, uri) for uri in reader.uris("volumesToAttach")]
    to_remove = [_require_attached(server, VOLUME, uri) for uri in reader.uris("volumesToDetach")]
    for volume in to_add:
        references.check_zone(reader, volume, server.properties["dataCenter"], "volumesToAttach")
    reader.check()
    if server.hidden["boot"] in to_remove:
        raise dependency("boot volume can't be detached")
    _begin_attachment(world, server, to_add, to_remove, "attach")


def change_elastic_ips(world: World, server: Resource, reader: BodyReader) -> None:
    to_add = [_require_unused(world, server, ELASTIC_IP, uri) for uri in reader.uris("elasticIPsToAssociate")]
    to_remove = [_require_attached(server, ELASTIC_IP, uri) for uri in reader.uris("elasticIPsToDisassociate")]
    reader.check()
    _begin_attachment(world, server, to_add, to_remove, "action")


def change_groups(world: World, server: Resource, reader: BodyReader) -> None:
    to_add = references.require_in_vpc(world, server.hidden["vpc"], SECURITY_GROUP, reader, "securityGroupsToAssociate")
    to_remove = [_require_attached(server, SECURITY_GROUP, uri) for uri in reader.uris("securityGroupsToDisassociate")]
    reader.check()
    _check_change(world, server, SECURITY_GROUP, to_add, to_remove)
    lifecycle.begin_transition(world, server, "Updating", "action", _relink_callback(server, to_add, to_remove))


def change_subnets(world: World, server: Resource, reader: BodyReader) -> None:
    to_add = references.require_in_vpc(world, server.hidden["vpc"], SUBNET, reader, "subnetsToAssociate")
    to_remove = [_require_attached(server, SUBNET, uri) for uri in reader.uris("subnetsToDisassociate")]
    reader.check()
    _check_change(world, server, SUBNET, to_add, to_remove)
    relink = _relink_callback(server, to_add, to_remove)

    def on_done(time: datetime) -> None:
        relink(time)
        interfaces = [interface for interface in server.hidden["interfaces"] if interface["subnet"] not in to_remove]
        connected = [interface["subnet"] for interface in interfaces]
        added: list[Json] = [{"subnet": net, "mac": None, "ip": None} for net in to_add if net not in connected]
        server.hidden["interfaces"] = interfaces + added
        assign_addresses(world, server)

    lifecycle.begin_transition(world, server, "Updating", "action", on_done)


def restore_boot_volume(world: World, server: Resource, reader: BodyReader) -> None:
    """Restores the boot volume from another volume. The attached volumes do not change."""
    uri = reader.uri("volumeToRestore", required=True)
    reader.check()
    _require_unused(world, server, VOLUME, uri or "")
    lifecycle.begin_transition(world, server, "Updating", "action")


def refuse_while_changing(server: Resource) -> None:
    if server.state in TRANSITORY_STATES:
        raise wrong_state()
    if not server.settled:
        raise not_settled("cloudServer")


def _require_unused(world: World, server: Resource, kind: Kind, uri: str) -> Resource:
    return require_unused(world, server.project, kind, uri, kind.typology)


def _require_attached(server: Resource, kind: Kind, uri: str) -> Resource:
    for other in server.linked(kind.name):
        if other.id == last_segment(uri):
            return other
    raise dependency(f"{kind.typology} is not associated")


def _check_change(world: World, server: Resource, kind: Kind, added: list[Resource], removed: list[Resource]) -> None:
    """Raises an error if the server would lose its last subnet or security group, or get one twice."""
    if world.quirks.refuse_second_associate and set(added) & set(server.linked(kind.name)):
        raise dependency(f"{kind.typology} is already associated")
    if not {*server.linked(kind.name), *added} - set(removed):
        raise dependency(f"at least one {kind.typology} must remain")


def _begin_attachment(
    world: World, server: Resource, added: list[Resource], removed: list[Resource], action: str
) -> None:
    """Changes the server and the other resources at the same time; both are `Updating` equally long."""
    lifecycle.begin_transition(world, server, "Updating", action, _relink_callback(server, added, removed))
    duration = world.timings.duration(server.kind.name, action)
    for other in (*added, *removed):
        lifecycle.begin_timed_transition(world, other, "Updating", duration)


def _relink_callback(server: Resource, to_add: list[Resource], to_remove: list[Resource]) -> Callable[[datetime], None]:
    def on_done(time: datetime) -> None:
        for other in to_remove:
            lifecycle.unbind_resource(server, other, time)
        for other in to_add:
            if other.alive:
                lifecycle.bind_resource(server, other, time)

    return on_done
