"""Tells child Components with labels that their parent is rolled back, or has dropped them.

A child of a parent that is rolled back applies the guards of a rollback too. A dropped child offers its objects to
other Components (`handover`). A Component above this one gets the label `root` before this one applies its manifest.

A rollback can reach a child through its spec, its Blueprint, its Flux source or a Secret with values. So all children
get a label before any other object is written, and lose it before the next upgrade writes anything. A child reads its
labels again after it has read new inputs, so the pass that applies them knows the label.
"""

from collections.abc import Iterable, Iterator

from hooks.common.kube_types.objects import Raw, is_deleting
from hooks.component.engine.decide.handover.progress import is_dropped
from hooks.component.engine.decide.pruning.keep_or_delete import DeleteReason, Verdict, decide_deletion
from hooks.component.engine.decide.rules import Guard
from hooks.component.engine.decide.steps import Snapshot, Step, WriteAction
from hooks.component.engine.read.dependent import Dependent
from hooks.component.model.kinds import COMPONENT_KIND
from hooks.component.model.names import APPROVE, DROPPED, PARENT_ROLLBACK, ROOT
from hooks.component.model.owners import is_owned_by, is_root
from hooks.component.model.status import Item


def label_children(records: Iterable[Item], snapshot: Snapshot) -> Iterator[Step]:
    """Yields the steps that add or remove the labels."""
    for item in records:
        live = snapshot.live.get(item.key) if item.key[:2] == COMPONENT_KIND else None
        if live and live["metadata"].get("uid") in snapshot.offers.ancestors and not is_root(live):
            yield Step(WriteAction.PATCH_METADATA, item, live=live, metadata_patch={"labels": {ROOT: "true"}})
        is_child = live is not None and not snapshot.policies.is_itself_or_above(live)
        if live and is_child and is_owned_by(live, snapshot.owner) and not is_deleting(live):
            wanted = {
                PARENT_ROLLBACK: _needs_rollback_label(item, live, snapshot),
                DROPPED: _needs_dropped_label(item, live, snapshot),
            }
            present = live["metadata"]["labels"]
            changes = {
                name: "true" if is_set else None for name, is_set in wanted.items() if is_set != (name in present)
            }
            if changes:
                yield Step(WriteAction.PATCH_METADATA, item, live=live, metadata_patch={"labels": changes})


def _needs_dropped_label(item: Item, live: Raw, snapshot: Snapshot) -> bool:
    """A label that a user has set is kept until the manifests have the child again, or the child is orphaned."""
    if item.is_needed or _is_orphaned(item, live, snapshot):
        return False
    return is_dropped(live) or snapshot.rules.takes_all_offers


def _needs_rollback_label(item: Item, live: Raw, snapshot: Snapshot) -> bool:
    """A child that is about to be orphaned gets none, because nothing would remove it."""
    if Guard.CHILDREN not in snapshot.rules.guard:
        return False
    return item.is_needed or not _is_orphaned(item, live, snapshot)


def _is_orphaned(item: Item, live: Raw, snapshot: Snapshot) -> bool:
    return decide_deletion(DeleteReason.PRUNE, item, live, snapshot.policies).verdict is Verdict.NO


def with_labels(dependent: Dependent, snapshot: Snapshot) -> Dependent:
    """Adds the labels to the manifest of a Component, so that a new one has them and an update does not remove them.

    An approval in the manifest is left out. It would not count, and would overwrite that of a person.
    """
    if dependent.key[:2] != COMPONENT_KIND:
        return dependent
    meta = dependent.body["metadata"]
    meta = meta | {"annotations": {name: text for name, text in meta["annotations"].items() if name != APPROVE}}
    dependent = dependent._replace(body=dependent.body | {"metadata": meta})
    live = snapshot.live.get(dependent.key)
    if live and is_root(live):
        label = ROOT
    elif Guard.CHILDREN in snapshot.rules.guard and not (live and snapshot.policies.is_itself_or_above(live)):
        label = PARENT_ROLLBACK
    else:
        return dependent
    labels = (meta.get("labels") or {}) | {label: "true"}
    return dependent._replace(body=dependent.body | {"metadata": meta | {"labels": labels}})
