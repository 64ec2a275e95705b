"""A real API server validates Events, and allows more names than the small one."""

from __future__ import annotations

from pathlib import Path

import pytest

from tests.e2e.components import real_components
from tests.e2e.controlplane.cluster import Cluster
from tests.support.component.app import manifest
from tests.support.component.user import blueprint, component, config_map

pytestmark = pytest.mark.real_time


async def test_it_accepts_the_events_of_a_component_and_of_its_objects(cluster: Cluster, tmp_path: Path) -> None:
    role = manifest("ClusterRole", "told:Reader", "rbac.authorization.k8s.io/v1")
    wanted = {("told", "Ready"), ("told", "Created"), ("told:Reader", "Created")}
    async with real_components(cluster, tmp_path) as user:

        async def recorded() -> bool:
            events = (await user.client.get("/api/v1/namespaces/default/events")).json()["items"]
            return wanted <= {(event["involvedObject"].get("name"), event.get("reason")) for event in events}

        await user.restart_hooks(events="all")
        await user.apply(blueprint("told", config_map("told"), role), component("told"))
        await user.until(recorded)
        for kind in ("Component", "Blueprint"):
            await user.delete(kind, "told")
            await user.until_gone(kind, "told")
