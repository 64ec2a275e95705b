"""The reason and the message of a Component whose gate holds something back."""

import re
from collections.abc import Sequence
from datetime import datetime

from hooks.common.advice import Message, Remedy
from hooks.common.kube_types.keys import Key
from hooks.common.text import list_first
from hooks.component.engine.decide.gate.passing import Obstacles
from hooks.component.engine.report.outcome import Outcome, StatusChanges
from hooks.component.model import remedies
from hooks.component.model.component import Component
from hooks.component.model.gate import Approval
from hooks.component.model.messages import about, sentences
from hooks.component.model.names import APPROVE
from hooks.component.model.source_revisions import short_revision
from hooks.component.model.status import ApprovalRecord, ApprovalResult, Gate, Reason, State

_LOOSENING = "The change of spec.release loosens the gate, so the earlier rules apply until somebody approves it"
_IGNORED = f"The annotation {APPROVE} is ignored, because it was applied with a manifest"
_OUTDATED = f"The annotation {APPROVE} approves another release"
_ENDED = {
    ApprovalResult.ENDED_BY_SECRET: "the new content of a Secret has changed more than the data of Secrets",
    ApprovalResult.ENDED_BY_ROLLBACK: "a rollback has changed the plan",
    ApprovalResult.ENDED_BY_CHANGE: "the manifests have changed since",
}
_GATE_SENTENCES = re.compile(rf"\. ((The release of \S+|A release) waits for |{re.escape(_LOOSENING)}).*")


def with_gate_status(
    outcome: Outcome, component: Component, gate: Gate, obstacles: Obstacles, approval: Approval
) -> Outcome:
    """Stores the gate, and says what waits. A problem of the running release remains the reason."""
    needs_approval = obstacles.needs_approval or gate.loosening is not None
    obstacles_with_rules = obstacles._replace(needs_approval=needs_approval)
    gate = gate.model_copy(update={"waitsFor": ", ".join(_name_obstacles(obstacles_with_rules)) or None})
    outcome = outcome.merge(StatusChanges(gate=gate))
    if not any(obstacles_with_rules):
        return outcome
    source = component.status.lastAttemptedRevision if gate.waiting and gate.waiting.next else None
    is_outdated = obstacles.needs_approval and approval.is_for_release
    message = sentences(
        describe_wait(_name_release(source), obstacles) if any(obstacles) else "",
        _describe_takeover(obstacles.taken_from, gate),
        describe_secrets(gate.waiting.secrets if gate.waiting else ()),
        _describe_ended(outcome.changes.approvals or ()) or (_OUTDATED if is_outdated else ""),
        _LOOSENING if gate.loosening else "",
        _IGNORED if approval.is_ignored else "",
    )
    if remedy := _find_remedy(obstacles_with_rules, gate):
        message = Message.join((message, component.advisor.for_component(remedy)))
    if (outcome.state, outcome.reason) == (State.PENDING, Reason.ROLLED_BACK):
        return outcome.with_sentences(before=message)
    if outcome.state is not State.READY and outcome.message:
        return outcome.with_sentences(after=message)
    return outcome._replace(reason=_reason_of(obstacles_with_rules)).with_sentences(before=message)


def without_gate_status(cause: str) -> str:
    """Returns a stored message for a lasting quote. What waits at the gate changes, and each message says that anew."""
    return _GATE_SENTENCES.sub("", cause)


def describe_wait(subject: str, obstacles: Obstacles) -> str:
    parts = ["an approval"] if obstacles.needs_approval else []
    if obstacles.opens_at:
        parts.append(f"the window that opens at {_format_local(obstacles.opens_at)}")
    if obstacles.holder not in (None, obstacles.giver):
        parts.append(f"the release of {obstacles.holder}")
    if obstacles.giver:
        parts.append(f"the release of {obstacles.giver}, which hands objects over")
    return f"{subject} waits for {' and for '.join(parts)}"


def describe_secrets(names: Sequence[str]) -> str:
    if not names:
        return ""
    return f"The new content of the Secret{'s' if len(names) > 1 else ''} {list_first(names)} is not applied yet"


def _find_remedy(obstacles: Obstacles, gate: Gate) -> Remedy | None:
    if obstacles.needs_approval:
        return remedies.APPROVE_RELEASE
    if obstacles.opens_at:
        return remedies.PASS_WINDOW
    is_rendered = gate.waiting is not None and gate.waiting.token is not None
    return remedies.PASS_OTHER_RELEASE if is_rendered and not obstacles.giver else None


def _describe_takeover(giver: Key | None, gate: Gate) -> Message:
    """`confirm` finds the giver among the objects of the message."""
    if giver is None:
        return Message()
    afterwards = "" if gate.rules else ". Their later changes will wait at no gate"
    return about(giver, f"It takes over objects of {giver}, which has a gate{afterwards}")


def _describe_ended(approvals: Sequence[ApprovalRecord]) -> str:
    if not approvals or approvals[-1].result not in _ENDED:
        return ""
    record = approvals[-1]
    return f"The approval{f' by {record.by}' if record.by else ''} has ended, because {_ENDED[record.result]}"


def _name_release(source_revision: str | None) -> str:
    return f"The release of {short_revision(source_revision)}" if source_revision else "A release"


def _name_obstacles(obstacles: Obstacles) -> list[str]:
    names = ["approval"] if obstacles.needs_approval else []
    if obstacles.opens_at:
        names.append(_format_local(obstacles.opens_at))
    if obstacles.other:
        names.append(obstacles.other.path)
    return names


def _format_local(time: datetime) -> str:
    return time.strftime("%Y-%m-%d %H:%M %Z")


def _reason_of(obstacles: Obstacles) -> Reason:
    if obstacles.needs_approval:
        return Reason.WAITING_FOR_APPROVAL
    return Reason.WAITING_FOR_WINDOW if obstacles.opens_at else Reason.WAITING_FOR_RELEASE
