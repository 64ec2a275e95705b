"""Tests quirks of the cloud that Aruba's own clients work around. hooks/fakes/aruba_cloud/quirks.py defines them."""

from __future__ import annotations

import asyncio
from itertools import pairwise

import pytest

from hooks.fakes.aruba_cloud.timings import FAST, Timings
from hooks.fakes.aruba_cloud.transitions import AfterSeconds
from tests.support import kinds
from tests.support.backoff import times_of
from tests.support.checks import condition, rejected_writes
from tests.support.databases import (
    create_dbaas,
    database,
    dbaas_user,
    grant,
    set_password,
    until_reason_message,
    valid_password,
)
from tests.support.edits import is_up_to_date
from tests.support.kinds import delete_subject
from tests.support.system import System, running_system


def pauses_between(calls: list[dict]) -> list[float]:
    return [later - earlier for earlier, later in pairwise(times_of(calls))]


async def patch_spec(system: System, kind: str, **spec: object) -> None:
    await system.patch(kind, kinds.name(kind), {"spec": spec})


async def test_a_server_is_created_soon_after_a_new_rule_has_made_its_group_busy() -> None:
    async with running_system() as system:
        await system.set_quirks(ruleBusiesGroup=20.0)  # seconds in which the group refuses servers
        server = await kinds.create_prerequisites(system, "CloudServer")
        await system.apply_until_active(kinds.subject("SecurityRule"))
        await system.apply_until_active(server, within=60)
        assert await rejected_writes(system)  # the cloud has refused a write, so the quirk has had an effect


async def test_the_create_of_a_server_that_is_down_for_a_resize_is_retried_every_minute() -> None:
    async with running_system() as system:
        await system.set_quirks(releaseLag=1200.0)  # seconds in which the boot volume of a deleted server is refused
        await kinds.create_subject(system, "CloudServer")
        await patch_spec(system, "CloudServer", resizePolicy="Replace", flavorName="CSO2A4")
        message = await until_reason_message(system, "CloudServer", "ValidationFailed")
        assert "kept" not in message  # the old server is deleted, so the message may not say that it is kept
        await system.until(lambda: is_up_to_date(system, "CloudServer"), within=1280, every=5)
        assert max(pauses_between(await rejected_writes(system))) < 60


@pytest.mark.kinds("VPNTunnel")
async def test_a_tunnel_is_created_again_once_the_cloud_has_released_its_peer() -> None:
    async with running_system() as system:
        await system.set_quirks(peerReserved=180.0)  # seconds after a deletion in which the peer address is refused
        await kinds.create_subject(system, "VPNTunnel")
        await delete_subject(system, "VPNTunnel")
        await system.apply(kinds.subject("VPNTunnel"))
        await system.until(system.all_active, within=240, every=2)
        assert await rejected_writes(system)


@pytest.mark.kinds("VolumeRestore")
async def test_an_edit_of_a_backup_is_applied_after_its_restore() -> None:
    slow = Timings({**FAST.durations, "VolumeRestore": {**FAST.durations["VolumeRestore"], "create": AfterSeconds(90)}})
    async with running_system(timings=slow) as system:
        await system.set_quirks(restoreLocksBackup=True)  # a PUT of the backup gets a 400 during a restore
        await system.apply(await kinds.create_prerequisites(system, "VolumeRestore"))
        await system.until(lambda: kinds.was_create_sent(system, "VolumeRestore"))
        await patch_spec(system, "Backup", tags=["other"])
        await system.until(lambda: is_up_to_date(system, "Backup"), within=150)
        assert await rejected_writes(system)


@pytest.mark.kinds("VPC")
@pytest.mark.parametrize("field", ["Resource", "Resources"])
async def test_a_delete_that_the_cloud_refuses_because_of_a_dependent_needs_no_manual_action(field: str) -> None:
    body = {"title": "Invalid", "errors": [{"field": field, "message": "can't be deleted"}]}
    async with running_system() as system:
        await kinds.create_subject(system, "VPC")
        await system.inject_faults({"match": {"method": "DELETE"}, "times": 3, "then": {"status": 400, "body": body}})
        await system.delete("VPC", "shop")
        await until_reason_message(system, "VPC", "DeleteRefused")
        assert condition(await kinds.live_subject(system, "VPC"), "Stalled")["status"] == "False"
        await system.until(lambda: kinds.is_subject_gone(system, "VPC"), within=90)


@pytest.mark.kinds("BlockStorage")
async def test_a_volume_whose_creation_takes_half_an_hour_does_not_time_out() -> None:
    slow = dict.fromkeys(("create", "createBootable", "update", "delete"), AfterSeconds(1800))
    async with running_system(timings=Timings({**FAST.durations, "BlockStorage": slow})) as system:
        await system.apply(await kinds.create_prerequisites(system, "BlockStorage"))
        await asyncio.sleep(1500)
        assert (await system.status("BlockStorage", "shop"))["phase"] == "Provisioning"


@pytest.mark.kinds("ElasticIP", "BlockStorage", "Subnet", "DBaaS")
@pytest.mark.parametrize(
    ("subject_kind", "quirks", "spec", "reason", "text"),
    [
        # The new resource ends in the state Failed.
        ("ElasticIP", {"createFails": "ElasticIP"}, {}, "CloudFailed", "The cloud reports Failed"),
        # The create returns 400 for a field of the billing service.
        ("BlockStorage", {"orderRefused": "BlockStorage"}, {}, "AccountOrBilling", "Check the account"),
        # An Advanced subnet without DHCP returns 400.
        ("Subnet", {"advancedNeedsDhcp": True}, {"dhcp": {"enabled": False}}, "ValidationFailed", "Dhcp.Enabled"),
        # The cloud accepts `mysql`, and shows it as `mysql-8.0`.
        ("DBaaS", {"engineAliases": True}, {"engine": "mysql"}, "ChangeRefused", "the cloud has mysql-8.0"),
        (
            "Subnet",
            {},
            {"dhcp": {"routes": [{"address": "10.9.0.0/16", "gateway": "192.168.1.1"}]}},
            "IntentionValidationFailed",
            "spec.dhcp.routes has 10.9.0.0/16",
        ),
    ],
)
async def test_what_only_a_person_can_resolve_is_explained(subject_kind, quirks, spec, reason, text) -> None:
    async with running_system() as system:
        await kinds.create_prerequisites(system, subject_kind)
        await system.set_quirks(**quirks)
        await system.apply(kinds.subject(subject_kind, **spec))
        assert text in await until_reason_message(system, subject_kind, reason)


@pytest.mark.parametrize(("value", "cidr"), [("10.1.0.7", "10.1.0.7/32"), ("10.1.0.0/255.255.255.0", "10.1.0.0/24")])
async def test_the_target_of_a_rule_is_sent_as_a_cidr(value: str, cidr: str) -> None:
    async with running_system() as system:
        await system.set_quirks(targetKindAsSent=True)  # responses spell the kind `Ip`, not `IP`
        await kinds.create_prerequisites(system, "SecurityRule")
        await system.apply(kinds.subject("SecurityRule", target={"type": "Ip", "value": value}))
        await system.until(lambda: is_up_to_date(system, "SecurityRule"))
        [rule] = await system.resources("SecurityRule")
        assert system.simulator.world.store.find(rule["id"]).properties["target"]["value"] == cidr


@pytest.mark.kinds("DBaaSGrant")
async def test_a_dbaas_works_with_the_response_format_that_arubas_sdk_expects() -> None:
    async with running_system() as system:
        omitted = [{"kind": "DBaaS", "member": "properties.dataCenter"}]
        # The private address is inside `engine`, and the response has no `networking`.
        await system.set_quirks(addressInEngine=True, hiddenNetworking=True, omitted=omitted)
        await create_dbaas(system, database(), dbaas_user(), grant(connectionSecret={"name": "login"}))
        await patch_spec(system, "DBaaS", tags=["other"])
        await system.until(lambda: is_up_to_date(system, "DBaaSGrant"))
        await system.until(lambda: is_up_to_date(system, "DBaaS"))
        assert await rejected_writes(system) == []


@pytest.mark.kinds("DBaaSUser")
async def test_a_403_to_a_password_change_is_reported_as_possibly_unsupported_by_the_cloud() -> None:
    async with running_system() as system:
        await system.set_quirks(noPasswordCall=403)  # the response to every change of a password
        await create_dbaas(system, dbaas_user())
        await set_password(system, valid_password(2))
        assert "does not support this change" in await until_reason_message(system, "DBaaSUser", "Forbidden")


@pytest.mark.kinds("VPC")
async def test_a_vpc_whose_default_flag_cannot_be_cleared_shows_advice_when_it_is_deleted() -> None:
    async with running_system() as system:
        await system.set_quirks(firstVpcDefault=True, defaultStays=True)  # a PUT cannot clear `default`
        await kinds.create_subject(system, "VPC")
        await system.delete("Project", "shop")
        await asyncio.sleep(120)
        assert "make another resource the default" in (await system.status("VPC", "shop"))["message"]


@pytest.mark.kinds("VPC")
async def test_a_default_vpc_is_deleted_although_the_cloud_does_not_show_the_flag() -> None:
    """With `firstVpcDefault`, the cloud makes the first VPC of a project its default VPC, whatever the POST says."""
    async with running_system() as system:
        await system.set_quirks(firstVpcDefault=True, omitted=[{"kind": "VPC", "member": "properties.default"}])
        await kinds.create_subject(system, "VPC")
        await system.delete("Project", "shop")
        await system.until(system.all_gone)
