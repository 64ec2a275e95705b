"""Routes for projects, and for the lists of resources in one or all projects (api §8.1)."""

from __future__ import annotations

from collections.abc import Mapping
from functools import partial
from typing import Any

from starlette.responses import JSONResponse, Response
from starlette.routing import Route

from hooks.fakes.aruba_cloud import bodies, listing
from hooks.fakes.aruba_cloud.api import ApiRequest, endpoint
from hooks.fakes.aruba_cloud.calls import format_time
from hooks.fakes.aruba_cloud.collection import Collection
from hooks.fakes.aruba_cloud.project.rules import PROJECT, ProjectRules
from hooks.fakes.aruba_cloud.resource import Json, Resource
from hooks.fakes.aruba_cloud.validation import REGION
from hooks.fakes.aruba_cloud.world import World

_PRESET_VPC: Json = {
    "metadata": {"name": "default", "location": {"value": REGION}},
    "properties": {"default": True, "preset": True},
}


class ProjectCollection(Collection):
    """The collection of projects. `vpcs` creates the default VPC of the quirk `projectPreset`."""

    def __init__(self, world: World, rules: ProjectRules, vpcs: Collection) -> None:
        super().__init__(world, rules)
        self._vpcs = vpcs

    def routes(self) -> list[Route]:
        """`/projects/resources` must come first; otherwise the router takes `resources` for a project ID."""
        all_resources = endpoint(self.world, "/projects/resources", {"GET": self.handle_all_resources})
        in_project = endpoint(self.world, "/projects/{project}/resources", {"GET": self.handle_project_resources})
        return [all_resources, *super().routes(), in_project]

    def create_resource(
        self, parent: Resource | None, body: Any, query: Mapping[str, str], owner: str | None
    ) -> Resource:
        project = super().create_resource(parent, body, query, owner)
        if self.world.quirks.project_preset:
            self._vpcs.create_resource(project, _PRESET_VPC, {}, owner)
        return project

    def body(self, resource: Resource) -> Json:
        """A project has short metadata and no status."""
        metadata = {"id": resource.id, "name": resource.name, "tags": resource.tags, "createdBy": bodies.ACCOUNT}
        metadata |= {"creationDate": format_time(resource.created), "ownerId": bodies.ACCOUNT}
        properties = {"resourcesNumber": self.world.store.count_in_project(resource)} | resource.properties
        return {"metadata": metadata | resource.overrides, "properties": properties}

    def handle_all_resources(self, request: ApiRequest) -> Response:
        return self._list_resources(request, self._members(None, request))

    def handle_project_resources(self, request: ApiRequest) -> Response:
        return self._list_resources(request, [self._find_readable(request, PROJECT)])

    def _list_resources(self, request: ApiRequest, projects: list[Resource]) -> Response:
        world = self.world
        items = [item for project in projects for item in world.store.in_project(project) if world.is_listed(item)]
        to_json = partial(_resource_entry, world)
        items = listing.apply_filter(items, to_json, request.query)
        return JSONResponse(listing.build_page(items, to_json, request.path, request.query, world.quirks))


def _resource_entry(world: World, resource: Resource) -> Json:
    """Returns one item of `resources`; the format is the same for all kinds."""
    period = resource.properties.get("billingPeriod")
    plan = resource.properties.get("billingPlan") or ({"billingPeriod": period} if period else None)
    links: Json = {"linkedResources": bodies.links(world, list(resource.links.values()))}
    merged = links | ({"billingPlan": plan} if plan else {})
    metadata = bodies.metadata(world, resource, with_owner=True)
    return {"metadata": metadata, "status": bodies.status(resource), "properties": merged}
