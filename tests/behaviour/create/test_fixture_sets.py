"""The Go operator's fixture sets (go §4.1), created and deleted in random order.

Each test checks the simulated cloud: no duplicates, no leftovers, no rejected writes.
"""

from __future__ import annotations

from typing import Any
from zlib import crc32

import pytest

from tests.support.apply_and_delete import apply_all, delete_all, ended, order
from tests.support.checks import no_refusals, phases, settled
from tests.support.house import House, running_house
from tests.support.manifests import fixture_set, spread
from tests.support.shared_scenarios import whole

Object = dict[str, Any]
SETS = "Test1 Test1_01 Test_kp_00 Test_eip_00 Test2 Test12_00 Test3 Test4 Test5 Test6 Test7 Test8 Test9 Test10".split()


async def create_and_delete(items: list[Object], seed: int) -> None:
    print(f"order seed {seed}")  # noqa: T201 - pytest shows it with the failure
    async with running_house(seed=seed) as house:
        await whole(house, items, seed)


@pytest.mark.parametrize("name", ["Test10", *(pytest.param(name, marks=pytest.mark.sweep) for name in SETS[:-1])])
async def test_a_fixture_set_is_created_and_deleted(name: str) -> None:
    await create_and_delete(fixture_set(name), crc32(name.encode()))


@pytest.mark.sweep
async def test_a_server_without_elastic_ip() -> None:
    items = [item for item in fixture_set("Test10") if item["kind"] != "ElasticIP"]
    del items[-1]["spec"]["elasticIPReference"]
    assert items[-1]["kind"] == "CloudServer"
    await create_and_delete(items, 3)


@pytest.mark.sweep
async def test_references_across_three_namespaces() -> None:
    await create_and_delete(spread(fixture_set("Test10"), ["net", "apps", "keys"]), 4)


async def test_conditions_of_former_phases_are_synchronized() -> None:
    """No condition of a former phase says that it is still in progress (go §2.1)."""
    async with running_house() as house:
        await apply_all(house, fixture_set("Test10"), order(5))
        found = {(i["kind"], name): c["reason"] for i in await house.objects() for name, c in phases(i).items()}
        assert {key: reason for key, reason in found.items() if reason != "Synchronized"} == {}


async def missing_boot_volume(house: House) -> None:
    """Applies the set Test11 and waits until only the server is Pending, since its boot volume is missing."""
    await house.apply(*fixture_set("Test11"))

    async def others_active() -> bool:
        return all(settled(i) for i in await house.objects() if i["kind"] != "CloudServer")

    await house.until(others_active)
    await house.until(lambda: _waits_only_for_volume(house), within=35)


async def _waits_only_for_volume(house: House) -> bool:
    status = await house.status("CloudServer", "shop")
    return str(status.get("message")).startswith("Waiting: BlockStorage default/shop does not exist. Create ")


async def test_a_set_with_a_missing_boot_volume_can_be_deleted() -> None:
    async with running_house() as house:
        await missing_boot_volume(house)
        status = await house.status("CloudServer", "shop")
        assert (status["phase"], status.get("resourceID")) == ("Pending", None)
        assert not await house.calls(method="POST", path="cloudServers")
        await delete_all(house, order(11))
        await no_refusals(house)


async def test_a_pending_server_can_be_deleted() -> None:
    async with running_house() as house:
        await missing_boot_volume(house)
        before = len(await house.writes())
        await house.delete("CloudServer", "shop")

        async def gone() -> bool:
            return await house.get("CloudServer", "shop") is None

        assert await house.until(gone, within=10) < 5
        assert len(await house.writes()) == before, "nothing was made, so nothing is deleted"


async def test_a_pending_server_is_created_when_its_boot_volume_exists() -> None:
    async with running_house() as house:
        await missing_boot_volume(house)
        await apply_all(house, [i for i in fixture_set("Test9") if i["kind"] == "BlockStorage"], order(0))
        assert len(await house.resources("CloudServer")) == 1


@pytest.mark.sweep
@pytest.mark.parametrize("namespaces", [["default"], ["net", "apps"]], ids=["one namespace", "two namespaces"])
async def test_deleting_the_project_deletes_everything_in_order(namespaces: list[str]) -> None:
    """S21: the operator deletes the children first and sends the parent's DELETE when all of them are gone."""
    async with running_house() as house:
        items = spread(fixture_set("Test10"), namespaces)
        await apply_all(house, items, order(21))
        await house.delete("Project", "shop", items[0]["metadata"]["namespace"])
        await ended(house)
        await no_refusals(house)
        deletes = [c["path"] for c in await house.writes() if c["method"] == "DELETE"]
        assert len(deletes) == len(items)
        assert deletes[-1].count("/") == 2, "the project comes last"
        assert "cloudServers" in deletes[0], "the server comes first"
