"""The next step of a deletion, and the policies that forbid a step."""

import pytest

from hooks.aruba.engine.decide.step import (
    ReferenceState,
    Replacement,
    Situation,
    Step,
    classify_situation,
    decide,
    restrict_step,
)
from hooks.aruba.engine.observe.deletion.dependents import Dependents, DependentState
from hooks.aruba.engine.observe.differences.diff import Diff
from hooks.aruba.engine.observe.observation import Observation, ResourceState
from hooks.aruba.engine.read.context import Goal
from hooks.aruba.engine.read.moves import Move
from hooks.aruba.engine.read.status import History
from hooks.aruba.model.annotations import CreateMark
from tests.unit.aruba.engine.builders import time_ago
from tests.unit.aruba.engine.deletions import (
    DELETE_ACCEPTED,
    OBSERVED,
    ORPHANED,
    SUSPENDED,
    DeletionPass,
    decision,
    deleted,
    obj,
    path,
)

DELETABLE = Situation(
    goal=Goal.DELETE,
    claimed=True,
    references=ReferenceState.READY,
    resource=ResourceState.READY,
    mark=CreateMark.EXPIRED,
    has_changes=False,
    dependents=DependentState.NONE,
    history=History.CONFIRMED,
    retry_due=True,
    overdue=False,
    recreates_lost=False,
)


def step(**changes):
    return decide(DELETABLE._replace(**changes))


@pytest.mark.parametrize("overdue", [False, True])
def test_only_an_own_resource_that_was_seen_is_deleted(overdue):
    expected = dict.fromkeys(ResourceState, Step.WAIT) | {
        ResourceState.READY: Step.DELETE,
        ResourceState.FAILED: Step.DELETE,
        ResourceState.UNKNOWN: Step.DELETE,
        ResourceState.IN_PROGRESS: Step.DELETE if overdue else Step.WAIT,
        ResourceState.GONE: Step.DONE,
        ResourceState.NOT_OURS: Step.RELEASE,
        ResourceState.ADOPTABLE: Step.ADOPT,
    }
    assert {state: step(resource=state, overdue=overdue) for state in ResourceState} == expected


@pytest.mark.parametrize(
    ("dependents", "expected"),
    [
        (DependentState.UNKNOWN, Step.WAIT),
        (DependentState.PROTECTED, Step.WAIT),
        (DependentState.ORPHANED, Step.ORPHAN),
        (DependentState.CHILDREN, Step.DELETE_CHILDREN),
    ],
)
def test_dependents_and_objections_come_before_every_other_step(dependents, expected):
    assert step(dependents=dependents, resource=ResourceState.GONE) is expected
    assert step(dependents=dependents, replacement=Replacement.LEFT_OVER) is expected
    assert step(dependents=dependents, goal=Goal.ORPHAN) is expected
    assert step(dependents=dependents, goal=Goal.RELEASE) is Step.RELEASE
    assert step(dependents=dependents, history=History.DELETED) is Step.RELEASE


def test_the_children_of_an_ambiguous_resource_are_kept():
    assert step(dependents=DependentState.CHILDREN, resource=ResourceState.AMBIGUOUS) is Step.WAIT


def test_a_replaced_resource_is_deleted_first_and_both_respect_the_backoff():
    assert step(replacement=Replacement.LEFT_OVER) is Step.DELETE_REPLACED
    assert step(replacement=Replacement.LEFT_OVER, retry_due=False) is Step.WAIT
    assert step(retry_due=False) is Step.WAIT


@pytest.mark.parametrize(
    ("history", "mark", "overdue", "expected"),
    [
        (History.CREATED, CreateMark.EXPIRED, False, Step.WAIT),
        (History.CREATED, CreateMark.EXPIRED, True, Step.DONE),
        (History.CONFIRMED, CreateMark.RECENT, True, Step.WAIT),
        (History.INTENT_RECORDED, CreateMark.RECENT, True, Step.WAIT),
        (History.INTENT_RECORDED, CreateMark.MISSING, True, Step.RESTORE_MARK),
        (History.INTENT_RECORDED, CreateMark.EXPIRED, False, Step.DONE),
        (History.NEW, CreateMark.MISSING, False, Step.DONE),
    ],
)
def test_a_deletion_does_not_end_while_a_requested_resource_may_still_appear(history, mark, overdue, expected):
    assert step(resource=ResourceState.GONE, history=history, mark=mark, overdue=overdue) is expected


async def test_an_observing_object_takes_no_step_that_changes_the_cloud():
    ctx = await DeletionPass(deleted("VPC", OBSERVED)).context()
    permitted = {restrict_step(wanted, ctx).name for wanted in Step}
    assert permitted == {"WAIT", "CLAIM", "END_RESIZE", "DONE", "HAND_OVER", "RELEASE", "BLOCKED", "DRY_RUN", "SUSPEND"}


@pytest.mark.parametrize(
    ("subject", "changes", "expected"),
    [
        (deleted("VPC"), {}, Step.DELETE_CHILDREN),
        (deleted("VPC", SUSPENDED), {}, Step.SUSPEND),
        (deleted("VPC", SUSPENDED, origin="Adopted"), {}, Step.SUSPEND),
        (obj("VPC", SUSPENDED | ORPHANED), {}, Step.SUSPEND),
        (deleted("VPC", installation="elsewhere"), {}, Step.DRY_RUN),
        (deleted("VPC", SUSPENDED | ORPHANED, installation="elsewhere"), {}, Step.DELETE_CHILDREN),
        (deleted("VPC", ORPHANED), {"move": Move(handed_over=True)}, Step.HAND_OVER),
    ],
)
async def test_only_a_deletion_with_the_policy_orphan_overrides_suspend_and_another_installation(
    subject, changes, expected
):
    ctx = await DeletionPass(subject, **changes).context()
    assert restrict_step(Step.DELETE_CHILDREN, ctx) is expected


async def test_a_deletion_does_not_end_while_a_replaced_resource_remains():
    rule = deleted("SecurityRule", replaces=[f"{path('SecurityRule')}/old-id"])
    assert await decision(rule, state=ResourceState.GONE) is Step.DELETE_REPLACED


async def test_an_object_that_is_not_being_deleted_has_no_deletion_facts():
    assessment = await DeletionPass(obj("VPC")).assess()
    assert assessment.deletion_facts is None


@pytest.mark.parametrize(
    ("resource", "expected"), [(ResourceState.NOT_FOUND, Step.RESTORE_MARK), (ResourceState.DELETING, Step.WAIT)]
)
def test_a_deletion_restores_a_lost_create_mark_only_to_prove_an_absence(resource, expected):
    assert step(resource=resource, history=History.INTENT_RECORDED, mark=CreateMark.MISSING) is expected


@pytest.mark.parametrize("history", [History.ADOPTED, History.CONFIRMED])
def test_the_deletion_of_a_resource_that_was_seen_ends_without_a_create_mark(history):
    assert step(resource=ResourceState.GONE, history=history, mark=CreateMark.MISSING) is Step.DONE


def test_a_wanted_object_deletes_a_replaced_resource_only_when_its_successor_is_ready():
    replaced = {"goal": Goal.KEEP, "replacement": Replacement.LEFT_OVER}
    deleting = [state for state in ResourceState if step(resource=state, **replaced) is Step.DELETE_REPLACED]
    assert deleting == [ResourceState.READY]
    assert step(retry_due=False, **replaced) is Step.WAIT
    assert step(references=ReferenceState.INVALID, **replaced) is Step.BLOCKED
    assert step(goal=Goal.KEEP) is Step.DONE


async def test_a_suspension_does_not_stop_a_release():
    ctx = await DeletionPass(obj("VPC", SUSPENDED), goal=Goal.RELEASE).context()
    assert restrict_step(Step.RELEASE, ctx) is Step.RELEASE


@pytest.mark.parametrize(
    ("subject", "expected"),
    [
        (deleted("VPC"), Step.DELETE),
        (deleted("VPC", conditions=DELETE_ACCEPTED), Step.WAIT),
        (deleted("VPC", conditions=DELETE_ACCEPTED, nextAttemptTime=time_ago(-60)), Step.WAIT),
        (deleted("VPC", conditions=DELETE_ACCEPTED, nextAttemptTime=time_ago(1)), Step.DELETE),
        (deleted("VPC", {"reconcile-at": "now"}, conditions=DELETE_ACCEPTED), Step.DELETE),
    ],
)
async def test_an_accepted_delete_that_has_failed_is_repeated_after_a_backoff_or_on_request(subject, expected):
    assert await decision(subject, state=ResourceState.FAILED) is expected


def test_only_a_ready_or_failed_resource_is_replaced():
    edited = {"goal": Goal.KEEP, "replacement": Replacement.DUE}
    replaced = {state for state in ResourceState if step(resource=state, **edited) is Step.RECORD_INTENT}
    assert replaced == {ResourceState.READY, ResourceState.FAILED}


@pytest.mark.parametrize(
    ("build", "fields", "expected"),
    [(obj, ("port",), Replacement.DUE), (obj, (), Replacement.LEFT_OVER), (deleted, ("port",), Replacement.LEFT_OVER)],
)
async def test_only_an_edit_of_a_wanted_object_postpones_the_deletion_of_a_replaced_resource(build, fields, expected):
    ctx = await DeletionPass(build("SecurityRule", replaces=[f"{path('SecurityRule')}/old-id"])).context()
    situation = classify_situation(ctx, Observation(ResourceState.READY), Diff(replaced=fields), (), Dependents())
    assert situation.replacement is expected


async def test_an_accepted_delete_without_an_effect_is_repeated():
    assert await decision(deleted("VPC", conditions=DELETE_ACCEPTED)) is Step.DELETE


async def test_a_failed_deletion_does_not_delay_that_of_a_replaced_resource():
    rule = deleted("SecurityRule", conditions=DELETE_ACCEPTED, replaces=[f"{path('SecurityRule')}/old-id"])
    assert await decision(rule, state=ResourceState.FAILED) is Step.DELETE_REPLACED
