"""Reads one YAML document as Kubernetes does. Its parser is a translation of libyaml, with other rules for values."""

from collections.abc import Iterator
from typing import Any

import yaml

from hooks.common.json_depth import MAX_DEPTH, is_too_deep
from hooks.common.parsing import errors as words
from hooks.common.parsing.errors import ParseFault
from hooks.common.parsing.scalars import TAG, resolve_scalar, to_json_key, to_json_value

MAX_ALIASED_VALUES = 400_000
"""How many values aliases may add. A few lines could otherwise exhaust the memory when the result is copied."""
_MAX_APOSTROPHE_ESCAPES = 100
_OUTDENTED = "this line is indented less than the first one of the document"


def parse(text: str) -> dict[str, Any] | ParseFault:
    """Returns the object in the text; it is empty if the document is. No fault quotes the text."""
    while True:
        builder = _Builder(yaml.parse(text, yaml.CSafeLoader))
        try:
            return builder.document()
        except ValueError as error:
            return ParseFault(str(error), builder.line)
        except yaml.reader.ReaderError as error:
            return ParseFault(error.reason, text.encode().count(b"\n", 0, error.position) + 1)
        except yaml.MarkedYAMLError as error:
            problem, mark = str(error.problem), _error_mark(error)
        is_apostrophe_escape = "unknown escape" in problem and text.startswith("\\'", mark.index)
        if not is_apostrophe_escape or text.count("\\'") > _MAX_APOSTROPHE_ESCAPES:
            return ParseFault(builder.trailing_error or problem, mark.line + 1)
        text = text[: mark.index] + text[mark.index + 1 :]  # only Kubernetes knows this escape


def _error_mark(error: yaml.MarkedYAMLError) -> Any:
    """Returns where the error is. After a missing quote or colon, that is before the place at which parsing stops."""
    noticed_late = "end of stream" in str(error.problem) or "expected ':'" in str(error.problem)
    return (noticed_late and error.context_mark) or error.problem_mark


class _Builder:
    def __init__(self, events: Iterator[yaml.Event]) -> None:
        self._events = events
        self._anchors: dict[str, tuple[Any, int] | None] = {}
        """Each value with its size, or None while it is being read."""
        self._value_count = self._aliased_count = 0
        self.line = 1
        self.trailing_error = ""
        """The cause of a fault after the end of the object."""

    def document(self) -> dict[str, Any]:
        self._next()
        if isinstance(self._next(), yaml.StreamEndEvent):
            return {}
        first = self._next()
        line, found = self.line, self._read_node(first, 0)
        if not isinstance(found, dict | None):
            self.line = line
            raise ValueError(words.IS_LIST if isinstance(found, list) else words.IS_SCALAR)
        self.trailing_error = words.TEXT_FOLLOWS if getattr(first, "flow_style", False) else _OUTDENTED
        self._next()
        self._next()
        if self._aliased_count and is_too_deep(found):
            raise ValueError(words.TOO_DEEP)
        return found or {}

    def _next(self) -> Any:
        event: Any = next(self._events)
        self.line = event.start_mark.line + 1
        return event

    def _read_node(self, event: Any, depth: int) -> Any:
        if isinstance(event, yaml.AliasEvent):
            return self._resolve_alias(str(event.anchor))
        count_before = self._value_count
        self._value_count += 1
        if event.anchor:
            self._anchors[event.anchor] = None
        if isinstance(event, yaml.ScalarEvent):
            value = resolve_scalar(event.value, event.tag, quoted=bool(event.style))
        elif depth >= MAX_DEPTH:
            raise ValueError(words.TOO_DEEP)
        else:
            is_map = isinstance(event, yaml.MappingStartEvent)
            value = self._read_map(depth + 1) if is_map else self._read_list(depth + 1)
        if event.anchor:
            self._anchors[event.anchor] = value, self._value_count - count_before
        return value

    def _resolve_alias(self, name: str) -> Any:
        if name not in self._anchors:
            raise ValueError(words.NO_ANCHOR)
        anchored = self._anchors[name]
        if anchored is None:
            raise ValueError(words.CIRCULAR_ALIAS)
        value, size = anchored
        self._value_count += size
        self._aliased_count += size
        if self._aliased_count > MAX_ALIASED_VALUES:
            raise ValueError(words.EXCESSIVE_ALIASES)
        return value

    def _read_list(self, depth: int) -> list[Any]:
        items = []
        while not isinstance(event := self._next(), yaml.SequenceEndEvent):
            items.append(to_json_value(self._read_node(event, depth)))
        return items

    def _read_map(self, depth: int) -> dict[str, Any]:
        found: dict[str, Any] = {}
        while not isinstance(event := self._next(), yaml.MappingEndEvent):
            key = self._read_node(event, depth)
            if isinstance(key, dict | list):
                raise ValueError(words.MAP_AS_KEY)
            key, value = to_json_key(key), self._read_node(self._next(), depth)
            if (
                key == "<<"
                and isinstance(event, yaml.ScalarEvent)
                and (event.implicit[0] or event.tag == f"{TAG}merge")
            ):
                # Unlike in the standard, a merge also replaces the keys that stand above it.
                for other in reversed(value) if isinstance(value, list) else [value]:
                    if not isinstance(other, dict):
                        raise ValueError("map merge requires map or sequence of maps as the value")
                    found |= other
            else:
                found[key] = to_json_value(value)
        return found
