"""Replaces the variables of `spec.postBuild` in rendered objects.

Each key and text is expanded on its own, so the value of a variable cannot reach beyond its field.
"""

import re
from collections.abc import Iterator, Mapping
from functools import cached_property
from typing import Any

from hooks.common.advice import Remedy
from hooks.common.kube_types.objects import Raw, dig
from hooks.common.parsing.errors import ParseFault
from hooks.common.parsing.text import normalize_text
from hooks.component.model.names import DISABLE_SUBSTITUTION, FLUX_SUBSTITUTE
from hooks.component.render import remedies
from hooks.component.render.envsubst import expand
from hooks.component.render.fault import BadInput
from hooks.component.render.parser import parse
from hooks.component.render.text_warnings import Change, TextWarning

ObjectPath = tuple[str | int, ...]

_STRING_FIELDS = frozenset({"name", "namespace", "image"})
_STRING_MAPS = frozenset({"labels", "annotations", "selector", "matchLabels", "nodeSelector"})
_STRING_LISTS = frozenset({"args", "command"})

_DOUBLE_DOLLAR = re.compile(r"\$\$(\{?)")
_CONTEXT = 40
"""The characters on each side of an escape character by which its file is found."""
_MAY_BE_ENCODED = re.compile(r"[^ -~]")
"""The characters that a quoted string may write as an escape sequence, such as a line break."""
_QUOTING = re.compile(r"""[\s"'\\]+""")
"""The characters that depend on how a file writes a string."""

_NEEDS_QUOTES = re.compile(r"""\A[\s\[\]{},#&*!|>'"%@`]|\n|: | #|[: ]\Z""")
"""Texts that YAML can only write in quotes or as a block. They stay texts, whatever is put into them."""
_SINGLE_VALUE = re.compile(r"""[-+.\w~]*|\[.*\]|\{.*\}|"([^"\\]|\\.)*"|'([^']|'')*'""")


def substitute(
    objects: list[Raw], variables: Mapping[str, str], files: Mapping[str, bytes], warnings: set[TextWarning]
) -> list[Raw]:
    """Returns the objects with all expressions expanded, or unchanged if there is no variable. Raises BadInput.

    It adds to `warnings` the variables that have neither a value nor a default, and those of the `files` whose text
    has changed outside of expressions.
    """
    if not variables:
        return objects
    finder = _FileFinder(files)
    return [
        obj if has_opted_out(obj) else _Substituter(obj, variables, finder, warnings).expand_value(obj, ())
        for obj in objects
    ]


def find_double_dollars(objects: list[Raw], files: Mapping[str, bytes]) -> Iterator[TextWarning]:
    """Yields the warnings for Flux's syntax, which keeps backslashes, but also changes `$$` to `$`."""
    finder = _FileFinder(files)
    for obj in (obj for obj in objects if not has_opted_out(obj)):
        for text in _texts_in(obj):
            offsets = (found.start() for found in _DOUBLE_DOLLAR.finditer(text) if not found[1])
            if (offset := next(offsets, None)) is not None:
                yield from finder.warnings(Change.DOUBLE_DOLLAR, text, offset, obj)


def _texts_in(value: Any) -> Iterator[str]:
    if isinstance(value, str):
        yield value
    elif isinstance(value, dict | list):
        for member in value.values() if isinstance(value, dict) else value:
            yield from _texts_in(member)


def has_opted_out(obj: Raw) -> bool:
    """Says whether the object disables the substitution, with our annotation or in Flux's way."""
    for_flux = [dig(obj, "metadata", part, FLUX_SUBSTITUTE) for part in ("labels", "annotations")]
    return "disabled" in for_flux or bool(dig(obj, "metadata", "annotations", DISABLE_SUBSTITUTION) == "true")


class _FileFinder:
    """Searches the files for the text around an escape character, because an object does not name its file."""

    def __init__(self, files: Mapping[str, bytes]) -> None:
        self._files = files

    @cached_property
    def _texts(self) -> dict[str, str]:
        texts = ((path, normalize_text(content)) for path, content in self._files.items())
        return {path: _QUOTING.sub("", text) for path, text in texts if "\\" in text or "$$" in text}

    def warnings(self, change: Change, text: str, offset: int, obj: Raw) -> list[TextWarning]:
        """Returns a warning for each file that has the text, or else one for the object."""
        name = dig(obj, "metadata", "name")
        subjects = self._find(text, offset, str(name)) or [f"{obj.get('kind')} {name}"]
        return [TextWarning(change, subject) for subject in subjects]

    def _find(self, text: str, offset: int, object_name: str) -> list[str]:
        """Returns the files that have the text. If several do, those that also have the object's name are preferred."""
        before = _MAY_BE_ENCODED.split(text[max(0, offset - _CONTEXT) : offset])[-1]
        after = _MAY_BE_ENCODED.split(text[offset : offset + _CONTEXT])[0]
        excerpt = _QUOTING.sub("", before + after)
        paths = [path for path, content in self._texts.items() if excerpt in content]
        return [path for path in paths if object_name in self._texts[path]] or paths


class _Substituter:
    """Expands one object. Errors use paths and names from before, so that they contain no value of a variable."""

    def __init__(self, obj: Raw, variables: Mapping[str, str], finder: _FileFinder, warnings: set[TextWarning]) -> None:
        self._object = obj
        self._kind = obj.get("kind")
        self._name = dig(obj, "metadata", "name")
        self._variables = variables
        self._finder = finder
        self._warnings = warnings

    def expand_value(self, value: Any, path: ObjectPath) -> Any:
        if isinstance(value, dict):
            new = {
                self._expand_text(key, (*path, key)): self.expand_value(item, (*path, key))
                for key, item in value.items()
            }
            if len(new) < len(value):
                raise self._fault(path, "two keys are equal after the substitution; change a key or its variable")
            return new
        if isinstance(value, list):
            return [self.expand_value(item, (*path, index)) for index, item in enumerate(value)]
        if not isinstance(value, str):
            return value
        text = self._expand_text(value, path)
        if "${" not in value or _NEEDS_QUOTES.search(value) or self._must_be_string(path):
            return text
        typed = _parse_scalar(text)
        # `args: ${LIST}` may become a list, but `command: ${WORD}` is never a number.
        return text if path[-1] in _STRING_LISTS | _STRING_MAPS and isinstance(typed, int | float) else typed

    def _must_be_string(self, path: ObjectPath) -> bool:
        match path:
            case ("data" | "stringData" | "binaryData", _) if self._kind in ("ConfigMap", "Secret"):
                return True
            case (*_, "env", int(), "value") | (*_, "matchExpressions", int(), "values", int()):
                return True
            case (*_, "selector", "matchLabels" | "matchExpressions"):
                return False
            case (*_, parent, int()):
                return parent in _STRING_LISTS
            case (*_, parent, str(key)):
                return parent in _STRING_MAPS or key in _STRING_FIELDS or key.endswith("Name")
        return False

    def _expand_text(self, text: str, path: ObjectPath) -> str:
        names: list[str] = []
        escapes: list[int] = []
        try:
            expanded = expand(text, self._variables, names, escapes)
        except BadInput as fault:
            raise self._fault(path, str(fault), remedies.ESCAPE_VARIABLE) from None
        if names and self._kind == "Secret":  # what looks like the name of a variable can be a part of a password
            names = [f"a variable in Secret {self._name}"]
        self._warnings.update(TextWarning(Change.UNSET_VARIABLE, name) for name in names)
        offsets = {Change.DOUBLE_DOLLAR if text[offset] == "$" else Change.BACKSLASH: offset for offset in escapes}
        for change, offset in offsets.items():
            self._warnings.update(self._finder.warnings(change, text, offset, self._object))
        return expanded

    def _fault(self, path: ObjectPath, problem: str, remedy: Remedy | None = None) -> BadInput:
        field = "".join(f"[{step}]" if isinstance(step, int) else f".{step}" for step in path).removeprefix(".")
        return BadInput(f"spec.postBuild: {self._kind} {self._name}, {field or 'top level'}: {problem}", remedy=remedy)


def _parse_scalar(text: str) -> Any:
    """Reads the text as YAML if it is exactly one value on one line."""
    line = text.strip(" \r\n")
    if not line.isprintable() or not _SINGLE_VALUE.fullmatch(line):
        return text
    parsed = parse(f"value: {line}")
    return text if isinstance(parsed, ParseFault) or parsed["value"] == line else parsed["value"]
