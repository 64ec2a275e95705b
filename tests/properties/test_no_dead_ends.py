"""There is no dead end: from every reachable state an object can become Active, if the cloud allows it, and be deleted.

The test runs the real `reconcile` with a small cloud in memory. It starts from every step of a lifecycle and tries
everything that can happen: each result of each call of a pass, time, changes in the cloud, edits, changes of referenced
objects, lost metadata or status, and deletion. The user does only what the message asks for. A *reason* is that
of the condition Ready, and a `Pair` is a phase with a reason.
"""

from __future__ import annotations

import os

import pytest

from tests.properties.exploration import only_exhaustive  # marks a case that only `make exhaustive` runs
from tests.properties.no_dead_ends.reasons import Pair, pairs_in_source, reasons_in_source
from tests.properties.no_dead_ends.search import Search
from tests.properties.no_dead_ends.state import SPECS

STATES_PER_KIND = max(1200, 100 * int(os.environ.get("SEEDS") or 0))
"""1200 states are enough to reach every reason. `SEEDS=N` in the environment raises it to 100 N."""


@pytest.mark.parametrize("stride", [8, only_exhaustive(1)])  # checks the recovery from every 8th state, or from each
def test_every_state_has_a_way_to_active_and_a_way_to_deletion(stride: int, subtests: pytest.Subtests) -> None:
    """In the end the object is Active, Ready and matches the cloud, or is Stalled and its message asks for help.

    After a deletion nothing is left of it. It never has two resources. All kinds share one test, because only their
    searches together reach every reason.
    """
    reached: set[Pair] = set()
    for kind in SPECS:  # the kinds of the search, each with its spec
        search = Search(kind, stride)
        search.run(STATES_PER_KIND)
        reached |= search.pairs
        with subtests.test(kind):
            assert not search.problems, "\n\n".join(search.problems.values())
            assert len(search.origins) >= STATES_PER_KIND  # `origins` has one entry for each state found
    # No kind of the search has a password. tests/aruba/databases/test_passwords.py shows the way out.
    # The search has one object, so no reference loses its resource. See tests/aruba/drift/test_lost_parents.py.
    tested_elsewhere = {"SecretUnavailable", "ResourceMissing"}
    # No server of the search has variables. tests/aruba/create/test_user_data_variables.py shows the end of the wait.
    # No Component prunes the object. tests/aruba/delete/test_reverted_prunes.py shows both ways out of a pause.
    unreached = reasons_in_source() - {reason for _, reason in reached}
    assert unreached == tested_elsewhere | {"WaitingForSecret", "DeletionPaused"}
    assert pairs_in_source() - reached == {("Active", reason) for reason in tested_elsewhere}
    assert {reason for _, reason in reached} <= reasons_in_source()  # those in the operator's source code
