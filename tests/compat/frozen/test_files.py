"""The frozen data has a file for each state that a release can reach, and no other file."""

from tests.compat.frozen.record import ALL_STATES
from tests.compat.frozen.states import DATA


def test_each_state_of_each_release_is_frozen():
    expected = {state.file(release) for state in ALL_STATES for release in state.releases}
    present = set(DATA.glob("*/*/*.yaml"))
    assert expected - present == set(), "Run make freeze"
    assert present - expected == set(), "No test loads these files"
