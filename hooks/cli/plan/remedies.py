"""The advice that only `plan` gives."""

from hooks.aruba.model.annotations import MOVED_FROM
from hooks.common.advice import Remedy

MARK_RENAME = Remedy(
    "mark-rename",
    "A plan looks like a rename.",
    f"If this is a rename, add the annotation {MOVED_FROM}: {{old}} to the manifest of the new object",
)
