"""Finds where a CRD, or the schema of a chart, no longer accepts or keeps what the released one did."""

from __future__ import annotations

import re
from collections.abc import Iterator

from tests.compat.breaks import find_change, find_losses, find_lost_choices
from tests.support.types import Object

LOWER_BOUNDS = ("minimum", "minLength", "minItems", "minProperties")
UPPER_BOUNDS = ("maximum", "maxLength", "maxItems", "maxProperties")
CONSTRAINTS = """
    pattern format const multipleOf exclusiveMinimum exclusiveMaximum uniqueItems allOf anyOf oneOf not
    x-kubernetes-list-map-keys
""".split()
"""These may be removed. Any other change is reported, because a person must judge whether it accepts less."""
PERMISSIONS = ("nullable", "x-kubernetes-preserve-unknown-fields", "x-kubernetes-int-or-string")
LIST_TYPE = "x-kubernetes-list-type"


def find_crd_breaks(old: list[Object], new: list[Object]) -> Iterator[str]:
    new_specs = {crd["metadata"]["name"]: crd["spec"] for crd in new}
    for crd in old:
        name = crd["metadata"]["name"]
        if name not in new_specs:
            yield f"{name}: removed"
            continue
        for part in ("scope", "names"):
            yield from find_losses(f"{name} > {part}", crd["spec"][part], new_specs[name][part])
        new_versions = _served_versions(new_specs[name])
        for version, definition in _served_versions(crd["spec"]).items():
            if version in new_versions:
                yield from _find_version_breaks(f"{name} > {version}", definition, new_versions[version])
            else:
                yield f"{name} > {version}: no longer served"


def _served_versions(spec: Object) -> dict[str, Object]:
    return {version["name"]: version for version in spec["versions"] if version["served"]}


def _find_version_breaks(where: str, old: Object, new: Object) -> Iterator[str]:
    yield from find_losses(f"{where} > subresources", old.get("subresources", {}), new.get("subresources", {}))
    for wide in (False, True):
        released = _column_names(old, wide)
        leading = _column_names(new, wide)[: len(released)]  # scripts select a column by its position
        yield from find_change(f"{where} > columns", released, leading)
    yield from find_schema_breaks(where, old["schema"]["openAPIV3Schema"], new["schema"]["openAPIV3Schema"])


def _column_names(version: Object, wide: bool) -> list[str]:
    columns = version.get("additionalPrinterColumns", [])
    return [column["name"] for column in columns if wide or not column.get("priority")]


def find_schema_breaks(where: str, old: Object | bool, new: Object | bool) -> Iterator[str]:
    """Compares two schemas and all their fields. The schema True accepts everything, and False nothing."""
    if old is False or old == new:
        return
    if new is False:
        yield f"{where}: no longer accepted"
        return
    old = {} if old is True else old
    new = {} if new is True else new
    yield from find_lost_choices(f"{where} > type", accepted_types(old), accepted_types(new))
    yield from find_lost_choices(f"{where} > enum", old.get("enum"), new.get("enum"))
    for keyword in ("default", *_stricter_keywords(old, new)):
        yield from find_change(f"{where} > {keyword}", old.get(keyword), new.get(keyword))
    yield from _find_new_rules(where, old, new)
    yield from _find_field_breaks(where, old, new)
    for keyword in ("items", "additionalProperties"):
        yield from find_schema_breaks(f"{where} > {keyword}", old.get(keyword, True), new.get(keyword, True))


def accepted_types(schema: Object) -> list[str] | None:
    """Returns None if the schema accepts every type."""
    if "type" not in schema:
        return None
    types = [schema["type"]] if isinstance(schema["type"], str) else schema["type"]
    return [*types, "integer"] if "number" in types else types


def _stricter_keywords(old: Object, new: Object) -> Iterator[str]:
    """Yields the keywords whose change, if they have one, may refuse a value."""
    for keyword in LOWER_BOUNDS:
        if keyword in new and (keyword not in old or new[keyword] > old[keyword]):
            yield keyword
    for keyword in UPPER_BOUNDS:
        if keyword in new and (keyword not in old or new[keyword] < old[keyword]):
            yield keyword
    yield from (keyword for keyword in CONSTRAINTS if keyword in new)
    yield from (keyword for keyword in PERMISSIONS if old.get(keyword))
    if new.get(LIST_TYPE, "atomic") != "atomic":
        yield LIST_TYPE


def _find_field_breaks(where: str, old: Object, new: Object) -> Iterator[str]:
    new_fields = new.get("properties", {})
    for name, field in old.get("properties", {}).items():
        if name in new_fields:
            yield from find_schema_breaks(f"{where} > {name}", field, new_fields[name])
        else:
            yield f"{where} > {name}: removed"
    for name in new.get("required", []):
        if name not in old.get("required", []) and "default" not in new_fields.get(name, {}):
            yield f"{where} > {name}: now required"


def _find_new_rules(where: str, old: Object, new: Object) -> Iterator[str]:
    """Finds new CEL rules. A rule that names a new field is assumed to restrict only the use of that field."""
    added_fields = {path[-1] for path in _field_paths(new) - _field_paths(old)}
    for rule in sorted(_rules(new) - _rules(old)):
        if added_fields.isdisjoint(re.findall(r"\.(\w+)", rule)):
            yield f"{where}: new rule {rule}"


def _rules(schema: Object) -> set[str]:
    return {" ".join(entry["rule"].split()) for entry in schema.get("x-kubernetes-validations", [])}


def _field_paths(schema: Object) -> set[tuple[str, ...]]:
    paths = _field_paths(schema["items"]) if "items" in schema else set()
    for name, field in schema.get("properties", {}).items():
        paths.add((name,))
        paths.update((name, *path) for path in _field_paths(field))
    return paths
