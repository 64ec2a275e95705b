"""The Aruba operator with a real OpenBao as its Vault. Calls to Vault block, so virtual time stands still meanwhile.

`mounts` is a KV engine and an AppRole in OpenBao, with the API keys (CLIENTS) of the tenants t-100 and t-200.
"""

from __future__ import annotations

from contextlib import AbstractAsyncContextManager
from typing import Any

import pytest

from hooks.aruba.credentials import vault
from hooks.common.http import AsyncClient
from hooks.fakes.aruba_cloud import token_path
from tests.process.vault.bao import OpenBao
from tests.process.vault.mounts import VaultMounts
from tests.process.vault.proxy import FakeResponse, Proxy
from tests.support.checks import condition, whole_message
from tests.support.console import last_call_number
from tests.support.manifests import cloud_object, project, ref, vpc
from tests.support.system import HOOKS, System, running_system
from tests.support.types import Object

CLIENTS = {"id-100": "secret-100", "id-200": "secret-200"}


def system_with_vault(mounts: VaultMounts, address: str = "", **environ: str) -> AbstractAsyncContextManager[System]:
    return running_system(vault=vault, environ=mounts.environ(address, **environ))


async def register_credentials(system: System, **clients: str) -> None:
    """Lets the simulated cloud accept these API keys, or else CLIENTS. `id_100` stands for `id-100`."""
    keys = {name.replace("_", "-"): secret for name, secret in clients.items()} or CLIENTS
    await system.admin("POST", "tokens", {"clients": keys})


def vpc_in_project(name: str, project_name: str, tenant: str, **annotations: str) -> Object:
    return cloud_object("VPC", name, {"tenant": tenant, "projectReference": ref(project_name)}, **annotations)


async def read_state(system: System, kind: str, name: str) -> tuple[str, str, str]:
    """Returns the phase, the reason of Ready and the message."""
    status = await system.status(kind, name)
    return status.get("phase", ""), await read_ready_reason(system, kind, name), whole_message(status)


async def read_ready_reason(system: System, kind: str, name: str) -> str:
    return condition(await system.get(kind, name) or {}, "Ready").get("reason", "")


async def read_vault_health(system: System) -> dict[str, Any]:
    """Returns Vault's entry in `peers` of `/readyz`. The operator must be alive and ready in any case."""
    async with AsyncClient(transport=system.net, base_url=f"http://{HOOKS}") as client:
        assert (await client.get("/healthz")).status_code == 200
        response = await client.get("/readyz")
        assert response.status_code == 200
        return response.json()["peers"]["vault"]


async def count_key_lookups(system: System, outcome: str) -> float:
    labels = {"tenant_mode": "vault", "outcome": outcome}
    return system.operator.telemetry.metrics.registry.get_sample_value("aruba_credentials_total", labels) or 0.0


async def token_calls(system: System, since: int = 0) -> list[Object]:
    rows: list[Object] = await system.admin("GET", f"calls?since={since}")
    return [row for row in rows if row["path"] == token_path()]


async def test_each_tenant_uses_its_own_credentials(mounts: VaultMounts) -> None:
    async with system_with_vault(mounts) as system:
        await register_credentials(system)
        await system.apply(project("prj-1", tenant="t-100"), vpc_in_project("net-1", "prj-1", "t-100"))
        await system.apply_until_active(project("prj-2", tenant="t-200"), vpc_in_project("net-2", "prj-2", "t-200"))
        ids = {(await system.status("Project", f"prj-{n}"))["resourceID"]: f"id-{n}00" for n in (1, 2)}
        for call in await system.calls(path="/providers/"):
            assert call["clientId"] == ids[call["path"].split("/")[2]]  # the path starts with /projects/ID
        assert await count_key_lookups(system, "found") == 2
        assert (await read_vault_health(system))["state"] == "ok"


@pytest.mark.field_case(75)
async def test_the_operator_starts_while_vault_is_sealed(unshared_bao: OpenBao) -> None:
    """The pod is ready, so that its objects can show the reason. It recovers when Vault is unsealed."""
    mounts = VaultMounts(unshared_bao, "kv", "approle").create()  # `unshared_bao` is a server for this test alone
    environ = mounts.environ()
    unshared_bao.seal()
    async with running_system(vault=vault, environ=environ) as system:
        await register_credentials(system)
        await system.apply(project(tenant="t-100"))
        await system.until_reason("Project", "prj-a", "CredentialsUnavailable")
        _, _, message = await read_state(system, "Project", "prj-a")
        assert f"tenant t-100: Vault at {unshared_bao.url} cannot be used: Vault is sealed" in message
        health = await read_vault_health(system)
        assert (health["state"], "Vault is sealed" in health["detail"]) == ("failing", True)
        assert await count_key_lookups(system, "unreachable") >= 1
        assert await system.calls() == []
        unshared_bao.unseal()
        await system.until(system.all_active, within=180)
        assert (await read_vault_health(system))["state"] == "ok"


@pytest.mark.field_case(75)
async def test_cached_credentials_are_used_for_a_limited_time_while_vault_is_sealed(unshared_bao: OpenBao) -> None:
    mounts = VaultMounts(unshared_bao, "kv", "approle").create()
    # Keys are read again after CREDENTIALS_AGE, and used for CREDENTIALS_KEPT while Vault does not respond.
    # With the short LISTING_AGE, idle objects need them often.
    ages = {"CREDENTIALS_AGE": "1m", "CREDENTIALS_KEPT": "20m", "LISTING_AGE": "30s"}
    async with system_with_vault(mounts, **ages) as system:
        await register_credentials(system)
        await system.apply_until_active(project("prj-1", tenant="t-100"), project("prj-2", tenant="t-200"))
        unshared_bao.seal()
        began = system.clock.monotonic()
        await system.apply(vpc_in_project("net-1", "prj-1", "t-100"), project("prj-3", tenant="t-300"))
        await system.until_reason("VPC", "net-1", "Available")
        assert await read_ready_reason(system, "Project", "prj-3") == "CredentialsUnavailable"
        await system.until_reason("VPC", "net-1", "CredentialsUnavailable", within=1500)
        assert 18 * 60 < system.clock.monotonic() - began < 22 * 60  # about CREDENTIALS_KEPT
        earlier = await system.calls()
        phase, _, message = await read_state(system, "VPC", "net-1")
        assert (phase, "Vault is sealed" in message) == ("Active", True)
        unshared_bao.unseal()
        await system.until_reason("VPC", "net-1", "Available", within=300)
        assert len(await system.calls()) > len(earlier)


@pytest.mark.field_case(75)
async def test_a_tenant_without_permission_does_not_delay_others(mounts: VaultMounts) -> None:
    mounts.allow("t-200")  # the operator may now read only this tenant's key
    async with system_with_vault(mounts) as system:
        await register_credentials(system)
        await system.apply(*(project(f"bad-{n}", tenant="t-100") for n in range(20)))
        await system.apply(project("good", tenant="t-200"), vpc_in_project("good-net", "good", "t-200"))
        await system.until_reason("VPC", "good-net", "Available", within=10)  # the failing Projects add no wait
        _, ready_reason, message = await read_state(system, "Project", "bad-0")
        assert ready_reason == "CredentialsUnavailable"
        assert f"tenant t-100: Vault at {mounts.bao.url}: no permission to read {mounts.mount}/t-100" in message
        mounts.allow("*")
        await system.until(system.all_active, within=300, every=1)


@pytest.mark.field_case(79)
async def test_rotated_credentials_are_read_once(mounts: VaultMounts) -> None:
    """The old secret stops working when the new one is written. No object shows an error."""
    async with system_with_vault(mounts) as system:
        await register_credentials(system)
        # Both keys have access to this Project.
        existing = await system.admin("POST", "resources", {"kind": "Project", "name": "prj-a"})
        owned = cloud_object("Project", "prj-a", {"tenant": "t-100"}, resource_id=existing["id"])
        await system.apply_until_active(owned, vpc_in_project("net-a", "prj-a", "t-100"))
        await system.clock.sleep(30)
        mounts.put("t-100", "id-101", "secret-101")  # stores a new client ID and secret in Vault
        await register_credentials(system, id_100="another", id_101="secret-101")
        await system.admin("POST", "tokens", {"revoke": "id-100"})
        since, lookups = (await system.admin("GET", "calls"))[-1]["n"], await count_key_lookups(system, "found")
        reasons: list[str] = []
        await system.patch("VPC", "net-a", {"spec": {"tags": ["newer"]}})

        async def changed() -> bool:
            reasons.append(await read_ready_reason(system, "VPC", "net-a"))
            return (await system.resources("VPC"))[0]["tags"].count("newer") == 1 and reasons[-1] == "Available"

        await system.until(changed)
        assert "CredentialsUnavailable" not in reasons
        assert await count_key_lookups(system, "found") == lookups + 1
        token_requests = await token_calls(system, since)
        refused = [row["clientId"] for row in token_requests if row["status"] != 200]
        assert set(refused) == {"id-100"}
        assert [row["clientId"] for row in token_requests if row["status"] == 200] == ["id-101"]
        good = [call["clientId"] for call in await system.calls(since) if call["status"] < 300]
        assert set(good) == {"id-101"}
        assert not [message for message in await system.event_messages() if "refuses the API key" in message]


@pytest.mark.field_case(10)
async def test_deletions_wait_for_missing_credentials(mounts: VaultMounts) -> None:
    async with system_with_vault(mounts, CREDENTIALS_AGE="10s", CREDENTIALS_KEPT="10s") as system:
        await register_credentials(system)
        await system.apply_until_active(project(tenant="t-100"), vpc_in_project("net-a", "prj-a", "t-100"))
        mounts.delete("t-100")
        await system.clock.sleep(30)  # the cached credentials expire
        for kind, name in (("VPC", "net-a"), ("Project", "prj-a")):
            await system.delete(kind, name)
        await system.until_reason("VPC", "net-a", "CredentialsUnavailable")
        since = await last_call_number(system)
        await system.clock.sleep(1800)
        phase, ready_reason, message = await read_state(system, "VPC", "net-a")
        assert (phase, ready_reason) in {("Deleting", "CredentialsUnavailable"), ("Failed", "Timeout")}
        assert "tenant t-100: " in message
        assert f"the latest version of {mounts.mount}/t-100 is deleted" in message
        assert "arubacloud.com/delete-policy=orphan" in message
        assert "secret-100" not in message
        assert await system.calls(since) == []
        assert await count_key_lookups(system, "missing") < 60  # in 30 minutes, as FAILED_BACKOFF grows to 60 s
        mounts.undelete("t-100", version=1)
        await system.until(system.all_gone, within=300)
        assert await system.resources() == []


@pytest.mark.field_case(10)
async def test_the_delete_policy_orphan_releases_an_object_without_a_call_to_the_cloud(mounts: VaultMounts) -> None:
    """Without credentials the deletion waits, until the user sets the delete policy `orphan`."""
    async with system_with_vault(mounts, CREDENTIALS_AGE="10s", CREDENTIALS_KEPT="10s") as system:
        await register_credentials(system)
        await system.apply_until_active(project(tenant="t-100"), vpc_in_project("net-a", "prj-a", "t-100"))
        mounts.delete("t-100")
        await system.clock.sleep(30)  # the cached credentials expire
        since = await last_call_number(system)
        await system.delete("VPC", "net-a")
        await system.until_reason("VPC", "net-a", "CredentialsUnavailable")
        annotations = {"arubacloud.com/delete-policy": "orphan"}
        await system.patch("VPC", "net-a", {"metadata": {"annotations": annotations}})

        await system.until_gone("VPC", "net-a", within=30)
        assert await system.calls(since) == []
        assert [resource["name"] for resource in await system.resources("VPC")] == ["net-a"]
        remaining_project = await system.get("Project", "prj-a")
        assert remaining_project is not None
        assert remaining_project["metadata"].get("finalizers")


@pytest.mark.field_case(80)
async def test_an_empty_client_secret_is_reported(mounts: VaultMounts) -> None:
    mounts.put("t-100", "id-100", "")
    async with system_with_vault(mounts) as system:
        await system.apply(project(tenant="t-100"))
        await system.until_reason("Project", "prj-a", "CredentialsUnavailable")
        _, _, message = await read_state(system, "Project", "prj-a")
        assert f"the secret {mounts.mount}/t-100 lacks client-secret" in message
        assert (await system.calls(), await token_calls(system)) == ([], [])


async def test_objects_stay_available_while_a_proxy_answers_in_place_of_vault(
    mounts: VaultMounts, proxy: Proxy
) -> None:
    """Cached credentials stay in use for the twenty minutes of the fault."""
    async with system_with_vault(mounts, proxy.url, CREDENTIALS_AGE="1m", LISTING_AGE="1m") as system:
        await register_credentials(system)
        await system.apply_until_active(project(tenant="t-100"), vpc(tenant="t-100"))
        proxy.replacement = ("", FakeResponse(404, "<html>404 page not found</html>"))  # for every path
        await system.clock.sleep(1200)
        assert await read_ready_reason(system, "VPC", "net-a") == "Available"
        assert (await read_vault_health(system))["state"] == "failing"
