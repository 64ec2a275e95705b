"""Peerings and their routes (api §8.16). Each has a mirror in the other VPC, and both are deleted together."""

from datetime import datetime

from hooks.fakes.aruba_cloud import bodies
from hooks.fakes.aruba_cloud.errors import dependency
from hooks.fakes.aruba_cloud.network import defaults
from hooks.fakes.aruba_cloud.network.addresses import find_subnet
from hooks.fakes.aruba_cloud.network.vpc import VPC
from hooks.fakes.aruba_cloud.resource import Json, Kind, Resource, link
from hooks.fakes.aruba_cloud.rules import CreateRequest
from hooks.fakes.aruba_cloud.validation import last_segment, read_billing_plan, require_ready
from hooks.fakes.aruba_cloud.world import World

PEERING = Kind("VPCPeering", "vpcPeerings", "vpcPeering", VPC, "Aruba.Network")
PEERING_ROUTE = Kind("VPCPeeringRoute", "vpcPeeringRoutes", "vpcPeeringRoute", PEERING, "Aruba.Network", binds=True)
LOCAL, REMOTE = "localNetworkAddress", "remoteNetworkAddress"


class _MirroredRules(defaults.NetworkRules):
    def on_created(self, world: World, resource: Resource, when: datetime) -> None:
        _counterpart(resource).enter("Active", when)


class PeeringRules(_MirroredRules):
    kind = PEERING
    blocking_kinds = ("VPCPeeringRoute",)

    def validate_create(self, world: World, request: CreateRequest) -> Json:
        request.properties.uri("remoteVpc", required=True)
        request.properties.check()
        remote = _require_remote_vpc(world, request)
        if remote is request.parent:
            request.properties.add_error("remoteVpc", "a vpc cannot be peered with itself")
        return {"linkedResources": [], "remoteVpc": bodies.reference(world, remote)}

    def on_stored(self, world: World, resource: Resource, request: CreateRequest) -> None:
        assert resource.parent is not None
        resource.region = None
        mirrored = {"linkedResources": [], "remoteVpc": bodies.reference(world, resource.parent)}
        _create_mirror(world, resource, _require_remote_vpc(world, request), mirrored)

    def extra_fields(self, resource: Resource) -> Json:
        other, original = _counterpart(resource), not resource.hidden.get("mirror")
        private = {"reversedVpcPeeringId": other.id, "reversedVpcPeeringUri": other.uri, "originalRequest": original}
        return {"data": {"private": private}}


class PeeringRouteRules(_MirroredRules):
    kind = PEERING_ROUTE

    def validate_create(self, world: World, request: CreateRequest) -> Json:
        ranges = {name: request.properties.text(name, required=True) for name in (LOCAL, REMOTE)}
        plan = read_billing_plan(request.properties)
        request.properties.check()
        _require_subnets(world, request)
        return {"linkedResources": [], **ranges, "billingPlan": plan}

    def on_stored(self, world: World, resource: Resource, request: CreateRequest) -> None:
        assert resource.parent is not None
        resource.region = None
        for subnet in filter(None, _require_subnets(world, request)):
            link(resource, subnet)
        mirrored = resource.properties | {LOCAL: resource.properties[REMOTE], REMOTE: resource.properties[LOCAL]}
        _create_mirror(world, resource, _counterpart(resource.parent), mirrored)

    def extra_fields(self, resource: Resource) -> Json:
        return {"data": {"private": {"reversedVpcPeeringRoute": {"uri": _counterpart(resource).uri}}}}


def _require_remote_vpc(world: World, request: CreateRequest) -> Resource:
    """Returns the other VPC, which may be in any project of the account."""
    found = world.store.find(last_segment(request.properties.uri("remoteVpc") or ""))
    owners = (None, request.project.owner)
    if found is None or found.kind is not VPC or not world.is_readable(found) or found.project.owner not in owners:
        raise dependency("remoteVpc not found")
    require_ready(found, "remoteVpc")
    return found


def _require_subnets(world: World, request: CreateRequest) -> list[Resource | None]:
    assert request.parent is not None
    sides = ((LOCAL, request.parent), (REMOTE, _counterpart(request.parent)))
    return [require_ready(find_subnet(world, side.parent, request.properties, name), "subnet") for name, side in sides]


def _counterpart(resource: Resource) -> Resource:
    other: Resource = resource.hidden["own"][0]
    return other


def _create_mirror(world: World, source: Resource, parent: Resource, properties: Json) -> None:
    mirror = Resource(source.kind, world.ids.resource(), source.name, parent, source.owner, world.now(), properties)
    mirror.tags = source.tags if world.quirks.mirrors_have_tags else None
    mirror.hidden |= {"own": (source,), "mirror": True}
    source.hidden["own"] = (mirror,)
    mirror.enter("InCreation", world.now())
    world.store.add(mirror)
