"""Which records a rollback marks, so that their data is later pruned only after a confirmation."""

import pytest

from hooks.common.kube_types.keys import Key
from hooks.component.engine.decide.applying.records import update_records
from hooks.component.engine.decide.rules import ROLLBACK, UPGRADE
from tests.unit.component.engine.deletions import PVC, by_key, live, policies, record, snapshot

VOLUME = live(PVC)
DELETING = live(PVC, deleting=True)


def is_marked(previous, existing, rules=ROLLBACK):
    state = snapshot((), [VOLUME], policies=policies(rules=rules)).with_live(by_key(existing))
    return update_records(previous, state)[Key.of(VOLUME)].rolledBack


@pytest.mark.parametrize(
    ("previous", "existing"),
    [([], []), ([record(VOLUME)], [DELETING]), ([record(VOLUME, vanished=True)], [VOLUME])],
    ids=["pruned", "being-pruned", "removed-by-a-lookup"],
)
def test_only_a_rollback_marks_data_that_nobody_has_asked_to_delete(previous, existing):
    assert is_marked(previous, existing)
    assert not is_marked(previous, existing, rules=UPGRADE)


@pytest.mark.parametrize(
    ("previous", "existing"),
    [([record(VOLUME)], [VOLUME]), ([record(VOLUME, since=None)], [])],
    ids=["removed-from-the-source", "still-in-the-source"],
)
def test_a_rollback_does_not_mark_data_about_which_the_source_decides(previous, existing):
    assert not is_marked(previous, existing)
