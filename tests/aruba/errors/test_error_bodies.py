"""Tests that error responses of any format reach the user as one readable line, with the right advice."""

from __future__ import annotations

import asyncio
import json
from itertools import pairwise
from typing import Any

import pytest

from tests.support import kinds
from tests.support.backoff import assert_invalid_request_backoff
from tests.support.checks import condition
from tests.support.console import last_call_number
from tests.support.kinds import live_subject
from tests.support.refusals import NAME_ERROR, field_errors  # (field, message); a body of such pairs
from tests.support.reports import parse_log
from tests.support.stubbed_cloud import ObjectPerResponse, StubbedCloud
from tests.support.system import System, running_system
from tests.support.types import Object

pytestmark = pytest.mark.every_kind("BlockStorage")

TRACE_ID = "00-86dd2c3651e19162ea8007a9c961c43a-a89dcb232bcfacd4-00"
FIELD_ERROR = "Name: Location Value: string not found."
FIELD, MESSAGE = FIELD_ERROR.split(": ", 1)
ERROR_ENTRY = {"field": FIELD, "message": MESSAGE}
HTML_PAGE = b"<html><head><style>b{}</style></head><body>\n<h1>Bad&nbsp;Gateway</h1><script>go()</script></body></html>"
CONTROL_CHARACTERS = 'in\x1b[31mred\x1b[0m\n{"level": "error"}\r\n\t%s {0}\x00\u202e end'


def problem_body(errors: Any, **more: Any) -> bytes:
    return json.dumps({"title": "Bad Request", "status": 400, "errors": errors, "traceId": TRACE_ID, **more}).encode()


def body_with_keys(field: str = "field", message: str = "message") -> bytes:
    return problem_body([{field: FIELD, message: MESSAGE}])


MANY_ERRORS = [{"field": f"Field{n}", "message": "x" * 500} for n in range(5000)]
BODIES: dict[str, tuple[int, str, bytes]] = {
    "list": (400, "application/problem+json", body_with_keys()),
    "key fieldName": (400, "application/json", body_with_keys("fieldName", message="errorMessage")),
    "key propertyName": (400, "text/json", body_with_keys("propertyName", message="errorMessage")),
    "dictionary": (400, "application/json", problem_body({FIELD: [MESSAGE]})),
    "text in dictionary": (400, "application/json", problem_body({FIELD: MESSAGE})),
    "wrapped": (400, "application/json", b'{"error": ' + body_with_keys() + b"}"),
    "JSON as text/plain": (400, "text/plain", body_with_keys()),
    "JSON as text/html": (400, "text/html", body_with_keys()),
    "byte order mark": (400, "application/json", b"\xef\xbb\xbf" + body_with_keys()),
    "another status inside": (400, "application/json", problem_body([ERROR_ENTRY], status=200)),
    "invalid UTF-8": (400, "application/json", body_with_keys().replace(b"Bad", b"B\xff\xfed")),
    "2 MB of detail": (400, "application/json", problem_body([ERROR_ENTRY], detail="d" * 2_000_000)),
    "2 MB of entries": (400, "application/json", problem_body([ERROR_ENTRY, *MANY_ERRORS])),
    "control characters": (400, "application/json", problem_body([ERROR_ENTRY], detail=CONTROL_CHARACTERS)),
}
"""HTTP status, media type and body. Each of these bodies has a field, a message and a trace ID."""
UNUSUAL_BODIES: dict[str, tuple[int, str, bytes, str]] = {
    "page": (502, "text/html", HTML_PAGE, "Bad Gateway"),
    "HTML as application/json": (503, "application/json", HTML_PAGE, "Bad Gateway"),
    "page of 2 MB": (502, "text/html", HTML_PAGE + b"<p>x</p>\n" * 250_000, "Bad Gateway"),
    "array": (500, "application/json", b'["first", {"field": "Name"}]', '["first", {"field": "Name"}]'),
    "plain text": (500, "text/plain", b"out of \xff\n order", "out of \ufffd order"),
    "nothing": (500, "application/json", b"", "HTTP 500"),
    "empty object": (500, "application/json", b"{}", "HTTP 500"),
    "null": (500, "application/json", b"null", "HTTP 500"),
    "JSON nested too deeply": (500, "application/json", b"[" * 200_000, "HTTP 500"),
    "503 with field errors": (503, "application/json", problem_body([ERROR_ENTRY]), TRACE_ID),
    "truncated page": (404, "text/html", b"<h1>404", "404"),
}
"""HTTP status, media type, body, and the text that the object's message must contain."""
MAX_MESSAGE_LENGTH = 1024 + 400
"""The cloud's text has at most 1024 characters. The operator's own text and advice come on top."""


def all_responses() -> dict[str, Object]:
    rows = {**BODIES, **{name: row[:3] for name, row in UNUSUAL_BODIES.items()}}
    return {
        name: {"status": status, "bytes": content, "headers": {"content-type": media}}
        for name, (status, media, content) in rows.items()
    }


def expected_texts(name: str) -> list[str]:
    if name in BODIES:
        return [FIELD_ERROR, TRACE_ID, "HTTP 400"]
    status, _, _, text = UNUSUAL_BODIES[name]
    return [text, f"HTTP {status}"]


def assert_readable(name: str, status: Object) -> None:
    """Checks that the message has all texts, no line is too long, and the status is small enough for Kubernetes."""
    missing = [text for text in expected_texts(name) if text not in status["message"]]
    assert missing == [], (name, status["message"])
    for text in (status["message"], *(item["message"] for item in status["conditions"])):
        assert len(text) <= MAX_MESSAGE_LENGTH, name
        assert text.isprintable(), (name, text)
    assert len(json.dumps(status).encode()) < 32 * 1024, name


async def assert_events_and_log_are_clean(system: System) -> None:
    """Checks that Events keep Kubernetes' size limit and that every log line is a JSON object."""
    events = await system.event_messages()
    assert events != []
    assert [text for text in events if len(text) > 1024 or not text.isprintable()] == []
    assert all(isinstance(record, dict) for record in parse_log(system.log))


WRITES = [("VPC", "create"), ("BlockStorage", "change"), ("ElasticIP", "delete")]  # a kind for each sort of write


@pytest.mark.sample(2)
@pytest.mark.parametrize(("kind", "write"), WRITES)
@pytest.mark.field_case(35)
async def test_any_error_body_of_a_rejected_write_becomes_a_readable_message(kind: str, write: str) -> None:
    """The message has field, text and trace ID if there are any. The HTTP status counts, not the one in the body."""
    async with running_system() as system:
        objects = ObjectPerResponse(system, kind, all_responses())
        if write == "create":
            await objects.start_responding(by_id=False)  # a new resource is matched by its name
            await objects.apply()
        else:
            await objects.apply()
            await system.until(system.all_active)
            await objects.start_responding(by_id=True)
            for name in objects.names:
                await (objects.edit(name) if write == "change" else objects.delete(name))
        await asyncio.sleep(20)
        unclear = {name for name in UNUSUAL_BODIES if write == "create" and UNUSUAL_BODIES[name][0] >= 500}
        for name in objects.names:
            status = (await objects.live_object(name))["status"]
            if name not in unclear:  # if the result of a create is unknown, the message says that instead
                assert_readable(name, status)
            reason = (await objects.ready(name))["reason"]
            assert (reason in ("ValidationFailed", "DeleteRefused")) == (name in BODIES), (name, reason)
        await assert_events_and_log_are_clean(system)


@pytest.mark.field_case(35)
async def test_any_error_body_of_a_failed_read_becomes_a_readable_message() -> None:
    """The object shows the cloud's error, but stays Active and keeps its resource ID."""
    async with running_system(environ={"ARUBA_LISTING_AGE": "10s"}) as system:  # frequent reads of the cloud
        resource = await kinds.create_subject(system, "VPC")
        cloud, since = StubbedCloud(system), await last_call_number(system)
        for name, response in all_responses().items():
            cloud.reads = response  # the response to every GET
            await system.until(lambda: kinds.subject_message(system, "VPC"), within=45, every=3)
            item = await live_subject(system, "VPC")
            assert_readable(name, item["status"])
            assert (item["status"]["phase"], item["status"]["resourceID"]) == ("Active", resource), name
            cloud.reads = None
            await system.until(lambda: is_available(system), within=30, every=1)
        assert await system.writes(since) == []
        await assert_events_and_log_are_clean(system)


async def is_available(system: System) -> bool:
    ready = condition(await live_subject(system, "VPC"), "Ready")
    return (ready["status"], ready["message"]) == ("True", "Active Synchronized - OK")


BILLING_ERROR = ("Ecommerce.SubscriptionServices.OrderId", "invalid")


@pytest.mark.sample(1)
@pytest.mark.parametrize("kind", kinds.WITH_ID)
@pytest.mark.not_for_restore_kinds
@pytest.mark.field_case(36)
async def test_a_create_waits_while_the_account_has_a_billing_problem(kind: str) -> None:
    """The object shows `AccountOrBilling`, not a wrong spec. The operator retries at growing intervals.

    If the spec is invalid too, the object shows that instead.
    """
    errors = {"billing": [BILLING_ERROR], "billing and spec": [BILLING_ERROR, NAME_ERROR]}
    responses = {name: {"status": 400, "body": field_errors(*entries)} for name, entries in errors.items()}
    async with running_system() as system:
        objects = ObjectPerResponse(system, kind, responses)
        await objects.start_responding(by_id=False)
        await objects.apply()
        await asyncio.sleep(500)
        conditions = (
            await objects.ready("billing and spec"),
            condition(await objects.live_object("billing and spec"), "Stalled"),
        )
        assert [conditions[0]["reason"], conditions[1]["status"]] == ["ValidationFailed", "True"]
        assert_invalid_request_backoff(await objects.attempt_times("billing and spec"), attempts=9)  # by 310 s
        assert (await objects.ready("billing"))["reason"] == "AccountOrBilling"
        assert (await objects.live_object("billing"))["status"]["phase"] == "Creating"
        await assert_billing_error_without_stall(objects)
        await asyncio.sleep(2500)
        await assert_billing_error_without_stall(objects)
        pauses = [later - earlier for earlier, later in pairwise(await objects.attempt_times("billing"))]
        assert 10 <= len(pauses) <= 30  # in 50 minutes
        long_pauses = [pause for pause in pauses if pause > 10]
        # No pause shrinks, except by jitter.
        assert [pair for pair in pairwise(long_pauses) if pair[1] < 0.6 * pair[0]] == []
        assert 230 <= pauses[-1] <= 370  # five minutes, with jitter
        objects.cloud_stub.responses.clear()  # the cloud responds normally again
        await system.until(lambda: has_recovered(objects), within=370, every=5)


async def assert_billing_error_without_stall(objects: ObjectPerResponse) -> None:
    item = await objects.live_object("billing")
    assert condition(item, "Stalled")["status"] == "False"
    assert ": ".join(BILLING_ERROR) in item["status"]["message"]


async def has_recovered(objects: ObjectPerResponse) -> bool:
    return (await objects.ready("billing"))["status"] == "True"


@pytest.mark.sample(1)
@pytest.mark.parametrize("kind", ["BlockStorage", "ElasticIP", "Project"])
@pytest.mark.field_case(36)
async def test_an_update_waits_while_the_account_has_a_billing_problem(kind: str) -> None:
    """The resource stays unchanged until the account is fixed."""
    async with running_system() as system:
        objects = ObjectPerResponse(system, kind, {"billing": {"status": 400, "body": field_errors(BILLING_ERROR)}})
        await objects.apply()
        await system.until(system.all_active)
        await objects.start_responding(by_id=True)
        resource = await objects.id("billing")
        await objects.edit("billing")  # sets a tag
        await asyncio.sleep(500)
        ready, item = await objects.ready("billing"), await objects.live_object("billing")
        assert (ready["status"], ready["reason"]) == ("False", "AccountOrBilling")
        await assert_billing_error_without_stall(objects)
        assert (item["status"]["phase"], item["status"]["resourceID"]) == ("Updating", resource)
        assert 8 <= len(await objects.attempt_times("billing")) <= 20  # in 500 s, with growing pauses
        objects.cloud_stub.responses.clear()
        await system.until(lambda: has_recovered(objects), within=370, every=5)
