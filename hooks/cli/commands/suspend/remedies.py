"""The advice that only `suspend` gives."""

from hooks.common.advice import Remedy

SUSPEND_REST = Remedy(
    "suspend-rest",
    "`suspend` has stopped an owner, a volume or a Component, but not its contents, its schedules or its children.",
    "To suspend {which}",
    "kubectl {plugin} suspend {objects} -n {namespace}",
)
