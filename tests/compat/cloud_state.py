"""Reads what an upgrade must keep of the Aruba operator's objects, and asks for passes over them."""

from __future__ import annotations

import re

from tests.compat.trees import by_kind_and_name
from tests.support.checks import is_active_and_ready
from tests.support.manifests import name_of
from tests.support.schedules import SCHEDULE
from tests.support.system import System
from tests.support.types import Object

LASTING_STATUS_FIELD = re.compile(r"^origin$|IDs?$|[aA]ddress")
DIGEST_FIELDS = ("appliedSpec", "builtFrom")


def lasting_fields(items: list[Object]) -> dict[str, Object]:
    """Returns the UID and spec of each object, and the fields of its status that identify its resource.

    An object at rest must also keep its digests, because the operator takes another digest for an edit.
    """
    fields = {}
    for key, item in by_kind_and_name(items).items():
        stored = item.get("status", {})
        status = {name: value for name, value in stored.items() if value and LASTING_STATUS_FIELD.search(name)}
        if is_active_and_ready(item):
            status |= {name: stored[name] for name in DIGEST_FIELDS if name in stored}
        fields[key] = {"uid": item["metadata"]["uid"], "spec": item["spec"], "status": status}
    return fields


async def reconcile_now(system: System, items: list[Object], request: str) -> None:
    """Makes the operator compare these objects with the cloud, and waits until it has confirmed that for each."""
    for item in items:
        await system.annotate(item["kind"], name_of(item), reconcile_at=request)

    async def all_confirmed() -> bool:
        live = by_kind_and_name(await system.objects())
        return all(live[key]["status"].get("lastHandledReconcileAt") == request for key in by_kind_and_name(items))

    await system.until(all_confirmed)


async def until_active(system: System, *items: Object) -> None:
    """Waits until these objects are Active and Ready. Other objects may have any state."""

    async def all_active() -> bool:
        live = by_kind_and_name(await system.objects())
        return all(is_active_and_ready(live[key]) for key in by_kind_and_name(list(items)))

    await system.until(all_active)


async def until_phase(system: System, kind: str, name: str, *phases: str) -> None:
    async def has_phase() -> bool:
        return (await system.status(kind, name)).get("phase") in phases

    await system.until(has_phase)


async def run_schedule(system: System, request: str) -> str:
    """Asks the schedule `leap-day` for a run, waits until the new copy is Active, and returns its name."""
    earlier = (await system.status(SCHEDULE, "leap-day")).get("lastCopy")
    await system.annotate(SCHEDULE, "leap-day", run_at=request)

    async def new_copy() -> str | None:
        latest = (await system.status(SCHEDULE, "leap-day")).get("lastCopy")
        return latest if latest != earlier else None

    name = await system.until(new_copy)
    await until_phase(system, "Snapshot", name, "Active")
    return name
