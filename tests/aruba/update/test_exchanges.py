"""Tests that one apply can exchange the addresses, volumes or jobs of servers without a deadlock or needless detach."""

from __future__ import annotations

import asyncio
from collections.abc import AsyncIterator, Mapping
from contextlib import asynccontextmanager
from typing import Any

import pytest

from tests.support import kinds
from tests.support.checks import condition
from tests.support.cloud_plans import plan_report
from tests.support.console import last_call_number
from tests.support.faults import inject, matching
from tests.support.manifests import name_of, ref
from tests.support.resizing import OLD_FLAVOR, servers
from tests.support.shop import renamed
from tests.support.stacks import stack_of
from tests.support.system import CLOUD, System, running_system
from tests.support.types import Object

Layout = Mapping[str, str]
"""Maps servers to attachments: `{"a": "b"}` gives server-a address-b and data-b, and `{"a": ""}` gives it neither."""
SERVER = "CloudServer"
HIDDEN_LINKS = {"serverLinks": "null", "backLinks": "null"}
"""Quirks that hide `linkedResources` of a server (`serverLinks`) and of what is attached to it (`backLinks`)."""
INITIAL_LAYOUT = {"a": "a", "b": "b"}
SWAPPED_LAYOUT = {"a": "b", "b": "a"}
RESIZE = {"flavorName": OLD_FLAVOR, "resizePolicy": "Replace"}  # differs from the flavor of the subject
SAMPLED = pytest.mark.sample(1)


def server(name: str, letter: str, **spec: Any) -> Object:
    """Returns a server with the address and data volume of this letter, or with neither if the letter is empty."""
    attached = {
        "bootVolumeReference": ref(f"boot-{name}"),
        "elasticIPReference": ref(f"address-{letter}") if letter else None,
        "dataVolumeReferences": [ref(f"data-{letter}")] if letter else [],
    }
    return renamed(kinds.subject(SERVER, **attached | spec), f"server-{name}")


@asynccontextmanager
async def running_with_servers(layout: Layout, **quirks: Any) -> AsyncIterator[System]:
    """Starts a system with three addresses, three data volumes, and the servers of the layout."""
    async with running_system() as system:
        await system.set_quirks(**quirks)
        data = stack_of("full")[-2]  # the manifest of a data volume
        await system.apply(
            *(item for item in kinds.prerequisites(SERVER) if item["kind"] not in ("BlockStorage", "ElasticIP"))
        )
        for letter in "abc":
            boot, address = kinds.subject("BlockStorage"), kinds.subject("ElasticIP")
            await system.apply(renamed(boot, f"boot-{letter}"), renamed(address, f"address-{letter}"))
            await system.apply(renamed(data, f"data-{letter}"))
        await apply_layout(system, layout)
        await until_attached(system, layout)
        yield system


async def apply_layout(system: System, layout: Layout, **spec: Any) -> None:
    """Creates or edits the servers of the layout."""
    for item in (server(name, letter, **spec) for name, letter in layout.items()):
        if await system.get(SERVER, item["metadata"]["name"]):
            await system.patch(SERVER, item["metadata"]["name"], {"spec": item["spec"]})
        else:
            await system.apply(item)


def attachments_in_cloud(system: System) -> dict[str, set[str]]:
    """Returns the names of the address and data volumes that each server has in the cloud."""
    linked = {row.name: (*row.linked("ElasticIP"), *row.linked("BlockStorage")) for row in servers(system)}
    return {name: {item.name for item in items if "boot" not in item.name} for name, items in linked.items()}


def expected_attachments(layout: Layout) -> dict[str, set[str]]:
    return {
        f"server-{name}": {f"address-{letter}", f"data-{letter}"} if letter else set()
        for name, letter in layout.items()
    }


async def until_attached(system: System, layout: Layout) -> None:
    async def is_done() -> bool:
        is_ready = all(condition(item, "Ready").get("status") == "True" for item in await system.list(SERVER))
        return is_ready and await system.all_active()

    await system.until(is_done, within=300, every=2)
    assert attachments_in_cloud(system) == expected_attachments(layout)


@pytest.mark.parametrize(
    ("before", "after", "spec", "quirks"),
    [
        (INITIAL_LAYOUT, SWAPPED_LAYOUT, {}, {}),
        pytest.param(INITIAL_LAYOUT, SWAPPED_LAYOUT, {}, HIDDEN_LINKS, marks=SAMPLED),
        pytest.param(INITIAL_LAYOUT, SWAPPED_LAYOUT, RESIZE, {"serverLinks": "empty"}, marks=SAMPLED),
        pytest.param(
            INITIAL_LAYOUT | {"c": "c"}, {"a": "b", "b": "c", "c": "a"}, {}, {"backLinks": "empty"}, marks=SAMPLED
        ),
        ({"a": "a", "b": ""}, {"b": "a", "a": ""}, RESIZE, HIDDEN_LINKS),
        pytest.param({"a": "a"}, {"b": "a", "a": "c"}, {}, {}, marks=SAMPLED),
    ],
    ids=["swap", "hidden links", "with a resize", "three servers", "move", "to a new server"],
)
async def test_an_exchange_of_attachments_finishes(before: Layout, after: Layout, spec: Object, quirks: Object) -> None:
    async with running_with_servers(before, **quirks) as system:
        result = await plan_report(system, *(server(name, letter, **spec) for name, letter in after.items()))
        assert result.data["problems"] == []
        await apply_layout(system, after, **spec)
        await until_attached(system, after)
        assert len(await system.calls(method="DELETE")) == (len(before) if spec else 0)  # a resize deletes each server


async def test_an_exchange_waits_for_a_suspended_server_and_finishes_although_the_timeout_has_passed() -> None:
    async with running_with_servers(INITIAL_LAYOUT) as system:
        for name in INITIAL_LAYOUT:
            await system.annotate(SERVER, f"server-{name}", timeout="30s")
        await apply_layout(system, {"a": "b"})
        await asyncio.sleep(60)
        await system.annotate(SERVER, "server-a", suspend="true")
        await apply_layout(system, {"b": "a"})
        await asyncio.sleep(60)
        assert attachments_in_cloud(system) == expected_attachments(INITIAL_LAYOUT)
        await system.annotate(SERVER, "server-a", suspend=None)
        await until_attached(system, SWAPPED_LAYOUT)


async def test_a_server_keeps_its_address_while_the_user_of_its_new_address_waits_for_a_third_server() -> None:
    async with running_with_servers(INITIAL_LAYOUT | {"c": "c"}) as system:
        since = await last_call_number(system)
        await apply_layout(system, {"a": "b", "b": "c"})
        await asyncio.sleep(60)
        assert await system.writes(since) == []


async def test_a_server_keeps_its_address_if_the_address_that_it_should_get_is_protected() -> None:
    async with running_with_servers(INITIAL_LAYOUT) as system:
        await system.annotate("ElasticIP", "address-b", deletion_protection="true")
        await system.patch(SERVER, "server-b", {"spec": server("b", "a", dataVolumeReferences=[ref("data-a")])["spec"]})
        await system.patch(SERVER, "server-a", {"spec": {"elasticIPReference": ref("address-b")}})
        await asyncio.sleep(60)
        assert attachments_in_cloud(system) == expected_attachments(INITIAL_LAYOUT)


@pytest.mark.kinds(SERVER, "DBaaS")
async def test_a_server_does_not_detach_its_old_address_again_after_a_dbaas_has_taken_it() -> None:
    async with running_with_servers({"a": "a"}, **HIDDEN_LINKS) as system:

        async def suspend_once(cloud: Any, *request: Any) -> None:  # `cloud` is the simulator's ASGI app
            injection.remove()
            await system.annotate(SERVER, "server-a", suspend="true")
            await cloud(*request)

        injection = inject(system.net, CLOUD, suspend_once, matching("POST", "/cloudServers/"))
        await apply_layout(system, {"a": "a"}, elasticIPReference=ref("address-b"))
        missing = [item for item in kinds.prerequisites("DBaaS") if not await system.get(item["kind"], name_of(item))]
        await system.apply(*missing, kinds.subject("DBaaS", elasticIPReference=ref("address-a")))
        await asyncio.sleep(60)
        assert (await system.status("DBaaS", kinds.name("DBaaS")))["phase"] == "Active"
        since = await last_call_number(system)
        await system.annotate(SERVER, "server-a", suspend=None)
        await asyncio.sleep(60)
        assert await system.writes(since) == []
        assert condition(await system.get(SERVER, "server-a"), "Ready")["status"] == "True"


@pytest.mark.kinds("ScheduledJob")
async def test_two_scheduled_jobs_swap_their_servers() -> None:
    async with running_with_servers(INITIAL_LAYOUT, uniqueNames=True) as system:  # the cloud refuses a duplicate name
        jobs = {name: kinds.subject("ScheduledJob", serverReference=ref(f"server-{name}")) for name in "ab"}
        await system.apply_until_active(*(renamed(job, f"job-{name}") for name, job in jobs.items()))
        for name, other in SWAPPED_LAYOUT.items():
            await system.patch("ScheduledJob", f"job-{name}", {"spec": jobs[other]["spec"]})
        await system.until(system.all_active, within=100)
        for row in await system.resources("ScheduledJob"):
            [step] = system.simulator.world.store.find(row["id"]).properties["steps"]  # the job as the cloud stores it
            # The last letter of a job's name is its key in the layout.
            wanted = await system.status(SERVER, f"server-{SWAPPED_LAYOUT[row['name'][-1]]}")
            assert step["resourceUri"].endswith(wanted["resourceID"])
