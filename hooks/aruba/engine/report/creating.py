"""Reports on a resource that is wanted and not ready yet."""

from __future__ import annotations

import re
from datetime import datetime
from math import ceil

from hooks.aruba.engine.act.outcome import Done, Outcome
from hooks.aruba.engine.decide.assessment import Assessment
from hooks.aruba.engine.observe.consent import NO_RECORD
from hooks.aruba.engine.observe.observation import ResourceState
from hooks.aruba.engine.read.references import UNTIL
from hooks.aruba.engine.report.progress import QUIET, Progress, earlier_message, next_poll
from hooks.aruba.engine.report.wording import RESTORE_ADVICE, move_advice, named_objects, source_word
from hooks.aruba.model.annotations import ADOPTION_POLICY, RESOURCE_ID, RESOURCE_NAME, is_copy
from hooks.aruba.model.live import Live
from hooks.aruba.model.phases import Phase, Reason
from hooks.aruba.model.states import States
from hooks.contract.replies import RetryLater
from hooks.meta.times import format_time, parse_time
from hooks.runtime import requeue

CREATE_FAILED = "Create failed: "
LATER = "The operator looks for the resource. If there is none, it"


def waiting_for_references(ctx: Assessment) -> Progress:
    reason = "DependencyFailed" if ctx.references.failed else "WaitingForReferences"
    text = ctx.references.waiting_for(ctx.references.waits)
    source = next(iter(ctx.references.of(ctx.kind.source.name)), None) if ctx.kind.source else None
    if source is not None and source.deleting:
        text = (
            f"No copy will be made, because {source} is being deleted. To keep the {source_word(ctx)}, leave its "
            "protection on, and run: "
            f"kubectl aruba undelete {source.kind.names.singular} {source.name} -n {source.namespace}"
        )
    since = parse_time(ctx.previous.condition(Phase.PENDING).get("lastTransitionTime"))
    if since is not None and ctx.now - since < QUIET and _includes(earlier_message(ctx), text):
        text = earlier_message(ctx)
    return Progress(Phase.PENDING, Reason.SYNCHRONIZED, text, reason)


def _includes(earlier: str, text: str) -> bool:
    """Whether both messages only wait for objects to become Active, and the earlier one names all of them."""
    return earlier.startswith(UNTIL) and text.startswith(UNTIL) and named_objects(text) <= named_objects(earlier)


def about_to_create(ctx: Assessment, outcome: Outcome) -> Progress:
    lost = ctx.previous.resource_id
    text = f"The resource {lost} was deleted in the cloud; the operator creates a new one" if lost else "Creating"
    live = ctx.observation.live
    if old := (live.id if live and ctx.diff.replaced else next((one.id for one in ctx.left_over), "")):
        text = f"Creating a new resource for the edited spec. The present one, {old}, stays until that is ready"
    return Progress(Phase.CREATING, Reason.SHALL_SYNCHRONIZE, text, "Creating", restart_clock=True, requeue_after=1.0)


def created(ctx: Assessment, outcome: Outcome) -> Progress:
    known = isinstance(outcome, Done) and outcome.live is not None and bool(outcome.live.id)
    text = "Created; waiting until the cloud shows it" if known else "Sent the create request; looking for the resource"
    return Progress(
        Phase.CREATING,
        Reason.SYNCHRONIZING,
        text,
        "Created" if known else "CreateOutcomeUnknown",
        restart_clock=True,
        requeue_after=0.0 if known and ctx.kind.states is States.EXISTS else requeue.USUAL_FIRST_POLL,
    )


def outcome_unknown(ctx: Assessment) -> Progress | RetryLater:
    """An earlier request may have created the resource.

    While a hook call may still deliver its ID, the reply is 429: a status without the ID could overwrite one that has
    it (protocol §6).
    """
    at = ctx.attempt.at or ctx.now
    wait = (requeue.poll_times(at, ctx.now)[1] - ctx.now).total_seconds()
    if ctx.now - at < ctx.settings.hook_timeout:
        return RetryLater(max(1, ceil(wait)), "a create request is under way")
    text = f"{cause_of_doubt(ctx) or 'An earlier create request may have succeeded'}. {repeated_later(ctx, at)}"
    return Progress(Phase.CREATING, Reason.SYNCHRONIZING, text, "CreateOutcomeUnknown", requeue_after=max(1.0, wait))


def cause_of_doubt(ctx: Assessment) -> str:
    """Returns why the result of the last create request is unknown, as the status has it; empty if it does not."""
    before, *known = re.split(rf"\. (?:{LATER}|{NO_RECORD})", str(ctx.previous.raw.get("message") or ""))
    _, failed, cause = before.partition(CREATE_FAILED)
    return f"{failed}{cause}" if known and failed else ""


def repeated_later(ctx: Assessment, sent: datetime) -> str:
    """Says when a create request whose result is unknown is repeated."""
    then = "gives up" if ctx.kind.overwrites else "sends another request"
    return f"{LATER} {then} at {format_time(sent + ctx.settings.create_window)}"


def listing_incomplete(ctx: Assessment) -> Progress:
    text = (
        "The cloud returned an incomplete list, which does not show whether the resource already exists; "
        f"the operator reads it again within {requeue.POLL_INTERVAL:.0f} seconds"
    )
    return Progress(
        Phase.CREATING, Reason.SHALL_SYNCHRONIZE, text, "ListingIncomplete", requeue_after=requeue.POLL_INTERVAL
    )


def adopted(ctx: Assessment, outcome: Outcome) -> Progress | RetryLater:
    """The object has the resource now, unless another object has or wants it."""
    live, started = ctx.observation.live, ctx.previous.intent_recorded
    assert live is not None, "only a resource that was seen can be adopted"
    phase = Phase.CREATING if started else Phase.PENDING
    if isinstance(outcome, Done) and outcome.rival_yields:
        text = f"{outcome.rival} also wants the resource {live.id}, but is younger and withdraws. No action is needed"
        return Progress(phase, Reason.SYNCHRONIZED, text, "NameTaken", requeue_after=2.0)
    if isinstance(outcome, Done) and outcome.rival:
        text = f"The resource {live.id} belongs to {outcome.rival}, so nothing was changed. {_way_out(ctx, outcome)}"
        return Progress(Phase.FAILED, Reason.INTENTION_FAILED, text, "AlreadyExists", stalled=True, error=text)
    text = f"Adopted {live.id}; comparing it with the spec"
    reason = Reason.SYNCHRONIZING if started else Reason.SYNCHRONIZED
    return Progress(phase, reason, text, "Adopted", requeue_after=0.05, restart_clock=True)


def _way_out(ctx: Assessment, outcome: Done) -> str:
    """Names the way that keeps the resource first."""
    if outcome.rival_unknown and is_copy(ctx.parent.metadata):
        return f"{RESTORE_ADVICE}. Only for a new, empty resource, remove the annotation {RESOURCE_ID}"
    if outcome.rival_unknown:
        return f"If nobody manages it any more, set the annotation {ADOPTION_POLICY}: always"
    lead = f"{move_advice(ctx, outcome.rival)}Only for a new, empty resource,"
    if not ctx.named_id:
        return f"{lead} set the annotation {RESOURCE_NAME} to another name, or {ADOPTION_POLICY}: never"
    way_out = f"{lead} remove the annotation {RESOURCE_ID} from one of the two"
    if ctx.policies.adoption in ("if-unowned", "always"):  # it would be found by its name again
        way_out += f", and set another {RESOURCE_NAME} there"
    return way_out


def in_progress(ctx: Assessment) -> Progress:
    """The resource exists and is not ready, or one in its place is being deleted."""
    live = ctx.observation.live
    if live is None:
        named = f"The resource {ctx.adopts_id[:64]} (annotation {RESOURCE_ID})"
        what = named if ctx.adopts_id else "A resource with this name"
        text = f"{what} is being deleted in the cloud; waiting until it is gone"
        return Progress(
            Phase.CREATING, Reason.SHALL_SYNCHRONIZE, text, "NameTaken", requeue_after=requeue.POLL_INTERVAL
        )
    if ctx.situation.resource is ResourceState.FAILED:
        why = f": {live.failure_reason}" if live.failure_reason else ""
        text = (
            f"The cloud reports {live.state}{why}. Repair the resource in the cloud, or delete this object; "
            f"the operator keeps checking"
        )
        return Progress(
            Phase.FAILED, Reason.SYNCHRONIZED, text, "CloudFailed", stalled=True, requeue_after=requeue.POLL_INTERVAL
        )
    return _changing(ctx, live)


def _changing(ctx: Assessment, live: Live) -> Progress:
    waiting = Phase.WAITING in ctx.previous.conditions  # after a timeout the phase itself is Failed
    phase = Phase.UPDATING if ctx.previous.was_active else (Phase.WAITING if waiting else Phase.PROVISIONING)
    if ctx.situation.resource is ResourceState.UNKNOWN:
        text = f"The cloud reports the unknown state {live.state!r}; the operator keeps checking"
        after = requeue.POLL_INTERVAL
        return Progress(phase, Reason.SYNCHRONIZING, text, "UnknownState", ready="Unknown", requeue_after=after)
    if ctx.situation.resource is ResourceState.DELETING:
        text = "Somebody is deleting the resource in the cloud; waiting for the result"
        return Progress(phase, Reason.SYNCHRONIZING, text, "BeingDeleted", requeue_after=next_poll(ctx))
    text = f"The cloud reports {live.state or 'no state yet'}; waiting until it is ready"
    return Progress(phase, Reason.SYNCHRONIZING, text, str(phase), requeue_after=next_poll(ctx))
