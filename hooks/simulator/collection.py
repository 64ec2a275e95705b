"""The operations that all kinds have in common: list, create, get, update, delete.

There is one `Collection` per kind. Its `Rules` hold what is specific to the kind.
"""

from __future__ import annotations

from collections.abc import Mapping
from datetime import timedelta
from functools import partial
from typing import Any

from starlette.responses import JSONResponse, Response
from starlette.routing import Route

from hooks.simulator import lifecycle, listing, wire
from hooks.simulator.api import ApiRequest, Handler, endpoint, locate, visible_project
from hooks.simulator.errors import forbidden, invalid, not_found, not_settled, wrong_state
from hooks.simulator.resource import TRANSITORY, Json, Resource
from hooks.simulator.rules import Draft, Rules
from hooks.simulator.validation import Reader, read_name, read_region, read_tags
from hooks.simulator.world import World


class Collection:
    """The API of one kind."""

    def __init__(self, world: World, rules: Rules) -> None:
        self.world = world
        self.rules = rules
        self.kind = rules.kind

    def routes(self) -> list[Route]:
        one: dict[str, Handler] = {"GET": self.show, "DELETE": self.remove}
        if self.rules.puts is not None:
            one["PUT"] = self.replace
        pattern = self.kind.pattern
        return [
            endpoint(self.world, pattern, {"GET": self.browse, "POST": self.create}),
            endpoint(self.world, f"{pattern}/{{{self.kind.name.lower()}}}", one),
        ]

    def browse(self, request: ApiRequest) -> Response:
        items = self._items(request)
        if self.rules.filters or self.world.quirks.network_filter:
            items = self._matching(items, request.query.get("filter"))
        return JSONResponse(listing.envelope(items, self._item, request.path, request.query, self.world.quirks))

    def create(self, request: ApiRequest) -> Response:
        parent = self._parent(request)
        if parent is not None and not parent.settled:
            raise not_settled(parent.kind.typology)
        if self.world.quirks.reject_tags and Reader(request.body).inner("metadata").items("tags"):
            raise invalid(("Tag", "tags are not allowed"))
        self._check_name(parent, request)
        resource = self.make(parent, self._completed(request.body), request.query, request.client)
        thin_create, body = self.world.quirks.thin_create, self.body(resource)
        if thin_create in ("noBody", "204"):
            return Response(status_code=204 if thin_create == "204" else 201)
        if thin_create == "noUri":
            body["metadata"].pop("uri", None)
        if thin_create == "noStatus":
            body.pop("status", None)
        return JSONResponse(body, 201)

    def show(self, request: ApiRequest) -> Response:
        resource = locate(self.world, request, self.kind)
        self.world.timeline.read(resource, self.world.now())
        if not self.world.readable(resource) and not self._deleted_but_shown(resource, request):
            quirk = None if resource.alive else self.world.quirks.deleted_read
            raise forbidden() if quirk == 403 else wrong_state() if quirk == 400 else not_found()
        return JSONResponse(self.rules.read(self.world, resource, self.body(resource), listed=False))

    def replace(self, request: ApiRequest) -> Response:
        resource = self.find(request)
        root = Reader(self._completed(request.body))
        metadata, properties = root.inner("metadata"), root.inner("properties")
        name, tags = read_name(self.world, metadata), read_tags(metadata)
        root.check()
        if not resource.settled and resource.state != self.rules.paused:
            raise wrong_state()
        self.rules.replace(self.world, resource, metadata, properties)
        resource.name, resource.tags = name, tags
        resource.updated, resource.revision = self.world.now(), resource.revision + 1
        lifecycle.begin(self.world, resource, "Updating", "update", partial(self.rules.updated, self.world, resource))
        return JSONResponse(self.rules.put_response(self.body(resource)), self.rules.puts or 200)

    def remove(self, request: ApiRequest) -> Response:
        resource, second_delete = locate(self.world, request, self.kind), self.world.quirks.second_delete
        if not resource.alive and second_delete == 400:
            raise wrong_state()
        if second_delete == 204 and resource.state in ("Deleting", "Deleted"):
            return Response(status_code=204)
        if not self.world.readable(resource) or (resource.state == "Deleting" and second_delete == 404):
            raise not_found()
        if resource.state in TRANSITORY and not (resource.state == "Deleting" and second_delete == 202):
            raise wrong_state()
        if resource.state != "Deleting":
            unsafe = self.rules.delete_flags if self.world.quirks.unsafe_defaults else ()
            query = dict.fromkeys(unsafe, "true") | dict(request.query)
            self.rules.removable(self.world, resource, query)
            lifecycle.begin_delete(self.world, resource, self.rules.remove(self.world, resource, query))
        if self.rules.delete_body:
            return JSONResponse(self.body(resource), self.rules.deletes)
        return Response(status_code=self.rules.deletes)

    def make(self, parent: Resource | None, body: Any, query: Mapping[str, str], owner: str | None) -> Resource:
        """Validates and creates a resource. The admin API and the presets of other kinds also call this."""
        root = Reader(body)
        metadata = root.inner("metadata")
        name, tags = read_name(self.world, metadata), read_tags(metadata)
        region = read_region(metadata, required=self.rules.regional)
        draft = Draft(parent, metadata, root.inner("properties"), region or (parent.region if parent else None), query)
        properties = self.rules.draft(self.world, draft)
        root.check()
        resource = Resource(self.kind, self.world.ids.resource(), name, parent, owner, self.world.now(), properties)
        resource.tags, resource.region = tags, draft.region
        self.world.store.add(resource)
        self.rules.created(self.world, resource, draft)
        self._begin(resource)
        return resource

    def find(self, request: ApiRequest) -> Resource:
        """Returns the resource in the path; raises 404 if it is deleted or not visible yet."""
        resource = locate(self.world, request, self.kind)
        if not self.world.readable(resource):
            raise not_found()
        return resource

    def body(self, resource: Resource) -> Json:
        """Returns the resource as a response shows it."""
        body = {
            "metadata": wire.metadata(self.world, resource, owned=self.rules.owned),
            "status": wire.status(resource),
            "properties": self.rules.properties(self.world, resource) | resource.masks,
            **self.rules.extras(resource),
        }
        if not resource.alive and (state := self.rules.remains(self.world)):
            body["status"]["state"] = state
        return self.rules.shape(body)

    def _item(self, resource: Resource) -> Json:
        """Returns the resource as a list shows it."""
        body = self.rules.read(self.world, resource, self.body(resource), listed=True)
        if self.world.quirks.lists_omit_tags:
            body["metadata"]["tags"] = None
        return body

    def _check_name(self, parent: Resource | None, request: ApiRequest) -> None:
        name = wire.dig(request.body, "metadata.name")
        if isinstance(name, str) and 0 < len(name) < 4:
            raise invalid(("Name", "length must be at least 4"))
        if self.world.quirks.unique_names and any(one.name == name for one in self._members(parent, request)):
            raise invalid(("Name", "already exists"))

    def _members(self, parent: Resource | None, request: ApiRequest) -> list[Resource]:
        if parent is None:
            return [project for project in self.world.store.projects() if visible_project(request, project)]
        return self.world.store.children(parent, self.kind.name)

    def _completed(self, body: Any) -> Any:
        """Sets the flags that the request omits, if the quirk `unsafeDefaults` is on."""
        sent = (body.get("properties") or {}) if isinstance(body, dict) else None
        if not self.world.quirks.unsafe_defaults or not isinstance(sent, dict):
            return body
        given = {name: value for name, value in sent.items() if value is not None}
        return {**body, "properties": dict.fromkeys(self.rules.flags, True) | given}

    def _begin(self, resource: Resource) -> None:
        if (reason := self.rules.failure(self.world, resource)) is not None:
            lifecycle.begin_failing(self.world, resource, reason)
            return
        completed = partial(self.rules.completed, self.world, resource)
        lifecycle.begin(self.world, resource, "InCreation", self.rules.pace(resource), completed)

    def _parent(self, request: ApiRequest) -> Resource | None:
        if self.kind.parent is None:
            return None
        parent = locate(self.world, request, self.kind.parent)
        if not self.world.readable(parent):
            raise not_found()
        return parent

    def _items(self, request: ApiRequest) -> list[Resource]:
        parent = self._parent(request)
        items, now = self._members(parent, request), self.world.now()
        for item in items:
            self.world.timeline.read(item, now)
        shown = [item for item in items if self.world.listed(item)]
        if parent is not None and (self.world.quirks.deleted_listed or self.rules.remains(self.world)):
            shown += [one for one in self.world.store if one.parent is parent and one.kind is self.kind and one.deleted]
        return shown

    def _matching(self, items: list[Resource], text: str | None) -> list[Resource]:
        if not text:
            return items
        test = listing.parse_filter(text)
        return [item for item in items if test(self.body(item))]

    def _deleted_but_shown(self, resource: Resource, request: ApiRequest) -> bool:
        if resource.deleted is None:
            return False
        if self.world.quirks.deleted_read == "Deleted" and resource.parent is not None:  # a project has no state
            return True
        if self.rules.remains(self.world):
            return True
        flag = request.query.get(self.rules.deleted_flag, "") if self.rules.deleted_flag else ""
        lag = self.world.quirks.deleted_rule_lag if self.kind.name == "SecurityRule" else 0.0
        return flag.lower() == "true" or resource.deleted + timedelta(seconds=lag) > self.world.now()
