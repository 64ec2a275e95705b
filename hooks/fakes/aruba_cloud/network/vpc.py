"""VPCs (api §8.2). With `preset`, a new VPC contains a subnet and a security group."""

from hooks.fakes.aruba_cloud import bodies
from hooks.fakes.aruba_cloud.collection import Collection
from hooks.fakes.aruba_cloud.network import defaults
from hooks.fakes.aruba_cloud.project.rules import PROJECT
from hooks.fakes.aruba_cloud.resource import Json, Kind, Resource
from hooks.fakes.aruba_cloud.rules import CreateRequest
from hooks.fakes.aruba_cloud.validation import BodyReader
from hooks.fakes.aruba_cloud.world import World

VPC = Kind("VPC", "vpcs", "vpc", PROJECT, "Aruba.Network")
_PRESET_SUBNET: Json = {"metadata": {"name": "default"}, "properties": {"type": "Basic", "default": True}}
_PRESET_GROUP: Json = {"metadata": {"name": "default"}, "properties": {"default": True, "preset": True}}


class VpcRules(defaults.RulesWithDefault):
    kind = VPC
    successor_parameter = "newDefaultVpc"
    regional = True
    blocking_kinds = ("Subnet", "SecurityGroup", "VPCPeering")
    unsafe_flags = ("default", "preset")

    def __init__(self, subnets: Collection, groups: Collection) -> None:
        self._subnets = subnets
        self._groups = groups

    def validate_create(self, world: World, request: CreateRequest) -> Json:
        """Reads `default` from `properties` only. Clients that nest it deeper send an unknown member (api §8.2)."""
        request.properties.flag("preset")
        default = request.properties.flag("default") or False
        is_first = not any(vpc.region == request.region for vpc in world.store.children(request.project, "VPC"))
        return {"default": default or (world.quirks.first_vpc_default and is_first)}

    def on_stored(self, world: World, resource: Resource, request: CreateRequest) -> None:
        super().on_stored(world, resource, request)
        if request.properties.flag("preset"):
            self._subnets.create_resource(resource, _PRESET_SUBNET, {}, resource.owner)
            self._groups.create_resource(resource, _PRESET_GROUP, {}, resource.owner)

    def apply_update(self, world: World, resource: Resource, metadata: BodyReader, properties: BodyReader) -> None:
        default = properties.flag("default")
        properties.check()
        if default or (default is not None and not world.quirks.default_stays):
            resource.properties["default"] = default
            defaults.clear_other_defaults(world, resource)

    def may_delete_last(self, world: World) -> bool:
        return world.quirks.last_default_vpc_goes

    def properties(self, world: World, resource: Resource) -> Json:
        """Links to the subnets, the security groups, and the servers in the VPC."""
        children = [*world.store.children(resource, "Subnet"), *world.store.children(resource, "SecurityGroup")]
        return defaults.with_links(resource, bodies.links(world, [*children, *resource.links.values()]))
