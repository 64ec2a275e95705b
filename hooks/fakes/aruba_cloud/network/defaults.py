"""What the kinds of the network provider share.

The cloud keeps one default VPC per region, and one default subnet and security group per VPC (api §9.3).
"""

from collections.abc import Mapping
from typing import ClassVar

from hooks.fakes.aruba_cloud import bodies
from hooks.fakes.aruba_cloud.errors import dependency, has_dependents
from hooks.fakes.aruba_cloud.resource import Json, Resource
from hooks.fakes.aruba_cloud.rules import CreateRequest, KindRules
from hooks.fakes.aruba_cloud.validation import BodyReader, last_segment
from hooks.fakes.aruba_cloud.world import World


class NetworkRules(KindRules):
    supports_filter = False
    deleted_flag = "ignoreDeletedStatus"


class RulesWithDefault(NetworkRules):
    """A kind of which one resource among its siblings is the default."""

    successor_parameter: ClassVar[str]  # the query parameter of a DELETE that names the new default

    def may_delete_last(self, world: World) -> bool:
        """Whether a default without siblings can be deleted. Otherwise no VPC could be emptied."""
        return True

    def on_stored(self, world: World, resource: Resource, request: CreateRequest) -> None:
        clear_other_defaults(world, resource)

    def apply_update(self, world: World, resource: Resource, metadata: BodyReader, properties: BodyReader) -> None:
        default = properties.flag("default")
        properties.check()
        if default is not None:
            resource.properties["default"] = default
            clear_other_defaults(world, resource)

    def check_deletable(self, world: World, resource: Resource, query: Mapping[str, str]) -> None:
        """Rejects the deletion of a default if the query names no new one."""
        successor = query.get(self.successor_parameter)
        lacks_successor = resource.properties.get("default") and find_new_default(world, resource, successor) is None
        if lacks_successor and (siblings(world, resource) or not self.may_delete_last(world)):
            label = resource.kind.name if resource.kind.name == "VPC" else resource.kind.typology
            raise has_dependents("Resources", f"To delete a default {label} you must indicate a new default {label}")
        super().check_deletable(world, resource, query)

    def on_delete(self, world: World, resource: Resource, query: Mapping[str, str]) -> None:
        if new_default := find_new_default(world, resource, query.get(self.successor_parameter)):
            new_default.properties["default"] = True
            resource.properties["default"] = False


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


def with_links(resource: Resource, links: list[Json] | None) -> Json:
    """Stored properties replace computed ones, so that tests can set them through the admin API."""
    return {"linkedResources": links} | resource.properties


def vpc_reference(world: World, resource: Resource) -> Json:
    return {"vpc": bodies.reference(world, resource.parent)} if resource.parent else {}
