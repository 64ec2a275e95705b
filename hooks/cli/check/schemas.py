"""Validates objects as the API server does: with the schemas of CRDs, and the fields of Kubernetes' own kinds."""

from __future__ import annotations

import json
import re
from collections.abc import Iterable, Iterator
from functools import cache
from pathlib import Path
from typing import Any

from hooks.aruba.kinds import discover
from hooks.aruba.model.annotations import ALL_ANNOTATIONS
from hooks.aruba.model.phases import API_VERSION
from hooks.aruba.schedules.model import SCHEDULE
from hooks.cli.plan.manifests import schema_of_kind, suggest
from hooks.cli.plan.rendered import is_cloud_object
from hooks.cli.shared.checkout.discovery import is_component
from hooks.cli.shared.checkout.findings import CheckedObject, CheckFinding, error, unchecked
from hooks.common.kube_types.objects import Raw, dig
from hooks.component import manifests as component
from hooks.component.model import names
from hooks.component.model.helm import annotations_of
from hooks.fakes.kubernetes.schema.schema import RULES_NOT_CHECKED, Schema
from hooks.fakes.kubernetes.schema.structural import prune

_METADATA = "meta.v1.ObjectMeta"
_ANY = {"x-kubernetes-preserve-unknown-fields": True, "nullable": True}
_MISSPELT = 0.9
"""The similarity above which an unknown `apiVersion/kind` is taken for a mistake in a known one."""
_MISSPELT_ANNOTATION = 0.93
"""The same for annotations, whose long prefix is always similar."""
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
    if (fields := _kubernetes_fields()["types"].get(name)) is None:
        return _ANY if name == "any" else {"type": name}
    properties = {field.removesuffix("!"): _built_in_schema(inner) for field, inner in fields.items()}
    return {"type": "object", "properties": properties, "required": [field[:-1] for field in fields if "!" in field]}


def type_name(raw: Raw) -> str:
    return f"{raw['apiVersion']}/{raw['kind']}"


class SchemaCheck:
    def __init__(self) -> None:
        self._sources: dict[str, Raw] = {}
        self._compiled: dict[str, Schema | None] = {}
        self.add_crds(component.crds())
        self._cloud_kinds = {f"{API_VERSION}/{kind}": str(kind) for kind in (*discover(), SCHEDULE.kind)}
        self.own_kinds = [*self._cloud_kinds, *self._sources]
        self._certain = [*self.own_kinds, *_kubernetes_fields()["kinds"]]
        """All kinds of the API groups in which no others can exist."""

    def add_crds(self, crds: Iterable[Raw]) -> None:
        for spec in (crd["spec"] for crd in crds if isinstance(dig(crd, "spec", "versions"), list)):
            for version in spec["versions"]:
                if isinstance(schema := dig(version, "schema", "openAPIV3Schema"), dict):
                    name = f"{spec.get('group')}/{version.get('name')}/{dig(spec, 'names', 'kind')}"
                    self._sources.setdefault(name, schema)

    def is_valid(self, obj: CheckedObject) -> bool:
        return not any(self.check(obj))

    def check(self, obj: CheckedObject) -> Iterator[CheckFinding]:
        name = type_name(obj.raw)
        if "sops" in obj.raw:
            yield unchecked("it is encrypted", obj)
        elif schema := self._schema(name):
            is_built_in = name in _kubernetes_fields()["kinds"]  # the API server reads their nulls as missing fields
            raw = _without_nulls(obj.raw) if is_built_in else obj.raw
            yield from _validate(obj, raw, schema, is_foreign=name not in self._certain)
        elif name not in self._sources and (hint := self._misspelling(name)) is not None:
            yield error(f"{obj.raw['apiVersion']} has no kind {obj.key.kind}{hint}", obj, "kind")
        else:
            yield unchecked(f"there is no usable schema for {obj.key.kind}: pass its CRD with -f", obj, "kind")

    def _schema(self, name: str) -> Schema | None:
        if name not in self._compiled:
            source = self._sources.get(name)
            if built_in := _kubernetes_fields()["kinds"].get(name):
                source = _built_in_schema(built_in)
            elif name in self._cloud_kinds:
                source = schema_of_kind(discover(), self._cloud_kinds[name])
            try:
                self._compiled[name] = Schema(source) if source else None
                if schema := self._compiled[name]:
                    schema.validate({}, None)  # compiles the patterns
            except ValueError:  # a CEL rule or a pattern of another project's CRD
                self._compiled[name] = None
        return self._compiled[name]

    def _misspelling(self, name: str) -> str | None:
        """Returns a hint, perhaps an empty one, if the kind cannot exist."""
        if _group(name) in map(_group, self._certain):
            return suggest(name, self._certain)
        return suggest(name, self.own_kinds, _MISSPELT) or None


def _group(name: str) -> str:
    return name.rpartition("/")[0].rpartition("/")[0]


def _without_nulls(value: Any) -> Any:
    if isinstance(value, dict):
        return {name: _without_nulls(item) for name, item in value.items() if item is not None}
    return [_without_nulls(item) for item in value if item is not None] if isinstance(value, list) else value


def _validate(obj: CheckedObject, raw: Raw, schema: Schema, is_foreign: bool) -> Iterator[CheckFinding]:
    known, unknown = schema.prune({name: value for name, value in raw.items() if name != "status"})
    prune(obj.raw["metadata"], _built_in_schema(_METADATA), "metadata", unknown)
    for path in unknown:
        *parents, name = re.sub(r"\[\d+\]", "", path).split(".")
        root = _built_in_schema(_METADATA) if parents[:1] == ["metadata"] else schema.source
        siblings = _fields_at(root, parents[1:] if parents[:1] == ["metadata"] else parents)
        yield error(f'unknown field "{path}"{suggest(name, siblings)}', obj, path)._replace(is_about_name=True)
    yield from _check_metadata(obj)
    for fault in schema.validate(schema.apply_defaults(known, applied=False), None):
        if is_foreign and fault.is_uncertain:
            yield unchecked(f"only the API server can judge {fault.field}", obj, fault.field)
        # Where a misspelt field is required, the first finding says all.
        elif not (unknown and fault.reason == "FieldValueRequired") and fault != RULES_NOT_CHECKED:
            yield error(str(fault).removeprefix("<nil>: "), obj, fault.field)


def _check_metadata(obj: CheckedObject) -> Iterator[CheckFinding]:
    """A misspelt annotation is valid for Kubernetes, but it silently switches off a protection or a policy."""
    for name in annotations_of(obj.raw).keys() - _ANNOTATIONS:
        if hint := suggest(name, _ANNOTATIONS, _MISSPELT_ANNOTATION):
            yield error(f"the annotation {name} is unknown{hint}", obj, name)._replace(is_about_name=True)
    if (is_component(obj.raw) or is_cloud_object(obj.raw)) and not names.OBJECT_NAME.fullmatch(obj.key.name):
        yield error("metadata.name is not valid: use lowercase letters, digits and hyphens", obj, "metadata.name")


def _fields_at(schema: Raw, path: list[str]) -> list[str]:
    for step in path:
        schema = dig(schema, "properties", step) or {}
        schema = schema.get("items", schema)
    return list(schema.get("properties") or ())
