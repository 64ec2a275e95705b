"""Random lives of objects of nine kinds with the whole operator, and checks after each of them.

A machine edits, annotates, creates, deletes and replaces objects, changes resources in the console, makes calls fail,
lets the cloud behave oddly, and lets time pass. Then all faults end. Now each object must match the cloud or have a
true message why not. No resource may be duplicated, left over or lost, and the operator must not make needless calls.

Every run plays the same few lives: four for each of two seeds. With `SEEDS=N` in the environment (or `make sweep
SEEDS=N`) it plays N seeds. A failing test shows its seed and the steps of the failed life.
"""

from __future__ import annotations

import os

import pytest
from hypothesis import HealthCheck, Phase, seed, settings
from hypothesis.stateful import run_state_machine_as_test

from tests.properties.lifecycle import FIRST
from tests.properties.lifecycle.life import STEPS, Life
from tests.support.types import Object

SEEDS = int(os.environ.get("SEEDS") or 2)
LIVES = 4


@pytest.mark.parametrize("number", range(SEEDS))
def test_after_any_events_every_message_becomes_true(number: int) -> None:
    """A failing life is not shortened: it is short already, and each attempt would take long."""
    checks = [HealthCheck.too_slow, HealthCheck.data_too_large, HealthCheck.filter_too_much]
    few = settings(max_examples=LIVES, stateful_step_count=STEPS, phases=[Phase.generate], suppress_health_check=checks)
    run_state_machine_as_test(seed(number)(type("Life", (Life,), {})), settings=few)


LIVED: dict[str, list[tuple[str, Object]]] = {
    "an address in use is removed": [("remove_at_console", {"name": "eip-a"})],
    "an address is detached and then fails": [
        ("rewire_at_console", {"name": "eip-a"}),
        ("change_state_at_console", {"name": "eip-a", "state": "Failed"}),
    ],
    "a network is removed with its contents": [
        ("remove_at_console", {"name": "net-a"}),
        ("wait", {"seconds": 12.0}),
        ("delete", {"name": "net-a"}),
    ],
}
"""Lives that failed before."""


@pytest.mark.parametrize("steps", LIVED.values(), ids=list(LIVED))
def test_lives_that_failed_before(steps: list[tuple[str, Object]]) -> None:
    life = Life()
    try:
        life.begin(order=list(FIRST), whole=True)
        for name, given in steps:
            getattr(life, name)(**given)
            life.never_two()
    finally:
        life.teardown()
