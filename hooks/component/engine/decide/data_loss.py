"""Says which data the deletion of an object destroys. `protection` makes that a part of each decision."""

from typing import NamedTuple

from hooks.common.kube_types.objects import Raw
from hooks.common.text import MAX_LISTED, list_first
from hooks.component.engine.observe.ownership import NO_PVCS, OwnedPvcs
from hooks.component.engine.read.described import find_switch, has_handed_over
from hooks.component.engine.read.handover import has_handed_over_data
from hooks.component.engine.read.workloads import values_at
from hooks.component.model.descriptions import Kinds, may_hold_data
from hooks.component.model.kinds import COMPONENT_KIND, CRD, deletes_pvcs
from hooks.component.model.policies import DeletePolicy
from hooks.component.model.status import Key


class DataLoss(NamedTuple):
    """The data that is lost with one object. It is false only if it is known that none is lost."""

    objects: tuple[Key, ...] = ()
    """The objects whose data is destroyed: the deleted object, and the PVCs that it owns."""
    unknown: bool = False
    """Data may be lost, but that could not be checked."""
    detail: str = ""
    """Says where the data is, or why it is not lost."""
    named: tuple[Key, ...] = ()
    """The objects of a child Component that `detail` names."""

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
    if not counts_as_data(live, kinds, pvcs):
        return NO_LOSS
    if pvcs.items:
        return DataLoss((key, *map(Key.of, pvcs.items)), detail=describe_pvcs(live, pvcs))
    if key[:2] == COMPONENT_KIND:
        return _find_loss_of_child(live, kinds)
    if key[:2] == CRD or has_handed_over(key, live, kinds):  # the operator deletes no CRD that has objects
        return NO_LOSS
    if pvcs.unknown and not (description.data or deletes_pvcs(live, "whenDeleted")):
        return DataLoss(unknown=True, detail=f"{key} may own PersistentVolumeClaims, which could not be checked")
    return DataLoss((key,), detail=describe_pvcs(live, NO_PVCS))


def _find_loss_of_child(child: Raw, kinds: Kinds) -> DataLoss:
    """Judges by the child's records. Without any, as after a restore, the child may still own objects."""
    if has_handed_over_data(child):
        return NO_LOSS
    records = list(values_at(child, "status", "inventory", "*"))
    if not records:
        return DataLoss(unknown=True, detail="its status lists no objects")
    keeping = (DeletePolicy.ORPHAN, DeletePolicy.ORPHAN_ON_DELETE)
    deleted = (record for record in records if record.get("deletePolicy") not in keeping)
    keys = (Key(*(record.get(name, "") for name in Key._fields)) for record in deleted)
    possible = sorted(key for key in keys if may_hold_data(key) and key[:2] != CRD)
    if not possible:
        return NO_LOSS
    certain = [key for key in possible if kinds[key[:2]].data and key[:2] != COMPONENT_KIND]
    detail = f"it has {list_first(list(map(str, certain or possible)))}"
    loss = DataLoss((Key.of(child),), detail=detail) if certain else DataLoss(unknown=True, detail=detail)
    return loss._replace(named=tuple((certain or possible)[:MAX_LISTED]))


def describe_pvcs(live: Raw, pvcs: OwnedPvcs) -> str:
    """Names the PVCs that would be deleted with the object. Returns an empty text if there are none."""
    if pvcs.items:
        return f"{Key.of(live)} owns {list_first([str(Key.of(pvc)) for pvc in pvcs.items])}"
    if pvcs.unknown:
        return f"{Key.of(live)} may own PersistentVolumeClaims, which this Component has no permission to check"
    return f"{Key.of(live)} owns its PersistentVolumeClaims" if takes_pvcs_along(live, pvcs) else ""
