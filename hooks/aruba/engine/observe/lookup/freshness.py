"""Decides when the next lookup is due, and how recent a reading must be for it (protocol §7.1, §8).

The times are derived from the object. The replica's `JobDurationEstimator` only skips the first lookups of a slow job.

When a referenced resource is lost, older readings are discarded. A cached listing would still show the children of a
lost parent, and they would look Ready, or as if their spec named another parent.
"""

from datetime import datetime, timedelta

from hooks.aruba.engine.observe.differences.diff import compute_diff
from hooks.aruba.engine.observe.observation import MaxAge, state_of
from hooks.aruba.engine.read.bindings import lost_references
from hooks.aruba.engine.read.context import Context, Goal
from hooks.aruba.engine.read.failed_reads import not_before_failure
from hooks.aruba.engine.read.relatives import is_attached
from hooks.aruba.model.annotations import CreateMark
from hooks.aruba.model.live import in_use
from hooks.aruba.model.phases import ATTACHING, TIMED, Phase, Reason
from hooks.aruba.model.states import StateClass, States, classify_state
from hooks.aruba.model.wire import Reading
from hooks.common.reconcile import requeue
from hooks.common.times import parse_time

SHARE_WINDOW = timedelta(seconds=0.3)
"""Lookups that are due within this time of each other share one reading."""


def fresh_since_by_id(ctx: Context) -> datetime | None:
    """Returns the time since which a cached response is recent enough, or None if no lookup is due."""
    since = max(filter(None, (_since_for_phase(ctx), _since_reference_lost(ctx), _since_resize(ctx))), default=None)
    return since and not_before_failure(ctx.previous.raw, since, ctx.now)


def _since_resize(ctx: Context) -> datetime | None:
    """Requires a recent reading after the DELETE of a resize. The status may not say that it was sent."""
    sent_at = ctx.resize_sent_at
    return sent_at and min(max(sent_at, ctx.now - timedelta(seconds=requeue.POLL_INTERVAL)), ctx.now)


def _since_reference_lost(ctx: Context) -> datetime | None:
    """Returns when a referenced resource was lost or replaced. This resource may be gone too, so older readings fail.

    One second is added, because the time of a condition has whole seconds.
    """
    lost = lost_references(ctx.kind, ctx.references, ctx.previous) if ctx.goal is Goal.KEEP else ()
    last = max(filter(None, (reference.last_transition for reference in lost)), default=None)
    # A reading from before this object's last request would show the resource as ready for the next one.
    return last and min(max(last + timedelta(seconds=1), ctx.previous.phase_start or last), ctx.now)


def _since_for_phase(ctx: Context) -> datetime | None:
    if ctx.reconcile_requested:
        return ctx.now
    if ctx.previous.phase == Phase.CREATING and not ctx.previous.text_of("resourceID"):
        return ctx.now  # the reply with the ID was lost, and only a lookup may put it into the status
    needs_delete = ctx.goal is Goal.DELETE and not ctx.previous.delete_accepted
    if needs_delete and ctx.previous.next_attempt is not None:
        return ctx.now if ctx.retry_due else None  # a failed DELETE: no lookup during the backoff, then a new one
    change_overdue = ctx.previous.phase == Phase.FAILED and ctx.previous.change_accepted
    if ctx.previous.phase in TIMED or change_overdue or ctx.goal is Goal.DELETE:
        if needs_delete and _was_ready(ctx):
            return _not_before_active(ctx, ctx.now - ctx.settings.listing_age)
        start = ctx.previous.phase_start
        if start is None:
            return ctx.now
        return _relax_for_sharing(start, poll_times(ctx, start)[0])
    wrong_parent = ctx.previous.condition(Phase.FAILED).get("reason") == Reason.POST_FAILED
    awaits_attachment = ctx.previous.condition("Ready").get("reason") == ATTACHING
    if not _was_ready(ctx) or awaits_attachment or (wrong_parent and ctx.previous.phase == Phase.FAILED):
        return ctx.now - timedelta(seconds=requeue.POLL_INTERVAL)
    age = ctx.settings.listing_age
    due = requeue.resync_times(age, ctx.path or "", ctx.parent.metadata.uid, ctx.now)[0]
    return _not_before_active(ctx, due - age * requeue.GROUP_WINDOW)


def _not_before_active(ctx: Context, since: datetime) -> datetime:
    """Raises `since` to the time when the object became Active, because another replica may cache an older reading.

    The same applies to the server that uses a volume or an address: an older reading does not show the attachment.
    """
    active = ctx.previous.condition(Phase.ACTIVE)
    active_at = parse_time(active.get("lastTransitionTime")) if active.get("status") == "True" else None
    users = (user.active_since for user in ctx.users)
    return max(time for time in (since, active_at, *users) if time is not None)


def may_predate_active(ctx: Context, reading: Reading) -> bool:
    """Whether a reading contradicts the phase Active and may be older: the time of a condition has whole seconds."""
    active_at = parse_time(ctx.previous.condition(Phase.ACTIVE).get("lastTransitionTime"))
    if ctx.previous.phase != Phase.ACTIVE or active_at is None or reading.live is None or ctx.goal is not Goal.KEEP:
        return False
    if ctx.is_flapping and reading.live.state != ctx.previous.cloud_state and reading.started < ctx.now:
        return True  # two replicas would write their cached states in turn, such as Used and NotUsed during a resize
    attach_times = (user.active_since for user in ctx.users if is_attached(ctx.kind, user, reading.live.id))
    if not in_use(reading.live) and any(at and reading.started < at + timedelta(seconds=1) for at in attach_times):
        return True  # its server read it just before the attach
    if reading.started >= active_at + timedelta(seconds=1):
        return False
    return state_of(ctx, reading.live) is not StateClass.READY or compute_diff(ctx, reading.live).drifted


def _was_ready(ctx: Context) -> bool:
    """Whether the resource was ready at the last lookup, so that any recent listing will do."""
    state = ctx.previous.cloud_state
    if not state and ctx.kind.states is States.SHOWN:
        return False
    return ctx.previous.confirmed and classify_state(ctx.kind.states, state) is StateClass.READY


def fresh_since_by_tag(ctx: Context) -> datetime | None:
    """Returns the time since which a cached listing is recent enough, or None if no lookup is due (protocol §7.1)."""
    since = None if ctx.listing_wait else _since_for_mark(ctx)
    return since and not_before_failure(ctx.previous.raw, since, ctx.now)


def _since_for_mark(ctx: Context) -> datetime | None:
    if ctx.reconcile_requested:
        return ctx.now
    recent = ctx.now - MaxAge.BEFORE_FIRST_ATTEMPT
    if ctx.create_mark is CreateMark.INTENT:
        return max((ctx.previous.phase_start or ctx.now) - SHARE_WINDOW, recent)
    if ctx.create_mark is CreateMark.MISSING or ctx.attempt.at is None:
        return ctx.now
    if ctx.create_mark is CreateMark.RECENT:
        return _relax_for_sharing(ctx.attempt.at, requeue.poll_times(ctx.attempt.at, ctx.now)[0])
    if ctx.create_mark is CreateMark.REFUSED:  # during the backoff, as seldom as at rest
        return max(ctx.attempt.at, recent if ctx.retry_due else ctx.now - ctx.settings.listing_age)
    # The phase may have begun long after the attempt, when a resource that existed was lost. Earlier listings may
    # still show it.
    return max(ctx.attempt.at + ctx.settings.create_window, ctx.previous.phase_start or ctx.now, recent)


def poll_times(ctx: Context, start: datetime) -> tuple[datetime | None, datetime]:
    """Returns the last time at which a lookup by ID was due, and the next one."""
    return requeue.poll_times(start, ctx.now, ctx.kind.states is States.EXISTS, ctx.first_poll_delay)


def _relax_for_sharing(start: datetime, due: datetime | None) -> datetime | None:
    """Moves `due` slightly earlier, so that objects created together share a reading, but not to the last poll."""
    return None if due is None else due - min(SHARE_WINDOW, (due - start) / 7)
