"""API tokens when the clock jumps, and when the tenant's credential changes."""

from __future__ import annotations

import asyncio
from datetime import timedelta

import pytest

from hooks.aruba.credentials.credential import Credential
from hooks.aruba.credentials.tenant_cache import REJECTED_BACKOFF, CacheAges, TenantCredentialCache
from hooks.aruba.credentials.vault_reader import LookupOutcome, VaultLookup
from hooks.aruba.model.failure import Cause, Failure
from hooks.aruba.model.live import Live
from tests.unit.aruba.cloud.harness import CREATE, CloudHarness, Reply


@pytest.mark.parametrize("jump", [timedelta(hours=1), timedelta(hours=-1)])
@pytest.mark.field_case(76)
async def test_a_clock_jump_does_not_change_the_lifetime_of_a_token(jump: timedelta) -> None:
    harness = CloudHarness()
    await harness.send()
    harness.clock.offset = jump  # shifts the wall clock, but not monotonic time
    await asyncio.sleep(60)
    await harness.send()
    assert harness.login.count() == 1  # the number of token requests
    await asyncio.sleep(3600)  # the lifetime of the token
    await harness.send()
    assert harness.login.count() == 2


class FakeVault:
    def __init__(self, credential: Credential) -> None:
        self.credentials = credential
        self.reads = 0  # the number of lookups

    def look_up(self, tenant: str) -> VaultLookup:
        self.reads += 1
        return VaultLookup(LookupOutcome.OK, self.credentials)


async def look_up_without_thread(look_up, tenant):
    return look_up(tenant)


@pytest.mark.field_case(79)
async def test_after_a_401_one_lookup_and_one_token_request_suffice() -> None:
    """100 requests are in flight when the credential is replaced. None fails. `keycloak` is the login server."""
    harness, vault = CloudHarness(), FakeVault(Credential("id-1", "secret-1"))
    cloud = harness.new_client(TenantCredentialCache(vault.look_up, CacheAges, harness.clock, look_up_without_thread))
    # `CacheAges` has the default cache lifetimes, t-100 is a tenant, and `CREATE` is the POST of a VPC.
    assert await cloud.write("t-100", CREATE) == Live({})  # success, with an empty body
    await asyncio.sleep(REJECTED_BACKOFF)  # the shortest time between Vault lookups that a 401 causes
    vault.credentials, harness.keycloak.clients = Credential("id-2", "secret-2"), {"id-2": "secret-2"}
    harness.api.handler = lambda request: Reply(401 if request.bearer_token == "token-1" else 200, {}, delay=0.02)
    responses = await asyncio.gather(*(cloud.write("t-100", CREATE) for _ in range(100)))
    assert responses == [Live({})] * 100
    assert vault.reads == 2
    assert list(harness.keycloak.client_by_token.values()) == ["id-1", "id-2"]


@pytest.mark.field_case(79)
async def test_a_rejected_credential_is_not_looked_up_with_every_call() -> None:
    harness, vault = CloudHarness(), FakeVault(Credential("id-1", "wrong"))
    cloud = harness.new_client(TenantCredentialCache(vault.look_up, CacheAges, harness.clock, look_up_without_thread))
    for _ in range(60):
        failure = await cloud.write("t-100", CREATE)
        assert isinstance(failure, Failure)
        assert failure.cause is Cause.CREDENTIALS
        await asyncio.sleep(1)
    assert vault.reads <= 60 / REJECTED_BACKOFF + 2
    assert harness.api.count() == 0  # no request has reached the cloud API


async def test_a_refused_key_names_the_tenant_and_its_own_secret_even_if_tenants_share_the_key() -> None:
    def look_up(tenant: str) -> VaultLookup:
        return VaultLookup(LookupOutcome.OK, Credential("id-1", "wrong", location=f"kv/{tenant}"))

    harness = CloudHarness()
    cloud = harness.new_client(TenantCredentialCache(look_up, CacheAges, harness.clock, look_up_without_thread))
    for tenant in ("t-100", "t-200"):
        failure = await cloud.write(tenant, CREATE)
        assert failure.text.endswith(f"The key of tenant {tenant} is the Vault secret kv/{tenant}")
