"""Tests what is special about a KMS (key store), its keys and its KMIP endpoints. tests/aruba/kinds covers the rest."""

from __future__ import annotations

import json
import re

import pytest

from hooks.fakes.aruba_cloud import ADMIN_PATH, REALISTIC
from tests.support import kinds
from tests.support.adoption import with_resource_id
from tests.support.apply_and_delete import until_all_deleted
from tests.support.checks import assert_no_rejected_writes
from tests.support.cloud_plans import exit_codes, plan_report
from tests.support.connection_secrets import WITH_SECRET, secret_url, secret_values, until_secret_value
from tests.support.databases import create_in_console, until_reason_message
from tests.support.empty_tenant import EMPTY_TENANT_FAULTS
from tests.support.importing import run_import
from tests.support.kinds import delete_subject
from tests.support.probing import ProbedCloud
from tests.support.system import running_system
from tests.support.types import Object

pytestmark = pytest.mark.kinds("KMSKey", "KMIP")


def kms_with_key_and_kmip() -> list[Object]:
    return [*kinds.prerequisites("KMSKey"), kinds.subject("KMSKey"), kinds.subject("KMIP")]


async def test_the_name_of_a_key_has_the_owner_tag_and_a_renamed_key_is_still_managed() -> None:
    async with running_system() as system:
        key = await kinds.create_subject(system, "KMSKey")
        [post] = await kinds.create_requests(system, "KMSKey")
        assert post["requestBody"].keys() == {"name", "algorithm"}
        assert re.fullmatch("shop-k8s-[a-z2-7]{16}", post["requestBody"]["name"])  # the name and the owner tag
        await system.admin("POST", f"resources/{key}", {"metadata": {"name": "renamed", "tags": []}})
        foreign = await create_in_console(system, "KMSKey")
        await system.clock.sleep(400)
        assert await kinds.has_ready_reason(system, "KMSKey", "Available")
        await delete_subject(system, "KMSKey")
        assert [row["id"] for row in await system.resources("KMSKey")] == [foreign["id"]]


@pytest.mark.quick
@pytest.mark.parametrize("drop", ["before", "after"])  # the connection breaks before or after the key is created
async def test_a_foreign_key_with_the_same_name_is_never_adopted_after_a_lost_request(drop: str) -> None:
    async with running_system() as system:
        await kinds.apply_with_create_fault(system, "KMSKey", {"drop": drop}, times=1)
        await system.until(lambda: kinds.was_create_sent(system, "KMSKey"), every=0.01)
        foreign = await create_in_console(system, "KMSKey")
        await until_reason_message(system, "KMSKey", "Available" if drop == "after" else "Ambiguous")
        assert len(await kinds.create_requests(system, "KMSKey")) == 1
        assert (await system.status("KMSKey", "shop")).get("resourceID") != foreign["id"]
        await system.annotate("KMSKey", "shop", delete_policy="delete")
        await system.delete("KMSKey", "shop")
        await system.clock.sleep(100)
        assert [row["id"] for row in await system.resources("KMSKey")] == [foreign["id"]]


async def test_a_key_is_adopted_without_a_write() -> None:
    async with running_system() as system:
        item = await kinds.create_prerequisites(system, "KMSKey")
        foreign, writes = await create_in_console(system, "KMSKey", name="Old key"), await system.writes()
        await system.apply_until_active(with_resource_id(item, foreign["id"]))
        await delete_subject(system, "KMSKey")
        assert await system.writes() == writes


@pytest.mark.core
async def test_a_key_without_an_object_blocks_the_deletion_of_its_kms_whatever_the_policy() -> None:
    async with running_system() as system:
        await system.set_quirks(deletedListed=True)  # lists keep deleted resources
        await system.apply_until_active(*kms_with_key_and_kmip())
        foreign = await create_in_console(system, "KMSKey", name="theirs")
        await system.annotate("KMS", "shop", delete_policy="delete")
        await system.delete("Project", "shop")
        assert "'theirs'" in await until_reason_message(system, "Project", "KeysExist")
        await system.admin("DELETE", f"resources/{foreign['id']}")
        await until_all_deleted(system)
        await assert_no_rejected_writes(system)  # the cloud has rejected none


@pytest.mark.kinds("BlockStorage")
async def test_a_project_deletes_its_keys_last() -> None:
    async with running_system() as system:
        await system.apply_until_active(*kms_with_key_and_kmip(), kinds.subject("BlockStorage"))
        await system.annotate("KMSKey", "shop", deletion_protection="true")
        await system.delete("Project", "shop")
        assert "KMSKey default/shop is protected" in await until_reason_message(system, "Project", "DeletionBlocked")
        assert await kinds.deleted_paths(system) == []

        await system.set_quirks(neverSettle="BlockStorage")  # its operations never finish
        await system.annotate("KMSKey", "shop", deletion_protection="false")
        await system.until(lambda: kinds.deleted_paths(system))
        await system.clock.sleep(60)
        assert await kinds.deleted_paths(system) == await kinds.deleted_paths(system, "BlockStorage")
        await system.set_quirks(neverSettle=None)
        await until_all_deleted(system)


async def test_deletions_finish_although_the_cloud_returns_500_or_ignores_the_first_deletes() -> None:
    async with running_system() as system:
        await system.apply_until_active(*kms_with_key_and_kmip())
        await system.set_quirks(kmipDeleteErrs=True, kmsIgnoresDeletes=2)  # the DELETE of a KMIP works, but gets a 500
        await system.delete("Project", "shop")
        await system.until(system.all_gone, within=600, every=1)
        assert await system.resources() == []
        # The cloud ignores two DELETEs of the KMS.
        assert [len(await kinds.deleted_paths(system, kind)) for kind in ("KMSKey", "KMIP", "KMS")] == [1, 1, 3]


async def test_a_wrong_404_does_not_hide_that_the_cloud_has_ignored_a_delete() -> None:
    async with running_system() as system:
        await kinds.create_subject(system, "KMS")
        await system.set_quirks(kmsIgnoresDeletes=1)  # the first DELETE is accepted without effect
        await system.delete("KMS", "shop")
        await system.until(lambda: kinds.deleted_paths(system, "KMS"))
        await system.inject_faults(*EMPTY_TENANT_FAULTS["problem"])  # every request below /projects gets a 404
        await until_reason_message(system, "KMS", "TenantUnreadable")
        await system.admin("DELETE", "faults")
        await system.until(lambda: kinds.is_subject_gone(system, "KMS"), within=600, every=1)
        assert await system.resources("KMS") == []


async def test_a_kms_whose_purchase_fails_is_reported_and_not_created_again() -> None:
    async with running_system() as system:
        await system.set_quirks(kmsOrderFails=True)  # a new KMS fails, with the cloud's reason "Ecommerce"
        await system.apply(*kms_with_key_and_kmip())
        assert "Failed: Ecommerce" in await until_reason_message(system, "KMS", "CloudFailed")
        await system.clock.sleep(400)
        assert len(await kinds.create_requests(system, "KMS")) == 1
        assert await kinds.create_requests(system, "KMSKey") == []
        await system.delete("Project", "shop")
        await until_all_deleted(system)


async def test_the_creation_of_a_kmip_may_take_35_minutes() -> None:
    async with running_system(timings=REALISTIC) as system:  # a KMIP takes 2100 s
        await system.apply(*kinds.prerequisites("KMIP"), kinds.subject("KMIP"))
        await system.clock.sleep(30 * 60)
        assert (await system.status("KMIP", "shop"))["phase"] == "Provisioning"
        await system.until(system.all_active, within=600, every=10)


async def test_certificate_and_key_come_from_one_download() -> None:
    async with running_system() as system:
        incomplete = {"status": 200, "body": {"cert": "-----BEGIN A-----\n-----END A-----", "key": "pending"}}
        await system.inject_faults({"match": {"path": "/download$"}, "then": incomplete})
        await system.apply(*kinds.prerequisites("KMIP"), kinds.subject("KMIP", **WITH_SECRET))  # a connectionSecret
        await system.until(lambda: system.calls(path="/download"))
        assert "download" in await until_reason_message(system, "KMIP", "WaitingForSecret")
        assert await secret_values(system) == {}

        await system.admin("DELETE", "faults")
        before = len(await system.calls(path="/download"))
        await until_reason_message(system, "KMIP", "Available")
        await system.clock.sleep(400)
        secret = await secret_values(system)
        assert (secret.keys(), len(await system.calls(path="/download"))) == ({"tls.crt", "tls.key"}, before + 1)
        assert ("BEGIN CERTIFICATE" in secret["tls.crt"], "KEY" in secret["tls.key"]) == (True, True)
        assert secret["tls.key"].split("\n")[1] not in f"{await system.objects()}{system.log.getvalue()}"

        await system.kube.delete(secret_url())
        await until_secret_value(system, "tls.key", secret["tls.key"], within=400)
        await system.admin("DELETE", f"resources/{(await system.status('KMIP', 'shop'))['resourceID']}")
        await until_secret_value(system, "tls.key", text=None, within=400)  # until the Secret has no such key
        await until_reason_message(system, "KMIP", "ExternallyDeleted")


@pytest.mark.kinds("ContainerRegistry")
async def test_plan_and_import_cover_key_stores_and_registries() -> None:
    async with running_system() as system:
        items = [
            *kms_with_key_and_kmip(),
            *kinds.prerequisites("ContainerRegistry"),
            kinds.subject("ContainerRegistry"),
        ]
        items = list({(item["kind"], item["metadata"]["name"]): item for item in items}.values())
        result = await plan_report(system, *items)
        assert exit_codes(result) == (0, 2), result.lines  # without and with --detailed-exitcode, where 2 means changes
        assert result.summary.startswith(f"Plan: {len(items)} to add")
        await system.apply_until_active(*items)
        assert exit_codes(await plan_report(system, *items)) == (0, 0)
        result = await plan_report(system, *items, delete=True)
        irreversible = {change["kind"] for change in result.data["changes"] if change.get("irreversible")}
        assert exit_codes(result) == (0, 2), result.lines
        assert irreversible >= {"KMS", "KMSKey", "KMIP", "ContainerRegistry"}

        await create_in_console(system, "KMSKey", name="Old key", algorithm="Rsa")
        await system.annotate("Project", "shop", delete_policy="orphan")
        await system.delete("Project", "shop")
        await system.until(system.all_gone)
        [project], writes = await system.resources("Project"), await system.writes()
        imported, found = await run_import(system, project["id"], take_over=True)  # also those with an owner tag
        assert (imported.skipped, len(found)) == ((), len(items) + 1)  # with the key from the console
        await system.apply_until_active(*reversed(found))
        await system.clock.sleep(100)
        assert {obj["status"].get("message") for obj in await system.objects()} == {None}
        assert await system.writes() == writes


async def test_the_probe_reports_the_shape_of_keys_without_their_names(tmp_path) -> None:
    cloud, parents = ProbedCloud(tmp_path), {}  # a simulated account for the command `probe`
    for kind in ("Project", "KMS", "KMSKey", "KMIP"):
        response = await cloud.http.post(f"{ADMIN_PATH}/resources", json={"kind": kind, "name": "hush-hush", **parents})
        parents = {"projectId": response.json()["projectId"]}
    assert (await cloud.probe(), cloud.writes) == (0, [])  # the exit code, and the writes to the cloud
    report = cloud.report.read_text()
    assert json.loads(report)["responses"].keys() >= {"get KMS", "get KMSKey", "list KMIP"}
    assert not re.search("hush|[0-9a-f]{14}", report)  # no name and no ID
