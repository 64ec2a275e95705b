"""Reads the approval of a Component, and what waits at its gate."""

import json
from typing import NamedTuple

from hooks.common.kube_types.conditions import ready_condition
from hooks.common.kube_types.confirmed_data import is_entry, is_list
from hooks.common.kube_types.objects import Raw, dig, is_deleting
from hooks.common.kube_types.tool_keys import ARGO_MANAGERS, FLUX_KEPT_MANAGER, KEPT_MANAGER, SERVER_MANAGERS
from hooks.common.text import one_line
from hooks.common.times import format_time
from hooks.component.model.advisor import split_tokens
from hooks.component.model.conversion.gate import convert_gate
from hooks.component.model.kinds import COMPONENT_KIND
from hooks.component.model.names import APPROVE, SAP_OPERATOR_NAME
from hooks.component.model.status import ApprovalRecord, ApprovalResult, Reason, WaitingRelease

NOW = "now"
"""The word of an approval that passes a closed window, and the waiting release of a parent or a dependency."""
APPROVER_PREFIX = ",by:"
"""The rest of the annotation after this text is the approver's user name, which may contain commas and blanks."""
RELEASE_PREFIX = "release:"
_MAX_NAME_LENGTH = 300
_USED = (ApprovalResult.RELEASED, ApprovalResult.PASSED_WINDOW, ApprovalResult.PASSED_OTHER, ApprovalResult.LOOSENED)
_EXCEPTIONS = {
    ApprovalResult.PASSED_WINDOW: ", outside the windows",
    ApprovalResult.PASSED_OTHER: ", ahead of the waiting release of a parent or a dependency",
}
_APPLYING_MANAGERS = (
    SAP_OPERATOR_NAME,
    "helm",
    "helm-controller",
    "kustomize-controller",
    "kubectl-client-side-apply",
    "kubectl-replace",
    *ARGO_MANAGERS,
    *SERVER_MANAGERS,
)
"""The field managers that write whole manifests, also without a server-side apply."""
_MANUAL_MANAGERS = ("aruba-hooks", "kubectl", "kubectl-edit", "kubectl-patch", KEPT_MANAGER, FLUX_KEPT_MANAGER)
"""The field managers with which a person also changes single fields of the spec."""


class Approval(NamedTuple):
    """The words of the annotation `approve`."""

    words: tuple[str, ...] = ()
    is_ignored: bool = False
    """The annotation comes from a manifest. Whoever can commit could otherwise approve."""
    by: str | None = None
    """The approver. The admission policy refuses any other name than that of the writer."""

    def covers(self, token: str | None) -> bool:
        return token in self.words and not self.is_ignored

    def is_urgent(self, token: str) -> bool:
        return self.covers(token) and NOW in self.words

    @property
    def is_for_release(self) -> bool:
        return not self.is_ignored and any(word.startswith(RELEASE_PREFIX) for word in self.words)

    @property
    def consent(self) -> tuple[str, ...]:
        """The tokens of the objects whose data may be deleted, and the list that limits them."""
        return tuple(word for word in self.words if is_entry(word) or is_list(word))


def read_approval(component: Raw) -> Approval:
    text, _, name = (dig(component, "metadata", "annotations", APPROVE) or "").partition(APPROVER_PREFIX)
    words = tuple(split_tokens(text))
    entries = dig(component, "metadata", "managedFields") or ()
    is_ignored = bool(words) and not any(map(_is_annotation_by_hand, entries))
    return Approval(words, is_ignored, _as_printable(name) or None)


def _as_printable(name: str) -> str:
    """Quotes a name that cannot be shown as it is, so that it never looks like that of another user."""
    is_printable = name == one_line(name, _MAX_NAME_LENGTH)
    return name if is_printable else one_line(json.dumps(name), _MAX_NAME_LENGTH)


def is_used(record: ApprovalRecord) -> bool:
    return record.result in _USED


def describe_approval(record: ApprovalRecord) -> str:
    """Returns a phrase such as `approved by alice at 2027-01-04T09:30:00Z, outside the windows`."""
    approver = record.by or "an unnamed approver"
    return f"approved by {approver} at {format_time(record.at)}{_EXCEPTIONS.get(record.result, '')}"


def _is_annotation_by_hand(entry: Raw) -> bool:
    """An unknown writer counts only if it has not written the spec too, as any tool does that applies manifests."""
    has_annotation = dig(entry, "fieldsV1", "f:metadata", "f:annotations", f"f:{APPROVE}") is not None
    if not has_annotation or entry.get("operation") != "Update" or entry.get("manager") in _APPLYING_MANAGERS:
        return False
    return entry.get("manager") in _MANUAL_MANAGERS or "f:spec" not in entry["fieldsV1"]


def waiting_release(component: Raw) -> WaitingRelease | None:
    """Returns the release that is held back, if it is that of the inputs which the Component has read last."""
    waiting = dig(convert_gate(component), "status", "gate", "waiting")
    if not waiting or waiting.get("processingDigest") != dig(component, "status", "processingDigest"):
        return None
    return WaitingRelease.model_validate(waiting)


def will_write_child(component: Raw) -> bool:
    """Says whether the waiting release creates or changes a child Component, which may take what it drops."""
    waiting = waiting_release(component)
    if waiting is None:
        return False
    added = dig(component, "status", "pendingChange", "added") or ()
    changed = set(waiting.children).difference(waiting.dropped)
    return any(entry.startswith(f"{COMPONENT_KIND[1]}/") for entry in (*added, *changed))


def needs_approval(component: Raw) -> bool:
    waiting = waiting_release(component)
    return bool((waiting and waiting.needsApproval) or dig(component, "status", "gate", "loosening"))


def waits_at_gate(component: Raw) -> bool:
    """Says whether a Component waits for an approval or a window: its own, or those of other Components."""
    is_current = dig(component, "status", "observedGeneration") == component["metadata"].get("generation")
    waits_for_other = ready_condition(component).get("reason") == Reason.WAITING_FOR_RELEASE
    return is_current and not is_deleting(component) and (waits_for_other or waiting_release(component) is not None)


def has_waiting_gate(summary: Raw) -> bool:
    """Works like `waits_at_gate` for the summary of a listed Component, whose status may be about earlier inputs."""
    waits_for_other = ready_condition(summary).get("reason") == Reason.WAITING_FOR_RELEASE
    return waits_for_other or bool(dig(summary, "status", "gate", "waiting"))
