"""A 429 is waited for, and a temporary failure appears in the status only if it lasts."""

from __future__ import annotations

import asyncio
from itertools import pairwise
from typing import Any

import pytest
from starlette.responses import JSONResponse

from tests.component.test_other_clusters import REMOTE, add_cluster, kubeconfig
from tests.support.artifacts import Artifacts, pack
from tests.support.component.monitoring import events
from tests.support.component.running import BEHIND, RunningCluster, running_components
from tests.support.component.user import component, config_map, secret
from tests.support.rendering import showing


class Refusing:
    """Answers some requests to a host with an error while it is `on`, and notes their times."""

    def __init__(self, cluster: RunningCluster, host: str, method: str, path: str, status: int = 429) -> None:
        self.on, self.times = True, list[float]()
        app, headers = cluster.net.hosts[host], {"Retry-After": "22"} if status == 429 else {}

        def answer(scope: Any, *more: Any) -> Any:
            if not (self.on and scope["method"] == method and path in scope["path"]):
                return app(scope, *more)
            self.times.append(cluster.clock.monotonic())
            return JSONResponse({"kind": "Status", "message": "not now"}, status, headers)(scope, *more)

        cluster.net.hosts[host] = answer


@pytest.mark.parametrize(
    ("host", "method", "path"),
    [
        pytest.param(BEHIND, "PATCH", "/configmaps", marks=pytest.mark.quick),
        (BEHIND, "GET", "/configmaps"),
        (BEHIND, "GET", "/components/app"),
        (BEHIND, "DELETE", "/configmaps"),
        ("far.test", "PATCH", "/configmaps"),
        ("far.test", "GET", "/configmaps"),
        ("far.test", "GET", "/kube-system"),
        ("far.test", "GET", "/secrets"),
    ],
)
async def test_a_429_is_waited_for_and_is_no_error(host: str, method: str, path: str) -> None:
    async with running_components() as cluster:
        user, _ = cluster.user(), add_cluster(cluster)
        await user.apply(secret("far", value=kubeconfig()))
        server = Refusing(cluster, host, method, path)
        if path == "/secrets":
            lookup = showing('lookupWithKubeConfig "v1" "Secret" "default" "a" .far')
            await user.deploy(lookup, values={"far": kubeconfig()})
        else:
            await user.deploy(config_map("a"), **({} if host == BEHIND else {"kubeConfig": REMOTE}))
        if method == "DELETE":
            await user.until_ready()
            await user.delete("Component", "app")
        for number in range(14):  # each edit makes Metacontroller call
            await asyncio.sleep(5)
            await user.patch("Component", "app", {"metadata": {"labels": {"edit": str(number)}}})
        gaps = [later - earlier for earlier, later in pairwise(server.times)]
        assert len(gaps) >= 2
        assert all(22 <= gap <= 28 for gap in gaps), gaps
        server.on = False
        await (
            user.until_gone("Component", "app", within=30)
            if method == "DELETE"
            else user.until_shown("Ready", within=30)
        )
        told = [*await events(user, "Component"), *await events(user, "ConfigMap")]
        assert [one["message"] for one in told if one["type"] == "Warning"] == []


@pytest.mark.parametrize(("method", "mode"), [("HEAD", "manage"), ("GET", "manage"), ("HEAD", "observe")])
async def test_a_429_of_a_source_is_waited_for(method: str, mode: str) -> None:
    async with running_components() as cluster:
        cluster.start_hooks(mode=mode)
        user, url = cluster.user(), Artifacts(cluster.net).put("/a", pack({"a.yaml": config_map("a")}), etag="1")
        server = Refusing(cluster, "artifacts.test", method, "/a")
        await user.apply(component("app", sourceRef={"httpRepository": {"url": url}}))
        await asyncio.sleep(70)
        assert min(later - earlier for earlier, later in pairwise(server.times[-3:])) > 21.9
        assert [one for one in await events(user, "Component") if one["type"] == "Warning"] == []


@pytest.mark.quick
async def test_a_temporary_failure_appears_when_it_lasts() -> None:
    async with running_components() as cluster:
        user = cluster.user()
        await user.deploy(config_map("a"), requeueInterval="5s")
        await user.until_ready()
        server = Refusing(cluster, BEHIND, "GET", "/configmaps", 503)
        for _ in range(2):
            server.on = True
            await asyncio.sleep(25)
            assert (await user.status())["state"] == "Ready"
            await user.until_shown("Pending/Retrying", "answered 503: not now", within=30)
            server.on = False
            await user.until_shown("Ready", within=15)
        server.on = True
        await user.delete("Component", "app")
        await user.until_shown("DeletionPending/DeletionRetrying", "answered 503: not now")
        server.on = False
        await user.until_gone("Component", "app", within=20)
