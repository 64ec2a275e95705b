"""Tests that a new operator process continues an update during which the old process was killed."""

from __future__ import annotations

from itertools import count

import pytest

from hooks.component.model.status import Phase
from tests.support.component.app import job
from tests.support.component.faults import restart_operator_after
from tests.support.component.user import config_map


def _manifests(version: str) -> list[str]:
    """Returns three waves. `purge_order=0` deletes the Job at the end of wave 0, once it has completed."""
    return [
        config_map("first", text=version, apply_order=-1),
        config_map("recreated", text=version, update_policy="recreate"),
        job("migrate", image=f"example.org/job:{version}", update_policy="recreate", purge_order=0),
        config_map(f"only-{version}"),
        config_map("last", text=version, apply_order=1),
    ]


@pytest.mark.sample(4)
@pytest.mark.parametrize("request_number", range(1, 41, 5))
async def test_an_update_finishes_after_a_restart_of_the_operator_at_any_request(cluster, user, request_number) -> None:
    await user.install(*_manifests("1"))
    numbers = count(1)
    restart_operator_after(cluster, lambda _scope: next(numbers) == request_number)  # counts requests to Kubernetes
    await user.set_manifests(*_manifests("2"))
    await user.until_ready(revision=2)
    assert next(numbers) > request_number, "the operator has restarted"
    phases = {item["name"]: item["phase"] for item in (await user.status())["inventory"]}
    ready = dict.fromkeys(("first", "recreated", "only-2", "last"), Phase.READY)
    assert phases == {**ready, "migrate": Phase.COMPLETED}
    for name in ("first", "recreated", "last"):
        assert (await user.live("ConfigMap", name))["data"] == {"text": "2"}
    assert await user.get("ConfigMap", "only-1") is None
    assert await user.get("Job", "migrate") is None
