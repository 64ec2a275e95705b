"""Predicts whether and when the operator reverts a live edit, with the rules of `engine.decide`. No I/O."""

from datetime import datetime, timedelta
from math import ceil
from typing import NamedTuple

from hooks.common.kube_types.objects import Raw
from hooks.common.times import format_duration, format_time
from hooks.component.engine.decide.applying.reapply import is_exempt_from_reapply, reapply_time
from hooks.component.engine.decide.fields.edits import FieldChange, FieldEdit
from hooks.component.engine.decide.fields.managed_fields import reclaims_from_kubectl
from hooks.component.engine.decide.volumes.stateful_sets import find_protected_fields
from hooks.component.engine.read.validation import read_defaults
from hooks.component.model.annotations import AnnotationReader, applied_digest
from hooks.component.model.component import Component
from hooks.component.model.faults import Fault
from hooks.component.model.gitops_annotations import is_create_only, is_paused
from hooks.component.model.helm import annotations_of
from hooks.component.model.ignore_rules import pointers_for
from hooks.component.model.names import DRIFT, REAPPLY_INTERVAL
from hooks.component.model.policies import DriftPolicy, ReconcilePolicy, UpdatePolicy
from hooks.component.model.status import Item, Reason, State
from hooks.component.model.workloads import REPLICAS


class Fate(NamedTuple):
    text: str
    reverted: bool | None = False
    """None if that depends on the manifest, which is unknown."""
    after: datetime | None = None
    """The earliest time of the revert, if it is not the next reconciliation."""
    on_resume: bool = False
    """Only the suspension of the Component prevents the revert."""


AUTOSCALED = Fate("The operator does not revert it, because an autoscaler decides the replicas.")
_SUSPENDED = Fate("It is not reverted while the Component is suspended.", on_resume=True)


def fate_of_deletion(component: Component, item: Item) -> Fate:
    if component.spec and component.spec.suspend:
        return _SUSPENDED._replace(text="It is not created again while the Component is suspended.")
    when = f"within {format_duration(component.requeue_interval)}"
    empty = ", without its data" if item.kind == "PersistentVolumeClaim" else ""
    return Fate(f"It will be created again {_unless_blocked(component, when)}{empty}.", True)


def fate_of_edit(component: Component, item: Item, live: Raw, edit: FieldEdit, now: datetime) -> Fate:
    policy = item.updatePolicy
    removes_field = policy is UpdatePolicy.REPLACE or (edit.reclaimed and reclaims_from_kubectl(policy))
    if cause := _reason_to_keep(component, item, live, edit, removes_field):
        return Fate(f"It will not be reverted, because {cause}.")
    if component.spec and component.spec.suspend:
        return _SUSPENDED
    when, after = _revert_time(component, item, live, edit, now)
    when = _unless_blocked(component, when)
    if cannot_apply(component):
        when, after = "when the Component can apply its source again", None
    if edit.change is FieldChange.SET and not removes_field:
        return Fate(f"If the manifest has these fields, it will be reverted {when}.", None, after)
    return Fate(f"It will be reverted {when}.", True, after)


def cannot_apply(component: Component) -> bool:
    """Says whether the current inputs have failed to start an operation, and no running revision is stored."""
    status, operation = component.status, component.status.operation
    if status.release and status.release.target:
        return False
    if status.state not in (State.ERROR, State.PENDING) or operation is None or operation.rollback:
        return False
    return operation.processingDigest != status.processingDigest


def _reason_to_keep(component: Component, item: Item, live: Raw, edit: FieldEdit, removes_field: bool) -> str:
    pointers = pointers_for(item.key, (component.spec and component.spec.ignoreFields) or ())
    if edit.change is not FieldChange.REMOVED and any(edit.is_within(pointer, live) for pointer in pointers):
        return "spec.ignoreFields has these fields"
    if edit.field == "spec.replicas" and _keeps_replicas(item, live):
        return "Kubernetes would delete the PersistentVolumeClaims of the added replicas"
    if is_exempt_from_reapply(item.reconcilePolicy, live) or is_paused(live) or is_create_only(live):
        is_once = item.reconcilePolicy is ReconcilePolicy.ONCE
        return (
            "the object has the reconcile policy once" if is_once else "a Flux annotation on the object turns that off"
        )
    return "the manifest does not have these fields" if edit.change is FieldChange.ADDED and not removes_field else ""


def _keeps_replicas(item: Item, live: Raw) -> bool:
    wanted = item.statefulSet.manifestReplicas if item.statefulSet else None
    if wanted is None or "spec" not in live:
        return False
    manifest = live | {"spec": live["spec"] | {"replicas": wanted}}
    return REPLICAS in find_protected_fields(manifest, live, item.statefulSet, never_shrinks=False)


def _revert_time(
    component: Component, item: Item, live: Raw, edit: FieldEdit, now: datetime
) -> tuple[str, datetime | None]:
    defaults = component.spec and read_defaults(component.spec, component.namespace, "", component.annotations)
    if applied_digest(live) != item.digest or item.due or not defaults or isinstance(defaults, Fault):
        return "when the operator next applies the object", None
    reader = AnnotationReader(annotations_of(live))
    if reader.policy(DRIFT, defaults.drift) is DriftPolicy.CORRECT and not edit.by_controller:
        return "within seconds (drift: correct)", None
    due = reapply_time(item, reader.interval(REAPPLY_INTERVAL, defaults.reapply_interval), now)
    if due is None:
        return f"within {format_duration(component.requeue_interval)}", None
    minutes = ceil((due - now) / timedelta(minutes=1))
    return f"in {minutes} minute{'s' * (minutes > 1)}, at the first reconciliation after {format_time(due)}", due


def _unless_blocked(component: Component, when: str) -> str:
    """Adds a condition if the Component's state can keep the operator from reaching the object."""
    rolled_back = any(condition.reason == Reason.ROLLED_BACK for condition in component.status.conditions)
    if component.status.state is State.READY or rolled_back:
        return when
    return f"{when}, or later if the Component is blocked"
