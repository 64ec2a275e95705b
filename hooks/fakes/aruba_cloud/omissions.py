"""Removes members from successful responses, for the quirk `omitted`."""

import json
from typing import Any

from starlette.responses import JSONResponse, Response

from hooks.fakes.aruba_cloud.api import ApiRequest, Handler
from hooks.fakes.aruba_cloud.quirks import ResponseType
from hooks.fakes.aruba_cloud.world import World


def with_omissions(world: World, kind: str, response_type: ResponseType, handler: Handler) -> Handler:
    """Wraps a handler of this kind, so that its responses lack the omitted members."""

    def handle(request: ApiRequest) -> Response:
        response = handler(request)
        members = [
            item.member for item in world.quirks.omitted if item.kind == kind and response_type in item.responses
        ]
        if not members or not response.body:
            return response
        body = json.loads(bytes(response.body))
        for member in members:
            _remove(body.get("values") if response_type == "list" else body, member.split("."))
        return JSONResponse(body, response.status_code)

    return handle


def _remove(value: Any, path: list[str]) -> None:
    """Removes the member at `path`. In a list, it is removed from every item."""
    if isinstance(value, list):
        for item in value:
            _remove(item, path)
    elif isinstance(value, dict) and len(path) > 1:
        _remove(value.get(path[0]), path[1:])
    elif isinstance(value, dict):
        value.pop(path[0], None)
