"""Runs Vault lookups in worker threads, because they block."""

from __future__ import annotations

from collections.abc import Awaitable, Callable

import anyio

from hooks.aruba.credentials.vault_reader import LookupOutcome, VaultLookup

MAX_THREADS = 16
LOOKUP_TIMEOUT = 30.0
"""Seconds after which the caller stops waiting for a lookup, even if its thread still runs."""

LookupRunner = Callable[[Callable[[str], VaultLookup], str], Awaitable[VaultLookup]]
"""Runs the lookup of one tenant without blocking the event loop."""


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
