"""The operator or its CRDs are removed while objects exist. Nothing in the cloud is deleted."""

from __future__ import annotations

import asyncio

import pytest

from tests.support import kinds
from tests.support.adoption import annotations_patch
from tests.support.manual_calls import kill_operator, restart_operator
from tests.support.stacks import stack_of
from tests.support.system import PLURALS, SERVER_KINDS, System, running_system

pytestmark = pytest.mark.every_kind

DEFINITIONS = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions"


async def uninstalled(system: System, *names: str) -> None:
    """Deletes the CRDs of these kinds."""
    for kind in names:
        answer = await system.kube.delete(f"{DEFINITIONS}/{PLURALS[kind]}.arubacloud.com")
        assert answer.status_code == 200, answer.text


async def left(system: System) -> list[str]:
    found = (await system.kube.get(DEFINITIONS)).json()["items"]
    return [crd["metadata"]["name"] for crd in found if crd["metadata"]["name"].endswith("arubacloud.com")]


@pytest.mark.quick
@pytest.mark.field_case(61)
async def test_the_operator_is_removed_before_its_objects() -> None:
    """Deleted objects wait. They are removed when the operator is installed again."""
    async with running_system() as system:
        await system.apply(*stack_of("rules"))
        await system.until(system.all_active)
        kill_operator(system)
        for item in await system.objects():
            await system.delete(item["kind"], item["metadata"]["name"])
        await asyncio.sleep(900)
        assert len(await system.objects()) == len(stack_of("rules"))
        assert await kinds.deleted_paths(system) == []
        restart_operator(system)
        await system.until(system.all_gone, within=400)
        assert await system.resources() == []


@pytest.mark.field_case(107)
async def test_all_crds_are_deleted() -> None:
    """All objects are removed without a DELETE. An Event says that the resource stays."""
    async with running_system() as system:
        await system.apply(*stack_of("full"))
        await system.until(system.all_active)
        ids = {item["status"]["resourceID"] for item in await system.objects()}
        since = int((await system.calls())[-1]["n"])
        await uninstalled(system, *system.plurals)
        await system.until(lambda: _none(system), within=60)
        assert await system.writes(since) == []
        assert {row["id"] for row in await system.resources()} == ids
        released = {event["involvedObject"]["uid"] for event in await system.events() if event["reason"] == "Released"}
        assert len(released) == len(ids)


async def _none(system: System) -> bool:
    return await left(system) == []


@pytest.mark.kinds(*SERVER_KINDS)
@pytest.mark.parametrize("kind", kinds.ALL)
@pytest.mark.field_case(107)
async def test_one_crd_is_deleted(kind: str) -> None:
    """Only objects of this kind are removed. Their resources stay."""
    async with running_system() as system:
        await system.apply(*stack_of("full"))
        await system.until(system.all_active)
        before = {item["metadata"]["uid"] for item in await system.objects() if item["kind"] != kind}
        since = int((await system.calls())[-1]["n"])
        await uninstalled(system, kind)
        await asyncio.sleep(60)
        assert f"{PLURALS[kind]}.arubacloud.com" not in await left(system)
        assert await system.writes(since) == []
        found = [item for other in system.plurals if other != kind for item in await system.list(other)]
        assert {item["metadata"]["uid"] for item in found} == before
        assert [item for item in found if item["metadata"].get("deletionTimestamp")] == []


@pytest.mark.field_case(107)
async def test_the_crd_of_an_object_with_delete_policy_delete_is_deleted() -> None:
    """The annotation on the object decides, so its resource is deleted."""
    async with running_system() as system:
        resource = await kinds.create_subject(system, "ElasticIP")
        await system.patch("ElasticIP", kinds.name("ElasticIP"), annotations_patch(delete_policy="delete"))
        await uninstalled(system, "ElasticIP")
        await asyncio.sleep(30)
        assert [path.rpartition("/")[2] for path in await kinds.deleted_paths(system)] == [resource]
