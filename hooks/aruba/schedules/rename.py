"""Renames a schedule: the new one marks the old one, relabels its copies, and records that it has finished.

Afterwards the old name is free, and a later schedule with that name keeps its copies.
"""

from collections.abc import Sequence
from datetime import timedelta
from typing import NamedTuple

from hooks.aruba.engine.act.outcome import patch_other
from hooks.aruba.engine.read.other_object import OtherObject
from hooks.aruba.model.annotations import HANDED_OVER, SCHEDULE_LABEL
from hooks.aruba.model.moves import moved_from
from hooks.aruba.schedules.model import SCHEDULE
from hooks.aruba.schedules.schedule import Schedule
from hooks.common.kube_types.object_meta import ObjectMeta
from hooks.common.kube_types.results import Stale
from hooks.common.reconcile.ports import KubePort

LONGEST_RESTORE = timedelta(hours=1)
"""The most time between the first and the last object of one restore."""


class ScheduleRename(NamedTuple):
    """What the annotation `moved-from` of a schedule means now."""

    old_name: str = ""
    """The earlier name; empty if there is none, or if another schedule uses it."""
    takes_copies: bool = False
    """Whether the copies with the label of that name belong to this schedule."""
    unmarked: ObjectMeta | None = None
    """The old schedule, if it does not know of the rename yet."""


async def read_schedule_meta(namespace: str, name: str, kube: KubePort) -> ObjectMeta | None:
    raw = await kube.get_object(SCHEDULE.plural, namespace, name)
    return None if raw is None else ObjectMeta.model_validate(raw["metadata"])


async def read_rename(
    schedule: Schedule, copies: Sequence[OtherObject], restoring: bool, kube: KubePort
) -> ScheduleRename:
    """Reads the old schedule. One that is not older than this one only uses the name again.

    A restore loses the record of a finished rename. So a restored schedule takes nothing from objects that were
    restored with it.
    """
    meta, status = schedule.meta, schedule.status
    if (named := moved_from(meta)) is None:
        return ScheduleRename()
    old = await read_schedule_meta(*named, kube)
    if old is not None and _successor_name(old) == meta.name:
        return ScheduleRename(named.name, takes_copies=True)
    earlier = [old] if old else [copy.meta for copy in copies if copy.schedule == named.name]
    is_restored = restoring and schedule.is_new and not any(_age(item, meta) > LONGEST_RESTORE for item in earlier)
    may_begin = not is_restored and status.get("movedFrom") != named.name
    if old is None:
        return ScheduleRename(named.name, takes_copies=may_begin)
    is_predecessor = may_begin and _age(old, meta) > timedelta()
    return ScheduleRename(named.name, takes_copies=True, unmarked=old) if is_predecessor else ScheduleRename()


def _age(earlier: ObjectMeta, later: ObjectMeta) -> timedelta:
    """Returns how old the first object was when the second one was created."""
    if earlier.creationTimestamp is None or later.creationTimestamp is None:
        return timedelta.max if earlier.creationTimestamp else timedelta()  # a plan has not created the second one
    return later.creationTimestamp - earlier.creationTimestamp


async def take_over(
    meta: ObjectMeta, old: ObjectMeta | None, copies: Sequence[OtherObject], kube: KubePort
) -> Stale | None:
    """Stops the old schedule, and then gives its copies the label of the new one."""
    if old and (stale := await _mark(old, meta.path, kube)):
        return stale
    for copy in copies:
        if stale := await patch_other(copy, {}, {SCHEDULE_LABEL: meta.name}, kube):
            return stale
    return None


async def find_successor(meta: ObjectMeta, kube: KubePort) -> str | Stale:
    """Returns the name of the schedule that has taken this one over; empty if this one should run.

    If the successor is gone, the mark is removed, so that the source does not remain without new copies.
    """
    if not (name := _successor_name(meta)):
        return ""
    if await read_schedule_meta(meta.namespace or "", name, kube) is not None:
        return name
    return await _mark(meta, None, kube) or ""


def _successor_name(meta: ObjectMeta) -> str:
    return meta.annotations.get(HANDED_OVER, "").partition(" ")[0].partition("/")[2]


async def _mark(old: ObjectMeta, successor: str | None, kube: KubePort) -> Stale | None:
    annotations = {HANDED_OVER: successor and f"{successor} {old.uid}"}
    outcome = await kube.patch_metadata(old.fenced(SCHEDULE.plural), annotations, {})
    return outcome if isinstance(outcome, Stale) else None
