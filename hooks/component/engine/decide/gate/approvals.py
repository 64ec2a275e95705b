"""Keeps the record of approvals in `status.approvals`.

The name comes from the annotation, for which the admission policy vouches. The time is the operator's own, because an
approver could write any. An approval that still waits, or that has ended unused, is the last entry until the next one.
"""

from datetime import datetime

from hooks.component.engine.decide.gate.passing import Obstacles, has_approved_loosening
from hooks.component.model.component import Component
from hooks.component.model.gate import Approval, is_used
from hooks.component.model.status import ApprovalRecord, ApprovalResult, WaitingRelease

MAX_APPROVALS = 20


def is_approved(component: Component, revision: int) -> bool:
    """Says whether the stored status shows that an approval has released this revision."""
    return any(record.revision == revision and is_used(record) for record in component.status.approvals)


class ApprovalLog:
    """The approvals of a Component, with what one pass adds."""

    def __init__(self, component: Component, approval: Approval, now: datetime) -> None:
        self._component = component
        self._approval = approval
        self._now = now
        self._last = component.gate.waiting
        self._used = list(filter(is_used, component.status.approvals))
        self._unused = next((record for record in component.status.approvals if not is_used(record)), None)
        self.has_new_release = False
        """This pass has noted an approved release, which the stored status lacks."""
        if has_approved_loosening(component, approval):
            self._used.append(ApprovalRecord(by=approval.by, at=now, result=ApprovalResult.LOOSENED))

    @property
    def records(self) -> tuple[ApprovalRecord, ...]:
        used = tuple(self._used[-MAX_APPROVALS:])
        return (*used, self._unused) if self._unused else used

    def note_release(self, token: str, revision: int, passed: Obstacles) -> None:
        """The approval lets the release begin. `passed` is what it would have waited for besides the approval."""
        result = ApprovalResult.PASSED_OTHER if passed.holder else ApprovalResult.RELEASED
        if passed.opens_at:
            result = ApprovalResult.PASSED_WINDOW
        self._used.append(self._describe(token, revision, result))
        self._unused, self.has_new_release = None, True

    def note_waiting(self, waiting: WaitingRelease) -> None:
        """The release goes on waiting, with or without an approval."""
        assert waiting.next is not None, "only a rendered release gets here"
        if waiting.token and self._approval.covers(waiting.token):
            self._unused = self._describe(waiting.token, waiting.next.revision, ApprovalResult.WAITING)
            return
        earlier = self._last.next if self._last else None
        has_same_templates = earlier is not None and earlier.inputs == waiting.next.inputs
        self.note_end(has_new_secrets=has_same_templates and bool(waiting.secrets))

    def note_end(self, *, has_new_secrets: bool) -> None:
        """Says why an unused approval covers nothing any more. A withdrawn one leaves no record."""
        last, unused = self._last, self._unused
        if self.has_new_release or not self._approval.is_for_release:
            self._unused = None
            return
        if last and last.next and last.token and self._approval.covers(last.token):
            unused = self._describe(last.token, last.next.revision, ApprovalResult.WAITING)
        if unused is None or unused.result is not ApprovalResult.WAITING:
            return
        operation = self._component.status.operation
        result = ApprovalResult.ENDED_BY_SECRET if has_new_secrets else ApprovalResult.ENDED_BY_CHANGE
        if operation and operation.rollback and operation.revision >= (unused.revision or 0):
            result = ApprovalResult.ENDED_BY_ROLLBACK
        self._unused = unused.model_copy(update={"result": result})

    def _describe(self, token: str, revision: int, result: ApprovalResult) -> ApprovalRecord:
        """An approval that has waited keeps its time, and the commit that the approver has seen."""
        source = self._component.status.lastAttemptedRevision
        record = ApprovalRecord(
            revision=revision, sourceRevision=source, by=self._approval.by, at=self._now, result=result
        )
        unused = self._unused
        if unused is None or unused.result is not ApprovalResult.WAITING:
            return record
        is_same_release = unused.revision == revision and (self._last is None or self._last.token == token)
        return unused.model_copy(update={"result": result}) if is_same_release and unused.by == record.by else record
