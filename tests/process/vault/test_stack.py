"""The complete system with a real server. Calls to Vault block, so virtual time stands still meanwhile."""

from __future__ import annotations

from contextlib import AbstractAsyncContextManager
from typing import Any

import pytest

from hooks.aruba.credentials import vault
from hooks.common.http import AsyncClient
from hooks.fakes.aruba_cloud import token_path
from tests.process.vault.bao import Bao
from tests.process.vault.place import Place
from tests.process.vault.proxy import Proxy, Spoilt
from tests.support.manifests import cloud_object, project, ref, vpc
from tests.support.system import HOOKS, System, running_system
from tests.support.types import Object

CLIENTS = {"id-100": "secret-100", "id-200": "secret-200"}


def system_of(place: Place, address: str = "", **environ: str) -> AbstractAsyncContextManager[System]:
    return running_system(vault=vault, environ=place.environ(address, **environ))


async def known(system: System, **clients: str) -> None:
    """Registers the tenants' credentials in the simulated cloud, but not the direct ones."""
    both = {name.replace("_", "-"): secret for name, secret in clients.items()} or CLIENTS
    await system.admin("POST", "tokens", {"clients": both})


def net(name: str, of: str, tenant: str, **annotations: str) -> Object:
    return cloud_object("VPC", name, {"tenant": tenant, "projectReference": ref(of)}, **annotations)


async def ready(system: System, kind: str, name: str) -> tuple[str, str, str]:
    """Returns the phase, the reason of Ready and the message."""
    status = await system.status(kind, name)
    conditions = {condition["type"]: condition for condition in status.get("conditions", [])}
    return status.get("phase", ""), conditions.get("Ready", {}).get("reason", ""), status.get("message", "")


async def reason(system: System, kind: str, name: str) -> str:
    return (await ready(system, kind, name))[1]


async def peers(system: System) -> tuple[int, dict[str, Any]]:
    async with AsyncClient(transport=system.net, base_url=f"http://{HOOKS}") as client:
        assert (await client.get("/healthz")).status_code == 200
        answer = await client.get("/readyz")
        return answer.status_code, answer.json()["peers"]


async def metric(system: System, outcome: str) -> float:
    labels = {"tenant_mode": "vault", "outcome": outcome}
    return system.operator.telemetry.metrics.registry.get_sample_value("aruba_credentials_total", labels) or 0.0


async def token_calls(system: System, since: int = 0) -> list[Object]:
    rows: list[Object] = await system.admin("GET", f"calls?since={since}")
    return [row for row in rows if row["path"] == token_path()]


async def test_each_tenant_uses_its_own_credentials(place: Place) -> None:
    async with system_of(place) as system:
        await known(system)
        await system.apply(project("prj-1", tenant="t-100"), net("net-1", "prj-1", "t-100"))
        await system.apply(project("prj-2", tenant="t-200"), net("net-2", "prj-2", "t-200"))
        await system.until(system.all_active)
        ids = {(await system.status("Project", f"prj-{n}"))["resourceID"]: f"id-{n}00" for n in (1, 2)}
        for call in await system.calls(path="/providers/"):
            assert call["clientId"] == ids[call["path"].split("/")[2]]
        assert await metric(system, "found") == 2
        assert (await peers(system))[1]["vault"]["state"] == "ok"


@pytest.mark.field_case(75)
async def test_vault_is_sealed_at_startup(own: Bao) -> None:
    """The pod is ready, so that its objects can show the reason. It recovers when Vault is unsealed."""
    place = Place(own, "kv", "approle").furnish()
    place.put("t-100", "id-100", "secret-100")
    environ = place.environ()
    own.seal()
    async with running_system(vault=vault, environ=environ) as system:
        await known(system)
        await system.apply(project(tenant="t-100"))
        await system.until(lambda: is_(system, "Project", "prj-a", "CredentialsUnavailable"))
        told = (await ready(system, "Project", "prj-a"))[2]
        assert f"tenant t-100: Vault at {own.url} cannot be used: Vault is sealed" in told
        status, seen = await peers(system)
        assert status == 200
        assert (seen["vault"]["state"], "Vault is sealed" in seen["vault"]["detail"]) == ("failing", True)
        assert await metric(system, "unreachable") >= 1
        assert await system.calls() == []
        own.unseal()
        await system.until(system.all_active, within=180)
        assert (await peers(system))[1]["vault"]["state"] == "ok"


async def is_(system: System, kind: str, name: str, word: str) -> bool:
    return await reason(system, kind, name) == word


@pytest.mark.field_case(75)
async def test_cached_credentials_last_for_a_limited_outage(own: Bao) -> None:
    place = Place(own, "kv", "approle").furnish()
    for number in (1, 2):
        place.put(f"t-{number}00", f"id-{number}00", f"secret-{number}00")
    ages = {"CREDENTIALS_AGE": "1m", "CREDENTIALS_KEPT": "20m", "LISTING_AGE": "30s"}
    async with system_of(place, **ages) as system:
        await known(system)
        await system.apply(project("prj-1", tenant="t-100"), project("prj-2", tenant="t-200"))
        await system.until(system.all_active)
        own.seal()
        began = system.clock.monotonic()
        await system.apply(net("net-1", "prj-1", "t-100"), project("prj-3", tenant="t-300"))
        await system.until(lambda: is_(system, "VPC", "net-1", "Available"))
        assert await reason(system, "Project", "prj-3") == "CredentialsUnavailable"
        await system.until(lambda: is_(system, "VPC", "net-1", "CredentialsUnavailable"), within=1500, every=5)
        assert 1080 < system.clock.monotonic() - began < 1320
        earlier = await system.calls()
        phase, _, told = await ready(system, "VPC", "net-1")
        assert (phase, "Vault is sealed" in told) == ("Active", True)
        own.unseal()
        await system.until(lambda: is_(system, "VPC", "net-1", "Available"), within=300, every=5)
        assert len(await system.calls()) > len(earlier)


@pytest.mark.field_case(75)
async def test_a_tenant_without_permission_does_not_delay_others(place: Place) -> None:
    place.allow("t-200")
    async with system_of(place) as system:
        await known(system)
        await system.apply(*(project(f"bad-{n}", tenant="t-100") for n in range(20)))
        await system.apply(project("good", tenant="t-200"), net("good-net", "good", "t-200"))
        took = await system.seconds_until(lambda: is_(system, "VPC", "good-net", "Available"))
        assert took < 10
        _, why, told = await ready(system, "Project", "bad-0")
        assert why == "CredentialsUnavailable"
        assert f"tenant t-100: Vault at {place.bao.url}: no permission to read {place.mount}/t-100" in told
        place.allow("*")
        await system.until(system.all_active, within=300, every=1)


@pytest.mark.field_case(79)
async def test_rotated_credentials_are_read_once(place: Place) -> None:
    """The old secret stops working when the new one is written. No object shows an error."""
    async with system_of(place) as system:
        await known(system)
        mine = await system.admin("POST", "resources", {"kind": "Project", "name": "prj-a"})  # both keys have access
        owned = cloud_object("Project", "prj-a", {"tenant": "t-100"}, resource_id=mine["id"])
        await system.apply(owned, net("net-a", "prj-a", "t-100"))
        await system.until(system.all_active)
        await system.clock.sleep(30)
        place.put("t-100", "id-101", "secret-101")
        await known(system, id_100="another", id_101="secret-101")
        await system.admin("POST", "tokens", {"revoke": "id-100"})
        since, looked = (await system.admin("GET", "calls"))[-1]["n"], await metric(system, "found")
        shown: list[str] = []
        await system.patch("VPC", "net-a", {"spec": {"tags": ["newer"]}})

        async def changed() -> bool:
            shown.append(await reason(system, "VPC", "net-a"))
            return (await system.resources("VPC"))[0]["tags"].count("newer") == 1 and shown[-1] == "Available"

        await system.until(changed)
        assert "CredentialsUnavailable" not in shown
        assert await metric(system, "found") == looked + 1
        asked = await token_calls(system, since)
        refused = [row["clientId"] for row in asked if row["status"] != 200]
        assert set(refused) == {"id-100"}
        assert [row["clientId"] for row in asked if row["status"] == 200] == ["id-101"]
        good = [call["clientId"] for call in await system.calls(since) if call["status"] < 300]
        assert set(good) == {"id-101"}
        events = [event["message"] for event in await system.events()]
        assert not [message for message in events if "refuses the API key" in message]


@pytest.mark.field_case(10)
async def test_deletions_wait_for_missing_credentials(place: Place) -> None:
    async with system_of(place, CREDENTIALS_AGE="10s", CREDENTIALS_KEPT="10s") as system:
        await known(system)
        await system.apply(project(tenant="t-100"), net("net-a", "prj-a", "t-100"))
        await system.until(system.all_active)
        place.delete("t-100")
        await system.clock.sleep(30)
        for kind, name in (("VPC", "net-a"), ("Project", "prj-a")):
            await system.delete(kind, name)
        await system.until(lambda: is_(system, "VPC", "net-a", "CredentialsUnavailable"))
        since = (await system.calls())[-1]["n"]
        await system.clock.sleep(1800)
        phase, why, told = await ready(system, "VPC", "net-a")
        assert (phase, why) in {("Deleting", "CredentialsUnavailable"), ("Failed", "Timeout")}
        assert "tenant t-100: " in told
        assert f"the latest version of {place.mount}/t-100 is deleted" in told
        assert "arubacloud.com/delete-policy=orphan" in told
        assert "secret-100" not in told
        assert await system.calls(since) == []
        assert await metric(system, "missing") < 60
        place.undelete("t-100", 1)
        await system.until(system.all_gone, within=300)
        assert await system.resources() == []


@pytest.mark.field_case(10)
async def test_orphan_releases_an_object_without_any_call(place: Place) -> None:
    """The annotation is `arubacloud.com/delete-policy: orphan`."""
    async with system_of(place, CREDENTIALS_AGE="10s", CREDENTIALS_KEPT="10s") as system:
        await known(system)
        await system.apply(project(tenant="t-100"), net("net-a", "prj-a", "t-100"))
        await system.until(system.all_active)
        place.delete("t-100")
        await system.clock.sleep(30)
        since = (await system.calls())[-1]["n"]
        await system.delete("VPC", "net-a")
        await system.until(lambda: is_(system, "VPC", "net-a", "CredentialsUnavailable"))
        annotations = {"arubacloud.com/delete-policy": "orphan"}
        await system.patch("VPC", "net-a", {"metadata": {"annotations": annotations}})
        await system.until(lambda: gone(system, "VPC", "net-a"), within=30)
        assert await system.calls(since) == []
        assert [resource["name"] for resource in await system.resources("VPC")] == ["net-a"]
        project_left = await system.get("Project", "prj-a")
        assert project_left is not None
        assert project_left["metadata"].get("finalizers")


async def gone(system: System, kind: str, name: str) -> bool:
    return await system.get(kind, name) is None


@pytest.mark.field_case(80)
async def test_an_empty_client_secret_is_reported(place: Place) -> None:
    place.put("t-100", "id-100", "")
    async with system_of(place) as system:
        await system.apply(project(tenant="t-100"))
        await system.until(lambda: is_(system, "Project", "prj-a", "CredentialsUnavailable"))
        told = (await ready(system, "Project", "prj-a"))[2]
        assert f"the secret {place.mount}/t-100 lacks client-secret" in told
        assert (await system.calls(), await token_calls(system)) == ([], [])


async def test_a_proxy_answers_in_place_of_vault(place: Place, proxy: Proxy) -> None:
    """Cached credentials stay in use for the twenty minutes of the fault."""
    async with system_of(place, proxy.url, CREDENTIALS_AGE="1m", LISTING_AGE="1m") as system:
        await known(system)
        await system.apply(project(tenant="t-100"), vpc(tenant="t-100"))
        await system.until(system.all_active)
        proxy.spoil = ("", Spoilt(404, "<html>404 page not found</html>"))
        await system.clock.sleep(1200)
        assert await reason(system, "VPC", "net-a") == "Available"
        assert (await peers(system))[1]["vault"]["state"] == "failing"
