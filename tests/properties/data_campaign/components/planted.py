"""Takes the rules for described kinds out of the Component operator, one at a time.

A change of the campaign can give a seed another story. This command lists the seeds that notice a missing rule:
`python -m tests.properties.data_campaign.components.planted RULE`.
"""

from __future__ import annotations

import sys
from contextlib import AbstractContextManager
from pkgutil import resolve_name
from unittest.mock import patch

from tests.properties.campaign.run import TRIALS
from tests.properties.data_campaign.planted import Witness, search

PLANNER = "hooks.component.engine.decide.removal._RemovalPlanner"
ROLLBACK = "hooks.component.engine.decide.irreversible"
FAULTS = {
    "instructions": ("hooks.component.model.descriptions.Kinds.instructions", ()),
    "kept_needs": (f"{PLANNER}._keep_marked_objects", lambda _: None),
    "contents": (f"{PLANNER}._keep_contents_of_staying_parents", lambda _: frozenset()),
    "users": (f"{PLANNER}._find_users", lambda *_: ()),
    "switches": (f"{PLANNER}._check_switches", lambda *_: None),
    "irreversible": (f"{ROLLBACK}.keep_irreversible", lambda dependent, *_: dependent),
    "protections": (f"{ROLLBACK}._keep_instructions", lambda dependent, *_: dependent),
}
"""For each rule, its place and what replaces it."""
WITNESSES = {
    "instructions": Witness(11, "lost .* which was set by hand"),
    "kept_needs": Witness(2, "destroyed .* it is kept with"),
    "contents": Witness(829, "destroyed .* it is the data of"),
    "users": Witness(45, "destroyed .* stays and needs"),
    "switches": Witness(10, "deleted the object .* is protected or suspended"),
    "irreversible": Witness(69, "destroyed .*nightly"),
    "protections": Witness(24, "a rollback removed"),
}


def without(name: str) -> AbstractContextManager[object]:
    resolve_name(TRIALS["together"])  # a module that is first imported under the patch would keep the replacement
    return patch(*FAULTS[name])


if __name__ == "__main__":
    search("together", without(sys.argv[1]))
