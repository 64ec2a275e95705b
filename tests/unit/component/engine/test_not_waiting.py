"""With `spec.wait: false`, a change passes objects that are not ready. Jobs, hooks, CRDs and data still wait."""

import pytest

from hooks.component.engine.decide.applying.not_waiting import advise_passing_dependency
from hooks.component.engine.decide.handover.offers import OFFER_TIME
from hooks.component.model.dependencies import unmet_reason
from tests.unit.component.engine.deletions import PVC, component
from tests.unit.component.engine.manifests import crd
from tests.unit.component.engine.rollouts import TIMEOUT, Rollouts, obj, web

POLICY = obj("NetworkPolicy", "policy")


def later(version="1"):
    return web(version, "later", apply_order="2")


def test_a_hotfix_and_a_removal_pass_a_failed_rollout_only_with_the_switch():
    app = Rollouts(web(), later(), POLICY)
    assert not app.commit(web("bad"), later("2")).all_written
    assert app.writes == ["update web"]
    plan = app.commit(web("bad"), later("2"), waits=False)
    assert app.writes == ["update later", "delete policy"]
    assert plan.all_written
    assert not plan.waves_ready
    assert "web is not ready" in plan.waits[0].cause


@pytest.mark.parametrize(
    "first",
    [
        obj("Job", "first", "bad"),
        obj(PVC, "first", "bad"),
        obj("ConfigMap", "first", "bad", purge_order="0"),
        crd() | {"metadata": {"name": "widgets.x.io", "labels": {"version": "bad"}}},
    ],
    ids=["job", "data", "purged", "crd"],
)
@pytest.mark.parametrize("version", ["1", "2"])
def test_the_switch_passes_no_job_no_crd_and_no_new_data(first, version):
    app = Rollouts(later(), POLICY)
    assert not app.commit(first, later(version), waits=False).all_written
    assert len(app.writes) == 1


def test_the_switch_passes_data_that_has_been_ready():
    app = Rollouts(obj(PVC, "data"), later())
    app.broken.add("data")
    app.commit(obj(PVC, "data"), later("2"), waits=False)
    assert app.writes == ["update later"]


def test_a_job_does_not_start_before_the_earlier_waves_are_ready():
    app = Rollouts(web(), later(), POLICY)
    plan = app.commit(web("bad"), obj("Job", "migrate", apply_order="1"), later("2"), waits=False)
    assert app.writes == ["update web"]
    assert plan.held_back.cause == "Held back until wave 0 is ready: Job home/migrate"


def test_a_job_that_has_succeeded_holds_nothing_back():
    job = obj("Job", "migrate", apply_order="1")
    app = Rollouts(web(), job, later())
    app.commit(web("bad"), job, later("2"), waits=False)
    assert app.writes == ["update web", "update later"]


def test_nothing_is_purged_before_its_wave_is_ready():
    app = Rollouts(web(), later())
    app.commit(web("bad"), obj("ConfigMap", "input", purge_order="0"), later("2"), waits=False)
    assert "input" in app.names


def test_hooks_and_the_pruning_after_them_wait_for_the_earlier_waves():
    app = Rollouts(web(), later(), POLICY)
    plan = app.commit(web("bad"), later(), waits=False, last_wave=1)
    assert not plan.waves_ready
    assert not plan.all_written
    assert "policy" in app.names


def test_data_and_its_secret_are_pruned_only_when_the_new_objects_are_ready():
    app = Rollouts(web(), obj(PVC, "data"), obj("Secret", "password"), POLICY)
    plan = app.commit(web("bad"), waits=False)
    assert app.names == {"web", "data", "password"}
    assert "data" in {key.name for key in plan.removals}
    app.now += OFFER_TIME
    app.commit(web("2"), waits=False)
    assert app.names == {"web"}


def advice_after_the_timeout(before, after, **fields):
    app = Rollouts(*before)
    assert not app.commit(*after, **fields).held_back.advice
    app.now += TIMEOUT
    return [advice.name for advice in app.commit(*after, **fields).held_back.advice]


@pytest.mark.parametrize(
    ("before", "after", "is_advised"),
    [
        ([web(), later()], [web("bad"), later("2")], True),
        ([web(), POLICY], [web("bad")], True),
        ([web()], [web("bad")], False),
        ([web(), obj("ConfigMap", "old")], [web("bad")], True),
        ([web(), obj("ConfigMap", "a-2456789bcd")], [web("bad"), obj("ConfigMap", "a-dcb9876542")], False),
        ([web(), obj(PVC, "data")], [web("bad")], False),
        ([POLICY], [obj("Job", "migrate", "bad")], False),
        ([web()], [web("bad"), obj("Job", "migrate", apply_order="1")], False),
        ([web(), POLICY], [web("bad"), obj("Job", "migrate", apply_order="1")], False),
    ],
)
def test_the_switch_is_advised_after_the_timeout_if_it_would_help(before, after, is_advised):
    assert advice_after_the_timeout(before, after) == ["stop-waiting"] * is_advised


def test_the_switch_is_not_advised_for_a_rename_whose_old_pods_it_would_delete():
    renamed = web("bad", "new")
    app = Rollouts(web())
    app.commit(renamed)
    for live in app.live.values():
        live["metadata"]["creationTimestamp"] = app.now.isoformat()
    app.now += TIMEOUT
    assert not app.commit(renamed).held_back.advice


def dependency(wait=None, reason="Timeout", generation=1, **operation):
    """Returns a Component that is not ready. By default, its last upgrade has finished."""
    status = {
        "state": "Error",
        "observedGeneration": 1,
        "processingDigest": "a",
        "operation": {"type": "Upgrade", "revision": 1, "stage": "Done", "processingDigest": "a"} | operation,
        "conditions": [{"type": "Ready", "status": "False", "reason": reason}],
    }
    return component(spec={"wait": wait}, status=status, name="base", generation=generation).raw


@pytest.mark.parametrize(
    ("wait", "base", "is_met"),
    [
        (None, dependency(), False),
        (True, dependency(wait=True), False),
        (False, dependency(), True),
        (None, dependency(wait=False), True),
        (None, dependency(wait=False, stage="Objects", allWritten=True), True),
        (False, dependency(wait=False, stage="Objects"), False),
        (False, dependency(processingDigest="older"), False),
        (False, dependency(generation=2), False),
        (False, dependency(rollback={"to": 1}), True),
        (False, dependency(rollback={"to": 1}, stage="Objects"), False),
        (None, dependency(wait=False, rollback={"to": 1}), False),
    ],
)
def test_the_switch_passes_a_dependency_that_has_applied_its_version(wait, base, is_met):
    assert (unmet_reason(component(spec={"wait": wait}).raw, base, None) is None) == is_met


@pytest.mark.parametrize(
    ("version", "base", "advised"),
    [
        ("new", dependency(), "app"),
        ("new", dependency(stage="Objects"), "base"),
        ("old", dependency(), None),
        ("new", dependency(reason="Processing"), None),
        ("new", dependency(wait=False, stage="Objects"), None),
        ("new", dependency(reason="RolledBack", rollback={"to": 1}), "app"),
        ("new", dependency(rollback={"to": 1}, stage="Objects"), None),
    ],
)
def test_a_change_that_waits_for_an_overdue_dependency_names_the_component_that_needs_the_switch(
    version, base, advised
):
    operation = {"type": "Install", "revision": 1, "stage": "Done", "processingDigest": "old"}
    waiting = component(status={"processingDigest": version, "operation": operation})
    advice = advise_passing_dependency(waiting, base).advice
    assert [f"component.core.cs.sap.com/{advised}" in step.command for step in advice] == ([True] if advised else [])
