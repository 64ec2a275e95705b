"""Scenarios S22 to S24 of the Go operator (go §4.3). Docstrings name the faults that these webhooks do not copy."""

from __future__ import annotations

import asyncio
import json

import pytest

from tests.support import kinds
from tests.support.adoption import foreign_resource
from tests.support.checks import condition
from tests.support.console import last_call
from tests.support.go_operator import post_of, standing, until_standing
from tests.support.history import first, recording, when
from tests.support.kinds import absent, shown
from tests.support.running_system import running_system
from tests.support.system import System
from tests.support.tag_in_name import metadata

pytestmark = pytest.mark.every_kind


@pytest.mark.parametrize("kind", kinds.ALL)
@pytest.mark.own_names
async def test_s22_two_resources_of_one_name(kind: str) -> None:
    """A name proves no ownership (W10). The operator names a resource, changes neither and creates no third."""
    async with running_system() as system:
        item = await kinds.prepared(system, kind)
        ids = [await foreign_resource(system, kind, []) for _ in range(2)]
        since = await last_call(system)
        await system.apply(item)
        await until_standing(system, kind, "Failed/IntentionValidationFailed")
        await asyncio.sleep(60)
        told = await shown(system, kind)
        assert condition(told, "Ready")["reason"] == "AlreadyExists"
        assert any(entry in told["status"]["message"] for entry in ids)
        assert await system.writes(since) == []
        await system.delete(kind, kinds.name(kind))
        await system.until(lambda: absent(system, kind), within=20)
        assert {row["id"] for row in await system.resources(kind)} >= set(ids)


@pytest.mark.parametrize("kind", kinds.ALL)
async def test_s22_two_resources_have_the_objects_owner_tag(kind: str) -> None:
    """The operator reports `Ambiguous` and chooses neither. When one of them is gone, the object gets the other."""
    async with running_system() as system:
        item = await kinds.prepared(system, kind)
        await system.faults({"match": post_of(kind), "times": 1, "then": {"drop": "before"}})
        await system.apply(item)
        await system.until(lambda: kinds.posts(system, kind))
        [attempted] = await kinds.posts(system, kind)
        tags = metadata(attempted["requestBody"])["tags"]
        ids = [await foreign_resource(system, kind, tags) for _ in range(2)]
        since = await last_call(system)
        await until_standing(system, kind, "Failed/IntentionValidationFailed")
        told = await shown(system, kind)
        assert condition(told, "Ready")["reason"] == "Ambiguous"
        assert any(entry in told["status"]["message"] for entry in ids)
        await system.admin("DELETE", f"resources/{ids[0]}")
        await system.until(lambda: _is(system, kind, ids[1]), within=120)
        changes = [call["path"] for call in await system.writes(since)]
        assert len(changes) <= 1
        assert all(f"/{ids[1]}" in path for path in changes)


async def _is(system: System, kind: str, resource_id: str) -> bool:
    """Checks that the object is Active with this resource, which may differ from the spec."""
    status = (await shown(system, kind))["status"]
    return status["phase"] == "Active" and status["resourceID"] == resource_id


async def test_s23_the_boot_volume_is_not_ready_yet() -> None:
    """The operator sends the server's POST soon after the volume is ready, and not before."""
    async with running_system() as system:
        await system.quirks(neverSettle="BlockStorage")
        await system.apply(*kinds.needs("CloudServer"), kinds.subject("CloudServer"))
        await asyncio.sleep(90)
        assert await standing(system, "CloudServer") == "Pending/Synchronized"
        told = (await shown(system, "CloudServer"))["status"]["message"]
        assert told == "Waiting until BlockStorage default/shop is Active"
        assert await kinds.posts(system, "CloudServer") == []
        await system.quirks(neverSettle=None)
        async with recording(system) as history:
            await system.until(system.all_active, within=60)
        ready = first(history.of("BlockStorage", "shop"), "Active").at
        [post] = await kinds.posts(system, "CloudServer")
        assert post["status"] == 201
        assert 0 < (when(post) - ready).total_seconds() < 3


async def test_s23_the_boot_volume_is_busy_again() -> None:
    """The volume is Active but busy, so the cloud rejects the POST. The operator retries."""
    async with running_system() as system:
        item = await kinds.prepared(system, "CloudServer")
        volume = (await system.status("BlockStorage", "shop"))["resourceID"]
        await system.admin("POST", f"resources/{volume}", {"state": "Updating"})
        async with recording(system) as history:
            await system.apply(item)
            await asyncio.sleep(20)
            waits = ("DependencyNotReady", "WaitingForReferences")  # the cloud's answer, or the volume's new status
            assert condition(await shown(system, "CloudServer"), "Ready")["reason"] in waits
            await system.admin("POST", f"resources/{volume}", {"state": "NotUsed"})
            await system.until(system.all_active, within=60)
        assert "Failed" not in {frame.phase for frame in history.of("CloudServer")}
        assert len(await kinds.ever(system, "CloudServer")) == 1


@pytest.mark.parametrize("kind", kinds.CHILDREN)
async def test_s24_owner_annotation_and_label_are_removed_by_hand(kind: str) -> None:
    """The edit triggers a reconcile that restores both. Nothing is sent to the cloud."""
    owner = kinds.KINDS[kind].owner
    label = f"arubacloud.com/owner-{owner.to.kind.lower()}"
    async with running_system() as system:
        await kinds.active(system, kind)
        before = (await shown(system, kind))["metadata"]
        since = await last_call(system)
        keys = {"annotations": {"arubacloud.com/owner-references": None}, "labels": {label: None}}
        await system.patch(kind, kinds.name(kind), {"metadata": keys})
        await system.until(lambda: _owned(system, kind, label), within=5)
        after = (await shown(system, kind))["metadata"]
        assert (after["annotations"], after["labels"]) == (before["annotations"], before["labels"])
        [entry] = json.loads(after["annotations"]["arubacloud.com/owner-references"])
        parent = await system.get(owner.to.kind, kinds.name(owner.to.kind)) or {}
        assert entry == {
            "apiVersion": "arubacloud.com/v1alpha1",
            "kind": owner.to.kind,
            "namespace": "default",
            "name": parent["metadata"]["name"],
            "uid": parent["metadata"]["uid"],
            "controller": True,
            "blockOwnerDeletion": True,
        }
        assert after["labels"][label] == parent["metadata"]["uid"]
        assert await system.writes(since) == []


async def _owned(system: System, kind: str, label: str) -> bool:
    meta = (await shown(system, kind))["metadata"]
    return label in meta.get("labels", {}) and "arubacloud.com/owner-references" in meta.get("annotations", {})
