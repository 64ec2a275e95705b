"""A real mutating webhook changes immutable fields at the creation of objects, and the reapply must still succeed."""

from __future__ import annotations

import asyncio
import json
from base64 import b64encode
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from pathlib import Path

import pytest
import uvicorn
from starlette.requests import Request
from starlette.responses import JSONResponse

from tests.e2e.components import real_components
from tests.e2e.controlplane.cluster import ControlPlane
from tests.e2e.controlplane.kubelet import kubelet
from tests.support.component.app import AppUser
from tests.support.component.scenarios_admission import LABEL, admit, reapply_keeps_admitted_values
from tests.support.component.scenarios_protection import delete_with_blueprint
from tests.support.waiting import until

pytestmark = pytest.mark.real_time


async def review(scope, receive, send) -> None:
    body = await Request(scope, receive).json()
    request = body.pop("request")
    admitted = admit(request["object"])
    parts = (part for part in ("spec", "data", "roleRef") if part in admitted)
    patch = [{"op": "replace", "path": f"/{part}", "value": admitted[part]} for part in parts]
    response = {"uid": request["uid"], "allowed": True, "patchType": "JSONPatch"}
    response["patch"] = b64encode(json.dumps(patch).encode()).decode()
    await JSONResponse(body | {"response": response})(scope, receive, send)


@asynccontextmanager
async def mutating_webhook(cluster: ControlPlane, user: AppUser) -> AsyncIterator[None]:
    """Serves `review` with the API server's own certificate, which is valid for loopback."""
    tls = {"ssl_certfile": cluster.folder / "server.crt", "ssl_keyfile": cluster.folder / "server.key"}
    server = uvicorn.Server(uvicorn.Config(review, port=0, lifespan="off", log_config=None, **tls))
    serving = asyncio.create_task(server.serve())
    await until(lambda: server.started)
    port = server.servers[0].sockets[0].getsockname()[1]
    authority = b64encode((cluster.folder / "ca.crt").read_bytes()).decode()
    webhook = {
        "name": "policies.example.org",
        "admissionReviewVersions": ["v1"],
        "sideEffects": "None",
        "clientConfig": {"url": f"https://127.0.0.1:{port}/", "caBundle": authority},
        "objectSelector": {"matchLabels": {LABEL: "true"}},
        "rules": [{"apiGroups": ["*"], "apiVersions": ["v1"], "operations": ["CREATE"], "resources": ["*"]}],
    }
    head = {"apiVersion": "admissionregistration.k8s.io/v1", "kind": "MutatingWebhookConfiguration"}

    async def is_active() -> bool:
        probe = {"metadata": {"name": "probe", "labels": {LABEL: "true"}}, "data": {"host": ""}}
        response = await user.client.post("/api/v1/namespaces/default/configmaps?dryRun=All", json=probe)
        return bool(response.json().get("data", {}).get("host"))

    try:
        await user.apply(head | {"metadata": {"name": LABEL}, "webhooks": [webhook]})
        await until(is_active)
        yield
    finally:
        await user.delete(head["kind"], LABEL)
        server.should_exit = True
        await serving


@pytest.mark.parametrize("policy", ["SsaOverride", "Replace"])
async def test_a_reapply_keeps_what_admission_has_changed(cluster: ControlPlane, tmp_path: Path, policy: str) -> None:
    name = f"admitted-{policy.lower()}"
    async with real_components(cluster, tmp_path) as user, kubelet(cluster), mutating_webhook(cluster, user):
        await reapply_keeps_admitted_values(user, name, policy)
        await delete_with_blueprint(user, name)
