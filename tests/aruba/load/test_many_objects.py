"""With many objects, the operator copes with a project that does not respond, a restart, and rejected creates."""

from __future__ import annotations

import asyncio
from collections import Counter
from datetime import datetime
from itertools import pairwise

import pytest

from hooks.fakes.metacontroller.api import Resource
from hooks.manifests.controllers import WEBHOOK_TIMEOUT
from tests.support.apply_and_delete import all_active_and_ready
from tests.support.backoff import assert_invalid_request_backoff
from tests.support.checks import assert_no_duplicates, condition
from tests.support.console import last_call_number
from tests.support.manifests import cloud_object, project, ref, vpc
from tests.support.manual_calls import kill_operator, restart_operator
from tests.support.refusals import RESPONSES  # error responses of the cloud, by name
from tests.support.reports import parse_log
from tests.support.stubbed_cloud import ObjectPerResponse
from tests.support.system import System, running_system
from tests.support.types import Object

pytestmark = pytest.mark.every_kind

SPECS: dict[str, Object] = {
    "VPC": {},
    "ElasticIP": {"billingPeriod": "Hour"},
    "KeyPair": {"value": "ssh-ed25519 AAAA"},
    "BlockStorage": {"sizeGB": 10},
}
READY_WITHIN = 30.0
"""Seconds within which objects of an undisturbed project must be ready."""


def numbered_objects(kind: str, number: int, project_name: str = "prj-a", prefix: str = "item") -> list[Object]:
    spec = {"tenant": "t-100", "projectReference": ref(project_name), **SPECS[kind]}
    return [cloud_object(kind, f"{prefix}-{index:03}", dict(spec)) for index in range(number)]


async def objects_in_project(system: System, project_name: str) -> list[Object]:
    items = [item for item in await system.objects() if item["kind"] != "Project"]
    return [item for item in items if item["spec"]["projectReference"]["name"] == project_name]


async def is_project_ready(system: System, project_name: str) -> bool:
    objects = await objects_in_project(system, project_name)
    return all(condition(item, "Ready").get("status") == "True" for item in objects)


async def create_projects_and_hang_one(system: System) -> None:
    """Creates two projects with contents. The cloud accepts all calls for the first one but never responds."""
    await system.apply(project("prj-one"), project("prj-two"))
    for name in ("prj-one", "prj-two"):
        await system.apply(
            *numbered_objects("VPC", 12, name, f"net-{name}"), *numbered_objects("KeyPair", 3, name, f"key-{name}")
        )
    await system.until(lambda: all_active_and_ready(system))
    await asyncio.sleep(20)
    stuck = (await system.status("Project", "prj-one"))["resourceID"]
    await system.inject_faults({"match": {"path": f"/projects/{stuck}"}, "then": {"delay": 1e6}})


async def create_edit_and_delete_a_vpc(system: System, name: str) -> None:
    """Creates, edits and deletes a VPC in the other project. Each step normally takes two or three seconds."""
    await system.apply(vpc(name, projectReference=ref("prj-two")))
    await system.until(lambda: has_ready_status(system, name, "True", generation=1), within=READY_WITHIN)
    await system.patch("VPC", name, {"spec": {"tags": ["edited"]}})
    await system.until(lambda: has_ready_status(system, name, "True", generation=2), within=READY_WITHIN)
    await system.delete_and_wait("VPC", name, within=READY_WITHIN)


async def has_ready_status(system: System, name: str, status: str, generation: int) -> bool:
    ready = condition(await system.get("VPC", name) or {}, "Ready")
    return (ready.get("status"), ready.get("observedGeneration")) == (status, generation)


async def assert_webhooks_responded_in_time(system: System) -> None:
    """Checks that some cloud calls got no response and that no webhook call exceeded Metacontroller's timeout."""
    assert None in {row["status"] for row in await system.calls()}  # a call without a response has no status
    durations_ms = [record.get("ms", 0) for record in parse_log(system.log)]
    assert max(durations_ms) < 1000 * WEBHOOK_TIMEOUT


@pytest.mark.field_case(52)
async def test_a_project_that_does_not_respond_does_not_delay_another_project() -> None:
    """Objects of the first project show `ApiUnreachable`. Those of the other are created, edited and deleted."""
    async with running_system(environ={"ARUBA_LISTING_AGE": "20s"}) as system:  # frequent reads of the cloud
        await create_projects_and_hang_one(system)
        await system.apply(
            *numbered_objects("VPC", 5, "prj-one", "new"), *numbered_objects("ElasticIP", 5, "prj-one", "new")
        )
        for at in range(3):
            await system.patch("VPC", f"net-prj-one-{at:03}", {"spec": {"tags": ["edited"]}})
            await system.delete("VPC", f"net-prj-one-{9 + at:03}")  # the last three
        for at in range(4):
            await asyncio.sleep(15)
            await create_edit_and_delete_a_vpc(system, f"temporary-{at}")
            assert await is_project_ready(system, "prj-two")
        await assert_webhooks_responded_in_time(system)
        for item in await objects_in_project(system, "prj-one"):
            ready = condition(item, "Ready")
            is_unchanged = item["metadata"]["generation"] == 1 and not item["metadata"]["name"].startswith("new-")
            expected_status = "Unknown" if is_unchanged else "False"
            assert (ready["status"], ready["reason"]) == (expected_status, "ApiUnreachable"), item
            assert not is_unchanged or item["status"]["phase"] == "Active"
        await system.admin("DELETE", "faults")
        await system.until(lambda: is_project_ready(system, "prj-one"), within=120)
        await assert_no_duplicates(system)


class NotReadyRecorder:
    """A `delivery` rule for Metacontroller's watch events. It records each object whose Ready is not True."""

    def __init__(self) -> None:
        self.not_ready: list[Object] = []

    async def deliver(self, resource: Resource, event: Object) -> None:
        if condition(event["object"], "Ready").get("status") != "True":
            self.not_ready.append(event["object"])


@pytest.mark.field_case(91)
async def test_a_restart_of_webhooks_and_metacontroller_reads_each_collection_a_few_times() -> None:
    """Metacontroller syncs 60 Active objects at once. The operator reads each collection only a few times.

    Nothing is written to the cloud, and all objects stay Ready.
    """
    recorder = NotReadyRecorder()
    async with running_system(delivery=recorder) as system:
        await system.set_quirks(pageLimit=100)  # one call lists a whole collection
        await system.apply(
            project(), *(item for kind in SPECS for item in numbered_objects(kind, 30 if kind == "VPC" else 10))
        )
        await system.until(lambda: all_active_and_ready(system), every=1)
        await asyncio.sleep(400)  # longer than the setting listing-age (300 s)
        recorder.not_ready.clear()
        await restart_and_check_calls(system)
        kill_operator(system)
        restart_operator(system)
        running = asyncio.ensure_future(system.new_metacontroller().run())
        await restart_and_check_calls(system)
        running.cancel()
        await asyncio.gather(running, return_exceptions=True)
        assert recorder.not_ready == []


async def restart_and_check_calls(system: System) -> None:
    """Restarts the webhooks and checks their calls to the cloud until every object was reconciled twice."""
    kill_operator(system)
    restart_operator(system)
    since = await last_call_number(system)
    await asyncio.sleep(600)
    rows = await system.calls(since)
    assert await system.writes(since) == []
    reads = Counter(row["path"].rpartition("/")[2] for row in rows)
    assert len(reads) == len(SPECS) + 1  # with the projects
    assert set(reads.values()) <= {2, 3}, reads  # at the start, and about every five minutes
    assert max(Counter(row["time"][:19] for row in rows).values()) <= len(reads)  # calls in one second


REFUSALS = {"with field errors": ("invalid", 4), "without field errors": ("not ready", 3)}
"""A 400 with or without field errors: its name in `RESPONSES`, and the number of objects that get it."""


@pytest.mark.parametrize("refusal", sorted(REFUSALS))
@pytest.mark.field_case(92)
async def test_the_pauses_grow_while_the_cloud_rejects_every_create_for_an_hour(refusal: str) -> None:
    """A 400 that names fields means an invalid request: the pauses between attempts double after five minutes.

    A 400 that names none means "not ready": the pauses grow to five minutes.
    """
    response, number = REFUSALS[refusal]
    async with running_system(kinds=["KeyPair"]) as system:
        await system.apply_until_active(project())
        await system.inject_faults({"match": {"method": "POST", "path": "/keyPairs$"}, "then": RESPONSES[response]})
        since = await last_call_number(system)
        await system.apply(*numbered_objects("KeyPair", number))
        await asyncio.sleep(3550)  # just under an hour
        rows = await system.calls(since)
        attempts: dict[str, list[float]] = {}
        for row in rows:
            if row["method"] == "POST":
                at = datetime.fromisoformat(row["time"]).timestamp()
                attempts.setdefault(row["requestBody"]["metadata"]["name"], []).append(at)
        assert len(attempts) == number
        for times in attempts.values() if refusal == "with field errors" else ():
            assert_invalid_request_backoff(times, attempts=12)  # in the first hour
        for times in attempts.values() if refusal == "without field errors" else ():
            assert 15 <= len(times) <= 30  # attempts in the first hour
            pauses = [pause for pause in (later - earlier for earlier, later in pairwise(times)) if pause > 10]
            # No pause shrinks, except by jitter.
            assert [pair for pair in pairwise(pauses) if pair[1] < 0.6 * pair[0]] == []
            assert all(200 <= pause <= 400 for pause in pauses[-4:])  # five minutes, with jitter
        # Between two attempts: a listing after the refusal, and the proof that nothing exists.
        posts = sum(map(len, attempts.values()))
        assert len(rows) - posts <= (2 if refusal == "with field errors" else 4) * posts


@pytest.mark.parametrize("operation", ["create", "change"])
@pytest.mark.parametrize("refusal", sorted(REFUSALS))
@pytest.mark.field_case(92)
@pytest.mark.sample(2)
async def test_an_edit_resets_the_pause(refusal: str, operation: str) -> None:
    """The spec is edited after twenty minutes of errors. The operator sends it at once and uses short pauses again."""
    async with running_system(kinds=["VPC"]) as system:
        # "it" is the key by which the methods of `stub` find the only object and its scripted response.
        stub = ObjectPerResponse(system, "VPC", {"it": RESPONSES[REFUSALS[refusal][0]]})
        if operation == "create":
            await stub.start_responding(by_id=False)  # the resource has no ID yet, so it is matched by name
            await stub.apply()
        else:
            await stub.apply()
            await system.until(system.all_active)
            await stub.start_responding(by_id=True)
            await stub.edit("it", text="first")  # sets this tag
        await asyncio.sleep(1200)
        # An edit does not shorten the 15 s that a create waits after an attempt for the cloud's lists to catch up.
        await asyncio.sleep(max(0, (await stub.attempt_times("it"))[-1] + 20 - system.clock.monotonic()))
        [key] = stub.cloud_stub.responses
        stub.cloud_stub.responses[key] = RESPONSES["not ready"]
        before = len(await stub.attempt_times("it"))
        edited = system.clock.monotonic()
        await stub.edit("it", text="second")
        await asyncio.sleep(20)
        attempts = (await stub.attempt_times("it"))[before:]
        assert attempts[0] - edited < 3
        assert attempts[1] - attempts[0] < (16 if operation == "create" else 10)  # a create waits 15 s for the lists
        assert (await stub.ready("it"))["reason"] == "DependencyNotReady"
        stub.cloud_stub.responses.clear()
        await system.until(system.all_active, within=40)
