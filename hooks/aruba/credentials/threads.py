"""Runs Vault lookups in worker threads, because they block."""

from __future__ import annotations

from collections.abc import Awaitable, Callable

import anyio

from hooks.aruba.credentials.vault_reader import Lookup, Outcome

THREADS = 16
LOOKUP_TIME = 30.0
"""Seconds after which the caller stops waiting for a lookup, even if its thread still runs."""

Runner = Callable[[Callable[[str], Lookup], str], Awaitable[Lookup]]
"""Runs the lookup of one tenant without blocking the event loop."""


class Threads:
    """Worker threads for lookups only, so that a slow Vault cannot delay health checks or other calls."""

    def __init__(self) -> None:
        self._limit: anyio.CapacityLimiter | None = None

    async def __call__(self, look_up: Callable[[str], Lookup], tenant: str) -> Lookup:
        if self._limit is None:  # a limiter belongs to the running event loop, which does not exist in __init__
            self._limit = anyio.CapacityLimiter(THREADS)
        with anyio.move_on_after(LOOKUP_TIME):
            return await anyio.to_thread.run_sync(look_up, tenant, limiter=self._limit, abandon_on_cancel=True)
        return Lookup(Outcome.DOWN, None, f"Vault did not answer within {LOOKUP_TIME:g} s")
