"""Changes of dependents start a pass, and `drift: correct` undoes them."""

from __future__ import annotations

import asyncio

import pytest

from hooks.component.model.names import DRIFT, OWNER_ID
from tests.support.component import scenarios_watching as scenarios
from tests.support.component.running import running_components, running_user
from tests.support.component.user import User, config_map, secret

CHANGE = {"data": {"text": "changed"}}


async def test_a_deleted_workload_comes_back_at_once() -> None:
    async with running_user() as user:
        await scenarios.a_deleted_workload_comes_back(user, within=0.2)


async def test_drift_is_corrected_within_seconds() -> None:
    async with running_user() as user:
        await scenarios.drift_is_corrected(user, within=6)


@pytest.mark.parametrize("policy", ["ssa-override", "ssa-merge", "replace", "recreate"])
@pytest.mark.parametrize(("watched", "within"), [((), 6), (("configmaps", "unknown.example.org"), 0.2)])
async def test_a_watched_kind_needs_no_polling(watched: tuple[str, ...], within: float, policy: str) -> None:
    async with running_components() as cluster:
        cluster.operator, user = cluster.start_hooks(watched=watched), cluster.user()
        await user.deploy(config_map("a", drift="correct", update_policy=policy))
        await asyncio.sleep(10)
        cluster.requests.clear()
        await asyncio.sleep(21)
        assert {method for method, path in cluster.requests if "configmaps" in path} == (set() if watched else {"GET"})
        uid = (await user.live("ConfigMap", "a"))["metadata"]["uid"]
        await user.patch("ConfigMap", "a", CHANGE)
        await user.until_live("ConfigMap", "a", lambda live: live["data"]["text"] == "hello", within)
        assert (await user.live("ConfigMap", "a"))["metadata"]["uid"] == uid


async def test_a_program_that_changes_it_back_causes_few_writes() -> None:
    async with running_components() as cluster:
        cluster.operator, user = cluster.start_hooks(watched=("configmaps",)), cluster.user()
        await user.deploy(config_map("a", drift="correct"))
        await user.until_ready()
        cluster.requests.clear()
        for _ in range(45):
            await User(user.client, user.clock, manager="script").patch("ConfigMap", "a", CHANGE)
            await asyncio.sleep(0.2)
        assert cluster.requests.count(("PATCH", "/api/v1/namespaces/default/configmaps/a")) <= 5
        await user.until_live("ConfigMap", "a", lambda live: live["data"]["text"] == "hello", within=4)


async def test_what_is_not_corrected() -> None:
    async with running_user() as user:
        names = ("taken", "restarted")
        once = config_map("once", drift="correct", reconcile_policy="once")
        await user.deploy(once, *(config_map(name, drift="correct") for name in names))
        await user.until_ready()
        await user.patch("ConfigMap", "once", CHANGE)
        await user.patch("ConfigMap", "taken", CHANGE | {"metadata": {"labels": {OWNER_ID: "another"}}})
        rollout = User(user.client, user.clock, manager="kubectl-rollout")
        await rollout.patch("ConfigMap", "restarted", {"metadata": {"annotations": {"restartedAt": "now"}}})
        before = [await user.live("ConfigMap", name) for name in ("once", *names)]
        await asyncio.sleep(20)
        assert [await user.live("ConfigMap", name) for name in ("once", *names)] == before
        await user.patch("Component", "app", {"metadata": {"annotations": {DRIFT: "yes"}}})
        await user.until_status("Error", "expected one of reapply, correct")


async def test_watched_secrets_include_those_that_the_spec_names() -> None:
    async with running_components() as cluster:
        cluster.operator, user = cluster.start_hooks(watched=("secrets",)), cluster.user()
        await user.apply(secret("values", values="a: 1"))
        await user.deploy(config_map("a"), valuesFrom=[{"name": "values"}])
        await asyncio.sleep(10)
        await user.apply(secret("values", values="a: 2"))
        await user.until_ready(revision=2, within=1)
