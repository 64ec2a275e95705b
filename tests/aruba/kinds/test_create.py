"""Every kind: create, delete, missing references, boolean API options and a crash (protocol §15.2)."""

from __future__ import annotations

import asyncio

import pytest

from tests.aruba.kinds.data import kind_data
from tests.aruba.kinds.samples import sample_with_dependencies
from tests.support import kinds
from tests.support.apply_and_delete import all_active_and_ready, apply_all, delete_all, seeded_rng
from tests.support.checks import assert_no_duplicates, assert_no_rejected_writes, condition, owner_tags
from tests.support.console import last_call_number
from tests.support.declared_flags import declared_flags
from tests.support.manifests import KIND_BY_REFERENCE_FIELD, cloud_object, name_of, ref, references
from tests.support.system import HOOKS, System, running_system
from tests.support.types import Object


async def create_until_active(system: System, items: list[Object]) -> Object:
    """Creates the objects and waits until all are Active. Returns the last one."""
    await system.apply(*items)
    await system.until(lambda: all_active_and_ready(system))
    live = await system.get(items[-1]["kind"], name_of(items[-1]))
    assert live is not None
    return live


def expected_resource_count(items: list[Object]) -> int:
    return sum(1 + kind_data(item["kind"]).extra_resources for item in items)  # the cloud adds resources to some kinds


@pytest.mark.parametrize("full", [False, True], ids=["minimal", "full"])
@pytest.mark.parametrize("kind", kinds.WITH_ID)
@pytest.mark.sample(16)
async def test_an_object_is_created_and_deleted(kind: str, full: bool) -> None:
    items = sample_with_dependencies(kind, full)  # the kind's minimal or full sample comes last
    async with running_system() as system:
        live = await create_until_active(system, items)
        [row] = [row for row in await system.resources(kind) if row["id"] == live["status"]["resourceID"]]
        assert row["name"] == name_of(live)
        assert len(owner_tags(row)) == 1
        sent_tags = {*row["tags"], *row.get("droppedTags", ())}  # the cloud drops the tags of a SecurityRule
        assert sent_tags - owner_tags(row) == set(live["spec"].get("tags", ()))
        assert len(await system.resources()) == expected_resource_count(items)
        await assert_no_rejected_writes(system)  # the cloud has accepted every write
        await delete_all(system, seeded_rng(1))  # in a random order; checks that the cloud has no leftovers


@pytest.mark.quick
@pytest.mark.parametrize("kind", kinds.IN_A_PROJECT)
async def test_an_object_waits_for_its_references(kind: str) -> None:
    """The object is Pending, names what is missing, and sends nothing. It continues soon after the references exist."""
    items = [*kinds.prerequisites(kind), kinds.subject(kind)]
    referenced = [f"{KIND_BY_REFERENCE_FIELD[field]} default/{ref['name']}" for field, ref in references(items[-1])]
    async with running_system() as system:
        await system.apply(items[-1])
        await asyncio.sleep(40)  # time for a wrong request
        status = await system.status(kind, name_of(items[-1]))
        assert (status["phase"], status.get("resourceID")) == ("Pending", None)
        assert [name for name in referenced if name not in status["message"]] == []
        assert await system.calls() == []
        await system.apply(*items[:-1])
        await system.until(lambda: all_active_and_ready(system), within=30)
        assert len(await kinds.create_requests(system, kind)) == 1
        await assert_no_rejected_writes(system)


async def test_a_waiting_server_names_its_failed_data_volume_beside_its_missing_subnet() -> None:
    async with running_system() as system:
        await kinds.create_prerequisites(system, "CloudServer")
        # The volume fails because its tag is too short.
        await system.apply(cloud_object("BlockStorage", "data", kinds.subject("BlockStorage", tags=["abc"])["spec"]))
        await system.until_reason("BlockStorage", "data", "IntentionValidationFailed")
        spec = {"subnetReferences": [ref("missing")], "dataVolumeReferences": [ref("data")]}
        await system.apply(kinds.subject("CloudServer", **spec))
        await asyncio.sleep(10)
        ready = condition(await kinds.live_subject(system, "CloudServer"), "Ready")
        assert ready["reason"] == "DependencyFailed"
        assert "Subnet default/missing does not exist; BlockStorage default/data has failed" in ready["message"]


@pytest.mark.quick
@pytest.mark.parametrize("kind", kinds.WITH_ID)
async def test_a_crash_after_the_post_creates_no_second_resource(kind: str) -> None:
    """The response is lost and the process dies. The next replica finds the resource and creates no other."""
    items = [*kinds.prerequisites(kind), kinds.subject(kind)]
    async with running_system() as system:
        if items[:-1]:
            await create_until_active(system, items[:-1])
        collection = kinds.collection_pattern(kind)
        await system.inject_faults(
            {"match": {"method": "POST", "path": collection}, "times": 1, "then": {"drop": "after"}}
        )
        await system.apply(items[-1])
        await system.until(lambda: kinds.was_create_sent(system, kind), every=0.01)
        system.net.cut(HOOKS)  # drops the running calls of the webhooks, and refuses new ones
        system.operator.limiter.cancel_all()  # ends the running passes, as the death of the process does
        await asyncio.sleep(3)
        replica = system.start_hooks()
        await system.until(lambda: all_active_and_ready(system), within=120)
        assert len(await kinds.create_requests(system, kind)) == 1
        assert len(await system.resources()) == expected_resource_count(items)
        await assert_no_duplicates(system)
        replica.limiter.cancel_all()  # cleanup: ends the passes of the new replica


@pytest.mark.parametrize("kind", kinds.WITH_ID)
async def test_create_and_delete_contain_every_flag_that_the_api_declares(kind: str) -> None:
    """The operator sends each boolean option, since the cloud's defaults can be dangerous (aruba-api.md §8.10)."""
    async with running_system() as system:
        since = await last_call_number(system)
        await kinds.create_subject(system, kind)
        await system.delete(kind, kinds.name(kind))
        await system.until(lambda: kinds.is_subject_gone(system, kind))
        posts = await kinds.create_requests(system, kind)
        deletes = [call for call in await system.writes(since) if call["method"] == "DELETE"]
        assert (len(posts), len(deletes)) == (1, 1)
        for call in (*posts, *deletes):
            members, query = declared_flags(call["method"], call["path"])  # the booleans in the OpenAPI files
            sent = (call["requestBody"] or {}).get("properties", {})
            unset = members - set(kind_data(kind).flags_from_spec)  # those that the spec does not set
            assert {name: sent.get(name) for name in unset} == dict.fromkeys(unset, False)
            assert {name: call["query"].get(name) for name in query} == dict.fromkeys(query, "false")


@pytest.mark.kinds(*kinds.WITH_ID)
async def test_all_kinds_are_created_and_deleted_together() -> None:
    needed = (item for kind in kinds.WITH_ID for item in (*kinds.prerequisites(kind), kinds.subject(kind)))
    items = list({(item["kind"], name_of(item)): item for item in needed}.values())
    async with running_system() as system:
        await apply_all(system, items, seeded_rng(2))
        assert len(await system.resources()) == expected_resource_count(items)
        await delete_all(system, seeded_rng(3))
        await assert_no_rejected_writes(system)
