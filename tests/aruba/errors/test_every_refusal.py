"""Tests how the operator reacts to each error response to a create, update or delete."""

from __future__ import annotations

import asyncio
from itertools import pairwise
from typing import NamedTuple

import pytest

from tests.support import kinds
from tests.support.backoff import assert_invalid_request_backoff
from tests.support.checks import assert_no_duplicates, condition
from tests.support.refusals import RESPONSES
from tests.support.stubbed_cloud import ObjectPerResponse
from tests.support.system import System, running_system

pytestmark = [pytest.mark.every_kind("BlockStorage"), pytest.mark.field_case(7)]


MESSAGE_PARTS = {"invalid": "Name: is not liked", "busy": "Status: is Updating", "in use": "BootVolume in use"}
UNKNOWN_OUTCOME = ("408", "500", "html 502", "503", "dropped")
"""After these responses, the operator cannot know whether the request was performed."""


class ExpectedStatus(NamedTuple):
    """How an object shows a response: the reason of Ready, and whether a person must act."""

    reason: str
    stalled: bool = False


INVALID = ExpectedStatus("ValidationFailed", stalled=True)
ON_UPDATE = {
    **dict.fromkeys(("not ready", "busy", "in use", "html 400", "404"), ExpectedStatus("DependencyNotReady")),
    **dict.fromkeys(("invalid", "invalid and busy", "405", "413", "422"), INVALID),
    "401": ExpectedStatus("CredentialsUnavailable"),
    "403": ExpectedStatus("Forbidden"),
    "409": ExpectedStatus("Conflict"),
    **dict.fromkeys(("html 404", *UNKNOWN_OUTCOME), ExpectedStatus("ApiUnreachable")),
}
ON_CREATE = {
    **ON_UPDATE,
    **dict.fromkeys((*UNKNOWN_OUTCOME, "html 400", "html 404"), ExpectedStatus("CreateOutcomeUnknown")),
}
ON_DELETE = {
    **ON_UPDATE,
    **dict.fromkeys(("not ready", "busy", "in use", "html 400", "409"), ExpectedStatus("DeleteRefused")),
    **dict.fromkeys(
        ("invalid", "invalid and busy", "405", "413", "422"), ExpectedStatus("DeleteRefused", stalled=True)
    ),
    "404": ExpectedStatus("ApiUnreachable"),
}
KIND_WITH_ALL_RESPONSES = {"creating": "Subnet", "changing": "CloudServer", "deleting": "VPC"}
"""The kind that is tested with all responses. Other kinds get one response of each class."""
ONE_RESPONSE_PER_CLASS = ("busy", "invalid", "422", "401", "403", "404", "503")
CASE_TO_DELETE = "422"
"""The response whose object the test deletes instead of correcting it."""
FAULT_SECONDS = 70
"""Seconds for which each response is repeated. All retries start within this time."""


class ErrorResponseHarness(ObjectPerResponse):
    """Checks the status, retries and recovery of one object per case. A case is a key of `RESPONSES`."""

    def __init__(self, system: System, kind: str, operation: str, table: dict[str, ExpectedStatus]) -> None:
        self.operation = operation
        self.expected = (
            table
            if kind == KIND_WITH_ALL_RESPONSES[operation]
            else {case: table[case] for case in ONE_RESPONSE_PER_CLASS}
        )
        super().__init__(system, kind, {case: RESPONSES[case] for case in self.expected})

    async def assert_reasons(self, has_resource: bool) -> None:
        """Checks each object's reason while the response is repeated, and that an existing resource keeps its ID."""
        ids = {case: await self.id(case) for case in self.expected}
        await self.system.until(self.all_show_reason, within=30)
        await asyncio.sleep(FAULT_SECONDS)
        assert await self.all_show_reason(), await self.system.describe()
        for case, expected in self.expected.items():
            item = await self.live_object(case)
            stalled = condition(item, "Stalled")["status"] == "True"
            assert (condition(item, "Ready")["status"], stalled) == ("False", expected.stalled), case
            assert (item["status"]["phase"] == "Failed") == (expected is INVALID and not has_resource), case
            assert MESSAGE_PARTS.get(case, "") in item["status"]["message"]
            assert await self.id(case) == (ids[case] if has_resource else ""), case

    async def all_show_reason(self) -> bool:
        reasons = {case: (await self.ready(case)).get("reason") for case in self.expected}
        return reasons == {case: expected.reason for case, expected in self.expected.items()}

    async def assert_retries_are_paced(self) -> None:
        """Checks that all requests were repeated with pauses, and an invalid create or update with the longest ones.

        After a 401 the request is repeated at once with a new token, except for a create.
        """
        for case, expected in self.expected.items():
            tries = await self.attempt_times(case)
            pauses = [later - earlier for earlier, later in pairwise(tries)]
            assert 1 <= len(pauses) <= 14, case  # the most retries within FAULT_SECONDS
            if expected is INVALID:
                assert len(tries) in (3, 4), case  # at 0, 15, 30 and 60 s
                assert_invalid_request_backoff(tries, attempts=len(tries))
            at_once = case == "401" and self.operation != "creating"
            assert (pauses[0] < 0.5) if at_once else (min(pauses) >= 0.5), case

    async def assert_recovery(self, tag: str) -> None:
        """Ends the error responses. Of the objects with an invalid request, one is deleted and the others are edited.

        These succeed at once. All remaining objects recover without an edit.
        """
        self.cloud_stub.responses.clear()  # the cloud responds normally again
        invalid = [case for case, expected in self.expected.items() if expected is INVALID]
        for case in invalid:
            await (self.delete(case) if case == CASE_TO_DELETE else self.edit(case, tag))
        await self.system.until(lambda: self.have_recovered(invalid), within=15)
        await self.system.until(lambda: self.have_recovered([*self.expected]), within=200, every=2)
        await assert_no_duplicates(self.system)

    async def have_recovered(self, cases: list[str]) -> bool:
        return all([await self._has_recovered(case) for case in cases])

    async def _has_recovered(self, case: str) -> bool:
        item, ready = await self.live_object(case), await self.ready(case)
        if case == CASE_TO_DELETE:
            return item == {}
        return (ready.get("status"), ready.get("observedGeneration")) == ("True", item["metadata"]["generation"])

    async def are_gone(self) -> bool:
        return not any([await self.live_object(case) for case in self.expected])


@pytest.mark.parametrize("kind", kinds.WITH_ID)  # the kinds whose resources have an ID
@pytest.mark.not_for_restore_kinds
@pytest.mark.needs_tags_or_region
async def test_every_error_response_to_a_create_is_shown_and_retried(kind: str) -> None:
    """All requests are retried, an invalid one at once after an edit. No error blocks the deletion.

    If the result is unknown, the operator searches for the resource before it retries (protocol §6).
    """
    async with running_system() as system:
        harness = ErrorResponseHarness(system, kind, "creating", ON_CREATE)
        await harness.start_responding(by_id=False)  # the stub finds a new resource by its name
        await harness.apply()
        await harness.assert_reasons(has_resource=False)
        await harness.assert_retries_are_paced()
        first, second = (await harness.attempt_times("503"))[:2]
        assert second - first >= 60  # the propagation window, for which lists may lag
        await harness.assert_recovery(tag="first")  # the tag that the edits set
        assert await kinds.deleted_paths(system) == []


@pytest.mark.parametrize("kind", [kind for kind in kinds.WITH_ID if kinds.KINDS[kind].mutable])
@pytest.mark.not_for_restore_kinds
@pytest.mark.needs_tags_or_region
async def test_every_error_response_to_an_update_is_shown_and_retried(kind: str) -> None:
    """For kinds with `mutable` fields, PUTs and a server's actions are retried like creates, but no phase is Failed."""
    async with running_system() as system:
        harness = ErrorResponseHarness(system, kind, "changing", ON_UPDATE)
        await harness.apply()
        await system.until(system.all_active)
        await harness.start_responding(by_id=True)
        for case in harness.names:
            await harness.edit(case)  # sets a tag, or adds a subnet to a server
        await harness.assert_reasons(has_resource=True)
        await harness.assert_retries_are_paced()
        deleted_id = await harness.id(CASE_TO_DELETE)
        await harness.assert_recovery(tag="second")
        assert [path.rpartition("/")[2] for path in await kinds.deleted_paths(system)] == [deleted_id]


@pytest.mark.parametrize("kind", kinds.WITH_ID)
@pytest.mark.not_for_restore_kinds
async def test_every_error_response_to_a_delete_is_shown_and_retried(kind: str) -> None:
    """The operator always retries. A resource that the API still shows contradicts a 404, and the object says so."""
    async with running_system() as system:
        harness = ErrorResponseHarness(system, kind, "deleting", ON_DELETE)
        await harness.apply()
        await system.until(system.all_active)
        await asyncio.sleep(FAULT_SECONDS)  # until then, the operator takes a 404 for a lag of the cloud
        await harness.start_responding(by_id=True)
        for case in harness.names:
            await harness.delete(case)
        await harness.assert_reasons(has_resource=True)
        await harness.assert_retries_are_paced()
        ids = [await harness.id(case) for case in harness.expected]
        harness.cloud_stub.responses.clear()
        await system.until(harness.are_gone, within=400, every=2)
        assert sorted(path.rpartition("/")[2] for path in await kinds.deleted_paths(system, kind)) == sorted(ids)
