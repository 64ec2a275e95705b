"""Chapter "Resource Lifecycle (Phases)" (EN-10 to EN-17)."""

from __future__ import annotations

import asyncio
from datetime import timedelta

import pytest

from tests.promise.histories import has_phase, set_state
from tests.support.backoff import assert_invalid_request_backoff, times_of
from tests.support.checks import condition
from tests.support.history import History, first_in_phase, phase_sequence
from tests.support.manifests import cloud_object, project, ref, vpc
from tests.support.system import System, running_system

MADE = ["Pending", "Creating", "Provisioning", "Active", "Deleting", "Deleted"]
WALKS = {
    "Project": ["Creating", "Active", "Deleting", "Deleted"],
    "VPC": MADE,
    "Subnet": MADE,
    "SecurityGroup": [phase for phase in MADE if phase != "Provisioning"],
    "SecurityRule": [phase for phase in MADE if phase != "Provisioning"],
    "KeyPair": [phase for phase in MADE if phase != "Provisioning"],
    "ElasticIP": MADE,
    "BlockStorage": MADE,
    "CloudServer": ["Pending", "Creating", "Provisioning", "WaitingCondition", "Active", "Deleting", "Deleted"],
}
"""The phases at the platform's pace. What is ready at the first lookup never shows Provisioning."""
PHASES = {phase for walked in WALKS.values() for phase in walked} | {"Updating", "Failed"}
LIMIT = timedelta(minutes=10)
LOOK = timedelta(seconds=31)
WINDOW = timedelta(seconds=60)
"""The longest time between two reads of an object that waits."""


FAILED_NET = "Waiting: VPC default/net-a has failed. See the message of the failed object"


@pytest.mark.promise("EN-10")
def test_every_kind_goes_through_the_phases_in_order(life: History) -> None:
    assert {kind for kind, _ in life.objects()} == set(WALKS)
    assert {key: phase_sequence(frames) for key, frames in life.objects().items()} == {
        (kind, name): WALKS[kind] for kind, name in life.objects()
    }


@pytest.mark.promise("EN-11")
def test_the_phase_is_always_in_status(life: History, stuck: History) -> None:
    for history in (life, stuck):
        for frames in history.objects().values():
            told = [frame.phase for frame in frames if frame.status.get("conditions")]
            assert set(told) <= PHASES
            shown = [bool(frame.phase) for frame in frames]
            assert shown == sorted(shown), "once there is a phase, it never goes away"
            added, seen = frames[0].at, next(frame.at for frame in frames if frame.phase)
            assert seen - added < timedelta(seconds=1)


@pytest.mark.promise("EN-12")
def test_transitory_phases_have_ten_minutes(stuck: History) -> None:
    began = {
        "ElasticIP": first_in_phase(stuck.of("ElasticIP"), "Creating").at,
        "VPC": first_in_phase(stuck.of("VPC", "net-a"), "Creating").at,
        "KeyPair": first_in_phase(stuck.of("KeyPair"), "Deleting").at,
    }
    failed = {
        "ElasticIP": first_in_phase(stuck.of("ElasticIP"), "Failed").at,
        "VPC": first_in_phase(stuck.of("VPC", "net-a"), "Failed").at,
        "KeyPair": first_in_phase(stuck.of("KeyPair"), "Failed").at,
    }
    for kind, at in failed.items():
        assert LIMIT <= at - began[kind] <= LIMIT + LOOK, f"{kind}: {at - began[kind]}"


@pytest.mark.promise("EN-12")
async def test_an_update_that_never_shows_has_ten_minutes_too() -> None:
    """A cloud that accepts a change but never applies it makes no progress."""
    async with running_system() as system:
        await system.apply(project(), vpc())
        await system.until(system.all_active)
        taken = {"match": {"method": "PUT", "path": "vpcs/"}, "times": None, "then": {"status": 200, "body": {}}}
        await system.inject_faults(taken)
        await system.patch("VPC", "net-a", {"spec": {"tags": ["blue"]}})
        began = system.clock.now()
        await system.until(lambda: has_phase(system, "VPC", "net-a", "Updating"))
        await system.until(lambda: has_phase(system, "VPC", "net-a", "Failed"), within=700)
        assert LIMIT <= system.clock.now() - began <= LIMIT + LOOK
        item = await system.get("VPC", "net-a")
        assert item is not None
        assert condition(item, "Updating")["reason"] == "Failed"
        assert condition(item, "Ready")["reason"] == "Timeout"
        await system.admin("DELETE", "faults")
        await system.until(lambda: has_phase(system, "VPC", "net-a", "Active"), within=310)


@pytest.mark.promise("EN-13")
def test_without_progress_the_object_fails(stuck: History) -> None:
    """The message names the phase that took too long. One step of progress restarts the ten minutes."""
    for kind, phase in {"VPC": "Provisioning", "ElasticIP": "Creating", "KeyPair": "Deleting"}.items():
        frame = first_in_phase(stuck.of(kind, {"VPC": "net-a"}.get(kind, "")), "Failed", "Failed")
        told = f"{phase} Failed - phase timeout exceeded (10m0s)"
        assert condition(frame.object, "Failed")["message"] == told
        old = condition(frame.object, phase)
        assert (old["status"], old["reason"], old["message"]) == ("False", "Failed", told)
        assert f"{phase} took longer than 10m0s without progress" in frame.status["message"]
    moved = stuck.of("VPC", "net-b")
    assert "Failed" not in phase_sequence(moved)
    assert first_in_phase(moved, "Active").at - first_in_phase(moved, "Creating").at > LIMIT + LOOK


@pytest.mark.promise("EN-14")
def test_provisioning_and_waiting_condition_are_shown(life: History) -> None:
    server = life.of("CloudServer")
    provisioning, waiting = first_in_phase(server, "Provisioning"), first_in_phase(server, "WaitingCondition")
    assert provisioning.status["message"] == "The cloud reports InCreation; waiting until it is ready"
    assert waiting.status["message"] == "Waiting until the cloud has applied spec.dataVolumeReferences"
    assert condition(waiting.object, "Ready")["status"] == "False"
    (attach,) = life.sent("POST", "attachDetachDataVolumes")
    assert attach["time"] <= waiting.at.isoformat().replace("+00:00", "Z")


@pytest.mark.promise("EN-15")
def test_the_pipeline_advances_without_the_user(life: History) -> None:
    """The spec stays at its first generation until the object is Active."""
    through = [frames for frames in life.objects().values() if "Provisioning" in phase_sequence(frames)]
    assert len(through) == 6
    for frames in through:
        active = first_in_phase(frames, "Active")
        before = [frame for frame in frames if frame.at <= active.at]
        assert {frame.meta["generation"] for frame in before} == {1}
        assert phase_sequence(before)[-2:] in (["Provisioning", "Active"], ["WaitingCondition", "Active"])


@pytest.mark.promise("EN-16")
async def test_failed_is_recoverable(stuck: History) -> None:
    """The object recovers after a timeout and after a failure that the platform reported."""
    for kind, name, end in [
        ("VPC", "net-a", "Active"),
        ("ElasticIP", "ip-a", "Active"),
        ("KeyPair", "key-a", "Deleted"),
    ]:
        frames = stuck.of(kind, name)
        assert "Failed" in phase_sequence(frames)
        assert phase_sequence(frames)[-1] == end
        # A 500 leaves the outcome of a POST unknown, so the operator waits for one window before the next POST.
        within = LOOK + WINDOW if kind == "ElasticIP" else LOOK
        assert (
            first_in_phase([f for f in frames if f.at > stuck.marks["healed"]], end).at - stuck.marks["healed"] < within
        )
    async with running_system() as system:
        await system.set_quirks(neverSettle="VPC")
        await system.apply(project(), vpc())
        await system.until(lambda: has_phase(system, "VPC", "net-a", "Provisioning"))
        await set_state(system, "VPC", "net-a", "Failed", failureReason="no capacity")
        await system.until(lambda: has_phase(system, "VPC", "net-a", "Failed"))
        assert "no capacity" in (await system.status("VPC", "net-a"))["message"]
        await set_state(system, "VPC", "net-a", "Active")
        await system.until(system.all_active, within=LOOK.total_seconds())


@pytest.mark.promise("EN-17")
async def test_a_corrected_cause_is_retried_without_being_asked() -> None:
    """The user corrects an invalid field. The object and everything that waits for it continue automatically."""
    async with running_system() as system:
        wrong = {"title": "Validation", "status": 400, "errors": [{"field": "Tag", "message": "must not be blue"}]}
        match = {"method": "POST", "path": "vpcs$"}
        await system.inject_faults({"match": match, "then": {"status": 400, "body": wrong}})
        await system.apply(project(), vpc(tags=["blue"]), _group())
        await system.until(lambda: has_phase(system, "VPC", "net-a", "Failed"))
        await system.until(lambda: _told(system, "SecurityGroup", "sg-a", FAILED_NET))
        await asyncio.sleep(120)
        assert_invalid_request_backoff(times_of(await system.calls(method="POST", path="vpcs")), attempts=5)
        await system.admin("DELETE", "faults")
        await system.patch("VPC", "net-a", {"spec": {"tags": ["abcd"]}})
        await system.until(system.all_active, within=10)
        assert len(await system.calls(method="POST", path="vpcs")) == 5 + 2, "the VPC once more, then its group"


def _group() -> dict[str, object]:
    spec = {"tenant": "t-100", "projectReference": ref("prj-a"), "vpcReference": ref("net-a")}
    return cloud_object("SecurityGroup", "sg-a", spec)


async def _told(system: System, kind: str, name: str, text: str) -> bool:
    return (await system.status(kind, name)).get("message") == text
