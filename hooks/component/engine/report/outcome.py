"""The outcome of a pass, and constructors for the usual outcomes."""

from collections.abc import Mapping
from datetime import datetime
from typing import NamedTuple

from hooks.common.kube_types.results import KubeFailure
from hooks.common.text import MAX_LISTED, capitalize
from hooks.component.engine.decide.operation import NO_OPERATION
from hooks.component.engine.decide.steps import Plan
from hooks.component.engine.read.component import Component
from hooks.component.engine.read.location import ClusterLocation, check_move, has_moved
from hooks.component.model.faults import Fault, FaultCause
from hooks.component.model.names import CONFIRM
from hooks.component.model.status import (
    ExistingObjects,
    Item,
    Key,
    Operation,
    Reason,
    RequestedTests,
    Revision,
    SourceStatus,
    State,
)

REQUEUE_NOW = 0.01
"""The delay in seconds before a pass that only needs the stored status. Metacontroller ignores 0."""
_MAX_CONSENT_TOKENS = 10
"""This many tokens fit into one message, even with the longest names."""
RETRY_DELAY = 10.0
"""Seconds until the next attempt after a fault that can end without a change of the Component."""
SKIP_HOOKS_ADVICE = "To delete the Component without its hooks, set spec.skipHooks to true"


class Attempt(NamedTuple):
    """The version of everything that the pass works with."""

    digest: str
    source: SourceStatus


class Outcome(NamedTuple):
    state: State
    reason: Reason
    message: str
    requeue_after: float | None = None
    """Seconds until the next pass; None if they follow from the state."""
    requeue_at: datetime | None = None
    """Time of the next pass, if nothing can happen before."""
    inventory: tuple[Item, ...] | None = None
    """The new inventory; None if it is unchanged."""
    existing: ExistingObjects | None = None
    """The new `status.existingObjects`; None if it is unchanged."""
    workloads: Mapping[Key, str] | None = None
    """The UID of each needed workload that exists; None if the pass has not read them."""
    hooks: tuple[Item, ...] | None = None
    operation: Operation | None = None
    """The new records of hooks, and the new operation; None if they are unchanged."""
    waits_for_objects: bool = False
    """Objects are applied, but not ready. This is the time that `spec.timeout` limits."""
    unready: tuple[Item, ...] = ()
    """The objects that it waits for, unless it waits for something else too."""
    attempt: Attempt | None = None
    """The version that the pass worked with; None if the pass ended before it had read its inputs."""
    location: ClusterLocation | None = None
    """The cluster of the new inventory."""
    blockers: tuple[str, ...] = ()
    """The Components that must be deleted before this one, as `namespace/name`."""
    corrects_drift: frozenset[Key] = frozenset()
    """The dependents with `drift: correct`."""
    fingerprint: str | None = None
    """The fingerprint of the seed that the render used; None to keep the stored fingerprint."""
    consent_message: str = ""
    """Says which objects wait for consent before they are pruned."""
    takeover_token: str = ""
    """The value of the annotation `confirm` that would end a blocked takeover."""
    throttled: KubeFailure | None = None
    """The 429 that has ended the writes. The status still records those before it."""
    history: tuple[Revision, ...] | None = None
    handled_rollback: str | None = None
    """The new history, and the request for a rollback that is handled now; None if they are unchanged."""
    resets_timeout: bool = False
    tests: RequestedTests | None = None
    """The new state of the requested tests; None if it is unchanged."""
    follows_config: bool = False
    """A workload is restarted when its ConfigMaps or Secrets change."""
    has_stale_source: bool = False


Result = Outcome | KubeFailure

SUSPENDED = Outcome(State.PENDING, Reason.SUSPENDED, "Nothing is applied while spec.suspend is true")
_RESTARTING_MESSAGE = "The Component or something that it refers to has changed"
RESTARTING = Outcome(State.PROCESSING, Reason.RESTARTING, _RESTARTING_MESSAGE, REQUEUE_NOW)
_CLUSTER_CHANGED_MESSAGE = "The objects in the previous cluster are left behind"
CLUSTER_CHANGED = RESTARTING._replace(message=_CLUSTER_CHANGED_MESSAGE, inventory=(), hooks=())
_MUST_STORE_MESSAGE = "Recording the objects in the inventory before applying them"
MUST_STORE = Outcome(State.PROCESSING, Reason.PROCESSING, _MUST_STORE_MESSAGE, REQUEUE_NOW)
DELETED = Outcome(State.DELETING, Reason.DELETION_PROCESSING, "All objects are deleted")


def failed(text: str) -> Outcome:
    return Outcome(State.ERROR, Reason.ERROR, capitalize(text))


def retrying(text: str, after: float) -> Outcome:
    """Returns the outcome of a pass for which something is missing that the Component refers to."""
    return Outcome(State.PENDING, Reason.RETRYING, capitalize(text), after)


def fault_result(fault: Fault | KubeFailure) -> Result:
    """Returns the result of a pass that ends at this fault."""
    if isinstance(fault, KubeFailure):
        return fault
    if fault.cause is FaultCause.REFUSED:
        return failed(fault.text)
    if fault.cause is FaultCause.CLUSTER_UNAVAILABLE:
        return failed(fault.text)._replace(requeue_after=RETRY_DELAY)
    return retrying(fault.text, RETRY_DELAY)


def with_stale_source(outcome: Outcome, cause: str, revision: str, outdated: bool) -> Outcome:
    """Adds a note that the last version of the source was used. If that is outdated, Ready becomes Pending."""
    message = f"The source is stale, so revision {revision} remains in use: {cause}. {outcome.message}"
    if outdated and outcome.state is State.READY:
        outcome = outcome._replace(state=State.PENDING, reason=Reason.RETRYING)
    must_poll = outdated and outcome.state is not State.PROCESSING
    delay = min(outcome.requeue_after or RETRY_DELAY, RETRY_DELAY) if must_poll else outcome.requeue_after
    return outcome._replace(message=message, requeue_after=delay, has_stale_source=True)


def check_cluster_change(component: Component, location: ClusterLocation) -> Outcome | None:
    """Returns an outcome if the target cluster is not the cluster that the inventory describes."""
    if not has_moved(component, location):
        return None
    if refusal := check_move(component, location):
        return failed(refusal)
    last = component.status.operation  # its hook Secret is in the local cluster, and must not be forgotten
    stored = last and last.storedHooks
    return CLUSTER_CHANGED._replace(operation=NO_OPERATION.model_copy(update={"storedHooks": stored}))


def deletion_pending(text: str, after: float) -> Outcome:
    """Returns the outcome of a deletion that waits for something outside of its own objects."""
    return Outcome(State.DELETION_PENDING, Reason.DELETION_RETRYING, capitalize(text), after)


def rollout_outcome(plan: Plan) -> Outcome:
    """Returns the outcome of a pass that applied manifests."""
    if plan.done:
        count = sum(item.is_needed for item in plan.inventory)
        text = "The manifests have no objects" if not count else f"All objects are ready ({count})"
        outcome = Outcome(State.READY, Reason.READY, text)
    else:
        outcome = _unfinished_outcome(State.PROCESSING, Reason.PROCESSING, plan)
    if text := _describe_kept_data(plan, "pruned"):
        outcome = outcome._replace(message=f"{outcome.message}. {text}", consent_message=text)
    return outcome._replace(inventory=plan.inventory, existing=plan.existing)


def _describe_kept_data(plan: Plan, verb: str) -> str:
    """Says which data is kept, and how to confirm its deletion. The text ends with the value for the annotation."""
    sentences, tokens = [join_messages(plan.remarks)] if plan.remarks else [], plan.unconfirmed
    if tokens:
        more = f" ({len(tokens) - _MAX_CONSENT_TOKENS} more follow)" if len(tokens) > _MAX_CONSENT_TOKENS else ""
        sentences.append(
            f"Objects with data need your confirmation before they are {verb}{more}. To delete them with their data, "
            f"annotate the Component with {CONFIRM}={','.join(tokens[:_MAX_CONSENT_TOKENS])}"
        )
    return ". ".join(sentences)


def deletion_outcome(plan: Plan) -> Outcome:
    """Returns the outcome of a pass that deleted objects."""
    if plan.done:
        if not plan.unconfirmed:
            return DELETED
        return deletion_blocked(_describe_kept_data(plan, "deleted"))._replace(inventory=plan.inventory)
    return _unfinished_outcome(State.DELETING, Reason.DELETION_PROCESSING, plan)._replace(inventory=plan.inventory)


def hook_outcome(plan: Plan, deleting: bool = False) -> Outcome:
    """Returns the outcome of a pass that ended among the hooks of an event."""
    if not deleting:
        return _unfinished_outcome(State.PROCESSING, Reason.PROCESSING, plan)._replace(hooks=plan.inventory)
    if plan.faults:
        text = f"{join_messages(plan.faults).rstrip('.')}. {SKIP_HOOKS_ADVICE}"
        outcome = deletion_blocked(text)._replace(throttled=plan.throttled)
    else:
        advised = plan._replace(held_back=SKIP_HOOKS_ADVICE)
        outcome = _unfinished_outcome(State.DELETING, Reason.DELETION_PROCESSING, advised)
    return outcome._replace(hooks=plan.inventory)


def deletion_blocked(text: str) -> Outcome:
    """Returns the outcome of a pass that may not delete anything yet."""
    return Outcome(State.DELETING, Reason.DELETION_BLOCKED, f"Deletion blocked: {text}")


def _unfinished_outcome(state: State, reason: Reason, plan: Plan) -> Outcome:
    if plan.faults:
        return failed(join_messages(plan.faults))._replace(throttled=plan.throttled)
    if plan.throttled:
        return Outcome(state, reason, capitalize(join_messages(plan.waits)), throttled=plan.throttled)
    if plan.must_store:
        return MUST_STORE._replace(state=state, reason=reason)
    if plan.waits:
        text = ". ".join(filter(None, (capitalize(join_messages(plan.waits)).rstrip("."), plan.held_back)))
        return Outcome(state, reason, text, waits_for_objects=True, unready=plan.unready)
    text = "Waiting to confirm that the deleted objects do not reappear"
    return Outcome(state, reason, text, requeue_at=plan.settled_at)


def join_messages(texts: tuple[str, ...]) -> str:
    texts = tuple(dict.fromkeys(texts))
    more = len(texts) - MAX_LISTED
    return "; ".join((*texts[:MAX_LISTED], *((f"and {more} more",) if more > 0 else ())))
