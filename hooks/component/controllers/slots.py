"""Runs the work of an operation or a deletion in the Component's target cluster."""

from collections.abc import Coroutine
from contextlib import closing
from typing import Any, TypeVar

from hooks.common.kube_types.results import RequestFailed
from hooks.component.clusters.remotes import no_slot_failure
from hooks.component.clusters.target import TargetCluster
from hooks.component.controllers.ports import Ports
from hooks.component.engine.report.outcome import Outcome, check_cluster_change, fault_result
from hooks.component.model.component import Component
from hooks.component.model.faults import FaultError

WorkResult = TypeVar("WorkResult", bound=Outcome | None)


async def run_in_cluster(
    work: Coroutine[Any, Any, WorkResult], component: Component, target: TargetCluster, ports: Ports
) -> WorkResult | Outcome:
    """Runs `work` in a slot of the target cluster, unless the target has changed or no slot is free."""
    with closing(work):
        if outcome := check_cluster_change(component, target.location):
            return outcome
        async with ports.clusters.slot(component, target) as has_slot:
            if not has_slot:
                raise RequestFailed(no_slot_failure(target.location.server))
            try:
                return await target.run(work)
            except FaultError as error:
                return fault_result(error.fault)
