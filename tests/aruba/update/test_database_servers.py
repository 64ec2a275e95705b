"""Tests updates of a DBaaS: a size that autoscaling raises, and responses that differ from requests."""

from __future__ import annotations

import asyncio

import pytest

from hooks.aruba.kinds.dbaas import to_request
from tests.support import kinds
from tests.support.adoption import create_orphaned_resources, kind_and_name, with_resource_id
from tests.support.checks import whole_message
from tests.support.edits import cloud_value, create_for_edits, edit, is_up_to_date
from tests.support.importing import run_import
from tests.support.manifests import ref
from tests.support.system import running_system

pytestmark = pytest.mark.kinds("DBaaS", "ElasticIP", "KaaS")
DBAAS = "DBaaS"


async def test_storage_that_autoscaling_has_raised_is_not_shrunk() -> None:
    """The cloud raises the size after the operator has last read the resource."""
    async with running_system() as system:
        await system.set_quirks(putResetsOmitted=True)  # a PUT resets the settings that it omits
        resource_id = await create_for_edits(system, DBAAS)
        await system.admin("POST", f"resources/{resource_id}", {"properties": {"storage": {"sizeGb": 55}}})
        # Each edit, with the size and the total number of PUTs after it.
        for field, value, size, puts in (("sizeGB", 50, 55, 0), ("tags", ["other-tag"], 55, 1), ("sizeGB", 60, 60, 2)):
            await edit(system, DBAAS, field, value)
            await system.until(lambda: is_up_to_date(system, DBAAS))
            assert (await system.status(DBAAS, "shop"))["sizeGB"] == size
            assert [call["status"] for call in await system.calls(method="PUT")] == [200] * puts
        assert cloud_value(system, DBAAS, resource_id, "autoscaling.stepGB") == 5  # unchanged by the PUTs
        sent = [call["requestBody"]["properties"]["storage"] for call in await system.calls(method="PUT")]
        assert sent == [{"sizeGb": 55}, {"sizeGb": 60, "typology": "Standard"}]


async def test_autoscaling_is_on_unless_the_spec_disables_it() -> None:
    async with running_system() as system:
        resource_id = await create_for_edits(system, DBAAS)
        for enabled in (False, None):
            await edit(system, DBAAS, "autoscaling.enabled", enabled)
            await system.until(lambda: is_up_to_date(system, DBAAS))
            assert cloud_value(system, DBAAS, resource_id, "autoscaling.enabled") is (enabled is None)


@pytest.mark.parametrize("hidden", [False, True])
async def test_the_address_of_a_dbaas_is_shown_and_in_use_even_if_the_cloud_hides_the_network(hidden: bool) -> None:
    async with running_system() as system:
        await system.set_quirks(hiddenNetworking=hidden)  # responses omit `networking` and linked resources
        await system.apply(*kinds.prerequisites(DBAAS), kinds.subject("ElasticIP"))
        await system.apply_until_active(kinds.subject(DBAAS, elasticIPReference=ref("shop")))
        await edit(system, DBAAS, "tags", ["other-tag"])
        await system.until(lambda: is_up_to_date(system, DBAAS))
        address = await system.status("ElasticIP", "shop")
        assert (await system.status(DBAAS, "shop"))["publicIP"] == address["address"]
        [put] = await system.calls(method="PUT")
        assert put["requestBody"]["properties"]["networking"]["elasticIpUris"][0].endswith(address["resourceID"])
        await system.delete("ElasticIP", "shop")
        await system.until(lambda: kinds.has_ready_reason(system, "ElasticIP", "InUse"))


@pytest.mark.parametrize("kind", [DBAAS, "KaaS"])
async def test_only_the_annotation_of_the_object_itself_recreates_a_lost_resource(kind: str) -> None:
    async with running_system(environ={"ARUBA_ON_EXTERNAL_DELETE": "recreate", "ARUBA_LISTING_AGE": "10s"}) as system:
        resource_id = await create_for_edits(system, kind)
        await system.annotate("Namespace", "default", on_external_delete="recreate")
        await system.admin("DELETE", f"resources/{resource_id}")
        await system.until(lambda: kinds.has_ready_reason(system, kind, "ExternallyDeleted"), within=200)
        await asyncio.sleep(120)
        assert "on-external-delete=recreate" in whole_message(await system.status(kind, "shop"))
        assert len(await kinds.create_requests(system, kind)) == 1
        await system.annotate(kind, "shop", on_external_delete="recreate")
        await system.until(system.all_active)
        assert len(await kinds.create_requests(system, kind)) == 2


def test_an_edit_does_not_turn_on_autoscaling_that_the_cloud_shows_only_as_zeros() -> None:
    shown = {"autoscaling": {"availableSpace": 0, "stepSize": 0}}
    assert to_request(shown)["autoscaling"] == {"enabled": False}


@pytest.mark.parametrize(
    ("zone", "guess"), [("ITBG-1", "ITBG-1"), ("ITBG-2", "ITBG-2"), ("ITBG-2", "ITBG-1"), ("ITBG-2", "")]
)
async def test_an_adopted_server_grows_although_the_cloud_hides_its_zone_and_billing_period(zone, guess) -> None:
    async with running_system() as system:
        others, server = kinds.prerequisites(DBAAS), kinds.subject(DBAAS, zone=zone, billingPeriod="Month")
        ids = await create_orphaned_resources(system, *others, server)
        hidden = ("properties.dataCenter", "properties.billingPlan")
        await system.set_quirks(omitted=[{"kind": DBAAS, "member": member} for member in hidden])
        imported, _ = await run_import(system, ids["Project", "shop"])
        assert "does not show spec.zone" in repr(imported)
        server["spec"]["zone"] = guess
        await system.apply_until_active(
            *(with_resource_id(item, ids[kind_and_name(item)]) for item in (*others, server))
        )
        await system.patch(DBAAS, "shop", {"spec": {"sizeGB": 80}})
        if guess != zone:
            await kinds.until_message(system, DBAAS, "set it to the zone that the cloud's console shows")
            await system.patch(DBAAS, "shop", {"spec": {"zone": zone}})
        await system.until(lambda: is_up_to_date(system, DBAAS))
        sent = (await system.calls(method="PUT"))[-1]["requestBody"]["properties"]
        assert (sent["dataCenter"], sent["billingPlan"]) == (zone, {"billingPeriod": "Month"})
