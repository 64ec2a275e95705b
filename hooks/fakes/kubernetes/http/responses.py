"""Builds HTTP responses: objects, lists, tables, errors and watch streams."""

from collections.abc import AsyncIterator, Callable
from contextlib import aclosing
from datetime import datetime
from hashlib import sha256
from typing import Any

import yaml
from pydantic_core import to_json
from starlette.responses import Response, StreamingResponse
from starlette.types import Receive, Scope, Send

from hooks.fakes.kubernetes.http.negotiate import YAML, ResponseFormat
from hooks.fakes.kubernetes.kinds.resources import Resource
from hooks.fakes.kubernetes.kinds.table import META, build_table, partial_metadata
from hooks.fakes.kubernetes.objects import Object, metadata
from hooks.fakes.kubernetes.registry.listing import ListPage
from hooks.fakes.kubernetes.registry.watch import Watch


def _encode_body(data: Any, accepted: ResponseFormat) -> bytes:
    if accepted.media == YAML:
        return yaml.safe_dump(data, sort_keys=False, allow_unicode=True).encode()
    return to_json(data)  # several times faster than the standard library


def build_response(data: Any, accepted: ResponseFormat, code: int = 200, warnings: list[str] | None = None) -> Response:
    response = Response(_encode_body(data, accepted), code, media_type=accepted.content_type)
    for text in dict.fromkeys(warnings or ()):
        quoted = text.replace("\\", "\\\\").replace('"', '\\"').replace("\n", " ")
        response.headers.append("warning", f'299 - "{quoted}"')
    return response


def etag_response(data: Any, accepted: ResponseFormat, client_etag: str) -> Response:
    """Returns the data with an ETag, or 304 without a body if the client already knows the same data."""
    body = _encode_body(data, accepted)
    etag = f'"{sha256(body).hexdigest().upper()}"'
    headers = {"ETag": etag, "Vary": "Accept", "Cache-Control": "public"}
    if client_etag == etag:
        return Response(status_code=304, headers=headers)
    return Response(body, headers=headers, media_type=accepted.content_type)


def format_object(resource: Resource, obj: Object, accepted: ResponseFormat, now: datetime, include: str) -> Object:
    """Returns the object in the accepted format."""
    if accepted.as_kind == "Table":
        meta = {"resourceVersion": metadata(obj).get("resourceVersion", "")}
        return build_table(resource, [obj], meta, now, include)
    return partial_metadata(obj) if accepted.as_kind.startswith("PartialObjectMetadata") else obj


def format_list(resource: Resource, page: ListPage, accepted: ResponseFormat, now: datetime, include: str) -> Object:
    if accepted.as_kind == "Table":
        return build_table(resource, page.objects, page.meta, now, include)
    if accepted.as_kind.startswith("PartialObjectMetadata"):
        items = [partial_metadata(obj) for obj in page.objects] or None  # the API server returns null for an empty list
        return {"kind": "PartialObjectMetadataList", "apiVersion": META, "metadata": page.meta, "items": items}
    head = {"kind": resource.list_name, "apiVersion": resource.api_version}
    return {**head, "metadata": page.meta, "items": page.objects}


class WatchResponse(StreamingResponse):
    """Streams a watch as one JSON event per line, until the watch or the connection ends."""

    def __init__(
        self, watch: Watch, resource: Resource, accepted: ResponseFormat, now: Callable[[], datetime], include: str
    ) -> None:
        self._watch = watch
        super().__init__(_event_lines(watch, resource, accepted, now, include), media_type="application/json")

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        try:
            await super().__call__(scope, receive, send)
        finally:
            self._watch.close()


async def _event_lines(
    watch: Watch, resource: Resource, accepted: ResponseFormat, now: Callable[[], datetime], include: str
) -> AsyncIterator[bytes]:
    async with aclosing(watch.events()) as events:
        async for verb, obj in events:
            payload = obj if verb in ("BOOKMARK", "ERROR") else format_object(resource, obj, accepted, now(), include)
            yield to_json({"type": verb, "object": payload}) + b"\n"
