"""The advice that only `plan` gives."""

from hooks.aruba.model.annotations import MOVED_FROM
from hooks.common.advice import Remedy
from hooks.component.model.names import PRUNE

MARK_RENAME = Remedy(
    "mark-rename",
    "`plan` finds that one object would be deleted, and that another object of the same kind would be created. The "
    "old object has data, or the new object needs its volume or its address.",
    f"If this is a rename, add the annotation {MOVED_FROM}{{value}} to the manifest of the new object",
)
GUARD_BEFORE_MOVE = Remedy(
    "guard-before-move",
    "`plan` finds that one Component would delete an object with data, and that another Component would create it "
    "again without the data.",
    f"To hand it over instead, first give Component {{giver}} the annotation {PRUNE}: confirm-data",
)
