"""Summarizes the writes of a plan as one change for each object."""

from __future__ import annotations

from base64 import b64encode
from collections.abc import Iterator, Mapping, Sequence
from enum import StrEnum
from typing import NamedTuple

from hooks.common.kube_types.objects import Raw
from hooks.component.engine.decide.data_loss import counts_as_data
from hooks.component.engine.decide.managed_fields import is_managed_by_other_tool
from hooks.component.engine.read.component import Component, read_component
from hooks.component.engine.read.described import find_switch, former_key, has_handed_over
from hooks.component.engine.read.handover import has_handed_over_data
from hooks.component.engine.report.diff import changed_fields, comparable_content
from hooks.component.model.descriptions import Kinds, may_hold_data
from hooks.component.model.kinds import COMPONENT_KIND, CRD, NAMESPACE, deletes_pvcs
from hooks.component.model.names import OWNER_ID
from hooks.component.model.redaction import is_secret
from hooks.component.model.status import Item, Key
from hooks.component.planning.shadow import ShadowWrite


class ChangeVerb(StrEnum):
    CREATE = "create"
    CHANGE = "change"
    RECREATE = "re-create"
    ADOPT = "adopt"
    DELETE = "delete"
    ORPHAN = "orphan"
    HOLD = "hold"


class _DataEffect(StrEnum):
    """What a change does to an object's data. Each value is the remark in the plan."""

    NONE = ""
    KEPT = "its resource is kept"
    EXPANDED = "keeps its Pods and PersistentVolumeClaims, and the volumes are expanded"
    DELETED = "WITH ITS DATA"
    RENAMED = "its resource passes to the new name"
    SCALED_AWAY = "the removed replicas are deleted WITH THEIR DATA"


class Wave(NamedTuple):
    """A sortable wave. All apply waves come before the delete waves."""

    deletes: bool
    order: int

    @classmethod
    def of(cls, item: Item) -> Wave:
        return cls(True, item.deleteOrder) if item.since else cls(False, item.applyOrder)


class ObjectChange(NamedTuple):
    wave: Wave
    verb: ChangeVerb
    key: Key
    before: Raw | None = None
    after: Raw | None = None
    remarks: tuple[str, ...] = ()
    loses_data: bool = False
    endangers_data: bool = False
    """The data is lost as soon as somebody confirms the deletion."""

    @property
    def differs(self) -> bool:
        return not self.before or not self.after or comparable_content(self.before) != comparable_content(self.after)


def summarize_writes(
    writes: Sequence[ShadowWrite], items: Mapping[Key, Item], unchecked: Mapping[Key, str], kinds: Kinds
) -> Iterator[ObjectChange]:
    """Yields one change for each object, unless only bookkeeping changes. `items` are the last records."""
    by_key: dict[Key, list[ShadowWrite]] = {}
    for write in writes:
        by_key.setdefault(write.key, []).append(write)
    renamed = {former_key(write.key, write.after, kinds) for write in writes if write.after and not write.before}
    for key, history in by_key.items():
        item = items.get(key)
        if item is None:  # a missing Namespace
            wave = min(Wave.of(other) for other in items.values() if other.namespace == key.name)
            remark = "is not in the manifests, and will never be deleted"
            yield ObjectChange(wave, ChangeVerb.CREATE, key, remarks=(remark,))
        elif change := _summarize_history(history, item, unchecked.get(key), key in renamed, kinds):
            yield change


def deletes_data(live: Raw, kinds: Kinds) -> bool:
    """Says whether the deletion of an object destroys data."""
    return _effect_on_data(ChangeVerb.DELETE, live, None, kinds) is _DataEffect.DELETED


def hold_change(item: Item, live: Raw, kinds: Kinds) -> ObjectChange:
    """Returns the change of an object that the manifests drop, and whose deletion waits for a confirmation."""
    has_data = deletes_data(live, kinds)
    remark = "is kept until you confirm its deletion WITH ITS DATA" if has_data else "is kept until the confirmation"
    return ObjectChange(Wave.of(item), ChangeVerb.HOLD, item.key, remarks=(remark,), endangers_data=has_data)


def direct_change(before: Raw | None, after: Raw) -> ObjectChange | None:
    """Returns the change of an object that the user applies, or None if it stays as it is."""
    if before is None:
        return ObjectChange(Wave(False, 0), ChangeVerb.CREATE, Key.of(after), None, after)
    if is_secret(after):
        after = {"type": before.get("type"), **_with_string_data_encoded(after), "stringData": None}
    elif Key.of(after)[:2] == NAMESPACE:
        after = {"spec": before.get("spec"), **after}
    if not changed_fields(before, after):
        return None
    return ObjectChange(Wave(False, 0), ChangeVerb.CHANGE, Key.of(after), before, after)


def _summarize_history(
    history: list[ShadowWrite], item: Item, unchecked: str | None, is_renamed: bool, kinds: Kinds
) -> ObjectChange | None:
    """Returns the change that the writes of one object make. `unchecked` says why it was not validated."""
    before, after = history[0].before, next((entry.after for entry in reversed(history) if entry.after), None)
    verb = _classify(before, after, created=any(entry.before is None for entry in history))
    remarks = [f"not checked: {unchecked}"] if unchecked else []
    if remarks and before:
        remarks.append("fields with default values may appear as removed")
    if verb is ChangeVerb.ADOPT and before and after:
        owner = _owner_value(before, "annotations")
        if owner not in ("", _owner_value(after, "annotations")):
            remarks.append(f"is taken from Component {owner.partition('/')[2]}")
    effect = _DataEffect.NONE
    if any(entry.orphans for entry in history):
        effect = _DataEffect.EXPANDED
    elif before and is_renamed:
        effect = _DataEffect.RENAMED if verb is ChangeVerb.DELETE else _DataEffect.NONE
    elif before:
        effect = _effect_on_data(verb, before, after, kinds)
    remarks += filter(None, [effect.value])
    if after and history[-1].after is None:
        verb = verb or ChangeVerb.DELETE
        remarks.append("is deleted after it completes")
    is_lost = effect in (_DataEffect.DELETED, _DataEffect.SCALED_AWAY)
    return ObjectChange(Wave.of(item), verb, item.key, before, after, tuple(remarks), is_lost) if verb else None


def _is_child_without_data(live: Raw) -> bool:
    """Says whether this is a Component whose deletion would delete no object that may hold data."""
    component = read_component(live) if Key.of(live)[:2] == COMPONENT_KIND else None
    if not isinstance(component, Component) or not component.status.inventory:
        return False
    deleted = (item for item in component.status.inventory if not item.deletePolicy.keeps(deleting=True))
    return not any(may_hold_data(item.key) for item in deleted)


def _effect_on_data(verb: ChangeVerb | None, before: Raw, after: Raw | None, kinds: Kinds) -> _DataEffect:
    key = Key.of(before)
    if verb not in (ChangeVerb.DELETE, ChangeVerb.RECREATE):
        return _DataEffect.SCALED_AWAY if after and _scales_away_pvcs(before, after) else _DataEffect.NONE
    if find_switch(kinds[key[:2]].orphanedBy, before):
        return _DataEffect.KEPT
    has_passed_on = has_handed_over(key, before, kinds) or has_handed_over_data(before)
    is_lost = (
        key[:2] != CRD and counts_as_data(before, kinds) and not has_passed_on and not _is_child_without_data(before)
    )
    return _DataEffect.DELETED if is_lost else _DataEffect.NONE


def _scales_away_pvcs(before: Raw, after: Raw) -> bool:
    return deletes_pvcs(after, "whenScaled") and after["spec"].get("replicas", 1) < before["spec"].get("replicas", 1)


def _classify(before: Raw | None, after: Raw | None, created: bool) -> ChangeVerb | None:
    if before is None or after is None:
        return ChangeVerb.DELETE if before else ChangeVerb.CREATE
    if created:
        return ChangeVerb.RECREATE
    if _owner_value(before, "labels") != _owner_value(after, "labels"):
        return ChangeVerb.ADOPT
    # An object that was given back to Helm or Flux still has the label of the earlier Component.
    if is_managed_by_other_tool(before) and not is_managed_by_other_tool(after):
        return ChangeVerb.ADOPT
    return None if comparable_content(before) == comparable_content(after) else ChangeVerb.CHANGE


def _owner_value(obj: Raw, part: str) -> str:
    return str((obj["metadata"].get(part) or {}).get(OWNER_ID, ""))


def _with_string_data_encoded(body: Raw) -> Raw:
    texts, data = body.get("stringData"), body.get("data") or {}
    if body["kind"] != "Secret" or not isinstance(texts, dict) or not isinstance(data, dict):
        return body
    return body | {"data": data | {name: b64encode(str(text).encode()).decode() for name, text in texts.items()}}
