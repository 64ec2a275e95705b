"""Builders for manifests with their references."""

from __future__ import annotations

from typing import Any

from hooks.aruba.kinds import discover
from tests.support.types import Object

KIND_BY_REFERENCE_FIELD = {
    field.name: field.to.kind for kind in discover() for field in kind.references if field.to is not None
}
"""The kind that each reference field names."""


def ref(name: str, namespace: str = "default") -> Object:
    return {"name": name, "namespace": namespace}


def cloud_object(kind: str, name: str, spec: Object, namespace: str = "default", **annotations: str) -> Object:
    """Returns a manifest of the group arubacloud.com. `delete_policy=` becomes the annotation `delete-policy`."""
    metadata: Object = {"name": name, "namespace": namespace}
    if annotations:
        metadata["annotations"] = {f"arubacloud.com/{key.replace('_', '-')}": text for key, text in annotations.items()}
    return {"apiVersion": "arubacloud.com/v1alpha1", "kind": kind, "metadata": metadata, "spec": spec}


def project(name: str = "prj-a", namespace: str = "default", **spec: Any) -> Object:
    return cloud_object("Project", name, {"tenant": "t-100", **spec}, namespace)


def vpc(name: str = "net-a", namespace: str = "default", **spec: Any) -> Object:
    return cloud_object("VPC", name, {"tenant": "t-100", "projectReference": ref("prj-a"), **spec}, namespace)


def spread_over_namespaces(items: list[Object], namespaces: list[str]) -> list[Object]:
    """Distributes the objects over the Namespaces in turn and corrects all references."""
    namespace_of = {(item["kind"], name_of(item)): namespaces[i % len(namespaces)] for i, item in enumerate(items)}
    for item in items:
        item["metadata"]["namespace"] = namespace_of[item["kind"], name_of(item)]
        for field, found in references(item):
            found["namespace"] = namespace_of[KIND_BY_REFERENCE_FIELD[field], found["name"]]
    return items


def references(item: Object) -> list[tuple[str, Object]]:
    """Returns every reference of an object with the name of its field."""
    found: list[tuple[str, Object]] = []
    for field, value in item["spec"].items():
        if field in KIND_BY_REFERENCE_FIELD:
            found += [(field, entry) for entry in (value if isinstance(value, list) else [value])]
    return found


def name_of(item: Object) -> str:
    return item["metadata"]["name"]
