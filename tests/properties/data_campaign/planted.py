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
WITNESSES = {
    # Without this rule, the operator still has no credentials for the DELETE. Only the explanation is lost.
    "tenant_not_allowed": Witness(736, "not explained"),
    "own_protection": Witness(341, "destroyed .* it is protected"),
    "rest_of_the_commit": Witness(592, STILL_WANTED),
    "contents_of_a_kept_owner": Witness(60, CONTENT),
    "contents_of_an_unknown_owner": Witness(602, CONTENT),
    "deleted_with_a_kept_owner": Witness(19, WITH_OWNER),
    "kept_owner_may_follow": Witness(19, WITH_OWNER),
    "being_moved": Witness(145, STILL_WANTED),
    "asked_for_by_another": Witness(177, STILL_WANTED),
    "protected_descendant": Witness(146, HALF_DONE),
    "kept_descendant": Witness(64, HALF_DONE),
    "copy_of_another_team": Witness(16, "destroyed .*their-copy"),
    "descendant_would_wait": Witness(618, HALF_DONE),
    "unmanaged_data": Witness(295, "destroyed DBaaSDatabase"),
    "cloud_would_refuse": Witness(3, HALF_DONE),
}


def without(name: str) -> AbstractContextManager[object]:
    remaining = tuple(rule for rule in deletion_guards.GUARDS if rule.__name__ != name)
    assert len(remaining) == len(deletion_guards.GUARDS) - 1, f"there is no rule {name}"
    return patch.object(deletion_guards, "GUARDS", remaining)


def search(name: str) -> None:
    prepare()
    with without(name):
        for seed in range(1, 1001):
            if (result := run("data", seed)).problems:
                print(result, flush=True)  # noqa: T201 - the output of the command


if __name__ == "__main__":
    search(sys.argv[1])
