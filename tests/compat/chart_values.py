"""Tries each value of a released chart's schema with the templates of both versions."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator
from typing import Any, NamedTuple
from zlib import crc32

from tests.compat.schema_breaks import accepted_types
from tests.manifests.chart.rendering import merged, nested
from tests.support.types import Object

Render = Callable[[Object], str | None]
"""Returns a chart's output for some values, or None if the chart refuses them."""


class Sample(NamedTuple):
    """A value for one field. `number` counts the samples of the field, and `switches` enable its sections."""

    path: str
    value: Any
    number: int
    switches: tuple[str, ...]

    def works_in(self, output: str | None) -> bool:
        """Checks that the chart has accepted the value and, if the value has a marker, has used it."""
        if output is None:
            return False
        marker = _marker_of(self.path)
        return marker in output or marker not in str(self.value)


def _marker_of(path: str) -> str:
    return f"sample-{crc32(path.encode()):08x}"


def sample_values(path: str, schema: Object, switches: tuple[str, ...] = ()) -> Iterator[Sample]:
    """Yields samples for the field at this path, or for all fields below it."""
    fields = schema.get("properties", {})
    if "enabled" in fields:
        switches = (*switches, f"{path}.enabled")
    for name, field in fields.items():
        yield from sample_values(f"{path}.{name}", field, switches)
    if not fields:
        for number, value in enumerate(_values_for(schema, _marker_of(path))):
            yield Sample(path, value, number, switches)


def _values_for(schema: Object, marker: str) -> list[Any]:
    types = accepted_types(schema) or []
    if "enum" in schema:
        return schema["enum"]
    if "boolean" in types:
        return [True, False]
    if "array" in types:
        return [_values_for(schema.get("items", {}), marker)]
    if "string" in types:
        texts = (marker, f"https://{marker}.example", f"/{marker}", "sha256:" + "a" * 64, "30s")
        matching = [text for text in texts if re.search(schema.get("pattern", ""), text)]
        return [*matching[:1], 7] if "integer" in types else matching[:1]
    if "integer" in types:
        return [schema.get("minimum", 1), schema.get("maximum", 7)]
    return [{"name": marker}]


def find_value_breaks(
    where: str, samples: list[Sample], bases: list[Object], old: Render, new: Render
) -> Iterator[str]:
    """Finds the samples that work only with the released chart. Each is added to the bases in turn, until it works."""
    for number in sorted({sample.number for sample in samples}):
        batch = [sample for sample in samples if sample.number == number]
        for sample in _doubtful_samples(batch, bases[0], new):
            if problem := _compare_sample(sample, bases, old, new):
                yield f"{where} > {sample.path}: {sample.value!r} {problem}"


def _doubtful_samples(batch: list[Sample], base: Object, render: Render) -> list[Sample]:
    """Tries samples of several fields at once, because a render is slow. Returns those that must be tried alone."""
    if len(batch) == 1:
        return batch
    output = render(_with_samples(base, batch))
    if output is not None:
        return [sample for sample in batch if not sample.works_in(output)]
    middle = len(batch) // 2
    return _doubtful_samples(batch[:middle], base, render) + _doubtful_samples(batch[middle:], base, render)


def _compare_sample(sample: Sample, bases: list[Object], old: Render, new: Render) -> str | None:
    for base in bases:
        values = _with_samples(base, [sample])
        output = new(values)
        if sample.works_in(output):
            return None
        released_output = old(values)
        if output is None and released_output is not None:
            return "is now refused"
        if sample.works_in(released_output):
            return "has no effect now"
    return None


def _with_samples(base: Object, samples: list[Sample]) -> Object:
    switches = [nested(path, True) for sample in samples for path in sample.switches]
    values = [nested(sample.path, sample.value) for sample in samples]
    return merged(base, *switches, *values)
