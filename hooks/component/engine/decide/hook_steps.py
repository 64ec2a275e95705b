"""Decides what happens next to the Helm hooks of one event (inventory §8).

A hook is a step, and no object to keep in line. Three rules make it run once, whenever a pass is killed:

- The ID of a run is stored before its object is written, and the object has this ID.
- A Job or Pod has a finalizer until its result is stored.
- A result is noted only in a plan that ends the pass, so every result that a plan begins with is stored.
"""

from __future__ import annotations

from collections.abc import Sequence
from datetime import timedelta
from typing import NamedTuple

from hooks.component.engine.decide.protection import may_delete_hook
from hooks.component.engine.decide.records import record_of
from hooks.component.engine.decide.steps import TRY_AGAIN, Action, Plan, Step, View
from hooks.component.engine.observe.kstatus import CURRENT, Assessment, waiting
from hooks.component.engine.observe.ownership import (
    being_deleted,
    is_deleting,
    is_foreign,
    is_held,
    is_ours,
    judge,
    owner_name,
)
from hooks.component.engine.observe.readiness import undeleted
from hooks.component.engine.read.dependent import Dependent
from hooks.component.engine.read.digest import ONCE, digest
from hooks.component.engine.read.hints import HintFault
from hooks.component.engine.read.release import HOOK_WAVE, weight_of
from hooks.component.model import helm, names
from hooks.component.model.helm import annotations_of, words
from hooks.component.model.kinds import CRD, POD, RUNS, has_time_to_live
from hooks.component.model.policies import AdoptionPolicy, DeletePolicy, ReconcilePolicy
from hooks.component.model.status import HookResult, HookRun, Item, Phase, Readiness
from hooks.meta.objects import Raw
from hooks.meta.text import one_line

_REASON = 200
"""Characters of the reason for a failure."""


class Event(NamedTuple):
    """`hooks` are in the order in which they run."""

    name: str
    operation: int
    hooks: Sequence[Dependent]
    uid: str
    """Of the Component. One with the same name may have left its objects."""
    patience: timedelta
    """How long a hook of an earlier operation may still work."""


def is_settled(item: Item) -> bool:
    """Says whether nothing is left to do for the last run of a hook, so that its object need not be read."""
    return item.phase in (Phase.READY, Phase.COMPLETED)


def plan_hooks(records: Sequence[Item], event: Event, view: View) -> Plan:
    """Returns the next steps. Of the view, `dependents` and the fields about waves are not used."""
    return _Run(records, event, view).plan()


class _Run:
    def __init__(self, records: Sequence[Item], event: Event, view: View) -> None:
        self._records = {item.key: item for item in records}
        self._event = event
        self._view = view
        self._hooks = {hook.key: hook for hook in event.hooks}

    def plan(self) -> Plan:
        for item in list(self._records.values()):
            stays = is_settled(item) or self._is_present(item) or self._is_ahead(item)
            if not stays and (unfinished := self._abandon(item)):
                return unfinished
        return self._schedule() or self._advance() or self._plan()

    def _is_present(self, item: Item) -> bool:
        run = _run(item)
        return (
            item.key in self._hooks and run.operation == self._event.operation and run.event in ("", self._event.name)
        )

    def _is_ahead(self, item: Item) -> bool:
        """A status without stages begins with the first event, although a hook of the second may be running."""
        run = _run(item)
        before_objects = self._event.name.startswith("pre-") and not self._view.deleting
        return before_objects and not run.event and run.operation == self._event.operation and item.applyOrder > 0

    def _abandon(self, item: Item) -> Plan | None:
        """Ends a run of an earlier operation. One that is at work may finish first: it could be a migration."""
        live = self._object(item)
        if live is None:
            return None
        found = self._state(item, live)
        ended = _run(item).result is not None or found.ready or found.readiness is Readiness.FAILED
        working = not ended and not is_deleting(live) and not self._view.deleting and self._works(item, live)
        if working and item.lastAppliedAt and self._view.now < item.lastAppliedAt + self._event.patience:
            return self._wait(f"the hook {item.key} of an earlier operation still works: wait, or delete it")
        if is_held(live):
            return self._step(Action.RELEASE, item, live)
        if ended:
            succeeded = found.ready and _run(item).result is not HookResult.FAILED
            goes = (helm.SUCCEEDED if succeeded else helm.FAILED) in _policies(live)
        else:  # it could start beside its successor
            kept = self._view.wishes.orphan or item.deletePolicy is not DeletePolicy.DELETE
            goes = item.key[:2] in RUNS and not working and not kept
        if goes and not is_deleting(live) and may_delete_hook(item, live, self._view.wishes, finished=True):
            return self._step(Action.DELETE, item, live)
        return None

    def _works(self, item: Item, live: Raw) -> bool:
        """A Job whose Pods do not start must not delay its own correction. If that is unknown, the manifest decides."""
        status, successor = live.get("status") or {}, self._hooks.get(item.key)
        if item.key[:2] == POD:
            return status.get("phase") == "Running"
        same = successor is not None and _short(successor.body) == _run(item).manifest
        return item.key[:2] in RUNS and bool(status.get("ready", same))

    def _schedule(self) -> Plan | None:
        """Gives an ID to each hook that has not run for this event, and to those that are tried again."""
        known = {key: item for key, item in self._records.items() if self._is_present(item)}
        again = any(map(self._is_due_again, known.values()))
        # What a succeeded hook had made for the failed one, such as its account, was deleted with the failure.
        due = [
            hook
            for hook in self._event.hooks
            if (item := known.get(hook.key)) is None
            or (again and (_run(item).result is HookResult.FAILED or (item.phase is Phase.COMPLETED and not hook.held)))
        ]
        for hook in due:
            item, live = self._records.get(hook.key), self._view.live.get(hook.key)
            if item and live and is_held(live) and self._object(item):
                return self._step(Action.RELEASE, item, live)
            if live and not self._only_uses(hook, live) and (conflict := self._conflict(hook, live)):
                return self._plan(faults=(conflict,))
        for hook in due:
            self._records[hook.key] = self._scheduled(hook, self._records.get(hook.key))
        return self._plan(store=True) if due else None

    def _is_due_again(self, item: Item) -> bool:
        run = _run(item)
        deleted_by_hand = not run.expires and item.key not in self._view.live
        return run.result is HookResult.FAILED and (item.failedIn != self._view.version or deleted_by_hand)

    def _scheduled(self, hook: Dependent, before: Item | None) -> Item:
        event = self._event
        run_id = _short([event.uid, event.operation, event.name, before and _run(before).id])
        run = HookRun(id=run_id, event=event.name, operation=event.operation, manifest=_short(hook.body))
        if before and hook.reconcile is ReconcilePolicy.ONCE and _run(before).result is HookResult.SUCCEEDED:
            same = _run(before).model_copy(update={"event": event.name, "operation": event.operation})
            return before.model_copy(update={"hook": same})
        installs = event.name.endswith("-install")
        weight = max(1 - HOOK_WAVE, min(weight_of(hook.body), HOOK_WAVE - 1))
        as_wave = hook._replace(
            digest=ONCE if installs else hook.digest,
            reconcile=ReconcilePolicy.ONCE if installs else ReconcilePolicy.ON_OBJECT_OR_COMPONENT_CHANGE,
            apply_order=weight + (-HOOK_WAVE if event.name.startswith("pre-") else HOOK_WAVE),
        )
        return record_of(as_wave).model_copy(update={"hook": run})

    def _advance(self) -> Plan | None:
        """Works on the first hook that has not succeeded. Returns None if all have, and their policies are obeyed."""
        passed: list[Item] = []
        for position, hook in enumerate(self._event.hooks):
            item, live = self._records[hook.key], self._view.live.get(hook.key)
            if _run(item).result is HookResult.FAILED:
                return self._clean_up(self._event.hooks[: position + 1]) or self._plan(faults=(self._failure(item),))
            if _run(item).result is HookResult.SUCCEEDED:
                if live and is_held(live) and self._object(item):
                    return self._step(Action.RELEASE, item, live)
                continue
            if passed and hook.held:  # the Job may change what they have made
                break
            if live is None or not (self._object(item) or self._only_uses(hook, live)):
                return self._start(hook, item, live)
            found = self._state(item, live)
            if found.ready:
                passed.append(item)
            else:
                return self._unfinished(hook, item, live, found)
        for item in passed:
            self._note(item, {"result": HookResult.SUCCEEDED}, status=Readiness.CURRENT)
        return self._plan(store=True) if passed else self._clean_up(self._event.hooks)

    def _unfinished(self, hook: Dependent, item: Item, live: Raw, found: Assessment) -> Plan:
        if hook.held and found.readiness is Readiness.FAILED:
            expires = has_time_to_live(live) or helm.FAILED in _policies(live)
            why = {"result": HookResult.FAILED, "message": one_line(found.text, _REASON), "expires": expires}
            self._note(item, why, status=Readiness.FAILED, failedIn=self._view.version)
            return self._plan(store=True)
        if is_deleting(live):  # a person has stopped it, and it starts again
            return self._start(hook, item, live)
        return self._wait(f"the {self._event.name} hook {hook.key} has not finished: {found.text}")

    def _start(self, hook: Dependent, item: Item, live: Raw | None) -> Plan:
        written = {"phase": Phase.CREATING, "status": Readiness.IN_PROGRESS, "lastAppliedAt": self._view.now}
        started = item.model_copy(update=written)
        hook = hook._replace(digest=item.digest).annotated({names.HOOK_RUN: _run(item).id})
        if live is None:
            return self._step(Action.CREATE, started, None, hook)
        ours = is_ours(live, self._view.owner)
        if ours and is_held(live) and hook.held:
            return self._step(Action.RELEASE, item, live)
        if is_deleting(live):
            return self._wait(f"{being_deleted(live)}; then the {self._event.name} hook creates it again")
        if conflict := self._conflict(hook, live):
            return self._plan(faults=(conflict,))
        replaces = hook.held or (ours and helm.BEFORE_CREATION in _policies(hook.body))
        owned = self._view.claims_of(item.key)
        if replaces and may_delete_hook(item, live, self._view.wishes, False, hook.body, owned):
            return self._step(Action.DELETE, item, live, hook)
        return self._step(Action.UPDATE, started, live, hook)

    def _conflict(self, hook: Dependent, live: Raw) -> str | None:
        """A Job or Pod is deleted, not taken over. So one without an owner must at least be a hook, left by Helm."""
        unknown = not is_ours(live, self._view.owner) and names.HOOK not in annotations_of(live)
        if hook.held and unknown and hook.adoption is not AdoptionPolicy.ALWAYS:
            return f"{hook.key} already exists, is no hook, and is in the way of the hook of that name: delete it"
        conflict = judge(live, self._view.owner, hook.adoption)
        if conflict and hook.held and names.HOOK_RUN in annotations_of(live) and not is_held(live):
            other = owner_name(live, self._view.owner)
            return f"{hook.key} is left from {other}, and in the way of the hook of that name: delete it"
        return conflict

    def _only_uses(self, hook: Dependent, live: Raw) -> bool:
        """Two Components can have a chart whose definitions are hooks. The first one updates them."""
        return hook.key[:2] == CRD and is_foreign(live, self._view.owner) and hook.adoption is not AdoptionPolicy.ALWAYS

    def _clean_up(self, hooks: Sequence[Dependent]) -> Plan | None:
        """Obeys the delete policies, from the last hook to the first, as Helm does at the end of an event."""
        for hook in reversed(hooks):
            item = self._records[hook.key]
            if is_settled(item):
                continue
            live, succeeded = self._object(item), _run(item).result is HookResult.SUCCEEDED
            if live and is_held(live):
                return self._step(Action.RELEASE, item, live)
            asked = live is not None and (helm.SUCCEEDED if succeeded else helm.FAILED) in _policies(live)
            if live and asked and may_delete_hook(item, live, self._view.wishes, finished=True, manifest=hook.body):
                return self._wait(being_deleted(live)) if is_deleting(live) else self._step(Action.DELETE, item, live)
            if succeeded:
                stays = live is not None and not is_deleting(live)
                self._note(
                    item, {}, **({"phase": Phase.READY} if stays else {"phase": Phase.COMPLETED, "status": None})
                )
        return None

    def _failure(self, item: Item) -> str:
        return f"the {self._event.name} hook {item.key} has failed ({_run(item).message}): {TRY_AGAIN}"

    def _object(self, item: Item) -> Raw | None:
        """Returns the object that the recorded run has made. A run from a time without IDs has only its digest."""
        live, run = self._view.live.get(item.key), _run(item)
        if live is None or not is_ours(live, self._view.owner):
            return None
        marks = annotations_of(live)
        return (
            live
            if (marks.get(names.HOOK_RUN) == run.id if run.id else marks.get(names.DIGEST) == item.digest)
            else None
        )

    def _state(self, item: Item, live: Raw) -> Assessment:
        """Helm waits only for Jobs and Pods. A definition must be served before the next hook can use it."""
        marks = annotations_of(live)
        if item.key[:2] not in (*RUNS, CRD) and names.STATUS_HINT not in marks:
            return CURRENT
        seen = undeleted(live)
        seen["metadata"]["annotations"] = {names.HOOK_RUN: "", **marks}
        found = self._view.readiness(seen, self._view.now)
        return waiting(found.text) if isinstance(found, HintFault) else found

    def _note(self, item: Item, run: Raw, **changes: object) -> None:
        self._records[item.key] = item.model_copy(update={**changes, "hook": _run(item).model_copy(update=run)})

    def _step(self, action: Action, item: Item, live: Raw | None, hook: Dependent | None = None) -> Plan:
        return self._plan()._replace(steps=(Step(action, item, dependent=hook, live=live),))

    def _wait(self, text: str) -> Plan:
        return self._plan()._replace(waits=(text,))

    def _plan(self, faults: tuple[str, ...] = (), store: bool = False) -> Plan:
        return Plan(tuple(self._records.values()), faults=faults, store=store)


def _run(item: Item) -> HookRun:
    assert item.hook is not None, "only records of hooks get here"
    return item.hook


def _short(value: object) -> str:
    return digest(value)[:16]


def _policies(obj: Raw) -> frozenset[str]:
    """A purge order, which a patch can add, means the same as `hook-succeeded`."""
    purged = {helm.SUCCEEDED} if names.PURGE_ORDER in annotations_of(obj) else set()
    return (words(obj, names.HOOK_DELETE_POLICY) or frozenset({helm.BEFORE_CREATION})) | purged
