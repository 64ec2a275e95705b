"""Decides from the status of a Component whether `deploy` has its result, or waits. No I/O."""

from __future__ import annotations

from datetime import timedelta

from hooks.cli.shared.cluster import at
from hooks.component.engine.decide.history import PATIENCE, is_untouched, is_upgrading
from hooks.component.engine.read.component import Component, read_component
from hooks.component.model.status import Readiness, Reason, State
from hooks.meta.conditions import by_type
from hooks.meta.objects import Raw

WAIT = timedelta(minutes=5)
_NO_MANIFESTS, _NO_ROLLBACK = "cannot render the manifests", ". no rollback: "


def ready(live: Raw) -> Raw:
    return by_type(at(live, "status", "conditions")).get("Ready", {})


def longest_wait(sent: Raw) -> timedelta:
    """Leaves time for each attempt, and for the rollback."""
    component = read_component(sent)
    if isinstance(component, Component) and component.spec and (wanted := component.spec.rollback) and wanted.automatic:
        return max(WAIT, (wanted.retries + 2) * (component.timeout + 2 * PATIENCE))
    return WAIT


def has_failed(live: Raw, quiet: timedelta) -> bool:
    """Says whether waiting is of no use. `quiet` is the time since the state or an object has changed."""
    reason, component = ready(live).get("reason"), read_component(live)
    text = ready(live).get("message", "").lower()
    if reason == Reason.SUSPENDED or not isinstance(component, Component):
        return True
    if reason == Reason.ROLLED_BACK:  # until the operator has the new files, that is about the last upgrade
        return bool(at(live, "status", "lastAttemptedDigest") == at(live, "spec", "digest"))
    if at(live, "status", "state") != State.ERROR:
        return False
    if text.startswith(_NO_MANIFESTS) or _NO_ROLLBACK in text:
        return True
    if _is_remedied(component):
        return False
    # An object that still starts may be the webhook that refuses another one.
    starting = any(item.status is Readiness.IN_PROGRESS for item in component.status.inventory)
    return reason == Reason.TIMEOUT or (quiet >= PATIENCE and not starting)


def _is_remedied(component: Component) -> bool:
    """Says whether the operator will try the upgrade again or roll it back, if the error lasts."""
    wanted, operation = component.spec.rollback if component.spec else None, component.status.operation
    if not (wanted and wanted.automatic and operation):
        return False
    return is_upgrading(operation) and not is_untouched(component, operation)
