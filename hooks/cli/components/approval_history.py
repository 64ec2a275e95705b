"""Relates the approvals in a Component's status to the entries of its history."""

from hooks.common.text import one_line
from hooks.component.model.component import Component
from hooks.component.model.gate import describe_approval
from hooks.component.model.revisions import valid_entries
from hooks.component.model.status import ApprovalRecord, ApprovalResult, Revision

_RELEASED = (ApprovalResult.RELEASED, ApprovalResult.PASSED_WINDOW, ApprovalResult.PASSED_OTHER)
_MAX_NAME_LENGTH = 300


def approvals_of(component: Component, entry: Revision) -> list[ApprovalRecord]:
    """Returns the approvals that have released the revisions of an entry.

    An unused approval belongs to no entry, because another release may have got its number.
    """
    numbers = (entry.revision, *entry.sameAs)
    released = (record for record in component.status.approvals if record.result in _RELEASED)
    return [record for record in released if record.revision in numbers]


def approvals_without_entry(component: Component) -> list[ApprovalRecord]:
    entries = valid_entries(component.status.history)
    with_entry = [record for entry in entries for record in approvals_of(component, entry)]
    return [record for record in component.status.approvals if record not in with_entry]


def describe_approvals(component: Component, entry: Revision) -> str:
    """If several revisions share the entry, each approval has the number of its own revision."""
    phrases = []
    for record in approvals_of(component, entry):
        subject = f"revision {record.revision} " if entry.sameAs else ""
        phrases.append(subject + printable_approval(record))
    return "; ".join(phrases)


def printable_approval(record: ApprovalRecord) -> str:
    """Only the name is shortened, so that a long one hides neither the time nor a passed window."""
    name = one_line(record.by or "", _MAX_NAME_LENGTH)
    return describe_approval(record.model_copy(update={"by": name}))
