"""The advice that only `plan` gives."""

from hooks.aruba.model.annotations import MOVED_FROM
from hooks.common.advice import Remedy
from hooks.component.model.names import PRUNE

MARK_RENAME = Remedy(
    "mark-rename",
    "A plan looks like a rename.",
    f"If this is a rename, add the annotation {MOVED_FROM}: {{old}} to the manifest of the new object",
)
GUARD_BEFORE_MOVE = Remedy(
    "guard-before-move",
    "A plan moves data to another Component.",
    f"To hand it over instead, first give Component {{giver}} the annotation {PRUNE}: confirm-data",
)
