"""Tests the scenarios of scenarios.md about the creation of a resource.

W and a number names a fault of the Go operator on that page, which this operator does not copy.
"""

from __future__ import annotations

import asyncio
from itertools import pairwise

import pytest

from hooks.fakes.aruba_cloud import REALISTIC
from tests.support import kinds
from tests.support.backoff import assert_invalid_request_backoff, times_of
from tests.support.checks import condition, phase_conditions
from tests.support.console import last_call_number
from tests.support.go_operator import (
    SHORT_LISTING_AGE,
    apply_with_rejected_create,
    is_create_of,
    match_create,
    phase_and_reason,
    until_phase,
)
from tests.support.history import arrival_time, first_in_phase, phase_steps, recording
from tests.support.kinds import live_subject, subject_message
from tests.support.system import PLURALS, running_system
from tests.support.tag_in_name import name_and_tags

pytestmark = [pytest.mark.every_kind, pytest.mark.sample(1)]

READY_AT_ONCE = ("Project", "KeyPair", "SecurityRule", "SecurityGroup")
"""Kinds that are expected to be ready at the first read, so that they skip Provisioning."""


@pytest.mark.sample(3)
@pytest.mark.parametrize("kind", kinds.GO_OPERATOR_KINDS)
@pytest.mark.go_scenario(1)  # the number in scenarios.md
async def test_a_new_object_passes_the_phases_to_active(kind: str) -> None:
    """Each phase has the message OK. A Project waits for nothing and starts in Creating."""
    async with running_system(timings=REALISTIC) as system:
        await system.apply_until_active(*kinds.prerequisites(kind), within=900)
        async with recording(system) as history:
            await system.apply_until_active(kinds.subject(kind), within=300)
    versions = history.of(kind, kinds.name(kind))  # each stored version of the object
    pending = [] if kind == "Project" else ["Pending/Synchronized"]  # each step is a phase and its reason
    provisioning = [] if kind in READY_AT_ONCE else ["Provisioning/Synchronizing"]
    creating = ["Creating/ShallSynchronize", "Creating/Synchronizing"]
    assert phase_steps(versions) == [*pending, *creating, *provisioning, "Active/Synchronized"]
    for version in versions:
        true_conditions = [phase for phase in phase_conditions(version.object).values() if phase["status"] == "True"]
        for entry in true_conditions:
            assert entry["message"] == f"{entry['type']} {entry['reason']} - OK"
    finalizer = f"metacontroller.io/compositecontroller-{PLURALS[kind]}.arubacloud.com"
    assert {tuple(version.meta["finalizers"]) for version in versions if version.phase} == {(finalizer,)}


@pytest.mark.parametrize("kind", kinds.IN_A_PROJECT)
@pytest.mark.go_scenario(2)
async def test_a_child_waits_until_its_parent_is_ready(kind: str) -> None:
    """The child is Pending without a POST. A change of the parent object triggers the create (W34)."""
    parent = kinds.KINDS[kind].owner.to.kind  # the kind that contains this one, such as VPC for Subnet
    async with running_system() as system:
        await system.inject_faults({"match": match_create(parent), "then": {"delay": 12}})
        async with recording(system) as history:
            await system.apply(kinds.subject(kind), *kinds.prerequisites(kind))
            await system.until(lambda: kinds.create_requests(system, parent))
            await asyncio.sleep(8)
            assert await phase_and_reason(system, kind) == "Pending/Synchronized"
            assert f"{parent} default/{kinds.name(parent)}" in await subject_message(system, kind)
            await system.until(system.all_active)
    ready = max(  # the time at which the last prerequisite became Active
        first_in_phase(history.of(prerequisite["kind"], prerequisite["metadata"]["name"]), "Active").at
        for prerequisite in kinds.prerequisites(kind)
    )
    [post] = [call for call in history.calls if is_create_of(call, kind)]
    assert 0 < (arrival_time(post) - ready).total_seconds() < 3


@pytest.mark.parametrize("kind", kinds.WITH_ID)
@pytest.mark.go_scenario(3)
async def test_a_create_that_is_rejected_with_field_errors_fails_the_object(kind: str) -> None:
    """The message is that of the Go operator, with the class of the error in brackets. The request is repeated."""
    expected = (
        "One or more validation errors occurred. (status: 400, detail: Validation: Tag: length must be at least 4)"
    )
    async with running_system() as system:
        await apply_with_rejected_create(system, kind)
        item = await live_subject(system, kind)
        assert condition(item, "Failed")["message"] == f"Failed ValidationFailed - ERROR [semantic]: {expected}"
        assert condition(item, "Ready")["reason"] == "ValidationFailed"
        assert condition(item, "Stalled")["status"] == "True"
        await asyncio.sleep(8000)  # long enough for the pause to reach an hour
        await system.admin("DELETE", "faults")
        await system.until(system.all_active, within=1000, every=5)
        # The pauses double, with a limit of 50 s in the first five minutes. The 14th attempt is at 8560 s.
        assert_invalid_request_backoff(times_of(await kinds.create_requests(system, kind)), attempts=14)


@pytest.mark.parametrize("kind", kinds.WITH_ID)
@pytest.mark.needs_tags_or_region  # leaves out kinds whose API has no tags, region or reason of failure
@pytest.mark.go_scenario(4)
async def test_a_corrected_spec_is_sent_at_once_after_a_rejected_create(kind: str) -> None:
    async with running_system() as system:
        await apply_with_rejected_create(system, kind)
        await asyncio.sleep(75)  # the attempts are at 0, 15, 30 and 60 s
        await system.admin("DELETE", "faults")
        async with recording(system) as history:
            await system.patch(kind, kinds.name(kind), {"spec": {"tags": ["longer-tag"]}})
            seconds = await system.seconds_until(system.all_active, within=10)
        assert seconds < 8
        assert "refusedSince" not in await kinds.subject_status(system, kind)  # the start of the backoff
        *refused, accepted = await kinds.create_requests(system, kind)
        assert ([post["status"] for post in refused], accepted["status"]) == ([400] * 4, 201)
        assert "longer-tag" in name_and_tags(accepted["requestBody"])["tags"]
        steps = phase_steps(history.of(kind, kinds.name(kind)))
        assert steps[0] == "Failed/ValidationFailed"
        assert steps[-2:] == ["Creating/Synchronizing", "Active/Synchronized"]
        assert len(await kinds.resources_ever_created(system, kind)) == 1


@pytest.mark.parametrize("kind", kinds.WITH_ID)
@pytest.mark.not_for_restore_kinds  # a restore is sent again only if the user confirms it again
@pytest.mark.go_scenario(5)
async def test_a_create_that_is_rejected_without_field_errors_is_retried(kind: str) -> None:
    """The object stays in Creating with the cloud's message. The retries are at least 15 s apart (W5)."""
    async with running_system() as system:
        item = await kinds.create_prerequisites(system, kind)
        body = {"title": "Conflict", "status": 409, "detail": "not now"}
        await kinds.inject_create_fault(system, kind, {"status": 409, "body": body}, times=2)
        async with recording(system) as history:
            await system.apply_until_active(item)
    versions = history.of(kind, kinds.name(kind))
    waiting = [version.object for version in versions if version.step == "Creating/ShallSynchronize"]
    messages = {condition(item, "Creating")["message"] for item in waiting}
    assert "Creating ShallSynchronize - ERROR [transient]: Conflict (status: 409, detail: not now)" in messages
    assert "Failed" not in {version.phase for version in versions}
    times = [arrival_time(call) for call in history.calls if is_create_of(call, kind)]
    assert [15 <= (later - before).total_seconds() < 30 for before, later in pairwise(times)] == [True, True]


@pytest.mark.parametrize("kind", kinds.WITH_ID)
@pytest.mark.not_for_restore_kinds
@pytest.mark.go_scenario(6)
async def test_a_create_that_gets_a_503_is_retried_after_a_search(kind: str) -> None:
    """The resource may exist, so the operator searches for it before it sends another POST (protocol §6)."""
    async with running_system() as system:
        item = await kinds.create_prerequisites(system, kind)
        body = {"title": "Service Unavailable", "status": 503, "detail": "try later"}
        await kinds.inject_create_fault(system, kind, {"status": 503, "body": body}, times=1)
        async with recording(system) as history:
            await system.apply_until_active(item)
        assert [row["deletedAt"] for row in await kinds.resources_ever_created(system, kind)] == [None]
    versions = history.of(kind, kinds.name(kind))
    messages = {condition(version.object, "Creating").get("message") for version in versions}
    suffix = "ERROR [technical]: Service Unavailable (status: 503, detail: try later)"
    assert f"Creating Synchronizing - {suffix}" in messages
    assert "Failed" not in {version.phase for version in versions}
    once, again = [arrival_time(call) for call in history.calls if is_create_of(call, kind)]
    assert 60 <= (again - once).total_seconds() < 75  # lists may lag for 60 s


@pytest.mark.parametrize("kind", kinds.WITH_ID)
@pytest.mark.not_for_restore_kinds
@pytest.mark.go_scenario(7)
async def test_a_create_times_out_after_ten_minutes(kind: str) -> None:
    """The object fails with the Go operator's message despite errors in between (W5), and later recovers (W6)."""
    async with running_system() as system:
        await kinds.apply_with_create_fault(system, kind, {"status": 503})
        await until_phase(system, kind, "Creating/Synchronizing")  # the phase and its reason
        await asyncio.sleep(590)  # just under ten minutes
        assert await phase_and_reason(system, kind) == "Creating/Synchronizing"
        await until_phase(system, kind, "Failed/Failed")
        item = await live_subject(system, kind)
        message = "Creating Failed - phase timeout exceeded (10m0s)"
        assert condition(item, "Failed")["message"] == message
        creating = condition(item, "Creating")
        assert (creating["status"], creating["reason"], creating["message"]) == ("False", "Failed", message)
        assert condition(item, "Ready")["reason"] == "Timeout"
        assert condition(item, "Stalled")["status"] == "False"
        await system.admin("DELETE", "faults")
        await system.until(system.all_active, within=120)
        assert len(await kinds.resources_ever_created(system, kind)) == 1


@pytest.mark.parametrize("kind", [kind for kind in kinds.WITH_ID if kind != "Project"])
@pytest.mark.needs_tags_or_region
@pytest.mark.go_scenario(8)
async def test_an_object_fails_and_recovers_with_its_resource(kind: str) -> None:
    """The object shows the cloud's failure reason, also if it was Active (W4), and recovers with the resource (W6)."""
    async with running_system(environ=SHORT_LISTING_AGE) as system:  # the operator reads the cloud every 10 s
        resource_id = await kinds.create_subject(system, kind)
        since = await last_call_number(system)
        for state in ("Failed", "Error", "Faulted" if kind == "ScheduledJob" else "Disabled"):
            await system.admin("POST", f"resources/{resource_id}", {"state": state, "failureReason": "disk on fire"})
            await until_phase(system, kind, "Failed/Synchronized")
            item = await live_subject(system, kind)
            assert condition(item, "Failed")["message"] == "Failed Synchronized - OK"
            assert condition(item, "Ready")["reason"] == "CloudFailed"
            assert condition(item, "Stalled")["status"] == "True"
            assert f"{state}: disk on fire" in item["status"]["message"]
            await system.admin(
                "POST", f"resources/{resource_id}", {"state": kinds.final_state(kind), "failureReason": None}
            )
            await until_phase(system, kind, "Active/Synchronized")
            assert (await live_subject(system, kind))["status"]["resourceID"] == resource_id
        assert await system.writes(since) == []
