"""Resources that somebody copied, retagged or replaced in the console (protocol §3).

The owner tag can be copied and computed, so it does not make a resource the object's.
"""

from __future__ import annotations

import asyncio
from typing import Any

import pytest

from hooks.aruba.model.annotations import owner_tag
from tests.support import kinds
from tests.support.adoption import adopted_subject, annotations_patch, foreign_resource
from tests.support.checks import condition
from tests.support.console import last_call, row
from tests.support.house import House
from tests.support.kinds import absent, reason_is, shown
from tests.support.manifests import make
from tests.support.running_house import running_house

pytestmark = pytest.mark.every_kind("VPC")

Object = dict[str, Any]


async def copied(house: House, kind: str, name: str = "") -> str:
    """Makes a resource in the console with the tags of the subject's resource. Returns its ID."""
    tags = (await row(house, kind, kinds.name(kind)))["tags"]
    copy = await foreign_resource(house, kind, tags)
    if name:
        await house.admin("POST", f"resources/{copy}", {"metadata": {"name": name}})
    return copy


async def remains(house: House, resource: str) -> bool:
    return resource in {one["id"] for one in await house.resources()}


@pytest.mark.parametrize("kind", kinds.ALL)
async def test_a_copy_outlives_the_object_of_the_original(kind: str) -> None:
    async with running_house() as house:
        original = await kinds.active(house, kind)
        copy = await copied(house, kind)
        await house.delete(kind, kinds.name(kind))
        await house.until(lambda: absent(house, kind), within=60)
        assert await remains(house, copy)
        assert not await remains(house, original)


@pytest.mark.parametrize("kind", kinds.ALL)
async def test_a_copy_with_another_name_replaces_nothing(kind: str) -> None:
    """The original is deleted in the console. The object does not take the copy, and does not delete it."""
    async with running_house() as house:
        original = await kinds.active(house, kind)
        copy = await copied(house, kind, "made-by-hand")
        await house.admin("DELETE", f"resources/{original}")
        await house.patch(kind, kinds.name(kind), annotations_patch(reconcile_at="1"))
        await house.until(lambda: _left(house, kind, original))
        assert (await shown(house, kind))["status"].get("resourceID") != copy
        await house.delete(kind, kinds.name(kind))
        await house.until(lambda: absent(house, kind), within=60)
        assert await remains(house, copy)


async def _left(house: House, kind: str, original: str) -> bool:
    """Whether the object knows that its resource is gone."""
    status = (await shown(house, kind))["status"]
    gone = condition({"status": status}, "Ready").get("reason") == "ExternallyDeleted"
    return gone or status.get("resourceID") not in (None, original)


@pytest.mark.parametrize("kind", kinds.ALL)
async def test_a_copy_with_the_same_name_is_a_question(kind: str) -> None:
    """It could be the original's successor. The operator asks, and a deletion waits for the answer."""
    async with running_house() as house:
        original = await kinds.active(house, kind)
        copy = await copied(house, kind)
        await house.admin("DELETE", f"resources/{original}")
        since = await last_call(house)
        await house.patch(kind, kinds.name(kind), annotations_patch(reconcile_at="1"))
        await house.until(lambda: reason_is(house, kind, "Ambiguous"), within=60)
        await house.delete(kind, kinds.name(kind))
        await house.until(lambda: _waits(house, kind), within=60)
        assert await house.writes(since) == []
        message = (await shown(house, kind))["status"]["message"]
        assert copy in message
        await house.patch(kind, kinds.name(kind), annotations_patch(delete_policy="orphan"))
        await house.until(lambda: absent(house, kind), within=60)
        assert await remains(house, copy)


async def _waits(house: House, kind: str) -> bool:
    status = (await shown(house, kind))["status"]
    return bool(status["phase"] == "Deleting" and "The deletion waits" in status["message"])


@pytest.mark.parametrize("kind", kinds.ALL)
async def test_a_resource_with_a_computed_tag_is_not_taken(kind: str) -> None:
    """Somebody made it before the object could create its own. The operator neither uses nor deletes it."""
    async with running_house() as house:
        item = await kinds.prepared(house, kind)
        item["metadata"].setdefault("annotations", {})["arubacloud.com/suspend"] = "true"
        await house.apply(item)
        uid = (await shown(house, kind))["metadata"]["uid"]
        theirs = await foreign_resource(house, kind, [owner_tag(uid)])
        await house.patch(kind, kinds.name(kind), annotations_patch(suspend=None))
        await house.until(lambda: reason_is(house, kind, "Ambiguous"), within=60)
        assert await kinds.posts(house, kind) == []
        await house.delete(kind, kinds.name(kind))
        await house.until(lambda: _waits(house, kind), within=60)
        assert await remains(house, theirs)


@pytest.mark.parametrize("kind", kinds.ALL)
async def test_tags_of_the_operators_form_are_refused(kind: str) -> None:
    async with running_house() as house:
        await kinds.prepared(house, kind)
        await house.apply(kinds.subject(kind, tags=["k8s-abcdefghijklmnop"]))
        await house.until(lambda: reason_is(house, kind, "IntentionValidationFailed"), within=20)
        assert "reserved for the operator" in (await shown(house, kind))["status"]["message"]
        assert await kinds.posts(house, kind) == []


@pytest.mark.parametrize("kind", kinds.ALL)
async def test_the_tag_is_replaced_just_before_the_deletion(kind: str) -> None:
    """The last lookup is minutes old. The resource belongs to another object now and stays."""
    async with running_house() as house:
        resource = await kinds.active(house, kind)
        await asyncio.sleep(90)
        await house.admin("POST", f"resources/{resource}", {"metadata": {"tags": [owner_tag("another")]}})
        await house.delete(kind, kinds.name(kind))
        await house.until(lambda: absent(house, kind), within=60)
        assert await remains(house, resource)


@pytest.mark.parametrize("kind", kinds.ALL)
async def test_an_older_id_comes_back_with_a_restored_status(kind: str) -> None:
    """The resource was created again since the backup. The object keeps the present one, and deletes it with itself."""
    async with running_house() as house:
        await house.apply(*kinds.needs(kind), _recreated(kind))
        await house.until(house.all_active)
        first = (await house.status(kind, kinds.name(kind)))["resourceID"]
        await house.admin("DELETE", f"resources/{first}")
        await house.patch(kind, kinds.name(kind), annotations_patch(reconcile_at="1"))
        await house.until(lambda: _renewed(house, kind, first), within=100)
        second = (await shown(house, kind))["status"]["resourceID"]
        await restore_id(house, kind, first)
        await house.patch(kind, kinds.name(kind), annotations_patch(reconcile_at="2"))
        await house.until(lambda: _has(house, kind, second), within=100)
        await house.delete(kind, kinds.name(kind))
        await house.until(lambda: absent(house, kind), within=60)
        assert not await remains(house, second)


async def restore_id(house: House, kind: str, resource: str) -> None:
    live = await shown(house, kind)
    url = f"{house.path(live)}/{kinds.name(kind)}/status"
    answer = await house.kube.put(url, json={**live, "status": {**live["status"], "resourceID": resource}})
    assert answer.status_code == 200, answer.text


def _recreated(kind: str) -> Object:
    item = kinds.subject(kind)
    item["metadata"]["annotations"] = {"arubacloud.com/on-external-delete": "recreate"}
    return item


async def _renewed(house: House, kind: str, first: str) -> bool:
    status = (await shown(house, kind))["status"]
    return status["phase"] == "Active" and status.get("resourceID") != first


async def _has(house: House, kind: str, resource: str) -> bool:
    return bool((await shown(house, kind))["status"].get("resourceID") == resource)


@pytest.mark.parametrize("kind", kinds.TAGGED)
async def test_the_records_of_another_object_are_copied(kind: str) -> None:
    """Somebody writes the ID and the tag of the subject's resource on another object. It can neither change nor delete
    the resource, and its message names the subject.
    """
    async with running_house(environ={"ARUBA_LISTING_AGE": "10s"}) as house:
        resource = await kinds.active(house, kind)
        tag = owner_tag((await shown(house, kind))["metadata"]["uid"])
        other = kinds.subject(kind, tags=["from-other"])
        other["metadata"] = {"name": "other", "annotations": {"arubacloud.com/suspend": "true"}}
        await house.apply(other)
        uid = (await house.get(kind, "other") or {})["metadata"]["uid"]
        since = await last_call(house)
        records = annotations_patch(suspend=None, created_id=f"{resource} {uid}", owner_tag=f"{tag} {uid}")
        await house.patch(kind, "other", records)
        await asyncio.sleep(30)
        await house.delete(kind, "other")
        await asyncio.sleep(30)
        assert await house.writes(since) == []
        assert (
            f"{kind} default/{kinds.name(kind)} has the same resource" in (await house.status(kind, "other"))["message"]
        )
        await house.patch(kind, "other", annotations_patch(delete_policy="orphan"))
        await house.delete(kind, kinds.name(kind))
        await house.until(lambda: absent(house, kind), within=60)
        assert not await remains(house, resource)


async def test_a_strangers_records_do_not_hold_the_deletion_of_an_adopted_resource() -> None:
    async with running_house() as house:
        resource = await adopted_subject(house, "VPC")
        await house.apply(make("VPC", "other", kinds.subject("VPC")["spec"], "evil", suspend="true"))
        await asyncio.sleep(5)
        uid = (await house.get("VPC", "other", "evil") or {})["metadata"]["uid"]
        await house.patch("VPC", "other", annotations_patch(resource_id=resource, resource_path=f"/x {uid}"), "evil")
        await house.patch("VPC", kinds.name("VPC"), annotations_patch(delete_policy="delete"))
        await house.delete("VPC", kinds.name("VPC"))
        await house.until(lambda: absent(house, "VPC"), within=30)
        assert not await remains(house, resource)


async def test_a_created_resource_does_not_become_an_adopted_one_before_the_first_lookup() -> None:
    """Tags and annotations are both lost. As an adopted resource, it would silently stay when its object is deleted."""
    async with running_house() as house:
        await house.apply(await kinds.prepared(house, "VPC"))
        await house.until(lambda: house.resources("VPC"), every=0.05)
        (made,) = await house.resources("VPC")
        await house.admin("POST", f"resources/{made['id']}", {"metadata": {"tags": []}})
        assert await house.replace(kinds.subject("VPC")) == 200
        await house.until(house.all_active)
        assert (await shown(house, "VPC"))["status"]["origin"] == "Created"
