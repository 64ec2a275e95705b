"""Lets a render pass the gate, or stores it as the waiting release and continues the running one."""

from collections.abc import Awaitable, Callable, Sequence
from datetime import UTC
from typing import NamedTuple, Self

from hooks.common.advice import Message
from hooks.common.kube_types.keys import Key
from hooks.component.controllers.desired.inputs import Inputs
from hooks.component.controllers.desired.passwords import Question
from hooks.component.controllers.desired.revision import Desired
from hooks.component.controllers.gate.changes import describe_changes, find_changes, group_by_reason
from hooks.component.controllers.gate.harmless import changes_nothing, find_token, only_rotates
from hooks.component.controllers.gate.inputs import digest_input_secrets, digest_templates
from hooks.component.controllers.gate.moves import read_gated_givers, read_takers
from hooks.component.controllers.gate.running_release import RunningRelease
from hooks.component.controllers.gate.stored import place_of, store_revision, store_waiting
from hooks.component.controllers.ports import PassContext
from hooks.component.engine.decide.gate.approvals import ApprovalLog, is_approved
from hooks.component.engine.decide.gate.passing import (
    Obstacles,
    find_obstacles,
    find_opening,
    is_parent_rollback,
    is_running_release,
    was_released,
    with_current_rules,
    with_earlier,
    with_passed,
    without_waiting,
)
from hooks.component.engine.decide.handover.offers import POLL_DELAY, find_pending_change, without_offers
from hooks.component.engine.decide.release.operation import last_operation
from hooks.component.engine.report.gate import describe_secrets, describe_wait, with_gate_status
from hooks.component.engine.report.outcome import AT_ONCE, MUST_STORE, NextPass, Outcome, StatusChanges, fault_result
from hooks.component.engine.report.repairs import with_running_outcome
from hooks.component.model.faults import Fault
from hooks.component.model.gate import read_approval
from hooks.component.model.status import (
    Artifact,
    Gate,
    GatedRevision,
    OperationStage,
    PassedRevision,
    PendingChange,
    WaitingRelease,
)

Rendered = Desired | Question | Fault
Apply = Callable[[Rendered], Awaitable[Outcome]]
"""Does with a render what a Component without a gate would do."""
_PASSED = MUST_STORE._replace(message=Message("The release has passed the gate")).without_timeout()
"""The time that the release before it has used does not count."""


class _Templates(NamedTuple):
    """The templates that have passed the gate, with all other inputs but Secrets and lookups."""

    digest: str
    are_current: bool
    """The render of this pass is from them."""

    @classmethod
    def of(cls, digest: str, current: Sequence[str]) -> Self:
        """`current` is the result of `digest_templates`."""
        return cls(current[0], are_current=True) if digest in current else cls(digest, are_current=False)


class Gatekeeper:
    """The gate in one pass. `holder` is the parent or dependency whose waiting release must begin first."""

    def __init__(self, context: PassContext, inputs: Inputs, holder: Key | None, apply: Apply) -> None:
        self._context = context
        self._component = context.component
        self._ports = context.ports
        self._inputs = inputs
        self._holder = holder
        self._apply = apply
        self._now = self._ports.clock.now().replace(microsecond=0)
        self._running = RunningRelease(context, inputs)
        self._approval = read_approval(self._component.raw)
        self._gate = with_current_rules(self._component, self._approval)
        self._log = ApprovalLog(self._component, self._approval, self._now)

    async def run(self, rendered: Rendered) -> Outcome:
        if self._gate.loosening:
            self._ports.note_gate("the change of spec.release loosens the gate, and so waits for an approval")
        if not isinstance(rendered, Desired):
            return await self._without_render(rendered)
        templates = digest_templates(self._component, self._inputs, rendered.rendered)
        token = await find_token(self._context, rendered, templates)
        givers = await read_gated_givers(self._context, rendered)
        now = self._ports.clock.now()
        obstacles = find_obstacles(self._gate.rules, token, self._approval, self._holder, givers, now)
        may_take = not (givers.needing_approval or givers.awaited)
        if may_take and (outcome := await self._pass_unapproved(rendered, templates, obstacles)):
            return outcome
        reviewed = self._find_reviewed_templates(token, templates)
        if any(obstacles) and not self._ports.client.is_preview:
            return await self._hold(rendered, reviewed, token, obstacles)
        if any(obstacles):
            self._ports.note_gate(describe_wait("this release", obstacles))
        if not self._approval.covers(token):
            return await self._pass(rendered, reviewed, ())
        if self._gate.rules or not is_approved(self._component, rendered.operation.revision):
            passed = Obstacles(opens_at=find_opening(self._gate.rules, givers, now), holder=self._holder)
            self._log.note_release(token, rendered.operation.revision, passed)
            if self._gate.rules is None:  # the status must have the approval before anything is applied
                return self._report(_PASSED, without_waiting(self._gate))
        return await self._pass(rendered, reviewed, self._approval.consent)

    async def _pass_unapproved(
        self, desired: Desired, templates: Sequence[str], obstacles: Obstacles
    ) -> Outcome | None:
        """Returns None if the render is a new release."""
        component, rules = self._component, self._gate.rules
        approved = self._find_approved_templates(desired, templates)
        is_let_through = not any(obstacles) and not (rules and rules.approval)
        current = _Templates(templates[0], are_current=True)
        if not is_let_through and await changes_nothing(self._context, desired):
            without_hooks = desired._replace(operation=desired.operation.with_stage(OperationStage.DONE))
            passed = current if was_released(self._gate, desired.operation) else approved
            return await self._pass(without_hooks, passed, self._gate.consent)
        if is_running_release(component, desired.operation) or await self._is_rotation(desired, approved):
            return await self._pass(desired, current if is_let_through else approved, self._gate.consent)
        if is_parent_rollback(component, desired.operation):
            return await self._pass(desired, current, ())
        return None

    async def _is_rotation(self, desired: Desired, approved: _Templates) -> bool:
        if self._gate.rules is None:
            return False
        running = await self._running.read()
        return await only_rotates(self._context, self._inputs, running, desired, approved.are_current)

    def _find_approved_templates(self, desired: Desired, templates: Sequence[str]) -> _Templates:
        """Returns the templates of the last release that has passed. A new gate accepts those that it finds."""
        if self._gate.passed:
            return _Templates.of(self._gate.passed.inputs, templates)
        stored, running = self._component.status.gate, last_operation(self._component.status)
        is_new_gate = stored is None or stored.rules is None
        is_unchanged = running is not None and running.digest == desired.operation.digest
        is_accepted = is_unchanged or (is_new_gate and is_running_release(self._component, desired.operation))
        return _Templates.of(templates[0] if is_accepted else "", templates)

    def _find_reviewed_templates(self, token: str, templates: Sequence[str]) -> _Templates:
        """An approval outlasts later commits that render the same, but it does not extend to their templates."""
        waiting, rules = self._gate.waiting, self._gate.rules
        if rules and rules.approval and waiting and waiting.next and waiting.token == token:
            was_approved = not waiting.needsApproval
            if was_approved and self._approval.covers(token):
                return _Templates.of(waiting.next.inputs, templates)
        return _Templates(templates[0], are_current=True)

    async def _pass(self, desired: Desired, templates: _Templates, consent: tuple[str, ...]) -> Outcome:
        self._log.note_end(has_new_secrets=False)
        if self._gate.rules is None:
            return self._report(await self._apply(desired), Gate())
        assert desired.operation.result is not None, "each render records its result"
        last, artifact = self._gate.passed, self._inputs.source.status.artifact or Artifact()
        passed = PassedRevision(
            revision=desired.operation.revision,
            inputs=templates.digest,
            manifests=desired.operation.result.manifests,
            sourceRevision=artifact.revision,
            sourceDigest=artifact.digest,
            inputSecrets=digest_input_secrets(self._component, self._inputs, desired) or None,
        )
        gate = self._gate.model_copy(update={"consent": consent})
        is_recorded = not self._log.has_new_release
        if last and is_recorded and (last.revision, last.manifests) == (passed.revision, passed.manifests):
            gate = with_passed(gate, passed.model_copy(update=place_of(last)))
            return self._report(await self._apply(desired), gate)
        if templates.are_current:
            gate = with_earlier(gate, desired.operation)
        place = await store_revision(self._context, desired)
        return self._report(_PASSED, with_passed(gate, passed.model_copy(update=place)))

    async def _hold(self, desired: Desired, templates: _Templates, token: str, obstacles: Obstacles) -> Outcome:
        """Compares the releases after the writes of this pass, because those may be a rollback."""
        component, last = self._component, self._gate.waiting
        place, manifests = await store_waiting(self._context, desired, token)
        outcome = await self._running.roll_out(desired)
        _, running = await self._running.read()
        inventory = outcome.inventory_of(component)
        changes = find_changes(desired.objects, inventory, running)
        takers = await read_takers(self._context, self._inputs.source, desired, changes.dropped)
        changes = changes._replace(kept=takers.find_kept(changes.dropped))
        waiting = WaitingRelease(
            processingDigest=self._inputs.digest,
            next=GatedRevision(revision=desired.operation.revision, inputs=templates.digest).model_copy(update=place),
            token=token,
            since=last.since if last and last.since and last.token == token else self._now,
            needsApproval=obstacles.needs_approval,
            opensAt=obstacles.opens_at and obstacles.opens_at.astimezone(UTC),
            heldBy=obstacles.other and obstacles.other.path,
            changes=describe_changes(changes, desired, (running, manifests), component.redactor),
            dropped=changes.dropped_entries,
            kept=group_by_reason(changes.kept, component.redactor),
            children=changes.child_entries,
            secrets=self._running.name_waiting_secrets(desired, changes.secrets),
        )
        self._log.note_waiting(waiting)
        pending = find_pending_change(desired.objects, inventory, self._inputs.digest)
        outcome = outcome.merge(StatusChanges(pending_change=without_offers(pending)))
        if not place:
            outcome = outcome.merge(AT_ONCE)
        elif takers.reading:
            outcome = outcome.merge(NextPass(POLL_DELAY.total_seconds()))
        return self._report(outcome, self._gate.model_copy(update={"waiting": waiting}), obstacles)

    async def _without_render(self, rendered: Question | Fault) -> Outcome:
        """A commit that cannot be rendered is an error, but it neither stops nor rolls back the running release."""
        has_no_gate = not self._component.has_gate and self._holder is None
        if has_no_gate or self._ports.client.is_preview:
            return self._report(await self._apply(rendered), without_waiting(self._gate))
        outcome = await self._running.roll_out(None)
        secrets = self._running.name_waiting_secrets(None)
        if self._holder:  # its release may bring what the templates lack
            waiting = WaitingRelease(processingDigest=self._inputs.digest, heldBy=self._holder.path, secrets=secrets)
            outcome = outcome.merge(StatusChanges(pending_change=PendingChange(processingDigest=self._inputs.digest)))
            gate = self._gate.model_copy(update={"waiting": waiting})
            return self._report(outcome, gate, Obstacles(holder=self._holder))
        fault = rendered.fault if isinstance(rendered, Question) else rendered
        blocked = fault_result(fault).with_sentences(after=describe_secrets(secrets))
        return self._report(with_running_outcome(blocked, outcome, self._component), without_waiting(self._gate))

    def _report(self, outcome: Outcome, gate: Gate, obstacles: Obstacles | None = None) -> Outcome:
        outcome = outcome.merge(StatusChanges(approvals=self._log.records))
        return with_gate_status(outcome, self._component, gate, obstacles or Obstacles(), self._approval)
