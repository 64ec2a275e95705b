"""Generates values.yaml, values.schema.json and README.md of a Helm chart from a table of values."""

import json
import textwrap
from collections.abc import Iterable, Iterator
from typing import Any, NamedTuple

from hooks.common.kube_types.objects import Raw
from hooks.manifests.schema import Schema


class ChartValue(NamedTuple):
    """One value of the chart. `in_values_file` is False if values.yaml does not contain it."""

    path: str
    default: Any
    schema: Schema
    description: str
    in_values_file: bool = True


def render_values(banner: str, table: Iterable[ChartValue]) -> str:
    """Returns values.yaml: the defaults in the order of the table, each below its description."""
    lines = [f"# {banner}", "# README.md describes all values in one table."]
    open_path: list[str] = []
    for value in table:
        if value.in_values_file:
            *parents, name = value.path.split(".")
            lines += [*_mapping_lines(open_path, parents), *_value_lines(value, name, "  " * len(parents))]
            open_path = parents
    return "\n".join(lines) + "\n"


def _mapping_lines(previous: list[str], parents: list[str]) -> Iterator[str]:
    """Returns the lines that open new mappings. Values of one mapping must be neighbours in the table."""
    differences = (i for i, (a, b) in enumerate(zip(previous, parents, strict=False)) if a != b)
    common = next(differences, min(len(previous), len(parents)))
    if not parents or common == 0:
        yield ""
    for depth in range(common, len(parents)):
        yield f"{'  ' * depth}{parents[depth]}:"


def _value_lines(value: ChartValue, name: str, indent: str) -> Iterator[str]:
    for line in textwrap.wrap(value.description.replace("**", ""), 110 - len(indent)):
        yield f"{indent}# {line}"
    yield from (f"{indent}{line}" for line in _assignment_lines(name, value.default))


def _assignment_lines(name: str, default: Any) -> Iterator[str]:
    if isinstance(default, dict) and default:
        yield f"{name}:"
        for inner, value in default.items():
            yield from (f"  {line}" for line in _assignment_lines(inner, value))
    else:
        yield f"{name}: {json.dumps(default)}"


def render_schema(banner: str, table: Iterable[ChartValue]) -> str:
    """Returns values.schema.json, which rejects unknown values. It requires none, because of `template_defaults`."""
    root: Schema = {"$comment": banner, "$schema": "http://json-schema.org/draft-07/schema#", **_closed_object()}
    for value in table:
        *parents, name = value.path.split(".")
        node = root
        for parent in parents:
            node = node["properties"].setdefault(parent, _closed_object())
        node["properties"][name] = {**value.schema, "description": value.description.replace("**", "")}
    description = "values for all charts; this one reads imageRegistry and imagePullSecrets"
    root["properties"]["global"] = {"type": "object", "description": description}
    # `is_generated` looks for the banner in the first line, and json.dumps writes only the brace there.
    return json.dumps(root, indent=2, ensure_ascii=False).replace("{\n  ", "{", 1) + "\n"


def _closed_object() -> Schema:
    return {"type": "object", "additionalProperties": False, "properties": {}}


def template_defaults(table: Iterable[ChartValue]) -> list[Raw]:
    """Returns what the templates fill in, because `helm upgrade --reuse-values` drops the new chart's values.yaml.

    A list or mapping may be missing because the user has set it to null. So it comes only with its whole section.
    """
    return [
        {
            "section": value.path.split(".")[:-1],
            "name": value.path.rpartition(".")[2],
            "default": value.default,
            "always": not value.default or value.schema["type"] not in ("object", "array"),
        }
        for value in table
        if value.in_values_file
    ]


def render_readme(banner: str, intro: str, table: Iterable[ChartValue], outro: str) -> str:
    """Returns README.md: the table of values between two handwritten texts."""
    rows = "".join(f"| `{value.path}` | {_format_default(value)} | {value.description} |\n" for value in table)
    head = f"<!-- {banner} -->\n"
    return f"{head}{intro}\n## Values\n\n| Value | Default | Description |\n|---|---|---|\n{rows}\n{outro}"


def _format_default(value: ChartValue) -> str:
    if not value.in_values_file or value.default == "":
        return ""
    return f"`{json.dumps(value.default) if not isinstance(value.default, str) else value.default}`"
