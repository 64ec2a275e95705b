"""Decides which share of the rate limit a pass uses (docs/design.md#fair-shares)."""

from __future__ import annotations

from hooks.aruba.engine.decide.failures import CREATING, DELETING
from hooks.aruba.engine.read.context import Context, Goal
from hooks.aruba.model.asker import Asker, Standing
from hooks.aruba.model.phases import Phase

_FAILED = frozenset({"CreateOutcomeUnknown", *(rule.reason for rule in (*CREATING.values(), *DELETING.values()))})
_WAITING = frozenset({"DependencyNotReady", "DependencyInUse", "InUse"})
"""Reasons that show a failure only together with a backoff. Without one, the object waits for another."""


def asker(ctx: Context) -> Asker:
    return Asker(ctx.parent.metadata.namespace or "", ctx.path or "", _standing(ctx))


def _standing(ctx: Context) -> Standing:
    """An object that a person has just changed gets a new chance."""
    if ctx.edited or ctx.reconcile_requested:
        return Standing.WORKING
    ready = ctx.previous.condition("Ready")
    reason = str(ready.get("reason"))
    waits = reason in _WAITING and ctx.previous.next_attempt is None
    if ctx.previous.phase == Phase.FAILED or (reason in _FAILED and not waits):
        return Standing.FAILING
    return Standing.AT_REST if ready.get("status") == "True" and ctx.goal is Goal.KEEP else Standing.WORKING
