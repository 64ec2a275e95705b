"""Decides which dropped objects wait for the objects that have not been ready with their manifest (`past_readiness`).

A dropped object waits for whatever may still use it, and for an object that may be its successor. An object that waits
is a user in turn. Where the relations are unknown, all objects of the same change count as related.

Nothing waits that has no external resource yet, or that is in the way of its successor (`early_pruning`). With
`spec.wait: false`, only data waits once everything is written. `PrunePlanner` deletes the rest, with all its guards.
"""

from collections.abc import Sequence

from hooks.component.engine.decide.pruning.early_pruning import find_in_the_way
from hooks.component.engine.decide.pruning.inventory_verdicts import find_dropped
from hooks.component.engine.decide.steps import Plan, Snapshot
from hooks.component.engine.observe.ownership import is_deleting
from hooks.component.engine.observe.relations import Relations
from hooks.component.engine.read.described import has_handed_over, lacks_resource
from hooks.component.model.descriptions import target_kind
from hooks.component.model.kinds import COMPONENT_KIND, RUN_KINDS, SERVING_KINDS, is_custom
from hooks.component.model.status import Item, Key, Phase


def find_awaited(plan: Plan, starting: Sequence[Item], snapshot: Snapshot, holds_all: bool = False) -> dict[Key, Key]:
    """Returns the dropped objects that wait, each with the `starting` object for which it waits."""
    unneeded = [item for item in plan.inventory if not item.is_needed]
    existing = (item for item in unneeded if item.key in snapshot.live and not is_deleting(snapshot.live[item.key]))
    remaining = {item.key: item for item in existing if not _is_uncreated(item.key, snapshot)}
    in_the_way = find_in_the_way(plan, find_dropped(unneeded, snapshot), snapshot)
    rule, awaited = _WaitRule(plan.inventory, snapshot), {}
    pending = [(item, item.key) for item in reversed(starting)]
    while pending and remaining:
        other, cause = pending.pop()
        for item in list(remaining.values()):
            comes_later = not other.is_needed and other.deleteOrder < item.deleteOrder
            if comes_later or (item.key not in in_the_way and (holds_all or rule.must_wait(item, other))):
                awaited[item.key] = cause
                pending.append((remaining.pop(item.key), cause))
    return {key: cause for key, cause in awaited.items() if not plan.all_written or snapshot.has_data(key)}


def _is_uncreated(key: Key, snapshot: Snapshot) -> bool:
    """The old object of a rename has no resource either, but its successor may still need it to take over."""
    live, kinds = snapshot.live[key], snapshot.policies.kinds
    is_renamed = key in snapshot.policies.renamed or has_handed_over(key, live, kinds)
    return lacks_resource(key, live, kinds) and not is_renamed


class _WaitRule:
    """Relates a dropped object to another one, which is either starting, or dropped and waiting."""

    def __init__(self, inventory: Sequence[Item], snapshot: Snapshot) -> None:
        self._snapshot = snapshot
        self._kinds = snapshot.policies.kinds
        self._relations = Relations(snapshot.live, snapshot.dependents, self._kinds)
        self._needed = [item for item in inventory if item.is_needed]

    def must_wait(self, item: Item, other: Item) -> bool:
        if item.key in self._snapshot.policies.renamed:
            return True
        if self._has_changed_with(item, other) and not self._are_relations_known(item, other):
            return True
        return self._may_use(other, item) or (other.is_needed and self._may_succeed(other.key, item.key))

    def _has_changed_with(self, item: Item, other: Item) -> bool:
        """Says whether the other object has changed when this one was dropped, or later. A child's files count too."""
        if other.phase is Phase.SCHEDULED_FOR_APPLICATION or (other.is_needed and other.key[:2] == COMPONENT_KIND):
            return True
        changed_at = other.since or other.lastAppliedAt
        return changed_at is None or item.since is None or changed_at >= item.since

    def _are_relations_known(self, item: Item, other: Item) -> bool:
        """Anything may be the successor of data. And a successor may need the rest of its change in order to work."""
        if not (self._is_described(item.key) and self._is_described(other.key)) or self._snapshot.has_data(item.key):
            return False
        return not any(new.key[:2] == item.key[:2] and self._has_changed_with(item, new) for new in self._needed)

    def _may_use(self, user: Item, item: Item) -> bool:
        """The old Pods of a workload, or the resource of a changed object, may use what its manifest does not name."""
        is_new = user.is_needed and user.phase is Phase.CREATING and user.readyWith is None
        key, kind, relations = item.key, user.key[:2], self._relations
        if not self._is_described(user.key):
            may_run = not is_new or kind in RUN_KINDS or is_custom(user.key)
            return self._snapshot.has_data(key) or (may_run and not self._is_described(key))
        if not user.is_needed:  # it also needs the parts that were dropped with it, such as its group's rules
            wholes = {user.key, *relations.used[user.key]} if self._has_changed_with(item, user) else {user.key}
            return key in relations.needed_by(user.key) or bool(relations.parents[key] & wholes)
        references = (*self._kinds[kind].partOf, *self._kinds[kind].uses)
        had_reference = not is_new and any(target_kind(kind, reference) == key[:2] for reference in references)
        return had_reference or key in relations.needed_by(user.key)

    def _may_succeed(self, new: Key, old: Key) -> bool:
        """An object without data has its successor in its own parent, such as its security group, if that stays."""
        if not self._is_described(old):
            return new[:2] == old[:2] or {new[:2], old[:2]} <= SERVING_KINDS or is_custom(old)
        parents = self._relations.parents
        staying = {parent for parent in parents[old] if parent in self._snapshot.dependents}
        may_be_anywhere = self._snapshot.has_data(old) or new not in self._snapshot.live
        return new[:2] == old[:2] and (may_be_anywhere or staying <= parents[new])

    def _is_described(self, key: Key) -> bool:
        return key[:2] in self._kinds.related
