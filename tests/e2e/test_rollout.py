"""A rollout of the webhooks under load loses no call and creates nothing twice."""

from __future__ import annotations

import asyncio
import math
from collections import Counter
from pathlib import Path

import pytest

from hooks.common.http import AsyncClient, HTTPError
from hooks.server.lifecycle import SHUTDOWN_DELAY
from tests.e2e.helm_installation import install_with_helm, read_hook_token
from tests.e2e.install_environment import InstallEnvironment, install_environment
from tests.process.serve.process import CALL_BODY
from tests.support.manifests import cloud_object

pytestmark = pytest.mark.real_time

WEBHOOK_URL = "http://aruba-cloud-operator-hooks.aruba-system.svc:8080/v2/vpcs/customize"
CALLER_COUNT = 12
PROJECT_COUNT = 24  # created during the rollout


class LoadGenerator:
    """Calls the webhooks' Service without a pause, over persistent and over new connections."""

    def __init__(self, proxy: str, token: str) -> None:
        self.results: Counter[str] = Counter()
        self._proxy = proxy  # an HTTP proxy that reaches the Services of the cluster
        self._headers = {"Authorization": f"Bearer {token}", "Content-Type": "application/json"}
        self._stopped = asyncio.Event()

    async def run(self) -> None:
        # Every third caller opens a new connection for each call.
        await asyncio.gather(*(self._run_caller(keep_alive=number % 3 != 0) for number in range(CALLER_COUNT)))

    def end(self) -> None:
        self._stopped.set()

    async def _run_caller(self, *, keep_alive: bool) -> None:
        while not self._stopped.is_set():
            # No TLS is used. Loading CAs for each client would block the event loop, which also runs the proxy.
            async with AsyncClient(proxy=self._proxy, headers=self._headers, timeout=60, verify=False) as client:
                await self._call_on_one_connection(client, keep_alive=keep_alive)

    async def _call_on_one_connection(self, client: AsyncClient, *, keep_alive: bool) -> None:
        """Sends calls and counts their results, except a call that is lost after SHUTDOWN_DELAY of idle time.

        A stopping replica closes idle connections after that delay, and HTTP cannot announce that.
        """
        now, last_used = asyncio.get_running_loop().time, math.inf  # inf: the connection is new
        while not self._stopped.is_set():
            began, result = now(), await self._call(client)
            if result.isdecimal() or now() - last_used < SHUTDOWN_DELAY:  # a number is an HTTP status
                self.results[result] += 1
            last_used = began if result.isdecimal() else math.inf
            await asyncio.sleep(0.05)
            if not keep_alive:
                return

    async def _call(self, client: AsyncClient) -> str:
        try:
            response = await client.post(WEBHOOK_URL, content=CALL_BODY)  # a valid call for a VPC
        except HTTPError as lost:
            return repr(lost)
        return f"{response.status_code}"


@pytest.mark.field_case(112)
async def test_a_rollout_under_load_loses_no_call(tmp_path: Path) -> None:
    """The Deployment restarts two replicas one after the other, while objects are created."""
    async with install_environment(tmp_path) as env:
        await install_with_helm(env)
        load = LoadGenerator(env.node.proxy, await read_hook_token(env))
        running = asyncio.ensure_future(load.run())
        names = [f"p-{number:02}" for number in range(PROJECT_COUNT)]
        creating = asyncio.ensure_future(_create_projects(env, names))
        restart = "kubectl -n aruba-system rollout restart deployment/aruba-cloud-operator-hooks"
        await env.sh(f"{restart} && {restart.replace('restart', 'status', 1)} --timeout=120s")
        await creating
        await env.sh("kubectl wait --for=condition=Ready projects --all --timeout=120s")
        await env.until(lambda: _are_pods_replaced(env))
        await env.until(lambda: load.results.total() > 500)  # enough calls, also on a busy machine
        load.end()
        await running
        assert set(load.results) == {"200"}, load.results
        await _assert_nothing_lost(env, names)


async def _create_projects(env: InstallEnvironment, names: list[str]) -> None:
    for name in names:
        url = "/apis/arubacloud.com/v1alpha1/namespaces/default/projects"
        response = await env.kube.post(url, json=cloud_object("Project", name, {"tenant": "ARU-000001"}))
        assert response.status_code == 201, response.text
        await asyncio.sleep(0.6)  # spreads them over the rollout


async def _are_pods_replaced(env: InstallEnvironment) -> bool:
    """Checks that only the two new Pods are left."""
    pods = (await env.kube.get("/api/v1/namespaces/aruba-system/pods")).json()["items"]
    return len(pods) == 2 and not any(pod["metadata"].get("deletionTimestamp") for pod in pods)


async def _assert_nothing_lost(env: InstallEnvironment, names: list[str]) -> None:
    """Checks that each Project was created once, no call of Metacontroller failed, and no Pod crashed."""
    assert sorted(resource["name"] for resource in await env.cloud_resources()) == names
    posts = [call for call in await env.cloud_writes() if call.startswith("POST")]
    assert len(posts) == PROJECT_COUNT
    events = (await env.kube.get("/api/v1/events")).json()["items"]
    failed = [
        f"{event['reason']}: {event['message']}"
        for event in events
        if event["reason"] in ("SyncError", "CustomizeError")  # Metacontroller's Events for failed calls
    ]
    assert failed == []
    assert "Traceback" not in env.node.logs("aruba-cloud-operator-hooks")
