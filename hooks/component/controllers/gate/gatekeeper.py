"""Lets a render pass the gate, or stores it as the waiting release and continues the running one."""

import asyncio
from collections.abc import Awaitable, Callable, Sequence
from contextlib import suppress
from datetime import UTC
from typing import NamedTuple, Self

from hooks.common.advice import Message
from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw
from hooks.common.kube_types.results import RequestRefused
from hooks.common.text import MAX_LISTED, one_line
from hooks.component.controllers.desired.inputs import Inputs
from hooks.component.controllers.desired.job import wants_tests
from hooks.component.controllers.desired.origin import MAX_TEXT_LENGTH
from hooks.component.controllers.desired.passwords import Question
from hooks.component.controllers.desired.revision import Desired
from hooks.component.controllers.desired.state import render_desired
from hooks.component.controllers.gate.changes import describe_changes, find_changes
from hooks.component.controllers.gate.inputs import digest_input_secrets, digest_templates
from hooks.component.controllers.ports import PassContext
from hooks.component.controllers.running import continue_rollback, describe_unstored, read_running, roll_out_stored
from hooks.component.controllers.stores.revision_secrets import free_gate_secret_name
from hooks.component.engine.decide.gate.passing import (
    Obstacles,
    find_next_passed,
    find_obstacles,
    is_parent_rollback,
    is_running_release,
    release_token,
    with_current_rules,
    with_earlier,
    with_passed,
    without_waiting,
)
from hooks.component.engine.decide.gate.rotation import Difference, find_differences, is_rotation
from hooks.component.engine.decide.handover.offers import find_pending_change, without_offers
from hooks.component.engine.decide.release.operation import last_operation
from hooks.component.engine.read.helm_hooks import events_of
from hooks.component.engine.report.gate import describe_secrets, describe_wait, with_gate_status
from hooks.component.engine.report.outcome import MUST_STORE, NextPass, Outcome, StatusChanges, fault_result
from hooks.component.engine.report.repairs import with_running_outcome
from hooks.component.model.faults import Fault, FaultError, missing
from hooks.component.model.gate import read_approval
from hooks.component.model.helm import TEST
from hooks.component.model.status import (
    Artifact,
    Gate,
    GatedRevision,
    Operation,
    PassedRevision,
    PendingChange,
    Reason,
    State,
    WaitingRelease,
)
from hooks.component.stored.revision import StoredRevision

Apply = Callable[[], Awaitable[Outcome]]
"""Does with the render what a Component without a gate would do."""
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

    def __init__(self, context: PassContext, inputs: Inputs, holder: Key | None) -> None:
        self._context = context
        self._component = context.component
        self._ports = context.ports
        self._inputs = inputs
        self._holder = holder
        self._last = last_operation(self._component.status)
        self._running: tuple[Operation | None, StoredRevision | None] | None = None
        self._approval = read_approval(self._component.raw)
        self._gate = with_current_rules(self._component, self._approval)

    async def run(self, rendered: Desired | Question | Fault, apply: Apply) -> Outcome:
        if self._gate.loosening:
            self._ports.note_gate("the change of spec.release loosens the gate, and so waits for an approval")
        if not isinstance(rendered, Desired):
            return await self._without_render(rendered.fault if isinstance(rendered, Question) else rendered, apply)
        token = release_token(self._component, rendered.operation)
        rules = self._gate.rules
        obstacles = find_obstacles(rules, token, self._approval, self._holder, self._ports.clock.now())
        templates = digest_templates(self._component, self._inputs, rendered.rendered)
        approved = self._find_approved_templates(rendered, templates)
        if is_running_release(self._component, rendered.operation) or await self._is_rotation(rendered, approved):
            is_let_through = not any(obstacles) and not (rules and rules.approval)
            passed = templates[0] if is_let_through else approved.digest
            return await self._pass(rendered, _Templates.of(passed, templates), self._gate.consent, apply)
        if is_parent_rollback(self._component, rendered.operation):
            return await self._pass(rendered, _Templates(templates[0], are_current=True), (), apply)
        reviewed = self._find_reviewed_templates(token, templates)
        if any(obstacles) and not self._ports.client.is_preview:
            return await self._hold(rendered, reviewed, token, obstacles)
        if any(obstacles):
            self._ports.note_gate(describe_wait("this release", obstacles))
        consent = self._approval.consent if self._approval.covers(token) else ()
        return await self._pass(rendered, reviewed, consent, apply)

    def _find_approved_templates(self, desired: Desired, templates: Sequence[str]) -> _Templates:
        """Returns the templates of the last release that has passed. A new gate accepts those that it finds."""
        if self._gate.passed:
            return _Templates.of(self._gate.passed.inputs, templates)
        stored, running = self._component.status.gate, self._last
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

    async def _is_rotation(self, desired: Desired, approved: _Templates) -> bool:
        """Says whether the running release has only got new secrets."""
        if self._gate.rules is None:
            return False
        operation, running = await self._read_running()
        if operation is None or operation.rollback:
            return False
        if not approved.are_current and operation.digest != desired.operation.digest:
            return False  # a commit is a release, even if it only renews a certificate
        if running is None or running.namespace != desired.namespace:
            return False
        differences = await self._compare(running, desired, approved)
        if Difference.POD_ANNOTATION in differences and Difference.OTHER not in differences and approved.are_current:
            # A random value or the time only restarts the Pods. Neither changes within the running operation.
            with suppress(FaultError):
                continued = await render_desired(self._context, self._inputs, operation)
                differences = await self._compare(running, continued, approved)
        return is_rotation(differences, has_approved_templates=approved.are_current)

    async def _compare(self, running: StoredRevision, desired: Desired, approved: _Templates) -> set[Difference]:
        """Without `spec.runTests`, the tests are rendered only on request, so no release has had them."""
        before, after = running.objects, desired.rendered.objects
        may_run_tests = approved.are_current or not wants_tests(self._component.raw)
        if running.crds is not None and may_run_tests and not self._component.checked_spec.runTests:
            before, after = _without_tests(before), _without_tests(after)
        return await asyncio.to_thread(find_differences, before, after)

    async def _pass(self, desired: Desired, templates: _Templates, consent: tuple[str, ...], apply: Apply) -> Outcome:
        if self._gate.rules is None:
            if self._component.has_gate:
                await self._ports.revisions.clear_gate(self._component)
            return self._report(await apply(), Gate())
        assert desired.operation.result is not None, "each render records its result"
        last, artifact = self._gate.passed, self._inputs.source.status.artifact or Artifact()
        passed = PassedRevision(
            **dict(self._describe(desired, templates)),
            manifests=desired.operation.result.manifests,
            sourceRevision=artifact.revision,
            sourceDigest=artifact.digest,
            inputSecrets=digest_input_secrets(self._component, self._inputs, desired) or None,
        )
        gate = self._gate.model_copy(update={"consent": consent})
        if last and (last.revision, last.manifests) == (passed.revision, passed.manifests):
            return self._report(await apply(), with_passed(gate, passed.model_copy(update=_place_of(last))))
        if templates.are_current:
            gate = with_earlier(gate, desired.operation)
        return self._report(_PASSED, with_passed(gate, passed.model_copy(update=await self._store(desired))))

    async def _hold(self, desired: Desired, templates: _Templates, token: str, obstacles: Obstacles) -> Outcome:
        """Compares the releases after the writes of this pass, because those may be a rollback."""
        following, manifests = await self._store_once(self._describe(desired, templates), desired, token)
        _, running = await self._read_running()
        outcome = await self._continue_running()
        inventory, hooks = outcome.inventory_of(self._component), [*desired.running_hooks]
        changes = find_changes(desired.objects, inventory, running)
        waiting = WaitingRelease(
            processingDigest=self._inputs.digest,
            next=following,
            token=token,
            needsApproval=obstacles.needs_approval,
            opensAt=obstacles.opens_at and obstacles.opens_at.astimezone(UTC),
            heldBy=obstacles.holder and obstacles.holder.path,
            changes=describe_changes(changes, desired.objects, hooks, (running, manifests), self._component.redactor),
            dropped=changes.dropped_entries,
            children=changes.child_entries,
            secrets=self._name_changed_secrets(desired, changes.secrets),
        )
        pending = find_pending_change(desired.objects, inventory, self._inputs.digest)
        outcome = outcome.merge(StatusChanges(pending_change=without_offers(pending)))
        return self._report(outcome, self._gate.model_copy(update={"waiting": waiting}), obstacles)

    def _name_changed_secrets(self, desired: Desired | None = None, rendered: Sequence[Key] = ()) -> tuple[str, ...]:
        """Names the input Secrets that have changed since the running release, and then the `rendered` ones."""
        component, passed = self._component, self._gate.passed
        known = (passed and passed.inputSecrets) or {}
        current = digest_input_secrets(component, self._inputs, desired)
        names = [name for name in current if known.get(name) not in (None, current[name])]
        names += [component.redactor.redact_message(f"{key.namespace}/{key.name}") for key in rendered]
        return tuple(dict.fromkeys(names))[: MAX_LISTED + 1]

    async def _store_once(
        self, revision: GatedRevision, desired: Desired, token: str
    ) -> tuple[GatedRevision, StoredRevision]:
        """Returns the waiting revision with its content. Stores that, unless an earlier pass has tried it.

        A pass whose status was lost may have overwritten the Secret, and a converted revision lacks its operation.
        """
        last = self._gate.waiting
        earlier = last.next if last and last.token == token else None
        stored = await self._ports.releases.find(self._component, self._context.release, earlier)
        if earlier and ((stored and stored.operation) or earlier.message):
            revision = revision.model_copy(update=_place_of(earlier))
        elif self._gate.rules:
            revision = revision.model_copy(update=await self._store(desired))
        return revision, stored or await desired.prepare_stored()

    async def _store(self, desired: Desired) -> dict[str, str]:
        """Returns the place of the revision. One that cannot be stored still waits and passes, with a shorter plan."""
        component, name = self._component, free_gate_secret_name(self._component)
        operation = desired.operation.model_dump(mode="json", exclude_defaults=True)
        revision = (await desired.prepare_stored())._replace(operation=operation)
        try:
            digest = await self._ports.revisions.write(
                component, name, revision, is_sealed=revision.has_foreign_secrets
            )
        except (FaultError, RequestRefused) as error:
            return {"message": one_line(str(error), MAX_TEXT_LENGTH)}
        return {"secret": name, "digest": digest}

    async def _without_render(self, fault: Fault, apply: Apply) -> Outcome:
        """A commit that cannot be rendered is an error, but it neither stops nor rolls back the running release."""
        has_no_gate = not self._component.has_gate and self._holder is None
        if has_no_gate or self._ports.client.is_preview:
            return self._report(await apply(), without_waiting(self._gate))
        outcome, secrets = await self._continue_running(), self._name_changed_secrets()
        if self._holder:  # its release may bring what the templates lack
            waiting = WaitingRelease(processingDigest=self._inputs.digest, heldBy=self._holder.path, secrets=secrets)
            outcome = outcome.merge(StatusChanges(pending_change=PendingChange(processingDigest=self._inputs.digest)))
            gate = self._gate.model_copy(update={"waiting": waiting})
            return self._report(outcome, gate, Obstacles(holder=self._holder))
        blocked = fault_result(fault).with_sentences(after=describe_secrets(secrets))
        return self._report(with_running_outcome(blocked, outcome, self._component), without_waiting(self._gate))

    async def _read_running(self) -> tuple[Operation | None, StoredRevision | None]:
        """Returns the revision that has passed and has yet to begin, or else the running one, with its operation."""
        if self._running is None:
            passed = await self._ports.releases.find(
                self._component, self._context.release, find_next_passed(self._component)
            )
            if passed and passed.operation:
                self._running = Operation.model_validate(passed.operation), passed
            else:
                self._running = self._last, await read_running(self._context)
        return self._running

    async def _continue_running(self) -> Outcome:
        operation, revision = await self._read_running()
        if operation is None:
            at_rest = NextPass(self._component.requeue_interval.total_seconds())
            return Outcome(State.PENDING, Reason.WAITING_FOR_APPROVAL, Message(), at_rest)
        if operation.rollback:
            return await continue_rollback(self._context, operation)
        if revision is None:
            return fault_result(missing(describe_unstored(self._component)))
        try:
            return await roll_out_stored(self._context, operation, revision, self._inputs.source)
        except FaultError as error:
            return fault_result(error.fault)

    def _report(self, outcome: Outcome, gate: Gate, obstacles: Obstacles | None = None) -> Outcome:
        return with_gate_status(outcome, self._component, gate, obstacles or Obstacles(), self._approval)

    def _describe(self, desired: Desired, templates: _Templates) -> GatedRevision:
        return GatedRevision(revision=desired.operation.revision, inputs=templates.digest)


def _place_of(revision: GatedRevision) -> dict[str, object]:
    return revision.model_dump(include={"secret", "digest", "message"})


def _without_tests(manifests: Sequence[Raw]) -> list[Raw]:
    return [obj for obj in manifests if events_of(obj) != {TEST}]
