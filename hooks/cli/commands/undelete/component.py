"""Turns a Component that is being deleted back into a working one.

1. The annotation `undelete` pauses the deletion. Passes do not overlap, so nothing is deleted once the status shows it.
2. The command says what the deletion has done already (`component_report`), and saves the Component in the journal.
   If the user may not replace the Component, the command ends here, and leaves it paused (`missing_permission`).
3. A new Component replaces it, also paused, and gets its status (`component_status`) and Secrets (`component_secrets`).
4. Dependents whose deletion has begun are undeleted too, and the annotation is removed.

The dependents need no adoption, because their owner label follows from the Component's name. Each step can be repeated.
"""

from __future__ import annotations

from collections.abc import Iterable
from pathlib import Path

from hooks.cli.commands.undelete.cloud import undelete_cloud_object
from hooks.cli.commands.undelete.component_report import can_undelete, report_deletion, report_late_losses
from hooks.cli.commands.undelete.delete_hooks import stop_delete_hooks
from hooks.cli.commands.undelete.journal import UndeleteJournal
from hooks.cli.commands.undelete.missing_permission import DeletionPauser, advise_after_refusal
from hooks.cli.commands.undelete.pause_deletion import check_not_deleted_again
from hooks.cli.commands.undelete.replace_component import (
    check_replaceable,
    replace_component,
    request_pause,
    resume,
    wait_for_pause,
)
from hooks.cli.commands.undelete.requests import RefusedError
from hooks.cli.objects.cached_reader import CachedReader
from hooks.cli.objects.component_lookup import require_component
from hooks.cli.objects.deleters import find_pruner, is_namespace_deleting
from hooks.cli.objects.inventory import local_entries
from hooks.cli.objects.keys import display_order, is_component
from hooks.cli.objects.object_client import CommandError, ObjectClient, is_reconciled
from hooks.cli.objects.object_tree import sort_owners_first
from hooks.cli.objects.views import ObjectView, format_state
from hooks.cli.output.formatting import print_message, wrap_message
from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.results import RequestFailed
from hooks.common.text import capitalize
from hooks.component.model.names import UNDELETE
from hooks.component.model.status import Reason

_PAUSED = f"The deletion is paused while the Component has the annotation {UNDELETE}. Run the command again to finish"


async def undelete_component(objects: ObjectClient, journal: UndeleteJournal, key: Key) -> bool:
    """Finishes an interrupted run, and takes back a deletion that is left. Says whether everything is back."""
    results = []
    for file, (old,) in journal.find(objects.catalog, key).items():
        live = await objects.get(key)
        if live is None or live.uid != old.uid:  # otherwise the run starts again, with the edits since then
            results.append(await _finish(objects, journal, file, old))
    target = await objects.get(key)
    if target is None:
        raise CommandError(_too_late_message(key))
    if target.deleting:
        return await _start(objects, journal, target)
    if UNDELETE in target.annotations:
        raise CommandError(
            f"an undelete of {key} was interrupted on another machine or by another user: run the command again there"
        )
    if not results:
        print(f"{key} is not being deleted.")
    return all(results)


async def _start(objects: ObjectClient, journal: UndeleteJournal, target: ObjectView) -> bool:
    if await is_namespace_deleting(CachedReader(objects), target):
        raise CommandError(
            f"the Namespace of {target.key} is being deleted, so the Component cannot be created again. "
            "Save the data that you need, and apply the Component again when the Namespace is gone"
        )
    await check_not_deleted_again(objects, target)
    require_component(target.raw)  # an unreadable status is refused before the first write
    await request_pause(objects, target)
    try:
        if (old := await wait_for_pause(objects, target)) is None:
            print_message(capitalize(_too_late_message(target.key)))
            return False
        report = await report_deletion(objects, old)
    except CommandError as error:
        raise error.followed_by(_PAUSED) from None
    try:
        await check_replaceable(objects, old)
        file = journal.save([old], next(iter(journal.find(objects.catalog, old.key)), None))
    except RefusedError as error:
        pauser = DeletionPauser(objects)
        await pauser.pause_below(old, report)
        raise await advise_after_refusal(objects, error, list(pauser.components.values())) from None
    except CommandError as error:
        raise error.followed_by(_PAUSED) from None
    return await _finish(objects, journal, file, old, report.data_at_risk) and report.is_intact


async def _finish(
    objects: ObjectClient, journal: UndeleteJournal, file: Path, old: ObjectView, data_at_risk: Iterable[Key] = ()
) -> bool:
    try:
        await stop_delete_hooks(objects, require_component(old.raw))
        new = await replace_component(objects, old)
        is_complete = await _undelete_dependents(objects, journal, new)
        is_intact = await report_late_losses(objects, data_at_risk)
        await resume(objects, old, new)
    except CommandError as error:
        raise error.followed_by(f"Run the command again to finish; the Component is saved in {file}") from None
    UndeleteJournal.remove(file)
    live = await objects.wait_until(old.key, lambda obj: obj.reason != Reason.UNDELETING and is_reconciled(obj))
    if live is None or live.deleting:
        print_message(f"{old.key} was deleted again: stop the program that deletes it.")
        return False
    print(f"Undeleted: {format_state(live)}", *wrap_message(live.message), sep="\n", flush=True)
    return is_complete and is_intact


async def _undelete_dependents(objects: ObjectClient, journal: UndeleteJournal, component: ObjectView) -> bool:
    """Undeletes the cloud objects and Components. One that is lost must not keep the Component from working."""
    reader, results = CachedReader(objects), []
    unfinished = {obj.key for saved in journal.load_unfinished(objects.catalog).values() for obj in saved}
    keys = {key for key, _ in local_entries(component) if can_undelete(objects, key)} - {component.key}
    found = [await _read_dependent(reader, key) for key in sorted(keys, key=display_order)]
    deleting = sort_owners_first(obj for obj in found if obj and obj.deleting)
    for key in dict.fromkeys((*sorted(keys & unfinished, key=display_order), *(obj.key for obj in deleting))):
        live = await objects.get(key)
        if not (journal.find(objects.catalog, key) or (live and live.deleting)):  # it has come back with its owner
            continue
        try:
            if live is None or not await find_pruner(CachedReader(objects), live):
                undelete = undelete_component if is_component(key) else undelete_cloud_object
                results.append(await undelete(objects, journal, key))
        except CommandError as error:
            if journal.find(objects.catalog, key):
                raise
            print_message(error.message.with_cause(capitalize(error.message.cause)))
            results.append(False)
    return all(results)


async def _read_dependent(reader: CachedReader, key: Key) -> ObjectView | None:
    """Returns None if the dependent is gone, or if the user may not read it. `report_deletion` has named both."""
    try:
        return await reader.get_view(key)
    except RequestFailed as error:
        if error.failure.permanent:
            return None
        raise CommandError(f"cannot read {key}, whose deletion may continue: {error}") from None


def _too_late_message(key: Key) -> str:
    return f"too late for {key}: its deletion has finished. Apply its manifest again to install it anew"
