"""A status gives the cause and the most likely step. `status.details` has the other options."""

from __future__ import annotations

import asyncio

import pytest

from tests.support import kinds
from tests.support.checks import condition, whole_message
from tests.support.kinds import apply_with_create_fault, subject_status, until_message
from tests.support.shop import renamed
from tests.support.system import System, running_system
from tests.support.types import MERGE_PATCH_HEADERS, Object

VOLUME = ("BlockStorage", "shop")
POINTER = "For other options, run `kubectl aruba why blockstorage/shop -n default`"


async def delete_protected_volume(system: System) -> Object:
    await kinds.create_subject(system, "BlockStorage")
    await system.annotate(*VOLUME, deletion_protection="true")
    await system.delete(*VOLUME)
    return await system.until_reason(*VOLUME, "DeletionBlocked")


async def test_a_blocked_deletion_advises_undelete_and_shows_no_command_that_destroys_data() -> None:
    async with running_system() as system:
        volume = await delete_protected_volume(system)
        status = volume["status"]
        assert status["message"] == (
            "The deletion is blocked: this object is protected. To cancel the deletion of BlockStorage default/shop, "
            f"run `kubectl aruba undelete blockstorage.arubacloud.com/shop -n default`. {POINTER}"
        )
        names = [advice["name"] for advice in status["details"]["advice"]]
        assert names == ["undelete", "keep-resource", "delete-protected"]
        await asyncio.sleep(5)
        texts = [item["message"] for item in status["conditions"]] + await system.event_messages()
        assert [text for text in texts if "deletion-protection=false" in text] == []
        assert condition(volume, "Ready")["message"] == status["message"]


async def test_a_status_with_all_advice_in_its_text_is_rewritten_once() -> None:
    """An earlier release has stored such a status."""
    async with running_system() as system:
        status = (await delete_protected_volume(system))["status"]
        path = "/apis/arubacloud.com/v1alpha1/namespaces/default/blockstorages/shop/status"
        old = {"status": {"message": whole_message(status)}}
        (await system.kube.patch(path, json=old, headers=MERGE_PATCH_HEADERS)).raise_for_status()
        await asyncio.sleep(60)
        rewritten = await system.get(*VOLUME)
        assert rewritten["status"]["message"] == status["message"]
        await asyncio.sleep(180)
        assert await system.get(*VOLUME) == rewritten


@pytest.mark.parametrize(("name", "quality"), [("web", "longer"), ("n" * 60, "shorter"), ("net.a", "valid")])
async def test_the_first_step_for_an_invalid_name_is_another_name(name: str, quality: str) -> None:
    async with running_system() as system:
        await system.apply(renamed(await kinds.create_prerequisites(system, "VPC"), name))
        status = (await system.until_reason("VPC", name, "IntentionValidationFailed"))["status"]
        assert f"Give the object a {quality} name. For other options" in status["message"]
        assert "empty" not in whole_message(status)


async def test_an_exceeded_quota_is_not_reported_as_a_missing_permission() -> None:
    async with running_system() as system:
        await apply_with_create_fault(
            system, "VPC", {"status": 403, "body": {"title": "Quota exceeded", "status": 403}}
        )
        await until_message(system, "VPC", "raise the quota", within=20)
        assert "permission" not in (await subject_status(system, "VPC"))["message"]


async def test_a_deletion_without_credentials_names_the_cause_once_and_advises_to_restore_them() -> None:
    async with running_system() as system:
        await kinds.create_subject(system, "CloudServer")
        await system.admin("POST", "tokens", {"clients": {"aruba-local": "another"}, "revoke": "all"})
        await system.delete("Project", "shop")
        await until_message(system, "Project", "Restore the API key", within=600)
        message = (await subject_status(system, "Project"))["message"]
        assert message.count("refuses the API key") == 1
        assert "Restore the API key" in message
        assert "delete-policy=orphan" not in message


async def test_a_resource_that_was_deleted_in_the_cloud_is_not_reported_as_synchronized() -> None:
    async with running_system() as system:
        await kinds.create_subject(system, "BlockStorage")
        await system.admin("DELETE", f"resources/{(await system.status(*VOLUME))['resourceID']}")
        volume = await system.until_reason(*VOLUME, "ExternallyDeleted", within=1800)
        assert condition(volume, "Failed")["reason"] == "Failed"
