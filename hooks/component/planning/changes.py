"""Summarizes the writes of a plan as one change for each object."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from enum import StrEnum
from typing import NamedTuple

from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw
from hooks.common.kube_types.secrets import with_stored_data
from hooks.component.engine.decide.fields.managed_fields import is_managed_by_other_tool
from hooks.component.engine.decide.pruning.data_loss import NO_LOSS, DataLoss
from hooks.component.engine.decide.pruning.keep_or_delete import Deletion
from hooks.component.engine.read.described import field_values, find_switch
from hooks.component.model.descriptions import Kinds, default_kinds
from hooks.component.model.diff import NOTHING_HIDDEN, HiddenFields, changed_fields, comparable_content
from hooks.component.model.helm import annotations_of
from hooks.component.model.kinds import NAMESPACE, PERMISSION_KINDS, STATEFUL_SET, deletes_pvcs
from hooks.component.model.names import OWNER_ID
from hooks.component.model.owners import have_same_owner
from hooks.component.model.redaction import is_secret
from hooks.component.model.status import Item
from hooks.component.planning.shadow import ShadowWrite


class ChangeVerb(StrEnum):
    CREATE = "create"
    CHANGE = "change"
    RECREATE = "re-create"
    ADOPT = "adopt"
    DELETE = "delete"
    ORPHAN = "orphan"
    HOLD = "hold"


_MAY_ASK = "unless its owner is deleted too, it asks whether to delete or keep its resource"
_EXPANDED = "keeps its Pods and PersistentVolumeClaims, and the volumes are expanded"
_SCALED_AWAY = "the removed replicas are deleted WITH THEIR DATA"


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
    loss: DataLoss = NO_LOSS
    irreversible: tuple[str, ...] = ()
    """The changed fields that cannot be set back."""
    after_resume: bool = False
    """It happens only after a suspension has ended."""
    is_claimed: bool = False
    """It is held for another Component that may take it, not for a confirmation."""
    hidden: HiddenFields = NOTHING_HIDDEN

    @property
    def loses_data(self) -> bool:
        """Data is or may be lost, and nobody is asked."""
        return bool(self.loss) and self.verb is not ChangeVerb.HOLD

    @property
    def endangers_data(self) -> bool:
        """The data is lost as soon as somebody confirms the deletion."""
        return bool(self.loss) and self.verb is ChangeVerb.HOLD

    @property
    def differs(self) -> bool:
        return not self.before or not self.after or comparable_content(self.before) != comparable_content(self.after)


def summarize_writes(
    writes: Sequence[ShadowWrite],
    items: Mapping[Key, Item],
    unchecked: Mapping[Key, str],
    deletions: Mapping[Key, Deletion],
    kinds: Kinds,
) -> Iterator[ObjectChange]:
    """Yields one change for each object, unless only bookkeeping changes. `items` are the last records."""
    by_key: dict[Key, list[ShadowWrite]] = {}
    for write in writes:
        by_key.setdefault(write.key, []).append(write)
    for key, history in by_key.items():
        item = items.get(key)
        if item is None:  # a missing Namespace
            wave = min(Wave.of(other) for other in items.values() if other.namespace == key.name)
            remark = "is not in the manifests, and will never be deleted"
            yield ObjectChange(wave, ChangeVerb.CREATE, key, remarks=(remark,))
        elif change := _summarize_history(history, item, unchecked.get(key), deletions.get(key), kinds):
            yield change


def hold_change(item: Item, loss: DataLoss, claim: str | None = None) -> ObjectChange:
    """Returns the change of a dropped object that waits for a confirmation, or for the Component that `claim` names."""
    remark = f"is kept until you confirm its deletion {loss.describe()}" if loss else "is kept until the confirmation"
    if claim:
        remark = f"is kept {claim}" + (f"; otherwise it is deleted {loss.describe()}" if loss else "")
    return ObjectChange(Wave.of(item), ChangeVerb.HOLD, item.key, remarks=(remark,), loss=loss, is_claimed=bool(claim))


def direct_change(before: Raw | None, after: Raw) -> ObjectChange | None:
    """Returns the change of an object that the user applies, or None if it stays as it is."""
    if before is None:
        return ObjectChange(Wave(False, 0), ChangeVerb.CREATE, Key.of(after), None, after)
    after = with_stored_data(after)
    if is_secret(after):
        after = {"type": before.get("type"), **after}
    elif Key.of(after)[:2] == NAMESPACE:
        after = {"spec": before.get("spec"), **after}
    if not changed_fields(before, after):
        return None
    change = ObjectChange(Wave(False, 0), ChangeVerb.CHANGE, Key.of(after), before, after)
    return _mark_irreversible(change, default_kinds())


def _summarize_history(
    history: list[ShadowWrite], item: Item, unchecked: str | None, deletion: Deletion | None, kinds: Kinds
) -> ObjectChange | None:
    """Returns the change that the writes of one object make. `unchecked` says why it was not validated."""
    before, after = history[0].before, next((entry.after for entry in reversed(history) if entry.after), None)
    verb = _classify(before, after, created=any(entry.before is None for entry in history))
    remarks = [f"not checked: {unchecked}"] if unchecked else []
    if remarks and before:
        remarks.append("fields with default values may appear as removed")
    if verb is ChangeVerb.ADOPT and item.since:  # a shared CRD passes to another Component that uses it
        return ObjectChange(Wave.of(item), ChangeVerb.ORPHAN, item.key, remarks=("is kept for another Component",))
    if verb is ChangeVerb.ADOPT and before and after:
        owner = annotations_of(before).get(OWNER_ID)
        if owner and owner != annotations_of(after).get(OWNER_ID):
            remarks.append(f"is taken from Component {owner.partition('/')[2]}")
    loss, is_expanded = NO_LOSS, any(entry.orphans for entry in history)
    if is_expanded:
        remarks.append(_EXPANDED)
    elif before and deletion and any(entry.after is None for entry in history):
        loss = deletion.loss
        remarks += filter(None, [_MAY_ASK if _is_adopted_permission(before, kinds) else loss.describe()])
    elif before and after and _scales_away_pvcs(before, after):
        loss = DataLoss((item.key,))
        remarks.append(_SCALED_AWAY)
    if after and history[-1].after is None:
        verb = verb or ChangeVerb.DELETE
        remarks.append("is deleted after it completes")
    if verb is None:
        return None
    change = ObjectChange(Wave.of(item), verb, item.key, before, after, tuple(remarks), loss)
    return change if verb is ChangeVerb.RECREATE and not is_expanded else _mark_irreversible(change, kinds)


def _is_adopted_permission(live: Raw, kinds: Kinds) -> bool:
    """No delete policy says whether such a resource is kept."""
    kind = Key.of(live)[:2]
    switch = find_switch(kinds[kind].orphanedBy, live) if kind in PERMISSION_KINDS else None
    return switch is not None and not switch.inherited


def _mark_irreversible(change: ObjectChange, kinds: Kinds) -> ObjectChange:
    """Marks the fields that can only grow. For an object without a resource, that rule concerns only rollbacks."""
    description = kinds[change.key[:2]]
    has_resource = description.data or description.external or change.key[:2] == STATEFUL_SET
    if not (has_resource and change.before and change.after):
        return change
    fields = []
    for path in (field.field for field in description.irreversible if field.grows):
        old, new = (list(field_values(obj, path)) for obj in (change.before, change.after))
        if len(old) == len(new) and old != new:
            fields.append(path)
    remarks = (f"the change of {path} cannot be undone" for path in fields)
    return change._replace(remarks=(*change.remarks, *remarks), irreversible=tuple(fields))


def _scales_away_pvcs(before: Raw, after: Raw) -> bool:
    return deletes_pvcs(after, "whenScaled") and after["spec"].get("replicas", 1) < before["spec"].get("replicas", 1)


def _classify(before: Raw | None, after: Raw | None, created: bool) -> ChangeVerb | None:
    if before is None or after is None:
        return ChangeVerb.DELETE if before else ChangeVerb.CREATE
    if created:
        return ChangeVerb.RECREATE
    if not have_same_owner(before, after):
        return ChangeVerb.ADOPT
    # An object that was given back to Helm or Flux still has the label of the earlier Component.
    if is_managed_by_other_tool(before) and not is_managed_by_other_tool(after):
        return ChangeVerb.ADOPT
    return None if comparable_content(before) == comparable_content(after) else ChangeVerb.CHANGE
