"""Chooses the source of credentials by the settings: one API key for all tenants, or each tenant's key in Vault."""

from __future__ import annotations

from collections.abc import Callable
from functools import cache
from typing import NamedTuple

from hooks.aruba.credentials.credential import Credential, CredentialSource, StaticCredentials
from hooks.aruba.credentials.tenant_cache import (
    CacheAges,
    LookupObserver,
    LookupRunner,
    TenantCredentialCache,
    ThreadedRunner,
    ignore_outcome,
)
from hooks.aruba.credentials.vault_reader import VaultApi, VaultReader
from hooks.aruba.credentials.vault_types import VaultConfig
from hooks.aruba.model.failure import Failure
from hooks.aruba.settings import Settings
from hooks.common.clock import Clock


class VaultPort(NamedTuple):
    """The functions that call Vault, and the threads that run them."""

    vault: VaultApi
    run: LookupRunner


class SwitchingCredentials:
    """Chooses the source at each call, so that a changed setting applies without a restart."""

    def __init__(
        self, current: Callable[[], Settings], static: CredentialSource, tenants: Callable[[], CredentialSource]
    ) -> None:
        self._settings = current
        self._static = static
        self._tenants = tenants

    async def get_credential(self, tenant: str, seconds: float | None = None) -> Credential | Failure:
        return await self._select_source().get_credential(tenant, seconds)

    def report_rejected(self, tenant: str, credential: Credential) -> None:
        self._select_source().report_rejected(tenant, credential)

    def _select_source(self) -> CredentialSource:
        return self._tenants() if self._settings().vault_enabled else self._static


def credential_source(
    current: Callable[[], Settings],
    clock: Clock,
    on_lookup: LookupObserver = ignore_outcome,
    vault: VaultPort | None = None,
) -> SwitchingCredentials:
    """Returns the source that `current` settings select. `on_lookup` receives the result of each Vault lookup."""

    def read_api_key() -> tuple[str, str]:
        settings = current()
        return settings.client_id, settings.client_secret

    def read_config() -> VaultConfig:
        return vault_config(current())

    @cache
    def tenants() -> CredentialSource:
        port = vault or _load_vault_port()
        look_up = VaultReader(port.vault, read_config, clock).look_up
        return TenantCredentialCache(look_up, lambda: cache_ages(current()), clock, port.run, on_lookup, read_config)

    if current().vault_enabled:
        tenants()  # now, so that no pass waits for the import
    return SwitchingCredentials(current, StaticCredentials(read_api_key), tenants)


def _load_vault_port() -> VaultPort:
    from hooks.aruba.credentials import vault  # noqa: PLC0415 - its libraries need 6 MB, and only Vault mode uses them

    return VaultPort(vault, ThreadedRunner())


def vault_config(settings: Settings) -> VaultConfig:
    return VaultConfig(
        address=settings.vault_address,
        kv_mount=settings.kv_mount,
        kv_prefix=settings.kv_prefix,
        namespace=settings.role_namespace,
        auth=settings.vault_auth,
        auth_path=settings.auth_path,
        role_id=settings.role_id,
        role_secret=settings.role_secret,
        role=settings.vault_role,
        jwt_file=settings.vault_jwt_file,
        token_file=settings.vault_token_file,
        ca_file=settings.vault_ca_file,
    )


def cache_ages(settings: Settings) -> CacheAges:
    """Returns how long credentials are used without another lookup, and how long if lookups fail."""
    return CacheAges(settings.credentials_age.total_seconds(), settings.credentials_kept.total_seconds())
