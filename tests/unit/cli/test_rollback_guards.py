"""The guards of `rollback`: the warning about data that does not come back, and changes that have written nothing."""

import pytest

from hooks.cli.commands.rollback.returning_data import warn_of_returning_data
from hooks.cli.commands.rollback.unapplied_change import has_unapplied_change
from hooks.cli.previews.output import PlanReport
from hooks.common.advice import Message
from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.results import KubeFailure
from hooks.component.model.component import Component, read_component
from hooks.component.model.descriptions import default_kinds
from hooks.component.model.keys import component_key
from hooks.component.planning.changes import ChangeVerb, ObjectChange, Wave
from hooks.component.planning.plan import ComponentPlan
from hooks.component.planning.user_shadow import lacks_permission
from hooks.component.stored import StoredRevision
from tests.support.component.user import component
from tests.unit.component.engine import deletions

PVC = "PersistentVolumeClaim"
EMPTY = "comes back EMPTY, without its earlier data"
UNCHECKED = "comes back EMPTY unless its resource was kept, which could not be checked"
RETAINED = "has its earlier data only if the volume was retained, which is not checked"


def body(kind: str, name: str = "data", api_version: str = "v1", **spec):
    return {"apiVersion": api_version, "kind": kind, "metadata": {"name": name, "namespace": "default"}, "spec": spec}


def record(kind: str, name: str, **fields):
    """Returns the record of an object that the manifests have, as it is stored."""
    return deletions.record(body(kind, name), since=None, **fields).model_dump(mode="json", exclude_none=True)


def with_status(**status) -> Component:
    raw = component("app")
    raw["metadata"] |= {"namespace": "default", "uid": "1", "generation": 2}
    found = read_component(raw | {"status": status})
    assert isinstance(found, Component), found
    return found


def plan_of(*created, verb: ChangeVerb = ChangeVerb.CREATE) -> ComponentPlan:
    changes = [ObjectChange(Wave(False, 0), verb, Key.of(obj), after=obj) for obj in created]
    return ComponentPlan(component_key("default", "app"), changes=changes)


def cloud_plan(action: str, name: str = "data") -> PlanReport:
    step = {"action": action, "kind": "BlockStorage", "namespace": "default", "name": name}
    return PlanReport([], "", {"changes": [step]}, has_changes=True, succeeds=True)


DISK = body("BlockStorage", api_version="arubacloud.com/v1alpha1")


@pytest.mark.parametrize(
    ("created", "in_cloud", "remark"),
    [
        (body("ConfigMap"), None, ""),
        (body(PVC), None, EMPTY),
        (body(PVC, dataSource={"name": "a"}), None, EMPTY.replace("EMPTY", "with the data of spec.dataSource")),
        (body(PVC, volumeName="old"), None, RETAINED),
        (body("PersistentVolume"), None, RETAINED),
        (DISK, cloud_plan("add"), EMPTY),
        (DISK, cloud_plan("adopt"), "adopts its kept resource"),
        (DISK, cloud_plan("move"), "adopts its kept resource"),
        (DISK, cloud_plan("adopt", "other"), UNCHECKED),
        (DISK, None, UNCHECKED),
    ],
)
def test_a_created_object_says_which_data_it_has(created, in_cloud, remark) -> None:
    plan = plan_of(created)
    warn_of_returning_data([plan], with_status(), StoredRevision([], None, "default"), default_kinds(), in_cloud)
    assert "".join(plan.changes[0].remarks) == remark
    assert bool(plan.returns_without_data) == ("data" in remark or "EMPTY" in remark)


def test_a_changed_volume_gets_no_warning() -> None:
    plan = plan_of(body(PVC), verb=ChangeVerb.CHANGE)
    warn_of_returning_data([plan], with_status(), StoredRevision([], None, "default"), default_kinds(), None)
    assert not plan.returns_without_data


@pytest.mark.parametrize(("stops", "warned"), [(False, ["planned"]), (True, ["planned", "unwritten", "later"])])
def test_a_plan_that_stops_also_warns_of_the_volumes_that_it_has_not_reached(stops, warned) -> None:
    plan = plan_of(body(PVC, "planned"))
    plan.obstacles = [Message("Would stop")] if stops else []
    inventory = [record(PVC, "present", lastAppliedAt="2026-01-01T00:00:00Z"), record(PVC, "unwritten")]
    stored = StoredRevision([body(PVC, name) for name in ("present", "planned", "unwritten", "later")], None, "default")
    warn_of_returning_data([plan], with_status(inventory=inventory), stored, default_kinds(), None)
    assert [key.name for key in plan.returns_without_data] == warned


FINISHED = {"type": "Upgrade", "revision": 2, "stage": "Done", "processingDigest": "same"}
NEWER_SPEC = {"operation": FINISHED, "processingDigest": "same", "observedGeneration": 2, "appliedGeneration": 1}


@pytest.mark.parametrize(
    ("status", "expected"),
    [
        ({}, True),
        ({"operation": None}, False),
        ({"appliedGeneration": None}, False),
        ({"appliedGeneration": 2}, False),
        ({"appliedGeneration": 2, "state": "Error"}, False),
        ({"appliedGeneration": 2, "operation": FINISHED | {"processingDigest": None}}, False),
        *(({"sinceReady": {written: ["a"]}}, False) for written in ("changed", "added", "dropped", "ran")),
        ({"inventory": [record(PVC, "a", status="Failed")]}, False),
        ({"inventory": [record(PVC, "a", status="InProgress")]}, False),
    ],
)
def test_a_newer_generation_counts_only_if_all_is_as_the_last_ready_revision_has_left_it(status, expected) -> None:
    assert has_unapplied_change(with_status(**NEWER_SPEC | status)) == expected


@pytest.mark.parametrize(
    ("code", "text", "expected"),
    [
        (403, 'secrets "a" is forbidden: User "anna" cannot patch resource "secrets"', True),
        (403, 'user "anna" (groups=[]) is attempting to grant RBAC permissions not currently held', True),
        (403, 'persistentvolumeclaims "a" is forbidden: exceeded quota', False),
        (500, 'a webhook has failed: User "webhook" cannot get resource "secrets"', False),
    ],
)
def test_only_a_denial_by_rbac_counts_as_a_missing_permission_of_the_user(code, text, expected) -> None:
    assert lacks_permission(KubeFailure(text, code=code, server_message=text)) == expected
