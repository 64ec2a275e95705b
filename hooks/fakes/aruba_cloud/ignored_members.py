"""Accepts a request, but does not apply one of its members, for the quirk `ignored`.

A change follows rule 1. For a create, the first of these rules that gives a valid request applies:

1. The member keeps the value of the resource's last request. If there was none, the member is left out.
2. The cloud uses a value of its own. For a reference, that is another resource in the same parent.
3. The simulator cannot build the resource without the member. So it uses the member, but responses show a value of the
   cloud's own, and the resources that the member names are not bound.

The cloud never attaches an address or a volume of its own choice.
"""

import re
from collections.abc import Callable, Iterator
from contextlib import suppress
from dataclasses import replace
from datetime import datetime, timedelta
from ipaddress import IPv4Address
from typing import Any

from starlette.responses import Response

from hooks.fakes.aruba_cloud import lifecycle
from hooks.fakes.aruba_cloud.api import ApiRequest, Handler
from hooks.fakes.aruba_cloud.errors import ApiError
from hooks.fakes.aruba_cloud.quirks import RequestType
from hooks.fakes.aruba_cloud.resource import Json, Kind, Resource
from hooks.fakes.aruba_cloud.validation import last_segment
from hooks.fakes.aruba_cloud.world import World

OWN_SUFFIX = "other"
OWN_ID = "f" * 24

Substitute = Callable[[Any, Any], Any]
"""Receives the requested and the earlier value, and returns the value to use. None leaves the member out."""


def ignoring_create(world: World, kind: Kind, handler: Handler) -> Handler:
    """Wraps the handler that creates a resource of this kind."""

    def handle(request: ApiRequest) -> Response:
        member = _ignored_member(world, kind.name, "create", request)
        if member is None:
            return handler(request)
        path = member.split(".")
        for substitute in (_keep_earlier, lambda value, _: _own_value(world, kind, value)):
            with suppress(ApiError):
                return handler(replace(request, body=_substituted(request.body, None, path, substitute)))
        known = set(world.store)
        response = handler(request)
        resource = next(item for item in world.store if item not in known)
        _disown(world, resource, member, request.body)
        return response

    return handle


def ignoring_change(world: World, kind: str, find: Callable[[ApiRequest], Resource], handler: Handler) -> Handler:
    """Wraps a handler that changes a resource. For an action without a body, the member is the action's name.

    If the change is not valid without the member, none of it is applied.
    """

    def handle(request: ApiRequest) -> Response:
        member = _ignored_member(world, kind, "change", request)
        resource = find(request)
        if member is not None and request.body is None:
            return Response(status_code=202)
        if member is not None:
            body = _substituted(request.body, resource.last_request, member.split("."), _keep_earlier)
            request = replace(request, body=body)
        try:
            response = handler(request)
        except ApiError:
            if member is None:
                raise
            return Response(status_code=202)
        if request.method != "POST" and isinstance(request.body, dict):
            resource.last_request = _merged(resource.last_request, request.body)
            applied = [name for name in resource.disowned if name != member and _has(request.body, name)]
            for name in applied:
                del resource.disowned[name]
        return response

    return handle


def with_own_values(resource: Resource, body: Json) -> Json:
    """Returns the body of a response with the cloud's own values in place of those that rule 3 has used."""
    for member, shown in resource.disowned.items():
        path = member.split(".")
        if any(_values_at(body, path)):
            body = _substituted(body, None, path, _constant(next(iter(shown.values()))))
        else:  # the response has another shape than the request
            body = _with_replaced(body, shown)
    return body


def _ignored_member(world: World, kind: str, request_type: RequestType, request: ApiRequest) -> str | None:
    members = (item.member for item in world.quirks.ignored if item.kind == kind and request_type in item.requests)
    if request.body is None:
        return next((member for member in members if member.lower() == last_segment(request.path)), None)
    return next((member for member in members if _has(request.body, member)), None)


def _keep_earlier(_requested: Any, earlier: Any) -> Any:
    return earlier


def _constant(value: Any) -> Substitute:
    return lambda _requested, _earlier: value


def _own_value(world: World, kind: Kind, value: Any) -> Any:
    """Returns a value of the same shape that differs from the requested one, if there is such a value."""
    if isinstance(value, list):
        return [_own_value(world, kind, item) for item in value]
    if isinstance(value, dict):
        return {name: _own_value(world, kind, item) for name, item in value.items()}
    if isinstance(value, bool):
        return not value
    if isinstance(value, int):
        return value - 1
    named = _named_resource(world, value)
    if named is None or named.parent is None:
        return _own_text(value)
    if kind.binds and named.kind.settled_state == "NotUsed":
        return None
    others = (item.uri for item in world.store.children(named.parent, named.kind.name) if item is not named)
    return next(others, named.uri.replace(named.id, OWN_ID))


def _own_text(value: str) -> str:
    """A version, a time or an address keeps its form."""
    if re.fullmatch(r"\d+\.\d+\.\d+", value):
        return f"0.{value.partition('.')[2]}"
    with suppress(ValueError):
        return (datetime.fromisoformat(value) - timedelta(days=1)).isoformat()
    address, slash, prefix = value.partition("/")
    with suppress(ValueError):
        return f"{IPv4Address(address) + 2**16}{slash}{prefix}"
    return value + OWN_SUFFIX


def _named_resource(world: World, value: Any) -> Resource | None:
    return world.store.find(last_segment(value)) if isinstance(value, str) else None


def _disown(world: World, resource: Resource, member: str, body: Json) -> None:
    """Carries out rule 3 for a new resource."""
    requested = [leaf for value in _values_at(body, member.split(".")) for leaf in _leaves(value)]
    resource.disowned[member] = {value: _own_value(world, resource.kind, value) for value in requested}
    for other in filter(None, (_named_resource(world, value) for value in requested)):
        lifecycle.unbind_resource(resource, other, world.now())


def _has(body: Any, member: str) -> bool:
    return any(value is not None for value in _values_at(body, member.split(".")))


def _values_at(value: Any, path: list[str]) -> Iterator[Any]:
    """Yields the value at `path`. A list on the way gives a value for each item."""
    if not path:
        yield value
    elif isinstance(value, list):
        for item in value:
            yield from _values_at(item, path)
    elif isinstance(value, dict) and path[0] in value:
        yield from _values_at(value[path[0]], path[1:])


def _leaves(value: Any) -> Iterator[Any]:
    if isinstance(value, list | dict):
        for item in value.values() if isinstance(value, dict) else value:
            yield from _leaves(item)
    else:
        yield value


def _substituted(value: Any, earlier: Any, path: list[str], substitute: Substitute) -> Any:
    """Returns a copy with another value at `path`. Items of a list are matched with earlier ones by their position."""
    if not path:
        return substitute(value, earlier)
    if isinstance(value, list):
        earlier_items = dict(enumerate(earlier)) if isinstance(earlier, list) else {}
        return [_substituted(item, earlier_items.get(index), path, substitute) for index, item in enumerate(value)]
    name = path[0]
    if not isinstance(value, dict) or name not in value:
        return value
    inner = _substituted(value[name], earlier.get(name) if isinstance(earlier, dict) else None, path[1:], substitute)
    if inner is None or inner == {}:
        return {key: item for key, item in value.items() if key != name}
    return {**value, name: inner}


def _with_replaced(value: Any, shown: dict[Any, Any]) -> Any:
    if isinstance(value, list):
        return [_with_replaced(item, shown) for item in value]
    if isinstance(value, dict):
        return {name: _with_replaced(item, shown) for name, item in value.items()}
    return shown.get(value, value) if isinstance(value, str) else value


def _merged(earlier: Any, later: Any) -> Any:
    if not (isinstance(earlier, dict) and isinstance(later, dict)):
        return later
    return earlier | {name: _merged(earlier.get(name), item) for name, item in later.items()}
