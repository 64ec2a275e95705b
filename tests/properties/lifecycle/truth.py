"""The checks of the lifecycle machine after all faults have ended.

Each object matches the cloud or has a true message why not. Only resources of other owners have no object. There were
never duplicates. `messages` checks the messages.
"""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any

from hooks.fakes.aruba_cloud.resource import Resource
from tests.properties.lifecycle import strange
from tests.properties.lifecycle.case import Case, leaving
from tests.properties.lifecycle.messages import TRUTHS
from tests.support.checks import condition, find_duplicates
from tests.support.system import System


async def faults(system: System, foreign: set[str]) -> list[str]:
    """Returns everything that is wrong. `foreign` are the IDs of resources that were created in the console."""
    now = system.simulator.world.settle()
    living = {entry.id: entry for entry in system.simulator.world.store if entry.alive}
    items = await system.objects()
    objects = {(item["kind"], item["metadata"]["name"]): item for item in items}
    invalid = any(condition(item, "Ready").get("reason") == "ValidationFailed" for item in items)
    refused = await _refused(system) if invalid else set()
    found: list[str] = []
    for item in items:
        resource = living.get(item.get("status", {}).get("resourceID", ""))
        case = Case(item, resource, objects, living, now, item["metadata"]["name"] in refused)
        said = f"{case.kind} {case.name} says {case.status.get('phase')}/{case.ready.get('reason')} ({case.message})"
        found += [f"{said}, but {fault}" for fault in untrue(case)]
    recorded = {item.get("status", {}).get("resourceID") for item in items}
    found += list(_left(living, foreign, recorded))
    rows = await system.resources(everything=True)
    return found + [f"two with one tag: {a['kind']} {a['id']} {b['id']}" for a, b in find_duplicates(rows)]


async def _refused(system: System) -> set[str]:
    """Returns the names of the resources whose last write got a 400."""
    last: dict[str, int] = {}
    names = {row["id"]: row["name"] for row in await system.resources(everything=True)}
    for call in await system.writes():
        body = call["requestBody"] if isinstance(call["requestBody"], dict) else {}
        ids = [names[part] for part in call["path"].split("/") if part in names]
        made = (body.get("metadata") or {}).get("name") if call["method"] == "POST" else None
        name = made or (ids[-1] if ids else "")
        last[name] = call["status"] or 0
    return {name for name, status in last.items() if status == 400}


def _left(living: dict[str, Resource], foreign: set[str], recorded: set[Any]) -> Iterator[str]:
    for item in living.values():
        above = {item.id, item.project.id, *([item.parent.id] if item.parent is not None else [])}
        if not above & foreign and item.id not in recorded and not strange(item.tags):
            yield f"{item.kind.name} {item.name} {item.id} lives without an object"


def untrue(case: Case) -> list[str]:
    """Returns what is wrong with the status of an object."""
    if not case.ready:
        return [f"it has said nothing yet: {case.status}"]
    asked = case.annotation("reconcile-at")
    if asked and not leaving(case.item) and case.status.get("lastHandledReconcileAt") != asked:
        return ["it was asked to look again and has not"]
    told = condition(case.item, "Stalled")["status"], case.ready.get("status")
    if told == ("True", "True"):
        return ["it is both Ready and Stalled"]
    if case.ready.get("observedGeneration") != case.item["metadata"]["generation"]:
        return ["it speaks of another generation"]
    judge = TRUTHS.get(str(case.ready.get("reason")))
    return list(judge(case)) if judge is not None else ["that cannot last"]
