"""Reports on a resize or a rebuild: what blocks it, how far it is, and how to get the server back (protocol §16.1).

Both have the reasons `Resizing` and `ResizeBlocked`, so that alerts and scripts need to know only one replacement.
"""

from itertools import islice

from hooks.aruba.engine.act.outcome import Done, Outcome
from hooks.aruba.engine.decide import failures
from hooks.aruba.engine.decide.assessment import Assessment
from hooks.aruba.engine.decide.resize import ResizeRequest, agreed_value, describe_fields
from hooks.aruba.engine.decide.step import Step
from hooks.aruba.engine.observe.observation import FOREIGN_STATES, ResourceState
from hooks.aruba.engine.observe.replacement.rebuild import format_values, next_built_values, spec_values
from hooks.aruba.engine.read.context import Goal
from hooks.aruba.engine.read.resize import RESIZING_REASON, WAITING_FOR_TURN, TurnWait
from hooks.aruba.engine.report.progress import PassReport, next_poll, report_unchanged, retry_cloud
from hooks.aruba.model.annotations import CreateMark
from hooks.aruba.model.failure import Cause, Failure
from hooks.aruba.model.failure_rules import MINUTE
from hooks.aruba.model.phases import Phase, Reason
from hooks.aruba.model.reasons import RESIZE_BLOCKED
from hooks.aruba.model.remedies import advise_step
from hooks.common.advice import Message
from hooks.common.kube_types.objects import Raw
from hooks.common.reconcile import requeue
from hooks.common.text import list_first
from hooks.common.webhook_api.replies import RetryLater

JOIN_PERIOD = 3.0
"""Seconds in which the servers of one commit join the queue, so that they are replaced in the order of the plan."""
TURN_POLL_INTERVAL = 3.0
"""Seconds between two passes of the next server in the queue. Servers do not watch each other."""


def report_resize(step: Step, assessment: Assessment, outcome: Outcome) -> PassReport | RetryLater | None:
    """Reports on a resize while the old resource exists, and on its end. Returns None for any other pass."""
    request, state = assessment.resize, assessment.situation.resource
    if step is Step.END_RESIZE:
        return _progress(assessment, "Comparing the server with the spec", 0.05)
    if step is Step.RECORD_INTENT and assessment.previous.resize is not None and isinstance(outcome, Done):
        text = "Creating the new server"
        return PassReport(
            Phase.CREATING, Reason.SHALL_SYNCHRONIZE, text, RESIZING_REASON, restart_clock=True, requeue_after=1
        )
    if step is Step.WAIT and state is ResourceState.DELETING and assessment.deletes_for_resize:
        live = assessment.observation.live
        is_shown = live is not None and live.state.lower() == "deleting"
        return _report_deleting(assessment) if is_shown else _report_delete_not_shown(assessment)
    if step is Step.AWAIT_TURN and request is not None and assessment.diff.turn_wait is not None:
        return _report_turn_wait(request, assessment.diff.turn_wait)
    if request is None or step not in (Step.RESIZE, Step.WAIT, Step.DONE) or assessment.diff.changes:
        return None
    return _report_request(step, assessment, request, outcome)


def _report_request(
    step: Step, assessment: Assessment, request: ResizeRequest, outcome: Outcome
) -> PassReport | RetryLater:
    if request.obstacles and _awaits_only_progress(assessment, request):
        message = assessment.references.describe_wait(tuple(obstacle.cause for obstacle in request.obstacles))
        return PassReport(Phase.ACTIVE, Reason.SYNCHRONIZED, "", "WaitingForReferences").with_message(message)
    if request.obstacles:
        return _report_blocked(assessment, request, Message.join(request.obstacles))
    if isinstance(outcome, Failure):
        return _report_failure(assessment, request, outcome)
    if step is Step.WAIT:
        return report_unchanged(assessment)
    if isinstance(outcome, Done) and outcome.live is None:
        losses = outcome.resize.losses if outcome.resize and outcome.resize.losses else []
        return _progress(assessment, "; ".join((f"Replacing the server {request.purpose}", *losses)), 1.0)
    return _report_deleting(assessment)._replace(requeue_after=requeue.USUAL_FIRST_POLL)


def _report_turn_wait(request: ResizeRequest, wait: TurnWait) -> PassReport:
    report = PassReport(Phase.ACTIVE, Reason.SYNCHRONIZED, "", WAITING_FOR_TURN)
    if not wait.ahead:
        text = f"The operator is about to replace the server {request.purpose}"
        return report._replace(message=text, backoff=JOIN_PERIOD, requeue_after=JOIN_PERIOD)
    awaited = wait.ahead[: wait.limit]
    names = list_first([str(server) for server in awaited])
    subject = names if wait.limit == 1 else f"one of {names}"
    text = f"Waiting until {subject} is replaced and Ready. The operator then replaces this server {request.purpose}"
    stuck = (server for server in awaited if server.stalled or server.is_status_outdated)
    advice = tuple(advise_step(f"See the message of {server}") for server in islice(stuck, 1))
    message = Message(text, advice, tuple(server.object_key for server in awaited))
    places_behind = len(wait.ahead) - wait.limit
    after = min(TURN_POLL_INTERVAL * (1 + places_behind), requeue.MAX_WAIT)
    return report._replace(requeue_after=after).with_message(message)


def _awaits_only_progress(assessment: Assessment, request: ResizeRequest) -> bool:
    """Whether the only obstacles are objects that are being created, as a new boot volume is in the same commit."""
    awaited = {other.problem for other in assessment.references.objects if other.progressing}
    is_running = assessment.situation.resource is ResourceState.READY
    return is_running and all(obstacle.cause in awaited for obstacle in request.obstacles)


def _noun(assessment: Assessment) -> str:
    request, record = assessment.resize, assessment.previous.resize
    return "rebuild" if (request and request.rebuilt) or (record and record.rebuiltFields) else "resize"


def _progress(assessment: Assessment, text: str, after: float) -> PassReport:
    begins = assessment.previous.condition("Ready").get("reason") not in (RESIZING_REASON, "Timeout")
    return PassReport(
        Phase.UPDATING, Reason.SYNCHRONIZING, text, RESIZING_REASON, restart_clock=begins, requeue_after=after
    )


def _report_deleting(assessment: Assessment) -> PassReport:
    server = f"the server {assessment.previous.resource_id}"
    text = f"Waiting until the cloud has deleted {server} for the {_noun(assessment)}"
    return _progress(assessment, text, next_poll(assessment))


def _report_delete_not_shown(assessment: Assessment) -> PassReport:
    """Reports a DELETE whose result the cloud does not show yet. A message about its result is kept."""
    record = assessment.previous.resize
    if assessment.previous.next_attempt is not None or (record is not None and record.deleteAccepted):
        return report_unchanged(assessment, min(next_poll(assessment), requeue.POLL_INTERVAL))
    server = f"the server {assessment.previous.resource_id}"
    text = f"Waiting until the cloud shows whether the {_noun(assessment)} has deleted {server}"
    return _progress(assessment, text, next_poll(assessment))


def _report_blocked(assessment: Assessment, request: ResizeRequest, cause: Message) -> PassReport:
    assert assessment.kind.resize is not None
    if request.rebuilt:
        undo = f"To cancel the rebuild, revert the edit of {describe_fields(request.rebuilt)}"
        text = f"The server is not rebuilt: {cause.cause}"
    else:
        undo = f"To cancel the resize, set spec.{assessment.kind.resize.field} to {request.current}"
        text = f"The server is not resized to {request.wanted}: {cause.cause}"
    phase = Phase.FAILED if assessment.situation.resource is ResourceState.FAILED else Phase.ACTIVE
    report = PassReport(phase, Reason.SYNCHRONIZED, "", RESIZE_BLOCKED, stalled=True)
    return report.with_message(cause.with_cause(text).with_advice(advise_step(undo)))


def _report_failure(assessment: Assessment, request: ResizeRequest, failure: Failure) -> PassReport | RetryLater:
    """Reports a check in the cloud that did not pass, or a DELETE that failed. Both are repeated after a minute."""
    if failure.cause is Cause.BUSY:
        return retry_cloud(failure, 1)
    wait = max(MINUTE, failure.retry_after or 0.0)
    if failure.sent:
        text = f"The {_noun(assessment)} continues when the result of a request is known: {failure.text}"
        return _progress(assessment, text, requeue.USUAL_FIRST_POLL)
    report = _report_blocked(assessment, request, Message(failure.text, failure.remedies))
    stalled = failure.reason == RESIZE_BLOCKED or failures.rule_for(assessment, failure, deleting=False).stalled
    return report._replace(stalled=stalled, backoff=wait, show_retry_time=True, requeue_after=requeue.POLL_INTERVAL)


def with_resize_note(assessment: Assessment, report: PassReport) -> PassReport:
    """Adds to the messages of the create protocol that a resize is under way, and the way back if it is stuck."""
    declared, record = assessment.kind.resize, assessment.previous.resize
    if declared is None or record is None or assessment.goal is not Goal.KEEP or assessment.resize is not None:
        return report
    old_exists = assessment.deletes_for_resize and report.phase is not Phase.CREATING
    if old_exists or assessment.observation.ready is not None or not report.message or assessment.move.handed_over:
        return report
    note = f"The server is down for a {'rebuild' if record.rebuiltFields else f'resize from {record.previous}'}"
    steps = [f"revert the edit of {describe_fields(record.rebuiltFields)}"] if record.rebuiltFields else []
    if assessment.parent.spec.get(declared.field) != record.previous:
        steps.append(f"set spec.{declared.field} to {record.previous}")
    can_go_back = not assessment.previous.resource_id or assessment.situation.resource is ResourceState.FAILED
    if report.stalled and can_go_back and steps:
        note += f". To get it back as it was, {' and '.join(steps)}"
    return report._replace(message=f"{report.message}. {note}")


def resize_fields(step: Step, assessment: Assessment, outcome: Outcome) -> Raw:
    """Returns the record of the resize, and the value from which an edit of the spec counts as a request."""
    declared, record, live = assessment.kind.resize, assessment.previous.resize, assessment.observation.live
    if declared is None:
        return {}
    if isinstance(outcome, Done) and step in (Step.RESIZE, Step.END_RESIZE):
        record = outcome.resize
    fields: Raw = {"resize": record.to_status() if record is not None else None}
    if step is Step.RECORD_INTENT:  # otherwise the new resource would be assumed to have them already
        fields |= {field.id_field: None for field in assessment.kind.attachments if field.attached_later}
        fields |= {field.id_field: None for field in assessment.kind.rebuild_fields if field.to and field.optional}
    is_ours = assessment.situation.resource not in FOREIGN_STATES
    is_unsent = not assessment.previous.resource_id and assessment.create_mark is CreateMark.INTENT
    if step in (Step.RECORD_INTENT, Step.CREATE, Step.ADOPT) or is_unsent:
        fields[declared.field] = assessment.parent.spec.get(declared.field)
    elif live is not None and is_ours and assessment.kind.by_name[declared.field].read(live) is not None:
        fields[declared.field] = agreed_value(assessment, declared, live)
    return fields


def built_from_field(step: Step, assessment: Assessment) -> Raw:
    """Returns the record from which an edit counts as a request for a rebuild. A rename then overrides it."""
    if not assessment.kind.rebuild_fields or assessment.references.spec is None:
        return {}
    if step in (Step.RECORD_INTENT, Step.ADOPT):
        return {"builtFrom": None}
    if step is Step.CREATE:
        return {"builtFrom": format_values(spec_values(assessment))}
    live = assessment.observation.live
    if live is None or assessment.situation.resource in FOREIGN_STATES or assessment.goal is not Goal.KEEP:
        return {}
    return {"builtFrom": format_values(next_built_values(assessment, live))}
