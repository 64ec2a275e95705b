"""Tests the operator while an API group is unavailable on a real API server, because its APIService has no server."""

from __future__ import annotations

from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from pathlib import Path

import pytest

from hooks.kube.discovery import ACCEPT  # the media type of aggregated discovery
from tests.e2e.components import real_components
from tests.e2e.controlplane.cluster import ControlPlane
from tests.support.component.scenarios_outages import GROUP, SCENARIOS

pytestmark = pytest.mark.real_time

API_SERVICE = f"v1.{GROUP}"
WITHOUT_SERVER = {
    "metadata": {"labels": None},  # with its label, Kubernetes would undo the change
    "spec": {"service": {"namespace": "default", "name": "missing"}, "insecureSkipTLSVerify": True},
}


@pytest.mark.parametrize("name", SCENARIOS)
async def test_an_outage_removes_nothing(name: str, cluster: ControlPlane, tmp_path: Path) -> None:
    async with real_components(cluster, tmp_path) as user:

        async def until_discovery_says(freshness: str) -> None:
            async def has_freshness() -> bool:
                groups = (await user.client.get("/apis", headers={"Accept": ACCEPT})).json()["items"]
                found = (group["versions"][0] for group in groups if group["metadata"]["name"] == GROUP)
                return any(item.get("freshness") == freshness for item in found)

            await user.until(has_freshness)

        @asynccontextmanager
        async def outage() -> AsyncIterator[None]:
            await user.patch("APIService", API_SERVICE, WITHOUT_SERVER)
            try:
                await until_discovery_says("Stale")
                yield
            finally:
                await user.delete("APIService", API_SERVICE)  # Kubernetes creates it again for the CRD
            await until_discovery_says("Current")

        await SCENARIOS[name](user, outage)
