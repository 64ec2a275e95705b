"""Changes made in the cloud are corrected or only reported, depending on the annotation drift-policy."""

from __future__ import annotations

import asyncio
from typing import Any

import pytest

from tests.support import kinds
from tests.support.checks import condition, is_settled
from tests.support.console import last_call_number, set_in_cloud
from tests.support.edits import (
    EDITABLE_FIELDS,
    as_cloud_value,
    cloud_value,
    create_for_edits,
    edit,
    initial_value,
    is_up_to_date,
)
from tests.support.kinds import live_subject
from tests.support.system import System, running_system

pytestmark = pytest.mark.every_kind

SOON = {"ARUBA_LISTING_AGE": "10s"}
POLICY = "arubacloud.com/drift-policy"
OWN_TESTS = ("CloudServer", "DBaaS", "KaaS")
"""Attachments, node pools, and values that the cloud raises."""
PLAIN = [(kind, field) for kind, field in EDITABLE_FIELDS if kind not in OWN_TESTS or field == "tags"]
FIRST = [next(pair for pair in PLAIN if pair[0] == kind) for kind in sorted({kind for kind, _ in PLAIN})]
PUT_BACK = [(kind, field, None) for kind, field in PLAIN] + [(kind, field, "correct") for kind, field in FIRST]
TOLD = [(kind, field, "report") for kind, field in PLAIN] + [(kind, field, "repotr") for kind, field in FIRST]
ELSEWHERE = {
    ("Project", "description"): "words of somebody else",
    ("Subnet", "dhcp.enabled"): False,
    **{(kind, "billingPeriod"): "Month" for kind in ("ElasticIP", "KMS", "ContainerRegistry")},
    ("BlockStorage", "sizeGB"): 30,
    ("VPNTunnel", "peerAddress"): "203.0.113.30",
    ("ScheduledJob", "enabled"): False,
}
EDITED = {
    ("Project", "description"): "words of the owner",
    ("Subnet", "dhcp.enabled"): False,
    **{(kind, "billingPeriod"): "Month" for kind in ("ElasticIP", "KMS", "ContainerRegistry")},
    ("BlockStorage", "sizeGB"): 50,
    ("VPNTunnel", "peerAddress"): "203.0.113.50",
    ("ScheduledJob", "enabled"): False,
}
"""Values set in the console, and values set in the spec later."""


def elsewhere(kind: str, field: str) -> Any:
    return ["from-console"] if field == "tags" else ELSEWHERE[kind, field]


def edited(kind: str, field: str) -> Any:
    return ["from-owner"] if field == "tags" else EDITED[kind, field]


async def annotate(system: System, kind: str, policy: str | None) -> None:
    await system.patch(kind, kinds.name(kind), {"metadata": {"annotations": {POLICY: policy}}})


async def events(system: System, kind: str) -> list[str]:
    """Returns the reasons of the subject's Events about changes."""
    about = ("DriftCorrected", "Drifted", "Changing", "Updated", "ChangeRefused")
    found = [e for e in await system.events() if e["involvedObject"]["kind"] == kind and e["reason"] in about]
    return sorted(e["reason"] for e in found)


async def drifted(system: System, kind: str) -> bool:
    return condition(await live_subject(system, kind), "Ready").get("reason") == "Drifted"


async def sent(system: System, since: int) -> list[tuple[str, int]]:
    return [(row["method"], row["status"] // 100) for row in await system.writes(since)]


@pytest.mark.quick
@pytest.mark.parametrize(("kind", "field", "policy"), PUT_BACK)
async def test_drift_is_corrected(kind: str, field: str, policy: str | None) -> None:
    """By default, and with the policy `correct`, one PUT restores the value of the spec."""
    async with running_system(environ=SOON) as system:
        resource = await create_for_edits(system, kind, field)
        await annotate(system, kind, policy)
        await asyncio.sleep(20)
        since = await last_call_number(system)
        wanted = await as_cloud_value(system, field, initial_value(kind, field))
        await set_in_cloud(system, kind, field, elsewhere(kind, field))
        assert cloud_value(system, kind, resource, field) != wanted
        await system.until(lambda: has(system, kind, resource, field, wanted), within=15)
        await system.until(lambda: is_up_to_date(system, kind), within=15)
        await asyncio.sleep(30)
        assert (await is_up_to_date(system, kind), await sent(system, since)) == (True, [("PUT", 2)])
        assert await events(system, kind) == ["DriftCorrected", "Updated"]


async def has(system: System, kind: str, resource: str, field: str, wanted: Any) -> bool:
    return cloud_value(system, kind, resource, field) == wanted


def told(kind: str, field: str, value: Any) -> str:
    """Returns the value as a message shows it."""
    return f"[{', '.join(sorted(value))}]" if field == "tags" else "none" if value is None else str(value)


@pytest.mark.quick
@pytest.mark.parametrize(("kind", "field", "policy"), TOLD)
async def test_drift_is_only_reported(kind: str, field: str, policy: str) -> None:
    """With the policy `report`, and with an invalid one, nothing is sent. The message has the field and both values.

    The object stays Active but is not Ready. An edit of the spec is still applied.
    """
    async with running_system(environ=SOON) as system:
        resource = await create_for_edits(system, kind, field)
        await annotate(system, kind, policy)
        await asyncio.sleep(20)
        since = await last_call_number(system)
        await set_in_cloud(system, kind, field, elsewhere(kind, field))
        await system.until(lambda: drifted(system, kind), within=15)
        await asyncio.sleep(90)
        item = await live_subject(system, kind)
        ready, stalled = condition(item, "Ready"), condition(item, "Stalled")
        assert (item["status"]["phase"], ready["status"], ready["reason"]) == ("Active", "False", "Drifted")
        assert stalled["status"] == "False"
        want, has_now = told(kind, field, initial_value(kind, field)), told(kind, field, elsewhere(kind, field))
        assert f"spec.{field} is {want}, the cloud has {has_now}" in item["status"]["message"]
        assert POLICY in item["status"]["message"]
        assert (await sent(system, since), await events(system, kind)) == ([], ["Drifted"])
        await edit(system, kind, field, edited(kind, field))
        await system.until(lambda: is_up_to_date(system, kind), within=15)
        new = await as_cloud_value(system, field, edited(kind, field))
        assert cloud_value(system, kind, resource, field) == new
        calls = [] if edited(kind, field) == elsewhere(kind, field) else [("PUT", 2)]
        assert await sent(system, since) == calls


@pytest.mark.parametrize(("kind", "field"), FIRST)
async def test_reported_drift_is_corrected_when_the_policy_changes(kind: str, field: str) -> None:
    """The annotation is removed. One PUT restores the value."""
    async with running_system(environ=SOON) as system:
        await create_for_edits(system, kind, field)
        await annotate(system, kind, "report")
        await set_in_cloud(system, kind, field, elsewhere(kind, field))
        await system.until(lambda: drifted(system, kind), within=30)
        since = await last_call_number(system)
        await annotate(system, kind, None)
        await system.until(lambda: is_up_to_date(system, kind), within=15)
        assert await sent(system, since) == [("PUT", 2)]


@pytest.mark.parametrize(("kind", "field"), FIRST)
async def test_reported_drift_ends_when_the_value_is_restored_in_the_cloud(kind: str, field: str) -> None:
    """The object is Ready again and nothing is sent."""
    async with running_system(environ=SOON) as system:
        await create_for_edits(system, kind, field)
        await annotate(system, kind, "report")
        await set_in_cloud(system, kind, field, elsewhere(kind, field))
        await system.until(lambda: drifted(system, kind), within=30)
        since = await last_call_number(system)
        await set_in_cloud(system, kind, field, initial_value(kind, field))
        await system.until(lambda: _settled(system, kind), within=20)
        assert await sent(system, since) == []


async def _settled(system: System, kind: str) -> bool:
    return is_settled(await live_subject(system, kind))


NEITHER = ["KeyPair"]
"""No request can change this kind."""


@pytest.mark.parametrize("kind", NEITHER)
async def test_an_additional_tag_is_no_drift_if_tags_cannot_change(kind: str) -> None:
    """No request could remove the tag."""
    async with running_system(environ=SOON) as system:
        await kinds.create_subject(system, kind)
        since = await last_call_number(system)
        wanted = initial_value(kind, "tags") or []
        await set_in_cloud(system, kind, "tags", [*wanted, "from-console"])
        await asyncio.sleep(40)
        assert (await _settled(system, kind), await sent(system, since)) == (True, [])
