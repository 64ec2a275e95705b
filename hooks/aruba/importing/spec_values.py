"""Reads the values and references of a resource as its spec needs them.

If the API uses other values than the schema (`Translation`), it takes the value of the schema that the engine's
comparison treats as equal.
"""

from collections.abc import Iterator, Sequence
from typing import Any

from hooks.aruba.engine.observe.differences.values import actual_values, as_set, differs
from hooks.aruba.importing.resource import FoundResource, ResourceKey
from hooks.aruba.model import keyed
from hooks.aruba.model.annotations import is_owner_tag
from hooks.aruba.model.fields import FieldSpec, plain
from hooks.aruba.model.kind import Kind
from hooks.aruba.model.live import Live
from hooks.aruba.model.marks import At


def read_spec_values(kind: Kind, live: Live, allowed: tuple[str, ...]) -> dict[str, Any]:
    """Returns the values of all fields that are not references, without those that the API does not return.

    `allowed` are the allowed values of the kind's schema.
    """
    actual = actual_values(kind, live)
    raw = {f.name: f.read(live) for f in kind.fields if f.compared}
    result: dict[str, Any] = {}
    for field in kind.fields:
        if field.to is not None or not field.compared or actual[field.name] is None:
            continue
        if field.name == "tags":
            result["tags"] = [tag for tag in dict.fromkeys(live.tags) if not is_owner_tag(tag)]
        elif field.keyed is not None:
            result[field.name] = keyed.as_spec(actual[field.name])
        else:
            result[field.name] = plain(_spec_value(kind, field, raw, actual[field.name], allowed))
    result = {name: value for name, value in result.items() if value not in ([], "")}
    if result.get("powerState") == "On":  # the usual state needs no opinion, which would undo a stop in the console
        del result["powerState"]
    return result


def allowed_values(kind: Kind) -> tuple[str, ...]:
    """Returns the allowed values of all fields whose schema lists them."""
    return tuple(_enum_values(kind.spec.model_json_schema()))


def _enum_values(schema: Any) -> Iterator[str]:
    if isinstance(schema, list):
        for item in schema:
            yield from _enum_values(item)
    if not isinstance(schema, dict):
        return
    choices = schema.get("enum")
    listed = [*(choices if isinstance(choices, list) else ()), schema.get("const")]
    yield from (value for value in listed if isinstance(value, str))
    for item in schema.values():
        yield from _enum_values(item)


def _spec_value(kind: Kind, field: FieldSpec, raw: dict[str, Any], actual: Any, allowed: tuple[str, ...]) -> Any:
    """Returns the first value that equals the actual one: from the schema, from the API, or after its translation."""
    candidates = allowed if isinstance(actual, str) and not field.at_least else ()
    for candidate in (*candidates, raw[field.name], actual):
        desired = {**raw, field.name: candidate}
        if kind.translation is not None:
            desired = kind.translation.plain(desired)
        value = desired[field.name]
        comparable = frozenset(value) if isinstance(value, list) else value
        if None not in (candidate, value) and not differs(kind, field, comparable, actual):
            return candidate
    return raw[field.name]


def read_references(resource: FoundResource) -> dict[str, tuple[ResourceKey, ...]]:
    """Returns the targets of each reference, from the path or the response, sorted by ID."""
    kind = resource.kind
    parents = kind.collection.ids(resource.path)
    on_path = {kind.parent_field(name).name: resource_id.lower() for name, resource_id in parents.items()}
    actual = actual_values(kind, resource.live)
    targets: dict[str, tuple[ResourceKey, ...]] = {}
    for field in kind.references:
        ids = as_set(on_path.get(field.name, actual.get(field.name)))
        if field.to is not None and ids:
            targets[field.name] = tuple((field.to.kind, item) for item in sorted(ids))
    return targets


def find_suppliers(resource: FoundResource, resources: Sequence[FoundResource]) -> dict[str, tuple[ResourceKey, ...]]:
    """Finds the subnets behind the ranges of a route, except parts of other resources. This orders the deletion."""
    targets: dict[str, tuple[ResourceKey, ...]] = {}
    for field in resource.kind.references:
        if field.within is None or field.supplies is None or field.supplies.read is None or field.to is None:
            continue
        value = resource.kind.by_name[field.supplies.field].read(resource.live)
        via_keys = read_references(resource)[field.within.reference]
        owners = [read_references(other).get(field.within.field) for other in resources if other.key in via_keys]
        parts = {part for other in resources for part in other.kind.part_ids(other.live)}
        for other in resources:
            if str(other.kind) != field.to.kind or other.kind.owner is None or other.key[1] in parts:
                continue
            status = {name: other.live.get(mark.path) for name, mark in other.kind.status_marks if isinstance(mark, At)}
            same_value = value and field.supplies.read(status) == value
            if same_value and read_references(other)[other.kind.owner.name] in owners:
                targets[field.name] = (other.key,)
    return targets
