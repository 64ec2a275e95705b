"""Tests the scenarios of scenarios.md about duplicate resources, boot volumes and owner metadata.

An ID such as W10 names a defect of Aruba's Go operator on that page, which this operator does not copy.
"""

from __future__ import annotations

import asyncio
import json

import pytest

from tests.support import kinds
from tests.support.adoption import create_foreign_resource
from tests.support.checks import condition
from tests.support.console import last_call_number
from tests.support.go_operator import phase_and_reason, until_phase
from tests.support.history import arrival_time, first_in_phase, recording
from tests.support.kinds import delete_subject, live_subject, subject_message
from tests.support.system import System, running_system
from tests.support.tag_in_name import name_and_tags

pytestmark = [pytest.mark.every_kind, pytest.mark.sample(1)]


@pytest.mark.parametrize("kind", kinds.WITH_ID)
@pytest.mark.not_for_kinds_named_by_cloud
@pytest.mark.go_scenario(22)
async def test_two_resources_with_the_name_of_an_object_are_left_alone(kind: str) -> None:
    """A name proves no ownership (W10). The operator reports an ID, changes neither and creates no third."""
    async with running_system() as system:
        item = await kinds.create_prerequisites(system, kind)
        ids = [await create_foreign_resource(system, kind, tags=[]) for _ in range(2)]  # with the object's name
        since = await last_call_number(system)
        await system.apply(item)
        await until_phase(system, kind, "Failed/IntentionValidationFailed")  # the phase and its reason
        await asyncio.sleep(60)
        live = await live_subject(system, kind)
        assert condition(live, "Ready")["reason"] == "AlreadyExists"
        assert any(entry in live["status"]["message"] for entry in ids)
        assert await system.writes(since) == []
        await delete_subject(system, kind, within=20)
        assert {row["id"] for row in await system.resources(kind)} >= set(ids)


@pytest.mark.parametrize("kind", kinds.WITH_ID)
@pytest.mark.go_scenario(22)
async def test_two_resources_with_the_owner_tag_of_an_object_are_ambiguous(kind: str) -> None:
    """The operator reports the reason `Ambiguous` and chooses neither. When one is gone, the object gets the other."""
    async with running_system() as system:
        await kinds.apply_with_create_fault(system, kind, {"drop": "before"}, times=1)  # the request is lost
        await system.until(lambda: kinds.create_requests(system, kind))
        [attempted] = await kinds.create_requests(system, kind)
        tags = name_and_tags(attempted["requestBody"])["tags"]
        ids = [await create_foreign_resource(system, kind, tags) for _ in range(2)]
        since = await last_call_number(system)
        await until_phase(system, kind, "Failed/IntentionValidationFailed")
        live = await live_subject(system, kind)
        assert condition(live, "Ready")["reason"] == "Ambiguous"
        assert any(entry in live["status"]["message"] for entry in ids)
        await system.admin("DELETE", f"resources/{ids[0]}")
        await system.until(lambda: is_active_with(system, kind, ids[1]), within=120)
        changes = [call["path"] for call in await system.writes(since)]
        assert len(changes) <= 1  # an update may adapt that resource to the spec
        assert all(f"/{ids[1]}" in path for path in changes)


async def is_active_with(system: System, kind: str, resource_id: str) -> bool:
    """Checks that the object is Active with this resource, which may differ from the spec."""
    status = (await live_subject(system, kind))["status"]
    return status["phase"] == "Active" and status["resourceID"] == resource_id


@pytest.mark.go_scenario(23)
async def test_a_server_waits_until_its_boot_volume_is_ready() -> None:
    """The operator sends the server's POST soon after the volume is ready, and not before."""
    async with running_system() as system:
        await system.set_quirks(neverSettle="BlockStorage")  # its operations never finish
        await system.apply(*kinds.prerequisites("CloudServer"), kinds.subject("CloudServer"))
        await asyncio.sleep(90)
        assert await phase_and_reason(system, "CloudServer") == "Pending/Synchronized"  # the phase and its reason
        message = await subject_message(system, "CloudServer")
        assert message == "Waiting until BlockStorage default/shop is Active"
        assert await kinds.create_requests(system, "CloudServer") == []
        await system.set_quirks(neverSettle=None)
        async with recording(system) as history:
            await system.until(system.all_active, within=60)
        ready = first_in_phase(history.of("BlockStorage", "shop"), "Active").at  # when the volume became Active
        [post] = await kinds.create_requests(system, "CloudServer")
        assert post["status"] == 201
        assert 0 < (arrival_time(post) - ready).total_seconds() < 3


@pytest.mark.go_scenario(23)
async def test_a_server_is_created_after_its_boot_volume_was_busy_again() -> None:
    """The volume is Active but busy, so the cloud rejects the POST. The operator retries."""
    async with running_system() as system:
        item = await kinds.create_prerequisites(system, "CloudServer")
        volume = (await system.status("BlockStorage", "shop"))["resourceID"]
        await system.admin("POST", f"resources/{volume}", {"state": "Updating"})
        async with recording(system) as history:
            await system.apply(item)
            await asyncio.sleep(20)
            reasons = ("DependencyNotReady", "WaitingForReferences")  # the cloud's response, or the volume's new status
            assert condition(await live_subject(system, "CloudServer"), "Ready")["reason"] in reasons
            await system.admin("POST", f"resources/{volume}", {"state": "NotUsed"})  # ready and unattached
            await system.until(system.all_active, within=60)
        assert "Failed" not in {version.phase for version in history.of("CloudServer")}
        assert len(await kinds.resources_ever_created(system, "CloudServer")) == 1


@pytest.mark.parametrize("kind", kinds.IN_A_PROJECT)
@pytest.mark.go_scenario(24)
async def test_the_owner_annotation_and_label_are_restored_after_their_removal(kind: str) -> None:
    """The edit triggers a reconcile that restores both. Nothing is sent to the cloud."""
    owner = kinds.KINDS[kind].owner  # the reference to the parent; `to.kind` is the kind of the parent
    label = f"arubacloud.com/owner-{owner.to.kind.lower()}"
    async with running_system() as system:
        await kinds.create_subject(system, kind)
        before = (await live_subject(system, kind))["metadata"]
        since = await last_call_number(system)
        keys = {"annotations": {"arubacloud.com/owner-references": None}, "labels": {label: None}}
        await system.patch(kind, kinds.name(kind), {"metadata": keys})
        await system.until(lambda: has_owner_metadata(system, kind, label), within=5)
        after = (await live_subject(system, kind))["metadata"]
        assert (after["annotations"], after["labels"]) == (before["annotations"], before["labels"])
        [entry] = json.loads(after["annotations"]["arubacloud.com/owner-references"])
        parent = await live_subject(system, owner.to.kind)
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


async def has_owner_metadata(system: System, kind: str, label: str) -> bool:
    meta = (await live_subject(system, kind))["metadata"]
    return label in meta.get("labels", {}) and "arubacloud.com/owner-references" in meta.get("annotations", {})
