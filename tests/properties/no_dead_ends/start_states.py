"""The start states of the search: a lifecycle without faults, refused changes, adoptions and slow deletions."""

from __future__ import annotations

from collections.abc import Iterator
from functools import partial

from tests.properties.no_dead_ends import cloud_events, name_conflicts, recovery, user_events
from tests.properties.no_dead_ends.events import CHILD_ANNOTATIONS, PAUSES
from tests.properties.no_dead_ends.ports import NO_FAULTS, run_pass
from tests.properties.no_dead_ends.state import SPECS, State, new_state, stable_state

StartState = tuple[str, State]
"""A label for traces, and the state."""
BLOCKING_ANNOTATIONS = (("suspend", "true"), ("mode", "observe"), ("deletion-protection", "true"))
POLICIES = (("drift-policy", "report"), ("on-external-delete", "recreate"), ("on-external-delete", "report"))


def start_states(kind: str) -> Iterator[StartState]:
    yield "new", new_state(kind)
    active = new_state(kind)
    yield from _states_before_passes(active, "created", max_passes=12)
    yield from _slow_creation(kind)
    dropped = active.copy()
    if user_events.protect_referenced("eip-a", dropped) and user_events.toggle_reference("elasticIPReference", dropped):
        yield "a protected address dropped", dropped
    for policy, value in POLICIES:
        annotated = active.copy()
        user_events.toggle_annotation(policy, value, annotated)
        yield f"active, {policy}: {value}", annotated
    copied = active.copy()
    if cloud_events.duplicate_resource(copied) and cloud_events.remove_resource(copied):
        copied.now += PAUSES["the timeout"]
        yield "only a copy of the resource is left", copied
    yield from _slow_deletion(active.copy())
    yield from _adoptions(kind)
    yield from _blocked_by_annotations(active)
    field, value = ("elasticIPReference", None) if kind == "CloudServer" else ("tags", ["green"])
    user_events.toggle_field(field, SPECS[kind][field], value, active)
    yield from _refused_change(active.copy())
    yield from _states_before_passes(active, "changed", max_passes=8)
    user_events.delete_object(active)
    yield from _failed_deletion(active.copy())
    yield from _states_before_passes(active, "gone", max_passes=8)


def _states_before_passes(state: State, label: str, max_passes: int) -> Iterator[StartState]:
    """Yields the state before each scheduled pass, until the object is Active or gone."""
    for number in range(max_passes):
        yield f"{label} {number}", state.copy()
        run_pass(state)
        if state.subject is None or (not state.deleting and recovery.is_active(state)):
            return
        state.skip_to_next_pass()
        cloud_events.finish_operations(state)


def _slow_creation(kind: str) -> Iterator[StartState]:
    state = new_state(kind)
    for _ in range(8):  # passes in which the cloud finishes nothing
        run_pass(state)
        state.skip_to_next_pass()
    yield "being created", state


def _refused_change(state: State) -> Iterator[StartState]:
    """The cloud rejects a change as invalid, and then the resource changes before the next attempt."""
    for _ in range(4):  # enough passes for the refusal
        run_pass(state, NO_FAULTS._replace(put="invalid"))
        if state.is_stalled():
            break
        state.skip_to_next_pass()
    yield "a change refused", state.copy()
    edited_again = state.copy()
    if not user_events.toggle_reference("dataVolumeReferences", edited_again):
        user_events.toggle_field("tags", ["blue"], ["white"], edited_again)
    yield "a change refused, another one wanted", edited_again
    if cloud_events.set_cloud_state("Failed", state):
        run_pass(state)
        yield "a change refused, then Failed", state.copy()
        run_pass(state, NO_FAULTS._replace(read="unavailable"))
        cloud_events.set_cloud_state(stable_state(state.kind), state)
        yield "a change refused, then Failed, then repaired during an outage", state


def _failed_deletion(state: State) -> Iterator[StartState]:
    """The cloud accepts the DELETE and then reports that the resource has failed."""
    while (row := state.current_resource()) is not None and row["state"] != "Deleting":
        run_pass(state)
        state.skip_to_next_pass()
    if cloud_events.set_cloud_state("Failed", state):
        run_pass(state)
        yield "the deletion failed", state.copy()
        state.now += PAUSES["the timeout"]
        run_pass(state)
        yield "the deletion failed and was sent again", state


def _slow_deletion(state: State) -> Iterator[StartState]:
    """A deletion takes longer than the timeout, because of a resource inside, or a dependent."""
    for add_obstacle in (cloud_events.add_unmanaged_content, user_events.add_dependent):
        late = state.copy()
        if add_obstacle(late) and user_events.delete_object(late):
            for moment in ("at once", "a minute later", "after the timeout"):
                run_pass(late)
                yield f"deleted with {add_obstacle.__name__}, {moment}", late.copy()
                late.now += PAUSES["a minute"] if moment == "at once" else PAUSES["the timeout"]


def _adoptions(kind: str) -> Iterator[StartState]:
    """Yields adopted objects, by ID and by name, until they are deleted."""
    adopt_by_name = partial(user_events.toggle_annotation, "adoption-policy", "if-unowned")
    for label, adopt in (("by ID", name_conflicts.adopt_foreign_by_id), ("by name", adopt_by_name)):
        state = new_state(kind)
        name_conflicts.add_foreign(state)
        adopt(state)
        yield from _states_before_passes(state, f"adopted {label}", max_passes=8)
        contested = state.copy()
        user_events.delete_object(state)
        yield from _states_before_passes(state, f"adopted {label}, deleted", max_passes=4)
        contested.subject = new_state(kind).subject
        name_conflicts.add_competing_object(contested)
        adopt(contested)
        yield f"wanted {label}, and another object has it", contested


def _blocked_by_annotations(active: State) -> Iterator[StartState]:
    """Yields states in which an annotation on the object or its child blocks the creation or the deletion."""
    for name, value in BLOCKING_ANNOTATIONS:
        for label, state in (("new", new_state(active.kind)), ("active", active.copy())):
            user_events.toggle_annotation(name, value, state)
            run_pass(state)
            yield f"{label}, {name}: {value}", state.copy()
            user_events.delete_object(state)
            run_pass(state)
            yield f"{label}, {name}: {value}, deleted", state
    annotate_child = [partial(user_events.toggle_child_annotation, *annotation) for annotation in CHILD_ANNOTATIONS]
    for keep_child in (*annotate_child, user_events.mark_child_adopted):
        state = active.copy()
        if user_events.add_dependent(state) and keep_child(state) and user_events.delete_object(state):
            run_pass(state)
            yield "deleted, and its child must be kept", state
