"""`decide` for all combinations of its inputs, about 550,000: it always returns a step, and never a dangerous one."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator
from itertools import product

import pytest

from hooks.aruba.engine.decide.step import ReferenceState, Replacement, Situation, Step, decide
from hooks.aruba.engine.observe.dependents import DependentState
from hooks.aruba.engine.observe.diff import DiffKind
from hooks.aruba.engine.observe.observation import ResourceState
from hooks.aruba.engine.read.context import Goal
from hooks.aruba.engine.read.status import History
from hooks.aruba.model.annotations import CreateMark

Table = dict[Step, list[Situation]]
BOTH = (False, True)


def situations() -> Iterator[Situation]:
    for values in product(
        Goal, BOTH, ReferenceState, ResourceState, CreateMark, DiffKind, DependentState, History, BOTH, BOTH, BOTH
    ):
        yield Situation(*values)


@pytest.fixture(scope="module")
def table() -> Table:
    found: Table = defaultdict(list)
    for situation in situations():
        found[decide(situation)].append(situation)
    return found


def test_every_situation_has_a_step_and_every_step_a_situation(table: Table) -> None:
    everything = 4 * 2 * 3 * 12 * 5 * 4 * 6 * 7 * 2 * 2 * 2
    assert sum(map(len, table.values())) == everything
    of_replacements = {Step.DELETE_REPLACED, Step.RESIZE, Step.END_RESIZE}
    assert (
        set(table) == set(Step) - {Step.DRY_RUN, Step.SUSPEND, Step.HAND_OVER, Step.DELETE_LEFTOVERS} - of_replacements
    )


def test_a_replaced_resource_goes_after_its_successor_is_ready_and_before_the_object(table: Table) -> None:
    for s in (s._replace(replacement=Replacement.LEFT_OVER) for some in table.values() for s in some[::7]):
        step = decide(s)
        assert step is not Step.DONE
        assert step is not Step.RELEASE or s.goal is not Goal.DELETE or s.history is History.DELETED
        assert step is not Step.DELETE_REPLACED or s.goal is Goal.DELETE or s.resource is ResourceState.READY


def test_create_needs_a_wanted_object_ready_references_and_proven_absence(table: Table) -> None:
    for s in table[Step.CREATE]:
        assert s.goal is Goal.KEEP
        assert s.claimed
        assert s.references is ReferenceState.READY
        assert s.resource is ResourceState.GONE
        assert s.mark in (CreateMark.INTENT, CreateMark.REFUSED, CreateMark.EXPIRED)
        assert s.history is History.INTENT_RECORDED
        assert s.retry_due


def test_delete_needs_an_unwanted_existing_resource_without_dependents(table: Table) -> None:
    for s in table[Step.DELETE]:
        assert s.goal is Goal.DELETE
        assert s.dependents is DependentState.NONE
        assert s.resource in (
            ResourceState.READY,
            ResourceState.FAILED,
            ResourceState.UNKNOWN,
            ResourceState.IN_PROGRESS,
        )
        assert s.resource is not ResourceState.IN_PROGRESS or s.overdue
        assert s.retry_due
        assert s.history is not History.DELETED


def test_an_object_is_released_only_if_nothing_of_it_is_left(table: Table) -> None:
    for s in table[Step.RELEASE]:
        foreign = s.resource is ResourceState.NOT_OURS and s.dependents in (DependentState.NONE, DependentState.IN_USE)
        left = s.goal is Goal.ORPHAN and s.dependents not in (DependentState.CHILDREN, DependentState.UNKNOWN)
        gone = s.goal is Goal.DELETE and (s.history is History.DELETED or foreign)
        assert s.goal is Goal.RELEASE or left or gone


def test_adoption_needs_an_adoptable_resource_and_ready_references(table: Table) -> None:
    for s in table[Step.ADOPT]:
        assert s.resource is ResourceState.ADOPTABLE
        assert s.goal in (Goal.KEEP, Goal.DELETE)
        assert s.goal is Goal.DELETE or (s.claimed and s.references is ReferenceState.READY)


def test_nothing_is_deleted_if_it_must_stay_or_is_protected(table: Table) -> None:
    for step in (Step.DELETE, Step.DELETE_CHILDREN):
        held = (DependentState.PROTECTED, DependentState.ORPHANED, DependentState.UNKNOWN)
        assert not [s for s in table[step] if s.dependents in held]
    assert not [s for s in table[Step.DELETE] if s.goal is not Goal.DELETE]


def test_a_lost_create_mark_never_leads_to_a_new_creation(table: Table) -> None:
    assert not [s for s in table[Step.CREATE] if s.mark is CreateMark.MISSING]
    known = (History.NEW, History.CREATED, History.ADOPTED, History.CONFIRMED, History.DELETED)
    assert {s.history for s in table[Step.RECORD_INTENT] if s.mark is CreateMark.MISSING} <= set(known)


def test_a_resource_that_the_cloud_never_showed_is_awaited(table: Table) -> None:
    """Neither a new creation nor the end of a deletion comes before the timeout of the phase."""
    for step in (Step.CREATE, Step.RECORD_INTENT, Step.DONE):
        hasty = [s for s in table[step] if s.history is History.CREATED and s.resource is ResourceState.GONE]
        assert all(s.overdue for s in hasty)


def test_resources_of_other_owners_and_ambiguous_ones_are_not_changed(table: Table) -> None:
    for step in (Step.CREATE, Step.UPDATE, Step.RECORD_INTENT):
        assert not [s for s in table[step] if s.resource in (ResourceState.NOT_OURS, ResourceState.AMBIGUOUS)]
    assert not [s for s in table[Step.DELETE] if s.resource is ResourceState.NOT_OURS]


def test_an_invalid_spec_leads_to_no_create_or_update(table: Table) -> None:
    for step in (Step.CREATE, Step.UPDATE):
        assert not [s for s in table[step] if s.references is ReferenceState.INVALID]


def test_an_update_needs_a_resource_in_a_stable_state(table: Table) -> None:
    for s in table[Step.UPDATE]:
        assert s.resource is ResourceState.READY
        assert s.diff in (DiffKind.PENDING, DiffKind.BOTH)
        assert s.goal is Goal.KEEP


def test_the_intent_is_recorded_first_and_for_a_lost_resource_only_by_policy(table: Table) -> None:
    for s in table[Step.RECORD_INTENT]:
        assert s.goal is Goal.KEEP
        if s.history is History.CONFIRMED:
            assert s.resource is ResourceState.GONE
            assert s.recreates_lost
