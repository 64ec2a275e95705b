"""Reduces related objects to the fields that passes read. The other fields take most of the time and memory."""

from __future__ import annotations

from typing import Any, TypedDict

from hooks.common.kube_types.objects import dig
from hooks.common.kube_types.tool_keys import TOOL_KEYS


class _Skipped(TypedDict):
    """An object whose members the parser skips."""


_ManagedParts = TypedDict("_ManagedParts", {"f:spec": _Skipped}, total=False)


class FieldManager(TypedDict, total=False):
    """What tells whether a tool has applied the object: who has written in which way, and whether to the spec."""

    manager: Any
    operation: Any
    subresource: Any
    fieldsV1: _ManagedParts | None


class SlimMetadata(TypedDict, total=False):
    """All metadata. `managedFields` lacks the single fields, so that the parser skips them."""

    name: Any
    namespace: Any
    generateName: Any
    uid: Any
    resourceVersion: Any
    generation: Any
    creationTimestamp: Any
    deletionTimestamp: Any
    deletionGracePeriodSeconds: Any
    labels: Any
    annotations: Any
    finalizers: Any
    ownerReferences: Any
    managedFields: list[FieldManager] | None


class SlimObject(TypedDict, total=False):
    """The fields of custom resources, workloads, Namespaces, ConfigMaps and Secrets."""

    apiVersion: Any
    kind: Any
    metadata: SlimMetadata
    spec: Any
    status: Any
    type: Any
    data: Any
    binaryData: Any


def trim_metadata(raw: Any, group: str) -> Any:
    """Removes what no pass reads from another object, and returns it.

    These are `managedFields`, and the labels and annotations outside of the operator's API group and its subdomains,
    except those that say which tool applies the object.
    """
    meta = dig(raw, "metadata")
    if isinstance(meta, dict):
        meta.pop("managedFields", None)
        for field in ("labels", "annotations"):
            if isinstance(found := meta.get(field), dict):
                meta[field] = {key: value for key, value in found.items() if group in key or key in TOOL_KEYS}
    return raw
