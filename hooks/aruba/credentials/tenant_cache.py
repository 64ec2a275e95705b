"""Caches the credential of each tenant from Vault, and reads it again when it is old or rejected.

The lookup blocks, so it runs in a worker thread. A missing secret or a slow lookup affects only its own tenant.
"""

import asyncio
from collections.abc import Awaitable, Callable, MutableMapping
from dataclasses import dataclass
from typing import NamedTuple

import anyio
from cachetools import LRUCache

from hooks.aruba.credentials.credential import Credential, no_credentials
from hooks.aruba.credentials.vault_reader import LookupOutcome, VaultLookup
from hooks.aruba.model.failure import Failure
from hooks.aruba.model.tenant import is_valid_tenant
from hooks.common.clock import Clock, wait_for_task

MAX_TENANTS = 4096
FAILED_BACKOFF = (5.0, 60.0)
"""Initial and maximum backoff in seconds after a failed lookup."""
REJECTED_BACKOFF = 10.0
"""Shortest time in seconds between two lookups that are due to a rejected credential."""
MAX_THREADS = 16
LOOKUP_TIMEOUT = 30.0
"""Seconds after which the caller stops waiting for a lookup, even if its thread still runs."""

LookupRunner = Callable[[Callable[[str], VaultLookup], str], Awaitable[VaultLookup]]
"""Runs the lookup of one tenant without blocking the event loop."""
LookupObserver = Callable[[str, str, str], None]
"""Receives the tenant, the outcome and the error text of a lookup."""


class CacheAges(NamedTuple):
    """Seconds after which a credential is read again, and after which it is dropped if those reads fail."""

    refresh_after: float = 300.0
    expire_after: float = 3600.0


@dataclass
class _Entry:
    """The cache entry of one tenant; times are in seconds of `Clock.monotonic`."""

    credential: Credential | None = None
    read_at: float = 0.0
    next_lookup: float = 0.0
    """Earliest time of the next lookup."""
    backoff: float = FAILED_BACKOFF[0]
    error: str = ""
    rejected: bool = False
    settings: object = None
    """The settings of the last lookup."""
    lookup: asyncio.Task[None] | None = None


def ignore_outcome(tenant: str, outcome: str, text: str) -> None:
    """Default for `observe`: does nothing."""


class TenantCredentialCache:
    """The credentials of all tenants.

    `look_up` reads one tenant's secret and `run` executes it. `ages` returns the current settings. If the result of
    `settings` changes, each tenant is read again at its next use, so that a new secret ID proves itself before the old
    one is revoked.
    """

    def __init__(
        self,
        look_up: Callable[[str], VaultLookup],
        ages: Callable[[], CacheAges],
        clock: Clock,
        run: LookupRunner,
        observe: LookupObserver = ignore_outcome,
        settings: Callable[[], object] = lambda: None,
    ) -> None:
        self._look_up = look_up
        self._run = run
        self._ages = ages
        self._clock = clock
        self._observe = observe
        self._settings = settings
        self._entries: MutableMapping[str, _Entry] = LRUCache(MAX_TENANTS)

    async def get_credential(self, tenant: str, seconds: float | None = None) -> Credential | Failure:
        if not tenant:
            return no_credentials("no tenant is set, neither in spec.tenant nor in the Project")
        if not is_valid_tenant(tenant):
            return no_credentials(f"{tenant[:127]!r} is not a valid tenant name")
        entry = self._entries.get(tenant)
        if entry is None:
            entry = self._entries[tenant] = _Entry()
        if self._needs_lookup(entry):
            self._start_lookup(tenant, entry)
        lookup = entry.lookup if entry.rejected or not self._is_usable(entry) else None
        if lookup is not None and not await wait_for_task(lookup, seconds):  # the lookup continues
            return no_credentials(f"no credentials for tenant {tenant}: Vault did not answer within {seconds:.0f} s")
        if entry.credential is not None and self._is_usable(entry):
            return entry.credential
        return no_credentials(f"no credentials for tenant {tenant}: {entry.error or 'the secret could not be read'}")

    def report_rejected(self, tenant: str, credential: Credential) -> None:
        """Makes the next `get_credential` read Vault again, unless it was read a moment ago."""
        entry = self._entries.get(tenant)
        now = self._clock.monotonic()
        if entry is None or entry.credential != credential:
            return
        if now >= max(entry.read_at + REJECTED_BACKOFF, entry.next_lookup):
            entry.rejected = True

    def _is_usable(self, entry: _Entry) -> bool:
        return entry.credential is not None and self._clock.monotonic() - entry.read_at < self._ages().expire_after

    def _needs_lookup(self, entry: _Entry) -> bool:
        now = self._clock.monotonic()
        if entry.lookup is not None:
            return False
        if entry.rejected or entry.settings != self._settings():
            return True
        stale = entry.credential is None or now - entry.read_at >= self._ages().refresh_after
        return stale and now >= entry.next_lookup

    def _start_lookup(self, tenant: str, entry: _Entry) -> None:
        """Starts a task that all callers for this tenant share; it continues if one of them is cancelled."""
        entry.settings = self._settings()
        entry.lookup = asyncio.get_running_loop().create_task(self._refresh(tenant, entry))

    async def _refresh(self, tenant: str, entry: _Entry) -> None:
        try:
            result = await self._run(self._look_up, tenant)
        finally:
            entry.lookup, entry.rejected = None, False
        self._observe(tenant, result.outcome, result.text)
        now = self._clock.monotonic()
        if result.credential is not None:
            entry.credential, entry.read_at, entry.error = result.credential, now, ""
            entry.next_lookup, entry.backoff = now, FAILED_BACKOFF[0]
            return
        if result.outcome in (LookupOutcome.MISSING, LookupOutcome.DENIED):
            entry.credential = None  # not an outage: Vault says that access was withdrawn
        entry.error = result.text
        entry.next_lookup, entry.backoff = now + entry.backoff, min(2 * entry.backoff, FAILED_BACKOFF[1])


class ThreadedRunner:
    """Worker threads for lookups only, so that a slow Vault cannot delay health checks or other calls."""

    def __init__(self) -> None:
        self._limit: anyio.CapacityLimiter | None = None

    async def __call__(self, look_up: Callable[[str], VaultLookup], tenant: str) -> VaultLookup:
        if self._limit is None:  # a limiter belongs to the running event loop, which does not exist in __init__
            self._limit = anyio.CapacityLimiter(MAX_THREADS)
        with anyio.move_on_after(LOOKUP_TIMEOUT):
            return await anyio.to_thread.run_sync(look_up, tenant, limiter=self._limit, abandon_on_cancel=True)
        return VaultLookup(LookupOutcome.DOWN, None, f"Vault did not answer within {LOOKUP_TIMEOUT:g} s")
