"""Peerings and their routes (api §8.16). Each has a mirror in the other VPC, and the two go together."""

from __future__ import annotations

from datetime import datetime

from hooks.simulator import wire
from hooks.simulator.compute.references import ready
from hooks.simulator.errors import dependency
from hooks.simulator.network.addresses import subnet_with
from hooks.simulator.network.vpc import VPC
from hooks.simulator.resource import Json, Kind, Resource, link
from hooks.simulator.rules import Draft, Rules
from hooks.simulator.validation import last_segment, read_plan
from hooks.simulator.world import World

PEERING = Kind("VPCPeering", "vpcPeerings", "vpcPeering", VPC, "Aruba.Network")
PEERING_ROUTE = Kind("VPCPeeringRoute", "vpcPeeringRoutes", "vpcPeeringRoute", PEERING, "Aruba.Network", binds=True)
LOCAL, REMOTE = "localNetworkAddress", "remoteNetworkAddress"


class _Mirrored(Rules):
    filters = False
    deleted_flag = "ignoreDeletedStatus"

    def completed(self, world: World, resource: Resource, when: datetime) -> None:
        _other(resource).enter("Active", when)


class PeeringRules(_Mirrored):
    kind = PEERING
    parts = ("VPCPeeringRoute",)

    def draft(self, world: World, draft: Draft) -> Json:
        draft.properties.uri("remoteVpc", required=True)
        draft.check()
        remote = _remote(world, draft)
        if remote is draft.parent:
            draft.properties.note("remoteVpc", "a vpc cannot be peered with itself")
        return {"linkedResources": [], "remoteVpc": wire.reference(world, remote)}

    def created(self, world: World, resource: Resource, draft: Draft) -> None:
        assert resource.parent is not None
        resource.region = None
        back = {"linkedResources": [], "remoteVpc": wire.reference(world, resource.parent)}
        _mirror(world, resource, _remote(world, draft), back)

    def extras(self, resource: Resource) -> Json:
        other, original = _other(resource), not resource.hidden.get("mirror")
        private = {"reversedVpcPeeringId": other.id, "reversedVpcPeeringUri": other.uri, "originalRequest": original}
        return {"data": {"private": private}}


class PeeringRouteRules(_Mirrored):
    kind = PEERING_ROUTE

    def draft(self, world: World, draft: Draft) -> Json:
        ranges = {name: draft.properties.text(name, required=True) for name in (LOCAL, REMOTE)}
        plan = read_plan(draft.properties)
        draft.check()
        _subnets(world, draft)
        return {"linkedResources": [], **ranges, "billingPlan": plan}

    def created(self, world: World, resource: Resource, draft: Draft) -> None:
        assert resource.parent is not None
        resource.region = None
        for subnet in filter(None, _subnets(world, draft)):
            link(resource, subnet)
        back = resource.properties | {LOCAL: resource.properties[REMOTE], REMOTE: resource.properties[LOCAL]}
        _mirror(world, resource, _other(resource.parent), back)

    def extras(self, resource: Resource) -> Json:
        return {"data": {"private": {"reversedVpcPeeringRoute": {"uri": _other(resource).uri}}}}


def _remote(world: World, draft: Draft) -> Resource:
    """Returns the other VPC, which may be in any project of the account."""
    found = world.store.find(last_segment(draft.properties.uri("remoteVpc") or ""))
    if found is None or found.kind is not VPC or not world.readable(found):
        raise dependency("remoteVpc not found")
    if found.project.owner not in (None, draft.project.owner):
        raise dependency("remoteVpc not found")
    ready(found, "remoteVpc")
    return found


def _subnets(world: World, draft: Draft) -> list[Resource | None]:
    assert draft.parent is not None
    sides = ((LOCAL, draft.parent), (REMOTE, _other(draft.parent)))
    return [ready(subnet_with(world, side.parent, draft.properties, name), "subnet") for name, side in sides]


def _other(resource: Resource) -> Resource:
    other: Resource = resource.hidden["own"][0]
    return other


def _mirror(world: World, original: Resource, parent: Resource, properties: Json) -> None:
    mirror = Resource(
        original.kind, world.ids.resource(), original.name, parent, original.owner, world.now(), properties
    )
    mirror.tags = original.tags if world.quirks.mirrors_have_tags else None
    mirror.hidden |= {"own": (original,), "mirror": True}
    original.hidden["own"] = (mirror,)
    mirror.enter("InCreation", world.now())
    world.store.add(mirror)
