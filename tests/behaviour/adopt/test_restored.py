"""Backups, copied manifests and second clusters: who manages a resource (protocol §10).

Every test has two clusters that use one cloud account.
"""

from __future__ import annotations

import asyncio

import pytest

from tests.support import kinds
from tests.support.adoption import adopt_subject, annotations_patch
from tests.support.checks import condition
from tests.support.console import last_call_number
from tests.support.second_cluster import GROUP, apply_backup, restore_database, second_cluster
from tests.support.stacks import stack_of
from tests.support.system import System, running_system

pytestmark = pytest.mark.every_kind("VPC")


async def all_have(system: System, reason: str) -> bool:
    return {condition(item, "Ready").get("reason") for item in await system.objects()} == {reason}


async def annotate_all(system: System, **annotations: str | None) -> None:
    for item in await system.objects():
        await system.patch(item["kind"], item["metadata"]["name"], annotations_patch(**annotations))


async def annotate_namespace(system: System, **annotations: str | None) -> None:
    headers = {"content-type": "application/merge-patch+json"}
    answer = await system.kube.patch(
        "/api/v1/namespaces/default", json=annotations_patch(**annotations), headers=headers
    )
    assert answer.status_code == 200, answer.text


@pytest.mark.parametrize("names", [{}, {"ARUBA_CLUSTER_NAME": "test"}])
async def test_a_restored_database_in_a_second_cluster_changes_nothing(names: dict[str, str]) -> None:
    """The objects say which installation manages them. One annotation hands them over."""
    async with running_system(environ={"ARUBA_CLUSTER_NAME": "prod"} if names else {}) as first:
        await first.apply(*stack_of("full"))
        await first.until(first.all_active)
        since = await last_call_number(first)
        async with second_cluster(first, **names) as second:
            await restore_database(first, second)
            await second.until(lambda: all_have(second, "ManagedElsewhere"), within=100)
            [project] = await second.list("Project")
            await second.delete("Project", project["metadata"]["name"])
            await second.until(lambda: all_have(second, "ManagedElsewhere"), within=100)
            assert await first.writes(since) == []
            assert f"{GROUP}/installation=this" in (await second.list("Project"))[0]["status"]["message"]
            await annotate_all(second, installation="this")
            await second.until(second.all_gone, within=200)
            assert await first.resources() == []


@pytest.mark.quick
async def test_a_copy_stays_one_when_its_objects_are_replaced() -> None:
    """`kubectl replace` removes all annotations, also in the second cluster, for example by a GitOps tool."""
    async with running_system() as first:
        await first.apply(*kinds.prerequisites("Subnet"), kinds.subject("Subnet"))
        await first.until(first.all_active)
        since = await last_call_number(first)
        async with second_cluster(first) as second:
            await restore_database(first, second)
            for item in (*kinds.prerequisites("Subnet"), kinds.subject("Subnet")):
                assert await second.replace(item) == 200
            await second.until(lambda: all_have(second, "ManagedElsewhere"), within=100)
            await second.delete("Project", "shop")
            await second.delete("Subnet", "shop")
            await asyncio.sleep(60)
            assert await all_have(second, "ManagedElsewhere")
            assert await first.writes(since) == []


@pytest.mark.quick
@pytest.mark.parametrize("kind", kinds.CHILDREN)
async def test_a_new_object_creates_nothing_below_a_copy(kind: str) -> None:
    """It refers to objects that another installation manages. When they are handed over, it continues."""
    async with running_system() as first:
        await first.apply(*kinds.prerequisites(kind))
        await first.until(first.all_active)
        since = await last_call_number(first)
        async with second_cluster(first) as second:
            await restore_database(first, second)
            await second.apply(kinds.subject(kind))
            await asyncio.sleep(60)
            assert await first.writes(since) == []
            message = (await kinds.live_subject(second, kind))["status"]["message"]
            assert "Project default/shop is managed by another installation" in message
            await annotate_all(second, installation="this")
            await second.until(second.all_active, within=100)


async def test_a_cluster_is_restored_under_its_name() -> None:
    """The first cluster is lost. With the same `cluster-name` the new one continues at once, deletions included."""
    async with running_system(environ={"ARUBA_CLUSTER_NAME": "prod"}) as first:
        await first.apply(*stack_of("full"))
        await first.until(first.all_active)
        async with second_cluster(first, ARUBA_CLUSTER_NAME="prod") as second:
            await restore_database(first, second)
            await second.until(second.all_active, within=100)
            [project] = await second.list("Project")
            await second.delete("Project", project["metadata"]["name"])
            await second.until(second.all_gone, within=200)
            assert await first.resources() == []


@pytest.mark.quick
async def test_a_backup_of_manifests_is_applied_to_a_new_cluster() -> None:
    """One annotation on the Namespace is the way back. What the operator created is then deleted with its object."""
    async with running_system() as first:
        await first.apply(*stack_of("full"))
        await first.until(first.all_active)
        since = await last_call_number(first)
        async with second_cluster(first) as second:
            await apply_backup(await first.objects(), second)
            await second.until(lambda: _project_says(second, "AlreadyExists"), within=60)
            assert "annotate namespace/default" in (await second.list("Project"))[0]["status"]["message"]
            await annotate_namespace(second, adoption_policy="always")
            await second.until(second.all_active, within=200)
            assert {item["status"]["origin"] for item in await second.objects()} == {"Created"}
            assert await first.writes(since) == []
            await annotate_namespace(second, adoption_policy=None)
            [project] = await second.list("Project")
            await second.delete("Project", project["metadata"]["name"])
            await second.until(second.all_gone, within=200)
            assert await first.resources() == []


async def _project_says(system: System, reason: str) -> bool:
    return condition((await system.list("Project"))[0], "Ready").get("reason") == reason


@pytest.mark.parametrize("kind", kinds.ALL)
@pytest.mark.without_grants
async def test_the_manifest_of_an_adopted_object_is_copied_to_a_second_cluster(kind: str) -> None:
    """The copy has the annotations `resource-id` and `adoption-policy`, and an old spec. It changes nothing until the
    Namespace allows it.
    """
    async with running_system() as first:
        resource = await adopt_subject(first, kind)
        await annotate_all(first, adoption_policy="always")
        since = await last_call_number(first)
        async with second_cluster(first) as second:
            await apply_backup(await first.objects(), second)
            await second.until(lambda: _project_says(second, "AlreadyExists"), within=60)
            await annotate_namespace(second, adoption_policy="always")
            await second.until(second.all_active, within=200)
            assert (await second.status(kind, kinds.name(kind)))["resourceID"] == resource
            await second.delete(kind, kinds.name(kind))
            await second.until(lambda: kinds.is_subject_gone(second, kind), within=60)
            assert await first.writes(since) == []
