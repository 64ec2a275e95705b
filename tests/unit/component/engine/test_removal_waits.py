"""A dropped object waits for every object that has not been ready, with a few exceptions."""

import json
from datetime import timedelta

import pytest

from hooks.common.kube_types.keys import Key
from hooks.component.engine.decide.pruning.removal_waits import find_awaited
from hooks.component.engine.decide.pruning.while_waiting import prune_while_waiting
from hooks.component.engine.decide.rules import UPGRADE
from hooks.component.engine.decide.steps import Plan, RelatedState
from hooks.component.engine.observe.kstatus import in_progress
from hooks.component.engine.observe.relations import Relatives
from hooks.component.model.descriptions import Kinds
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


@pytest.mark.parametrize("change", [SAME_CHANGE, OLDER_CHANGE, OLDER_UPDATE])
@pytest.mark.parametrize("new", [PROJECT, WEB, live("Server", "b", status=UNCREATED)])
@pytest.mark.parametrize("old", [SUBNET, cloud("Server", "data"), live("Secret"), live("Server"), live(PVC)])
def test_a_dropped_object_waits_for_any_object_that_has_not_been_ready(old, new, change):
    assert waiting([old], new, change) == {old["metadata"]["name"]}


def test_an_object_without_a_resource_does_not_wait():
    assert waiting([live("Server", status=UNCREATED)], PROJECT, SAME_CHANGE) == set()


def aruba(kind, name, **spec):
    status = {"resourceID": name, "observedGeneration": 1}
    return live(kind, name, spec=spec, status=status) | {"apiVersion": "arubacloud.com/v1alpha1"}


GROUP = aruba("SecurityGroup", "web")
SSH, HTTPS = (aruba("SecurityRule", name, securityGroupReference={"name": "web"}) for name in ("ssh", "https"))
SERVER, OLD_SERVER = (aruba("CloudServer", name, securityGroupReferences=[{"name": "web"}]) for name in ("new", "old"))


@pytest.mark.parametrize(("status", "names"), [(UNCREATED, set()), ({"resourceID": "1"}, {"data", "nightly"})])
def test_a_schedule_does_not_hold_back_a_volume_without_a_resource(status, names):
    schedule = aruba("BackupSchedule", "nightly", template={"spec": {"volumeReference": {"name": "data"}}})
    assert waiting([aruba("BlockStorage", "data") | {"status": status}, schedule], WEB, OLDER_CHANGE) == names


@pytest.mark.parametrize(
    ("others", "new", "change", "ready", "must_wait"),
    [
        pytest.param([], SERVER, SAME_CHANGE, [], False, id="a new server"),
        pytest.param([], WEB, OLDER_UPDATE, [], False, id="a workload of an older change"),
        pytest.param([SUBNET], SERVER, OLDER_CHANGE, [HTTPS], False, id="a ready rule and another removal"),
        pytest.param([], HTTPS, OLDER_CHANGE, [], True, id="an unready rule"),
        pytest.param([GROUP], SERVER, OLDER_CHANGE, [], True, id="its group is dropped"),
        pytest.param([], WEB, SAME_CHANGE, [], True, id="a workload of the same change"),
        pytest.param([], SERVER, SAME_CHANGE, [HTTPS], True, id="a new rule for a new server"),
        pytest.param([OLD_SERVER], SERVER, OLDER_CHANGE, [], True, id="dropped with a server of its group"),
        pytest.param([live("Deployment", "old")], WEB, OLDER_CHANGE, [], True, id="dropped with a workload"),
    ],
)
def test_a_firewall_rule_waits_only_as_part_of_a_replacement(others, new, change, ready, must_wait):
    assert ("ssh" in waiting([SSH, *others], new, change, ready=ready)) == must_wait


@pytest.mark.parametrize("annotations", [{"x.io/handed-over": "b"}, None])
def test_the_old_object_of_a_rename_waits_although_it_has_no_resource(annotations):
    old = live("Machine", "a", annotations, status=UNCREATED)
    assert waiting([old], PROJECT, OLDER_CHANGE, ready=[live("Machine", "b", {"x.io/moved-from": "a"})]) == {"a"}


def test_an_object_that_has_handed_over_to_an_unknown_successor_is_not_withdrawn():
    assert waiting([live("Machine", "a", {"x.io/handed-over": "b"}, status=UNCREATED)], WEB, SAME_CHANGE) == {"a"}


@pytest.mark.parametrize(("order", "names"), [(1, {"old", "ssh"}), (0, {"old"})])
def test_a_later_delete_wave_waits_for_an_earlier_one(order, names):
    dropped, new = [cloud("Machine", "old"), SSH], cloud("Machine", "new")
    assert waiting(dropped, new, OLDER_CHANGE, records=[record(SSH, deleteOrder=order)]) == names


def test_before_a_hook_only_an_object_without_a_resource_is_withdrawn():
    assert waiting([SSH, live("Server", status=UNCREATED)], PROJECT, OLDER_CHANGE, holds_all=True) == {"ssh"}


def test_a_converted_operation_waits_with_everything():
    dropped = [SSH, live("Server", status=UNCREATED)]
    for rules, deleted in ((UPGRADE, {"ssh", "a"}), (GATED, set())):
        plan, _, state = situation(dropped, PROJECT, OLDER_CHANGE, rules=rules)
        assert set(deleted_names(prune_while_waiting(plan, (), state, stops_for_hooks=False))) == deleted


def prune(dropped, new, change, **options):
    plan, _, state = situation(dropped, new, change, **options)
    return prune_while_waiting(plan, (), state, stops_for_hooks=False)


def test_the_other_objects_are_pruned_and_the_waiting_ones_are_named():
    plan = prune([cloud("Machine", "old"), SSH], cloud("Machine", "new"), OLDER_CHANGE)
    assert deleted_names(plan) == ["ssh"]
    assert "old" in {key.name for key in plan.removals}


@pytest.mark.parametrize("rules", [{"confirms_pruning": True}, {"keeps_history": True}])
@pytest.mark.parametrize(("status", "deleted"), [(UNCREATED, ["a"]), (UNCREATED | {"id": "1"}, [])])
def test_the_guards_of_data_apply_unless_it_has_no_resource(rules, status, deleted):
    plan = prune([live("Server", status=status)], PROJECT, OLDER_CHANGE, **rules)
    assert [step.item.name for step in plan.steps] == deleted


def test_an_obstacle_stops_the_pruning_but_is_no_error_yet():
    plan = prune([live("Server", "a", PROTECTED, status=UNCREATED)], PROJECT, OLDER_CHANGE)
    assert (plan.steps, plan.faults, plan.waits) == ((), (), ("not ready",))
