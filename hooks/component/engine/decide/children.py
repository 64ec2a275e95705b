"""Tells child Components that their parent is rolled back, so that they apply the guards of a rollback too.

A rollback can reach a child through its spec, its Blueprint, its Flux source or a Secret with values. So all children
get a label before any other object is written, and lose it before the next upgrade writes anything. A child stores each
change in its status before it applies that change, so the pass that applies it has read the label.
"""

from collections.abc import Iterable, Iterator

from hooks.common.kube_types.objects import Raw
from hooks.component.engine.decide.protection import DeleteReason, Verdict, may_delete
from hooks.component.engine.decide.steps import Snapshot, Step, WriteAction
from hooks.component.engine.observe.ownership import is_deleting, is_owned_by
from hooks.component.engine.read.dependent import Dependent
from hooks.component.model.kinds import COMPONENT_KIND
from hooks.component.model.names import PARENT_ROLLBACK
from hooks.component.model.status import Item


def label_children(records: Iterable[Item], snapshot: Snapshot) -> Iterator[Step]:
    """Yields the steps that add or remove the label."""
    for item in records:
        live = snapshot.live.get(item.key) if item.key[:2] == COMPONENT_KIND else None
        if live and is_owned_by(live, snapshot.owner) and not is_deleting(live):
            wanted = _needs_label(item, live, snapshot)
            if wanted != (PARENT_ROLLBACK in live["metadata"]["labels"]):
                patch = {"labels": {PARENT_ROLLBACK: "true" if wanted else None}}
                yield Step(WriteAction.PATCH_METADATA, item, live=live, metadata_patch=patch)


def _needs_label(item: Item, live: Raw, snapshot: Snapshot) -> bool:
    """A child that is about to be orphaned gets none, because nothing would remove it."""
    if snapshot.deleting or not snapshot.policies.guards_children:
        return False
    return item.is_needed or may_delete(DeleteReason.PRUNE, item, live, snapshot.policies) is not Verdict.NO


def with_rollback_label(dependent: Dependent, snapshot: Snapshot) -> Dependent:
    """Adds the label to the manifest of a child, so that a new child has it and an update does not remove it."""
    if dependent.key[:2] != COMPONENT_KIND or not snapshot.policies.guards_children:
        return dependent
    meta = dependent.body["metadata"]
    labels = (meta.get("labels") or {}) | {PARENT_ROLLBACK: "true"}
    return dependent._replace(body=dependent.body | {"metadata": meta | {"labels": labels}})
