"""A problem with one tenant's secret is reported and does not affect other tenants, such as t-200.

The fixture `mounts` gives each test its own mounts in OpenBao, with the credentials of the tenants t-100 and t-200.
"""

from __future__ import annotations

from typing import Any
from unittest.mock import Mock

import pytest

from hooks.aruba.credentials.credential import Credential
from hooks.aruba.credentials.vault_reader import LookupOutcome, VaultReader
from hooks.aruba.model.failure import Cause, Failure
from tests.process.vault.clock import AdjustableClock
from tests.process.vault.mounts import CREDENTIAL, OTHER_CREDENTIAL, VaultMounts, credential_cache
from tests.process.vault.proxy import Proxy
from tests.support.waiting import until


def other_tenant_works(reader: VaultReader) -> bool:
    return reader.look_up("t-200").credential == OTHER_CREDENTIAL


@pytest.mark.field_case(75)
def test_a_missing_permission_is_reported(mounts: VaultMounts) -> None:
    mounts.allow("t-200")  # and no longer t-100
    reader = mounts.reader()
    lookup = reader.look_up("t-100")
    assert lookup.outcome is LookupOutcome.DENIED
    assert f"no permission to read {mounts.mount}/t-100" in lookup.text
    assert "kv-mount must be a KV version 2 secrets engine" in lookup.text
    assert other_tenant_works(reader)


def test_a_deleted_secret_is_reported_and_works_again_after_undelete(mounts: VaultMounts) -> None:
    reader = mounts.reader()
    mounts.delete("t-100")
    lookup = reader.look_up("t-100")
    assert lookup.outcome is LookupOutcome.MISSING
    assert f"the latest version of {mounts.mount}/t-100 is deleted" in lookup.text
    assert other_tenant_works(reader)
    mounts.undelete("t-100", version=1)
    assert reader.look_up("t-100").outcome is LookupOutcome.OK


@pytest.mark.parametrize(
    ("values", "missing_keys"),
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
def test_missing_and_empty_keys_are_named(mounts: VaultMounts, values: dict[str, Any], missing_keys: str) -> None:
    mounts.write("t-100", values)
    reader = mounts.reader()
    lookup = reader.look_up("t-100")
    assert lookup.outcome is LookupOutcome.MISSING
    assert lookup.text == f"Vault at {mounts.bao.url}: the secret {mounts.mount}/t-100 lacks {missing_keys}"
    assert "canary" not in repr(lookup)  # the secret's value must not leak
    assert other_tenant_works(reader)


@pytest.mark.parametrize(("tenant", "text"), [("t-100", "destroyed"), ("t-300", "there is no secret")])
def test_a_destroyed_or_missing_secret_is_reported(mounts: VaultMounts, tenant: str, text: str) -> None:
    """An older version does not replace a destroyed version."""
    mounts.put("t-100", "id-101", "secret-101")
    mounts.destroy("t-100", version=2)
    lookup = (reader := mounts.reader()).look_up(tenant)
    assert (lookup.outcome, lookup.credential) == (LookupOutcome.MISSING, None)
    assert text in lookup.text
    assert f"{mounts.mount}/{tenant}" in lookup.text
    assert other_tenant_works(reader)


def test_spaces_and_newlines_around_a_value_are_removed(mounts: VaultMounts) -> None:
    mounts.put("t-100", "id-100\n", " secret-100\n")
    assert mounts.reader().look_up("t-100").credential == CREDENTIAL


def test_a_missing_mount_is_reported(mounts: VaultMounts) -> None:
    """Vault says that nothing is mounted only if the role may read there. Otherwise it denies the request."""
    elsewhere = f"{mounts.mount}-elsewhere"
    denied = mounts.reader(kv_mount=elsewhere).look_up("t-100")
    assert denied.outcome is LookupOutcome.DENIED
    assert f"no permission to read {elsewhere}/t-100. If the operator is meant to manage" in denied.text
    mounts.call("PUT", f"sys/policies/acl/{mounts.policy}", {"policy": 'path "*" {capabilities = ["read"]}'})
    missing = mounts.reader(kv_mount=elsewhere).look_up("t-100")
    assert missing.outcome is LookupOutcome.MISSING
    assert f"kv-mount: no secrets engine is mounted at {elsewhere}" in missing.text


def test_a_kv_engine_of_version_1_is_reported(mounts: VaultMounts) -> None:
    """Its paths have no `data/`, so the secret is not found. A secret at such a path is rejected."""
    old = f"{mounts.mount}-old"
    mounts.call("POST", f"sys/mounts/{old}", {"type": "kv", "options": {"version": "1"}})
    mounts.call("PUT", f"sys/policies/acl/{mounts.policy}", {"policy": f'path "{old}/*" {{capabilities = ["read"]}}'})
    mounts.call("POST", f"{old}/t-100", {"client-id": "id-100", "client-secret": "canary"})
    lookup = mounts.reader(kv_mount=old).look_up("t-100")
    assert lookup.outcome is LookupOutcome.MISSING
    assert "version 2" in lookup.text
    mounts.call("POST", f"{old}/data/t-100", {"client-id": "id-100", "client-secret": "canary"})
    lookup = mounts.reader(kv_mount=old).look_up("t-100")
    assert lookup.outcome is LookupOutcome.MISSING
    assert "kv-mount is not a KV version 2 secrets engine" in lookup.text
    assert "canary" not in repr(lookup)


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
async def test_an_invalid_tenant_is_not_sent_to_vault(mounts: VaultMounts, proxy: Proxy, tenant: str) -> None:
    reader = Mock(wraps=mounts.reader(address=proxy.url))  # records the lookups
    cache = credential_cache(reader, AdjustableClock())
    failure = await cache.get_credential(tenant)
    assert isinstance(failure, Failure)
    assert (failure.cause, failure.sent) == (Cause.CREDENTIALS, False)  # `sent`: the cloud may have got a request
    assert "is not a valid tenant name" in failure.text or "no tenant is set" in failure.text
    assert "\n" not in failure.text
    assert (reader.look_up.call_count, proxy.arrived) == (0, [])  # `arrived` has every request to Vault


@pytest.mark.real_time
@pytest.mark.field_case(75)
async def test_cached_credentials_of_a_deleted_secret_are_dropped(mounts: VaultMounts) -> None:
    """This differs from an outage: Vault itself says that the secret is gone."""
    clock = AdjustableClock()
    cache = credential_cache(mounts.reader(clock=clock), clock, refresh_after=10, expire_after=1000)
    assert isinstance(await cache.get_credential("t-100"), Credential)
    mounts.delete("t-100")
    clock.offset += 11  # just after refresh_after
    await cache.get_credential("t-100")  # still cached, but starts the read in the background

    async def find_failure() -> Failure | None:
        result = await cache.get_credential("t-100")
        return result if isinstance(result, Failure) else None

    failure = await until(find_failure)  # a read in the background replaces the cached credentials
    assert "is deleted" in failure.text
    assert isinstance(await cache.get_credential("t-200"), Credential)
