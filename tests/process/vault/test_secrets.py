"""A problem with one tenant's secret is reported and does not affect other tenants."""

from __future__ import annotations

from dataclasses import replace
from typing import Any

import pytest

from hooks.aruba.credentials import vault
from hooks.aruba.credentials.credential import Credential
from hooks.aruba.credentials.tenant_cache import CacheAges, TenantCredentialCache, ThreadedRunner
from hooks.aruba.credentials.vault_reader import LookupOutcome, VaultLookup, VaultReader
from hooks.aruba.model.failure import Cause, Failure
from tests.process.vault.clock import AdjustableClock
from tests.process.vault.place import Place
from tests.process.vault.proxy import Proxy


def vaulted(place: Place, **other: Any) -> VaultReader:
    way = replace(place.access(), **other)
    return VaultReader(vault, lambda: way, AdjustableClock())


def other_tenant_works(held: VaultReader) -> bool:
    """Checks that the other tenant still has credentials."""
    return held.look_up("t-200").credential == Credential("id-200", "secret-200")


@pytest.mark.field_case(75)
def test_no_permission_for_one_tenant(place: Place) -> None:
    place.allow("t-200")
    held = vaulted(place)
    look = held.look_up("t-100")
    assert look.outcome is LookupOutcome.DENIED
    assert f"no permission to read {place.mount}/t-100" in look.text
    assert "check the policy of the role, kv-mount and kv-prefix" in look.text
    assert other_tenant_works(held)


def test_a_deleted_secret_is_reported_and_works_again_after_undelete(place: Place) -> None:
    held = vaulted(place)
    place.delete("t-100")
    look = held.look_up("t-100")
    assert look.outcome is LookupOutcome.MISSING
    assert f"the latest version of {place.mount}/t-100 is deleted" in look.text
    assert other_tenant_works(held)
    place.undelete("t-100", 1)
    assert held.look_up("t-100").outcome is LookupOutcome.OK


def test_a_destroyed_version_does_not_restore_an_older_one(place: Place) -> None:
    place.put("t-100", "id-101", "secret-101")
    place.destroy("t-100", 2)
    held = vaulted(place)
    look = held.look_up("t-100")
    assert (look.outcome, look.credential) == (LookupOutcome.MISSING, None)
    assert f"{place.mount}/t-100" in look.text
    assert "destroyed" in look.text
    assert other_tenant_works(held)


def test_a_missing_secret(place: Place) -> None:
    held = vaulted(place)
    look = held.look_up("t-300")
    assert look.outcome is LookupOutcome.MISSING
    assert f"there is no secret {place.mount}/t-300" in look.text
    assert other_tenant_works(held)


@pytest.mark.parametrize(
    ("values", "lacking"),
    [
        ({"client-id": "id"}, "client-secret"),
        ({"client-secret": "canary"}, "client-id"),
        ({"client_id": "id", "client_secret": "canary"}, "client-id and client-secret"),
        ({}, "client-id and client-secret"),
        ({"client-id": "id", "client-secret": ""}, "client-secret"),
        ({"client-id": " \n", "client-secret": "canary"}, "client-id"),
        ({"client-id": "id", "client-secret": None}, "client-secret"),
        ({"client-id": "id", "client-secret": ["canary"]}, "client-secret"),
    ],
)
@pytest.mark.field_case(80)
def test_missing_and_empty_keys_are_named(place: Place, values: dict[str, Any], lacking: str) -> None:
    place.write("t-100", values)
    held = vaulted(place)
    look = held.look_up("t-100")
    assert look.outcome is LookupOutcome.MISSING
    assert look.text == f"Vault at {place.bao.url}: the secret {place.mount}/t-100 lacks {lacking}"
    assert "canary" not in repr(look)
    assert other_tenant_works(held)


def test_spaces_and_newlines_around_a_value_are_removed(place: Place) -> None:
    place.put("t-100", "id-100\n", " secret-100\n")
    assert vaulted(place).look_up("t-100").credential == Credential("id-100", "secret-100")


def test_a_missing_mount(place: Place) -> None:
    """Vault says that nothing is mounted only if the role has rights there. Otherwise it reports missing rights."""
    elsewhere = f"{place.mount}-elsewhere"
    denied = vaulted(place, kv_mount=elsewhere).look_up("t-100")
    assert denied.outcome is LookupOutcome.DENIED
    assert f"no permission to read {elsewhere}/t-100: check the policy of the role, kv-mount" in denied.text
    place.call("PUT", f"sys/policies/acl/{place.policy}", {"policy": 'path "*" {capabilities = ["read"]}'})
    missing = vaulted(place, kv_mount=elsewhere).look_up("t-100")
    assert missing.outcome is LookupOutcome.MISSING
    assert f"kv-mount: no secrets engine is mounted at {elsewhere}" in missing.text


def test_a_kv_engine_of_version_1(place: Place) -> None:
    """Its paths have no `data/`, so the secret is not found. One at such a path is rejected."""
    old = f"{place.mount}-old"
    place.call("POST", f"sys/mounts/{old}", {"type": "kv", "options": {"version": "1"}})
    place.call("PUT", f"sys/policies/acl/{place.policy}", {"policy": f'path "{old}/*" {{capabilities = ["read"]}}'})
    place.call("POST", f"{old}/t-100", {"client-id": "id-100", "client-secret": "canary"})
    look = vaulted(place, kv_mount=old).look_up("t-100")
    assert look.outcome is LookupOutcome.MISSING
    assert "version 2" in look.text
    place.call("POST", f"{old}/data/t-100", {"client-id": "id-100", "client-secret": "canary"})
    look = vaulted(place, kv_mount=old).look_up("t-100")
    assert look.outcome is LookupOutcome.MISSING
    assert "kv-mount is not a KV version 2 secrets engine" in look.text
    assert "canary" not in repr(look)


@pytest.mark.parametrize(
    "tenant",
    [
        "t-200/../t-300",
        "../sys/mounts",
        "t-100%2f..",
        "T-100 ",
        "t" * 300,
        "t-100\n",
        "t-100\nX-Vault-Token: root",
        "",
        "..",
        ".",
        "t..100",
        "t-100/",
        "t-100?version=1",
        "t-100#",
        "tenänt",
    ],
)
@pytest.mark.real_time
@pytest.mark.field_case(3)
async def test_an_invalid_tenant_is_not_sent_to_vault(place: Place, proxy: Proxy, tenant: str) -> None:
    asked: list[str] = []
    held = vaulted(place, address=proxy.url)

    def look(name: str) -> VaultLookup:
        asked.append(name)
        return held.look_up(name)

    tenants = TenantCredentialCache(look, CacheAges, AdjustableClock(), ThreadedRunner())
    failure = await tenants.get_credential(tenant)
    assert isinstance(failure, Failure)
    assert (failure.cause, failure.sent) == (Cause.CREDENTIALS, False)
    assert "is not a valid tenant name" in failure.text or "no tenant is set" in failure.text
    assert "\n" not in failure.text
    assert (asked, proxy.arrived) == ([], [])


@pytest.mark.real_time
@pytest.mark.field_case(75)
async def test_cached_credentials_of_a_deleted_secret_are_dropped(place: Place) -> None:
    """This differs from an outage: Vault itself says that the secret is gone."""
    clock = AdjustableClock()
    way = place.access()
    tenants = TenantCredentialCache(
        VaultReader(vault, lambda: way, clock).look_up, lambda: CacheAges(10, 1000), clock, ThreadedRunner()
    )
    assert isinstance(await tenants.get_credential("t-100"), Credential)
    place.delete("t-100")
    clock.off += 11
    await tenants.get_credential("t-100")
    failure = await until_failure(tenants, clock)
    assert "is deleted" in failure.text
    assert isinstance(await tenants.get_credential("t-200"), Credential)


async def until_failure(tenants: TenantCredentialCache, clock: AdjustableClock) -> Failure:
    """Waits until a background read has replaced the cached credentials."""
    for _ in range(1000):
        found = await tenants.get_credential("t-100")
        if isinstance(found, Failure):
            return found
        await clock.sleep(0.02)
    raise AssertionError("the pair goes on")
