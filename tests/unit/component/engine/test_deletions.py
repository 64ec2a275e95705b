"""The answer to what a pruning does to each object: the verdict, the data that is lost, and what it waits for."""

import pytest

from hooks.common.kube_types.keys import Key
from hooks.component.engine.decide.pruning.inventory_verdicts import decide_deletions
from hooks.component.engine.decide.pruning.keep_or_delete import Verdict, Wait, has_hooks_to_run
from hooks.component.engine.decide.release.operation import NO_OPERATION
from hooks.component.engine.decide.rules import ROLLBACK
from hooks.component.engine.decide.steps import RelatedState
from hooks.component.engine.observe.ownership import OwnedPvcs
from hooks.component.engine.observe.relations import Relatives
from hooks.component.model.names import DELETE_POLICY
from hooks.component.model.status import OperationStage, OperationType
from tests.unit.component.engine.deletions import (
    CRD,
    DELETES_PVCS,
    EARLIER,
    KEEP,
    PVC,
    SHARED_WITH_OTHER,
    component,
    inventory,
    live,
    policies,
    snapshot,
)

VOLUME = live(PVC, "volume")
WIDGET = live("Widget")
SERVER = live("Server")
OWNS_VOLUME = OwnedPvcs((VOLUME,))


def decide(*dropped, needed=(), pvcs=None, **fields):
    """Returns the deletion of the first dropped object, which owns the `pvcs`."""
    key = Key.of(dropped[0])
    state = snapshot(dropped, needed, owned_pvcs={key: pvcs} if pvcs else {}, **fields)
    return decide_deletions(inventory(dropped, needed), state).objects[key]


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
        pytest.param(live("Component"), None, [], True, id="a child, which decides for itself"),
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
        ([live(CRD), VOLUME], {"rules": ROLLBACK}, Wait.HELD),
        ([live("Namespace", "home"), VOLUME], {}, Wait.OTHER_OBJECT),
    ],
)
def test_a_deletion_says_what_it_waits_for(dropped, settings, wait):
    assert decide(*dropped, policies=policies(**settings)).wait is wait


def test_a_deletion_that_has_started_waits_for_no_confirmation():
    deletion = decide(live(PVC, deleting=True), policies=policies(confirms_pruning=True))
    assert (deletion.verdict, deletion.wait, deletion.loses_data) == (Verdict.YES, None, True)


def test_a_renamed_object_still_loses_the_pvcs_that_it_owns():
    successor = live("Server", "b", {"x.io/moved-from": "a"})
    assert not decide(SERVER, needed=[successor]).loses_data
    assert decide(SERVER, needed=[successor], pvcs=OWNS_VOLUME).loses_data


def test_a_pvc_that_is_kept_only_in_a_deletion_does_not_keep_its_owner_from_being_pruned():
    pvcs = OwnedPvcs((live(PVC, "volume", {DELETE_POLICY: "orphan-on-delete"}),))
    assert not decide(WIDGET, pvcs=pvcs).is_kept
    assert decide(WIDGET, pvcs=pvcs, deleting=True).is_kept


def test_a_namespace_is_kept_for_an_object_that_a_kept_object_elsewhere_uses():
    user = live("Server", "server", KEEP, spec={"secret": {"name": "password", "namespace": "vault"}})
    dropped = (live("Namespace", "vault"), live("Secret", "password", namespace="vault"), user)
    assert decide(*dropped, related=RelatedState(relatives=Relatives({}))).is_kept


@pytest.mark.parametrize(
    ("fields", "wait"),
    [
        ({"awaited": {Key.of(VOLUME): Key.of(live("Deployment"))}}, Wait.PASSWORD),
        ({"policies": policies(keeps_history=True)}, None),
    ],
)
def test_a_secret_waits_for_data_that_waits_for_the_upgrade_unless_a_rollback_restores_it(fields, wait):
    assert decide(live("Secret"), VOLUME, **fields).wait is wait


@pytest.mark.parametrize(("kind", "wait"), [("Secret", Wait.OFFER), ("Deployment", Wait.OFFER), ("ConfigMap", None)])
def test_a_dropped_object_is_offered_briefly_unless_releases_usually_replace_it(kind, wait):
    deletion = decide(live(kind), policies=policies(confirms_pruning=True), now=EARLIER)
    assert (deletion.wait, deletion.is_postponed, deletion.describe()) == (wait, False, "")


@pytest.mark.parametrize(
    ("spec", "stage", "runs"),
    [
        ({}, "PreHooks", True),
        ({}, "Done", False),
        ({"skipHooks": True}, "PreHooks", False),
        ({"deletePolicy": "Orphan"}, "PreHooks", False),
    ],
)
def test_delete_hooks_run_once_and_never_for_orphaned_objects(spec, stage, runs):
    operation = NO_OPERATION.model_copy(
        update={"type": OperationType.DELETE, "stage": OperationStage(stage), "deleteHooksIn": ("home",)}
    )
    deleted = component(spec=spec, status={"operation": operation.model_dump(mode="json")})
    assert has_hooks_to_run(deleted) is runs
