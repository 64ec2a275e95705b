"""Whole stacks, ours and the Go operator's (go §4.1), created and deleted in random order.

Each test checks the simulated cloud: no duplicates, no leftovers, no rejected writes.
"""

from __future__ import annotations

from zlib import crc32

import pytest

from tests.support.apply_and_delete import apply_all, delete_all, seeded_rng, until_all_deleted
from tests.support.checks import assert_no_rejected_writes, is_settled, phase_conditions
from tests.support.go_samples import sample_sets, samples
from tests.support.manifests import spread_over_namespaces
from tests.support.shared_scenarios import create_and_delete_shuffled
from tests.support.stacks import stack_of
from tests.support.system import System, running_system
from tests.support.types import Object


async def create_and_delete(items: list[Object], seed: int) -> None:
    print(f"order seed {seed}")  # noqa: T201 - pytest shows it with the failure
    async with running_system(seed=seed) as system:
        await create_and_delete_shuffled(system, items, seed)


@pytest.mark.quick
async def test_the_full_stack_is_created_and_deleted() -> None:
    await create_and_delete(stack_of("full"), 10)


async def test_the_go_operators_sets_are_created_and_deleted(subtests: pytest.Subtests) -> None:
    sets = sample_sets("fixtureSets")
    del sets["Test11"]  # its server has no boot volume
    assert len(sets) == 14
    for name, members in sets.items():
        with subtests.test(name):
            await create_and_delete(samples(members), crc32(name.encode()))


async def test_a_server_without_elastic_ip() -> None:
    items = [item for item in stack_of("full") if item["kind"] != "ElasticIP"]
    del items[-1]["spec"]["elasticIPReference"]
    assert items[-1]["kind"] == "CloudServer"
    await create_and_delete(items, 3)


async def test_references_across_three_namespaces() -> None:
    await create_and_delete(spread_over_namespaces(stack_of("full"), ["net", "apps", "keys"]), 4)


async def test_conditions_of_former_phases_are_synchronized() -> None:
    """No condition of a former phase says that it is still in progress (go §2.1)."""
    async with running_system() as system:
        await apply_all(system, stack_of("full"), seeded_rng(5))
        found = {
            (i["kind"], name): c["reason"] for i in await system.objects() for name, c in phase_conditions(i).items()
        }
        assert {key: reason for key, reason in found.items() if reason != "Synchronized"} == {}


async def missing_boot_volume(system: System) -> None:
    """Applies a stack and waits until only the server is Pending, since its boot volume is missing."""
    await system.apply(*stack_of("no-boot-volume"))

    async def others_active() -> bool:
        return all(is_settled(i) for i in await system.objects() if i["kind"] != "CloudServer")

    await system.until(others_active)
    await system.until(lambda: _waits_only_for_volume(system), within=35)


async def _waits_only_for_volume(system: System) -> bool:
    status = await system.status("CloudServer", "shop")
    return str(status.get("message")).startswith("Waiting: BlockStorage default/shop does not exist. Create ")


async def test_a_set_with_a_missing_boot_volume_can_be_deleted() -> None:
    async with running_system() as system:
        await missing_boot_volume(system)
        status = await system.status("CloudServer", "shop")
        assert (status["phase"], status.get("resourceID")) == ("Pending", None)
        assert not await system.calls(method="POST", path="cloudServers")
        await delete_all(system, seeded_rng(11))
        await assert_no_rejected_writes(system)


async def test_a_pending_server_can_be_deleted() -> None:
    async with running_system() as system:
        await missing_boot_volume(system)
        before = len(await system.writes())
        await system.delete("CloudServer", "shop")

        async def gone() -> bool:
            return await system.get("CloudServer", "shop") is None

        assert await system.seconds_until(gone, within=10) < 5
        assert len(await system.writes()) == before, "nothing was made, so nothing is deleted"


async def test_a_pending_server_is_created_when_its_boot_volume_exists() -> None:
    async with running_system() as system:
        await missing_boot_volume(system)
        await apply_all(system, [i for i in stack_of("server") if i["kind"] == "BlockStorage"], seeded_rng(0))
        assert len(await system.resources("CloudServer")) == 1


@pytest.mark.parametrize("namespaces", [["default"], ["net", "apps"]], ids=["one namespace", "two namespaces"])
async def test_deleting_the_project_deletes_everything_in_order(namespaces: list[str]) -> None:
    """The operator deletes the children first and sends the parent's DELETE when all of them are gone."""
    async with running_system() as system:
        items = spread_over_namespaces(stack_of("full"), namespaces)
        await apply_all(system, items, seeded_rng(21))
        await system.delete("Project", "shop", items[0]["metadata"]["namespace"])
        await until_all_deleted(system)
        await assert_no_rejected_writes(system)
        deletes = [c["path"] for c in await system.writes() if c["method"] == "DELETE"]
        assert len(deletes) == len(items)
        assert deletes[-1].count("/") == 2, "the project comes last"
        assert "cloudServers" in deletes[0], "the server comes first"
