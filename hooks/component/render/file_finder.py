"""Finds the file and the line of a text in a rendered object, because an object does not name its file."""

import re
from collections.abc import Iterator, Mapping
from functools import cached_property
from typing import NamedTuple

from hooks.common.kube_types.objects import Raw
from hooks.common.parsing.splitting import split_documents
from hooks.common.parsing.text import normalize_text
from hooks.component.render.text_warnings import manifest_name

Span = tuple[int, int]
"""The start and the end of a part of a text."""

_CONTEXT = 40
"""The characters on each side of a span by which its line is recognized."""
_MAY_BE_ENCODED = re.compile(r"[^ -~]")
"""The characters that a quoted string may write as an escape sequence, such as a line break."""
_QUOTING = re.compile(r"""[\s"'\\]+""")
"""The characters that depend on how a file writes a string."""
_SEARCHABLE = re.compile(r"\$[${]|\\|\{\{")
"""Each span that is searched for has one of these."""
_NAME = re.compile(r"""\bname["']?\s*:\s*["']?([\w.:-]+)""")


class _Line(NamedTuple):
    path: str
    number: int
    text: str
    unquoted: str
    names: frozenset[str]
    """The values of all fields `name` in its document."""


class FileFinder:
    def __init__(self, files: Mapping[str, bytes]) -> None:
        self._files = files

    @cached_property
    def _lines(self) -> list[_Line]:
        return [line for path in sorted(self._files) for line in _read_lines(path, self._files[path])]

    def find(self, text: str, span: Span, obj: Raw) -> tuple[str, int] | None:
        """Returns the line that has the span and most resembles its surroundings. A text from the values has none."""
        start, end = span
        before = _MAY_BE_ENCODED.split(text[max(0, start - _CONTEXT) : start])[-1]
        after = _MAY_BE_ENCODED.split(text[start : end + _CONTEXT])[0]
        excerpt = _QUOTING.sub("", before + after)
        part = text[start:end]
        name = manifest_name(obj).name

        def resemblance(line: _Line) -> tuple[bool, bool]:
            return excerpt in line.unquoted, name in line.names

        best = max((line for line in self._lines if part in line.text), key=resemblance, default=None)
        has_word = any(map(str.isalpha, part))
        return (best.path, best.number) if best and (has_word or any(resemblance(best))) else None

    def prefix(self, text: str, span: Span, obj: Raw) -> str:
        """Returns the beginning of an error about the span."""
        found = self.find(text, span, obj)
        return f"{found[0]}, line {found[1]}: " if found else ""


def _read_lines(path: str, content: bytes) -> Iterator[_Line]:
    for first, document in split_documents(normalize_text(content)):
        if _SEARCHABLE.search(document):
            names = frozenset(_NAME.findall(document))
            for number, text in enumerate(document.split("\n"), first):
                if _SEARCHABLE.search(text):
                    yield _Line(path, number, text, _QUOTING.sub("", text), names)
