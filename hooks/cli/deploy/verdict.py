"""Decides from the status of a Component whether `deploy` has its result, or waits. No I/O."""

from __future__ import annotations

from datetime import timedelta

from hooks.cli.shared.cluster import dig
from hooks.common.kube_types.conditions import conditions_by_type
from hooks.common.kube_types.objects import Raw
from hooks.component.engine.decide.history import FAILURE_GRACE, is_untouched, is_upgrading
from hooks.component.engine.read.component import Component, read_component
from hooks.component.model.status import Readiness, Reason, State

DEFAULT_WAIT = timedelta(minutes=5)
_NO_MANIFESTS, _NO_ROLLBACK = "cannot render the manifests", ". no rollback: "


def ready_condition(live: Raw) -> Raw:
    return conditions_by_type(dig(live, "status", "conditions")).get("Ready", {})


def default_timeout(applied: Raw) -> timedelta:
    """Returns how long `deploy` waits without --timeout: long enough for each attempt and for the rollback."""
    component = read_component(applied)
    if isinstance(component, Component) and component.spec and (policy := component.spec.rollback) and policy.automatic:
        return max(DEFAULT_WAIT, (policy.retries + 2) * (component.timeout + 2 * FAILURE_GRACE))
    return DEFAULT_WAIT


def has_failed(live: Raw, unchanged_for: timedelta) -> bool:
    """Whether further waiting is useless. `unchanged_for` is the time since the state or an object has changed."""
    reason, component = ready_condition(live).get("reason"), read_component(live)
    text = ready_condition(live).get("message", "").lower()
    if reason == Reason.SUSPENDED or not isinstance(component, Component):
        return True
    if reason == Reason.ROLLED_BACK:  # until the operator has the new files, that is about the last upgrade
        return bool(dig(live, "status", "lastAttemptedDigest") == dig(live, "spec", "digest"))
    if dig(live, "status", "state") != State.ERROR:
        return False
    if text.startswith(_NO_MANIFESTS) or _NO_ROLLBACK in text:
        return True
    if _will_remediate(component):
        return False
    # An object that still starts may be the webhook that refuses another one.
    starting = any(item.status is Readiness.IN_PROGRESS for item in component.status.inventory)
    return reason == Reason.TIMEOUT or (unchanged_for >= FAILURE_GRACE and not starting)


def _will_remediate(component: Component) -> bool:
    """Whether the operator will retry the upgrade or roll it back, if the error lasts."""
    policy, operation = component.spec.rollback if component.spec else None, component.status.operation
    if not (policy and policy.automatic and operation):
        return False
    return is_upgrading(operation) and not is_untouched(component, operation)
