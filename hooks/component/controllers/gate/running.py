"""Continues the running release from its stored manifests, because the source has another one by now."""

from hooks.component.clusters.target import TargetCluster
from hooks.component.controllers.desired.rendering import Desired, validate_stored
from hooks.component.controllers.handover.takers import TakerReader
from hooks.component.controllers.ports import Ports
from hooks.component.controllers.release import roll_out
from hooks.component.controllers.rollback.history import record_revision
from hooks.component.controllers.rollback.remediation import remediate
from hooks.component.controllers.rollback.roll_back import RollbackRunner
from hooks.component.controllers.rollback.summary import Origin
from hooks.component.controllers.stores.releases import Release
from hooks.component.engine.decide.gate.passing import running_operation
from hooks.component.engine.decide.rollback.history import digest_manifests, with_recovery_noted
from hooks.component.engine.read.helm_hooks import split_hooks
from hooks.component.engine.report.outcome import Outcome, StatusChanges, not_started
from hooks.component.model import remedies
from hooks.component.model.component import Component
from hooks.component.model.faults import FaultError, missing
from hooks.component.model.names import ROLLBACK
from hooks.component.model.revisions import find_revision
from hooks.component.model.status import Operation, OperationResult, OperationStage
from hooks.component.sources.source import FetchedSource
from hooks.component.stored.manifests import StoredManifests

_NOT_STORED = "the running release is neither continued nor corrected, because its manifests are not stored"


class RunningRelease:
    """The running release of one pass. `operation` is None if nothing is installed."""

    def __init__(self, component: Component, release: Release, target: TargetCluster, ports: Ports) -> None:
        self._component = component
        self._release = release
        self._target = target
        self._ports = ports
        self._origin = Origin(None, None, {})
        self._manifests: StoredManifests | None = None
        self.operation = running_operation(component)

    async def read_manifests(self) -> StoredManifests | None:
        """A finished release prefers the manifests that were applied last, because they have followed the lookups."""
        if self._manifests is None and self.operation is not None:
            if self.operation.rollback:
                self._manifests = await self._read_revision(self.operation.rollback.to)
            elif self.operation.stage is OperationStage.DONE:
                self._manifests = await self._read_applied() or await self._read_admitted(self.operation)
            else:
                self._manifests = await self._read_admitted(self.operation) or await self._read_complete(self.operation)
        return self._manifests

    async def read_with_hooks(self) -> StoredManifests | None:
        """Returns the manifests together with the Helm hooks, which those that were applied last do not have."""
        manifests = await self.read_manifests()
        if manifests is None or manifests.crds is None or self.operation is None:
            return manifests
        admitted = await self._read_admitted(self.operation) or manifests
        objects = split_hooks(manifests.objects, chart=True).objects
        return manifests._replace(objects=[*objects, *split_hooks(admitted.objects, chart=True).hooks])

    async def _read_admitted(self, operation: Operation) -> StoredManifests | None:
        gate = self._component.status.gate
        admitted = gate.running if gate else None
        if admitted is None or admitted.operation.revision != operation.revision:
            return None
        found = await self._ports.history.read_with_values(self._component, admitted.as_revision)
        self._origin = Origin(admitted.source, admitted.chart, (found and found[1]) or {})
        return found[0] if found else None

    async def _read_revision(self, revision: int) -> StoredManifests | None:
        entry = find_revision(self._component.status.history, revision)
        found = await self._ports.history.read_with_values(self._component, entry) if entry else None
        return found[0] if found else None

    async def _read_applied(self) -> StoredManifests | None:
        return await self._ports.releases.read_target(self._component, self._release)

    async def _read_complete(self, operation: Operation) -> StoredManifests | None:
        """The release Secret has no Helm hooks, so it can only finish an operation that has none."""
        applied = await self._read_applied()
        if applied is None:
            return None
        objects, hooks = digest_manifests(applied.objects, applied.crds, applied.namespace)
        found = OperationResult(values="", objects=objects, hooks=hooks or "")
        return applied if found.has_manifests_of(operation.result) else None

    async def continue_running(self, source: FetchedSource) -> Outcome:
        """Finishes, repairs and corrects the release. Other Components that may take its objects have read `source`."""
        component, operation, ports = self._component, self.operation, self._ports
        assert operation is not None, "the caller has checked that a release is running"
        if operation.rollback:
            return await self._continue_rollback(with_recovery_noted(operation, component))
        manifests = await self.read_manifests()
        if manifests is None:
            return not_started(missing(_NOT_STORED))
        try:
            desired = await validate_held(component, operation, manifests, self._release, self._target)
        except FaultError as error:
            return not_started(error.fault)
        takers = TakerReader(component, source, ports)
        outcome = await roll_out(component, desired, self._release, self._target, ports, takers.read)
        await takers.wake_claimants()
        if operation.stage is not OperationStage.DONE:
            outcome = await record_revision(component, desired, lambda: self._origin, outcome, ports)
        return await remediate(component, outcome, ports)

    async def _continue_rollback(self, operation: Operation) -> Outcome:
        """The rollback has been undone or superseded, and lasts only until the waiting release begins."""
        component = self._component
        outcome = await RollbackRunner(component, self._release, self._target, self._ports).apply(operation, None)
        handled = StatusChanges(handled_rollback=component.annotations.get(ROLLBACK, ""))
        return outcome.without_advice(remedies.UNDO_ROLLBACK, remedies.RETRY_UPGRADE).merge(handled)


async def validate_held(
    component: Component, operation: Operation, manifests: StoredManifests, release: Release, target: TargetCluster
) -> Desired:
    """Validates the stored manifests of a release. A finished one keeps its hooks as the release Secret has them."""
    desired = await validate_stored(component, operation, manifests, release.private, target)
    if operation.stage is not OperationStage.DONE:
        return desired._replace(is_held=True)
    recorded = frozenset((item.kind, item.name) for item in component.hooks)
    return desired._replace(is_held=True, hooks_from_store=True, hook_names=recorded)
