"""A VPN tunnel gets its pre-shared key from a Secret, and the operator manages its settings and routes."""

from __future__ import annotations

import asyncio

import pytest

from hooks.aruba.model.marks import USER_DATA
from hooks.fakes.aruba_cloud.timings import FAST, Timings
from hooks.fakes.aruba_cloud.transitions import AfterSeconds
from tests.aruba.kinds.data.vpntunnel import ESP, IKE, put_properties
from tests.support import kinds
from tests.support.adoption import adopt_subject, create_orphaned_resources
from tests.support.checks import assert_no_rejected_writes
from tests.support.connection_secrets import all_reports
from tests.support.console import last_call_number
from tests.support.databases import set_password, until_reason_message, valid_password
from tests.support.edits import edit, is_up_to_date
from tests.support.history import phase_sequence, recording
from tests.support.importing import run_import
from tests.support.system import ALL_EVENTS, System, running_system
from tests.support.types import MERGE_PATCH_HEADERS, Object

pytestmark = pytest.mark.kinds("VPNRoute")
TUNNEL = "VPNTunnel"
VERBOSE = {**ALL_EVENTS, "ARUBA_LOG_LEVEL": "debug"}  # ALL_EVENTS: also write the Events of routine steps


def key_in_cloud(system: System, tunnel: str) -> str:
    return system.simulator.world.store.find(tunnel).hidden["key"]  # `hidden` has what no response shows


async def until_key_in_cloud(system: System, tunnel: str, text: str) -> None:
    async def has_key() -> bool:
        return key_in_cloud(system, tunnel) == text and await is_up_to_date(system, TUNNEL)

    await system.until(has_key)


async def test_the_key_is_in_every_request_follows_its_secret_and_is_never_shown() -> None:
    async with running_system(environ=VERBOSE) as system:
        await system.set_quirks(putResetsOmitted=True)  # a PUT resets the settings that it omits
        tunnel_id = await kinds.create_subject(system, TUNNEL)
        assert key_in_cloud(system, tunnel_id) == valid_password(0)  # `system.apply` creates the Secret
        since = await last_call_number(system)
        await set_password(system, valid_password(1))  # writes the tunnel's key into the Secret `password`
        await until_key_in_cloud(system, tunnel_id, valid_password(1))
        await edit(system, TUNNEL, "tags", ["other"])
        await asyncio.sleep(90)
        assert [call["method"] for call in await system.writes(since)] == ["PUT"] * 2  # the new key, and the tags
        assert key_in_cloud(system, tunnel_id) == valid_password(1)

        await system.set_quirks(refusalQuotesKey=True)  # every key is refused, with a text that quotes it
        await set_password(system, valid_password(2))
        await asyncio.sleep(60)
        assert "Put another key into the Secret password" in (await system.status(TUNNEL, "shop"))["message"]
        assert "Canary" not in await all_reports(system)  # in objects, Events or log; each key has this word


@pytest.mark.parametrize(
    ("text", "secret_options", "message"),
    [
        (f"{valid_password()}\n", {}, "ends with a line break"),
        (valid_password(), {"kind": USER_DATA}, "no such Secret has the type"),  # the type for user data
    ],
)
async def test_an_unusable_key_is_not_sent(text: str, secret_options: Object, message: str) -> None:
    async with running_system() as system:
        tunnel = await kinds.create_prerequisites(system, TUNNEL)
        await set_password(system, text, **secret_options)
        await system.apply(tunnel)
        await asyncio.sleep(30)
        assert message in (await system.status(TUNNEL, "shop"))["message"]
        assert await kinds.create_requests(system, TUNNEL) == []


@pytest.mark.core
async def test_an_adopted_tunnel_keeps_its_key_until_its_secret_changes() -> None:
    async with running_system() as system:
        tunnel_id = await adopt_subject(system, TUNNEL)
        system.simulator.world.store.find(tunnel_id).hidden["key"] = "from-the-console"
        since = await last_call_number(system)
        await edit(system, TUNNEL, "tags", ["other"])
        assert "annotate secret/password" in await until_reason_message(system, TUNNEL, "IntentionValidationFailed")
        await asyncio.sleep(60)
        assert await system.writes(since) == []
        await set_password(system, valid_password(1))
        await until_key_in_cloud(system, tunnel_id, valid_password(1))
        assert len(await system.writes(since)) == 1


@pytest.mark.parametrize("origin", ["created", "adopted"])
async def test_the_key_is_sent_again_only_if_the_secret_of_an_adopted_tunnel_is_marked_confirmed(origin: str) -> None:
    """With a new value of the annotation `confirmed`, the user lets an adopted tunnel take the Secret's key."""
    async with running_system() as system:
        await (adopt_subject if origin == "adopted" else kinds.create_subject)(system, TUNNEL)
        since = await last_call_number(system)
        path, headers = "/api/v1/namespaces/default/secrets/password", MERGE_PATCH_HEADERS
        for metadata, writes in (({"labels": {"a": "b"}}, 0), ({"annotations": {"confirmed": "now"}}, 1)):
            assert (await system.kube.patch(path, json={"metadata": metadata}, headers=headers)).is_success
            await asyncio.sleep(60)
            assert len(await system.writes(since)) == (writes if origin == "adopted" else 0)


async def test_a_tunnel_without_a_secret_is_not_changed() -> None:
    async with running_system() as system:
        await kinds.create_subject(system, TUNNEL)
        since = await last_call_number(system)
        await system.patch(TUNNEL, "shop", {"spec": {"tags": ["other"], "psk": {"secretFrom": None}}})
        assert "spec.psk.secretFrom" in await until_reason_message(system, TUNNEL, "IntentionValidationFailed")
        assert await system.writes(since) == []


async def test_ipsec_settings_start_with_defaults_and_change_in_one_request() -> None:
    ike = {"encryption": "aes128gcm128", "hash": "sha512", "dhGroup": "19", "lifetime": 7200}
    ike |= {"dpdAction": "clear", "dpdInterval": 10, "dpdTimeout": 40}
    esp = {"encryption": "chacha20poly1305", "hash": "sha384", "pfs": "disable", "lifetime": 1800}
    changed = {"ike": ike, "esp": esp, "psk": {"cloudSite": "here", "onPremSite": "there"}}
    async with running_system() as system:
        tunnel = await kinds.create_prerequisites(system, TUNNEL)
        del tunnel["spec"]["ike"], tunnel["spec"]["esp"]
        await system.apply_until_active(tunnel)
        [post], since = await kinds.create_requests(system, TUNNEL), await last_call_number(system)
        sent = post["requestBody"]["properties"]["vpnClientSettings"]
        assert (sent["ike"], sent["esp"]) == (IKE, ESP)  # the defaults of the two phases of IPsec
        await system.patch(TUNNEL, "shop", {"spec": changed})
        await system.until(lambda: is_up_to_date(system, TUNNEL))
        assert [call["requestBody"]["properties"] for call in await system.writes(since)] == [put_properties(changed)]


async def test_a_tunnel_whose_creation_takes_15_minutes_never_has_the_phase_failed() -> None:
    slow = Timings({**FAST.durations, TUNNEL: {"create": AfterSeconds(900)}})
    async with running_system(timings=slow) as system:
        tunnel = await kinds.create_prerequisites(system, TUNNEL)
        async with recording(system) as history:
            await system.apply(tunnel)
            await system.until(system.all_active, within=1000, every=10)
        assert "Failed" not in phase_sequence(history.of(TUNNEL, "shop"))


async def test_vpc_and_address_are_deleted_after_the_tunnel_and_its_subnet() -> None:
    async with running_system() as system:
        await kinds.create_subject(system, "VPNRoute")
        await system.delete("VPC", "shop")
        await system.delete("ElasticIP", "tunnel")
        await asyncio.sleep(30)
        assert await kinds.deleted_paths(system) == []
        await system.delete(TUNNEL, "shop")
        await asyncio.sleep(30)
        assert [row["kind"] for row in await system.resources()] == ["Project"]
        await assert_no_rejected_writes(system)


@pytest.mark.parametrize("shape", ["text", "resource", "flat"])
@pytest.mark.sample(1)
async def test_the_subnet_of_a_route_is_read_in_every_shape(shape: str) -> None:
    async with running_system() as system:
        await system.set_quirks(cloudSubnet=shape)  # a route shows the CIDR, the whole subnet, or its properties
        ids = await create_orphaned_resources(system, *kinds.prerequisites("VPNRoute"), kinds.subject("VPNRoute"))
        result, items = await run_import(system, ids["Project", "shop"])
        assert (result.skipped, len(items)) == ((), len(ids))
        assert [item["spec"]["subnetReference"]["name"] for item in items if item["kind"] == "VPNRoute"] == ["shop"]


async def test_a_route_to_the_subnet_of_the_tunnel_gets_advice() -> None:
    async with running_system() as system:
        route = await kinds.create_prerequisites(system, "VPNRoute")
        del route["spec"]["subnetReference"]
        route["spec"]["localCIDR"] = kinds.subject(TUNNEL)["spec"]["cidr"]
        await system.apply(route)
        assert "Set spec.localCIDR to a subnet" in await until_reason_message(system, "VPNRoute", "ValidationFailed")
