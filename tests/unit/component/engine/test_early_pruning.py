"""A dropped workload is deleted before its successor is ready only if it may be in the way, and nothing is lost."""

import json
from datetime import timedelta

import pytest

from hooks.common.kube_types.keys import Key
from hooks.common.times import format_time
from hooks.component.engine.decide.pruning.keep_or_delete import consent_token
from hooks.component.engine.decide.pruning.while_waiting import prune_while_waiting
from hooks.component.engine.decide.rules import ROLLBACK, UPGRADE
from hooks.component.engine.decide.steps import Plan, RelatedState
from hooks.component.engine.observe.ownership import OwnedPvcs
from hooks.component.engine.observe.relations import Relatives
from hooks.component.model.descriptions import Kinds
from tests.unit.component.engine.deletions import (
    CONFIRM_PRUNING,
    CRD,
    DELETES_PVCS,
    DESCRIPTIONS,
    EARLIER,
    GATED,
    KEEP,
    NOW,
    OTHER,
    PROTECTED,
    PVC,
    deleted_names,
    inventory,
    live,
    policies,
    record,
    snapshot,
)

OLD = live("Deployment", "old")
AUTOSCALER = live("HorizontalPodAutoscaler", "autoscaler")
WEBHOOK = live("ValidatingWebhookConfiguration", "webhook")


def successor(kind="Deployment", created=NOW, **fields):
    return live(kind, "new", creationTimestamp=format_time(created), **fields)


def successor_with_pod(**pod):
    return successor(spec={"template": {"spec": pod}})


BLOCKED = successor("StatefulSet")


def starting(obj, readiness):
    """Returns the record of an object that was created in the same change, and has never been ready."""
    return record(obj, since=None, status=readiness, phase="ScheduledForApplication", digest="new")


def with_early_pruning(plan, state):
    return prune_while_waiting(plan, (), state, stops_for_hooks=False)


def pruned_early(*dropped, new=BLOCKED, readiness="InProgress", records=(), **fields):
    items = inventory(dropped, changed=[starting(new, readiness), *records])
    plan = with_early_pruning(Plan(tuple(items.values())), snapshot(dropped, [new], **fields))
    return set(deleted_names(plan))


@pytest.mark.parametrize(
    "new",
    [
        successor("DaemonSet"),
        successor(spec={"strategy": {"type": "Recreate"}}),
        successor(spec={"strategy": {"rollingUpdate": {"maxSurge": 0}}}),
        successor(spec={"strategy": {"rollingUpdate": {"maxSurge": "0%"}}}),
        successor(status={"conditions": [{"type": "ReplicaFailure", "status": "True"}]}),
        successor_with_pod(hostNetwork=True),
        successor_with_pod(containers=[{"ports": [{"hostPort": 80}]}]),
        successor_with_pod(volumes=[{"persistentVolumeClaim": {"claimName": "data"}}]),
    ],
)
def test_workloads_and_webhooks_make_room_for_a_successor_that_cannot_run_beside_them(new):
    assert pruned_early(OLD, WEBHOOK, live("ConfigMap"), live("Job"), new=new) == {"old", "webhook"}


def test_the_old_workload_keeps_serving_unless_its_successor_cannot_be_scheduled():
    new = successor()
    assert pruned_early(OLD, WEBHOOK, AUTOSCALER, new=new) == {"autoscaler"}
    assert pruned_early(OLD, new=new, related=RelatedState(unschedulable={Key.of(new)})) == {"old"}


@pytest.mark.parametrize(
    "case",
    [
        {"readiness": "Current"},
        {"readiness": None},
        {"new": successor("Job")},
        {"new": successor("StatefulSet", namespace="away")},
        {"new": successor("StatefulSet", created=EARLIER - timedelta(seconds=61))},
    ],
)
def test_only_a_new_and_unready_workload_in_the_same_namespace_is_a_successor(case):
    assert pruned_early(OLD, **case) == set()


def test_a_dropped_workload_is_not_the_successor_of_another():
    assert pruned_early(OLD, records=[record(BLOCKED, status="InProgress"), starting(live("Job"), None)]) == set()


def test_a_webhook_is_kept_unless_a_workload_is_replaced():
    assert pruned_early(WEBHOOK) == set()
    assert pruned_early(WEBHOOK, live("Deployment", "old", KEEP)) == set()


def test_a_rollback_also_makes_room_for_an_older_workload():
    older = successor("StatefulSet", created=EARLIER - timedelta(days=1))
    assert pruned_early(OLD, new=older, policies=policies(rules=ROLLBACK)) == {"old"}


def test_an_operation_that_an_earlier_release_has_begun_prunes_nothing_early():
    assert pruned_early(OLD, AUTOSCALER, policies=policies(rules=GATED)) == set()


@pytest.mark.parametrize(
    "old",
    [
        live("Deployment", owner=OTHER),
        live("Deployment", owner=None),
        live("Deployment", "old", CONFIRM_PRUNING),
        live("Deployment", deleting=True),
        live("StatefulSet", spec=DELETES_PVCS),
    ],
    ids=["foreign", "unowned", "unconfirmed", "terminating", "with-data"],
)
def test_only_a_workload_that_may_be_deleted_without_loss_is_pruned_early(old):
    assert pruned_early(old) == set()


def test_a_workload_that_owns_a_pvc_is_not_pruned_early():
    assert pruned_early(OLD, owned_pvcs={Key.of(OLD): OwnedPvcs((live(PVC),))}) == set()


def test_early_pruning_respects_the_delete_order():
    assert pruned_early(OLD, live("ConfigMap"), records=[record(OLD, deleteOrder=1)]) == set()


@pytest.mark.parametrize(
    ("other", "pruned"),
    [
        (live("Widget", finalizers=["x.io/cleanup"]), {"autoscaler"}),
        (live(CRD), {"autoscaler"}),
        (live("Widget"), {"autoscaler", "old"}),
        (live("ConfigMap", finalizers=["x.io/cleanup"]), {"autoscaler", "old"}),
    ],
)
def test_a_workload_is_kept_while_it_may_be_the_controller_of_a_dropped_object(other, pruned):
    assert pruned_early(OLD, AUTOSCALER, other) == pruned


def test_one_custom_object_with_a_finalizer_is_enough_to_keep_a_workload():
    finalized = [live(kind, finalizers=["x.io/cleanup"]) for kind in ("ConfigMap", "Widget")]
    assert pruned_early(OLD, *finalized) == set()


def plan_while_unready(old, *new, readiness="InProgress"):
    items = inventory([old], changed=[starting(obj, readiness) for obj in new])
    plan = Plan(tuple(items.values()), waits=("not ready",))
    return with_early_pruning(plan, snapshot([old], new))


def test_one_blocked_successor_among_several_is_enough():
    assert deleted_names(plan_while_unready(OLD, successor(), BLOCKED)) == ["old"]


def test_one_host_port_among_several_ports_is_enough():
    new = successor_with_pod(containers=[{"ports": [{"hostPort": 0}, {"hostPort": 80}]}])
    assert pruned_early(OLD, new=new) == {"old"}


def test_a_dropped_workload_in_another_namespace_does_not_hide_the_successor():
    assert "old" in pruned_early(OLD, live("Deployment", "unrelated", namespace="away"))


def test_missing_workloads_are_neither_pruned_nor_successors():
    gone = record(live("Deployment", "gone"))
    not_created = record(live("Deployment", "pending"), since=None, status="InProgress")
    assert pruned_early(OLD, records=[gone, not_created]) == {"old"}


def test_a_mutating_webhook_is_pruned_with_its_server():
    assert pruned_early(OLD, WEBHOOK | {"kind": "MutatingWebhookConfiguration"}) == {"old", "webhook"}


def test_a_plan_keeps_waiting_if_nothing_is_pruned_early():
    assert plan_while_unready(OLD, successor()).waits


@pytest.mark.parametrize(
    ("old_kind", "new_kind", "readiness", "is_advised"),
    [
        ("Network", "Network", "Failed", True),
        ("Network", "Network", "InProgress", False),
        ("Network", "Subnet", "Failed", False),
        ("Server", "Server", "Failed", False),
    ],
)
def test_deleting_a_predecessor_is_advised_only_after_a_failure_and_never_for_data(
    old_kind, new_kind, readiness, is_advised
):
    plan = plan_while_unready(live(old_kind, "old"), successor(new_kind), readiness=readiness)
    assert ("delete" in str(plan.held_back)) is is_advised


def test_deleting_a_predecessor_with_data_is_not_advised_although_it_uses_the_same_volume():
    description = {"data": True, "external": True, "uses": [{"field": "spec.volume", "kind": PVC, "group": ""}]}
    kinds = Kinds({("x.io", "Widget"): json.dumps(description)})
    old = live("Widget", "old", spec={"volume": "a"})
    new = live("Widget", "new", spec={"volume": "a"})
    plan = Plan((record(old), starting(new, "Failed")))
    state = snapshot([old], [new], policies=policies()._replace(kinds=kinds))
    message = str(with_early_pruning(plan, state).held_back)
    assert f"needs {PVC}" in message
    assert "delete" not in message


def test_a_workload_is_found_among_other_dropped_objects_and_deleted_as_it_was_read():
    assert "old" in pruned_early(live("ConfigMap"), live("Deployment", "unrelated", namespace="away"), OLD)
    [step] = plan_while_unready(OLD, BLOCKED).steps
    assert step.live == OLD
    assert step.item.phase == "Deleting"


def server(name, resource_id, annotations=None, volume="a", **fields):
    spec = {"volume": volume, "config": "shared"}
    return live("Widget", name, annotations, spec=spec, status={"id": resource_id}, **fields)


OLD_SERVER = server("old", "1")
NEW_SERVER = server("new", "2")


def retired(old=OLD_SERVER, new=NEW_SERVER, described=None, others=(), settings=None, **options):
    """Returns what is pruned while the new server is not ready. `described` changes the description of their kind."""
    uses = [
        {"field": "spec.volume", "kind": PVC, "group": ""},
        {"field": "spec.config", "kind": "ConfigMap", "group": ""},
    ]
    description = json.loads(DESCRIPTIONS["Project"]) | {"data": False, "uses": uses} | (described or {})
    part = {"external": True, "data": True, "partOf": [{"field": "spec.server", "kind": "Widget", "content": True}]}
    kinds = Kinds({("x.io", "Widget"): json.dumps(description), ("x.io", "Database"): json.dumps(part)})
    settings = policies()._replace(kinds=kinds, **(settings or {}))
    related = RelatedState(relatives=Relatives({}))
    return pruned_early(old, *others, new=new, policies=settings, related=related, **options)


@pytest.mark.parametrize(("rules", "deleted"), [(UPGRADE, {"old"}), (GATED, set())])
def test_an_operator_upgrade_alone_does_not_delete_a_server_whose_volume_is_needed(rules, deleted):
    assert retired(settings={"rules": rules}) == deleted


@pytest.mark.parametrize(
    "case",
    [
        {"new": server("new", "")},  # it may be the new name of the old server
        {"new": server("new", "1")},
        {"new": server("new", "2", volume="b")},
        {"readiness": "Current"},
        {"readiness": None},
        {"described": {"data": True}},
        {"described": {"external": False}},
        {"old": server("old", "1", CONFIRM_PRUNING)},
        {"old": server("old", "1", PROTECTED)},
        {"old": server("old", "1", {"x.io/orphaned": "true"})},
        {"old": server("old", "1", deleting=True)},
        {"others": [live("Database", spec={"server": "old"})]},
        {"owned_pvcs": {Key.of(OLD_SERVER): OwnedPvcs((live(PVC, "kept", KEEP),))}},
        {"others": [live("Job")], "records": [record(OLD_SERVER, deleteOrder=1)]},
        {"settings": {"rules": ROLLBACK, "tokens": {consent_token(OLD_SERVER)}}},
    ],
)
def test_a_server_is_pruned_early_only_if_another_needs_its_volume_and_nothing_is_lost(case):
    assert retired(**case) == set()
