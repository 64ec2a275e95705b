"""Computes the status with which a new Component continues where the deleted one stood before its deletion. No I/O."""

from hooks.cli.objects.object_client import CommandError
from hooks.cli.objects.views import ObjectView
from hooks.common.kube_types.objects import Raw
from hooks.common.times import format_time
from hooks.component.model.before_deletion import SAVED_FIELDS, unpack_records
from hooks.component.model.component import Component, read_component
from hooks.component.model.conversion.deletion import infer_records_before_deletion
from hooks.component.model.status import State

_DROPPED_FIELDS = frozenset(
    ("beforeDeletion", "conditions", "details", "waits", "unconfirmed", "existingObjects", "processingSince")
)


def read_saved(obj: ObjectView) -> Component:
    """Returns the parsed Component. Raises `CommandError` if its status is not valid."""
    component = read_component(obj.raw)
    if not isinstance(component, Component):
        raise CommandError(f"{obj.key}: {component.text}")
    return component


def status_before_deletion(old: Component) -> Raw:
    """Returns the status for the new Component. It has the fingerprint of the passwords, and the history."""
    status = {name: value for name, value in old.raw["status"].items() if name not in (*_DROPPED_FIELDS, *SAVED_FIELDS)}
    records = unpack_records(old.status.beforeDeletion)
    status |= infer_records_before_deletion(old) if records is None else records
    return status | {"state": str(State.PENDING), "createdAt": old.created and format_time(old.created)}
