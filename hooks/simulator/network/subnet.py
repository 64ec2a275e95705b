"""Subnets (api §8.3). An Advanced subnet needs a network; for a Basic one, the platform chooses all settings."""

from __future__ import annotations

from collections.abc import Mapping
from ipaddress import IPv4Network

from hooks.simulator.network import addresses, defaults, responses
from hooks.simulator.network.vpc import VPC
from hooks.simulator.resource import Json, Kind, Resource
from hooks.simulator.rules import Draft, Rules
from hooks.simulator.validation import Reader
from hooks.simulator.world import World

SUBNET = Kind("Subnet", "subnets", "subnet", VPC, "Aruba.Network")


class SubnetRules(Rules):
    kind = SUBNET
    filters = False
    deleted_flag = "ignoreDeletedStatus"
    flags = ("default",)

    def draft(self, world: World, draft: Draft) -> Json:
        properties = draft.properties
        kind = properties.choice("type", ("Basic", "Advanced"))
        others = addresses.taken(world.store.children(draft.parent, "Subnet")) if draft.parent else []
        default = properties.flag("default") or (world.quirks.first_subnet_default and not others)
        if kind == "Basic" and not world.quirks.basic_keeps_range:
            properties = Reader(None)
        network = addresses.read_network(properties, others, required=kind == "Advanced")
        dhcp = addresses.read_dhcp(properties, network or addresses.free_network(others))
        draft.check()
        network = network or addresses.free_network(others)
        return {
            "type": kind,
            "default": default,
            "network": {"address": str(network), "gateway": str(network[1])},
            "dhcp": _completed(dhcp, network, kind),
        }

    def created(self, world: World, resource: Resource, draft: Draft) -> None:
        defaults.clear_other_defaults(world, resource)

    def replace(self, world: World, resource: Resource, metadata: Reader, properties: Reader) -> None:
        """Changes `default`, as documented, and `dhcp`, as the official clients do (api §8.3)."""
        default = properties.flag("default")
        dhcp = addresses.read_dhcp(properties, IPv4Network(resource.properties["network"]["address"]))
        properties.check()
        if default is not None:
            resource.properties["default"] = default
            defaults.clear_other_defaults(world, resource)
        chosen = resource.properties["type"] == "Basic" and not world.quirks.basic_keeps_range
        if dhcp is not None and not chosen and not world.quirks.put_ignores_dhcp:
            resource.properties["dhcp"] = dhcp

    def removable(self, world: World, resource: Resource, query: Mapping[str, str]) -> None:
        """The last subnet of a VPC can be deleted although it is the default. Otherwise no VPC could be emptied."""
        defaults.check_delete(world, resource, query, "newDefaultSubnet", last_may_go=True)
        super().removable(world, resource, query)

    def remove(self, world: World, resource: Resource, query: Mapping[str, str]) -> None:
        defaults.move_default(world, resource, query.get("newDefaultSubnet"))

    def properties(self, world: World, resource: Resource) -> Json:
        return responses.subnet(world, resource)


def _completed(dhcp: Json | None, network: IPv4Network, kind: str | None) -> Json:
    """Adds the settings that the platform chooses; for Basic subnets these are all."""
    settings = dhcp or {"enabled": kind == "Basic", "routes": [], "dns": []}
    if settings["enabled"] and "range" not in settings:
        settings["range"] = addresses.default_range(network)
    return settings
