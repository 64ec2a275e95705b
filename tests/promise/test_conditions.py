"""The promises EN-18 to EN-26 of aruba-operator.md, about the topic "Conditions".

The fixture `lifecycle` (conftest.py) has recorded a stack of 11 objects from its creation to its Project's deletion.
The fixture `stuck` has recorded objects that time out and later recover; histories.py describes their faults.
"""

from __future__ import annotations

import asyncio
import re
from datetime import datetime
from itertools import pairwise

import pytest

from tests.promise.histories import has_phase, until_phase
from tests.promise.timeline import create_and_delete_times
from tests.support.checks import condition, phase_conditions
from tests.support.history import History, ObjectVersion, arrival_time, first_in_phase, phase_steps
from tests.support.manifests import project, vpc
from tests.support.system import System, running_system

PHASE_CONDITION_REASONS = {
    "ShallSynchronize",
    "Synchronizing",
    "Synchronized",
    "Failed",
    "ValidationFailed",
    "IntentionValidationFailed",
    "PostValidationFailed",
}
VALID_REASON_PATTERN = re.compile(r"[A-Za-z]([A-Za-z0-9_,:]*[A-Za-z0-9_])?")
TIME = re.compile(r"\d{4}-\d\d-\d\dT\d\d:\d\d:\d\dZ")


def versions_with_status(*histories: History) -> list[ObjectVersion]:
    return [version for history in histories for version in history.with_status()]


@pytest.mark.promise("EN-18")
def test_conditions_are_kubernetes_conditions(lifecycle: History, stuck: History) -> None:
    for version in versions_with_status(lifecycle, stuck):
        conditions = version.status["conditions"]
        assert len({c["type"] for c in conditions}) == len(conditions)
        for item in conditions:
            assert set(item) == {"type", "status", "reason", "message", "lastTransitionTime", "observedGeneration"}
            assert item["status"] in ("True", "False", "Unknown")
            assert VALID_REASON_PATTERN.fullmatch(item["reason"])
            assert TIME.fullmatch(item["lastTransitionTime"])
            assert datetime.fromisoformat(item["lastTransitionTime"]) <= version.at
            assert item["observedGeneration"] <= version.meta["generation"]
        assert {"Ready", "Stalled"} <= {c["type"] for c in conditions}
    for versions in [*lifecycle.objects().values(), *stuck.objects().values()]:
        _check_transition_times([version for version in versions if version.status.get("conditions")])


def _check_transition_times(versions: list[ObjectVersion]) -> None:
    for before, after in pairwise(versions):
        for item in after.status["conditions"]:
            old = condition(before.object, item["type"])
            if old and old["status"] == item["status"]:
                assert old["lastTransitionTime"] == item["lastTransitionTime"]
            elif old:
                assert old["lastTransitionTime"] <= item["lastTransitionTime"]


@pytest.mark.promise("EN-19")
def test_the_condition_is_named_after_the_phase_and_its_reason_refines_it(lifecycle: History, stuck: History) -> None:
    for version in versions_with_status(lifecycle, stuck):
        # The phase conditions are all conditions except Ready and Stalled.
        current = [c for c in phase_conditions(version.object).values() if c["status"] == "True"]
        assert [c["type"] for c in current] == [version.phase]
        assert {c["reason"] for c in phase_conditions(version.object).values()} <= PHASE_CONDITION_REASONS
    assert phase_steps(lifecycle.of("VPC")) == [  # each phase with the reason of its condition
        "Pending/Synchronized",
        "Creating/ShallSynchronize",
        "Creating/Synchronizing",
        "Provisioning/Synchronizing",
        "Active/Synchronized",
        "Deleting/ShallSynchronize",
        "Deleting/Synchronizing",
        "Deleted/Synchronized",
    ]
    done = condition(first_in_phase(lifecycle.of("VPC"), "Active").object, "Creating")
    assert (done["status"], done["reason"]) == ("False", "Synchronized")


@pytest.mark.promise("EN-20")
def test_shall_synchronize_means_recorded_and_not_yet_sent(lifecycle: History) -> None:
    for (kind, name), versions in lifecycle.objects().items():
        created, deleted = create_and_delete_times(lifecycle, kind, name)
        status_changes = [after for before, after in pairwise(versions) if after.status != before.status]
        for version in [version for version in status_changes if version.reason == "ShallSynchronize"]:
            assert version.at < (created if version.phase == "Creating" else deleted)
        intent = first_in_phase(versions, "Creating", "ShallSynchronize")
        # The annotation has "none" instead of a time until the create request is sent.
        assert intent.meta["annotations"]["arubacloud.com/create-pending"] == f"none {intent.meta['uid']}"
    assert len(lifecycle.objects()) == 11  # the objects of the stack


@pytest.mark.promise("EN-21")
def test_synchronizing_means_sent_and_not_yet_confirmed(lifecycle: History) -> None:
    for (kind, name), versions in lifecycle.objects().items():
        created, deleted = create_and_delete_times(lifecycle, kind, name)
        sent = first_in_phase(versions, "Creating", "Synchronizing")
        assert created <= sent.at < first_in_phase(versions, "Active").at
        assert (
            deleted <= first_in_phase(versions, "Deleting", "Synchronizing").at < first_in_phase(versions, "Deleted").at
        )
        assert condition(sent.object, "Ready")["status"] == "False"
        active = first_in_phase(versions, "Active")
        uri = next(row["uri"] for row in lifecycle.resources if row["id"] == active.status["resourceID"])
        own_reads = [c for c in lifecycle.sent("GET") if c["path"] in (uri, uri.rpartition("/")[0])]  # or of its list
        reads = [c for c in own_reads if sent.at <= arrival_time(c) <= active.at]
        assert reads, f"{kind} {name} became Active without a read"


@pytest.mark.promise("EN-22")
def test_synchronized_means_confirmed_and_stable(lifecycle: History) -> None:
    """The resource of an Active object is ready. Until the deletion, neither object nor resource is written."""
    ready = {"", "Active", "NotUsed", "Used", "InUse", "Reserved", "Running"}  # "": a kind without a state
    for version in versions_with_status(lifecycle):
        if version.phase == "Active":
            assert version.reason == "Synchronized"
            assert condition(version.object, "Ready")["status"] == "True"
            assert version.status.get("cloudState", "") in ready
            assert version.status["resourceID"] in {row["id"] for row in lifecycle.resources}
    idle_changes = [  # `marks` has the times at which all objects were Active, and at which the deletion began
        each for each in lifecycle.versions if lifecycle.marks["active"] < each.at < lifecycle.marks["delete"]
    ]
    assert idle_changes == []
    idle_calls = [c for c in lifecycle.calls if lifecycle.marks["active"] < arrival_time(c) < lifecycle.marks["delete"]]
    assert {c["method"] for c in idle_calls} == {"GET"}


@pytest.mark.promise("EN-23")
def test_failed_means_timed_out_or_refused_by_the_api(stuck: History) -> None:
    timed_out = first_in_phase(stuck.of("VPC", "net-a"), "Failed")
    refused = first_in_phase(stuck.of("ElasticIP"), "Failed")
    for version in (timed_out, refused):
        assert version.reason == "Failed"
        assert condition(version.object, "Ready")["reason"] == "Timeout"
        assert condition(version.object, "Ready")["status"] == "False"
    assert "the storage of this service is down (HTTP 500)" in refused.status["message"]
    assert {c["status"] for c in stuck.sent("POST", "elasticIps") if arrival_time(c) < refused.at} == {500}


@pytest.mark.promise("EN-24")
async def test_validation_failed_means_the_api_refused_the_request() -> None:
    """This applies to a 4xx with an error about a field of the request. Other 4xx responses are retried."""
    async with running_system() as system:
        without_field = {"title": "Bad Request", "status": 400, "detail": "the account is being checked"}
        match = {"method": "POST", "path": "vpcs$"}
        bad_tag = {"title": "Validation", "status": 400, "errors": [{"field": "Tag", "message": "must not be blue"}]}
        await system.inject_faults({"match": match, "times": 1, "then": {"status": 400, "body": bad_tag}})
        await system.apply(project(), vpc(tags=["blue"]))
        item = await until_phase(system, "VPC", "net-a", "Failed")
        failed = condition(item, "Failed")
        assert (failed["status"], failed["reason"]) == ("True", "ValidationFailed")
        assert failed["message"].startswith("Failed ValidationFailed - ERROR [semantic]: ")  # the `Cause`
        assert "(status: 400, detail: " in failed["message"]
        assert re.search(r"Validation: .*Tag", failed["message"]), failed["message"]
        assert condition(item, "Stalled")["status"] == "True"
        assert [c["status"] for c in await system.calls(method="POST", path="vpcs")] == [400]
        await system.inject_faults({"match": match, "times": None, "then": {"status": 400, "body": without_field}})
        await system.apply(vpc("net-b"))
        await until_phase(system, "VPC", "net-b", "Creating")
        await system.until(lambda: _has_create_attempts(system, times=2), within=60)
        assert await has_phase(system, "VPC", "net-b", "Creating")


async def _has_create_attempts(system: System, times: int) -> bool:
    posts = await system.calls(method="POST", path="vpcs")
    return sum(call["requestBody"]["metadata"]["name"] == "net-b" for call in posts) >= times


@pytest.mark.promise("EN-25")
async def test_intention_validation_failed_means_a_conflict_before_any_call() -> None:
    async with running_system() as system:
        await system.apply(project(tenant="t-100"), vpc(tenant="t-200"))
        item = await until_phase(system, "VPC", "net-a", "Failed")
        failed = condition(item, "Failed")
        assert (failed["status"], failed["reason"]) == ("True", "IntentionValidationFailed")
        assert failed["message"] == (
            "Failed IntentionValidationFailed - ERROR: validation failed: "
            "[TenantMustMatchProject] spec.tenant is 't-200', but Project default/prj-a has 't-100'"
        )
        await until_phase(system, "Project", "prj-a", "Active")
        await asyncio.sleep(60)
        assert await system.calls(path="vpcs") == []


@pytest.mark.promise("EN-26")
async def test_post_validation_failed_means_the_cloud_and_the_objects_disagree_about_parents() -> None:
    """The check runs after creation: the live resource is in another project than spec.projectReference leads to."""
    async with running_system(environ={"ARUBA_LISTING_AGE": "20s"}) as system:  # reads the cloud that often
        await system.apply_until_active(project(), vpc())
        project_id = (await system.status("Project", "prj-a"))["resourceID"]
        vpc_id = (await system.status("VPC", "net-a"))["resourceID"]
        await system.admin("POST", f"resources/{vpc_id}", {"metadata": {"project": {"id": "a" * 24}}})
        item = await until_phase(system, "VPC", "net-a", "Failed")
        failed = condition(item, "Failed")
        assert (failed["status"], failed["reason"]) == ("True", "PostValidationFailed")
        assert failed["message"] == (
            "Failed PostValidationFailed - ERROR: validation failed: [ProjectMustMatchCloud] the cloud shows it in "
            f"Project {'a' * 24}, but spec.projectReference refers to {project_id}"
        )
        assert item["status"]["resourceID"] == vpc_id
        await system.admin("POST", f"resources/{vpc_id}", {"metadata": {"project": {"id": project_id}}})
        await until_phase(system, "VPC", "net-a", "Active")
        assert [c["method"] for c in await system.writes() if "vpcs" in c["path"]] == ["POST"]
