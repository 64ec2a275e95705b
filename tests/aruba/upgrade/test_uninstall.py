"""Tests the removal of the operator or its CRDs while objects exist. By default, nothing in the cloud is deleted."""

from __future__ import annotations

import asyncio

import pytest

from tests.support import kinds
from tests.support.console import last_call_number
from tests.support.manual_calls import kill_operator, restart_operator
from tests.support.shop import resource_ids
from tests.support.stacks import stack_of
from tests.support.system import PLURALS, SERVER_KINDS, System, running_system

pytestmark = [pytest.mark.core, pytest.mark.every_kind]

CRDS_PATH = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions"


async def delete_crds(system: System, *kind_names: str) -> None:
    for kind in kind_names:
        response = await system.kube.delete(f"{CRDS_PATH}/{PLURALS[kind]}.arubacloud.com")
        assert response.status_code == 200, response.text


async def remaining_crds(system: System) -> list[str]:
    found = (await system.kube.get(CRDS_PATH)).json()["items"]
    return [crd["metadata"]["name"] for crd in found if crd["metadata"]["name"].endswith("arubacloud.com")]


@pytest.mark.field_case(61)
async def test_deletions_wait_while_the_operator_is_not_installed() -> None:
    async with running_system() as system:
        await system.apply_until_active(*stack_of("rules"))  # a Project, VPC and SecurityGroup, with SecurityRules
        kill_operator(system)
        for item in await system.objects():
            await system.delete(item["kind"], item["metadata"]["name"])
        await asyncio.sleep(900)  # longer than the setting phase-timeout (600 s)
        assert len(await system.objects()) == len(stack_of("rules"))
        assert await kinds.deleted_paths(system) == []
        restart_operator(system)
        await system.until(system.all_gone, within=400)
        assert await system.resources() == []


@pytest.mark.field_case(107)
async def test_the_deletion_of_all_crds_keeps_all_resources() -> None:
    """All objects are removed without a DELETE to the cloud. An Event says that the resource is kept."""
    async with running_system() as system:
        await system.apply_until_active(*stack_of("full"))
        ids = {item["status"]["resourceID"] for item in await system.objects()}
        since = await last_call_number(system)
        await delete_crds(system, *system.plurals)  # the keys of `plurals` are the kinds of this system
        await system.until(lambda: are_crds_gone(system), within=60)
        assert await system.writes(since) == []
        assert await resource_ids(system) == ids
        released = {event["involvedObject"]["uid"] for event in await system.events(reason="Released")}
        assert len(released) == len(ids)


async def are_crds_gone(system: System) -> bool:
    return await remaining_crds(system) == []


@pytest.mark.kinds(*SERVER_KINDS)  # the kinds of a server and its network
@pytest.mark.parametrize("kind", kinds.WITH_ID)
@pytest.mark.field_case(107)
async def test_the_deletion_of_one_crd_keeps_all_resources(kind: str) -> None:
    async with running_system() as system:
        await system.apply_until_active(*stack_of("full"))
        before = {item["metadata"]["uid"] for item in await system.objects() if item["kind"] != kind}
        since = await last_call_number(system)
        await delete_crds(system, kind)
        await asyncio.sleep(60)
        assert f"{PLURALS[kind]}.arubacloud.com" not in await remaining_crds(system)
        assert await system.writes(since) == []
        found = [item for other in system.plurals if other != kind for item in await system.list(other)]
        assert {item["metadata"]["uid"] for item in found} == before
        assert [item for item in found if item["metadata"].get("deletionTimestamp")] == []


@pytest.mark.quick
@pytest.mark.field_case(107)
async def test_the_deletion_of_a_crd_deletes_the_resource_of_an_object_with_the_policy_delete() -> None:
    async with running_system() as system:
        resource = await kinds.create_subject(system, "ElasticIP")
        await system.annotate("ElasticIP", kinds.name("ElasticIP"), delete_policy="delete")
        await delete_crds(system, "ElasticIP")
        await asyncio.sleep(30)
        assert [path.rpartition("/")[2] for path in await kinds.deleted_paths(system)] == [resource]
