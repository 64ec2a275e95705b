"""Lists whose items have a key, such as node pools: how they are read, compared and sent (mark `Keyed`)."""

from collections.abc import Collection, Iterator, Mapping
from typing import Any

from pydantic import BaseModel

from hooks.aruba.model.fields import FieldSpec, plain, set_at, value_at
from hooks.aruba.model.live import Live
from hooks.common.kube_types.objects import Raw, raw_at

Items = Mapping[str, Mapping[str, Any]]
"""By key: the values of an item that count in a comparison, by the dotted names of its fields."""


def rows(field: FieldSpec, live: Live) -> dict[str, Raw] | None:
    """Returns the cloud's items by key, or None unless it shows all of them. `live` is translated."""
    assert field.keyed is not None
    cloud_items, key = field.read(live), _api_path(next(part for part in field.parts if part.name == field.keyed.key))
    if not isinstance(cloud_items, list):
        return None
    found = {name: row for row in cloud_items if isinstance(name := raw_at(row, key), str) and name}
    return found if len(found) == len(cloud_items) else None


def actual(field: FieldSpec, live: Live) -> Items | None:
    found = rows(field, live)
    return found and {key: _compared_values(field, _read_item(field, row)) for key, row in found.items()}


def desired(field: FieldSpec, spec: BaseModel) -> Items:
    return {key: _compared_values(field, values) for key, values in _spec_items(field, spec).items()}


def differences(field: FieldSpec, first: Items, second: Items) -> Iterator[tuple[str, Any, Any]]:
    """Yields a name such as `nodePools[main].nodes` with both values. An item that one side lacks is one value."""
    for key in {**first, **second}:
        name = item_name(field, key)
        if key not in first or key not in second:
            yield name, _describe_item(field, first.get(key)), _describe_item(field, second.get(key))
            continue
        for part in field.parts:
            left, right = first[key].get(part.name), second[key].get(part.name)
            if str(left).casefold() != str(right).casefold() if part.ignores_case else left != right:
                yield f"{name}.{part.name}", left, right


def item_name(field: FieldSpec, key: str) -> str:
    return f"{field.name}[{key}]"


def changed_parts(field: FieldSpec, first: Items, second: Items, parts: Collection[str]) -> list[tuple[str, Any, Any]]:
    """Returns the differences in these fields of the items that both sides have."""
    names = {f"{item_name(field, key)}.{part}" for key in first for part in parts}
    return [found for found in differences(field, first, second) if found[0] in names]


def postponed_removals(field: FieldSpec, wanted: Items, present: Items, live: Live) -> frozenset[str]:
    """Returns the names of the dropped items that must be kept, because the cloud does not have all wanted ones yet.

    An item with a count of 0, such as a pool without nodes, does not replace another one, unless the spec allows that
    count. The translated `live` has the counts that the cloud chooses, which `present` lacks.
    """
    shown = {key: _read_item(field, row) for key, row in (rows(field, live) or {}).items()}

    def is_missing(key: str) -> bool:
        return key not in present or (0 in shown.get(key, {}).values() and 0 not in wanted[key].values())

    dropped = present.keys() - wanted.keys() if any(map(is_missing, wanted)) else ()
    return frozenset(item_name(field, key) for key in dropped)


def request(
    field: FieldSpec,
    spec: BaseModel,
    cloud_items: Mapping[str, Raw],
    remove: Collection[str] = (),
    postponed: Collection[str] = (),
) -> list[Raw]:
    """Returns the list for a request: the cloud's items merged with those of the spec, which take precedence.

    The items in `remove` are left out, unless the spec has them or `postponed` has their name.
    """
    assert field.keyed is not None
    wanted = _spec_items(field, spec)
    dropped = {key: _read_item(field, row) for key, row in cloud_items.items() if key in remove and key not in wanted}
    result = {key: row for key, row in cloud_items.items() if key not in dropped or item_name(field, key) in postponed}
    added = {key: values for key, values in wanted.items() if key not in cloud_items}
    inherited = field.keyed.inherited(added, dropped) if field.keyed.inherited else {}
    for key, values in wanted.items():
        present = inherited.get(key, {}) | values if key in added else _read_item(field, cloud_items[key])
        chosen = {name: value for name, value in present.items() if _is_chosen_by_cloud(field, name, values)}
        result[key] = {}
        for part in field.parts:
            if (value := (values | chosen).get(part.name)) is not None:
                set_at(result[key], _api_path(part), value)
    return list(result.values())


def as_spec(items: Items) -> list[Raw]:
    """Returns the items as a manifest has them."""
    result: list[Raw] = [{} for _ in items]
    for item, values in zip(result, items.values(), strict=True):
        for name, value in values.items():
            set_at(item, name, value)
    return result


def _spec_items(field: FieldSpec, spec: BaseModel) -> dict[str, Raw]:
    assert field.keyed is not None
    spec_items = value_at(spec, field.name)
    items = [{part.name: plain(value_at(item, part.name)) for part in field.parts} for item in spec_items]
    return {item[field.keyed.key]: {name: value for name, value in item.items() if value is not None} for item in items}


def _read_item(field: FieldSpec, row: Raw) -> Raw:
    return {part.name: value for part in field.parts if (value := raw_at(row, _api_path(part))) is not None}


def _compared_values(field: FieldSpec, values: Raw) -> Raw:
    return {name: value for name, value in values.items() if not _is_chosen_by_cloud(field, name, values)}


def _is_chosen_by_cloud(field: FieldSpec, name: str, values: Raw) -> bool:
    unless = next(part.unless for part in field.parts if part.name == name)
    return unless is not None and any(other.partition(".")[0] == unless.field for other in values)


def _describe_item(field: FieldSpec, values: Mapping[str, Any] | None) -> str | None:
    assert field.keyed is not None
    return None if values is None else ", ".join(f"{n} {value}" for n, value in values.items() if n != field.keyed.key)


def _api_path(part: FieldSpec) -> str:
    assert part.at is not None, "every field of an item has the mark At"
    return part.at.path
