"""The inputs of the engine's `decide`: which rules apply, which change must wait, and when drift is only reported."""

from __future__ import annotations

from typing import Any

import pytest

from hooks.aruba.engine.decide.step import ReferenceState, Situation, classify_situation, find_violations
from hooks.aruba.engine.observe.deletion.dependents import Dependents
from hooks.aruba.engine.observe.differences.diff import Diff, PendingChange
from hooks.aruba.engine.observe.observation import Observation, ResourceState
from hooks.aruba.engine.read.validation import Violation
from tests.unit.aruba.engine.builders import CATALOG, ObjectUnderTest, absent_object, object_under_test, time_ago

UPDATE = CATALOG["BlockStorage"].changes[0]  # the declaration of the request that changes a volume
EXISTING_STATES = {
    ResourceState.IN_PROGRESS,
    ResourceState.READY,
    ResourceState.FAILED,
    ResourceState.UNKNOWN,  # a state in the cloud that the operator does not know
    ResourceState.DELETING,
}
# Requests that are still to be sent. Each has the fields that differ, and a digest that identifies it.
RESIZE, RETAG = PendingChange(UPDATE, ("sizeGB",), "digest-a"), PendingChange(UPDATE, ("tags",), "digest-b")
WRONG_PARENT = Violation("ProjectMustMatchCloud", "text")  # the cloud shows the resource in another project


def volume(
    annotations: dict[str, str] | None = None,
    spec: dict[str, Any] | None = None,
    ready_reason: str = "Updating",
    **status: Any,
) -> ObjectUnderTest:
    """Returns an existing volume whose condition Ready has the reason `ready_reason` for the current generation."""
    ready_now = {"type": "Ready", "status": "False", "reason": ready_reason, "observedGeneration": 1}
    full_status = {
        "phase": "Active",
        "resourceID": "thing-id",
        "projectID": "prj-a-id",
        "conditions": [ready_now],
        **status,
    }
    return object_under_test("BlockStorage", spec=spec or {}, annotations=annotations or {}, status=full_status)


def violated_rules(
    item: ObjectUnderTest, comparison: Diff | None = None, cloud: ResourceState = ResourceState.READY
) -> list[str]:
    found = find_violations(item.context(), Observation(cloud), comparison or Diff())
    return [violation.rule for violation in found]


def situation(
    item: ObjectUnderTest,
    *changes: PendingChange,
    wrong_parents: tuple[Violation, ...] = (),
    violations: tuple[Violation, ...] = (),
) -> Situation:
    comparison = Diff(changes=changes, wrong_parents=wrong_parents)
    return classify_situation(item.context(), Observation(ResourceState.READY), comparison, violations, Dependents())


# Validation rules


@pytest.mark.parametrize("cloud", ResourceState)
def test_rules_for_a_creation_apply_only_before_a_creation(cloud: ResourceState) -> None:
    # The name is too short, and a bootable volume needs an image.
    new = object_under_test("BlockStorage", name="net", spec={"bootable": True})
    assert violated_rules(new, cloud=cloud) == (
        [] if cloud in (*EXISTING_STATES, ResourceState.ADOPTABLE) else ["NameFits", "ImageWhenBootable"]
    )


def test_for_an_existing_resource_only_fields_of_the_next_change_are_validated() -> None:
    item = volume(spec={"bootable": True, "tags": ["web"]})  # both are invalid: the tag is too short
    assert violated_rules(item) == []
    assert violated_rules(item, Diff(changes=(RESIZE,))) == []
    assert violated_rules(item, Diff(changes=(RETAG,))) == ["TagsFit"]
    assert violated_rules(item, Diff(changes=(RESIZE, RETAG))) == []  # a pass sends only the first change
    both = PendingChange(UPDATE, ("tags", "bootable"), "digest-c")
    assert violated_rules(item, Diff(changes=(both,))) == ["TagsFit", "ImageWhenBootable"]


def test_rules_about_references_always_apply() -> None:
    item = volume(spec={"projectReference": {"name": "", "namespace": "default"}})
    for cloud in (ResourceState.READY, ResourceState.GONE):
        assert violated_rules(item, cloud=cloud) == ["ProjectReferenceRequired"]


def test_a_field_is_not_validated_if_its_drift_is_only_reported() -> None:
    item = volume(spec={"tags": ["web"]})  # the tag is too short
    assert violated_rules(item, Diff(drift=(RETAG,))) == []
    assert violated_rules(item, Diff(changes=(RETAG,))) == ["TagsFit"]


@pytest.mark.parametrize(
    ("wrong_parents", "violations", "no_project", "expected"),
    [
        ((), (), False, ReferenceState.READY),
        ((), (), True, ReferenceState.WAITING),  # a referenced object is not Active yet
        ((WRONG_PARENT,), (), False, ReferenceState.INVALID),
        ((), (WRONG_PARENT,), False, ReferenceState.INVALID),
        ((WRONG_PARENT,), (WRONG_PARENT,), True, ReferenceState.INVALID),
    ],
)
def test_a_wrong_parent_is_a_violation(
    wrong_parents: Any, violations: Any, no_project: bool, expected: ReferenceState
) -> None:
    item = volume()
    item.others = [absent_object("Project", "shop-prod")] if no_project else []  # replaces its Project
    assert situation(item, wrong_parents=wrong_parents, violations=violations).references is expected


# Backoff after a change


@pytest.mark.parametrize(
    ("last_change", "overdue", "changes", "is_due"),  # `overdue` is negative while the backoff lasts, in seconds
    [
        ("digest-a", -30, (RESIZE,), False),
        ("digest-a", -30, (RESIZE, RETAG), False),
        ("digest-a", -30, (RETAG, RESIZE), True),
        ("digest-a", -30, (RETAG,), True),
        ("digest-a", 0, (RESIZE,), True),
        ("digest-a", 30, (RESIZE,), True),
        ("digest-a", None, (RESIZE,), True),
        (None, -30, (RESIZE,), True),
        ("digest-a", -30, (), False),
        ("digest-a", 30, (), True),
    ],
)
def test_a_backoff_applies_only_to_the_change_that_caused_it(
    last_change: Any, overdue: Any, changes: Any, is_due: bool
) -> None:
    until = None if overdue is None else time_ago(overdue)
    assert situation(volume(lastChange=last_change, nextAttemptTime=until), *changes).retry_due is is_due


# `lastChange` has the digest of a change, and then "taken" if the cloud accepted it, or "refused".
@pytest.mark.parametrize(("value", "due"), [("taken", False), ("refused", True)])
def test_a_new_generation_repeats_a_change_only_if_the_cloud_rejected_it(value: str, due: bool) -> None:
    """An accepted change is not sent again when another field is edited. A rejected change is, because the rejection
    concerned the old spec, and other changes wait behind it.
    """
    item = volume(lastChange=f"digest-a {value}", nextAttemptTime=time_ago(seconds=-30))
    assert item.status is not None
    item.status["conditions"][0]["observedGeneration"] = 0  # the spec was edited since
    assert item.context().retry_due
    assert situation(item, RESIZE).retry_due is due


IS_SENT_AGAIN = {
    "Updating": False,
    "WaitingCondition": False,  # the resource exists, but something is missing, such as a data volume
    "Timeout": False,
    "ValidationFailed": False,
    "DependencyInUse": False,  # another resource holds something that the request needs
    "AccountOrBilling": False,
    "ApiUnreachable": False,
    "Available": True,
    "ChangeRefused": True,  # the spec differs in a field that the cloud cannot change
    "Drifted": True,
    "WaitingForReferences": True,
    "TenantUnreadable": True,  # the API does not show the project
    "IntentionValidationFailed": True,
}
"""For each reason of the condition Ready: whether an accepted change is sent again during its backoff."""


@pytest.mark.parametrize("reason", IS_SENT_AGAIN)
def test_an_accepted_change_is_awaited_only_while_the_status_reports_it(reason: str) -> None:
    """With another reason in the status, the user cannot see that the operator waits, so it sends the change again."""
    item = volume(ready_reason=reason, lastChange="digest-a", nextAttemptTime=time_ago(seconds=-30))
    assert situation(item, RESIZE).retry_due is IS_SENT_AGAIN[reason]


@pytest.mark.parametrize(("handled", "expected"), [("", True), ("one", True), ("two", False)])  # "two" is requested
def test_a_new_reconcile_request_ends_every_backoff(handled: str, expected: bool) -> None:
    status = {"lastChange": "digest-a", "nextAttemptTime": time_ago(seconds=-30), "lastHandledReconcileAt": handled}
    assert situation(volume({"reconcile_at": "two"}, **status), RESIZE).retry_due is expected


# Lost resources


@pytest.mark.parametrize(
    ("kind", "value", "expected"),
    [
        ("VPC", None, True),
        ("VPC", "recreate", True),
        ("VPC", "report", False),
        ("VPC", "odd", False),  # an invalid value counts as "report"
        ("BlockStorage", None, False),  # a volume holds data
        ("BlockStorage", "recreate", True),
        ("BlockStorage", "Recreate", False),
    ],
)
def test_kind_and_policy_decide_whether_a_lost_resource_is_created_again(kind: str, value: Any, expected: bool) -> None:
    item = object_under_test(kind, annotations={} if value is None else {"on_external_delete": value})
    found = classify_situation(item.context(), Observation(ResourceState.GONE), Diff(), (), Dependents())
    assert found.recreates_lost is expected
