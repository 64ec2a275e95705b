"""The flags that the published API files declare for a request: booleans of the properties and of the query."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any

from tests.fakes.contract.openapi import find_operation, load_openapi


def declared_flags(method: str, path: str) -> tuple[set[str], set[str]]:
    """Returns the flags in `properties`, and those in the query."""
    operation = find_operation(method, path)
    assert operation is not None, f"{method} {path} is not declared"
    document = load_openapi(operation.file)
    call = document["paths"][operation.name.partition(" ")[2]][method.lower()]
    parameters = call.get("parameters", ())
    query = {parameter["name"] for parameter in parameters if parameter.get("schema") == {"type": "boolean"}}
    return set(_booleans(document, call)), query


def _booleans(document: Any, call: Any) -> Iterator[str]:
    for content in list(call.get("requestBody", {}).get("content", {}).values())[:1]:
        properties = _members(document, content["schema"]).get("properties", {})
        for name, member in _members(document, properties).items():
            if member.get("type") == "boolean":
                yield name


def _members(document: Any, schema: Any) -> Any:
    """Returns the members of an object, also of one that is declared by reference or in parts."""
    if "$ref" in schema:
        return _members(document, document["components"]["schemas"][schema["$ref"].rpartition("/")[2]])
    parts = [_members(document, part) for part in schema.get("allOf", ())]
    return {name: member for part in (*parts, schema.get("properties", {})) for name, member in part.items()}
