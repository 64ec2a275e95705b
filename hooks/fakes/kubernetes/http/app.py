"""The ASGI app of the local Kubernetes API: routes requests and turns errors into Status responses."""

from email.utils import formatdate
from functools import lru_cache

from starlette.requests import ClientDisconnect, Request
from starlette.responses import PlainTextResponse, Response
from starlette.types import Receive, Scope, Send

from hooks.fakes.kubernetes.http import discovery, openapi, responses
from hooks.fakes.kubernetes.http.handler import ApiContext, RequestHandler
from hooks.fakes.kubernetes.http.negotiate import ResponseFormat, negotiate
from hooks.fakes.kubernetes.http.paths import parse_path
from hooks.fakes.kubernetes.objects import Object
from hooks.fakes.kubernetes.registry.errors import ApiError, no_such_path

_HEALTH_PATHS = ("/healthz", "/livez", "/readyz")


@lru_cache(1)
def _date_header(second: int) -> bytes:
    return formatdate(second, usegmt=True).encode()


class ApiApp:
    """The ASGI app. It sets the `Date` header itself, because the clock can be simulated."""

    def __init__(self, context: ApiContext) -> None:
        self._context = context
        self._catalog = context.catalog

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        if scope["type"] != "http":
            return
        request = Request(scope, receive)
        try:
            response = await self._handle(request)
        except ApiError as error:
            response = responses.build_response(error.status(), ResponseFormat(), error.code)
        except ClientDisconnect:
            return
        response.raw_headers.append((b"date", _date_header(int(self._context.clock.now().timestamp()))))
        await response(scope, receive, send)

    async def _handle(self, request: Request) -> Response:
        path = request.scope["path"].rstrip("/")
        accept = request.headers.get("accept", "")
        if (request.method, path) == ("GET", "/openapi/v2") and "protobuf" in accept:
            return Response(openapi.V2, media_type=openapi.V2_MEDIA)
        accepted = negotiate(accept)
        if request.method == "GET":
            response = self._handle_non_resource(path, accepted, request.headers.get("if-none-match", ""))
            if response is not None:
                return response
        address = parse_path(path)
        if address is None:
            raise no_such_path(path)
        raw = await request.body()
        return RequestHandler(self._context, request, address, accepted, raw).handle()

    def _handle_non_resource(self, path: str, accepted: ResponseFormat, client_etag: str) -> Response | None:
        """Returns a health, discovery or OpenAPI response; None if the path is for something else."""
        if path.startswith(_HEALTH_PATHS):
            return PlainTextResponse("ok")
        segments = path.strip("/").split("/")
        if segments[0] == "openapi":
            return self._handle_openapi(path, segments)
        if accepted.as_kind == "APIGroupDiscoveryList" and segments in (["api"], ["apis"]):
            return responses.etag_response(
                discovery.aggregated_discovery(self._catalog, core=segments == ["api"]), accepted, client_etag
            )
        document = self._discovery_document(segments)
        return responses.build_response(document, accepted) if document is not None else None

    def _discovery_document(self, segments: list[str]) -> Object | None:
        match segments:
            case ["version"]:
                return discovery.VERSION
            case ["api"]:
                return discovery.CORE_VERSIONS
            case ["apis"]:
                return discovery.group_list(self._catalog)
            case ["apis", group]:
                return discovery.api_group(self._catalog, group)
            case ["api", version]:
                return discovery.resource_list(self._catalog, "", version)
            case ["apis", group, version]:
                return discovery.resource_list(self._catalog, group, version)
        return None

    def _handle_openapi(self, path: str, segments: list[str]) -> Response:
        document: Object | None = None
        match segments:
            case ["openapi", "v3"]:
                document = openapi.build_index(self._catalog, self._context.lifecycle.store.version)
            case ["openapi", "v3", "api", version]:
                document = openapi.build_document(self._catalog, "", version)
            case ["openapi", "v3", "apis", group, version]:
                document = openapi.build_document(self._catalog, group, version)
        if document is None:
            raise no_such_path(path)
        return responses.build_response(document, ResponseFormat())
