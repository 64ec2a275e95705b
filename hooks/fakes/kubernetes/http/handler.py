"""Handles one request for a resource: get, list, watch, create, update, patch or delete."""

from dataclasses import dataclass, replace
from typing import Any

from starlette.requests import Request
from starlette.responses import Response

from hooks.common.clock import Clock, Random
from hooks.fakes.kubernetes.http import access, discovery, responses, writes
from hooks.fakes.kubernetes.http.bodies import APPLY_PATCH, read_body
from hooks.fakes.kubernetes.http.negotiate import ResponseFormat
from hooks.fakes.kubernetes.http.paths import ResourcePath
from hooks.fakes.kubernetes.http.scale import is_scalable, scale_of, with_scale
from hooks.fakes.kubernetes.kinds.resources import Resource, ResourceCatalog
from hooks.fakes.kubernetes.objects import Key, Object, key_of
from hooks.fakes.kubernetes.registry import watch
from hooks.fakes.kubernetes.registry.errors import (
    ApiError,
    bad_request,
    forbidden,
    no_such_path,
    not_allowed,
    not_supported,
)
from hooks.fakes.kubernetes.registry.lifecycle import FOREGROUND, ORPHAN, Lifecycle, Subresource, WriteOptions
from hooks.fakes.kubernetes.registry.listing import list_page, select, selector_of
from hooks.fakes.kubernetes.registry.rbac import Authorizer


@dataclass(frozen=True, slots=True)
class ApiContext:
    """What all requests use."""

    catalog: ResourceCatalog
    lifecycle: Lifecycle
    clock: Clock
    rng: Random
    no_orphans: dict[str, str]


class RequestHandler:
    """One request for a resource."""

    def __init__(
        self, context: ApiContext, request: Request, address: ResourcePath, accepted: ResponseFormat, raw: bytes
    ) -> None:
        self._context = context
        self._lifecycle = context.lifecycle
        self._request = request
        self._query = dict(request.query_params) if request.scope["query_string"] else {}
        self._address = address
        self._accepted = accepted
        self._raw = raw
        self._include = self._query.get("includeObject") or "Metadata"
        user, groups = request.headers.get("impersonate-user", ""), request.headers.getlist("impersonate-group")
        self._authorizer = Authorizer(context.lifecycle.store, user, groups)
        self._action = access.action_of(request.method, address, self._query.get("watch") in ("true", "1"))

    def handle(self) -> Response:
        address, method = self._address, self._request.method
        if method == "POST" and discovery.is_review(address.group, address.version, address.plural):
            return responses.build_response(
                access.answer_review(self._authorizer, address.group, self._read_object()), self._accepted, 201
            )
        self._authorizer.require(self._action)
        resource = self._find_resource()
        if address.subresource:
            return self._handle_subresource(resource, method)
        if address.name:
            return self._handle_object(resource, method)
        return self._handle_collection(resource, method)

    def _find_resource(self) -> Resource:
        address = self._address
        resource = self._context.catalog.find(address.group, address.version, address.plural)
        if resource is None or (address.namespace and not resource.namespaced):
            raise no_such_path(self._request.url.path)
        return resource

    @property
    def _key(self) -> Key:
        return self._address.namespace, self._address.name

    def _read_body(self) -> Any:
        return read_body(self._raw, self._request.headers.get("content-type", ""))

    def _read_object(self) -> Object:
        """Returns the body, which must be an object. An empty body is an empty object."""
        body = self._read_body()
        if not isinstance(body, dict):
            raise bad_request("the body of the request must be an object")
        return body

    def _method_not_allowed(self) -> ApiError:
        return not_allowed(self._request.method, self._request.url.path)

    def _respond(self, resource: Resource, obj: Object, code: int = 200, warnings: list[str] | None = None) -> Response:
        formatted = responses.format_object(resource, obj, self._accepted, self._context.clock.now(), self._include)
        return responses.build_response(formatted, self._accepted, code, warnings)

    # one object

    def _handle_object(self, resource: Resource, method: str) -> Response:
        if resource.namespaced and not self._address.namespace:
            raise no_such_path(self._request.url.path)
        if method == "GET" and self._action.verb == "watch":
            return self._watch(resource)
        return self._delete(resource) if method == "DELETE" else self._read_or_write(resource, method, "")

    def _handle_subresource(self, resource: Resource, method: str) -> Response:
        if self._address.subresource == "scale" and is_scalable(resource):
            return self._handle_scale(resource, method)
        if self._address.subresource != "status":
            raise not_supported(f"the subresource {resource.qualified}/{self._address.subresource}")
        if not resource.status:
            raise no_such_path(self._request.url.path)
        return self._read_or_write(resource, method, "status")

    def _handle_scale(self, resource: Resource, method: str) -> Response:
        if method == "GET":
            return responses.build_response(scale_of(self._lifecycle.get(resource, self._key)), self._accepted)
        if method not in ("PUT", "PATCH"):
            raise self._method_not_allowed()

        def change(old: Object) -> Object:
            if method == "PUT":
                return with_scale(old, self._read_object())
            patch = writes.patch_function(resource, self._media_type, self._read_body())
            return with_scale(old, patch(scale_of(old)))

        scaled = self._lifecycle.update(resource, self._key, change, self._write_options(), "scale")
        return responses.build_response(scale_of(scaled), self._accepted)

    @property
    def _media_type(self) -> str:
        return self._request.headers.get("content-type", "").split(";")[0].strip()

    def _read_or_write(self, resource: Resource, method: str, subresource: Subresource) -> Response:
        match method:
            case "GET":
                return self._respond(resource, resource.from_storage(self._lifecycle.get(resource, self._key)))
            case "PUT":
                return self._replace(resource, subresource)
            case "PATCH":
                return self._patch(resource, subresource)
        raise self._method_not_allowed()

    def _write_options(self, body: Object | None = None) -> WriteOptions:
        options = writes.parse_options(self._query, self._request.headers.get("user-agent", ""), body)
        return replace(options, admit=self._authorizer.prevent_escalation)

    def _replace(self, resource: Resource, subresource: Subresource) -> Response:
        options = self._write_options()
        obj = writes.replace(self._lifecycle, resource, self._key, self._read_object(), subresource, options)
        return self._respond(resource, obj, warnings=options.warnings)

    def _patch(self, resource: Resource, subresource: Subresource) -> Response:
        options, body = self._write_options(), self._read_body()
        if self._media_type == APPLY_PATCH:
            if "fieldManager" not in self._query:
                raise ApiError(422, "Invalid", "fieldManager: Required value: is required for apply patch")
            if not subresource and self._lifecycle.store.get(resource.table, self._key) is None:
                self._authorizer.require(self._action._replace(verb="create"))
            force = self._query.get("force") in ("true", "1")
            obj, created = writes.apply(self._lifecycle, resource, self._key, body, subresource, options, force)
            return self._respond(resource, obj, 201 if created else 200, options.warnings)
        change = writes.patch_function(resource, self._media_type, body)
        obj = self._lifecycle.update(resource, self._key, change, options, subresource)
        return self._respond(resource, obj, warnings=options.warnings)

    def _delete(self, resource: Resource) -> Response:
        body = self._read_object()
        deleted, gone = self._delete_object(resource, self._key, body)
        if not gone or resource.returns_deleted:
            return self._respond(resource, deleted)
        details = {"name": self._address.name, "group": resource.group, "kind": resource.plural}
        uid = deleted["metadata"]["uid"]
        status: Object = {"kind": "Status", "apiVersion": "v1", "metadata": {}, "status": "Success"}
        return responses.build_response({**status, "details": {**details, "uid": uid}}, self._accepted)

    def _delete_object(self, resource: Resource, key: Key, body: Object) -> tuple[Object, bool]:
        policy = body.get("propagationPolicy") or self._query.get("propagationPolicy") or ""
        finalizer = {"Foreground": FOREGROUND, "Orphan": ORPHAN}.get(policy, "")
        if finalizer == ORPHAN and (reason := self._context.no_orphans.get(resource.group)):
            raise forbidden(resource, key[1], reason)
        preconditions = body.get("preconditions") or {}
        if not isinstance(preconditions, dict):
            raise bad_request("preconditions must be an object")
        return self._lifecycle.delete(resource, key, self._write_options(body), preconditions, finalizer)

    # many objects

    def _handle_collection(self, resource: Resource, method: str) -> Response:
        match method:
            case "GET":
                if self._action.verb == "watch":
                    return self._watch(resource)
                page = list_page(self._lifecycle.store, resource, self._address.namespace, self._query)
                now = self._context.clock.now()
                return responses.build_response(
                    responses.format_list(resource, page, self._accepted, now, self._include), self._accepted
                )
            case "POST" if "create" in resource.verbs:
                return self._create(resource)
            case "DELETE":
                return self._delete_collection(resource)
        raise self._method_not_allowed()

    def _create(self, resource: Resource) -> Response:
        if resource.namespaced and not self._address.namespace:
            raise self._method_not_allowed()
        options = self._write_options()
        obj = self._lifecycle.create(resource, self._address.namespace, self._read_object(), options)
        return self._respond(resource, obj, 201, options.warnings)

    def _delete_collection(self, resource: Resource) -> Response:
        body = self._read_object()
        matches = selector_of(resource, self._query)
        matching = select(self._lifecycle.store, resource, self._address.namespace, matches)
        for obj in matching:
            if self._lifecycle.store.get(resource.table, key_of(obj)) is None:
                continue  # already removed together with its owner
            self._delete_object(resource, key_of(obj), body)
        meta = {"resourceVersion": str(self._lifecycle.store.version)}
        head = {"kind": resource.list_name, "apiVersion": resource.api_version, "metadata": meta}
        return responses.build_response({**head, "items": matching}, self._accepted)

    def _watch(self, resource: Resource) -> Response:
        address = self._address
        stream = watch.Watch(
            self._lifecycle.store, resource, address.namespace, address.name, self._query, self._context.rng
        )
        return responses.WatchResponse(stream, resource, self._accepted, self._context.clock.now, self._include)
