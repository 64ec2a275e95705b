"""Counts how often Metacontroller reconciles each object."""

from __future__ import annotations

import json
from collections import Counter
from typing import Any


class Passes:
    """An ASGI app around the webhooks. `seen` counts sync and finalize calls by `Kind name`."""

    def __init__(self, app: Any) -> None:
        self.seen: Counter[str] = Counter()
        self._app = app

    async def __call__(self, scope: Any, receive: Any, send: Any) -> None:
        body = bytearray()

        async def read() -> Any:
            message = await receive()
            body.extend(message.get("body", b""))
            return message

        await self._app(scope, read, send)
        if scope["type"] == "http" and scope["path"].endswith(("/sync", "/finalize")):
            parent = json.loads(body)["parent"]
            self.seen[f"{parent['kind']} {parent['metadata']['name']}"] += 1
