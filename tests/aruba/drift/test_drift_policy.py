"""Tests that changes in the cloud are corrected or only reported, depending on the annotation drift-policy."""

from __future__ import annotations

import asyncio
from typing import Any

import pytest

from tests.support import kinds
from tests.support.checks import condition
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
from tests.support.tenants import until_subject_has_reason

pytestmark = pytest.mark.every_kind

SHORT_LISTING_AGE = {"ARUBA_LISTING_AGE": "10s"}  # how often the operator reads the cloud
POLICY_ANNOTATION = "arubacloud.com/drift-policy"
KINDS_WITH_OWN_TESTS = ("CloudServer", "DBaaS", "KaaS")
"""tests/aruba/update covers their attachments, their node pools, and the values that the cloud raises."""
FIELDS = [(kind, field) for kind, field in EDITABLE_FIELDS if kind not in KINDS_WITH_OWN_TESTS or field == "tags"]
"""Pairs of a kind and one of its editable fields."""
ONE_FIELD_PER_KIND = [next(pair for pair in FIELDS if pair[0] == kind) for kind in sorted({kind for kind, _ in FIELDS})]
CORRECTED_CASES = [(kind, field, None) for kind, field in FIELDS] + [
    (kind, field, "correct") for kind, field in ONE_FIELD_PER_KIND
]
REPORTED_CASES = [(kind, field, "report") for kind, field in FIELDS] + [
    (kind, field, "repotr") for kind, field in ONE_FIELD_PER_KIND
]
"""Kind, field and policy. The misspelt policy must be treated as `report`."""
CONSOLE_VALUES = {
    ("Project", "description"): "words of somebody else",
    ("Subnet", "dhcp.enabled"): False,
    **{(kind, "billingPeriod"): "Month" for kind in ("BlockStorage", "ElasticIP", "KMS", "ContainerRegistry")},
    ("BlockStorage", "sizeGB"): 30,
    ("VPNTunnel", "peerAddress"): "203.0.113.30",
    ("ScheduledJob", "enabled"): False,
}
"""The values that a person sets in the console."""
SPEC_VALUES = {
    ("Project", "description"): "words of the owner",
    ("Subnet", "dhcp.enabled"): False,
    **{(kind, "billingPeriod"): "Month" for kind in ("BlockStorage", "ElasticIP", "KMS", "ContainerRegistry")},
    ("BlockStorage", "sizeGB"): 50,
    ("VPNTunnel", "peerAddress"): "203.0.113.50",
    ("ScheduledJob", "enabled"): False,
}
"""The values that the spec gets after the change in the console."""


def console_value(kind: str, field: str) -> Any:
    return ["from-console"] if field == "tags" else CONSOLE_VALUES[kind, field]


def spec_value(kind: str, field: str) -> Any:
    return ["from-owner"] if field == "tags" else SPEC_VALUES[kind, field]


async def change_event_reasons(system: System, kind: str) -> list[str]:
    """Returns the reasons of the subject's Events about changes."""
    reasons = ("DriftCorrected", "Drifted", "Changing", "Updated", "ChangeRefused")
    return sorted(event["reason"] for event in await system.events(kind=kind) if event["reason"] in reasons)


async def write_results(system: System, since: int) -> list[tuple[str, int]]:
    """Returns the method and the first digit of the HTTP status of each write to the cloud."""
    return [(row["method"], row["status"] // 100) for row in await system.writes(since)]


@pytest.mark.sample(3)
@pytest.mark.quick
@pytest.mark.parametrize(("kind", "field", "policy"), CORRECTED_CASES)
@pytest.mark.cloud_keeps_tags
async def test_drift_is_corrected(kind: str, field: str, policy: str | None) -> None:
    """By default, and with the policy `correct`, one PUT restores the value of the spec."""
    async with running_system(environ=SHORT_LISTING_AGE) as system:
        resource = await create_for_edits(system, kind, field)
        await system.annotate(kind, kinds.name(kind), drift_policy=policy)
        await asyncio.sleep(20)
        since = await last_call_number(system)
        wanted = await as_cloud_value(system, field, initial_value(kind, field))  # tags sorted, references as URIs
        await set_in_cloud(system, kind, field, console_value(kind, field))
        assert cloud_value(system, kind, resource, field) != wanted
        await system.until(lambda: cloud_value(system, kind, resource, field) == wanted, within=15)
        await system.until(lambda: is_up_to_date(system, kind), within=15)
        await asyncio.sleep(30)
        assert (await is_up_to_date(system, kind), await write_results(system, since)) == (True, [("PUT", 2)])  # 2xx
        assert await change_event_reasons(system, kind) == ["DriftCorrected", "Updated"]


def as_in_message(kind: str, field: str, value: Any) -> str:
    return f"[{', '.join(sorted(value))}]" if field == "tags" else "none" if value is None else str(value)


@pytest.mark.sample(3)
@pytest.mark.quick
@pytest.mark.parametrize(("kind", "field", "policy"), REPORTED_CASES)
@pytest.mark.cloud_keeps_tags
async def test_drift_is_only_reported(kind: str, field: str, policy: str) -> None:
    """With the policy `report`, and with an invalid one, nothing is sent. The message has the field and both values.

    The object stays Active but is not Ready. An edit of the spec is still applied.
    """
    async with running_system(environ=SHORT_LISTING_AGE) as system:
        resource = await create_for_edits(system, kind, field)
        await system.annotate(kind, kinds.name(kind), drift_policy=policy)
        await asyncio.sleep(20)
        since = await last_call_number(system)
        await set_in_cloud(system, kind, field, console_value(kind, field))
        await until_subject_has_reason(system, kind, "Drifted", within=15)
        await asyncio.sleep(90)
        item = await live_subject(system, kind)
        ready, stalled = condition(item, "Ready"), condition(item, "Stalled")
        assert (item["status"]["phase"], ready["status"], ready["reason"]) == ("Active", "False", "Drifted")
        assert stalled["status"] == "False"
        in_spec = as_in_message(kind, field, initial_value(kind, field))
        in_cloud = as_in_message(kind, field, console_value(kind, field))
        assert f"spec.{field} is {in_spec}, the cloud has {in_cloud}" in item["status"]["message"]
        assert POLICY_ANNOTATION in item["status"]["message"]
        assert (await write_results(system, since), await change_event_reasons(system, kind)) == ([], ["Drifted"])
        await edit(system, kind, field, spec_value(kind, field))
        await system.until(lambda: is_up_to_date(system, kind), within=15)
        new = await as_cloud_value(system, field, spec_value(kind, field))
        assert cloud_value(system, kind, resource, field) == new
        calls = [] if spec_value(kind, field) == console_value(kind, field) else [("PUT", 2)]
        assert await write_results(system, since) == calls


@pytest.mark.parametrize(("kind", "field"), ONE_FIELD_PER_KIND)
async def test_reported_drift_ends_when_the_value_is_restored_or_the_policy_is_removed(kind: str, field: str) -> None:
    """In the first case nothing is sent. In the second case one PUT restores the value."""
    async with running_system(environ=SHORT_LISTING_AGE) as system:
        await create_for_edits(system, kind, field)
        await system.annotate(kind, kinds.name(kind), drift_policy="report")
        await set_in_cloud(system, kind, field, console_value(kind, field))
        await until_subject_has_reason(system, kind, "Drifted", within=30)
        since = await last_call_number(system)
        await set_in_cloud(system, kind, field, initial_value(kind, field))
        await system.until(lambda: is_up_to_date(system, kind), within=20)
        assert await write_results(system, since) == []

        await set_in_cloud(system, kind, field, console_value(kind, field))
        await until_subject_has_reason(system, kind, "Drifted", within=30)
        await system.annotate(kind, kinds.name(kind), drift_policy=None)
        await system.until(lambda: is_up_to_date(system, kind), within=15)
        assert await write_results(system, since) == [("PUT", 2)]


@pytest.mark.parametrize("kind", ["KeyPair"])
async def test_an_additional_tag_is_no_drift_if_tags_cannot_change(kind: str) -> None:
    """The cloud has no request that changes a key pair, so the operator could not remove the tag."""
    async with running_system(environ=SHORT_LISTING_AGE) as system:
        await kinds.create_subject(system, kind)
        since = await last_call_number(system)
        wanted = initial_value(kind, "tags") or []
        await set_in_cloud(system, kind, "tags", [*wanted, "from-console"])
        await asyncio.sleep(40)
        assert (await is_up_to_date(system, kind), await write_results(system, since)) == (True, [])
