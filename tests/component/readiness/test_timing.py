"""Tests when the operator reconciles a Component again, and when its timeout starts. The status stores all timers."""

from __future__ import annotations

import asyncio
from datetime import datetime
from itertools import pairwise

import pytest

from tests.support.component.app import GATE_GROUP, deployment, gate
from tests.support.component.running import ComponentSystem
from tests.support.component.user import config_map, crd_manifest, secret
from tests.support.reports import parse_log

VALUES_FROM = [{"name": "values"}]


def seconds_between_passes(cluster: ComponentSystem) -> list[float]:
    lines = parse_log(cluster.log)
    times = [datetime.fromisoformat(line["timestamp"]) for line in lines if line.get("kind") == "Component"]
    return [(later - earlier).total_seconds() for earlier, later in pairwise(times)]


@pytest.mark.parametrize(
    ("spec", "seconds"),
    [
        ({}, 600),
        ({"requeueInterval": "12m"}, 720),
        ({"requeueInterval": "0s"}, 600),  # zero means the default
        ({"requeueInterval": "1ms"}, 1),  # the minimum
        ({"dependencies": [{"name": "missing"}], "requeueInterval": "2m"}, 120),
        ({"dependencies": [{"name": "missing"}], "retryInterval": "45s"}, 45),
        ({"valuesFrom": VALUES_FROM, "retryInterval": "45s"}, 10),  # a missing Secret is polled more often
    ],
)
@pytest.mark.promise("CO-57")  # a row of tests/promise/component-operator.md
async def test_the_time_between_passes_follows_the_intervals_in_the_spec(cluster, user, spec, seconds) -> None:
    await user.deploy(config_map("a"), **spec)
    await asyncio.sleep(2.3 * seconds)  # time for two more passes
    assert all(seconds <= gap <= 1.051 * seconds for gap in seconds_between_passes(cluster)[-2:])  # up to 5% of jitter


async def test_the_interval_of_readiness_polls_keeps_growing_across_a_restart(cluster, user) -> None:
    await user.install_crd(crd_manifest(GATE_GROUP, "Gate"))
    await user.deploy(gate("slow"))  # an object without a controller, so it never gets the condition Ready
    await asyncio.sleep(50)
    await user.restart_hooks()
    await asyncio.sleep(70)
    rounded = [int(gap) for gap in seconds_between_passes(cluster)]
    assert rounded == sorted(rounded)
    assert set(rounded) == {0, 1, 2, 10}, "the steps of the polling interval, in seconds"
    assert len(rounded) < 65  # passes in two minutes
    assert (await user.status())["revision"] == 1


@pytest.mark.component_scenario(82)
async def test_the_timeout_starts_when_the_first_objects_are_applied(user) -> None:
    """Waiting for a Secret does not count."""
    await user.deploy(deployment("web"), valuesFrom=VALUES_FROM, timeout="5m")
    await asyncio.sleep(540)  # longer than the timeout
    await user.until_status("Pending/Retrying", within=0)
    await user.apply(secret("values", values="a: 1"))
    await user.until_status("Processing/Processing", "not ready")
    await asyncio.sleep(298)  # two seconds before the timeout
    await user.restart_hooks()
    await user.until_status("Processing", within=0)
    await user.until_status("Error/Timeout", "Deployment default/web", within=2.2)
    await user.delete("Secret", "values")
    await user.until_status("Pending/Timeout")
    await user.apply(secret("values", values="a: 1"))
    await user.mark_deployment_ready("web")
    await user.until_ready(within=1)


@pytest.mark.component_scenario(83)
async def test_each_change_resets_the_timeout(user) -> None:
    await user.apply(secret("values", values="a: 1"))
    await user.deploy(deployment("web"), valuesFrom=VALUES_FROM, timeout="10s")
    for change in (
        lambda: user.set_manifests(deployment("web"), config_map("a")),
        lambda: user.apply(secret("values", values="a: 2")),
        lambda: user.patch("Component", "app", {"spec": {"values": {"b": 1}}}),
        lambda: user.annotate("Component", "app", {"note": "x"}),
    ):
        await user.until_status("Error/Timeout", within=11)
        await change()
        await user.until_status("Processing/Processing", within=11)
        await asyncio.sleep(8)
        await user.until_status("Processing", within=0)


@pytest.mark.parametrize("end", ["ready", "timeout"])
@pytest.mark.component_scenario(84)
async def test_a_sticky_component_skips_versions(cluster, user, end) -> None:
    """With `sticky`, newer versions of the source are ignored until all objects are ready or the timeout expires."""
    await user.deploy(deployment("web"), sticky=True, timeout="20s")
    for name in ("second", "third"):
        await asyncio.sleep(5)
        await user.set_manifests(deployment("web"), config_map(name))
    await asyncio.sleep(5)
    assert await user.get("ConfigMap", "third") is None
    if end == "ready":
        await user.mark_deployment_ready("web")
    await user.until_live("ConfigMap", "third", within=1 if end == "ready" else 7)  # the timeout is 5 seconds away
    assert (await user.status())["revision"] == 2
    assert not [path for _, path in cluster.requests if path.endswith("/second")]
