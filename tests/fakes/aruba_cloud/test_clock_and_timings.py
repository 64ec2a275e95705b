"""The clock of the simulated cloud, and how long its resources take to change their state (a transition)."""

from __future__ import annotations

import asyncio
from datetime import timedelta
from pathlib import Path

import pytest

from hooks.fakes.aruba_cloud import FAST, REALISTIC, load_timings
from hooks.fakes.aruba_cloud.clock import AdjustableClock
from hooks.fakes.aruba_cloud.transitions import AfterReads, AfterSeconds, Immediately
from tests.fakes.aruba_cloud.harness import VOLUME, Project, create_project, logged_in_client
from tests.support.time import EPOCH, LoopClock


async def test_a_manual_clock_stands_still_and_switching_it_causes_no_jump() -> None:
    clock = AdjustableClock(LoopClock())
    await asyncio.sleep(5)
    clock.switch("manual")
    await asyncio.sleep(100)
    assert clock.now() == EPOCH + timedelta(seconds=5)  # virtual time begins at EPOCH
    clock.advance(10)
    clock.switch("real")  # the clock follows the event loop's time again
    assert clock.now() == EPOCH + timedelta(seconds=15)
    await asyncio.sleep(1)
    assert clock.now() == EPOCH + timedelta(seconds=16)
    clock.advance(60)
    assert clock.now() == EPOCH + timedelta(seconds=76)


async def test_sleepers_follow_the_simulated_time() -> None:
    clock = AdjustableClock(LoopClock())
    clock.switch("manual")
    sleeper = asyncio.create_task(clock.sleep(30))
    await asyncio.sleep(1000)
    assert not sleeper.done()
    clock.advance(20)
    await asyncio.sleep(1000)
    assert not sleeper.done()
    clock.switch("real")
    await asyncio.sleep(9.9)  # 10 of the 30 seconds were left
    assert not sleeper.done()
    await asyncio.sleep(0.2)
    assert sleeper.done()


async def test_transitions_follow_the_simulated_time() -> None:
    cloud = await logged_in_client(REALISTIC)
    await cloud.admin("POST", "/clock", {"mode": "manual"})
    response = await cloud.call("POST", "/projects", {"metadata": {"name": "demo"}})
    project = Project(f"/projects/{response.json()['metadata']['id']}")
    disk = await cloud.create(f"{project.storage}/blockStorages", "disk", VOLUME)
    assert (await cloud.get(disk))["status"]["state"] == "InCreation"
    clock = await cloud.admin("POST", "/clock", {"advance": 5})  # the time that a new volume takes
    assert clock == {"now": "2026-07-01T08:00:05.000000Z", "mode": "manual"}
    assert (await cloud.get(disk))["status"]["state"] == "NotUsed"


async def test_a_transition_can_last_a_number_of_reads(tmp_path: Path) -> None:
    file = tmp_path / "steps.yaml"
    file.write_text("BlockStorage: {create: 2 reads, delete: 0}")
    cloud = await logged_in_client(load_timings(str(file)))
    project = await create_project(cloud)
    disk = await cloud.create(f"{project.storage}/blockStorages", "disk", VOLUME)
    states = [(await cloud.get(disk))["status"]["state"] for _ in range(3)]
    assert states == ["InCreation", "InCreation", "NotUsed"]
    assert (await cloud.call("DELETE", disk)).status_code == 202
    assert (await cloud.call("GET", disk)).status_code == 404


def test_the_timings_fast_and_realistic_are_built_in() -> None:
    assert load_timings("fast") is FAST
    assert load_timings("realistic") is REALISTIC
    assert REALISTIC.duration("BlockStorage", "createBootable") == AfterSeconds(15)  # a volume with an image
    assert REALISTIC.duration("CloudServer", "attach") == AfterSeconds(4)
    assert FAST.duration("KeyPair", "create") == FAST.duration("Project", "delete") == Immediately()
    longest = max(
        duration.seconds
        for durations in FAST.durations.values()
        for duration in durations.values()
        if isinstance(duration, AfterSeconds)
    )
    assert longest < 1  # `CloudClient.finish_transitions` relies on this


def test_a_file_overrides_single_timings(tmp_path: Path) -> None:
    file = tmp_path / "t.yaml"
    file.write_text("VPC: {create: 1m30s, delete: 500ms}\nBlockStorage: {create: 9s}\nSubnet: {update: 3 reads}\n")
    timings = load_timings(str(file))
    assert timings.duration("VPC", "create") == AfterSeconds(90)
    assert timings.duration("VPC", "delete") == AfterSeconds(0.5)
    assert timings.duration("VPC", "update") == FAST.duration("VPC", "update")
    assert timings.duration("BlockStorage", "createBootable") == AfterSeconds(9)  # falls back to `create`
    assert timings.duration("Subnet", "update") == AfterReads(3)
    assert timings.duration("CloudServer", "create") == FAST.duration("CloudServer", "create")


@pytest.mark.parametrize(
    ("content", "expected_text"),
    [
        ("VPC: {create: soon}", "VPC.create.*'soon'"),
        ("VPC: {create: -5s}", "VPC.create.*'-5s'"),
        ("VPC: {born: 5s}", "VPC.born.*'5s'"),
        ("Castle: {create: 5s}", "'Castle'"),
        ("VPC: 5s", "VPC.*'5s'"),
        ("- VPC", "this is a list"),
        ("VPC: {create: [", "a readable YAML"),
    ],
)
def test_the_error_for_an_invalid_file_names_the_entry(tmp_path: Path, content: str, expected_text: str) -> None:
    file = tmp_path / "t.yaml"
    file.write_text(content)
    with pytest.raises(ValueError, match=expected_text):
        load_timings(str(file))


def test_the_error_for_a_missing_file_names_it() -> None:
    with pytest.raises(ValueError, match="nowhere"):
        load_timings("nowhere")
