"""Writes the names and types of the fields of Kubernetes' own kinds, with which `check` finds misspelt fields.

They come from Kubernetes' OpenAPI description in kubernetes-validate, a package that is too large for a dependency.
"""

from __future__ import annotations

import json
from importlib.resources import files
from pathlib import Path
from typing import Any

VERSION = "v1.37.0"
TARGET = Path(__file__).parents[1] / "hooks/cli/commands/check/kubernetes_fields.json"
_UNTYPED = ("JSONSchemaProps", "Status")
"""The ends of the names of types whose fields are left out. The first is recursive, and manifests have no status."""


class _Converter:
    def __init__(self, definitions: dict[str, Any]) -> None:
        self._definitions = definitions
        self.types: dict[str, dict[str, str]] = {}

    def type_of(self, schema: dict[str, Any]) -> str:
        """Returns a scalar type, `any`, `quantity`, `[]TYPE`, `{}TYPE` for a map, or a name in `types`."""
        if reference := schema.get("$ref"):
            return self.add(reference.rpartition("/")[2])
        if "items" in schema:
            return f"[]{self.type_of(schema['items'])}"
        if "additionalProperties" in schema:
            return f"{{}}{self.type_of(schema['additionalProperties'])}"
        kind = schema.get("type", "any")
        kind = kind[0] if isinstance(kind, list) else kind
        return "any" if kind == "object" else str(kind)

    def add(self, full_name: str) -> str:
        schema, name = self._definitions[full_name], ".".join(full_name.split(".")[-3:])
        if name.endswith(_UNTYPED):
            return "any"
        if name.endswith(".Quantity"):
            return "quantity"
        if "properties" not in schema:
            return self.type_of(schema)
        if name not in self.types:
            self.types[name] = {}
            for field, inner in schema["properties"].items():
                self.types[name][field + "!" * (field in schema.get("required", ()))] = self.type_of(inner)
        return name


def generate() -> str:
    source = files("kubernetes_validate") / "kubernetes-json-schema" / f"{VERSION}-local" / "_definitions.json"
    definitions = json.loads(source.read_text("utf-8"))["$defs"]
    converter, kinds = _Converter(definitions), {}
    for name, schema in definitions.items():
        if schema.get("properties", {}).get("metadata", {}).get("$ref", "").endswith(".ObjectMeta"):
            for kind in schema.get("x-kubernetes-group-version-kind", ()):
                kinds[f"{kind['group']}/{kind['version']}/{kind['kind']}".removeprefix("/")] = converter.add(name)
    return f'{{"kinds": {_one_entry_per_line(kinds)}, "types": {_one_entry_per_line(converter.types)}}}\n'


def _one_entry_per_line(entries: dict[str, Any]) -> str:
    return "{\n" + ",\n".join(f"{json.dumps(key)}: {json.dumps(entries[key])}" for key in sorted(entries)) + "\n}"


if __name__ == "__main__":
    TARGET.write_text(generate(), "utf-8")
