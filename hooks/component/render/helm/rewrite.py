"""Rewrites the calls of some functions in a Go template, because Helm's engine cannot be given functions.

The call `f a b` becomes `HEAD a b TAIL`, for example `list "f" a b | toJson | ...`. A value that is piped into the call
stays its last argument. No line break is added or removed, so the engine's errors name the right line.
"""

import re
from collections.abc import Callable
from typing import NamedTuple

from hooks.component.render.helm.missing_values import MissingValueChecks

DELIMITERS = ("{{", "}}")
_SPACE = r"[ \t\r\n]"
_WORD = r""""(?:[^"\\\n]|\\.)*+"|`[^`]*`|'(?:[^'\\\n]|\\.)*+'|[\w.$]+|."""
_KEYWORDS = frozenset({"if", "else", "range", "with"})
_NAMING_KEYWORDS = frozenset({"template", "block"})
"""Keywords whose pipeline begins after the name of a template."""
_SLOW_CALLS = re.compile("range|include|template|block|tpl|repeat|until|seq|n?indent|print|cat|rand|gen")


class Replacement(NamedTuple):
    """What replaces the name of a function, and what follows its arguments."""

    head: str
    tail: str = ""
    printed: str = ""
    """Follows the tail if the name is the whole action: it replaces the method String of a Go type."""
    is_field: bool = False
    """The name is a field such as `.Capabilities.HelmVersion.Version`, which is also replaced as an argument."""


FindReplacement = Callable[[str], Replacement | None]
"""Returns the replacement for a function, or for a method such as `.Files.Get`; None if the call is unchanged."""


def rewrite(
    text: str,
    find_replacement: FindReplacement,
    delimiters: tuple[str, str] = DELIMITERS,
    trace: Callable[[int], str] | None = None,
    checks: MissingValueChecks | None = None,
) -> str:
    """Returns the template with the usual delimiters and the new calls. The engine reports errors of syntax.

    `trace` returns a pipeline for a line number. It runs before each action that can take long, but not in loops.
    """
    left, right = map(re.escape, delimiters)
    opening = re.compile(rf"{left}((?:-{_SPACE})?(?:/\*.*?(?:\*/|\Z))?)", re.DOTALL)
    token_pattern = re.compile(rf"(?P<trim>{_SPACE}-|){right}|{_WORD}", re.DOTALL)
    parts, position = [], 0
    blocks: list[str] = []
    line, counted = 1, 0
    while start := opening.search(text, position):
        line += text.count("\n", counted, start.start())
        counted = start.start()
        parts += [_escape_literal(text[position : start.start()]), "{{", start[1]]
        tokens, position, end = [], start.end(), ""
        for found in token_pattern.finditer(text, position):
            position = found.end()
            if found["trim"] is not None:
                end = found["trim"] + "}}"
                break
            tokens.append(found[0])
        if trace and _should_trace([token for token in tokens if not token.isspace()], blocks):
            parts += [trace(line), "}}{{"]
        action = _rewrite_action(tokens, find_replacement)
        parts += [checks.add_to(action, tokens, line) if checks and end else action, end]
    return "".join([*parts, _escape_literal(text[position:])])


def _should_trace(tokens: list[str], blocks: list[str]) -> bool:
    """Says whether an action can take long and is outside of loops. It also updates the list of open blocks."""
    first, in_loop = "".join(tokens[:1]), any(block not in ("if", "with") for block in blocks)
    if first == "end":
        del blocks[-1:]
    elif first in ("if", "with", "range", "define", "block"):
        blocks.append(first)
    return not in_loop and first != "else" and any(map(_SLOW_CALLS.match, tokens))


def _escape_literal(text: str) -> str:
    """Quotes the braces that would open an action."""
    return re.sub(r"\{(?=\{|\Z)", '{{"{"}}', text)


def _rewrite_argument(word: str, find_replacement: FindReplacement) -> str:
    if word[0].isalpha():  # a call without arguments, such as `printf "%s" name` or `component.Name`
        name, dot, fields = word.partition(".")
        new = find_replacement(name)
        return f"({new.head}{new.tail}){dot}{fields}" if new else word
    new = find_replacement(word) if word[0] in ".$" else None
    return new.head if new and new.is_field else word


def _rewrite_action(tokens: list[str], find_replacement: FindReplacement) -> str:
    """Rewrites what stands between two delimiters."""
    parts = []
    tails = [""]  # of the open command at each level of parentheses
    is_first, previous = True, ""  # whether the next word is the first of a command
    for word in tokens:
        output = word
        if word == "(":
            tails.append("")
        elif word in ("|", ")"):
            output, tails[-1] = tails[-1] + word, ""
            if word == ")" and len(tails) > 1:
                tails.pop()
        elif is_first and (new := find_replacement(word)):
            output, tails[-1] = new.head, new.tail + new.printed * ("".join(tokens).strip() == word)
        else:
            output = _rewrite_argument(word, find_replacement)
        parts.append(output)
        if not word.isspace():
            is_first = word in ("(", "|", "=") or word in _KEYWORDS or previous in _NAMING_KEYWORDS
            previous = word
    return "".join([*parts, tails[-1]])
