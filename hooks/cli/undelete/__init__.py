"""`undelete`: takes back a deletion whose DELETE has not been sent to the cloud."""

from __future__ import annotations

import os
from argparse import ArgumentParser, Namespace
from pathlib import Path

from hooks.aruba.model.annotations import MODE, SUSPEND
from hooks.aruba.model.phases import Phase
from hooks.cli.shared.arguments import NAMES, add_scope, add_timeout, run_with, select
from hooks.cli.shared.hierarchy import Key, Member
from hooks.cli.shared.objects import CommandError, Objects, reconciled
from hooks.cli.shared.text import paragraph, state
from hooks.cli.undelete.holding import check_possible, hold, in_time, relatives, too_late, without_hold
from hooks.cli.undelete.journal import Journal
from hooks.cli.undelete.replacing import check_replaceable, relabel, replace
from hooks.meta.text import sentence

EXAMPLES = """
%(prog)s blockstorage/web1-data
%(prog)s project shop -n shop
"""


def add_arguments(parser: ArgumentParser) -> None:
    parser.add_argument("names", nargs="+", metavar="OBJECT", help=NAMES)
    add_timeout(parser)
    add_scope(parser)


def run(args: Namespace) -> int:
    """Returns 0 if every object has its resource back, else 1."""
    return run_with("undelete", args, work)


async def work(objects: Objects, namespace: str, args: Namespace) -> int:
    journal = Journal(objects.cluster.server, os.environ)
    saved = {one.key: one for held in journal.unfinished(objects.catalog).values() for one in held}
    known = saved | (await objects.family(namespace)).members
    chosen = select(objects.catalog, known.values(), args.names, namespace, unique=True)
    results = [await _undelete(objects, journal, one.key) for one in chosen]
    return 0 if all(results) else 1


async def _undelete(objects: Objects, journal: Journal, key: Key) -> bool:
    """Finishes an interrupted run, and takes back a deletion that is left."""
    earlier = journal.unfinished(objects.catalog).items()
    results = [
        await _resume(objects, journal, file, held) for file, held in earlier if key in (one.key for one in held)
    ]
    target = await objects.get(key)
    if target is None:
        raise CommandError(too_late(key))
    if not target.deleting:
        if not results:
            print(f"{key} is not being deleted.")
        return all(results)
    await check_possible(objects, target)
    try:
        held, lost = await hold(objects, target)
        for one in held:
            await check_replaceable(objects, one)
        file = journal.save(held)
    except CommandError as fault:
        way_out = f"Objects with {MODE}: observe stay on hold. Run the command again, or remove that to delete them"
        raise CommandError(f"{fault}. {way_out}") from None
    for gone in lost:
        print(*paragraph(sentence(too_late(gone)), ""), sep="\n")
    if target.reason == "ChildrenExist":
        print("The deletion of its dependents had begun. Apply your manifests again to create those that are gone.")
    return await _finish(objects, file, held) and not lost


async def _resume(objects: Objects, journal: Journal, file: Path, held: list[Member]) -> bool:
    """Confirms the holds again, because anything may have happened since the interruption."""
    left: list[Member] = []
    for old in held:
        live = await objects.get(old.key)
        if live is None or live.uid != old.uid:
            left.append(old)
        elif await in_time(objects, [live]):
            left.append(live)  # with the edits since then
        else:
            print(*paragraph(sentence(too_late(old.key)), ""), sep="\n")
    return await _finish(objects, journal.save(left, file), left) and len(left) == len(held)


async def _finish(objects: Objects, file: Path, held: list[Member]) -> bool:
    try:
        for old in held:
            await replace(objects, old)
        for old in held:
            await _relabel_users(objects, old)
    except CommandError as fault:
        raise CommandError(f"{fault}. Run the command again to finish; the objects are saved in {file}") from None
    Journal.forget(file)
    results = [await _confirm(objects, old) for old in held]
    return all(results)


async def _relabel_users(objects: Objects, old: Member) -> None:
    """The operator does this for all dependents except those that are suspended or being deleted."""
    family = await relatives(objects, old.key.namespace)
    for user in family.users(old.key):
        if (user.suspended or user.deleting) and old.key in family.members:
            await relabel(objects, user, old, family.members[old.key])


async def _confirm(objects: Objects, old: Member) -> bool:
    """Waits until the new object shows the resource or a failure, and prints that."""
    suspended = without_hold(old).get(SUSPEND) not in (None, "false")

    def settled(new: Member) -> bool:
        found = bool(new.resource_id) or not old.resource_id or new.phase == Phase.FAILED
        return new.suspended if suspended else reconciled(new) and found

    if not suspended and (live := await objects.get(old.key)):
        await objects.annotate(live, objects.new_pass(live.key))
    new = await objects.until(old.key, settled)
    if new is None:
        print(f"{old.key} was deleted again: stop the program that deletes it.")
        return False
    back = not new.deleting and new.phase != Phase.FAILED and (suspended or old.resource_id in ("", new.resource_id))
    print(f"{'Undeleted' if back else 'Needs attention'}: {state(new)}", *paragraph(new.message), sep="\n", flush=True)
    return back
