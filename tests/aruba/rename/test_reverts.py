"""A reverted rename gives the resource back to its former name, without a manual step and without a write.

A revert applies the old manifest, which has no `moved-from`, and prunes the renamed object.
"""

from __future__ import annotations

import asyncio

import pytest

from tests.aruba.rename.renamed_volume import PROJECT, VOLUME, running_with_volume
from tests.support import kinds
from tests.support.apply_and_delete import all_active_and_ready
from tests.support.cloud_plans import exit_codes, plan_report
from tests.support.console import last_call_number
from tests.support.databases import until_reason_message
from tests.support.samples import all_samples, create_sample_secrets
from tests.support.shop import (
    ORPHAN,
    PROTECTED,
    SHOP_KINDS,
    apply_and_wait,
    connection_secret_is_valid,
    delete_objects,
    renamed,
    resource_ids,
    shop,
    until_all_ready,
    with_references,
)
from tests.support.system import System, running_system
from tests.support.types import Object

pytestmark = pytest.mark.kinds(*SHOP_KINDS)
FILES = renamed(VOLUME, "files", moved_from="shop")


def rename_all(items: list[Object]) -> list[Object]:
    names = {(item["kind"], item["metadata"]["name"]): f"{item['metadata']['name']}-new" for item in items}
    result = []
    for item in items:
        name = item["metadata"]["name"]
        new = renamed(item, f"{name}-new", moved_from=name)
        new["metadata"]["annotations"] |= item["metadata"].get("annotations", {})
        result.append(new | {"spec": with_references(new["spec"], names)})
    return result


async def commit(system: System, applied: list[Object], pruned: list[Object], prune_first: bool = False) -> None:
    """Applies and prunes, and checks that the applied objects get the same resources without a write."""
    since, ids = await last_call_number(system), await resource_ids(system)
    await delete_objects(system, pruned if prune_first else [])
    await asyncio.sleep(3 if prune_first else 0)
    for item in applied:
        if await system.get(item["kind"], item["metadata"]["name"]):
            await system.patch(item["kind"], item["metadata"]["name"], {"spec": item["spec"]})
        else:
            await system.apply(item)
    await asyncio.sleep(0 if prune_first else 3)
    await delete_objects(system, [] if prune_first else pruned)
    await until_all_ready(system)
    await asyncio.sleep(30)
    assert await system.writes(since) == []
    assert await resource_ids(system) == ids
    for item in pruned:
        assert await system.get(item["kind"], item["metadata"]["name"]) is None


@pytest.mark.kinds(*kinds.KINDS)
@pytest.mark.parametrize("prune_first", [False, True])
@pytest.mark.sample(1)
async def test_one_commit_reverts_the_rename_of_objects_of_all_kinds(prune_first):
    old = all_samples()
    new = rename_all(old)
    async with running_system() as system:
        await create_sample_secrets(system)
        await system.apply(*old)
        await system.until(lambda: all_active_and_ready(system), within=7200, every=1)
        await commit(system, new, old)
        await commit(system, old, new, prune_first)


@pytest.mark.parametrize("prune_first", [pytest.param(False, marks=pytest.mark.core), True])
async def test_a_revert_can_be_reverted_again_and_again(prune_first):
    async with running_with_volume() as system:
        for _ in range(2):
            await commit(system, [FILES], [VOLUME], prune_first)
            await commit(system, [VOLUME], [FILES], prune_first)
        await system.delete_and_wait("BlockStorage", "shop")
        assert await system.resources("BlockStorage") == []


@pytest.mark.parametrize("annotations", [ORPHAN, PROTECTED], ids=["orphan", "protected"])
async def test_a_resource_that_must_be_kept_is_given_back_too(annotations):
    async with running_with_volume() as system:
        files = renamed(VOLUME, "files", moved_from="shop", **annotations)
        await commit(system, [files], [VOLUME])
        await commit(system, [VOLUME], [files])


@pytest.mark.kinds("CloudServer")
async def test_a_volume_is_given_back_while_a_server_uses_it():
    async with running_system() as system:
        await kinds.create_subject(system, "CloudServer")
        [old] = (
            item
            for item in kinds.prerequisites("CloudServer")
            if (item["kind"], item["metadata"]["name"]) == ("BlockStorage", "shop")
        )
        server, [new] = kinds.subject("CloudServer"), rename_all([old])
        edited = server | {"spec": with_references(server["spec"], {("BlockStorage", "shop"): "shop-new"})}
        await commit(system, [new, edited], [old])
        async with asyncio.timeout(90):  # far less than the phase timeout
            await commit(system, [old, server], [new])


async def test_the_revert_of_a_second_rename_works_although_the_manifest_names_the_first_object():
    async with running_with_volume() as system:
        third = renamed(VOLUME, "third", moved_from="files", resource_name="shop")
        await commit(system, [FILES], [VOLUME])
        await commit(system, [third], [FILES])
        await commit(system, [FILES], [third])


async def test_the_object_keeps_the_resource_without_the_annotation_and_after_the_loss_of_its_status():
    async with running_with_volume() as system:
        await commit(system, [FILES], [VOLUME])
        await commit(system, [VOLUME], [FILES])
        await system.annotate("BlockStorage", "shop", moved_from=None)
        await commit(system, [VOLUME], [])
        live = await system.get("BlockStorage", "shop")
        (await system.kube.put(f"{system.path(live)}/shop/status", json=live | {"status": {}})).raise_for_status()
        await commit(system, [VOLUME], [])
        assert (await system.status("BlockStorage", "shop"))["origin"] == "Created"


async def test_nothing_is_given_back_while_the_renamed_object_remains():
    async with running_with_volume() as system:
        await commit(system, [FILES], [VOLUME])
        await system.apply(VOLUME)
        await asyncio.sleep(90)
        await system.until_reason("BlockStorage", "shop", "AlreadyExists", within=0)


@pytest.mark.kinds("DBaaSBackup")
async def test_a_database_backup_with_the_former_name_is_created_if_the_renamed_one_remains():
    async with running_system() as system:
        await kinds.create_subject(system, "DBaaSBackup")
        old = kinds.subject("DBaaSBackup")
        await commit(system, rename_all([old]), [old])
        await system.apply(old)
        await kinds.until_message(system, "DBaaSBackup", "had this name before")
        await until_all_ready(system)
        assert len(await system.resources("DBaaSBackup")) == 2


async def test_a_move_to_another_namespace_is_not_reverted_without_the_annotation():
    async with running_with_volume() as system:
        await system.apply(renamed(VOLUME, "files", namespace="team", moved_from="default/shop"))
        await system.delete_and_wait("BlockStorage", "shop")
        await system.apply(VOLUME)
        await system.delete("BlockStorage", "files", namespace="team")
        message = await until_reason_message(system, "BlockStorage", "DeletionBlocked", name="files", namespace="team")
        assert "moved-from=team/files" in message


# The old object has not been pruned yet


@pytest.mark.parametrize("by", ["prune", "annotation"])
async def test_old_objects_that_still_exist_take_their_resources_back(by):
    async with running_system() as system:
        old = shop()
        new = rename_all(old)
        await apply_and_wait(system, *old)
        since = await last_call_number(system)
        await system.apply(*new)
        await asyncio.sleep(60)
        await system.until_reason("DBaaSGrant", "shop", "Moved", within=0)
        for item in old if by == "annotation" else ():  # as a Component does, which prunes last
            await system.annotate(item["kind"], "shop", moved_from="shop-new")
        for item in old if by == "annotation" else ():
            await system.until_reason(item["kind"], "shop", "Available", within=120)
        await commit(system, [], new)
        assert await system.writes(since) == []
        assert await connection_secret_is_valid(system)
        await system.delete("Project", "shop")
        await system.until(system.all_gone, within=600, every=1)
        assert await system.resources() == []


async def test_the_annotation_of_an_earlier_revert_does_not_take_the_resource_back_until_the_new_object_is_pruned():
    async with running_with_volume() as system:
        await commit(system, [FILES], [VOLUME])
        await commit(system, [VOLUME], [FILES])
        await system.apply(FILES)
        await asyncio.sleep(90)
        await system.until_reason("BlockStorage", "shop", "Moved", within=0)
        await system.until_reason("BlockStorage", "files", "Available", within=0)
        await commit(system, [], [FILES])


async def test_an_old_object_whose_manifest_has_always_named_the_new_one_is_created_again_as_advised():
    async with running_with_volume() as system:
        back = renamed(VOLUME, "shop", moved_from="files")
        await commit(system, [FILES], [VOLUME])
        await commit(system, [back], [FILES])
        await system.apply(FILES)
        await kinds.until_message(system, "BlockStorage", "To take it back, this object must be created again")
        await system.delete_and_wait("BlockStorage", "shop")
        await commit(system, [back], [FILES])


async def test_a_protected_resource_is_not_given_to_an_old_object_that_is_only_left_over():
    async with running_with_volume() as system:
        await system.apply(renamed(VOLUME, "files", moved_from="shop", **PROTECTED))
        await system.until_reason("BlockStorage", "files", "Available")
        await delete_objects(system, [FILES, VOLUME], pause=60)
        await system.until_reason("BlockStorage", "files", "DeletionBlocked", within=0)
        assert await kinds.deleted_paths(system) == []


@pytest.mark.parametrize("is_old_pruned", [True, False])
async def test_plan_shows_a_revert_as_a_move(is_old_pruned):
    async with running_with_volume() as system:
        await system.apply(FILES)
        await delete_objects(system, [VOLUME] if is_old_pruned else [])
        await asyncio.sleep(30)
        report = await plan_report(system, PROJECT, VOLUME, prune="")
        [change] = report.data["changes"]
        assert (change["action"], change["name"], change["calls"]) == ("move", "shop", [])
        assert (report.data["notes"], report.data["problems"], exit_codes(report)) == ([], [], (0, 2))
