"""The exhaustive search of the inventory protocol: with the engine's `plan_waves`, and with each rule removed."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from datetime import timedelta

import pytest

from hooks.component.engine.decide import pruning, settling
from hooks.component.engine.decide import waves as engine
from hooks.component.engine.decide.steps import Plan, Snapshot
from hooks.component.model.status import Item
from tests.properties.exploration import format_path
from tests.properties.inventory_protocol import DELETED, MAX_WRITE_DELAY, Rules, decide, find_settled, search

SECOND = timedelta(seconds=1)


@pytest.fixture(autouse=True)
def _fresh_decisions() -> Iterator[None]:
    """Lets the search ask the engine again, since some tests change it."""
    decide.cache_clear()
    find_settled.cache_clear()
    yield
    decide.cache_clear()
    find_settled.cache_clear()


def test_nothing_is_outside_the_inventory_or_foreign_and_everything_settles() -> None:
    found = search(Rules())
    assert found.fault is None, format_path(found.earlier, found.fault)
    assert len(found.earlier) > 50_000
    passes = (state.running for state in found.earlier if state.running)
    assert any(running.settled for running in passes if running.component.generation == DELETED)
    assert (unsettled := found.find_unsettled()) is None, format_path(found.earlier, unsettled)


@pytest.mark.parametrize("rule", Rules._fields)
def test_without_a_rule_outside_the_plan_the_search_finds_a_fault(rule: str) -> None:
    fault = search(Rules()._replace(**{rule: False})).fault
    assert fault is not None
    assert (
        "belongs to somebody else" if rule == "writes_are_conditional" else "outside the stored inventory"
    ) in fault.find_fault()


def test_objects_must_be_recorded_before_they_are_created(monkeypatch: pytest.MonkeyPatch) -> None:
    plan = engine.plan_waves

    def plan_without_storing(inventory: Sequence[Item], view: Snapshot) -> Plan:
        planned = plan(inventory, view)
        return plan(planned.inventory, view) if planned.must_store else planned

    monkeypatch.setattr(engine, "plan_waves", plan_without_storing)
    assert search(Rules()).fault is not None


@pytest.mark.parametrize("seconds", [0, MAX_WRITE_DELAY])
def test_records_must_outlive_the_last_write_of_an_abandoned_pass(
    seconds: int, monkeypatch: pytest.MonkeyPatch
) -> None:
    assert (MAX_WRITE_DELAY + 1) * SECOND == pruning.SETTLE_TIME
    monkeypatch.setattr(pruning, "SETTLE_TIME", seconds * SECOND)
    assert search(Rules()).fault is not None


def test_existing_objects_are_not_settled_before_the_last_write_is_over(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(settling, "SETTLE_TIME", MAX_WRITE_DELAY * SECOND)
    assert search(Rules()).fault is not None


def test_an_object_with_another_uid_is_not_settled(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(settling, "digest", lambda uids: str([uid[0] for uid in uids]))
    assert search(Rules()).fault is not None
