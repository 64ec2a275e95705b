"""Response bodies of the network service: the stored properties plus linked resources."""

from __future__ import annotations

from hooks.simulator import wire
from hooks.simulator.resource import Json, Resource
from hooks.simulator.world import World


def vpc(world: World, resource: Resource) -> Json:
    """Links to the subnets, the security groups, and the servers in the VPC."""
    children = [*world.store.children(resource, "Subnet"), *world.store.children(resource, "SecurityGroup")]
    return _shown(resource, wire.linked(world, [*children, *resource.links.values()]))


def subnet(world: World, resource: Resource) -> Json:
    return _shown(resource, wire.users(world, resource)) | _parent(world, resource)


def security_group(world: World, resource: Resource) -> Json:
    """Links to the rules, and to the servers that use the group."""
    rules = world.store.children(resource, "SecurityRule")
    return _shown(resource, wire.users(world, resource, rules)) | _parent(world, resource)


def security_rule(world: World, resource: Resource) -> Json:
    """Shows the port `*` for ANY, which Aruba's Terraform examples expect of the live cloud (api §8.5)."""
    shown = _shown(resource, [])
    starred = {None: ("ANY",), "null": (), "*": ("ANY", "ICMP")}[world.quirks.portless_rules]
    return shown | {"port": "*"} if shown["protocol"] in starred and not shown["port"] else shown


def elastic_ip(world: World, resource: Resource) -> Json:
    return _shown(resource, wire.users(world, resource))


def _shown(resource: Resource, links: list[Json] | None) -> Json:
    """Stored properties replace computed ones, so that tests can set them through the admin API."""
    return {"linkedResources": links} | resource.properties


def _parent(world: World, resource: Resource) -> Json:
    return {"vpc": wire.reference(world, resource.parent)} if resource.parent else {}
