"""The rules of structural schemas, from the Kubernetes documentation of CustomResourceDefinitions.

kubernetes-validate does not check them. An API server rejects schemas that violate them, or silently ignores parts.
"""

from __future__ import annotations

import re
from collections.abc import Iterator
from typing import Any

import cel
import jsonschema_rs

Node = dict[str, Any]

RULES = "x-kubernetes-validations"
PRESERVE_UNKNOWN = "x-kubernetes-preserve-unknown-fields"
MAP_TYPE = "x-kubernetes-map-type"
KEYWORDS = {
    "string": {"minLength", "maxLength", "pattern", "enum", "format"},
    "integer": {"minimum", "maximum", "exclusiveMinimum", "exclusiveMaximum", "multipleOf", "enum", "format"},
    "number": {"minimum", "maximum", "exclusiveMinimum", "exclusiveMaximum", "multipleOf", "enum", "format"},
    "boolean": {"enum"},
    "array": {"items", "minItems", "maxItems", "x-kubernetes-list-type", "x-kubernetes-list-map-keys"},
    "object": {"properties", "additionalProperties", "required", "minProperties", "maxProperties", MAP_TYPE},
}
INT_OR_STRING = "x-kubernetes-int-or-string"
COMMON_KEYWORDS = {"type", "description", "default", "nullable", RULES}
REASONS = {"FieldValueInvalid", "FieldValueForbidden", "FieldValueRequired", "FieldValueDuplicate"}
VERSION_FUNCTIONS = {"int", "split"}  # for the rules that compare version numbers
ALLOWED_FUNCTIONS = {"has", "matches", "size"}  # the only other CEL functions that our rules may use
PYTHON_TYPES = {"string": str, "integer": int, "number": (int, float), "boolean": bool, "array": list, "object": dict}


def structural_errors(root: Node) -> list[str]:
    """Returns one line for each error in a root schema."""
    found = list(_node(root, ""))
    if root["properties"].get("metadata") != {"type": "object"}:
        found.append(".metadata: only its type may be said")
    return found


def _node(node: Node, path: str) -> Iterator[str]:
    if set(node) <= {PRESERVE_UNKNOWN, "description"} and node.get(PRESERVE_UNKNOWN) is True:
        return
    kind = node.get("type", "string" if node.get(INT_OR_STRING) else "")
    if kind not in KEYWORDS:
        yield f"{path}: no type"
        return
    for keyword in set(node) - COMMON_KEYWORDS - KEYWORDS[kind] - {INT_OR_STRING}:
        yield f"{path}: {keyword} is not for {kind}"
    yield from _values(node, path)
    yield from _lists(node, path)
    yield from _rules(node, path)
    if "properties" in node and "additionalProperties" in node:
        yield f"{path}: properties and additionalProperties exclude each other"
    yield from (f"{path}.{name}: required but not declared" for name in _undeclared(node))
    for name, inner in node.get("properties", {}).items():
        yield from _node(inner, f"{path}.{name}")
    for keyword in ("items", "additionalProperties"):
        if keyword in node:
            yield from (
                _node(node[keyword], f"{path}.{keyword}")
                if isinstance(node[keyword], dict)
                else [f"{path}: bare {keyword}"]
            )


def _undeclared(node: Node) -> set[str]:
    return set(node.get("required", ())) - set(node.get("properties", {}))


def _values(node: Node, path: str) -> Iterator[str]:
    shape = {keyword: value for keyword, value in node.items() if keyword not in (RULES, "default")}
    if "default" in node and not jsonschema_rs.Draft4Validator(shape).is_valid(node["default"]):
        yield f"{path}: the default does not fit"
    if (
        not all(isinstance(value, PYTHON_TYPES[node["type"]]) for value in node.get("enum", ()))
        or node.get("enum") == []
    ):
        yield f"{path}: the enum does not fit"
    if re.search(r"\(\?[=!<]|\\[1-9]", node.get("pattern", "")):  # lookarounds and backreferences
        yield f"{path}: the pattern is not RE2"


def _lists(node: Node, path: str) -> Iterator[str]:
    if node.get("type") == "array" and "items" not in node:
        yield f"{path}: no items"
    keys = node.get("x-kubernetes-list-map-keys", [])
    if (node.get("x-kubernetes-list-type") == "map") != bool(keys):
        yield f"{path}: a list map needs keys, and only a list map has them"
    for key in keys:
        inner = node["items"].get("properties", {}).get(key, {})
        if key not in node["items"].get("required", ()) and "default" not in inner:
            yield f"{path}: the key {key} is neither required nor defaulted"
        if inner.get("type") in (None, "array", "object"):
            yield f"{path}: the key {key} is not a scalar"


def _rules(node: Node, path: str) -> Iterator[str]:
    for rule in node.get(RULES, ()):
        where = f"{path}: rule {rule.get('rule', '')[:30]!r}"
        program = cel.compile(rule["rule"])
        called = {name for name in program.functions() if name.isidentifier() and name[0] != "_"}  # without operators
        if others := called - ALLOWED_FUNCTIONS - VERSION_FUNCTIONS:
            yield f"{where}: CEL functions that are not allowed: {others}"
        if rule.get("reason", "FieldValueInvalid") not in REASONS:
            yield f"{where}: reason {rule['reason']}"
        if not rule.get("message", "").strip() or "\n" in rule["message"]:
            yield f"{where}: the message is one line"
        if not _is_path(node, rule.get("fieldPath", "")):
            yield f"{where}: fieldPath {rule['fieldPath']} leads nowhere"


def _is_path(node: Node, path: str) -> bool:
    for step in path.split(".")[1:]:
        if step not in node.get("properties", {}):
            return False
        node = node["properties"][step]
    return not path or path.startswith(".")
