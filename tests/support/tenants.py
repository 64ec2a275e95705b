"""A system in Vault mode with two tenants that have their own credentials, and checks of what the operator refuses."""

from __future__ import annotations

from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from copy import deepcopy
from typing import Any

from tests.support import kinds
from tests.support.checks import condition
from tests.support.system import GROUP, PLURALS, System, running_system
from tests.support.types import Object
from tests.support.vault import FakeVault, vault_options

OWN_TENANT, OTHER_TENANT = "ARU-000001", "t-200"
"""The tenant of the subjects in `kinds`, and another one."""
CLIENTS = {OWN_TENANT: "one", OTHER_TENANT: "two"}  # the client ID of each tenant


@asynccontextmanager
async def two_tenants(**environ: str) -> AsyncIterator[System]:
    """Starts a system in Vault mode. Client `one` belongs to `OWN_TENANT`, and `two` to `OTHER_TENANT`.

    Neither client sees the projects of the other.
    """
    vault = FakeVault(**{OWN_TENANT: ("one", "s1"), OTHER_TENANT: ("two", "s2")})  # client ID and secret
    async with running_system(**vault_options(vault, **environ)) as system:
        await system.admin("POST", "tokens", {"clients": {"one": "s1", "two": "s2"}})
        yield system


async def annotate_subject(system: System, kind: str, **annotations: str | None) -> None:
    """Annotates the subject, as everybody with write access to it can."""
    await system.annotate(kind, kinds.name(kind), **annotations)


async def ready_reason(system: System, kind: str, namespace: str = "default") -> str:
    """Returns the reason of the subject's Ready condition."""
    item = await system.get(kind, kinds.name(kind), namespace) or {}
    return str(condition(item, "Ready").get("reason"))


async def until_subject_has_reason(
    system: System, kind: str, reason: str, namespace: str = "default", within: float = 40
) -> Object:
    """Waits until the subject's condition Ready has this reason, and returns the subject."""
    return await system.until_reason(kind, kinds.name(kind), reason, namespace, within)


async def last_call_or_login_number(system: System) -> int:
    """Returns the number of the last call to the cloud, including token requests."""
    rows = await system.admin("GET", "calls")
    return int(rows[-1]["n"]) if rows else 0


async def requests_since(system: System, n: int) -> list[Object]:
    """Returns all later calls, including token requests."""
    return list(await system.admin("GET", f"calls?since={n}"))


def assert_refused(item: Object, reason: str) -> None:
    """Checks that the operator refused the spec before any request and that a person must act.

    An object without a resource has the phase Failed, and one with a resource stays Active.
    """
    phase = "Active" if item["status"].get("resourceID") else "Failed"
    assert item["status"]["phase"] == phase
    phase_condition = condition(item, phase)
    assert (phase_condition["status"], phase_condition["reason"]) == ("True", "IntentionValidationFailed")
    found = condition(item, "Ready")
    assert (found["status"], found["reason"]) == ("False", reason)
    assert condition(item, "Stalled")["status"] == "True"


def in_namespace(item: Object, namespace: str) -> Object:
    """Returns the object in another Namespace. Its references stay the same."""
    item = deepcopy(item)
    item["metadata"]["namespace"] = namespace
    return item


def store_without_validation(system: System, item: Object, **spec: Any) -> None:
    """Stores values that the API server would reject, as an older schema might have accepted them."""
    changed = deepcopy(item)
    changed["spec"] |= spec
    changed["metadata"]["generation"] += 1
    system.kubernetes._store.put(f"{PLURALS[item['kind']]}.{GROUP}", changed)
