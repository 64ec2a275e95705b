"""Creates objects in the states in which Aruba's Go operator leaves them."""

from __future__ import annotations

from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from typing import Any, NamedTuple

from tests.support import kinds
from tests.support.adoption import create_orphaned_resources, kind_and_name
from tests.support.console import last_call_number
from tests.support.system import API, HOOKS, PLURALS, System, running_system
from tests.support.types import Object

TRANSITION_TIME = "2026-06-01T08:00:00Z"


class GoState(NamedTuple):
    """The state in which the Go operator left an object. `visited` has its phases and their reasons, in order."""

    visited: tuple[tuple[str, str], ...]
    has_id: bool = True
    has_resource: bool = True

    @property
    def phase(self) -> str:
        return self.visited[-1][0]


CREATED_PHASES = (("Pending", "Synchronized"), ("Creating", "Synchronized"))
ACTIVE = GoState((*CREATED_PHASES, ("Active", "Synchronized")))
WITHOUT_ID = {
    f"creating, {reason}": GoState((("Pending", "Synchronized"), ("Creating", reason)), has_id=False)
    for reason in ("ShallSynchronize", "Synchronizing", "Synchronized")
} | {
    "timed out while creating": GoState(
        (("Pending", "Synchronized"), ("Creating", "Failed"), ("Failed", "Failed")), has_id=False
    )
}
"""The status has no ID yet, but the resource exists and can be found by its name."""


def go_status(go_state: GoState, item: Object, ids: dict[tuple[str, str], str]) -> Object:
    """Returns the status in the Go operator's format: without message, phaseStartTime and Ready."""
    conditions = [
        {
            "type": phase,
            "status": "True" if phase == go_state.phase else "False",
            "reason": reason,
            "message": f"{phase} {reason} - OK",
            "lastTransitionTime": TRANSITION_TIME,
            "observedGeneration": 1,
        }
        for phase, reason in go_state.visited
    ]
    resource_id = {"resourceID": ids[kind_and_name(item)]} if go_state.has_id else {}
    parents = {}
    for field in kinds.KINDS[item["kind"]].references:
        value = item["spec"].get(field.name)
        if field.to is not None and value:
            found = [ids[field.to.kind, entry["name"]] for entry in (value if isinstance(value, list) else [value])]
            parents[field.id_field] = found if field.many else found[0]  # for example vpcID, or subnetIDs
    return {"phase": go_state.phase, "observedGeneration": 1, "conditions": conditions, **resource_id, **parents}


async def apply_go_object(system: System, go_state: GoState, item: Object, ids: dict[tuple[str, str], str]) -> None:
    """Creates the object as the Go operator left it."""
    kind = item["kind"]
    item["metadata"]["finalizers"] = [go_operator_finalizer(kind)]
    await system.apply(item)
    url = f"{API}/namespaces/default/{PLURALS[kind]}/{item['metadata']['name']}"
    live = (await system.kube.get(url)).json()
    response = await system.kube.put(f"{url}/status", json={**live, "status": go_status(go_state, item, ids)})
    assert response.status_code == 200, response.text


def go_operator_finalizer(kind: str) -> str:
    return f"{kind.lower()}.arubacloud.com/finalizer"


@asynccontextmanager
async def left_by_go(kind: str, go_state: GoState, **spec: Any) -> AsyncIterator[tuple[System, str, int]]:
    """Creates the subject as the Go operator left it, and everything it needs as Active.

    Yields the system, the ID of the resource and the number of the last cloud call. The webhooks are unreachable.
    """
    async with running_system() as system:
        if "tags" in spec:  # other tags are drift only if the cloud shows tags
            await system.set_quirks(dropsTags={})  # the cloud shows the tags of all kinds
        items = [*kinds.prerequisites(kind), kinds.subject(kind)]
        ids = await create_orphaned_resources(system, *items)
        if not go_state.has_resource:
            await system.admin("DELETE", f"resources/{ids[kind, kinds.name(kind)]}")
        system.net.cut(HOOKS)  # until `start_webhooks`
        for item in kinds.prerequisites(kind):
            await apply_go_object(system, ACTIVE, item, ids)
        await apply_go_object(system, go_state, kinds.subject(kind, **spec), ids)
        since = await last_call_number(system)
        yield system, ids[kind, kinds.name(kind)], since


def start_webhooks(system: System) -> None:
    system.operator = system.start_hooks()
