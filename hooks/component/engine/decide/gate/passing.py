"""Decides which rules are in effect, which renders are new releases, and what a new release waits for.

The rules in effect are in the status, so that whoever may edit the spec cannot remove them alone.
"""

from datetime import datetime
from typing import NamedTuple

from hooks.common.kube_types.keys import Key
from hooks.component.engine.decide.handover.gated_givers import GatedGivers
from hooks.component.engine.decide.release.operation import last_operation
from hooks.component.model.component import Component
from hooks.component.model.digest import short_digest
from hooks.component.model.gate import RELEASE_PREFIX, Approval
from hooks.component.model.spec import ReleaseRules
from hooks.component.model.status import Gate, Operation, PassedRevision
from hooks.component.model.windows import next_opening

MAX_EARLIER = 20


class Obstacles(NamedTuple):
    """What a new release waits for."""

    needs_approval: bool = False
    opens_at: datetime | None = None
    holder: Key | None = None
    """The parent or dependency whose release must begin first."""
    giver: Key | None = None
    """The Component whose release hands objects over. Nothing can pass that one."""
    taken_from: Key | None = None
    """The Component whose gate asks for the approval, because its objects are taken over."""

    @property
    def other(self) -> Key | None:
        return self.holder or self.giver


def with_current_rules(component: Component, approval: Approval) -> Gate:
    """Returns the gate with the rules of this pass. Stricter rules take effect at once, looser ones when approved."""
    gate, wanted = component.gate, component.checked_spec.release
    if component.fault:
        return gate.model_copy(update={"loosening": None})
    token = _find_loosening(component)
    if gate.rules is None or token is None or approval.covers(token):
        return gate.model_copy(update={"rules": wanted, "loosening": None})
    needs_approval = gate.rules.approval or bool(wanted and wanted.approval)
    rules = gate.rules.model_copy(update={"approval": needs_approval})
    return gate.model_copy(update={"rules": rules, "loosening": token})


def has_approved_loosening(component: Component, approval: Approval) -> bool:
    return not component.fault and approval.covers(_find_loosening(component))


def _find_loosening(component: Component) -> str | None:
    """Returns the token that the spec needs if it is looser than the rules in effect."""
    rules = component.gate.rules
    if rules is None or not _is_looser(component.checked_spec.release or ReleaseRules(), rules):
        return None
    return f"rules:{short_digest(component.uid, component.raw['metadata'].get('generation'))}"


def _is_looser(wanted: ReleaseRules, rules: ReleaseRules) -> bool:
    """Any changed window counts, because it may be open at another time."""
    has_same_windows = bool(wanted.windows) and set(wanted.windows) <= set(rules.windows)
    return (rules.approval and not wanted.approval) or (bool(rules.windows) and not has_same_windows)


def release_token(component: Component, operation: Operation) -> str:
    """Identifies a rendered result. Each release has another number, so that no approval counts twice.

    A change that a lookup causes continues the last operation, and takes the next number.
    """
    assert operation.result is not None, "each render records its result"
    manifests = operation.result.objects, operation.result.hooks
    cluster = component.raw["spec"].get("kubeConfig")
    last = last_operation(component.status)
    number = max(operation.revision, component.status.revision or 1, last.revision + 1 if last else 1)
    return RELEASE_PREFIX + short_digest(component.uid, number, *manifests, cluster)


def find_obstacles(
    rules: ReleaseRules | None, token: str, approval: Approval, holder: Key | None, givers: GatedGivers, now: datetime
) -> Obstacles:
    obstacles = Obstacles(giver=givers.awaited)
    if not approval.covers(token):
        needs_approval = bool((rules and rules.approval) or givers.needing_approval)
        obstacles = obstacles._replace(needs_approval=needs_approval, taken_from=givers.needing_approval)
    if not approval.is_urgent(token):
        obstacles = obstacles._replace(opens_at=find_opening(rules, givers, now), holder=holder)
    return obstacles


def find_opening(rules: ReleaseRules | None, givers: GatedGivers, now: datetime) -> datetime | None:
    """Returns when the next window opens, or None if none is closed."""
    with_windows = next((found for found in (rules, givers.rules) if found and found.windows), None)
    return next_opening(with_windows, now) if with_windows else None


def find_next_passed(component: Component) -> PassedRevision | None:
    """Returns the revision that has passed the gate, if its operation has yet to begin."""
    last, passed = last_operation(component.status), component.gate.passed
    return passed if passed and (last is None or passed.revision > last.revision) else None


def is_running_release(component: Component, operation: Operation) -> bool:
    """Says whether a render is no new release, because it has the manifests of the running one, or has passed.

    Without rules of its own, a Component waits only for a new version, so it goes on following its lookups.
    """
    assert operation.result is not None, "each render records its result"
    if following := find_next_passed(component):
        return operation.result.manifests == following.manifests
    running, passed = last_operation(component.status), component.gate.passed
    if running is None or running.rollback:
        return False
    if running.result is None:
        return running.revision == operation.revision
    if running.processingDigest == operation.processingDigest and not component.has_gate:
        return True
    has_passed = passed is not None and (passed.revision, passed.manifests) == (
        running.revision,
        operation.result.manifests,
    )
    return has_passed or operation.result.has_manifests_of(running.result)


def is_parent_rollback(component: Component, operation: Operation) -> bool:
    """Says whether a parent's rollback returns to an earlier release. Its label alone can be set by any editor."""
    gate = component.status.gate
    running = None if find_next_passed(component) else last_operation(component.status)
    if gate is None or not component.parent_is_rolled_back:
        return False
    is_running = running is not None and not running.rollback and running.digest == operation.digest
    return not is_running and was_released(gate, operation)


def was_released(gate: Gate, operation: Operation) -> bool:
    """Says whether the values and files of an operation have passed the gate before."""
    return _entry_of(operation) in gate.earlier


def with_passed(gate: Gate, revision: PassedRevision) -> Gate:
    return gate.model_copy(update={"passed": revision, "waiting": None})


def with_earlier(gate: Gate, operation: Operation) -> Gate:
    """Lets a parent's rollback return to the values and files of an operation."""
    entry = _entry_of(operation)
    earlier = (*(other for other in gate.earlier if other != entry), entry)[-MAX_EARLIER:]
    return gate.model_copy(update={"earlier": earlier})


def without_waiting(gate: Gate) -> Gate:
    return gate.model_copy(update={"waiting": None, "waitsFor": None})


def _entry_of(operation: Operation) -> str:
    return short_digest(operation.digest)
