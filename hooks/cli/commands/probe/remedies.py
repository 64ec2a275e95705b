"""The advice of `probe`."""

from hooks.common.advice import Remedy

CLEAN_UP = Remedy(
    "clean-up-probe",
    "An earlier run of `probe` has left cloud resources behind.",
    "To delete them",
    "aruba-hooks probe --cleanup {journal} {flags}",
)
