"""The answer to what a pruning does to each object: the verdict, the data that is lost, and what it waits for."""

import pytest

from hooks.component.engine.decide.deletions import decide_deletions
from hooks.component.engine.decide.protection import Verdict, Wait
from hooks.component.engine.observe.ownership import OwnedPvcs
from hooks.component.model.status import Key
from tests.unit.component.engine.deletions import (
    CRD,
    DELETES_PVCS,
    KEEP,
    PVC,
    SHARED_WITH_OTHER,
    inventory,
    live,
    policies,
    record,
    snapshot,
)

VOLUME = live(PVC, "volume")
WIDGET = live("Widget")
OWNS_VOLUME = OwnedPvcs((VOLUME,))


def decide(*dropped, needed=(), pvcs=None, **fields):
    """Returns the deletion of the first dropped object, which owns the `pvcs`."""
    key = Key.of(dropped[0])
    state = snapshot(dropped, needed, owned_pvcs={key: pvcs} if pvcs else {}, **fields)
    return decide_deletions(inventory(dropped, needed), state).objects[key]


def child(*objects, **changes):
    records = [record(obj, **changes).model_dump(mode="json") for obj in objects]
    return live("Component", status={"inventory": records})


@pytest.mark.parametrize(
    ("obj", "pvcs", "lost", "unknown"),
    [
        pytest.param(live("ConfigMap"), None, [], False, id="no data"),
        pytest.param(VOLUME, None, ["volume"], False, id="a PVC"),
        pytest.param(WIDGET, OWNS_VOLUME, ["a", "volume"], False, id="the owner of a PVC"),
        pytest.param(WIDGET, OwnedPvcs(unknown=True), [], True, id="unreadable PVCs"),
        pytest.param(live("Server"), OwnedPvcs(unknown=True), ["a"], False, id="data and unreadable PVCs"),
        pytest.param(live("StatefulSet", spec={}), None, [], False, id="a StatefulSet"),
        pytest.param(live("StatefulSet", spec=DELETES_PVCS), None, ["a"], False, id="a StatefulSet with its PVCs"),
        pytest.param(live(CRD), None, [], False, id="a CRD"),
        pytest.param(live("Server", "a", {"x.io/orphaned": "true"}), None, [], False, id="a kept resource"),
        pytest.param(live("Server", "a", {"x.io/orphaned": "true"}), OWNS_VOLUME, ["a", "volume"], False, id="its PVC"),
        pytest.param(live("Server", "a", {"x.io/handed-over": "b"}), None, [], False, id="a renamed resource"),
        pytest.param(child(VOLUME), None, ["a"], False, id="a child with a PVC"),
        pytest.param(child(VOLUME, deletePolicy="OrphanOnApply"), None, ["a"], False, id="a child that deletes it"),
        pytest.param(child(VOLUME, deletePolicy="Orphan"), None, [], False, id="a child that keeps it"),
        pytest.param(child(live("ConfigMap"), live(CRD)), None, [], False, id="a child without data"),
        pytest.param(child(WIDGET), None, [], True, id="a child with a custom object"),
        pytest.param(child(live("Component", "b")), None, [], True, id="a child with a child"),
        pytest.param(child(), None, [], True, id="a child without records"),
    ],
)
def test_the_loss_names_the_objects_whose_data_is_destroyed(obj, pvcs, lost, unknown):
    deletion = decide(obj, pvcs=pvcs)
    assert ([key.name for key in deletion.loss.objects], deletion.loss.unknown) == (lost, unknown)
    assert deletion.loses_data is bool(lost or unknown)


@pytest.mark.parametrize(
    ("dropped", "pvcs", "remark"),
    [
        ([live(PVC, "volume", KEEP)], None, "by its delete policy"),
        ([WIDGET], OwnedPvcs((live(PVC, "volume", KEEP),)), f"for {PVC} home/volume"),
        ([live(CRD, "a", SHARED_WITH_OTHER)], None, "another Component uses it"),
        ([live("Namespace", "home"), live(PVC, "volume", KEEP)], None, "a kept object needs it"),
        ([live(CRD), live("Widget", "b", KEEP)], None, "a kept object needs it"),
    ],
)
def test_a_kept_object_loses_nothing_and_says_why_it_is_kept(dropped, pvcs, remark):
    deletion = decide(*dropped, pvcs=pvcs)
    assert (deletion.is_kept, deletion.loses_data, deletion.describe()) == (True, False, remark)


@pytest.mark.parametrize(
    ("dropped", "settings", "wait"),
    [
        ([VOLUME], {}, None),
        ([VOLUME], {"confirms_pruning": True}, Wait.CONFIRMATION),
        ([VOLUME], {"keeps_history": True}, Wait.UPGRADE),
        ([live("Secret"), VOLUME], {"confirms_pruning": True}, Wait.PASSWORD),
        ([live(CRD), VOLUME], {"rolls_back": True, "rules_version": 99}, Wait.HELD),
        ([live("Namespace", "home"), VOLUME], {}, Wait.OTHER_OBJECT),
    ],
)
def test_a_deletion_says_what_it_waits_for(dropped, settings, wait):
    assert decide(*dropped, policies=policies(**settings)).wait is wait


def test_a_deletion_that_has_started_waits_for_no_confirmation():
    deletion = decide(live(PVC, deleting=True), policies=policies(confirms_pruning=True))
    assert (deletion.verdict, deletion.wait, deletion.loses_data) == (Verdict.YES, None, True)
