"""Runs the passes of a waiting release in a plan. It applies the manifests that the operator has stored at the gate."""

from collections.abc import Sequence

from hooks.component.controllers.desired.revision import validate_revision
from hooks.component.controllers.ports import PassContext, Ports
from hooks.component.controllers.release import roll_out
from hooks.component.engine.report.outcome import Outcome, fault_result
from hooks.component.model.component import Component
from hooks.component.model.faults import FaultError
from hooks.component.model.status import Gate, Operation, PassedRevision
from hooks.component.planning.passes import RunContext
from hooks.component.planning.rollback import ReachedRun
from hooks.component.stored.revision import StoredRevision


class ReleaseRun(ReachedRun):
    """It reads neither the source nor the Secrets of the spec. `consent` is the data that the approval lists."""

    def __init__(
        self, component: Component, context: RunContext, stored: StoredRevision, consent: Sequence[str]
    ) -> None:
        gate = component.status.gate or Gate()
        self._operation = Operation.model_validate(stored.operation)
        revision = PassedRevision(revision=self._operation.revision, manifests="")
        passed = Gate(rules=gate.rules, passed=revision, consent=tuple(consent))
        status = component.raw["status"] | {"gate": passed.model_dump(mode="json", exclude_defaults=True)}
        super().__init__(component.raw | {"status": status}, context, is_requested=True)
        self._stored = stored

    async def _apply(self, component: Component, ports: Ports) -> Outcome:
        last = component.status.operation
        operation = last if last and last.result == self._operation.result and not last.rollback else self._operation
        try:
            target = await ports.steps.resolve_cluster(component)
            release = await ports.releases.load(component)
            desired = await validate_revision(component, operation, self._stored, release.private, target)
            return await roll_out(PassContext(component, release, target, ports), desired._replace(is_held=True))
        except FaultError as error:
            return fault_result(error.fault)
