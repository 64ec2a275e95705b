"""Tests that with `rebuildPolicy: Replace` another boot volume, key pair or user data replaces the server.

`rebuild` sets that policy and other fields. `built_from` returns the boot volume, key pair and user data of a simulated
server. `running_server` yields the system and the server's ID, and fails if a volume or the address is lost.
"""

from __future__ import annotations

import asyncio
from typing import Any

import pytest

from hooks.aruba.model.annotations import PROTECTION, REQUESTED
from hooks.aruba.model.phases import API_VERSION
from tests.support import console
from tests.support.checks import owner_tags, whole_message
from tests.support.cloud_plans import plan_report
from tests.support.edits import try_patch
from tests.support.faults import inject, matching
from tests.support.manifests import ref
from tests.support.resizing import (
    NEW_FLAVOR,
    OLD_FLAVOR,
    SERVER,
    SERVER_CREATES,
    assert_only_server,
    boot_volume,
    built_from,
    copy_of_part,
    rebuild,
    resize,
    running_server,
    servers,
    stack,
    until_replaced,
    until_server_has_reason,
)
from tests.support.shop import PROTECTED, renamed, until_all_ready
from tests.support.system import CLOUD, HOOKS, System

NEW_BOOT = {"bootVolumeReference": ref("shop-next")}
OLD_BOOT = {"bootVolumeReference": ref("shop")}
NEW_DATA = "#cloud-config\npackages: [redis]\n"
SHORT_LISTING_AGE = {"ARUBA_LISTING_AGE": "20s"}


def only_server(system: System) -> Any:
    [server] = servers(system)
    return server


async def until_rebuilt(system: System, old_id: str) -> Any:
    await until_replaced(system, old_id)
    await until_all_ready(system)
    return only_server(system)


async def assert_stays(system: System, server_id: str, reason: str = "Available") -> None:
    await until_server_has_reason(system, reason)
    await asyncio.sleep(90)
    assert (await until_server_has_reason(system, reason))["resourceID"] == only_server(system).id == server_id


@pytest.mark.core
async def test_one_commit_gives_the_server_a_new_image_and_keeps_its_name_address_volumes_and_tags() -> None:
    async with running_server(SHORT_LISTING_AGE) as (system, old_id):
        before = await system.status(*SERVER)
        await console.set_in_cloud(system, "CloudServer", "tags", [*stack()[-1]["spec"]["tags"], "from-console"])
        await system.apply(boot_volume("shop-next", image="DE12-001"))
        await rebuild(system, **NEW_BOOT)
        server = await until_rebuilt(system, old_id)
        assert (server.name, built_from(server)[0]) == ("shop", "shop-next")
        assert {volume.name for volume in server.linked("BlockStorage")} == {"shop-next", "shop-data"}
        stored = await console.stored_resource(system, *SERVER)
        assert set(stored["tags"]) - owner_tags(stored) == {*stack()[-1]["spec"]["tags"], "from-console"}
        status = await system.status(*SERVER)
        assert status["publicIP"] == before["publicIP"]
        assert not status.keys() & {"resize", "message", "differingFields"}
        assert await system.event_messages(event_type="Warning") == []
        announced = f"the new spec.bootVolumeReference; its private address may change from {before['addresses']}"
        assert any(announced in message for message in await system.event_messages())
        await assert_stays(system, server.id)
        assert PROTECTION not in (await system.get("BlockStorage", "shop"))["metadata"]["annotations"]


@pytest.mark.core
async def test_a_boot_volume_that_is_renamed_without_moved_from_and_pruned_is_not_deleted() -> None:
    async with running_server() as (system, old_id):
        await system.apply(boot_volume("shop-next"))
        await rebuild(system, **NEW_BOOT)
        await system.delete("BlockStorage", "shop")
        await until_replaced(system, old_id)
        await system.until_reason("BlockStorage", "shop", "DeletionBlocked", within=600)
        await asyncio.sleep(120)
        volume = await system.get("BlockStorage", "shop")
        (blocked,) = (item for item in volume["status"]["conditions"] if item["type"] == "DeletionBlocked")
        assert blocked["observedGeneration"] == volume["metadata"]["generation"], "kubectl wait would ignore it"
        assert any("default/shop is protected from deletion" in text for text in await system.event_messages())


@pytest.mark.core
async def test_with_confirm_deletion_the_old_boot_volume_waits_for_a_confirmation_and_is_not_protected() -> None:
    async with running_server({"ARUBA_CONFIRM_DELETION": "true"}) as (system, old_id):
        await system.apply(boot_volume("shop-next"))
        await rebuild(system, **NEW_BOOT)
        await system.delete("BlockStorage", "shop")
        await until_replaced(system, old_id)

        async def asks_for_confirmation() -> bool:
            return "it needs a confirmation" in (await system.status("BlockStorage", "shop")).get("message", "")

        await system.until(asks_for_confirmation, within=600)
        assert PROTECTION not in (await system.get("BlockStorage", "shop"))["metadata"]["annotations"]


async def test_a_return_to_a_snapshot_does_not_protect_the_old_boot_volume() -> None:
    async with running_server() as (system, old_id):
        snapshot = {"apiVersion": API_VERSION, "kind": "Snapshot", "metadata": {"name": "before"}}
        await system.apply(snapshot | {"spec": {"volumeReference": ref("shop")}})
        restored = boot_volume("shop-next", snapshotReference=ref("before"))
        del restored["spec"]["image"]
        await system.apply(restored)
        await rebuild(system, **NEW_BOOT)
        await until_rebuilt(system, old_id)
        assert PROTECTION not in (await system.get("BlockStorage", "shop"))["metadata"]["annotations"]


async def test_a_revert_returns_to_the_old_boot_volume() -> None:
    async with running_server() as (system, old_id):
        await system.apply(boot_volume("shop-next"))
        await rebuild(system, **NEW_BOOT)
        second = await until_rebuilt(system, old_id)
        await rebuild(system, **OLD_BOOT)
        await until_rebuilt(system, second.id)
        assert_only_server(system, OLD_FLAVOR)


@pytest.mark.parametrize("quirks", [{}, {"serverLinks": "null", "backLinks": "null"}], ids=["links", "no links"])
async def test_the_old_boot_volume_can_become_a_data_volume_in_the_same_commit(quirks: dict[str, str]) -> None:
    async with running_server(**quirks) as (system, old_id):
        await system.apply(boot_volume("shop-next"))
        await rebuild(system, **NEW_BOOT, dataVolumeReferences=[ref("shop-data"), ref("shop")])
        server = await until_rebuilt(system, old_id)
        assert {volume.name for volume in server.linked("BlockStorage")} == {"shop-next", "shop-data", "shop"}


async def test_a_key_pair_can_be_exchanged_removed_and_added_and_is_free_afterwards() -> None:
    async with running_server() as (system, _):
        await system.apply(copy_of_part("KeyPair", "shop-next"))
        for key, freed in (("shop-next", "shop"), (None, None), ("shop-next", None), (None, "shop-next")):
            old_id = only_server(system).id
            await rebuild(system, keyPairReference=key and ref(key))
            assert built_from(await until_rebuilt(system, old_id))[1] == key
            if freed:
                await system.delete_and_wait("KeyPair", freed)
        assert len(await system.resources("CloudServer", include_deleted=True)) == 5


async def test_new_user_data_and_a_new_flavor_replace_the_server_once() -> None:
    async with running_server() as (system, old_id):
        await resize(system, rebuildPolicy="Replace", userData=NEW_DATA)
        server = await until_rebuilt(system, old_id)
        assert built_from(server)[2] == NEW_DATA
        await assert_stays(system, assert_only_server(system, NEW_FLAVOR))
        assert "redis" not in str([await system.status(*SERVER), await system.event_messages()])


async def test_without_the_policy_the_first_refusal_gives_the_whole_procedure() -> None:
    async with running_server() as (system, old_id):
        refusals = [
            await try_patch(system, "CloudServer", {"userData": NEW_DATA, "resizePolicy": "Replace"}),
            await try_patch(system, "CloudServer", {"keyPairReference": None}),
            await try_patch(system, "BlockStorage", {"image": "DE12-001"}),
            await try_patch(system, "BlockStorage", {"snapshotReference": ref("before")}),
            await try_patch(system, "KeyPair", {"value": "ssh-ed25519 AAAAC3 other"}),
        ]
        assert [(response.status_code, "rebuildPolicy" in response.text) for response in refusals] == [(422, True)] * 5
        await system.apply(boot_volume("shop-next"))
        await system.patch(*SERVER, {"spec": {**NEW_BOOT, "resizePolicy": "Replace"}})
        await assert_stays(system, old_id, "ChangeRefused")
        message = (await system.status(*SERVER))["message"]
        assert "set spec.rebuildPolicy to Replace" in message
        assert "would start without the files on default/shop" in message
        await rebuild(system)
        assert built_from(await until_rebuilt(system, old_id))[0] == "shop-next"


async def test_a_resize_does_not_apply_an_edit_that_lacks_the_consent_to_a_rebuild() -> None:
    async with running_server() as (system, old_id):
        await system.apply(boot_volume("shop-next"))
        await resize(system, **NEW_BOOT)
        await until_server_has_reason(system, "ResizeBlocked", text="needs spec.rebuildPolicy: Replace")
        await assert_stays(system, old_id, "ResizeBlocked")


async def test_the_policy_alone_a_renamed_volume_and_a_recreated_key_pair_replace_nothing() -> None:
    async with running_server(SHORT_LISTING_AGE) as (system, old_id):
        await rebuild(system)
        await system.apply(renamed(boot_volume("shop"), "shop-next", moved_from="shop"))
        await rebuild(system, **NEW_BOOT)
        await assert_stays(system, old_id)
        key_id = (await system.status("KeyPair", "shop"))["resourceID"]
        await system.admin("DELETE", f"resources/{key_id}")
        await asyncio.sleep(300)
        assert (await system.status("KeyPair", "shop"))["resourceID"] != key_id
        assert only_server(system).id == old_id


async def test_a_blocked_rebuild_keeps_the_server_and_can_be_reverted_together_with_its_policy() -> None:
    async with running_server() as (system, old_id):
        await system.annotate(*SERVER, **PROTECTED)
        old_data = (await system.get(*SERVER))["spec"].get("userData")
        await rebuild(system, userData=NEW_DATA)
        status = await until_server_has_reason(system, "ResizeBlocked")
        assert "The server is not rebuilt: this object is protected" in status["message"]
        assert "revert the edit of spec.userData" in whole_message(status)
        await system.patch(*SERVER, {"spec": {"userData": old_data, "rebuildPolicy": None}})
        await assert_stays(system, old_id)


@pytest.mark.parametrize(
    ("volume", "reason"),
    [(None, "WaitingForReferences"), ({"bootable": False, "image": None}, "ResizeBlocked")],
    ids=["missing", "not bootable"],
)
async def test_a_boot_volume_that_cannot_work_keeps_the_server(volume: Any, reason: str) -> None:
    async with running_server() as (system, old_id):
        if volume:
            await system.apply(boot_volume("shop-next", **volume))
        await rebuild(system, **NEW_BOOT)
        await assert_stays(system, old_id, reason)


async def test_a_key_pair_that_the_spec_does_not_name_blocks_a_new_boot_volume() -> None:
    async with running_server() as (system, old_id):
        await system.apply(copy_of_part("KeyPair", "shop-next"), boot_volume("shop-next"))
        await system.patch(*SERVER, {"spec": {"keyPairReference": ref("shop-next")}})
        await until_server_has_reason(system, "ChangeRefused")
        await system.patch(*SERVER, {"spec": {"keyPairReference": None}})
        await until_server_has_reason(system)
        await rebuild(system, **NEW_BOOT)
        await until_server_has_reason(system, "ResizeBlocked", text="name this or another one in spec.keyPairReference")
        await rebuild(system, keyPairReference=ref("shop"))
        assert built_from(await until_rebuilt(system, old_id))[:2] == ("shop-next", "shop")


async def test_while_the_cloud_refuses_the_new_server_the_old_boot_volume_is_kept_for_a_revert() -> None:
    async with running_server() as (system, _):
        await system.apply(boot_volume("shop-next", image="DE12-001"))
        body = {"title": "Refused", "status": 400, "errors": [{"field": "bootVolume", "message": "no"}]}
        await system.inject_faults({"match": SERVER_CREATES, "then": {"status": 400, "body": body}})
        await rebuild(system, **NEW_BOOT)
        await system.delete("BlockStorage", "shop")
        status = await until_server_has_reason(system, "ValidationFailed")
        assert "To get it back as it was, revert the edit of spec.bootVolumeReference" in status["message"]
        await asyncio.sleep(120)
        assert "Still used by CloudServer" in (await system.status("BlockStorage", "shop"))["message"]


async def test_a_revert_that_removes_the_policy_replaces_a_new_server_that_has_failed() -> None:
    async with running_server() as (system, old_id):
        old_data = (await system.get(*SERVER))["spec"].get("userData")
        await rebuild(system, userData=NEW_DATA)
        failed_id = await until_replaced(system, old_id)
        await system.admin("POST", f"resources/{failed_id}", {"state": "Failed"})
        await until_server_has_reason(system, "CloudFailed", text="revert the edit of spec.userData")
        await system.patch(*SERVER, {"spec": {"userData": old_data, "rebuildPolicy": None}})
        assert built_from(await until_rebuilt(system, failed_id))[2] == (old_data or "")


async def test_an_edit_just_after_a_create_whose_status_was_lost_is_applied() -> None:
    async with running_server() as (system, old_id):
        killed = asyncio.Event()

        async def kill_after_request(app: Any, *exchange: Any) -> None:
            await app(*exchange)
            system.net.cut(HOOKS)
            killed.set()

        with inject(system.net, CLOUD, kill_after_request, matching("POST", "cloudServers")):
            await rebuild(system, userData=NEW_DATA)
            await killed.wait()
        second_id = await until_replaced(system, old_id)
        await rebuild(system, userData="#cloud-config\n")
        system.operator = system.start_hooks()
        assert built_from(await until_rebuilt(system, second_id))[2] == "#cloud-config\n"


async def test_a_server_of_an_earlier_release_gets_its_record_and_applies_an_edit_that_was_refused() -> None:
    async with running_server() as (system, old_id):
        await system.apply(boot_volume("shop-next"))
        await system.patch(*SERVER, {"spec": NEW_BOOT})
        await until_server_has_reason(system, "ChangeRefused")
        system.net.cut(HOOKS)
        item = await system.patch(*SERVER, {"metadata": {"annotations": {REQUESTED: None}}})
        del item["status"]["builtFrom"]
        assert (await system.kube.put(f"{system.path(item)}/shop/status", json=item)).status_code == 200
        assert (
            await try_patch(system, "CloudServer", {"userData": "#", "rebuildPolicy": "Replace"})
        ).status_code == 422
        await rebuild(system)
        system.operator = system.start_hooks()
        assert built_from(await until_rebuilt(system, old_id))[0] == "shop-next"


async def test_plan_says_that_another_key_pair_leaves_the_old_key_on_the_disk() -> None:
    async with running_server() as (system, _):
        items = stack(rebuildPolicy="Replace", keyPairReference={"name": "shop-next"})
        result = await plan_report(system, copy_of_part("KeyPair", "shop-next"), *items)
        assert any("the old SSH key stays on the boot volume" in line for line in result.lines)


async def test_plan_shows_the_rebuild_and_what_the_new_server_does_not_get() -> None:
    async with running_server() as (system, old_id):
        await system.admin("POST", f"resources/{old_id}", {"metadata": {"name": "old-name"}})
        items = stack(rebuildPolicy="Replace", userData=NEW_DATA, keyPairReference=None, **NEW_BOOT)
        result = await plan_report(system, boot_volume("shop-next", image="DE12-001"), *items)
        start = result.lines.index(f"- CloudServer default/shop  ({old_id}, replaced for a rebuild)")
        status = await system.status(*SERVER)
        assert result.lines[start + 3 : start + 11] == [
            f"    its private address may change from {status['addresses']}",
            f"    the new server does not get the key pair {status['keyPairID']}",
            "    its name in the cloud changes from old-name to shop",
            "    the new server starts from the other boot volume, without the files on the old one",
            "    bootVolumeReference: default/shop → default/shop-next",
            "    keyPairReference: default/shop → none",
            "    userData: (hidden) → (changed)",
            "+ CloudServer default/shop  (the new server)",
        ]
        assert result.data["problems"] == []
        assert only_server(system).id == old_id
