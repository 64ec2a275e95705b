"""Orders the pending changes of a resource, so that a change that never succeeds blocks no other (protocol §14)."""

from __future__ import annotations

from datetime import timedelta

from hooks.aruba.engine.observe.diff import Diff, PendingChange
from hooks.aruba.engine.read.context import Context
from hooks.common.reconcile.requeue import CHANGE_VISIBLE_AFTER


def prioritize_changes(ctx: Context, diff: Diff) -> Diff:
    """Puts untried changes first, then those whose backoff is over, then the change that was sent last.

    An accepted change remains first until it has had time to become visible.
    """
    previous = ctx.previous
    recent = ctx.now - (previous.phase_start or ctx.now) < timedelta(seconds=CHANGE_VISIBLE_AFTER)
    waiting = previous.waiting_changes

    def rank(change: PendingChange) -> tuple[int, float]:
        if change.digest == previous.last_change:
            return (0 if previous.change_accepted and recent else 3), 0.0
        if change.digest not in waiting:
            return 1, 0.0
        remaining = ((waiting[change.digest].due or ctx.now) - ctx.now).total_seconds()
        return (2 if remaining <= 0 else 4), remaining

    return diff._replace(changes=tuple(sorted(diff.changes, key=rank))) if len(diff.changes) > 1 else diff
