"""A server's cloud-init data is sent only to the cloud. A Secret with it needs the type arubacloud.com/user-data."""

from __future__ import annotations

import asyncio
import json
from base64 import b64encode

import pytest

from hooks.aruba.model.marks import USER_DATA  # the type of such a Secret
from hooks.common.http import Request, Response
from tests.support import kinds
from tests.support.system import CLOUD, System, running_system
from tests.support.tenants import until_subject_has_reason
from tests.support.types import MERGE_PATCH_HEADERS

CLOUD_CONFIG = "#cloud-config\nruncmd: [echo canary-è-canary]\n"  # the tests search for "canary"
ENCODED = b64encode(CLOUD_CONFIG.encode()).decode()


def record_user_data(system: System, refusal: str = "") -> list[str]:
    """Collects the user data of the requests, which the simulator's log hides. `refusal` is the text of a 400."""
    sent, pass_on = [], system.net.handle_async_request

    async def handle(request: Request) -> Response:
        if (request.url.host, request.method) == (CLOUD, "POST") and request.url.path.endswith("/cloudServers"):
            sent.append(json.loads(request.content)["properties"]["userData"])
            if refusal:
                return Response(400, json={"title": "Invalid", "errors": [{"field": "userData", "message": refusal}]})
        return await pass_on(request)

    system.net.handle_async_request = handle  # type: ignore[method-assign]
    return sent


async def assert_user_data_not_reported(system: System) -> None:
    reports = f"{await kinds.subject_status(system, 'CloudServer')} {await system.events()} {system.log.getvalue()}"
    assert "canary" not in reports
    assert ENCODED[:20] not in reports


async def create_secret(system: System, namespace: str, secret_type: str) -> None:
    body = {
        "apiVersion": "v1",
        "kind": "Secret",
        "metadata": {"name": "init"},
        "type": secret_type,
        "data": {"text": ENCODED},
    }
    assert (await system.kube.post(f"/api/v1/namespaces/{namespace}/secrets", json=body)).status_code == 201


@pytest.mark.quick
async def test_inline_data_is_not_shown_even_if_the_cloud_quotes_it() -> None:
    async with running_system(environ={"ARUBA_LOG_LEVEL": "debug"}) as system:
        sent = record_user_data(system, refusal=f"cannot use {ENCODED[:30]}")
        await system.apply(*kinds.prerequisites("CloudServer"), kinds.subject("CloudServer", userData=CLOUD_CONFIG))
        await until_subject_has_reason(system, "CloudServer", "ValidationFailed")
        assert sent == [ENCODED]
        await assert_user_data_not_reported(system)


async def test_only_a_secret_of_the_user_data_type_in_the_servers_namespace_is_used() -> None:
    async with running_system(environ={"ARUBA_LOG_LEVEL": "debug"}) as system:
        sent = record_user_data(system)
        await create_secret(system, "default", "Opaque")
        await create_secret(system, "kube-system", USER_DATA)
        source = {"secretKeyRef": {"name": "init", "key": "text", "namespace": "kube-system"}}
        await system.apply(*kinds.prerequisites("CloudServer"), kinds.subject("CloudServer", userDataFrom=source))
        waiting = await until_subject_has_reason(system, "CloudServer", "WaitingForSecret")
        assert f"Secret default/init, but no such Secret has the type {USER_DATA}" in waiting["status"]["message"]
        assert sent == []
        await system.kube.delete("/api/v1/namespaces/default/secrets/init")
        await create_secret(system, "default", USER_DATA)
        await system.until(system.all_active)
        assert sent == [ENCODED]
        await assert_user_data_not_reported(system)


async def test_no_server_is_created_with_empty_user_data_or_while_a_referenced_volume_is_missing() -> None:
    async with running_system() as system:
        sent = record_user_data(system)
        await create_secret(system, "default", USER_DATA)
        path, headers = "/api/v1/namespaces/default/secrets/init", MERGE_PATCH_HEADERS
        await system.kube.patch(path, json={"data": {"text": "Cg=="}}, headers=headers)  # only a line break
        spec = {
            "userDataFrom": {"secretKeyRef": {"name": "init", "key": "text"}},
            "dataVolumeReferences": [{"name": "no"}],
        }
        await system.apply(*kinds.prerequisites("CloudServer"), kinds.subject("CloudServer", **spec))
        await asyncio.sleep(60)
        waiting = await until_subject_has_reason(system, "CloudServer", "WaitingForReferences")
        assert "BlockStorage default/no does not exist" in waiting["status"]["message"]
        await system.patch("CloudServer", kinds.name("CloudServer"), {"spec": {"dataVolumeReferences": None}})
        waiting = await until_subject_has_reason(system, "CloudServer", "SecretUnavailable")
        assert "whose key is empty" in waiting["status"]["message"]
        assert sent == []
