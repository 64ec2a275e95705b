"""`Subject`, the object that advice is about, and `Applier`, the tool that applies its manifest."""

from __future__ import annotations

from collections.abc import Mapping
from enum import StrEnum
from types import MappingProxyType
from typing import Any, NamedTuple

from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.tool_keys import (
    APP_INSTANCE,
    APPLY_SET,
    ARGO_INSTANCE,
    ARGO_MANAGERS,
    ARGO_TRACKING_ID,
    COMPONENT_OWNER,
    FLUX_KEPT_MANAGER,
    FLUX_KUSTOMIZATION,
    FLUX_RELEASE,
    HELM_RELEASE,
    KEPT_MANAGER,
    NON_PRUNING_MANAGERS,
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
    OTHER = "other"
    """An ApplySet, or a tool of which only the field manager is known, such as Terraform or Pulumi."""


_MANIFESTS = MappingProxyType(
    {
        Tool.HAND: "its manifest",
        Tool.HELM: "the values of the Helm release {}",
        Tool.COMPONENT: "the manifests of Component {}",
        Tool.CHART: "the values or spec.postBuild.patches of Component {}",
        Tool.FLUX: "the source of the Flux Kustomization {}",
        Tool.ARGO_CD: "the source of the Argo CD Application {}",
        Tool.OTHER: "the manifests of {}",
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
        if not application and _find_argo_manager(metadata):
            application = labels.get(APP_INSTANCE)
        if application:
            return cls(Tool.ARGO_CD, application)
        if labels.get(APPLY_SET):
            return cls(Tool.OTHER, "its ApplySet")
        if manager := _find_applying_manager(metadata):
            return cls(Tool.OTHER, f"the field manager {manager}")
        return cls()

    @property
    def prunes_without_asking(self) -> bool:
        """Whether the tool may delete an object as soon as its manifest is missing. A finalizer cannot tell that from
        a deletion by hand, so the operators ask before they destroy the data of such an object.
        """
        return self.tool not in (Tool.HAND, Tool.COMPONENT, Tool.CHART)

    @property
    def manifests(self) -> str:
        """Says where a lasting change of the object is made."""
        return _MANIFESTS[self.tool].format(self.name)

    @property
    def kubectl_flags(self) -> tuple[str, ...]:
        """The flags with which a change by kubectl outlasts the next apply, which removes kubectl's own fields."""
        return (f"--field-manager={_KEPT_MANAGERS[self.tool]}",) if self.tool in _KEPT_MANAGERS else ()


def summarize_managers(metadata: Mapping[str, Any]) -> list[dict[str, str]]:
    """Returns the shortest `managedFields` for which `Applier.of` finds the same tool."""
    managers = {"Update": _find_argo_manager(metadata), "Apply": _find_applying_manager(metadata)}
    return [{"manager": manager, "operation": operation} for operation, manager in managers.items() if manager]


def _find_argo_manager(metadata: Mapping[str, Any]) -> str:
    managers = (entry.get("manager") for entry in metadata.get("managedFields") or ())
    return next((manager for manager in managers if manager in ARGO_MANAGERS), "")


def _find_applying_manager(metadata: Mapping[str, Any]) -> str:
    """Returns the field manager of a tool that has applied the object on the server side, or an empty string.

    A controller that adds a label to somebody else's object does not prune it, so only the managers of the spec count.
    If nobody manages a spec, as for a Namespace, the metadata is all that a tool can have applied.
    """
    entries = [entry for entry in metadata.get("managedFields") or () if not entry.get("subresource")]
    of_spec = [entry for entry in entries if "f:spec" in (entry.get("fieldsV1") or ())]
    for entry in of_spec or entries:
        if entry.get("operation") == "Apply" and entry.get("manager") not in NON_PRUNING_MANAGERS:
            return str(entry.get("manager"))
    return ""


class Subject(NamedTuple):
    """What advice must know about an object."""

    key: Key
    applier: Applier = Applier()
    annotations: Mapping[str, str] = MappingProxyType({})
    deleting: bool = False
    cluster: str = ""
    """Describes its cluster, unless the reader's kubectl already uses that."""

    @classmethod
    def of(cls, group: str, kind: str, metadata: Mapping[str, Any]) -> Subject:
        """Returns the subject for the metadata of a live object."""
        key = Key(group, kind, metadata.get("namespace") or "", metadata.get("name") or "")
        annotations = metadata.get("annotations") or {}
        return cls(key, Applier.of(metadata), annotations, bool(metadata.get("deletionTimestamp")))

    @property
    def arguments(self) -> tuple[str, ...]:
        """The words that name the object for kubectl and for our commands."""
        group, kind, namespace, name = self.key
        resource = ".".join(filter(None, (kind.lower(), group)))
        return (f"{resource}/{name}", *(("-n", namespace) if namespace else ()))
