"""Routes, authentication and error responses of the cloud API.

Each kind's routes are built with `endpoint`. Handlers are synchronous, so two requests never run at the same time.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping
from dataclasses import dataclass
from typing import Any

from starlette.exceptions import HTTPException
from starlette.requests import Request
from starlette.responses import JSONResponse, Response
from starlette.routing import Route

from hooks.fakes.aruba_cloud.calls import read_body
from hooks.fakes.aruba_cloud.errors import ApiError, forbidden, method_not_allowed, not_found
from hooks.fakes.aruba_cloud.resource import Json, Kind, Resource
from hooks.fakes.aruba_cloud.world import World

ORIGINAL_PATH = "original_path"  # scope member: the path before the conversion to lower case


@dataclass(frozen=True)
class ApiRequest:
    """An authenticated request. `account` owns the token; `path` keeps the case in which it was sent."""

    account: str
    path: str
    ids: Mapping[str, str]
    query: Mapping[str, str]
    body: Any
    origin: str
    """The scheme, host and port at which the client has reached the simulator."""
    method: str


Handler = Callable[[ApiRequest], Response]


def endpoint(world: World, path: str, handlers: Mapping[str, Handler]) -> Route:
    """Builds the route of one path; the router returns 405 for methods without a handler."""

    async def handle(request: Request) -> Response:
        body = read_body("", await request.body())
        world.settle()
        account = world.tokens.owner(request.headers.get("authorization", ""), world.now())
        if account is None:
            raise ApiError(401, "Unauthorized")
        handler = handlers["GET" if request.method == "HEAD" else request.method]
        original, origin = request.scope[ORIGINAL_PATH], str(request.base_url).rstrip("/")
        query = dict(request.query_params)
        return handler(ApiRequest(account, original, request.path_params, query, body, origin, request.method))

    return Route(path, handle, methods=list(handlers))


async def handle_error(world: World, request: Request, raised: Exception) -> Response:
    """Builds the response to an error of a handler or of the router."""
    is_wrong_method = isinstance(raised, HTTPException) and raised.status_code == 405
    error = raised if isinstance(raised, ApiError) else method_not_allowed() if is_wrong_method else not_found()
    instance = request.scope.get(ORIGINAL_PATH, request.url.path)
    body = error.body(instance, world.ids.trace(), world.quirks.error_shape)
    return JSONResponse(body, error.status)


def created_response(world: World, body: Json) -> Response:
    """Returns the response to a create, without its body if the quirk `thinCreate` says so."""
    thin = world.quirks.thin_create
    if thin in ("noBody", "204"):
        return Response(status_code=204 if thin == "204" else 201)
    return JSONResponse(body, 201)


def can_see_project(request: ApiRequest, project: Resource) -> bool:
    """Whether the account may see a project: its own, or one without an owner."""
    return project.owner in (None, request.account)


def locate(world: World, request: ApiRequest, kind: Kind) -> Resource:
    """Returns the resource in the path, even if it is deleted; raises 404 or 403 if a parent is not accessible."""
    found: Resource | None = None
    for step in kind.lineage:
        if found is not None and not world.is_readable(found):
            raise not_found()
        child = world.store.find(request.ids[step.name.lower()])
        if child is None or child.kind is not step or child.parent is not found:
            raise not_found()
        if child.parent is None and not can_see_project(request, child):
            raise forbidden()
        found = child
    if found is None:
        raise not_found()
    return found
