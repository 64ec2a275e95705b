"""Takes the rules of the function that decides about deletions out of the operator, one at a time.

A change of the campaign can give a seed another story. This command lists the seeds that notice a missing rule:
`python -m tests.properties.data_campaign.planted RULE`.
"""

from __future__ import annotations

import sys
from contextlib import AbstractContextManager
from typing import NamedTuple
from unittest.mock import patch

from hooks.aruba.engine.decide import deletion_guards
from tests.properties.campaign.run import prepare, run


class Witness(NamedTuple):
    """A seed that passes with a rule and fails without it."""

    seed: int
    finding: str
    """A pattern for what the seed reports. A mere crash is no finding."""


STILL_WANTED = "destroyed .* the user still wants it"
CONTENT = "destroyed .* is protected, orphaned or without its object"
WITH_OWNER = "destroyed .* it was deleted together with"
HALF_DONE = "destroyed .* the deletion of .* has to wait"
AT_RISK = "destroyed .* may be lost with it"
NEEDED_COPY = "destroyed .* newer copies and keep is"
WITNESSES = {
    # Without this rule, the operator still has no credentials for the DELETE. Only the explanation is lost.
    "check_tenant": Witness(736, "not explained"),
    "check_own_protection": Witness(341, "destroyed .* it is protected"),
    "check_deletion_delay": Witness(592, STILL_WANTED),
    "check_data_of_kept_owner": Witness(60, CONTENT),
    "check_data_of_unknown_owner": Witness(602, CONTENT),
    "check_deleted_with_kept_owner": Witness(764, WITH_OWNER),
    "check_kept_owner_delay": Witness(19, WITH_OWNER),
    "check_deleted_together": Witness(35, "destroyed .* which has to wait"),
    "check_pending_move": Witness(145, STILL_WANTED),
    "check_other_claimants": Witness(177, STILL_WANTED),
    "check_protected_descendants": Witness(146, HALF_DONE),
    "check_kept_descendants": Witness(64, HALF_DONE),
    "check_foreign_copies": Witness(16, "destroyed .*their-copy"),
    "check_blocked_descendants": Witness(618, HALF_DONE),
    "check_copies_at_risk": Witness(528, AT_RISK),
    "check_endangered_references": Witness(1519, AT_RISK),
    "check_unmanaged_data": Witness(295, "destroyed DBaaSDatabase"),
    "check_unmanaged_contents": Witness(3, HALF_DONE),
    "check_scheduled_copy": Witness(1142, NEEDED_COPY),
    "check_copies_in_kept_project": Witness(1990, NEEDED_COPY),
}


def without(name: str) -> AbstractContextManager[object]:
    remaining = tuple(rule for rule in deletion_guards.GUARDS if rule.__name__ != name)
    assert len(remaining) == len(deletion_guards.GUARDS) - 1, f"there is no rule {name}"
    return patch.object(deletion_guards, "GUARDS", remaining)


def search(operator: str, fault: AbstractContextManager[object]) -> None:
    prepare()
    with fault:
        for seed in range(1, 1001):
            if (result := run(operator, seed)).problems:
                print(result, flush=True)  # noqa: T201 - the output of the command


if __name__ == "__main__":
    search("data", without(sys.argv[1]))
