"""Completes references that a manifest writes in short. Everything that follows a reference uses this module.

A reference without a namespace means the object's own. An `Inherited` reference that the spec omits is that of another
referenced object; the operator records it in the status (docs/reference/manifests.md).
"""

from collections.abc import Iterator, Mapping
from typing import Any, NamedTuple

from hooks.aruba.model.fields import FieldSpec, set_at
from hooks.aruba.model.kind import Kind
from hooks.aruba.model.phases import Phase
from hooks.common.kube_types.objects import Raw, raw_at

MAX_LIST_LENGTH = 100
"""Entries of a list in a spec. The CRDs accept any number, as the Go operator's do, but passes share one event loop."""


class ReferencedName(NamedTuple):
    """The object that a reference names."""

    namespace: str
    name: str

    def __str__(self) -> str:
        return f"{self.namespace}/{self.name}"


def long_form(kind: Kind, spec: Mapping[str, Any], namespace: str | None, status: Raw | None = None) -> Raw:
    """Returns a copy of the spec with complete references. Values of a wrong type stay as they are."""
    complete = dict(spec)
    for field in kind.references:
        value = _reference_value(field, spec, status)
        if value is not None:
            set_at(complete, field.name, _with_namespace(value, namespace or ""))
        elif field.seed:
            complete.pop(field.name, None)
    return complete


def _reference_value(field: FieldSpec, spec: Mapping[str, Any], status: Raw | None) -> Any:
    if field.seed and raw_at(status, "resourceID") and raw_at(status, "phase") != Phase.CREATING:
        return None
    value = raw_at(spec, field.name)
    if isinstance(value, list):  # one entry too many makes the spec invalid, so the rest does not matter
        return value[: MAX_LIST_LENGTH + 1]
    return raw_at(status, field.name) if value is None and field.inherited is not None else value


def _with_namespace(value: Any, namespace: str) -> Any:
    if isinstance(value, list):
        return [_with_namespace(item, namespace) for item in value]
    return {**value, "namespace": namespace} if isinstance(value, dict) and not value.get("namespace") else value


def named_references(
    kind: Kind, spec: Mapping[str, Any], namespace: str | None, status: Raw | None = None
) -> Iterator[tuple[FieldSpec, ReferencedName]]:
    """Yields every reference that has a name. Without the status, it yields no inherited one."""
    for field in kind.references:
        value = _reference_value(field, spec, status)
        for item in value if isinstance(value, list) else [value]:
            if isinstance(item, dict) and item.get("name"):
                yield field, ReferencedName(str(item.get("namespace") or namespace or ""), str(item["name"]))


def omitted(kind: Kind, spec: Mapping[str, Any]) -> list[FieldSpec]:
    """Returns the inherited references that a spec does not have."""
    return [field for field in kind.references if field.inherited is not None and spec.get(field.name) is None]


def source_of(kind: Kind, field: FieldSpec, spec: Mapping[str, Any]) -> str:
    """Returns the reference from whose object a field is inherited. It follows the chain to one that the spec has."""
    while field.inherited is not None and spec.get(field.name) is None:
        field = kind.by_name[field.inherited.source]
    return field.name
