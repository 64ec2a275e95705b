"""Which objects pass to another Component, what waits meanwhile, and what a revert pauses or renames back."""

from datetime import timedelta

import pytest

from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.tool_keys import BACK_IN_SOURCE
from hooks.common.times import format_time
from hooks.component.engine.decide.applying.waves import plan_waves
from hooks.component.engine.decide.handover.offers import (
    OFFER_TIME,
    PATIENCE,
    Giver,
    Offers,
    find_contested,
    find_offers,
    find_predecessor,
)
from hooks.component.engine.decide.other_components.children import label_children
from hooks.component.engine.decide.pruning.keep_or_delete import (
    DeleteReason,
    Verdict,
    consent_token,
    decide_deletion,
    keeping_token,
)
from hooks.component.engine.decide.rollback.reverts import plan_paused_deletion, with_reverted_renames
from hooks.component.model.names import DROPPED, PRUNE
from hooks.component.model.owners import owner_id
from hooks.component.model.policies import AdoptionPolicy
from tests.unit.component.engine.deletions import (
    CRD,
    EARLIER,
    GATED,
    NOW,
    OTHER,
    OURS,
    PVC,
    by_key,
    component,
    deleted_names,
    inventory,
    live,
    policies,
    record,
    snapshot,
)
from tests.unit.component.engine.pruning_plans import prune

CLAIM = live(PVC, "data", owner=OTHER)
KEY = Key.of(CLAIM)
ASKS = {PRUNE: "confirm-data"}
INSTALLED = {"operation": {"type": "Install", "revision": 1}, "appliedGeneration": 1}
PAUSED = {BACK_IN_SOURCE: "true"}


def giver(*records, status=INSTALLED, **metadata):
    return component(*records, status=status, name="other", **metadata)


def offers(owner, taker=None, now=NOW):
    return find_offers(taker or component(), {KEY: Giver(owner)}, by_key([CLAIM]), now)


def child(reason="Ready", *records, labels=(), annotations=None):
    status = {"conditions": [{"type": "Ready", "reason": reason}]}
    status["inventory"] = [item.model_dump(mode="json") for item in records]
    obj = live("Component", "child", annotations, status=status)
    obj["metadata"]["labels"] |= dict.fromkeys(labels, "true")
    return obj


def patches(steps):
    return [step.metadata_patch for step in steps]


@pytest.mark.parametrize(
    ("owner", "is_offered"),
    [
        (giver(record(CLAIM), annotations=ASKS), True),
        (giver(annotations=ASKS), True),  # it was kept, and has no record
        (giver(record(CLAIM, received=True)), True),
        (giver(record(CLAIM), record(live("ConfigMap"), since=None), annotations=ASKS), True),
        (giver(record(CLAIM), status={}, annotations=ASKS), False),
        (giver(record(CLAIM, since=None), labels={DROPPED: "true"}), True),
        (giver(record(CLAIM)), True),
        (giver(record(CLAIM, since=None), annotations=ASKS), False),
        (giver(record(CLAIM, since=None, hook={"operation": 1}), annotations=ASKS), False),
        (giver(status={}, annotations=ASKS), False),  # it was restored without its status
        (giver(status={"operation": INSTALLED["operation"]}, annotations=ASKS), False),
    ],
)
def test_an_object_is_offered_only_if_its_owner_has_dropped_it(owner, is_offered):
    assert offers(owner).allows(CLAIM) == is_offered


@pytest.mark.parametrize(("annotations", "is_guarded"), [({}, True), ({PRUNE: "automatic"}, False)])
def test_the_setting_applies_to_a_giver_without_the_annotation(annotations, is_guarded):
    taker = component()._replace(default_prune="confirm-data")
    assert bool(offers(giver(record(CLAIM), annotations=annotations), taker).guarded) == is_guarded


def test_an_offer_is_expected_only_for_a_while():
    owner, taker = giver(record(CLAIM, since=None), annotations=ASKS), component(creationTimestamp=format_time(NOW))
    assert offers(owner, taker).expected == {KEY}
    assert offers(owner, taker, NOW + PATIENCE).expected == set()


@pytest.mark.parametrize(
    ("owner", "adoption", "is_contested"),
    [
        (OTHER, AdoptionPolicy.IF_UNOWNED, True),
        (OTHER, AdoptionPolicy.NEVER, False),
        (OURS, AdoptionPolicy.IF_UNOWNED, False),
        (owner_id("c1", "elsewhere", "other"), AdoptionPolicy.IF_UNOWNED, True),
        (owner_id("c1", "home", "other?watch"), AdoptionPolicy.IF_UNOWNED, False),
        (owner_id("c2", "home", "other"), AdoptionPolicy.IF_UNOWNED, False),
    ],
)
def test_only_a_component_of_the_same_cluster_can_offer(owner, adoption, is_contested):
    state = snapshot((), [live(PVC, "data", owner=owner)])
    dependents = {KEY: state.dependents[KEY]._replace(adoption=adoption)}
    assert bool(find_contested(dependents, state.live, OURS)) == is_contested


def test_an_offered_object_is_recorded_before_it_is_taken_and_only_from_its_giver():
    state = snapshot((), [CLAIM], offers=Offers({KEY: OTHER.text}, guarded={KEY}))
    first = plan_waves((), state)
    assert (first.must_store, first.steps, first.inventory[0].received) == (True, (), True)
    assert patches(plan_waves(first.inventory, state).steps) == [OURS.metadata]
    taken_meanwhile = state.with_live(by_key([live(PVC, "data", owner=owner_id("c1", "home", "third"))]))
    assert plan_waves((), taken_meanwhile).faults
    assert plan_waves(first.inventory, taken_meanwhile).steps == ()
    deleted_meanwhile = state.with_live(by_key([live(PVC, "data", owner=OTHER, deleting=True)]))
    assert plan_waves(first.inventory, deleted_meanwhile).steps == ()


def test_an_object_still_counts_as_received_when_the_offer_has_ended():
    plan = plan_waves([record(CLAIM, since=None, received=True)], snapshot((), [live(PVC, "data")]))
    assert plan.inventory[0].received


@pytest.mark.parametrize(("rendered", "is_rename"), [("abc", True), ("ab", False), ("", False)])
def test_a_rename_has_more_than_half_of_the_objects(rendered, is_rename):
    old = giver(*(record(live("ConfigMap", name), since=None) for name in "abcd"))
    keys = [Key.of(live("ConfigMap", name)) for name in rendered]
    assert (find_predecessor(keys, [old]) is old) == is_rename


def test_objects_that_a_component_has_dropped_do_not_make_it_a_predecessor():
    assert find_predecessor([KEY], [giver(record(CLAIM))]) is None


def test_received_data_is_pruned_only_after_a_confirmation():
    claim = live(PVC)
    assert (
        decide_deletion(DeleteReason.PRUNE, record(claim, received=True), claim, policies()).verdict
        is Verdict.AFTER_CONSENT
    )


@pytest.mark.parametrize(
    ("obj", "parent_asks", "verdict"),
    [
        (child("HandedOver", labels=[DROPPED]), True, Verdict.YES),
        (child("HandedOver"), True, Verdict.AFTER_CONSENT),
        (child(labels=[DROPPED]), True, Verdict.AFTER_CONSENT),
        (child("PartlyHandedOver", labels=[DROPPED]), False, Verdict.AFTER_CONSENT),
        (child("Ready", record(CLAIM, received=True)), False, Verdict.AFTER_CONSENT),
        (child(annotations=ASKS), False, Verdict.YES),
    ],
)
def test_a_child_is_pruned_without_a_confirmation_once_it_has_handed_over(obj, parent_asks, verdict):
    assert (
        decide_deletion(DeleteReason.PRUNE, record(obj), obj, policies(confirms_pruning=parent_asks)).verdict is verdict
    )


@pytest.mark.parametrize(
    ("obj", "fields", "since", "label"),
    [
        (child(), {"confirms_pruning": True}, EARLIER, ["true"]),
        (child(annotations=ASKS), {}, EARLIER, ["true"]),
        (child(), {"confirms_pruning": True, "orphan": True}, EARLIER, []),
        (child(), {}, EARLIER, ["true"]),
        (child(), {"rules": GATED}, EARLIER, []),
        (child(labels=[DROPPED]), {}, EARLIER, []),
        (child(labels=[DROPPED]), {}, None, [None]),
        (child(labels=[DROPPED]), {"orphan": True}, EARLIER, [None]),
    ],
)
def test_a_parent_labels_a_child_while_it_has_dropped_it(obj, fields, since, label):
    steps = label_children([record(obj, since=since)], snapshot([obj], policies=policies(**fields)))
    assert patches(steps) == [{"labels": {DROPPED: value}} for value in label]


@pytest.mark.parametrize(("age", "deleted"), [(timedelta(), ["older"]), (OFFER_TIME, ["config", "older"])])
def test_what_is_dropped_with_data_is_offered_first_and_its_secrets_wait(age, deleted):
    together, older = (live(PVC), live("Secret", "login"), live("ConfigMap", "config")), live("Secret", "older")
    records = [record(obj, since=NOW - age) for obj in together]
    plan = prune(*together, older, records=records, policies=policies(confirms_pruning=True))
    assert sorted(deleted_names(plan)) == deleted


@pytest.mark.parametrize(
    ("kind", "spec", "namespace", "name", "deleted"),
    [
        ("Deployment", {"replicas": 1}, "home", "a", []),
        ("Deployment", {}, "home", "a", []),
        ("StatefulSet", {}, "home", "a", []),
        ("DaemonSet", {}, "home", "a", []),
        ("Deployment", {"replicas": 0}, "home", "a", ["a"]),
        ("Deployment", {}, "home", "other", ["a"]),
        ("Deployment", {}, "away", "a", ["a"]),
        ("Job", {}, "home", "a", ["a"]),
    ],
)
def test_a_claim_is_not_deleted_while_a_workload_mounts_it(kind, spec, namespace, name, deleted):
    pod = {"spec": {"volumes": [{"persistentVolumeClaim": {"claimName": name}}]}}
    workload = live(kind, "web", namespace=namespace, spec=spec | {"template": pod})
    assert deleted_names(prune(live(PVC), needed=[workload])) == deleted


@pytest.mark.parametrize(
    ("obj", "since", "is_paused"),
    [
        (live("Server", deleting=True), EARLIER, True),
        (live("Component", deleting=True), EARLIER, True),
        (live("Server", deleting=True), None, False),  # a person has deleted it
        (live("Server"), EARLIER, False),
        (live("Network", deleting=True), EARLIER, False),
        (live("Server", "a", {"x.io/handed-over": "b"}, deleting=True), EARLIER, False),
        (live("Server", owner=OTHER, deleting=True), EARLIER, False),
    ],
)
def test_the_deletion_of_pruned_data_is_paused_when_its_manifest_is_back(obj, since, is_paused):
    plan = plan_waves([record(obj, since=since)], snapshot((), [obj]))
    assert ({"annotations": PAUSED} in patches(plan.steps)) == is_paused


def test_a_paused_deletion_continues_when_the_manifest_is_dropped_again():
    obj = live("Server", "a", PAUSED, deleting=True)
    assert patches(plan_waves([record(obj)], snapshot([obj])).steps) == [{"annotations": {BACK_IN_SOURCE: None}}]


def test_a_paused_component_pauses_its_data_and_continues_only_without_data():
    def plan(obj):
        return plan_paused_deletion([record(obj)], snapshot([obj], deleting=True))

    assert patches(plan(live("Server", deleting=True)).steps) == [{"annotations": PAUSED}]
    assert plan(live("Server", "a", PAUSED, deleting=True)).blocked
    assert plan(live(PVC)).blocked
    assert plan(live("ConfigMap")).done


@pytest.mark.parametrize(
    ("owner", "former_status", "annotation"), [(OURS, {}, "new"), (OURS, {"id": "2"}, None), (OTHER, {}, None)]
)
def test_a_dropped_name_is_renamed_back_unless_the_former_one_has_a_resource(owner, former_status, annotation):
    new = live("Server", "new", {"x.io/moved-from": "old"}, owner=owner, status={"id": "1"})
    old = live("Server", "old", status=former_status)
    dependents = with_reverted_renames(snapshot([new], [old]), inventory([new], [old]).values())
    assert dependents[Key.of(old)].body["metadata"]["annotations"].get("x.io/moved-from") == annotation


@pytest.mark.parametrize(
    ("old", "exists", "annotation"),
    [
        (live("Server", "old"), False, "new"),
        (live("Server", "old", {"x.io/handed-over": "new"}, status={"id": "1"}), True, "new"),
        (live("Server", "old", namespace="away"), False, None),
        (live("Server", "unrelated"), False, None),
    ],
)
def test_a_finished_rename_is_reverted_only_to_the_former_name_in_the_same_namespace(old, exists, annotation):
    key = Key.of(old)
    new = live("Server", "new", {"x.io/moved-from": f"{key.namespace}/old"}, status={"id": "1"})
    state = snapshot([new], [old]).with_live(by_key([new, old] if exists else [new]))
    dependent = with_reverted_renames(state, [record(new)])[key]
    assert dependent.body["metadata"]["annotations"].get("x.io/moved-from") == annotation
    assert (dependent.digest != state.dependents[key].digest) == exists


def test_a_rename_is_not_reverted_while_the_manifests_have_the_new_name():
    objects = [live("Server", "new", {"x.io/moved-from": "old"}), live("Server", "old")]
    state = snapshot((), objects)
    assert with_reverted_renames(state, inventory((), objects).values()) == state.dependents


@pytest.mark.parametrize(
    ("kinds", "received", "confirms_pruning"), [(["Deployment"], False, True), (["Deployment", PVC], True, False)]
)
def test_a_dropped_workload_keeps_running_during_its_offer(kinds, received, confirms_pruning):
    objects = [live(kind) for kind in kinds]
    records = [record(obj, since=NOW, received=received) for obj in objects]
    plan = prune(*objects, records=records, policies=policies(confirms_pruning=confirms_pruning))
    assert deleted_names(plan) == []
    assert plan.retry_at == NOW + OFFER_TIME
    assert not plan.done


def test_a_deletion_stays_paused_exactly_as_long_as_the_manifests_have_the_object():
    paused = live("Server", "a", PAUSED, deleting=True)
    for since in (EARLIER, None):
        plan = plan_waves([record(paused, since=since)], snapshot((), [paused]))
        assert plan.steps == ()
        assert not plan.done
    pruned = live("Server", deleting=True)
    assert plan_waves([record(pruned)], snapshot([pruned])).steps == ()


def test_the_advice_to_keep_data_includes_the_secrets_that_were_dropped_with_it():
    secrets = [live("Secret", "login"), live("Secret", "elsewhere", namespace="away")]
    advice = str(prune(live(PVC), *secrets, policies=policies(confirms_pruning=True)).consent)
    assert all(keeping_token(kept) in advice for kept in (live(PVC), *secrets))
    assert consent_token(live(PVC)) in advice


def test_a_shared_crd_is_not_handed_over():
    state = snapshot((), [live(CRD, owner=OTHER)])
    dependents = {key: obj._replace(is_chart_crd=True) for key, obj in state.dependents.items()}
    assert find_contested(dependents, state.live, OURS) == {}


def test_only_a_component_can_report_that_it_has_handed_over():
    obj = child("HandedOver", labels=[DROPPED]) | {"apiVersion": "x.io/v1", "kind": "Server"}
    assert (
        decide_deletion(DeleteReason.PRUNE, record(obj), obj, policies(confirms_pruning=True)).verdict
        is Verdict.AFTER_CONSENT
    )
