"""Decides what is worth a notification: each release once, and each failure once.

A rollout takes several passes, on any replica. So `status.sinceReady` collects what has changed and what was already
reported, and the pass that ends the rollout removes it.
"""

from collections.abc import Iterable, Iterator
from datetime import timedelta
from typing import NamedTuple

from hooks.common.kube_types.objects import Raw, dig
from hooks.common.text import MAX_LISTED, list_first
from hooks.component.engine.read.digest import short_digest
from hooks.component.engine.report.outcome import DELETED, Outcome
from hooks.component.model.helm import TEST
from hooks.component.model.source_revisions import commit_of, short_revision
from hooks.component.model.status import Key, Reason, State

PENDING_GRACE = timedelta(minutes=1)
"""A source or a Secret that is missing for less than this may still be on its way."""
_VERBS = ("changed", "added", "removed", "ran")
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
    if status.get("state") == State.READY:
        return _announce_ready(stored, status)
    before, after = stored.get("sinceReady") or {}, status.get("sinceReady") or {}
    if not after.get("reported"):
        return None
    is_failure = status.get("state") == State.ERROR or dig(status, "conditions", 0, "reason") in _FAILURE_REASONS
    if after["reported"] != _with_changes(stored, status).get("reported"):
        return Announcement(is_failure=is_failure)
    is_new_commit = after.get("reportedFor") != before.get("reportedFor") and commit_of(after.get("reportedFor", ""))
    return Announcement(is_failure=True, only_for_commit=True) if is_failure and is_new_commit else None


def _announce_ready(stored: Raw, status: Raw) -> Announcement | None:
    record, revision = _with_changes(stored, status), str(status.get("lastAppliedRevision") or "")
    if changes := [f"{verb} {list_first(record[verb])}" for verb in _VERBS if record.get(verb)]:
        return Announcement(f"Released {short_revision(revision)}: {'; '.join(changes)}")
    if record.get("reported"):
        return Announcement(f"Ready again with {short_revision(revision)}")
    if any(status.get(field) and not stored.get(field) for field in ("staleSource", "unconfirmed")):
        return Announcement()
    is_new_commit = revision != stored.get("lastAppliedRevision") and commit_of(revision)
    return Announcement(only_for_commit=True) if is_new_commit else None


def _with_changes(stored: Raw, status: Raw) -> Raw:
    """Returns the stored record with the changes of this pass. After a change, a failure is a new one."""
    source = status.get("lastAttemptedDigest")
    record: Raw = {"source": source} if stored.get("sinceReady") is None else dict(stored["sinceReady"])
    before, after = stored.get("inventory") or (), status.get("inventory") or ()
    for verb, name in () if before is after else _find_changes(before, after):
        record |= {"source": source, "reported": None, "reportedFor": None}
        if verb == "changed" and name in record.get("added", ()):
            continue
        for other in _VERBS:
            record[other] = [known for known in record.get(other, ()) if known != name]
        record[verb] = [*record[verb], name][: MAX_LISTED + 1]  # the last one only shows that there are more
    return record


def _find_changes(before: Iterable[Raw], after: Iterable[Raw]) -> Iterator[tuple[str, str]]:
    """Yields a verb and a name for each object whose manifest has changed, and for each new run of a Helm hook."""
    earlier = {_identity(item): item for item in before}
    for item in after:
        old, name = earlier.get(_identity(item), {}), f"{item.get('kind')}/{item.get('name')}"
        if hook := item.get("hook"):
            if hook.get("event") != TEST and hook.get("id") != dig(old, "hook", "id"):
                yield "ran", name
        elif item.get("since"):
            if old and not old.get("since"):
                yield "removed", name
        elif not old or old.get("since"):
            yield "added", name
        elif item.get("digest") != old.get("digest"):
            yield "changed", name


def _identity(item: Raw) -> tuple[object, ...]:
    return (*(item.get(part) or "" for part in Key._fields), "hook" in item)


def _reportable_state(status: Raw, outcome: Outcome, unchanged_for: timedelta) -> str:
    """Identifies a state that a person should know of. It is empty for the steps that each rollout passes through."""
    if outcome is DELETED:
        return "Deleted"
    if status.get("state") == State.ERROR:
        return _failure_signature(status, outcome)
    if outcome.state is State.PENDING and outcome.reason is Reason.RETRYING:
        # A dependency reports its own failure.
        has_lasted = unchanged_for >= PENDING_GRACE and not outcome.waits_for_dependencies
        return _failure_signature(status, outcome) if has_lasted else ""
    return str(outcome.reason) if outcome.state is State.PENDING or outcome.reason is Reason.DELETION_BLOCKED else ""


def _failure_signature(status: Raw, outcome: Outcome) -> str:
    """The signature stays the same while the details of a failure change, such as the number of restarts."""
    if outcome.reason is Reason.ROLLED_BACK:
        return str(outcome.reason)
    if failed_runs := sorted({item["failedIn"] for item in status.get("inventory") or () if item.get("failedIn")}):
        return short_digest(failed_runs, outcome.message.objects[:1] or outcome.message.cause)
    if outcome.waits_for_objects or outcome.state is State.PROCESSING:
        return "NotReady"
    return short_digest(outcome.message.objects or outcome.message.cause)
