"""Checks objects like an API server: defaults, schema errors, unknown fields and CEL rules."""

from __future__ import annotations

from functools import cache
from typing import Any

import cel
import jsonschema_rs

from hooks.fakes.kubernetes.schema.structural import apply_defaults, prune

RULES = "x-kubernetes-validations"


compiled = cache(cel.compile)


def schema_of(crd: dict[str, Any]) -> dict[str, Any]:
    return crd["spec"]["versions"][0]["schema"]["openAPIV3Schema"]


def top_level_schema(crd: dict[str, Any], name: str) -> dict[str, Any]:
    return schema_of(crd)["properties"][name]


def validation_errors(crd: dict[str, Any], resource: dict[str, Any]) -> list[str]:
    """Returns the errors of an API server with strict field validation."""
    schema = schema_of(crd)
    resource = apply_defaults(resource, schema)
    found = jsonschema_rs.Draft4Validator(schema, validate_formats=True).iter_errors(resource)
    unknown: list[str] = []
    prune({name: value for name, value in resource.items() if name != "metadata"}, schema, "", unknown)
    return [f"{'.'.join(map(str, e.instance_path))}: {e.message}" for e in found] + [f".{p}: unknown" for p in unknown]


def rejected_fields(crd: dict[str, Any], old: dict[str, Any], new: dict[str, Any]) -> list[str]:
    """Returns the field paths of the rules that reject this update. Both objects get their defaults first."""
    schema = schema_of(crd)
    old, new = apply_defaults(old, schema), apply_defaults(new, schema)
    refused = _failed_rules(schema, old, new)
    if "spec" in old and "spec" in new:
        refused += [f".spec{path}" for path in _failed_rules(schema["properties"]["spec"], old["spec"], new["spec"])]
    return refused


def _failed_rules(schema: dict[str, Any], old: Any, new: Any) -> list[str]:
    names = {"self": new, "oldSelf": old}
    context = cel.Context(variables=names, functions={"split": lambda text, separator: text.split(separator)})
    return [r["fieldPath"] for r in schema.get(RULES, ()) if compiled(r["rule"]).execute(context) is not True]
