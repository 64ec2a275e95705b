"""With nonsense in place of every stored message, the campaigns send the same writes.

More seeds: `python -m tests.properties.campaign --operator data --nonsense --seeds 100`.
"""

import pytest

from hooks.aruba.engine.read import remembered
from tests.properties.driver.run import run_with_nonsense

SEEDS = {"aruba": range(1, 9), "data": range(1, 9), "schedules": range(1, 2)}
SEEDS["component"] = (1, 2, 7, 21)  # the inventory, kept data, rollbacks, and transitions


@pytest.mark.sample(6)
@pytest.mark.parametrize(("variant", "seed"), [(name, seed) for name, seeds in SEEDS.items() for seed in seeds])
def test_the_writes_do_not_depend_on_messages(variant, seed):
    assert run_with_nonsense(variant, seed).problems == []


def test_a_decision_from_a_message_is_noticed(monkeypatch):
    def read_from_prose(status):
        return remembered.Remembered(may_have_run=False, awaits_source="deleted" in str(status.get("message")))

    monkeypatch.setattr("hooks.aruba.engine.read.status.read_remembered", read_from_prose)
    assert any("with nonsense" in text for seed in range(1, 40) for text in run_with_nonsense("data", seed).problems)


def test_a_decision_from_the_message_of_a_component_is_noticed(monkeypatch):
    def has_failed(component, _now):
        return any("Not finished" in condition.message for condition in component.status.conditions)

    monkeypatch.setattr("hooks.component.controllers.rollback.remediation.keeps_failing", has_failed)
    assert any("with nonsense" in text for seed in (3, 7, 11) for text in run_with_nonsense("component", seed).problems)
