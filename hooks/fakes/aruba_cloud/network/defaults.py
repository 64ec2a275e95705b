"""Keeps one default VPC per region, and one default subnet and security group per VPC (api §9.3)."""

from collections.abc import Mapping

from hooks.fakes.aruba_cloud.errors import dependency
from hooks.fakes.aruba_cloud.network.errors import default_not_deletable
from hooks.fakes.aruba_cloud.resource import Resource
from hooks.fakes.aruba_cloud.validation import last_segment
from hooks.fakes.aruba_cloud.world import World


def siblings(world: World, resource: Resource) -> list[Resource]:
    """Returns the other resources with the same kind, parent and region."""
    if resource.parent is None:
        return []
    children = world.store.children(resource.parent, resource.kind.name)
    return [other for other in children if other is not resource and other.region == resource.region]


def clear_other_defaults(world: World, resource: Resource) -> None:
    """Clears the default flag of all siblings, if this resource is the default."""
    if resource.properties.get("default"):
        for other in siblings(world, resource):
            other.properties["default"] = False


def find_new_default(world: World, resource: Resource, uri: str | None) -> Resource | None:
    """Returns the new default that the query names; None if it names none."""
    if not uri:
        return None
    for other in siblings(world, resource):
        if other.id == last_segment(uri):
            return other
    raise dependency(f"new default {resource.kind.typology} not found")


def check_delete(world: World, resource: Resource, query: Mapping[str, str], flag: str, *, allow_last: bool) -> None:
    """Rejects the deletion of a default if the query names no new one."""
    if not resource.properties.get("default") or find_new_default(world, resource, query.get(flag)) is not None:
        return
    if not (allow_last and not siblings(world, resource)):
        raise default_not_deletable(resource.kind.name if resource.kind.name == "VPC" else resource.kind.typology)


def move_default(world: World, resource: Resource, uri: str | None) -> None:
    """Makes the named resource the new default, after the deletion was accepted."""
    new_default = find_new_default(world, resource, uri)
    if new_default is not None:
        new_default.properties["default"] = True
        resource.properties["default"] = False
