"""Duplicate, late and parallel webhook calls must create only one resource."""

from __future__ import annotations

import asyncio
from typing import Any

import pytest

from hooks.manifests.controllers import WEBHOOK_TIMEOUT
from tests.support import kinds
from tests.support.checks import condition, find_duplicates
from tests.support.console import last_call_number
from tests.support.edits import SPEC_EDITS
from tests.support.faults import DelayedEvents, add_second_replica, inject
from tests.support.kinds import (
    apply_with_create_fault,
    assert_created_once,
    delete_subject,
    inject_create_fault,
    live_subject,
    was_create_sent,
)
from tests.support.manual_calls import MANUAL_HOOKS, kill_operator, manual_calls, restart_operator
from tests.support.reports import parse_log
from tests.support.stacks import stack_of
from tests.support.system import HOOKS, PLURALS, running_system

pytestmark = pytest.mark.every_kind

SLOW_CREATE_FAULT = {"delay": 40}
"""Longer than a webhook call may last (30 s), shorter than the setting propagation-window (60 s)."""


@pytest.mark.parametrize("kind", kinds.WITH_ID)
@pytest.mark.parametrize("replicas", [1, 2])
@pytest.mark.field_case(1, 49)
@pytest.mark.sample(3)
async def test_one_resource_is_created_if_the_post_takes_longer_than_the_webhook_call(kind: str, replicas: int) -> None:
    """The webhook call ends before the POST. Later the operator finds the resource by its owner tag."""
    async with running_system() as system:
        if replicas == 2:
            add_second_replica(system)
        await apply_with_create_fault(system, kind, SLOW_CREATE_FAULT)
        await system.until(system.all_active)
        await assert_created_once(system, kind)
        durations_ms = [record.get("ms", 0) for record in parse_log(system.log)]
        assert 15_000 < max(durations_ms) < 1000 * WEBHOOK_TIMEOUT  # a call waited long, but ended in time


@pytest.mark.parametrize("kind", kinds.WITH_ID)
@pytest.mark.field_case(1)
async def test_one_resource_is_created_if_metacontroller_drops_the_response_with_the_id(kind: str) -> None:
    """The POST succeeded, but the webhook response with the resource ID came after the timeout."""
    async with running_system() as system:
        item = await kinds.create_prerequisites(system, kind)

        async def delay_first_response(app: Any, scope: Any, receive: Any, send: Any) -> None:
            async def send_late(message: Any) -> None:
                if system.net.hosts[HOOKS] is injection and await was_create_sent(system, kind):
                    injection.remove()
                    await asyncio.sleep(WEBHOOK_TIMEOUT + 5)
                await send(message)

            await app(scope, receive, send_late)

        injection = inject(system.net, HOOKS, delay_first_response)
        await system.apply_until_active(item)
        await assert_created_once(system, kind)


@pytest.mark.parametrize("kind", kinds.WITH_ID)
@pytest.mark.field_case(1)
async def test_a_second_call_during_the_post_gets_a_429(kind: str) -> None:
    """A 200 without the resource ID could overwrite the status that the first call returns (protocol §6)."""
    async with manual_calls(kind) as caller:
        await caller.sync_until_create_pending("none")  # "none": no POST was sent yet; the next call sends it
        await inject_create_fault(caller.system, kind, {"delay": 15})
        parent = await caller.live_object()  # the stored object, which a webhook call names its parent
        first = asyncio.ensure_future(caller.call("sync", parent))
        await asyncio.sleep(10)
        again = await caller.call("sync", parent)
        fresh = await caller.sync()
        response = await first
        assert (again.code, fresh.code) == (429, 429)
        assert response.status["resourceID"] == (await kinds.resources_ever_created(caller.system, kind))[0]["id"]
        assert len(await kinds.create_requests(caller.system, kind)) == 1


@pytest.mark.parametrize("kind", ["Project", "VPC"])
@pytest.mark.field_case(2)
async def test_nothing_is_created_while_the_collection_cannot_be_listed_after_a_crash(kind: str) -> None:
    path = kinds.collection_pattern(kind)
    async with running_system() as system:
        await apply_with_create_fault(system, kind, {"delay": 3})
        await system.until(lambda: was_create_sent(system, kind))
        kill_operator(system)  # the cloud still performs the POST
        await system.inject_faults({"match": {"method": "GET", "path": path}, "then": {"status": 500, "body": {}}})
        await asyncio.sleep(5)
        restart_operator(system)
        await asyncio.sleep(200)  # several times the setting propagation-window (60 s)
        assert len(await kinds.create_requests(system, kind)) == 1
        live = await live_subject(system, kind)
        ready = condition(live, "Ready")
        assert (ready["status"], ready["reason"]) == ("False", "CreateOutcomeUnknown")  # the POST may have worked
        assert live["status"]["phase"] == "Creating"
        await system.admin("DELETE", "faults")
        await system.until(system.all_active)
        await assert_created_once(system, kind)


@pytest.mark.parametrize("kind", kinds.IN_A_PROJECT)
@pytest.mark.field_case(48)
@pytest.mark.sample(1)
async def test_one_resource_is_created_if_the_event_of_a_parent_overtakes_the_own_status(kind: str) -> None:
    """The parent becomes ready and triggers a call for the child, whose last status is not in the cache yet."""
    async with running_system(delivery=DelayedEvents(3, PLURALS[kind])) as system:  # events come 3 s late
        await system.apply_until_active(kinds.subject(kind), *kinds.prerequisites(kind), within=300)
        await assert_created_once(system, kind)


@pytest.mark.field_case(49)
async def test_two_replicas_with_stale_caches_create_no_duplicates() -> None:
    async with running_system(delivery=DelayedEvents(1.5)) as system:  # events come 1.5 s late
        add_second_replica(system)
        objects = stack_of("server")
        await system.apply_until_active(*objects, within=300)
        resources = await system.resources(include_deleted=True)
        assert len(resources) == len(objects)
        assert find_duplicates(resources) == []
        assert len(await system.calls(method="POST")) == len(objects)


@pytest.mark.quick
@pytest.mark.parametrize("kind", kinds.WITH_ID)
@pytest.mark.field_case(49)
async def test_only_one_of_two_replicas_with_the_same_call_creates_the_resource(kind: str) -> None:
    """Both replicas get the same version of the object at the same moment."""
    async with manual_calls(kind) as caller:
        caller.system.start_hooks("second.test")
        await caller.sync_until_create_pending("none")  # "none": no POST was sent yet; the next call sends it
        parent = await caller.live_object()
        responses = await asyncio.gather(*(caller.call("sync", parent, host) for host in (MANUAL_HOOKS, "second.test")))
        assert sorted(response.code for response in responses) == [200, 429]
        assert len(await kinds.create_requests(caller.system, kind)) == 1


@pytest.mark.quick
@pytest.mark.parametrize(("delay", "replicas"), [(10, 1), (40, 1), (40, 2)])
@pytest.mark.parametrize("kind", kinds.WITH_ID)
@pytest.mark.field_case(51)
@pytest.mark.sample(3)
async def test_the_resource_of_an_object_that_is_deleted_during_the_post_is_deleted(
    kind: str, delay: float, replicas: int
) -> None:
    """A POST of 10 s ends within the webhook call, and one of 40 s after it. A second replica does not know of it."""
    async with running_system() as system:
        if replicas == 2:
            add_second_replica(system)
        await apply_with_create_fault(system, kind, {"delay": delay})
        await system.until(lambda: was_create_sent(system, kind))
        await delete_subject(system, kind, within=240)
        [resource] = await kinds.resources_ever_created(system, kind)
        assert resource["deletedAt"] is not None
        assert len(await kinds.create_requests(system, kind)) == 1
        assert len(await kinds.deleted_paths(system, kind)) == 1


@pytest.mark.parametrize("replicas", [1, 2])
@pytest.mark.parametrize("kind", sorted(SPEC_EDITS))
@pytest.mark.field_case(53)
@pytest.mark.sample(3)
async def test_no_update_follows_the_delete_of_an_object_that_is_deleted_during_an_update(
    kind: str, replicas: int
) -> None:
    """The webhook `finalize` answers 429 while the update runs."""
    async with running_system() as system:
        if replicas == 2:
            add_second_replica(system)
        await kinds.create_subject(system, kind)
        since = await last_call_number(system)
        slow = {"times": 1, "then": {"delay": 10}}
        await system.inject_faults(
            *({"match": {"method": verb, "path": "/projects/"}, **slow} for verb in ("PUT", "POST"))
        )
        await system.patch(kind, kinds.name(kind), {"spec": SPEC_EDITS[kind]})
        await system.until(lambda: system.writes(since))
        await delete_subject(system, kind, within=240)
        methods = [row["method"] for row in await system.writes(since)]
        assert methods[0] in ("PUT", "POST")
        assert "DELETE" in methods
        assert {"PUT", "POST"}.isdisjoint(methods[methods.index("DELETE") :])
