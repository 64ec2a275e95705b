"""Describes the kinds Component, Blueprint and BlueprintVersion for the manifest writers."""

from typing import Any

from hooks.common.kube_types.objects import Raw
from hooks.component.manifests import samples
from hooks.component.model.blueprint import BlueprintSpec, BlueprintStatus, BlueprintVersionSpec
from hooks.component.model.conversion.gate import GatedRelease
from hooks.component.model.names import GROUP, VERSION
from hooks.component.model.spec import SELECTABLE_NAMES, SELECTABLE_NAMESPACES, ComponentSpec
from hooks.component.model.status import ComponentStatus
from hooks.manifests import ServedKind, custom_resource_definition
from hooks.manifests.schema import Schema, strip_keyword, structural_schema
from hooks.manifests.served_kind import printer_column

_AGE = printer_column("Age", ".metadata.creationTimestamp", "date")
_WITHOUT_ENUMS = ("inventory", "operation", "gate", "approvals")


def crds() -> list[Raw]:
    """Returns the CustomResourceDefinition of each kind."""
    return [custom_resource_definition(GROUP, VERSION, kind) for kind in served_kinds()]


def served_kinds() -> tuple[ServedKind, ...]:
    """Describes each kind. Blueprints need a status subresource, or Metacontroller does not start their controller."""
    component = ServedKind(
        names=_crd_names("Component"),
        columns=[
            printer_column("State", ".status.state"),
            printer_column("Reason", '.status.conditions[?(@.type=="Ready")].reason'),
            _AGE,
            printer_column("Message", '.status.conditions[?(@.type=="Ready")].message', priority=1),
            # Scripts select a column by its position, also with -o wide, so new columns come last.
            printer_column("Revision", ".status.shortRevisions.applied"),
            printer_column("Attempted", ".status.shortRevisions.attempted"),
            printer_column("Unconfirmed", ".status.unconfirmed[0]"),
            printer_column("Waiting", ".status.gate.waitsFor"),
        ],
        spec=strip_keyword(structural_schema(ComponentSpec), "default"),
        status=_component_status(),
        samples=samples.COMPONENTS,
        selectable=[
            *(f".spec.sourceRef.{field}.name" for field in SELECTABLE_NAMES),
            *(f".spec.sourceRef.{field}.namespace" for field in SELECTABLE_NAMESPACES),
            ".status.sourceRef.artifact.url",
        ],
    )
    spec = structural_schema(BlueprintSpec)
    status = structural_schema(BlueprintStatus)
    blueprint = ServedKind(
        names=_crd_names("Blueprint"), columns=[_AGE], spec=spec, status=status, samples=samples.BLUEPRINTS
    )
    version_spec = structural_schema(BlueprintVersionSpec)
    version = ServedKind(
        names=_crd_names("BlueprintVersion"), columns=[_AGE], spec=version_spec, selectable=[".spec.blueprint"]
    )
    return component, blueprint, version


def _crd_names(kind: str) -> dict[str, Any]:
    singular = kind.lower()
    return {"kind": kind, "listKind": f"{kind}List", "plural": f"{singular}s", "singular": singular}


def _component_status() -> Schema:
    """Returns the schema of a Component's status.

    `observedGeneration` is -1 by default. Otherwise some tools regard a new Component without a status as ready.
    Inventory and operation have no enums: they must stay valid if another version of the operator wrote them.
    """
    schema = strip_keyword(structural_schema(ComponentStatus), "default")
    fields = schema["properties"]
    gate, converted = fields["gate"]["properties"], strip_keyword(structural_schema(GatedRelease), "default")
    gate["running"] = gate["waiting"]["properties"]["release"] = converted
    fields = fields | {name: strip_keyword(fields[name], "enum") for name in _WITHOUT_ENUMS}
    return {**schema, "properties": fields, "default": {"observedGeneration": -1}}
