"""The checkout continues with the cloud objects that the release has left, at rest or in the middle of a step."""

from __future__ import annotations

import pytest

from tests.compat.breaks import find_losses
from tests.compat.cloud_state import find_writes, read_lasting_fields, reconcile_now, until_active
from tests.compat.corrections import assert_no_breaks
from tests.compat.upgrade import UpgradeCluster, upgrade_cluster
from tests.support.apply_and_delete import until_all_deleted
from tests.support.checks import condition
from tests.support.console import last_call_number
from tests.support.manifests import cloud_object, name_of, ref
from tests.support.stacks import stack_of
from tests.support.types import Object

pytestmark = [pytest.mark.sweep, pytest.mark.core, pytest.mark.real_time]

IN_PROJECT = {"tenant": "ARU-000001", "region": "ITBG-Bergamo", "projectReference": ref("shop")}
UNREADY_REASONS = {
    ("ElasticIP", "name-taken"): "AlreadyExists",
    ("ElasticIP", "vanished"): "ExternallyDeleted",
    ("BlockStorage", "blocked"): "DeletionBlocked",
}


async def test_stored_cloud_objects_continue_without_a_write_and_can_be_changed_and_deleted(
    release, checkout, tmp_path
):
    async with upgrade_cluster("aruba", tmp_path) as cluster:
        async with cluster.running(release):
            active = await create_active_objects(cluster)
            await create_unready_objects(cluster)
            await cluster.admin("POST", "clock", {"mode": "manual"})
            stopped_at = cluster.clock.monotonic()
            active += await begin_steps(cluster)
        before = await read_lasting_fields(cluster)
        del before["BlockStorage/leaving"]
        last_call = await last_call_number(cluster)

        await cluster.set_quirks(listLag=0)
        async with cluster.running(checkout):
            await cluster.admin("POST", "clock", {"advance": cluster.clock.monotonic() - stopped_at})
            await cluster.admin("POST", "clock", {"mode": "real"})
            await cluster.until_gone("BlockStorage", "leaving")
            await until_active(cluster, *active)
            not_suspended = [item for item in await cluster.objects() if name_of(item) != "suspended"]
            await reconcile_now(cluster, not_suspended, "upgraded")
            await until_active(cluster, *active)
            await until_unready_as_intended(cluster)
            assert_no_breaks(await find_writes(cluster, last_call))
            assert_no_breaks(find_losses("objects", before, await read_lasting_fields(cluster)))

            await check_edits(cluster)
            await check_delete_policies(cluster)
            await check_deletion_of_project(cluster)


def address(name: str, **annotations: str) -> Object:
    return cloud_object("ElasticIP", name, IN_PROJECT | {"billingPeriod": "Hour"}, **annotations)


def volume(name: str, **annotations: str) -> Object:
    spec = IN_PROJECT | {"billingPeriod": "Hour", "zone": "ITBG-1", "sizeGB": 40, "type": "Performance"}
    return cloud_object("BlockStorage", name, spec, **annotations)


def waiting_group() -> Object:
    return cloud_object("SecurityGroup", "waiting", IN_PROJECT | {"vpcReference": ref("later")})


async def create_address_in_console(cluster: UpgradeCluster, name: str) -> str:
    project_id = (await cluster.status("Project", "shop"))["resourceID"]
    properties = {"billingPlan": {"billingPeriod": "Hour"}}
    body = {"kind": "ElasticIP", "name": name, "tags": [], "projectId": project_id, "properties": properties}
    return (await cluster.admin("POST", "resources", body))["id"]


async def resources_by_name(cluster: UpgradeCluster, kind: str) -> dict[str, Object]:
    return {row["name"]: row for row in await cluster.resources(kind)}


async def create_active_objects(cluster: UpgradeCluster) -> list[Object]:
    """Creates a server with all that it needs, a protected volume and two adopted addresses, and returns them."""
    project, *stack = stack_of("full")
    await cluster.apply_until_active(project)
    # These must exist before the operator first lists addresses, because it caches the listing.
    resource_id = await create_address_in_console(cluster, "from-console")
    namesake_id = await create_address_in_console(cluster, "by-name")
    await create_address_in_console(cluster, "name-taken")
    others = [
        volume("protected", deletion_protection="true"),
        address("by-id", resource_id=resource_id),
        address("by-name", adoption_policy="if-unowned", delete_policy="delete"),
    ]
    await cluster.apply_until_active(*stack, *others, volume("growing"), volume("leaving"))
    assert (await cluster.status("ElasticIP", "by-name"))["resourceID"] == namesake_id
    return [project, *stack, *others]


async def create_unready_objects(cluster: UpgradeCluster) -> None:
    """Creates objects that do not proceed until a person acts."""
    damaged = [address("failed"), address("vanished")]
    await cluster.apply_until_active(*damaged, address("suspended"), volume("blocked", deletion_protection="true"))
    await cluster.annotate("ElasticIP", "suspended", suspend="true")
    await cluster.patch("ElasticIP", "suspended", {"spec": {"tags": ["resumed"]}})
    await cluster.delete("BlockStorage", "blocked")
    await cluster.apply(address("name-taken"), waiting_group())
    addresses = await resources_by_name(cluster, "ElasticIP")
    await cluster.admin("POST", f"resources/{addresses['failed']['id']}", {"state": "Failed"})
    await cluster.admin("DELETE", f"resources/{addresses['vanished']['id']}")
    await reconcile_now(cluster, damaged, "damaged")
    await until_unready_as_intended(cluster)


async def until_unready_as_intended(cluster: UpgradeCluster) -> None:
    async def failure_is_reported() -> bool:
        return condition(await cluster.get("ElasticIP", "failed"), "Ready")["status"] == "False"

    for (kind, name), reason in UNREADY_REASONS.items():
        await cluster.until_reason(kind, name, reason)
    await until_phase(cluster, "SecurityGroup", "waiting", "Pending")
    await cluster.until(failure_is_reported)


async def until_phase(cluster: UpgradeCluster, kind: str, name: str, *phases: str) -> None:
    async def has_phase() -> bool:
        return (await cluster.status(kind, name)).get("phase") in phases

    await cluster.until(has_phase)


async def begin_steps(cluster: UpgradeCluster) -> list[Object]:
    """Begins two creates, an update and a deletion, which cannot end while the cloud's clock is stopped.

    One create gets no response, and no list shows its resource yet. Returns the objects that should become Active.
    """
    last_call = await last_call_number(cluster)
    await cluster.set_quirks(listLag=1)
    rule = {"match": {"method": "POST", "path": "(?i)/elasticIps$"}, "times": 1, "then": {"drop": "after"}}
    await cluster.inject_faults(rule)
    await cluster.apply(address("unanswered"), volume("creating"))
    await cluster.patch("BlockStorage", "growing", {"spec": {"sizeGB": 60}})
    await cluster.delete("BlockStorage", "leaving")

    async def all_requests_are_sent() -> bool:
        return len(await cluster.writes(last_call)) >= 4

    await cluster.until(all_requests_are_sent)
    await until_phase(cluster, "BlockStorage", "creating", "Creating", "Provisioning")
    await until_phase(cluster, "BlockStorage", "growing", "Updating")
    await until_phase(cluster, "BlockStorage", "leaving", "Deleting")
    assert not (await cluster.status("ElasticIP", "unanswered")).get("resourceID")
    return [address("unanswered"), volume("creating"), volume("growing")]


async def check_edits(cluster: UpgradeCluster) -> None:
    edited = await cluster.patch("VPC", "shop", {"spec": {"tags": ["edited"]}})
    await cluster.annotate("ElasticIP", "suspended", suspend=None)
    await cluster.apply(cloud_object("VPC", "later", IN_PROJECT))

    async def edits_have_reached_the_cloud() -> bool:
        tags = {tag for row in await cluster.resources() for tag in row["tags"]}
        return {"edited", "resumed"} <= tags

    await cluster.until(edits_have_reached_the_cloud)
    await until_active(cluster, edited, address("suspended"), waiting_group())


async def check_delete_policies(cluster: UpgradeCluster) -> None:
    """A volume is deleted when its protection ends. Addresses that the operator has not created are kept."""
    await cluster.annotate("BlockStorage", "blocked", deletion_protection=None)
    await cluster.delete_and_wait("ElasticIP", "by-id")
    await cluster.delete_and_wait("ElasticIP", "name-taken")
    await cluster.until_gone("BlockStorage", "blocked")
    assert "blocked" not in await resources_by_name(cluster, "BlockStorage")
    addresses = await resources_by_name(cluster, "ElasticIP")
    for name in ("from-console", "name-taken"):
        assert name in addresses
        await cluster.admin("DELETE", f"resources/{addresses[name]['id']}")  # it would block the Project's deletion


async def check_deletion_of_project(cluster: UpgradeCluster) -> None:
    """The protected volume blocks the whole deletion. Without the protection, nothing is left."""
    last_call = await last_call_number(cluster)
    await cluster.delete("Project", "shop")
    await cluster.until_reason("Project", "shop", "DeletionBlocked")
    assert await cluster.writes(last_call) == []
    await cluster.annotate("BlockStorage", "protected", deletion_protection=None)
    await until_all_deleted(cluster, cluster.timeout)
