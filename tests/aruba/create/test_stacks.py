"""Whole stacks, also the Go operator's sample sets, are created and deleted in random order.

Each test checks the simulated cloud: no duplicates, no leftovers, and no write that the cloud rejected.
"""

from __future__ import annotations

from zlib import crc32

import pytest

from tests.support.apply_and_delete import apply_all, delete_all, seeded_rng, until_all_deleted
from tests.support.checks import assert_no_rejected_writes, is_active_and_ready, phase_conditions
from tests.support.console import last_call_number
from tests.support.go_manifests import SAMPLE_SETS, read_manifests
from tests.support.kinds import delete_subject, until_message
from tests.support.manifests import spread_over_namespaces
from tests.support.shared_scenarios import create_and_delete_shuffled
from tests.support.stacks import stack_of
from tests.support.system import running_system
from tests.support.types import Object


async def create_and_delete(items: list[Object], seed: int) -> None:
    print(f"order seed {seed}")  # noqa: T201 - pytest shows it with the failure
    async with running_system(seed=seed) as system:
        await create_and_delete_shuffled(system, items, seed)


@pytest.mark.core
async def test_the_full_stack_is_created_and_deleted() -> None:
    await create_and_delete(stack_of("full"), seed=10)  # a server with all that it needs, and a data volume


@pytest.mark.parametrize("first_set", range(4))
@pytest.mark.sample(1)
async def test_the_go_operators_sample_sets_are_created_and_deleted(first_set: int, subtests: pytest.Subtests) -> None:
    """Each case takes every fourth set."""
    for name, files in list(SAMPLE_SETS.items())[first_set::4]:
        with subtests.test(name):
            await create_and_delete(read_manifests(files), seed=crc32(name.encode()))


async def test_a_stack_with_a_missing_boot_volume_can_be_deleted() -> None:
    async with running_system() as system:
        await system.apply(*stack_of("no-boot-volume"))

        async def others_active() -> bool:
            return all(is_active_and_ready(item) for item in await system.objects() if item["kind"] != "CloudServer")

        await system.until(others_active)
        await until_message(
            system, "CloudServer", "Waiting: BlockStorage default/shop does not exist. Create ", within=35
        )
        status = await system.status("CloudServer", "shop")
        assert (status["phase"], status.get("resourceID")) == ("Pending", None)
        assert not await system.calls(method="POST", path="cloudServers")
        since = await last_call_number(system)
        await delete_subject(system, "CloudServer", within=4.5)  # less than the setting deletion-delay (5 s)
        assert await system.writes(since) == []
        await delete_all(system, seeded_rng(11))
        await assert_no_rejected_writes(system)


@pytest.mark.parametrize("namespaces", [["default"], ["net", "apps"]], ids=["one namespace", "two namespaces"])
@pytest.mark.sample(1)
async def test_deleting_the_project_deletes_everything_in_order(namespaces: list[str]) -> None:
    """Children are deleted before their owner. `phase_conditions` are all conditions except Ready and Stalled."""
    async with running_system() as system:
        items = spread_over_namespaces(stack_of("full"), namespaces)
        await apply_all(system, items, seeded_rng(21))
        reasons = {entry["reason"] for item in await system.objects() for entry in phase_conditions(item).values()}
        assert reasons == {"Synchronized"}, "no condition of a former phase says that it is still in progress"
        await system.delete("Project", "shop", items[0]["metadata"]["namespace"])
        await until_all_deleted(system)
        await assert_no_rejected_writes(system)
        deletes = [call["path"] for call in await system.writes() if call["method"] == "DELETE"]
        assert len(deletes) == len(items)
        assert deletes[-1].count("/") == 2, "the project comes last"  # /projects/<ID>
        assert "cloudServers" in deletes[0], "the server comes first"
