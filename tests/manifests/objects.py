"""Checks objects like an API server: defaults, schema errors, unknown fields and CEL rules."""

from __future__ import annotations

import copy
from functools import cache
from typing import Any

import cel
import jsonschema_rs

RULES = "x-kubernetes-validations"


compiled = cache(cel.compile)


def schema_of(crd: dict[str, Any]) -> dict[str, Any]:
    return crd["spec"]["versions"][0]["schema"]["openAPIV3Schema"]


def top_level_schema(crd: dict[str, Any], name: str) -> dict[str, Any]:
    return schema_of(crd)["properties"][name]


def with_defaults(schema: dict[str, Any], value: Any) -> Any:
    """Adds the default of every missing field."""
    if isinstance(value, dict):
        value = dict(value)
        for name, inner in schema.get("properties", {}).items():
            if name not in value and "default" in inner:
                value[name] = copy.deepcopy(inner["default"])
            if name in value:
                value[name] = with_defaults(inner, value[name])
    elif isinstance(value, list):
        value = [with_defaults(schema.get("items", {}), item) for item in value]
    return value


def validation_errors(crd: dict[str, Any], resource: dict[str, Any]) -> list[str]:
    """Returns the errors of an API server with strict field validation."""
    schema = schema_of(crd)
    resource = with_defaults(schema, resource)
    found = jsonschema_rs.Draft4Validator(schema, validate_formats=True).iter_errors(resource)
    body = {name: value for name, value in resource.items() if name != "metadata"}
    return [f"{'.'.join(map(str, e.instance_path))}: {e.message}" for e in found] + list(unknown_fields(schema, body))


def unknown_fields(schema: dict[str, Any], value: Any, path: str = "") -> list[str]:
    """Returns the fields that the schema does not have. An API server drops them."""
    if isinstance(value, list):
        return [text for item in value for text in unknown_fields(schema.get("items", {}), item, f"{path}[]")]
    if not isinstance(value, dict):
        return []
    known = schema.get("properties", {})
    undeclared = [f"{path}.{name}: unknown" for name in value if name not in known]
    inner = (unknown_fields(known[name], item, f"{path}.{name}") for name, item in value.items() if name in known)
    return undeclared + [text for texts in inner for text in texts]


def rejected_fields(crd: dict[str, Any], old: dict[str, Any], new: dict[str, Any]) -> list[str]:
    """Returns the field paths of the rules that reject this update. Both objects get their defaults first."""
    schema = schema_of(crd)
    old, new = with_defaults(schema, old), with_defaults(schema, new)
    refused = _failed_rules(schema, old, new)
    if "spec" in old and "spec" in new:
        refused += [f".spec{path}" for path in _failed_rules(schema["properties"]["spec"], old["spec"], new["spec"])]
    return refused


def _failed_rules(schema: dict[str, Any], old: Any, new: Any) -> list[str]:
    names = {"self": new, "oldSelf": old}
    context = cel.Context(variables=names, functions={"split": lambda text, separator: text.split(separator)})
    return [r["fieldPath"] for r in schema.get(RULES, ()) if compiled(r["rule"]).execute(context) is not True]
