"""Decides which objects pass from one Component to another, so that a move or a rename is a single commit.

The *giver* offers an object when its manifests no longer have it. It offers all its objects when its parent has dropped
it, or a Component above it. A parent shows that with the label `dropped`, which a user can set too.

The *taker* records the objects, and then gives all of them its owner label before it applies the first wave. The giver
never deletes an object with another label, and each write is fenced. `takers` makes sure that it does not delete the
object before that.

Either Component may be unable to update its inventory, for example because it waits for the other one. It then says in
`status.pendingChange` what it would add and drop.
"""

from collections.abc import Container, Iterable, Mapping, Sequence
from datetime import datetime, timedelta
from itertools import pairwise
from types import MappingProxyType
from typing import NamedTuple

from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw
from hooks.component.engine.decide.applying.shared_crds import uses_shared_crd
from hooks.component.engine.decide.handover.progress import guards_data, is_dropped, pending_change
from hooks.component.engine.decide.other_components.parents import are_related, has_read
from hooks.component.engine.decide.rules import find_rules
from hooks.component.engine.observe.ownership import other_owner
from hooks.component.engine.read.dependent import Dependent
from hooks.component.model.component import Component
from hooks.component.model.dependencies import qualified_source
from hooks.component.model.keys import entry_of
from hooks.component.model.kinds import COMPONENT_KIND
from hooks.component.model.owners import OwnerId, has_owner, owner_of
from hooks.component.model.parents import has_rendered
from hooks.component.model.policies import AdoptionPolicy
from hooks.component.model.status import Item, PendingChange

OFFER_TIME = timedelta(seconds=15)
"""For this long, a Component delays a pruning for the sake of a taker with another source."""
PATIENCE = timedelta(seconds=30)
"""For this long after its own change, a Component expects the other one of a hand-over to see the commit too."""
MIN_POLL_DELAY, POLL_DELAY = timedelta(seconds=0.2), timedelta(seconds=2)


class Offers(NamedTuple):
    """What the other Components mean to do with those of their objects that this one renders."""

    givers: Mapping[Key, str] = MappingProxyType({})
    """The objects that may be taken, each with the ID of the Component that offers it."""
    guarded: frozenset[Key] = frozenset()
    """Those of them whose data the giver would not have deleted without a confirmation."""
    expected: frozenset[Key] = frozenset()
    """The objects that may be offered soon, so that they are not an error yet."""
    former_names: Mapping[Key, Raw] = MappingProxyType({})
    """For the other objects: their owner, if this Component looks like its new name."""
    ancestors: frozenset[str] = frozenset()
    """The UIDs of the Components above this one, if it is about to adopt a Component."""

    def allows(self, live: Raw) -> bool:
        """Says whether the object is offered by the Component that has it now."""
        return self.givers.get(Key.of(live)) == owner_of(live)


NO_OFFERS = Offers()


class Giver(NamedTuple):
    """The owner of a contested object."""

    component: Component
    ancestors: Sequence[Component] = ()
    """Its parent, and the Components above that."""
    waiting_drops: Container[str] = ()
    """The entries of the objects that its waiting release drops."""
    waits_for_taker: bool = False
    """That release waits for nothing but the taker's, so it offers these objects already."""

    def will_drop(self, key: Key) -> bool:
        return entry_of(key) in self.waiting_drops


def find_contested(dependents: Mapping[Key, Dependent], live: Mapping[Key, Raw], owner: OwnerId) -> dict[Key, Key]:
    """Returns the dependents that belong to another Component of this cluster, each with that Component."""
    contested = {}
    for key, obj in live.items():
        dependent = dependents.get(key)
        if dependent is None or dependent.adoption is AdoptionPolicy.NEVER:
            continue
        name = other_owner(obj, owner)
        if name and not uses_shared_crd(dependent, obj, owner):
            contested[key] = name
    return contested


def find_offers(taker: Component, owners: Mapping[Key, Giver], live: Mapping[Key, Raw], now: datetime) -> Offers:
    """Returns the offers for the contested objects."""
    givers, guarded, expected, former_names = {}, set(), set(), {}
    changed_at = taker.status.revisedAt or taker.created
    is_patient = changed_at is not None and now < changed_at + PATIENCE
    takes_all = find_rules(taker.status.operation).takes_all_offers
    for key, owner in owners.items():
        giver, ancestors = owner.component, owner.ancestors
        is_dropping = has_dropped(giver, key) or (owner.waits_for_taker and owner.will_drop(key))
        is_guarded = is_dropped(giver.raw) or guards_data(giver.raw, taker.default_prune)
        is_leaving = is_dropped(giver.raw) or (takes_all and _is_dropped_above(giver, ancestors))
        if is_leaving or ((is_guarded or takes_all) and is_dropping):
            givers[key] = owner_of(live[key])
            if is_guarded or any(guards_data(above.raw, taker.default_prune) for above in ancestors if is_leaving):
                guarded.add(key)
        elif is_patient and (is_guarded or _may_see_commit_later(giver, taker)):
            expected.add(key)
        elif _looks_renamed(giver, taker):
            former_names[key] = giver.raw
    return Offers(givers, frozenset(guarded), frozenset(expected), former_names)


def has_dropped(giver: Component, key: Key) -> bool:
    """A kept object has no record. Without any records, as after a restore, the manifests may still have the object."""
    if giver.status.operation is None:
        return False
    if not giver.status.inventory and giver.status.appliedGeneration is None:
        return False
    is_recorded = any(item.key == key and item.is_needed for item in (*giver.status.inventory, *giver.hooks))
    return not is_recorded or _will_drop(giver, key)


def _will_drop(giver: Component, key: Key) -> bool:
    change = pending_change(giver.raw)
    return change is not None and entry_of(key) in change.dropped


def _is_dropped_above(giver: Component, ancestors: Sequence[Component]) -> bool:
    """A parent that takes an object of the child that it drops cannot label the child before it has the offer."""
    for child, parent in pairwise((giver, *ancestors)):
        key = Key(*COMPONENT_KIND, child.namespace, child.name)
        records = (item for item in parent.status.inventory if item.key == key and not item.deletePolicy.keeps(False))
        if is_dropped(parent.raw) or any(not item.is_needed or _will_drop(parent, key) for item in records):
            return True
    return False


def _may_see_commit_later(giver: Component, taker: Component) -> bool:
    """With the same source, the status shows that. Otherwise a conflict between unrelated Components is one at once."""
    if qualified_source(giver.raw) != qualified_source(taker.raw):
        return are_related(giver.raw, taker.raw)
    has_decided = has_rendered(giver.raw) or pending_change(giver.raw) is not None
    return not (has_decided and has_read(giver.raw, taker.status.lastAttemptedDigest))


def find_pending_change(dependents: Mapping[Key, Dependent], inventory: Iterable[Item], digest: str) -> PendingChange:
    """Compares the manifests of the Component's version `digest` with the inventory."""
    recorded = {item.key for item in inventory if item.is_needed}
    added = (key for key, dependent in dependents.items() if key not in recorded and not dependent.unmanaged)
    return PendingChange(
        processingDigest=digest,
        added=tuple(sorted(map(entry_of, added))),
        dropped=tuple(sorted(map(entry_of, recorded - dependents.keys()))),
    )


def without_offers(change: PendingChange) -> PendingChange:
    """Behind a gate, other Components keep what a release will take over, but get nothing until it has begun."""
    return change.model_copy(update={"dropped": ()})


def _looks_renamed(old: Component, new: Component) -> bool:
    """Says whether a Component that has applied nothing yet has the parent or the source of the old one."""
    if new.status.inventory:
        return False
    old_parent, new_parent = (owner_of(component.raw) for component in (old, new))
    has_same_parent = has_owner(old.raw) and old_parent == new_parent
    return has_same_parent or qualified_source(old.raw) == qualified_source(new.raw)


def find_predecessor(keys: Iterable[Key], dropped: Iterable[Component]) -> Component | None:
    """Returns the dropped Component of whose objects a new one renders more than half, which makes it a rename."""
    rendered = set(keys)
    for component in dropped:
        needed = {item.key for item in component.status.inventory if item.is_needed}
        if 2 * len(needed & rendered) > len(needed):
            return component
    return None
