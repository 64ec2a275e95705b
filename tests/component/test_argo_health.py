"""The health check for Argo CD in docs/operate/gitops.md, with the statuses that the operator writes."""

from __future__ import annotations

import pytest

from tests.support.argo import health
from tests.support.component.running import running_components
from tests.support.component.user import component, config_map


async def test_health_follows_the_state_of_a_component() -> None:
    assert health(component("app") | {"metadata": {"generation": 1}}) == ("Progressing", "Waiting for the operator")
    async with running_components() as cluster:
        user = cluster.user()

        async def shown(state: str) -> str:
            await user.until_state(state, "app")
            item = await user.live("Component", "app")
            assert health(item).message == item["status"]["conditions"][0]["message"]
            return health(item).status

        await user.apply(component("app"))
        assert await shown("Pending") == "Progressing"
        await user.set_manifests(config_map("a"))
        assert await shown("Ready") == "Healthy"

        ready = await user.live("Component", "app")
        for change in ({"generation": 9}, {"deletionTimestamp": "2026-01-01T00:00:00Z"}):
            assert health(ready | {"metadata": ready["metadata"] | change}).status == "Progressing"

        await user.set_manifests("{{ broken")
        assert await shown("Error") == "Degraded"
        await user.patch("Component", "app", {"spec": {"suspend": True}})
        assert await shown("Pending") == "Suspended"


@pytest.mark.parametrize(
    ("state", "reason", "expected"),
    [
        ("Processing", "Processing", "Progressing"),
        ("Pending", "Timeout", "Degraded"),
        ("Pending", "RolledBack", "Degraded"),
    ],
)
def test_health_in_the_other_states(state: str, reason: str, expected: str) -> None:
    status = {
        "state": state,
        "observedGeneration": 1,
        "conditions": [{"type": "Ready", "reason": reason, "message": "why"}],
    }
    assert health({"kind": "Component", "metadata": {"generation": 1}, "status": status}) == (expected, "why")
