"""Decides from the status of one Component whether a revision is live, has failed, or is on its way. No I/O."""

from datetime import timedelta
from typing import NamedTuple

from hooks.cli.components.fetching import SourceState
from hooks.cli.components.verdict import has_failed
from hooks.cli.objects.object_client import is_request_handled
from hooks.cli.objects.views import ObjectView
from hooks.common.advice import Message
from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import dig
from hooks.component.model.operations import FAILURE_GRACE
from hooks.component.model.parents import is_pinned
from hooks.component.model.source_revisions import matches_revision, short_revision
from hooks.component.model.status import State


class Unfinished(NamedTuple):
    """Why a Component does not have the revision yet, or will not get it."""

    key: Key
    message: Message
    failed: bool = False
    is_held: bool = False
    """The revision waits at a gate. The command waits too, because somebody may approve it meanwhile."""


def attempted_revision(obj: ObjectView) -> str:
    return str(dig(obj.raw, "status", "lastAttemptedRevision") or "")


def check_attempt(
    obj: ObjectView, wanted: str, source: SourceState | None, unchanged_for: timedelta
) -> Unfinished | None:
    """Returns why the status is not about the revision yet. By default, that is the revision which the source has."""
    if obj.deleting or dig(obj.raw, "spec", "suspend"):
        return Unfinished(obj.key, Message(f"it is {'being deleted' if obj.deleting else 'suspended'}"), failed=True)
    if not is_request_handled(obj):
        return Unfinished(obj.key, Message("the operator has not processed its latest change yet"))
    attempted = attempted_revision(obj)
    if wanted and matches_revision(attempted, wanted):
        return None
    if source is not None and source.message:
        return Unfinished(obj.key, source.message, source.failed)
    if not wanted and (source is None or is_pinned(obj.raw) or source.revision == attempted):
        return None
    if source is not None and wanted and not matches_revision(source.revision, wanted):
        return Unfinished(obj.key, Message(f"its source is at {short_revision(source.revision)}, not {wanted}"))
    if source is not None and obj.phase == State.ERROR and unchanged_for >= FAILURE_GRACE:  # it cannot load the files
        return Unfinished(obj.key, obj.message, failed=True)
    missing = wanted or (source.revision if source else "")
    return Unfinished(obj.key, Message(f"it has not read the source {short_revision(missing)} yet"))


def check_result(obj: ObjectView, unchanged_for: timedelta) -> Unfinished | None:
    """Returns why a Component is not Ready with the revision that it has attempted."""
    if dig(obj.raw, "status", "gate", "waiting"):
        return Unfinished(obj.key, obj.message, is_held=True)
    if obj.phase == State.READY:
        return None
    return Unfinished(obj.key, obj.message, has_failed(obj.raw, unchanged_for))
