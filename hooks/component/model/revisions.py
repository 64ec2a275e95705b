"""Reads the revisions in `status.history`."""

from collections.abc import Sequence

from hooks.component.model.status import Revision


def have_same_objects(first: Revision, second: Revision) -> bool:
    if first.content and second.content:
        return first.content == second.content
    return bool(first.manifests) and first.manifests == second.manifests  # `content` is optional


def valid_entries(history: Sequence[Revision]) -> list[Revision]:
    """Returns the entries that no other entry replaces, in the order of their use."""
    shared = {number for entry in history for number in entry.sameAs}
    latest = {entry.revision: entry for entry in history}
    return [entry for entry in history if latest[entry.revision] is entry and entry.revision not in shared]


def find_revision(history: Sequence[Revision], revision: int) -> Revision | None:
    """Returns the entry with this number, or the entry that this revision shares with a later revision."""
    return next((entry for entry in valid_entries(history) if revision in (entry.revision, *entry.sameAs)), None)
