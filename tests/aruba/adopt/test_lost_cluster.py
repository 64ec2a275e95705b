"""docs/operate/restore.md brings back all kinds, from Git, from saved objects, and with their status."""

from __future__ import annotations

import asyncio
from copy import deepcopy

import pytest

from tests.aruba.adopt.lost_cluster import lose_cluster, restore
from tests.support import kinds
from tests.support.console import last_call_number
from tests.support.databases import set_password, until_reason_message, valid_password
from tests.support.resizing import stack
from tests.support.samples import all_samples, create_sample_secrets
from tests.support.second_cluster import apply_saved_objects, restore_status, second_cluster
from tests.support.shop import (
    SHOP_KINDS,
    apply_and_wait,
    connection_secret_is_valid,
    database_server,
    delete_objects,
    network,
    renamed,
    resource_ids,
    until_all_ready,
    volume_and_backup,
)
from tests.support.system import running_system

pytestmark = pytest.mark.kinds(*SHOP_KINDS)
PROJECT, (VOLUME, BACKUP) = network()[0], volume_and_backup()  # manifests, each with the name "shop"
SOURCES = ("git", "saved", "status")  # the manifests in Git, saved objects, or saved objects with their status
SECRETS = "/api/v1/namespaces/default/secrets"


@pytest.mark.kinds(*kinds.KINDS)
@pytest.mark.parametrize("source", SOURCES)
@pytest.mark.sample(1)
async def test_all_kinds_come_back_and_are_still_deleted_with_their_objects(source):
    async with running_system() as first:
        await create_sample_secrets(first)
        samples = [item for item in all_samples() if item["kind"] != "DBaaSRestore"]  # it has nothing to adopt
        await apply_and_wait(first, *samples)
        old_data = {item["metadata"]["name"]: item["data"] for item in (await first.kube.get(SECRETS)).json()["items"]}
        saved, ids, since = await lose_cluster(first), await resource_ids(first), await last_call_number(first)
        async with second_cluster(first) as second:
            await create_sample_secrets(second)
            await restore(second, source, samples, saved)
            await asyncio.sleep(60)
            await until_all_ready(second, within=0)  # still Ready
            assert await resource_ids(first) == ids
            assert {row["method"] for row in await first.writes(since)} <= {"PUT"}  # nothing is created or deleted
            for secret in (await second.kube.get(SECRETS)).json()["items"]:
                assert secret["data"].keys() == old_data.pop(secret["metadata"]["name"]).keys()
            assert old_data.keys() == {"password"}  # the only Secret that the second cluster lacks
            await delete_objects(second, await second.list("Project"))
            await second.until(second.all_gone, within=7200, every=1)
        assert await first.resources() == []


@pytest.mark.parametrize(
    ("source", "policy"),
    [
        pytest.param("status", "restore", marks=pytest.mark.core),
        ("git", "restore"),
        ("git", "always"),
        ("saved", "always"),
    ],
)
@pytest.mark.sample(2)
async def test_the_application_can_log_in_and_its_access_can_be_revoked(source, policy):
    async with running_system() as first:
        manifests = [*network(), *database_server()]
        await apply_and_wait(first, *manifests)
        saved = await lose_cluster(first)
        async with second_cluster(first) as second:
            await set_password(second, valid_password())  # creates the Secret `password`
            await restore(second, source, manifests, saved, policy)
            assert await connection_secret_is_valid(second, first)
            await delete_objects(second, manifests[-2:])  # the user and the grant
            await second.until_gone("DBaaSUser", "shop", within=600)
        adopted = (source, policy) == ("git", "always")  # an adopted resource is kept when its object is deleted
        assert len(await resource_ids(first, "DBaaSUser", "DBaaSGrant")) == (2 if adopted else 0)


async def test_a_restored_connection_secret_is_taken_over():
    """The grant of `database_server()` writes the Secret `conn`."""
    async with running_system() as first:
        manifests = [*network(), *database_server()]
        await apply_and_wait(first, *manifests)
        secret, saved = (await first.kube.get(f"{SECRETS}/conn")).json(), await lose_cluster(first)
        async with second_cluster(first) as second:
            await set_password(second, valid_password())
            (await second.kube.post(SECRETS, json=secret | {"metadata": {"name": "conn"}})).raise_for_status()
            await restore(second, "saved", manifests, saved)
            assert await connection_secret_is_valid(second, first)
            [owner] = (await second.kube.get(f"{SECRETS}/conn")).json()["metadata"]["ownerReferences"]
            assert owner["uid"] == (await second.get("DBaaSGrant", "shop"))["metadata"]["uid"]


@pytest.mark.parametrize("source", SOURCES)
@pytest.mark.sample(1)
async def test_a_renamed_volume_comes_back_with_its_backup(source):
    """The cloud resource and the Backup's reference both still use the volume's old name."""
    async with running_system() as first:
        await apply_and_wait(first, PROJECT, *volume_and_backup())
        manifests = [PROJECT, renamed(VOLUME, "files", moved_from="shop"), BACKUP]
        await first.apply(manifests[1])
        await first.delete("BlockStorage", "shop")
        await until_all_ready(first)
        saved, since = await lose_cluster(first), await last_call_number(first)
        async with second_cluster(first) as second:
            await restore(second, source, manifests, saved)
        assert await first.writes(since) == []


async def test_a_resource_without_an_owner_tag_stays_adopted_after_a_restore():
    async with running_system() as first:
        await apply_and_wait(first, PROJECT)
        [project] = await first.resources("Project")
        await first.admin("POST", "resources", {"kind": "BlockStorage", "name": "shop", "projectId": project["id"]})
        async with second_cluster(first) as second:
            await restore(second, "git", [PROJECT, VOLUME], await lose_cluster(first))
            await second.delete_and_wait("BlockStorage", "shop")
        assert len(await first.resources("BlockStorage")) == 1


@pytest.mark.parametrize("source", SOURCES)
@pytest.mark.sample(1)
async def test_the_message_first_names_the_advice_that_keeps_the_data(source):
    async with running_system() as first:
        manifests = [*network(), *database_server()[:1]]  # the DBaaS without its contents
        await apply_and_wait(first, *manifests)
        saved = await lose_cluster(first)
        async with second_cluster(first) as second:
            await (second.apply(*manifests) if source == "git" else apply_saved_objects(saved, second))
            for item in saved if source == "status" else ():
                await restore_status(item, second)
            message = await until_reason_message(second, "Project", "AlreadyExists")
            assert message.index("adoption-policy=restore") < message.index("new, empty resource")


async def test_a_restore_creates_no_empty_volume_for_a_manifest_whose_name_differs_from_the_resource_name():
    """`NotRestored`: no resource was found, and the policy `restore` prevents the creation of an empty one."""
    async with running_system() as first:
        await apply_and_wait(first, PROJECT, VOLUME)
        await lose_cluster(first)
        since = await last_call_number(first)
        async with second_cluster(first) as second:
            await second.annotate("Namespace", "default", adoption_policy="restore")
            await second.apply(PROJECT, renamed(VOLUME, "files"))
            assert "resource-name" in await until_reason_message(second, "BlockStorage", "NotRestored", name="files")
            await second.annotate("BlockStorage", "files", resource_name="shop")
            await until_all_ready(second)
        assert await first.writes(since) == []


@pytest.mark.parametrize("new_name_first", [False, True])
async def test_objects_saved_in_the_middle_of_a_rename_are_restored_without_a_cloud_write(new_name_first):
    async with running_system() as first:
        await apply_and_wait(first, PROJECT, *volume_and_backup())
        await first.apply(renamed(VOLUME, "files", moved_from="shop"))
        await until_reason_message(first, "BlockStorage", "Available", name="files")
        saved, since = await lose_cluster(first), await last_call_number(first)
        restored_last = [  # the old or the new object of the renamed volume
            item
            for item in saved
            if (item["kind"], item["metadata"]["name"]) == ("BlockStorage", "shop" if new_name_first else "files")
        ]
        async with second_cluster(first) as second:
            await second.annotate("Namespace", "default", adoption_policy="restore")
            await apply_saved_objects([item for item in saved if item not in restored_last], second)
            await asyncio.sleep(10)
            await apply_saved_objects(restored_last, second)
            await until_reason_message(second, "BlockStorage", "Moved")  # the old object has handed its resource over
            await second.delete("BlockStorage", "shop")
            await until_all_ready(second)
        assert await first.writes(since) == []


@pytest.mark.parametrize("source", SOURCES)
@pytest.mark.sample(1)
async def test_a_restore_does_not_correct_drift_that_is_only_reported(source):
    network_only = [PROJECT, renamed(network()[1], "shop", drift_policy="report")]
    network_only[1]["spec"]["tags"] = ["ours"]
    async with running_system() as system:
        await apply_and_wait(system, *deepcopy(network_only))
        [resource] = await system.resources("VPC")
        await system.admin("POST", f"resources/{resource['id']}", {"metadata": {"tags": [*resource["tags"], "theirs"]}})
        saved, since = await lose_cluster(system), await last_call_number(system)
        async with second_cluster(system) as target:
            await target.annotate("Namespace", "default", adoption_policy="restore")
            await (target.apply(*network_only) if source == "git" else apply_saved_objects(saved, target))
            for item in saved if source == "status" else ():
                await restore_status(item, target)
            await target.until_reason("VPC", "shop", "Drifted")
            await target.annotate("Namespace", "default", adoption_policy=None)
            await asyncio.sleep(120)
            assert await system.writes(since) == []


@pytest.mark.kinds("CloudServer")
async def test_a_new_object_is_completed_while_the_namespace_restores_and_only_reports_drift():
    """An attachment that follows the create is no drift."""
    async with running_system() as system:
        await system.ensure_namespace("default")
        volumes = [item for item in stack() if item["kind"] != "CloudServer"]
        await apply_and_wait(system, *volumes)
        await system.annotate("Namespace", "default", adoption_policy="restore", drift_policy="report")
        await apply_and_wait(system, stack()[-1])
        assert await system.calls(method="POST", path="attachDetachDataVolumes$")
