"""Decides which objects pass from one Component to another, so that a split or a rename is a single commit.

The *giver* must be in the same Namespace as the *taker*, and offers objects in two cases:

- It prunes data only after a confirmation, and its manifests no longer have the object.
- It has the label `dropped`, which its parent sets while the Component itself waits to be pruned.

The taker records the objects, and then gives all of them its owner label before it applies the first wave. The giver
never deletes an object with another label, and each write is fenced, so the two need no further agreement.

The giver must learn of a move from its own manifests. It cannot know what another Component will render, and if it
waited for the others, one broken Component could stop all pruning. A hand-over therefore needs `prune: confirm-data`,
with which dropped data waits anyway.
"""

from collections.abc import Iterable, Iterator, Mapping
from datetime import datetime, timedelta
from types import MappingProxyType
from typing import NamedTuple

from hooks.common.kube_types.objects import Raw
from hooks.component.engine.decide.dependencies import ComponentName, has_failed, qualified_source
from hooks.component.engine.decide.shared_crds import uses_shared_crd
from hooks.component.engine.observe.ownership import OwnerId, has_owner, is_deleting, is_foreign, owner_of
from hooks.component.engine.read.component import Component
from hooks.component.engine.read.dependent import Dependent
from hooks.component.engine.read.handover import guards_data, is_dropped, ready_reason
from hooks.component.model.names import OBJECT_NAME
from hooks.component.model.policies import AdoptionPolicy
from hooks.component.model.status import Key, Reason

OFFER_TIME = timedelta(seconds=15)
"""For this long, a Component does not prune what it has dropped, so that a taker gets all of it."""
PATIENCE = timedelta(seconds=30)
"""For this long after its own change, a Component expects an offer, because the giver may see the commit later."""
POLL_DELAY = timedelta(seconds=2)


class Offers(NamedTuple):
    """What the other Components of the Namespace mean to do with those of their objects that this one renders."""

    givers: Mapping[Key, str] = MappingProxyType({})
    """The objects that may be taken, each with the ID of the Component that offers it."""
    expected: frozenset[Key] = frozenset()
    """The objects that may be offered soon, so that they are not an error yet."""
    former_names: Mapping[Key, Raw] = MappingProxyType({})
    """For the other objects: their owner, if this Component looks like its new name."""

    def allows(self, live: Raw) -> bool:
        """Says whether the object is offered by the Component that has it now."""
        return self.givers.get(Key.of(live)) == owner_of(live)


NO_OFFERS = Offers()


def find_contested(dependents: Mapping[Key, Dependent], live: Mapping[Key, Raw], owner: OwnerId) -> dict[Key, str]:
    """Returns the dependents that belong to another Component of this Namespace, each with its name."""
    contested = {}
    for key, obj in live.items():
        dependent = dependents.get(key)
        if dependent is None or dependent.adoption is not AdoptionPolicy.IF_UNOWNED:
            continue
        name = sibling_owner(obj, owner)
        if name and not uses_shared_crd(dependent, obj, owner):
            contested[key] = name
    return contested


def sibling_owner(live: Raw, owner: OwnerId) -> str | None:
    """Returns the name of the object's owner, if that is another Component in the same cluster and Namespace."""
    if not is_foreign(live, owner):
        return None
    place, _, name = owner_of(live).rpartition("/")
    is_sibling = place == f"{owner.cluster}/{owner.namespace}"
    return name if is_sibling and OBJECT_NAME.fullmatch(name) else None


def find_offers(taker: Component, owners: Mapping[Key, Component], live: Mapping[Key, Raw], now: datetime) -> Offers:
    """Returns the offers for the contested objects. `owners` has the Component of each."""
    givers, expected, former_names = {}, set(), {}
    changed_at = taker.status.revisedAt or taker.created
    is_patient = changed_at is not None and now < changed_at + PATIENCE
    for key, giver in owners.items():
        is_guarded = guards_data(giver.raw, taker.default_prune)
        if is_dropped(giver.raw) or (is_guarded and _has_dropped(giver, key)):
            givers[key] = owner_of(live[key])
        elif is_guarded and is_patient:
            expected.add(key)
        elif _looks_renamed(giver, taker):
            former_names[key] = giver.raw
    return Offers(givers, frozenset(expected), former_names)


def _has_dropped(giver: Component, key: Key) -> bool:
    """A kept object has no record. Without any records, as after a restore, the manifests may still have the object."""
    if giver.status.operation is None:
        return False
    if not giver.status.inventory and giver.status.appliedGeneration is None:
        return False
    return not any(item.key == key and item.is_needed for item in (*giver.status.inventory, *giver.hooks))


def _looks_renamed(old: Component, new: Component) -> bool:
    """Says whether a Component that has applied nothing yet has the parent or the source of the old one."""
    if new.status.inventory:
        return False
    old_parent, new_parent = (owner_of(component.raw) for component in (old, new))
    has_same_parent = has_owner(old.raw) and old_parent == new_parent
    return has_same_parent or qualified_source(old.raw) == qualified_source(new.raw)


def may_block_dependency(giver: Component, dependencies: Mapping[ComponentName, Raw | None]) -> bool:
    """Says whether a dependency may be waiting for an offer of this Component, which in turn waits for it."""
    if not giver.status.inventory or not guards_data(giver.raw, giver.default_prune):
        return False
    siblings = (raw for name, raw in dependencies.items() if raw and name.namespace == giver.namespace)
    return any(has_failed(raw) or ready_reason(raw) == Reason.AWAITING_HANDOVER for raw in siblings)


def find_takeable(keys: Iterable[Key], live: Mapping[Key, Raw], offers: Offers) -> Iterator[Raw]:
    """Yields the objects that still need the taker's owner label. One that is being deleted is created again."""
    for key in keys:
        obj = live.get(key)
        if obj and offers.allows(obj) and not is_deleting(obj):
            yield obj


def find_predecessor(keys: Iterable[Key], dropped: Iterable[Component]) -> Component | None:
    """Returns the dropped Component of whose objects a new one renders more than half, which makes it a rename."""
    rendered = set(keys)
    for component in dropped:
        needed = {item.key for item in component.status.inventory if item.is_needed}
        if 2 * len(needed & rendered) > len(needed):
            return component
    return None
