"""Finds the Kustomizations and HelmReleases that a new Component replaces, and what it would lose of them.

Equal objects do not prove that a takeover changes nothing. The settings of Flux decide what a later commit may do, and
an object that the Component does not render would be left without an owner.
"""

from __future__ import annotations

import posixpath
from collections.abc import Collection, Iterator, Mapping
from typing import NamedTuple

from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw
from hooks.common.kube_types.results import RequestRefused
from hooks.common.text import list_first, one_line
from hooks.component.controllers.ports import PassContext
from hooks.component.controllers.takeover.helm_release import HelmRelease, find_release, read_release_objects
from hooks.component.engine.observe.access import ApiAccess, if_permitted
from hooks.component.model.component import Component
from hooks.component.model.flux import APPLIED_KINDS, HELM_RELEASE, KUSTOMIZATION, AppliedKind, FluxObject
from hooks.component.model.policies import ComponentDeletePolicy
from hooks.component.model.spec import ComponentSpec, PostBuild
from hooks.component.sources.flux import FluxSource
from hooks.component.sources.registry import find_source


class Loss(NamedTuple):
    replaced: Key
    effect: str
    """What the takeover would do, such as `leave out ConfigMap shop/settings of Kustomization flux-system/shop`."""


class ReplacedReader:
    """Reads in the Component's Namespace as the operator, and in others only what the Component may read."""

    def __init__(self, context: PassContext) -> None:
        self._component, self._spec = context.component, context.component.checked_spec
        self._target, self._ports = context.target, context.ports

    async def find_losses(self, rendered: Collection[Key], live: Mapping[Key, Raw], is_chart: bool) -> list[Loss]:
        """`live` are those of the rendered objects that exist."""
        marks = (kind.applier_of(obj) for obj in live.values() for kind in APPLIED_KINDS.values())
        losses: list[Loss] = []
        replaced: list[FluxObject] = []
        for key in sorted(set(filter(None, marks))):
            try:
                found = await self._get(key)
            except RequestRefused as error:
                losses.append(Loss(key, f"replace {key} without comparing it ({one_line(error.failure.text)})"))
                continue
            if found:
                replaced.append(FluxObject(found))
        similar = replaced or await self._find_similar(HELM_RELEASE if is_chart else KUSTOMIZATION)
        account = self._spec.serviceAccountName or self._ports.options().default_service_account
        for flux in similar:
            applied = await self._read_objects(flux)
            effects = list(_lost_settings(flux, self._component, self._spec, account, is_chart))
            # A manifest can name a Namespace although its kind has none, and kustomize adds one to unknown kinds.
            lacking = sorted(
                key for key in applied if key not in rendered and key._replace(namespace="") not in rendered
            )
            if lacking:
                effects.append(f"leave out {list_first(list(map(str, lacking)))} of {flux.key}")
            losses += (Loss(flux.key, effect) for effect in effects)
        return losses

    async def find_release(self, name: str, files: Mapping[str, str | bytes]) -> HelmRelease | None:
        """Reads the last record of the Component's release, also from the `storageNamespace` of its HelmRelease."""
        own, found = self._component.namespace, await self._list_installed(HELM_RELEASE)
        target = self._spec.namespace or own
        stored = (
            flux.storage_namespace for flux in found if (flux.release_name, flux.target_namespace) == (name, target)
        )
        return await find_release(name, (target, *stored, own), files, self._target.client)

    async def _get(self, key: Key) -> Raw | None:
        client = self._ports.client if key.namespace == self._component.namespace else self._target.local_client
        return await ApiAccess(await client.resources(), client).get(key)

    async def _find_similar(self, kind: AppliedKind) -> list[FluxObject]:
        """Finds the replaced object if no label names it, as when all objects are rendered into another Namespace."""
        installed = await self._list_installed(kind)
        same_name = [flux for flux in installed if flux.key.name == self._component.name]
        return same_name or [flux for flux in installed if flux.get("suspend") and self._has_same_folder(flux)]

    async def _list_installed(self, kind: AppliedKind) -> list[FluxObject]:
        client = self._ports.client
        resources = await client.resources()
        resource = resources.find(kind.group, kind.kind)
        listed = await if_permitted(client.list(resource, namespace=self._component.namespace)) if resource else None
        found = map(FluxObject, listed or ())
        return [flux for flux in found if flux.inventory or flux.get("history", "status")]

    def _has_same_folder(self, flux: FluxObject) -> bool:
        namespace = flux.get("sourceRef.namespace") or flux.key.namespace
        source = FluxSource(namespace, flux.get("sourceRef.name"), flux.get("sourceRef.kind"))
        folders = {posixpath.normpath((path or "").strip("/")) for path in (flux.get("path"), self._spec.path)}
        return source == find_source(self._component.namespace, self._spec.sourceRef) and len(folders) == 1

    async def _read_objects(self, flux: FluxObject) -> Collection[Key]:
        if (inventory := flux.inventory) is not None or flux.kind is KUSTOMIZATION:
            return inventory or ()
        namespaces = flux.target_namespace, flux.storage_namespace
        return await read_release_objects(flux.release_name, namespaces, self._target.client)


def _lost_settings(
    flux: FluxObject, component: Component, spec: ComponentSpec, account: str, is_chart: bool
) -> Iterator[str]:
    """Yields a phrase for each protecting setting that has no counterpart, with the field that provides one."""
    key, same_namespace = flux.key, flux.key.namespace == component.namespace
    if not flux.get("suspend"):
        yield f"compete with {key}, which is not suspended"
    if not (flux.prunes and flux.deletes) and spec.deletePolicy is not ComponentDeletePolicy.ORPHAN:
        yield f"later delete objects that {key} keeps (set spec.deletePolicy to Orphan)"
    if (wanted := flux.get("serviceAccountName")) and not (same_namespace and account == wanted):
        yield f"not act as the ServiceAccount {key.namespace}/{wanted} as {key} does (set spec.serviceAccountName)"
    if flux.get("decryption") and not spec.decryption:
        yield f"not decrypt files as {key} does (set spec.decryption)"
    secret = spec.kubeConfig and spec.kubeConfig.secretRef.name
    if flux.get("kubeConfig") and not (secret and same_namespace and secret == flux.get("kubeConfig.secretRef.name")):
        yield f"not use the kubeconfig of {key} (set spec.kubeConfig)"
    yield from _other_target(flux, component, spec, is_chart)


def _other_target(flux: FluxObject, component: Component, spec: ComponentSpec, is_chart: bool) -> Iterator[str]:
    """Yields a phrase if the Component has another Namespace or release name than the object of Flux."""
    namespace = (spec.postBuild or PostBuild()).targetNamespace or spec.namespace or component.namespace
    if (flux.kind is HELM_RELEASE or flux.get("targetNamespace")) and namespace != flux.target_namespace:
        field = "spec.namespace" if is_chart else "spec.postBuild.targetNamespace"
        yield f"use the Namespace {namespace}, but {flux.key} uses {flux.target_namespace} (set {field})"
    if flux.kind is HELM_RELEASE and is_chart and (spec.name or component.name) != flux.release_name:
        yield f"install another release than {flux.release_name} of {flux.key} (set spec.name)"
