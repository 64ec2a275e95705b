"""The advice of `probe`."""

from hooks.common.advice import Remedy

CLEAN_UP = Remedy(
    "clean-up-probe", "A probe has left resources.", "To delete them", "aruba-hooks probe --cleanup {journal} {flags}"
)
