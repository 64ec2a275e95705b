"""Finds the manual edits that an upgrade or a rollback has left in place, because their manifests are unchanged.

No time is compared. A release can begin long after its commit, and two writes can happen within the same second.
"""

from collections.abc import Iterable

from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw
from hooks.component.engine.decide.applying.reapply import is_exempt_from_reapply
from hooks.component.engine.decide.fields.edits import FieldChange, FieldEdit, find_edits
from hooks.component.engine.decide.fields.kept_fields import with_kept_fields
from hooks.component.engine.decide.steps import Snapshot
from hooks.component.engine.read.dependent import Dependent
from hooks.component.model.annotations import applied_digest
from hooks.component.model.gitops_annotations import is_paused
from hooks.component.model.owners import is_owned_by
from hooks.component.model.policies import UpdatePolicy
from hooks.component.model.status import Item


def find_remaining_edits(records: Iterable[Item], snapshot: Snapshot) -> tuple[Key, ...]:
    """Returns the objects that have their current manifest, and that a reapply would change."""
    if snapshot.is_installing:
        return ()
    written = (item for item in records if item.key in snapshot.live and item.key in snapshot.dependents)
    return tuple(sorted(item.key for item in written if not item.due and _is_edited(item, snapshot)))


def _is_edited(item: Item, snapshot: Snapshot) -> bool:
    dependent, live = snapshot.dependents[item.key], snapshot.live[item.key]
    if applied_digest(live) != dependent.digest:
        return False
    is_left_alone = dependent.create_only or dependent.tracks_result or is_paused(live)
    if is_left_alone or is_exempt_from_reapply(dependent.reconcile, live) or not is_owned_by(live, snapshot.owner):
        return False
    dependent = with_kept_fields(dependent, item, snapshot).dependent
    edits = find_edits(live, dependent.body, item.lastAppliedAt, dependent.instructions)
    return any(_is_reverted(edit, dependent, live) for edit in edits)


def _is_reverted(edit: FieldEdit, dependent: Dependent, live: Raw) -> bool:
    """A removed field shows only in a part that has been read. For the keys of `data`, the managers suffice."""
    is_corrected_soon = dependent.corrects_drift and not edit.by_controller
    if is_corrected_soon or any(edit.is_within(pointer, live) for pointer in dependent.ignored):
        return False
    if edit.change is FieldChange.ADDED:
        return edit.reclaimed and dependent.update is not UpdatePolicy.SSA_MERGE
    if not edit.manager and edit.path[0] == "f:spec" and live["metadata"].get("generation") == 1:
        return False  # nobody has changed the spec, so admission has removed the field
    return bool(edit.manager) or edit.path[0][2:] in live or (edit.path[0] == "f:data" and len(edit.path) == 2)
