"""Decides what a Component waits for before it takes over the objects of one with a gate.

Without this, any committer could rename a Component, leave out its gate, and change its objects. So the taker needs an
approval of its own, unless the giver's release drops the object, and the taker leaves its manifest as it is. If the
taker has no windows, those of the giver apply to that release.
"""

from collections.abc import Mapping
from typing import NamedTuple

from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw
from hooks.component.engine.decide.handover.offers import Giver, Offers, has_dropped
from hooks.component.engine.decide.handover.progress import pending_change
from hooks.component.engine.read.dependent import Dependent
from hooks.component.model.annotations import applied_digest
from hooks.component.model.component import Component
from hooks.component.model.dependencies import has_failed
from hooks.component.model.gate import waiting_release
from hooks.component.model.keys import component_key_of
from hooks.component.model.parents import has_rendered
from hooks.component.model.policies import AdoptionPolicy
from hooks.component.model.spec import ReleaseRules


class GatedGivers(NamedTuple):
    """The owners of objects that a Component wants, as far as their gates concern it."""

    needing_approval: Key | None = None
    """A Component whose objects may be taken only after an approval."""
    awaited: Key | None = None
    """A Component that offers objects as soon as its waiting release begins."""
    promised: frozenset[Key] = frozenset()
    """Those objects."""
    rules: ReleaseRules | None = None
    """The rules of the Component that needs the approval."""


def find_gated_givers(
    dependents: Mapping[Key, Dependent], owners: Mapping[Key, Giver], live: Mapping[Key, Raw], offers: Offers
) -> GatedGivers:
    """`owners` has the owner of each object that the taker has yet to write."""
    needing_approval = awaited = rules = None
    promised = set()
    for key, owner in sorted(owners.items()):
        giver = owner.component
        if (owner.will_drop(key) or _is_before_gate(giver)) and not (owner.waits_for_taker or key in offers.givers):
            awaited = component_key_of(giver.raw)
            promised.add(key)
        elif not (key in offers.givers or dependents[key].adoption is AdoptionPolicy.ALWAYS):
            continue
        is_released = key in promised or has_dropped(giver, key) or (owner.waits_for_taker and owner.will_drop(key))
        is_unchanged = applied_digest(live[key]) == dependents[key].digest
        if giver.has_gate and not (is_released and is_unchanged):
            needing_approval, rules = component_key_of(giver.raw), giver.gate.rules
    return GatedGivers(needing_approval, awaited, frozenset(promised), rules)


def _is_before_gate(giver: Component) -> bool:
    """Says whether a release has yet to reach the gate, and so to say what it drops. It may depend on the taker."""
    is_announced = pending_change(giver.raw) is not None and waiting_release(giver.raw) is None
    return giver.has_gate and is_announced and not (has_failed(giver.raw) or has_rendered(giver.raw))
