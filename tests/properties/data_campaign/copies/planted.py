"""Takes the rules of schedules out of the operator, one at a time. The rules for deletions are in the parent package.

A change of the campaign can give a seed another story. This command lists the seeds that notice a missing rule:
`python -m tests.properties.data_campaign.copies.planted RULE`.
"""

from __future__ import annotations

import sys
from contextlib import AbstractContextManager
from unittest.mock import patch

from tests.properties.data_campaign.planted import Witness, search

FAULTS = {
    "same_source": ("hooks.aruba.engine.read.other_object.OtherObject.is_copy_of", lambda *_: True),
    "recovery": ("hooks.aruba.schedules.controller.recovered_objects", lambda *_: iter(())),
}
"""For each rule, its place and what replaces it."""
WITNESSES = {
    "same_source": Witness(212, "not true: the lastCompleteCopy"),
    "recovery": Witness(558, "forgotten: .* has no object"),
}


def without(name: str) -> AbstractContextManager[object]:
    return patch(*FAULTS[name])


if __name__ == "__main__":
    search("copies", without(sys.argv[1]))
