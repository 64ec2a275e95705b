"""Computes the status with which a new Component continues where the deleted one stood before its deletion. No I/O."""

from hooks.common.kube_types.objects import Raw
from hooks.common.times import format_time
from hooks.component.model.before_deletion import SAVED_FIELDS, unpack_records
from hooks.component.model.component import Component
from hooks.component.model.conversion.deletion import infer_records_before_deletion
from hooks.component.model.status import State

_DROPPED_FIELDS = frozenset(
    ("beforeDeletion", "conditions", "details", "waits", "unconfirmed", "existingObjects", "processingSince")
)


def status_before_deletion(old: Component) -> Raw:
    """Returns the status for the new Component. It has the fingerprint of the passwords, and the history."""
    status = {name: value for name, value in old.raw["status"].items() if name not in (*_DROPPED_FIELDS, *SAVED_FIELDS)}
    records = unpack_records(old.status.beforeDeletion)
    status |= infer_records_before_deletion(old) if records is None else records
    return status | {"state": str(State.PENDING), "createdAt": old.created and format_time(old.created)}
