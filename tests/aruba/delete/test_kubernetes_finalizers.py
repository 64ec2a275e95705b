"""Tests that the resource is deleted exactly once, also with other finalizers and `kubectl delete --cascade`."""

from __future__ import annotations

import asyncio

import pytest

from tests.support import kinds
from tests.support.checks import assert_no_leftovers
from tests.support.console import last_call_number
from tests.support.faults import DelayedEvents
from tests.support.kinds import is_subject_gone, live_subject
from tests.support.manual_calls import MANUAL_HOOKS, HookCaller
from tests.support.reports import parse_log
from tests.support.system import PLURALS, System, running_system
from tests.support.types import Object

pytestmark = pytest.mark.every_kind

SECRETS = "/api/v1/namespaces/default/secrets"


async def create_owned_secret(system: System, kind: str) -> None:
    owner = await live_subject(system, kind)
    reference = {
        "apiVersion": owner["apiVersion"],
        "kind": kind,
        "name": kinds.name(kind),
        "uid": owner["metadata"]["uid"],
        "blockOwnerDeletion": True,
    }
    body = {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "child", "ownerReferences": [reference]}}
    response = await system.kube.post(SECRETS, json=body)
    assert response.status_code == 201, response.text


@pytest.mark.sample(3)
@pytest.mark.parametrize("policy", ["Foreground", "Orphan"])
@pytest.mark.parametrize("kind", kinds.WITH_ID)
@pytest.mark.field_case(60)
async def test_the_cascade_option_affects_only_kubernetes_objects(kind: str, policy: str) -> None:
    """With `--cascade=foreground` and `=orphan` the cloud resource is deleted once. Only the owned Secret differs."""
    async with running_system() as system:
        resource = await kinds.create_subject(system, kind)
        await create_owned_secret(system, kind)
        url = f"{system.path(await live_subject(system, kind))}/{kinds.name(kind)}"
        response = await system.kube.request("DELETE", url, json={"propagationPolicy": policy})
        assert response.status_code == 200, response.text
        await system.until(lambda: is_subject_gone(system, kind), within=30)
        await asyncio.sleep(60)
        assert [path.rpartition("/")[2] for path in await kinds.deleted_paths(system)] == [resource]
        assert len(await kinds.create_requests(system, kind)) == 1
        child = await system.kube.get(f"{SECRETS}/child")
        assert child.status_code == (200 if policy == "Orphan" else 404)
        assert "ownerReferences" not in child.json().get("metadata", {})


@pytest.mark.sample(1)
@pytest.mark.parametrize("kind", kinds.WITH_ID)
@pytest.mark.field_case(60)
async def test_another_finalizer_keeps_the_object_for_an_hour(kind: str) -> None:
    """The object is edited in the meantime. The operator sends one DELETE and creates nothing.

    Every later finalize call, also of a new replica, returns `finalized: true` after at most one GET.
    """
    async with running_system() as system:
        item = await kinds.create_prerequisites(system, kind)
        item["metadata"]["finalizers"] = ["example.com/hold"]
        await system.apply_until_active(item)
        await system.delete(kind, kinds.name(kind))
        await system.until(lambda: has_only_foreign_finalizer(system, kind), within=60)
        since = await last_call_number(system)
        for minute in range(60):
            await asyncio.sleep(60)
            if minute % 10 == 5:
                labels = {"touched": str(minute)}
                await system.patch(kind, kinds.name(kind), {"metadata": {"labels": labels}})
        calls = finalize_log_records(system, kind)
        assert len(calls) >= 6  # one for each edit
        assert await system.writes(since) == []
        assert len([row for row in await system.calls(since) if is_call_for_kind(row, kind)]) <= len(calls)
        await assert_new_replica_finalizes(system, kind)
        assert len(await kinds.deleted_paths(system)) == 1
        assert len(await kinds.create_requests(system, kind)) == 1
        await system.patch(kind, kinds.name(kind), {"metadata": {"finalizers": None}})
        await system.until(lambda: is_subject_gone(system, kind), within=5)


async def has_only_foreign_finalizer(system: System, kind: str) -> bool:
    return (await live_subject(system, kind))["metadata"]["finalizers"] == ["example.com/hold"]


def finalize_log_records(system: System, kind: str) -> list[Object]:
    lines = parse_log(system.log)
    return [
        line for line in lines if line.get("finalizing") and (line["kind"], line["name"]) == (kind, kinds.name(kind))
    ]


def is_call_for_kind(row: Object, kind: str) -> bool:
    return kinds.KINDS[kind].collection.name in row["path"].split("/")[-2:]  # such as "vpcs"


async def assert_new_replica_finalizes(system: System, kind: str) -> None:
    system.start_hooks(MANUAL_HOOKS)
    caller = HookCaller(system, kind, kinds.name(kind))  # calls that replica in Metacontroller's place
    parent = await caller.live_object()  # the live object, which Metacontroller calls the parent
    for _ in range(3):
        since = await last_call_number(system)
        response = await caller.call("finalize", parent)
        assert (response.code, response.body["finalized"]) == (200, True)
        assert len(await system.calls(since)) <= 1


@pytest.mark.parametrize("kind", kinds.IN_A_PROJECT)  # the kinds with an ID, except Project
async def test_a_child_without_a_finalizer_is_not_deleted_yet(kind: str) -> None:
    """The Project is deleted before the operator sees that its child lost the finalizer. No resource is left."""
    async with running_system(delivery=DelayedEvents(3, PLURALS[kind])) as system:  # events come 3 s late
        await kinds.create_subject(system, kind)
        await asyncio.sleep(10)
        await system.patch(kind, kinds.name(kind), {"metadata": {"finalizers": None}})
        await system.delete("Project", "shop")
        await system.until(system.all_gone, within=200)
        await assert_no_leftovers(system)


async def test_the_finalizer_of_another_metacontroller_controller_is_not_ours() -> None:
    """That controller may remove its finalizer from the VPC at once, which would leave the cloud resource behind."""
    foreign_finalizer, name = "metacontroller.io/decoratorcontroller-backup", kinds.name("VPC")
    async with running_system(delivery=DelayedEvents(3, PLURALS["VPC"])) as system:
        await kinds.create_subject(system, "VPC")
        await asyncio.sleep(10)
        await system.patch("VPC", name, {"metadata": {"finalizers": [foreign_finalizer]}})
        await system.delete("Project", "shop")
        await asyncio.sleep(2)
        assert "deletionTimestamp" not in (await system.get("VPC", name))["metadata"]
        await asyncio.sleep(60)
        await system.patch("VPC", name, {"metadata": {"finalizers": None}})
        await system.until(system.all_gone, within=200)
        await assert_no_leftovers(system)
