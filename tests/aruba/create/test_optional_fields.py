"""A manifest can use the optional fields of the API, and `import` finds them again. Refusals name the field."""

from __future__ import annotations

import asyncio
from typing import Any

import pytest

from tests.support import kinds
from tests.support.apply_and_delete import all_active_and_ready
from tests.support.checks import assert_no_rejected_writes, condition, is_active_and_ready
from tests.support.edits import edit, is_up_to_date, try_patch
from tests.support.importing import check_adoption, run_import
from tests.support.kinds import delete_subject, live_subject, until_message
from tests.support.stacks import stack_of
from tests.support.system import CLOUD, CLOUD_FOR_TESTS, System, running_system
from tests.support.types import Object

DHCP = {
    "range": {"start": "192.168.1.100", "count": 20},
    "routes": [{"address": "192.168.1.0/28", "gateway": "192.168.1.1"}],
    "dns": ["192.168.1.53", "192.168.1.54"],
}


def with_spec(item: Object, **spec: Any) -> Object:
    """Returns the manifest with these spec fields. None removes a field."""
    return item | {"spec": {name: value for name, value in (item["spec"] | spec).items() if value is not None}}


def properties_in_cloud(system: System, kind: str) -> Object:
    return next(item.properties for item in system.simulator.world.store if item.kind.name == kind)


async def create_with_spec(system: System, kind: str, **spec: Any) -> Object:
    await system.apply(with_spec(await kinds.create_prerequisites(system, kind), **spec))
    await system.until(lambda: all_active_and_ready(system))
    return await live_subject(system, kind)


@pytest.mark.parametrize(
    ("spec", "expected"),
    [
        ({"type": None}, ("Advanced", "192.168.1.0/24")),
        ({"type": "Basic", "cidr": None}, ("Basic", "192.168.0.0/24")),  # the range that the simulated cloud chooses
        ({"type": None, "cidr": None}, ("Basic", "192.168.0.0/24")),
    ],
)
async def test_the_cidr_implies_the_subnet_type_and_dhcp_is_on(spec: Object, expected: tuple[str, str]) -> None:
    async with running_system() as system:
        status = (await create_with_spec(system, "Subnet", dhcp=None, **spec))["status"]
        assert (properties_in_cloud(system, "Subnet")["type"], status["cidr"]) == expected
        assert (properties_in_cloud(system, "Subnet")["dhcp"]["enabled"], status.get("message")) == (True, None)


@pytest.mark.quick
async def test_a_basic_subnet_is_ready_with_a_warning_about_its_ignored_range() -> None:
    async with running_system() as system:
        message = (await create_with_spec(system, "Subnet", type="Basic"))["status"]["message"]
        assert "spec.cidr is 192.168.1.0/24, the cloud has 192.168.0.0/24" in message
        await asyncio.sleep(5)
        assert await system.event_messages(event_type="Warning") == [message]
        await edit(system, "Subnet", "cidr", None)
        await system.until(lambda: is_up_to_date(system, "Subnet"))
        assert "message" not in await system.status("Subnet", "shop")


async def test_dhcp_settings_are_sent_and_kept_by_a_put_and_cannot_be_edited() -> None:
    async with running_system() as system:
        await create_with_spec(system, "Subnet", dhcp=DHCP)
        await edit(system, "Subnet", "tags", ["other"])
        await system.until(lambda: is_up_to_date(system, "Subnet"))
        complete = {"enabled": True, **DHCP, "range": DHCP["range"] | {"last": "192.168.1.119"}}  # 20 addresses
        assert properties_in_cloud(system, "Subnet")["dhcp"] == complete
        for change in ({"dns": ["192.168.1.9"]}, {"routes": []}, {"range": {"count": 9}}):
            assert (await try_patch(system, "Subnet", {"dhcp": change})).status_code == 422


@pytest.mark.parametrize(
    ("spec", "text"),
    [
        ({"cidr": None}, "spec.cidr is needed for spec.type Advanced"),
        ({"type": "Basic", "dhcp": {"dns": DHCP["dns"]}}, "spec.dhcp.dns needs an Advanced subnet"),
        ({"dhcp": {"range": {"start": "192.168.1.250", "count": 20}}}, "is not inside spec.cidr"),
        ({"dhcp": {"range": {"start": "192.168.1.999", "count": 2}}}, "is not inside spec.cidr"),
    ],
)
async def test_a_subnet_with_inconsistent_settings_is_reported_and_not_created(spec: Object, text: str) -> None:
    async with running_system() as system:
        await system.apply(with_spec(await kinds.create_prerequisites(system, "Subnet"), **spec))
        await until_message(system, "Subnet", text)
        assert await kinds.create_requests(system, "Subnet") == []


async def test_a_server_can_take_the_zone_of_its_boot_volume() -> None:
    async with running_system() as system:
        zones = {"BlockStorage": {"zone": "ITBG-2"}, "CloudServer": {"zone": ""}}
        await system.apply(*(with_spec(item, **zones.get(item["kind"], {})) for item in stack_of("server")))
        await system.until(lambda: all_active_and_ready(system))
        assert properties_in_cloud(system, "CloudServer")["dataCenter"] == "ITBG-2"


async def test_a_volume_can_grow_if_the_cloud_shows_no_zone_and_the_spec_has_the_default_zone() -> None:
    async with running_system() as system:
        resource = (await create_with_spec(system, "BlockStorage"))["status"]["resourceID"]
        await system.admin("POST", f"resources/{resource}", {"properties": {"dataCenter": None}})
        await edit(system, "BlockStorage", "sizeGB", 50)
        await system.until(lambda: is_up_to_date(system, "BlockStorage"))
        assert properties_in_cloud(system, "BlockStorage")["sizeGb"] == 50


async def test_import_finds_the_values_of_optional_fields() -> None:
    unusual: dict[str, Object] = {  # for each kind, the optional fields that `import` must find again
        "Subnet": {"dhcp": {"enabled": True, **DHCP}},
        "BlockStorage": {"zone": ""},
        "ElasticIP": {"billingPeriod": "Year"},
        "CloudServer": {"keyPairReference": None, "powerState": "Off"},
    }
    async with running_system() as lost:  # a cluster that is then lost, while its resources remain
        await lost.apply(*(with_spec(item, **unusual.get(item["kind"], {})) for item in stack_of("server")))
        await lost.until(lambda: all_active_and_ready(lost))
        await assert_no_rejected_writes(lost)  # the cloud has accepted all writes
        assert properties_in_cloud(lost, "BlockStorage")["dataCenter"] is None
    async with running_system(seed=1) as system:  # another seed gives the objects other UIDs
        system.net.hosts |= {CLOUD: lost.simulator.app, CLOUD_FOR_TESTS: lost.simulator.app}  # the same cloud account
        # `take_over` also imports resources that have the owner tags of the lost cluster.
        result, items = await run_import(system, (await system.resources("Project"))[0]["id"], take_over=True)
        specs = {item["kind"]: item["spec"] for item in items}
        assert result.skipped == ()
        assert {kind: {name: specs[kind].get(name) for name in spec} for kind, spec in unusual.items()} == unusual
        await check_adoption(system, items)  # applies and deletes them; the cloud must not change


async def test_a_flavor_that_the_account_may_not_use_stalls_the_server() -> None:
    async with running_system() as system:
        await system.set_quirks(trialAccount=True)  # allows only the flavor CSO1A2
        await system.apply(*stack_of("server"))
        await until_message(system, "CloudServer", "This account may not use spec.flavorName CSO4A8")
        assert condition(await live_subject(system, "CloudServer"), "Stalled")["status"] == "True"


@pytest.mark.kinds("Backup")
async def test_an_incremental_backup_waits_for_a_full_one() -> None:
    async with running_system() as system:
        await system.set_quirks(incrementalNeedsFull=True)  # without a Full backup, the cloud responds with 400
        backup = await kinds.create_prerequisites(system, "Backup")
        await system.apply(with_spec(backup, type="Incremental"))
        await until_message(system, "Backup", "needs a complete Full backup of this volume")
        await system.apply_until_active(with_spec(backup, type="Full") | {"metadata": {"name": "full"}}, within=60)
        assert is_active_and_ready(await live_subject(system, "Backup"))


async def test_a_new_network_is_not_marked_as_default_and_gets_no_preset_resources_from_the_cloud() -> None:
    """The simulated cloud takes an omitted flag for true, so the operator must send each flag as false."""
    async with running_system() as system:
        await kinds.create_subject(system, "CloudServer")
        found = {kind: await system.resources(kind) for kind in ("VPC", "Subnet", "SecurityGroup", "SecurityRule")}
        assert [len(rows) for rows in found.values()] == [1, 1, 1, 0]  # only what the objects describe
        for row in (row for rows in found.values() for row in rows):
            assert system.simulator.world.store.find(row["id"]).properties["default"] is False


@pytest.mark.core
async def test_the_boot_volume_is_kept_when_its_server_is_deleted() -> None:
    """The volume has an object of its own, with its own policies."""
    async with running_system() as system:
        await kinds.create_subject(system, "CloudServer")
        before = [row["id"] for row in await system.resources("BlockStorage")]
        await delete_subject(system, "CloudServer")
        assert [row["id"] for row in await system.resources("BlockStorage")] == before
        assert {row["state"] for row in await system.resources("BlockStorage")} == {"NotUsed"}
