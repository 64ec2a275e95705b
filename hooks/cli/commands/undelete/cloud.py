"""Takes back the deletion of a cloud object whose DELETE has not been sent to the cloud.

It first pauses the deletion (`pause_deletion`), saves the objects (`journal`), and recreates them (`recreate`).
"""

from __future__ import annotations

from pathlib import Path

from hooks.aruba.model.annotations import MODE, SUSPEND
from hooks.aruba.model.phases import Phase
from hooks.cli.commands.undelete.journal import UndeleteJournal
from hooks.cli.commands.undelete.pause_deletion import (
    annotations_before_hold,
    check_can_undelete,
    check_namespace_remains,
    check_no_deleting_owner,
    hold_deletions,
    list_visible_objects,
    too_late_message,
    try_hold,
)
from hooks.cli.commands.undelete.recreate import (
    RESUME_TIMEOUT,
    check_can_relabel,
    check_replaceable,
    recreate_object,
    relabel_user,
)
from hooks.cli.commands.undelete.requests import RefusedError
from hooks.cli.objects.cached_reader import CachedReader
from hooks.cli.objects.deleters import advise_cancellation
from hooks.cli.objects.object_client import CommandError, ObjectClient, is_reconciled
from hooks.cli.objects.views import ObjectView, OwnerIndex, format_state
from hooks.cli.output.formatting import print_message, wrap_message
from hooks.common.advice import Message
from hooks.common.kube_types.keys import Key
from hooks.common.text import capitalize


async def undelete_cloud_object(objects: ObjectClient, journal: UndeleteJournal, key: Key) -> bool:
    """Finishes an interrupted run, and takes back a deletion that is left."""
    interrupted = journal.find(objects.catalog, key).items()
    results = [await _resume_interrupted(objects, journal, file, on_hold) for file, on_hold in interrupted]
    target = await objects.get(key)
    if target is None:
        raise CommandError(too_late_message(key))
    if not target.deleting:
        if not results:
            await check_no_deleting_owner(objects, target)
            print(f"{key} is not being deleted.")
        return all(results)
    await check_can_undelete(objects, target)
    try:
        on_hold, too_late = await hold_deletions(objects, target)
        await _check_all_replaceable(objects, on_hold)
        file = journal.save(on_hold)
    except CommandError as error:
        await check_namespace_remains(objects, await objects.get(key) or target)  # it may have been deleted meanwhile
        step = "Run the command again"
        if isinstance(error, RefusedError):
            step = "Run the command again with that permission, or ask a cluster administrator to run it"
        advice = f"{step}. To delete the objects instead, remove that annotation"
        raise error.followed_by(f"Objects with {MODE}: observe remain on hold. {advice}") from None
    for late_key in too_late:
        print(*wrap_message(capitalize(too_late_message(late_key)), ""), sep="\n")
    if target.reason == "ChildrenExist":
        print_message("The deletion of its dependents had already begun. Apply your manifests again to recreate them.")
    return await _replace_held(objects, file, on_hold) and not too_late


async def _check_all_replaceable(objects: ObjectClient, on_hold: list[ObjectView]) -> None:
    """Tries the writes as dry runs. Once an old object is removed, a refusal would leave its resource without one."""
    if not on_hold:
        return
    index = await list_visible_objects(objects, on_hold[0].key.namespace)
    for old in on_hold:
        await check_replaceable(objects, old)
        for user in _users_to_relabel(index, old):
            await check_can_relabel(objects, user, old)


async def _resume_interrupted(
    objects: ObjectClient, journal: UndeleteJournal, file: Path, on_hold: list[ObjectView]
) -> bool:
    """Confirms the holds again, because anything may have happened since the interruption."""
    remaining: list[ObjectView] = []
    not_removed: list[ObjectView] = []
    for old in on_hold:
        await check_namespace_remains(objects, old)
    for old in on_hold:
        live = await objects.get(old.key)
        if live is None or live.uid != old.uid:
            remaining.append(old)
        elif await try_hold(objects, [live]):
            remaining.append(live)  # with the edits since then
            not_removed.append(live)
        else:
            print(*wrap_message(capitalize(too_late_message(old.key)), ""), sep="\n")
    await _check_all_replaceable(objects, not_removed)
    return await _replace_held(objects, journal.save(remaining, file), remaining) and len(remaining) == len(on_hold)


async def _replace_held(objects: ObjectClient, file: Path, on_hold: list[ObjectView]) -> bool:
    still_deleting: dict[Key, ObjectView] = {}
    try:
        for old in on_hold:
            await recreate_object(objects, old)
        for old in on_hold:
            users = await _relabel_users(objects, old)
            still_deleting |= {user.key: user for user in users if user.deleting and not user.deletion_sent}
    except CommandError as error:
        if on_hold:
            await check_namespace_remains(objects, on_hold[0])
        raise error.followed_by(f"Run the command again to finish; the objects are saved in {file}") from None
    UndeleteJournal.remove(file)
    results = [await _wait_and_report(objects, old) for old in on_hold]
    for user in still_deleting.values():
        cause = f"{user.key} refers to an undeleted object, but is still being deleted"
        print_message(Message(cause, await advise_cancellation(CachedReader(objects), user)))
    return all(results)


def _users_to_relabel(index: OwnerIndex, old: ObjectView) -> list[ObjectView]:
    """Returns the users that are suspended or being deleted. The operator relabels all others."""
    return [user for user in index.users(old.key) if (user.suspended or user.deleting) and old.key in index.by_key]


async def _relabel_users(objects: ObjectClient, old: ObjectView) -> list[ObjectView]:
    index = await list_visible_objects(objects, old.key.namespace)
    users = _users_to_relabel(index, old)
    for user in users:
        await relabel_user(objects, user, old, index.by_key[old.key])
    return users


async def _wait_and_report(objects: ObjectClient, old: ObjectView) -> bool:
    """Waits until the new object shows the resource or a failure, and prints that."""
    suspended = annotations_before_hold(old).get(SUSPEND) not in (None, "false")
    live = await objects.get(old.key)
    # After it has copied the status, `recreate_object` has waited. So this is the Namespace's suspension, or a setting.
    suspended |= bool(live and live.suspended and live.resource_id)
    clock = objects.cluster.clock
    resumed_by = clock.monotonic() + (0 if suspended else RESUME_TIMEOUT)

    def is_settled(new: ObjectView) -> bool:
        if new.suspended:
            return clock.monotonic() >= resumed_by
        has_result = bool(new.resource_id) or not old.resource_id or new.phase == Phase.FAILED
        return not suspended and is_reconciled(new) and has_result

    if not suspended and live:
        await objects.annotate(live, objects.reconcile_annotation(live.key))
    new = await objects.wait_until(old.key, is_settled)
    if new is None:
        print_message(f"{old.key} was deleted again: stop the program that deletes it.")
        return False
    has_resource = new.suspended or old.resource_id in ("", new.resource_id)
    is_back = not new.deleting and new.phase != Phase.FAILED and has_resource
    headline = f"{'Undeleted' if is_back else 'Needs attention'}: {format_state(new)}"
    print(headline, *wrap_message(new.message), sep="\n", flush=True)
    return is_back
