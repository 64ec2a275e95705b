"""Says which data the deletion of an object destroys. `keep_or_delete` makes that a part of each decision."""

from typing import NamedTuple

from hooks.common.kube_types.confirmed_data import Identity
from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw
from hooks.common.text import list_first
from hooks.component.engine.decide.handover.progress import has_handed_over_data
from hooks.component.engine.observe.ownership import NO_PVCS, OwnedPvcs
from hooks.component.engine.read.described import find_switch, has_handed_over
from hooks.component.model.descriptions import Kinds
from hooks.component.model.kinds import COMPONENT_KIND, CRD, deletes_pvcs


class DataLoss(NamedTuple):
    """The data that is lost with one object. It is false only if it is known that none is lost."""

    objects: tuple[Key, ...] = ()
    """The objects whose data is destroyed: the deleted object, and those that it owns or contains."""
    unknown: bool = False
    """Data may be lost, but that could not be checked."""
    detail: str = ""
    """Says where the data is, or why it is not lost."""

    def __bool__(self) -> bool:
        return bool(self.objects) or self.unknown

    @property
    def label(self) -> str:
        """The words with which every preview marks the loss."""
        if self.objects:
            return "WITH ITS DATA"
        return "POSSIBLY WITH DATA" if self.unknown else ""

    def describe(self) -> str:
        return "; ".join(filter(None, (self.label, self.detail)))


NO_LOSS = DataLoss()
RESOURCE_IS_KEPT = DataLoss(detail="its resource is kept")
RESOURCE_IS_RENAMED = DataLoss(detail="its resource passes to the new name")
CHILD_DECIDES = DataLoss(unknown=True)
"""The loss of a child Component. A preview replaces it with what the deletion of the child would do."""


def counts_as_data(live: Raw, kinds: Kinds, pvcs: OwnedPvcs = NO_PVCS) -> bool:
    """Says whether the rules for data apply to the object, even if `find_loss` finds that its data would survive.

    By default, the PVCs of a StatefulSet outlive it.
    """
    return kinds[Key.of(live)[:2]].data or takes_pvcs_along(live, pvcs)


def takes_pvcs_along(live: Raw, pvcs: OwnedPvcs) -> bool:
    """Says whether PVCs are deleted too. A StatefulSet's policy counts even before the owner references are set."""
    return bool(pvcs) or deletes_pvcs(live, "whenDeleted")


def find_loss(live: Raw, kinds: Kinds, pvcs: OwnedPvcs) -> DataLoss:
    """Returns the data that is lost if the object is deleted."""
    key = Key.of(live)
    description = kinds[key[:2]]
    if not pvcs.items and find_switch(description.orphanedBy, live):
        return RESOURCE_IS_KEPT
    if pvcs.is_empty or not counts_as_data(live, kinds, pvcs):
        return NO_LOSS
    if pvcs.items:
        return DataLoss((key, *map(Key.of, pvcs.items)), detail=describe_pvcs(live, pvcs))
    if key[:2] == COMPONENT_KIND:
        return NO_LOSS if has_handed_over_data(live) else CHILD_DECIDES
    if contents := [Key.of(obj) for obj in pvcs.contents if find_loss(obj, kinds, NO_PVCS)]:
        return DataLoss((key, *contents), detail=f"it contains {list_first(list(map(str, contents)))}")
    if key[:2] == CRD or has_handed_over(key, live, kinds):  # the operator deletes no CRD that has objects
        return NO_LOSS
    if pvcs.unknown and not (description.data or deletes_pvcs(live, "whenDeleted")):
        return DataLoss(unknown=True, detail=f"{key} may own PersistentVolumeClaims, which could not be checked")
    return DataLoss((key,), detail=describe_pvcs(live, NO_PVCS))


def identify_lost(live: Raw, loss: DataLoss, pvcs: OwnedPvcs) -> list[Identity]:
    """Returns the objects that a list must name for this loss. A child Component checks its own objects."""
    if not loss or Key.of(live)[:2] == COMPONENT_KIND:
        return []
    inner = (obj for obj in (*pvcs.items, *pvcs.contents) if Key.of(obj) in loss.objects)
    return [Identity.of(obj) for obj in (live, *inner)]


def describe_pvcs(live: Raw, pvcs: OwnedPvcs) -> str:
    """Names the PVCs that would be deleted with the object. Returns an empty text if there are none."""
    if pvcs.items:
        return f"{Key.of(live)} owns {list_first([str(Key.of(pvc)) for pvc in pvcs.items])}"
    if pvcs.unknown:
        return f"{Key.of(live)} may own PersistentVolumeClaims, which this Component has no permission to check"
    return f"{Key.of(live)} owns its PersistentVolumeClaims" if takes_pvcs_along(live, pvcs) else ""
