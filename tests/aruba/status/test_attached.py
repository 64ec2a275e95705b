"""An object is Ready, and shows its public address, only once the cloud has attached its addresses and volumes."""

from __future__ import annotations

import asyncio

import pytest

from hooks.fakes.aruba_cloud.resource import link
from tests.aruba.kinds.data import SHOP
from tests.support import kinds
from tests.support.checks import condition, is_active_and_ready
from tests.support.cloud_commands import run_command
from tests.support.cloud_plans import exit_codes, plan_report
from tests.support.console import last_call_number
from tests.support.databases import database, dbaas_user, grant, set_password, valid_password
from tests.support.history import recording
from tests.support.kinds import live_subject, subject_message
from tests.support.system import System, running_system

TUNNEL = "VPNTunnel"
IGNORED_ADDRESS = [{"kind": TUNNEL, "member": "properties.ipConfigurations.publicIp"}]


async def set_address_state(system: System, state: str) -> None:
    """Changes the state in the cloud, and lets the address's object read it."""
    [address] = await system.resources("ElasticIP")
    await system.admin("POST", f"resources/{address['id']}", {"state": state})
    await system.annotate("ElasticIP", address["name"], reconcile_at=state)
    await asyncio.sleep(20)


async def address_name(system: System) -> str:
    [address] = await system.resources("ElasticIP")
    return str(address["name"])


@pytest.mark.core
@pytest.mark.kinds(TUNNEL)
async def test_the_status_and_the_commands_agree_that_an_address_is_not_attached(capsys) -> None:
    async with running_system() as system:
        await system.set_quirks(ignored=IGNORED_ADDRESS)
        await kinds.create_subject(system, TUNNEL)
        waiting = await system.until_reason(TUNNEL, "shop", "WaitingForAttachment")
        assert condition(waiting, "Stalled")["status"] == "False"
        since = await last_call_number(system)
        stalled = await system.until_reason(TUNNEL, "shop", "NotAttached", within=150)
        assert condition(stalled, "Stalled")["status"] == "True"
        assert not {"publicIP", "elasticIPID"} & {*waiting["status"], *stalled["status"]}
        assert "of spec.elasticIPReference: it reports that nothing uses" in await subject_message(system, TUNNEL)
        assert await system.writes(since) == []

        await run_command(system, "why vpntunnel/shop")
        await run_command(system, "tree")
        output = capsys.readouterr().out
        assert ("console" in output, "No action" in output, "used by" in output) == (True, False, False)
        assert "has not attached" in str((await plan_report(system, kinds.subject(TUNNEL))).data)

        await set_address_state(system, "InUse")  # somebody attaches it in the console
        item = await live_subject(system, TUNNEL)
        assert is_active_and_ready(item)
        assert item["status"]["publicIP"] == (await system.status("ElasticIP", await address_name(system)))["address"]


@pytest.mark.quick
@pytest.mark.kinds(TUNNEL)
async def test_only_an_unused_or_taken_address_contradicts_the_spec() -> None:
    async with running_system() as system:
        await system.set_quirks(backLinks="null")
        await kinds.create_subject(system, TUNNEL)
        public_ip = (await system.status(TUNNEL, "shop"))["publicIP"]
        for state in ("Reserved", "Updating", "Bound"):
            await set_address_state(system, state)
            assert (await system.status(TUNNEL, "shop"))["publicIP"] == public_ip
            assert condition(await live_subject(system, TUNNEL), "Ready")["reason"] == "Available"
        await set_address_state(system, "NotUsed")  # although the tunnel's own response shows the address
        assert "publicIP" not in (await system.until_reason(TUNNEL, "shop", "WaitingForAttachment", within=0))["status"]
        assert "usedBy" not in await system.status("ElasticIP", await address_name(system))


@pytest.mark.core
@pytest.mark.kinds(TUNNEL)
async def test_an_address_that_another_resource_takes_later_does_not_count() -> None:
    async with running_system() as system:
        await system.set_quirks(ignored=IGNORED_ADDRESS)
        await kinds.create_subject(system, TUNNEL)
        store = {resource.kind.name: resource for resource in system.simulator.world.store}
        link(store["ElasticIP"], store["VPC"])
        await set_address_state(system, "Used")
        item = await system.until_reason(TUNNEL, "shop", "NotAttached", within=150)
        assert "another resource uses" in item["status"]["message"]
        assert "publicIP" not in item["status"]


@pytest.mark.kinds("DBaaSGrant")
async def test_a_connection_secret_has_no_public_host_until_the_address_is_attached() -> None:
    async def keys() -> set[str]:
        return set((await system.kube.get("/api/v1/namespaces/default/secrets/login")).json()["data"])

    async with running_system() as system:
        ignored = [{"kind": "DBaaS", "member": "properties.networking.elasticIpUris"}]
        await system.set_quirks(ignored=ignored, hiddenNetworking=True)
        await set_password(system, valid_password())
        server = kinds.subject("DBaaS", elasticIPReference=SHOP)
        contents = database(), dbaas_user(), grant(connectionSecret={"name": "login"})
        await system.apply_until_active(*kinds.prerequisites("DBaaS"), kinds.subject("ElasticIP"), server, *contents)
        await system.until_reason("DBaaS", "shop", "NotAttached", within=150)
        assert await keys() == {"host", "port", "database", "username", "password"}
        await set_address_state(system, "Used")
        await asyncio.sleep(30)
        assert "publicHost" in await keys()


@pytest.mark.kinds("DBaaSGrant")
async def test_a_connection_secret_has_no_port_of_an_engine_that_the_server_lacks() -> None:
    async with running_system() as system:
        await system.set_quirks(ignored=[{"kind": "DBaaS", "member": "properties.engine.id"}])
        await set_password(system, valid_password())
        contents = database(), dbaas_user(), grant(connectionSecret={"name": "login"})
        await system.apply_until_active(*kinds.prerequisites("DBaaS"), kinds.subject("DBaaS"), *contents)
        await system.until_reason("DBaaSGrant", "shop", "Available")
        assert "port" not in (await system.kube.get("/api/v1/namespaces/default/secrets/login")).json()["data"]


@pytest.mark.core
async def test_a_server_never_waits_for_what_the_cloud_has_attached() -> None:
    async with running_system() as system:
        server = await kinds.create_prerequisites(system, "CloudServer")
        assert exit_codes(await plan_report(system, server)) == (0, 2)
        async with recording(system) as history:
            await system.apply_until_active(server)
        for version in history.of("CloudServer", "shop"):
            assert ("publicIP" in version.status) == is_active_and_ready(version.object)
            assert condition(version.object, "Ready").get("reason") != "WaitingForAttachment"

        await system.set_quirks(backLinks="null")
        await system.patch("CloudServer", "shop", {"spec": {"powerState": "Off"}})
        await system.until(system.all_active)
        await set_address_state(system, "NotUsed")  # a stopped server may release its address
        assert is_active_and_ready(await live_subject(system, "CloudServer"))


@pytest.mark.core
async def test_a_change_that_the_cloud_ignores_is_given_up_after_six_hours() -> None:
    async with running_system(kinds=["Project"]) as system:
        await kinds.create_subject(system, "Project")
        await system.set_quirks(ignored=[{"kind": "Project", "member": "properties.description"}])
        await system.patch("Project", "shop", {"spec": {"description": "another"}})
        await asyncio.sleep(10)
        await system.clock.fast_forward(minutes=8 * 60)
        since = await last_call_number(system)
        await system.clock.fast_forward(minutes=8 * 60)
        assert await system.writes(since) == []
        assert condition(await live_subject(system, "Project"), "Stalled")["status"] == "True"

        await system.set_quirks(ignored=[])
        await system.annotate("Project", "shop", reconcile_at="1")
        await system.until_reason("Project", "shop", "Available")
