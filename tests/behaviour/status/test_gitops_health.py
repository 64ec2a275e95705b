"""How GitOps tools judge objects: kstatus, and the health check for Argo CD."""

from __future__ import annotations

import asyncio
from collections.abc import Awaitable, Callable
from copy import deepcopy

import pytest

from tests.behaviour.status.test_while_waiting import kstatus, with_history
from tests.support import kinds
from tests.support.argo import Health, health
from tests.support.checks import condition
from tests.support.console import change_attachments, set_in_cloud
from tests.support.edits import is_up_to_date, spare_objects
from tests.support.history import History, recording
from tests.support.kinds import is_subject_gone, live_subject
from tests.support.system import CLOUD, System, running_system
from tests.support.types import Object

pytestmark = pytest.mark.every_kind

SOON = {"ARUBA_LISTING_AGE": "10s"}
ARGO = {"InProgress": "Progressing", "Failed": "Degraded", "Current": "Healthy", "Terminating": "Progressing"}
"""Argo CD's health for each result of kstatus."""
INVALID = {"title": "Bad Request", "status": 400, "errors": [{"field": "Name", "message": "is not liked"}]}
RETAGGED = [kind for kind in kinds.ALL if "tags" in kinds.KINDS[kind].mutable]


def judged(item: Object) -> tuple[str, str]:
    return kstatus(item), health(item).status


def agree(history: History, kind: str) -> None:
    """Checks that kstatus and Argo CD agree after every write, and that Argo CD shows the operator's message."""
    frames = history.of(kind, kinds.name(kind))
    assert len(frames) > 2
    for frame in frames:
        found = health(frame.object)
        assert found.status == ARGO[kstatus(frame.object)], frame.step
        assert found.message == frame.status.get("message", "") or found.message.startswith("Waiting ")


@pytest.mark.quick
@pytest.mark.parametrize("kind", kinds.ALL)
@pytest.mark.field_case(99)
async def test_health_of_a_new_object(kind: str) -> None:
    """It is Progressing from the first write, and Healthy only when the cloud is ready. Sync waves rely on this."""
    samples = await with_history(kind)
    found = [(health(sample.item).status, sample.settled) for sample in samples]
    assert {status for status, settled in found if not settled} == {"Progressing"}
    assert found[0][0] == "Progressing"
    assert found[-1] == ("Healthy", True)
    assert health(samples[0].item).message == "Waiting for the operator"


@pytest.mark.parametrize("kind", kinds.ALL)
@pytest.mark.field_case(99)
async def test_health_of_a_deleted_object(kind: str) -> None:
    """It is Progressing until it is gone, even if the cloud rejects the DELETE."""
    async with running_system() as system:
        resource = await kinds.create_subject(system, kind)
        match = {"method": "DELETE", "path": f"/{resource}$"}
        await system.inject_faults({"match": match, "then": {"status": 400, "body": INVALID}})
        async with recording(system) as history:
            await system.delete(kind, kinds.name(kind))
            await system.until(lambda: reason_is(system, kind, "DeleteRefused"), within=20)
            stalled = await live_subject(system, kind)
            assert condition(stalled, "Stalled")["status"] == "True"
            assert health(stalled) == Health("Progressing", stalled["status"]["message"])
            await system.admin("DELETE", "faults")
            await system.until(lambda: is_subject_gone(system, kind), within=100)
        agree(history, kind)
        last = history.of(kind, kinds.name(kind))[-1]
        assert (last.verb, judged(last.object)) == ("DELETED", ("Terminating", "Progressing"))


async def reason_is(system: System, kind: str, reason: str) -> bool:
    return condition(await live_subject(system, kind), "Ready").get("reason") == reason


@pytest.mark.parametrize("kind", RETAGGED)
@pytest.mark.field_case(99)
async def test_health_after_a_rejected_update(kind: str) -> None:
    """An edit is Progressing, Degraded after the rejection, and Healthy after the correction."""
    async with running_system() as system:
        resource = await kinds.create_subject(system, kind)
        match = {"method": "PUT", "path": f"/{resource}$"}
        await system.inject_faults({"match": match, "then": {"status": 400, "body": INVALID}})
        async with recording(system) as history:
            await system.patch(kind, kinds.name(kind), {"spec": {"tags": ["from-owner"]}})
            await system.until(lambda: reason_is(system, kind, "ValidationFailed"), within=20)
            refused = await live_subject(system, kind)
            assert (judged(refused), health(refused).message) == (("Failed", "Degraded"), refused["status"]["message"])
            await system.admin("DELETE", "faults")
            await system.patch(kind, kinds.name(kind), {"spec": {"tags": ["from-another"]}})
            assert judged(await live_subject(system, kind)) == ("InProgress", "Progressing")
            await system.until(lambda: is_up_to_date(system, kind), within=20)
        assert judged(await live_subject(system, kind)) == ("Current", "Healthy")
        agree(history, kind)


Story = Callable[[System], Awaitable[str]]
"""Brings an object into a state and returns its kind."""


async def change_refused(system: System) -> str:
    """A server has another flavor in the cloud, which no request can change."""
    await kinds.create_subject(system, "CloudServer")
    found = (await system.status("CloudServer", "shop"))["resourceID"]
    await system.admin("POST", f"resources/{found}", {"properties": {"flavorName": "CSO1A2"}})
    await system.until(lambda: reason_is(system, "CloudServer", "ChangeRefused"), within=30)
    return "CloudServer"


async def failed_in_the_cloud(system: System) -> str:
    resource = await kinds.create_subject(system, "VPC")
    await system.admin("POST", f"resources/{resource}", {"state": "Failed", "failureReason": "no capacity"})
    await system.until(lambda: reason_is(system, "VPC", "CloudFailed"), within=30)
    return "VPC"


async def wrong_from_the_start(system: System) -> str:
    await kinds.create_prerequisites(system, "Subnet")
    await system.apply(kinds.subject("Subnet", cidr="8.8.8.0/24"))
    await system.until(lambda: reason_is(system, "Subnet", "IntentionValidationFailed"), within=30)
    return "Subnet"


async def lost_in_the_cloud(system: System) -> str:
    resource = await kinds.create_subject(system, "BlockStorage")
    await system.admin("DELETE", f"resources/{resource}")
    await system.until(lambda: reason_is(system, "BlockStorage", "ExternallyDeleted"), within=60)
    return "BlockStorage"


async def waits(system: System) -> str:
    await system.apply(kinds.subject("VPC"))
    await system.until(lambda: reason_is(system, "VPC", "WaitingForReferences"), within=10)
    return "VPC"


async def cannot_be_asked(system: System) -> str:
    await kinds.create_subject(system, "ElasticIP")
    await asyncio.sleep(20)
    system.net.cut(CLOUD)
    await system.until(lambda: reason_is(system, "ElasticIP", "ApiUnreachable"), within=60)
    return "ElasticIP"


async def drift_is_only_told(system: System) -> str:
    await kinds.create_subject(system, "Project")
    policy = {"arubacloud.com/drift-policy": "report"}
    await system.patch("Project", "shop", {"metadata": {"annotations": policy}})
    await set_in_cloud(system, "Project", "tags", ["from-console"])
    await system.until(lambda: reason_is(system, "Project", "Drifted"), within=60)
    return "Project"


async def takes_too_long(system: System) -> str:
    await kinds.create_prerequisites(system, "SecurityGroup")
    await system.set_quirks(neverSettle="SecurityGroup")
    await system.apply(kinds.subject("SecurityGroup"))
    await system.until(lambda: reason_is(system, "SecurityGroup", "Timeout"), within=700, every=5)
    return "SecurityGroup"


async def has_something_extra(system: System) -> str:
    await kinds.create_subject(system, "CloudServer")
    await system.apply(*spare_objects("CloudServer", "securityGroupReferences"))
    await system.until(system.all_active)
    await change_attachments(system, "securityGroupReferences", add=("next",))
    await system.until(lambda: says_so(system), within=30)
    return "CloudServer"


async def says_so(system: System) -> bool:
    return "The cloud also has" in (await live_subject(system, "CloudServer"))["status"].get("message", "")


STATES: list[tuple[Story, str]] = [
    (change_refused, "Degraded"),
    (failed_in_the_cloud, "Degraded"),
    (wrong_from_the_start, "Degraded"),
    (lost_in_the_cloud, "Degraded"),
    (waits, "Progressing"),
    (cannot_be_asked, "Progressing"),
    (drift_is_only_told, "Progressing"),
    (takes_too_long, "Progressing"),
    (has_something_extra, "Healthy"),
]


@pytest.mark.parametrize(("story", "wanted"), STATES, ids=[story.__name__ for story, _ in STATES])
@pytest.mark.field_case(99)
async def test_health_in_every_state(story: Story, wanted: str) -> None:
    """An object is Degraded only if a person must act. kstatus and Argo CD agree."""
    async with running_system(environ=SOON) as system:
        async with recording(system) as history:
            kind = await story(system)
        item = await live_subject(system, kind)
        assert health(item) == Health(wanted, item["status"].get("message", ""))
        assert ARGO[kstatus(item)] == wanted
        agree(history, kind)


@pytest.mark.field_case(99)
async def test_health_of_a_suspended_object_and_of_an_outdated_status() -> None:
    """A suspended object is Suspended. A status of an older generation is Progressing."""
    async with running_system() as system:
        await kinds.create_subject(system, "VPC")
        item = await live_subject(system, "VPC")
    held = deepcopy(item)
    held["status"]["conditions"].append({"type": "Suspended", "status": "True"})
    assert health(held).status == "Suspended"
    held["status"]["conditions"][-1]["status"] = "False"
    assert health(held).status == "Healthy"
    item["metadata"]["generation"] += 1
    assert health(item) == Health("Progressing", "Waiting until the operator has seen the change")
    assert health({"metadata": {"generation": 1}}) == Health("Progressing", "Waiting for the operator")
