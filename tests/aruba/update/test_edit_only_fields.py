"""The flavor, public address and billing period of a DBaaS: an edit is sent, and the cloud's answer is reported."""

from __future__ import annotations

import asyncio

import pytest

from tests.support import kinds
from tests.support.adoption import create_orphaned_resources, kind_and_name, with_resource_id
from tests.support.checks import condition, whole_message
from tests.support.cloud_plans import plan_report
from tests.support.console import last_call_number
from tests.support.databases import database, until_reason_message
from tests.support.edits import cloud_value, is_up_to_date
from tests.support.manifests import cloud_object, ref
from tests.support.system import running_system

pytestmark = pytest.mark.kinds("DBaaS", "DBaaSDatabase", "ElasticIP", "ContainerRegistry")
DBAAS = "DBaaS"
OLD = {"flavorName": "DBO2A4", "billingPeriod": "Hour", "elasticIPReference": ref("first")}
NEW = {"flavorName": "DBO4A8", "billingPeriod": "Month", "elasticIPReference": ref("second")}
QUIRKS = {"flavorName": "flavorChange", "billingPeriod": "billingChange", "elasticIPReference": "addressChange"}
CONSOLE_CHANGE = {"properties": {"flavor": {"name": "DBO8A16"}, "billingPlan": {"billingPeriod": "Year"}}}


def address(name):
    return cloud_object("ElasticIP", name, kinds.subject("ElasticIP")["spec"])


async def create_server(system, **spec):
    """Creates the DBaaS with the values in `OLD`, and a second address. Returns the ID of the server."""
    server = kinds.subject(DBAAS, **(OLD | spec))
    await system.apply_until_active(*kinds.prerequisites(DBAAS), address("first"), address("second"), server)
    return (await system.status(DBAAS, "shop"))["resourceID"]


async def edit(system, **spec):
    await system.patch(DBAAS, "shop", {"spec": spec})


async def edit_until_ready(system, **spec):
    await edit(system, **spec)
    await system.until(lambda: is_up_to_date(system, DBAAS), within=300)


async def put_statuses(system):
    return [call["status"] for call in await system.calls(method="PUT")]


async def used_addresses(system):
    return [row["name"] for row in await system.resources("ElasticIP") if row["state"] == "Used"]


async def change_in_console(system, resource_id):
    await system.admin("POST", f"resources/{resource_id}", CONSOLE_CHANGE)
    return await until_reason_message(system, DBAAS, "ChangeRefused")


async def test_one_edit_changes_all_three_fields():
    async with running_system() as system:
        resource_id = await create_server(system)
        await edit_until_ready(system, **NEW)
        assert cloud_value(system, DBAAS, resource_id, "flavorName") == "DBO4A8"
        assert cloud_value(system, DBAAS, resource_id, "billingPeriod") == "Month"
        assert await used_addresses(system) == ["second"]
        second = await system.status("ElasticIP", "second")
        assert (await system.status(DBAAS, "shop"))["publicIP"] == second["address"]
        assert await put_statuses(system) == [200] * 3


@pytest.mark.parametrize("hidden", [False, True])
async def test_an_address_is_removed_and_added_also_if_the_cloud_hides_the_network(hidden):
    async with running_system() as system:
        await system.set_quirks(hiddenNetworking=hidden)
        await create_server(system)
        await edit_until_ready(system, elasticIPReference=None)
        assert await used_addresses(system) == []
        assert not {"publicIP", "elasticIPID"} & set(await system.status(DBAAS, "shop"))
        await system.delete_and_wait("ElasticIP", "first")
        await edit_until_ready(system, elasticIPReference=ref("second"))
        assert await used_addresses(system) == ["second"]
        second = await system.status("ElasticIP", "second")
        assert (await system.status(DBAAS, "shop"))["publicIP"] == second["address"]
        await edit_until_ready(system, tags=["other-tag"])
        assert await put_statuses(system) == [200] * 3


@pytest.mark.quick
async def test_a_server_keeps_its_address_until_the_new_one_is_ready_and_the_old_one_is_unprotected():
    async with running_system() as system:
        await create_server(system)
        await system.annotate("ElasticIP", "first", deletion_protection="true")
        await edit(system, elasticIPReference=ref("later"))
        await system.until_reason(DBAAS, "shop", "WaitingForReferences")
        await system.apply(address("later"))
        assert "first is protected" in await until_reason_message(system, DBAAS, "DetachBlocked")
        assert await put_statuses(system) == []
        await system.annotate("ElasticIP", "first", deletion_protection=None)
        await system.until(lambda: is_up_to_date(system, DBAAS), within=300)
        assert await used_addresses(system) == ["later"]


async def test_an_address_that_another_server_uses_is_not_requested():
    async with running_system() as system:
        await create_server(system)
        other = cloud_object(DBAAS, "other", kinds.subject(DBAAS, elasticIPReference=ref("second"))["spec"])
        await system.apply_until_active(other)
        await asyncio.sleep(60)  # the operator's reading of the address expires
        await edit(system, elasticIPReference=ref("second"))
        assert "is in use by dbaas 'other'" in await until_reason_message(system, DBAAS, "DependencyInUse")
        await edit_until_ready(system, elasticIPReference=ref("first"))
        assert await put_statuses(system) == []


@pytest.mark.parametrize("field", NEW)
@pytest.mark.usefixtures("one_or_two_replicas")
async def test_a_refusal_is_quoted_and_blocks_no_other_change_and_a_revert_sends_nothing(field):
    async with running_system() as system:
        await system.set_quirks(**{QUIRKS[field]: "refused"})
        resource_id = await create_server(system)
        await edit(system, **{field: NEW[field]})
        assert "cannot be modified" in await until_reason_message(system, DBAAS, "ValidationFailed")
        await edit(system, sizeGB=80)
        await system.until(lambda: cloud_value(system, DBAAS, resource_id, "sizeGB") == 80)
        await edit_until_ready(system, **{field: OLD[field]})
        await asyncio.sleep(120)
        assert (await put_statuses(system)).count(200) == 1
        assert await used_addresses(system) == ["first"]


@pytest.mark.parametrize("fields", [list(NEW), *([name] for name in NEW)], ids=str)
@pytest.mark.usefixtures("one_or_two_replicas")
async def test_an_ignored_edit_is_reported_and_sent_once(fields):
    async with running_system() as system:
        await system.set_quirks(**dict.fromkeys(QUIRKS.values(), "ignored"))
        await create_server(system)
        await edit(system, **{name: NEW[name] for name in fields})
        message = await until_reason_message(system, DBAAS, "ChangeRefused")
        assert message.startswith("The cloud has accepted the change, but has not applied it")
        assert all(f"spec.{name} is" in message for name in fields)
        await system.clock.fast_forward(minutes=70)
        await edit(system, tags=["other-tag"])
        await system.apply_until_active(database())  # the server remains usable
        await asyncio.sleep(120)
        assert condition(await system.get(DBAAS, "shop"), "Stalled")["reason"] == "ChangeRefused"
        await edit_until_ready(system, **OLD)
        assert await put_statuses(system) == [200] * (len(fields) + 1)  # the tags need a request too


@pytest.mark.parametrize(
    ("old", "new"),
    [pytest.param(None, ref("second"), marks=pytest.mark.core), (ref("first"), None)],
    ids=["added", "removed"],
)
async def test_an_address_that_the_cloud_does_not_add_or_remove_is_reported(old, new):
    async with running_system() as system:
        await system.set_quirks(addressChange="ignored")
        await create_server(system, elasticIPReference=old)
        await edit(system, elasticIPReference=new)
        assert "has not applied it: spec.elasticIPReference" in await until_reason_message(
            system, DBAAS, "ChangeRefused"
        )
        await edit_until_ready(system, elasticIPReference=old)
        assert await put_statuses(system) == [200]


async def test_reconcile_at_sends_an_ignored_edit_once_more():
    async with running_system() as system:
        await system.set_quirks(flavorChange="ignored")
        await create_server(system)
        await edit(system, flavorName="DBO4A8")
        await system.until_reason(DBAAS, "shop", "ChangeRefused", within=300)
        await system.annotate(DBAAS, "shop", reconcile_at="1")
        await system.until_reason(DBAAS, "shop", "Updating")
        await system.clock.fast_forward(minutes=70)
        assert await put_statuses(system) == [200, 200]
        await system.set_quirks(flavorChange="works")
        await system.annotate(DBAAS, "shop", reconcile_at="2")
        await system.until(lambda: is_up_to_date(system, DBAAS), within=300)


async def test_a_revert_during_the_change_undoes_it_also_if_drift_is_only_reported():
    async with running_system() as system:
        resource_id = await create_server(system)
        await system.annotate(DBAAS, "shop", drift_policy="report")
        await system.set_quirks(neverSettle=DBAAS)
        await edit(system, flavorName="DBO4A8")
        await system.until_reason(DBAAS, "shop", "Updating")
        await edit(system, flavorName="DBO2A4")
        await asyncio.sleep(30)
        await system.set_quirks(neverSettle=None)
        await system.until(lambda: is_up_to_date(system, DBAAS), within=300)
        assert cloud_value(system, DBAAS, resource_id, "flavorName") == "DBO2A4"


async def test_an_edit_during_the_creation_is_applied_afterwards():
    async with running_system() as system:
        await system.set_quirks(neverSettle=DBAAS)
        await system.apply(*kinds.prerequisites(DBAAS), kinds.subject(DBAAS))
        [row] = await system.until(lambda: system.resources(DBAAS))
        await edit(system, flavorName="DBO4A8")
        await system.set_quirks(neverSettle=None)
        await system.until(lambda: is_up_to_date(system, DBAAS), within=300)
        assert cloud_value(system, DBAAS, row["id"], "flavorName") == "DBO4A8"


@pytest.mark.core
async def test_a_change_in_the_console_is_not_undone_by_other_edits_or_by_the_revert_of_a_refused_edit():
    async with running_system(environ={"ARUBA_LISTING_AGE": "20s"}) as system:
        resource_id = await create_server(system)
        await system.annotate(DBAAS, "shop", drift_policy="correct")
        assert "only after an edit: spec.flavorName is DBO2A4, the cloud has DBO8A16" in await change_in_console(
            system, resource_id
        )
        await edit(system, flavorName="DBO9A9")
        assert "does not offer spec.flavorName DBO9A9" in await until_reason_message(system, DBAAS, "ValidationFailed")
        await edit(system, flavorName="DBO2A4", sizeGB=80)
        await system.until_reason(DBAAS, "shop", "ChangeRefused")
        values = [cloud_value(system, DBAAS, resource_id, name) for name in ("flavorName", "billingPeriod", "sizeGB")]
        assert values == ["DBO8A16", "Year", 80]


async def test_the_spec_s_value_is_applied_by_following_the_cloud_and_setting_it_again():
    async with running_system(environ={"ARUBA_LISTING_AGE": "20s"}) as system:
        resource_id = await create_server(system)
        await change_in_console(system, resource_id)
        await edit_until_ready(system, flavorName="DBO8A16", billingPeriod="Year")
        assert await put_statuses(system) == []
        await edit_until_ready(system, flavorName="DBO2A4")
        assert cloud_value(system, DBAAS, resource_id, "flavorName") == "DBO2A4"


@pytest.mark.quick
@pytest.mark.parametrize("is_edited", [False, True])
async def test_without_a_record_only_a_proven_edit_is_sent(is_edited):
    """The status of an earlier release has no `edits`. Either the spec or the cloud changes while no operator runs."""
    async with running_system() as system:
        resource_id = await create_server(system, highAvailability=None)  # that release had no such field
        await system.stop_metacontroller()
        stored = await system.get(DBAAS, "shop")
        del stored["status"]["edits"]
        await system.kube.put(f"{system.path(stored)}/shop/status", json=stored)
        if is_edited:
            await edit(system, flavorName="DBO8A16")
        else:
            await system.admin("POST", f"resources/{resource_id}", CONSOLE_CHANGE)
            await edit(system, tags=["other-tag"])
        system.start_hooks()
        system.metacontroller_task = asyncio.ensure_future(system.new_metacontroller().run())
        await asyncio.sleep(30)
        assert await put_statuses(system) == [200]
        assert cloud_value(system, DBAAS, resource_id, "flavorName") == "DBO8A16"


async def test_an_adoption_changes_nothing_and_a_hidden_billing_period_is_not_reset():
    async with running_system() as system:
        others, server = kinds.prerequisites(DBAAS), kinds.subject(DBAAS, billingPeriod="Month")
        ids = await create_orphaned_resources(system, *others, server)
        await system.set_quirks(omitted=[{"kind": DBAAS, "member": "properties.billingPlan"}])
        since = await last_call_number(system)
        server["spec"] |= {"flavorName": "DBO1A2", "billingPeriod": "Hour"}
        await system.apply(*(with_resource_id(item, ids[kind_and_name(item)]) for item in (*others, server)))
        item = await system.until_reason(DBAAS, "shop", "ChangeRefused")
        assert "spec.flavorName is DBO1A2, the cloud has DBO2A4" in whole_message(item["status"])
        assert await system.writes(since) == []
        await edit_until_ready(system, flavorName="DBO4A8")
        [put] = await system.writes(since)
        assert "billingPlan" not in put["requestBody"]["properties"]


async def test_a_registry_gets_another_address():
    async with running_system() as system:
        await kinds.create_subject(system, "ContainerRegistry")
        await system.apply_until_active(address("second"))
        await system.patch("ContainerRegistry", "shop", {"spec": {"elasticIPReference": ref("second")}})
        await system.until(lambda: is_up_to_date(system, "ContainerRegistry"), within=300)
        assert await used_addresses(system) == ["second"]
        assert await put_statuses(system) == [200]


async def test_a_plan_shows_each_edit_with_a_warning_and_lets_another_server_have_the_old_address():
    async with running_system() as system:
        await create_server(system)
        other = cloud_object(DBAAS, "other", kinds.subject(DBAAS, elasticIPReference=ref("first"))["spec"])
        report = await plan_report(system, kinds.subject(DBAAS, **NEW), other)
        lines = [line.strip() for line in report.lines]
        assert report.data["problems"] == []
        changes = ["DBO2A4 → DBO4A8", "Hour → Month", "default/first → default/second"]
        for field, change in zip(NEW, changes, strict=True):
            assert lines.count(f"{field}: {change}") == 1
            assert f"the cloud may refuse or ignore the change of {field}, or interrupt the service for it" in lines
        assert await put_statuses(system) == []


async def test_a_rename_with_an_edit_applies_the_edit():
    async with running_system() as system:
        resource_id = await create_server(system)
        spec = kinds.subject(DBAAS, **OLD)["spec"] | {"flavorName": "DBO4A8", "tags": ["other-tag"]}
        await system.apply(cloud_object(DBAAS, "renamed", spec, moved_from="shop"))
        await system.until(lambda: cloud_value(system, DBAAS, resource_id, "flavorName") == "DBO4A8")
