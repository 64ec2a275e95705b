"""Tests a DELETE that the cloud accepts but cannot finish: the object says why, and the DELETE is repeated slowly."""

from __future__ import annotations

import asyncio
from itertools import pairwise

import pytest

from tests.support import kinds
from tests.support.backoff import times_of
from tests.support.checks import condition
from tests.support.kinds import is_subject_gone, live_subject
from tests.support.system import System, running_system

pytestmark = pytest.mark.every_kind

KINDS_WITH_STATE = [kind for kind in kinds.WITH_STATE if kind != "SecurityRule"]  # the cloud reports their state
FAILURE_REASON = "the storage node does not respond"


async def keep_failing_deletion(system: System, resource: str) -> None:
    """Lets the deletion fail whenever it is under way."""
    while True:
        await asyncio.sleep(4)
        rows = {row["id"]: row["state"] for row in await system.resources()}
        if rows.get(resource) == "Deleting":
            await system.admin("POST", f"resources/{resource}", {"state": "Failed", "failureReason": FAILURE_REASON})


@pytest.mark.sample(1)
@pytest.mark.parametrize("kind", KINDS_WITH_STATE)
@pytest.mark.needs_tags_or_region  # also leaves out the kinds whose API gives no reason for a failure
async def test_a_deletion_that_fails_is_stalled_and_repeated_slowly(kind: str) -> None:
    """The pauses grow from one minute to about five. The deletion finishes when the provider has repaired the cause."""
    async with running_system() as system:
        resource = await kinds.create_subject(system, kind)
        await system.set_quirks(neverSettle=kind)  # its operations never finish
        failing = asyncio.ensure_future(keep_failing_deletion(system, resource))
        await system.delete(kind, kinds.name(kind))
        await system.until(lambda: is_stalled(system, kind), within=15)
        status = (await live_subject(system, kind))["status"]
        assert (status["phase"], FAILURE_REASON in status["message"]) == ("Deleting", True)
        assert status["details"]["cause"].endswith(f"The operator retries at {status['nextAttemptTime']}")
        await asyncio.sleep(1800)
        assert await is_stalled(system, kind)
        times = times_of(await system.calls(method="DELETE"))
        pauses = [later - earlier for earlier, later in pairwise(times)]
        assert min(pauses) >= 60
        assert 240 <= max(pauses) <= 430  # five minutes, with jitter
        failing.cancel()
        await system.set_quirks(neverSettle=None)
        await system.until(lambda: is_subject_gone(system, kind), within=400, every=2)


async def is_stalled(system: System, kind: str) -> bool:
    item = await live_subject(system, kind)
    return (condition(item, "Ready")["reason"], condition(item, "Stalled")["status"]) == ("CloudFailed", "True")


async def test_an_unknown_state_during_a_deletion_causes_no_further_deletes() -> None:
    """The cloud shows a state that the operator does not know. The DELETE is repeated once a minute at most."""
    async with running_system() as system:
        resource = await kinds.create_subject(system, "VPC")
        await system.set_quirks(neverSettle="VPC")
        await system.delete("VPC", "shop")
        await asyncio.sleep(1)
        for _ in range(10):
            await system.admin("POST", f"resources/{resource}", {"state": "Dismantling"})
            await asyncio.sleep(5)
        assert len(await system.calls(method="DELETE")) == 1
