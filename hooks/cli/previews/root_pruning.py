"""Finds the Components and the data that Flux or Argo CD may prune, because a checkout no longer has their manifests.

The inventory of a Flux Kustomization lists what it has applied. Without one, only Components and PVCs are found, by the
marks of the tool that has applied the checkout's Components.
"""

from collections.abc import AsyncIterator, Container, Iterator, Sequence
from pathlib import PurePosixPath
from typing import NamedTuple

from hooks.cli.previews.checkout import CheckoutRoots
from hooks.common.advice import Message, Tool
from hooks.common.advice.subject import Applier
from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw, is_deleting
from hooks.common.kube_types.results import RequestFailed, if_readable
from hooks.component.engine.decide.pruning.data_loss import DataLoss, find_loss
from hooks.component.engine.observe.access import ApiAccess
from hooks.component.engine.observe.kinds import read_kinds
from hooks.component.engine.observe.owned_pvcs import PvcFinder
from hooks.component.engine.observe.ownership import NO_PVCS, OwnedPvcs
from hooks.component.model.descriptions import Kinds, default_kinds, may_hold_data
from hooks.component.model.flux import KUSTOMIZATION, FluxObject
from hooks.component.model.gitops_annotations import FLUX_PRUNE
from hooks.component.model.helm import annotations_of
from hooks.component.model.keys import component_key_of
from hooks.component.model.kinds import COMPONENT_KIND, CRD, PVC
from hooks.component.model.owners import OwnerId
from hooks.component.planning.changes import ChangeVerb, ObjectChange, Wave
from hooks.component.planning.plan import ComponentPlan
from hooks.component.sources.flux import FluxSource

_ASKS = "Without a consent in advance, its data then waits for a confirmation"
_TOOL_NAMES = {Tool.FLUX: "the Flux Kustomization", Tool.ARGO_CD: "the Argo CD Application"}


class RootPruning(NamedTuple):
    components: list[ComponentPlan]
    changes: list[ObjectChange]
    """The deletions of other objects with data."""
    notes: list[str]


class PruningFinder:
    """`components` are those in the cluster. What cannot be read becomes a note."""

    def __init__(self, checkout: CheckoutRoots, components: Sequence[Raw], access: ApiAccess) -> None:
        self._checkout = checkout
        self._components = components
        self._access = access
        self._keys = {obj.key for obj in checkout.objects}
        self._notes: list[str] = []

    async def find(self) -> RootPruning:
        kustomizations = await self._read_kustomizations()
        inspected = {applier for applier, found in kustomizations.items() if self._applies_checkout(found)}
        pruning = {applier: kustomizations[applier] for applier in inspected if kustomizations[applier].prunes}
        present = (raw for raw in self._components if Key.of(raw) in self._keys)
        uninspected = {applier for applier in map(_applier_of, present) if applier.tool in _TOOL_NAMES} - inspected
        pruners = {*pruning, *uninspected}

        missing = (raw for raw in self._components if Key.of(raw) not in self._keys)
        removed = [raw for raw in missing if _applier_of(raw) in pruners and not _is_exempt(raw)]
        objects = await self._list_pvcs() if uninspected else []
        objects = [obj for obj in objects if _applier_of(obj) in uninspected and self._is_missing(Key.of(obj))]
        for applier, kustomization in sorted(pruning.items()):
            objects += [obj async for obj in self._read_missing(kustomization) if _applier_of(obj) == applier]
        changes = await self._describe_losses(objects, inspected)

        for applier in sorted(uninspected):
            self._notes.append(f"apart from Components and PVCs, the plan does not show what {_name(applier)} prunes")
        self._notes += self._note_components_of_other_appliers({*inspected, *uninspected})
        return RootPruning(list(map(_plan_removed, removed)), changes, self._notes)

    async def _read_kustomizations(self) -> dict[Applier, FluxObject]:
        resources, client = self._access
        resource = resources.find(KUSTOMIZATION.group, KUSTOMIZATION.kind)
        listed = await if_readable(client.list(resource)) if resource else []
        found = map(FluxObject, listed or ())
        return {Applier(Tool.FLUX, obj.key.path): obj for obj in found}

    def _applies_checkout(self, kustomization: FluxObject) -> bool:
        """Says whether all manifests of the Kustomization are in the planned folder, and in this cluster."""
        inventory, path = kustomization.inventory, PurePosixPath(str(kustomization.get("path") or "").lstrip("/"))
        if inventory is None or kustomization.get("kubeConfig") or not path.is_relative_to(self._checkout.folder):
            return False
        namespace = kustomization.get("sourceRef.namespace") or kustomization.key.namespace
        source = FluxSource(namespace, kustomization.get("sourceRef.name"), kustomization.get("sourceRef.kind"))
        has_same_source = source in self._checkout.local_files(self._components).sources
        return has_same_source or any(key[:2] == COMPONENT_KIND for key in inventory & self._keys)

    def _is_missing(self, key: Key) -> bool:
        """A manifest without a Namespace gets that of the tool, which may differ from the plan's."""
        return self._keys.isdisjoint((key, key._replace(namespace=self._checkout.namespace)))

    async def _list_pvcs(self) -> list[Raw]:
        resources, client = self._access
        resource = resources.find(*PVC)
        try:
            return await client.list(resource, metadata_only=True) if resource else []
        except RequestFailed as error:
            self._notes.append(f"the plan does not show which PVCs Flux or Argo CD prunes: {error}")
            return []

    async def _read_missing(self, kustomization: FluxObject) -> AsyncIterator[Raw]:
        """Yields the objects of the inventory that may have data, and that the checkout lacks."""
        resources, client = self._access
        for key in sorted(kustomization.inventory or ()):
            resource = resources.find(key.group, key.kind)
            if resource and may_hold_data(key) and key[:2] != COMPONENT_KIND and self._is_missing(key):
                try:
                    live = await client.get(resource, key.namespace, key.name)
                except RequestFailed as error:
                    self._notes.append(f"{kustomization.key} may prune {key}, which cannot be read: {error}")
                    continue
                if live:
                    yield live

    async def _describe_losses(self, objects: Sequence[Raw], inspected: Container[Applier]) -> list[ObjectChange]:
        pruned = [obj for obj in objects if not (_is_exempt(obj) or is_deleting(obj))]
        kinds = await if_readable(read_kinds(*self._access)) if pruned else None
        finder, changes = PvcFinder(OwnerId("", ""), (), *self._access), []
        for live in pruned:
            applier = _applier_of(live)
            loss = await _read_loss(live, kinds or default_kinds(), finder)
            if not loss:
                continue
            is_certain = applier in inspected and not self._checkout.notes  # a note names files that were left out
            loss = loss if is_certain else DataLoss(unknown=True, detail=loss.detail)
            cause = f"the checkout does not have it, so {_name(applier)} {'prunes' if is_certain else 'may prune'} it"
            change = ObjectChange(Wave(True, 0), ChangeVerb.DELETE, Key.of(live), live, loss=loss)
            is_ours = Key.of(live)[:2] == COMPONENT_KIND or default_kinds()[Key.of(live)[:2]].external
            changes.append(change._replace(remarks=(loss.describe(), f"{cause}. {_ASKS}" if is_ours else cause)))
        return changes

    def _note_components_of_other_appliers(self, known: Container[Applier]) -> Iterator[str]:
        """Such a Component renders a folder of the checkout. Its own manifest may be in another repository."""
        for raw in self._checkout.find_appliers(self._components):
            applier = _applier_of(raw)
            if applier.tool in _TOOL_NAMES and applier not in known and Key.of(raw) not in self._keys:
                yield (
                    f"the checkout has no manifest of {Key.of(raw)}. If this commit removes that manifest, "
                    f"{_name(applier)} may delete the Component. {_ASKS}"
                )


async def _read_loss(live: Raw, kinds: Kinds, finder: PvcFinder) -> DataLoss:
    key = Key.of(live)
    if key[:2] == CRD:  # unlike the operator, these tools also delete a CRD that has objects
        return DataLoss(unknown=True, detail="all objects of its kind are deleted with it")
    try:
        await finder.find([live] if key.namespace and key[:2] != PVC else [])
    except RequestFailed:
        return find_loss(live, kinds, OwnedPvcs(unknown=True))
    return find_loss(live, kinds, finder.found.get(key, NO_PVCS))


def _plan_removed(component: Raw) -> ComponentPlan:
    cause = f"the checkout does not have it, so {_name(_applier_of(component))} may delete it WITH ITS DATA"
    return ComponentPlan(component_key_of(component), unknown=Message(cause), is_leaving=True)


def _applier_of(live: Raw) -> Applier:
    return Applier.of(live["metadata"])


def _is_exempt(live: Raw) -> bool:
    marks = {**(live["metadata"].get("labels") or {}), **annotations_of(live)}
    return _applier_of(live).tool is Tool.FLUX and marks.get(FLUX_PRUNE) == "disabled"


def _name(applier: Applier) -> str:
    return f"{_TOOL_NAMES[applier.tool]} {applier.name}"
