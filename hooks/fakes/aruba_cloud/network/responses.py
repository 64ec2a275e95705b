"""Response bodies of the network service: the stored properties plus linked resources."""

from hooks.fakes.aruba_cloud import bodies
from hooks.fakes.aruba_cloud.resource import Json, Resource
from hooks.fakes.aruba_cloud.world import World


def vpc(world: World, resource: Resource) -> Json:
    """Links to the subnets, the security groups, and the servers in the VPC."""
    children = [*world.store.children(resource, "Subnet"), *world.store.children(resource, "SecurityGroup")]
    return _with_links(resource, bodies.links(world, [*children, *resource.links.values()]))


def subnet(world: World, resource: Resource) -> Json:
    return _with_links(resource, bodies.user_links(world, resource)) | _vpc_reference(world, resource)


def security_group(world: World, resource: Resource) -> Json:
    """Links to the rules, and to the servers that use the group."""
    rules = world.store.children(resource, "SecurityRule")
    return _with_links(resource, bodies.user_links(world, resource, rules)) | _vpc_reference(world, resource)


def security_rule(world: World, resource: Resource) -> Json:
    """Shows the port `*` for ANY, which Aruba's Terraform examples expect of the live cloud (api §8.5)."""
    properties = _with_links(resource, [])
    wildcards = {None: ("ANY",), "null": (), "*": ("ANY", "ICMP")}[world.quirks.portless_rules]
    return properties | {"port": "*"} if properties["protocol"] in wildcards and not properties["port"] else properties


def elastic_ip(world: World, resource: Resource) -> Json:
    return _with_links(resource, bodies.user_links(world, resource))


def _with_links(resource: Resource, links: list[Json] | None) -> Json:
    """Stored properties replace computed ones, so that tests can set them through the admin API."""
    return {"linkedResources": links} | resource.properties


def _vpc_reference(world: World, resource: Resource) -> Json:
    return {"vpc": bodies.reference(world, resource.parent)} if resource.parent else {}
