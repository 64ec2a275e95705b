"""Reads one YAML document as Kubernetes does. Its parser is a translation of libyaml, with other rules for values."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any

import yaml

from hooks.meta.nesting import DEPTH, too_deep
from hooks.reading import fault as words
from hooks.reading.fault import ParseFault
from hooks.reading.scalars import TAG, as_key, as_value, resolved

REPEATED = 400_000
"""How many values aliases may add. A few lines could otherwise exhaust the memory when the result is copied."""
_APOSTROPHES = 100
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
            problem, mark = str(error.problem), _place(error)
        if (
            "unknown escape" not in problem
            or not text.startswith("\\'", mark.index)
            or text.count("\\'") > _APOSTROPHES
        ):
            return ParseFault(builder.too_much or problem, mark.line + 1)
        text = text[: mark.index] + text[mark.index + 1 :]  # only Kubernetes knows this escape


def _place(error: yaml.MarkedYAMLError) -> Any:
    """Without a closing quote or a colon, the parser notices only later that something is wrong."""
    early = "end of stream" in str(error.problem) or "expected ':'" in str(error.problem)
    return (early and error.context_mark) or error.problem_mark


class _Builder:
    def __init__(self, events: Iterator[yaml.Event]) -> None:
        self._events = events
        self._anchors: dict[str, tuple[Any, int]] = {}
        self._values = self._repeated = 0
        self.line = 1
        self.too_much = ""
        """The cause of a fault after the end of the object."""

    def document(self) -> dict[str, Any]:
        self._next()
        if isinstance(self._next(), yaml.StreamEndEvent):
            return {}
        first = self._next()
        line, found = self.line, self._node(first, 0)
        if not isinstance(found, dict | None):
            self.line = line
            raise ValueError(words.A_LIST if isinstance(found, list) else words.A_VALUE)
        self.too_much = words.TEXT_FOLLOWS if getattr(first, "flow_style", False) else _OUTDENTED
        self._next()
        self._next()
        if self._repeated and too_deep(found):
            raise ValueError(words.TOO_DEEP)
        return found or {}

    def _next(self) -> Any:
        event: Any = next(self._events)
        self.line = event.start_mark.line + 1
        return event

    def _node(self, event: Any, depth: int) -> Any:
        if isinstance(event, yaml.AliasEvent):
            return self._alias(str(event.anchor))
        before = self._values
        self._values += 1
        if isinstance(event, yaml.ScalarEvent):
            value = resolved(event.value, event.tag, quoted=bool(event.style))
        elif depth >= DEPTH:
            raise ValueError(words.TOO_DEEP)
        else:
            value = self._map(depth + 1) if isinstance(event, yaml.MappingStartEvent) else self._list(depth + 1)
        if event.anchor:
            self._anchors[event.anchor] = value, self._values - before
        return value

    def _alias(self, name: str) -> Any:
        if name not in self._anchors:
            raise ValueError(words.NO_ANCHOR)
        value, size = self._anchors[name]
        self._values += size
        self._repeated += size
        if self._repeated > REPEATED:
            raise ValueError("document contains excessive aliasing")
        return value

    def _list(self, depth: int) -> list[Any]:
        items = []
        while not isinstance(event := self._next(), yaml.SequenceEndEvent):
            items.append(as_value(self._node(event, depth)))
        return items

    def _map(self, depth: int) -> dict[str, Any]:
        found: dict[str, Any] = {}
        while not isinstance(event := self._next(), yaml.MappingEndEvent):
            key = self._node(event, depth)
            if isinstance(key, dict | list):
                raise ValueError(words.MAP_AS_KEY)
            key, value = as_key(key), self._node(self._next(), depth)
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
                found[key] = as_value(value)
        return found
