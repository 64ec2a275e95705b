"""Tests a server's attachments (subnets, groups, address, volumes) on a cloud whose responses omit some of them."""

from __future__ import annotations

import asyncio
from typing import Any

import pytest

from hooks.aruba.model.annotations import ATTACHMENTS
from tests.support.apply_and_delete import all_active_and_ready, until_all_deleted
from tests.support.checks import assert_no_rejected_writes, condition, is_active_and_ready
from tests.support.console import last_call_number
from tests.support.edits import ACTION_BY_REFERENCE_FIELD, objects_for_edits
from tests.support.importing import check_adoption, run_import
from tests.support.kinds import live_subject, subject_message
from tests.support.manifests import ref
from tests.support.stacks import stack_of
from tests.support.system import CLOUD, CLOUD_FOR_TESTS, System, running_system
from tests.support.types import Object

SERVER, SHORT_LISTING_AGE = "CloudServer", {"ARUBA_LISTING_AGE": "20s"}  # frequent reads of the cloud
HIDDEN_LINKS = {"serverInterfaces": "null", "serverLinks": "null", "backLinks": "null"}
"""Quirks with which a server names no attachments, and they do not name the server (`backLinks`)."""
SERVER_QUIRKS: list[Object] = [
    {},
    # The content of `networkInterfaces`, which by default has none.
    *({"serverInterfaces": shape} for shape in ("withSubnet", "empty", "noSubnet", "null")),
    # What `linkedResources` lacks.
    *({"serverLinks": shape} for shape in ("noGroups", "noVolumes", "noAddress", "empty", "null")),
    {"thinServerList": True, "serverInterfaces": "withSubnet"},  # only a GET shows interfaces and links
    {"listsOmitTags": True},
]
"""Quirks that change what the cloud shows of a server. hooks/fakes/aruba_cloud/quirks.py explains all quirks."""
OTHER_QUIRKS: list[Object] = [
    {"backLinks": "empty"},  # attachments do not name their servers
    # Associating a subnet or group that the server has returns 400.
    {"thinServerList": True, "serverInterfaces": "withSubnet", "backLinks": "empty", "refuseSecondAssociate": True},
    # A server shows Active too early, user data in base64 does not run, and ANY and ICMP rules have a null port.
    {"earlyActive": True, "plainUserData": True, "uniqueNames": True, "strictNames": True, "portlessRules": "null"},
    # A deleted resource returns 400 to a GET and 204 to a DELETE. A Basic subnet gets the requested range.
    {"deletedRead": 400, "secondDelete": 204, "basicKeepsRange": True, "putIgnoresDhcp": True, "portlessRules": "*"},
    # A volume links to its copies, an Incremental backup needs a Full one, and retention is at most 7 days.
    {"deletedRead": 403, "volumeLinksCopies": True, "incrementalNeedsFull": True, "retentionLimit": 7},
    # Deleted resources stay visible as Deleted, and a volume's backups are deleted with it.
    {"deletedRead": "Deleted", "deletedListed": True, "deletedRuleLag": 3.0, "volumeTakesBackups": True},
    # The first VPC, subnet and group become defaults. The default VPC can be deleted if it is the last one.
    {"firstVpcDefault": True, "lastDefaultVpcGoes": True, "firstSubnetDefault": True, "firstGroupDefault": True},
    # A server is deleted with its volumes, only CSO1A2 is allowed, and a volume boots only one server.
    {"serverTakesVolumes": "all", "trialAccount": True, "bootVolumeOnce": True},
    # Lists lag and apply `filter`, a create returns no body, and URIs and errors have other formats.
    {"listLag": 5.0, "networkFilter": True, "thinCreate": "noBody", "uriCasing": True, "errorShape": 3},
    {"emptyListIs404": True, "pageLimit": 2},
]
"""Combinations of further quirks. The test expects the same result whatever they mean."""
REPLACE_ALL = {
    "subnetReferences": [ref("next")],
    "securityGroupReferences": [ref("next")],
    "elasticIPReference": ref("next"),
    "dataVolumeReferences": [ref("next")],
}
"""Replaces every attachment of the server by the spare object `next`."""
INITIAL_ATTACHMENTS = {
    "Subnet": {"shop"},
    "SecurityGroup": {"shop"},
    "ElasticIP": {"shop"},
    "BlockStorage": {"shop", "shop-data"},
}
EDITED_ATTACHMENTS = {
    "Subnet": {"next"},
    "SecurityGroup": {"next"},
    "ElasticIP": {"next"},
    "BlockStorage": {"shop", "next"},
}
GROUP_ACTION = ACTION_BY_REFERENCE_FIELD["securityGroupReferences"].name  # the end of the path of that request


def quirks_id(quirks: Object) -> str:
    return "-".join(f"{name}={value}" for name, value in quirks.items()) or "default"


async def create_stack(system: System, quirks: Object, wait: bool = True) -> None:
    await system.set_quirks(**quirks)
    *items, server = stack_of("full")
    server["spec"]["flavorName"] = "CSO1A2"  # the only flavor that the quirk trialAccount allows
    spares = [
        item for field in REPLACE_ALL for item in objects_for_edits(SERVER, field) if item["metadata"]["name"] == "next"
    ]
    await system.apply(*items, *spares, server)
    if wait:
        await system.until(lambda: all_active_and_ready(system), within=300)


def attached(system: System) -> dict[str, set[str]]:
    """Returns the names of what the server really has, whatever the responses show."""
    [server] = [item for item in system.simulator.world.store if item.kind.name == SERVER and item.alive]
    return {kind: {item.name for item in server.linked(kind)} for kind in INITIAL_ATTACHMENTS}


async def edit(system: System, **spec: Any) -> None:
    await system.patch(SERVER, "shop", {"spec": spec})


async def writes_since(system: System, since: int = 0) -> list[str]:
    return [f"{call['method']} {call['path'].rpartition('/')[2]}" for call in await system.writes(since)]


@pytest.mark.parametrize(
    "quirks", [pytest.param(HIDDEN_LINKS, marks=pytest.mark.core), *SERVER_QUIRKS, *OTHER_QUIRKS], ids=quirks_id
)
@pytest.mark.sample(1)
async def test_every_edit_reaches_the_cloud_once(quirks: Object) -> None:
    async with running_system() as system:
        await create_stack(system, quirks)
        assert attached(system) == INITIAL_ATTACHMENTS
        status = await system.status(SERVER, "shop")
        assert status["publicIP"] == (await system.status("ElasticIP", "shop"))["address"]
        assert status["addresses"].split(", ")[0] == "192.168.1.10"  # `privateIp`, even if no interface is shown
        assert "message" not in status
        since = await last_call_number(system)
        await edit(system, **REPLACE_ALL)
        await system.patch("BlockStorage", "shop", {"spec": {"sizeGB": 50}})
        await system.until(lambda: all_active_and_ready(system))
        assert attached(system) == EDITED_ATTACHMENTS
        await asyncio.sleep(330)  # longer than the setting listing-age (300 s)
        assert await all_active_and_ready(system), await system.describe()
        volume = (await system.status("BlockStorage", "shop"))["resourceID"]
        assert sorted(await writes_since(system, since)) == sorted(
            [f"PUT {volume}", *(f"POST {action.name}" for action in ACTION_BY_REFERENCE_FIELD.values())]
        )
        await assert_no_rejected_writes(system)
        await system.delete("Project", "shop")
        await until_all_deleted(system, within=400)  # also checks the cloud for leftovers and duplicates


@pytest.mark.parametrize("quirks", SERVER_QUIRKS, ids=quirks_id)
@pytest.mark.sample(1)
async def test_import_finds_what_the_server_does_not_show(quirks: Object) -> None:
    async with running_system() as old_cluster:
        await create_stack(old_cluster, quirks)
    async with running_system(seed=1) as system:  # another seed gives the objects other UIDs
        system.net.hosts |= {CLOUD: old_cluster.simulator.app, CLOUD_FOR_TESTS: old_cluster.simulator.app}
        imported, items = await run_import(system, (await system.resources("Project"))[0]["id"], take_over=True)
        assert imported.skipped == ()
        [spec] = [item["spec"] for item in items if item["kind"] == SERVER]
        names = [item["name"] for field in REPLACE_ALL for item in (spec[field] if field[-1] == "s" else [spec[field]])]
        assert names == ["shop", "shop", "shop", "shop-data"]  # subnet, group, address and data volume
        await check_adoption(system, items)  # applies and deletes the objects; the cloud must not change


async def test_a_server_with_hidden_links_is_imported_if_its_vpc_has_one_subnet_and_group() -> None:
    async with running_system() as old_cluster:
        await old_cluster.set_quirks(**HIDDEN_LINKS)
        await old_cluster.apply_until_active(*stack_of("server"))
    async with running_system(seed=1) as system:
        system.net.hosts |= {CLOUD: old_cluster.simulator.app, CLOUD_FOR_TESTS: old_cluster.simulator.app}
        imported, items = await run_import(system, (await system.resources("Project"))[0]["id"], take_over=True)
        assert imported.skipped == ()
        await check_adoption(system, items)


@pytest.mark.parametrize("is_reverted", [False, pytest.param(True, marks=pytest.mark.sample(1))])
@pytest.mark.parametrize(
    "fault", [{"drop": "before"}, {"drop": "after"}, {"status": 400, "body": {"title": "No"}, "work": True}], ids=str
)
async def test_a_lost_request_or_reply_neither_loses_an_edit_nor_repeats_it_for_ever(
    fault: Object, is_reverted: bool
) -> None:
    async with running_system() as system:
        await create_stack(system, HIDDEN_LINKS | {"refuseSecondAssociate": True})
        await system.inject_faults({"match": {"path": GROUP_ACTION}, "times": 1, "then": fault})
        await edit(system, securityGroupReferences=[ref("next")])
        await system.until(lambda: system.calls(path=GROUP_ACTION), every=0.01)
        if is_reverted:
            await edit(system, securityGroupReferences=[ref("shop")])
        await asyncio.sleep(400)
        assert await all_active_and_ready(system), await system.describe()
        assert attached(system)["SecurityGroup"] == {"shop" if is_reverted else "next"}
        assert len(await system.calls(path=GROUP_ACTION)) <= 2


async def test_a_volume_counts_as_attached_if_only_the_repeat_with_a_new_token_is_refused() -> None:
    path = ACTION_BY_REFERENCE_FIELD["dataVolumeReferences"].name
    async with running_system() as system:
        await create_stack(system, HIDDEN_LINKS)
        fault = {"status": 401, "body": {"title": "No"}, "work": True}
        await system.inject_faults({"match": {"path": path}, "times": 1, "then": fault})
        await edit(system, dataVolumeReferences=[ref("shop-data"), ref("next")])
        await system.until(lambda: all_active_and_ready(system), within=300)
        assert attached(system)["BlockStorage"] == {"shop", "shop-data", "next"}


async def test_an_edit_during_the_creation_is_sent_although_the_reply_was_lost() -> None:
    async with running_system() as system:
        await system.inject_faults({"match": {"method": "POST", "path": "cloudServers$"}, "then": {"drop": "after"}})
        await create_stack(system, HIDDEN_LINKS, wait=False)
        await system.until(lambda: system.resources(SERVER), every=0.01)
        await edit(system, **REPLACE_ALL)
        await system.until(lambda: all_active_and_ready(system))
        assert attached(system) == EDITED_ATTACHMENTS


@pytest.mark.parametrize("record", [None, "{", '{"subnetReferences":["../x"]}'])
async def test_without_a_valid_attachments_annotation_a_server_stays_ready_and_gets_no_write(
    record: str | None,
) -> None:
    """An annotation records the attachments. Older operators did not write it, and `kubectl replace` removes it."""
    async with running_system() as system:
        await create_stack(system, HIDDEN_LINKS)
        since, uid = await last_call_number(system), (await live_subject(system, SERVER))["metadata"]["uid"]
        # The operator ends the value of this annotation with the object's UID.
        await system.patch(SERVER, "shop", {"metadata": {"annotations": {ATTACHMENTS: record and f"{record} {uid}"}}})
        await asyncio.sleep(60)
        assert is_active_and_ready(await live_subject(system, SERVER))
        assert await writes_since(system, since) == []
        assert "cloud does not show spec.subnetReferences" in await subject_message(system, SERVER)
        await edit(system, **REPLACE_ALL)
        await system.until(lambda: all_active_and_ready(system))
        assert attached(system) == EDITED_ATTACHMENTS


@pytest.mark.parametrize(
    "fault",
    [
        pytest.param({"status": 202}, marks=pytest.mark.sample(1)),
        pytest.param({"status": 503}, marks=pytest.mark.sample(1)),
        {"status": 400, "body": {"title": "Invalid", "errors": [{"field": "Subnets", "message": "not allowed"}]}},
    ],
    ids=["no-effect", "outage", "refused"],
)
async def test_subnet_and_group_changes_that_never_succeed_block_no_other_attachment(fault: Object) -> None:
    async with running_system() as system:
        await create_stack(system, quirks={})
        await system.inject_faults({"match": {"path": "Disassociate(Subnets|SecurityGroups)"}, "then": fault})
        await edit(system, **REPLACE_ALL)
        await asyncio.sleep(900)
        assert attached(system) == EDITED_ATTACHMENTS | {"Subnet": {"shop"}, "SecurityGroup": {"shop"}}
        assert condition(await live_subject(system, SERVER), "Ready")["status"] == "False"
        # The backoff limits the number of attempts in these 15 minutes.
        assert len(await system.calls(path=GROUP_ACTION)) <= (45 if fault["status"] == 503 else 10)
        await system.admin("DELETE", "faults")
        await system.until(lambda: all_active_and_ready(system), within=7500, every=10)  # pauses last up to an hour
        assert attached(system) == EDITED_ATTACHMENTS


async def test_a_volume_that_an_unknown_server_uses_does_not_count_as_attached() -> None:
    async with running_system() as system:
        await create_stack(system, HIDDEN_LINKS)
        volume, since = (await system.status("BlockStorage", "next"))["resourceID"], await last_call_number(system)
        await system.admin("POST", f"resources/{volume}", {"state": "Used"})
        await edit(system, dataVolumeReferences=[ref("shop-data"), ref("next")])
        await asyncio.sleep(60)
        assert condition(await live_subject(system, SERVER), "Ready")["reason"] == "DependencyInUse"
        assert await writes_since(system, since) == []


@pytest.mark.sample(3)
@pytest.mark.parametrize("hidden", [None, ""])  # what responses show in place of the member
@pytest.mark.parametrize(
    ("kind", "member", "spec"),
    [
        ("BlockStorage", "billingPeriod", {"tags": ["other"]}),
        ("ElasticIP", "billingPlan", {"billingPeriod": "Month"}),
        ("Subnet", "dhcp", {"dhcp": {"enabled": False}}),
    ],
)
async def test_an_edit_of_a_value_that_the_cloud_does_not_show_is_sent_once(
    kind: str, member: str, spec: Object, hidden: Any
) -> None:
    async with running_system(environ=SHORT_LISTING_AGE) as system:
        await system.apply(*stack_of({"BlockStorage": "volume", "ElasticIP": "address", "Subnet": "subnet"}[kind]))
        await system.until(lambda: all_active_and_ready(system))
        resource = system.simulator.world.store.find((await system.status(kind, "shop"))["resourceID"])
        assert resource is not None
        resource.masks = {member: hidden}  # changes only the responses, not the stored value
        await asyncio.sleep(60)
        since = await last_call_number(system)
        await system.patch(kind, "shop", {"spec": spec})
        await asyncio.sleep(400)
        assert await all_active_and_ready(system), await system.describe()
        assert await writes_since(system, since) == [f"PUT {resource.id}"]


async def test_a_dhcp_edit_that_the_cloud_ignores_is_sent_once_and_never_ready() -> None:
    async with running_system() as system:
        await create_stack(system, {"putIgnoresDhcp": True})
        since = await last_call_number(system)
        await system.patch("Subnet", "shop", {"spec": {"dhcp": {"enabled": False}}})
        await system.clock.sleep(1800)
        status = await system.status("Subnet", "shop")
        assert (status["phase"], len(await writes_since(system, since))) == ("Failed", 1)
        assert "spec.dhcp.enabled" in status["message"]
        await system.patch("Subnet", "shop", {"spec": {"dhcp": {"enabled": True}}})
        await system.until(lambda: all_active_and_ready(system))
