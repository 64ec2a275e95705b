"""Helpers that compare the operator with Aruba's Go operator: the subject's phase, and faults for its requests."""

from __future__ import annotations

from tests.support import kinds
from tests.support.checks import phase_conditions
from tests.support.kinds import live_subject
from tests.support.system import System
from tests.support.tag_in_name import name_and_tags
from tests.support.types import Object

SHORT_LISTING_AGE = {"ARUBA_LISTING_AGE": "10s"}
"""An `environ` with which the operator reads the cloud every ten seconds."""
REFUSAL = {  # the body of the cloud's 400
    "title": "One or more validation errors occurred.",
    "status": 400,
    "errors": [{"field": "Tag", "message": "length must be at least 4"}],
}


async def phase_and_reason(system: System, kind: str) -> str:
    """Returns `<phase>/<reason>` of every phase condition that is True."""
    true = [phase for phase in phase_conditions(await live_subject(system, kind)).values() if phase["status"] == "True"]
    return ", ".join(f"{item['type']}/{item['reason']}" for item in true if item["type"] != "ChangeRefused")


async def until_phase(system: System, kind: str, wanted: str, within: float = 30) -> None:
    """Waits until `phase_and_reason` returns the wanted text."""

    async def reached() -> bool:
        return await phase_and_reason(system, kind) == wanted

    await system.until(reached, within)


def match_create(kind: str) -> Object:
    """Matches create requests of a kind, for faults."""
    return {"method": "POST", "path": kinds.collection_pattern(kind)}


def match_item(kind: str, method: str) -> Object:
    """Matches requests to single resources of a kind, for faults."""
    return {"method": method, "path": f"/{kinds.KINDS[kind].collection.name}/[^/]+$"}


def is_create_of(call: Object, kind: str) -> bool:
    """Checks whether a call tries to create the subject's resource."""
    collection = call["method"] == "POST" and call["path"].endswith(f"/{kinds.KINDS[kind].collection.name}")
    return collection and name_and_tags(call["requestBody"])["name"] == kinds.name(kind)


async def apply_with_rejected_create(system: System, kind: str) -> None:
    """Lets the cloud reject each POST of the subject with field errors, and waits until the status shows it."""
    item = await kinds.create_prerequisites(system, kind)
    await system.inject_faults({"match": match_create(kind), "then": {"status": 400, "body": REFUSAL}})
    await system.apply(item)
    await until_phase(system, kind, "Failed/ValidationFailed")
