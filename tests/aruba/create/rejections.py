from __future__ import annotations

from tests.support import kinds
from tests.support.checks import condition
from tests.support.system import System
from tests.support.types import Object


async def calls_to_collection(system: System, kind: str, since: int = 0) -> list[Object]:
    """Returns all calls about resources of a kind."""
    return await system.calls(since, path=f"/{kinds.KINDS[kind].collection.name}")  # such as "vpcs"


async def rejection_message(system: System, kind: str, name: str, phase: str = "Failed") -> str:
    """Returns the message of an object whose spec the operator refuses before any call."""
    live = await system.get(kind, name) or {}
    assert (live["status"]["phase"], condition(live, "Stalled")["status"]) == (phase, "True")
    assert condition(live, phase)["reason"] == "IntentionValidationFailed"
    assert condition(live, "Ready")["reason"] == "IntentionValidationFailed"
    return str(live["status"]["message"])
