"""Applies a stored revision in place of the source, until something changes. The source is not needed for that.

The old revision is not rendered again, because its source, its values and the results of its lookups may all be gone.
The current source is rendered only to see whether a change ends the rollback.
"""

from hooks.common.advice import Message
from hooks.common.kube_types.results import RequestFailed
from hooks.component.controllers.desired.ciphertext import check_ciphertext
from hooks.component.controllers.desired.inputs import Inputs
from hooks.component.controllers.desired.revision import Desired, validate_revision
from hooks.component.controllers.desired.state import render_desired
from hooks.component.controllers.ports import PassContext
from hooks.component.controllers.release import roll_out
from hooks.component.controllers.rollback.messages import describe_unusable_source, with_rollback_status
from hooks.component.controllers.rollback.older_keys import describe_older_keys, with_older_keys
from hooks.component.controllers.rollback.passwords import (
    describe_kept_passwords,
    keep_passwords,
    with_applied_passwords,
)
from hooks.component.engine.decide.gate.passing import without_waiting
from hooks.component.engine.decide.rollback.history import (
    ManifestDigests,
    comparison_operation,
    is_superseded,
    pending_rollback,
    requested_revision,
    rollback_operation,
    with_recovery_noted,
    with_rejected,
    with_removed,
    with_skipped_hooks,
    without_rejected,
)
from hooks.component.engine.report.outcome import (
    AT_ONCE,
    RESTARTING,
    Outcome,
    StatusChanges,
    failed,
    fault_result,
    retry_soon,
)
from hooks.component.model import remedies
from hooks.component.model.component import Component, ready_reason
from hooks.component.model.faults import FaultError, refused
from hooks.component.model.messages import describe_rolling_back, explain, sentences
from hooks.component.model.revisions import find_revision
from hooks.component.model.status import Operation, OperationStage, Reason, State

FetchResult = Inputs | FaultError | RequestFailed
"""A rollback continues if the source fails, and only reports that failure."""
_NEXT_REVISION = RESTARTING.merge(StatusChanges(fields={"processingDigest": None}))


def wants_rollback(component: Component) -> bool:
    operation = component.status.operation
    return bool((operation and operation.rollback) or pending_rollback(component))


def has_shown_inputs(component: Component, inputs: Inputs) -> bool:
    """Says whether the stored status is already about this source and this spec, although they are not applied."""
    status, artifact = component.status, inputs.source.status.artifact
    is_unapplied = status.operation is not None and status.operation.processingDigest != status.processingDigest
    has_same_spec = status.observedGeneration == component.raw["metadata"].get("generation")
    return is_unapplied and has_same_spec and artifact is not None and artifact.digest == status.lastAttemptedDigest


async def run_rollback(context: PassContext, inputs: FetchResult, *, were_inputs_shown: bool) -> Outcome | None:
    """Begins or continues a rollback. Returns None if a change that can be rendered has ended it.

    That is an edit of the spec or of the annotation, or inputs that render something other than what was rejected.
    """
    component = context.component
    operation, request = component.status.operation, pending_rollback(component)
    assert operation is not None, "`wants_rollback` has checked that"
    source = await _render_source(context, operation, inputs)
    rendered = source if isinstance(source, Desired) else None
    if request:
        is_seen = rendered is not None and (were_inputs_shown or await _is_last_operation(context, rendered, operation))
        may_be_fix = not is_seen or _has_waiting_release(component)
        started = await _start(context, operation, request, None if may_be_fix else rendered)
        rollback = started.changes.operation
        rejects_nothing = rollback is not None and not _compares_manifests(rollback)
        if rejects_nothing and isinstance(inputs, Inputs) and isinstance(source, RequestFailed):
            raise source  # the next render would end this rollback and apply the source
        return started
    operation = with_recovery_noted(with_skipped_hooks(operation, component), component)
    if rendered:
        digests = rendered.revision.digests()
        is_changed = is_superseded(operation, component, rendered.rendered.inputs, digests)
        if is_changed and not await _is_only_rotated(context, operation, inputs):
            # A fix that came together with the request needs a number of its own.
            return None if (component.status.revision or 0) > operation.revision else _NEXT_REVISION
        operation = with_rejected(_with_inputs(operation, rendered, component), digests)
    outcome = await apply_rollback(context, operation, rendered)
    if component.status.gate and _has_waiting_release(component):
        outcome = outcome.merge(StatusChanges(gate=without_waiting(component.status.gate)))
    is_finished = outcome.reason is Reason.ROLLED_BACK
    if isinstance(source, FaultError | RequestFailed):
        problem = source.fault.message if isinstance(source, FaultError) else Message(str(source))
        note = describe_unusable_source(problem)
        return (retry_soon(outcome) if is_finished else outcome).with_sentences(after=note)
    was_finished = ready_reason(component.raw) in (Reason.ROLLED_BACK, Reason.TIMEOUT)
    if is_finished and not was_finished and _compares_manifests(operation):
        return outcome.merge(AT_ONCE)  # the rollback may have changed what the templates look up
    return outcome


async def apply_rollback(context: PassContext, operation: Operation, rendered: Desired | None) -> Outcome:
    """Applies the revision of a rollback. `rendered` is the source, if this pass has rendered it."""
    try:
        outcome = await _apply_revision(context, operation, rendered)
    except FaultError as error:
        outcome = fault_result(error.fault)
    return with_rollback_status(outcome, outcome.changes.operation or operation, context.component)


async def _is_only_rotated(context: PassContext, operation: Operation, inputs: FetchResult) -> bool:
    """Says whether a requested rollback would hold without the new passwords, which a tool may have rotated.

    After a failed upgrade, a new password may be the fix, so it ends an automatic rollback.
    """
    if operation.rollback is None or operation.rollback.is_automatic or not isinstance(inputs, Inputs):
        return False
    earlier = await with_applied_passwords(context, inputs)
    if earlier is None:
        return False
    compared_as = comparison_operation(operation) if _compares_manifests(operation) else None
    try:
        result = await render_desired(context, earlier, compared_as)
    except FaultError:
        return False
    return not is_superseded(operation, context.component, result.rendered.inputs, result.revision.digests())


async def _render_source(
    context: PassContext, operation: Operation, inputs: FetchResult
) -> Desired | FaultError | RequestFailed | None:
    """Renders the source to see whether the rollback still holds. Returns None if there is nothing new to know.

    A finished rollback also renders an unchanged source, so that its digest of the rejected manifests follows the
    results of lookups. Otherwise any commit after a changed lookup would look like a fix.
    """
    if not isinstance(inputs, Inputs):
        return inputs
    compares = _compares_manifests(operation) or bool(pending_rollback(context.component))
    has_changed = operation.processingDigest != inputs.digest
    if not (has_changed or (compares and operation.stage is OperationStage.DONE)):
        return None
    compared_as = comparison_operation(operation) if compares else None
    try:
        return await render_desired(context, inputs, compared_as)
    except (FaultError, RequestFailed) as error:
        return error if has_changed else None


async def _start(context: PassContext, last: Operation, request: str, rendered: Desired | None) -> Outcome:
    """Starts a requested rollback. It rejects the render that the user has seen, or else what was applied last."""
    history = context.component.status.history
    entry = requested_revision(request, history)
    cancel = context.component.advisor.for_component(remedies.CANCEL_ROLLBACK)
    if isinstance(entry, str):
        return failed(explain(entry, cancel))
    try:
        stored = await context.ports.releases.read(context.component, context.release, entry)
    except FaultError as error:
        return failed(explain(error.fault.text, cancel))
    operation = rollback_operation(entry, last, context.component)
    rejected: ManifestDigests | None
    if rendered:
        operation = _with_inputs(operation, rendered, context.component)
        rejected = rendered.revision.digests()
    else:
        rejected = await _digest_last_operation(context, last)
    if rejected == stored.digests():  # the source is already reverted, so there is nothing to keep away
        operation = without_rejected(operation)
        if not rendered:  # the last inputs that worked will be a change when they return
            operation = operation.model_copy(update={"digest": None, "processingDigest": None})
    changes = StatusChanges(
        operation=with_rejected(operation, rejected),
        history=(*(other for other in history if other is not entry), entry),  # where a failed upgrade goes back to
        handled_rollback=request,
    )
    message = Message(describe_rolling_back(entry.revision, is_requested=True))
    return Outcome(State.PROCESSING, Reason.ROLLING_BACK, message, AT_ONCE, changes)


async def _is_last_operation(context: PassContext, rendered: Desired, last: Operation) -> bool:
    has_same_inputs = rendered.rendered.inputs == last.digest
    return has_same_inputs or rendered.revision.digests() == await _digest_last_operation(context, last)


async def _digest_last_operation(context: PassContext, last: Operation) -> ManifestDigests | None:
    """Identifies the rejected manifests without the source. A converted operation may not know its result."""
    if last.rollback:
        return ManifestDigests(last.rollback.rejected, last.rollback.rejectedHooks) if last.rollback.rejected else None
    if last.result:
        return ManifestDigests(last.result.objects, last.result.hooks)
    applied = await context.ports.releases.read_target(context.component, context.release)
    return applied.digests()._replace(hooks=None) if applied else None


async def _apply_revision(context: PassContext, operation: Operation, rendered: Desired | None) -> Outcome:
    component, release, target, ports = context
    rollback = operation.rollback
    assert rollback is not None, "without a request, `wants_rollback` has checked that"
    entry = find_revision(component.status.history, rollback.to)
    if entry is None:
        text = (
            f"revision {rollback.to} is no longer in status.history, as after a restore without its Secret. "
            "The source is not applied, because it was rolled back: revert or correct it"
        )
        raise FaultError(refused(text))
    stored = await ports.releases.read(component, release, entry)
    updated = await keep_passwords(context, stored)
    desired = await validate_revision(component, operation, updated, release.private, target)
    await check_ciphertext(component, desired, target.client)
    in_source = rendered.objects if rendered else None
    operation = with_removed(operation, desired.objects.values(), in_source, component.status.inventory)
    operation = await with_older_keys(context, operation, updated)
    outcome = await roll_out(context, desired._replace(operation=operation))
    outcome = outcome._replace(progress=outcome.progress._replace(cannot_start=False))  # it is the running one
    older = await describe_older_keys(operation, updated, target)
    kept = sentences(describe_kept_passwords(stored, updated), older)
    return outcome._replace(kept_data=sentences(kept, outcome.kept_data)).with_sentences(after=kept)


def _has_waiting_release(component: Component) -> bool:
    return component.status.gate is not None and component.status.gate.waiting is not None


def _compares_manifests(operation: Operation) -> bool:
    return operation.rollback is not None and operation.rollback.rejectedRevision is not None


def _with_inputs(operation: Operation, rendered: Desired, component: Component) -> Operation:
    """Records the digest of the values and files, to notice their next change."""
    digests = {"digest": rendered.rendered.inputs, "processingDigest": component.status.processingDigest}
    return operation.model_copy(update=digests)
