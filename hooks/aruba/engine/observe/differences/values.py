"""Normalizes the values of a spec and of a cloud resource, compares them, and computes their digests.

A field that the spec leaves unset is never a difference. Lists compare as sets, names from the platform without regard
to case, references by ID (protocol §14).
"""

from collections.abc import Iterable, Mapping
from typing import Any

from hooks.aruba.engine.read.references import ResolvedRefs
from hooks.aruba.model import keyed
from hooks.aruba.model.annotations import is_owner_tag
from hooks.aruba.model.by_name import strip_id_suffix
from hooks.aruba.model.digest import digest
from hooks.aruba.model.fields import FieldSpec, value_at
from hooks.aruba.model.kind import Kind
from hooks.aruba.model.live import Live

Values = Mapping[str, Any]


def desired_values(kind: Kind, references: ResolvedRefs) -> Values:
    """Returns what the spec asks for, in the form in which `actual_values` returns the cloud's side."""
    values = {f.name: _desired_value(f, references) for f in kind.fields if f.compared}
    return kind.translation.plain(values) if kind.translation is not None else values


def actual_values(kind: Kind, live: Live) -> Values:
    """Returns what the cloud has; None for a value that it does not return."""
    translated = kind.translated(live)
    return {f.name: _actual_value(f, translated) for f in kind.fields if f.compared}


def differs(kind: Kind, field: FieldSpec, desired: Any, actual: Any) -> bool:
    """Whether the cloud has another value than the spec asks for."""
    if actual is None:
        return False
    if field.to is not None:
        return _reference_differs(field, desired, actual)
    unspecified = desired is None or (field.ignores_case and desired == "")
    if unspecified or (kind.collection.cloud_names and actual == frozenset()):
        return False
    if field.at_least:
        return field.exceeds(desired, actual)
    if field.keyed is not None:
        return any(keyed.differences(field, desired, actual))
    if field.name == "tags" and field.name not in kind.mutable:
        return not desired <= actual  # the API cannot remove additional tags of this kind, and they do no harm
    return bool(_normalize(field, desired) != _normalize(field, actual))


def _reference_differs(field: FieldSpec, desired: Any, actual: Any) -> bool:
    if field.in_list:
        return not as_set(desired) <= as_set(actual)
    if field.source and desired and strip_id_suffix(desired) == actual:
        return False  # a copy shows only the name of a database
    return (desired is not None or field.read_by is not None) and as_set(desired) != as_set(actual)


def value_pairs(field: FieldSpec, left: Any, right: Any) -> Iterable[tuple[str, Any, Any]]:
    """Returns the name and both values of a field, for messages. For a keyed list, it returns each differing part."""
    return [(field.name, left, right)] if field.keyed is None else keyed.differences(field, left or {}, right or {})


def spec_digest(kind: Kind, desired: Values) -> str:
    """Returns the digest of a spec's values, as in `status.appliedSpec`."""
    return digest({name: value for name, value in desired.items() if _counts_in_digest(kind.by_name[name], value)})


def _counts_in_digest(field: FieldSpec, value: Any) -> bool:
    """A field that a release added counts only once it is set. An unset list of references is an empty set of IDs."""
    is_set = value is not None if field.to is None else bool(value)
    return is_set or not field.added


def as_set(value: Any) -> frozenset[str]:
    """Returns one ID, several or None as a set."""
    if value is None:
        return frozenset()
    return value if isinstance(value, frozenset) else frozenset({value})


def _normalize(field: FieldSpec, value: Any) -> Any:
    """Ignores surrounding blanks, and the case of names that the platform defines."""
    if not isinstance(value, str):
        return value
    if field.compared_by is not None:
        return field.compared_by.essence(value)
    return value.strip().casefold() if field.ignores_case else value.strip()


def _desired_value(field: FieldSpec, references: ResolvedRefs) -> Any:
    """Returns the desired value. None (an unset field) keeps the cloud's value; an empty list removes all items."""
    if field.to is not None:
        return references.ids(field)
    assert references.spec is not None
    if field.keyed is not None:
        return keyed.desired(field, references.spec)
    value = value_at(references.spec, field.name)
    if field.name == "tags" and value is not None:
        return frozenset(tag for tag in value if not is_owner_tag(tag))
    return frozenset(value) if isinstance(value, tuple) else value


def _actual_value(field: FieldSpec, live: Live) -> Any:
    if field.keyed is not None:
        return keyed.actual(field, live)
    value = field.read(live)
    if field.name == "tags":
        return frozenset(tag for tag in live.tags if not is_owner_tag(tag))
    if field.to is not None and not field.many and isinstance(value, frozenset):
        return next(iter(value)) if len(value) == 1 else value
    return frozenset(value) if isinstance(value, list) else value
