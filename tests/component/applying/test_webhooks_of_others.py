"""Tests what the operator does about a mutating webhook that undoes its writes."""

from __future__ import annotations

import asyncio
import json

from hooks.component.model.names import DIGEST
from tests.support.component.user import config_map
from tests.support.faults import KUBE_FOR_HOOKS, inject, matching


async def remove_digest(app, scope, receive, send) -> None:
    """Removes the annotation with the manifest's digest from the applied object, as a mutating webhook could."""

    async def receive_mutated():
        message = await receive()
        if message.get("body"):
            applied = json.loads(message["body"])
            del applied["metadata"]["annotations"][DIGEST]
            message["body"] = json.dumps(applied).encode()
        return message

    await app(scope, receive_mutated, send)


async def test_a_webhook_that_removes_the_digest_causes_an_error_and_a_backoff_until_it_stops(cluster, user) -> None:
    webhook = inject(cluster.net, KUBE_FOR_HOOKS, remove_digest, matching("PATCH", "/configmaps/"))
    await user.deploy(config_map("hello"))
    await user.until_status("Error/Error", "ConfigMap default/hello is modified again after each write")  # state/reason
    await asyncio.sleep(600)
    cluster.requests.clear()
    await asyncio.sleep(600)
    assert 0 < len(cluster.requests) < 60, "the operator tries less and less often"
    webhook.remove()
    await user.until_ready(within=320)  # retries after an error are up to five minutes apart
