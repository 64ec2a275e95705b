"""Builds the CustomResourceDefinition of a kind. Called by `files` and by local mode."""

from collections.abc import Iterable, Iterator
from typing import Any, get_args

from pydantic import BaseModel

from hooks.aruba.kinds import discover
from hooks.aruba.manifests.cel_rules import own_rules, transition_rules
from hooks.aruba.manifests.descriptions import describe_for_components, describe_schedule_for_components
from hooks.aruba.manifests.samples import samples
from hooks.aruba.manifests.schedule import describe_schedule
from hooks.aruba.model.fields import FieldSpec
from hooks.aruba.model.kind import Kind, Names
from hooks.aruba.model.marks import Column, To
from hooks.aruba.model.phases import GROUP, VERSION
from hooks.aruba.model.schema import Ref
from hooks.aruba.schedules.model import SCHEDULE, has_schedules
from hooks.common.kube_types.kind_description import KIND_DESCRIPTION
from hooks.manifests import ServedKind, custom_resource_definition
from hooks.manifests.schema import PRESERVE_UNKNOWN, VALIDATIONS, Schema, node_at, structural_schema
from hooks.manifests.served_kind import printer_column

CATEGORY = "aruba"


def crds(kinds: Iterable[Kind]) -> list[dict[str, Any]]:
    """Returns one CustomResourceDefinition for each kind, and that of BackupSchedule if its group is among them."""
    served = tuple(kinds)
    schedules = [custom_resource_definition(GROUP, VERSION, schedule_kind())] if has_schedules(served) else []
    return [*map(crd, served), *schedules]


def schedule_kind() -> ServedKind:
    annotations = {KIND_DESCRIPTION: describe_schedule_for_components().to_json()}
    return describe_schedule(_crd_names(SCHEDULE))._replace(annotations=annotations)


def crd(kind: Kind) -> dict[str, Any]:
    return custom_resource_definition(GROUP, VERSION, describe_kind(kind))


def describe_kind(kind: Kind) -> ServedKind:
    """Returns the description of a kind for the manifest writers."""
    return describe_manifest(kind)._replace(
        columns=printer_columns(kind),
        status=status_schema(kind),
        samples=samples(kind),
        annotations={KIND_DESCRIPTION: describe_for_components(kind, discover()).to_json()},
    )


def describe_manifest(kind: Kind) -> ServedKind:
    """Returns only what the validation of a manifest needs. The fields of the status take much longer to describe."""
    status = {"type": "object", PRESERVE_UNKNOWN: True, "default": _new_status()}
    return ServedKind(_crd_names(kind.names), [], spec_schema(kind), status, transition_rules(kind))


def _new_status() -> dict[str, int]:
    """`observedGeneration` is -1 by default. Otherwise some tools regard a new object without a status as ready."""
    return {"observedGeneration": -1}


def spec_schema(kind: Kind) -> Schema:
    """Returns the schema of `spec`, with the kind's own CEL rules."""
    rules = own_rules(kind)
    schema = structural_schema(kind.spec)
    for field in kind.fields:
        if field.keyed is not None:
            keys = {"x-kubernetes-list-type": "map", "x-kubernetes-list-map-keys": [field.keyed.key]}
            node_at(schema, field.name).update(keys)
    return {**schema, VALIDATIONS: rules} if rules else schema


def status_schema(kind: Kind) -> Schema:
    """Returns the schema of `status`: the kind's model, and the IDs of the referenced resources."""
    schema = structural_schema(kind.status)
    properties = schema["properties"]
    list_map = {"x-kubernetes-list-type": "map", "x-kubernetes-list-map-keys": ["type"]}
    conditions = {**properties.pop("conditions"), **list_map}
    ids = {field.id_field: _id_schema(field) for field in kind.references if not field.seed}
    for field in kind.references:
        if field.inherited is not None:
            text = f"The reference derived from spec.{field.inherited.source}, if the spec omits {field.name}."
            properties[field.name] = {**structural_schema(Ref), "description": text}
    for field in kind.keyed:
        text = f"The items of spec.{field.name} that the operator created, with date and request. It removes no others."
        properties[field.owned_items_field] = {"description": text, "type": "array", "items": {"type": "string"}}
    all_properties = {**properties, **ids, "conditions": conditions}
    return {**schema, "default": _new_status(), "properties": all_properties}


def _crd_names(names: Names) -> dict[str, Any]:
    return {
        "kind": names.kind,
        "listKind": f"{names.kind}List",
        "plural": names.plural,
        "singular": names.singular,
        "shortNames": [names.short, names.long_short],
        "categories": [CATEGORY],
    }


def _id_schema(field: FieldSpec) -> Schema:
    to = field.target_kind
    if field.many:
        text = f"IDs of the cloud resources that spec.{field.name} refers to ({to})."
        return {"description": text, "type": "array", "items": {"type": "string"}}
    return {"description": f"ID of the cloud resource that spec.{field.name} refers to ({to}).", "type": "string"}


def printer_columns(kind: Kind) -> list[dict[str, Any]]:
    """Returns the columns: first the state, then the kind's own columns, the age, and the message.

    A message has any length, and kubectl cuts nothing. So only `-o wide` shows it, where it moves no other column.
    """
    return [
        printer_column("Phase", ".status.phase"),
        printer_column("Ready", '.status.conditions[?(@.type=="Ready")].status'),
        printer_column("Reason", '.status.conditions[?(@.type=="Ready")].reason'),
        printer_column("State", ".status.cloudState", priority=1),
        *_declared_columns(kind.spec, ".spec"),
        *_declared_columns(kind.status, ".status"),
        printer_column("Resource ID", ".status.resourceID", priority=1),
        printer_column("Age", ".metadata.creationTimestamp", "date"),
        printer_column("Message", ".status.message", priority=1),
        *_declared_columns(kind.spec, ".spec", trailing=True),
        *_declared_columns(kind.status, ".status", trailing=True),
    ]


def _declared_columns(model: type[BaseModel], path: str, *, trailing: bool = False) -> Iterator[dict[str, Any]]:
    for name, info in model.model_fields.items():
        leaf = ".name" if any(isinstance(mark, To) for mark in info.metadata) else ""
        for mark in info.metadata:
            if isinstance(mark, Column) and mark.trailing == trailing:
                yield printer_column(mark.name, f"{path}.{name}{leaf}", mark.type, mark.priority)
        for inner in (info.annotation, *get_args(info.annotation)):
            if isinstance(inner, type) and issubclass(inner, BaseModel):
                yield from _declared_columns(inner, f"{path}.{name}", trailing=trailing)
