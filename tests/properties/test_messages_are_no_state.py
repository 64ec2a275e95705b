"""With nonsense in place of every stored message, the campaigns send the same writes.

So no decision reads a message. For more seeds, run
`python -m tests.properties.campaign --operator data --nonsense --seeds 100`.
"""

from datetime import timedelta

import pytest

from hooks.aruba.engine.read.remembered import Remembered
from tests.properties.driver.run import run_with_nonsense

SEEDS = {"aruba": range(1, 9), "data": range(1, 9), "schedules": range(1, 2)}
SEEDS["component"] = (1, 2, 7, 21)  # they cover the inventory, kept data, rollbacks and the variant `transitions`


@pytest.mark.sample(4)
@pytest.mark.parametrize(("variant", "seed"), [(name, seed) for name, seeds in SEEDS.items() for seed in seeds])
def test_the_writes_do_not_depend_on_messages(variant, seed):
    assert run_with_nonsense(variant, seed).problems == []


def remember_from_message(status):
    """A planted fault, like the next function: infers from the message that a backup was deleted with its source."""
    # `Remembered` is what a pass reads from the last status. `may_have_run` is not part of the fault.
    return Remembered(may_have_run=False, awaits_source="deleted" in str(status.get("message")))


def end_of_grace_from_message(component, now, _is_retry):
    """Replaces `end_of_grace`, which says when a Component will have shown an error for long enough."""
    has_timed_out = any("Not finished" in condition.message for condition in component.status.conditions)
    return now if has_timed_out else now + timedelta(seconds=30)


@pytest.mark.parametrize(
    ("variant", "seed", "target", "replacement"),  # each seed calls the function `target`
    [
        ("data", 13, "hooks.aruba.engine.read.status.read_remembered", remember_from_message),
        ("component", 3, "hooks.component.controllers.rollback.remediation.end_of_grace", end_of_grace_from_message),
    ],
)
def test_a_decision_from_a_message_is_noticed(variant, seed, target, replacement, monkeypatch):
    monkeypatch.setattr(target, replacement)
    assert any("with nonsense" in text for text in run_with_nonsense(variant, seed).problems)
