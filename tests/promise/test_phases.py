"""The promises EN-10 to EN-17 of aruba-operator.md, about the topic "Resource Lifecycle (Phases)".

The fixture `lifecycle` (conftest.py) has recorded a stack of 11 objects from its creation to its Project's deletion.
The fixture `stuck` has recorded objects that time out and later recover. For twelve minutes, the VPC net-a stays
in Creating, and each POST of an ElasticIP and each DELETE of a KeyPair gets a 500. Only the VPC net-b makes progress.
"""

from __future__ import annotations

import asyncio
from datetime import timedelta

import pytest

from tests.promise.histories import set_state, until_phase
from tests.support.backoff import assert_invalid_request_backoff, times_of
from tests.support.checks import condition
from tests.support.history import History, first_in_phase, phase_sequence
from tests.support.manifests import cloud_object, project, ref, vpc
from tests.support.system import System, running_system

USUAL_PHASES = ["Pending", "Creating", "Provisioning", "Active", "Deleting", "Deleted"]
PHASES_BY_KIND = {
    "Project": ["Creating", "Active", "Deleting", "Deleted"],
    "VPC": USUAL_PHASES,
    "Subnet": USUAL_PHASES,
    "SecurityGroup": [phase for phase in USUAL_PHASES if phase != "Provisioning"],
    "SecurityRule": [phase for phase in USUAL_PHASES if phase != "Provisioning"],
    "KeyPair": [phase for phase in USUAL_PHASES if phase != "Provisioning"],
    "ElasticIP": USUAL_PHASES,
    "BlockStorage": USUAL_PHASES,
    "CloudServer": ["Pending", "Creating", "Provisioning", "WaitingCondition", "Active", "Deleting", "Deleted"],
}
"""The phases with realistic timings. A resource that is ready at the first read never shows Provisioning.
In WaitingCondition, the resource exists but still lacks something, such as a data volume."""
PHASES = {phase for phases in PHASES_BY_KIND.values() for phase in phases} | {"Updating", "Failed"}
PHASE_TIMEOUT = timedelta(minutes=10)
POLL_INTERVAL = timedelta(seconds=31)  # the longest time between two reads of an object that waits
CREATE_WINDOW = timedelta(seconds=60)
"""How long the operator waits before it repeats a POST whose outcome is unknown."""


FAILED_VPC_MESSAGE = "Waiting: VPC default/net-a has failed. See the message of the failed object"


@pytest.mark.promise("EN-10")
def test_every_kind_goes_through_the_phases_in_order(lifecycle: History) -> None:
    assert {kind for kind, _ in lifecycle.objects()} == set(PHASES_BY_KIND)
    assert {key: phase_sequence(versions) for key, versions in lifecycle.objects().items()} == {
        (kind, name): PHASES_BY_KIND[kind] for kind, name in lifecycle.objects()
    }


@pytest.mark.promise("EN-11")
def test_the_phase_is_always_in_status(lifecycle: History, stuck: History) -> None:
    for history in (lifecycle, stuck):
        for versions in history.objects().values():
            reported = [version.phase for version in versions if version.status.get("conditions")]
            assert set(reported) <= PHASES
            has_phase = [bool(version.phase) for version in versions]
            assert has_phase == sorted(has_phase), "once there is a phase, it never goes away"
            added, seen = versions[0].at, next(version.at for version in versions if version.phase)
            assert seen - added < timedelta(seconds=1)


@pytest.mark.promise("EN-12")
def test_transitory_phases_time_out_after_ten_minutes(stuck: History) -> None:
    for kind, name, phase in [
        ("ElasticIP", "ip-a", "Creating"),
        ("VPC", "net-a", "Creating"),
        ("KeyPair", "key-a", "Deleting"),
    ]:
        took = first_in_phase(stuck.of(kind, name), "Failed").at - first_in_phase(stuck.of(kind, name), phase).at
        assert PHASE_TIMEOUT <= took <= PHASE_TIMEOUT + POLL_INTERVAL, f"{kind}: {took}"


@pytest.mark.promise("EN-12")
async def test_an_update_that_is_never_applied_times_out_after_ten_minutes() -> None:
    async with running_system() as system:
        await system.apply_until_active(project(), vpc())
        ignored_put = {"match": {"method": "PUT", "path": "vpcs/"}, "times": None, "then": {"status": 200, "body": {}}}
        await system.inject_faults(ignored_put)
        await system.patch("VPC", "net-a", {"spec": {"tags": ["blue"]}})
        began = system.clock.now()
        await until_phase(system, "VPC", "net-a", "Updating")
        item = await until_phase(system, "VPC", "net-a", "Failed", within=700)
        assert PHASE_TIMEOUT <= system.clock.now() - began <= PHASE_TIMEOUT + POLL_INTERVAL
        assert condition(item, "Updating")["reason"] == "Failed"
        assert condition(item, "Ready")["reason"] == "Timeout"
        await system.admin("DELETE", "faults")
        await until_phase(system, "VPC", "net-a", "Active", within=310)


@pytest.mark.promise("EN-13")
def test_without_progress_the_object_fails(stuck: History) -> None:
    """The message names the phase that took too long. One step of progress restarts the ten minutes."""
    for kind, phase in {"VPC": "Provisioning", "ElasticIP": "Creating", "KeyPair": "Deleting"}.items():
        version = first_in_phase(stuck.of(kind, "net-a" if kind == "VPC" else ""), "Failed", reason="Failed")
        reported = f"{phase} Failed - phase timeout exceeded (10m0s)"
        assert condition(version.object, "Failed")["message"] == reported
        old = condition(version.object, phase)
        assert (old["status"], old["reason"], old["message"]) == ("False", "Failed", reported)
        assert f"{phase} took longer than 10m0s without progress" in version.status["message"]
    progressing_vpc = stuck.of("VPC", "net-b")
    assert "Failed" not in phase_sequence(progressing_vpc)
    assert (
        first_in_phase(progressing_vpc, "Active").at - first_in_phase(progressing_vpc, "Creating").at
        > PHASE_TIMEOUT + POLL_INTERVAL
    )


@pytest.mark.promise("EN-14")
def test_provisioning_and_waiting_condition_are_shown(lifecycle: History) -> None:
    server = lifecycle.of("CloudServer")  # all recorded versions of the object
    provisioning, waiting = first_in_phase(server, "Provisioning"), first_in_phase(server, "WaitingCondition")
    assert provisioning.status["message"] == "The cloud reports InCreation; waiting until it is ready"
    assert waiting.status["message"] == "Waiting until the cloud has applied spec.dataVolumeReferences"
    assert condition(waiting.object, "Ready")["status"] == "False"
    (attach,) = lifecycle.sent("POST", "attachDetachDataVolumes")
    assert attach["time"] <= waiting.at.isoformat().replace("+00:00", "Z")


@pytest.mark.promise("EN-15")
def test_an_object_passes_the_phases_without_any_action_of_the_user(lifecycle: History) -> None:
    """The spec stays at its first generation until the object is Active."""
    provisioned = [versions for versions in lifecycle.objects().values() if "Provisioning" in phase_sequence(versions)]
    assert len(provisioned) == 6  # VPC, subnet, address, two volumes and server
    for versions in provisioned:
        active = first_in_phase(versions, "Active")
        before = [version for version in versions if version.at <= active.at]
        assert {version.meta["generation"] for version in before} == {1}
        assert phase_sequence(before)[-2:] in (["Provisioning", "Active"], ["WaitingCondition", "Active"])


@pytest.mark.promise("EN-16")
async def test_failed_is_recoverable(stuck: History) -> None:
    """The object recovers after a timeout and after a failure that the cloud reported."""
    for kind, name, end in [
        ("VPC", "net-a", "Active"),
        ("ElasticIP", "ip-a", "Active"),
        ("KeyPair", "key-a", "Deleted"),
    ]:
        versions = stuck.of(kind, name)
        assert "Failed" in phase_sequence(versions)
        assert phase_sequence(versions)[-1] == end
        # A 500 leaves the outcome of a POST unknown, so the operator waits for CREATE_WINDOW before the next POST.
        within = POLL_INTERVAL + CREATE_WINDOW if kind == "ElasticIP" else POLL_INTERVAL
        healed = stuck.marks["healed"]  # the time at which the history removes its faults
        assert first_in_phase([each for each in versions if each.at > healed], end).at - healed < within
    async with running_system() as system:
        await system.set_quirks(neverSettle="VPC")  # its operations never finish
        await system.apply(project(), vpc())
        await until_phase(system, "VPC", "net-a", "Provisioning")
        await set_state(system, "VPC", "net-a", "Failed", failureReason="no capacity")  # in the cloud
        await until_phase(system, "VPC", "net-a", "Failed")
        assert "no capacity" in (await system.status("VPC", "net-a"))["message"]
        await set_state(system, "VPC", "net-a", "Active")
        await system.until(system.all_active, within=POLL_INTERVAL.total_seconds())


@pytest.mark.promise("EN-17")
async def test_an_object_continues_automatically_after_an_invalid_field_is_corrected() -> None:
    """The user corrects an invalid field. The object and everything that waits for it continue automatically."""
    async with running_system() as system:
        wrong = {"title": "Validation", "status": 400, "errors": [{"field": "Tag", "message": "must not be blue"}]}
        match = {"method": "POST", "path": "vpcs$"}
        await system.inject_faults({"match": match, "then": {"status": 400, "body": wrong}})
        await system.apply(project(), vpc(tags=["blue"]), _security_group())
        await until_phase(system, "VPC", "net-a", "Failed")
        await system.until(lambda: _has_message(system, "SecurityGroup", "sg-a", FAILED_VPC_MESSAGE))
        await asyncio.sleep(120)  # time for four more attempts
        assert_invalid_request_backoff(times_of(await system.calls(method="POST", path="vpcs")), attempts=5)
        await system.admin("DELETE", "faults")
        await system.patch("VPC", "net-a", {"spec": {"tags": ["abcd"]}})  # any other valid tag
        await system.until(system.all_active, within=10)
        assert len(await system.calls(method="POST", path="vpcs")) == 5 + 2, "five refusals, the VPC, and its group"


def _security_group() -> dict[str, object]:
    spec = {"tenant": "t-100", "projectReference": ref("prj-a"), "vpcReference": ref("net-a")}
    return cloud_object("SecurityGroup", "sg-a", spec)


async def _has_message(system: System, kind: str, name: str, text: str) -> bool:
    return (await system.status(kind, name)).get("message") == text
