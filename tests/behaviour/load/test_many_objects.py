"""Many objects: one project does not answer, everything restarts, or all are rejected."""

from __future__ import annotations

import asyncio
import json
from collections import Counter
from datetime import datetime
from itertools import pairwise

import pytest

from hooks.fakes.metacontroller.api import Resource
from hooks.manifests.controllers import WEBHOOK_TIMEOUT
from tests.behaviour.errors.test_every_refusal import ANSWERS
from tests.support.apply_and_delete import all_settled
from tests.support.backoff import assert_invalid_request_backoff
from tests.support.checks import assert_no_duplicates, condition
from tests.support.manifests import cloud_object, project, ref, vpc
from tests.support.manual_calls import kill_operator, restart_operator
from tests.support.stubbed_cloud import ObjectPerResponse
from tests.support.system import System, running_system
from tests.support.types import Object

pytestmark = pytest.mark.every_kind

# Tests that trigger very many calls at one moment use `running_system` of system.py, which has no limit.
SPECS: dict[str, Object] = {
    "VPC": {},
    "ElasticIP": {"billingPeriod": "Hour"},
    "KeyPair": {"value": "ssh-ed25519 AAAA"},
    "BlockStorage": {"sizeGB": 10},
}
SOON = 30.0
"""Seconds within which objects of an undisturbed project must be ready."""


def many(kind: str, number: int, project_name: str = "prj-a", stem: str = "item") -> list[Object]:
    spec = {"tenant": "t-100", "projectReference": ref(project_name), **SPECS[kind]}
    return [cloud_object(kind, f"{stem}-{at:03}", dict(spec)) for at in range(number)]


async def of(system: System, project_name: str) -> list[Object]:
    """Returns all objects in a project."""
    items = [item for item in await system.objects() if item["kind"] != "Project"]
    return [item for item in items if item["spec"]["projectReference"]["name"] == project_name]


async def settled(system: System, project_name: str) -> bool:
    return {condition(item, "Ready").get("status") for item in await of(system, project_name)} <= {"True"}


async def hang(system: System) -> None:
    """Creates two projects with contents. The cloud accepts all calls for the first one but never answers."""
    await system.apply(project("prj-one"), project("prj-two"))
    for name in ("prj-one", "prj-two"):
        await system.apply(*many("VPC", 12, name, f"net-{name}"), *many("KeyPair", 3, name, f"key-{name}"))
    await system.until(lambda: all_settled(system))
    await asyncio.sleep(20)
    stuck = (await system.status("Project", "prj-one"))["resourceID"]
    await system.inject_faults({"match": {"path": f"/projects/{stuck}"}, "then": {"delay": 1e6}})


async def create_edit_and_delete_a_vpc(system: System, name: str) -> None:
    """Creates, edits and deletes a VPC in the other project. Each step normally takes two or three seconds."""
    await system.apply(vpc(name, projectReference=ref("prj-two")))
    await system.until(lambda: _is(system, name, "True", 1), within=SOON)
    await system.patch("VPC", name, {"spec": {"tags": ["edited"]}})
    await system.until(lambda: _is(system, name, "True", 2), within=SOON)
    await system.delete("VPC", name)
    await system.until(lambda: _gone(system, name), within=SOON)


async def _is(system: System, name: str, status: str, generation: int) -> bool:
    ready = condition(await system.get("VPC", name) or {}, "Ready")
    return (ready.get("status"), ready.get("observedGeneration")) == (status, generation)


async def _gone(system: System, name: str) -> bool:
    return await system.get("VPC", name) is None


async def hung_in_time(system: System) -> None:
    """Checks that some calls got no answer and that no webhook call exceeded Metacontroller's timeout."""
    assert None in {row["status"] for row in await system.calls()}
    spent = [json.loads(line).get("ms", 0) for line in system.log.getvalue().splitlines()]
    assert max(spent) < 1000 * WEBHOOK_TIMEOUT


@pytest.mark.parametrize("busy", [False, True], ids=["at rest", "busy"])
@pytest.mark.field_case(52)
async def test_the_cloud_does_not_answer_for_one_project(busy: bool) -> None:
    """Its objects show `ApiUnreachable`. Objects of the other project are created, changed and deleted as usual."""
    async with running_system(environ={"ARUBA_LISTING_AGE": "20s"}) as system:
        await hang(system)
        if busy:
            await system.apply(*many("VPC", 5, "prj-one", "new"), *many("ElasticIP", 5, "prj-one", "new"))
            for at in range(3):
                await system.patch("VPC", f"net-prj-one-{at:03}", {"spec": {"tags": ["edited"]}})
                await system.delete("VPC", f"net-prj-one-{9 + at:03}")
        for at in range(4):
            await asyncio.sleep(15)
            await create_edit_and_delete_a_vpc(system, f"lives-{at}")
            assert await settled(system, "prj-two")
        await hung_in_time(system)
        for item in await of(system, "prj-one"):
            told = item["status"]["phase"], condition(item, "Ready")["status"], condition(item, "Ready")["reason"]
            resting = item["metadata"]["generation"] == 1 and not item["metadata"]["name"].startswith("new-")
            assert told[1:] == ("Unknown" if resting else "False", "ApiUnreachable"), (item["metadata"]["name"], told)
            assert not resting or told[0] == "Active"
        await system.admin("DELETE", "faults")
        await system.until(lambda: settled(system, "prj-one"), within=120)
        await assert_no_duplicates(system)


class Watch:
    """Records every write that shows Ready other than True."""

    def __init__(self) -> None:
        self.seen: list[Object] = []
        self.writes = 0

    async def deliver(self, resource: Resource, event: Object) -> None:
        self.writes += 1
        if condition(event["object"], "Ready").get("status") != "True":
            self.seen.append(event["object"])


@pytest.mark.field_case(91)
async def test_webhooks_and_metacontroller_restart() -> None:
    """Metacontroller syncs 150 Active objects at once. The operator reads each collection only a few times.

    Nothing is written to the cloud, and all objects stay Ready.
    """
    watch = Watch()
    async with running_system(delivery=watch) as system:
        await system.set_quirks(pageLimit=100)  # one call lists a whole collection
        await system.apply(project(), *(item for kind in SPECS for item in many(kind, 60 if kind == "VPC" else 30)))
        await system.until(lambda: all_settled(system), every=1)
        await asyncio.sleep(400)
        watch.seen.clear()
        await _wave(system)
        kill_operator(system)
        restart_operator(system)
        running = asyncio.ensure_future(system.new_metacontroller().run())
        await _wave(system)
        running.cancel()
        await asyncio.gather(running, return_exceptions=True)
        assert watch.seen == []


async def _wave(system: System) -> None:
    """Restarts the webhooks and checks their calls until every object was reconciled twice."""
    kill_operator(system)
    restart_operator(system)
    since = (await system.calls())[-1]["n"]
    await asyncio.sleep(600)
    rows = await system.calls(since)
    assert await system.writes(since) == []
    reads = Counter(row["path"].rpartition("/")[2] for row in rows)
    assert len(reads) == len(SPECS) + 1
    assert set(reads.values()) <= {2, 3}, reads
    assert max(Counter(row["time"][:19] for row in rows).values()) <= len(reads)


REFUSALS = {"with errors": ("invalid", 10), "without": ("not ready", 6)}


@pytest.mark.parametrize("refusal", sorted(REFUSALS))
@pytest.mark.field_case(92)
async def test_the_cloud_rejects_every_create_for_an_hour(refusal: str) -> None:
    """The pauses of an invalid request double after five minutes. Those of other requests grow to five minutes."""
    answer, number = REFUSALS[refusal]
    async with running_system() as system:
        await system.apply(project())
        await system.until(system.all_active)
        await system.inject_faults({"match": {"method": "POST", "path": "/keyPairs$"}, "then": ANSWERS[answer]})
        since = (await system.calls())[-1]["n"]
        await system.apply(*many("KeyPair", number))
        await asyncio.sleep(3550)
        rows = await system.calls(since)
        tries: dict[str, list[float]] = {}
        for row in rows:
            if row["method"] == "POST":
                at = datetime.fromisoformat(row["time"]).timestamp()
                tries.setdefault(row["requestBody"]["metadata"]["name"], []).append(at)
        assert len(tries) == number
        for times in tries.values() if refusal == "with errors" else ():
            assert_invalid_request_backoff(times, attempts=12)
        for times in tries.values() if refusal == "without" else ():
            assert 15 <= len(times) <= 30
            pauses = [pause for pause in (later - earlier for earlier, later in pairwise(times)) if pause > 10]
            assert [pair for pair in pairwise(pauses) if pair[1] < 0.6 * pair[0]] == []
            assert all(200 <= pause <= 400 for pause in pauses[-4:])
        # Between two attempts: a listing after the refusal, and the proof that nothing exists (protocol §7.3).
        posts = sum(map(len, tries.values()))
        assert len(rows) - posts <= (2 if refusal == "with errors" else 4) * posts


@pytest.mark.parametrize("moment", ["create", "change"])
@pytest.mark.parametrize("refusal", sorted(REFUSALS))
@pytest.mark.field_case(92)
async def test_an_edit_resets_the_pause(refusal: str, moment: str) -> None:
    """The spec is edited after twenty minutes of errors. The operator sends it at once and uses short pauses again."""
    async with running_system() as system:
        crowd = ObjectPerResponse(system, "VPC", {"it": ANSWERS[REFUSALS[refusal][0]]})
        if moment == "create":
            await crowd.start_responding(by_id=False)
            await crowd.apply()
        else:
            await crowd.apply()
            await system.until(system.all_active)
            await crowd.start_responding(by_id=True)
            await crowd.edit("it", "first")
        await asyncio.sleep(1200)
        # An edit does not shorten the 15 s that a create waits for the lists after an attempt.
        await asyncio.sleep(max(0, (await crowd.attempt_times("it"))[-1] + 20 - system.clock.monotonic()))
        [key] = crowd.front.answers
        crowd.front.answers[key] = ANSWERS["not ready"]
        before = len(await crowd.attempt_times("it"))
        edited = system.clock.monotonic()
        await crowd.edit("it", "second")
        await asyncio.sleep(20)
        tries = (await crowd.attempt_times("it"))[before:]
        assert tries[0] - edited < 3
        assert tries[1] - tries[0] < (16 if moment == "create" else 10)  # a create waits 15 s for the lists
        assert (await crowd.ready("it"))["reason"] == "DependencyNotReady"
        crowd.front.answers.clear()
        await system.until(system.all_active, within=40)
