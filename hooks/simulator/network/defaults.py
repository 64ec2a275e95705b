"""Keeps one default VPC per region, and one default subnet and security group per VPC (api §9.3)."""

from __future__ import annotations

from collections.abc import Mapping

from hooks.simulator.errors import dependency
from hooks.simulator.network.errors import default_kept
from hooks.simulator.resource import Resource
from hooks.simulator.validation import last_segment
from hooks.simulator.world import World


def siblings(world: World, resource: Resource) -> list[Resource]:
    """Returns the other resources with the same kind, parent and region."""
    if resource.parent is None:
        return []
    family = world.store.children(resource.parent, resource.kind.name)
    return [one for one in family if one is not resource and one.region == resource.region]


def clear_other_defaults(world: World, resource: Resource) -> None:
    """If this resource is the default, no other one is."""
    if resource.properties.get("default"):
        for other in siblings(world, resource):
            other.properties["default"] = False


def successor(world: World, resource: Resource, given: str | None) -> Resource | None:
    """Returns the new default that the query names; None if it names none."""
    if not given:
        return None
    for other in siblings(world, resource):
        if other.id == last_segment(given):
            return other
    raise dependency(f"new default {resource.kind.typology} not found")


def check_delete(world: World, resource: Resource, query: Mapping[str, str], flag: str, *, last_may_go: bool) -> None:
    """Rejects the deletion of a default if the query names no new one."""
    if not resource.properties.get("default") or successor(world, resource, query.get(flag)) is not None:
        return
    if not (last_may_go and not siblings(world, resource)):
        raise default_kept(resource.kind.name if resource.kind.name == "VPC" else resource.kind.typology)


def move_default(world: World, resource: Resource, given: str | None) -> None:
    """Makes the named resource the new default, after the deletion was accepted."""
    new_default = successor(world, resource, given)
    if new_default is not None:
        new_default.properties["default"] = True
        resource.properties["default"] = False
