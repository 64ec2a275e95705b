"""The message follows the cause of a failure also if the reason stays the same, and says when the next attempt is."""

from __future__ import annotations

import asyncio
import itertools

import pytest

from tests.support import kinds
from tests.support.faults import inject, matching, respond_unavailable
from tests.support.kinds import apply_with_create_fault, inject_create_fault, subject_status, until_message
from tests.support.system import CLOUD, System, running_system
from tests.support.types import Object

pytestmark = pytest.mark.every_kind


def conflict_response(title: str) -> Object:
    return {"status": 409, "body": {"title": title, "status": 409}}


@pytest.mark.parametrize("kind", kinds.WITH_ID)
@pytest.mark.not_for_restore_kinds  # a restore sends a second create only with a new consent
async def test_another_refusal_of_a_create_replaces_the_message(kind: str) -> None:
    """The reason is `Conflict` both times. The message ends with the time of the next attempt."""
    async with running_system() as system:
        await apply_with_create_fault(system, kind, conflict_response("The quota is used up"))
        await until_message(system, kind, "The quota is used up", within=10)
        await system.admin("DELETE", "faults")
        await inject_create_fault(system, kind, conflict_response("The region is closed"))
        await until_message(system, kind, "The region is closed", within=20)
        status = await subject_status(system, kind)
        assert status["message"].endswith(f"The operator retries at {status['nextAttemptTime']}")


async def distinct_messages(system: System, seconds: int) -> list[str]:
    """Returns the different messages of the VPC during this time, in order."""
    seen = []
    for _ in range(seconds):
        seen.append((await system.status("VPC", "shop"))["message"])
        await asyncio.sleep(1)
    return [text for text, _ in itertools.groupby(seen)]


async def test_the_message_of_an_outage_follows_its_cause() -> None:
    """New trace IDs do not change the message. Another cause does, after two minutes at the latest."""
    async with running_system() as system:
        await system.set_quirks(neverSettle="VPC")  # its operations never finish
        await system.apply(*kinds.prerequisites("VPC"), kinds.subject("VPC"))
        await asyncio.sleep(10)
        outage = inject(system.net, CLOUD, respond_unavailable("The gateway is closed"), matching("GET"))
        await until_message(system, "VPC", "The gateway is closed", within=35)
        assert len(await distinct_messages(system, seconds=60)) == 1
        outage.remove()
        inject(system.net, CLOUD, respond_unavailable("The certificate has expired"), matching("GET"))
        await until_message(system, "VPC", "The certificate has expired", within=135)  # 120 s, and the next read


async def test_an_outage_with_changing_causes_does_not_write_a_status_for_each() -> None:
    async with running_system() as system:
        await system.set_quirks(neverSettle="VPC")
        await system.apply(*kinds.prerequisites("VPC"), kinds.subject("VPC"))
        await asyncio.sleep(10)
        changing_causes = respond_unavailable("Bad Gateway", "Service Unavailable", "Gateway Time-out")
        inject(system.net, CLOUD, changing_causes, matching("GET"))
        await until_message(system, "VPC", "Cannot read the cloud", within=35)
        assert len(await distinct_messages(system, seconds=480)) <= 5  # one every two minutes
