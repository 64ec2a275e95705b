"""What came of a pass, in the words of a Component's status."""

from __future__ import annotations

from datetime import datetime
from typing import NamedTuple

from hooks.component.engine.decide.operation import UNINSTALLED
from hooks.component.engine.decide.steps import Plan
from hooks.component.engine.read.component import Component
from hooks.component.engine.read.location import Location, has_moved, refuse_move
from hooks.component.model.faults import Cause, Fault
from hooks.component.model.names import CONFIRM
from hooks.component.model.status import Item, Key, Operation, Reason, Revision, SourceStatus, State
from hooks.meta.outcomes import KubeFailure
from hooks.meta.text import NAMED, sentence

AT_ONCE = 0.01
"""Seconds until a pass that only needs the stored status. Metacontroller ignores 0."""
_NAMED_FOR_CONSENT = 10
"""Objects that one message names for a confirmation. So many fit, also with the longest names."""
RETRY = 10.0
"""Seconds until the next attempt after a fault that can end without a change of the Component."""
WITHOUT_HOOKS = "To delete the Component without its hooks, set spec.skipHooks to true"


class Attempt(NamedTuple):
    """The version of everything that the pass works with."""

    digest: str
    source: SourceStatus


class Outcome(NamedTuple):
    state: State
    reason: Reason
    message: str
    after: float | None = None
    """Seconds until the next pass; None if they follow from the state."""
    at: datetime | None = None
    """Time of the next pass, if nothing can happen before."""
    inventory: tuple[Item, ...] | None = None
    """The new inventory; None if it stays as it is."""
    hooks: tuple[Item, ...] | None = None
    operation: Operation | None = None
    """The new records of hooks, and the new operation; None if they stay."""
    waits_for_objects: bool = False
    """Objects are applied, but not ready. This is the time that `spec.timeout` limits."""
    unready: tuple[Item, ...] = ()
    """The objects that it waits for, unless it waits for something else too."""
    attempt: Attempt | None = None
    """None if the pass ended before it knew them."""
    location: Location | None = None
    """The cluster of the new inventory."""
    awaited: tuple[str, ...] = ()
    """The Components that must all go before this one, as `namespace/name`."""
    corrected: frozenset[Key] = frozenset()
    """The dependents with `drift: correct`."""
    fingerprint: str | None = None
    """Of the seed that the render used; None if the stored one stays."""
    unconfirmed: str = ""
    """Says which objects wait for consent before they are pruned."""
    consent: str = ""
    """The value of the annotation `confirm` that would end a blocked take-over."""
    throttled: KubeFailure | None = None
    """The 429 that has ended the writes. The status still records those before it."""
    history: tuple[Revision, ...] | None = None
    request: str | None = None
    """The new history, and the request for a rollback that is handled now; None if they stay."""
    restarts: bool = False
    """The time that `spec.timeout` limits begins again."""


Result = Outcome | KubeFailure

SUSPENDED = Outcome(State.PENDING, Reason.SUSPENDED, "Nothing is applied while spec.suspend is true")
RESTARTING = Outcome(
    State.PROCESSING, Reason.RESTARTING, "The Component or something that it refers to has changed", AT_ONCE
)
MOVED = RESTARTING._replace(message="The objects in the previous cluster are left behind", inventory=(), hooks=())
STORING = Outcome(State.PROCESSING, Reason.PROCESSING, "The list of objects is stored before they are written", AT_ONCE)
GONE = Outcome(State.DELETING, Reason.DELETION_PROCESSING, "All objects are deleted")


def failed(text: str) -> Outcome:
    return Outcome(State.ERROR, Reason.ERROR, sentence(text))


def retrying(text: str, after: float) -> Outcome:
    """Returns the outcome of a pass for which something is missing that the Component refers to."""
    return Outcome(State.PENDING, Reason.RETRYING, sentence(text), after)


def stopped(fault: Fault | KubeFailure) -> Result:
    """Returns the result of a pass that ends at this fault."""
    if isinstance(fault, KubeFailure):
        return fault
    if fault.reason is Cause.REFUSED:
        return failed(fault.text)
    if fault.reason is Cause.CLUSTER_UNAVAILABLE:
        return failed(fault.text)._replace(after=RETRY)
    return retrying(fault.text, RETRY)


def with_stale_source(outcome: Outcome, why: str, revision: str, outdated: bool) -> Outcome:
    """Returns the outcome of a pass that has used the last version of a source. With an outdated one, none is ready."""
    message = f"The source is stale, so revision {revision} stays in use: {why}. {outcome.message}"
    if outdated and outcome.state is State.READY:
        outcome = outcome._replace(state=State.PENDING, reason=Reason.RETRYING)
    looks_again = outdated and outcome.state is not State.PROCESSING
    return outcome._replace(message=message, after=min(outcome.after or RETRY, RETRY) if looks_again else outcome.after)


def moved(component: Component, location: Location) -> Outcome | None:
    """Returns the outcome of a pass whose cluster is not the one of the inventory."""
    if not has_moved(component, location):
        return None
    if refusal := refuse_move(component, location):
        return failed(refusal)
    last = component.status.operation  # its Secret stays beside the Component, and must not be forgotten
    return MOVED._replace(operation=UNINSTALLED.model_copy(update={"storedHooks": last and last.storedHooks}))


def deletion_pending(text: str, after: float) -> Outcome:
    """Returns the outcome of a deletion that waits for something outside of its own objects."""
    return Outcome(State.DELETION_PENDING, Reason.DELETION_RETRYING, sentence(text), after)


def after_apply(plan: Plan) -> Outcome:
    """Returns the outcome of a pass that applied manifests."""
    if plan.done:
        count = sum(item.since is None for item in plan.inventory)
        text = "The manifests have no objects" if not count else f"All objects are ready ({count})"
        outcome = Outcome(State.READY, Reason.READY, text)
    else:
        outcome = _unfinished(State.PROCESSING, Reason.PROCESSING, plan)
    if text := _about_kept_data(plan, "pruned"):
        outcome = outcome._replace(message=f"{outcome.message}. {text}", unconfirmed=text)
    return outcome._replace(inventory=plan.inventory)


def _about_kept_data(plan: Plan, deletion: str) -> str:
    """Says which data is kept, and how to confirm its deletion. The text ends with the value for the annotation."""
    sentences, words = [listed(plan.remarks)] if plan.remarks else [], plan.unconfirmed
    if words:
        more = f" ({len(words) - _NAMED_FOR_CONSENT} more follow)" if len(words) > _NAMED_FOR_CONSENT else ""
        sentences.append(
            f"Objects with data wait for consent before they are {deletion}{more}. To delete them with their data, "
            f"annotate the Component with {CONFIRM}={','.join(words[:_NAMED_FOR_CONSENT])}"
        )
    return ". ".join(sentences)


def after_removal(plan: Plan) -> Outcome:
    """Returns the outcome of a pass that deleted objects."""
    if plan.done:
        return (
            blocked(_about_kept_data(plan, "deleted"))._replace(inventory=plan.inventory) if plan.unconfirmed else GONE
        )
    return _unfinished(State.DELETING, Reason.DELETION_PROCESSING, plan)._replace(inventory=plan.inventory)


def during_hooks(plan: Plan, deleting: bool = False) -> Outcome:
    """Returns the outcome of a pass that ended among the hooks of an event."""
    if not deleting:
        return _unfinished(State.PROCESSING, Reason.PROCESSING, plan)._replace(hooks=plan.inventory)
    if plan.faults:
        outcome = blocked(f"{listed(plan.faults).rstrip('.')}. {WITHOUT_HOOKS}")._replace(throttled=plan.throttled)
    else:
        outcome = _unfinished(State.DELETING, Reason.DELETION_PROCESSING, plan._replace(held_back=WITHOUT_HOOKS))
    return outcome._replace(hooks=plan.inventory)


def blocked(text: str) -> Outcome:
    """Returns the outcome of a pass that may not delete anything yet."""
    return Outcome(State.DELETING, Reason.DELETION_BLOCKED, f"Deletion blocked: {text}")


def _unfinished(state: State, reason: Reason, plan: Plan) -> Outcome:
    if plan.faults:
        return failed(listed(plan.faults))._replace(throttled=plan.throttled)
    if plan.throttled:
        return Outcome(state, reason, sentence(listed(plan.waits)), throttled=plan.throttled)
    if plan.store:
        return STORING._replace(state=state, reason=reason)
    if plan.waits:
        text = ". ".join(filter(None, (sentence(listed(plan.waits)).rstrip("."), plan.held_back)))
        return Outcome(state, reason, text, waits_for_objects=True, unready=plan.unready)
    return Outcome(state, reason, "Waiting until the deleted objects are certain to stay away", at=plan.settled_at)


def listed(texts: tuple[str, ...]) -> str:
    texts = tuple(dict.fromkeys(texts))
    more = len(texts) - NAMED
    return "; ".join((*texts[:NAMED], *((f"and {more} more",) if more > 0 else ())))
