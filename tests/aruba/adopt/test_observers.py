"""An object with `mode: observe` finds its resource by name, and never gets in the way of the resource's manager."""

from __future__ import annotations

import asyncio

import pytest

from tests.support import shop
from tests.support.cloud_commands import run_command
from tests.support.cloud_plans import exit_codes, plan_report
from tests.support.console import last_call_number, open_port
from tests.support.manifests import cloud_object
from tests.support.shop import apply_and_wait, renamed
from tests.support.system import System, running_system
from tests.support.types import Object

pytestmark = pytest.mark.kinds("Subnet", "BlockStorage")
GUEST = "guest"
SHARED = {"name": "shared"}
OWN_FIELDS = ("passwordFrom", "connectionSecret")
SPECS = {
    "Project": {},
    "VPC": {"projectReference": SHARED},
    "Subnet": {"vpcReference": SHARED, "cidr": "10.9.1.0/24"},
    "BlockStorage": {"projectReference": SHARED},
}


def stack(namespace: str = "default", **annotations: str) -> list[Object]:
    return [cloud_object(kind, "shared", spec, namespace, **annotations) for kind, spec in SPECS.items()]


async def ids_in(system: System, namespace: str) -> list[str | None]:
    return [(await system.status(kind, "shared", namespace)).get("resourceID") for kind in SPECS]


async def until_observed(system: System, **annotations: str) -> None:
    if await system.get("Project", "shared") is None:
        await apply_and_wait(system, *stack())
    await apply_and_wait(system, *stack(GUEST, mode="observe", **annotations))
    assert await ids_in(system, GUEST) == await ids_in(system, "default")


async def delete_guests(system: System) -> None:
    for kind in SPECS:
        await system.delete(kind, "shared", GUEST)

    async def are_gone() -> bool:
        return all(item["metadata"]["namespace"] != GUEST for item in await system.objects())

    await system.until(are_gone, within=120)


@pytest.mark.quick
async def test_nested_objects_find_their_resources_and_delete_none_of_them() -> None:
    async with running_system() as system:
        await apply_and_wait(system, *stack())
        await system.ensure_namespace(GUEST)
        since = await last_call_number(system)
        assert exit_codes(await plan_report(system, *stack(GUEST, mode="observe"))) == (0, 0)
        await until_observed(system, delete_policy="delete")
        subnet = await system.get("Subnet", "shared", GUEST)
        assert subnet["status"]["origin"] == "Observed"
        assert "arubacloud.com/resource-id" not in subnet["metadata"]["annotations"]
        await delete_guests(system)
        assert await system.writes(since) == []


@pytest.mark.quick
@pytest.mark.parametrize("policy", ["never", "always"])
async def test_an_object_forgets_the_resource_when_the_mode_ends(policy: str) -> None:
    async with running_system() as system:
        await until_observed(system, delete_policy="delete", adoption_policy=policy)
        since = await last_call_number(system)
        for kind in reversed(SPECS):
            await system.annotate(kind, "shared", GUEST, mode=None)
            await asyncio.sleep(10)
            status = await system.status(kind, "shared", GUEST)
            assert "belongs to" in status["message"]
            assert "resourceID" not in status
        await delete_guests(system)
        assert await system.writes(since) == []


@pytest.mark.quick
async def test_a_resource_without_a_manager_is_kept_if_the_mode_ends_during_the_deletion() -> None:
    async with running_system() as system:
        await system.admin("POST", "resources", {"kind": "Project", "name": "shared"})
        await apply_and_wait(system, stack(mode="observe", delete_policy="delete")[0])
        await system.delete("Project", "shared")
        await system.annotate("Project", "shared", mode=None)
        await system.until(system.all_gone)
        assert await system.writes(0) == []


@pytest.mark.core
async def test_the_manager_deletes_and_recreates_a_resource_and_the_observer_follows() -> None:
    async with running_system() as system:
        await until_observed(system)
        await system.delete("BlockStorage", "shared")
        await system.until_gone("BlockStorage", "shared", within=120)
        await system.annotate("BlockStorage", "shared", GUEST, reconcile_at="1")
        await asyncio.sleep(120)
        assert "Would send POST" in (await system.status("BlockStorage", "shared", GUEST))["message"]
        await system.apply(stack()[-1])
        await asyncio.sleep(30)
        await system.annotate("BlockStorage", "shared", GUEST, reconcile_at="2")
        await asyncio.sleep(10)
        assert await ids_in(system, GUEST) == await ids_in(system, "default")


@pytest.mark.quick
async def test_an_observer_neither_blocks_an_adoption_nor_the_deletion_of_its_owner() -> None:
    async with running_system() as system:
        project, *_, volume = stack()
        await apply_and_wait(system, project)
        project_id = (await system.status("Project", "shared"))["resourceID"]
        await system.admin("POST", "resources", {"kind": "BlockStorage", "projectId": project_id, "name": "shared"})
        await apply_and_wait(system, renamed(volume, "watcher", mode="observe", resource_name="shared"))
        await apply_and_wait(system, renamed(volume, "shared", adoption_policy="if-unowned", delete_policy="delete"))
        await system.delete("Project", "shared")
        await system.until(system.all_gone, within=300)
        assert await system.resources() == []


@pytest.mark.quick
async def test_an_observer_hands_nothing_over() -> None:
    async with running_system() as system:
        await system.admin("POST", "resources", {"kind": "Project", "name": "shared"})
        await apply_and_wait(system, stack(mode="observe")[0])
        await system.apply(cloud_object("Project", "taker", {}, moved_from="shared"))
        await asyncio.sleep(60)
        assert "resourceID" not in await system.status("Project", "taker")


@pytest.mark.quick
async def test_the_mode_of_a_namespace_finds_resources_only_under_an_adoption_policy() -> None:
    """The access policy cannot see that mode, so it could not ask for the permission to adopt."""
    async with running_system() as system:
        await system.admin("POST", "resources", {"kind": "Project", "name": "shared"})
        await system.ensure_namespace("default")
        await system.annotate("Namespace", "default", mode="observe")
        await system.apply(stack()[0])
        await system.until_reason("Project", "shared", "AlreadyExists")
        await system.annotate("Namespace", "default", adoption_policy="if-unowned")
        await system.until_reason("Project", "shared", "Available")


@pytest.mark.core
async def test_an_own_subnet_in_an_observed_vpc_is_created_and_deleted() -> None:
    async with running_system() as system:
        await until_observed(system)
        await apply_and_wait(system, cloud_object("Subnet", "ours", SPECS["Subnet"] | {"cidr": "10.9.2.0/24"}, GUEST))
        await system.delete("Subnet", "ours", GUEST)
        await delete_guests(system)
        assert [row["name"] for row in await system.resources()] == ["shared"] * len(SPECS)


@pytest.mark.core
@pytest.mark.kinds("DBaaSGrant", "SecurityRule")
async def test_databases_are_found_without_a_password_and_a_group_reports_no_rules() -> None:
    async with running_system() as system:
        await apply_and_wait(system, *shop.network(), *shop.database_server())
        await open_port(system, "their-rule", 22)
        since = await last_call_number(system)
        guests = []
        for item in (*shop.network(), *shop.database_server()):
            spec = {name: value for name, value in item["spec"].items() if name not in OWN_FIELDS}
            spec |= {name: {"name": "shop"} for name in spec if name.endswith("Reference")}
            guests.append(cloud_object(item["kind"], "shop", spec, GUEST, mode="observe"))
        await apply_and_wait(system, *guests)
        report = await plan_report(system, *guests)
        assert (report.lines, exit_codes(report)) == ([], (0, 0))
        assert await system.writes(since) == []


@pytest.mark.core
async def test_undelete_does_not_turn_an_observer_into_an_adopter(monkeypatch, tmp_path) -> None:
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("XDG_STATE_HOME", str(tmp_path))
    async with running_system() as system:
        await until_observed(system)
        await system.delete("VPC", "shared", GUEST)
        await asyncio.sleep(20)
        assert await run_command(system, f"undelete vpc/shared -n {GUEST}") == 0
        await asyncio.sleep(20)
        assert (await system.status("VPC", "shared", GUEST))["origin"] == "Observed"
