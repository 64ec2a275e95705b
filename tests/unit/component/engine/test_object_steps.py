"""When an object that the manifests still have is deleted, adopted or left alone."""

from datetime import timedelta

import pytest

from hooks.common.kube_types.keys import Key
from hooks.component.engine.decide.applying.object_steps import may_recreate
from hooks.component.engine.decide.applying.shared_crds import user_annotations
from hooks.component.engine.decide.applying.waves import plan_waves
from hooks.component.engine.decide.fields.managed_fields import RELEASE_NAME
from hooks.component.engine.decide.pruning.keep_or_delete import DeleteReason, Verdict, consent_token, decide_deletion
from hooks.component.engine.decide.steps import RelatedState, WriteAction
from hooks.component.engine.observe.relations import Relatives
from hooks.component.model.gitops_annotations import FLUX_RECONCILE
from hooks.component.model.names import (
    DIGEST,
    PRUNE,
    PURGE_ORDER,
    RESULT_FINALIZER,
    SAP_OPERATOR_NAME,
    SHARED_WITH_PREFIX,
)
from hooks.component.model.owners import owner_id
from hooks.component.model.policies import AdoptionPolicy, ReconcilePolicy, UpdatePolicy
from tests.unit.component.engine.deletions import (
    CRD,
    DELETE,
    EARLIER,
    KEEP,
    NOW,
    OTHER,
    OURS,
    PROTECTED,
    PVC,
    SHARED_WITH_OTHER,
    by_key,
    deleted_names,
    live,
    policies,
    record,
    snapshot,
)

RECREATE = {"update": UpdatePolicy.RECREATE}
CURRENT = {DIGEST: "current"}
FAILED = {"conditions": [{"type": "Failed", "status": "True"}]}
TTL = {"ttlSecondsAfterFinished": 0}
FORMER = owner_id("c0", "home", "app")


def plan_object(obj, manifest=None, item=None, users=(), exists=True, **fields):
    """Plans an object that was applied a moment ago. `manifest` and `item` change its `Dependent` and its record."""
    key = Key.of(obj)
    state = snapshot((), [obj], related=RelatedState(relatives=Relatives(by_key(users))), **fields)
    if not exists:
        state = state.with_live({})
    dependent = state.dependents[key]._replace(digest="current", **(manifest or {}))
    applied = {"since": None, "digest": "current", "phase": "Updating", "lastAppliedAt": NOW}
    return plan_waves([record(obj, **applied | (item or {}))], state._replace(dependents={key: dependent}))


def actions(plan):
    return [step.action.name for step in plan.steps]


@pytest.mark.parametrize(
    ("obj", "action"),
    [
        (live("ConfigMap"), "DELETE"),
        (live("ConfigMap", "a", CURRENT), "UPDATE"),
        (live("ConfigMap", "a", KEEP), "UPDATE"),
        (live("ConfigMap", owner=None), "UPDATE"),
        (live("ConfigMap", "a", {RELEASE_NAME: "app"}, managedFields=[{"manager": "helm"}]), "UPDATE"),
        (live(PVC), "UPDATE"),
    ],
    ids=["changed", "reapplied", "kept", "adopted", "from-helm", "data"],
)
def test_only_an_own_changed_object_without_data_is_recreated(obj, action):
    assert actions(plan_object(obj, RECREATE, {"due": True})) == [action]
    assert actions(plan_object(obj, item={"due": True})) == ["UPDATE"]


def test_a_recreation_that_would_lose_a_manual_instruction_needs_consent():
    entry = {"manager": "kubectl-annotate", "fieldsV1": {"f:metadata": {"f:annotations": {f"f:{PRUNE}": {}}}}}
    obj = live("ConfigMap", "a", {PRUNE: "confirm-data"}, managedFields=[entry])
    assert actions(plan_object(obj, RECREATE)) == ["UPDATE"]
    assert actions(plan_object(obj, RECREATE, policies=policies(tokens={consent_token(obj)}))) == ["DELETE"]


@pytest.mark.parametrize("cause", [{"manifest": RECREATE}, {"item": {"phase": "ScheduledForCompletion"}}])
@pytest.mark.parametrize(
    ("obj", "users", "deleted"),
    [
        (live("Network"), [], ["a"]),
        (live("Network"), [live("Server", spec={"network": "a"}, owner=OTHER)], []),
        (live("Network"), [live("Server", "kept", KEEP, spec={"network": "a"})], []),
        (live("Network", "a", PROTECTED), [], []),
        (live("Network", "a", KEEP), [], []),
        (live("Network", owner=OTHER), [], []),
        (live("Network", owner=None), [], []),
        (live("Network", deleting=True), [], []),
    ],
)
def test_an_object_that_is_used_kept_or_foreign_is_neither_recreated_nor_purged(cause, obj, users, deleted):
    assert deleted_names(plan_object(obj, users=users, **cause)) == deleted


@pytest.mark.parametrize("create_only", [False, True])
@pytest.mark.parametrize(
    ("obj", "applied_at"),
    [
        (live("Secret", owner=OTHER), NOW),
        (live("Secret", "a", {FLUX_RECONCILE: "disabled"}, owner=OTHER), NOW),
        (live("Secret", "a", CURRENT, owner=OTHER), None),
        (live("Secret", "a", CURRENT, owner=FORMER), NOW),
    ],
)
def test_a_record_does_not_allow_a_write_to_an_object_of_another_owner(obj, applied_at, create_only):
    plan = plan_object(obj, {"create_only": create_only}, {"lastAppliedAt": applied_at})
    assert plan.faults
    assert actions(plan) == []


@pytest.mark.parametrize(("applied_at", "expected"), [(None, []), (NOW, ["UPDATE"])])
def test_the_adoption_policy_never_applies_until_the_first_write(applied_at, expected):
    plan = plan_object(live("Secret", owner=None), {"adoption": AdoptionPolicy.NEVER}, {"lastAppliedAt": applied_at})
    assert actions(plan) == expected


def test_the_content_of_a_paused_or_create_only_object_is_not_overwritten():
    assert actions(plan_object(live("Secret", "a", {FLUX_RECONCILE: "disabled"}))) == []
    assert actions(plan_object(live("Secret"), {"create_only": True})) == []
    [step] = plan_object(live("Secret", owner=None), {"create_only": True}).steps
    assert (step.action, step.metadata_patch) == (WriteAction.PATCH_METADATA, OURS.metadata)


@pytest.mark.parametrize(("owner", "expected"), [(OURS, ["RELEASE"]), (OTHER, [])])
def test_a_finalizer_is_removed_only_from_an_own_object(owner, expected):
    terminating = live(CRD, owner=owner, deleting=True, finalizers=[SAP_OPERATOR_NAME])
    assert actions(plan_object(terminating)) == expected
    finished = live("Job", owner=owner, finalizers=[RESULT_FINALIZER])
    assert actions(plan_object(finished, {"tracks_result": True}, {"phase": "Ready"})) == expected


def test_a_crd_that_is_not_being_deleted_keeps_its_finalizer_and_its_users():
    definition = live(CRD, "a", SHARED_WITH_OTHER, finalizers=[SAP_OPERATOR_NAME])
    [step] = plan_object(definition, {"body": live(CRD)}).steps
    assert step.action is WriteAction.UPDATE
    assert user_annotations(step.dependent.body) == SHARED_WITH_OTHER


def test_a_reapply_does_not_overwrite_an_object_that_is_applied_once():
    plan = plan_object(live("Secret", "a", CURRENT), {"reconcile": ReconcilePolicy.ONCE}, {"due": True})
    assert actions(plan) == []


def test_a_purge_order_does_not_allow_the_recreation_of_data():
    assert actions(plan_object(live(PVC, "a", {PURGE_ORDER: "0"}), RECREATE)) == ["UPDATE"]


# Jobs


@pytest.mark.parametrize(
    ("item", "expected"),
    [
        ({}, ["CREATE"]),
        ({"failedIn": "earlier"}, ["CREATE"]),
        ({"failedIn": "this"}, []),
        ({"phase": "Ready"}, []),
        ({"phase": "Completed"}, []),
    ],
)
def test_a_job_does_not_run_again_because_its_ttl_has_deleted_it(item, expected):
    plan = plan_object(live("Job", spec=TTL), {"tracks_result": True}, item, exists=False, attempt_id="this")
    assert actions(plan) == expected


@pytest.mark.parametrize(
    ("job", "failed_in", "expected"),
    [
        (live("Job"), "earlier", ["DELETE"]),
        (live("Job", "a", DELETE), "earlier", ["DELETE"]),
        (live("Job"), "this", []),
        (live("Job", "a", KEEP), "earlier", []),
        (live("Job", owner=OTHER), "earlier", []),
        (live("Job", deleting=True), "earlier", []),
    ],
)
def test_a_new_attempt_replaces_a_failed_temporary_job_unless_it_is_kept_or_foreign(job, failed_in, expected):
    plan = plan_object(job, {"tracks_result": True}, {"failedIn": failed_in}, attempt_id="this")
    assert actions(plan) == expected
    assert not plan.done


@pytest.mark.parametrize(
    ("job", "item", "deleted"),
    [
        (live("Job", status=FAILED), {}, ["a"]),
        (live("Job", "a", CURRENT, status=FAILED), {"due": True}, ["a"]),
        (live("Job", "a", CURRENT, status=FAILED), {"lastAppliedAt": NOW - timedelta(days=1)}, []),
        (live("Job"), {}, []),
        (live("Deployment", spec=TTL, status=FAILED), {}, []),
        (live("Deployment", "a", {PURGE_ORDER: "0"}), {}, []),
    ],
)
def test_a_failed_job_runs_again_only_after_a_change_or_a_request(job, item, deleted):
    assert deleted_names(plan_object(job, item=item)) == deleted


@pytest.mark.parametrize(
    ("job_status", "started", "expected"),
    [({"ready": 1}, NOW, []), ({"ready": 1}, EARLIER, ["DELETE"]), ({"ready": 0}, NOW, ["DELETE"])],
)
def test_a_running_migration_is_not_interrupted_before_the_timeout(job_status, started, expected):
    job = live("Job", spec=TTL, status=job_status)
    plan = plan_object(job, item={"lastAppliedAt": started}, timeout=timedelta(minutes=5))
    assert actions(plan) == expected
    assert not plan.done


# The CRDs of charts

VERSIONS = {"f:spec": {"f:versions": {}}}
RESTORED = VERSIONS | {"f:metadata": {"f:annotations": {f"f:{DIGEST}": {}}}}


def written_by(manager, fields=VERSIONS, owner=OURS):
    return live(CRD, owner=owner, managedFields=[{"manager": manager, "fieldsV1": fields}])


@pytest.mark.parametrize(
    ("definition", "is_own"),
    [
        (written_by(SAP_OPERATOR_NAME), True),
        (written_by("kubectl-label", {"f:metadata": {}}), True),
        (written_by("velero", RESTORED), True),
        (written_by("kubectl"), False),
    ],
)
def test_a_crd_that_another_installer_has_replaced_is_neither_updated_nor_deleted(definition, is_own):
    assert bool(plan_object(definition, {"is_chart_crd": True}).steps) == is_own
    verdict = decide_deletion(DeleteReason.DELETE, record(definition, chartCrd=True), definition, policies()).verdict
    assert (verdict is Verdict.YES) == is_own


@pytest.mark.parametrize(
    ("definition", "continues_helm", "expected"),
    [
        (written_by("helm", owner=None), True, ["UPDATE"]),
        (written_by("helm", owner=None), False, []),
        (written_by("kubectl", owner=None), True, []),
        (live(CRD, owner=FORMER), False, ["UPDATE"]),
    ],
)
def test_an_existing_crd_is_adopted_only_from_the_same_release(definition, continues_helm, expected):
    manifest = {"is_chart_crd": True, "continues_helm": continues_helm}
    assert actions(plan_object(definition, manifest, owner=OURS._replace(former_label=FORMER.label))) == expected


def test_a_component_registers_as_a_user_of_the_crd_of_another_component():
    registration = {SHARED_WITH_PREFIX + OURS.label: OURS.text}
    [step] = plan_object(live(CRD, owner=OTHER), {"is_chart_crd": True}).steps
    assert step.metadata_patch == {"annotations": registration}
    assert actions(plan_object(live(CRD, "a", registration, owner=OTHER), {"is_chart_crd": True})) == []


@pytest.mark.parametrize("owner", [OURS, OTHER])
def test_carried_fields_are_handed_over_only_on_an_own_stateful_set(owner):
    obj = live("StatefulSet", "a", CURRENT, owner=owner, managedFields=[{"manager": "kubectl"}])
    plan = plan_object(obj, item={"carried": {"replicas": 3}})
    assert bool(plan.steps) == (owner is OURS)


@pytest.mark.parametrize(
    ("job", "verdict"),
    [
        (live("Job", spec=TTL), Verdict.NO),
        (live("Job", "a", {PURGE_ORDER: "0"}, spec=TTL), Verdict.YES),
    ],
)
def test_a_time_to_live_overrides_the_policy_orphan_only_with_a_purge_order(job, verdict):
    dependent = snapshot((), [job]).dependents[Key.of(job)]
    assert may_recreate(dependent, record(job, deletePolicy="Orphan"), job, OURS, policies()) is verdict
