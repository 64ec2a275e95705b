"""Scenarios S22 to S24 of the Go operator (go §4.3). Docstrings name the faults that these webhooks do not copy."""

from __future__ import annotations

import asyncio
import json
from typing import Any

import pytest

from tests.support import kinds
from tests.support.adoption import foreign_resource
from tests.support.checks import condition
from tests.support.console import last_call
from tests.support.film import filming, first, when
from tests.support.go_operator import post_of, standing, until_standing
from tests.support.house import House
from tests.support.kinds import absent, shown
from tests.support.running_house import running_house

pytestmark = pytest.mark.every_kind

Object = dict[str, Any]


@pytest.mark.parametrize("kind", kinds.ALL)
async def test_s22_two_resources_of_one_name(kind: str) -> None:
    """A name proves no ownership (W10). The operator names a resource, changes neither and creates no third."""
    async with running_house() as house:
        item = await kinds.prepared(house, kind)
        ids = [await foreign_resource(house, kind, []) for _ in range(2)]
        since = await last_call(house)
        await house.apply(item)
        await until_standing(house, kind, "Failed/IntentionValidationFailed")
        await asyncio.sleep(60)
        told = await shown(house, kind)
        assert condition(told, "Ready")["reason"] == "AlreadyExists"
        assert any(one in told["status"]["message"] for one in ids)
        assert await house.writes(since) == []
        await house.delete(kind, kinds.name(kind))
        await house.until(lambda: absent(house, kind), within=20)
        assert {row["id"] for row in await house.resources(kind)} >= set(ids)


@pytest.mark.parametrize("kind", kinds.ALL)
async def test_s22_two_resources_have_the_objects_owner_tag(kind: str) -> None:
    """The operator reports `Ambiguous` and chooses neither. When one of them is gone, the object gets the other."""
    async with running_house() as house:
        item = await kinds.prepared(house, kind)
        await house.faults({"match": post_of(kind), "times": 1, "then": {"drop": "before"}})
        await house.apply(item)
        await house.until(lambda: kinds.posts(house, kind))
        [attempted] = await kinds.posts(house, kind)
        tags = attempted["requestBody"]["metadata"]["tags"]
        ids = [await foreign_resource(house, kind, tags) for _ in range(2)]
        since = await last_call(house)
        await until_standing(house, kind, "Failed/IntentionValidationFailed")
        told = await shown(house, kind)
        assert condition(told, "Ready")["reason"] == "Ambiguous"
        assert any(one in told["status"]["message"] for one in ids)
        await house.admin("DELETE", f"resources/{ids[0]}")
        await house.until(lambda: _is(house, kind, ids[1]), within=120)
        changes = [call["path"] for call in await house.writes(since)]
        assert len(changes) <= 1
        assert all(f"/{ids[1]}" in path for path in changes)


async def _is(house: House, kind: str, resource_id: str) -> bool:
    """Checks that the object is Active with this resource, which may differ from the spec."""
    status = (await shown(house, kind))["status"]
    return status["phase"] == "Active" and status["resourceID"] == resource_id


async def test_s23_the_boot_volume_is_not_ready_yet() -> None:
    """The operator sends the server's POST soon after the volume is ready, and not before."""
    async with running_house() as house:
        await house.quirks(neverSettle="BlockStorage")
        await house.apply(*kinds.needs("CloudServer"), kinds.subject("CloudServer"))
        await asyncio.sleep(90)
        assert await standing(house, "CloudServer") == "Pending/Synchronized"
        told = (await shown(house, "CloudServer"))["status"]["message"]
        assert told == "Waiting until BlockStorage default/shop is Active. No action is needed"
        assert await kinds.posts(house, "CloudServer") == []
        await house.quirks(neverSettle=None)
        async with filming(house) as film:
            await house.until(house.all_active, within=60)
        ready = first(film.of("BlockStorage", "shop"), "Active").at
        [post] = await kinds.posts(house, "CloudServer")
        assert post["status"] == 201
        assert 0 < (when(post) - ready).total_seconds() < 3


async def test_s23_the_boot_volume_is_busy_again() -> None:
    """The volume is Active but busy, so the cloud rejects the POST. The operator retries."""
    async with running_house() as house:
        item = await kinds.prepared(house, "CloudServer")
        volume = (await house.status("BlockStorage", "shop"))["resourceID"]
        await house.admin("POST", f"resources/{volume}", {"state": "Updating"})
        async with filming(house) as film:
            await house.apply(item)
            await asyncio.sleep(20)
            waits = ("DependencyNotReady", "WaitingForReferences")  # the cloud's answer, or the volume's new status
            assert condition(await shown(house, "CloudServer"), "Ready")["reason"] in waits
            await house.admin("POST", f"resources/{volume}", {"state": "NotUsed"})
            await house.until(house.all_active, within=60)
        assert "Failed" not in {frame.phase for frame in film.of("CloudServer")}
        assert len(await kinds.ever(house, "CloudServer")) == 1


@pytest.mark.parametrize("kind", kinds.CHILDREN)
async def test_s24_owner_annotation_and_label_are_removed_by_hand(kind: str) -> None:
    """The edit triggers a reconcile that restores both. Nothing is sent to the cloud."""
    owner = kinds.KINDS[kind].owner
    label = f"arubacloud.com/owner-{owner.to.kind.lower()}"
    async with running_house() as house:
        await kinds.active(house, kind)
        before = (await shown(house, kind))["metadata"]
        since = await last_call(house)
        keys = {"annotations": {"arubacloud.com/owner-references": None}, "labels": {label: None}}
        await house.patch(kind, kinds.name(kind), {"metadata": keys})
        await house.until(lambda: _owned(house, kind, label), within=5)
        after = (await shown(house, kind))["metadata"]
        assert (after["annotations"], after["labels"]) == (before["annotations"], before["labels"])
        [entry] = json.loads(after["annotations"]["arubacloud.com/owner-references"])
        parent = await house.get(owner.to.kind, kinds.name(owner.to.kind)) or {}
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
        assert await house.writes(since) == []


async def _owned(house: House, kind: str, label: str) -> bool:
    meta = (await shown(house, kind))["metadata"]
    return label in meta.get("labels", {}) and "arubacloud.com/owner-references" in meta.get("annotations", {})
