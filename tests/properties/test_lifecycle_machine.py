"""Random histories of objects of nine kinds with the whole operator, and checks after each of them.

A *history* is a sequence of steps of a Hypothesis state machine: it edits, annotates, creates, deletes and replaces
objects, changes resources in the console, makes calls fail, sets quirks, and lets time pass. Then all faults end. Now
each object must match the cloud or have a true message why not. No resource may be duplicated, left over or lost, and
the operator must not make needless calls. `eip-a` is an ElasticIP and `net-a` a VPC: see lifecycle/choices.py.

Every test run has the same few histories. `SEEDS=N` in the environment sets the number of seeds. A failing test
shows its seed and the steps of the failed history. Each step is a method of `LifecycleMachine`.
"""

from __future__ import annotations

import os

import pytest
from hypothesis import HealthCheck, Phase, seed, settings
from hypothesis.stateful import run_state_machine_as_test

from tests.properties.lifecycle.choices import INITIAL_OBJECTS
from tests.properties.lifecycle.machine import STEPS, LifecycleMachine
from tests.support.types import Object

SEEDS = int(os.environ.get("SEEDS") or 0)
HISTORIES_PER_SEED = 4


@pytest.mark.sample(SEEDS or 1)
@pytest.mark.parametrize("seed_number", range(SEEDS or 2))
def test_after_any_events_every_message_becomes_true(seed_number: int) -> None:
    """Runs random histories. Hypothesis does not shrink a failing one: it is short, and each attempt is slow."""
    checks = [HealthCheck.too_slow, HealthCheck.data_too_large, HealthCheck.filter_too_much]
    options = settings(
        max_examples=HISTORIES_PER_SEED,
        stateful_step_count=STEPS,
        phases=[Phase.generate],
        suppress_health_check=checks,
    )
    # `seed` changes the class, so each test has its own subclass.
    run_state_machine_as_test(seed(seed_number)(type("SeededMachine", (LifecycleMachine,), {})), settings=options)


DIFFICULT_HISTORIES: dict[str, list[tuple[str, Object]]] = {
    "an address in use is removed": [("remove_at_console", {"name": "eip-a"})],
    "an address is detached and then fails": [
        ("rewire_at_console", {"name": "eip-a"}),  # detaches it from its server
        ("change_state_at_console", {"name": "eip-a", "state": "Failed"}),
    ],
    "a network is removed with its contents": [
        ("remove_at_console", {"name": "net-a"}),
        ("wait", {"seconds": 12.0}),
        ("delete", {"name": "net-a"}),
    ],
}


@pytest.mark.parametrize("steps", DIFFICULT_HISTORIES.values(), ids=list(DIFFICULT_HISTORIES))
def test_after_a_difficult_history_each_status_is_correct(steps: list[tuple[str, Object]]) -> None:
    machine = LifecycleMachine()
    try:
        machine.begin(order=list(INITIAL_OBJECTS), wait_until_active=True)
        for name, arguments in steps:
            getattr(machine, name)(**arguments)
            machine.has_no_duplicates()
    finally:
        machine.teardown()  # ends all faults, and runs the final checks
