"""Decides what a Component waits for before it takes over the objects of one with a gate.

Otherwise whoever can commit could rename a Component, leave out its gate, and change its objects. So the taker needs an
approval of its own, unless the giver's release drops the object, and the taker leaves its manifest as it is.
"""

from collections.abc import Mapping
from typing import NamedTuple

from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw, dig
from hooks.component.engine.decide.handover.offers import Giver, Offers, has_dropped
from hooks.component.engine.read.dependent import Dependent
from hooks.component.model.annotations import applied_digest
from hooks.component.model.component import Component
from hooks.component.model.gate import waiting_release
from hooks.component.model.keys import component_key_of, entry_of
from hooks.component.model.policies import AdoptionPolicy


class GatedGivers(NamedTuple):
    """The owners of objects that a Component wants, as far as their gates concern it."""

    needing_approval: Key | None = None
    """A Component whose objects may be taken only after an approval."""
    awaited: Key | None = None
    """A Component that offers objects as soon as its waiting release begins."""
    promised: frozenset[Key] = frozenset()
    """Those objects."""


def find_gated_givers(
    dependents: Mapping[Key, Dependent], owners: Mapping[Key, Giver], live: Mapping[Key, Raw], offers: Offers
) -> GatedGivers:
    """`owners` has the owner of each object that the taker has yet to write."""
    needing_approval = awaited = None
    promised = set()
    givers = {giver.uid: giver for giver, _ in owners.values()}
    promises = {uid: _find_promises(giver) for uid, giver in givers.items()}
    for key, (giver, _) in sorted(owners.items()):
        can_take = key in offers.givers or dependents[key].adoption is AdoptionPolicy.ALWAYS
        if not can_take and entry_of(key) in promises[giver.uid]:
            awaited = component_key_of(giver.raw)
            promised.add(key)
        elif not can_take:
            continue
        is_released = key in promised or has_dropped(giver, key)
        is_unchanged = applied_digest(live[key]) == dependents[key].digest
        if giver.has_gate and not (is_released and is_unchanged):
            needing_approval = component_key_of(giver.raw)
    return GatedGivers(needing_approval, awaited, frozenset(promised))


def _find_promises(giver: Component) -> frozenset[str]:
    """Returns what the waiting release drops, unless it may only wait for a giver itself, as in an exchange."""
    waiting = waiting_release(giver.raw)
    if waiting is None:
        return frozenset()
    may_wait_for_giver = bool(dig(giver.raw, "status", "pendingChange", "added"))
    if may_wait_for_giver and not (waiting.needsApproval or waiting.opensAt):
        return frozenset()
    return frozenset(waiting.dropped)
