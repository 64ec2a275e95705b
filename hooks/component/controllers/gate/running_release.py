"""Continues what runs while another release waits at the gate."""

from collections.abc import Sequence

from hooks.common.advice import Message
from hooks.common.kube_types.keys import Key
from hooks.common.text import MAX_LISTED
from hooks.component.controllers.desired.inputs import Inputs
from hooks.component.controllers.desired.revision import Desired
from hooks.component.controllers.gate.inputs import digest_input_secrets
from hooks.component.controllers.gate.passwords import lacks_only_passwords, with_current_secrets
from hooks.component.controllers.ports import PassContext
from hooks.component.controllers.running import continue_rollback, describe_unstored, read_running, roll_out_stored
from hooks.component.engine.decide.gate.passing import find_next_passed
from hooks.component.engine.decide.release.operation import last_operation
from hooks.component.engine.report.outcome import NextPass, Outcome, fault_result
from hooks.component.model.faults import FaultError, missing
from hooks.component.model.status import Operation, Reason, State
from hooks.component.stored.revision import StoredRevision

Running = tuple[Operation | None, StoredRevision | None]


class RunningRelease:
    """The revision that has passed and has yet to begin, or else the running one, in one pass."""

    def __init__(self, context: PassContext, inputs: Inputs) -> None:
        self._context = context
        self._inputs = inputs
        self._found: Running | None = None
        self._has_current_secrets = False
        """It has all that the Secrets of the spec have now."""

    async def read(self) -> Running:
        if self._found is None:
            component, release, _, ports = self._context
            passed = await ports.releases.find(component, release, find_next_passed(component))
            if passed and passed.operation:
                self._found = Operation.model_validate(passed.operation), passed
            else:
                self._found = last_operation(component.status), await read_running(self._context)
        return self._found

    async def roll_out(self, waiting: Desired | None) -> Outcome:
        """Finishes, repairs and prunes. The revision gets the current passwords if that is safe."""
        component = self._context.component
        operation, revision = await self.read()
        if operation is None:
            at_rest = NextPass(component.requeue_interval.total_seconds())
            return Outcome(State.PENDING, Reason.WAITING_FOR_APPROVAL, Message(), at_rest)
        if operation.rollback:  # a rollback always applies the current passwords
            self._has_current_secrets = revision is not None and await lacks_only_passwords(
                component, self._inputs, revision
            )
            return await continue_rollback(self._context, operation)
        if revision is None:
            return fault_result(missing(describe_unstored(component)))
        current = await with_current_secrets(
            component, self._inputs, revision, waiting.revision.objects if waiting else ()
        )
        self._found, self._has_current_secrets = (operation, current or revision), current is not None
        is_rotated = current is not None and current is not revision
        try:
            source = self._inputs.source
            return await roll_out_stored(self._context, operation, current or revision, source, is_rotated=is_rotated)
        except FaultError as error:
            return fault_result(error.fault)

    def name_waiting_secrets(self, waiting: Desired | None, rendered: Sequence[Key] = ()) -> tuple[str, ...]:
        """Names the input Secrets whose content has not reached this release, and then the `rendered` ones."""
        component = self._context.component
        passed = component.gate.passed
        known = (passed and passed.inputSecrets) or {}
        if self._has_current_secrets:
            known = known | digest_input_secrets(component, self._inputs, None)
        current = digest_input_secrets(component, self._inputs, waiting)
        names = [name for name in current if known.get(name) not in (None, current[name])]
        names += [component.redactor.redact_message(f"{key.namespace}/{key.name}") for key in rendered]
        return tuple(dict.fromkeys(names))[: MAX_LISTED + 1]
