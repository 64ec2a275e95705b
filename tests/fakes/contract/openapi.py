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
from pathlib import Path
from typing import Any

import jsonschema_rs
import pytest

from tests.support.pages import REPO_ROOT
from tests.support.shared import DOWNLOADS, shared

FILES = (
    "compute-provider.json",
    "compute-provider_v1.1.json",
    "container-provider.json",
    "database-provider.json",
    "database-provider_v1.1.json",
    "network-provider.json",
    "project.json",
    "schedule-provider.json",
    "security-provider.json",
    "storage-provider.json",
)
"""The files that the simulator implements."""
DEFAULT_VERSION = "1.0"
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
    file: str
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


def openapi_folder() -> Path:
    """Returns the folder of the files. Its name has the revision, so that no test reads the files of an earlier pin."""
    [pin] = re.findall(r"^OPENAPI_REVISION \?= (\w+)$", (REPO_ROOT / "Makefile").read_text(), re.MULTILINE)
    revision = os.environ.get("OPENAPI_REVISION") or pin
    name = f"openapi-{revision[:7].replace('/', '-')}"
    return shared(name) if IS_PINNED else DOWNLOADS / name


def unknown_files(folder: Path) -> list[str]:
    """Returns the files that are about a provider of `FILES`, but are not among them, such as a new version."""
    providers = tuple({re.split("[-_.]", name)[0] for name in FILES})
    names = (file.name for file in folder.rglob("*") if file.is_file())
    return sorted(name for name in names if name.lower().startswith(providers) and name not in FILES)


def version_of(file: str) -> str:
    return file.removesuffix(".json").partition("_v")[2] or DEFAULT_VERSION


def load_openapi(name: str) -> dict[str, Any]:
    """Loads one file, without `APIDOC`."""
    file = openapi_folder() / name
    document: dict[str, Any] = json.loads(file.read_text(encoding="utf-8"))
    for path in document["paths"].values():
        for operation in path.values():
            operation.pop("APIDOC", None)
    return document


@cache
def operations() -> tuple[Operation, ...]:
    """Returns all operations. Paths without placeholders come first."""
    found = [item for name in FILES for item in _operations_in(name)]
    return tuple(sorted(found, key=lambda operation: operation.name.count("{")))


def find_operation(method: str, path: str, version: str | None = None) -> Operation | None:
    """Returns the operation of a request, ignoring the case of the path, as the cloud does.

    If the version does not declare the operation, it is that of another version.
    """
    declared = [item for item in operations() if item.name.startswith(f"{method} ") and item.pattern.fullmatch(path)]
    in_version = [item for item in declared if version_of(item.file) == (version or DEFAULT_VERSION)]
    return next(iter(in_version or declared), None)


def find_violations(method: str, path: str, status: int, body: bytes, version: str | None = None) -> list[Violation]:
    operation = find_operation(method, path, version)
    if operation is None:
        return [Violation(f"{method} {_path_template(path)}", status, "undeclared call")]
    return list(operation.find_violations(status, body))


def request_violations(call: Mapping[str, Any]) -> list[str]:
    """Returns what the files do not allow in the body of a call from the simulator's log."""
    operation = find_operation(call["method"], call["path"], call["query"].get("api-version"))
    assert operation is not None, f"{call['method']} {call['path']} is not declared"
    document = load_openapi(operation.file)
    declared = document["paths"][operation.name.partition(" ")[2]][call["method"].lower()]["requestBody"]
    schema = _schema(declared, _to_json_schema(document["components"]))
    assert schema is not None
    return [error.message for error in schema.iter_errors(call["requestBody"])]


def _operations_in(file: str) -> Iterator[Operation]:
    document = load_openapi(file)
    components = _to_json_schema(document["components"])
    for path, calls in document["paths"].items():
        pattern = re.compile(
            re.sub(r"\{\w+\}", "[^/]+", re.escape(path).replace(r"\{", "{").replace(r"\}", "}")), re.IGNORECASE
        )
        for method, call in calls.items():
            responses = {
                int(code): cache(partial(_schema, response, components)) for code, response in call["responses"].items()
            }
            yield Operation(f"{method.upper()} {path}", file, pattern, responses)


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
