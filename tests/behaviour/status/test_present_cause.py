"""The message follows the cause of a failure also if the reason stays the same, and says when the next attempt is."""

from __future__ import annotations

import asyncio
import itertools
from typing import Any

import pytest
from starlette.responses import JSONResponse

from tests.support import kinds
from tests.support.system import CLOUD, System, running_system
from tests.support.types import Object

pytestmark = pytest.mark.every_kind


def answers(title: str) -> Object:
    return {"status": 409, "body": {"title": title, "status": 409}}


@pytest.mark.parametrize("kind", kinds.ALL)
@pytest.mark.without_consent
async def test_another_refusal_of_a_create_replaces_the_message(kind: str) -> None:
    """The reason is `Conflict` both times. The message ends with the time of the next attempt."""
    async with running_system() as system:
        item = await kinds.create_prerequisites(system, kind)
        match = {"method": "POST", "path": kinds.collection_pattern(kind)}
        await system.inject_faults({"match": match, "times": None, "then": answers("The quota is used up")})
        await system.apply(item)
        await system.until(lambda: says(system, kind, "The quota is used up"), within=10)
        await system.admin("DELETE", "faults")
        await system.inject_faults({"match": match, "times": None, "then": answers("The region is closed")})
        await system.until(lambda: says(system, kind, "The region is closed"), within=20)
        status = await system.status(kind, kinds.name(kind))
        assert status["message"].endswith(f"The operator retries at {status['nextAttemptTime']}")


async def says(system: System, kind: str, text: str) -> bool:
    return text in (await system.status(kind, kinds.name(kind))).get("message", "")


class Outage:
    """Answers 503 to every GET, with the titles in turn. Each response has another trace ID."""

    def __init__(self, system: System, *titles: str) -> None:
        self._titles, self._cloud, self._count = itertools.cycle(titles), system.net.hosts[CLOUD], itertools.count()
        system.net.hosts[CLOUD] = self

    async def __call__(self, scope: Any, receive: Any, send: Any) -> None:
        if scope["method"] != "GET":
            await self._cloud(scope, receive, send)
            return
        body = {"title": next(self._titles), "status": 503, "traceId": f"00-{next(self._count):032x}-00"}
        await JSONResponse(body, 503, media_type="application/problem+json")(scope, receive, send)

    def now(self, *titles: str) -> None:
        self._titles = itertools.cycle(titles)


async def messages(system: System, seconds: int) -> list[str]:
    """Returns the different messages of the VPC during this time, in order."""
    seen = []
    for _ in range(seconds):
        seen.append((await system.status("VPC", "shop"))["message"])
        await asyncio.sleep(1)
    return [text for text, _ in itertools.groupby(seen)]


async def test_the_message_of_an_outage_follows_its_cause() -> None:
    """New trace IDs do not change it. Another cause does, after two minutes at the latest."""
    async with running_system() as system:
        await system.set_quirks(neverSettle="VPC")
        await system.apply(*kinds.prerequisites("VPC"), kinds.subject("VPC"))
        await asyncio.sleep(10)
        outage = Outage(system, "The gateway is closed")
        await system.until(lambda: says(system, "VPC", "The gateway is closed"), within=20)
        assert len(await messages(system, 60)) == 1
        outage.now("The certificate has expired")
        await system.until(lambda: says(system, "VPC", "The certificate has expired"), within=135)


async def test_an_outage_with_changing_causes_does_not_write_a_status_for_each() -> None:
    async with running_system() as system:
        await system.set_quirks(neverSettle="VPC")
        await system.apply(*kinds.prerequisites("VPC"), kinds.subject("VPC"))
        await asyncio.sleep(10)
        Outage(system, "Bad Gateway", "Service Unavailable", "Gateway Time-out")
        await system.until(lambda: says(system, "VPC", "Cannot read the cloud"), within=20)
        assert len(await messages(system, 480)) <= 5
