"""The health check for Argo CD in docs/operate/gitops.md, which `health` runs on the statuses of Components."""

from __future__ import annotations

import pytest

from tests.support.argo import health
from tests.support.component.user import component, config_map


async def test_health_follows_the_state_of_a_component(user) -> None:
    assert health(component("app") | {"metadata": {"generation": 1}}) == ("Progressing", "Waiting for the operator")

    async def health_in_state(state: str) -> str:
        await user.until_state(state, "app")
        item = await user.live("Component", "app")
        assert health(item).message == item["status"]["conditions"][0]["message"]
        return health(item).status

    await user.apply(component("app"))
    assert await health_in_state("Pending") == "Progressing"
    await user.set_manifests(config_map("a"))
    assert await health_in_state("Ready") == "Healthy"

    ready = await user.live("Component", "app")
    for change in ({"generation": 9}, {"deletionTimestamp": "2026-01-01T00:00:00Z"}):  # an unseen edit, a deletion
        assert health(ready | {"metadata": ready["metadata"] | change}).status == "Progressing"

    await user.set_manifests("{{ broken")
    assert await health_in_state("Error") == "Degraded"
    await user.patch("Component", "app", {"spec": {"suspend": True}})
    assert await health_in_state("Pending") == "Suspended"


@pytest.mark.parametrize(
    ("state", "reason", "expected"),
    [
        ("Processing", "Processing", "Progressing"),
        ("Pending", "Timeout", "Degraded"),
        ("Pending", "RolledBack", "Degraded"),
    ],
)
def test_a_timeout_or_a_rollback_is_degraded_and_a_rollout_is_progressing(
    state: str, reason: str, expected: str
) -> None:
    status = {
        "state": state,
        "observedGeneration": 1,
        "conditions": [{"type": "Ready", "reason": reason, "message": "why"}],
    }
    assert health({"kind": "Component", "metadata": {"generation": 1}, "status": status}) == (expected, "why")
