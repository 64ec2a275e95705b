"""Keeps a Service pointed at the running Pods while the new selector of a workload is refused.

Services are applied before workloads, and the selector of a workload is immutable. So a commit that changes a common
label would leave the Service with a selector that no Pod matches, until a person replaces the workload.
"""

from collections.abc import Iterable, Mapping, Sequence

from hooks.common.kube_types.objects import Raw, dig
from hooks.component.engine.decide.steps import Step
from hooks.component.engine.read.dependent import Dependent
from hooks.component.model.kinds import SERVICE, SERVING_KINDS
from hooks.component.model.status import Key


def postpone_service_selectors(
    steps: Sequence[Step], dependents: Iterable[Dependent], live: Mapping[Key, Raw]
) -> list[Step]:
    """Returns the steps without those that change a Service's selector, if a workload's selector changes too.

    The next plan has these steps again, unless a refusal ends the pass. If no other step is left, nothing is postponed.
    """
    workloads = (dependent for dependent in dependents if dependent.key[:2] in SERVING_KINDS)
    if not any(_changes_selector(workload, live.get(workload.key)) for workload in workloads):
        return list(steps)
    others = [step for step in steps if not _changes_service_selector(step)]
    return others or list(steps)


def _changes_service_selector(step: Step) -> bool:
    if step.dependent is None or step.item.key[:2] != SERVICE:
        return False
    return _changes_selector(step.dependent, step.live)


def _changes_selector(dependent: Dependent, live: Raw | None) -> bool:
    return live is not None and dig(dependent.body, "spec", "selector") != dig(live, "spec", "selector")
