"""A rollout of the webhooks under load loses no call and creates nothing twice."""

from __future__ import annotations

import asyncio
import json
import math
from collections import Counter
from pathlib import Path

import pytest

from hooks.common.http import AsyncClient, HTTPError
from tests.e2e.site import Site, site
from tests.e2e.test_install import newcomer
from tests.support.manifests import cloud_object

pytestmark = pytest.mark.real_time

HOOK = "http://aruba-cloud-operator-hooks.aruba-system.svc:8080/v2/vpcs/customize"
CALLERS = 12
PROJECTS = 24
IDLE = 1.0
"""Seconds for which a stopping replica answers on open connections."""
BODY = {
    "parent": {
        "apiVersion": "arubacloud.com/v1alpha1",
        "kind": "VPC",
        "metadata": {"name": "net", "namespace": "default", "uid": "u-1", "resourceVersion": "1"},
        "spec": {"projectReference": {"name": "shop", "namespace": "default"}},
    }
}


class Load:
    """Calls the webhooks' Service without a pause, over persistent and over new connections."""

    def __init__(self, proxy: str, token: str) -> None:
        self.seen: Counter[str] = Counter()
        self._proxy = proxy
        self._headers = {"Authorization": f"Bearer {token}", "Content-Type": "application/json"}
        self._over = asyncio.Event()

    async def run(self) -> None:
        await asyncio.gather(*(self._calls(kept=number % 3 != 0) for number in range(CALLERS)))

    def end(self) -> None:
        self._over.set()

    async def _calls(self, *, kept: bool) -> None:
        while not self._over.is_set():
            # Plain HTTP. Loading the CAs for each client would block the loop, which is also the cluster's network.
            async with AsyncClient(proxy=self._proxy, headers=self._headers, timeout=60, verify=False) as client:
                await self._on_one_connection(client, kept=kept)

    async def _on_one_connection(self, client: AsyncClient, *, kept: bool) -> None:
        """A stopping replica must close idle connections in the end, and HTTP cannot announce that.

        So a lost call is no fault if a busy machine left its connection idle for as long as the replica waits.
        """
        now, last_used = asyncio.get_running_loop().time, math.inf
        while not self._over.is_set():
            began, result = now(), await self._call(client)
            if result.isdecimal() or now() - last_used < IDLE:
                self.seen[result] += 1
            last_used = began if result.isdecimal() else math.inf
            await asyncio.sleep(0.05)
            if not kept:
                return

    async def _call(self, client: AsyncClient) -> str:
        try:
            answer = await client.post(HOOK, content=json.dumps(BODY))
        except HTTPError as lost:
            return repr(lost)
        return f"{answer.status_code}"


@pytest.mark.field_case(112)
async def test_hooks_are_replaced_under_load(tmp_path: Path) -> None:
    """The Deployment restarts two replicas one after the other, while objects are created."""
    async with site(tmp_path) as here:
        await newcomer(here)
        load = Load(here.node.proxy, await token(here))
        running = asyncio.ensure_future(load.run())
        names = [f"p-{number:02}" for number in range(PROJECTS)]
        making = asyncio.ensure_future(_made(here, names))
        restart = "kubectl -n aruba-system rollout restart deployment/aruba-cloud-operator-hooks"
        await here.sh(f"{restart} && {restart.replace('restart', 'status', 1)} --timeout=120s")
        await making
        await here.sh("kubectl wait --for=condition=Ready projects --all --timeout=120s")
        await here.until(lambda: _replaced(here))
        await here.until(lambda: _enough(load))
        load.end()
        await running
        assert set(load.seen) == {"200"}, load.seen
        await _nothing_lost(here, names)


async def token(here: Site) -> str:
    return await here.sh(
        "kubectl -n aruba-system get secret aruba-hook-token --template='{{.data.token | base64decode}}'"
    )


async def _made(here: Site, names: list[str]) -> None:
    """Creates the Projects one after the other during the rollout."""
    for name in names:
        url = "/apis/arubacloud.com/v1alpha1/namespaces/default/projects"
        answer = await here.kube.post(url, json=cloud_object("Project", name, {"tenant": "ARU-000001"}))
        assert answer.status_code == 201, answer.text
        await asyncio.sleep(0.6)


async def _enough(load: Load) -> bool:
    """On a busy machine this takes longer than the rollout."""
    return load.seen.total() > 500


async def _replaced(here: Site) -> bool:
    """Checks that only the two new Pods are left."""
    pods = (await here.kube.get("/api/v1/namespaces/aruba-system/pods")).json()["items"]
    return len(pods) == 2 and not any(pod["metadata"].get("deletionTimestamp") for pod in pods)


async def _nothing_lost(here: Site, names: list[str]) -> None:
    """Checks that each Project was created once, no call of Metacontroller failed, and no Pod crashed."""
    assert sorted(resource["name"] for resource in await here.resources()) == names
    posts = [call for call in await here.writes() if call.startswith("POST")]
    assert len(posts) == PROJECTS
    events = (await here.kube.get("/api/v1/events")).json()["items"]
    failed = [
        f"{event['reason']}: {event['message']}"
        for event in events
        if event["reason"] in ("SyncError", "CustomizeError")
    ]
    assert failed == []
    assert "Traceback" not in here.node.logs("aruba-cloud-operator-hooks")
