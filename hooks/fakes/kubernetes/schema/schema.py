"""Applies a schema to objects: removes unknown fields, adds defaults, validates.

An update does not fail because of invalid values that it did not change (validation ratcheting). So objects stored
under an older schema can still be changed and deleted.
"""

from functools import cached_property, lru_cache
from typing import Any

from jsonschema_rs import Draft202012Validator
from pydantic_core import from_json, to_json

from hooks.fakes.kubernetes.objects import Object
from hooks.fakes.kubernetes.schema import cel
from hooks.fakes.kubernetes.schema.field_errors import FieldError, invalid_value
from hooks.fakes.kubernetes.schema.lists import find_duplicates
from hooks.fakes.kubernetes.schema.structural import ENVELOPE, apply_defaults, prune
from hooks.fakes.kubernetes.schema.validation import Path, build_validator, find_errors

RULES_NOT_CHECKED = invalid_value(
    "",
    None,
    "some validation rules were not checked because the object was invalid; correct the existing errors to complete"
    " validation",
)
_MISSING = object()


class Schema:
    """A compiled schema. Raises ValueError for an invalid CEL rule."""

    def __init__(self, source: Object) -> None:
        self.source = source
        fields = {name: inner for name, inner in (source.get("properties") or {}).items() if name not in ENVELOPE}
        self._body: Object = {**source, "properties": fields}
        self._rules = cel.compile_rules(source)

    @cached_property
    def _validator(self) -> Draft202012Validator:
        """Compiled at the first use, because most built-in kinds are never used."""
        return build_validator(self.source)

    def prune(self, obj: Object) -> tuple[Object, list[str]]:
        """Returns the object without unknown fields, and the paths of these. Does not check the metadata."""
        unknown: list[str] = []
        body = {name: value for name, value in obj.items() if name not in ENVELOPE}
        kept = prune(body, self._body, "", unknown)
        return {**{name: obj[name] for name in ENVELOPE if name in obj}, **kept}, unknown

    def apply_defaults(self, obj: Object, applied: bool) -> Object:
        filled: Object = apply_defaults(obj, self._body, applied)
        return filled

    def validate(self, new: Object, old: Object | None) -> list[FieldError]:
        """Returns the errors in `new`, except for values that are unchanged since `old`."""
        found = [*find_errors(self._validator, new), *find_duplicates(self.source, new)]
        errors = [error for path, error in found if not _is_unchanged(path, new, old)]
        if found:
            return [*errors, RULES_NOT_CHECKED] if errors and self._rules else errors
        failures = cel.check_rules(self._rules, new, old)
        return [error for path, is_transition, error in failures if is_transition or not _is_unchanged(path, new, old)]


def compile_schema(source: Object) -> Schema:
    """Compiles a schema once in a process: each write of a CRD needs it twice."""
    return _compile_cached(to_json(source))


@lru_cache(64)
def _compile_cached(source: bytes) -> Schema:
    return Schema(from_json(source))


def _is_unchanged(path: Path, new: Any, old: Any) -> bool:
    """Whether the value at `path` is the same in both objects. For list items, the whole list must be the same."""
    if old is None:
        return False
    for step in path:
        if isinstance(step, int):
            break
        new, old = _get_field(new, step), _get_field(old, step)
    return bool(new == old and new is not _MISSING)


def _get_field(value: Any, step: str) -> Any:
    return value.get(step, _MISSING) if isinstance(value, dict) else _MISSING
