"""The values that a plan shows: those of a new resource, and the old and new ones of a change."""

from collections.abc import Iterator, Mapping
from typing import Any, NamedTuple

from hooks.aruba.engine.observe.differences.values import actual_values, as_set, value_pairs
from hooks.aruba.model import keyed
from hooks.aruba.model.kind import Kind
from hooks.aruba.model.live import Live
from hooks.common.kube_types.objects import Raw

HIDDEN_FIELD = "userData"
"""It often contains passwords, and plans are posted in pull requests."""


class FieldChange(NamedTuple):
    """One field of a spec. None stands for no value."""

    name: str
    old: Any
    new: Any


def created_values(spec: Raw, prefix: str = "") -> Iterator[FieldChange]:
    for name, value in spec.items():
        if name == HIDDEN_FIELD:
            yield FieldChange(prefix + name, None, "(hidden)")
        elif value and name.endswith(("Reference", "References")):
            yield FieldChange(prefix + name, None, _format_reference(value))
        elif isinstance(value, dict):
            yield from created_values(value, f"{prefix}{name}.")
        elif value and isinstance(value, list) and all(isinstance(item, dict) and "name" in item for item in value):
            for item in value:
                rest = {part: inner for part, inner in item.items() if part != "name"}
                yield from created_values(rest, f"{prefix}{name}[{item['name']}].")
        elif value is not None:
            yield FieldChange(prefix + name, None, value)


def changed_values(kind: Kind, before: Live, after: Live, names: Mapping[str, str]) -> Iterator[FieldChange]:
    """Compares two states of a resource. `names` has the objects' names, which replace the IDs in references."""
    olds, news = actual_values(kind, before), actual_values(kind, after)
    for name in olds:
        field, pair = kind.by_name[name], [olds[name], news[name]]
        if field.to is not None:
            pair = [sorted(names.get(item, item) for item in as_set(value)) for value in pair]
            pair = pair if field.many else [", ".join(value) or None for value in pair]
        if field.keyed is not None:
            yield from map(FieldChange._make, value_pairs(field, *pair))
        elif name in kind.mutable and pair[0] != pair[1] and not (field.at_least and pair[1] is None):
            yield FieldChange(name, *(sorted(value) if isinstance(value, frozenset) else value for value in pair))


def removed_items(kind: Kind, before: Live, after: Live) -> Iterator[str]:
    """Yields the names of the items that a change removes from keyed lists."""
    olds, news = actual_values(kind, before), actual_values(kind, after)
    for field in kind.keyed:
        yield from (keyed.item_name(field, key) for key in olds[field.name] or () if key not in news[field.name])


def disruptions(kind: Kind, before: Live, after: Live) -> Iterator[str]:
    """Yields a warning for each change that may disrupt a service, such as a rebuilt item of a keyed list."""
    olds, news = actual_values(kind, before), actual_values(kind, after)
    for field in kind.edit_only:
        if olds[field.name] != news[field.name]:
            yield f"the cloud may refuse or ignore the change of {field.name}, or interrupt the service for it"
    for field in kind.keyed:
        assert field.keyed is not None
        for name, _, _ in keyed.changed_parts(field, olds[field.name] or {}, news[field.name], field.keyed.disruptive):
            yield (
                f"for {name}, the cloud may rebuild the whole entry at once, or refuse; "
                f"with a new {field.keyed.key}, the operator adds the new entry first"
            )


def _format_reference(value: Any) -> Any:
    if isinstance(value, list):
        return [_format_reference(item) for item in value]
    return "/".join(str(value[part]) for part in ("namespace", "name") if value.get(part))
