"""What is special about a ContainerRegistry. The tests of all kinds cover the rest."""

from __future__ import annotations

import pytest

from tests.support import kinds
from tests.support.apply_and_delete import ended
from tests.support.daily import annotate
from tests.support.databases import until_reason
from tests.support.manifests import ref
from tests.support.system import running_system

REGISTRY = "ContainerRegistry"
pytestmark = pytest.mark.kinds(REGISTRY)


async def test_it_has_its_address_and_volume_for_itself() -> None:
    async with running_system() as system:
        made = await kinds.active(system, REGISTRY)
        status = await system.status(REGISTRY, "shop")
        assert (status["url"], status["passwordState"]) == (f"https://{made}.registry.invalid", "Missing")
        second = kinds.subject(REGISTRY)
        await system.clock.sleep(30)
        for kind in ("ElasticIP", "BlockStorage"):
            assert (await system.status(kind, "registry"))["usedBy"] == "default/shop"
        second["metadata"]["name"] = "second"
        await system.apply(second)
        assert f"registries 'shop' ({made})" in await until_reason(system, REGISTRY, "DependencyInUse", "second")
        assert len(await system.calls(method="POST", path="/registries")) == 1


@pytest.mark.kinds("Snapshot")
async def test_a_registry_without_an_object_keeps_the_copies_of_its_volume() -> None:
    async with running_system() as system:
        made = await kinds.active(system, REGISTRY)
        await system.apply(kinds.subject("Snapshot", volumeReference=ref("registry")))
        await annotate(system, REGISTRY, "shop", "delete-policy", "orphan")
        await system.delete(REGISTRY, "shop")
        await system.until(system.all_active)
        await system.delete("Project", "shop")
        assert f"ContainerRegistry 'shop' ({made})" in await until_reason(system, "Project", "DeletionBlocked")
        assert await kinds.deletes(system) == []


async def test_a_failed_one_that_survives_its_deletion_is_told() -> None:
    async with running_system() as system:
        await system.quirks(registryFails=True)
        await system.apply(await kinds.prepared(system, REGISTRY))
        await until_reason(system, REGISTRY, "CloudFailed")
        await system.delete("Project", "shop")
        await system.clock.sleep(200)
        message = await until_reason(system, REGISTRY, "CloudFailed")
        assert ("accepted the deletion" in message, "orphan" in message) == (True, True)
        assert await kinds.deletes(system, "BlockStorage") == []
        await system.quirks(registryFails=False)
        await system.until(system.all_gone, within=600, every=1)
        await ended(system)
