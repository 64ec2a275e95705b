"""Tests that only an edit resizes a server, and only if no known obstacle endangers the server or its attachments.

`resize` sets `resizePolicy: Replace` and a flavor, by default `NEW_FLAVOR`. `assert_only_server` asserts that the cloud
has exactly one server, with the given flavor, and returns its ID. The last manifest of `stack()` is the server.
Without a reason, `until_server_has_reason` waits for `Available`. With `ResizeBlocked`, a requested resize waits
for an obstacle to end. With `ChangeRefused`, the flavors differ, but that does not count as a request to resize.
"""

from __future__ import annotations

import asyncio
from collections.abc import Awaitable, Callable

import pytest

from hooks.aruba.model.marks import USER_DATA
from tests.support import kinds
from tests.support.adoption import create_orphaned_resources, with_resource_id
from tests.support.checks import whole_message
from tests.support.cloud_commands import run_command
from tests.support.cloud_plans import exit_codes, plan_report
from tests.support.console import change_attachments, stored_resource
from tests.support.go_objects import ACTIVE, apply_go_object, start_webhooks
from tests.support.manifests import cloud_object, ref
from tests.support.resizing import (
    NEW_FLAVOR,
    OLD_FLAVOR,
    SERVER,
    assert_only_server,
    resize,
    running_server,
    servers,
    stack,
    until_replaced,
    until_server_has_reason,
)
from tests.support.second_cluster import apply_saved_objects, restore_etcd_snapshot, second_cluster
from tests.support.shop import renamed, until_all_ready
from tests.support.system import HOOKS, System, running_system

SHORT_LISTING_AGE = {"ARUBA_LISTING_AGE": "20s"}  # how often the operator reads the cloud
Prepare = Callable[[System], Awaitable[object]]


async def change_in_console(system: System, kind: str, name: str, change: dict[str, object]) -> None:
    await system.admin("POST", f"resources/{(await stored_resource(system, kind, name))['id']}", change)


async def attach_volume_outside_spec(system: System) -> None:
    """Attaches a volume in the console that the server's spec does not name."""
    await system.apply(cloud_object("BlockStorage", "extra", {"projectReference": ref("shop")}))
    await until_all_ready(system)
    await change_attachments(system, "dataVolumeReferences", add=("extra",))


async def attach_hidden_volume(system: System) -> None:
    """Attaches a volume that the spec does not name, on a cloud that does not show a server's volumes."""
    await system.set_quirks(serverLinks="null")  # the server's `linkedResources` is null
    await attach_volume_outside_spec(system)


async def make_volume_busy(system: System) -> None:
    """The volume's object is suspended and stays Active, so only the resize's own check can notice the state."""
    await system.annotate("BlockStorage", "shop", suspend="true")
    await change_in_console(system, "BlockStorage", "shop", {"state": "Updating"})


async def delete_key_in_console(system: System) -> None:
    await system.admin("DELETE", f"resources/{(await stored_resource(system, 'KeyPair', 'shop'))['id']}")


OBSTACLES: dict[str, tuple[Prepare, str]] = {
    "protected": (lambda system: system.annotate(*SERVER, deletion_protection="true"), "this object is protected"),
    "orphan": (lambda system: system.annotate(*SERVER, delete_policy="orphan"), "delete-policy is orphan"),
    "bad name": (lambda system: system.annotate(*SERVER, resource_name="a"), "the name 'a'"),
    "volume in deletion": (lambda system: system.delete("BlockStorage", "shop"), "default/shop is being deleted"),
    "busy volume": (make_volume_busy, "BlockStorage default/shop is"),
    "key pair deleted": (delete_key_in_console, "KeyPair default/shop is missing"),
    "other zone": (
        lambda system: change_in_console(system, *SERVER, {"properties": {"dataCenter": "ITBG-2"}}),
        "spec.zone",
    ),
    "volume not in the spec": (attach_volume_outside_spec, "spec.dataVolumeReferences does not name"),
    "hidden volume": (attach_hidden_volume, "spec.dataVolumeReferences does not name"),
    "listing forbidden": (  # the cloud refuses to list the elastic IPs
        lambda system: system.inject_faults({"match": {"path": "elasticIps$"}, "then": {"status": 403}}),
        "403",
    ),
}
"""For each obstacle: the function that creates it, and a part of the expected message."""


@pytest.mark.sample(4)
@pytest.mark.parametrize("name", [pytest.param(n, marks=[pytest.mark.core] * (n == "protected")) for n in OBSTACLES])
async def test_an_obstacle_keeps_the_server(name: str) -> None:
    prepare, text = OBSTACLES[name]
    async with running_server() as (system, old_id):
        await prepare(system)
        if name == "other zone":
            await system.annotate(*SERVER, reconcile_at="now")  # triggers a read of the cloud
        await resize(system)
        status = await until_server_has_reason(system, "ResizeBlocked", text=text)
        assert f"To cancel the resize, set spec.flavorName to {OLD_FLAVOR}" in whole_message(status)
        assert (status["phase"], [server.id for server in servers(system)]) == ("Active", [old_id])
        assert await kinds.deleted_paths(system, "CloudServer") == []


async def test_a_flavor_outside_the_catalog_needs_a_confirmation() -> None:
    async with running_server() as (system, old_id):
        for flavor, text in (("CSO4A9", "not in the catalog, which has CSO4A8"), ("cso4a8", "spells")):
            await resize(system, flavor)
            assert (await until_server_has_reason(system, "ResizeBlocked", text=text))["resourceID"] == old_id
        await resize(system, flavor="CSO4A9")
        await system.annotate(*SERVER, allow_flavor="CSO4A9")  # the resize starts, and the cloud rejects the flavor
        await until_server_has_reason(system, "ValidationFailed", text=f"set spec.flavorName to {OLD_FLAVOR}")


async def test_a_linux_flavor_for_windows_or_a_missing_user_data_secret_blocks_the_resize() -> None:
    async with running_system() as system:
        items = stack(flavorName=NEW_FLAVOR, userDataFrom={"secretKeyRef": {"name": "init", "key": "text"}})
        next(item for item in items if item["spec"].get("bootable"))["spec"]["image"] = "WS22-001_W2K22_1_0"  # Windows
        await system.apply(*items)
        # USER_DATA is the type of Secrets with user data. "Iw==" is "#" in base64.
        secrets, secret = "/api/v1/namespaces/default/secrets", {"type": USER_DATA, "data": {"text": "Iw=="}}
        await system.kube.post(
            secrets, json={"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "init"}, **secret}
        )
        old_id = (await until_server_has_reason(system))["resourceID"]
        await system.annotate(*SERVER, deletion_protection="true")
        await resize(system, flavor="CSO1A2")
        status = await until_server_has_reason(system, "ResizeBlocked", text="CSO1A2 is only for Linux")
        assert "protected" not in whole_message(status)  # lifting the protection would not help
        await system.annotate(*SERVER, deletion_protection="false")
        await system.kube.delete(f"{secrets}/init")
        await resize(system, flavor="CSO2A4")
        await until_server_has_reason(system, "ResizeBlocked", text="Secret")
        assert assert_only_server(system, NEW_FLAVOR) == old_id


async def test_another_server_with_the_same_name_in_the_cloud_blocks_the_resize() -> None:
    async with running_server() as (system, old_id):
        boot = cloud_object(
            "BlockStorage", "other", {"projectReference": ref("shop"), "bootable": True, "image": "LU24-001"}
        )
        other = renamed(stack(bootVolumeReference=ref("other"))[-1], "other")
        del other["spec"]["dataVolumeReferences"], other["spec"]["elasticIPReference"]
        await system.apply(boot, other)
        await until_all_ready(system)
        await change_in_console(system, "CloudServer", "other", {"metadata": {"name": "shop"}})
        await resize(system)
        status = await until_server_has_reason(system, "ResizeBlocked", text="has the name 'shop' too")
        assert status["resourceID"] == old_id


async def test_suspension_observe_mode_and_a_removed_resize_policy_each_prevent_a_resize() -> None:
    async with running_server() as (system, old_id):
        await system.annotate(*SERVER, suspend="true")
        await resize(system)
        await asyncio.sleep(40)
        await system.annotate(*SERVER, suspend=None, mode="observe")
        status = await until_server_has_reason(
            system, "Observing", text=f"Would replace the server to resize it from {OLD_FLAVOR}"
        )
        assert (status["phase"], "resize" in status) == ("Active", False)
        await resize(system, resizePolicy=None)
        await system.annotate(*SERVER, mode=None)
        await until_server_has_reason(system, "ChangeRefused", text="only with spec.resizePolicy: Replace")
        assert assert_only_server(system, OLD_FLAVOR) == old_id
        await resize(system)
        await until_server_has_reason(system)
        assert_only_server(system, NEW_FLAVOR)


async def test_a_change_in_the_console_replaces_nothing_even_together_with_an_edit() -> None:
    async with running_server(SHORT_LISTING_AGE) as (system, old_id):
        await change_in_console(system, *SERVER, {"properties": {"flavorName": "CSO2A4"}})
        await resize(system, OLD_FLAVOR, powerState="On")
        await until_server_has_reason(system, "ChangeRefused", text="Only a later edit")
        await resize(system)
        await change_in_console(system, *SERVER, {"properties": {"flavorName": OLD_FLAVOR}})
        status = await until_server_has_reason(system, "ChangeRefused", text=f"the cloud has {OLD_FLAVOR}")
        assert status["resourceID"] == old_id


async def test_a_change_in_the_console_that_no_listing_has_shown_yet_replaces_nothing() -> None:
    async with running_server() as (system, old_id):
        await change_in_console(system, *SERVER, {"properties": {"flavorName": "CSO2A4"}})
        await resize(system)
        status = await until_server_has_reason(system, "ChangeRefused")
        assert status["resourceID"] == assert_only_server(system, "CSO2A4") == old_id


async def test_a_server_that_only_the_status_names_is_not_deleted() -> None:
    """The console removes the owner tag, and `kubectl replace` removes the operator's annotations."""
    async with running_server(SHORT_LISTING_AGE) as (system, old_id):
        without_owner_tag = stack()[-1]["spec"].get("tags", [])
        await change_in_console(system, *SERVER, {"metadata": {"tags": without_owner_tag}})
        await asyncio.sleep(90)  # longer than the setting propagation-window (60 s)
        assert await system.replace(stack(flavorName=NEW_FLAVOR, resizePolicy="Replace")[-1]) == 200  # kubectl replace
        status = await until_server_has_reason(system, "ResizeBlocked", text="may not have created it")
        assert status["resourceID"] == old_id


async def test_a_rename_with_another_flavor_replaces_nothing() -> None:
    async with running_server() as (system, old_id):
        await system.apply(
            renamed(stack(flavorName=NEW_FLAVOR, resizePolicy="Replace")[-1], "store", moved_from="shop")
        )
        await system.delete(*SERVER)
        await system.until_gone("CloudServer", "shop", within=600)
        status = await until_server_has_reason(system, "ChangeRefused", name="store")
        assert status["resourceID"] == assert_only_server(system, OLD_FLAVOR) == old_id


async def test_an_adopted_server_needs_an_edit_and_the_permission_to_delete_it() -> None:
    async with running_system() as system:
        ids = await create_orphaned_resources(system, *stack())
        items = stack(flavorName=NEW_FLAVOR, resizePolicy="Replace")
        await system.apply(*(with_resource_id(item, ids[item["kind"], item["metadata"]["name"]]) for item in items))
        await until_server_has_reason(system, "ChangeRefused")
        await resize(system, OLD_FLAVOR)
        await until_server_has_reason(system)
        await resize(system)
        await until_server_has_reason(system, "ResizeBlocked", text="delete-policy=delete")
        assert assert_only_server(system, OLD_FLAVOR) == ids[SERVER]
        await system.annotate(*SERVER, delete_policy="delete")
        await until_replaced(system, ids[SERVER])
        await until_server_has_reason(system)
        await system.annotate(*SERVER, resource_id=ids[SERVER])  # as a GitOps tool does
        await asyncio.sleep(5)
        assert (await until_server_has_reason(system))["resourceID"] == assert_only_server(system, NEW_FLAVOR)


async def test_a_server_of_the_go_operator_is_resized_only_by_a_later_edit() -> None:
    async with running_system() as system:
        ids = await create_orphaned_resources(system, *stack())
        system.net.cut(HOOKS)  # the webhooks are unreachable
        for item in stack(flavorName=NEW_FLAVOR, resizePolicy="Replace"):
            await apply_go_object(system, ACTIVE, item, ids)  # as the Go operator left it in the phase Active
        start_webhooks(system)
        assert (await until_server_has_reason(system, "ChangeRefused"))["resourceID"] == ids[SERVER]
        await resize(system, OLD_FLAVOR)
        await until_server_has_reason(system)
        await resize(system)
        assert (await until_server_has_reason(system))["resourceID"] == assert_only_server(system, NEW_FLAVOR)


@pytest.mark.parametrize("source", ["objects", "etcd"])
async def test_a_cluster_restored_from_before_the_resize_does_not_replace_the_server(source: str) -> None:
    async with running_server() as (system, _):
        await resize(system, OLD_FLAVOR)
        await until_server_has_reason(system)
        saved = await system.objects()
        await resize(system)
        new = (await until_server_has_reason(system))["resourceID"]
        system.net.cut(HOOKS)
        async with second_cluster(system, ARUBA_ADOPTION_POLICY="restore") as other:
            await other.ensure_namespace("default")
            await (
                apply_saved_objects(saved, other)
                if source == "objects"
                else restore_etcd_snapshot(system, other, saved)
            )
            for item in saved if source == "etcd" else ():  # hands the objects to the new installation
                await other.annotate(item["kind"], item["metadata"]["name"], installation="this")
            # Ambiguous: a resource may be this object's, but nothing proves it.
            await until_server_has_reason(other, "ChangeRefused" if source == "objects" else "Ambiguous")
            assert assert_only_server(system, NEW_FLAVOR) == new


async def test_plan_shows_the_replacement_and_the_command_why_shows_an_obstacle(
    capsys: pytest.CaptureFixture[str],
) -> None:
    async with running_server() as (system, old_id):
        items = stack(flavorName=NEW_FLAVOR, resizePolicy="Replace")
        result = await plan_report(system, *items)
        assert result.lines[:6] == [
            f"- CloudServer default/shop  ({old_id}, replaced for a resize)",
            "    the server is down until the new one is ready",
            "    the operator does not delete its volumes or its public address, and gives them to the new server",
            f"    its private address may change from {(await system.status(*SERVER))['addresses']}",
            f"    flavorName: {OLD_FLAVOR} → {NEW_FLAVOR}",
            "+ CloudServer default/shop  (the new server)",
        ]
        # The exit codes are those without and with --detailed-exitcode, where 2 means changes.
        assert (result.data["problems"], exit_codes(result)) == ([], (0, 2))
        assert assert_only_server(system, OLD_FLAVOR) == old_id
        await system.set_quirks(serverLinks="null", backLinks="null")  # no resource shows what is attached to it
        assert (await plan_report(system, *items)).data["problems"] == []
        await system.delete("BlockStorage", "shop-data")
        await resize(system)
        await until_server_has_reason(system, "ResizeBlocked")
        assert "is not resized" in (await plan_report(system, items[-1])).data["problems"][0]["message"]
        await run_command(system, "why cs shop")  # cs is short for CloudServer
        assert "because BlockStorage default/shop-data is Deleting" in capsys.readouterr().out


@pytest.mark.parametrize(("period", "named"), [("Year", "Year"), (None, "the present one")])
async def test_plan_and_event_name_the_billing_period_that_a_resize_loses(period, named) -> None:
    async with running_server() as (system, old_id):
        await system.admin("POST", f"resources/{old_id}", {"properties": {"billingPlan": {"billingPeriod": period}}})
        warning = f"the new server gets the default billing period instead of {named}"
        result = await plan_report(system, *stack(flavorName=NEW_FLAVOR, resizePolicy="Replace"))
        assert any(warning in line for line in result.lines)
        await resize(system)
        [message] = await system.until(lambda: system.event_messages(reason="Resizing"))
        assert warning in message
