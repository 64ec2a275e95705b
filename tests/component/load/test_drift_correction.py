"""Tests that a change of a dependent object starts a pass, and that `drift: correct` undoes the change."""

from __future__ import annotations

import asyncio

import pytest

from hooks.component.model.names import DRIFT, OWNER_ID
from tests.support.component import scenarios_watching as scenarios
from tests.support.component.user import User, config_map, secret

TEXT_EDIT = {"data": {"text": "changed"}}


async def test_drift_is_corrected_within_seconds(user) -> None:
    await scenarios.drift_is_corrected(user, within=6)  # an unwatched kind is polled every five seconds


@pytest.mark.sample(4)
@pytest.mark.parametrize("policy", ["ssa-override", "ssa-merge", "replace", "recreate"])
@pytest.mark.parametrize(("watched", "within"), [((), 6), (("configmaps", "unknown.example.org"), 0.2)])
async def test_a_watched_kind_needs_no_polling(cluster, user, watched, within, policy) -> None:
    cluster.operator = cluster.start_hooks(watched=watched)  # a setting: resources whose changes start a pass
    await user.deploy(config_map("a", drift="correct", update_policy=policy))
    await asyncio.sleep(10)
    cluster.requests.clear()
    await asyncio.sleep(21)  # four polls of an unwatched kind
    assert {method for method, path in cluster.requests if "configmaps" in path} == (set() if watched else {"GET"})
    uid = (await user.live("ConfigMap", "a"))["metadata"]["uid"]
    await user.patch("ConfigMap", "a", TEXT_EDIT)
    await user.until_live("ConfigMap", "a", lambda live: live["data"]["text"] == "hello", within)
    assert (await user.live("ConfigMap", "a"))["metadata"]["uid"] == uid


async def test_drift_that_a_program_keeps_repeating_causes_few_writes(cluster, user) -> None:
    cluster.operator = cluster.start_hooks(watched=("configmaps",))
    await user.install(config_map("a", drift="correct"))
    cluster.requests.clear()
    for _ in range(45):
        await User(user.client, user.clock, manager="script").patch("ConfigMap", "a", TEXT_EDIT)
        await asyncio.sleep(0.2)
    assert cluster.requests.count(("PATCH", "/api/v1/namespaces/default/configmaps/a")) <= 5  # for 45 edits
    await user.until_live("ConfigMap", "a", lambda live: live["data"]["text"] == "hello", within=4)


async def test_create_once_objects_foreign_objects_and_rollout_restarts_are_not_corrected_as_drift(user) -> None:
    names = ("foreign", "restarted")
    once = config_map("once", drift="correct", reconcile_policy="once")
    await user.install(once, *(config_map(name, drift="correct") for name in names))
    await user.patch("ConfigMap", "once", TEXT_EDIT)
    await user.patch("ConfigMap", "foreign", TEXT_EDIT | {"metadata": {"labels": {OWNER_ID: "another"}}})
    rollout = User(user.client, user.clock, manager="kubectl-rollout")  # the field manager of `kubectl rollout`
    await rollout.patch("ConfigMap", "restarted", {"metadata": {"annotations": {"restartedAt": "now"}}})
    before = [await user.live("ConfigMap", name) for name in ("once", *names)]
    await asyncio.sleep(20)
    assert [await user.live("ConfigMap", name) for name in ("once", *names)] == before
    await user.annotate("Component", "app", {DRIFT: "yes"})
    await user.until_status("Error", "expected one of reapply, correct")


async def test_watched_secrets_include_those_that_the_spec_names(cluster, user) -> None:
    cluster.operator = cluster.start_hooks(watched=("secrets",))
    await user.apply(secret("values", values="a: 1"))
    await user.deploy(config_map("a"), valuesFrom=[{"name": "values"}])
    await asyncio.sleep(10)
    await user.apply(secret("values", values="a: 2"))
    await user.until_ready(revision=2, within=1)
