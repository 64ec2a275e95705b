"""Which fields of a status describe the resource, and so follow it to a new object in a rename and in `undelete`."""

from hooks.aruba.model.kind import Kind
from hooks.aruba.model.marks import At, Of, OfSource, ReadBy, SeedMinimum, UsedBy
from hooks.common.kube_types.objects import Raw

CREATED, TAKEN_OVER, ADOPTED = "Created", "TakenOver", "Adopted"
"""The values of `status.origin`."""
RESOURCE_FIELDS = frozenset(
    {
        *("origin", "appliedSpec", "defaultedFields", "hiddenFields", "replaces", "edits"),
        *("seenSecret", "sentSecret", "secretDigest", "pendingSecret"),
        *("volumeIDs", "flavorName", "resize", "builtFrom", "userDataChanged", "managedTags"),
    }
)
"""The records that follow the resource: of all kinds, of those with a password or key, and of a server.

tests/aruba/rename/test_transfers.py lists the fields that belong to one object, and fails for any other field.
"""
_RESOURCE_MARKS = (At, Of, OfSource, ReadBy, SeedMinimum, UsedBy)


def resource_fields(kind: Kind) -> frozenset[str]:
    """Returns `RESOURCE_FIELDS`, what the kind's marks say about the resource, and the IDs and items that it has."""
    marked = (name for name, mark in kind.status_marks if isinstance(mark, _RESOURCE_MARKS))
    ids = (field.id_field for field in kind.references)
    owned_items = (field.owned_items_field for field in kind.keyed)
    return RESOURCE_FIELDS.union(marked, ids, owned_items)


def resource_status(kind: Kind, status: Raw) -> Raw:
    """Returns what only this status knows, such as the accepted password and the node pools that the operator made."""
    fields = resource_fields(kind)
    return {name: value for name, value in status.items() if name in fields}
