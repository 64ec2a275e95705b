"""Adds checks to a template, so that it reports when it prints a missing value. Its output stays the same.

Helm's engine prints such a value as an empty text, and its strict mode would also fail in `if` and `default`.
"""

import re
from collections.abc import Callable, Iterator

_BLOCKS = frozenset({"if", "with", "range"})
_DEFINITIONS = frozenset({"define", "block"})
_OTHER_KEYWORDS = frozenset({"else", "template", "break", "continue", "nil"})
_FALLBACKS = frozenset({"default", "coalesce", "ternary", "or"})
"""An action with one of these functions has provided for a missing operand. Its fallback can still be missing."""
_FORMATTERS = frozenset({"quote", "squote", "toString", "print", "printf", "println", "cat", "join", "urlquery"})
"""These functions turn a missing value into an empty text or `<nil>`. Others fail, or give a valid `null`."""
_OPERAND = re.compile(r"\$[\w.]*|\.(?!\d)[\w.]*")
_DECLARATIONS = "$_printed := 0}}{{$_reported := false}}{{"


class MissingValueChecks:
    """The checks of one template. `report` returns the pipeline that reports a line.

    With `once`, each run of the template, or of a template that it defines, makes only one report, which may be slow.
    """

    def __init__(self, report: Callable[[int], str], *, once: bool) -> None:
        self._report = report
        self._once = once
        self._blocks: list[str] = []
        self._is_declared = [False]
        """For the template and each open definition: whether it has the variables of the checks already."""

    def add_to(self, action: str, tokens: list[str], line: int) -> str:
        """Returns what replaces the text between two delimiters. `tokens` are the words of the original action."""
        words = [token for token in tokens if not token.isspace()]
        first = words[0] if words else ""
        if first in _DEFINITIONS:
            self._blocks.append(first)
            self._is_declared.append(False)
            return action
        if first == "end":
            if self._blocks and self._blocks.pop() in _DEFINITIONS:
                self._is_declared.pop()
            return action
        if first in _BLOCKS:
            self._blocks.append(first)
            return self._declare() + action
        if not words or first in _OTHER_KEYWORDS or "=" in words or "and" in words:
            return action
        operands = () if _FALLBACKS.intersection(words) else _formatted_operands(tokens)
        checks = (self._check(operand, line) for operand in ("$_printed", *operands))
        return self._declare() + "}}{{".join((f"$_printed = {action}", *checks, "$_printed"))

    def _declare(self) -> str:
        """Declares the variables as late as possible, because an empty definition must stay empty."""
        was_declared, self._is_declared[-1] = self._is_declared[-1], True
        return "" if was_declared else _DECLARATIONS

    def _check(self, operand: str, line: int) -> str:
        condition = f'if and (not $_reported) (kindIs "invalid" {operand})'
        return "}}{{".join((condition, f"$_reported = {str(self._once).lower()}", self._report(line), "end"))


def _formatted_operands(tokens: list[str]) -> Iterator[str]:
    """Yields the fields and variables that are an argument of a formatter, or that are piped into one."""
    commands: list[list[str]] = [[]]  # the words of the open command at each level of parentheses
    piped = ""
    for previous, word in zip(["", *tokens], tokens, strict=False):
        command = commands[-1]
        if word.isspace() or (previous == ")" and word.startswith(".")):
            continue
        if word == "(":
            command.append(word)
            commands.append([])
        elif word == ")":
            if len(commands) > 1:
                commands.pop()
        elif word == "|":
            # A field in a later command is a method, which gets the piped value.
            piped = command[0] if len(command) == 1 else ""
            commands[-1] = [word]
        else:
            function = next(item for item in (*command, word) if item != "|")
            operand = piped if command == ["|"] else word
            if function in _FORMATTERS and _OPERAND.fullmatch(operand):
                yield operand
            command.append(word)
