"""The outcome of a pass, and constructors for the usual outcomes."""

from __future__ import annotations

import re
from collections.abc import Container, Iterable, Mapping
from datetime import datetime
from types import MappingProxyType
from typing import Any, NamedTuple

from hooks.common.advice import Message, Remedy
from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.results import KubeFailure
from hooks.common.text import list_first, one_line
from hooks.component.engine.decide.release.operation import NO_OPERATION
from hooks.component.engine.decide.steps import Plan
from hooks.component.engine.read.location import ClusterLocation, check_move, has_moved
from hooks.component.model import remedies
from hooks.component.model.component import Component
from hooks.component.model.faults import Fault, FaultCause
from hooks.component.model.messages import ObjectWait, first_listed, join_messages, sentences, without_advice
from hooks.component.model.remedies import ALLOW_NAMESPACE
from hooks.component.model.source_revisions import short_revision
from hooks.component.model.status import (
    ApprovalRecord,
    ExistingObjects,
    Gate,
    Item,
    LeftResource,
    ObjectState,
    Operation,
    PendingChange,
    Phase,
    Reason,
    RequestedTests,
    Revision,
    SourceStatus,
    State,
    StoredRelease,
    Waits,
)

REQUEUE_NOW = 0.01
"""The delay in seconds before a pass that only needs the stored status. Metacontroller ignores 0."""
_MAX_STATE_LENGTH = 400
_CANNOT_IMPERSONATE = 'cannot impersonate resource "serviceaccounts"'
_DENIED_NAMESPACE = re.compile(r'User "[^"]+" cannot \w+ resource .* in the namespace "([a-z0-9-]+)"')
"""Only these words of the API server tell the operator's missing permission from one of the ServiceAccount."""
RETRY_DELAY = 10.0
"""Seconds until the next attempt after a fault that can end without a change of the Component."""


class Attempt(NamedTuple):
    """The version of the spec, the source and the values that a pass has read."""

    digest: str
    source: SourceStatus
    time: datetime
    """If it is a new revision, templates see this time."""


class StatusChanges(NamedTuple):
    """What a pass stores in the status. None leaves a field as it is."""

    inventory: tuple[Item, ...] | None = None
    hooks: tuple[Item, ...] | None = None
    operation: Operation | None = None
    existing: ExistingObjects | None = None
    left_resources: tuple[LeftResource, ...] | None = None
    release: StoredRelease | None = None
    history: tuple[Revision, ...] | None = None
    tests: RequestedTests | None = None
    gate: Gate | None = None
    """An empty one removes the field."""
    approvals: tuple[ApprovalRecord, ...] | None = None
    attempt: Attempt | None = None
    location: ClusterLocation | None = None
    """The cluster of the new inventory."""
    fingerprint: str | None = None
    """The fingerprint of the seed that the render used."""
    handled_rollback: str | None = None
    """The request for a rollback that is handled now."""
    pending_change: PendingChange | None = None
    """One without any difference removes the field."""
    fields: Mapping[str, object] | None = None
    """Further fields, as they are stored. A value of None removes one."""


class NextPass(NamedTuple):
    """When the next pass runs, and which changes start it earlier."""

    after: float | None = None
    """Seconds until the next pass; None if they follow from the state."""
    at: datetime | None = None
    """Time of the next pass, if nothing can happen before."""
    throttled: KubeFailure | None = None
    """The 429 that has ended the writes. The status still records those before it."""
    unready: tuple[Item, ...] = ()
    """The objects that the Component waits for, unless it waits for something else too."""
    workloads: Mapping[Key, str] | None = None
    """The UID of each needed workload that exists; None if the pass has not read them."""
    blockers: tuple[str, ...] = ()
    """The Components that must be deleted before this one, as `namespace/name`."""
    corrects_drift: frozenset[Key] = frozenset()
    """The dependents with `drift: correct`."""
    follows_config: bool = False
    """A workload is restarted when its ConfigMaps or Secrets change, or the templates look up objects."""


class Progress(NamedTuple):
    """Where the pass has stopped. That decides about a repair, a retry, a rollback and the timeout."""

    cannot_start: bool = False
    """No revision of this pass could be stored or applied, so the running one is repaired."""
    is_repair: bool = False
    """The changes are those of that repair."""
    recreated: frozenset[Key] = frozenset()
    """The objects that were missing, and that this pass has created again."""
    waits_for_objects: bool = False
    """Objects are applied, but not ready. This is the time that `spec.timeout` limits."""
    waits_for_dependencies: bool = False
    """It only waits for other Components that exist."""
    waits_for_giver: bool = False
    """The gate of another Component keeps it from taking objects over, so its release must wait at its own gate."""
    resets_timeout: bool = False
    leaves_cluster: bool = False
    is_pruning_blocked: bool = False
    """The manifests are applied, and the error is only about objects that they no longer have."""
    has_only_older_faults: bool = False
    """All objects that it waits for were already not ready before the upgrade, which leaves them unchanged."""
    reported_state: State | None = None
    """The state that follows from failures that are only reported. It is set last, so that no decision sees it."""


class Outcome(NamedTuple):
    """What a pass reports, what it stores (`changes`), and what happens next (`next_pass` and `progress`)."""

    state: State
    reason: Reason
    message: Message
    next_pass: NextPass = NextPass()
    changes: StatusChanges = StatusChanges()
    progress: Progress = Progress()
    waits: Waits | None = None
    own_message: Message = Message()
    """The message without the notes about the source and about a repair, if it has any."""
    has_stale_source: bool = False
    kept_data: Message = Message()
    """The part of the message about data that is kept, although the manifests no longer ask for it."""
    waiting_removals: str = ""
    """The sentence of the message that names the other objects that are still to be pruned."""
    unconfirmed: tuple[str, ...] = ()
    """The tokens that the message offers for the deletion of data."""
    takeover_token: str = ""
    """The value of the annotation `confirm` that would end a blocked takeover."""
    claims: Mapping[Key, str] = MappingProxyType({})
    """The dropped objects that are kept for other Components, each with the reason."""
    error_code: int = 0
    """The status code of the Kubernetes API, if its answer is the cause of an error."""

    def merge(self, *parts: StatusChanges | NextPass | Progress) -> Outcome:
        """Adds what a step knows. If a field of a part has its default, the value of an earlier step is kept."""
        merged: dict[type, Any] = {type(part): part for part in (self.next_pass, self.changes, self.progress)}
        for part in parts:
            known = {name: value for name, value in part._asdict().items() if value != part._field_defaults[name]}
            merged[type(part)] = merged[type(part)]._replace(**known)
        return self._replace(next_pass=merged[NextPass], changes=merged[StatusChanges], progress=merged[Progress])

    def inventory_of(self, component: Component) -> tuple[Item, ...]:
        """Returns the inventory that the Component has after this pass."""
        return component.status.inventory if self.changes.inventory is None else self.changes.inventory

    def hooks_of(self, component: Component) -> tuple[Item, ...]:
        """Returns the records of hooks that the Component has after this pass."""
        return component.hooks if self.changes.hooks is None else self.changes.hooks

    def without_timeout(self) -> Outcome:
        return self._replace(progress=self.progress._replace(waits_for_objects=False, resets_timeout=True))

    def without_advice(self, *omitted: Remedy) -> Outcome:
        message, kept_data = (without_advice(part, *omitted) for part in (self.message, self.kept_data))
        return self._replace(message=message, kept_data=kept_data)

    def with_sentences(self, *, before: Message | str = "", after: Message | str = "") -> Outcome:
        """Returns the outcome with a longer message."""
        waits = self.waits
        if waits is not None:
            waits = waits.model_copy(update={"summary": sentences(before, waits.summary, after).cause})
        return self._replace(message=sentences(before, self.message, after), waits=waits)


Result = Outcome | KubeFailure
"""The end of a pass: its outcome, or the failure of the request that has interrupted it."""

AT_ONCE = NextPass(REQUEUE_NOW)
SUSPENDED = Outcome(State.PENDING, Reason.SUSPENDED, Message("Nothing is applied while spec.suspend is true"))
_RESTARTING_MESSAGE = Message("The Component or something that it refers to has changed")
RESTARTING = Outcome(State.PROCESSING, Reason.RESTARTING, _RESTARTING_MESSAGE, AT_ONCE)
_MUST_STORE_MESSAGE = Message("Recording the objects in the inventory before applying them")
MUST_STORE = Outcome(State.PROCESSING, Reason.PROCESSING, _MUST_STORE_MESSAGE, AT_ONCE)
DELETED = Outcome(State.DELETING, Reason.DELETION_PROCESSING, Message("The Component is deleted"))


def failed(message: Message | str, code: int = 0) -> Outcome:
    return Outcome(State.ERROR, Reason.ERROR, sentences(message), error_code=code)


def request_refused(failure: KubeFailure, namespace: str) -> Outcome:
    """Returns the outcome of a permanent failure for a Component in this Namespace."""
    denial = failure.server_message if failure.code == 403 else ""
    if _CANNOT_IMPERSONATE in denial:
        return failed(Message(failure.text, (ALLOW_NAMESPACE.advise(namespace=namespace),)), failure.code)
    denied = _DENIED_NAMESPACE.search(denial)
    if denied and denied[1] != namespace:
        step = "Check that Namespace in the manifests. If it is intended, ask an administrator for a RoleBinding there"
        return failed(f"{failure.text}. {step}", failure.code)
    return failed(failure.text, failure.code)


def retrying(message: Message | str, after: float) -> Outcome:
    """Returns the outcome of a pass for which something is missing that the Component refers to."""
    return Outcome(State.PENDING, Reason.RETRYING, sentences(message), NextPass(after))


def fault_result(fault: Fault) -> Outcome:
    """Returns the outcome of a pass that ends at this fault."""
    if fault.cause is FaultCause.REFUSED:
        return failed(fault.message, fault.code)
    if fault.cause is FaultCause.CLUSTER_UNAVAILABLE:
        return failed(fault.message, fault.code).merge(NextPass(RETRY_DELAY))
    return retrying(fault.message, fault.retry_after or RETRY_DELAY)


def not_started(fault: Fault) -> Outcome:
    """Returns the outcome of a release that has failed before it was stored."""
    return fault_result(fault).merge(Progress(cannot_start=True))


def not_permitted(failure: KubeFailure, namespace: str) -> Outcome:
    """Returns the outcome of a release for which a request was refused before the release was stored."""
    return request_refused(failure, namespace).merge(Progress(cannot_start=True))


def retry_soon(outcome: Outcome) -> Outcome:
    """Brings the next pass forward to `RETRY_DELAY`, unless it is due earlier."""
    return outcome.merge(NextPass(min(outcome.next_pass.after or RETRY_DELAY, RETRY_DELAY)))


def with_stale_source(outcome: Outcome, cause: Message, revision: str, outdated: bool, failing: bool) -> Outcome:
    """Adds a note that the last version of the source was used. If that is outdated, Ready becomes Pending."""
    state = "The source is stale" if failing else "A new version is being fetched"
    note = cause.with_cause(f"{state}, so {short_revision(revision)} remains in use: {cause.cause}")
    if outdated and outcome.state is State.READY:
        outcome = outcome._replace(state=State.PENDING, reason=Reason.RETRYING)
    if outdated and outcome.state is not State.PROCESSING:
        outcome = retry_soon(outcome)
    return outcome._replace(has_stale_source=failing, own_message=outcome.message).with_sentences(before=note)


def check_cluster_change(component: Component, location: ClusterLocation) -> Outcome | None:
    """Returns an outcome if the target cluster is not the cluster that the inventory describes."""
    if not has_moved(component, location):
        return None
    if refusal := check_move(component, location):
        return failed(refusal)
    outcome = RESTARTING._replace(message=Message("The objects in the previous cluster are left behind"))
    gate = component.status.gate and Gate(rules=component.status.gate.rules)  # nothing was approved for this cluster
    changes = StatusChanges(inventory=(), hooks=(), operation=NO_OPERATION, gate=gate)
    return outcome.merge(changes, Progress(leaves_cluster=True))


def deletion_pending(message: Message | str, after: float) -> Outcome:
    """Returns the outcome of a deletion that waits for something outside of its own objects."""
    return Outcome(State.DELETION_PENDING, Reason.DELETION_RETRYING, sentences(message), NextPass(after))


def undeleting(component: Component) -> Outcome:
    """Returns the outcome of a pass that does nothing, because the command `undelete` is replacing the Component."""
    message = sentences("Paused until an undelete has finished", component.advisor.for_component(remedies.UNDELETE))
    return Outcome(State.DELETION_PENDING if component.deleting else State.PENDING, Reason.UNDELETING, message)


def rollout_outcome(plan: Plan) -> Outcome:
    """Returns the outcome of a pass that applied manifests."""
    if plan.done:
        count = sum(item.is_needed for item in plan.inventory)
        text = "The manifests have no objects" if not count else f"All objects are ready ({count})"
        outcome = Outcome(State.READY, Reason.READY, Message(text), NextPass(plan.claims_poll))
        if failures := tuple(failure.message for failure in plan.reported_failures):
            outcome = outcome._replace(message=sentences(join_messages(failures)), waits=_divide_waits(failures))
    else:
        progress = Progress(
            is_pruning_blocked=plan.blocked and (plan.waves_ready or plan.has_succeeded),
            has_only_older_faults=plan.has_only_older_faults and not plan.faults,
        )
        outcome = _unfinished_outcome(State.PROCESSING, Reason.PROCESSING, _with_failures_first(plan)).merge(progress)
        waiting = {item.key for item in plan.inventory if item.phase is Phase.SCHEDULED_FOR_DELETION}
        outcome = _with_removals(outcome, "Not removed yet", waiting.intersection(plan.removals))
    if kept := _describe_kept_data(plan):
        outcome = outcome.with_sentences(after=kept)._replace(kept_data=kept, unconfirmed=plan.unconfirmed)
    changes = StatusChanges(inventory=plan.inventory, existing=plan.existing, left_resources=plan.left_resources)
    return outcome._replace(claims=plan.claims, changes=changes).merge(Progress(reported_state=_reported_state(plan)))


def _with_failures_first(plan: Plan) -> Plan:
    """Lists the reported failures before the waits, which often follow from them."""
    if not plan.waits:
        return plan
    failures = [failure.message for failure in plan.reported_failures]
    failed_objects = {failure.objects for failure in failures}
    return plan._replace(waits=(*failures, *(wait for wait in plan.waits if wait.objects not in failed_objects)))


def _reported_state(plan: Plan) -> State | None:
    """While later waves or hooks are still to come, they may mend a failed object, unless they wait for that object."""
    awaited = {wait.objects for wait in plan.waits}
    for failure in plan.reported_failures:
        if not failure.may_recover and (not plan.held_back or failure.message.objects in awaited):
            return State.ERROR
    return State.PROCESSING if plan.reported_failures else None


def with_reported_state(outcome: Outcome) -> Outcome:
    """Lets the reported failures decide the state of a pass that is Ready, or that only waits for objects."""
    state = outcome.progress.reported_state
    is_waiting = outcome.reason is Reason.PROCESSING and outcome.progress.waits_for_objects
    waits_at_gates = (outcome.state, outcome.reason) == (State.PROCESSING, Reason.WAITING_FOR_RELEASE)
    if waits_at_gates and state is State.ERROR:
        return outcome._replace(state=state, reason=Reason.ERROR)
    if state is None or not (is_waiting or outcome.state is State.READY):
        return outcome
    if not is_waiting:
        outcome = retry_soon(outcome.without_timeout())
    return outcome._replace(state=state, reason=Reason.ERROR if state is State.ERROR else Reason.PROCESSING)


def with_waiting_removals(outcome: Outcome, inventory: Iterable[Item], wanted: Container[Key], until: str) -> Outcome:
    """Names the objects that the manifests have dropped, for an outcome that ends before the pruning has begun."""
    dropped = (item for item in inventory if item.key not in wanted and item.phase is not Phase.DELETING)
    pruned = {item.key for item in dropped if item.lastAppliedAt and not item.deletePolicy.keeps(False)}
    return _with_removals(outcome, f"Not removed until {until}", pruned)


def _with_removals(outcome: Outcome, lead: str, keys: Iterable[Key]) -> Outcome:
    """Names those of the objects that the message does not name already. A step of a normal rollout needs no list."""
    names = sorted(str(key) for key in keys if key not in outcome.message.objects)
    is_waiting = outcome.progress.waits_for_objects or outcome.reason is Reason.WAITING_FOR_RELEASE
    if not names or not (is_waiting or outcome.state is State.ERROR):
        return outcome
    sentence = f"{lead}: {list_first(names)}"
    return outcome.with_sentences(after=sentence)._replace(waiting_removals=sentence)


def _describe_kept_data(plan: Plan) -> Message:
    """Says which data is kept, and how to confirm its deletion."""
    return sentences(join_messages(plan.remarks), plan.consent)


def deletion_outcome(plan: Plan) -> Outcome:
    """Returns the outcome of a pass that deleted objects."""
    if plan.blocked:
        outcome = deletion_blocked(join_messages(plan.faults))
    elif not plan.done:
        outcome = _unfinished_outcome(State.DELETING, Reason.DELETION_PROCESSING, plan)
    elif plan.unconfirmed:
        outcome = deletion_blocked(_describe_kept_data(plan))._replace(unconfirmed=plan.unconfirmed)
    else:
        return DELETED
    return outcome.merge(StatusChanges(inventory=plan.inventory))


def hook_outcome(plan: Plan) -> Outcome:
    """Returns the outcome of a pass that ended among the hooks of an event."""
    return _unfinished_outcome(State.PROCESSING, Reason.PROCESSING, plan).merge(StatusChanges(hooks=plan.inventory))


def delete_hook_outcome(plan: Plan, way_out: Message) -> Outcome:
    """Returns the outcome of a deletion that ended among its hooks."""
    if plan.faults:
        outcome = deletion_blocked(Message.join((join_messages(plan.faults), way_out)))
        outcome = outcome.merge(NextPass(throttled=plan.throttled))
    else:
        outcome = _unfinished_outcome(State.DELETING, Reason.DELETION_PROCESSING, plan._replace(held_back=way_out))
    return outcome.merge(StatusChanges(hooks=plan.inventory))


def deletion_blocked(obstacle: Message) -> Outcome:
    """Returns the outcome of a pass that may not delete anything yet."""
    return Outcome(State.DELETING, Reason.DELETION_BLOCKED, obstacle.with_cause(f"Deletion blocked: {obstacle.cause}"))


def _unfinished_outcome(state: State, reason: Reason, plan: Plan) -> Outcome:
    if plan.faults:
        return failed(join_messages(plan.faults), plan.error_code).merge(NextPass(throttled=plan.throttled))
    if plan.must_store and not plan.throttled:
        return MUST_STORE._replace(state=state, reason=reason)
    if plan.retry_at and not plan.throttled:
        return Outcome(
            state, Reason.AWAITING_HANDOVER, sentences(join_messages(plan.waits)), NextPass(at=plan.retry_at)
        )
    if not plan.waits:
        message = Message("Waiting to confirm that the deleted objects do not reappear")
        return Outcome(state, reason, message, NextPass(at=plan.settled_at))
    if plan.waits_at_gates:
        reason = Reason.WAITING_FOR_RELEASE
    elif plan.has_failure:
        state, reason = State.ERROR, Reason.ERROR
    outcome = Outcome(state, reason, sentences(join_messages(plan.waits)), waits=_divide_waits(plan.waits))
    if plan.throttled:
        return outcome.merge(NextPass(throttled=plan.throttled))
    outcome = outcome.with_sentences(after=plan.held_back)
    outcome = outcome.merge(Progress(waits_for_objects=True), NextPass(unready=plan.unready))
    return outcome.without_timeout() if plan.waits_at_gates else outcome


def _divide_waits(waits: tuple[Message, ...]) -> Waits | None:
    """Covers only what the message lists, so that nothing else causes a write of the status."""
    listed, _ = first_listed(waits)
    states = tuple(
        ObjectState(**wait.objects[0]._asdict(), message=one_line(wait.state, _MAX_STATE_LENGTH))
        for wait in listed
        if isinstance(wait, ObjectWait)
    )
    others = sentences(join_messages(wait for wait in listed if not isinstance(wait, ObjectWait)))
    return Waits(objects=states, summary=others.cause) if states else None
