"""Tests errors that end without a change of the spec, and their effect on the condition Ready."""

from __future__ import annotations

import asyncio
from collections import Counter

import pytest

from tests.support import kinds
from tests.support.backoff import times_of
from tests.support.checks import condition
from tests.support.console import last_call_number
from tests.support.edits import SPEC_EDITS  # a valid patch of the spec, by kind
from tests.support.kinds import delete_subject, has_ready_reason, is_subject_gone, live_subject
from tests.support.manual_calls import restart_operator
from tests.support.refusals import NAME_ERROR, field_errors
from tests.support.status_samples import SubjectRecorder
from tests.support.system import SERVER_KINDS, System, running_system
from tests.support.types import Object

pytestmark = pytest.mark.every_kind


async def ready_condition(system: System, kind: str) -> Object:
    return condition(await live_subject(system, kind), "Ready")


def would_kubectl_wait_return(item: Object) -> bool:
    """Checks whether `kubectl wait --for=condition=Ready` would return."""
    found = condition(item, "Ready")
    observed = found.get("observedGeneration", item.get("status", {}).get("observedGeneration"))
    current = observed is None or observed >= item["metadata"]["generation"]
    return current and found.get("status") == "True"


RESPONSE_BY_READY_REASON = {
    "ValidationFailed": {"status": 400, "body": field_errors(NAME_ERROR)},  # the cloud refuses the field Name
    "Forbidden": {"status": 403, "body": {"title": "Forbidden"}},
    "DependencyNotReady": {"status": 400, "body": {"title": "Bad Request", "detail": "BootVolume in use"}},
    "ApiUnreachable": {"status": 503, "body": {"title": "Service Unavailable"}},
}


@pytest.mark.sample(4)
@pytest.mark.parametrize("reason", sorted(RESPONSE_BY_READY_REASON))
@pytest.mark.parametrize("kind", sorted(SPEC_EDITS))
@pytest.mark.field_case(97)
async def test_ready_is_false_while_an_update_fails(kind: str, reason: str) -> None:
    """Every write has exactly one Ready condition. It becomes True only when the cloud has accepted the update."""
    history = SubjectRecorder(kind)  # records each write of the subject in `samples`
    async with running_system(delivery=history) as system:
        resource = await kinds.create_subject(system, kind)  # the ID of its resource
        await asyncio.sleep(5)
        history.system = system  # starts the recording
        match = {"path": f"/{resource}(/|$)"}
        for method in ("PUT", "POST"):
            await system.inject_faults({"match": {**match, "method": method}, "then": RESPONSE_BY_READY_REASON[reason]})
        since = await last_call_number(system)
        await system.patch(kind, kinds.name(kind), {"spec": SPEC_EDITS[kind]})
        await asyncio.sleep(40)
        assert len(history.samples) >= 2
        assert [would_kubectl_wait_return(sample.item) for sample in history.samples] == [False] * len(history.samples)
        ready = await ready_condition(system, kind)
        assert ready["status"] == "False"
        assert ready["reason"] == reason
        assert ready["observedGeneration"] == 2  # after the edit
        await system.admin("DELETE", "faults")
        if reason == "ValidationFailed":
            await system.annotate(kind, kinds.name(kind), reconcile_at="1")  # ends the backoff
        await system.until(lambda: has_ready_reason(system, kind, "Available"), within=60)
        readiness = [would_kubectl_wait_return(sample.item) for sample in history.samples]
        assert readiness == sorted(readiness), "once Ready is True, it stays True"
        assert [row["status"] for row in await system.writes(since)][-1] in (200, 202)
        for item, _ in history.samples:
            types = [entry["type"] for entry in item["status"]["conditions"]]
            assert len(set(types)) == len(types)
            assert "Ready" in types


THROTTLED_REQUESTS = {"reads": {"method": "GET", "path": "/projects"}, "everything": {}, "token": {"path": "/token$"}}


@pytest.mark.sample(3)
@pytest.mark.parametrize("throttled", sorted(THROTTLED_REQUESTS))
@pytest.mark.parametrize("kind", kinds.WITH_ID)
@pytest.mark.field_case(104)
async def test_a_429_does_not_change_ready(kind: str, throttled: str) -> None:
    """Reads get a 429 for some minutes, also after a restart. Ready stays True with the same reason.

    The operator retries each collection only as often as the cloud allows.
    """
    history = SubjectRecorder(kind)
    async with running_system(delivery=history, environ={"ARUBA_LISTING_AGE": "20s"}) as system:
        await kinds.create_subject(system, kind)
        await asyncio.sleep(45)
        history.system = system
        before = await ready_condition(system, kind)
        await system.inject_faults(
            {"match": THROTTLED_REQUESTS[throttled], "then": {"status": 429, "headers": {"retry-after": "25"}}}
        )
        if throttled == "token":
            await system.admin("POST", "tokens", {"revoke": "all"})  # so that the operator needs a new token
        since = (await system.admin("GET", "calls"))[-1]["n"]  # the number of the last call
        await asyncio.sleep(70)
        restart_operator(system)
        await asyncio.sleep(70)
        limited = [row for row in await system.admin("GET", f"calls?since={since}") if row["status"] == 429]
        # Calls within one second count once.
        tries = Counter(path for path, _ in {(row["path"], row["time"][:19]) for row in limited})
        assert 2 <= max(tries.values()) <= 8  # 140 s, with pauses of 25 s and a restart
        assert await system.writes(since) == []
        for item in (await live_subject(system, kind), *(sample.item for sample in history.samples)):
            now = condition(item, "Ready")
            assert {**now, "message": ""} == {**before, "message": ""}  # only the message may differ
            assert item["status"]["phase"] == "Active"
        await system.admin("DELETE", "faults")
        await system.until(lambda: has_no_message(system, kind), within=60, every=1)
        assert all(would_kubectl_wait_return(sample.item) for sample in history.samples)


async def has_no_message(system: System, kind: str) -> bool:
    return "message" not in (await live_subject(system, kind))["status"]


async def pause_after_429(system: System, since: int) -> float:
    """Returns the seconds between the 429 and the next call to its path."""
    rows = await system.calls(since)
    at = next(number for number, row in enumerate(rows) if row["status"] == 429)
    same = [row for row in rows[at:] if row["path"] == rows[at]["path"]]
    first, second = times_of(same[:2])
    return second - first


@pytest.mark.parametrize("kind", sorted(SPEC_EDITS))
@pytest.mark.field_case(7)
async def test_a_429_pauses_an_update_or_a_delete(kind: str) -> None:
    """The object shows `Throttled`. The operator waits as long as the cloud asks and then repeats the request once."""
    limit = {"status": 429, "headers": {"retry-after": "20"}}
    async with running_system() as system:
        resource = await kinds.create_subject(system, kind)
        for method in ("PUT", "POST", "DELETE"):
            match = {"method": method, "path": f"/{resource}(/|$)"}
            await system.inject_faults({"match": match, "times": 1, "then": limit})
        since = await last_call_number(system)
        await system.patch(kind, kinds.name(kind), {"spec": SPEC_EDITS[kind]})
        await system.until(lambda: has_ready_reason(system, kind, "Throttled"), within=15)
        assert condition(await live_subject(system, kind), "Stalled")["status"] == "False"
        await system.until(lambda: has_ready_reason(system, kind, "Available"), within=45)
        assert 20 <= await pause_after_429(system, since) < 40  # Retry-After is 20 s
        since = await last_call_number(system)
        await system.delete(kind, kinds.name(kind))
        await system.until(lambda: has_ready_reason(system, kind, "Throttled"), within=15)
        assert condition(await live_subject(system, kind), "Stalled")["status"] == "False"
        await system.until(lambda: is_subject_gone(system, kind), within=60)
        assert 20 <= await pause_after_429(system, since) < 40
        assert [row["status"] for row in await system.writes(since)][:2] == [429, 204 if kind == "Project" else 202]
        assert len(await kinds.deleted_paths(system, kind)) == 2  # the throttled DELETE and its repetition


@pytest.mark.parametrize("kind", kinds.WITH_ID)
@pytest.mark.not_for_restore_kinds  # a restore is sent again only with a new consent of the user
@pytest.mark.not_for_kinds_named_by_cloud
@pytest.mark.field_case(7)
async def test_a_409_to_a_create_leads_to_the_resource_with_the_same_name(kind: str) -> None:
    """The operator finds the resource that has the same name, names it in the message, and stops. It does not adopt it.

    Before that it may retry a few times, while its list of resources is up to a minute old.
    """
    async with running_system() as system:
        await kinds.apply_with_create_fault(system, kind, {"status": 409, "body": {"title": "Must be unique"}})
        await system.until(lambda: has_ready_reason(system, kind, "Conflict"), within=20)
        foreign = {"kind": kind, "name": kinds.name(kind), **await location_of_duplicate(system, kind)}
        other = (await system.admin("POST", "resources", foreign))["id"]  # as a person would in the console
        await system.until(lambda: has_ready_reason(system, kind, "AlreadyExists"), within=100)
        item = await live_subject(system, kind)
        assert other in item["status"]["message"]
        assert (condition(item, "Stalled")["status"], item["status"].get("resourceID")) == ("True", None)
        tries = len(await kinds.create_requests(system, kind))
        assert tries <= 12  # the retries had pauses
        await system.admin("DELETE", "faults")
        await asyncio.sleep(120)
        assert len(await kinds.create_requests(system, kind)) == tries
        await delete_subject(system, kind, within=30)
        assert [row["id"] for row in await system.resources(kind) if row["name"] == kinds.name(kind)] == [other]


async def location_of_duplicate(system: System, kind: str) -> Object:
    """Returns the parents and properties for another resource of the same name."""
    if kind == "Project":
        return {}
    location = {"projectId": (await system.status("Project", kinds.name("Project")))["resourceID"]}
    if kind in SERVER_KINDS and kind != "CloudServer":  # the kinds of a server and its network
        return location
    request = (await kinds.create_requests(system, kind))[0]
    properties = request["requestBody"].get("properties", request["requestBody"])
    if kind in ("VPCPeering", "VPCPeeringRoute", "KMIP", "KMSKey"):
        location["parentId"] = request["path"].split("/")[-2]
    if kind == "ScheduledJob":  # with the same values, it would count as the result of a repeated request
        properties = properties | {"cron": "0 21 29 2 *"}
    return {**location, "properties": properties}
