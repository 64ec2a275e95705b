"""An object is renamed before or while its resource is replaced. The old resource is kept until the new is ready."""

from __future__ import annotations

import asyncio
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from itertools import count
from typing import Any

import pytest

from hooks.aruba.model.annotations import REPLACED, SUSPEND
from tests.support import kinds
from tests.support.adoption import with_annotations
from tests.support.checks import condition
from tests.support.cloud_plans import plan_report
from tests.support.faults import inject, matching
from tests.support.kinds import subject_message
from tests.support.resizing import NEW_FLAVOR, resize, running_server, stack
from tests.support.shop import renamed
from tests.support.system import CLOUD, HOOKS, KUBE, System, running_system
from tests.support.types import Object

RULE, JOB = "SecurityRule", "ScheduledJob"
EDITS: dict[str, Object] = {RULE: {"port": 443}, JOB: {"cron": "0 5 * * *"}}
"""For each kind, a change that the cloud cannot make in place, so that the operator replaces the resource."""
CREATE_REQUESTS = {"method": "POST", "path": "/projects/"}
REFUSAL = {"status": 400, "body": {"title": "Refused", "errors": [{"field": "Target", "message": "no"}]}}

pytestmark = pytest.mark.kinds(RULE)


@asynccontextmanager
async def running_with_subject(kind: str) -> AsyncIterator[tuple[System, str]]:
    """Yields a system with an Active subject, and the ID of its resource."""
    async with running_system() as system:
        await system.set_quirks(uniqueNames=True)  # the cloud refuses a second resource of the same name
        yield system, await kinds.create_subject(system, kind)


def successor(kind: str, name: str = "second", **spec: Any) -> Object:
    """Returns the subject under a new name, with the annotation moved-from, which names the old object."""
    return renamed(kinds.subject(kind, **spec), name, moved_from=kinds.name(kind))


async def edit_to_replace(system: System, kind: str) -> None:
    await system.patch(kind, kinds.name(kind), {"spec": EDITS[kind]})


async def existing_ids(system: System, kind: str) -> list[str]:
    return [row["id"] for row in await system.resources(kind) if row["state"] != "Deleted"]


async def until_successor_ready(system: System, kind: str) -> str:
    """Returns the ID of the new object's resource, which must be the only one."""

    async def is_ready() -> bool:
        return condition(await system.get(kind, "second"), "Ready").get("status") == "True"

    await system.until(is_ready, within=400, every=2)
    resource_id: str = (await system.status(kind, "second"))["resourceID"]
    assert await existing_ids(system, kind) == [resource_id]
    return resource_id


async def assert_replaced_once(system: System, kind: str, old: str) -> None:
    assert await until_successor_ready(system, kind) != old
    assert len(await system.resources(kind, include_deleted=True)) == 2  # the old and the new one


@pytest.mark.parametrize("kind", [pytest.param(RULE, marks=pytest.mark.core), JOB])
@pytest.mark.sample(1)
async def test_one_apply_can_rename_and_edit(kind: str) -> None:
    async with running_with_subject(kind) as (system, old):
        await system.apply(successor(kind, **EDITS[kind]))
        await asyncio.sleep(3)
        assert (await system.status(kind, "second"))["phase"] != "Pending"
        await assert_replaced_once(system, kind, old)
        await asyncio.sleep(400)  # longer than the setting listing-age (300 s)
        assert f"{kind} default/second has taken over" in await subject_message(system, kind)


async def test_plan_shows_the_move_and_the_replacement() -> None:
    async with running_with_subject(RULE) as (system, _):
        report = await plan_report(system, successor(RULE, **EDITS[RULE]))
        assert report.summary.startswith("Plan: 1 to add, 0 to change, 1 to destroy, 1 to move.")


@pytest.mark.parametrize(
    ("kind", "reverted"), [pytest.param(RULE, False, marks=pytest.mark.core), (RULE, True), (JOB, False), (JOB, True)]
)
async def test_the_old_resource_is_kept_while_the_cloud_refuses_the_new_one(kind: str, reverted: bool) -> None:
    async with running_with_subject(kind) as (system, old):
        await system.inject_faults({"match": CREATE_REQUESTS, "then": REFUSAL})
        await edit_to_replace(system, kind)
        await asyncio.sleep(40)
        await system.delete(kind, kinds.name(kind))
        await asyncio.sleep(3)
        await system.apply(successor(kind, **({} if reverted else EDITS[kind])))
        await asyncio.sleep(100)
        assert (await existing_ids(system, kind), await system.get(kind, kinds.name(kind))) == ([old], None)
        if reverted:
            assert await until_successor_ready(system, kind) == old
        else:
            await system.admin("DELETE", "faults")
            await assert_replaced_once(system, kind, old)


async def test_the_old_object_waits_for_a_suspended_successor() -> None:
    async with running_with_subject(RULE) as (system, old):
        await system.inject_faults({"match": CREATE_REQUESTS, "then": REFUSAL})
        await edit_to_replace(system, RULE)
        await asyncio.sleep(40)
        await system.apply(with_annotations(successor(RULE, **EDITS[RULE]), suspend="true"))
        await system.delete(RULE, kinds.name(RULE))
        await asyncio.sleep(60)
        assert await existing_ids(system, RULE) == [old]
        await system.admin("DELETE", "faults")
        await system.patch(RULE, "second", {"metadata": {"annotations": {SUSPEND: None}}})
        await assert_replaced_once(system, RULE, old)


async def test_a_replacement_is_handed_over_only_once() -> None:
    async with running_with_subject(RULE) as (system, old):
        await system.inject_faults({"match": CREATE_REQUESTS, "then": REFUSAL})
        await edit_to_replace(system, RULE)
        await asyncio.sleep(10)
        await system.apply(successor(RULE, **EDITS[RULE]))
        await asyncio.sleep(10)
        await system.apply(successor(RULE, name="third", port=444))
        await asyncio.sleep(10)
        assert "belongs to SecurityRule default/second" in (await system.status(RULE, "third"))["message"]
        await system.admin("DELETE", "faults")
        await assert_replaced_once(system, RULE, old)


async def test_a_hand_over_whose_reply_is_lost_is_repeated() -> None:
    async with running_with_subject(RULE) as (system, old):
        await system.set_quirks(uniqueNames=False)
        await system.inject_faults({"match": CREATE_REQUESTS, "times": 1, "then": {"status": 500}})
        await edit_to_replace(system, RULE)
        await asyncio.sleep(35)
        killed = asyncio.Event()

        # The new object inherits the annotation REPLACED, which lists the resources that edits have replaced.
        async def kill_after_hand_over(app: Any, scope: Any, receive: Any, send: Any) -> None:
            await app(scope, receive, send)
            if not killed.is_set() and REPLACED in (await system.get(RULE, "second"))["metadata"]["annotations"]:
                system.net.cut(HOOKS)  # drops the running webhook calls and rejects new ones
                killed.set()

        inject(system.net, KUBE, kill_after_hand_over, matching("PATCH", "/second$"))
        await system.apply(successor(RULE, **EDITS[RULE]))
        await asyncio.wait_for(killed.wait(), 60)
        system.operator = system.start_hooks()
        await assert_replaced_once(system, RULE, old)


@pytest.mark.parametrize("kind", EDITS)
async def test_the_new_object_finds_the_resource_whose_create_response_was_lost(kind: str) -> None:
    async with running_with_subject(kind) as (system, old):
        await system.set_quirks(uniqueNames=False)
        lost = {"match": CREATE_REQUESTS, "times": 1, "then": {"delay": 2, "drop": "after"}}  # the response is lost
        await system.inject_faults(lost)
        await edit_to_replace(system, kind)
        await asyncio.sleep(1.8)  # the delayed create has not ended yet
        await system.delete(kind, kinds.name(kind))
        await system.apply(successor(kind, **EDITS[kind]))
        await assert_replaced_once(system, kind, old)


@pytest.mark.kinds("CloudServer")
async def test_a_resize_finishes_after_a_rename_although_the_old_object_still_exists() -> None:
    async with running_server() as (system, old):
        await resize(system)  # sets NEW_FLAVOR, which replaces the server
        await system.until(lambda: system.calls(method="DELETE"), every=0.01)
        *_, server = stack(flavorName=NEW_FLAVOR, resizePolicy="Replace")  # the server is the last manifest
        await system.apply(renamed(server, "second", moved_from="shop"))
        assert await until_successor_ready(system, "CloudServer") != old


@pytest.mark.parametrize("kill_in_hand_over", [False, True])
@pytest.mark.parametrize("write", range(1, 9))  # the write after which the webhooks are killed
@pytest.mark.sample(6)
async def test_a_rule_is_replaced_once_after_a_kill_at_any_write(write: int, kill_in_hand_over: bool) -> None:
    """The writes are those of the replacement, or those of the hand-over of a refused replacement."""
    async with running_with_subject(RULE) as (system, old):
        await system.set_quirks(uniqueNames=False)
        if kill_in_hand_over:
            await system.inject_faults({"match": CREATE_REQUESTS, "times": 1, "then": REFUSAL})
            await edit_to_replace(system, RULE)
            await asyncio.sleep(3)
        writes, killed = count(0), asyncio.Event()  # write 0 is the test's own

        async def kill_after_write(app: Any, scope: Any, receive: Any, send: Any) -> None:
            await app(scope, receive, send)
            if scope["method"] != "GET" and next(writes) == write:
                system.net.cut(HOOKS)
                killed.set()

        for host in (CLOUD, KUBE):
            inject(system.net, host, kill_after_write, matching(path="(?i)securityrules"))
        await (system.apply(successor(RULE, **EDITS[RULE])) if kill_in_hand_over else edit_to_replace(system, RULE))
        await asyncio.wait_for(killed.wait(), 60)
        if not kill_in_hand_over:
            await system.apply(successor(RULE, **EDITS[RULE]))
        await system.delete(RULE, kinds.name(RULE))
        system.operator = system.start_hooks()
        await assert_replaced_once(system, RULE, old)
