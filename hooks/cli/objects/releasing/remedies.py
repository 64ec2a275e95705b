"""The advice of `finalizers`."""

from hooks.common.advice import Remedy

STOP_CONTROLLERS = Remedy(
    "stop-controllers",
    "You want to remove finalizers with `finalizers --remove`, but the running operator would add them again.",
    "To stop the operator for these kinds without deleting an object or a resource",
    "kubectl delete compositecontroller {names}",
    first="{source}",
)
