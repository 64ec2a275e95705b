"""Validates objects as the API server does: with the schemas of CRDs, and the fields of Kubernetes' own kinds."""

from __future__ import annotations

import json
import re
from collections.abc import Iterable, Iterator, Sequence
from functools import cache
from pathlib import Path
from typing import Any

from hooks.aruba.kinds import discover
from hooks.aruba.model.annotations import ALL_ANNOTATIONS
from hooks.aruba.model.phases import API_VERSION
from hooks.aruba.schedules.model import SCHEDULE
from hooks.cli.checkout.discovery import is_component
from hooks.cli.checkout.findings import CheckedObject, CheckFinding, error, unchecked
from hooks.cli.commands.check import flux_sources
from hooks.cli.commands.check.sizes import check_size
from hooks.cli.previews.manifests import schema_of_kind, suggest
from hooks.cli.previews.old_format import explain_old_field, explain_old_kind
from hooks.cli.previews.rendered import is_cloud_object
from hooks.common.kube_types.objects import Raw, dict_at, dig
from hooks.common.kube_types.quantities import QUANTITY_PATTERN
from hooks.component.importing.fields import explain_flux_field
from hooks.component.model import names
from hooks.component.model.helm import annotations_of
from hooks.component.model.resources import BLUEPRINT, BLUEPRINT_VERSION, COMPONENT
from hooks.component.sources import flux
from hooks.fakes.kubernetes.registry.object_meta import validate_metadata, validate_object_name
from hooks.fakes.kubernetes.schema.field_errors import FieldError
from hooks.fakes.kubernetes.schema.schema import RULES_NOT_CHECKED, Schema
from hooks.fakes.kubernetes.schema.structural import prune

_COMPONENT_KINDS = tuple(f"{kind.api_version}/{kind.kind}" for kind in (COMPONENT, BLUEPRINT, BLUEPRINT_VERSION))
_METADATA = "meta.v1.ObjectMeta"
_ANY = {"x-kubernetes-preserve-unknown-fields": True, "nullable": True}
_MISSPELT = 0.9
"""The similarity above which an unknown `apiVersion/kind` is taken for a mistake in a known one."""
_MISSPELT_ANNOTATION = 0.93
"""The same for annotations, whose long prefix is always similar."""
_GROUPS_WITH_OTHER_NAMES = ("apiregistration.k8s.io", "certificates.k8s.io", "networking.k8s.io")
"""Some kinds in these groups allow names that are no DNS subdomains."""
_NEWER_FLUX = f"If your Flux is newer than {flux_sources.FLUX_VERSION}, pass its CRDs with -f"
_ANNOTATIONS = {
    *ALL_ANNOTATIONS,
    *(text for text in vars(names).values() if isinstance(text, str) and text.startswith(names.PREFIX)),
} - {names.PREFIX}


@cache
def _kubernetes_fields() -> dict[str, Raw]:
    """See tools/kubernetes_fields.py."""
    return dict(json.loads(Path(__file__).with_name("kubernetes_fields.json").read_bytes()))


@cache
def _built_in_schema(name: str) -> Raw:
    if name.startswith("[]"):
        return {"type": "array", "items": _built_in_schema(name[2:])}
    if name.startswith("{}"):
        return {"type": "object", "additionalProperties": _built_in_schema(name[2:])}
    if name == "quantity":
        return _ANY | {"pattern": QUANTITY_PATTERN}
    if (fields := _kubernetes_fields()["types"].get(name)) is None:
        return _ANY if name == "any" else {"type": name}
    properties = {field.removesuffix("!"): _built_in_schema(inner) for field, inner in fields.items()}
    return {"type": "object", "properties": properties, "required": [field[:-1] for field in fields if "!" in field]}


@cache
def _component_schemas() -> dict[str, Raw]:
    from hooks.component.manifests import crds  # noqa: PLC0415 - files with only cloud objects do not need them

    return dict(_schemas_in(crds()))


def _schemas_in(crds: Iterable[Raw]) -> Iterator[tuple[str, Raw]]:
    """Yields the schema of each version, with its `apiVersion/kind`."""
    for spec in (crd["spec"] for crd in crds if isinstance(dig(crd, "spec", "versions"), list)):
        for version in spec["versions"]:
            if isinstance(schema := dig(version, "schema", "openAPIV3Schema"), dict):
                yield f"{spec.get('group')}/{version.get('name')}/{dig(spec, 'names', 'kind')}", schema


def type_name(raw: Raw) -> str:
    return f"{raw['apiVersion']}/{raw['kind']}"


class SchemaCheck:
    def __init__(self) -> None:
        self._sources: dict[str, Raw] = {}
        self._compiled: dict[str, Schema | None] = {}
        self._cloud_kinds = {f"{API_VERSION}/{kind}": str(kind) for kind in (*discover(), SCHEDULE.kind)}
        self.own_kinds = [*self._cloud_kinds, *_COMPONENT_KINDS]
        self._certain = [*self.own_kinds, *_kubernetes_fields()["kinds"]]
        """All kinds of the API groups in which no others can exist."""

    def add_crds(self, crds: Iterable[Raw]) -> None:
        """Adds the schemas of the kinds that have none yet. They replace the description of Flux's sources."""
        for name, schema in _schemas_in(crds):
            self._sources.setdefault(name, schema)
            self._compiled.pop(name, None)

    def is_valid(self, obj: CheckedObject) -> bool:
        return not any(self.check(obj))

    def as_stored(self, obj: CheckedObject) -> CheckedObject:
        """Returns an object of the operators as they would read it: without the nulls that the API server drops."""
        name = type_name(obj.raw)
        schema = self._schema(name) if name in self.own_kinds else None
        return obj._replace(raw=schema.apply_defaults(obj.raw, applied=False)) if schema else obj

    def has_misspelt_kind(self, obj: CheckedObject) -> bool:
        name = type_name(obj.raw)
        return not self._schema(name) and name not in self._sources and self._misspelling(name) is not None

    def check(self, obj: CheckedObject) -> Iterator[CheckFinding]:
        name = type_name(obj.raw)
        if "sops" in obj.raw:
            yield unchecked("it is encrypted", obj)
        elif too_large := check_size(obj):
            yield too_large
        elif self.has_misspelt_kind(obj):
            yield error(f"{obj.raw['apiVersion']} has no kind {obj.key.kind}{self._misspelling(name)}", obj, "kind")
        else:
            yield from _check_metadata(obj)
            yield from self._check_fields(obj, name)

    def _check_fields(self, obj: CheckedObject, name: str) -> Iterator[CheckFinding]:
        schema = self._schema(name)
        if schema is None:
            yield unchecked(f"there is no usable schema for {obj.key.kind}: pass its CRD with -f", obj, "kind")
            return
        is_built_in = name in _kubernetes_fields()["kinds"]  # the API server reads their nulls as missing fields
        raw = _without_nulls(obj.raw) if is_built_in else obj.raw
        may_be_newer = name in flux_sources.SCHEMAS and name not in self._sources
        for finding in _validate(obj, raw, schema, is_foreign=name not in self._certain):
            if may_be_newer and finding.field.startswith("spec."):
                yield finding._replace(text=_add_sentence(finding.text, _NEWER_FLUX))
            else:
                yield finding

    def _schema(self, name: str) -> Schema | None:
        if name not in self._compiled:
            source = self._sources.get(name) or flux_sources.SCHEMAS.get(name)
            if built_in := _kubernetes_fields()["kinds"].get(name):
                source = _built_in_schema(built_in)
            elif name in self._cloud_kinds:
                source = schema_of_kind(self._cloud_kinds[name])
            elif name in _COMPONENT_KINDS:
                source = _component_schemas()[name]
            self._compiled[name] = _compile(source) if source else None
        return self._compiled[name]

    def _misspelling(self, name: str) -> str | None:
        """Returns a hint, perhaps an empty one, if the kind cannot exist."""
        if hint := explain_old_kind(name.removeprefix(f"{API_VERSION}/")):
            return hint
        if _group(name) in map(_group, self._certain):
            return suggest(name, self._certain)
        if _group(name) == flux.GROUP:  # other versions of Flux have other kinds and API versions
            kind = name.rpartition("/")[2]
            return None if kind in flux_sources.SPECS else suggest(kind, flux_sources.SPECS, _MISSPELT) or None
        return suggest(name, self.own_kinds, _MISSPELT) or None


def _compile(source: Raw) -> Schema | None:
    """Returns None for another project's schema with a CEL rule or a pattern that we cannot read, or a damaged one."""
    try:
        if _has_invalid_items(source):
            return None
        schema = Schema(source)
        schema.validate({}, None)  # compiles the patterns
    except (ValueError, TypeError, AttributeError, KeyError):
        return None
    return schema


def _has_invalid_items(schema: Raw) -> bool:
    """Finds a list under `items`, which JSON Schema allows but a CRD does not."""
    inner = [*dict_at(schema, "properties").values(), schema.get("items") or {}]
    return any(not isinstance(part, dict) or (part and _has_invalid_items(part)) for part in inner)


def _add_sentence(text: str, sentence: str) -> str:
    return f"{text} {sentence}" if text.endswith("?") else f"{text}. {sentence}"


def _group(name: str) -> str:
    return name.rpartition("/")[0].rpartition("/")[0]


def _without_nulls(value: Any) -> Any:
    if isinstance(value, dict):
        return {name: _without_nulls(item) for name, item in value.items() if item is not None}
    return [_without_nulls(item) for item in value if item is not None] if isinstance(value, list) else value


def _validate(obj: CheckedObject, raw: Raw, schema: Schema, is_foreign: bool) -> Iterator[CheckFinding]:
    known, unknown = schema.prune({name: value for name, value in raw.items() if name != "status"})
    prune(obj.raw["metadata"], _built_in_schema(_METADATA), "metadata", unknown)
    yield from _report_unknown(obj, unknown, schema)
    for fault in schema.validate(schema.apply_defaults(known, applied=False), None):
        if is_foreign and fault.is_uncertain:
            yield unchecked(f"only the API server can judge {fault.field}", obj, fault.field)
        elif not _follows_from(unknown, fault) and fault != RULES_NOT_CHECKED:
            text = str(fault).replace(
                f"should match '{QUANTITY_PATTERN}'", "should be a quantity, such as 512Mi, 10G or 500m"
            )
            yield error(text.removeprefix("<nil>: "), obj, fault.field)


def _follows_from(unknown: Sequence[str], fault: FieldError) -> bool:
    """Says whether a fault may only mean that a misspelt field is missing, so that the first finding says all."""
    if fault.reason == "FieldValueRequired":
        return bool(unknown)
    return any(path.rpartition(".")[0] == fault.field for path in unknown)


def _report_unknown(obj: CheckedObject, paths: Iterable[str], schema: Schema) -> Iterator[CheckFinding]:
    """Yields an error for each unknown field, but one for all fields of Flux with the same explanation."""
    explained = set()
    for path in paths:
        explanation = explain_flux_field(path) if is_component(obj.raw) else ""
        if is_cloud_object(obj.raw):
            explanation = explain_old_field(obj.key.kind, path)
        if explanation in explained:
            continue
        if explanation:
            explained.add(explanation)
        *parents, name = re.sub(r"\[\d+\]", "", path).split(".")
        root = _built_in_schema(_METADATA) if parents[:1] == ["metadata"] else schema.source
        siblings = _fields_at(root, parents[1:] if parents[:1] == ["metadata"] else parents)
        hint = explanation or suggest(name, siblings)
        yield error(f'unknown field "{path}"{hint}', obj, path)._replace(is_about_name=True)


def _check_metadata(obj: CheckedObject) -> Iterator[CheckFinding]:
    # A misspelt annotation is valid for Kubernetes, but it silently switches off a protection or a policy.
    for name in sorted(annotations_of(obj.raw).keys() - _ANNOTATIONS):
        if hint := suggest(name, _ANNOTATIONS, _MISSPELT_ANNOTATION):
            yield error(f"the annotation {name} is unknown{hint}", obj, name)._replace(is_about_name=True)
    key = obj.key
    if key.group not in _GROUPS_WITH_OTHER_NAMES and validate_object_name(key.group, key.kind, key.name):
        yield error("metadata.name is not valid: use lowercase letters, digits and hyphens", obj, "metadata.name")
    annotations = _without_nulls(annotations_of(obj.raw))
    for fault in validate_metadata({"metadata": {"annotations": annotations}}):
        yield error(str(fault), obj, fault.field)
    for name, value in _without_nulls(dict_at(obj.raw, "metadata", "labels")).items():
        for fault in validate_metadata({"metadata": {"labels": {name: value}}}):
            yield error(str(fault), obj, f"{fault.field}.{name}")


def _fields_at(schema: Raw, path: list[str]) -> list[str]:
    for step in path:
        schema = dig(schema, "properties", step) or {}
        schema = schema.get("items", schema)
    return list(schema.get("properties") or ())
