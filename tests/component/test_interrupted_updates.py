"""The hooks die at some request of an update, and a new process continues."""

from __future__ import annotations

import pytest

from hooks.component.model.status import Phase
from tests.support.component.app import job
from tests.support.component.cluster import KUBE
from tests.support.component.running import ComponentSystem, running_components
from tests.support.component.user import config_map


def _manifests(version: str) -> list[str]:
    """Returns three waves with a Job that is purged, an object that is recreated, and one of this version only."""
    return [
        config_map("first", text=version, apply_order=-1),
        config_map("recreated", text=version, update_policy="recreate"),
        job("migrate", image=f"example.org/job:{version}", update_policy="recreate", purge_order=0),
        config_map(f"only-{version}"),
        config_map("last", text=version, apply_order=1),
    ]


def _die_at(cluster: ComponentSystem, request: int) -> None:
    """Kills the hooks after the API server has carried out their request with this number."""
    app = cluster.api.app

    async def serve(scope: object, receive: object, send: object) -> None:
        await app(scope, receive, send)
        if len(cluster.requests) >= request:
            cluster.net.hosts[KUBE] = app
            await cluster.restart_hooks()

    cluster.net.hosts[KUBE] = serve


@pytest.mark.parametrize("request_number", range(1, 41, 5))
async def test_hooks_killed_during_an_update(request_number: int) -> None:
    async with running_components() as cluster:
        user = cluster.user()
        await user.deploy(*_manifests("1"))
        await user.until_ready()
        cluster.requests.clear()
        _die_at(cluster, request_number)
        await user.set_manifests(*_manifests("2"))
        await user.until_ready(revision=2)
        phases = {item["name"]: item["phase"] for item in (await user.status())["inventory"]}
        ready = dict.fromkeys(("first", "recreated", "only-2", "last"), Phase.READY)
        assert phases == {**ready, "migrate": Phase.COMPLETED}
        for name in ("first", "recreated", "last"):
            assert (await user.live("ConfigMap", name))["data"] == {"text": "2"}
        assert await user.get("ConfigMap", "only-1") is None
        assert await user.get("Job", "migrate") is None
