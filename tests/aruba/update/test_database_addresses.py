"""What version 1.1 of the API adds to a DBaaS: a list of public addresses, several nodes, and a type of storage."""

from __future__ import annotations

import asyncio

import pytest

from hooks.aruba.kinds.dbaas import private_address
from hooks.aruba.model.live import Live
from tests.fakes.contract.openapi import request_violations
from tests.support import kinds
from tests.support.adoption import create_orphaned_resources, kind_and_name, with_resource_id
from tests.support.checks import condition
from tests.support.cloud_plans import plan_report
from tests.support.databases import until_reason_message
from tests.support.edits import is_up_to_date
from tests.support.importing import check_adoption, run_import
from tests.support.manifests import cloud_object, ref
from tests.support.system import running_system

pytestmark = pytest.mark.kinds("DBaaS", "ElasticIP")
DBAAS = "DBaaS"
CLUSTER = {
    "highAvailability": {"enabled": True, "nodesCount": 3},
    "storage": {"sizeGb": 40, "typology": "Performance"},
    "autoscaling": {"status": "Enabled", "availableSpace": 2, "stepSize": 5, "ruleId": "rule-1"},
}


def stack(*addresses, **spec):
    """Returns the network, an ElasticIP for each name, and the DBaaS."""
    items = [cloud_object("ElasticIP", name, kinds.subject("ElasticIP")["spec"]) for name in addresses]
    return [*kinds.prerequisites(DBAAS), *items, kinds.subject(DBAAS, **({"highAvailability": None} | spec))]


async def edit(system, **spec):
    await system.patch(DBAAS, "shop", {"spec": spec})
    await system.until(lambda: is_up_to_date(system, DBAAS), within=300)


async def change_in_console(system, **change):
    [server] = await system.resources(DBAAS)
    await system.admin("POST", f"resources/{server['id']}", change)


async def cloud_properties(system):
    [server] = await system.resources(DBAAS)
    return system.simulator.world.store.find(server["id"]).properties


async def used_addresses(system):
    return [row["name"] for row in await system.resources("ElasticIP") if row["state"] == "Used"]


def detach_addresses(system, resource_id):
    server = system.simulator.world.store.find(resource_id)
    for address in server.linked("ElasticIP"):
        del server.links[address.id], address.links[server.id]
        address.state = "NotUsed"


@pytest.mark.core
async def test_all_requests_but_the_delete_use_version_1_1_and_both_addresses_work():
    async with running_system() as system:
        await system.apply_until_active(*stack("first", elasticIPReference=ref("first"), highAvailability=True))
        await edit(system, tags=["other-tag"])
        status, stored = await system.status(DBAAS, "shop"), await cloud_properties(system)
        assert await used_addresses(system) == ["first"]
        assert status["publicIP"] == (await system.status("ElasticIP", "first"))["address"]
        assert status["privateIP"] == stored["privateIpAddress"]
        assert stored["highAvailability"] == {"enabled": True, "nodesCount": 2}
        await system.delete_and_wait(DBAAS, "shop")
        calls = [call for call in await system.calls() if "/dbaas" in call["path"]]
        own = [call for call in calls if call["path"].partition("/dbaas")[2].count("/") < 2]
        versions = {(call["method"], call["query"]["api-version"]) for call in own}
        assert versions == {("POST", "1.1"), ("GET", "1.1"), ("PUT", "1.1"), ("DELETE", "1.0")}
        assert {call["query"]["api-version"] for call in calls if call not in own} <= {"1.0"}


async def test_the_published_api_allows_the_requests():
    async with running_system() as system:
        await system.apply_until_active(*stack("first", elasticIPReference=ref("first"), highAvailability=True))
        await change_in_console(system, properties=CLUSTER)
        await edit(system, elasticIPReference=None, highAvailability=False)
        writes = [call for call in await system.writes() if "/dbaas" in call["path"]]
        assert [request_violations(call) for call in writes] == [[]] * 3


@pytest.mark.core
async def test_changes_of_an_adopted_server_keep_all_that_the_spec_does_not_name():
    async with running_system() as system:
        items = stack("extra", "first", "second")
        ids = await create_orphaned_resources(system, *items)
        await change_in_console(system, properties=CLUSTER, uses=[ids["ElasticIP", "extra"], ids["ElasticIP", "first"]])
        items[-1]["spec"]["elasticIPReference"] = ref("first")
        await system.apply_until_active(*(with_resource_id(item, ids[kind_and_name(item)]) for item in items))
        assert (await system.status(DBAAS, "shop"))["elasticIPID"] == ids["ElasticIP", "first"]
        for spec, used in (
            ({"tags": ["other-tag"]}, ["extra", "first"]),
            ({"elasticIPReference": ref("second")}, ["extra", "second"]),
            ({"elasticIPReference": None}, ["extra"]),
            ({"elasticIPReference": ref("first")}, ["extra", "first"]),
        ):
            await edit(system, **spec)
            assert sorted(await used_addresses(system)) == used
            assert CLUSTER.items() <= (await cloud_properties(system)).items()
        assert len(await system.calls(method="PUT")) == 4


@pytest.mark.core
async def test_import_writes_high_availability_and_one_address_and_its_adoption_changes_nothing():
    async with running_system() as system:
        ids = await create_orphaned_resources(system, *stack("first", "second"))
        await change_in_console(
            system, properties=CLUSTER, uses=[ids["ElasticIP", "first"], ids["ElasticIP", "second"]]
        )
        _, items = await run_import(system, ids["Project", "shop"], namespace="default")
        [spec] = [item["spec"] for item in items if item["kind"] == DBAAS]
        assert spec["highAvailability"] is True
        assert spec["elasticIPReference"]["name"] in ("first", "second")
        await check_adoption(system, items)


async def test_a_plan_names_the_address_that_is_kept():
    async with running_system() as system:
        await system.apply_until_active(*stack("extra", "first", "second", elasticIPReference=ref("first")))
        await change_in_console(system, uses=[(await system.status("ElasticIP", "extra"))["resourceID"]])
        report = await plan_report(system, stack(elasticIPReference=ref("second"), highAvailability=True)[-1])
        lines = [line.strip() for line in report.lines]
        assert "elasticIPReference: default/extra, default/first → default/extra, default/second" in lines
        assert "highAvailability: false → true" in lines


@pytest.mark.quick
async def test_only_the_value_false_turns_high_availability_off():
    async with running_system() as system:
        await system.apply_until_active(*stack())
        for value, enabled, puts in ((True, True, 1), (None, True, 1), (False, False, 2)):
            await edit(system, highAvailability=value)
            assert (await cloud_properties(system))["highAvailability"]["enabled"] is enabled
            assert len(await system.calls(method="PUT")) == puts


@pytest.mark.quick
@pytest.mark.parametrize(
    ("properties", "expected"),
    [
        (
            {"nodes": [{"privateIp": "10.0.0.2", "kind": "Replica"}, {"privateIp": "10.0.0.1", "kind": "MASTER"}]},
            "10.0.0.1",
        ),
        ({"nodes": [None, {"kind": "Primary"}, {"privateIp": "10.0.0.2"}, {"privateIp": "10.0.0.3"}]}, "10.0.0.2"),
        ({"nodes": [], "engine": {"privateIpAddress": "10.0.0.4"}}, "10.0.0.4"),
        ({"nodes": "none"}, None),
    ],
)
def test_the_private_address_is_that_of_the_primary_node(properties, expected):
    assert private_address(Live({"properties": properties})) == expected


async def restart_with_records(system, convert):
    """Restarts the operator after `convert` has turned `status.edits` into what an earlier release has stored."""
    await system.stop_metacontroller()
    stored = await system.get(DBAAS, "shop")
    records = {record["field"]: record for record in stored["status"]["edits"]}
    del records["highAvailability"], records["elasticIPReference"]["apiVersion"]
    convert(records)
    stored["status"]["edits"] = list(records.values())
    await system.kube.put(f"{system.path(stored)}/shop/status", json=stored)
    system.start_hooks()
    system.metacontroller_task = asyncio.ensure_future(system.new_metacontroller().run())
    await asyncio.sleep(60)


def mark_as_ignored(records):
    record = records["elasticIPReference"]
    record |= {"settled": "", "sent": record["settled"], "ignored": True}


@pytest.mark.parametrize(
    ("convert", "is_attached"),
    [
        pytest.param(lambda _: None, False, id="ignored in the create", marks=pytest.mark.core),
        pytest.param(mark_as_ignored, False, id="ignored in an edit", marks=pytest.mark.core),
        pytest.param(dict.clear, False, id="no records"),
        pytest.param(lambda _: None, True, id="attached in the console", marks=pytest.mark.core),
    ],
)
async def test_a_stored_server_gets_the_address_that_version_1_0_has_ignored(convert, is_attached):
    """tests/compat/test_database_address.py does the same with the code of that release."""
    async with running_system() as system:
        await system.apply_until_active(*stack("first", elasticIPReference=ref("first")))
        resource_id = (await system.status(DBAAS, "shop"))["resourceID"]
        if not is_attached:
            detach_addresses(system, resource_id)
        await restart_with_records(system, convert)
        assert await used_addresses(system) == ["first"]
        assert await is_up_to_date(system, DBAAS)
        assert (await system.status(DBAAS, "shop"))["resourceID"] == resource_id
        assert len(await system.calls(method="PUT")) == (0 if is_attached else 1)


async def test_the_address_of_a_stored_server_is_requested_only_once():
    async with running_system() as system:
        await system.apply_until_active(*stack("first", elasticIPReference=ref("first")))
        detach_addresses(system, (await system.status(DBAAS, "shop"))["resourceID"])
        await system.set_quirks(addressChange="ignored")
        await change_in_console(system, error={"reason": "NoFloatingIp"})
        await restart_with_records(system, lambda _: None)
        assert "NoFloatingIp" in await until_reason_message(system, DBAAS, "ChangeRefused")
        await system.clock.fast_forward(minutes=70)
        assert condition(await system.get(DBAAS, "shop"), "Ready")["status"] == "False"
        assert len(await system.calls(method="PUT")) == 1


@pytest.mark.core
async def test_an_address_that_somebody_has_detached_is_not_attached_again():
    async with running_system() as system:
        await system.apply_until_active(*stack("first", elasticIPReference=ref("first")))
        detach_addresses(system, (await system.status(DBAAS, "shop"))["resourceID"])
        await system.annotate(DBAAS, "shop", reconcile_at="now")
        await asyncio.sleep(30)
        assert await system.calls(method="PUT") == []


IGNORED_ADDRESSES = [{"kind": DBAAS, "member": "properties.networking.elasticIpUris"}]


@pytest.mark.core
async def test_the_attached_address_stays_in_the_status_while_the_cloud_ignores_another_one():
    async with running_system() as system:
        await system.apply_until_active(*stack("first", "second", elasticIPReference=ref("first")))
        first, second = [(await system.status("ElasticIP", name))["address"] for name in ("first", "second")]
        await system.set_quirks(ignored=IGNORED_ADDRESSES)
        await system.patch(DBAAS, "shop", {"spec": {"elasticIPReference": ref("second")}})
        refused = await system.until_reason(DBAAS, "shop", "ChangeRefused", within=600)
        assert refused["status"]["publicIP"] == first

        await system.set_quirks(ignored=[])
        await system.annotate(DBAAS, "shop", reconcile_at="again")
        assert (await system.until_reason(DBAAS, "shop", "Available"))["status"]["publicIP"] == second


async def test_an_address_that_the_create_has_ignored_is_attached_as_advised():
    async with running_system() as system:
        await system.set_quirks(ignored=IGNORED_ADDRESSES)
        await system.apply(*stack("first", elasticIPReference=ref("first")))
        stalled = await system.until_reason(DBAAS, "shop", "NotAttached", within=600)
        assert "remove spec.elasticIPReference, and then set it again" in stalled["status"]["message"]

        await system.set_quirks(ignored=[])
        await edit(system, elasticIPReference=None)
        await edit(system, elasticIPReference=ref("first"))
        assert await used_addresses(system) == ["first"]
