"""Whether a Component may delete a single object: the delete policies and the data rule."""

import pytest

from hooks.common.kube_types.keys import Key
from hooks.common.times import format_time
from hooks.component.engine.decide.pruning.keep_or_delete import (
    DeleteReason,
    Verdict,
    consent_token,
    decide_deletion,
    delete_policies,
    may_delete_hook,
)
from hooks.component.engine.decide.release.operation import RULES_VERSION
from hooks.component.engine.decide.rules import CONVERTED, PARENT_ROLLBACK, ROLLBACK, UPGRADE, Guard
from hooks.component.engine.observe.ownership import NO_PVCS, OwnedPvcs
from hooks.component.model import names
from tests.unit.component.engine.deletions import (
    CONFIRM_PRUNING,
    CRD,
    DELETE,
    DELETES_PVCS,
    EARLIER,
    GATED,
    KEEP,
    KINDS,
    NOW,
    PVC,
    SHARED_WITH_OTHER,
    component,
    live,
    policies,
    record,
)

PRUNE = DeleteReason.PRUNE
UNINSTALL = DeleteReason.DELETE
PURGE = DeleteReason.PURGE
RECREATE = DeleteReason.RECREATE
ALL_REASONS = set(DeleteReason)
ASKS_FOR_RECREATION = {names.UPDATE_POLICY: "recreate"}
CONFIG = live("ConfigMap")
VOLUME = live(PVC)


def reasons_with(verdict, obj, item=None, manifest=None, pvcs=NO_PVCS, **settings):
    """Returns the reasons for a deletion with which the object gets this verdict."""
    arguments = (item or record(obj), obj, policies(**settings), manifest, pvcs)
    return {reason for reason in DeleteReason if decide_deletion(reason, *arguments).verdict is verdict}


def test_an_object_without_data_or_policy_is_deleted_for_every_reason():
    assert reasons_with(Verdict.YES, CONFIG) == ALL_REASONS
    assert reasons_with(Verdict.YES, CONFIG, rules=ROLLBACK, confirms_pruning=True) == ALL_REASONS


@pytest.mark.parametrize(
    ("policy", "kept"),
    [
        ("delete", set()),
        ("orphan", ALL_REASONS),
        ("misspelt", ALL_REASONS),
        ("orphan-on-apply", {PRUNE, PURGE, RECREATE}),
        ("orphan-on-delete", {UNINSTALL, RECREATE}),
    ],
)
def test_the_more_careful_policy_of_the_live_object_and_its_manifest_wins(policy, kept):
    annotated = live("ConfigMap", "a", {names.DELETE_POLICY: policy})
    deletable = live("ConfigMap", "a", DELETE)
    assert reasons_with(Verdict.NO, annotated, manifest=deletable) == kept
    assert reasons_with(Verdict.NO, deletable, manifest=annotated) == kept


def test_orphan_on_delete_allows_a_recreation_that_the_manifest_asks_for():
    obj = live("ConfigMap", "a", {names.DELETE_POLICY: "orphan-on-delete", **ASKS_FOR_RECREATION})
    assert reasons_with(Verdict.NO, obj, manifest=obj) == {UNINSTALL}


@pytest.mark.parametrize(("policy", "kept"), [("Orphan", ALL_REASONS), ("OrphanOnDelete", {UNINSTALL})])
def test_the_recorded_policy_keeps_an_object_whatever_its_annotation_says(policy, kept):
    obj = live("ConfigMap", "a", DELETE)
    assert reasons_with(Verdict.NO, obj, record(obj, deletePolicy=policy)) == kept


def test_the_policy_of_an_owned_pvc_keeps_its_owner():
    pvcs = OwnedPvcs((VOLUME, live(PVC, "kept", KEEP)))
    assert reasons_with(Verdict.NO, live("Widget"), pvcs=pvcs) == ALL_REASONS


def test_only_the_annotation_delete_overrides_the_orphan_policy_of_the_component():
    deletable = live("ConfigMap", "a", DELETE)
    assert reasons_with(Verdict.NO, CONFIG, orphan=True) == ALL_REASONS
    assert reasons_with(Verdict.YES, deletable, orphan=True) == ALL_REASONS
    assert reasons_with(Verdict.NO, deletable, manifest=CONFIG, orphan=True) == ALL_REASONS


@pytest.mark.parametrize("kind", ["Job", "Pod"])
def test_an_orphaning_component_deletes_a_job_or_pod_only_to_run_it_again(kind):
    obj = live(kind, "a", ASKS_FOR_RECREATION)
    assert reasons_with(Verdict.YES, obj, manifest=obj, orphan=True) == {PURGE, RECREATE}


@pytest.mark.parametrize(
    ("annotations", "wave", "kept"),
    [
        ({names.HOOK_RUN: "1"}, 0, {PRUNE, UNINSTALL}),
        ({names.HOOK: "pre-install"}, -1, {PRUNE, UNINSTALL}),  # as an earlier release has recorded it
        ({names.HOOK: "pre-install"}, 0, set()),
        ({}, -1, set()),
    ],
)
def test_the_object_of_a_helm_hook_is_left_behind(annotations, wave, kept):
    obj = live("ConfigMap", "a", annotations)
    assert reasons_with(Verdict.NO, obj, record(obj, reconcilePolicy="Once", applyOrder=wave)) == kept


def test_a_rollback_does_not_prune_an_adopted_object_unless_it_has_handed_over():
    adopted = record(CONFIG, adopted=True)
    assert reasons_with(Verdict.NO, CONFIG, adopted) == set()
    assert reasons_with(Verdict.NO, CONFIG, adopted, rules=ROLLBACK) == {PRUNE}
    assert reasons_with(Verdict.NO, CONFIG, adopted, rules=ROLLBACK, renamed={adopted.key}) == set()


@pytest.mark.parametrize(
    ("created", "adopted", "annotations", "kept"),
    [
        (EARLIER, False, {}, ALL_REASONS),
        (NOW, True, {}, ALL_REASONS),
        (NOW, False, {}, set()),
        (EARLIER, True, DELETE, set()),
    ],
)
def test_a_namespace_that_existed_before_the_component_is_kept(created, adopted, annotations, kept):
    obj = live("Namespace", "a", annotations, creationTimestamp=format_time(created))
    assert reasons_with(Verdict.NO, obj, record(obj, adopted=adopted), created=NOW) == kept


def test_a_crd_that_another_component_uses_is_not_deleted_even_with_consent():
    obj = live(CRD, "a", SHARED_WITH_OTHER)
    assert reasons_with(Verdict.SHARED, obj, tokens={consent_token(obj)}) == ALL_REASONS


@pytest.mark.parametrize(
    ("obj", "pvcs"),
    [
        (VOLUME, NO_PVCS),
        (live("Server"), NO_PVCS),
        (live("StatefulSet", spec=DELETES_PVCS), NO_PVCS),
        (live("Widget"), OwnedPvcs((VOLUME,))),
        (live("Widget"), OwnedPvcs(unknown=True)),
    ],
    ids=["pvc", "described", "retention-policy", "owns-pvcs", "may-own-pvcs"],
)
class TestObjectWithData:
    def test_it_is_recreated_only_with_consent(self, obj, pvcs):
        assert reasons_with(Verdict.AFTER_CONSENT, obj, manifest=obj, pvcs=pvcs) == {RECREATE}

    def test_it_is_pruned_only_with_consent_if_nobody_has_removed_it_from_the_source(self, obj, pvcs):
        assert PRUNE in reasons_with(Verdict.AFTER_CONSENT, obj, record(obj, vanished=True), pvcs=pvcs)
        assert PRUNE in reasons_with(Verdict.AFTER_CONSENT, obj, record(obj, rolledBack=True), pvcs=pvcs)
        assert PRUNE in reasons_with(Verdict.AFTER_CONSENT, obj, pvcs=pvcs, rules=ROLLBACK)
        assert PRUNE in reasons_with(Verdict.AFTER_CONSENT, obj, pvcs=pvcs, rules=PARENT_ROLLBACK)

    def test_confirm_data_asks_before_it_is_pruned(self, obj, pvcs):
        assert reasons_with(Verdict.AFTER_CONSENT, obj, pvcs=pvcs, confirms_pruning=True) == {PRUNE, RECREATE}

    def test_it_is_not_pruned_while_the_upgrade_can_be_rolled_back(self, obj, pvcs):
        settings = {"pvcs": pvcs, "keeps_history": True, "tokens": {consent_token(obj)}}
        assert reasons_with(Verdict.AFTER_UPGRADE, obj, **settings) == {PRUNE}
        assert reasons_with(Verdict.YES, obj, **settings, finished=True) == ALL_REASONS
        assert reasons_with(Verdict.YES, obj, **settings, rules=ROLLBACK) == ALL_REASONS


def test_a_rollback_asks_before_it_prunes_a_crd_only_if_it_is_gated():
    crd = live("ConfigMap") | {"apiVersion": "apiextensions.k8s.io/v1", "kind": "CustomResourceDefinition"}
    assert PRUNE in reasons_with(Verdict.YES, crd, rules=ROLLBACK)
    assert PRUNE in reasons_with(Verdict.AFTER_CONSENT, crd, rules=ROLLBACK.combine(CONVERTED))


def test_a_stateful_set_whose_pvcs_remain_needs_no_confirmation_unless_the_question_is_open_already():
    assert reasons_with(Verdict.YES, live("StatefulSet"), confirms_pruning=True) == ALL_REASONS
    asked = {consent_token(live("StatefulSet"))}
    assert reasons_with(Verdict.AFTER_CONSENT, live("StatefulSet"), confirms_pruning=True, asked=asked) == {PRUNE}
    assert reasons_with(Verdict.YES, live("StatefulSet"), keeps_history=True) == ALL_REASONS


@pytest.mark.parametrize("risk", [{"confirms_pruning": True}, {"rules": ROLLBACK}, {"pvcs": OwnedPvcs((VOLUME,))}])
def test_the_update_policy_recreate_does_not_replace_every_consent(risk):
    obj = live(PVC, "a", ASKS_FOR_RECREATION)
    assert RECREATE in reasons_with(Verdict.YES, obj, manifest=obj)
    assert RECREATE in reasons_with(Verdict.AFTER_CONSENT, obj, manifest=obj, **risk)


def test_the_update_policy_recreate_counts_only_in_the_manifest():
    obj = live(PVC, "a", ASKS_FOR_RECREATION)
    assert RECREATE in reasons_with(Verdict.AFTER_CONSENT, obj, manifest=VOLUME)


def test_the_owner_of_a_pvc_that_is_still_needed_is_deleted_only_with_consent():
    assert reasons_with(Verdict.AFTER_CONSENT, CONFIG, pvcs=OwnedPvcs((VOLUME,), needed=True)) == ALL_REASONS


def test_the_confirmations_of_argo_cd_are_respected():
    confirm_deletion = {"argocd.argoproj.io/sync-options": "Delete=confirm"}
    assert reasons_with(Verdict.AFTER_CONSENT, live("ConfigMap", "a", CONFIRM_PRUNING)) == {PRUNE, RECREATE}
    assert reasons_with(Verdict.AFTER_CONSENT, live("ConfigMap", "a", confirm_deletion)) == {UNINSTALL}


def test_a_rollback_deletes_an_external_resource_only_with_consent():
    obj = live("Network")
    assert reasons_with(Verdict.AFTER_CONSENT, obj, rules=ROLLBACK) == {PRUNE, PURGE, RECREATE}
    assert reasons_with(Verdict.YES, obj, rules=ROLLBACK, renamed={Key.of(obj)}) == ALL_REASONS


@pytest.mark.parametrize("other", [live(PVC, uid="earlier"), live(PVC, namespace="away"), live("Server")])
def test_the_consent_for_another_object_of_the_same_name_does_not_count(other):
    assert RECREATE in reasons_with(Verdict.AFTER_CONSENT, VOLUME, tokens={consent_token(other)})


def test_a_consent_does_not_override_a_policy():
    assert reasons_with(Verdict.NO, VOLUME, orphan=True, tokens={consent_token(VOLUME)}) == ALL_REASONS


# The objects of Helm hooks


@pytest.mark.parametrize(
    ("obj", "recorded", "before_run", "after_run"),
    [
        (live("Job", "a", KEEP), {}, True, True),
        (CONFIG, {}, True, True),
        (live("ConfigMap", "a", KEEP), {}, False, False),
        (CONFIG, {"deletePolicy": "OrphanOnDelete"}, False, False),
        (CONFIG, {"adopted": True}, True, False),
        (live("Namespace"), {}, False, False),
        (live("Project"), {}, False, False),
        (live("StatefulSet"), {}, False, True),
        (VOLUME, {}, False, True),
    ],
)
def test_a_hook_does_not_delete_what_has_data_or_may_be_needed(obj, recorded, before_run, after_run):
    item = record(obj, **recorded)
    assert may_delete_hook(item, obj, policies(), finished=False) is before_run
    assert may_delete_hook(item, obj, policies(), finished=True) is after_run


def test_manifest_component_and_pvcs_can_keep_the_object_of_a_hook():
    item = record(CONFIG)
    deletable = live("ConfigMap", "a", DELETE)
    assert not may_delete_hook(item, CONFIG, policies(), False, live("ConfigMap", "a", KEEP))
    assert not may_delete_hook(item, CONFIG, policies(), False, pvcs=OwnedPvcs((VOLUME,)))
    assert not may_delete_hook(item, deletable, policies(orphan=True), False, CONFIG)
    assert may_delete_hook(item, CONFIG, policies(orphan=True), False, deletable)


# The policies of the Component


@pytest.mark.parametrize(("value", "orphan"), [(None, False), ("Delete", False), ("Orphan", True), ("Keep", True)])
def test_any_delete_policy_other_than_delete_orphans_even_in_an_invalid_spec(value, orphan):
    assert delete_policies(component(spec={"deletePolicy": value, "sourceRef": 1})).orphan is orphan


@pytest.mark.parametrize(("value", "asks"), [("", False), ("Automatic", False), ("confirm-data", True), ("odd", True)])
def test_any_prune_policy_other_than_automatic_asks_for_consent(value, asks):
    assert delete_policies(component(annotations={names.PRUNE: value})).confirms_pruning is asks


def test_the_policies_have_the_kinds_the_age_and_the_consents_of_the_component():
    metadata = {"creationTimestamp": format_time(NOW), "annotations": {names.CONFIRM: "one,two"}}
    found = delete_policies(component(spec={"rollback": {"history": 2}}, **metadata), KINDS)
    tokens = {"one", "two"}
    assert found == policies(
        created=NOW, tokens=tokens, answered=tokens, keeps_history=True, may_roll_back=True, has_default_prune=True
    )


AFTER_PARENT_ROLLBACK = PARENT_ROLLBACK._replace(guard=PARENT_ROLLBACK.guard & ~Guard.CHILDREN)


@pytest.mark.parametrize(
    ("operation", "labels", "rules"),
    [
        ({}, {}, UPGRADE),
        ({"stage": "Done"}, {}, UPGRADE),
        ({"rulesVersion": 3}, {}, GATED),
        ({"rollback": {"to": 1}}, {}, ROLLBACK),
        ({"rollback": {"to": 1}, "rulesVersion": 3}, {}, ROLLBACK.combine(CONVERTED)),
        ({"rollback": {"to": 1}, "parentRollback": True}, {}, ROLLBACK.combine(PARENT_ROLLBACK)),
        ({"parentRollback": True}, {}, PARENT_ROLLBACK),
        ({"parentRollback": True, "stage": "Done"}, {}, AFTER_PARENT_ROLLBACK),
        ({"parentRollback": True, "stage": "Done"}, {names.PARENT_ROLLBACK: "true"}, PARENT_ROLLBACK),
    ],
)
def test_the_policies_follow_the_stored_operation(operation, labels, rules):
    status = {
        "operation": {"type": "Upgrade", "revision": 2, "stage": "PostHooks", "rulesVersion": RULES_VERSION} | operation
    }
    found = delete_policies(component(status=status, labels=labels), KINDS)
    is_finished = operation.get("stage") == "Done"
    assert found == policies(rules=rules, finished=is_finished, has_default_prune=True, may_roll_back=True)


@pytest.mark.parametrize(
    "obj",
    [
        live("Namespace"),
        live("Component"),
        live(CRD),
        live("PersistentVolume") | {"apiVersion": "v1"},
        live("VolumeSnapshot") | {"apiVersion": "snapshot.storage.k8s.io/v1"},
    ],
    ids=lambda obj: obj["kind"],
)
def test_confirm_data_asks_for_each_well_known_kind_with_data(obj):
    assert reasons_with(Verdict.AFTER_CONSENT, obj, confirms_pruning=True) == {PRUNE, RECREATE}


def test_a_rollback_under_the_current_rules_asks_before_it_prunes_a_pvc():
    assert PRUNE in reasons_with(Verdict.AFTER_CONSENT, VOLUME, rules=ROLLBACK)


def test_the_policies_have_the_setting_and_the_resources_that_were_left_behind():
    owner = component(status={"leftResources": [{"group": "x.io", "kind": "Server", "name": "left"}]})
    found = delete_policies(owner._replace(default_prune="confirm-data"))
    assert (found.confirms_pruning, found.has_default_prune) == (True, False)
    assert [resource.name for resource in found.left_resources] == ["left"]


@pytest.mark.parametrize("is_chart_crd", [True, False])
def test_skip_crds_keeps_a_crd_from_the_folder_crds_although_its_record_says_delete(is_chart_crd):
    definition = live(CRD)
    item = record(definition, chartCrd=is_chart_crd)
    settings = delete_policies(component(spec={"skipCrds": True}))
    kept = {reason for reason in DeleteReason if decide_deletion(reason, item, definition, settings).is_kept}
    assert kept == (ALL_REASONS if is_chart_crd else set())
