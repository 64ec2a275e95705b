"""Runs the stages of a release: the pre hooks, the objects with the pruning, the post hooks, and the tests."""

from collections.abc import Mapping

from hooks.common.kube_types.keys import Key
from hooks.common.text import list_first
from hooks.component.controllers.desired.revision import Desired
from hooks.component.engine.act.rollout import Rollout
from hooks.component.engine.decide.applying.records import has_applied_changes
from hooks.component.engine.decide.release.hook_steps import HookEvent, is_unfinished_post_hook
from hooks.component.engine.decide.release.operation import hook_attempts
from hooks.component.engine.decide.rules import Guard, find_rules
from hooks.component.engine.decide.steps import Plan
from hooks.component.engine.read.helm_hooks import HOOK_WAVE
from hooks.component.engine.report.outcome import (
    NextPass,
    Outcome,
    StatusChanges,
    hook_outcome,
    rollout_outcome,
    with_waiting_removals,
)
from hooks.component.model import remedies
from hooks.component.model.component import Component
from hooks.component.model.helm import TEST, annotations_of
from hooks.component.model.messages import EDITS_REMAIN, explain, sentences
from hooks.component.model.names import MOVED
from hooks.component.model.status import Operation, OperationStage

BEFORE_HOOKS = -HOOK_WAVE - 1
"""The last wave that comes before the pre hooks."""


class StageRunner:
    """Runs the stages until a plan waits or must be stored."""

    def __init__(self, component: Component, desired: Desired, operation: Operation, rollout: Rollout) -> None:
        self._component = component.with_operation(operation)
        self._operation = operation
        self._workloads: Mapping[Key, str] | None = None
        self._edited: tuple[Key, ...] = ()
        self._has_pruned = False
        self._has_running_hook = False
        """A post hook of an earlier operation still runs."""
        self._desired = desired
        self._rollout = rollout
        self._pre, self._post = (self._hook_event(operation.hook_event(moment)) for moment in ("pre", "post"))

    async def run(self) -> Outcome:
        """Returns the outcome of the stage at which the pass ends, with the new operation and all records."""
        outcome = await self._run_stages()
        inventory = self._component.status.inventory
        if not self._has_pruned:
            until = "the hook has ended" if self._has_running_hook else "the other objects are ready"
            outcome = with_waiting_removals(outcome, inventory, self._desired.objects, until)
        if self._edited:
            cause = f"{EDITS_REMAIN}: {list_first(list(map(str, self._edited)))}"
            note = explain(cause, self._component.advisor.for_component(remedies.RESTORE_EDITED))
            outcome = outcome.with_sentences(after=note)
            if self._operation.rollback:  # its final message has only this part
                outcome = outcome._replace(kept_data=sentences(outcome.kept_data, note))
        changes = StatusChanges(inventory=inventory, hooks=self._component.hooks, operation=self._operation)
        return outcome.merge(changes, NextPass(workloads=self._workloads))

    async def _run_stages(self) -> Outcome:
        for stage, run_stage, next_stage in (
            (OperationStage.PRE_HOOKS, self._run_pre_hooks, OperationStage.OBJECTS),
            (OperationStage.OBJECTS, self._apply_objects, OperationStage.POST_HOOKS),
            (OperationStage.POST_HOOKS, self._run_post_hooks, OperationStage.POST_HOOKS),  # the tests end this stage
        ):
            if self._operation.stage is stage:
                if unfinished := await run_stage():
                    return unfinished
                self._operation = self._operation.with_stage(next_stage)
        return await self._apply_rest_and_prune()

    async def _run_pre_hooks(self) -> Outcome | None:
        """Applies the early waves, then runs the pre hooks. So ownership conflicts are found before any hook runs."""
        if self._pre.hooks:
            plan = await self._apply_waves(BEFORE_HOOKS)
            if not _are_waves_ready(plan):
                return rollout_outcome(plan)
        elif self._has_earlier_post_hook():
            return None
        return await self._run_hooks(self._pre)

    def _has_earlier_post_hook(self) -> bool:
        """Says whether a post hook of an earlier operation may still run.

        Such a hook holds back other hooks and the pruning, but not the objects. It runs beside them anyway, and it may
        be a smoke test that hangs because of the version that this operation replaces.
        """
        may_pass = Guard.WAITS not in find_rules(self._operation).guard
        return may_pass and any(map(is_unfinished_post_hook, self._component.hooks))

    async def _apply_objects(self) -> Outcome | None:
        if self._has_earlier_post_hook() and (running := await self._run_hooks(self._post._replace(hooks=()))):
            self._has_running_hook = True
            plan = await self._apply_waves(HOOK_WAVE)
            return running if _are_waves_ready(plan) else rollout_outcome(plan)
        if not self._post.hooks:
            return await self._apply_rest_and_prune()
        plan = await self._apply_waves(HOOK_WAVE)
        if _are_waves_ready(plan):
            return rollout_outcome(plan) if plan.retry_at else None  # as with Helm, the pruning comes first
        keys = [hook.key for hook in self._post.hooks]
        names = list_first(list(map(str, keys)))
        held_back = explain(
            f"Held back until all objects are ready, because they are {self._post.name} hooks: {names}",
            self._component.advisor.change_wave("the needed hook", keys, 0, self._rollout.kube.now()),
        )
        return rollout_outcome(plan._replace(held_back=sentences(plan.held_back, held_back)))

    async def _run_post_hooks(self) -> Outcome | None:
        runs = (item.hook for item in self._component.hooks if item.hook and item.is_test)
        if any(run.operation == self._operation.revision for run in runs):  # a test can have replaced a hook's record
            return None
        unfinished = await self._run_hooks(self._post)
        is_stuck = (
            isinstance(unfinished, Outcome)
            and unfinished.next_pass.after is None
            and not unfinished.next_pass.throttled
        )
        if is_stuck and not any(hook.key in self._desired.objects for hook in self._post.hooks):
            await self._apply_waves(HOOK_WAVE)  # a hook that hangs or has failed must not end the repair of drift
        return unfinished

    async def _apply_rest_and_prune(self) -> Outcome:
        plan = await self._apply_waves(None)
        if self._operation.stage is not OperationStage.DONE and (unfinished := await self._finish_if_ready(plan)):
            return unfinished
        outcome = rollout_outcome(plan)
        return _with_placeholders(outcome, self._desired) if plan.done else outcome

    async def _finish_if_ready(self, plan: Plan) -> Outcome | None:
        """Runs the tests, and ends the operation. Returns an outcome while the tests run, or if they have failed.

        An object that was broken before does not keep the operation open. Otherwise a hotfix would not get into the
        history, and the next failure would roll it back too.
        """
        spec = self._component.spec
        tests = self._hook_event(TEST)._replace(hooks=self._desired.tests if spec and spec.runTests else ())
        self._operation = self._operation.model_copy(update={"allWritten": plan.all_written and not tests.hooks})
        if not _are_waves_ready(plan) and (tests.hooks or not plan.has_succeeded):
            return None
        if tests.hooks and (unfinished := await self._run_hooks(tests)):
            return unfinished
        self._operation = self._operation.with_stage(OperationStage.DONE)
        return None

    async def _apply_waves(self, until: int | None) -> Plan:
        plan = await self._rollout.apply_waves(
            self._component, self._desired.objects, until, has_running_hook=self._has_running_hook
        )
        if has_applied_changes(self._component.status.inventory, plan.inventory):
            self._note_write()
        self._component = self._component.with_inventory(plan.inventory)
        self._workloads = plan.workloads
        self._edited = plan.edited
        self._has_pruned = self._has_pruned or plan.prunes
        return plan

    async def _run_hooks(self, event: HookEvent) -> Outcome | None:
        if event.hooks:
            self._note_write()
        plan = await self._rollout.run_hooks(self._component, event)
        self._component = self._component._replace(hooks=plan.inventory)
        return None if plan.done else hook_outcome(plan)

    def _note_write(self) -> None:
        self._operation = self._operation.model_copy(update={"nothingWritten": False})
        self._component = self._component.with_operation(self._operation)

    def _hook_event(self, name: str) -> HookEvent:
        component = self._component
        hooks = self._desired.hooks.get(name, ())
        attempts = hook_attempts(component.raw, self._operation)
        return HookEvent(name, self._operation.revision, hooks, component.uid, component.timeout, attempts=attempts)


def _with_placeholders(outcome: Outcome, desired: Desired) -> Outcome:
    """Names the placeholders, because a Ready Component would otherwise seem to apply them."""
    unmanaged = (obj for obj in desired.objects.values() if obj.unmanaged)
    moved = [str(obj.key) for obj in unmanaged if MOVED in annotations_of(obj.body)]
    if not moved:
        return outcome
    return outcome.with_sentences(
        after=f"Not applied, because the annotation {MOVED} marks a placeholder: {list_first(moved)}"
    )


def _are_waves_ready(plan: Plan) -> bool:
    return plan.waves_ready and not plan.faults and not plan.throttled
