"""Finds the error with which Metacontroller currently fails to process an object. No status can show that."""

from datetime import datetime, timedelta

from hooks.cli.diagnosis.diagnosis import Diagnosis, SearchContext
from hooks.cli.objects.views import ObjectView, write_times
from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw
from hooks.common.kube_types.results import if_readable
from hooks.common.text import one_line
from hooks.common.times import parse_time
from hooks.component.model.pods import event_time

FIRST_RETRY = timedelta(milliseconds=5)
"""Metacontroller doubles this delay after each failure, up to 1000 seconds."""
MIN_LIFETIME, MAX_LIFETIME = timedelta(seconds=30), timedelta(minutes=20)
"""The bounds of the time for which an Event counts as current. Nothing records that a later attempt has succeeded."""
_MAX_DOUBLINGS = 20


async def with_sync_error(context: SearchContext, obj: ObjectView, diagnosis: Diagnosis) -> Diagnosis:
    """Adds the current error, if there is one. Events only add detail, so a failed list is ignored."""
    events = await if_readable(context.reader.list_related(Key("", "Event", obj.key.namespace, ""), obj.raw))
    now = context.reader.objects.cluster.now()
    error = _current_error(obj, events or [], now)
    if error is None:
        return diagnosis
    text = one_line(str(error.get("message"))).removeprefix("Sync error: ").removesuffix(".")
    remark = f"Metacontroller cannot process it, and keeps trying (SyncError): {text}. {diagnosis.steps.cause}"
    return diagnosis._replace(steps=diagnosis.steps.with_cause(remark.rstrip()), is_fine=False)


def _current_error(obj: ObjectView, events: list[Raw], now: datetime) -> Raw | None:
    errors = [event for event in events if event.get("reason") == "SyncError"]
    last = max(errors, key=event_time, default=None)
    if last is None or (seen_at := parse_time(event_time(last))) is None:
        return None
    # The last step of a deletion writes the status, and then fails to remove the finalizer.
    written_at = max(write_times(obj.raw, "status"), default=None)
    if written_at and (written_at.replace(microsecond=0) > seen_at or (written_at >= seen_at and not obj.deleting)):
        return None
    failures = min(sum(event.get("count") or 1 for event in errors), _MAX_DOUBLINGS)
    lifetime = MAX_LIFETIME if obj.deleting else min(max(FIRST_RETRY * 2 ** (failures + 1), MIN_LIFETIME), MAX_LIFETIME)
    return last if now <= seen_at + lifetime else None
