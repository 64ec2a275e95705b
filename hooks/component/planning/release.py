"""Runs the passes of a waiting release in a plan. It applies the manifests that the operator has stored at the gate."""

from collections.abc import Mapping, Sequence

from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw
from hooks.component.controllers.desired.revision import validate_revision
from hooks.component.controllers.ports import PassContext, Ports
from hooks.component.controllers.release import roll_out
from hooks.component.engine.decide.handover.takers import Takers
from hooks.component.engine.decide.pruning.data_loss import NO_LOSS, DataLoss
from hooks.component.engine.report.outcome import Outcome, fault_result
from hooks.component.model.component import Component
from hooks.component.model.faults import FaultError
from hooks.component.model.gate import will_write_child
from hooks.component.model.keys import entry_of
from hooks.component.model.status import Gate, Item, Operation, PassedRevision
from hooks.component.planning.changes import ObjectChange
from hooks.component.planning.passes import RunContext
from hooks.component.planning.rollback import ReachedRun
from hooks.component.stored.revision import StoredRevision


class ReleaseRun(ReachedRun):
    """It reads neither the source nor the Secrets of the spec. `consent` is the data that the approval lists."""

    def __init__(
        self, component: Component, context: RunContext, stored: StoredRevision, consent: Sequence[str]
    ) -> None:
        gate = component.gate
        self._operation = Operation.model_validate(stored.operation)
        revision = PassedRevision(revision=self._operation.revision, manifests="")
        passed = Gate(rules=gate.rules, passed=revision, consent=tuple(consent))
        status = component.raw["status"] | {"gate": passed.model_dump(mode="json", exclude_defaults=True)}
        super().__init__(component.raw | {"status": status}, context, is_requested=True)
        self._stored = stored
        self._writes_child = will_write_child(component.raw)
        kept = (gate.waiting and gate.waiting.kept) or {}
        self._kept = {entry: reason for reason, entries in kept.items() for entry in entries}

    async def _apply(self, component: Component, ports: Ports) -> Outcome:
        last = component.status.operation
        operation = last if last and last.result == self._operation.result and not last.rollback else self._operation
        try:
            target = await ports.steps.resolve_cluster(component)
            release = await ports.releases.load(component)
            desired = await validate_revision(component, operation, self._stored, release.private, target)
            context = PassContext(component, release, target, ports)
            return await roll_out(context, desired._replace(is_held=True), self._read_takers)
        except FaultError as error:
            return fault_result(error.fault)

    async def _read_takers(self, dropped: Mapping[Key, Raw]) -> Takers:
        """The operator has found them, because it can read the other Components and their files."""
        return Takers({key: self._kept[entry_of(key)] for key in dropped if entry_of(key) in self._kept})

    def _describe_hold(self, item: Item, loss: DataLoss, claim: str | None, *, asks: bool) -> ObjectChange:
        """An approval is no consent to delete what is kept for another Component."""
        if loss and self._writes_child:
            claim = claim or "until the new or changed children have applied their sources, which may move it there"
        if loss and claim:
            claim += "; otherwise the operator will ask" if asks else "; otherwise it is deleted with its data"
        return super()._describe_hold(item, NO_LOSS if claim else loss, claim, asks=asks)
