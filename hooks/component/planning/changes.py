"""Names what the writes of a plan mean for each object."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from enum import StrEnum
from typing import NamedTuple

from hooks.component.engine.report.diff import content
from hooks.component.model.names import OWNER_ID
from hooks.component.model.status import Item, Key
from hooks.component.planning.shadow import Write
from hooks.meta.objects import Raw


class Verb(StrEnum):
    CREATE = "create"
    CHANGE = "change"
    RECREATE = "re-create"
    ADOPT = "adopt"
    DELETE = "delete"
    ORPHAN = "orphan"


class Wave(NamedTuple):
    """All waves that apply come before those that delete."""

    deletes: bool
    order: int

    @classmethod
    def of(cls, item: Item) -> Wave:
        return cls(True, item.deleteOrder) if item.since else cls(False, item.applyOrder)


class Change(NamedTuple):
    wave: Wave
    verb: Verb
    key: Key
    before: Raw | None = None
    after: Raw | None = None
    remarks: tuple[str, ...] = ()

    @property
    def differs(self) -> bool:
        return not self.before or not self.after or content(self.before) != content(self.after)


def changes(writes: Sequence[Write], items: Mapping[Key, Item], unchecked: Mapping[Key, str]) -> Iterator[Change]:
    """Yields one change for each object, unless only the operator's marks change. `items` are the last records."""
    by_key: dict[Key, list[Write]] = {}
    for write in writes:
        by_key.setdefault(write.key, []).append(write)
    for key, some in by_key.items():
        item = items.get(key)
        if item is None:  # a missing Namespace
            wave = min(Wave.of(one) for one in items.values() if one.namespace == key.name)
            yield Change(wave, Verb.CREATE, key, remarks=("is not in the manifests, and will never be deleted",))
            continue
        before, after = some[0].before, next((one.after for one in reversed(some) if one.after), None)
        verb = _verb(before, after, created=any(one.before is None for one in some))
        remarks = [f"not checked: {unchecked[key]}"] if key in unchecked else []
        if remarks and before:
            remarks.append("defaults look like removed fields")
        if verb is Verb.ADOPT and before and (owner := _owner(before, "annotations")):
            remarks.append(f"is taken from Component {owner.partition('/')[2]}")
        if after and some[-1].after is None:
            verb = verb or Verb.DELETE
            remarks.append("is deleted when it has done its work")
        if verb:
            yield Change(Wave.of(item), verb, key, before, after, tuple(remarks))


def _verb(before: Raw | None, after: Raw | None, created: bool) -> Verb | None:
    if before is None or after is None:
        return Verb.DELETE if before else Verb.CREATE
    if created:
        return Verb.RECREATE
    if _owner(before, "labels") != _owner(after, "labels"):
        return Verb.ADOPT
    return None if content(before) == content(after) else Verb.CHANGE


def _owner(obj: Raw, where: str) -> str:
    return str((obj["metadata"].get(where) or {}).get(OWNER_ID, ""))
