"""Decides which rules are in effect, which renders are new releases, and what a new release waits for.

The rules in effect are in the status, so that whoever may edit the spec cannot remove them alone.
"""

from datetime import datetime
from typing import NamedTuple

from hooks.component.engine.decide.other_components.dependencies import ComponentName
from hooks.component.engine.decide.release.operation import last_operation
from hooks.component.engine.read.component import Component
from hooks.component.engine.read.digest import short_digest
from hooks.component.engine.read.gate import Approval
from hooks.component.engine.read.windows import next_opening
from hooks.component.model.spec import ReleaseRules
from hooks.component.model.status import Gate, GatedRelease, Operation

MAX_EARLIER = 20


class Obstacles(NamedTuple):
    """What a new release waits for."""

    needs_approval: bool = False
    opens_at: datetime | None = None
    holder: ComponentName | None = None


def with_current_rules(component: Component, approval: Approval) -> Gate:
    """Returns the gate with the rules of this pass. Stricter rules take effect at once, looser ones when approved."""
    assert component.spec is not None, "the pass has checked the spec"
    gate, wanted = component.status.gate or Gate(), component.spec.release
    if component.fault:
        return gate.model_copy(update={"loosening": None})
    token = f"rules:{short_digest(component.uid, component.raw['metadata'].get('generation'))}"
    if gate.rules is None or not _is_looser(wanted or ReleaseRules(), gate.rules) or approval.covers(token):
        return gate.model_copy(update={"rules": wanted, "loosening": None})
    needs_approval = gate.rules.approval or bool(wanted and wanted.approval)
    rules = gate.rules.model_copy(update={"approval": needs_approval})
    return gate.model_copy(update={"rules": rules, "loosening": token})


def _is_looser(wanted: ReleaseRules, rules: ReleaseRules) -> bool:
    """Any changed window counts, because it may be open at another time."""
    has_same_windows = bool(wanted.windows) and set(wanted.windows) <= set(rules.windows)
    return (rules.approval and not wanted.approval) or (bool(rules.windows) and not has_same_windows)


def release_token(component: Component, operation: Operation) -> str:
    """Identifies a rendered result. Each release has another number, so that no approval counts twice."""
    assert operation.result is not None, "each render records its result"
    manifests = operation.result.objects, operation.result.hooks
    cluster = component.raw["spec"].get("kubeConfig")
    number = max(operation.revision, component.status.revision or 1)
    return f"release:{short_digest(component.uid, number, *manifests, cluster)}"


def find_obstacles(
    rules: ReleaseRules | None, token: str, approval: Approval, holder: ComponentName | None, now: datetime
) -> Obstacles:
    if rules is None:
        return Obstacles(holder=holder)
    opens_at = None if approval.passes_window(token) else next_opening(rules, now)
    return Obstacles(rules.approval and not approval.covers(token), opens_at, holder)


def running_operation(component: Component) -> Operation | None:
    """Returns the last operation, or that of a release which has passed the gate and has yet to begin."""
    last, gate = last_operation(component.status), component.status.gate
    admitted = gate.running.operation if gate and gate.running else None
    has_yet_to_begin = admitted is not None and (last is None or admitted.revision > last.revision)
    return admitted if has_yet_to_begin else last


def is_running_release(component: Component, operation: Operation) -> bool:
    """Says whether a render is no new release: it has the manifests of the running one, or only a lookup differs."""
    running = running_operation(component)
    if running is None or running.rollback or operation.result is None:
        return False
    if running.processingDigest == operation.processingDigest or operation.result.has_manifests_of(running.result):
        return True
    return running.result is None and running.revision == operation.revision


def has_same_inputs(component: Component, inputs: str) -> bool:
    """Says whether only Secrets and lookups can have changed since the running release was rendered."""
    gate, running = component.status.gate, running_operation(component)
    return bool(gate and gate.running and gate.running.inputs == inputs and running and not running.rollback)


def is_parent_rollback(component: Component, operation: Operation) -> bool:
    """Says whether a parent's rollback returns to an earlier release. Its label alone can be set by any editor."""
    gate = component.status.gate
    return component.parent_is_rolled_back and gate is not None and _entry_of(operation) in gate.earlier


def with_running(gate: Gate, release: GatedRelease) -> Gate:
    entry = _entry_of(release.operation)
    earlier = (*(other for other in gate.earlier if other != entry), entry)[-MAX_EARLIER:]
    return gate.model_copy(update={"running": release, "earlier": earlier, "waiting": None})


def without_waiting(gate: Gate) -> Gate:
    return gate.model_copy(update={"waiting": None, "waitsFor": None})


def _entry_of(operation: Operation) -> str:
    return short_digest(operation.digest)
