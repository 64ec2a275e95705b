"""Expands `${name}` and its variants in a text, with the grammar of drone/envsubst 1.0.3.

That library differs from a shell in many details. Existing manifests rely on them, so they are the same here.
Flux has its own fork of the library, which `expand_as_flux` follows.
"""

import re
from collections.abc import Mapping
from contextlib import suppress
from typing import NamedTuple

from hooks.component.render.fault import BadInput

MAX_DEPTH = 50
"""Levels of expressions inside expressions."""

_ESCAPE = re.compile(r"\$\$|\\[\\/]")
# These repetitions are not possessive: before Python 3.11.5, those also consume the text of a failed lookahead.
_LITERAL_DOLLAR = r"\$(?!\{)"
_TEXT, _SEARCHED, _REPLACEMENT = (
    re.compile(rf"(?:{_ESCAPE.pattern}|{_LITERAL_DOLLAR}|\\|[^$\\{end}]+)+") for end in ("", "/", "}")
)
_FLUX_ESCAPE = re.compile(r"\$\$")
_FLUX_TEXT = re.compile(rf"(?:{_FLUX_ESCAPE.pattern}|{_LITERAL_DOLLAR}|[^$]+)+")
"""Flux keeps backslashes outside of expressions."""
_WORD = re.compile(rf"(?:{_LITERAL_DOLLAR}|[^$}}]+)+")
_OFFSET = re.compile(rf"(?:{_LITERAL_DOLLAR}|[^$:}}]+)+")
_NAME = re.compile(r"\w+")
_OPERATOR = re.compile(r":[-=?+]?|=|[,^]{1,2}|/[/#%]?|##?|%%?")
_DEFAULT_OPERATORS = frozenset({"=", ":=", ":-", ":?", ":+"})

_MEMBER = r"(\\.|[^-\]\\])"
_RANGE = re.compile(rf"{_MEMBER}(?:-{_MEMBER})?", re.DOTALL)
_GLOB = re.compile(rf"\[(?P<negated>\^?+)(?P<set>(?:{_RANGE.pattern})+)\]|\\?.", re.DOTALL)


class BadExpression(BadInput):
    """`span` is the beginning of the expression in the text."""

    def __init__(self, problem: str, span: tuple[int, int]) -> None:
        super().__init__(problem)
        self.span = span


class UndefinedVariable(BadExpression):
    """An expression without a default names a variable that is not set."""

    def __init__(self, name: str, span: tuple[int, int]) -> None:
        super().__init__("a variable is not set", span)
        self.name = name


class Unset(NamedTuple):
    """A variable that has neither a value nor a default."""

    name: str
    span: tuple[int, int]
    """The beginning of its expression, up to the end of the name."""
    is_required: bool
    """The expression has `:?`, which fails in a shell. The library inserts the error message instead."""


class Insertion(NamedTuple):
    """An expression that is in no other expression."""

    span: tuple[int, int]
    result: str
    names: tuple[str, ...]
    """The variables whose values are in the result."""


class Inspection(NamedTuple):
    unset: list[Unset]
    escapes: list[int]
    """The offsets of the escape characters that are removed outside of expressions."""
    alternatives: list[tuple[str, tuple[int, int]]]
    """The name and the beginning of each `${name:+text}`. The library reads it as a default, unlike a shell."""
    insertions: list[Insertion]


def expand(text: str, variables: Mapping[str, str]) -> str:
    """Returns the expanded text, in which an unknown variable is empty. A BadExpression quotes no text or value."""
    return _Expander(text, variables, flux=False).expand() if may_change(text) else text


def may_change(text: str) -> bool:
    """A quick test, because most texts need no parser."""
    return "$" in text or "\\" in text


def expand_as_flux(text: str, variables: Mapping[str, str]) -> str:
    """Returns the text as fluxcd/pkg/envsubst expands it in strict mode. Raises BadExpression."""
    return _Expander(text, variables, flux=True).expand()


def inspect(text: str, variables: Mapping[str, str], *, flux: bool) -> Inspection:
    """Returns what an expansion changes."""
    expander = _Expander(text, variables, flux=flux)
    with suppress(BadExpression):  # the real expansion reports it
        expander.expand()
    return expander.inspection


class _Expander:
    def __init__(self, text: str, variables: Mapping[str, str], *, flux: bool) -> None:
        self._flux = flux
        self._text = text
        self._variables = variables
        self._position = 0
        self._open_positions: list[int] = []
        self.inspection = Inspection(unset=[], escapes=[], alternatives=[], insertions=[])
        self._used_names: list[str] = []

    def expand(self) -> str:
        parts = []
        while self._position < len(self._text):
            parts.append(self._read_part(_FLUX_TEXT, _FLUX_ESCAPE) if self._flux else self._read_part(_TEXT, _ESCAPE))
        return "".join(parts)

    def _read_part(self, literal: re.Pattern[str], escapes: re.Pattern[str] | None = None) -> str:
        """Reads either one expression or one run of literal text."""
        if not self._skip("${"):
            start = self._position
            text = self._expect(literal, "is incomplete")
            if escapes and not self._open_positions:
                self.inspection.escapes.extend(start + found.start() for found in escapes.finditer(text))
            return escapes.sub(lambda found: found[0][1], text) if escapes else text
        self._open_positions.append(self._position)
        if len(self._open_positions) > MAX_DEPTH:
            raise self._fault(f"has more than {MAX_DEPTH} levels")
        value = self._read_expression()
        if not self._skip("}"):
            raise self._fault("has no closing }")
        start = self._open_positions.pop() - len("${")
        if not self._open_positions:
            self.inspection.insertions.append(Insertion((start, self._position), value, tuple(self._used_names)))
            self._used_names.clear()
        return value

    def _read_expression(self) -> str:
        wants_length = self._skip("#")
        name = self._expect(_NAME, "has no variable name")
        span = self._open_positions[-1] - len("${"), self._position
        value = self._variables.get(name, "")
        if value:
            self._used_names.append(name)
        no_operator = wants_length or self._is_at_closing_brace()
        operator = "" if no_operator else self._expect(_OPERATOR, "has neither } nor a known operator after the name")
        self._check_variable(name, operator, span)
        if no_operator:
            return str(len(value.encode() if self._flux else value)) if wants_length else value
        if operator in _DEFAULT_OPERATORS:
            return self._value_or_default(value)
        if operator == ":":
            return self._substring_of_bytes(value) if self._flux else self._substring(value)
        if operator[0] == "/":
            return self._replace(value, operator)
        if operator[0] in "#%":
            step = 1 if operator[0] == "#" else -1
            return _trim_prefix(value[::step], self._read_part(_WORD)[::step], longest=len(operator) == 2)[::step]
        return _change_case(value, operator)

    def _check_variable(self, name: str, operator: str, span: tuple[int, int]) -> None:
        if name not in self._variables and operator not in _DEFAULT_OPERATORS:
            if self._flux:
                raise UndefinedVariable(name, span)
            self.inspection.unset.append(Unset(name, span, is_required=False))
        if operator == ":?" and not self._variables.get(name):
            self.inspection.unset.append(Unset(name, span, is_required=True))
        if operator == ":+":
            self.inspection.alternatives.append((name, span))

    def _value_or_default(self, value: str) -> str:
        default, unset_count = [], len(self.inspection.unset)
        used_count = len(self._used_names)
        while not self._is_at_closing_brace():
            default.append(self._read_part(_WORD))
        if value:
            del self.inspection.unset[unset_count:]  # the variables of an unused default do not matter
            del self._used_names[used_count:]
        return value or "".join(default)

    def _substring(self, value: str) -> str:
        offset = self._read_part(_OFFSET)
        length = self._read_part(_WORD) if self._skip_all(":") else str(len(value))
        if not all(re.fullmatch(r"[-+]?[0-9]{1,18}", number) for number in (offset, length)):
            return value
        start = int(offset) if int(offset) >= 0 else max(0, len(value) + int(offset))
        if start + int(length) < min(start, len(value)):
            raise self._fault("has a negative length")
        return value[start : start + int(length)]

    def _substring_of_bytes(self, value: str) -> str:
        try:
            return self._substring(value.encode().decode("latin-1")).encode("latin-1").decode()
        except UnicodeDecodeError:
            raise self._fault("splits a multi-byte character") from None

    def _replace(self, value: str, operator: str) -> str:
        old = self._read_part(_SEARCHED, _ESCAPE)
        if not self._skip_all("/"):
            raise self._fault("has no / before the replacement")
        new = None if self._is_at_closing_brace() else self._read_part(_REPLACEMENT, _ESCAPE)
        if operator in {"/", "//"}:
            return value.replace(old, new or "", 1 if operator == "/" else -1)
        if new is None:
            return value
        if operator == "/#":
            return new + value.removeprefix(old) if value.startswith(old) else value
        return value.removesuffix(old) + new if value.endswith(old) else value

    def _is_at_closing_brace(self) -> bool:
        return self._text.startswith("}", self._position)

    def _skip(self, word: str) -> bool:
        found = self._text.startswith(word, self._position)
        if found:
            self._position += len(word)
        return found

    def _skip_all(self, word: str) -> bool:
        found = False
        while self._skip(word):
            found = True
        return found

    def _expect(self, pattern: re.Pattern[str], problem: str) -> str:
        found = pattern.match(self._text, self._position)
        if found is None:
            raise self._fault(problem)
        self._position = found.end()
        return found[0]

    def _fault(self, problem: str) -> BadExpression:
        opened = self._open_positions[-1]
        line = self._text.count("\n", 0, opened) + 1
        return BadExpression(f"the ${{...}} in line {line} of the text {problem}", (opened - len("${"), opened))


def _change_case(value: str, operator: str) -> str:
    if len(set(operator)) > 1:
        return value
    change = str.upper if operator[0] == "^" else str.lower
    size = 1 if len(operator) == 1 else len(value)
    # Go changes one letter into one letter: ß does not become SS.
    return "".join(new if len(new := change(old)) == 1 else old for old in value[:size]) + value[size:]


def _trim_prefix(value: str, glob: str, *, longest: bool) -> str:
    """Removes a prefix of at least one character that matches the pattern."""
    pattern = re.compile("".join(map(_as_regex, _GLOB.finditer(glob))), re.DOTALL)
    sizes = range(len(value), 0, -1) if longest else range(1, len(value) + 1)
    return next((value[size:] for size in sizes if pattern.fullmatch(value, 0, size)), value)


def _as_regex(token: re.Match[str]) -> str:
    """Translates one part of a pattern. A malformed part matches nothing."""
    if token["set"] is None:
        return {"*": ".*", "?": ".", "[": "(?!)", "\\": "(?!)"}.get(token[0], re.escape(token[0][-1]))
    ranges = [(low[-1], (high or low)[-1]) for low, high in _RANGE.findall(token["set"])]
    members = "".join(f"{re.escape(low)}-{re.escape(high)}" for low, high in ranges if low <= high)
    if members:
        return f"[{token['negated']}{members}]"
    return "." if token["negated"] else "(?!)"
