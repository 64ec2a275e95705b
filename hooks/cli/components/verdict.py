"""Decides from the status of a Component whether `deploy` has its result, or waits. No I/O.

It reads only reasons and fields, never the message: the operator may be of another version, with other wording.
"""

from datetime import timedelta

from hooks.common.kube_types.conditions import ready_condition
from hooks.common.kube_types.objects import Raw, dig
from hooks.component.engine.decide.release.operation import hook_attempts
from hooks.component.model.component import Component, read_component
from hooks.component.model.health_checks import kinds_that_can_fail
from hooks.component.model.kinds import JOB
from hooks.component.model.operations import FAILURE_GRACE, has_nothing_to_undo, has_retry, is_upgrading
from hooks.component.model.status import OperationStage, Phase, Readiness, Reason, State

DEFAULT_WAIT = timedelta(minutes=5)
_SHORTEST_WAIT = timedelta(seconds=15)
"""Even after a very short grace period, the operator explains an error only in its next pass."""


def default_timeout(applied: Raw) -> timedelta:
    """Returns how long `deploy` waits without --timeout: long enough for each attempt and for the rollback."""
    component = read_component(applied)
    if isinstance(component, Component) and component.spec and (policy := component.spec.rollback) and policy.automatic:
        return max(DEFAULT_WAIT, (policy.retries + 2) * (component.timeout + 2 * FAILURE_GRACE))
    return DEFAULT_WAIT


def has_failed(live: Raw, unchanged_for: timedelta) -> bool:
    """Whether further waiting is useless. `unchanged_for` is the time since the state or an object has changed."""
    reason, component = ready_condition(live).get("reason"), read_component(live)
    if reason == Reason.SUSPENDED or not isinstance(component, Component):
        return True
    if reason == Reason.ROLLED_BACK:  # until the operator has the new files, this reason refers to the last upgrade
        return dig(live, "spec", "digest") in (None, dig(live, "status", "lastAttemptedDigest"))
    if dig(live, "status", "state") != State.ERROR:
        return False
    if _was_rejected(component):
        return True
    if _needs_remediation(component):
        # If no retry or rollback is left, the operator says why after its grace period. Wait for that explanation.
        grace = min(FAILURE_GRACE, component.timeout)
        return not _can_remediate(component) and unchanged_for >= max(2 * grace, _SHORTEST_WAIT)
    if _has_failed_object(component):
        has_failed_run = any(item.failedIn for item in (*component.status.inventory, *component.hooks))
        return not (has_failed_run and _has_retry(component))
    # An object that still starts may be the webhook that refuses another one.
    starting = any(item.status is Readiness.IN_PROGRESS for item in component.status.inventory)
    return reason == Reason.TIMEOUT or (unchanged_for >= FAILURE_GRACE and not starting)


def repeats_failed_attempt(applied: Raw, live: Raw) -> bool:
    """Whether the run has changed nothing, and the same files and values had already failed before it.

    `applied` is the Component as the run has stored it. A rollback that a person has requested is no failure, and
    neither is a workload that broke after its upgrade had finished.
    """
    component = read_component(applied)
    if not isinstance(component, Component) or dig(applied, "status", "state") != State.ERROR:
        return False
    is_same = dig(applied, "status", "observedGeneration") == dig(live, "metadata", "generation") and all(
        dig(applied, "status", field) == dig(live, "status", field) for field in ("state", "lastAttemptedDigest")
    )
    operation = component.status.operation
    if operation and operation.rollback:
        is_unfinished = operation.rollback.is_automatic and ready_condition(applied).get("reason") == Reason.ROLLED_BACK
    else:
        is_unfinished = operation is None or operation.stage is not OperationStage.DONE or _was_rejected(component)
    return is_same and is_unfinished and has_failed(applied, unchanged_for=timedelta.max)


def rollback_is_next(live: Raw) -> bool:
    """Whether the operator rolls back if the current error persists, because no retry is left."""
    component = read_component(live)
    if not isinstance(component, Component):
        return False
    return _needs_remediation(component) and _can_remediate(component) and not _has_retry(component)


def _was_rejected(component: Component) -> bool:
    """Whether the operator has fetched the inputs but started no operation, as after a render or validation error."""
    digest, operation = component.status.processingDigest, component.status.operation
    return digest is not None and not (operation and operation.processingDigest == digest)


def _has_failed_object(component: Component) -> bool:
    """Whether a Job, a Helm hook or a health check has failed in this attempt. Its controller has given up."""
    attempts = hook_attempts(component.raw, component.status.operation) if component.status.operation else ()
    kinds = {JOB, *kinds_that_can_fail(component.spec)}
    needed = (item for item in component.status.inventory if item.key[:2] in kinds and item.is_needed)
    written = (item for item in needed if item.phase is not Phase.SCHEDULED_FOR_APPLICATION)
    has_failed_hook = any(item.failedIn in attempts and not item.is_test for item in component.hooks)
    return has_failed_hook or any(item.status is Readiness.FAILED for item in written)


def _needs_remediation(component: Component) -> bool:
    """Whether an upgrade that has changed something is running under an automatic rollback policy."""
    policy, operation = component.spec.rollback if component.spec else None, component.status.operation
    if not (policy and policy.automatic and operation):
        return False
    return is_upgrading(operation) and not has_nothing_to_undo(component, operation)


def _can_remediate(component: Component) -> bool:
    """Whether a retry is left, or the history has the manifests for a rollback."""
    history = component.status.history
    return _has_retry(component) or bool(history and history[-1].secret)


def _has_retry(component: Component) -> bool:
    return component.status.operation is not None and has_retry(component, component.status.operation)
