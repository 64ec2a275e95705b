"""Carries the comments by which Flux's image automation and Renovate find a version over to the Components.

A build drops all comments, and overlays, patches and variables move the values. So the repository is built a second
time, with a unique placeholder instead of each marked value. A field that then has a placeholder gets its comments.
"""

from __future__ import annotations

import json
import re
from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from itertools import pairwise
from typing import Any, NamedTuple

import yaml

from hooks.common.parsing.parser import parse
from hooks.common.parsing.text import normalize_bytes
from hooks.common.text import list_first
from hooks.component.importing.flux_setup import FluxSetup
from hooks.component.importing.result import ImportedComponent, ImportNote, MarkedValue
from hooks.component.importing.switch import import_flux

_IMAGE_POLICY = "$imagepolicy"
_MARKER = re.compile(r'#+[ \t]*(?:\{.*"\$imagepolicy"|renovate:)')
_POLICY_NAMESPACE = re.compile(r'"\$imagepolicy"\s*:\s*"([^:"]*):')
_COMMENT = re.compile("#.*")
_PLACEHOLDER = re.compile(r"marked-value-\d+-end")
_BLOCK_STYLES = ("|", ">")


class Marker(NamedTuple):
    file: str
    line: int
    comment: str
    is_above: bool
    """Renovate's comments usually have a line of their own, above the value."""
    is_effective: bool
    """Whether the comment has a place at which its tool relates it to the value."""

    def __str__(self) -> str:
        return f"{self.file}, line {self.line}"

    @property
    def policy_namespace(self) -> str | None:
        """The Namespace of the ImagePolicy, or None for a comment of Renovate."""
        found = _POLICY_NAMESPACE.search(self.comment)
        return found[1] if found else None


class _Scalar(NamedTuple):
    """A value in a file. `start` and `end` are positions in the file's text."""

    start: int
    end: int
    text: str
    style: str


class MarkerTracer:
    """Replaces marked values by placeholders, and finds these again in the Components."""

    def __init__(self) -> None:
        self._values: dict[str, tuple[_Scalar, list[Marker]]] = {}
        self.unreadable: list[str] = []
        """The files with markers that cannot be scanned."""

    def insert_placeholders(self, files: Mapping[str, bytes]) -> dict[str, bytes]:
        """Returns those of the files that have markers, with a placeholder instead of each marked value."""
        changed = {}
        for name, content in files.items():
            text = normalize_bytes(content).decode()
            try:
                markers = list(_find_markers(name, text, 0, len(text))) if _MARKER.search(text) else []
            except yaml.YAMLError:
                self.unreadable.append(name)
                continue
            if markers:
                changed[name] = self._replace_values(text, markers).encode()
        return changed

    def _replace_values(self, text: str, markers: Sequence[tuple[_Scalar, Marker]]) -> str:
        by_value = defaultdict(list)
        for scalar, marker in markers:
            by_value[scalar].append(marker)
        for scalar in sorted(by_value, reverse=True):
            placeholder = f"marked-value-{len(self._values)}-end"
            self._values[placeholder] = scalar, by_value[scalar]
            line_end = "\n" if scalar.style in _BLOCK_STYLES else ""
            text = text[: scalar.start] + placeholder + line_end + text[scalar.end :]
        return text

    def keep_markers(self, results: Sequence[ImportedComponent], traced: FluxSetup) -> list[ImportedComponent]:
        """Adds the markers to the results, and a note for each that is lost. `traced` has the placeholders."""
        found = [result.origin for result in results if result.origin in traced.applied]
        twins = {twin.origin: twin for twin in import_flux(traced, found)}
        return [self._keep(result, twins.get(result.origin), traced) for result in results]

    def _keep(self, result: ImportedComponent, twin: ImportedComponent | None, traced: FluxSetup) -> ImportedComponent:
        if result.component is None:
            return result
        if twin is None:
            files = sorted({marker.file for _, markers in self._values.values() for marker in markers})
            note = f"its markers cannot be traced: copy those that it needs from {list_first(files)}"
            return result._replace(notes=(*result.notes, ImportNote(note)))
        kept, lost = dict[Marker, None](), dict[Marker, None]()
        marked = self._mark(result.manifests, twin.manifests, kept, lost)
        origin = json.dumps(traced.applied[result.origin].raw)
        for placeholder in _PLACEHOLDER.findall(origin):
            lost.update((marker, None) for marker in self._markers_of(placeholder) if marker not in kept)
        return result._replace(
            notes=(*result.notes, *map(_describe_loss, lost)),
            marked=tuple(marked),
            policy_namespaces=frozenset(filter(None, (marker.policy_namespace for marker in kept))),
        )

    def _mark(self, real: Any, traced: Any, kept: dict[Marker, None], lost: dict[Marker, None]) -> Any:
        """Returns `real` with a MarkedValue wherever `traced` has a placeholder. Collects the markers that it meets."""
        if isinstance(real, dict) and isinstance(traced, dict):
            return {name: self._mark(value, traced.get(name), kept, lost) for name, value in real.items()}
        if isinstance(real, list) and isinstance(traced, list) and len(real) == len(traced):
            return [self._mark(value, other, kept, lost) for value, other in zip(real, traced, strict=True)]
        if not isinstance(traced, str):
            return real
        if traced in self._values and (spelling := _spell(real, self._values[traced][0])):
            markers = [marker for marker in self._markers_of(traced) if marker.is_effective]
            kept.update(dict.fromkeys(markers))
            above = tuple(marker.comment for marker in markers if marker.is_above)
            return MarkedValue(spelling, above, tuple(marker.comment for marker in markers if not marker.is_above))
        for placeholder in _PLACEHOLDER.findall(traced):
            for marker in self._markers_of(placeholder):
                is_in_text = isinstance(real, str) and marker.comment in real
                (kept if is_in_text else lost)[marker] = None
        return real

    def _markers_of(self, placeholder: str) -> list[Marker]:
        return self._values[placeholder][1] if placeholder in self._values else []


def _spell(real: Any, scalar: _Scalar) -> str | None:
    """Returns a value as one line of YAML, or None if it is not the marked value.

    It keeps a value without quotes, because the patterns of a Renovate configuration may not expect any.
    """
    is_plain = "\n" not in scalar.text and parse(f"value: {scalar.text}") == {"value": real}
    if is_plain and not (scalar.style and isinstance(real, str)):
        return scalar.text
    return json.dumps(real) if real == scalar.text else None


def _describe_loss(marker: Marker) -> ImportNote:
    if marker.is_effective:
        cause = "the Component has its value only as a part of a field, or in another form"
        step = "Give the field in the Component a marker for its whole value, or write the variable there again"
    else:
        cause = "it does not directly follow a value, or is inside a block of text"
        step = "If the value is to be updated, add the marker to its line in the Component"
    return ImportNote(f"the marker in {marker} is not kept, because {cause}. {step}")


def _find_markers(file: str, text: str, start: int, end: int) -> Iterator[tuple[_Scalar, Marker]]:
    """Yields each marker in a part of a text with the nearest value. Raises YAMLError."""
    part = text[start:end]
    tokens = [token for token in yaml.scan(part, yaml.CSafeLoader) if token.end_mark.index > token.start_mark.index]
    values = {
        number: _Scalar(start + token.start_mark.index, start + token.end_mark.index, token.value, token.style or "")
        for number, (token, following) in enumerate(pairwise([*tokens, None]))
        if isinstance(token, yaml.ScalarToken) and not isinstance(following, yaml.ValueToken)
    }

    def as_marker(comment: re.Match[str], is_above: bool, is_effective: bool) -> Marker:
        is_ignored_text = start > 0 and _IMAGE_POLICY in comment[0]
        line = text.count("\n", 0, comment.start()) + 1
        return Marker(file, line, comment[0].rstrip(), is_above, is_effective and not is_ignored_text)

    gap_starts = [start, *(start + token.end_mark.index for token in tokens)]
    gap_ends = [*(start + token.start_mark.index for token in tokens), end]
    for following, (gap_start, gap_end) in enumerate(zip(gap_starts, gap_ends, strict=True)):
        for comment in _COMMENT.finditer(text, gap_start, gap_end):
            if values and (place := _locate(comment, following, tokens, values)):
                yield place.value, as_marker(comment, place.is_above, place.is_effective)
    for scalar in (scalar for scalar in values.values() if scalar.style in _BLOCK_STYLES):
        body = text.find("\n", scalar.start, scalar.end) + 1 or scalar.end
        if (header := _COMMENT.search(text, scalar.start, body)) and _MARKER.search(header[0]):
            yield scalar, as_marker(header, is_above=False, is_effective=True)
        elif _MARKER.search(scalar.text):
            with suppress(yaml.YAMLError):  # a text that is no YAML is no patch, so it is copied with its comments
                yield from _find_markers(file, text, body, scalar.end)


class _Place(NamedTuple):
    value: _Scalar
    is_above: bool
    is_effective: bool


def _locate(
    comment: re.Match[str], following: int, tokens: Sequence[yaml.Token], values: Mapping[int, _Scalar]
) -> _Place | None:
    """Returns the value of a comment that stands before the token `following`, or None if the comment is no marker."""
    text = comment.string
    line_start = text.rfind("\n", 0, comment.start()) + 1
    has_own_line = not text[line_start : comment.start()].strip()
    # The marker of a line that is commented out has no effect.
    if not (_MARKER.match(comment[0]) if has_own_line else _MARKER.search(comment[0])):
        return None
    is_for_flux = _IMAGE_POLICY in comment[0]
    before = max((number for number in values if number < following), default=None)
    after = min((number for number in values if number >= following), default=None)
    if before is not None and values[before].end > line_start:
        is_adjacent = all(isinstance(token, yaml.FlowEntryToken) for token in tokens[before + 1 : following])
        return _Place(values[before], False, is_adjacent or not is_for_flux)
    if after is None:
        return _Place(values[max(values)], False, False)
    if is_for_flux:
        is_adjacent = all(isinstance(token, yaml.BlockEntryToken) for token in tokens[following:after])
        return _Place(values[after], False, has_own_line and is_adjacent)
    return _Place(values[after], True, tokens[following].start_mark.line == tokens[after].start_mark.line)
