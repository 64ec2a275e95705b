"""Reads what a Component says about other objects: its source and its inventory. No I/O."""

from typing import NamedTuple

from hooks.cli.objects.keys import AnyKey, RemoteKey
from hooks.cli.objects.views import ObjectView
from hooks.common.advice import Message
from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw, dig
from hooks.component.model.names import LOCAL
from hooks.component.model.status import HookResult, Phase, Readiness
from hooks.component.sources.registry import SOURCE_TYPES


class InventoryEntry(NamedTuple):
    """One object of a Component, as the operator saw it last."""

    key: AnyKey
    phase: str
    ready: bool
    reason: str
    message: Message
    started: bool
    """Whether the operator has written or deleted the object. Otherwise it waits for its wave."""
    is_dropped: bool = False
    """The manifests no longer have the object."""


def inventory_of(component: ObjectView) -> list[InventoryEntry]:
    """Returns the objects and Helm hooks. Those in another cluster have a `RemoteKey`."""
    cluster = dig(component.raw, "status", "cluster") or ("unknown" if dig(component.raw, "spec", "kubeConfig") else "")
    waits = dig(component.raw, "status", "waits", "objects") or ()
    messages = {_key_of(item): str(item.get("message") or "") for item in waits}
    items = dig(component.raw, "status", "inventory") or ()
    return [_parse_entry(item, "" if cluster == LOCAL else cluster, messages) for item in items]


def local_entries(component: ObjectView) -> list[tuple[Key, InventoryEntry]]:
    """Returns the entries with their keys if the objects are in this cluster, where the commands can read them."""
    return [(entry.key, entry) for entry in inventory_of(component) if isinstance(entry.key, Key)]


def _key_of(item: Raw) -> Key:
    return Key(*(str(item.get(part) or "") for part in Key._fields))


def _parse_entry(item: Raw, cluster: str, messages: dict[Key, str]) -> InventoryEntry:
    key, phase, state = _key_of(item), str(item.get("phase") or ""), str(item.get("status") or "")
    if phase == Phase.SCHEDULED_FOR_DELETION and state == Readiness.TERMINATING:  # somebody else has deleted it
        phase = Phase.DELETING
    # The phase remains Ready when the object fails later.
    ready = phase == Phase.COMPLETED or (phase == Phase.READY and state in ("", Readiness.CURRENT))
    ready = ready or dig(item, "hook", "result") == HookResult.SUCCEEDED
    started = bool(phase) and not phase.startswith("Scheduled")
    if not started:
        phase = "Pending"
    elif not ready and (phase == Phase.READY or state == Readiness.FAILED):
        phase = state
    message = "" if ready else dig(item, "hook", "message") or messages.get(key, "")
    reason = "Hook" if item.get("hook") else "" if ready or state == phase else state if started else item.get("phase")
    located = RemoteKey(*key, cluster) if cluster else key
    is_dropped = bool(item.get("since"))
    return InventoryEntry(located, phase, ready, reason or "", Message(message), started, is_dropped)


def summary_of(component: ObjectView) -> str:
    """Returns what the message of a Component says besides the state of its objects."""
    waits = dig(component.raw, "status", "waits")
    return str(waits.get("summary") or "") if waits else component.message.cause


def source_of(component: ObjectView) -> Key | None:
    """Returns the object that has the files. An archive on a web server is none."""
    for source in SOURCE_TYPES:
        if source.kind and (ref := dig(component.raw, "spec", "sourceRef", source.field)):
            namespace = ref.get("namespace") or component.key.namespace
            return Key(source.group, source.kind, namespace, ref.get("name", ""))
    return None
