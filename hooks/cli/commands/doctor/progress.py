"""Checks that an operator reacts to changes. All of its parts can look healthy while nothing is reconciled."""

from collections.abc import Mapping
from datetime import datetime, timedelta

from hooks.cli.connection.cluster import meta
from hooks.cli.inspection.finding import Finding, Level
from hooks.cli.objects.views import write_times
from hooks.common.kube_types.objects import Raw, dig
from hooks.common.text import list_first
from hooks.common.times import parse_time
from hooks.component.model.names import RECONCILE_AT

WARN_AFTER = timedelta(seconds=10)
FAIL_AFTER = timedelta(seconds=30)
"""A change has waited for this long, and no object has got a new status in that time."""
TOPIC = "progress"
"""These findings get their steps from `InstalledOperator.explain_progress`."""


def check_progress(objects: Mapping[str, Raw], now: datetime) -> list[Finding]:
    """Reports the objects whose last change has no status yet. The keys are their names for the message."""
    waits = {name: now - since for name, raw in objects.items() if (since := _waiting_since(raw))}
    waiting = sorted((name for name in waits if waits[name] >= WARN_AFTER), key=lambda name: -waits[name])
    if not waiting:
        return []
    longest = waits[waiting[0]]
    message = f"no status for the last change of {list_first(waiting)}, for up to {longest.total_seconds():.0f} s"
    status_times = (time for raw in objects.values() for time in write_times(raw, "status"))
    if longest >= FAIL_AFTER and not any(now - time < FAIL_AFTER for time in status_times):
        return [Finding(Level.FAIL, f"nothing is being reconciled: {message}", topic=TOPIC)]
    return [Finding(Level.WARN, message, ("the operator may be busy, so act only if this persists",), TOPIC)]


def _waiting_since(raw: Raw) -> datetime | None:
    """Returns the time of the last write, if the status is older than the spec or a Component's `reconcile`."""
    requested = dig(raw, "metadata", "annotations", RECONCILE_AT)
    handled = dig(raw, "status", "lastHandledReconcileAt")  # the status has only the start of a long value
    is_handled = not requested or (handled and requested.startswith(handled))
    if is_handled and dig(raw, "status", "observedGeneration") == meta(raw).get("generation"):
        return None
    times = (parse_time(meta(raw).get(field)) for field in ("creationTimestamp", "deletionTimestamp"))
    return max((*write_times(raw, ""), *filter(None, times)), default=None)
