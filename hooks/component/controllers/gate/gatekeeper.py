"""Lets a render pass the gate, or stores it as the waiting release and continues the running one."""

from collections.abc import Awaitable, Callable
from contextlib import suppress
from datetime import UTC

from hooks.common.advice import Message
from hooks.common.deadline import Deadline
from hooks.common.kube_types.results import RequestFailed
from hooks.common.text import one_line
from hooks.component.clusters.target import TargetCluster
from hooks.component.controllers.desired.inputs import Inputs
from hooks.component.controllers.desired.passwords import Question
from hooks.component.controllers.desired.rendering import Desired
from hooks.component.controllers.gate.changes import describe_changes, find_changes
from hooks.component.controllers.gate.running import RunningRelease
from hooks.component.controllers.ports import Ports
from hooks.component.controllers.rollback.summary import MAX_TEXT_LENGTH, describe_origin
from hooks.component.controllers.stores.releases import Release
from hooks.component.engine.decide.gate.passing import (
    Obstacles,
    find_obstacles,
    has_same_inputs,
    is_parent_rollback,
    is_running_release,
    release_token,
    with_current_rules,
    with_running,
    without_waiting,
)
from hooks.component.engine.decide.handover.offers import find_pending_change, without_offers
from hooks.component.engine.decide.other_components.dependencies import ComponentName
from hooks.component.engine.read.component import Component
from hooks.component.engine.read.digest import short_digest
from hooks.component.engine.read.gate import read_approval
from hooks.component.engine.report.diff import LAST_APPLIED
from hooks.component.engine.report.gate import describe_wait, with_gate_status
from hooks.component.engine.report.outcome import MUST_STORE, NextPass, Outcome, StatusChanges, fault_result
from hooks.component.model.faults import Fault, FaultError
from hooks.component.model.names import PREFIX
from hooks.component.model.status import Gate, GatedRelease, PendingChange, Reason, State, WaitingRelease
from hooks.component.stored.manifests import StoredManifests

Apply = Callable[[], Awaitable[Outcome]]
"""Does with the render what a Component without a gate would do."""
_PASSED = MUST_STORE._replace(message=Message("The release has passed the gate")).without_timeout()
"""The time that the release before it has used does not count."""
_NOT_RENDERED_FROM = ("release", "suspend")


class Gatekeeper:
    """The gate in one pass. `holder` is the parent or dependency whose waiting release must begin first."""

    def __init__(
        self,
        component: Component,
        inputs: Inputs,
        holder: ComponentName | None,
        release: Release,
        target: TargetCluster,
        ports: Ports,
        deadline: Deadline,
    ) -> None:
        self._component = component
        self._inputs = inputs
        self._holder = holder
        self._ports = ports
        self._deadline = deadline
        self._running = RunningRelease(component, release, target, ports, deadline)
        self._approval = read_approval(component.raw)
        self._gate = with_current_rules(component, self._approval)

    async def run(self, rendered: Desired | Question | Fault, apply: Apply) -> Outcome:
        if self._gate.loosening:
            self._ports.note_gate("the change of spec.release loosens the gate, and so waits for an approval")
        if not isinstance(rendered, Desired):
            return await self._without_render(rendered.fault if isinstance(rendered, Question) else rendered, apply)
        if is_running_release(self._component, rendered.operation) or await self._is_rotation(rendered):
            return await self._pass(rendered, self._gate.consent, apply)
        if is_parent_rollback(self._component, rendered.operation):
            return await self._pass(rendered, (), apply)
        token = release_token(self._component, rendered.operation)
        obstacles = find_obstacles(self._gate.rules, token, self._approval, self._holder, self._ports.clock.now())
        if any(obstacles) and not self._ports.client.is_preview:
            return await self._hold(rendered, token, obstacles)
        if any(obstacles):
            self._ports.note_gate(describe_wait("this release", obstacles))
        return await self._pass(rendered, self._approval.consent if self._approval.covers(token) else (), apply)

    async def _is_rotation(self, desired: Desired) -> bool:
        """Says whether the running release has only got new passwords, or new results of its lookups."""
        if not has_same_inputs(self._component, self._digest_inputs()):
            return False
        running = self._running.operation
        if running and running.digest == desired.operation.digest:
            return True
        manifests = await self._running.read_manifests()
        return find_changes(desired.objects, self._component.status.inventory, manifests).could_be_rotation

    async def _pass(self, desired: Desired, consent: tuple[str, ...], apply: Apply) -> Outcome:
        if self._gate.rules is None:
            if self._component.has_gate:
                await self._ports.history.clear_gate(self._component, self._deadline)
            return self._report(await apply(), Gate())
        last = self._gate.running
        release = self._describe(desired)
        gate = self._gate.model_copy(update={"consent": consent})
        if last and last.operation.revision == desired.operation.revision and self._running.operation:
            seen = {"inputs": release.inputs, "source": release.source}
            return self._report(await apply(), with_running(gate, last.model_copy(update=seen)))
        return self._report(_PASSED, with_running(gate, await self._store(release, desired)))

    async def _hold(self, desired: Desired, token: str, obstacles: Obstacles) -> Outcome:
        """Compares the releases after the writes of this pass, because those may be a rollback."""
        release, manifests = await self._store_once(desired, token)
        running = await self._running.read_manifests()
        outcome = await self._continue_running()
        inventory, hooks = outcome.inventory_of(self._component), [*desired.running_hooks]
        changes = find_changes(desired.objects, inventory, running)
        waiting = WaitingRelease(
            processingDigest=self._inputs.digest,
            release=release,
            token=token,
            needsApproval=obstacles.needs_approval,
            opensAt=obstacles.opens_at and obstacles.opens_at.astimezone(UTC),
            heldBy=obstacles.holder and str(obstacles.holder),
            changes=describe_changes(changes, desired.objects, hooks, (running, manifests), self._component.redactor),
            dropped=changes.dropped_entries,
            children=changes.child_entries,
        )
        pending = find_pending_change(desired.objects, inventory, self._inputs.digest)
        outcome = outcome.merge(StatusChanges(pending_change=without_offers(pending)))
        return self._report(outcome, self._gate.model_copy(update={"waiting": waiting}), obstacles)

    async def _store_once(self, desired: Desired, token: str) -> tuple[GatedRelease, StoredManifests]:
        """Returns the waiting release with its manifests. Stores them, unless an earlier pass has tried that."""
        last, release = self._gate.waiting, self._describe(desired)
        earlier = last.release if last and last.token == token else None
        stored = await self._read_stored(earlier) if earlier else None
        if earlier and (stored or earlier.message):
            release = release.model_copy(update=earlier.model_dump(include={"secret", "digest", "message"}))
        elif self._gate.rules:
            release = await self._store(release, desired)
        return release, stored or await desired.prepare_stored(self._deadline)

    async def _read_stored(self, release: GatedRelease) -> StoredManifests | None:
        """A pass whose status was lost may have overwritten the Secret."""
        with suppress(FaultError):
            return await self._ports.history.read(self._component, release.as_revision, self._deadline)
        return None

    async def _without_render(self, fault: Fault, apply: Apply) -> Outcome:
        """A commit that cannot be rendered is an error, but it neither stops nor rolls back the running release."""
        has_no_gate = not self._component.has_gate and self._holder is None
        if has_no_gate or self._ports.client.is_preview:
            return self._report(await apply(), without_waiting(self._gate))
        outcome = await self._continue_running()
        if self._holder:  # its release may bring what the templates lack
            waiting = WaitingRelease(processingDigest=self._inputs.digest, heldBy=str(self._holder))
            outcome = outcome.merge(StatusChanges(pending_change=PendingChange(processingDigest=self._inputs.digest)))
            gate = self._gate.model_copy(update={"waiting": waiting})
            return self._report(outcome, gate, Obstacles(holder=self._holder))
        failure = fault_result(fault)
        if outcome.state is State.READY or not outcome.message:
            outcome = outcome._replace(state=failure.state, reason=failure.reason, message=outcome.kept_data)
            outcome = outcome._replace(next_pass=outcome.next_pass._replace(after=failure.next_pass.after))
        return self._report(outcome.with_sentences(before=failure.message), without_waiting(self._gate))

    async def _continue_running(self) -> Outcome:
        if self._running.operation is None:
            at_rest = NextPass(self._component.requeue_interval.total_seconds())
            return Outcome(State.PENDING, Reason.WAITING_FOR_APPROVAL, Message(), at_rest)
        return await self._running.continue_running(self._inputs.source)

    def _report(self, outcome: Outcome, gate: Gate, obstacles: Obstacles | None = None) -> Outcome:
        return with_gate_status(outcome, self._component, gate, obstacles or Obstacles(), self._approval)

    def _describe(self, desired: Desired) -> GatedRelease:
        source = self._inputs.source.status.artifact
        return GatedRelease(operation=desired.operation, source=source, inputs=self._digest_inputs())

    async def _store(self, release: GatedRelease, desired: Desired) -> GatedRelease:
        """A release whose manifests cannot be stored still waits and passes. Only its plan is shorter."""
        assert self._component.spec is not None, "the pass has checked the spec"
        origin = describe_origin(self._component.spec, self._inputs)
        manifests = await desired.prepare_stored(self._deadline)
        try:
            secret, digest = await self._ports.history.write_gated(
                self._component, manifests, origin.values, self._deadline
            )
        except (FaultError, RequestFailed) as error:
            if isinstance(error, RequestFailed) and not error.failure.permanent:
                raise
            return release.model_copy(update={"message": one_line(str(error), MAX_TEXT_LENGTH)})
        return release.model_copy(update={"secret": secret, "digest": digest, "chart": origin.chart})

    def _digest_inputs(self) -> str:
        """Returns a digest of all inputs but the Secrets. Templates can also read the annotations."""
        component, secrets, artifact = self._component, self._inputs.secrets, self._inputs.source.status.artifact
        spec = {name: value for name, value in component.raw["spec"].items() if name not in _NOT_RENDERED_FROM}
        own = (PREFIX, LAST_APPLIED)
        annotations = {name: text for name, text in component.annotations.items() if not name.startswith(own)}
        values = [content.hex() for origin, content in secrets.values if origin not in secrets.secret_origins]
        variables = {name: text for name, text in secrets.variables.items() if name not in secrets.secret_variables}
        return short_digest(spec, annotations, artifact and artifact.digest, values, variables)
