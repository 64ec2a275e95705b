"""Chooses the source of credentials by the settings: one API key for all tenants, or each tenant's key in Vault."""

from __future__ import annotations

from collections.abc import Callable
from functools import cache
from typing import NamedTuple

from hooks.aruba.credentials.access import Access
from hooks.aruba.credentials.credential import Credential, Credentials
from hooks.aruba.credentials.direct import Direct
from hooks.aruba.credentials.tenants import Ages, Tenants, ignore_outcome
from hooks.aruba.credentials.threads import Runner, Threads
from hooks.aruba.credentials.vault_reader import Vault, VaultReader
from hooks.aruba.model.failure import Failure
from hooks.aruba.settings import Settings
from hooks.clock import Clock


class VaultPort(NamedTuple):
    """The functions that call Vault, and the threads that run them."""

    vault: Vault
    run: Runner


class Sources:
    """Chooses the source at each call, so that a changed setting applies without a restart."""

    def __init__(
        self, current: Callable[[], Settings], direct: Credentials, tenants: Callable[[], Credentials]
    ) -> None:
        self._current = current
        self._direct = direct
        self._tenants = tenants

    async def credential(self, tenant: str, seconds: float | None = None) -> Credential | Failure:
        return await self._source().credential(tenant, seconds)

    def refused(self, tenant: str, credential: Credential) -> None:
        self._source().refused(tenant, credential)

    def _source(self) -> Credentials:
        return self._tenants() if self._current().vault_enabled else self._direct


def sources(
    current: Callable[[], Settings],
    clock: Clock,
    on_lookup: Callable[[str, str], None] = ignore_outcome,
    vault: VaultPort | None = None,
) -> Sources:
    """`current` returns the present settings. `on_lookup` is called with outcome and text of each lookup in Vault."""

    def pair() -> tuple[str, str]:
        now = current()
        return now.client_id, now.client_secret

    @cache
    def tenants() -> Credentials:
        port = vault or _real_vault()
        vaulted = VaultReader(port.vault, lambda: access(current()), clock)
        return Tenants(vaulted.look_up, lambda: ages(current()), clock, port.run, on_lookup)

    if current().vault_enabled:
        tenants()  # now, so that no pass waits for the import
    return Sources(current, Direct(pair), tenants)


def _real_vault() -> VaultPort:
    from hooks.aruba.credentials import vault  # noqa: PLC0415 - its libraries need 6 MB, and only Vault mode uses them

    return VaultPort(vault, Threads())


def access(settings: Settings) -> Access:
    return Access(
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


def ages(settings: Settings) -> Ages:
    """Returns how long credentials are used without another lookup, and how long if lookups fail."""
    return Ages(settings.credentials_age.total_seconds(), settings.credentials_kept.total_seconds())
