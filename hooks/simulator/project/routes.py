"""Routes for projects, and for the lists of resources in one or all projects (api §8.1)."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from starlette.responses import JSONResponse, Response
from starlette.routing import Route

from hooks.simulator import listing
from hooks.simulator.api import ApiRequest, endpoint, locate, visible_project
from hooks.simulator.collection import Collection
from hooks.simulator.errors import not_found
from hooks.simulator.project import responses
from hooks.simulator.project.rules import PROJECT, ProjectRules
from hooks.simulator.resource import Json, Resource
from hooks.simulator.validation import REGION
from hooks.simulator.world import World

_PRESET_VPC: Json = {
    "metadata": {"name": "default", "location": {"value": REGION}},
    "properties": {"default": True, "preset": True},
}


class Projects(Collection):
    """The collection of projects. `vpcs` creates the default VPC of the quirk `projectPreset`."""

    def __init__(self, world: World, rules: ProjectRules, vpcs: Collection) -> None:
        super().__init__(world, rules)
        self._vpcs = vpcs

    def routes(self) -> list[Route]:
        """`/projects/resources` must come first; otherwise the router takes `resources` for a project ID."""
        everything = endpoint(self.world, "/projects/resources", {"GET": self.everything})
        inside = endpoint(self.world, "/projects/{project}/resources", {"GET": self.inside})
        return [everything, *super().routes(), inside]

    def make(self, parent: Resource | None, body: Any, query: Mapping[str, str], owner: str | None) -> Resource:
        project = super().make(parent, body, query, owner)
        if self.world.quirks.project_preset:
            self._vpcs.make(project, _PRESET_VPC, {}, owner)
        return project

    def body(self, resource: Resource) -> Json:
        return responses.body(self.world, resource)

    def everything(self, request: ApiRequest) -> Response:
        projects = [project for project in self.world.store.projects() if visible_project(request, project)]
        return self._contents(request, projects)

    def inside(self, request: ApiRequest) -> Response:
        project = locate(self.world, request, PROJECT)
        if not self.world.readable(project):
            raise not_found()
        return self._contents(request, [project])

    def _contents(self, request: ApiRequest, projects: list[Resource]) -> Response:
        world = self.world
        items = [one for project in projects for one in world.store.inside(project) if world.listed(one)]
        if text := request.query.get("filter"):
            test = listing.parse_filter(text)
            items = [item for item in items if test(responses.content(world, item))]

        def show(item: Resource) -> Json:
            return responses.content(world, item)

        return JSONResponse(listing.envelope(items, show, request.path, request.query, world.quirks))
