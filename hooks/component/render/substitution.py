"""Replaces the variables of `spec.postBuild` in rendered objects.

Each key and text is expanded on its own, so the value of a variable cannot reach beyond its field.
"""

import re
from collections.abc import Mapping
from typing import Any

from hooks.common.kube_types.objects import Raw, dig
from hooks.common.parsing.errors import ParseFault
from hooks.component.model.names import DISABLE_SUBSTITUTION, FLUX_SUBSTITUTE
from hooks.component.render import remedies
from hooks.component.render.envsubst import BadExpression, expand
from hooks.component.render.fault import BadInput
from hooks.component.render.file_finder import FileFinder
from hooks.component.render.parser import parse

ObjectPath = tuple[str | int, ...]

_STRING_FIELDS = frozenset({"name", "namespace", "image"})
_STRING_MAPS = frozenset({"labels", "annotations", "selector", "matchLabels", "nodeSelector"})
_STRING_LISTS = frozenset({"args", "command"})

_NEEDS_QUOTES = re.compile(r"""\A[\s\[\]{},#&*!|>'"%@`]|\n|: | #|[: ]\Z""")
"""Texts that YAML can only write in quotes or as a block. They stay texts, whatever is put into them."""
_SINGLE_VALUE = re.compile(r"""[-+.\w~]*|\[.*\]|\{.*\}|"([^"\\]|\\.)*"|'([^']|'')*'""")


def substitute(objects: list[Raw], variables: Mapping[str, str], finder: FileFinder) -> list[Raw]:
    """Returns the objects with all expressions expanded, or unchanged if there is no variable. Raises BadInput."""
    if not variables:
        return objects
    return [
        obj if has_opted_out(obj) else _Substituter(obj, variables, finder).expand_value(obj, ()) for obj in objects
    ]


def has_opted_out(obj: Raw) -> bool:
    """Says whether the object disables the substitution, with our annotation or in Flux's way."""
    for_flux = [dig(obj, "metadata", part, FLUX_SUBSTITUTE) for part in ("labels", "annotations")]
    return "disabled" in for_flux or bool(dig(obj, "metadata", "annotations", DISABLE_SUBSTITUTION) == "true")


def must_be_string(kind: object, path: ObjectPath) -> bool:
    match path:
        case ("data" | "stringData" | "binaryData", _) if kind in ("ConfigMap", "Secret"):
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


class _Substituter:
    """Expands one object. Errors use paths and names from before, so that they contain no value of a variable."""

    def __init__(self, obj: Raw, variables: Mapping[str, str], finder: FileFinder) -> None:
        self._object = obj
        self._kind = obj.get("kind")
        self._name = dig(obj, "metadata", "name")
        self._variables = variables
        self._finder = finder

    def expand_value(self, value: Any, path: ObjectPath) -> Any:
        if isinstance(value, dict):
            new = {
                self._expand_text(key, (*path, key)): self.expand_value(item, (*path, key))
                for key, item in value.items()
            }
            if len(new) < len(value):
                problem = "two keys are equal after the substitution; change a key or its variable"
                raise BadInput(self._describe(path, problem))
            return new
        if isinstance(value, list):
            return [self.expand_value(item, (*path, index)) for index, item in enumerate(value)]
        if not isinstance(value, str):
            return value
        text = self._expand_text(value, path)
        if "${" not in value or _NEEDS_QUOTES.search(value) or must_be_string(self._kind, path):
            return text
        typed = _parse_scalar(text)
        # `args: ${LIST}` may become a list, but `command: ${WORD}` is never a number.
        return text if path[-1] in _STRING_LISTS | _STRING_MAPS and isinstance(typed, int | float) else typed

    def _expand_text(self, text: str, path: ObjectPath) -> str:
        try:
            return expand(text, self._variables)
        except BadExpression as fault:
            place = self._finder.prefix(text, fault.span, self._object)
            raise BadInput(place + self._describe(path, str(fault)), remedy=remedies.ESCAPE_VARIABLE) from None

    def _describe(self, path: ObjectPath, problem: str) -> str:
        field = "".join(f"[{step}]" if isinstance(step, int) else f".{step}" for step in path).removeprefix(".")
        return f"spec.postBuild: {self._kind} {self._name}, {field or 'top level'}: {problem}"


def _parse_scalar(text: str) -> Any:
    """Reads the text as YAML if it is exactly one value on one line."""
    line = text.strip(" \r\n")
    if not line.isprintable() or not _SINGLE_VALUE.fullmatch(line):
        return text
    parsed = parse(f"value: {line}")
    return text if isinstance(parsed, ParseFault) or parsed["value"] == line else parsed["value"]
