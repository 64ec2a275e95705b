"""The exhaustive search of the inventory protocol: with the engine's `plan_waves`, and with each rule removed.

The *inventory* in a Component's status must have a *record* for each of its objects. An object is *settled* when it has
existed for `SETTLE_TIME`, after which no create of a killed pass can still arrive. The Component settles if nothing is
left to do. The *rules* are the protocol's protections outside of `plan_waves`. `MAX_WRITE_DELAY` is the number of
seconds in which a write of a killed pass can still take effect. A Component in deletion has the generation `DELETED`.
"""

from __future__ import annotations

from collections.abc import Iterator
from datetime import timedelta

import pytest

from hooks.component.controllers import recovery
from hooks.component.engine.decide.applying import waves as engine
from hooks.component.engine.decide.pruning import late_creates, planner
from tests.properties.exploration import format_path, only_exhaustive
from tests.properties.inventory_protocol import (
    DELETED,
    MAX_WRITE_DELAY,
    Existing,
    Rules,
    decide,
    find_settled,
    recover,
    search,
)

CACHED = (decide, find_settled, recover)


@pytest.fixture(autouse=True)
def _clear_cached_decisions() -> Iterator[None]:
    """Some tests patch the engine, so the search must not reuse its cached results."""
    for cached in CACHED:
        cached.cache_clear()
    yield
    for cached in CACHED:
        cached.cache_clear()


def test_a_search_of_the_first_100000_states_finds_no_violation() -> None:
    found = search(Rules(), limit=100_000)  # `found.earlier` maps each state to the state before it
    assert found.violation is None, format_path(found.earlier, found.violation)


@pytest.mark.parametrize("others_change_objects", [False, only_exhaustive(True)])
def test_the_full_search_finds_no_violation_and_every_state_can_settle(others_change_objects: bool) -> None:
    found = search(Rules(), others_change_objects)
    assert found.violation is None, format_path(found.earlier, found.violation)
    assert len(found.earlier) > 50_000  # it has an entry for each state, so the search did not end early
    passes = (state.running for state in found.earlier if state.running)  # the pass that runs in each state
    assert any(running.settled for running in passes if running.component.generation == DELETED)
    assert any(state.signed and state.late_write for state in found.earlier)  # a signing pass has lost its caller
    assert (unsettled := found.find_unsettled()) is None, format_path(found.earlier, unsettled)


@pytest.mark.core
@pytest.mark.parametrize("rule", Rules._fields)
def test_the_search_finds_a_violation_if_a_safeguard_outside_of_plan_waves_is_disabled(rule: str) -> None:
    violation = search(Rules()._replace(**{rule: False})).violation
    assert violation is not None
    expected = "belongs to somebody else" if rule == "writes_are_conditional" else "outside the stored inventory"
    assert expected in violation.find_violation()


def test_an_object_is_not_settled_after_another_with_its_name_has_replaced_it() -> None:
    """The search needs very many states to find this case."""
    assert find_settled(Existing(names=("a",)), owned=("a",))  # `Existing` models status.existingObjects
    assert not find_settled(Existing(names=("a",), replaced=True), owned=("a",))


def plan_without_storing(plan_waves):
    def plan(inventory, view):
        planned = plan_waves(inventory, view)
        return plan_waves(planned.inventory, view) if planned.must_store else planned  # skips the status write

    return plan


FAULTS = {
    "an object is created before its record is stored": (engine, "plan_waves", plan_without_storing(engine.plan_waves)),
    "a signed record is not recovered": (recovery, "read_items", lambda secret: []),
    "a record is removed at once": (planner, "SETTLE_TIME", timedelta()),
    "a record does not outlive the last write": (planner, "SETTLE_TIME", timedelta(seconds=MAX_WRITE_DELAY)),
    "an object is settled before the last write": (late_creates, "SETTLE_TIME", timedelta(seconds=MAX_WRITE_DELAY)),
    # This digest sees only the first letter of each UID, the object's name.
    "an object with another UID is settled": (late_creates, "digest", lambda uids: str([uid[0] for uid in uids])),
}


@pytest.mark.parametrize(
    "name", [only_exhaustive(name) if "UID" in name else pytest.param(name, marks=pytest.mark.core) for name in FAULTS]
)
def test_with_a_fault_in_the_engine_the_search_finds_a_violation(name: str, monkeypatch: pytest.MonkeyPatch) -> None:
    assert timedelta(seconds=MAX_WRITE_DELAY + 1) == planner.SETTLE_TIME  # so the faults shorten it by one second
    monkeypatch.setattr(*FAULTS[name])
    assert search(Rules()).violation is not None
