"""Compares our substitution with drone/envsubst on generated texts, and `syntax: Flux` with Flux's own libraries.

These differences from drone/envsubst are intended:

- Where the library panics (a negative length), we report an error.
- The library counts bytes and we count characters, so only the text around expressions has other letters than ASCII.
- The library stops at a NUL character, and has no limit for nested expressions. Neither is generated.
"""

from __future__ import annotations

import json
import random
from collections import Counter
from typing import Any

from hooks.component.render.envsubst import expand
from hooks.component.render.fault import BadInput
from hooks.component.render.flux_substitution import substitute_as_flux
from tests.e2e.oracles import ask_oracle

TEXT_COUNT = 20_000
VARIABLE_NAMES = ("a", "B_1", "n", "unknown")  # `random_variables` sets all but the last
SYMBOLS = (*"aabbB./\\$*?[]^-:#%{}=, \n", "$$", "${", "\\\\", "\\/")
GLOB_PARTS = (*"ab.**?[]\\", "[ab]", "[^a]", "[a-c]", "[c-a]", "[^c-a]", "]ba[", "[a-]", "[\\]]", "[^]", "\\*", "[*]")
NUMBERS = ("0", "1", "2", "+3", "9", "-1", "-2", "-9", " 1", "x", "${n}")


def test_generated_texts_expand_as_in_the_library() -> None:
    rng = random.Random(1)  # noqa: S311 - repeatable test data
    cases = [(random_text(rng), random_variables(rng)) for _ in range(TEXT_COUNT)]
    inputs = ({"text": text, "variables": variables} for text, variables in cases)
    outputs = list(map(json.loads, ask_oracle("envsubst", inputs)))  # runs a Go program that uses the library
    for (text, variables), (outcome, expected) in zip(cases, outputs, strict=True):
        try:
            found = expand(text, variables)
        except BadInput:
            found = None
        assert found == (expected if outcome == "text" else None), (text, variables)
    outcomes = Counter(outcome for outcome, _ in outputs)
    # The generated texts have a useful mix of outcomes.
    assert outcomes["text"] > TEXT_COUNT / 2 > outcomes["error"] > outcomes["panic"] > 0


def _random_string(rng: random.Random, parts: tuple[str, ...], max_parts: int) -> str:
    return "".join(rng.choices(parts, k=rng.randint(0, max_parts)))


def random_variables(rng: random.Random) -> dict[str, str]:
    return {
        "a": _random_string(rng, tuple("aabB./"), max_parts=8),
        "B_1": _random_string(rng, SYMBOLS, max_parts=6),
        "n": rng.choice(NUMBERS),
    }


def random_text(rng: random.Random) -> str:
    text = (
        _random_string(rng, SYMBOLS, max_parts=2)
        + _expression(rng)
        + _random_string(rng, (*SYMBOLS, _expression(rng)), max_parts=3)
    )
    if rng.random() < 0.2:
        at = rng.randrange(len(text))
        text = text[:at] + _random_string(rng, SYMBOLS, max_parts=1) + text[at + rng.randint(0, 1) :]
    return rng.choice(("", "é", "$😀")) + text


def _expression(rng: random.Random) -> str:
    def word(parts: tuple[str, ...] = SYMBOLS) -> str:
        return _expression(rng) if rng.random() < 0.15 else rng.choice(parts) + _random_string(rng, parts, max_parts=1)

    body = rng.choice(VARIABLE_NAMES)
    match rng.randrange(7):
        case 0:
            body = rng.choice(("", "#")) + body
        case 1:
            body += _random_string(rng, ("^", ","), max_parts=2)
        case 2:
            body += "".join(f":{number}" for number in rng.choices(NUMBERS, k=rng.randint(1, 2)))
        case 3:
            body += rng.choice(("=", ":=", ":-", ":?", ":+", "-")) + _random_string(rng, (word(), word()), max_parts=3)
        case 4:
            body += rng.choice(("/", "//", "/#", "/%")) + word() + "/" + rng.choice(("", word()))
        case _:
            body += rng.choice(("#", "##", "%", "%%")) + word(GLOB_PARTS)
    return f"${{{body}}}"


OBJECT_COUNT = 1500
EXPRESSIONS = ("${v}", "${v}", "${q}${v}${q}", "${#v}", "${v:1}", "${v:0:2}", "${v^^}", "${none:=a b}", "$${v}", "$v")
WORDS = (*" \n\t'\"#:é😀", " ", " ", ": ", " #", "- ", "C:\\\\tmp", "a\\/b", "$$", "word", "long " * 9, "012")
VALUES = (
    *("012345", "1.10", "1e3", "0x1F", "1_000", "yes", "null", "", "2001-01-01", "12:30", "9007199254740993", "éa"),
    *("[a, 1]", "{a: b}", "a: b", "a # b", "it's", '"3"', "'3'", "a\nb\n", "a\\nb", " a ", "*a", "plain", "two words"),
)


def test_generated_objects_are_substituted_as_in_flux() -> None:
    rng = random.Random(1)  # noqa: S311 - repeatable test data
    cases = [(_random_object(rng), _flux_variables(rng)) for _ in range(OBJECT_COUNT)]
    inputs = ({"object": obj, "variables": variables} for obj, variables in cases)
    outputs = list(map(json.loads, ask_oracle("fluxsubst", inputs)))
    for (obj, variables), expected in zip(cases, outputs, strict=True):
        try:
            (found,) = substitute_as_flux([obj], variables, [])  # []: no value is secret
        except BadInput:
            found = None
        assert found == expected, (obj, variables)
    assert OBJECT_COUNT / 2 > outputs.count(None) > OBJECT_COUNT / 20  # some objects are refused, but not most


def _flux_variables(rng: random.Random) -> dict[str, str]:
    return random_variables(rng) | {"v": rng.choice(VALUES), "q": rng.choice("\"'")}  # a value, and a quote


def _random_object(rng: random.Random) -> dict[str, Any]:
    def text() -> str:
        if rng.random() < 0.3:
            return random_text(rng)
        parts = [rng.choice(EXPRESSIONS), *rng.choices(WORDS + EXPRESSIONS, k=rng.choice((0, 0, 2, 6)))]
        rng.shuffle(parts)
        return "".join(parts)

    key = text() if rng.random() < 0.1 else "key"
    value = rng.choice((text(), [text(), None, 1.5, 21600000, {}], {"nested": {"deeper": text(), "empty": None}}))
    return {"apiVersion": "v1", "kind": "Example", rng.choice(("data", "spec")): {key: value}}
