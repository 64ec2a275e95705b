"""Puts deletions on hold, and finds out whether that was in time (docs/troubleshooting.md).

The hold is `mode: observe`, together with the request for a new pass. Passes over one object do not overlap, and this
one reads the cloud. So its status shows any DELETE that left before the hold, and no other can follow. `suspend` would
not do: it reads nothing, and its status replaces the record of a DELETE.
"""

import json
from collections.abc import Iterator
from types import MappingProxyType

from hooks.aruba.model.annotations import DELETE_POLICY, MODE, SUSPEND, UNDELETE
from hooks.aruba.model.keys import cloud_key
from hooks.aruba.model.remedies import KEEP_RESOURCE
from hooks.cli.commands.undelete import remedies
from hooks.cli.objects.cached_reader import CachedReader
from hooks.cli.objects.deleters import advise_cancellation, find_deleter, find_pruner, is_namespace_deleting
from hooks.cli.objects.keys import is_component
from hooks.cli.objects.object_client import CommandError, ObjectClient, is_reconciled
from hooks.cli.objects.views import ObjectView, OwnerIndex
from hooks.common.clock import Polling
from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw
from hooks.common.kube_types.results import if_readable

HOLD_ANNOTATIONS = MappingProxyType({MODE: "observe", SUSPEND: "false"})
SOURCE_GRACE = 10.0
"""Seconds that a Component gets to notice a manifest that is back in its source."""


async def list_visible_objects(objects: ObjectClient, namespace: str) -> OwnerIndex:
    """Lists all namespaces, or only this one if the user may not see more."""
    path = objects.path(cloud_key("Project", "", ""))
    response = await if_readable(objects.cluster.request("GET", path, query={"limit": "1"}))
    forbidden = response is not None and response.status_code == 403
    return await objects.list_cloud_objects(namespace if forbidden else "")


async def check_can_undelete(objects: ObjectClient, target: ObjectView) -> None:
    """Refuses what is certain to fail, before anything is changed."""
    if target.deletion_sent and UNDELETE not in target.annotations:
        raise CommandError(too_late_message(target.key))
    if target.annotations.get(DELETE_POLICY, "delete") != "delete":
        raise CommandError(
            f"{target.key} has {DELETE_POLICY}: orphan, so its resource is kept and the deletion cannot be paused",
            *([remedies.ADOPT_AGAIN.advise(target.subject, id=target.resource_id)] if target.resource_id else ()),
        )
    await check_namespace_remains(objects, target)
    await check_not_deleted_again(objects, target)


async def check_namespace_remains(objects: ObjectClient, target: ObjectView) -> None:
    """Refuses a cloud object that could not be created again."""
    if await is_namespace_deleting(CachedReader(objects), target):
        cause = f"the Namespace of {target.key} is being deleted, so the object cannot be created again"
        if UNDELETE in target.annotations:
            cause += f". Its deletion is paused while it has the annotation {MODE}: observe"
        raise CommandError(f"{cause}. A kept resource can be imported elsewhere", KEEP_RESOURCE.advise(target.subject))


async def check_not_deleted_again(objects: ObjectClient, target: ObjectView) -> None:
    """Refuses a cloud object or Component that its owner or its own Component would delete again."""
    await check_no_deleting_owner(objects, target)
    polling = Polling(objects.cluster.clock, min(SOURCE_GRACE, objects.timeout), 1)
    while pruner := await find_pruner(CachedReader(objects), target):
        if not await polling.again():
            cause = f"{pruner.key} would delete {target.key} again, because the source that it has applied lacks it"
            cause += ". Put it back there first" if is_component(target.key) else ""
            raise CommandError(cause, *await advise_cancellation(CachedReader(objects), target))


async def check_no_deleting_owner(objects: ObjectClient, target: ObjectView) -> None:
    reader = CachedReader(objects)
    deleter = await find_deleter(reader, target)
    if deleter is not target:
        cause = f"{deleter.key} is being deleted, and would delete {target.key}{' again' * target.deleting}"
        raise CommandError(cause, *await advise_cancellation(reader, deleter))


def too_late_message(key: Key) -> str:
    return f"too late for {key}: the DELETE was sent to the cloud. Apply its manifest again to create a new resource"


async def hold_deletions(objects: ObjectClient, target: ObjectView) -> tuple[list[ObjectView], list[Key]]:
    """Returns the objects on hold, owners first, and those whose deletion continues because it was too late."""
    on_hold: dict[Key, ObjectView] = {}
    too_late: list[Key] = []
    while True:  # an owner deletes more children until it has seen its hold
        index = await list_visible_objects(objects, target.key.namespace)
        affected = {target.key: target} | {obj.key: obj for obj in _find_terminating(index, target.key, set())}
        new = [obj for key, obj in affected.items() if key not in on_hold and key not in too_late]
        if not new:
            return sorted(on_hold.values(), key=lambda obj: len(list(index.owners(obj.key)))), too_late
        on_hold |= await try_hold(objects, new)
        too_late += [obj.key for obj in new if obj.key not in on_hold]


async def try_hold(objects: ObjectClient, deleting: list[ObjectView]) -> dict[Key, ObjectView]:
    """Puts deletions on hold, and returns the objects for which no DELETE was sent. The other deletions continue."""
    for obj in deleting:
        await objects.patch_metadata(obj, lambda live: _hold_metadata(live, objects.reconcile_annotation(live.key)))
    on_hold: dict[Key, ObjectView] = {}
    for obj in deleting:
        live = await objects.wait_until(obj.key, is_reconciled)
        if live is not None and live.uid == obj.uid and not live.deletion_sent:
            on_hold[obj.key] = live
        else:
            await objects.patch_metadata(obj, lambda live: {"annotations": annotations_before_hold(live)})
    return on_hold


def _find_terminating(index: OwnerIndex, key: Key, visited: set[Key]) -> Iterator[ObjectView]:
    """Yields what is being deleted of this object, its dependents, and what they refer to.

    A volume that only waits for its server would be deleted in the moment in which the server's object is replaced.
    """
    if key in visited or key not in index.by_key:
        return
    visited.add(key)
    obj = index.by_key[key]
    if obj.deleting:
        yield obj
    targets = [ref for _, ref in obj.references if ref in index.by_key and index.by_key[ref].deleting]
    for other in (*(child.key for child in index.children(key)), *targets):
        yield from _find_terminating(index, other, visited)


def _hold_metadata(obj: ObjectView, request: dict[str, str]) -> Raw:
    current_values = {name: obj.annotations.get(name) for name in HOLD_ANNOTATIONS}
    originals = obj.annotations.get(UNDELETE) or json.dumps(current_values)
    return {"annotations": {**HOLD_ANNOTATIONS, **request, UNDELETE: originals}}


def annotations_before_hold(obj: ObjectView) -> dict[str, str | None]:
    """Returns the annotations that restore the policies from before the hold."""
    try:
        originals = dict(json.loads(obj.annotations.get(UNDELETE, "")))
    except (ValueError, TypeError):  # edited by hand: the hold is kept, which is the safe choice
        return {UNDELETE: None}
    return {UNDELETE: None, **{name: originals.get(name) for name in HOLD_ANNOTATIONS}}
