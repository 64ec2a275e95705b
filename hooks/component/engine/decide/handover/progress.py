"""Reads from a live Component how far it is with handing its objects over."""

from collections.abc import Iterable, Mapping

from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw, dig
from hooks.component.engine.read.dependent import Dependent
from hooks.component.model.component import confirms_pruning, ready_reason
from hooks.component.model.descriptions import may_hold_data
from hooks.component.model.keys import entry_of, record_key
from hooks.component.model.kinds import SECRET
from hooks.component.model.names import DROPPED
from hooks.component.model.status import Item, PendingChange, Phase, Reason
from hooks.component.model.workloads import values_at


def is_dropped(component: Raw) -> bool:
    """Says whether the Component offers all its objects, because its parent or its user no longer wants it."""
    return dig(component, "metadata", "labels", DROPPED) is not None


def guards_data(component: Raw, default_prune: str) -> bool:
    """Says whether the Component has data that no consent in advance of another Component may delete."""
    return confirms_pruning(component, default_prune) or has_received_data(component)


def has_handed_over_data(component: Raw) -> bool:
    """Says whether other Components have taken over, so that deleting this one destroys nothing."""
    return is_dropped(component) and ready_reason(component) == Reason.HANDED_OVER


def pending_change(component: Raw) -> PendingChange | None:
    """Returns `status.pendingChange` if it is about the current version of the Component."""
    change = dig(component, "status", "pendingChange")
    if not change or change.get("processingDigest") != dig(component, "status", "processingDigest"):
        return None
    return PendingChange.model_validate(change)


def unwritten_entries(component: Raw) -> set[str]:
    """Returns the entries of the objects whose manifests the Component has not written yet, as of its last render."""
    records = values_at(component, "status", "inventory", "*")
    scheduled = (record_key(record) for record in records if record.get("phase") == Phase.SCHEDULED_FOR_APPLICATION)
    return {*map(entry_of, scheduled), *values_at(component, "status", "pendingChange", "added", "*")}


def find_unwritten(dependents: Mapping[Key, Dependent], inventory: Iterable[Item]) -> dict[Key, Dependent]:
    """Returns the objects that the Component has not written yet, or not since it has dropped them."""
    written = {item.key for item in inventory if item.is_needed and item.lastAppliedAt}
    return {key: obj for key, obj in dependents.items() if key not in written and not obj.unmanaged}


def recorded_objects(component: Raw) -> set[Key]:
    """Includes the objects that the Component has dropped, and still keeps for another one."""
    return set(map(record_key, values_at(component, "status", "inventory", "*")))


def needed_objects(component: Raw) -> set[Key]:
    return {
        record_key(record) for record in values_at(component, "status", "inventory", "*") if not record.get("since")
    }


def has_received_data(component: Raw) -> bool:
    """Says whether another Component has given it data.

    A Secret counts too, because the revert of a move must bring its password back.
    """
    records = values_at(component, "status", "inventory", "*")
    received = (record_key(record) for record in records if record.get("received"))
    return any(may_hold_data(key) or key[:2] == SECRET for key in received)
