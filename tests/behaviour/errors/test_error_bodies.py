"""Error responses of any format reach the user as one readable line, with the right advice."""

from __future__ import annotations

import asyncio
import json
from itertools import pairwise
from typing import Any

import pytest

from tests.behaviour.errors.test_every_refusal import NAME, entries
from tests.support import kinds
from tests.support.backoff import assert_invalid_request_backoff
from tests.support.checks import condition
from tests.support.stubbed_cloud import ObjectPerResponse, StubbedCloud
from tests.support.system import System, running_system
from tests.support.types import Object

pytestmark = pytest.mark.every_kind("BlockStorage")

TRACE = "00-86dd2c3651e19162ea8007a9c961c43a-a89dcb232bcfacd4-00"
WRONG = "Name: Location Value: string not found."
FIELD, MESSAGE = WRONG.split(": ", 1)
ENTRY = {"field": FIELD, "message": MESSAGE}
PAGE = b"<html><head><style>b{}</style></head><body>\n<h1>Bad&nbsp;Gateway</h1><script>go()</script></body></html>"
ODD = 'in\x1b[31mred\x1b[0m\n{"level": "error"}\r\n\t%s {0}\x00\u202e end'


def problem(errors: Any, **more: Any) -> bytes:
    return json.dumps({"title": "Bad Request", "status": 400, "errors": errors, "traceId": TRACE, **more}).encode()


def entry(field: str = "field", message: str = "message") -> bytes:
    return problem([{field: FIELD, message: MESSAGE}])


MANY = [{"field": f"Field{n}", "message": "x" * 500} for n in range(5000)]
BODIES: dict[str, tuple[int, str, bytes]] = {
    "list": (400, "application/problem+json", entry()),
    "other keys": (400, "application/json", entry("fieldName", "errorMessage")),
    "third keys": (400, "text/json", entry("propertyName", "errorMessage")),
    "dictionary": (400, "application/json", problem({FIELD: [MESSAGE]})),
    "text in dictionary": (400, "application/json", problem({FIELD: MESSAGE})),
    "wrapped": (400, "application/json", b'{"error": ' + entry() + b"}"),
    "said to be text": (400, "text/plain", entry()),
    "said to be a page": (400, "text/html", entry()),
    "marked": (400, "application/json", b"\xef\xbb\xbf" + entry()),
    "another status inside": (400, "application/json", problem([ENTRY], status=200)),
    "invalid UTF-8": (400, "application/json", entry().replace(b"Bad", b"B\xff\xfed")),
    "2 MB before it": (
        400,
        "application/json",
        problem([{"field": FIELD, "message": MESSAGE}], detail="d" * 2_000_000),
    ),
    "2 MB of entries": (400, "application/json", problem([{"field": FIELD, "message": MESSAGE}, *MANY])),
    "hostile": (400, "application/json", problem([{"field": FIELD, "message": MESSAGE}], detail=ODD)),
}
"""Each of these bodies has a field, a message and a trace ID."""
OTHERS: dict[str, tuple[int, str, bytes, str]] = {
    "page": (502, "text/html", PAGE, "Bad Gateway"),
    "page as JSON": (503, "application/json", PAGE, "Bad Gateway"),
    "page of 2 MB": (502, "text/html", PAGE + b"<p>x</p>\n" * 250_000, "Bad Gateway"),
    "array": (500, "application/json", b'["first", {"field": "Name"}]', '["first", {"field": "Name"}]'),
    "plain text": (500, "text/plain", b"out of \xff\n order", "out of \ufffd order"),
    "nothing": (500, "application/json", b"", "HTTP 500"),
    "empty object": (500, "application/json", b"{}", "HTTP 500"),
    "null": (500, "application/json", b"null", "HTTP 500"),
    "too deep": (500, "application/json", b"[" * 200_000, "HTTP 500"),
    "asleep": (503, "application/json", problem([ENTRY]), TRACE),
    "short": (404, "text/html", b"<h1>404", "404"),
}
"""Unusual bodies, with the text that the message must contain."""
LINE = 1024 + 400
"""The cloud's text with at most 1024 characters, and the operator's own with its advice."""


def answers() -> dict[str, Object]:
    rows = {**BODIES, **{name: row[:3] for name, row in OTHERS.items()}}
    return {
        name: {"status": status, "bytes": content, "headers": {"content-type": media}}
        for name, (status, media, content) in rows.items()
    }


def wanted(name: str) -> list[str]:
    """Returns the texts that the message must contain."""
    return [WRONG, TRACE, "HTTP 400"] if name in BODIES else [OTHERS[name][3], f"HTTP {OTHERS[name][0]}"]


def readable(name: str, status: Object) -> None:
    """Checks that the message has all texts, no line is too long, and the status is small enough for Kubernetes."""
    missing = [text for text in wanted(name) if text not in status["message"]]
    assert missing == [], (name, status["message"])
    for text in (status["message"], *(item["message"] for item in status["conditions"])):
        assert len(text) <= LINE, name
        assert text.isprintable(), (name, text)
    assert len(json.dumps(status).encode()) < 32 * 1024, name


async def told_cleanly(system: System) -> None:
    """Checks that Events keep Kubernetes' size limit and that every log line is a JSON object."""
    events = [event["message"] for event in await system.events()]
    assert events != []
    assert [text for text in events if len(text) > 1024 or not text.isprintable()] == []
    assert all(isinstance(json.loads(line), dict) for line in system.log.getvalue().splitlines())


MOMENTS = [("VPC", "create"), ("BlockStorage", "change"), ("ElasticIP", "delete")]


@pytest.mark.parametrize(("kind", "moment"), MOMENTS)
@pytest.mark.field_case(35)
async def test_error_bodies_of_rejected_writes(kind: str, moment: str) -> None:
    """The message has field, text and trace ID if there are any. The HTTP status counts, not the one in the body."""
    async with running_system() as system:
        crowd = ObjectPerResponse(system, kind, answers())
        if moment == "create":
            await crowd.start_responding(by_id=False)
            await crowd.apply()
        else:
            await crowd.apply()
            await system.until(system.all_active)
            await crowd.start_responding(by_id=True)
            for name in crowd.names:
                await (crowd.edit(name) if moment == "change" else crowd.delete(name))
        await asyncio.sleep(20)
        unclear = {name for name in OTHERS if moment == "create" and OTHERS[name][0] >= 500}
        for name in crowd.names:
            status = (await crowd.shown(name))["status"]
            if name not in unclear:  # if the result of a create is unknown, the message says that instead
                readable(name, status)
            reason = (await crowd.ready(name))["reason"]
            assert (reason in ("ValidationFailed", "DeleteRefused")) == (name in BODIES), (name, reason)
        await told_cleanly(system)


@pytest.mark.field_case(35)
async def test_error_bodies_of_failed_reads() -> None:
    """An Active object shows the same message and keeps its ID."""
    async with running_system(environ={"ARUBA_LISTING_AGE": "10s"}) as system:
        resource = await kinds.create_subject(system, "VPC")
        front = StubbedCloud(system)
        for name, then in answers().items():
            front.reads = then
            await asyncio.sleep(12)
            shown = await system.get("VPC", kinds.name("VPC")) or {}
            readable(name, shown["status"])
            assert (shown["status"]["phase"], shown["status"]["resourceID"]) == ("Active", resource), name
            front.reads = None
            await system.until(lambda: _available(system), within=30, every=1)
        assert await system.writes((await system.calls())[-1]["n"]) == []
        await told_cleanly(system)


async def _available(system: System) -> bool:
    shown = await system.get("VPC", kinds.name("VPC")) or {}
    ready = condition(shown, "Ready")
    return (ready["status"], ready["message"]) == ("True", "Active Synchronized - OK")


ORDER = ("Ecommerce.SubscriptionServices.OrderId", "invalid")


@pytest.mark.parametrize("kind", kinds.ALL)
@pytest.mark.without_consent
@pytest.mark.field_case(36)
async def test_the_account_blocks_a_create(kind: str) -> None:
    """The object shows `AccountOrBilling`, not a wrong spec. The operator retries at growing intervals.

    If the spec is invalid too, the object shows that instead.
    """
    bodies = {"order": entries(ORDER), "order and spec": entries(ORDER, NAME)}
    async with running_system() as system:
        crowd = ObjectPerResponse(system, kind, {name: {"status": 400, "body": body} for name, body in bodies.items()})
        await crowd.start_responding(by_id=False)
        await crowd.apply()
        await asyncio.sleep(500)
        spec = await crowd.ready("order and spec"), condition(await crowd.shown("order and spec"), "Stalled")
        assert [spec[0]["reason"], spec[1]["status"]] == ["ValidationFailed", "True"]
        assert_invalid_request_backoff(await crowd.attempt_times("order and spec"), attempts=9)
        assert (await crowd.ready("order"))["reason"] == "AccountOrBilling"
        assert (await crowd.shown("order"))["status"]["phase"] == "Creating"
        await nobody_needed(crowd)
        await asyncio.sleep(2500)
        await nobody_needed(crowd)
        pauses = [later - earlier for earlier, later in pairwise(await crowd.attempt_times("order"))]
        assert 10 <= len(pauses) <= 30
        grown = [pause for pause in pauses if pause > 10]
        assert [pair for pair in pairwise(grown) if pair[1] < 0.6 * pair[0]] == []
        assert 230 <= pauses[-1] <= 370
        crowd.front.answers.clear()
        await system.until(lambda: _active(crowd), within=370, every=5)


async def nobody_needed(crowd: ObjectPerResponse) -> None:
    shown = await crowd.shown("order")
    assert condition(shown, "Stalled")["status"] == "False"
    assert ": ".join(ORDER) in shown["status"]["message"]


async def _active(crowd: ObjectPerResponse) -> bool:
    return (await crowd.ready("order"))["status"] == "True"


@pytest.mark.parametrize("kind", ["BlockStorage", "ElasticIP", "Project"])
@pytest.mark.field_case(36)
async def test_the_account_blocks_an_update(kind: str) -> None:
    """The resource stays unchanged until the account is fixed."""
    async with running_system() as system:
        crowd = ObjectPerResponse(system, kind, {"order": {"status": 400, "body": entries(ORDER)}})
        await crowd.apply()
        await system.until(system.all_active)
        await crowd.start_responding(by_id=True)
        resource = await crowd.id("order")
        await crowd.edit("order")
        await asyncio.sleep(500)
        ready, shown = await crowd.ready("order"), await crowd.shown("order")
        assert (ready["status"], ready["reason"]) == ("False", "AccountOrBilling")
        await nobody_needed(crowd)
        assert (shown["status"]["phase"], shown["status"]["resourceID"]) == ("Updating", resource)
        assert 8 <= len(await crowd.attempt_times("order")) <= 20
        crowd.front.answers.clear()
        await system.until(lambda: _active(crowd), within=370, every=5)
