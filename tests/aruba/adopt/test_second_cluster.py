"""Only one cluster manages a resource after a restore or a copy of its objects (protocol §10).

Each test has two clusters with one cloud account. `ManagedElsewhere` means that the other one manages the object.
"""

from __future__ import annotations

import asyncio

import pytest

from tests.support import kinds
from tests.support.adoption import adopt_subject, delete_adopted_subject
from tests.support.checks import condition, whole_message
from tests.support.console import last_call_number
from tests.support.kinds import subject_message
from tests.support.second_cluster import apply_saved_objects, restore_etcd_snapshot, second_cluster
from tests.support.stacks import stack_of
from tests.support.system import System, running_system

pytestmark = pytest.mark.every_kind("VPC")


async def all_have_reason(system: System, reason: str) -> bool:
    return {condition(item, "Ready").get("reason") for item in await system.objects()} == {reason}


async def annotate_all(system: System, **annotations: str | None) -> None:
    for item in await system.objects():
        await system.annotate(item["kind"], item["metadata"]["name"], **annotations)


@pytest.mark.parametrize("environ", [{}, {"ARUBA_CLUSTER_NAME": "test"}])
@pytest.mark.sample(1)
async def test_a_restored_etcd_in_a_second_cluster_changes_nothing_until_it_is_handed_over(
    environ: dict[str, str],  # of the second cluster; the clusters have either no names or different ones
) -> None:
    """The objects say which installation manages them. One annotation hands them over."""
    async with running_system(environ={"ARUBA_CLUSTER_NAME": "prod"} if environ else {}) as first:
        await first.apply_until_active(*stack_of("network-and-volume"))
        since = await last_call_number(first)
        async with second_cluster(first, **environ) as second:
            await restore_etcd_snapshot(first, second)
            await second.until(lambda: all_have_reason(second, "ManagedElsewhere"), within=100)
            await second.delete("Project", "shop")
            await second.until(lambda: all_have_reason(second, "ManagedElsewhere"), within=100)
            assert await first.writes(since) == []
            assert "arubacloud.com/installation=this" in whole_message((await second.list("Project"))[0]["status"])
            await annotate_all(second, installation="this")  # hands the objects to the second installation
            await second.until(second.all_gone, within=200)
            assert await first.resources() == []


@pytest.mark.core
async def test_copied_objects_stay_managed_elsewhere_after_kubectl_replace() -> None:
    """`kubectl replace` removes all annotations, also in the second cluster, for example by a GitOps tool."""
    async with running_system() as first:
        await first.apply_until_active(*kinds.prerequisites("Subnet"), kinds.subject("Subnet"))
        since = await last_call_number(first)
        async with second_cluster(first) as second:
            await restore_etcd_snapshot(first, second)
            for item in (*kinds.prerequisites("Subnet"), kinds.subject("Subnet")):
                assert await second.replace(item) == 200
            await second.until(lambda: all_have_reason(second, "ManagedElsewhere"), within=100)
            await second.delete("Project", "shop")
            await second.delete("Subnet", "shop")
            await asyncio.sleep(60)
            assert await all_have_reason(second, "ManagedElsewhere")
            assert await first.writes(since) == []


@pytest.mark.quick
@pytest.mark.parametrize("kind", kinds.IN_A_PROJECT)
async def test_a_new_object_creates_nothing_in_a_parent_that_another_installation_manages(kind: str) -> None:
    """The object continues when the objects that it refers to are handed over."""
    async with running_system() as first:
        await first.apply_until_active(*kinds.prerequisites(kind))
        since = await last_call_number(first)
        async with second_cluster(first) as second:
            await restore_etcd_snapshot(first, second)
            await second.apply(kinds.subject(kind))
            await asyncio.sleep(60)
            assert await first.writes(since) == []
            message = await subject_message(second, kind)
            assert "Project default/shop is managed by another installation" in message
            await annotate_all(second, installation="this")
            await second.until(second.all_active, within=100)


async def test_a_cluster_that_is_restored_under_its_name_continues_at_once() -> None:
    """The first cluster is lost. With the same `cluster-name` the new one continues at once, deletions included."""
    async with running_system(environ={"ARUBA_CLUSTER_NAME": "prod"}) as first:
        await first.apply_until_active(*stack_of("security-group"))
        async with second_cluster(first, ARUBA_CLUSTER_NAME="prod") as second:
            await restore_etcd_snapshot(first, second)
            await second.until(second.all_active, within=100)
            await second.delete("Project", "shop")
            await second.until(second.all_gone, within=200)
            assert await first.resources() == []


async def test_a_backup_of_manifests_adopts_all_resources_after_one_annotation_of_the_namespace() -> None:
    """What the operator created in the first cluster is then deleted with its new object."""
    async with running_system() as first:
        await first.apply_until_active(*stack_of("full"))
        since = await last_call_number(first)
        async with second_cluster(first) as second:
            await apply_saved_objects(await first.objects(), second)  # with new UIDs and without a status
            await second.until_reason("Project", "shop", "AlreadyExists", within=60)
            assert "annotate namespace/default" in (await second.list("Project"))[0]["status"]["message"]
            await second.annotate("Namespace", "default", adoption_policy="always")
            await second.until(second.all_active, within=200)
            assert {item["status"]["origin"] for item in await second.objects()} == {"Created"}  # not "Adopted"
            assert await first.writes(since) == []
            await second.annotate("Namespace", "default", adoption_policy=None)
            await second.delete("Project", "shop")
            await second.until(second.all_gone, within=200)
            assert await first.resources() == []


@pytest.mark.parametrize("kind", kinds.WITH_ID)
async def test_the_manifest_of_an_adopted_object_changes_nothing_in_a_second_cluster(kind: str) -> None:
    """The copy has the annotations `resource-id` and `adoption-policy`, but adopts only if its Namespace allows it."""
    async with running_system() as first:
        resource = await adopt_subject(first, kind)
        await annotate_all(first, adoption_policy="always")
        since = await last_call_number(first)
        async with second_cluster(first) as second:
            await apply_saved_objects(await first.objects(), second)
            await second.until_reason("Project", "shop", "AlreadyExists", within=60)
            await second.annotate("Namespace", "default", adoption_policy="always")
            await second.until(second.all_active, within=200)
            assert (await second.status(kind, kinds.name(kind)))["resourceID"] == resource
            await delete_adopted_subject(second, kind)
            assert await first.writes(since) == []
