"""Tests that an owner's protection or policy `orphan` covers its contents, in any order of deletion."""

from __future__ import annotations

import asyncio

import pytest

from tests.support.console import last_call_number
from tests.support.databases import database, until_reason_message
from tests.support.manifests import cloud_object, ref
from tests.support.shop import (
    ORPHAN,
    PROTECTED,
    SHOP_KINDS,
    apply_and_wait,
    database_server,
    delete_objects,
    key_store,
    network,
    renamed,
    resource_ids,
    shop,
    volume_and_backup,
)
from tests.support.system import System, running_system

pytestmark = pytest.mark.kinds(*SHOP_KINDS)
ORDERS = ("owner first", "owner last", "everything")


async def delete_in_order(system: System, items: list[dict], order: str) -> None:
    """Deletes an owner, which is the first item, and its contents. `everything` deletes the network and Project too."""
    if order == "everything":
        await delete_objects(system, network())
    is_reversed = order == "owner last"
    await delete_objects(system, items[::-1] if is_reversed else items, pause=5 if is_reversed else 0)


@pytest.mark.sample(3)
@pytest.mark.parametrize("order", ORDERS)
@pytest.mark.parametrize("owner_with_contents", [database_server, key_store])
async def test_a_protected_owner_keeps_all_its_contents(owner_with_contents, order):
    async with running_system() as system:
        items = owner_with_contents(**PROTECTED)  # a DBaaS or a KMS with this annotation comes first
        await apply_and_wait(system, *network(), *items)
        kept = await resource_ids(system, *(item["kind"] for item in items))
        await delete_in_order(system, items, order)
        message = await until_reason_message(system, items[1]["kind"], "DeletionBlocked")
        await asyncio.sleep(45)  # longer than the 30 s in which deletions count as requested together
        assert kept <= await resource_ids(system)
        assert f"inside {items[0]['kind']} default/shop, which is protected" in message
        await system.annotate(items[0]["kind"], "shop", deletion_protection=None)
        await system.until_gone(items[0]["kind"], "shop", within=600)
        assert await resource_ids(system, *(item["kind"] for item in items)) == set()


@pytest.mark.sample(3)
@pytest.mark.parametrize("order", ORDERS)
@pytest.mark.parametrize("owner_with_contents", [database_server, key_store])
async def test_an_orphaned_owner_keeps_its_data_and_the_access_to_it(owner_with_contents, order):
    async with running_system() as system:
        items = owner_with_contents(**ORPHAN)  # the annotation `delete-policy: orphan` keeps the resource
        await apply_and_wait(system, *network(), *items)
        kept = await resource_ids(system, *(item["kind"] for item in items))
        await delete_in_order(system, items, order)
        await system.until_gone(items[0]["kind"], "shop", within=600)
        assert kept <= await resource_ids(system)


@pytest.mark.parametrize("policy", [PROTECTED, ORPHAN], ids=["protected", "orphan"])
async def test_deleting_a_namespace_deletes_nothing_in_a_protected_or_orphaned_project(policy):
    async with running_system() as system:
        await system.ensure_namespace("team")
        items = [*network(), *key_store(), *volume_and_backup()]
        for item in items:
            item["metadata"]["namespace"] = "team"
            item["spec"] = {
                name: {"name": "shop"} if name.endswith("Reference") else value for name, value in item["spec"].items()
            }
        await apply_and_wait(system, *items)
        await system.annotate("Project", "shop", namespace="team", **policy)
        since = await last_call_number(system)
        (await system.kube.delete("/api/v1/namespaces/team")).raise_for_status()
        await (system.until(system.all_gone) if policy is ORPHAN else asyncio.sleep(45))
        assert await system.writes(since) == []


async def test_the_policy_orphan_of_a_dbaas_overrides_the_policy_delete_of_its_database():
    async with running_system() as system:
        await apply_and_wait(system, *network(), *database_server(**ORPHAN)[:2])  # the DBaaS and its database
        await system.annotate("DBaaSDatabase", "shop", delete_policy="delete", deletion_protection="false")
        await system.delete("DBaaSDatabase", "shop")
        await system.until_gone("DBaaSDatabase", "shop", within=600)
        assert len(await system.resources("DBaaSDatabase")) == 1
        [event] = await system.events(reason="Orphaned")
        assert "delete-policy is orphan" in event["message"]


@pytest.mark.core
async def test_the_advised_allow_delete_annotation_deletes_only_the_database_that_it_names():
    async with running_system() as system:
        other = renamed(database(), "other") | {"spec": database()["spec"] | {"name": "other"}}
        await apply_and_wait(system, *network(), *database_server(**PROTECTED), other)
        await delete_objects(system, [database(), database("other")])
        message = await until_reason_message(system, "DBaaSDatabase", "DeletionBlocked")
        assert "dbaasdatabase.arubacloud.com/shop -n default --overwrite arubacloud.com/allow-delete=shop" in message
        for name in ("shop", "other"):  # the value names one object, so a common annotation allows nothing else
            await system.annotate("DBaaSDatabase", name, allow_delete="shop")
        await system.until_gone("DBaaSDatabase", "shop", within=600)
        await asyncio.sleep(60)
        assert [row["name"] for row in await system.resources("DBaaSDatabase")] == ["other"]


@pytest.mark.sample(1)
@pytest.mark.parametrize("policy", [PROTECTED, ORPHAN], ids=["protected", "orphan"])
async def test_removing_only_a_grant_and_a_user_revokes_the_access(policy):
    async with running_system() as system:
        items = database_server(**policy)
        await apply_and_wait(system, *network(), *items)
        await delete_objects(system, items[2:])  # the user and the grant
        await system.until_gone("DBaaSUser", "shop", within=600)
        assert await resource_ids(system, "DBaaSUser", "DBaaSGrant") == set()
        assert len(await system.resources("DBaaSDatabase")) == 1


async def test_a_grant_waits_with_its_database_if_the_deletion_of_the_dbaas_was_refused():
    """The chart's admission policy refuses to delete the protected DBaaS, but not the objects deleted with it."""
    async with running_system() as system:
        items = database_server(**PROTECTED)
        await apply_and_wait(system, *network(), *items)
        since = await last_call_number(system)
        await delete_objects(system, items[1:])  # all but the DBaaS
        await until_reason_message(system, "DBaaSGrant", "DeletionBlocked")
        await asyncio.sleep(45)
        assert await system.writes(since) == []


async def test_a_protected_project_does_not_block_the_deletion_of_a_single_volume():
    async with running_system() as system:
        await apply_and_wait(system, network()[0], volume_and_backup()[0])  # a Project and a BlockStorage
        await system.annotate("Project", "shop", **PROTECTED)
        await system.delete("BlockStorage", "shop")
        await system.until_gone("BlockStorage", "shop", within=600)
        assert await system.resources("BlockStorage") == []


async def test_an_object_can_turn_off_the_deletion_protection_of_its_namespace():
    async with running_system() as system:
        await apply_and_wait(system, *network(), *database_server()[:2])
        await system.annotate("Namespace", "default", **PROTECTED)
        await system.annotate("DBaaSDatabase", "shop", deletion_protection="false")
        await system.delete("DBaaSDatabase", "shop")
        await system.until_gone("DBaaSDatabase", "shop", within=600)
        assert await system.resources("DBaaSDatabase") == []


async def test_removing_the_finalizer_of_a_protected_dbaas_does_not_unblock_the_deletion_of_its_databases():
    async with running_system() as system:
        items = database_server(**PROTECTED)[:2]  # the DBaaS and its database
        await apply_and_wait(system, *network(), *items)
        await delete_objects(system, items)
        await until_reason_message(system, "DBaaSDatabase", "DeletionBlocked")
        await system.patch("DBaaS", "shop", {"metadata": {"finalizers": None}})
        await asyncio.sleep(45)
        message = await until_reason_message(system, "DBaaSDatabase", "DeletionBlocked")
        assert "the DBaaS that contains it has no object" in message
        assert len(await system.resources("DBaaSDatabase")) == 1


@pytest.mark.sample(3)
@pytest.mark.parametrize(
    ("kind", "foreign_kind", "parent_kind"),
    [
        ("DBaaS", "DBaaSDatabase", "DBaaS"),
        ("KMS", "KMSKey", "KMS"),
        ("Project", "DBaaSDatabase", "DBaaS"),
        ("Project", "KMSKey", "KMS"),
        ("Project", "BlockStorage", "Project"),
        ("Project", "SecurityGroup", "VPC"),
    ],
)
async def test_a_resource_without_an_object_stops_the_deletion_before_it_begins(kind, foreign_kind, parent_kind):
    async with running_system() as system:
        await apply_and_wait(system, *shop())  # a network, a DBaaS, a KMS and a volume, with their contents
        [project], [parent] = await system.resources("Project"), await system.resources(parent_kind)
        parents = {"projectId": project["id"]} | ({} if parent_kind == "Project" else {"parentId": parent["id"]})
        row = await system.admin("POST", "resources", {"kind": foreign_kind, "name": "console", **parents})
        since = await last_call_number(system)
        await system.delete(kind, "shop")
        await asyncio.sleep(45)
        assert "'console" in (await system.status(kind, "shop"))["message"]
        assert await system.writes(since) == []
        await system.admin("DELETE", f"resources/{row['id']}")
        await system.until_gone(kind, "shop", within=600)
        assert await system.resources(kind) == []


@pytest.mark.parametrize("annotations", [{"suspend": "true"}, {"mode": "observe"}], ids=["suspend", "observe"])
async def test_a_suspended_or_observed_descendant_stops_the_deletion_before_it_begins(annotations):
    async with running_system() as system:
        await apply_and_wait(system, *shop())
        await system.annotate("KMSKey", "shop", **annotations)
        since = await last_call_number(system)
        await system.delete("Project", "shop")
        assert "KMSKey default/shop is" in await until_reason_message(system, "Project", "DeletionBlocked")
        await asyncio.sleep(60)
        assert await system.writes(since) == []


async def test_a_blocked_deletion_can_finish_after_the_object_of_its_owner_was_removed_by_force():
    async with running_system() as system:
        await apply_and_wait(system, *network())
        [project], [vpc] = await system.resources("Project"), await system.resources("VPC")
        parents = {"projectId": project["id"], "parentId": vpc["id"]}
        row = await system.admin("POST", "resources", {"kind": "Subnet", "name": "console", **parents})
        await system.delete("Project", "shop")
        await asyncio.sleep(40)  # so that the two deletions do not count as requested together
        await system.delete("VPC", "shop")
        assert "'console" in await until_reason_message(system, "VPC", "DeletionBlocked")
        await system.patch("Project", "shop", {"metadata": {"finalizers": None}})
        await system.admin("DELETE", f"resources/{row['id']}")
        await system.until_gone("VPC", "shop", within=600)
        assert await system.resources("VPC") == []


async def test_a_protected_project_protects_a_volume_whose_project_reference_is_unreadable():
    async with running_system() as system:
        items = [renamed(network()[0], "shop", **PROTECTED), volume_and_backup()[0]]  # a Project and a BlockStorage
        await apply_and_wait(system, *items)
        stored = await system.get("BlockStorage", items[1]["metadata"]["name"])
        stored["spec"]["projectReference"] = {}  # as a looser schema would have stored it
        system.kubernetes._store.put("blockstorages.arubacloud.com", stored)  # bypasses the validation
        await delete_objects(system, items)
        await asyncio.sleep(45)
        assert len(await system.resources("BlockStorage")) == 1


@pytest.mark.kinds("VPCPeering")
async def test_a_descendant_that_another_project_uses_stops_the_deletion_before_it_begins():
    async with running_system() as system:
        other = [cloud_object("Project", "other", {}), cloud_object("VPC", "other", {"projectReference": ref("other")})]
        peering = cloud_object("VPCPeering", "link", {"vpcReference": ref("other"), "remoteVpcReference": ref("shop")})
        await apply_and_wait(system, *network()[:2], volume_and_backup()[0], *other, peering)  # Project, VPC and volume
        since = await last_call_number(system)
        await system.delete("Project", "shop")
        message = await until_reason_message(system, "Project", "DeletionBlocked")
        assert "still used by VPCPeering default/link" in message
        await asyncio.sleep(60)
        assert await system.writes(since) == []
