"""Derives from the schemas and samples, for each optional field of our kinds, the edits that add the field."""

from __future__ import annotations

from collections.abc import Iterator
from copy import deepcopy
from typing import Any, NamedTuple

from hooks.aruba.kinds import discover
from hooks.aruba.manifests.crd import describe_kind, schedule_kind
from hooks.component.manifests import served_kinds
from hooks.manifests import ServedKind
from tests.support.types import Object

Path = tuple[str | int, ...]
"""The steps to a field of the spec. The step 0 leads to the first item of a list."""

NAMED = {"name": "other"}
SOURCES = (
    "httpRepository",
    "fluxGitRepository",
    "fluxOciRepository",
    "fluxBucket",
    "fluxHelmChart",
    "fluxExternalArtifact",
)
NEEDED_BY_RULES: dict[str, Object] = {
    "BackupSchedule": {"template.spec.volumeReference": NAMED},
    "Component": {"sourceRef.blueprint": NAMED},
    "ScheduledJob": {"at": "2031-01-01T00:00:00Z"},
    "SecurityRule": {"target.value": "10.0.0.0/24"},
    "VPCPeeringRoute": {"localSubnetReference": NAMED, "remoteSubnetReference": NAMED},
    "VPNRoute": {"subnetReference": NAMED},
}
"""Optional fields without which a CEL rule refuses the minimal manifest. The edits in ALONG_WITH remove them."""
ALONG_WITH: dict[tuple[str, str], Object] = {
    ("BackupSchedule", "template.spec.databaseReference"): {
        "template.kind": "DBaaSBackup",
        "template.spec.volumeReference": None,
    },
    ("CloudServer", "userDataVariables.entry"): {"userDataVariables.entry.secretKeyRef": NAMED | {"key": "text"}},
    ("CloudServer", "userDataVariables.entry.elasticIPReference"): {"userDataVariables.entry.secretKeyRef": None},
    **{("Component", f"sourceRef.{source}"): {"sourceRef.blueprint": None} for source in SOURCES},
    ("ScheduledJob", "cron"): {"at": None, "cron": "0 3 * * *", "until": "2031-01-01T00:00:00Z"},
    ("ScheduledJob", "until"): {"at": None, "cron": "0 3 * * *", "until": "2031-01-01T00:00:00Z"},
    ("SecurityRule", "target.securityGroupReference"): {"target.type": "SecurityGroup", "target.value": None},
    ("SecurityRule", "target.elasticIPReference"): {"target.type": "Ip", "target.value": None},
    ("VPCPeeringRoute", "localCIDR"): {"localSubnetReference": None, "localCIDR": "10.1.0.0/24"},
    ("VPCPeeringRoute", "remoteCIDR"): {"remoteSubnetReference": None, "remoteCIDR": "10.2.0.0/24"},
    ("VPNRoute", "localCIDR"): {"subnetReference": None, "localCIDR": "10.1.0.0/24"},
}
"""The changes that a CEL rule requires together with a field. None removes a field."""


class Edit(NamedTuple):
    """The specs before and after the addition of a field. `before` is None for a manifest without a spec."""

    field: str
    before: Object | None
    after: Object


def edited_kinds() -> dict[str, ServedKind]:
    """Returns the kinds that users write, which are those with samples."""
    kinds = [*map(describe_kind, discover()), schedule_kind(), *served_kinds()]
    return {kind.names["kind"]: kind for kind in kinds if kind.samples}


def edits_of(kind: ServedKind) -> list[Edit]:
    """Adds each optional field to the minimal spec, and to a spec in which its parent has only the required fields."""
    name, sample = kind.names["kind"], kind.samples["full"]["spec"]
    minimal = _with_changes(_smallest_value(kind.spec, sample), NEEDED_BY_RULES.get(name, {}))
    edits: list[Edit] = [Edit("spec", None, minimal)] if minimal else []
    for edit in _add_fields(name, kind.spec, sample, (), minimal):
        starts = [minimal, edit.before] if minimal else [None, minimal, edit.before]
        for start in starts:
            candidate = edit._replace(before=start)
            if start != edit.after and candidate not in edits:
                edits.append(candidate)
    return edits


def _add_fields(kind: str, schema: Object, sample: Any, path: Path, spec: Object) -> Iterator[Edit]:
    """Yields the edits below `path`, at which `spec` has its smallest value."""
    if "items" in schema:
        yield from _add_fields(kind, schema["items"], sample[0] if sample else None, (*path, 0), spec)
    for name, field in _fields_of(schema).items():
        field_path, field_sample = (*path, name), (sample or {}).get(name)
        extended = spec
        if name not in _value_at(spec, path):
            dotted = ".".join(step for step in field_path if isinstance(step, str))
            extended = _with_value(spec, field_path, _smallest_value(field, field_sample))
            extended = _with_changes(extended, ALONG_WITH.get((kind, dotted), {}))
            yield Edit(dotted, spec, extended)
        yield from _add_fields(kind, field, field_sample, field_path, extended)


def _fields_of(schema: Object) -> dict[str, Object]:
    """Returns the schemas of an object's fields. A map, or an object without a schema, gets one entry."""
    if "additionalProperties" in schema:
        return {"entry": schema["additionalProperties"]}
    if schema.get("x-kubernetes-preserve-unknown-fields"):
        return {"entry": {"type": "string"}}
    return dict(schema.get("properties", {}))


def _smallest_value(schema: Object, sample: Any) -> Any:
    """Returns a value without optional fields. A scalar differs from its default, if the schema shows another value."""
    default = schema.get("default")
    match schema.get("type", "integer" if schema.get("x-kubernetes-int-or-string") else "object"):
        case "object":
            fields = schema.get("required", ())
            return {name: _smallest_value(schema["properties"][name], (sample or {}).get(name)) for name in fields}
        case "array":
            return [_smallest_value(schema["items"], sample[0] if sample else None)]
        case "boolean":
            return not default
        case _ if sample not in (None, default):
            return sample
        case "integer":
            return default + 1 if default else schema.get("minimum", 1)
        case _ if "enum" in schema:
            return next((value for value in schema["enum"] if value != default), default)
    return (default or sample or "text") if "pattern" in schema else "text"


def _value_at(spec: Object, path: Path) -> Any:
    value: Any = spec
    for step in path:
        value = value[step]
    return value


def _with_value(spec: Object, path: Path, value: Any) -> Object:
    changed = deepcopy(spec)
    parent = _value_at(changed, path[:-1])
    if value is None:
        del parent[path[-1]]
    else:
        parent[path[-1]] = value
    return changed


def _with_changes(spec: Object, changes: Object) -> Object:
    for dotted, value in changes.items():
        spec = _with_value(spec, tuple(dotted.split(".")), value)
    return spec
