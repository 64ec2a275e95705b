"""Subnets (api §8.3). An Advanced subnet needs a network; for a Basic one, the platform chooses all settings."""

from ipaddress import IPv4Network

from hooks.fakes.aruba_cloud import bodies
from hooks.fakes.aruba_cloud.network import addresses, defaults
from hooks.fakes.aruba_cloud.network.vpc import VPC
from hooks.fakes.aruba_cloud.resource import Json, Kind, Resource
from hooks.fakes.aruba_cloud.rules import CreateRequest
from hooks.fakes.aruba_cloud.validation import BodyReader
from hooks.fakes.aruba_cloud.world import World

SUBNET = Kind("Subnet", "subnets", "subnet", VPC, "Aruba.Network")


class SubnetRules(defaults.RulesWithDefault):
    kind = SUBNET
    successor_parameter = "newDefaultSubnet"
    unsafe_flags = ("default",)

    def validate_create(self, world: World, request: CreateRequest) -> Json:
        properties = request.properties
        kind = properties.choice("type", ("Basic", "Advanced"))
        in_use = addresses.used_networks(world.store.children(request.parent, "Subnet")) if request.parent else []
        default = properties.flag("default") or (world.quirks.first_subnet_default and not in_use)
        if kind == "Basic" and not world.quirks.basic_keeps_range:
            properties = BodyReader(None)
        network = addresses.read_network(properties, in_use, required=kind == "Advanced")
        dhcp = addresses.read_dhcp(properties, network or addresses.free_network(in_use))
        if kind == "Advanced" and world.quirks.advanced_needs_dhcp and not (dhcp and dhcp["enabled"]):
            properties.add_error("Dhcp.Enabled", "is required for an Advanced subnet")
        request.properties.check()
        network = network or addresses.free_network(in_use)
        address = {"address": str(network), "gateway": str(network[1])}
        return {"type": kind, "default": default, "network": address, "dhcp": _with_dhcp_defaults(dhcp, network, kind)}

    def apply_update(self, world: World, resource: Resource, metadata: BodyReader, properties: BodyReader) -> None:
        """Changes `default`, as documented, and `dhcp`, as the official clients do (api §8.3)."""
        dhcp = addresses.read_dhcp(properties, IPv4Network(resource.properties["network"]["address"]))
        super().apply_update(world, resource, metadata, properties)
        platform_managed = resource.properties["type"] == "Basic" and not world.quirks.basic_keeps_range
        if dhcp is not None and not platform_managed and not world.quirks.put_ignores_dhcp:
            resource.properties["dhcp"] = dhcp

    def properties(self, world: World, resource: Resource) -> Json:
        links = bodies.user_links(world, resource)
        return defaults.with_links(resource, links) | defaults.vpc_reference(world, resource)


def _with_dhcp_defaults(dhcp: Json | None, network: IPv4Network, kind: str | None) -> Json:
    """Adds the settings that the platform chooses; for Basic subnets these are all."""
    settings = dhcp or {"enabled": kind == "Basic", "routes": [], "dns": []}
    if settings["enabled"] and "range" not in settings:
        settings["range"] = addresses.default_range(network)
    return settings
