"""`kubectl replace` removes the operator's annotations. An object keeps a resource that has another object's tag."""

import asyncio

import pytest

from tests.support.checks import is_active_and_ready
from tests.support.manifests import cloud_object, project, ref
from tests.support.system import running_system


def volume(name, **annotations):
    return cloud_object("BlockStorage", name, {"projectReference": ref("prj-a")}, **annotations)


async def rename(system):
    await system.apply_until_active(volume("disk", moved_from="data"))
    await system.delete_and_wait("BlockStorage", "data")
    return volume("disk", moved_from="data")


async def restore(system):
    saved = volume("data")
    saved["metadata"]["annotations"] = (await system.get("BlockStorage", "data"))["metadata"]["annotations"]
    await system.annotate("BlockStorage", "data", delete_policy="orphan")
    await system.delete_and_wait("BlockStorage", "data")
    await system.annotate("Namespace", "default", adoption_policy="restore")
    await system.apply_until_active(saved)
    await system.annotate("Namespace", "default", adoption_policy=None)
    return volume("data")


@pytest.mark.parametrize("history", [pytest.param(rename, marks=pytest.mark.quick), restore])
async def test_a_replaced_object_still_owns_its_resource(history):
    async with running_system(kinds=["BlockStorage"]) as system:
        await system.apply_until_active(project(), volume("data"))
        manifest = await history(system)
        name = manifest["metadata"]["name"]
        for _ in range(2):
            await asyncio.sleep(30)
            assert await system.replace(manifest) == 200
        await asyncio.sleep(30)
        live = await system.get("BlockStorage", name)
        assert is_active_and_ready(live), live["status"]
        assert live["metadata"]["annotations"]["arubacloud.com/owner-tag"] == live["status"]["ownerTag"]

        await system.delete_and_wait("BlockStorage", name)
        assert await system.resources("BlockStorage") == []
