"""GitOps tools judge objects correctly, with kstatus (which Flux uses) and with our health check for Argo CD."""

from __future__ import annotations

import asyncio
from copy import deepcopy

import pytest

from tests.aruba.status.argo_health import ARGO_HEALTH
from tests.support import kinds
from tests.support.argo import Health, health
from tests.support.checks import condition
from tests.support.console import change_attachments, set_in_cloud
from tests.support.edits import is_up_to_date, objects_for_edits
from tests.support.history import History, recording
from tests.support.kinds import is_subject_gone, live_subject, until_message
from tests.support.status_samples import kstatus, record_creation
from tests.support.system import CLOUD, System, running_system
from tests.support.tenants import until_subject_has_reason
from tests.support.types import Object

pytestmark = [pytest.mark.every_kind, pytest.mark.field_case(99)]

SHORT_LISTING_AGE = {"ARUBA_LISTING_AGE": "10s"}  # how often the operator reads the cloud
INVALID_REQUEST_BODY = {"title": "Bad Request", "status": 400, "errors": [{"field": "Name", "message": "is not liked"}]}


def verdicts(item: Object) -> tuple[str, str]:
    """Returns the results of kstatus and of Argo CD's health check."""
    return kstatus(item), health(item).status


def assert_tools_agree(history: History, kind: str) -> None:
    """Checks that kstatus and Argo CD agree after every write, and that Argo CD shows the operator's message."""
    versions = history.of(kind, kinds.name(kind))
    assert len(versions) > 2
    for version in versions:
        found = health(version.object)
        assert found.status == ARGO_HEALTH[kstatus(version.object)], version.step  # its phase and reason
        assert found.message == version.status.get("message", "") or found.message.startswith("Waiting ")


@pytest.mark.quick
@pytest.mark.parametrize("kind", kinds.WITH_ID)
async def test_a_new_object_is_healthy_only_when_the_cloud_is_ready(kind: str) -> None:
    """The object is Progressing from its first write. Argo CD's sync waves rely on this."""
    samples = await record_creation(kind)  # one sample for each write of the object
    found = [(health(sample.item).status, sample.settled) for sample in samples]  # settled: the resource is ready
    assert {status for status, settled in found if not settled} == {"Progressing"}
    assert found[0][0] == "Progressing"  # the health after the first write
    assert found[-1] == ("Healthy", True)
    assert health(samples[0].item).message == "Waiting for the operator"


@pytest.mark.parametrize("kind", kinds.WITH_ID)
async def test_a_deleted_object_is_progressing_until_it_is_gone(kind: str) -> None:
    """This holds even while the cloud rejects the DELETE."""
    async with running_system() as system:
        resource = await kinds.create_subject(system, kind)
        match = {"method": "DELETE", "path": f"/{resource}$"}
        await system.inject_faults({"match": match, "then": {"status": 400, "body": INVALID_REQUEST_BODY}})
        async with recording(system) as history:
            await system.delete(kind, kinds.name(kind))
            await until_subject_has_reason(system, kind, "DeleteRefused", within=20)
            stalled = await live_subject(system, kind)
            assert condition(stalled, "Stalled")["status"] == "True"
            assert health(stalled) == Health("Progressing", stalled["status"]["message"])
            await system.admin("DELETE", "faults")
            await system.until(lambda: is_subject_gone(system, kind), within=100)
        assert_tools_agree(history, kind)
        last = history.of(kind, kinds.name(kind))[-1]
        assert (last.verb, verdicts(last.object)) == ("DELETED", ("Terminating", "Progressing"))


@pytest.mark.parametrize("kind", kinds.WITH_EDITABLE_TAGS)
async def test_an_object_is_degraded_after_a_rejected_update(kind: str) -> None:
    """After the cloud has rejected the PUT, the next edit makes the object Progressing and then Healthy."""
    async with running_system() as system:
        resource = await kinds.create_subject(system, kind)
        match = {"method": "PUT", "path": f"/{resource}$"}
        await system.inject_faults({"match": match, "then": {"status": 400, "body": INVALID_REQUEST_BODY}})
        async with recording(system) as history:
            await system.patch(kind, kinds.name(kind), {"spec": {"tags": ["from-owner"]}})
            await until_subject_has_reason(system, kind, "ValidationFailed", within=20)
            refused = await live_subject(system, kind)
            assert verdicts(refused) == ("Failed", "Degraded")
            assert health(refused).message == refused["status"]["message"]
            await system.admin("DELETE", "faults")
            await system.patch(kind, kinds.name(kind), {"spec": {"tags": ["from-another"]}})
            assert verdicts(await live_subject(system, kind)) == ("InProgress", "Progressing")
            await system.until(lambda: is_up_to_date(system, kind), within=20)
        assert verdicts(await live_subject(system, kind)) == ("Current", "Healthy")
        assert_tools_agree(history, kind)


async def change_flavor_in_cloud(system: System) -> None:
    """Creates a server and changes its flavor in the cloud, which no request can change back."""
    found = await kinds.create_subject(system, "CloudServer")
    await system.admin("POST", f"resources/{found}", {"properties": {"flavorName": "CSO1A2"}})


async def fail_in_cloud(system: System) -> None:
    resource = await kinds.create_subject(system, "VPC")
    await system.admin("POST", f"resources/{resource}", {"state": "Failed", "failureReason": "no capacity"})


async def apply_invalid_spec(system: System) -> None:
    await kinds.create_prerequisites(system, "Subnet")
    await system.apply(kinds.subject("Subnet", cidr="8.8.8.0/24"))  # not a private range


async def delete_in_cloud(system: System) -> None:
    resource = await kinds.create_subject(system, "BlockStorage")
    await system.admin("DELETE", f"resources/{resource}")


async def apply_without_parent(system: System) -> None:
    await system.apply(kinds.subject("VPC"))


async def disconnect_cloud(system: System) -> None:
    await kinds.create_subject(system, "ElasticIP")
    await asyncio.sleep(20)
    system.net.cut(CLOUD)


async def cause_reported_drift(system: System) -> None:
    await kinds.create_subject(system, "Project")
    await system.annotate("Project", "shop", drift_policy="report")
    await set_in_cloud(system, "Project", "tags", ["from-console"])


async def exceed_timeout(system: System) -> None:
    await kinds.create_prerequisites(system, "SecurityGroup")
    await system.set_quirks(neverSettle="SecurityGroup")  # its operations never finish
    await system.apply(kinds.subject("SecurityGroup"))


async def attach_extra_group(system: System) -> None:
    await kinds.create_subject(system, "CloudServer")
    await system.apply_until_active(*objects_for_edits("CloudServer", "securityGroupReferences"))
    await change_attachments(system, "securityGroupReferences", add=("next",))  # attaches the new group `next`
    await until_message(system, "CloudServer", "The cloud also has", within=30)  # the status reports the extra group


STATES = [
    (change_flavor_in_cloud, "CloudServer", "ChangeRefused", "Degraded"),
    (fail_in_cloud, "VPC", "CloudFailed", "Degraded"),
    (apply_invalid_spec, "Subnet", "IntentionValidationFailed", "Degraded"),
    (delete_in_cloud, "BlockStorage", "ExternallyDeleted", "Degraded"),
    (apply_without_parent, "VPC", "WaitingForReferences", "Progressing"),
    (disconnect_cloud, "ElasticIP", "ApiUnreachable", "Progressing"),
    (cause_reported_drift, "Project", "Drifted", "Progressing"),
    (exceed_timeout, "SecurityGroup", "Timeout", "Progressing"),
    (attach_extra_group, "CloudServer", "Available", "Healthy"),
]
"""How an object gets into a state, its kind, the reason of its condition Ready, and the health in Argo CD."""


@pytest.mark.parametrize(("setup", "subject_kind", "reason", "wanted"), STATES, ids=[row[0].__name__ for row in STATES])
@pytest.mark.sample(5)
async def test_an_object_is_degraded_only_if_a_person_must_act(setup, subject_kind, reason, wanted) -> None:
    async with running_system(environ=SHORT_LISTING_AGE) as system:
        async with recording(system) as history:
            await setup(system)
            await until_subject_has_reason(system, subject_kind, reason, within=700 if reason == "Timeout" else 60)
        item = await live_subject(system, subject_kind)
        assert health(item) == Health(wanted, item["status"].get("message", ""))
        assert ARGO_HEALTH[kstatus(item)] == wanted
        assert_tools_agree(history, subject_kind)


async def test_a_suspended_object_and_an_outdated_status_are_not_healthy() -> None:
    async with running_system() as system:
        await kinds.create_subject(system, "VPC")
        item = await live_subject(system, "VPC")
    suspended = deepcopy(item)
    suspended["status"]["conditions"].append({"type": "Suspended", "status": "True"})
    assert health(suspended).status == "Suspended"
    suspended["status"]["conditions"][-1]["status"] = "False"
    assert health(suspended).status == "Healthy"
    item["metadata"]["generation"] += 1
    assert health(item) == Health("Progressing", "Waiting until the operator has seen the change")
    assert health({"metadata": {"generation": 1}}) == Health("Progressing", "Waiting for the operator")
