"""Pruning waits only for objects that have not been ready with their manifest, and only those can fail an upgrade."""

import pytest

from hooks.common.kube_types.keys import Key
from hooks.component.engine.decide.handover.offers import OFFER_TIME
from tests.unit.component.engine.deletions import GATED, PVC
from tests.unit.component.engine.rollouts import Rollouts, obj, restarting_web, web

POLICY = obj("NetworkPolicy", "policy")
OTHER = web(name="other")


def broken(*installed, **rules):
    """Returns a Component whose workload `web` has been ready, and no longer is."""
    app = Rollouts(*installed, **rules)
    app.broken.add("web")
    app.commit(*installed)
    return app


@pytest.mark.parametrize("is_reapplied", [False, True])
def test_a_workload_that_has_been_ready_does_not_hold_back_a_removal(is_reapplied):
    app = broken(web(), POLICY)
    if is_reapplied:
        app.reapply()
    plan = app.commit(web())
    assert "policy" not in app.names
    assert "web is not ready" in plan.waits[0].cause
    assert not plan.waves_ready


def test_a_workload_that_was_created_again_does_not_hold_back_a_removal():
    app = broken(web(), POLICY)
    app.live = {key: live for key, live in app.live.items() if key.name != "web"}
    app.commit(web())
    assert app.names == {"web"}


def test_an_operation_of_an_earlier_release_waits_for_all_objects():
    app = broken(web(), POLICY, rules=GATED)
    app.commit(web())
    assert "policy" in app.names


def test_a_revert_to_the_last_ready_manifest_removes_what_keeps_it_from_becoming_ready():
    app = Rollouts(web())
    app.broken.add("web")
    app.commit(web("2"), POLICY)
    app.commit(web())
    assert app.writes == ["update web", "delete policy"]


def test_a_revert_waits_if_the_newer_manifest_has_been_ready():
    app = Rollouts(web())
    app.commit(web("2"), POLICY)
    app.broken.add("web")
    app.commit(web())
    assert "policy" in app.names


def test_a_revert_waits_until_it_has_reached_the_wave_of_the_workload():
    app = Rollouts(OTHER, web(apply_order="1"))
    app.commit(OTHER, web("bad", apply_order="1"), POLICY)
    app.broken.add("other")
    app.commit(OTHER, web(apply_order="1"))
    assert "policy" in app.names


def test_a_reverted_change_that_was_never_written_holds_back_no_removal():
    later = obj("ConfigMap", "later", apply_order="1")
    app = broken(web(), later, POLICY)
    app.commit(web(), obj("ConfigMap", "later", "2", apply_order="1"))
    assert "policy" in app.names
    assert not app.commit(web(), later).held_back
    assert "policy" not in app.names


def test_a_quota_that_was_written_ahead_of_its_wave_holds_back_no_removal():
    app = broken(web(), obj("ResourceQuota", "old"), POLICY)
    app.commit(web(), obj("ResourceQuota", "new", apply_order="1"))
    assert app.names == {"web", "new"}


def test_a_broken_rename_keeps_the_old_workload_through_later_commits_and_reapplies():
    app = Rollouts(web())
    app.commit(web("bad", "new"))
    app.reapply()
    app.commit(web("bad", "new"), obj("ConfigMap", "unrelated"))
    assert "web" in app.names


def test_the_revert_of_a_rename_waits_for_a_workload_that_is_created_again():
    app = Rollouts(web())
    app.commit(web(name="new"))
    assert app.record("web").readyWith, "the record outlasts the object for a moment"
    app.broken.add("web")
    app.commit(web())
    assert app.names == {"web", "new"}


def test_the_revert_of_a_broken_rename_does_not_wait_for_the_old_workload():
    app = broken(web())
    app.commit(web("bad", "new"))
    app.commit(web())
    assert app.names == {"web"}


def test_a_job_that_runs_again_holds_back_the_pruning():
    app = Rollouts(obj("Job", "job"), POLICY)
    app.live = {key: live for key, live in app.live.items() if key.name != "job"}
    app.broken.add("job")
    app.commit(obj("Job", "job"))
    assert "policy" in app.names


def settings(text):
    return obj("ConfigMap", "settings", data={"text": text})


def test_a_workload_that_restarts_must_become_ready_again():
    app = Rollouts(settings("old"), restarting_web(), POLICY)
    app.broken.add("web")
    app.commit(settings("new"), restarting_web())
    assert app.writes == ["update settings", "update web"]


def test_a_workload_whose_restart_is_held_back_holds_back_the_pruning():
    app = Rollouts(settings("old"), OTHER, restarting_web(apply_order="1"), POLICY)
    app.broken.add("other")
    app.commit(settings("new"), OTHER, restarting_web(apply_order="1"))
    assert app.writes == ["update settings"]


def test_a_write_whose_reply_was_lost_is_recorded_although_the_object_is_not_ready():
    app = Rollouts(web())
    stored = app.inventory
    app.commit(web("bad"))
    app.inventory = stored
    app.commit(web("bad"))
    assert app.record("web").phase == "Updating"


def test_a_ready_record_stores_nothing_about_its_past():
    app = broken(web(), keeps_history=True)
    app.reapply()
    app.commit(web(), nothing_written=True)
    app.broken.clear()
    app.commit(web())
    assert (app.record("web").readyWith, app.record("web").wasUnready) == (None, False)


def upgrade(app, *manifests):
    """Applies the manifests as the first pass of an upgrade that follows a finished one."""
    return app.commit(*manifests, nothing_written=True)


def test_an_upgrade_succeeds_beside_a_workload_that_was_broken_before():
    app = Rollouts(web(), OTHER, keeps_history=True)
    app.broken.add("web")  # no pass has seen that yet
    plan = upgrade(app, web(), web("2", "other"))
    assert plan.has_only_older_faults
    assert plan.has_succeeded


def test_a_workload_that_a_rotated_secret_has_broken_holds_back_no_later_upgrade():
    def rotated(text):
        return {Key("", "ConfigMap", "home", "settings"): settings(text)}

    app = Rollouts(POLICY, keeps_history=True)
    app.live |= rotated("old")
    app.commit(restarting_web(), POLICY)
    app.live |= rotated("new")
    app.broken.add("web")
    app.commit(restarting_web(), POLICY)
    assert app.writes == ["update web"]
    assert upgrade(app, restarting_web()).has_succeeded
    assert "policy" not in app.names


def test_an_upgrade_is_blamed_for_a_workload_that_breaks_after_its_first_write():
    app = Rollouts(web(), keeps_history=True)
    upgrade(app, web(), POLICY)
    app.broken.add("web")
    assert not app.commit(web(), POLICY).has_only_older_faults


@pytest.mark.parametrize("changed", [(web("2"), OTHER), (web(), web("bad", "other"))], ids=["itself", "another"])
def test_an_upgrade_is_blamed_for_a_workload_that_it_changes(changed):
    plan = upgrade(broken(web(), OTHER, keeps_history=True), *changed)
    assert not plan.has_only_older_faults
    assert not plan.has_succeeded


def test_a_failed_attempt_to_repair_a_workload_does_not_make_its_fault_new():
    app = broken(web(), OTHER, keeps_history=True)
    upgrade(app, web("2"), OTHER)
    assert app.commit(web(), web("2", "other")).has_succeeded


def test_an_upgrade_that_an_older_fault_holds_back_neither_fails_nor_succeeds():
    app = broken(web(), web(name="other", apply_order="1"), keeps_history=True)
    plan = upgrade(app, web(), web("2", "other", apply_order="1"))
    assert plan.has_only_older_faults
    assert not plan.has_succeeded


def test_an_upgrade_does_not_succeed_while_it_has_broken_a_workload_of_a_later_wave():
    later = web(name="other", apply_order="1")
    app = broken(web(), later, keeps_history=True)
    upgrade(app, web(), later, POLICY)
    app.broken.add("other")
    app.commit(web(), later, POLICY, waits=False)
    assert not app.commit(web(), later, POLICY).has_succeeded


def test_data_is_named_while_it_waits_for_the_end_of_the_upgrade():
    app = Rollouts(web(), obj(PVC, "data"), POLICY, keeps_history=True)
    app.broken.add("web")
    app.commit(web())
    app.now += OFFER_TIME
    plan = app.commit(web())
    assert app.names == {"web", "data"}
    assert [key.name for key in plan.removals] == ["data"]
    assert not plan.must_store
