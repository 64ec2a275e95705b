"""Puts deletions on hold, and finds out whether that was in time (docs/how-to/daily.md).

The hold is `mode: observe`, together with the request for a new pass. Passes over one object do not overlap, and this
one reads the cloud. So its status shows any DELETE that left before the hold, and no other can follow. `suspend` would
not do: it reads nothing, and its status replaces the record of a DELETE.
"""

from __future__ import annotations

import json
from collections.abc import Iterator
from types import MappingProxyType

from hooks.aruba.model.annotations import DELETE_POLICY, MODE, SUSPEND, UNDELETE
from hooks.cli.shared.hierarchy import Family, Key, Member
from hooks.cli.shared.objects import CommandError, Objects, reconciled
from hooks.meta.objects import Raw
from hooks.meta.outcomes import KubeFailure

HOLD = MappingProxyType({MODE: "observe", SUSPEND: "false"})


async def relatives(objects: Objects, namespace: str) -> Family:
    """Lists all namespaces, or only this one if the user may not see more."""
    path = objects.path(Key("Project", "", ""))
    answer = await objects.cluster.ask("GET", path, query={"limit": "1"})
    forbidden = not isinstance(answer, KubeFailure) and answer.status_code == 403
    return await objects.family(namespace if forbidden else "")


async def check_possible(objects: Objects, target: Member) -> None:
    """Refuses what is certain to fail, before anything is changed."""
    if target.deletion_sent and UNDELETE not in target.annotations:
        raise CommandError(too_late(target.key))
    if target.annotations.get(DELETE_POLICY, "delete") != "delete":
        raise CommandError(
            f"{target.key} has {DELETE_POLICY}: orphan, so its resource stays and its deletion cannot be held. "
            "When it is gone, adopt the resource with: kubectl aruba import"
        )
    top = one = target
    while one.owner is not None and (owner := await objects.get(one.owner)) is not None:
        one, top = owner, owner if owner.deleting else top
    if top is not target:
        raise CommandError(
            f"{top.key} would delete {target.key} again. Run: kubectl aruba undelete {top.key.arguments}"
        )


def too_late(key: Key) -> str:
    return f"too late for {key}: the DELETE was sent to the cloud. Apply its manifest again for a new resource"


async def hold(objects: Objects, target: Member) -> tuple[list[Member], list[Key]]:
    """Returns the objects on hold, owners first, and those whose deletion continues because it was too late."""
    held: dict[Key, Member] = {}
    lost: list[Key] = []
    while True:  # an owner deletes more children until it has seen its hold
        family = await relatives(objects, target.key.namespace)
        concerned = {target.key: target} | {one.key: one for one in _concerned(family, target.key, set())}
        new = [one for key, one in concerned.items() if key not in held and key not in lost]
        if not new:
            return sorted(held.values(), key=lambda one: len(list(family.owners(one.key)))), lost
        held |= await in_time(objects, new)
        lost += [one.key for one in new if one.key not in held]


async def in_time(objects: Objects, deleting: list[Member]) -> dict[Key, Member]:
    """Puts these on hold, and returns those for which no DELETE was sent. The others continue."""
    for one in deleting:
        await objects.change(one, lambda live: _on_hold(live, objects.new_pass(live.key)))
    held: dict[Key, Member] = {}
    for one in deleting:
        live = await objects.until(one.key, reconciled)
        if live is not None and live.uid == one.uid and not live.deletion_sent:
            held[one.key] = live
        else:
            await objects.change(one, lambda live: {"annotations": without_hold(live)})
    return held


def _concerned(family: Family, key: Key, seen: set[Key]) -> Iterator[Member]:
    """Yields what is being deleted of this object, its dependents, and what they refer to.

    A volume that only waits for its server would be deleted in the moment in which the server's object is replaced.
    """
    if key in seen or key not in family.members:
        return
    seen.add(key)
    one = family.members[key]
    if one.deleting:
        yield one
    needed = [named for _, named in one.references if named in family.members and family.members[named].deleting]
    for other in (*(child.key for child in family.children(key)), *needed):
        yield from _concerned(family, other, seen)


def _on_hold(one: Member, new_pass: dict[str, str]) -> Raw:
    before = one.annotations.get(UNDELETE) or json.dumps({name: one.annotations.get(name) for name in HOLD})
    return {"annotations": {**HOLD, **new_pass, UNDELETE: before}}


def without_hold(one: Member) -> dict[str, str | None]:
    """Returns the annotations that restore the policies from before the hold."""
    try:
        before = dict(json.loads(one.annotations.get(UNDELETE, "")))
    except (ValueError, TypeError):  # edited by hand: the hold stays, which is the safe choice
        return {UNDELETE: None}
    return {UNDELETE: None, **{name: before.get(name) for name in HOLD}}
