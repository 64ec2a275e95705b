"""Projects (api §8.1). They are ready at once, have no state, and can be deleted only when they are empty."""

from collections.abc import Mapping

from hooks.fakes.aruba_cloud.errors import dependency
from hooks.fakes.aruba_cloud.resource import Json, Kind, Resource
from hooks.fakes.aruba_cloud.rules import CreateRequest, KindRules
from hooks.fakes.aruba_cloud.validation import BodyReader
from hooks.fakes.aruba_cloud.world import World

PROJECT = Kind("Project", "projects", "project")
DEFAULT_FOLDER = "5f0000000000000000000001"


class ProjectRules(KindRules):
    kind = PROJECT
    delete_status = 204
    unsafe_flags = ("default",)

    def validate_create(self, world: World, request: CreateRequest) -> Json:
        return _read_properties(request.properties)

    def on_stored(self, world: World, resource: Resource, request: CreateRequest) -> None:
        _clear_other_defaults(world, resource)

    def apply_update(self, world: World, resource: Resource, metadata: BodyReader, properties: BodyReader) -> None:
        values = _read_properties(properties)
        properties.check()
        resource.properties.update(values)
        _clear_other_defaults(world, resource)

    def check_deletable(self, world: World, resource: Resource, query: Mapping[str, str]) -> None:
        if world.store.count_in_project(resource):
            raise dependency("project can't be deleted due to the presence of resources")


def _read_properties(properties: BodyReader) -> Json:
    return {
        "description": properties.text("description"),
        "default": properties.flag("default") or False,
        "folderId": properties.text("folderId") or DEFAULT_FOLDER,
    }


def _clear_other_defaults(world: World, resource: Resource) -> None:
    """An account has at most one default project."""
    if not resource.properties["default"]:
        return
    for other in world.store.projects():
        if other is not resource and other.owner == resource.owner:
            other.properties["default"] = False
