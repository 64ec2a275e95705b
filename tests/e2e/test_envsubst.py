"""Compares our substitution with drone/envsubst on generated texts.

The differences are intended:

- Where the library panics (a negative length), we report an error.
- The library counts bytes and we count characters, so only the text around expressions has other letters than ASCII.
- The library stops at a NUL character, and has no limit for nested expressions. Neither is generated.
"""

from __future__ import annotations

import json
import random
import subprocess
from collections import Counter

from hooks.component.render.envsubst import expand
from hooks.component.render.fault import BadInput
from tests.e2e.programs import binary

TEXTS = 20_000
NAMES = ("a", "B_1", "n", "unknown")
SIGNS = (*"aabbB./\\$*?[]^-:#%{}=, \n", "$$", "${", "\\\\", "\\/")
PATTERNS = (*"ab.**?[]\\", "[ab]", "[^a]", "[a-c]", "[c-a]", "[^c-a]", "]ba[", "[a-]", "[\\]]", "[^]", "\\*", "[*]")
NUMBERS = ("0", "1", "2", "+3", "9", "-1", "-2", "-9", " 1", "x", "${n}")


def test_generated_texts_expand_as_in_the_library() -> None:
    chance = random.Random(1)  # noqa: S311 - repeatable test data
    cases = [(random_text(chance), random_variables(chance)) for _ in range(TEXTS)]
    lines = "".join(json.dumps({"text": text, "variables": variables}) + "\n" for text, variables in cases)
    done = subprocess.run([binary("envsubst")], input=lines.encode(), capture_output=True, check=True)
    answers = [json.loads(line) for line in done.stdout.splitlines()]
    for (text, variables), (outcome, expected) in zip(cases, answers, strict=True):
        try:
            found = expand(text, variables)
        except BadInput:
            found = None
        assert found == (expected if outcome == "text" else None), (text, variables)
    outcomes = Counter(outcome for outcome, _ in answers)
    assert outcomes["text"] > TEXTS / 2 > outcomes["error"] > outcomes["panic"] > 0


def _some(chance: random.Random, parts: tuple[str, ...], most: int) -> str:
    return "".join(chance.choices(parts, k=chance.randint(0, most)))


def random_variables(chance: random.Random) -> dict[str, str]:
    return {"a": _some(chance, tuple("aabB./"), 8), "B_1": _some(chance, SIGNS, 6), "n": chance.choice(NUMBERS)}


def random_text(chance: random.Random) -> str:
    text = _some(chance, SIGNS, 2) + _expression(chance) + _some(chance, (*SIGNS, _expression(chance)), 3)
    if chance.random() < 0.2:
        at = chance.randrange(len(text))
        text = text[:at] + _some(chance, SIGNS, 1) + text[at + chance.randint(0, 1) :]
    return chance.choice(("", "é", "$😀")) + text


def _expression(chance: random.Random) -> str:
    def word(parts: tuple[str, ...] = SIGNS) -> str:
        return _expression(chance) if chance.random() < 0.15 else chance.choice(parts) + _some(chance, parts, 1)

    body = chance.choice(NAMES)
    match chance.randrange(7):
        case 0:
            body = chance.choice(("", "#")) + body
        case 1:
            body += _some(chance, ("^", ","), 2)
        case 2:
            body += "".join(f":{number}" for number in chance.choices(NUMBERS, k=chance.randint(1, 2)))
        case 3:
            body += chance.choice(("=", ":=", ":-", ":?", ":+", "-")) + _some(chance, (word(), word()), 3)
        case 4:
            body += chance.choice(("/", "//", "/#", "/%")) + word() + "/" + chance.choice(("", word()))
        case _:
            body += chance.choice(("#", "##", "%", "%%")) + word(PATTERNS)
    return f"${{{body}}}"
