"""Decides whether a changed workload is worth a pass of its Component, which reads all objects."""

from datetime import datetime
from enum import Enum, auto

from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw
from hooks.component.engine.decide.fields.managed_fields import own_metadata
from hooks.component.engine.decide.release.hook_steps import is_settled
from hooks.component.engine.observe.readiness import assess_readiness
from hooks.component.engine.read.status_hints import HintFault
from hooks.component.model.component import Component
from hooks.component.model.names import DIGEST, DRIFT
from hooks.component.model.status import Phase, State


class Reaction(Enum):
    NONE = auto()
    WAKE = auto()
    LOOK_AGAIN = auto()
    """The workload is not ready. A running pass may have seen it ready, and may still store that."""


def react_to_workload(component: Component, live: Raw, now: datetime) -> Reaction:
    """Compares the workload with its record in the stored status."""
    key, spec = Key.of(live), component.spec
    if any(item.key == key and not is_settled(item) for item in component.hooks):
        return Reaction.WAKE
    item = next((item for item in component.status.inventory if item.key == key and item.is_needed), None)
    if item is None or spec is None or spec.suspend or component.deleting:
        return Reaction.NONE
    annotations, found = live["metadata"].get("annotations") or {}, assess_readiness(live, now)
    has_expression = any(rule.group_kind == key[:2] for rule in spec.healthCheckExprs or ())
    if has_expression or DRIFT in annotations or DRIFT in component.annotations or isinstance(found, HintFault):
        return Reaction.WAKE
    is_written = item.phase is not Phase.SCHEDULED_FOR_APPLICATION and annotations.get(DIGEST) == item.digest
    has_own_digest = DIGEST in own_metadata(live, "annotations")  # and not one from `kubectl rollout undo`
    # The pass that writes a workload is always followed by another one.
    pass_follows = not is_written and (component.status.state is State.PROCESSING or has_own_digest)
    if pass_follows or (is_written and found.readiness is item.status):
        return Reaction.NONE if found.ready else Reaction.LOOK_AGAIN
    return Reaction.WAKE
