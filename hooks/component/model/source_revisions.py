"""The revisions of a Component's source, such as Git commits: which one is applied, and how people name them."""

import re
from typing import NamedTuple

from hooks.common.kube_types.objects import Raw, dig
from hooks.common.text import one_line
from hooks.component.model.status import OperationStage

MIN_HASH_LENGTH = 7
"""The length to which Git abbreviates a commit."""
_MAX_SHORT_LENGTH = 100
_LONG_HASH = re.compile(r"(?<![0-9a-f])([0-9a-f]{8})[0-9a-f]{24,}")
_COMMIT = re.compile(r"(?:^|@)sha1:([0-9a-f]{40})$")
_ORIGIN_COMMIT = re.compile(r"(?:^|[:/])([0-9a-f]{40})$")
"""The builder of an OCI artifact chooses the form: `main@sha1:HASH`, `main/HASH`, or the hash alone."""
_HASH = re.compile(r"(?:^|[:/])([0-9a-f]{32,})$")


class SourceRevisions(NamedTuple):
    applied: str
    """The revision with which all objects were last ready, or to which a person has rolled back."""
    attempted: str
    """The revision that the operator has read last. It is empty if that is the applied one."""

    def shortened(self) -> "SourceRevisions":
        return SourceRevisions(*map(short_revision, self))


def source_revisions(status: Raw) -> SourceRevisions:
    applied = status.get("lastAppliedRevision")
    rollback = dig(status, "operation", "rollback")
    if rollback and "failure" not in rollback and dig(status, "operation", "stage") == OperationStage.DONE:
        entries = [entry for entry in status.get("history") or () if entry.get("revision") == rollback.get("to")]
        applied = entries[-1].get("sourceRevision") if entries else None
    attempted = status.get("lastAttemptedRevision")
    return SourceRevisions(str(applied or ""), "" if attempted == applied else str(attempted or ""))


def short_revision(revision: str) -> str:
    """Returns the revision with eight digits of its hash, as the command `flux` shows it, and without spaces."""
    return one_line(_LONG_HASH.sub(r"\1", revision), _MAX_SHORT_LENGTH).replace(" ", "_")


def origin_revision(status: Raw) -> str:
    return str(dig(status, "sourceRef", "originRevision") or "")


def attempted_commit(status: Raw) -> str:
    """Returns the hash of the Git commit that the operator has read last, directly or as an OCI artifact, if any."""
    found = _ORIGIN_COMMIT.search(origin_revision(status)) or _COMMIT.search(status.get("lastAttemptedRevision") or "")
    return found[1] if found else ""


def matches_revision(revision: str, wanted: str) -> bool:
    """Says whether `wanted` names the revision: whole, by its tag or version, or by the beginning of its hash."""
    if wanted in (revision, revision.partition("@")[0]):
        return bool(revision)
    found, wanted_hash = _HASH.search(revision), wanted.rpartition(":")[2].lower()
    return found is not None and len(wanted_hash) >= MIN_HASH_LENGTH and found[1].startswith(wanted_hash)
