"""Compares the fields that use a Secret's variable with the value of that variable.

An object is substituted once more, with a plain word in place of each such expression. That result shows where the
values belong, and what the rest of the object is.
"""

import json
import re
from collections.abc import Callable, Iterator
from typing import Any

from hooks.common.kube_types.objects import Raw
from hooks.common.parsing.errors import ParseFault
from hooks.component.render.envsubst import Insertion, inspect
from hooks.component.render.fault import BadInput
from hooks.component.render.job import RenderJob
from hooks.component.render.parser import parse
from hooks.component.render.secret_values.arrival import has_arrived, prints_as, without_last_break
from hooks.component.render.substitution import ObjectPath, has_opted_out, must_be_string
from hooks.component.render.text_warnings import Change, TextWarning, manifest_name

Substitute = Callable[[list[Raw]], list[Raw]]

_PLACEHOLDER = re.compile(r"secretvalue(\d+)x")
_STRING_LITERAL = re.compile(r""""(?:[^"\\\n]|\\.)*"|'(?:[^'\n]|'')*'""")
_WORD_IN_LIST = re.compile(r"""[^\s,:\[\]{}"']+""")


def find_altered_variables(
    originals: list[Raw], results: list[Raw], job: RenderJob, substitute: Substitute
) -> Iterator[TextWarning]:
    """Yields one warning for each object and altered variable. `results` are the substituted `originals`."""
    origins = dict(job.secret_variables)
    if not origins:
        return
    unquoted: set[str] = set()
    quoted: list[TextWarning] = []
    for original, result in zip(originals, results, strict=True):
        if has_opted_out(original) or "${" not in json.dumps(original):
            continue
        comparison = _Comparison(job, result.get("kind"))
        for insertion in comparison.find_altered(original, result, substitute):
            for name in origins.keys() & insertion.names:
                yield TextWarning(Change.ALTERED_VARIABLE, origins[name], 0, name, manifest_name(result))
        unquoted |= comparison.unquoted
        for name in origins.keys() & comparison.quoted:
            quoted.append(TextWarning(Change.ALTERED_VARIABLE, origins[name], 0, name, manifest_name(result)))
    # Quotes are either a part of the value, or they are not.
    yield from (warning for warning in quoted if warning.variable in unquoted)


class _Comparison:
    """The comparison of one object."""

    def __init__(self, job: RenderJob, kind: object) -> None:
        self._job = job
        self._kind = kind
        self._secret_names = {name for name, _ in job.secret_variables}
        self._insertions: dict[str, Insertion] = {}
        """The expressions with a value from a Secret, by their placeholders."""
        self.unquoted: set[str] = set()
        """The variables that have lost their enclosing quotes."""
        self.quoted: set[str] = set()
        """Those that have kept them in a single line. In a file, its own syntax may need them."""

    def find_altered(self, original: Raw, result: Raw, substitute: Substitute) -> list[Insertion]:
        """A difference outside of the fields with placeholders may come from any value."""
        marked = self._mark(original)
        if not self._insertions:
            return []
        try:
            [expected] = substitute([marked])
        except BadInput:
            return list(self._insertions.values())
        differing = list(self._find_differing(expected, result, ()))
        if not differing:
            return []
        named = [self._insertions.get(found[0]) for found in _PLACEHOLDER.finditer(json.dumps(differing))]
        return list(filter(None, named)) or list(self._insertions.values())

    def _mark(self, value: Any) -> Any:
        if isinstance(value, dict):
            return {self._mark(key): self._mark(member) for key, member in value.items()}
        if isinstance(value, list):
            return list(map(self._mark, value))
        if not (isinstance(value, str) and "${" in value):
            return value
        for insertion in reversed(inspect(value, self._job.variables, flux=self._job.flux_syntax).insertions):
            if self._secret_names.intersection(insertion.names):
                placeholder = f"secretvalue{len(self._insertions)}x"
                self._insertions[placeholder] = insertion
                start, end = insertion.span
                value = value[:start] + placeholder + value[end:]
        return value

    def _find_differing(self, expected: Any, found: Any, path: ObjectPath) -> Iterator[Any]:
        """Yields the parts of `expected` that have not arrived."""
        if isinstance(expected, dict) and isinstance(found, dict) and len(expected) == len(found):
            for key, member in expected.items():
                name = next((name for name in self._spell(key) if name in found), None)
                yield from [key] if name is None else self._find_differing(member, found[name], (*path, name))
        elif isinstance(expected, list) and isinstance(found, list) and len(expected) == len(found):
            for index, item in enumerate(expected):
                yield from self._find_differing(item, found[index], (*path, index))
        elif expected != found and not (isinstance(expected, str) and self._has_arrived(expected, found, path)):
            yield expected

    def _has_arrived(self, expected: str, found: Any, path: ObjectPath) -> bool:
        text, without_breaks = self._spell(expected)
        self._note_quotes(expected, str(found))
        if isinstance(found, list):
            return not must_be_string(self._kind, path) and _has_same_items(found, text)
        is_base64 = self._kind == "Secret" and path[0] == "data"
        if is_base64 and found == text.replace("\n", ""):
            return True
        return has_arrived(found, text) or prints_as(found, without_breaks) or _is_literal_of(found, without_breaks)

    def _note_quotes(self, expected: str, found: str) -> None:
        for insertion in filter(None, (self._insertions.get(match[0]) for match in _PLACEHOLDER.finditer(expected))):
            value = without_last_break(insertion.result)
            if not _STRING_LITERAL.fullmatch(value):
                continue
            if value not in found:
                self.unquoted.update(insertion.names)
            elif "\n" not in found:
                self.quoted.update(insertion.names)

    def _spell(self, text: str) -> list[str]:
        """Returns the text with the values in place of the placeholders: as they are, and without a last line break."""

        def fill(change: Callable[[str], str]) -> str:
            def replace(found: re.Match[str]) -> str:
                insertion = self._insertions.get(found[0])
                return change(insertion.result) if insertion else found[0]

            return _PLACEHOLDER.sub(replace, text)

        return [fill(str), fill(without_last_break)]


def _has_same_items(found: list[Any], text: str) -> bool:
    """The parser sorts the keys of the maps in a list, so the order is not compared."""
    written = json.dumps(found, ensure_ascii=False)
    return text.startswith("[") and sorted(_WORD_IN_LIST.findall(written)) == sorted(_WORD_IN_LIST.findall(text))


def _is_literal_of(found: Any, text: str) -> bool:
    """Between enclosing quotes, the escapes of YAML are intended."""
    if not _STRING_LITERAL.fullmatch(text):
        return False
    parsed = parse(f"value: {text}")
    return not isinstance(parsed, ParseFault) and bool(parsed["value"] == found)
