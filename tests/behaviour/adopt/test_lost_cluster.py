"""docs/operate/restore-cloud.md brings back all kinds, from Git, from saved objects, and with their status."""

from __future__ import annotations

import asyncio
from copy import deepcopy

import pytest

from tests.support import kinds
from tests.support.console import last_call_number
from tests.support.databases import set_password, until_reason, valid_password
from tests.support.samples import all_samples, sample_secrets
from tests.support.second_cluster import apply_backup, second_cluster
from tests.support.shop import (
    KINDS,
    apply_and_wait,
    can_log_in,
    database_server,
    delete_objects,
    network,
    renamed,
    resource_ids,
    until_gone,
    until_ready,
    volume,
)
from tests.support.system import System, running_system
from tests.support.types import MERGE_PATCH_HEADERS

pytestmark = pytest.mark.kinds(*KINDS)
WAYS = ("git", "saved", "status")
SECRETS = "/api/v1/namespaces/default/secrets"


async def lose(system: System) -> list[dict]:
    """Saves the objects, and keeps this cluster's operator from doing anything more."""
    saved = deepcopy(await system.objects())
    await system.annotate("Namespace", "default", suspend="true")
    await asyncio.sleep(60)
    return saved


async def restore(target: System, way: str, manifests: list[dict], saved: list[dict], policy: str = "restore") -> None:
    await target.annotate("Namespace", "default", adoption_policy=policy, allow_adoption_in="*")
    await (target.apply(*deepcopy(manifests)) if way == "git" else apply_backup(saved, target))
    for item in saved if way == "status" else ():
        path = f"{target.path(item)}/{item['metadata']['name']}/status"
        (await target.kube.patch(path, json={"status": item["status"]}, headers=MERGE_PATCH_HEADERS)).raise_for_status()
        await asyncio.sleep(0.05)  # so that the operator is ahead for some objects
    await asyncio.sleep(5)
    await until_ready(target)
    await target.annotate("Namespace", "default", adoption_policy=None, allow_adoption_in=None)


@pytest.mark.kinds(*kinds.KINDS)
@pytest.mark.parametrize("way", WAYS)
async def test_all_kinds_come_back_and_are_still_deleted_with_their_objects(way):
    async with running_system() as first:
        await first.ensure_namespace("default")
        for secret in sample_secrets():
            (await first.kube.post(SECRETS, json=secret)).raise_for_status()
        samples = [item for item in all_samples() if item["kind"] != "DBaaSRestore"]  # it has nothing to adopt
        await apply_and_wait(first, *samples)
        keys = {item["metadata"]["name"]: item["data"] for item in (await first.kube.get(SECRETS)).json()["items"]}
        saved, ids, since = await lose(first), await resource_ids(first), await last_call_number(first)
        async with second_cluster(first) as second:
            await second.ensure_namespace("default")
            for secret in sample_secrets():
                (await second.kube.post(SECRETS, json=secret)).raise_for_status()
            await restore(second, way, samples, saved)
            await asyncio.sleep(60)
            await until_ready(second, within=0)
            assert await resource_ids(first) == ids
            assert {row["method"] for row in await first.writes(since)} <= {"PUT"}
            for secret in (await second.kube.get(SECRETS)).json()["items"]:
                assert secret["data"].keys() == keys.pop(secret["metadata"]["name"]).keys()
            assert keys.keys() == {"password"}
            await delete_objects(second, await second.list("Project"))
            await second.until(second.all_gone, within=7200, every=1)
        assert await first.resources() == []


@pytest.mark.parametrize("policy", ["restore", "always"])
@pytest.mark.parametrize("way", [*WAYS[:2], pytest.param(WAYS[2], marks=pytest.mark.quick)])
async def test_the_application_can_log_in_and_its_access_can_be_revoked(way, policy):
    async with running_system() as first:
        manifests = [*network(), *database_server()]
        await apply_and_wait(first, *manifests)
        saved = await lose(first)
        async with second_cluster(first) as second:
            await second.ensure_namespace("default")
            await set_password(second, valid_password())
            await restore(second, way, manifests, saved, policy)
            assert await can_log_in(second, first)
            await delete_objects(second, manifests[-2:])
            await until_gone(second, "DBaaSUser")
        adopted = (way, policy) == ("git", "always")  # as published: such an object keeps its resource
        assert len(await resource_ids(first, "DBaaSUser", "DBaaSGrant")) == (2 if adopted else 0)


async def test_a_restored_connection_secret_is_taken_over():
    async with running_system() as first:
        manifests = [*network(), *database_server()]
        await apply_and_wait(first, *manifests)
        secret, saved = (await first.kube.get(f"{SECRETS}/conn")).json(), await lose(first)
        async with second_cluster(first) as second:
            await second.ensure_namespace("default")
            await set_password(second, valid_password())
            (await second.kube.post(SECRETS, json=secret | {"metadata": {"name": "conn"}})).raise_for_status()
            await restore(second, "saved", manifests, saved)
            assert await can_log_in(second, first)
            [owner] = (await second.kube.get(f"{SECRETS}/conn")).json()["metadata"]["ownerReferences"]
            assert owner["uid"] == (await second.get("DBaaSGrant", "shop"))["metadata"]["uid"]


@pytest.mark.parametrize("way", WAYS)
async def test_a_renamed_volume_comes_back_with_its_backup(way):
    """The cloud still has the old name, and so does the reference of the Backup."""
    async with running_system() as first:
        await apply_and_wait(first, network()[0], *volume())
        manifests = [network()[0], renamed(volume()[0], "files", moved_from="shop"), volume()[1]]
        await first.apply(manifests[1])
        await first.delete("BlockStorage", "shop")
        await until_ready(first)
        saved, since = await lose(first), await last_call_number(first)
        async with second_cluster(first) as second:
            await restore(second, way, manifests, saved)
        assert await first.writes(since) == []


async def test_what_was_adopted_stays_adopted():
    async with running_system() as first:
        await apply_and_wait(first, network()[0])
        [project] = await first.resources("Project")
        await first.admin("POST", "resources", {"kind": "BlockStorage", "name": "shop", "projectId": project["id"]})
        async with second_cluster(first) as second:
            await restore(second, "git", [network()[0], volume()[0]], await lose(first))
            await second.delete("BlockStorage", "shop")
            await until_gone(second, "BlockStorage")
        assert len(await first.resources("BlockStorage")) == 1


@pytest.mark.parametrize("way", WAYS)
async def test_each_message_names_the_way_that_keeps_the_data_first(way):
    async with running_system() as first:
        manifests = [*network(), *database_server()[:1]]
        await apply_and_wait(first, *manifests)
        saved = await lose(first)
        async with second_cluster(first) as second:
            await (second.apply(*manifests) if way == "git" else apply_backup(saved, second))
            for item in saved if way == "status" else ():
                await second.kube.patch(
                    f"{second.path(item)}/shop/status", json={"status": item["status"]}, headers=MERGE_PATCH_HEADERS
                )
            message = await until_reason(second, "Project", "AlreadyExists")
            assert message.index("adoption-policy=restore") < message.index("new, empty resource")
            await second.annotate("Namespace", "default", adoption_policy="restore")
            message = await until_reason(second, "DBaaS", "AdoptionNotAllowed")
            [project] = await first.resources("Project")
            command = f"kubectl annotate namespace/default --overwrite arubacloud.com/allow-adoption-in={project['id']}"
            assert message.index(command) < message.index("new, empty resource")


async def test_a_restore_creates_no_empty_volume_for_a_manifest_that_has_lost_the_cloud_name():
    async with running_system() as first:
        await apply_and_wait(first, network()[0], volume()[0])
        await lose(first)
        since = await last_call_number(first)
        async with second_cluster(first) as second:
            await second.annotate("Namespace", "default", adoption_policy="restore")
            await second.apply(network()[0], renamed(volume()[0], "files"))
            assert "resource-name" in await until_reason(second, "BlockStorage", "NotRestored", "files")
            await second.annotate("BlockStorage", "files", resource_name="shop")
            await until_ready(second)
        assert await first.writes(since) == []


@pytest.mark.parametrize("new_first", [False, True])
async def test_a_backup_from_between_a_rename_and_its_prune(new_first):
    async with running_system() as first:
        await apply_and_wait(first, network()[0], *volume())
        await first.apply(renamed(volume()[0], "files", moved_from="shop"))
        await until_reason(first, "BlockStorage", "Available", "files")
        saved, since = await lose(first), await last_call_number(first)
        late = [
            item
            for item in saved
            if (item["kind"], item["metadata"]["name"]) == ("BlockStorage", "shop" if new_first else "files")
        ]
        async with second_cluster(first) as second:
            await second.annotate("Namespace", "default", adoption_policy="restore")
            await apply_backup([item for item in saved if item not in late], second)
            await asyncio.sleep(10)
            await apply_backup(late, second)
            await until_reason(second, "BlockStorage", "Moved")
            await second.delete("BlockStorage", "shop")
            await until_ready(second)
        assert await first.writes(since) == []
