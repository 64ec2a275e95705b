"""The servers of a project are replaced one at a time."""

from __future__ import annotations

import asyncio

import pytest

from tests.support.cloud_plans import plan_report
from tests.support.fleet import fleet, node, node_names, running_servers, watching_downtime
from tests.support.resizing import NEW_FLAVOR, OLD_FLAVOR, boot_volume, until_server_has_reason
from tests.support.shop import apply_and_wait, renamed, until_all_ready
from tests.support.stacks import stack_of
from tests.support.system import System, running_system

NAMES = node_names(3)
RESIZE = {"flavorName": NEW_FLAVOR, "resizePolicy": "Replace"}


async def edit_all(system: System, names: list[str], **spec: object) -> None:
    for name in names:
        await system.patch("CloudServer", name, {"spec": spec})


def flavors(system: System) -> dict[str, str]:
    return {name: server.properties["flavorName"] for name, server in running_servers(system).items()}


async def until_all_have(system: System, flavor: str, names: list[str] = NAMES) -> None:
    await system.until(lambda: flavors(system) == dict.fromkeys(names, flavor), within=600, every=1)
    await until_all_ready(system)


@pytest.mark.core
@pytest.mark.parametrize(("limit", "replicas"), [(None, 2), (2, 1)])
async def test_one_edit_takes_only_the_allowed_number_of_servers_down_in_the_order_of_their_names(limit, replicas):
    async with running_system(replicas=replicas) as system:
        await apply_and_wait(system, *fleet(3, limit))
        async with watching_downtime(system, NAMES) as downtime:
            await edit_all(system, NAMES[::-1], **RESIZE)
            await until_all_have(system, NEW_FLAVOR)
        assert len(downtime.most_down) == (limit or 1)
        assert downtime.order[-1] == "node-3"
        assert limit or downtime.order == NAMES


@pytest.mark.core
async def test_a_refused_flavor_stops_at_the_first_server_and_a_revert_ends_the_wait():
    async with running_system() as system:
        await apply_and_wait(system, *fleet(3))
        await system.set_quirks(trialAccount=True)
        async with watching_downtime(system, NAMES) as downtime:
            await edit_all(system, NAMES, **RESIZE)
            status = await until_server_has_reason(system, "WaitingForTurn", "node-3", "See the message of")
            assert "Waiting until CloudServer default/node-1 is replaced and Ready" in status["message"]
            plan = await plan_report(system, node("node-2", **RESIZE))
            assert any("Waiting until CloudServer default/node-1" in str(line) for line in plan.lines)
            await edit_all(system, NAMES, flavorName=OLD_FLAVOR, resizePolicy=None)
            await until_all_have(system, OLD_FLAVOR)
        assert downtime.order == ["node-1"]


async def test_a_long_wait_is_no_timeout_and_writes_no_status():
    async with running_system() as system:
        await apply_and_wait(system, *fleet(2))
        await system.set_quirks(trialAccount=True)
        await edit_all(system, NAMES[:2], **RESIZE)
        await until_server_has_reason(system, "WaitingForTurn", "node-2", "See the message of")
        before = await system.get("CloudServer", "node-2")
        await asyncio.sleep(900)
        assert await system.get("CloudServer", "node-2") == before


async def test_deleting_the_failed_server_lets_the_next_one_begin():
    async with running_system() as system:
        await apply_and_wait(system, *fleet(2))
        await system.set_quirks(trialAccount=True)
        await edit_all(system, NAMES[:2], **RESIZE)
        await until_server_has_reason(system, "WaitingForTurn", "node-2", "See the message of")
        await system.delete("CloudServer", "node-1")
        await system.until_gone("CloudServer", "node-1")
        await system.set_quirks(trialAccount=False)
        await until_all_have(system, NEW_FLAVOR, ["node-2"])


@pytest.mark.parametrize("annotation", [{"deletion_protection": "true"}, {"suspend": "true"}, {"mode": "observe"}])
async def test_a_server_that_leaves_the_queue_holds_no_other_server_back(annotation):
    async with running_system() as system:
        await apply_and_wait(system, *fleet(3))
        await edit_all(system, NAMES, **RESIZE)
        await until_server_has_reason(system, "WaitingForTurn", "node-2", "node-1")
        await system.annotate("CloudServer", "node-2", **annotation)
        expected = {"node-1": NEW_FLAVOR, "node-2": OLD_FLAVOR, "node-3": NEW_FLAVOR}
        await system.until(lambda: flavors(system) == expected, within=300, every=1)


async def test_the_old_object_of_a_renamed_server_does_not_keep_its_place_in_the_queue():
    async with running_system() as system:
        await apply_and_wait(system, *fleet(3))
        async with watching_downtime(system, NAMES) as downtime:
            await edit_all(system, NAMES, **RESIZE)
            await until_server_has_reason(system, "WaitingForTurn", "node-2", "node-1")
            await system.apply(renamed(node("node-2", **RESIZE), "other", moved_from="node-2", resource_name="node-2"))
            await system.until(lambda: flavors(system).get("node-3") == NEW_FLAVOR, within=600, every=1)
        assert len(downtime.most_down) == 1


async def test_servers_of_different_projects_do_not_wait_for_each_other():
    async with running_system() as system:
        await apply_and_wait(system, *stack_of("server", "first"), *stack_of("server", "second"))
        async with watching_downtime(system, ["first", "second"]) as downtime:
            await edit_all(system, ["first", "second"], flavorName="CSO2A4", resizePolicy="Replace")
            await until_all_have(system, "CSO2A4", ["first", "second"])
        assert len(downtime.most_down) == 2


async def test_rebuilds_with_new_boot_volumes_take_turns_too():
    async with running_system() as system:
        await apply_and_wait(system, *fleet(3))
        async with watching_downtime(system, NAMES) as downtime:
            for name in NAMES:
                await system.apply(boot_volume(f"{name}-next", image="DE12-001"))
                await edit_all(system, [name], rebuildPolicy="Replace", bootVolumeReference={"name": f"{name}-next"})
            await system.until(lambda: len(downtime.order) == 3, within=600)
            await until_all_ready(system)
        assert len(downtime.most_down) == 1


@pytest.mark.core
async def test_the_plan_shows_the_order_and_only_the_changed_field():
    async with running_system() as system:
        await apply_and_wait(system, *fleet(3))
        plan = await plan_report(system, *reversed(fleet(3, **RESIZE)))
        lines = [str(line) for line in plan.lines]
        heads = [line.split()[:3:2] for line in lines if line.startswith(("-", "+"))]
        assert heads == [[sign, f"default/{name}"] for name in NAMES for sign in "-+"]
        assert [line for line in lines if "this begins after" in line] == [
            f"    this begins after CloudServer default/{name} is replaced and Ready" for name in NAMES[:2]
        ]
        assert {name for change in plan.data["changes"] for name in change["fields"]} == {"flavorName"}
        assert plan.succeeds


async def test_the_plan_of_one_server_includes_the_replacement_that_it_waits_for():
    async with running_system() as system:
        await apply_and_wait(system, *fleet(2))
        await edit_all(system, ["node-2"], **RESIZE)
        await until_server_has_reason(system, "Resizing", "node-2", "deleted")
        await system.stop_metacontroller()
        await asyncio.sleep(30)
        plan = await plan_report(system, node("node-1", **RESIZE))
        assert "    this begins after CloudServer default/node-2 is replaced and Ready" in plan.lines
        assert plan.succeeds


async def test_a_server_is_replaced_after_kubectl_replace_although_lists_omit_its_owner_tag():
    async with running_system() as system:
        await system.set_quirks(listsOmitTags=True)
        await apply_and_wait(system, *fleet(1))
        await system.replace(node("node-1"))
        await asyncio.sleep(400)  # until a listing has replaced the cached resource
        await system.replace(node("node-1", **RESIZE))
        await until_all_have(system, NEW_FLAVOR, ["node-1"])
