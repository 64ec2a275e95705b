"""Makes the revert of a commit undo a rename, and keeps it from losing data whose deletion still waits.

Kubernetes cannot cancel a deletion. So an object that the Component has pruned, and that is back in the manifests, gets
the annotation `back-in-source`. Both of our operators then pause the deletion until an `undelete`. An object that a
person has deleted does not get the annotation, because that person expects a new object.

The operator does not undo the deletion itself. That means replacing the object, which needs a journal outside of the
object, and a stateless webhook has none.
"""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace

from hooks.common.advice import Message
from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw, is_deleting
from hooks.common.kube_types.tool_keys import BACK_IN_SOURCE
from hooks.common.text import list_first
from hooks.component.engine.decide.pruning.data_loss import counts_as_data
from hooks.component.engine.decide.steps import Plan, Snapshot, Step, annotation_step
from hooks.component.engine.observe.ownership import describe_deletion, reported_message
from hooks.component.engine.read.dependent import Dependent
from hooks.component.engine.read.described import former_key, has_handed_over, resource_id
from hooks.component.model import remedies
from hooks.component.model.digest import digest
from hooks.component.model.helm import annotations_of
from hooks.component.model.kinds import is_custom
from hooks.component.model.messages import explain
from hooks.component.model.owners import is_owned_by
from hooks.component.model.status import Item


def with_reverted_renames(snapshot: Snapshot, inventory: Iterable[Item]) -> dict[Key, Dependent]:
    """Returns the dependents. If the manifests drop a renamed object and have its former name, it is renamed back."""
    dependents, kinds = dict(snapshot.dependents), snapshot.policies.kinds
    for key in (item.key for item in inventory if item.key not in snapshot.dependents):
        live, rename = snapshot.live.get(key), kinds[key[:2]].rename
        if live is None or rename is None or not is_owned_by(live, snapshot.owner):
            continue
        former = former_key(key, live, kinds)
        if former and former in dependents and former.namespace == key.namespace:
            dependents[former] = _renamed_back(dependents[former], key, rename.source, snapshot)
    return dependents


def _renamed_back(dependent: Dependent, dropped: Key, annotation: str, snapshot: Snapshot) -> Dependent:
    """Returns the manifest with the annotation of a rename, unless its object has a resource of its own."""
    key, kinds = dependent.key, snapshot.policies.kinds
    annotated, live = dependent.with_annotations({annotation: dropped.name}), snapshot.live.get(key)
    if live is None or former_key(key, live, kinds) == dropped:
        return annotated
    if resource_id(key, live, kinds) and not has_handed_over(key, live, kinds):
        return dependent
    return annotated._replace(digest=digest(annotated.body))  # it was not pruned yet, and needs an update


def pause_reverted_deletions(inventory: Iterable[Item], snapshot: Snapshot) -> Iterator[Step]:
    """Yields the steps that pause a deletion, or let it continue if the manifests have dropped the object again.

    They must come before the records are updated, because only the old record shows that the object was pruned.
    """
    for item, live in _find_pausable(inventory, snapshot):
        is_wanted = item.key in snapshot.dependents
        if is_wanted and not item.is_needed and not is_paused(live):
            yield annotation_step(item, live, {BACK_IN_SOURCE: "true"})
        elif not is_wanted and is_paused(live):
            yield annotation_step(item, live, {BACK_IN_SOURCE: None})


def plan_paused_deletion(inventory: Sequence[Item], snapshot: Snapshot) -> Plan:
    """Plans the deletion of a Component that is back in the source of its parent. Without data, it may continue."""
    unpaused = ((item, live) for item, live in _find_pausable(inventory, snapshot) if not is_paused(live))
    if steps := tuple(annotation_step(item, live, {BACK_IN_SOURCE: "true"}) for item, live in unpaused):
        return Plan(tuple(inventory), steps=steps)
    owned = (live for live in snapshot.live.values() if is_owned_by(live, snapshot.owner))
    data = sorted(str(Key.of(live)) for live in owned if counts_as_data(live, snapshot.policies.kinds))
    if not data:
        return Plan(tuple(inventory))
    cause = f"the source of the parent has this Component again, and the deletion would destroy {list_first(data)}"
    fault = explain(cause, snapshot.advisor.for_component(remedies.UNDELETE))
    return Plan(tuple(inventory), faults=(fault,), blocked=True)


def describe_needed_deletion(live: Raw) -> Message:
    """Describes an object that is being deleted although the manifests have it.

    If its operator has paused the deletion, the first advice of that operator says how to cancel it.
    """
    advice = reported_message(live).advice[:1] if is_paused(live) else ()
    if not advice or advice[0].destroys_data:
        return describe_deletion(live, "it is created again")
    return replace(describe_deletion(live), advice=advice)


def is_paused(live: Raw) -> bool:
    return BACK_IN_SOURCE in annotations_of(live)


def _find_pausable(inventory: Iterable[Item], snapshot: Snapshot) -> Iterator[tuple[Item, Raw]]:
    """Yields the own objects with data that are being deleted. Kubernetes' own kinds would ignore the annotation."""
    kinds = snapshot.policies.kinds
    for item in inventory:
        if not is_custom(item.key):
            continue
        live = snapshot.live.get(item.key)
        if live is None or not is_deleting(live) or not is_owned_by(live, snapshot.owner):
            continue
        if counts_as_data(live, kinds) and not has_handed_over(item.key, live, kinds):
            yield item, live
