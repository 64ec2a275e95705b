"""The steps that a Component plans for the objects that it no longer needs."""

from datetime import timedelta

import pytest

from hooks.common.kube_types.keys import Key
from hooks.component.engine.decide.applying.shared_crds import uses_shared_crd, with_users
from hooks.component.engine.decide.pruning.keep_or_delete import consent_token
from hooks.component.engine.decide.pruning.late_creates import SETTLE_TIME
from hooks.component.engine.decide.pruning.planner import PrunePlanner
from hooks.component.engine.decide.steps import WriteAction
from hooks.component.engine.observe.ownership import OwnedPvcs
from hooks.component.model.names import DIGEST, OWNER_ID, RESULT_FINALIZER, SAP_OPERATOR_NAME, SHARED_WITH_PREFIX
from hooks.component.model.owners import is_of_other_cluster, owner_id
from tests.unit.component.engine.deletions import (
    CONFIRM_PRUNING,
    CRD,
    KEEP,
    NOW,
    OTHER,
    OURS,
    PROTECTED,
    PVC,
    SHARED_WITH_OTHER,
    deleted_names,
    inventory,
    live,
    policies,
    record,
    snapshot,
)
from tests.unit.component.engine.manifests import crd, valid_dependents
from tests.unit.component.engine.pruning_plans import prune

CONFIG = live("ConfigMap", "config")
NAMESPACE = live("Namespace", "home")
DEFINITION = live(CRD, "widgets")
SHARED_WITH_US = {SHARED_WITH_PREFIX + OURS.label: OURS.text}


def writes(plan):
    return [(step.action, step.metadata_patch) for step in plan.steps]


def test_only_dropped_objects_are_deleted_and_their_records_remain_until_they_are_gone():
    plan = prune(CONFIG, needed=[live("ConfigMap", "needed")])
    assert [(step.action, step.live) for step in plan.steps] == [(WriteAction.DELETE, CONFIG)]
    assert len(plan.inventory) == 2


@pytest.mark.parametrize(
    "obj",
    [
        live("Server", "a", PROTECTED, owner=OTHER, finalizers=[SAP_OPERATOR_NAME]),
        live("Server", "a", PROTECTED, owner=None),
        live("ConfigMap", "a", KEEP, finalizers=["x.io/other"]),
    ],
    ids=["foreign", "unowned", "kept"],
)
def test_an_object_that_may_not_be_deleted_is_forgotten_without_a_write(obj):
    plan = prune(obj)
    assert plan.done
    assert plan.inventory == ()


@pytest.mark.parametrize(("policy", "deleting"), [("OrphanOnApply", False), ("OrphanOnDelete", True)])
def test_pruning_and_deletion_each_follow_their_own_policy(policy, deleting):
    records = [record(CONFIG, deletePolicy=policy)]
    assert deleted_names(prune(CONFIG, records=records, deleting=deleting)) == []
    assert deleted_names(prune(CONFIG, records=records, deleting=not deleting)) == ["config"]


def test_the_owner_of_a_kept_pvc_is_not_deleted():
    pvcs = OwnedPvcs((live(PVC, "data", KEEP),))
    assert prune(CONFIG, owned_pvcs={Key.of(CONFIG): pvcs}).steps == ()


@pytest.mark.parametrize("finalizer", [SAP_OPERATOR_NAME, RESULT_FINALIZER])
def test_the_own_finalizer_is_removed_only_from_a_kept_or_terminating_object(finalizer):
    finalizers = ["x.io/other", finalizer]
    assert writes(prune(live("Job", finalizers=finalizers))) == [(WriteAction.DELETE, None)]
    assert writes(prune(live("Job", "a", KEEP, finalizers=finalizers))) == [(WriteAction.RELEASE, None)]
    assert writes(prune(live("Job", deleting=True, finalizers=finalizers))) == [(WriteAction.RELEASE, None)]


def test_an_object_that_moves_to_another_component_loses_only_its_label():
    moving = {Key.of(CONFIG)}
    records = [record(CONFIG, deletePolicy="Orphan")]
    plan = prune(CONFIG, records=records, unmanaged=moving)
    assert writes(plan) == [(WriteAction.PATCH_METADATA, {"labels": {OWNER_ID: None}})]
    assert prune(live("ConfigMap", "config", owner=None), unmanaged=moving).done


def test_a_delete_wave_waits_until_the_earlier_wave_is_gone():
    first = live("Secret", "first")
    records = [record(first, deleteOrder=-1)]
    assert deleted_names(prune(CONFIG, first, records=records)) == ["first"]
    waiting = prune(CONFIG, live("Secret", "first", deleting=True), records=records, deleting=True)
    assert waiting.steps == ()
    assert not waiting.done
    assert deleted_names(prune(CONFIG, records=records)) == ["config"]


def test_a_custom_object_is_deleted_before_its_crd_and_its_controller():
    assert deleted_names(prune(DEFINITION, live("Deployment"), live("Widget", "widget"))) == ["widget"]


@pytest.mark.parametrize(
    ("age", "settled", "is_forgotten"),
    [(SETTLE_TIME - timedelta(seconds=1), False, False), (SETTLE_TIME, False, True), (timedelta(), True, True)],
)
def test_a_missing_object_is_forgotten_only_when_no_create_can_still_arrive(age, settled, is_forgotten):
    plan = prune(records=[record(CONFIG, since=NOW - age, settled=settled)])
    assert plan.done is is_forgotten
    assert (plan.inventory == ()) is is_forgotten


def test_a_kept_object_keeps_its_own_namespace_and_crd():
    plan = prune(live("Widget", "a", KEEP), NAMESPACE, DEFINITION, live("Namespace", "unrelated"))
    assert deleted_names(plan) == ["unrelated"]
    assert [item.name for item in plan.inventory] == ["unrelated"]


def test_a_namespace_is_deleted_after_the_dropped_objects_in_it():
    plan = prune(NAMESPACE, live("Namespace", "empty"), CONFIG)
    assert deleted_names(plan) == ["config", "empty"]
    assert "home" in [item.name for item in plan.inventory]
    assert not prune(NAMESPACE, CONFIG, records=[record(CONFIG, deleteOrder=1)]).done


def test_only_a_deleted_component_does_not_wait_for_its_own_namespace():
    terminating = live("Namespace", "home", deleting=True)
    assert prune(terminating, deleting=True).done
    assert not prune(terminating).done
    assert deleted_names(prune(NAMESPACE, deleting=True)) == ["home"]


def test_namespaces_and_crds_wait_with_an_object_that_needs_consent():
    widget = live("Widget", "widget", CONFIRM_PRUNING)
    objects = (widget, CONFIG, DEFINITION, live("Namespace", "empty"))
    plan = PrunePlanner(inventory(objects), snapshot(objects)).plan_pruning()
    assert deleted_names(plan) == ["config"]
    assert plan.unconfirmed == (consent_token(widget),)
    assert deleted_names(prune(*objects, policies=policies(tokens=frozenset(plan.unconfirmed)))) == ["widget"]


def test_data_is_pruned_only_after_the_success_of_the_upgrade_is_stored():
    plan = prune(live(PVC), policies=policies(keeps_history=True))
    assert plan.steps == ()
    assert plan.must_store


def test_an_obstacle_stops_the_deletion_of_all_objects():
    plan = prune(CONFIG, live("Server", "server", PROTECTED))
    assert plan.steps == ()
    assert plan.blocked
    assert not plan.done


def test_what_a_kept_object_needs_is_recorded_as_kept_before_anything_is_deleted():
    plan = prune(CONFIG, live("Network", "net"), live("Server", "server", KEEP, spec={"network": "net"}))
    assert writes(plan) == [(WriteAction.KEEP, None)]
    assert plan.steps[0].item.keptFor == "Server home/server"
    assert plan.steps[0].live == live("Network", "net")


def test_the_data_of_a_server_of_another_component_is_left_to_that_server():
    plan = prune(live("Database", spec={"server": "server"}), outside=[live("Server", "server", owner=OTHER)])
    assert writes(plan) == [(WriteAction.KEEP, {"labels": {OWNER_ID: None}, "annotations": {OWNER_ID: None}})]


def test_an_object_is_not_deleted_while_its_user_waits_for_consent():
    server = live("Server", "server", CONFIRM_PRUNING, spec={"network": "net"})
    assert prune(live("Network", "net"), server).steps == ()


def test_an_object_waits_until_another_deleted_component_has_deleted_its_user():
    plan = prune(live("Network", "net"), peers=[live("Server", owner=OTHER, spec={"network": "net"})])
    assert plan.steps == ()
    assert plan.waits


def test_an_orphaned_resource_is_recorded_before_its_object_is_pruned():
    server = live("Server", "server", {"x.io/orphaned": "true"}, status={"id": "s-1"})
    plan = prune(server)
    assert plan.steps == ()
    assert plan.must_store
    assert [left.id for left in plan.left_resources] == ["s-1"]
    assert deleted_names(prune(server, policies=policies(left_resources=plan.left_resources))) == ["server"]
    assert deleted_names(prune(server, deleting=True)) == ["server"]


def test_an_object_that_another_component_has_adopted_blocks_the_deletion_of_what_it_uses():
    assert prune(live("Network", "net"), live("Server", owner=OTHER, spec={"network": "net"})).blocked


def test_an_awaited_user_in_another_namespace_is_not_named():
    spec = {"network": {"name": "net", "namespace": "home"}}
    plan = prune(live("Network", "net"), peers=[live("Server", "private", owner=OTHER, namespace="away", spec=spec)])
    assert "private" not in str(plan.waits[0])


# Shared CRDs


def test_the_owner_hands_a_shared_crd_over_and_keeps_foreign_finalizers():
    shared = live(CRD, "widgets", SHARED_WITH_OTHER, finalizers=[SAP_OPERATOR_NAME, "x.io/other"])
    patch = {
        "labels": {OWNER_ID: OTHER.label},
        "annotations": {OWNER_ID: OTHER.text, SHARED_WITH_PREFIX + OTHER.label: None, DIGEST: None},
        "finalizers": ["x.io/other"],
    }
    assert writes(prune(shared)) == [(WriteAction.PATCH_METADATA, patch)]
    assert writes(prune(live(CRD, "widgets", SHARED_WITH_OTHER, deleting=True))) == []


def test_a_user_of_a_shared_crd_removes_only_its_own_annotation():
    third = owner_id("c1", "home", "third")
    plan = prune(live(CRD, "widgets", SHARED_WITH_US | SHARED_WITH_OTHER, owner=third))
    assert writes(plan) == [(WriteAction.PATCH_METADATA, {"annotations": dict.fromkeys(SHARED_WITH_US)})]
    assert prune(live(CRD, "widgets", SHARED_WITH_OTHER, owner=third)).done


@pytest.mark.parametrize(
    ("is_chart_crd", "adoption", "obj", "shares"),
    [
        (True, "if-unowned", live(CRD, owner=OTHER), True),
        (False, "if-unowned", live(CRD, owner=OTHER), False),
        (True, "if-unowned", live(CRD, owner=None), True),
        (True, "always", live(CRD, owner=None), False),
        (True, "never", live(CRD, owner=OTHER), False),
        (True, "always", live(CRD, owner=OTHER), False),
        (True, "always", live(CRD, "a", SHARED_WITH_US, owner=OTHER), True),
    ],
)
def test_only_the_crd_of_a_chart_is_shared_with_its_owner(is_chart_crd, adoption, obj, shares):
    [dependent] = valid_dependents(crd(adoption_policy=adoption))
    assert uses_shared_crd(dependent._replace(is_chart_crd=is_chart_crd), obj, OURS) is shares


@pytest.mark.parametrize(
    ("is_chart_crd", "obj", "users"),
    [
        (True, live(CRD, "a", SHARED_WITH_OTHER | SHARED_WITH_US), SHARED_WITH_OTHER),
        (True, live(CRD, owner=OTHER), SHARED_WITH_OTHER),
        (False, live(CRD, owner=OTHER), {}),
        (True, live(CRD, "a", SHARED_WITH_US | SHARED_WITH_OTHER), SHARED_WITH_OTHER),
    ],
)
def test_an_update_keeps_the_users_and_the_former_owner_of_a_shared_crd(is_chart_crd, obj, users):
    [dependent] = valid_dependents(crd())
    updated = with_users(dependent._replace(is_chart_crd=is_chart_crd), obj, OURS)
    assert updated.body["metadata"]["annotations"] == dependent.body["metadata"]["annotations"] | users


@pytest.mark.parametrize(
    ("owner", "expected"),
    [("c2/home/app", True), ("c1/home/app", False), ("c2/away/app", False), ("c2/home/other", False)],
)
def test_only_the_same_namespace_and_name_identify_the_component_in_another_cluster(owner, expected):
    assert is_of_other_cluster(live("ConfigMap", owner=owner_id(*owner.split("/"))), OURS) is expected


# Deletions that must finish


def test_an_object_with_the_name_of_its_namespace_does_not_wait_for_itself():
    assert deleted_names(prune(live("ConfigMap", "home"))) == ["home"]


def test_an_object_that_has_lost_its_owner_label_neither_keeps_nor_delays_its_namespace():
    unowned = live("ConfigMap", owner=None)
    assert deleted_names(prune(NAMESPACE, unowned, records=[record(unowned, since=NOW)])) == ["home"]


def test_a_namespace_does_not_wait_for_an_object_that_is_gone():
    assert deleted_names(prune(NAMESPACE, records=[record(CONFIG, since=NOW)])) == ["home"]


def test_a_kept_object_does_not_change_the_policy_of_a_namespace_that_is_still_needed():
    plan = prune(live("ConfigMap", "a", KEEP), needed=[NAMESPACE])
    assert [item.deletePolicy for item in plan.inventory] == ["Delete"]


def test_no_consent_is_requested_for_an_object_that_is_already_terminating():
    assert not prune(live(PVC, "a", CONFIRM_PRUNING, deleting=True)).unconfirmed


@pytest.mark.parametrize("kind", ["Namespace", CRD, "Network"])
def test_a_request_for_consent_repeats_the_token_of_an_object_that_still_waits(kind):
    confirmed = live(kind, "net", CONFIRM_PRUNING)
    token = consent_token(confirmed)
    server = live("Server", "server", CONFIRM_PRUNING, spec={"network": "net"})
    plan = prune(confirmed, server, policies=policies(tokens=frozenset({token})))
    assert token in str(plan.consent)


def test_a_dropped_namespace_does_not_wait_for_the_deletion_of_a_needed_object():
    """The check of its contents, just before the write, keeps the Namespace."""
    assert not prune(NAMESPACE, needed=[CONFIG]).waits


def test_one_request_for_consent_covers_several_objects():
    volumes = [live(PVC, name, CONFIRM_PRUNING) for name in ("first", "second")]
    assert prune(*volumes).unconfirmed == tuple(map(consent_token, volumes))
