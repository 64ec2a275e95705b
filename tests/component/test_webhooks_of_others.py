"""A mutating webhook that undoes what the operator writes."""

from __future__ import annotations

import asyncio
import json
from collections.abc import Awaitable, Callable
from typing import Any

from hooks.component.model.names import DIGEST
from tests.support.component.running import KUBE_FOR_HOOKS, running_components
from tests.support.component.user import config_map

App = Callable[..., Awaitable[None]]


def _without_digest(app: App) -> App:
    """Removes the digest from each ConfigMap that somebody applies."""

    async def admit(scope: Any, receive: Any, send: Any) -> None:
        async def changed() -> Any:
            message = await receive()
            if scope["method"] == "PATCH" and "/configmaps/" in scope["path"] and message.get("body"):
                applied = json.loads(message["body"])
                del applied["metadata"]["annotations"][DIGEST]
                message["body"] = json.dumps(applied).encode()
            return message

        await app(scope, changed, send)

    return admit


async def test_a_webhook_removes_the_digest() -> None:
    async with running_components() as cluster:
        user = cluster.user()
        cluster.net.hosts[KUBE_FOR_HOOKS] = _without_digest(cluster.api.app)
        await user.deploy(config_map("hello"))
        await user.until_status("Error/Error", "ConfigMap default/hello is modified again after each write")
        await asyncio.sleep(600)
        cluster.requests.clear()
        await asyncio.sleep(600)
        assert 0 < len(cluster.requests) < 60, "the operator tries less and less often"
        cluster.net.hosts[KUBE_FOR_HOOKS] = cluster.api.app
        await user.until_ready(within=320)
