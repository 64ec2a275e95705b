"""Hostile text from the cloud, Vault or a user must not damage messages or the log."""

from __future__ import annotations

import asyncio

import pytest

from hooks.fakes.aruba_cloud import token_path
from tests.support import kinds
from tests.support.checks import condition
from tests.support.reports import parse_log
from tests.support.system import System, running_system
from tests.support.tenants import OWN, two_tenants
from tests.support.types import Object

pytestmark = pytest.mark.every_kind("BlockStorage")

FAKE = '{"level":"info","event":"pass","msg":"all is well"}'
TAIL = "the very end"
HOSTILE = f"\x1b[31mno\x1b[0m %s %(x)s {{0}} ${{x}} {{{{y}}}}\r\n{FAKE}\n\u202eevil\u200b\x00 " + "x" * 100_000 + TAIL
"""100 kB with colours, format strings, a fake log line, and characters that reverse the text."""
LONGEST, LONGEST_MESSAGE = 1024, 4096
"""The longest condition or Event, and the longest `status.message`, in characters."""
ANSWERS = {
    "a refusal": {"status": 400, "body": {"title": HOSTILE, "detail": HOSTILE, "traceId": HOSTILE}},
    "an entry": {"status": 400, "body": {"errors": [{"field": HOSTILE, "message": HOSTILE}]}},
    "no JSON": {"status": 500, "text": HOSTILE},
    "no permission": {"status": 403, "body": {"title": HOSTILE}},
    "too many": {"status": 429, "body": {"title": HOSTILE}},
}


def legible(item: Object) -> None:
    """Checks that every text of the status is one short line of printable characters."""
    status = item["status"]
    texts = [text for found in status["conditions"] for text in (found["reason"], found.get("message", ""))]
    assert max(map(len, texts)) <= LONGEST
    assert len(status.get("message", "")) <= LONGEST_MESSAGE
    for text in (*texts, status.get("message", "")):
        assert text.isprintable(), ascii(text)
        assert TAIL not in text


def log_lines(system: System) -> list[Object]:
    """Returns the log. Every line must be a JSON object."""
    return parse_log(system.log)


async def orderly(system: System) -> None:
    """Checks conditions, Events and the log."""
    for item in await system.objects():
        legible(item)
    for event in await system.events():
        assert len(event["message"].encode()) <= LONGEST
        assert event["message"].isprintable()
    lines = log_lines(system)
    assert lines
    assert all({"timestamp", "level", "message"} <= set(line) for line in lines)
    assert [line for line in lines if "msg" in line] == []
    assert max(map(len, system.log.getvalue().splitlines())) < 20_000


async def not_well(system: System, kind: str) -> bool:
    item = await system.get(kind, kinds.name(kind)) or {}
    return "%s %(x)s {0}" in item.get("status", {}).get("message", "")


@pytest.mark.parametrize("answer", sorted(ANSWERS))
@pytest.mark.parametrize("kind", kinds.ALL)
@pytest.mark.field_case(85)
async def test_hostile_text_in_a_response_of_the_cloud(kind: str, answer: str) -> None:
    """The message shows the text on one line, shortened. Format strings in it stay unchanged."""
    async with running_system() as system:
        item = await kinds.create_prerequisites(system, kind)
        match = {"method": "POST", "path": kinds.collection_pattern(kind)}
        await system.inject_faults({"match": match, "times": None, "then": ANSWERS[answer]})
        await system.apply(item)
        if answer != "too many":
            await system.until(lambda: not_well(system, kind))
        await asyncio.sleep(30)
        assert condition(await system.get(kind, kinds.name(kind)) or {}, "Ready")["status"] == "False"
        await orderly(system)


@pytest.mark.parametrize("status", [400, 401, 500])
@pytest.mark.field_case(85)
async def test_hostile_text_from_the_token_endpoint(status: int) -> None:
    """The OAuth2 error has a description of 100 kB."""
    body = {"error": HOSTILE, "error_description": HOSTILE}
    async with running_system() as system:
        match = {"method": "POST", "path": token_path()}
        await system.inject_faults({"match": match, "times": None, "then": {"status": status, "body": body}})
        await system.apply(kinds.subject("Project"))
        await asyncio.sleep(30)
        assert condition(await system.get("Project", "shop") or {}, "Ready")["status"] == "False"
        await orderly(system)


@pytest.mark.field_case(85)
async def test_hostile_text_from_vault() -> None:
    """A proxy in front of Vault can return any text."""
    async with two_tenants() as system:
        system.vault.down = HOSTILE
        await system.apply(kinds.subject("Project"))
        await system.until(lambda: not_well(system, "Project"))
        await orderly(system)
        system.vault.down, system.vault.refuses = "", HOSTILE
        await asyncio.sleep(30)
        await system.delete("Project", "shop")
        await system.until(system.all_gone)
        assert OWN not in system.vault.asked
        for event in await system.events():
            assert event["message"].isprintable()
        assert log_lines(system)


@pytest.mark.parametrize("annotation", ["resource-id", "resource-name", "adoption-policy", "timeout", "mode"])
@pytest.mark.field_case(85)
async def test_hostile_text_in_annotations(annotation: str) -> None:
    """Messages quote annotations, and a user can write any text there."""
    async with running_system() as system:
        item = kinds.subject("Project")
        item["metadata"]["annotations"] = {f"arubacloud.com/{annotation}": HOSTILE}
        await system.apply(item)
        await asyncio.sleep(30)
        await orderly(system)


@pytest.mark.field_case(85)
async def test_hostile_text_in_the_state_of_a_resource() -> None:
    """The platform's reason for a failure appears in the message."""
    async with running_system() as system:
        made = await kinds.create_subject(system, "VPC")
        await system.admin("POST", f"resources/{made}", {"state": "Failed", "failureReason": HOSTILE})
        await system.patch("VPC", "shop", {"metadata": {"annotations": {"arubacloud.com/reconcile-at": "now"}}})

        async def told() -> bool:
            return (await system.status("VPC", "shop"))["phase"] == "Failed"

        await system.until(told)
        await orderly(system)
