"""The next step of a deletion, and the policies that forbid a step."""

import pytest

from hooks.aruba.engine.decide.step import ReferenceState, Replacement, Situation, Step, decide, restrict_step
from hooks.aruba.engine.observe.dependents import DependentState
from hooks.aruba.engine.observe.diff import DiffKind
from hooks.aruba.engine.observe.observation import ResourceState
from hooks.aruba.engine.read.context import Goal
from hooks.aruba.engine.read.moves import Move
from hooks.aruba.engine.read.status import History
from hooks.aruba.model.annotations import CreateMark
from tests.unit.aruba.engine.deletions import OBSERVED, ORPHANED, SUSPENDED, DeletionPass, decision, deleted, obj, path

DELETABLE = Situation(
    goal=Goal.DELETE,
    claimed=True,
    references=ReferenceState.READY,
    resource=ResourceState.READY,
    mark=CreateMark.EXPIRED,
    diff=DiffKind.NONE,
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
