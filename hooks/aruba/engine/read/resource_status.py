"""Which fields of a status describe the resource, and so follow it to a new object in a rename and in `undelete`."""

from hooks.aruba.model.kind import Kind
from hooks.aruba.model.schema import CommonStatus
from hooks.common.kube_types.objects import Raw

RESOURCE_FIELDS = frozenset({"origin", "appliedSpec", "defaultedFields", "hiddenFields", "replaces"})
"""The common fields that follow the resource. The others describe the progress of one object, or are read again."""


def resource_status(kind: Kind, status: Raw) -> Raw:
    """Returns what only this status knows, such as the accepted password and the node pools that the operator made.

    A kind's own fields follow the resource, except for its connection Secret and its references.
    """
    per_object = {*CommonStatus.model_fields, "connection", *(field.name for field in kind.references)}
    return {name: value for name, value in status.items() if name in RESOURCE_FIELDS or name not in per_object}
