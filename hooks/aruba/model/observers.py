"""An *observer* is an object in the mode `observe` that finds an existing resource by name, and only reads it.

It claims nothing: only its status has the ID, with the origin `Observed`. So the object that manages the resource
ignores it, and it forgets the resource when the mode ends. It then starts like a new object, which needs an adoption
policy and must have no rival.
"""

from collections.abc import Collection, Mapping

from hooks.aruba.model.annotations import CREATED_ID, MODE, MOVED_FROM, RESOURCE_ID, RESOURCE_PATH, go_finalizer
from hooks.aruba.model.kind import Kind

OBSERVED = "Observed"
"""The value of `status.origin`."""
_CLAIMS = (RESOURCE_ID, RESOURCE_PATH, CREATED_ID, MOVED_FROM)
"""With one of these annotations, an object has, has requested, or asks for a resource of its own."""


def claims_nothing(kind: Kind, annotations: Mapping[str, str], finalizers: Collection[str]) -> bool:
    """Whether the object may be an observer. A restore is an event, so it has no resource to look for."""
    has_claim = any(name in annotations for name in _CLAIMS) or go_finalizer(kind.names.singular) in finalizers
    return not (has_claim or kind.overwrites)


def has_own_observe_mode(annotations: Mapping[str, str]) -> bool:
    return annotations.get(MODE) == "observe"
