"""Decides what happens next to the Helm hooks of one event (inventory §8).

A Helm hook runs once, and its drift is not corrected. Three rules guarantee that, even if a pass is killed:

- The ID of a run is stored before its object is written, and the object has this ID.
- A Job or Pod has a finalizer until its result is stored.
- A result is noted only in a plan that ends the pass, so every result that a plan begins with is stored.

Hooks are steps, not desired objects. Their records stay in the inventory, in a form that SAP's operator accepts.
"""

from __future__ import annotations

from collections.abc import Sequence
from datetime import timedelta
from typing import NamedTuple

from hooks.common.advice import Message
from hooks.common.kube_types.objects import Raw, is_deleting
from hooks.common.text import one_line
from hooks.common.times import format_time
from hooks.component.engine.decide.applying.records import build_record
from hooks.component.engine.decide.pruning.data_loss import counts_as_data
from hooks.component.engine.decide.pruning.keep_or_delete import may_delete_hook
from hooks.component.engine.decide.steps import Plan, Snapshot, Step, WriteAction
from hooks.component.engine.observe.kstatus import CURRENT, ReadinessResult, in_progress
from hooks.component.engine.observe.ownership import (
    describe_conflicts,
    describe_deletion,
    describe_owner,
    has_own_finalizer,
    refuses_adoption,
)
from hooks.component.engine.observe.readiness import without_deletion
from hooks.component.engine.read.dependent import Dependent
from hooks.component.engine.read.helm_hooks import HOOK_WAVE, weight_of
from hooks.component.engine.read.status_hints import HintFault
from hooks.component.model import helm, names, remedies
from hooks.component.model.digest import ONCE_DIGEST, digest
from hooks.component.model.helm import annotation_values, annotations_of
from hooks.component.model.kinds import CRD, POD, RUN_KINDS, has_ttl
from hooks.component.model.messages import about, explain
from hooks.component.model.owners import is_foreign, is_owned_by
from hooks.component.model.policies import AdoptionPolicy, DeletePolicy, ReconcilePolicy
from hooks.component.model.status import HookResult, HookRun, Item, Phase, Readiness

_MAX_REASON_LENGTH = 200


class HookEvent(NamedTuple):
    """A Helm event such as pre-install, with its Helm hooks in the order in which they run."""

    name: str
    operation: int
    hooks: Sequence[Dependent]
    uid: str
    """The Component's UID. An earlier Component with the same name may have left its objects behind."""
    timeout: timedelta
    """How long a Helm hook of an earlier operation may continue to run."""
    request: str = ""
    """Identifies a requested run of the tests. Its delete policies are applied later, so that the logs can be read."""
    attempts: tuple[str, ...] = ()
    """The IDs of the current attempt, of which a failure records the first. By default, that of the snapshot."""


def is_settled(item: Item) -> bool:
    """Says whether nothing is left to do for the last run of a hook, so that its object need not be read."""
    return item.phase in (Phase.READY, Phase.COMPLETED)


def is_run_of(item: Item, hook: Dependent) -> bool:
    """Says whether the record is that of a run with exactly this manifest."""
    return item.key == hook.key and _run_of(item).manifest == _short_digest(hook.body)


def is_unfinished_post_hook(item: Item) -> bool:
    run = _run_of(item)
    return run.event.startswith("post-") and run.result is None


def plan_hooks(records: Sequence[Item], event: HookEvent, snapshot: Snapshot) -> Plan:
    """Returns the next steps. The snapshot's `dependents` and its fields about waves are not used."""
    return _HookPlanner(records, event, snapshot).plan()


class _HookPlanner:
    def __init__(self, records: Sequence[Item], event: HookEvent, snapshot: Snapshot) -> None:
        self._records = {item.key: item for item in records}
        self._event = event
        self._snapshot = snapshot
        self._hooks = {hook.key: hook for hook in event.hooks}
        self._attempts = event.attempts or (snapshot.attempt_id,)

    def plan(self) -> Plan:
        for item in list(self._records.values()):
            keep = is_settled(item) or self._is_current(item) or self._is_of_later_event(item)
            if not keep and (unfinished := self._end_old_run(item)):
                return unfinished
        return self._schedule() or self._advance_hooks() or self._build_plan()

    def _is_current(self, item: Item) -> bool:
        run = _run_of(item)
        event = self._event
        return item.key in self._hooks and run.operation == event.operation and run.event in ("", event.name)

    def _is_of_later_event(self, item: Item) -> bool:
        """Recognizes a running post hook in a migrated status, which has no stage and so restarts at the pre event."""
        run = _run_of(item)
        before_objects = self._event.name.startswith("pre-") and not self._snapshot.deleting
        return before_objects and not run.event and run.operation == self._event.operation and item.applyOrder > 0

    def _end_old_run(self, item: Item) -> Plan | None:
        """Ends a run of an earlier operation. An active run may finish first, because it could be a migration."""
        live = self._object_of_run(item)
        if live is None:
            return None
        state = self._assess(item, live)
        ended = _run_of(item).result is not None or state.ready or state.readiness is Readiness.FAILED
        active = not ended and not is_deleting(live) and not self._snapshot.deleting and self._is_active(item, live)
        if active and item.lastAppliedAt and self._snapshot.now < (until := item.lastAppliedAt + self._event.timeout):
            text = f"the hook {item.key} of an earlier operation is still running"
            return self._plan_wait(about(item.key, f"{text}: wait until {format_time(until)}, or delete it"))
        if has_own_finalizer(live):
            return self._plan_step(WriteAction.RELEASE, item, live)
        if ended:
            succeeded = state.ready and _run_of(item).result is not HookResult.FAILED
            should_delete = (helm.SUCCEEDED if succeeded else helm.FAILED) in _delete_policies(live)
        else:  # it could start beside its successor
            is_orphaned = self._snapshot.policies.orphan or item.deletePolicy is not DeletePolicy.DELETE
            should_delete = item.key[:2] in RUN_KINDS and not active and not is_orphaned
        policies = self._snapshot.policies
        if should_delete and not is_deleting(live) and may_delete_hook(item, live, policies, finished=True):
            return self._plan_step(WriteAction.DELETE, item, live)
        return None

    def _is_active(self, item: Item, live: Raw) -> bool:
        """Says whether the run's Pods have started; if that is unknown, whether its manifest is unchanged.

        A Job whose Pods cannot start must not delay the corrected Job that replaces it.
        """
        status, successor = live.get("status") or {}, self._hooks.get(item.key)
        if item.key[:2] == POD:
            return status.get("phase") == "Running"
        unchanged = successor is not None and _short_digest(successor.body) == _run_of(item).manifest
        return item.key[:2] in RUN_KINDS and bool(status.get("ready", unchanged))

    def _schedule(self) -> Plan | None:
        """Gives an ID to each hook that has not run for this event, and to those that are tried again."""
        current = {key: item for key, item in self._records.items() if self._is_current(item)}
        retry = any(map(self._should_retry, current.values()))

        # A retry also repeats hooks that were deleted after their success, such as a Job's ServiceAccount.
        def is_due(hook: Dependent) -> bool:
            if (item := current.get(hook.key)) is None:
                return True
            was_deleted = item.phase is Phase.COMPLETED and not hook.tracks_result
            return retry and (_run_of(item).result is HookResult.FAILED or was_deleted)

        due = list(filter(is_due, self._event.hooks))
        for hook in due:
            item, live = self._records.get(hook.key), self._snapshot.live.get(hook.key)
            if item and live and has_own_finalizer(live) and self._object_of_run(item):
                return self._plan_step(WriteAction.RELEASE, item, live)
            if live and not self._is_shared_crd(hook, live) and (conflict := self._find_conflict(hook, live)):
                return self._build_plan(faults=(conflict,))
        for hook in due:
            self._records[hook.key] = self._new_record(hook, self._records.get(hook.key))
        return self._build_plan(store=True) if due else None

    def _should_retry(self, item: Item) -> bool:
        run = _run_of(item)
        deleted_by_hand = not run.expires and item.key not in self._snapshot.live
        return run.result is HookResult.FAILED and (item.failedIn not in self._attempts or deleted_by_hand)

    def _new_record(self, hook: Dependent, previous: Item | None) -> Item:
        event = self._event
        run_id = _short_digest(
            [event.uid + event.request, event.operation, event.name, previous and _run_of(previous).id]
        )
        run = HookRun(id=run_id, event=event.name, operation=event.operation, manifest=_short_digest(hook.body))
        if previous and hook.reconcile is ReconcilePolicy.ONCE and _run_of(previous).result is HookResult.SUCCEEDED:
            reused_run = _run_of(previous).model_copy(update={"event": event.name, "operation": event.operation})
            return previous.model_copy(update={"hook": reused_run})
        installs = event.name.endswith("-install")
        weight = max(1 - HOOK_WAVE, min(weight_of(hook.body), HOOK_WAVE - 1))
        as_wave = hook._replace(
            digest=ONCE_DIGEST if installs else hook.digest,
            reconcile=ReconcilePolicy.ONCE if installs else ReconcilePolicy.ON_OBJECT_OR_COMPONENT_CHANGE,
            apply_order=weight + (-HOOK_WAVE if event.name.startswith("pre-") else HOOK_WAVE),
        )
        return build_record(as_wave).model_copy(update={"hook": run, "adopted": self._has_older_data(hook, previous)})

    def _has_older_data(self, hook: Dependent, previous: Item | None) -> bool:
        """Says whether the object has data from before it became a Helm hook, which no delete policy may delete."""
        live = self._snapshot.live.get(hook.key)
        if live is None or not counts_as_data(live, self._snapshot.policies.kinds):
            return False
        return names.HOOK not in annotations_of(live) or bool(previous and previous.adopted)

    def _advance_hooks(self) -> Plan | None:
        """Plans the first Helm hook that has not succeeded. Returns None once all have succeeded and are cleaned up."""
        succeeded: list[Item] = []
        for position, hook in enumerate(self._event.hooks):
            item, live = self._records[hook.key], self._snapshot.live.get(hook.key)
            if _run_of(item).result is HookResult.FAILED:
                cleanup = self._apply_delete_policies(self._event.hooks[: position + 1])
                return cleanup or self._build_plan(faults=(self._failure_message(item),))
            if _run_of(item).result is HookResult.SUCCEEDED:
                if live and has_own_finalizer(live) and self._object_of_run(item):
                    return self._plan_step(WriteAction.RELEASE, item, live)
                continue
            if succeeded and hook.tracks_result:  # the Job may change what they have made
                break
            if live is None or not (self._object_of_run(item) or self._is_shared_crd(hook, live)):
                return self._start(hook, item, live)
            state = self._assess(item, live)
            if state.ready:
                succeeded.append(item)
            else:
                return self._plan_unfinished(hook, item, live, state)
        for item in succeeded:
            self._update_record(item, {"result": HookResult.SUCCEEDED}, status=Readiness.CURRENT)
        return self._build_plan(store=True) if succeeded else self._apply_delete_policies(self._event.hooks)

    def _plan_unfinished(self, hook: Dependent, item: Item, live: Raw, state: ReadinessResult) -> Plan:
        cause = self._snapshot.related.pod_causes.get(hook.key) or state.text
        if hook.tracks_result and state.readiness is Readiness.FAILED:
            expires = has_ttl(live) or helm.FAILED in _delete_policies(live)
            message = one_line(cause, _MAX_REASON_LENGTH)
            failure = {"result": HookResult.FAILED, "message": message, "expires": expires}
            self._update_record(item, failure, status=Readiness.FAILED, failedIn=self._attempts[0])
            return self._build_plan(store=True)
        if is_deleting(live):  # a person has stopped it, and it starts again
            return self._start(hook, item, live)
        return self._plan_wait(about(hook.key, f"the {self._event.name} hook {hook.key} has not finished: {cause}"))

    def _start(self, hook: Dependent, item: Item, live: Raw | None) -> Plan:
        changes = {"phase": Phase.CREATING, "status": Readiness.IN_PROGRESS, "lastAppliedAt": self._snapshot.now}
        started = item.model_copy(update=changes)
        hook = hook._replace(digest=item.digest).with_annotations({names.HOOK_RUN: _run_of(item).id})
        if live is None:
            return self._plan_step(WriteAction.CREATE, started, None, hook)
        is_owned = is_owned_by(live, self._snapshot.owner)
        is_taken = is_owned or self._snapshot.offers.allows(live)  # the former name no longer reads the result
        if is_taken and has_own_finalizer(live) and hook.tracks_result:
            return self._plan_step(WriteAction.RELEASE, item, live)
        if is_deleting(live):
            return self._plan_wait(describe_deletion(live, f"the {self._event.name} hook creates it again"))
        if conflict := self._find_conflict(hook, live):
            return self._build_plan(faults=(conflict,))
        replaces = hook.tracks_result or (is_owned and helm.BEFORE_CREATION in _delete_policies(hook.body))
        pvcs = self._snapshot.pvcs_of(item.key)
        if replaces and may_delete_hook(item, live, self._snapshot.policies, False, hook.body, pvcs):
            return self._plan_step(WriteAction.DELETE, item, live, hook)
        return self._plan_step(WriteAction.UPDATE, started, live, hook)

    def _find_conflict(self, hook: Dependent, live: Raw) -> Message | None:
        """Describes an ownership conflict. An unowned Job or Pod would be deleted, so it must be a Helm hook."""
        owner, advisor = self._snapshot.owner, self._snapshot.advisor
        is_unrelated = not is_owned_by(live, owner) and names.HOOK not in annotations_of(live)
        is_leftover = names.HOOK_RUN in annotations_of(live) and not has_own_finalizer(live)
        if hook.tracks_result and is_unrelated and hook.adoption is not AdoptionPolicy.ALWAYS:
            obstacle = "already exists and is not a hook"
        elif not refuses_adoption(live, owner, hook.adoption) or self._snapshot.offers.allows(live):
            return None
        elif hook.tracks_result and is_leftover:
            obstacle = f"was left behind by {describe_owner(live, owner)}"
        else:
            return describe_conflicts([live], owner, advisor)[0]
        cause = f"{hook.key} {obstacle}, so the hook of that name cannot be created"
        return explain(cause, advisor.for_dependent(remedies.REPLACE_OBJECT, hook.key))

    def _is_shared_crd(self, hook: Dependent, live: Raw) -> bool:
        """Says whether the Helm hook is a CRD that another Component owns. Only that Component updates it."""
        owner = self._snapshot.owner
        return hook.key[:2] == CRD and is_foreign(live, owner) and hook.adoption is not AdoptionPolicy.ALWAYS

    def _apply_delete_policies(self, hooks: Sequence[Dependent]) -> Plan | None:
        """Applies the delete policies from the last Helm hook to the first, as Helm does at the end of an event."""
        for hook in reversed(hooks):
            item = self._records[hook.key]
            if is_settled(item):
                continue
            live, succeeded = self._object_of_run(item), _run_of(item).result is HookResult.SUCCEEDED
            if live and has_own_finalizer(live):
                return self._plan_step(WriteAction.RELEASE, item, live)
            if self._event.request:
                continue
            requested = live is not None and (helm.SUCCEEDED if succeeded else helm.FAILED) in _delete_policies(live)
            policies = self._snapshot.policies
            if live and requested and may_delete_hook(item, live, policies, finished=True, manifest=hook.body):
                if is_deleting(live):
                    return self._plan_wait(describe_deletion(live))
                return self._plan_step(WriteAction.DELETE, item, live)
            if succeeded:
                exists = live is not None and not is_deleting(live)
                changes: Raw = {"phase": Phase.READY} if exists else {"phase": Phase.COMPLETED, "status": None}
                self._update_record(item, {}, **changes)
        return None

    def _failure_message(self, item: Item) -> Message:
        failure = f"the {self._event.name} hook {item.key} failed: {_run_of(item).message}"
        return about(item.key, failure, self._snapshot.advisor.for_component(remedies.RETRY))

    def _object_of_run(self, item: Item) -> Raw | None:
        """Returns the object that the recorded run has created. A run from before run IDs is matched by its digest."""
        live, run = self._snapshot.live.get(item.key), _run_of(item)
        if live is None or not is_owned_by(live, self._snapshot.owner):
            return None
        annotations = annotations_of(live)
        matches = annotations.get(names.HOOK_RUN) == run.id if run.id else annotations.get(names.DIGEST) == item.digest
        return live if matches else None

    def _assess(self, item: Item, live: Raw) -> ReadinessResult:
        """Returns the readiness. Helm waits only for Jobs and Pods, but the next hook may need a served CRD."""
        annotations = annotations_of(live)
        if item.key[:2] not in (*RUN_KINDS, CRD) and names.STATUS_HINT not in annotations:
            return CURRENT
        obj = without_deletion(live)
        obj["metadata"]["annotations"] = {names.HOOK_RUN: "", **annotations}
        found = self._snapshot.readiness(obj, self._snapshot.now)
        return in_progress(found.text) if isinstance(found, HintFault) else found

    def _update_record(self, item: Item, run: Raw, **changes: object) -> None:
        self._records[item.key] = item.model_copy(update={**changes, "hook": _run_of(item).model_copy(update=run)})

    def _plan_step(self, action: WriteAction, item: Item, live: Raw | None, hook: Dependent | None = None) -> Plan:
        return self._build_plan()._replace(steps=(Step(action, item, dependent=hook, live=live),))

    def _plan_wait(self, message: Message) -> Plan:
        return self._build_plan()._replace(waits=(message,))

    def _build_plan(self, faults: tuple[Message, ...] = (), store: bool = False) -> Plan:
        return Plan(tuple(self._records.values()), faults=faults, must_store=store)


def _run_of(item: Item) -> HookRun:
    assert item.hook is not None, "only records of hooks get here"
    return item.hook


def _short_digest(value: object) -> str:
    return digest(value)[:16]


def _delete_policies(obj: Raw) -> frozenset[str]:
    """Returns Helm's delete policies. A purge order, which a patch can add, means the same as `hook-succeeded`."""
    purged = {helm.SUCCEEDED} if names.PURGE_ORDER in annotations_of(obj) else set()
    return (annotation_values(obj, names.HOOK_DELETE_POLICY) or frozenset({helm.BEFORE_CREATION})) | purged
