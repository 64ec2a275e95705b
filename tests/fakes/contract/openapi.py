"""Checks responses against the published OpenAPI files.

`make openapi` downloads the files; without them, a test that calls this module is skipped. When loading them, this
module removes the non-standard key `APIDOC` and converts `nullable` to JSON Schema.
"""

from __future__ import annotations

import json
import os
import re
from collections.abc import Callable, Iterator, Mapping
from dataclasses import dataclass
from functools import cache, partial
from typing import Any

import jsonschema_rs
import pytest

from tests.support.shared import DOWNLOADS, shared

FILES = (
    "compute-provider.json",
    "compute-provider_v1.1.json",
    "container-provider.json",
    "database-provider.json",
    "network-provider.json",
    "project.json",
    "schedule-provider.json",
    "security-provider.json",
    "storage-provider.json",
)
"""The files that the simulator implements."""
IS_PINNED = not os.environ.get("OPENAPI_REVISION")
"""Whether the files are those of the Makefile's commit. `make contract OPENAPI_REVISION=...` tests another one."""
needs_pinned_files = pytest.mark.skipif(not IS_PINNED, reason="needs the pinned OpenAPI files: unset OPENAPI_REVISION")


@dataclass(frozen=True)
class Violation:
    """A response that the files do not allow. `operation` is for example `GET /projects/{id}`."""

    operation: str
    status: int
    problem: str


@dataclass(frozen=True)
class Operation:
    """A declared operation with the schema of each response (None: no body)."""

    name: str
    pattern: re.Pattern[str]
    schemas: Mapping[int, Callable[[], jsonschema_rs.Validator | None]]
    """Each schema is compiled at its first use, because that is slow, and tests get only a few of the responses."""

    def find_violations(self, status: int, body: bytes) -> Iterator[Violation]:
        if status not in self.schemas:
            yield Violation(self.name, status, "undeclared status")
            return
        schema = self.schemas[status]()
        if schema is None:
            if body:
                yield Violation(self.name, status, "undeclared body")
            return
        for error in schema.iter_errors(json.loads(body) if body else None):
            where = "/".join(str(step) for step in error.instance_path if not isinstance(step, int))
            yield Violation(self.name, status, f"{where}: {error.kind.name}")


def load_openapi(name: str) -> dict[str, Any]:
    """Loads one file, without `APIDOC`."""
    file = shared(f"openapi/{name}") if IS_PINNED else DOWNLOADS / "openapi" / name
    document: dict[str, Any] = json.loads(file.read_text(encoding="utf-8"))
    for path in document["paths"].values():
        for operation in path.values():
            operation.pop("APIDOC", None)
    return document


@cache
def operations() -> tuple[Operation, ...]:
    """Returns all operations. Paths without placeholders come first."""
    found = [item for name in FILES for item in _operations_in(load_openapi(name))]
    return tuple(sorted(found, key=lambda operation: operation.name.count("{")))


def find_operation(method: str, path: str) -> Operation | None:
    """Returns the operation of a request, ignoring the case of the path, as the cloud does."""
    for operation in operations():
        if operation.name.startswith(f"{method} ") and operation.pattern.fullmatch(path):
            return operation
    return None


def find_violations(method: str, path: str, status: int, body: bytes) -> list[Violation]:
    operation = find_operation(method, path)
    if operation is None:
        return [Violation(f"{method} {_path_template(path)}", status, "undeclared call")]
    return list(operation.find_violations(status, body))


def request_violations(call: Mapping[str, Any], file: str) -> list[str]:
    """Returns what the file does not allow in the body of a call from the simulator's log."""
    operation, document = find_operation(call["method"], call["path"]), load_openapi(file)
    assert operation is not None, f"{call['method']} {call['path']} is not declared"
    declared = document["paths"][operation.name.partition(" ")[2]][call["method"].lower()]["requestBody"]
    schema = _schema(declared, _to_json_schema(document["components"]))
    assert schema is not None
    return [error.message for error in schema.iter_errors(call["requestBody"])]


def _operations_in(document: dict[str, Any]) -> Iterator[Operation]:
    components = _to_json_schema(document["components"])
    for path, calls in document["paths"].items():
        pattern = re.compile(
            re.sub(r"\{\w+\}", "[^/]+", re.escape(path).replace(r"\{", "{").replace(r"\}", "}")), re.IGNORECASE
        )
        for method, call in calls.items():
            responses = {
                int(code): cache(partial(_schema, response, components)) for code, response in call["responses"].items()
            }
            yield Operation(f"{method.upper()} {path}", pattern, responses)


def _schema(response: dict[str, Any], components: Any) -> jsonschema_rs.Validator | None:
    schema = response.get("content", {}).get("application/json", {}).get("schema")
    if schema is None:
        return None
    document = {"allOf": [_to_json_schema(schema)], "components": components}
    return jsonschema_rs.Draft7Validator(document, validate_formats=True)


def _to_json_schema(schema: Any) -> Any:
    if isinstance(schema, list):
        return [_to_json_schema(item) for item in schema]
    if not isinstance(schema, dict):
        return schema
    plain = {key: _to_json_schema(value) for key, value in schema.items() if key != "nullable"}
    return {"if": {"type": "null"}, "else": plain} if schema.get("nullable") is True else plain


def _path_template(path: str) -> str:
    return re.sub(r"[0-9a-f]{24}", "{id}", path)
