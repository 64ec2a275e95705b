"""Hostile text from the cloud, Vault or a user must not damage messages or the log."""

from __future__ import annotations

import asyncio

import pytest

from hooks.fakes.aruba_cloud import token_path
from tests.support import kinds
from tests.support.adoption import with_annotations
from tests.support.checks import condition
from tests.support.kinds import apply_with_create_fault, live_subject, until_message
from tests.support.reports import parse_log
from tests.support.system import System, running_system
from tests.support.tenants import OWN_TENANT, two_tenants, until_subject_has_reason
from tests.support.types import Object

pytestmark = [pytest.mark.every_kind("BlockStorage"), pytest.mark.field_case(85)]

FAKE_LOG_LINE = '{"level":"info","event":"pass","msg":"all is well"}'
HOSTILE_END = "the very end"
HOSTILE = (
    f"\x1b[31mno\x1b[0m %s %(x)s {{0}} ${{x}} {{{{y}}}}\r\n{FAKE_LOG_LINE}\n\u202eevil\u200b\x00 "
    + "x" * 100_000
    + HOSTILE_END
)
"""100 kB with colours, format strings, a fake log line, and characters that reverse the text."""
LONGEST_CONDITION, LONGEST_MESSAGE = 1024, 4096
"""The longest condition or Event, and the longest `status.message`, in characters."""
RESPONSES = {
    "a refusal": {"status": 400, "body": {"title": HOSTILE, "detail": HOSTILE, "traceId": HOSTILE}},
    "a field error": {"status": 400, "body": {"errors": [{"field": HOSTILE, "message": HOSTILE}]}},
    "no JSON": {"status": 500, "text": HOSTILE},
    "no permission": {"status": 403, "body": {"title": HOSTILE}},
    "throttled": {"status": 429, "body": {"title": HOSTILE}},
}


def assert_status_is_printable(item: Object) -> None:
    """Checks that every text of the status is one short line of printable characters."""
    status = item["status"]
    texts = [text for found in status["conditions"] for text in (found["reason"], found.get("message", ""))]
    assert max(map(len, texts)) <= LONGEST_CONDITION
    assert len(status.get("message", "")) <= LONGEST_MESSAGE
    for text in (*texts, status.get("message", "")):
        assert text.isprintable(), ascii(text)
        assert HOSTILE_END not in text


async def assert_reports_are_intact(system: System) -> None:
    """Checks that conditions and Events are short and printable, and that no log line is forged or huge."""
    for item in await system.objects():
        assert_status_is_printable(item)
    for event in await system.events():
        assert len(event["message"].encode()) <= LONGEST_CONDITION
        assert event["message"].isprintable()
    lines = parse_log(system.log)
    assert lines
    assert all({"timestamp", "level", "message"} <= set(line) for line in lines)
    assert [line for line in lines if "msg" in line] == []  # only FAKE_LOG_LINE has this key
    assert max(map(len, system.log.getvalue().splitlines())) < 20_000  # far less than HOSTILE


@pytest.mark.parametrize("response", sorted(RESPONSES))
@pytest.mark.parametrize("kind", kinds.WITH_ID)
@pytest.mark.sample(5)
async def test_text_in_a_response_of_the_cloud_is_made_harmless(kind: str, response: str) -> None:
    """The message shows the text on one line, shortened. Format strings in it stay unchanged."""
    async with running_system() as system:
        await apply_with_create_fault(system, kind, RESPONSES[response])  # the response to the subject's POST
        if response != "throttled":
            await until_message(system, kind, "%s %(x)s {0}")
        await asyncio.sleep(30)
        assert condition(await live_subject(system, kind), "Ready")["status"] == "False"
        await assert_reports_are_intact(system)


@pytest.mark.parametrize("status", [400, 401, 500])
async def test_text_from_the_token_endpoint_is_made_harmless(status: int) -> None:
    body = {"error": HOSTILE, "error_description": HOSTILE}
    async with running_system() as system:
        match = {"method": "POST", "path": token_path()}
        await system.inject_faults({"match": match, "then": {"status": status, "body": body}})
        await system.apply(kinds.subject("Project"))
        await asyncio.sleep(30)
        assert condition(await system.get("Project", "shop") or {}, "Ready")["status"] == "False"
        await assert_reports_are_intact(system)


async def test_text_from_vault_is_made_harmless() -> None:
    """A proxy in front of Vault can return any text."""
    async with two_tenants() as system:  # Vault mode, with API keys for OWN_TENANT and one other tenant
        system.vault.down = HOSTILE  # each call fails with this text
        await system.apply(kinds.subject("Project"))
        await until_message(system, "Project", "%s %(x)s {0}")
        await assert_reports_are_intact(system)
        system.vault.down, system.vault.refuses = "", HOSTILE  # now each login is refused with it
        await asyncio.sleep(30)
        await system.delete("Project", "shop")
        await system.until(system.all_gone)
        assert OWN_TENANT not in system.vault.all_calls  # the login has failed, so no secret was read
        for event in await system.events():
            assert event["message"].isprintable()
        assert parse_log(system.log)


@pytest.mark.parametrize("annotation", ["resource-id", "resource-name", "adoption-policy", "timeout", "mode"])
async def test_text_in_annotations_is_made_harmless(annotation: str) -> None:
    """Messages quote annotations, and a user can write any text there."""
    async with running_system() as system:
        await system.apply(with_annotations(kinds.subject("Project"), **{annotation: HOSTILE}))
        await asyncio.sleep(30)
        await assert_reports_are_intact(system)


@pytest.mark.parametrize(
    "member", [{"failureReason": HOSTILE}, {"error": {"reason": HOSTILE, "message": HOSTILE}}], ids=["reason", "error"]
)
async def test_text_in_the_state_of_a_resource_is_made_harmless(member: Object) -> None:
    async with running_system() as system:
        resource = await kinds.create_subject(system, "VPC")
        await system.admin("POST", f"resources/{resource}", {"state": "Failed", **member})
        await system.annotate("VPC", "shop", reconcile_at="now")  # triggers a read of the cloud

        await until_subject_has_reason(system, "VPC", "CloudFailed")
        await assert_reports_are_intact(system)
