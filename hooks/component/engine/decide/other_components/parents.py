"""Decides whether a child Component must wait for its parent before it applies a new revision of their common source.

One commit can change both the files of a child and its spec, which the parent applies. The child and the parent read
that commit at the same time, so the child would otherwise apply the new files with its old values, path or Namespace.
"""

from datetime import timedelta

from hooks.common.kube_types.objects import Raw, dig
from hooks.component.model.annotations import applied_digest
from hooks.component.model.component import ready_reason
from hooks.component.model.gate import waiting_release
from hooks.component.model.keys import component_key_of, entry_of
from hooks.component.model.parents import follows_same_source, has_rendered, is_pinned, parent_of, record_of
from hooks.component.model.status import Phase, Reason, State

MAX_PARENT_WAIT = timedelta(seconds=30)
"""A parent that has not rendered the revision after this time must not hold up its children any longer."""


def are_related(component: Raw, other: Raw) -> bool:
    """Says whether the Components are parent and child, or siblings."""
    parent, other_parent = parent_of(component), parent_of(other)
    are_siblings = parent is not None and parent == other_parent
    return are_siblings or parent == component_key_of(other) or other_parent == component_key_of(component)


def has_read(component: Raw, digest: str | None) -> bool:
    """Says whether the status is about the Component's current spec, and about the files with this digest."""
    is_current = dig(component, "status", "observedGeneration") == component["metadata"].get("generation")
    is_restarting = ready_reason(component) == Reason.RESTARTING
    return is_current and not is_restarting and dig(component, "status", "lastAttemptedDigest") == digest


def must_wait_for_parent(child: Raw, parent: Raw, digest: str | None, waited: timedelta, timeout: timedelta) -> bool:
    """Says whether the parent may still change or delete the child. `digest` is that of the child's new files."""
    if not follows_same_source(parent, child):
        return False
    if not _has_decided(parent, digest):
        has_attempted = dig(parent, "status", "lastAttemptedDigest") == digest
        has_failed = has_attempted and dig(parent, "status", "state") == State.ERROR
        return not has_failed and waited < MAX_PARENT_WAIT
    record = record_of(component_key_of(child), parent)
    if not record or record.get("digest") == applied_digest(child):
        return False
    # The parent has dropped the child, holds its new spec back in a wave, or has written it since the child was read.
    return waited < (timeout if record.get("phase") == Phase.SCHEDULED_FOR_APPLICATION else MAX_PARENT_WAIT)


def has_yet_to_read(child: Raw, parent: Raw, digest: str | None) -> bool:
    """Says whether a child is about to read the files that its parent has, so that its status says nothing yet."""
    is_following = not (is_pinned(child) or dig(child, "spec", "suspend")) and follows_same_source(parent, child)
    is_child = parent_of(child) == component_key_of(parent)
    return is_child and is_following and dig(child, "status", "lastAttemptedDigest") != digest


def is_held_by_parent(child: Raw, parent: Raw, digest: str | None) -> bool:
    """Says whether the parent has a waiting release that changes the child, or has yet to apply that release to it.

    The same holds while an earlier wave of the parent waits at the gate of another child.
    """
    if not follows_same_source(parent, child):
        return False
    name = component_key_of(child)
    waiting = waiting_release(parent)
    if waiting and entry_of(name) in waiting.children:
        return True
    was_held: bool = dig(child, "status", "gate", "waiting", "heldBy") == component_key_of(parent).path
    if not _has_decided(parent, digest):
        return was_held
    waits_for_other_child = has_rendered(parent) and ready_reason(parent) == Reason.WAITING_FOR_RELEASE
    if not (was_held or waits_for_other_child):
        return False
    record = record_of(name, parent)
    return bool(record) and record.get("digest") != applied_digest(child)


def is_undecided_at_gate(child: Raw, parent: Raw, digest: str | None) -> bool:
    """Says whether a parent with a gate has yet to render these files. Its failure must not let the child pass."""
    has_gate = dig(parent, "status", "gate", "rules") is not None
    return has_gate and follows_same_source(parent, child) and not _has_decided(parent, digest)


def _has_decided(parent: Raw, digest: str | None) -> bool:
    """Says whether the status shows what the parent does with the files that have this digest."""
    has_attempted = dig(parent, "status", "lastAttemptedDigest") == digest
    return has_attempted and (has_rendered(parent) or waiting_release(parent) is not None)
