"""Decides what is worth a notification: each release once, and each failure once.

A rollout takes several passes, on any replica. So `status.sinceReady` collects what has changed and what was already
reported, and the pass that ends the rollout removes it.
"""

from collections.abc import Iterable, Iterator
from contextlib import suppress
from datetime import timedelta
from typing import NamedTuple

from pydantic import ValidationError

from hooks.common.kube_types.objects import Raw, dig
from hooks.common.text import MAX_LISTED, list_first
from hooks.component.engine.report.outcome import DELETED, Outcome
from hooks.component.model.digest import short_digest
from hooks.component.model.gate import describe_approval, is_used
from hooks.component.model.helm import TEST
from hooks.component.model.keys import record_key
from hooks.component.model.resources import COMPONENT
from hooks.component.model.source_revisions import attempted_commit, short_revision
from hooks.component.model.status import ApprovalRecord, Phase, Reason, State

PENDING_GRACE = timedelta(minutes=1)
"""A source or a Secret that is missing for less than this may still be on its way."""
_NOTICES = ("staleSource", "unconfirmed")
"""The fields of a Ready status that are worth a notification when they appear."""
_VERBS = {"changed": "changed", "added": "added", "dropped": "no longer applies", "ran": "ran"}
"""The words for each list of the record. A dropped object may be deleted, kept or handed over."""
_SUPERSEDED = "Superseded"
"""Replaces the last report after a change: the next failure is a new one, and the recovery is still worth a message."""
_FAILURE_REASONS = (Reason.RETRYING, Reason.TIMEOUT, Reason.DELETION_BLOCKED)
"""With these reasons, a reported state is a failure although it is not `Error`."""


class Announcement(NamedTuple):
    lead: str = ""
    """A sentence that precedes the message of the status."""
    is_failure: bool = False
    only_for_commit: bool = False
    """Nothing has changed but the commit, so this only sets the commit status in the Git provider."""


def since_ready(stored: Raw, status: Raw, outcome: Outcome, unchanged_for: timedelta) -> Raw | None:
    """Returns the new `status.sinceReady`. `unchanged_for` is the time for which the facts in `status` have held.

    `outcome` is the result of the pass without the timeout, because that does not make an error another one.
    """
    if outcome.state is State.READY:
        return None
    record = _with_changes(stored, status)
    if signature := _reportable_state(status, outcome, unchanged_for):
        record = record | {"reported": signature, "reportedFor": status.get("lastAttemptedRevision")}
    return {name: value for name, value in record.items() if value}


def find_announcement(stored: Raw, status: Raw) -> Announcement | None:
    """Returns what the step from the stored status to the new one has to tell, if anything."""
    found = _announce_state(stored, status)
    if approvals := _describe_new_approvals(stored, status):
        found = found or Announcement()
        return Announcement(". ".join(filter(None, (*approvals, found.lead))), found.is_failure)
    is_news = _waiting_at_gate(status) not in (None, _waiting_at_gate(stored))
    return Announcement() if is_news and (found is None or found.only_for_commit) else found


def _describe_new_approvals(stored: Raw, status: Raw) -> list[str]:
    """A restored Component, which has no gate in its stored status yet, has reported its approvals before."""
    earlier = _read_used_approvals(stored)
    new = [record for record in _read_used_approvals(status) if record not in earlier] if stored.get("gate") else []
    return [f"{_name_approved(record)} was {describe_approval(record)}" for record in new]


def _read_used_approvals(status: Raw) -> list[ApprovalRecord]:
    """A status that cannot be read must still get its Event."""
    with suppress(ValidationError):
        return list(filter(is_used, map(ApprovalRecord.model_validate, status.get("approvals") or ())))
    return []


def _name_approved(record: ApprovalRecord) -> str:
    if record.revision is None:
        return "The change of spec.release"
    source = f" ({short_revision(record.sourceRevision)})" if record.sourceRevision else ""
    return f"Revision {record.revision}{source}"


def _waiting_at_gate(status: Raw) -> tuple[object, ...] | None:
    """Identifies what waits for a person or a window, and for which of them."""
    gate = status.get("gate") or {}
    waiting = gate.get("waiting") or {}
    if not (waiting.get("needsApproval") or waiting.get("opensAt") or gate.get("loosening")):
        return None
    return waiting.get("token"), waiting.get("needsApproval"), bool(gate.get("loosening")), waiting.get("secrets")


def _announce_state(stored: Raw, status: Raw) -> Announcement | None:
    if status.get("state") == State.READY:
        return _announce_ready(stored, status)
    before, after = stored.get("sinceReady") or {}, status.get("sinceReady") or {}
    if after.get("reported") in (None, _SUPERSEDED):
        return None
    is_failure = status.get("state") == State.ERROR or dig(status, "conditions", 0, "reason") in _FAILURE_REASONS
    if after["reported"] != _with_changes(stored, status).get("reported"):
        return Announcement("The Component is suspended" if after["reported"] == Reason.SUSPENDED else "", is_failure)
    is_new_commit = after.get("reportedFor") != before.get("reportedFor") and attempted_commit(status)
    return Announcement(is_failure=True, only_for_commit=True) if is_failure and is_new_commit else None


def _announce_ready(stored: Raw, status: Raw) -> Announcement | None:
    record, revision = _with_changes(stored, status), str(status.get("lastAppliedRevision") or "")
    changes = [f"{verb} {list_first(record[field])}" for field, verb in _VERBS.items() if record.get(field)]
    if changes and not _has_only_changed_children(record):
        is_same = revision == stored.get("lastAppliedRevision")  # the spec, a Secret or a lookup has changed
        lead = f"Released {short_revision(revision)}{' with other inputs' if is_same else ''}: {'; '.join(changes)}"
        number = dig(status, "operation", "revision")
        approvals = [describe_approval(found) for found in _read_used_approvals(status) if found.revision == number]
        return Announcement(f"{lead}. It was {approvals[-1]}" if approvals else lead)
    if record.get("reported"):
        return Announcement(f"Ready again with {short_revision(revision)}")
    if any(status.get(field) and field not in record.get("notices", ()) for field in _NOTICES):
        return Announcement()
    is_new_commit = revision != stored.get("lastAppliedRevision") and attempted_commit(status)
    return Announcement(only_for_commit=True) if is_new_commit else None


def _has_only_changed_children(record: Raw) -> bool:
    """Each of them reports its own release."""
    others = (record.get(field) for field in _VERBS if field != "changed")
    return not any(others) and all(name.startswith(f"{COMPONENT.kind} ") for name in record.get("changed", ()))


def _with_changes(stored: Raw, status: Raw) -> Raw:
    """Returns the stored record with the changes of this pass. After a change, a failure is a new one."""
    source = status.get("lastAttemptedDigest")
    first = {"source": source, "notices": [field for field in _NOTICES if stored.get(field)]}
    record: Raw = first if stored.get("sinceReady") is None else dict(stored["sinceReady"])
    before, after = stored.get("inventory") or (), status.get("inventory") or ()
    for field, name in () if before is after else _find_changes(before, after):
        record |= {"source": source, "reported": record.get("reported") and _SUPERSEDED, "reportedFor": None}
        record["dropped"] = [other for other in record.get("dropped", ()) if other != name]
        if field and not (field == "changed" and name in record.get("added", ())):
            for other_field in _VERBS:
                record[other_field] = [other for other in record.get(other_field, ()) if other != name]
            record[field] = [*record[field], name][: MAX_LISTED + 1]  # the last one only shows that there are more
    return record


def _find_changes(before: Iterable[Raw], after: Iterable[Raw]) -> Iterator[tuple[str, str]]:
    """Yields the list of the record and the name for each object with a change.

    A new manifest belongs in no list until it is written, because a revert may come first.
    """
    earlier = {_identity(item): item for item in before}
    for item in after:
        old, name = earlier.pop(_identity(item), {}), str(record_key(item))
        has_new_manifest = item.get("digest") != old.get("digest")
        was_waiting = has_new_manifest or old.get("phase") == Phase.SCHEDULED_FOR_APPLICATION
        if hook := item.get("hook"):
            if hook.get("event") != TEST and hook.get("id") != dig(old, "hook", "id"):
                yield "ran", name
        elif item.get("since"):
            if old and not old.get("since"):
                yield "dropped" if item.get("lastAppliedAt") else "", name
        elif was_waiting and item.get("lastAppliedAt") != old.get("lastAppliedAt"):
            yield "changed" if old.get("lastAppliedAt") else "added", name
        elif has_new_manifest:
            yield "", name
    for old in earlier.values():  # one pass has dropped the object, and has also finished with it
        if old.get("lastAppliedAt") and not (old.get("since") or old.get("hook")):
            yield "dropped", str(record_key(old))


def _identity(item: Raw) -> tuple[object, ...]:
    return record_key(item), "hook" in item


def _reportable_state(status: Raw, outcome: Outcome, unchanged_for: timedelta) -> str:
    """Identifies a state that a person should know of. It is empty for the steps that each rollout passes through."""
    if outcome is DELETED:
        return "Deleted"
    if status.get("state") == State.ERROR:
        return _failure_signature(status, outcome)
    if outcome.state is State.PENDING and outcome.reason is Reason.RETRYING:
        # A dependency reports its own failure.
        has_lasted = unchanged_for >= PENDING_GRACE and not outcome.progress.waits_for_dependencies
        return _failure_signature(status, outcome) if has_lasted else ""
    return str(outcome.reason) if outcome.state is State.PENDING or outcome.reason is Reason.DELETION_BLOCKED else ""


def _failure_signature(status: Raw, outcome: Outcome) -> str:
    """The signature stays the same while the details of a failure change, such as the number of restarts."""
    if outcome.reason is Reason.ROLLED_BACK:
        return str(outcome.reason)
    message = outcome.own_message or outcome.message
    # The signature is stored, so the order of these parts must not change.
    objects = [(key.kind, key.namespace, key.name, key.group) for key in message.objects]
    if failed_runs := sorted({item["failedIn"] for item in status.get("inventory") or () if item.get("failedIn")}):
        return short_digest(failed_runs, objects[:1] or message.cause)
    if outcome.progress.waits_for_objects or outcome.state is State.PROCESSING:
        return "NotReady"
    return short_digest(objects or message.cause)
