"""Writes manifests whose values have comments, which PyYAML cannot do."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from hashlib import sha256
from typing import Any

from hooks.cli.output.yaml_output import as_yaml
from hooks.common.kube_types.objects import Raw
from hooks.component.importing.result import MarkedValue


def as_marked_yaml(manifests: Sequence[Raw]) -> str:
    """Returns the manifests as YAML, in which each MarkedValue has its comments."""
    separator = f"marked-{sha256(repr(manifests).encode()).hexdigest()}-"  # no text can contain its own hash
    values: list[MarkedValue] = []

    def replace_marked(value: Any) -> Any:
        if isinstance(value, MarkedValue):
            values.append(value)
            return f"{separator}{len(values) - 1}"
        if isinstance(value, dict):
            return {name: replace_marked(item) for name, item in value.items()}
        return [replace_marked(item) for item in value] if isinstance(value, list) else value

    lines: list[str] = []
    for line in as_yaml([replace_marked(manifest) for manifest in manifests]).split("\n"):
        start, is_marked, number = line.partition(separator)
        lines += _format_lines(start, values[int(number)]) if is_marked else [line]
    return "\n".join(lines)


def _format_lines(start: str, value: MarkedValue) -> Iterator[str]:
    """`start` is the part of the line before the value."""
    indentation = start.removesuffix(start.lstrip())
    yield from (indentation + comment for comment in value.above)
    yield " ".join((start + value.spelling, *value.behind))
