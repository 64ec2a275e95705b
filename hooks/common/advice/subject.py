"""`Subject`, the object that advice is about, and `Applier`, the tool that applies its manifest."""

from __future__ import annotations

from collections.abc import Mapping
from enum import StrEnum
from types import MappingProxyType
from typing import Any, NamedTuple

from hooks.common.advice.message import ObjectName
from hooks.common.kube_types.tool_keys import (
    APP_INSTANCE,
    ARGO_INSTANCE,
    ARGO_MANAGERS,
    ARGO_TRACKING_ID,
    COMPONENT_OWNER,
    FLUX_KEPT_MANAGER,
    FLUX_KUSTOMIZATION,
    FLUX_RELEASE,
    HELM_RELEASE,
    KEPT_MANAGER,
)


class Tool(StrEnum):
    HAND = "hand"
    HELM = "helm"
    """A release of Helm, or a HelmRelease of Flux."""
    COMPONENT = "component"
    CHART = "chart"
    """A Component whose source is a chart. Only the Component operator can tell that from `COMPONENT`."""
    FLUX = "flux"
    ARGO_CD = "argo-cd"


_MANIFESTS = MappingProxyType(
    {
        Tool.HAND: "its manifest",
        Tool.HELM: "the values of the Helm release {}",
        Tool.COMPONENT: "the manifests of Component {}",
        Tool.CHART: "the values or spec.postBuild.patches of Component {}",
        Tool.FLUX: "the source of the Flux Kustomization {}",
        Tool.ARGO_CD: "the source of the Argo CD Application {}",
    }
)
_KEPT_MANAGERS = MappingProxyType(
    {Tool.COMPONENT: KEPT_MANAGER, Tool.CHART: KEPT_MANAGER, Tool.FLUX: FLUX_KEPT_MANAGER}
)


class Applier(NamedTuple):
    """The tool that applies an object, and the name of its release, Component, Kustomization or Application."""

    tool: Tool = Tool.HAND
    name: str = ""

    @classmethod
    def of(cls, metadata: Mapping[str, Any]) -> Applier:
        """Returns the tool that has marked an object. A Component comes first: it may have taken the object over."""
        labels, annotations = metadata.get("labels") or {}, metadata.get("annotations") or {}
        if owner := annotations.get(COMPONENT_OWNER):
            return cls(Tool.COMPONENT, "/".join(owner.split("/")[-2:]))
        for tool, found, (namespace, name) in (
            (Tool.FLUX, labels, FLUX_KUSTOMIZATION),
            (Tool.HELM, labels, FLUX_RELEASE),
            (Tool.HELM, annotations, HELM_RELEASE),
        ):
            if found.get(name):
                return cls(tool, "/".join(filter(None, (found.get(namespace), found[name]))))
        application = annotations.get(ARGO_TRACKING_ID, "").partition(":")[0] or labels.get(ARGO_INSTANCE)
        managers = (entry.get("manager") for entry in metadata.get("managedFields") or ())
        if not application and any(manager in ARGO_MANAGERS for manager in managers):
            application = labels.get(APP_INSTANCE)
        return cls(Tool.ARGO_CD, application) if application else cls()

    @property
    def prunes_without_asking(self) -> bool:
        """Whether the tool deletes an object as soon as its manifest is missing. A finalizer cannot tell that from a
        deletion by hand, so the operators ask before they destroy the data of such an object.
        """
        return self.tool in (Tool.FLUX, Tool.ARGO_CD, Tool.HELM)

    @property
    def manifests(self) -> str:
        """Says where a lasting change of the object is made."""
        return _MANIFESTS[self.tool].format(self.name)

    @property
    def kubectl_flags(self) -> tuple[str, ...]:
        """The flags with which a change by kubectl outlasts the next apply, which removes kubectl's own fields."""
        return (f"--field-manager={_KEPT_MANAGERS[self.tool]}",) if self.tool in _KEPT_MANAGERS else ()


class Subject(NamedTuple):
    """What advice must know about an object."""

    key: ObjectName
    applier: Applier = Applier()
    annotations: Mapping[str, str] = MappingProxyType({})
    deleting: bool = False
    cluster: str = ""
    """Describes its cluster, unless the reader's kubectl already uses that."""

    @classmethod
    def of(cls, group: str, kind: str, metadata: Mapping[str, Any]) -> Subject:
        """Returns the subject for the metadata of a live object."""
        key = ObjectName(kind, metadata.get("namespace") or "", metadata.get("name") or "", group)
        annotations = metadata.get("annotations") or {}
        return cls(key, Applier.of(metadata), annotations, bool(metadata.get("deletionTimestamp")))

    @property
    def arguments(self) -> tuple[str, ...]:
        """The words that name the object for kubectl and for our commands."""
        kind, namespace, name, group = self.key
        resource = ".".join(filter(None, (kind.lower(), group)))
        return (f"{resource}/{name}", *(("-n", namespace) if namespace else ()))
