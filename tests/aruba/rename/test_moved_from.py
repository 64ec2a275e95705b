"""A rename with the annotation moved-from keeps the resource. Without it, no claimed resource is deleted.

`renamed` copies a manifest under a new name, and its keywords become annotations. With `resource_name` or
`resource_id`, an object asks for a cloud resource. The reason `Moved` is that of the old object after the hand-over.
"""

from __future__ import annotations

import asyncio

import pytest

from hooks.aruba.engine.observe.deletion import claimants
from tests.aruba.rename.renamed_volume import BACKUP, PROJECT, VOLUME, running_with_volume
from tests.support import kinds
from tests.support.apply_and_delete import all_active_and_ready, until_all_deleted
from tests.support.checks import whole_message
from tests.support.console import last_call_number
from tests.support.databases import create_dbaas, database, until_reason_message
from tests.support.samples import all_samples, create_sample_secrets
from tests.support.shop import (
    ORPHAN,  # the annotation delete-policy=orphan
    PROTECTED,  # the annotation deletion-protection=true
    SHOP_KINDS,
    apply_and_wait,
    connection_secret_is_valid,
    database_server,
    delete_objects,
    key_store,
    network,
    renamed,
    resource_ids,
    shop,
    until_all_ready,
    volume_and_backup,
    with_references,
)
from tests.support.system import running_system

pytestmark = pytest.mark.kinds(*SHOP_KINDS)


@pytest.mark.kinds(*kinds.KINDS)
@pytest.mark.parametrize("prune_first", [False, True])
@pytest.mark.sample(1)
async def test_one_commit_renames_objects_of_all_kinds_without_a_write(prune_first):
    old = all_samples()  # the sample manifests of all kinds
    names = {(item["kind"], item["metadata"]["name"]): f"{item['metadata']['name']}-new" for item in old}
    new = [renamed(item, f"{item['metadata']['name']}-new", moved_from=item["metadata"]["name"]) for item in old]
    for before, after in zip(old, new, strict=True):
        after["metadata"]["annotations"] |= before["metadata"].get("annotations", {})
    async with running_system() as system:
        await create_sample_secrets(system)
        await system.apply(*old)
        await system.until(lambda: all_active_and_ready(system), within=7200, every=1)
        since, ids = await last_call_number(system), await resource_ids(system)
        await delete_objects(system, old if prune_first else [])
        await asyncio.sleep(3)
        await system.apply(*(item | {"spec": with_references(item["spec"], names)} for item in new))
        await delete_objects(system, [] if prune_first else old)
        await until_all_ready(system)
        await asyncio.sleep(30)
        assert await system.writes(since) == []
        assert (await resource_ids(system), len(await system.objects())) == (ids, len(new))
        await delete_objects(system, [item for item in new if item["kind"] == "Project"])
        await system.until(system.all_gone, within=7200, every=1)
        assert await system.resources() == []


@pytest.mark.parametrize("edit_references", [False, True])
@pytest.mark.parametrize(
    "kind", ["Project", "VPC", "DBaaSDatabase", "DBaaSUser", "DBaaSGrant", "KMS", "BlockStorage", "DBaaS"]
)
@pytest.mark.sample(4)
async def test_children_and_references_follow_a_rename(kind, edit_references):
    async with running_system() as system:
        items = shop()  # a network, a DBaaS, a KMS and a volume, with their contents
        await apply_and_wait(system, *items)
        [old], since = [item for item in items if item["kind"] == kind], await last_call_number(system)
        connection_secret = "/api/v1/namespaces/default/secrets/conn"
        secret_uid = (await system.kube.get(connection_secret)).json()["metadata"]["uid"]
        await system.apply(renamed(old, "store", moved_from="shop"))
        for item in items if edit_references else ():
            if (spec := with_references(item["spec"], {(kind, "shop"): "store"})) != item["spec"]:
                await system.patch(item["kind"], "shop", {"spec": spec})
        await delete_objects(system, [old])
        await until_all_ready(system)
        await asyncio.sleep(400)  # longer than the setting listing-age (300 s)
        await until_all_ready(system, within=0)  # still Ready
        assert await system.writes(since) == []
        assert await connection_secret_is_valid(system)
        assert (await system.kube.get(connection_secret)).json()["metadata"]["uid"] == secret_uid
        await system.delete("Project", "store" if kind == "Project" else "shop")
        await until_all_deleted(system, within=600)


@pytest.mark.quick
async def test_a_backup_still_blocks_the_deletion_of_its_renamed_volume():
    async with running_system() as system:
        await apply_and_wait(system, PROJECT, *volume_and_backup())
        await system.apply(renamed(VOLUME, "files", moved_from="shop"))
        assert "BlockStorage default/files" in await until_reason_message(system, "BlockStorage", "Moved")
        await system.delete_and_wait("BlockStorage", "shop")
        await system.delete("BlockStorage", "files")
        assert "Backup default/shop" in await until_reason_message(system, "BlockStorage", "InUse", name="files")
        assert len(await system.resources("BlockStorage")) == 1


@pytest.mark.parametrize("by", ["name", "ID"])
@pytest.mark.parametrize("kind", ["BlockStorage", "Backup", "KMSKey", "KMS", "DBaaS", "Project"])
@pytest.mark.sample(4)
async def test_data_is_not_deleted_while_another_object_asks_for_it(kind, by):
    async with running_system() as system:
        items = [item for item in shop() if (kind, item["kind"]) != ("BlockStorage", "Backup")]
        await apply_and_wait(system, *items)
        [old], since = [item for item in items if item["kind"] == kind], await last_call_number(system)
        resource = (await system.status(kind, "shop"))["resourceID"]
        annotations = {"resource_name": "shop"} if by == "name" else {"resource_id": resource}
        await system.apply(renamed(old, "store", **annotations))
        await delete_objects(system, [old])
        message = await until_reason_message(system, kind, "DeletionBlocked")
        assert "/store -n default --overwrite arubacloud.com/moved-from=shop" in message
        advice = whole_message(await system.status(kind, "store"))  # it must name the safe step first
        assert advice.index("moved-from") < advice.index("empty resource")
        await system.annotate(kind, "store", moved_from="shop")
        await until_all_ready(system)
        assert (await system.status(kind, "store"))["resourceID"] == resource
        assert await system.writes(since) == []


async def test_a_renamed_database_object_drops_neither_database_nor_grant():
    async with running_system() as system:
        await apply_and_wait(system, *network(), *database_server())
        since = await last_call_number(system)
        await system.apply(database("shop-db"))  # another object for the database "shop"
        await system.delete("DBaaSDatabase", "shop")
        message = await until_reason_message(system, "DBaaSDatabase", "DeletionBlocked")
        assert "DBaaSDatabase default/shop-db asks" in message
        await asyncio.sleep(120)
        assert await system.writes(since) == []


async def test_the_contents_of_a_dbaas_that_another_object_asks_for_are_kept_too():
    async with running_system() as system:
        old = database_server()  # a DBaaS with its database, user and grant
        await apply_and_wait(system, *network(), *old)
        since = await last_call_number(system)
        await system.apply(renamed(old[0], "store", resource_name="shop"))  # the DBaaS
        await delete_objects(system, old[::-1])
        assert "DBaaS default/store asks" in await until_reason_message(system, "DBaaS", "DeletionBlocked")
        await until_reason_message(system, "DBaaSDatabase", "WaitingForOwner")
        await asyncio.sleep(120)
        assert await system.writes(since) == []


@pytest.mark.quick
async def test_replacing_a_volume_by_an_empty_volume_of_the_same_cloud_name_needs_allow_delete():
    async with running_with_volume() as system:
        before = await resource_ids(system, "BlockStorage")
        await system.apply(renamed(VOLUME, "files", resource_name="shop"))
        await system.delete("BlockStorage", "shop")
        await until_reason_message(system, "BlockStorage", "DeletionBlocked")
        await system.annotate("BlockStorage", "shop", allow_delete="shop")  # allows the deletion despite the claim
        await until_all_ready(system)
        assert await resource_ids(system, "BlockStorage") not in (before, set())


@pytest.mark.parametrize("value", ["shpo", "Not A Name", "files"])  # a typo, an invalid name, and its own name
async def test_a_wrong_old_name_creates_nothing_and_deletes_nothing(value):
    async with running_with_volume() as system:
        since = await last_call_number(system)
        await system.apply(renamed(VOLUME, "files", moved_from=value))
        await system.delete("BlockStorage", "shop")
        assert "refers to no existing object" in await until_reason_message(system, "BlockStorage", "DeletionBlocked")
        assert "moved-from" in (await system.status("BlockStorage", "files"))["message"]
        await system.annotate("BlockStorage", "files", moved_from="shop")
        await until_all_ready(system)
        assert await system.writes(since) == []


async def test_a_moved_from_annotation_that_is_set_too_late_still_keeps_the_old_data():
    async with running_with_volume() as system:
        await apply_and_wait(system, renamed(VOLUME, "files"))
        await system.annotate("BlockStorage", "files", moved_from="shop")
        await system.delete("BlockStorage", "shop")
        assert "created its own resource" in await until_reason_message(system, "BlockStorage", "DeletionBlocked")
        first = (await system.status("BlockStorage", "shop"))["resourceID"]
        await system.annotate("BlockStorage", "shop", **PROTECTED)
        await system.delete_and_wait("BlockStorage", "files")
        await asyncio.sleep(60)
        await apply_and_wait(system, renamed(VOLUME, "files", moved_from="shop"))
        assert await resource_ids(system, "BlockStorage") == {first}


async def test_the_old_object_never_deletes_what_the_new_one_has_orphaned():
    async with running_with_volume() as system:
        await system.apply(renamed(VOLUME, "files", moved_from="shop", **ORPHAN))
        await until_reason_message(system, "BlockStorage", "Available", name="files")
        await system.delete_and_wait("BlockStorage", "files")
        await system.delete_and_wait("BlockStorage", "shop")
        assert len(await system.resources("BlockStorage")) == 1


async def test_kubectl_replace_of_the_old_object_does_not_give_it_the_resource_back():
    async with running_with_volume() as system:
        await system.apply(renamed(VOLUME, "files", moved_from="shop"))
        await until_reason_message(system, "BlockStorage", "Available", name="files")
        await until_reason_message(system, "BlockStorage", "Moved")
        assert await system.replace(VOLUME) == 200
        await asyncio.sleep(10)
        await system.delete("BlockStorage", "shop")
        await until_all_ready(system)
        assert len(await system.resources("BlockStorage")) == 1


@pytest.mark.parametrize("annotations", [ORPHAN, PROTECTED], ids=["orphan", "protected"])
async def test_deleting_an_orphaning_or_protected_object_before_its_rename_keeps_its_children(annotations):
    async with running_system() as system:
        old = key_store(**annotations)  # a KMS and its key
        await apply_and_wait(system, PROJECT, *old)
        await delete_objects(system, old[:1])  # only the KMS
        await asyncio.sleep(2)
        await system.apply(renamed(old[0], "store", moved_from="shop"))
        await until_all_ready(system)
        assert sorted(item["kind"] for item in await system.objects()) == ["KMS", "KMSKey", "Project"]


async def test_an_adopted_resource_stays_adopted():
    async with running_system() as system:
        await apply_and_wait(system, PROJECT)
        [project] = await system.resources("Project")
        row = await system.admin(
            "POST", "resources", {"kind": "BlockStorage", "name": "shop", "projectId": project["id"]}
        )
        await apply_and_wait(system, renamed(VOLUME, "shop", resource_id=row["id"]))
        await system.apply(renamed(VOLUME, "files", moved_from="shop"))
        await system.delete("BlockStorage", "shop")
        await until_all_ready(system)
        await system.delete_and_wait("BlockStorage", "files")
        assert await resource_ids(system, "BlockStorage") == {row["id"]}


@pytest.mark.parametrize("consent", ["deleted", "moved-to"])
async def test_a_move_to_another_namespace_needs_the_old_object_to_be_deleted_or_to_have_moved_to(consent):
    async with running_with_volume() as system:
        await system.apply(renamed(VOLUME, "files", namespace="team", moved_from="default/shop"))
        message = await until_reason_message(system, "BlockStorage", "CannotMove", name="files", namespace="team")
        assert "does not allow the move" in message
        assert await until_reason_message(system, "BlockStorage", "Available") == ""
        if consent == "moved-to":
            await system.annotate("BlockStorage", "shop", moved_to="team/files")
            await until_reason_message(system, "BlockStorage", "Moved")
        await system.delete("BlockStorage", "shop")
        await until_all_ready(system)
        assert [row["method"] for row in await system.writes()] == ["POST", "POST"]  # the Project and the volume


async def test_an_object_whose_parent_has_moved_to_another_namespace_is_told_the_new_name():
    async with running_system() as system:
        await apply_and_wait(system, PROJECT, VOLUME)
        await system.annotate("Project", "shop", moved_to="team/store")
        await system.apply(renamed(PROJECT, "store", namespace="team", moved_from="default/shop"))
        await system.delete_and_wait("Project", "shop")
        await system.patch("BlockStorage", "shop", {"spec": {"sizeGB": 500}})
        await kinds.until_message(system, "BlockStorage", "set it to store in the Namespace team")


async def test_a_database_moves_to_another_namespace_when_its_old_object_is_deleted():
    async with running_system() as system:
        await create_dbaas(system, database())
        await system.apply(renamed(database(), "shop", namespace="team", moved_from="default/shop"))
        await system.delete("DBaaSDatabase", "shop")
        await asyncio.sleep(90)
        await until_all_ready(system)
        assert await kinds.deleted_paths(system) == []


async def test_a_protected_object_is_not_taken_by_another_namespace_while_its_deletion_waits():
    async with running_system() as system:
        await apply_and_wait(system, PROJECT, renamed(VOLUME, "shop", **PROTECTED))
        await system.delete("BlockStorage", "shop")
        await system.apply(renamed(VOLUME, "files", namespace="team", moved_from="default/shop"))
        await asyncio.sleep(90)
        message = await until_reason_message(system, "BlockStorage", "CannotMove", name="files", namespace="team")
        assert "does not allow the move" in message


async def test_moved_from_in_another_namespace_does_not_redirect_a_reference():
    async with running_system() as system:
        await apply_and_wait(system, PROJECT, renamed(VOLUME, "unrelated", namespace="team"))
        await system.annotate("BlockStorage", "unrelated", namespace="team", moved_from="default/shop")
        await system.apply(BACKUP)
        await asyncio.sleep(90)
        message = await until_reason_message(system, "Backup", "WaitingForReferences")
        assert "BlockStorage default/shop does not exist" in message


async def test_deletions_reuse_a_cached_list_of_objects_only_if_it_was_read_after_the_deletion_delay(monkeypatch):
    monkeypatch.setattr(claimants, "MIN_OBJECTS_TO_CACHE", 1)  # so even a list of three objects is cached
    async with running_system() as system:
        await apply_and_wait(system, PROJECT, *(renamed(VOLUME, name) for name in ("first", "second", "shop")))
        lists, from_objects = [], claimants.ClaimCandidates.from_objects  # called once for each list
        monkeypatch.setattr(
            claimants.ClaimCandidates, "from_objects", lambda *args: lists.append(args) or from_objects(*args)
        )
        await system.delete("BlockStorage", "first")
        await asyncio.sleep(2)
        await system.delete("BlockStorage", "shop")
        await asyncio.sleep(4)  # the first deletion is past the setting deletion-delay, and has listed the kind
        await system.apply(renamed(VOLUME, "files", resource_name="shop"))
        await until_reason_message(system, "BlockStorage", "DeletionBlocked")
        count = len(lists)
        await system.annotate("BlockStorage", "shop", reconcile_at="now")  # triggers a read of the cloud
        await asyncio.sleep(1)
        assert len(lists) == count


@pytest.mark.kinds("SecurityRule")
async def test_changing_a_reference_to_the_new_name_does_not_send_hidden_fields_again():
    """The tags of a SecurityRule are hidden: the cloud does not return them."""
    async with running_system() as system:
        await apply_and_wait(
            system, *kinds.prerequisites("SecurityRule"), kinds.subject("SecurityRule", tags=["hidden"])
        )
        since, rule = await last_call_number(system), kinds.name("SecurityRule")
        await system.patch("SecurityRule", rule, {"spec": {"securityGroupReference": {"name": "web"}}})
        await asyncio.sleep(30)
        await system.apply(renamed(kinds.subject("SecurityGroup"), "web", moved_from=kinds.name("SecurityGroup")))
        await until_reason_message(system, "SecurityRule", "Available", rule)
        assert await system.writes(since) == []


@pytest.mark.quick
async def test_a_protected_child_that_still_uses_the_old_name_blocks_the_deletion():
    async with running_system(kinds=["Backup"]) as system:
        await apply_and_wait(system, PROJECT, VOLUME)
        await system.annotate("BlockStorage", "shop", deletion_protection="true")
        await system.apply(renamed(PROJECT, "store", moved_from="shop"))
        await system.until_reason("Project", "shop", "Moved")
        await system.delete_and_wait("Project", "shop")
        await system.annotate("Project", "store", moved_from=None, resource_name="shop")
        await asyncio.sleep(400)  # until the volume has noticed that its reference leads nowhere
        await system.delete("Project", "store")
        await system.until_reason("Project", "store", "DeletionBlocked")
        assert "BlockStorage default/shop" in (await system.status("Project", "store"))["message"]
