"""The advice of `release`."""

from hooks.common.advice import Remedy

STOP_CONTROLLERS = Remedy(
    "stop-controllers",
    "The operator would undo `finalizers --remove`.",
    "To stop the operator for these kinds without deleting an object or a resource",
    "kubectl delete compositecontroller {names}",
    first="{source}",
)
