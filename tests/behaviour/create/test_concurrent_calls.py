"""Duplicate, late and parallel webhook calls must create only one resource."""

from __future__ import annotations

import asyncio
import json
from datetime import datetime
from typing import Any

import pytest

from hooks.aruba.kinds import discover
from hooks.aruba.names import operator_names
from hooks.common.times import parse_duration
from hooks.fakes.metacontroller.api import Resource
from hooks.manifests import composite_controllers
from tests.support import kinds
from tests.support.checks import condition, find_duplicates
from tests.support.kinds import is_subject_gone, was_create_sent
from tests.support.manual_calls import MANUAL_HOOKS, kill_operator, manual_calls, restart_operator
from tests.support.stacks import stack_of
from tests.support.system import HOOKS, PLURALS, System, running_system
from tests.support.types import Object

pytestmark = pytest.mark.every_kind

CREATE_TAKES_LONG = {"delay": 40}
"""Longer than a webhook call may last, shorter than the propagation window."""


async def one_only(system: System, kind: str) -> None:
    """Checks that one POST created one resource, and that it belongs to the object."""
    assert len(await kinds.create_requests(system, kind)) == 1
    [made] = await kinds.resources_ever_created(system, kind)
    assert (await system.status(kind, kinds.name(kind)))["resourceID"] == made["id"]


@pytest.mark.parametrize("kind", kinds.ALL)
@pytest.mark.field_case(1)
async def test_the_post_takes_longer_than_the_webhook_call(kind: str) -> None:
    """The webhook call ends before the POST. Later the operator finds the resource by its owner tag (protocol §6)."""
    async with running_system() as system:
        item = await kinds.create_prerequisites(system, kind)
        await system.inject_faults(
            {"match": {"method": "POST", "path": kinds.collection_pattern(kind)}, "then": CREATE_TAKES_LONG}
        )
        await system.apply(item)
        await system.until(system.all_active)
        await one_only(system, kind)
        spent = [json.loads(line).get("ms", 0) for line in system.log.getvalue().splitlines()]
        assert 15_000 < max(spent) < 1000 * _hook_timeout()


def _hook_timeout() -> float:
    [timeout] = {
        hooks[hook]["webhook"]["timeout"]
        for controller in composite_controllers(operator_names(discover(), "http://hooks.test"))
        for hooks in [controller["spec"]["hooks"]]
        for hook in hooks.keys() - {"customize"}
    }
    return parse_duration(timeout).total_seconds()


@pytest.mark.parametrize("kind", kinds.ALL)
@pytest.mark.field_case(1)
async def test_metacontroller_drops_the_response_with_the_id(kind: str) -> None:
    """The POST succeeded, but its ID was in a response that came too late."""
    async with running_system() as system:
        item = await kinds.create_prerequisites(system, kind)
        system.net.hosts[HOOKS] = _Late(system, kind)
        await system.apply(item)
        await system.until(system.all_active)
        await one_only(system, kind)


class _Late:
    """Delays one response: that of the call that created the resource."""

    def __init__(self, system: System, kind: str) -> None:
        self._system, self._kind, self._held = system, kind, False

    async def __call__(self, scope: Any, receive: Any, send: Any) -> None:
        sent: list[Any] = []

        async def keep(message: Any) -> None:
            sent.append(message)

        await self._system.operator.app(scope, receive, keep)
        if not self._held and await was_create_sent(self._system, self._kind):
            self._held = True
            await asyncio.sleep(35)
        for message in sent:
            await send(message)


@pytest.mark.parametrize("kind", kinds.ALL)
@pytest.mark.field_case(1)
async def test_a_second_call_during_the_post_gets_a_429(kind: str) -> None:
    """A 200 without the ID could overwrite the status that the first call returns (protocol §6)."""
    async with manual_calls(kind) as hand:
        await hand.sync_until_create_pending("none")
        await hand.system.inject_faults(
            {"match": {"method": "POST", "path": kinds.collection_pattern(kind)}, "then": {"delay": 15}}
        )
        parent = await hand.parent()
        first = asyncio.ensure_future(hand.call("sync", parent))
        await asyncio.sleep(10)
        again = await hand.call("sync", parent)
        fresh = await hand.sync()
        answer = await first
        assert (again.code, fresh.code) == (429, 429)
        assert answer.status["resourceID"] == (await kinds.resources_ever_created(hand.system, kind))[0]["id"]
        assert len(await kinds.create_requests(hand.system, kind)) == 1


@pytest.mark.quick
@pytest.mark.parametrize("kind", kinds.ALL)
@pytest.mark.field_case(2)
async def test_a_crash_between_post_and_status(kind: str) -> None:
    """The next replica lists the collection, finds the owner tag, and sends no second POST (protocol §6)."""
    async with running_system() as system:
        item = await kinds.create_prerequisites(system, kind)
        await system.inject_faults(
            {"match": {"method": "POST", "path": kinds.collection_pattern(kind)}, "then": {"delay": 3}}
        )
        await system.apply(item)
        await system.until(lambda: was_create_sent(system, kind))
        kill_operator(system)
        await asyncio.sleep(5)
        assert "resourceID" not in await system.status(kind, kinds.name(kind))
        restart_operator(system)
        await system.until(system.all_active)
        await one_only(system, kind)


@pytest.mark.parametrize("kind", ["Project", "VPC"])
@pytest.mark.field_case(2)
async def test_the_collection_cannot_be_listed_after_a_crash(kind: str) -> None:
    """The operator creates nothing and the object says why."""
    path = kinds.collection_pattern(kind)
    async with running_system() as system:
        item = await kinds.create_prerequisites(system, kind)
        await system.inject_faults({"match": {"method": "POST", "path": path}, "then": {"delay": 3}})
        await system.apply(item)
        await system.until(lambda: was_create_sent(system, kind))
        kill_operator(system)
        await system.inject_faults({"match": {"method": "GET", "path": path}, "then": {"status": 500, "body": {}}})
        await asyncio.sleep(5)
        restart_operator(system)
        await asyncio.sleep(200)
        assert len(await kinds.create_requests(system, kind)) == 1
        shown = await system.get(kind, kinds.name(kind)) or {}
        ready = condition(shown, "Ready")
        assert (ready["status"], ready["reason"]) == ("False", "CreateOutcomeUnknown")
        assert shown["status"]["phase"] == "Creating"
        await system.admin("DELETE", "faults")
        await system.until(system.all_active)
        await one_only(system, kind)


@pytest.mark.parametrize("kind", ["Project", "VPC", "SecurityRule"])
@pytest.mark.field_case(2)
async def test_the_lost_post_never_arrived(kind: str) -> None:
    """When the propagation window is over and nothing was found, the operator sends one more POST (protocol §6)."""
    async with running_system() as system:
        item = await kinds.create_prerequisites(system, kind)
        lost = {"delay": 2, "drop": "before"}
        await system.inject_faults(
            {"match": {"method": "POST", "path": kinds.collection_pattern(kind)}, "times": 1, "then": lost}
        )
        await system.apply(item)
        await system.until(lambda: was_create_sent(system, kind))
        kill_operator(system)
        await asyncio.sleep(5)
        restart_operator(system)
        await system.until(system.all_active, within=180)
        first, second = await kinds.create_requests(system, kind)
        waited = datetime.fromisoformat(second["time"]) - datetime.fromisoformat(first["time"])
        assert 60 <= waited.total_seconds() < 100
        assert len(await kinds.resources_ever_created(system, kind)) == 1


class Lagging:
    """Delays the events of one kind, so that webhooks get an outdated status."""

    def __init__(self, kind: str, seconds: float) -> None:
        self._plural, self._seconds = PLURALS[kind], seconds

    async def deliver(self, resource: Resource, event: Object) -> None:
        if resource.plural == self._plural:
            await asyncio.sleep(self._seconds)


@pytest.mark.parametrize("kind", kinds.CHILDREN)
@pytest.mark.field_case(48)
async def test_a_dependency_event_overtakes_the_own_status(kind: str) -> None:
    """The parent becomes ready and triggers a call for the child, whose last status is not in the cache yet."""
    async with running_system(delivery=Lagging(kind, 3)) as system:
        await system.apply(kinds.subject(kind), *kinds.prerequisites(kind))
        await system.until(system.all_active, within=300)
        await one_only(system, kind)


@pytest.mark.parametrize("kind", kinds.ALL)
@pytest.mark.field_case(48)
async def test_two_syncs_within_milliseconds(kind: str) -> None:
    """Two calls with the same parent object arrive 5 ms apart, and a third one after the create."""
    async with manual_calls(kind) as hand:
        await hand.sync_until_create_pending("none")
        parent = await hand.parent()
        first = asyncio.ensure_future(hand.call("sync", parent))
        await asyncio.sleep(0.005)
        second = await hand.call("sync", parent)
        made = (await first).status["resourceID"]
        third = await hand.call("sync", parent)
        assert second.code in (200, 429)
        assert third.code == 429 or third.status["resourceID"] == made
        assert [row["id"] for row in await kinds.resources_ever_created(hand.system, kind)] == [made]
        assert len(await kinds.create_requests(hand.system, kind)) == 1


class _RoundRobin:
    """Distributes the calls over two replicas."""

    def __init__(self, system: System) -> None:
        self._apps = [system.operator.app, system.start_hooks("second.test").app]
        self._turn = 0
        system.net.hosts[HOOKS] = self

    async def __call__(self, scope: Any, receive: Any, send: Any) -> None:
        self._turn += 1
        await self._apps[self._turn % 2](scope, receive, send)


@pytest.mark.parametrize("kind", ["Project", "ElasticIP", "SecurityRule"])
@pytest.mark.field_case(49)
async def test_two_replicas_and_a_slow_create(kind: str) -> None:
    """Case 1 with two replicas."""
    async with running_system() as system:
        _RoundRobin(system)
        item = await kinds.create_prerequisites(system, kind)
        await system.inject_faults(
            {"match": {"method": "POST", "path": kinds.collection_pattern(kind)}, "then": CREATE_TAKES_LONG}
        )
        await system.apply(item)
        await system.until(system.all_active)
        await one_only(system, kind)


@pytest.mark.field_case(49)
async def test_two_replicas_and_late_caches() -> None:
    """Case 48 with two replicas and all kinds at once."""

    class Late:
        async def deliver(self, resource: Resource, event: Object) -> None:
            await asyncio.sleep(1.5)

    async with running_system(delivery=Late()) as system:
        _RoundRobin(system)
        objects = stack_of("server")
        await system.apply(*objects)
        await system.until(system.all_active, within=300)
        made = await system.resources(everything=True)
        assert len(made) == len(objects)
        assert find_duplicates(made) == []
        assert len(await system.calls(method="POST")) == len(objects)


@pytest.mark.quick
@pytest.mark.parametrize("kind", kinds.ALL)
@pytest.mark.field_case(49)
async def test_two_replicas_get_the_same_call(kind: str) -> None:
    """Two replicas get the same parent object at the same moment. Only one of them may create."""
    async with manual_calls(kind) as hand:
        hand.system.start_hooks("second.test")
        await hand.sync_until_create_pending("none")
        parent = await hand.parent()
        answers = await asyncio.gather(*(hand.call("sync", parent, host) for host in (MANUAL_HOOKS, "second.test")))
        assert sorted(answer.code for answer in answers) == [200, 429]
        assert len(await kinds.create_requests(hand.system, kind)) == 1


@pytest.mark.quick
@pytest.mark.parametrize("delay", [10, 40], ids=["in the pass", "beyond the pass"])
@pytest.mark.parametrize("kind", kinds.ALL)
@pytest.mark.field_case(51)
async def test_the_object_is_deleted_during_the_post(kind: str, delay: float) -> None:
    """The operator finds the created resource and deletes it."""
    async with running_system() as system:
        item = await kinds.create_prerequisites(system, kind)
        await system.inject_faults(
            {"match": {"method": "POST", "path": kinds.collection_pattern(kind)}, "then": {"delay": delay}}
        )
        await system.apply(item)
        await system.until(lambda: was_create_sent(system, kind))
        await system.delete(kind, kinds.name(kind))
        await system.until(lambda: is_subject_gone(system, kind), within=240)
        [made] = await kinds.resources_ever_created(system, kind)
        assert made["deletedAt"] is not None
        assert len(await kinds.create_requests(system, kind)) == 1
        assert len(await kinds.deleted_paths(system, kind)) == 1


@pytest.mark.parametrize("kind", ["Project", "SecurityRule"])
@pytest.mark.field_case(51)
async def test_the_object_is_deleted_during_the_post_with_two_replicas(kind: str) -> None:
    """The second replica does not know about the POST of the first."""
    async with running_system() as system:
        _RoundRobin(system)
        item = await kinds.create_prerequisites(system, kind)
        await system.inject_faults(
            {"match": {"method": "POST", "path": kinds.collection_pattern(kind)}, "then": CREATE_TAKES_LONG}
        )
        await system.apply(item)
        await system.until(lambda: was_create_sent(system, kind))
        await system.delete(kind, kinds.name(kind))
        await system.until(lambda: is_subject_gone(system, kind), within=240)
        assert [row["deletedAt"] is None for row in await kinds.resources_ever_created(system, kind)] == [False]
        assert len(await kinds.deleted_paths(system, kind)) == 1


CHANGED = {
    "Project": {"description": "another"},
    "VPC": {"tags": ["tag-9"]},
    "Subnet": {"tags": ["tag-9"]},
    "SecurityGroup": {"tags": ["tag-9"]},
    "SecurityRule": {"tags": ["tag-9"]},
    "ElasticIP": {"billingPeriod": "Month"},
    "BlockStorage": {"sizeGB": 50},
    "CloudServer": {"elasticIPReference": None},
}


@pytest.mark.parametrize("two", [False, True], ids=["one replica", "two replicas"])
@pytest.mark.parametrize("kind", sorted(CHANGED))
@pytest.mark.field_case(53)
async def test_the_object_is_deleted_during_an_update(kind: str, two: bool) -> None:
    """The operator sends no update after the DELETE. Finalize gets a 429 while the update runs (protocol §6)."""
    async with running_system() as system:
        if two:
            _RoundRobin(system)
        await kinds.create_subject(system, kind)
        since = (await system.calls())[-1]["n"]
        slow = {"times": 1, "then": {"delay": 10}}
        await system.inject_faults(
            *({"match": {"method": verb, "path": "/projects/"}, **slow} for verb in ("PUT", "POST"))
        )
        await system.patch(kind, kinds.name(kind), {"spec": CHANGED[kind]})
        await system.until(lambda: _changing(system, since))
        await system.delete(kind, kinds.name(kind))
        await system.until(lambda: is_subject_gone(system, kind), within=240)
        methods = [row["method"] for row in await system.writes(since)]
        assert methods[0] in ("PUT", "POST")
        assert "DELETE" in methods
        assert {"PUT", "POST"}.isdisjoint(methods[methods.index("DELETE") :])


async def _changing(system: System, since: int) -> bool:
    return bool(await system.writes(since))
