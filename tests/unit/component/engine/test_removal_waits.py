"""A dropped object waits for its possible users and successors, and for nothing else."""

import json
from datetime import timedelta

import pytest

from hooks.component.engine.decide.pruning.removal_waits import find_awaited
from hooks.component.engine.decide.pruning.while_waiting import prune_while_waiting
from hooks.component.engine.decide.rules import UPGRADE
from hooks.component.engine.decide.steps import Plan, RelatedState
from hooks.component.engine.observe.kstatus import in_progress
from hooks.component.engine.observe.relations import Relatives
from hooks.component.model.descriptions import Kinds
from hooks.component.model.status import Key
from tests.unit.component.engine.deletions import (
    DESCRIPTIONS,
    EARLIER,
    GATED,
    PROTECTED,
    PVC,
    deleted_names,
    inventory,
    live,
    policies,
    record,
    snapshot,
)

MACHINE = json.loads(DESCRIPTIONS["Server"]) | {"data": False}
KINDS = Kinds({("x.io", kind): text for kind, text in (DESCRIPTIONS | {"Machine": json.dumps(MACHINE)}).items()})
SAME_CHANGE = {"lastAppliedAt": EARLIER}
OLDER_CHANGE = {"lastAppliedAt": EARLIER - timedelta(seconds=1)}
OLDER_UPDATE = OLDER_CHANGE | {"phase": "Updating", "readyWith": "older"}
UNCREATED = {"observedGeneration": 1}


def cloud(kind, name, annotations=None, **spec):
    return live(kind, name, annotations, spec=spec, status={"id": name, "observedGeneration": 1})


NETWORK, OTHER_NETWORK = cloud("Network", "net"), cloud("Network", "other")
SUBNET, PROJECT = cloud("Subnet", "sub", network="net"), cloud("Project", "new")
WEB = live("Deployment", "web")


def situation(dropped, new, change, ready=(), records=(), **rules):
    """Returns a plan that waits for `new`, and its snapshot. This change has also written the `ready` objects."""
    starting = record(new, since=None, **{"phase": "Creating", "status": "InProgress"} | change)
    others = (record(obj, since=None, phase="Ready", **SAME_CHANGE) for obj in ready)
    kept = [obj for obj in (NETWORK, OTHER_NETWORK, cloud("Project", "main")) if obj not in (*dropped, new, *ready)]
    older = (record(obj, since=None, phase="Ready", **OLDER_CHANGE) for obj in kept)
    plan = Plan(tuple(inventory(dropped, changed=[starting, *others, *older, *records]).values()), waits=("not ready",))
    fields = {"policies": policies(**rules)._replace(kinds=KINDS), "related": RelatedState(relatives=Relatives({}))}
    state = snapshot(dropped, [new, *ready, *kept], readiness=lambda *_: in_progress(""), **fields)
    return plan, starting, state


def waiting(dropped, new, change, holds_all=False, **options):
    plan, starting, state = situation(dropped, new, change, **options)
    awaited = find_awaited(plan, [starting], state, holds_all)
    assert set(awaited.values()) <= {Key.of(new)}
    return {key.name for key in awaited}


@pytest.mark.parametrize(
    ("old", "new", "change", "must_wait"),
    [
        pytest.param(SUBNET, PROJECT, SAME_CHANGE, False, id="known to be unrelated"),
        pytest.param(SUBNET, WEB, SAME_CHANGE, True, id="unknown relation in the same change"),
        pytest.param(SUBNET, WEB, OLDER_CHANGE | {"phase": "ScheduledForApplication"}, True, id="unwritten"),
        pytest.param(SUBNET, live("Component"), OLDER_CHANGE, True, id="files of a child"),
        pytest.param(SUBNET, WEB, OLDER_UPDATE, False, id="workload of an older change"),
        pytest.param(cloud("Server", "data"), PROJECT, SAME_CHANGE, True, id="data in the same change"),
        pytest.param(cloud("Server", "data"), PROJECT, OLDER_CHANGE, False, id="data and an older change"),
        pytest.param(cloud("Server", "data"), WEB, OLDER_CHANGE, True, id="data and any workload"),
        pytest.param(live(PVC), WEB, OLDER_CHANGE, True, id="volume and any workload"),
        pytest.param(live("Secret"), PROJECT, SAME_CHANGE, True, id="undescribed in the same change"),
        pytest.param(live("Secret"), PROJECT, OLDER_CHANGE, False, id="undescribed and an older cloud object"),
        pytest.param(live("Secret"), WEB, OLDER_CHANGE, False, id="no old Pods"),
        pytest.param(live("Secret"), WEB, OLDER_UPDATE, True, id="old Pods"),
        pytest.param(live("Secret"), WEB, OLDER_CHANGE | {"readyWith": "older"}, True, id="has been ready"),
        pytest.param(live("Secret"), live("Job"), OLDER_CHANGE, True, id="running Job"),
        pytest.param(live("Secret"), live("Widget"), OLDER_CHANGE, True, id="unknown custom user"),
        pytest.param(live("Widget"), WEB, OLDER_CHANGE, True, id="unknown custom predecessor"),
        pytest.param(live("StatefulSet"), WEB, OLDER_CHANGE, True, id="successor of another kind"),
        pytest.param(live("Endpoints"), live("Endpoints", "b"), OLDER_CHANGE, True, id="successor of the same kind"),
        pytest.param(SUBNET, cloud("Subnet", "b", network="net"), OLDER_CHANGE, True, id="same parent"),
        pytest.param(SUBNET, cloud("Subnet", "b", network="other"), OLDER_CHANGE, False, id="another parent"),
        pytest.param(SUBNET, cloud("Subnet", "b", network="other"), SAME_CHANGE, True, id="moved to another parent"),
        pytest.param(cloud("Server", "a", project="main"), cloud("Server", "b"), OLDER_CHANGE, True, id="moved data"),
        pytest.param(NETWORK, cloud("Machine", "m", network="other"), OLDER_UPDATE, True, id="former reference"),
        pytest.param(NETWORK, cloud("Machine", "m", network="other"), OLDER_CHANGE, False, id="new user of another"),
        pytest.param(NETWORK, cloud("Machine", "m", network="net"), OLDER_CHANGE, True, id="reference"),
        pytest.param(live("Server", status=UNCREATED), cloud("Server", "b"), SAME_CHANGE, False, id="no resource"),
        pytest.param(live("Server"), cloud("Server", "b"), SAME_CHANGE, True, id="unknown resource"),
    ],
)
def test_what_a_dropped_object_waits_for(old, new, change, must_wait):
    assert bool(waiting([old], new, change)) == must_wait


def test_a_replaced_object_waits_for_its_whole_change():
    assert waiting([SUBNET], PROJECT, SAME_CHANGE, ready=[cloud("Subnet", "b", network="other")]) == {"sub"}


@pytest.mark.parametrize("annotations", [{"x.io/handed-over": "b"}, None])
def test_the_old_object_of_a_rename_waits_although_it_has_no_resource(annotations):
    old = live("Machine", "a", annotations, status=UNCREATED)
    assert waiting([old], PROJECT, OLDER_CHANGE, ready=[live("Machine", "b", {"x.io/moved-from": "a"})]) == {"a"}


def test_an_object_that_has_handed_over_to_an_unknown_successor_is_not_withdrawn():
    assert waiting([live("Machine", "a", {"x.io/handed-over": "b"}, status=UNCREATED)], WEB, SAME_CHANGE) == {"a"}


def test_a_waiting_workload_keeps_what_it_may_use():
    later = record(live("ConfigMap", "later"), since=EARLIER + timedelta(minutes=1))
    dropped = [live("Deployment", "old"), live("ConfigMap", "later"), SUBNET]
    assert waiting(dropped, WEB, OLDER_CHANGE, records=[later]) == {"old", "later", "sub"}


def test_a_waiting_cloud_object_keeps_what_it_uses_and_the_parts_of_that():
    old, new = cloud("Machine", "old", network="net", secret="login"), cloud("Machine", "new", network="other")
    assert waiting([old, SUBNET, cloud("Subnet", "other", network="other")], new, OLDER_CHANGE) == {"old", "sub"}
    later = record(live("Secret", "login"), since=EARLIER + timedelta(minutes=1))
    assert waiting([old, live("Secret", "login")], new, OLDER_CHANGE, records=[later]) == {"old", "login"}


def test_a_part_that_is_dropped_later_does_not_wait_with_a_user_of_its_parent():
    old, new = cloud("Machine", "old", network="net"), cloud("Machine", "new", network="other")
    later = record(SUBNET, since=EARLIER + timedelta(minutes=1))
    assert waiting([old, SUBNET], new, OLDER_CHANGE, records=[later]) == {"old"}


def test_a_waiting_parent_keeps_its_parts():
    assert waiting([NETWORK, SUBNET], cloud("Network", "new"), OLDER_CHANGE) == {"net", "sub"}


@pytest.mark.parametrize(("order", "names"), [(1, {"old", "sub"}), (0, {"old"})])
def test_a_later_delete_wave_waits_for_an_earlier_one(order, names):
    dropped, new = [cloud("Machine", "old"), SUBNET], cloud("Machine", "new")
    assert waiting(dropped, new, OLDER_CHANGE, records=[record(SUBNET, deleteOrder=order)]) == names


def test_before_a_hook_only_an_object_without_a_resource_is_withdrawn():
    assert waiting([SUBNET, live("Server", status=UNCREATED)], PROJECT, OLDER_CHANGE, holds_all=True) == {"sub"}


def test_a_converted_operation_waits_with_everything():
    dropped = [SUBNET, live("Server", status=UNCREATED)]
    for rules, deleted in ((UPGRADE, {"sub", "a"}), (GATED, set())):
        plan, _, state = situation(dropped, PROJECT, OLDER_CHANGE, rules=rules)
        assert set(deleted_names(prune_while_waiting(plan, (), state, stops_for_hooks=False))) == deleted


def prune(dropped, new, change, **options):
    plan, _, state = situation(dropped, new, change, **options)
    return prune_while_waiting(plan, (), state, stops_for_hooks=False)


def test_the_other_objects_are_pruned_and_the_waiting_ones_are_named():
    plan = prune([cloud("Machine", "old"), SUBNET], cloud("Machine", "new"), OLDER_CHANGE)
    assert deleted_names(plan) == ["sub"]
    assert "old" in {key.name for key in plan.removals}


@pytest.mark.parametrize("rules", [{"confirms_pruning": True}, {"keeps_history": True}])
@pytest.mark.parametrize(("status", "deleted"), [(UNCREATED, ["a"]), (UNCREATED | {"id": "1"}, [])])
def test_the_guards_of_data_apply_unless_it_has_no_resource(rules, status, deleted):
    plan = prune([live("Server", status=status)], PROJECT, OLDER_CHANGE, **rules)
    assert [step.item.name for step in plan.steps] == deleted


def test_an_obstacle_stops_the_pruning_but_is_no_error_yet():
    plan = prune([cloud("Subnet", "sub", PROTECTED)], PROJECT, OLDER_CHANGE)
    assert (plan.steps, plan.faults, plan.waits) == ((), (), ("not ready",))
