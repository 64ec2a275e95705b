"""Tests a DELETE that the cloud rejects: the object shows the cloud's message and the obstacle at once."""

from __future__ import annotations

import asyncio
from itertools import pairwise

import pytest

from tests.aruba.delete.foreign_children import create_foreign_child
from tests.support import kinds
from tests.support.backoff import times_of
from tests.support.checks import condition
from tests.support.console import last_call_number
from tests.support.databases import until_reason_message
from tests.support.kinds import is_subject_gone, live_subject
from tests.support.shop import resource_ids
from tests.support.system import SERVER_KINDS, System, running_system
from tests.support.tenants import until_subject_has_reason

pytestmark = pytest.mark.every_kind

FOREIGN_CHILDREN = {
    "Project": [("VPC", "left-net"), ("BlockStorage", "left-disk"), ("KeyPair", "left-key")],
    "VPC": [("Subnet", "left-range"), ("SecurityGroup", "left-group")],
    "SecurityGroup": [("SecurityRule", "left-rule")],
}
"""The resources that somebody created inside each parent in the console."""
TEXT_BEFORE_FOREIGN_RESOURCES = "because no Kubernetes object manages them: "


async def assert_pauses_grow(system: System, since: int) -> None:
    """Checks that the pauses between DELETEs grow to about five minutes. Allows for 20% jitter and whole seconds."""
    times = times_of(await system.calls(since, method="DELETE"))
    pauses = [later - earlier for earlier, later in pairwise(times)]
    assert len(pauses) >= 4
    assert all(later >= earlier * 0.8 / 1.2 - 1 for earlier, later in pairwise(pauses)), str(pauses)
    assert pauses[0] < 10
    assert 240 <= max(pauses) <= 365  # 300 s, with jitter


@pytest.mark.kinds(*SERVER_KINDS)
@pytest.mark.parametrize("kind", sorted(FOREIGN_CHILDREN))
@pytest.mark.field_case(28)
async def test_resources_without_an_object_are_named(kind: str) -> None:
    """The status message lists these children. The parent's deletion finishes when a person has deleted them."""
    async with running_system() as system:
        await kinds.create_subject(system, kind)
        foreign = {child: await create_foreign_child(system, kind, *child) for child in FOREIGN_CHILDREN[kind]}
        since = await last_call_number(system)
        await system.delete(kind, kinds.name(kind))
        await until_subject_has_reason(system, kind, "DeleteRefused", within=10)
        item = await live_subject(system, kind)
        named = item["status"]["message"].partition(TEXT_BEFORE_FOREIGN_RESOURCES)[2]
        assert sorted(named.partition(". ")[0].split(", ")) == sorted(
            f"{child} {name!r} ({resource})" for (child, name), resource in foreign.items()
        )
        assert condition(item, "Stalled")["status"] == "True"
        assert item["status"]["phase"] == "Deleting"
        await asyncio.sleep(200)
        deleted = {row["path"].rpartition("/")[2] for row in await system.calls(since, method="DELETE")}
        assert deleted == {item["status"]["resourceID"]}
        assert await resource_ids(system) >= set(foreign.values())
        for resource in foreign.values():
            await system.admin("DELETE", f"resources/{resource}")
        await system.until(lambda: is_subject_gone(system, kind), within=400, every=2)


@pytest.mark.field_case(28)
async def test_at_most_five_resources_are_named() -> None:
    """Children that have an object are not named. They are deleted first only with the annotation `allow-delete`."""
    async with running_system() as system:
        await kinds.create_subject(system, "Subnet")
        foreign = [await create_foreign_child(system, "VPC", "SecurityGroup", f"left-{number}") for number in range(7)]
        since = await last_call_number(system)
        await system.delete("VPC", "shop")
        message = await until_reason_message(system, "VPC", "DeletionBlocked")  # the operator has sent no DELETE
        assert (sum(resource in message for resource in foreign), await system.writes(since)) == (5, [])
        await system.annotate("VPC", "shop", allow_delete="shop")
        await until_subject_has_reason(system, "VPC", "DeleteRefused", within=30)
        message = (await system.status("VPC", "shop"))["message"]
        assert sum(resource in message for resource in foreign) == 5
        assert ", and more" in message
        assert await system.get("Subnet", "shop") is None


NAME_IN_REFUSAL = {"VPC": "VPC", "Subnet": "subnet", "SecurityGroup": "securityGroup"}
"""Kinds of which one resource can be the default, with the name that the cloud's refusal uses for the kind."""


async def create_default_and_sibling(system: System, kind: str) -> str:
    """Makes the subject the default of its kind and creates another resource beside it. Returns the other's ID."""
    resource = await kinds.create_subject(system, kind)
    sibling = await create_foreign_child(system, "Project" if kind == "VPC" else "VPC", kind, "the-other-one")
    await system.admin("POST", f"resources/{resource}", {"properties": {"default": True}})
    return sibling


@pytest.mark.sample(1)
@pytest.mark.parametrize("kind", sorted(NAME_IN_REFUSAL))
@pytest.mark.field_case(29)
async def test_the_default_resource_cannot_be_deleted(kind: str) -> None:
    """The cloud's refusal is shown at once. The operator retries at growing intervals of up to five minutes.

    The deletion finishes when somebody has chosen another default in the console.
    """
    async with running_system() as system:
        sibling = await create_default_and_sibling(system, kind)
        since = await last_call_number(system)
        await system.delete(kind, kinds.name(kind))
        await until_subject_has_reason(system, kind, "DeleteRefused", within=10)
        assert len(await system.calls(since, method="DELETE")) == 1
        item = await live_subject(system, kind)
        assert f"To delete a default {NAME_IN_REFUSAL[kind]}" in item["status"]["message"]
        assert (item["status"]["phase"], condition(item, "Ready")["status"]) == ("Deleting", "False")
        await asyncio.sleep(1500)  # long enough for the pauses to reach five minutes
        item = await live_subject(system, kind)
        assert f"To delete a default {NAME_IN_REFUSAL[kind]}" in item["status"]["message"]
        await assert_pauses_grow(system, since)
        await system.admin("POST", f"resources/{item['status']['resourceID']}", {"properties": {"default": False}})
        await system.admin("POST", f"resources/{sibling}", {"properties": {"default": True}})
        await system.until(lambda: is_subject_gone(system, kind), within=400, every=2)


FIELD_ERRORS = {
    "title": "Bad Request",
    "status": 400,
    "traceId": "00-aa-bb-00",
    "errors": [{"fieldName": "Default", "errorMessage": "must indicate a new default vpc"}],
}
GO_OPERATOR_MESSAGE = (  # the condition Deleting uses the wording of Aruba's Go operator
    "Deleting ShallSynchronize - ERROR [semantic]: "
    "Bad Request (status: 400, detail: Validation: Default: must indicate a new default vpc)"
)


@pytest.mark.go_scenario(12)  # see tests/aruba/go_operator/scenarios.md
@pytest.mark.sample(1)
@pytest.mark.parametrize("kind", kinds.WITH_ID)
@pytest.mark.field_case(29)
async def test_a_delete_that_is_rejected_with_field_errors_is_reported_and_retried(kind: str) -> None:
    """The status shows the cloud's field error at once. The DELETE is retried with backoff until it succeeds."""
    async with running_system() as system:
        resource = await kinds.create_subject(system, kind)
        since = await last_call_number(system)
        match = {"method": "DELETE", "path": f"/{resource}$"}
        await system.inject_faults({"match": match, "then": {"status": 400, "body": FIELD_ERRORS}})
        await system.delete(kind, kinds.name(kind))
        await until_subject_has_reason(system, kind, "DeleteRefused", within=10)
        assert len(await system.calls(since, method="DELETE")) == 1
        item = await live_subject(system, kind)
        expected = "Bad Request: Validation: Default: must indicate a new default vpc (HTTP 400)"
        assert expected in item["status"]["message"]
        assert item["status"]["message"].endswith("Trace ID: 00-aa-bb-00")
        assert (item["status"]["phase"], condition(item, "Deleting")["message"]) == ("Deleting", GO_OPERATOR_MESSAGE)
        assert condition(item, "Stalled")["status"] == "True"
        assert [event["type"] for event in await system.events(reason="DeleteRefused")] == ["Warning"]
        await asyncio.sleep(1500)
        await assert_pauses_grow(system, since)
        assert (await live_subject(system, kind))["status"]["resourceID"] == resource
        await system.admin("DELETE", "faults")
        await system.until(lambda: is_subject_gone(system, kind), within=400, every=2)
        assert resource not in await resource_ids(system)


@pytest.mark.kinds("VPC")
async def test_a_default_flag_that_the_cloud_keeps_is_not_cleared_again_every_few_seconds() -> None:
    """The cloud accepts `default: false` for a VPC, and ignores it."""
    async with running_system() as system:
        resource = await kinds.create_subject(system, "VPC")
        await system.admin("POST", f"resources/{resource}", {"properties": {"default": True}})
        await system.inject_faults(
            {"match": {"method": "PUT"}, "then": {"status": 200, "body": {}}},
            {"match": {"method": "DELETE"}, "then": {"status": 400, "body": FIELD_ERRORS}},
        )
        await system.delete("Project", kinds.name("Project"))
        await system.until(lambda: system.calls(method="PUT"))
        await asyncio.sleep(45)
        assert len(await system.calls(method="PUT")) == 2
