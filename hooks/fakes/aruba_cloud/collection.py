"""The operations that all kinds have in common: list, create, get, update, delete.

There is one `Collection` per kind. Its `KindRules` hold what is specific to the kind.
"""

from collections.abc import Mapping
from datetime import timedelta
from functools import partial
from typing import Any

from starlette.responses import JSONResponse, Response
from starlette.routing import Route

from hooks.fakes.aruba_cloud import bodies, lifecycle, listing
from hooks.fakes.aruba_cloud.api import ApiRequest, Handler, can_see_project, created_response, endpoint, locate
from hooks.fakes.aruba_cloud.errors import forbidden, invalid, not_found, not_settled, wrong_state
from hooks.fakes.aruba_cloud.ignored_members import ignoring_change, ignoring_create, with_own_values
from hooks.fakes.aruba_cloud.omissions import with_omissions
from hooks.fakes.aruba_cloud.resource import TRANSITORY_STATES, Json, Kind, Resource
from hooks.fakes.aruba_cloud.rules import CreateRequest, KindRules
from hooks.fakes.aruba_cloud.validation import BodyReader, read_name, read_region, read_tags
from hooks.fakes.aruba_cloud.world import World

Subroutes = Mapping[str, Mapping[str, Handler]]
"""Handlers by the rest of the path, in lower case, and by HTTP method."""


class Collection:
    """The API of one kind."""

    def __init__(self, world: World, rules: KindRules) -> None:
        self.world = world
        self.rules = rules
        self.kind = rules.kind

    def routes(self) -> list[Route]:
        omitting = partial(with_omissions, self.world, self.kind.name)
        item_handlers = {"GET": omitting("read", self.handle_get), "DELETE": self.handle_delete}
        item_handlers |= {method: self.as_change(handler) for method, handler in self.update_handlers().items()}
        pattern = self.kind.pattern
        create = ignoring_create(self.world, self.kind, self.handle_create)
        handlers = {"GET": omitting("list", self.handle_list), "POST": omitting("create", create)}
        item = f"{pattern}/{{{self.kind.name.lower()}}}"
        below = [endpoint(self.world, f"{item}/{path}", by_method) for path, by_method in self.subroutes().items()]
        return [endpoint(self.world, pattern, handlers), endpoint(self.world, item, item_handlers), *below]

    def subroutes(self) -> Subroutes:
        """Returns the calls below the path of one resource."""
        return {}

    def as_change(self, handler: Handler) -> Handler:
        """Applies the quirk `ignored` to a handler that changes a resource."""
        return ignoring_change(self.world, self.kind.name, self.find, handler)

    def update_handlers(self) -> dict[str, Handler]:
        """Returns the handlers that change a resource, by HTTP method."""
        return {} if self.rules.put_status is None else {"PUT": self.handle_update}

    def handle_list(self, request: ApiRequest) -> Response:
        items = self._listed_resources(request)
        if self.rules.supports_filter or self.world.quirks.network_filter:
            items = listing.apply_filter(items, self.body, request.query)
        return JSONResponse(listing.build_page(items, self._list_entry, request.path, request.query, self.world.quirks))

    def handle_create(self, request: ApiRequest) -> Response:
        parent = self._find_parent(request)
        if parent is not None and not parent.settled:
            raise not_settled(parent.kind.typology)
        if self.world.quirks.reject_tags and BodyReader(request.body).nested("metadata").items("tags"):
            raise invalid(("Tag", "tags are not allowed"))
        if self.world.quirks.order_refused == self.kind.name:
            raise invalid(("Ecommerce.SubscriptionServices.OrderId", "invalid"))
        self._check_name(parent, request)
        resource = self.create_resource(
            parent, self._with_unsafe_defaults(request.body), request.query, request.account
        )
        thin_create, body = self.world.quirks.thin_create, self.body(resource)
        if tag_loss := self.world.quirks.drops_tags.get(self.kind.name):
            resource.hidden["dropped_tags"], resource.tags = resource.tags, []
            body = body if tag_loss in ("afterCreate", "untilUpdate") else self.body(resource)
        if thin_create == "noUri":
            body["metadata"].pop("uri", None)
        if thin_create == "noStatus":
            body.pop("status", None)
        return created_response(self.world, body)

    def handle_get(self, request: ApiRequest) -> Response:
        resource = locate(self.world, request, self.kind)
        self.world.timeline.count_read(resource, self.world.now())
        if not self.world.is_readable(resource) and not self._is_deleted_but_visible(resource, request):
            quirk = None if resource.alive else self.world.quirks.deleted_read
            raise forbidden() if quirk == 403 else wrong_state() if quirk == 400 else not_found()
        return JSONResponse(self.rules.read_response(self.world, resource, self.body(resource), listed=False))

    def handle_update(self, request: ApiRequest) -> Response:
        resource = self.find(request)
        root = BodyReader(self._with_unsafe_defaults(request.body))
        metadata, properties = root.nested("metadata"), root.nested("properties")
        name, tags = read_name(self.world, metadata), read_tags(metadata)
        root.check()
        if not resource.settled and resource.state != self.rules.paused_state:
            raise wrong_state()
        self.rules.apply_update(self.world, resource, metadata, properties)
        stores_tags = self.world.quirks.update_stores_tags(self.kind.name)
        resource.name, resource.tags = name, tags if stores_tags else []
        resource.updated, resource.revision = self.world.now(), resource.revision + 1
        on_updated = partial(self.rules.on_updated, self.world, resource)
        lifecycle.begin_transition(self.world, resource, "Updating", "update", on_updated)
        return JSONResponse(self.rules.put_response(self.body(resource)), self.rules.put_status or 200)

    def handle_delete(self, request: ApiRequest) -> Response:
        resource, second_delete = locate(self.world, request, self.kind), self.world.quirks.second_delete
        if not resource.alive and second_delete == 400:
            raise wrong_state()
        if second_delete == 204 and resource.state in ("Deleting", "Deleted"):
            return Response(status_code=204)
        if not self.world.is_readable(resource) or (resource.state == "Deleting" and second_delete == 404):
            raise not_found()
        if resource.state in TRANSITORY_STATES and not (resource.state == "Deleting" and second_delete == 202):
            raise wrong_state()
        if resource.state != "Deleting":
            unsafe = self.rules.delete_flags if self.world.quirks.unsafe_defaults else ()
            query = dict.fromkeys(unsafe, "true") | dict(request.query)
            self.rules.check_deletable(self.world, resource, query)
            lifecycle.begin_delete(self.world, resource, self.rules.on_delete(self.world, resource, query))
        if self.rules.delete_has_body:
            return JSONResponse(self.body(resource), self.rules.delete_status)
        return Response(status_code=self.rules.delete_status)

    def create_resource(
        self, parent: Resource | None, body: Any, query: Mapping[str, str], owner: str | None
    ) -> Resource:
        """Validates and creates a resource. The admin API and the presets of other kinds also call this."""
        root = BodyReader(body)
        metadata = root.nested("metadata")
        name, tags = read_name(self.world, metadata), read_tags(metadata)
        region = read_region(metadata, required=self.rules.regional)
        request = CreateRequest(parent, root.nested("properties"), region or (parent.region if parent else None), query)
        properties = self.rules.validate_create(self.world, request)
        root.check()
        resource = Resource(self.kind, self.world.ids.resource(), name, parent, owner, self.world.now(), properties)
        resource.tags, resource.region = tags, request.region
        resource.last_request = body
        self.world.store.add(resource)
        self.rules.on_stored(self.world, resource, request)
        self._begin_creation(resource)
        return resource

    def find(self, request: ApiRequest) -> Resource:
        """Returns the resource in the path; raises 404 if it is deleted or not visible yet."""
        return self._find_readable(request, self.kind)

    def _find_readable(self, request: ApiRequest, kind: Kind) -> Resource:
        if not self.world.is_readable(resource := locate(self.world, request, kind)):
            raise not_found()
        return resource

    def body(self, resource: Resource) -> Json:
        """Returns the resource as a response shows it."""
        body = {
            "metadata": bodies.metadata(self.world, resource, with_owner=self.rules.shows_owner),
            "status": bodies.status(resource),
            "properties": self.rules.properties(self.world, resource) | resource.masks,
            **self.rules.extra_fields(resource),
        }
        if not resource.alive and (state := self.rules.deleted_state(self.world)):
            body["status"]["state"] = state
        return with_own_values(resource, self.rules.adjust_body(body))

    def _list_entry(self, resource: Resource) -> Json:
        """Returns the resource as a list shows it."""
        body = self.rules.read_response(self.world, resource, self.body(resource), listed=True)
        if self.world.quirks.lists_omit_tags:
            body["metadata"]["tags"] = None
        return body

    def _check_name(self, parent: Resource | None, request: ApiRequest) -> None:
        name = bodies.dig(request.body, "metadata.name")
        if isinstance(name, str) and 0 < len(name) < 4:
            raise invalid(("Name", "length must be at least 4"))
        if self.world.quirks.unique_names and any(item.name == name for item in self._members(parent, request)):
            raise invalid(("Name", "already exists"))

    def _members(self, parent: Resource | None, request: ApiRequest) -> list[Resource]:
        if parent is None:
            return [project for project in self.world.store.projects() if can_see_project(request, project)]
        return self.world.store.children(parent, self.kind.name)

    def _with_unsafe_defaults(self, body: Any) -> Any:
        """Sets the flags that the request omits, if the quirk `unsafeDefaults` is on."""
        properties = (body.get("properties") or {}) if isinstance(body, dict) else None
        if not self.world.quirks.unsafe_defaults or not isinstance(properties, dict):
            return body
        explicit = {name: value for name, value in properties.items() if value is not None}
        return {**body, "properties": dict.fromkeys(self.rules.unsafe_flags, True) | explicit}

    def _begin_creation(self, resource: Resource) -> None:
        fails = self.world.quirks.create_fails == self.kind.name
        if (reason := "" if fails else self.rules.failure_reason(self.world, resource)) is not None:
            lifecycle.begin_failing(self.world, resource, reason)
            return
        on_created = partial(self.rules.on_created, self.world, resource)
        operation = self.rules.create_operation(resource)
        lifecycle.begin_transition(self.world, resource, "InCreation", operation, on_created)

    def _find_parent(self, request: ApiRequest) -> Resource | None:
        return self._find_readable(request, self.kind.parent) if self.kind.parent else None

    def _listed_resources(self, request: ApiRequest) -> list[Resource]:
        parent = self._find_parent(request)
        items, now = self._members(parent, request), self.world.now()
        for item in items:
            self.world.timeline.count_read(item, now)
        found = [item for item in items if self.world.is_listed(item)]
        if parent is not None and (self.world.quirks.deleted_listed or self.rules.deleted_state(self.world)):
            found += [
                item for item in self.world.store if item.parent is parent and item.kind is self.kind and item.deleted
            ]
        return found

    def _is_deleted_but_visible(self, resource: Resource, request: ApiRequest) -> bool:
        if resource.deleted is None:
            return False
        if self.world.quirks.deleted_read == "Deleted" and resource.parent is not None:  # a project has no state
            return True
        if self.rules.deleted_state(self.world):
            return True
        flag = request.query.get(self.rules.deleted_flag, "") if self.rules.deleted_flag else ""
        lag = self.world.quirks.deleted_rule_lag if self.kind.name == "SecurityRule" else 0.0
        return flag.lower() == "true" or resource.deleted + timedelta(seconds=lag) > self.world.now()
