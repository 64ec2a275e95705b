"""The advice that only `rollback` gives."""

from hooks.common.advice import Remedy

NAME_REVISION = Remedy(
    "name-revision",
    "You have run `rollback` after a change that has not written anything, so the last revision is still in use.",
    "To replace revision {in_use} with revision {revision} anyway",
    "kubectl component rollback {object} --to-revision {revision}",
)
