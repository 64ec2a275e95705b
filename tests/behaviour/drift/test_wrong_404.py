"""An object continues with its resource if one service of the cloud has returned 404 for it for a while."""

import asyncio

import pytest

from tests.support import kinds
from tests.support.databases import create_dbaas, dbaas_user
from tests.support.system import System, running_system


async def assert_survives_404(system: System, kind: str, path: str) -> None:
    before = await kinds.subject_status(system, kind)
    await system.inject_faults({"match": {"path": path}, "then": {"status": 404}})

    async def has_given_up_its_resource() -> bool:
        return "resourceID" not in await kinds.subject_status(system, kind)

    await system.until(has_given_up_its_resource, within=900)
    await asyncio.sleep(100)
    await system.admin("DELETE", "faults")
    await system.until(system.all_active, within=900)
    after = await kinds.subject_status(system, kind)
    assert (after["resourceID"], after["origin"], after.get("lostResourceID")) == (
        before["resourceID"],
        "Created",
        None,
    )
    await kinds.delete_subject(system, kind, within=300)
    assert await system.resources(kind) == []


@pytest.mark.parametrize("kind", ["SecurityRule", "Subnet"])
async def test_a_resource_with_tags_is_recognized(kind: str) -> None:
    async with running_system() as system:
        await kinds.create_subject(system, kind)
        await assert_survives_404(system, kind, "Aruba.Network")


@pytest.mark.kinds("DBaaSUser")
async def test_a_resource_without_tags_is_recognized() -> None:
    async with running_system() as system:
        await create_dbaas(system, dbaas_user())
        await assert_survives_404(system, "DBaaSUser", "Aruba.Database")
