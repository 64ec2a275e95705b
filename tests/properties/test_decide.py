"""`decide` for all combinations of its inputs, about 550,000: it always returns a step, and never a dangerous one.

A `Situation` has what a pass knows: the `goal` (keep, delete, orphan or release), whether the object has its ownership
metadata (`claimed`), the annotation create-pending (`mark`), and what the status says of the resource (`history`).
A release removes the finalizer. The goal ORPHAN keeps the resource and releases the object after its children, and the
goal RELEASE does so at once. A phase is `overdue` after its timeout, and `retry_due` means that the backoff is over.
"""

from __future__ import annotations

from collections import defaultdict
from itertools import product, starmap

import pytest

from hooks.aruba.engine.decide.step import ReferenceState, Replacement, Situation, Step, decide
from hooks.aruba.engine.observe.deletion.dependents import DependentState
from hooks.aruba.engine.observe.observation import ResourceState
from hooks.aruba.engine.read.context import Goal
from hooks.aruba.engine.read.status import History
from hooks.aruba.model.annotations import CreateMark

pytestmark = pytest.mark.core

SituationsByStep = dict[Step, list[Situation]]
BOOLEANS = (False, True)


@pytest.fixture(scope="module")
def by_step() -> SituationsByStep:
    found: SituationsByStep = defaultdict(list)
    # In the order of the fields of `Situation`.
    inputs = (Goal, BOOLEANS, ReferenceState, ResourceState, CreateMark, BOOLEANS, DependentState, History)
    for situation in starmap(Situation, product(*inputs, BOOLEANS, BOOLEANS, BOOLEANS)):
        found[decide(situation)].append(situation)
    return found


def test_every_situation_has_a_step_and_every_step_a_situation(by_step: SituationsByStep) -> None:
    situation_count = 4 * 2 * 3 * 12 * 5 * 2 * 6 * 7 * 2 * 2 * 2  # the number of values of each input
    assert sum(map(len, by_step.values())) == situation_count
    replacement_steps = {Step.DELETE_REPLACED, Step.RESIZE, Step.AWAIT_TURN, Step.END_RESIZE}
    # These are not chosen by `decide`.
    chosen_elsewhere = {Step.DRY_RUN, Step.SUSPEND, Step.HAND_OVER, Step.HAND_BACK, Step.DELETE_LEFTOVERS}
    assert set(by_step) == set(Step) - chosen_elsewhere - replacement_steps


def test_a_replaced_resource_is_deleted_after_its_successor_is_ready_and_before_the_object(
    by_step: SituationsByStep,
) -> None:
    # Every seventh case, to save time. LEFT_OVER means that a replaced resource must still be deleted.
    for case in (case._replace(replacement=Replacement.LEFT_OVER) for cases in by_step.values() for case in cases[::7]):
        step = decide(case)
        assert step is not Step.DONE  # DONE: the cloud matches the spec, or the resource is gone
        assert step is not Step.RELEASE or case.goal is not Goal.DELETE or case.history is History.DELETED
        assert step is not Step.DELETE_REPLACED or case.goal is Goal.DELETE or case.resource is ResourceState.READY


def test_create_needs_a_wanted_object_ready_references_and_proven_absence(by_step: SituationsByStep) -> None:
    for case in by_step[Step.CREATE]:
        assert case.goal is Goal.KEEP
        assert case.claimed
        assert case.references is ReferenceState.READY
        assert case.resource is ResourceState.GONE  # its absence is proven, whereas NOT_FOUND is only a missed lookup
        # No create is in flight: none was sent, the cloud refused it, or it is so old that a lookup shows its result.
        assert case.mark in (CreateMark.INTENT, CreateMark.REFUSED, CreateMark.EXPIRED)
        assert case.history is History.INTENT_RECORDED
        assert case.retry_due


def test_delete_needs_an_unwanted_existing_resource_without_dependents(by_step: SituationsByStep) -> None:
    for case in by_step[Step.DELETE]:
        assert case.goal is Goal.DELETE
        assert case.dependents is DependentState.NONE  # no object is its child or refers to it
        is_stuck = case.resource is ResourceState.IN_PROGRESS and case.overdue
        assert is_stuck or case.resource in (ResourceState.READY, ResourceState.FAILED, ResourceState.UNKNOWN)
        assert case.retry_due
        assert case.history is not History.DELETED  # the status does not say Deleted yet


def test_an_object_is_released_only_if_its_resource_is_deleted_foreign_or_to_be_kept(by_step: SituationsByStep) -> None:
    for case in by_step[Step.RELEASE]:
        has_no_children = case.dependents in (DependentState.NONE, DependentState.IN_USE)  # IN_USE: others refer to it
        foreign = case.resource is ResourceState.NOT_OURS and has_no_children
        orphaned = case.goal is Goal.ORPHAN and case.dependents not in (DependentState.CHILDREN, DependentState.UNKNOWN)
        gone = case.goal is Goal.DELETE and (case.history is History.DELETED or foreign)
        assert case.goal is Goal.RELEASE or orphaned or gone


def test_adoption_needs_an_adoptable_resource_and_ready_references(by_step: SituationsByStep) -> None:
    for case in by_step[Step.ADOPT]:
        assert case.resource is ResourceState.ADOPTABLE
        assert case.goal in (Goal.KEEP, Goal.DELETE)
        assert case.goal is Goal.DELETE or (case.claimed and case.references is ReferenceState.READY)


def test_nothing_is_deleted_if_it_must_be_kept_or_is_protected(by_step: SituationsByStep) -> None:
    for step in (Step.DELETE, Step.DELETE_CHILDREN):
        # A guard blocks the deletion, an owner is orphaned with all its contents, or the dependents cannot be listed.
        blocking = (DependentState.PROTECTED, DependentState.ORPHANED, DependentState.UNKNOWN)
        assert not [case for case in by_step[step] if case.dependents in blocking]
    assert not [case for case in by_step[Step.DELETE] if case.goal is not Goal.DELETE]


def test_a_lost_create_mark_never_leads_to_a_new_creation(by_step: SituationsByStep) -> None:
    assert not [case for case in by_step[Step.CREATE] if case.mark is CreateMark.MISSING]
    # No intent was recorded yet, or the status has an ID or says Deleted. So no create has an unknown result.
    known = (History.NEW, History.CREATED, History.ADOPTED, History.CONFIRMED, History.DELETED)
    assert {case.history for case in by_step[Step.RECORD_INTENT] if case.mark is CreateMark.MISSING} <= set(known)


def test_a_resource_that_the_cloud_never_showed_is_awaited(by_step: SituationsByStep) -> None:
    """Neither a new creation nor the end of a deletion comes before the timeout of the phase."""
    for step in (Step.CREATE, Step.RECORD_INTENT, Step.DONE):
        created = (case for case in by_step[step] if case.history is History.CREATED)  # only the POST gave its ID
        assert all(case.overdue for case in created if case.resource is ResourceState.GONE)


def test_resources_of_other_owners_and_ambiguous_ones_are_not_changed(by_step: SituationsByStep) -> None:
    """AMBIGUOUS: a resource may be the object's, but nothing proves it, or several resources qualify."""
    for step in (Step.CREATE, Step.UPDATE, Step.RECORD_INTENT, Step.ADOPT, Step.DELETE):
        assert not {case.resource for case in by_step[step]} & {ResourceState.NOT_OURS, ResourceState.AMBIGUOUS}


def test_an_invalid_spec_leads_to_no_create_or_update(by_step: SituationsByStep) -> None:
    for step in (Step.CREATE, Step.UPDATE):
        assert not [case for case in by_step[step] if case.references is ReferenceState.INVALID]


def test_an_update_needs_a_resource_in_a_stable_state(by_step: SituationsByStep) -> None:
    for case in by_step[Step.UPDATE]:
        assert case.resource is ResourceState.READY
        assert case.has_changes
        assert case.goal is Goal.KEEP


def test_a_create_needs_a_recorded_intent_and_a_recreation_also_the_policy(by_step: SituationsByStep) -> None:
    assert {case.history for case in by_step[Step.CREATE]} == {History.INTENT_RECORDED}
    for case in by_step[Step.RECORD_INTENT]:
        assert case.goal is Goal.KEEP
        if case.history in (History.CREATED, History.CONFIRMED):  # its ID came from the POST, or a lookup showed it
            assert case.resource is ResourceState.GONE
            assert case.recreates_lost  # the policy on-external-delete
