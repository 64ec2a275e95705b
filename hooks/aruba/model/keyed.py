"""Lists whose items have a key, such as node pools: how they are read, compared and sent (mark `Keyed`)."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping
from typing import Any

from pydantic import BaseModel

from hooks.aruba.model.fields import FieldSpec, plain, raw_at, set_at, value_at
from hooks.aruba.model.live import Live
from hooks.meta.objects import Raw

Items = Mapping[str, Mapping[str, Any]]
"""By key: the values of an item that count in a comparison, by the dotted names of its fields."""


def rows(field: FieldSpec, live: Live) -> dict[str, Raw] | None:
    """Returns the cloud's items by key, or None unless it shows all of them. `live` is translated."""
    assert field.keyed is not None
    shown, key = field.read(live), _path(next(part for part in field.parts if part.name == field.keyed.key))
    if not isinstance(shown, list):
        return None
    found = {name: row for row in shown if isinstance(name := raw_at(row, key), str) and name}
    return found if len(found) == len(shown) else None


def actual(field: FieldSpec, live: Live) -> Items | None:
    found = rows(field, live)
    return found and {key: _counting(field, _read(field, row)) for key, row in found.items()}


def desired(field: FieldSpec, spec: BaseModel) -> Items:
    return {key: _counting(field, values) for key, values in _given(field, spec).items()}


def differences(field: FieldSpec, one: Items, other: Items) -> Iterator[tuple[str, Any, Any]]:
    """Yields a name such as `nodePools[main].nodes` with both values. An item that one side lacks is one value."""
    for key in {**one, **other}:
        name = f"{field.name}[{key}]"
        if key not in one or key not in other:
            yield name, _in_words(field, one.get(key)), _in_words(field, other.get(key))
            continue
        for part in field.parts:
            left, right = one[key].get(part.name), other[key].get(part.name)
            if str(left).casefold() != str(right).casefold() if part.word else left != right:
                yield f"{name}.{part.name}", left, right


def request(field: FieldSpec, spec: BaseModel, shown: Mapping[str, Raw], remove: Collection[str] = ()) -> list[Raw]:
    """Returns the list for a request: the cloud's items, with those of the spec over them.

    It lacks the items of `remove` that the spec does not have.
    """
    given = _given(field, spec)
    result = {key: row for key, row in shown.items() if key not in remove or key in given}
    for key, values in given.items():
        present = _read(field, shown.get(key, {}))
        chosen = {name: value for name, value in present.items() if _left_to_cloud(field, name, values)}
        result[key] = {}
        for part in field.parts:
            if (value := (values | chosen).get(part.name)) is not None:
                set_at(result[key], _path(part), value)
    return list(result.values())


def as_spec(items: Items) -> list[Raw]:
    """Returns the items as a manifest has them."""
    result: list[Raw] = [{} for _ in items]
    for item, values in zip(result, items.values(), strict=True):
        for name, value in values.items():
            set_at(item, name, value)
    return result


def _given(field: FieldSpec, spec: BaseModel) -> dict[str, Raw]:
    assert field.keyed is not None
    listed = [
        {part.name: plain(value_at(one, part.name)) for part in field.parts} for one in value_at(spec, field.name)
    ]
    return {one[field.keyed.key]: {name: value for name, value in one.items() if value is not None} for one in listed}


def _read(field: FieldSpec, row: Raw) -> Raw:
    return {part.name: value for part in field.parts if (value := raw_at(row, _path(part))) is not None}


def _counting(field: FieldSpec, values: Raw) -> Raw:
    return {name: value for name, value in values.items() if not _left_to_cloud(field, name, values)}


def _left_to_cloud(field: FieldSpec, name: str, values: Raw) -> bool:
    unless = next(part.unless for part in field.parts if part.name == name)
    return unless is not None and any(other.partition(".")[0] == unless.field for other in values)


def _in_words(field: FieldSpec, values: Mapping[str, Any] | None) -> str | None:
    assert field.keyed is not None
    return None if values is None else ", ".join(f"{n} {value}" for n, value in values.items() if n != field.keyed.key)


def _path(part: FieldSpec) -> str:
    assert part.at is not None, "every field of an item has the mark At"
    return part.at.path
