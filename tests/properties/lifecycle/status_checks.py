"""The checks of the lifecycle machine after all faults have ended.

Each object matches the cloud or has a true message why not. Only resources of other owners have no object. There were
never duplicates. `message_checks` checks the messages.
"""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any

from hooks.fakes.aruba_cloud.resource import Resource
from tests.properties.lifecycle.choices import has_foreign_tag
from tests.properties.lifecycle.comparison import ObservedObject
from tests.properties.lifecycle.message_checks import CHECKS_BY_REASON
from tests.support.checks import condition, find_duplicates, is_deleting
from tests.support.system import System


async def find_problems(system: System, foreign: set[str]) -> list[str]:
    """Returns everything that is wrong. `foreign` are the IDs of resources that were created in the console."""
    now = system.simulator.world.settle()
    resources = {entry.id: entry for entry in system.simulator.world.store if entry.alive}
    items = await system.objects()
    objects = {(item["kind"], item["metadata"]["name"]): item for item in items}
    invalid = any(condition(item, "Ready").get("reason") == "ValidationFailed" for item in items)
    refused = await _refused_names(system) if invalid else set()
    found: list[str] = []
    for item in items:
        resource = resources.get(item.get("status", {}).get("resourceID", ""))
        observed = ObservedObject(item, resource, objects, resources, now, item["metadata"]["name"] in refused)
        reported = f"{observed.status.get('phase')}/{observed.ready.get('reason')} ({observed.message})"
        found += [f"{observed.name} says {reported}, but {text}" for text in _contradictions(observed)]
    recorded = {item.get("status", {}).get("resourceID") for item in items}
    found += list(_resources_without_object(resources, foreign, recorded))
    rows = await system.resources(include_deleted=True)
    return found + [f"duplicates: {a['kind']} {a['id']} {b['id']}" for a, b in find_duplicates(rows)]


async def _refused_names(system: System) -> set[str]:
    """Returns the names of the resources whose last write got a 400."""
    last: dict[str, int] = {}
    names = {row["id"]: row["name"] for row in await system.resources(include_deleted=True)}
    for call in await system.writes():
        body = call["requestBody"] if isinstance(call["requestBody"], dict) else {}
        ids = [names[part] for part in call["path"].split("/") if part in names]
        created = (body.get("metadata") or {}).get("name") if call["method"] == "POST" else None
        name = created or (ids[-1] if ids else "")
        last[name] = call["status"] or 0
    return {name for name, status in last.items() if status == 400}


def _resources_without_object(resources: dict[str, Resource], foreign: set[str], recorded: set[Any]) -> Iterator[str]:
    for item in resources.values():
        with_parents = {item.id, item.project.id, *([item.parent.id] if item.parent is not None else [])}
        if not with_parents & foreign and item.id not in recorded and not has_foreign_tag(item.tags):
            yield f"{item.kind.name} {item.name} {item.id} exists without an object"


def _contradictions(observed: ObservedObject) -> list[str]:
    if not observed.ready:
        return [f"it has no condition Ready: {observed.status}"]
    requested = observed.annotation("reconcile-at")
    if requested and not is_deleting(observed.item) and observed.status.get("lastHandledReconcileAt") != requested:
        return ["it has not handled reconcile-at"]
    if condition(observed.item, "Stalled")["status"] == observed.ready.get("status") == "True":
        return ["it is both Ready and Stalled"]
    if observed.ready.get("observedGeneration") != observed.item["metadata"]["generation"]:
        return ["its condition Ready is for another generation"]
    check = CHECKS_BY_REASON.get(str(observed.ready.get("reason")))
    return list(check(observed)) if check is not None else ["that reason must be temporary"]
