"""Rewrites the calls of some functions in a Go template, because Helm's engine cannot be given functions.

The call `f a b` becomes `HEAD a b TAIL`, for example `list "f" a b | toJson | ...`. A value that is piped into the call
stays its last argument. No line break is added or removed, so the engine's errors name the right line.
"""

from __future__ import annotations

import re
from collections.abc import Callable
from typing import NamedTuple

DELIMITERS = ("{{", "}}")
_SPACE = r"[ \t\r\n]"
_WORD = r""""(?:[^"\\\n]|\\.)*+"|`[^`]*`|'(?:[^'\\\n]|\\.)*+'|[\w.$]+|."""
_KEYWORDS = frozenset({"if", "else", "range", "with"})
_NAMING = frozenset({"template", "block"})
"""Keywords whose pipeline begins after the name of a template."""
_COSTLY = re.compile("range|include|template|block|tpl|repeat|until|seq|n?indent|print|cat|rand|gen")


class Form(NamedTuple):
    """What replaces the name of a function, and what follows its arguments."""

    head: str
    tail: str = ""
    printed: str = ""
    """Follows the tail if the name is the whole action: it replaces the method String of a Go type."""


Forms = Callable[[str], Form | None]
"""Returns the form for the name of a function, or for a method such as `.Files.Get`; None if the call stays."""


def rewrite(
    text: str, forms: Forms, delimiters: tuple[str, str] = DELIMITERS, trace: Callable[[int], str] | None = None
) -> str:
    """Returns the template with the usual delimiters and the new calls. The engine reports errors of syntax.

    `trace` returns a pipeline for a line number. It runs before each action that can take long, but not in loops.
    """
    left, right = map(re.escape, delimiters)
    opening = re.compile(rf"{left}((?:-{_SPACE})?(?:/\*.*?(?:\*/|\Z))?)", re.DOTALL)
    word = re.compile(rf"(?P<trim>{_SPACE}-|){right}|{_WORD}", re.DOTALL)
    parts, at = [], 0
    blocks: list[str] = []
    while start := opening.search(text, at):
        parts += [_literal(text[at : start.start()]), "{{", start[1]]
        words, at, end = [], start.end(), ""
        for found in word.finditer(text, at):
            at = found.end()
            if found["trim"] is not None:
                end = found["trim"] + "}}"
                break
            words.append(found[0])
        if trace and _worth_tracing([one for one in words if not one.isspace()], blocks):
            parts += [trace(text.count("\n", 0, start.start()) + 1), "}}{{"]
        parts += [_action(words, forms), end]
    return "".join([*parts, _literal(text[at:])])


def _worth_tracing(words: list[str], blocks: list[str]) -> bool:
    """Judges an action, and keeps the list of open blocks up to date."""
    first, repeated = "".join(words[:1]), any(block not in ("if", "with") for block in blocks)
    if first == "end":
        del blocks[-1:]
    elif first in ("if", "with", "range", "define", "block"):
        blocks.append(first)
    return not repeated and first != "else" and any(map(_COSTLY.match, words))


def _literal(text: str) -> str:
    """Quotes the braces that would open an action."""
    return re.sub(r"\{(?=\{|\Z)", '{{"{"}}', text)


def _action(words: list[str], forms: Forms) -> str:
    """Rewrites what stands between two delimiters."""
    parts = []
    tails = [""]  # of the open command at each level of parentheses
    begins, previous = True, ""  # whether the next word is the first of a command
    for word in words:
        written = word
        if word == "(":
            tails.append("")
        elif word in ("|", ")"):
            written, tails[-1] = tails[-1] + word, ""
            if word == ")" and len(tails) > 1:
                tails.pop()
        elif begins and (form := forms(word)):
            written, tails[-1] = form.head, form.tail + form.printed * ("".join(words).strip() == word)
        elif word[0].isalpha():  # a call without arguments, such as `printf "%s" name` or `component.Name`
            name, dot, fields = word.partition(".")
            if form := forms(name):
                written = f"({form.head}{form.tail}){dot}{fields}"
        parts.append(written)
        if not word.isspace():
            begins = word in ("(", "|", "=") or word in _KEYWORDS or previous in _NAMING
            previous = word
    return "".join([*parts, tails[-1]])
