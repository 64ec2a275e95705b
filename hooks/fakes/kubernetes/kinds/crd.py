"""The kind CustomResourceDefinition: its schema, its validation, and the resources that a CRD defines."""

import re
from collections.abc import Iterable

from hooks.fakes.kubernetes.kinds.builders import ANY, BOOLEAN, TEXT, default_to, fields, list_of, record, required
from hooks.fakes.kubernetes.kinds.resources import Column, Resource
from hooks.fakes.kubernetes.kinds.table import path_column
from hooks.fakes.kubernetes.objects import Object, metadata
from hooks.fakes.kubernetes.schema.field_errors import FieldError, field_error, immutable_error, invalid_value
from hooks.fakes.kubernetes.schema.schema import compile_schema

GROUP = "apiextensions.k8s.io"
TABLE = f"customresourcedefinitions.{GROUP}"
CLEANUP_FINALIZER = "customresourcecleanup.apiextensions.k8s.io"
_VERSION_NAME = re.compile(r"v?([0-9]*)(alpha|beta)?([0-9]*)")
_ANY_OBJECT: Object = {"type": "object", **ANY}
_NAMES = fields("plural singular kind listKind", shortNames=list_of(TEXT), categories=list_of(TEXT))
_COLUMN = required("name type jsonPath", fields("name type jsonPath format description", numbers="priority"))
_VERSION = fields(
    "name deprecationWarning",
    flags="served storage deprecated",
    schema=record(openAPIV3Schema=_ANY_OBJECT),
    subresources=record(status=_ANY_OBJECT, scale=_ANY_OBJECT),
    additionalPrinterColumns=list_of(_COLUMN),
    selectableFields=list_of(fields("jsonPath")),
)
_SPEC = record(
    group=TEXT,
    names=required("plural kind", _NAMES),
    scope={**TEXT, "enum": ["Cluster", "Namespaced"]},
    versions=list_of(required("name served storage", _VERSION)),
    conversion=default_to({"strategy": "None"}, _ANY_OBJECT),
    preserveUnknownFields=BOOLEAN,
)
SCHEMA: Object = {
    **required("spec", record(spec=required("group names scope versions", _SPEC), status=_ANY_OBJECT)),
    "description": "CustomResourceDefinition represents a resource that should be exposed on the API server.",
}


def validate_crd(new: Object, old: Object | None) -> Iterable[FieldError]:
    """Yields the errors that the schema cannot detect, for example in CEL rules and column paths."""
    spec = new.get("spec") or {}
    names = spec.get("names") or {}
    expected = f"{names.get('plural')}.{spec.get('group')}"
    if metadata(new).get("name") != expected:
        yield invalid_value("metadata.name", metadata(new).get("name"), 'must be spec.names.plural+"."+spec.group')
    if sum(1 for version in spec.get("versions") or () if version.get("storage")) != 1:
        yield field_error("spec.versions", "FieldValueInvalid", "must have exactly one storage version")
    if (spec.get("conversion") or {}).get("strategy", "None") != "None":
        yield field_error("spec.conversion.strategy", "FieldValueForbidden", "webhook conversion is not supported here")
    if old is not None and (old.get("spec") or {}).get("scope") != spec.get("scope"):
        yield immutable_error("spec.scope", spec.get("scope"))
    versions = {version.get("name") for version in spec.get("versions") or ()}
    for index, name in enumerate((new.get("status") or {}).get("storedVersions") or ()):
        if name not in versions:
            yield invalid_value(f"status.storedVersions[{index}]", name, "must appear in spec.versions")
    for index, version in enumerate(spec.get("versions") or ()):
        yield from _validate_version(version, f"spec.versions[{index}]")


def _validate_version(version: Object, path: str) -> Iterable[FieldError]:
    source = (version.get("schema") or {}).get("openAPIV3Schema")
    if source is None:
        yield field_error(f"{path}.schema.openAPIV3Schema", "FieldValueRequired", "schemas are required")
        return
    if source.get("type") != "object":
        yield field_error(f"{path}.schema.openAPIV3Schema.type", "FieldValueInvalid", "must be object at the root")
    try:
        compile_schema(source).validate({}, None)  # compiles its patterns too
        _columns(version)
    except ValueError as error:
        yield field_error(f"{path}.schema.openAPIV3Schema", "FieldValueInvalid", str(error))


def _columns(version: Object) -> tuple[Column, ...]:
    return tuple(
        path_column(
            column["name"], column["jsonPath"], column["type"], column.get("priority", 0), column.get("description", "")
        )
        for column in version.get("additionalPrinterColumns") or ()
    )


def resources_of(crd: Object) -> list[Resource]:
    """Returns the resources that a CRD defines, the preferred version first."""
    spec = crd["spec"]
    served = sorted((entry for entry in spec["versions"] if entry["served"]), key=_version_priority, reverse=True)
    return [_build_resource(spec, version) for version in served]


def _version_priority(version: Object) -> tuple[int, int, int]:
    """Sort key for Kubernetes' order of versions: v2, v1, v1beta2, v1alpha1."""
    major, stage, minor = _VERSION_NAME.findall(version["name"])[0]
    return ("alpha", "beta", "").index(stage), int(major or 0), int(minor or 0)


def _build_resource(spec: Object, version: Object) -> Resource:
    names = spec["names"]
    selectable = [entry["jsonPath"].removeprefix(".") for entry in version.get("selectableFields") or ()]
    return Resource(
        group=spec["group"],
        version=version["name"],
        plural=names["plural"],
        singular=names.get("singular") or names["kind"].lower(),
        kind=names["kind"],
        list_kind=names.get("listKind") or f"{names['kind']}List",
        namespaced=spec["scope"] == "Namespaced",
        schema=compile_schema(version["schema"]["openAPIV3Schema"]),
        short_names=tuple(names.get("shortNames") or ()),
        categories=tuple(names.get("categories") or ()),
        status=(version.get("subresources") or {}).get("status") is not None,
        columns=_columns(version),
        fields={path: path for path in selectable},
        custom=True,
        defined_versions=frozenset(f"{spec['group']}/{entry['name']}" for entry in spec["versions"]),
    )
