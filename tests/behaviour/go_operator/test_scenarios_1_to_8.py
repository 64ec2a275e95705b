"""Scenarios S1 to S8 of the Go operator (go §4.3). Docstrings name the faults that these webhooks do not copy."""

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
from tests.support.kinds import live_subject
from tests.support.system import PLURALS, running_system
from tests.support.tag_in_name import metadata

pytestmark = pytest.mark.every_kind

AT_ONCE = ("Project", "KeyPair", "SecurityRule", "Subnet", "SecurityGroup")
"""Kinds that are ready at the first read, so that they skip Provisioning. The last two take as long as their VPC."""


@pytest.mark.parametrize("kind", kinds.GO_OPERATOR_KINDS)
@pytest.mark.go_scenario(1)
async def test_a_new_object_passes_the_phases_to_active(kind: str) -> None:
    """Each phase has the message OK. A Project waits for nothing and starts in Creating."""
    async with running_system(timings=REALISTIC) as system:
        item = await kinds.create_prerequisites(system, kind)
        async with recording(system) as history:
            await system.apply(item)
            await system.until(system.all_active, within=300)
    frames = history.of(kind, kinds.name(kind))
    pending = [] if kind == "Project" else ["Pending/Synchronized"]
    making = [] if kind in AT_ONCE else ["Provisioning/Synchronizing"]
    creating = ["Creating/ShallSynchronize", "Creating/Synchronizing"]
    assert phase_steps(frames) == [*pending, *creating, *making, "Active/Synchronized"]
    for frame in frames:
        true = [phase for phase in phase_conditions(frame.object).values() if phase["status"] == "True"]
        assert [entry["message"] for entry in true] == [f"{entry['type']} {entry['reason']} - OK" for entry in true]
    finalizer = f"metacontroller.io/compositecontroller-{PLURALS[kind]}.arubacloud.com"
    assert {tuple(frame.meta["finalizers"]) for frame in frames if frame.phase} == {(finalizer,)}


@pytest.mark.parametrize("kind", kinds.CHILDREN)
@pytest.mark.go_scenario(2)
async def test_a_child_waits_until_its_parent_is_ready(kind: str) -> None:
    """The child is Pending without a POST. An event of the parent triggers the create (W34)."""
    parent = kinds.KINDS[kind].owner.to.kind
    async with running_system() as system:
        await system.inject_faults({"match": match_create(parent), "then": {"delay": 12}})
        async with recording(system) as history:
            await system.apply(kinds.subject(kind), *kinds.prerequisites(kind))
            await system.until(lambda: kinds.create_requests(system, parent))
            await asyncio.sleep(8)
            assert await phase_and_reason(system, kind) == "Pending/Synchronized"
            assert f"{parent} default/{kinds.name(parent)}" in (await live_subject(system, kind))["status"]["message"]
            await system.until(system.all_active)
    ready = max(
        first_in_phase(history.of(need["kind"], need["metadata"]["name"]), "Active").at
        for need in kinds.prerequisites(kind)
    )
    [post] = [call for call in history.calls if is_create_of(call, kind)]
    assert 0 < (arrival_time(post) - ready).total_seconds() < 3


@pytest.mark.parametrize("kind", kinds.ALL)
@pytest.mark.go_scenario(3)
async def test_the_create_is_rejected_with_field_errors(kind: str) -> None:
    """The message is that of the Go operator. The request is repeated with pauses of up to an hour (protocol §13)."""
    told = "One or more validation errors occurred. (status: 400, detail: Validation: Tag: length must be at least 4)"
    async with running_system() as system:
        await apply_with_rejected_create(system, kind)
        item = await live_subject(system, kind)
        assert condition(item, "Failed")["message"] == f"Failed ValidationFailed - ERROR [semantic]: {told}"
        assert condition(item, "Ready")["reason"] == "ValidationFailed"
        assert condition(item, "Stalled")["status"] == "True"
        await asyncio.sleep(8000)
        await system.admin("DELETE", "faults")
        await system.until(system.all_active, within=1000, every=5)
        assert_invalid_request_backoff(times_of(await kinds.create_requests(system, kind)), attempts=14)


@pytest.mark.parametrize("kind", kinds.ALL)
@pytest.mark.usual_bodies
@pytest.mark.go_scenario(4)
async def test_the_spec_is_corrected_after_a_rejected_create(kind: str) -> None:
    """The operator sends the next POST at once and the object becomes Active."""
    async with running_system() as system:
        await apply_with_rejected_create(system, kind)
        await asyncio.sleep(75)
        await system.admin("DELETE", "faults")
        async with recording(system) as history:
            await system.patch(kind, kinds.name(kind), {"spec": {"tags": ["longer-tag"]}})
            took = await system.seconds_until(system.all_active, within=10)
        assert took < 8
        *refused, accepted = await kinds.create_requests(system, kind)
        assert ([post["status"] for post in refused], accepted["status"]) == ([400] * 4, 201)
        assert "longer-tag" in metadata(accepted["requestBody"])["tags"]
        walked = phase_steps(history.of(kind, kinds.name(kind)))
        assert walked[0] == "Failed/ValidationFailed"
        assert walked[-2:] == ["Creating/Synchronizing", "Active/Synchronized"]
        assert len(await kinds.resources_ever_created(system, kind)) == 1


@pytest.mark.parametrize("kind", kinds.ALL)
@pytest.mark.without_consent
@pytest.mark.go_scenario(5)
async def test_the_create_is_rejected_without_field_errors(kind: str) -> None:
    """The object stays in Creating with the cloud's message. The operator retries when lists have caught up (W5)."""
    async with running_system() as system:
        item = await kinds.create_prerequisites(system, kind)
        body = {"title": "Conflict", "status": 409, "detail": "not now"}
        await system.inject_faults({"match": match_create(kind), "times": 2, "then": {"status": 409, "body": body}})
        async with recording(system) as history:
            await system.apply(item)
            await system.until(system.all_active)
    frames = history.of(kind, kinds.name(kind))
    told = {condition(f.object, "Creating")["message"] for f in frames if f.step == "Creating/ShallSynchronize"}
    assert "Creating ShallSynchronize - ERROR [transient]: Conflict (status: 409, detail: not now)" in told
    assert "Failed" not in {frame.phase for frame in frames}
    times = [arrival_time(call) for call in history.calls if is_create_of(call, kind)]
    assert [15 <= (later - before).total_seconds() < 30 for before, later in pairwise(times)] == [True, True]


@pytest.mark.parametrize("kind", kinds.ALL)
@pytest.mark.without_consent
@pytest.mark.go_scenario(6)
async def test_the_create_is_answered_with_503(kind: str) -> None:
    """The resource may exist, so the operator searches for it before it sends another POST (protocol §6)."""
    async with running_system() as system:
        item = await kinds.create_prerequisites(system, kind)
        body = {"title": "Service Unavailable", "status": 503, "detail": "try later"}
        await system.inject_faults({"match": match_create(kind), "times": 1, "then": {"status": 503, "body": body}})
        async with recording(system) as history:
            await system.apply(item)
            await system.until(system.all_active)
        assert [row["deletedAt"] for row in await kinds.resources_ever_created(system, kind)] == [None]
    frames = history.of(kind, kinds.name(kind))
    told = {condition(frame.object, "Creating").get("message") for frame in frames}
    ending = "ERROR [technical]: Service Unavailable (status: 503, detail: try later)"
    assert f"Creating Synchronizing - {ending}" in told
    assert "Failed" not in {frame.phase for frame in frames}
    once, again = [arrival_time(call) for call in history.calls if is_create_of(call, kind)]
    assert 60 <= (again - once).total_seconds() < 75


@pytest.mark.parametrize("kind", kinds.ALL)
@pytest.mark.without_consent
@pytest.mark.go_scenario(7)
async def test_the_create_takes_longer_than_ten_minutes(kind: str) -> None:
    """The object fails with the Go operator's message, even if errors came in between (W5).

    When the cloud answers again, it becomes Active (W6).
    """
    async with running_system() as system:
        item = await kinds.create_prerequisites(system, kind)
        await system.inject_faults({"match": match_create(kind), "then": {"status": 503}})
        await system.apply(item)
        await until_phase(system, kind, "Creating/Synchronizing")
        await asyncio.sleep(590)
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


@pytest.mark.parametrize("kind", [kind for kind in kinds.ALL if kind != "Project"])
@pytest.mark.usual_bodies
@pytest.mark.go_scenario(8)
async def test_the_cloud_reports_a_failed_resource(kind: str) -> None:
    """The object shows the platform's reason, also if it was Active (W4), and recovers with the resource (W6)."""
    async with running_system(environ=SHORT_LISTING_AGE) as system:
        made = await kinds.create_subject(system, kind)
        since = await last_call_number(system)
        for state in ("Failed", "Error", "Faulted" if kind == "ScheduledJob" else "Disabled"):
            await system.admin("POST", f"resources/{made}", {"state": state, "failureReason": "disk on fire"})
            await until_phase(system, kind, "Failed/Synchronized")
            item = await live_subject(system, kind)
            assert condition(item, "Failed")["message"] == "Failed Synchronized - OK"
            assert condition(item, "Ready")["reason"] == "CloudFailed"
            assert condition(item, "Stalled")["status"] == "True"
            assert f"{state}: disk on fire" in item["status"]["message"]
            await system.admin("POST", f"resources/{made}", {"state": kinds.final_state(kind), "failureReason": None})
            await until_phase(system, kind, "Active/Synchronized")
            assert (await live_subject(system, kind))["status"]["resourceID"] == made
        assert await system.writes(since) == []
