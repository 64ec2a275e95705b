"""Compares `syntax: Flux` with Flux's own envsubst and YAML libraries on generated objects."""

from __future__ import annotations

import json
import random
import subprocess
from typing import Any

from hooks.component.render.fault import BadInput
from hooks.component.render.flux_substitution import substitute_as_flux
from tests.e2e.programs import binary
from tests.e2e.test_envsubst import random_text, random_variables

OBJECTS = 1500
EXPRESSIONS = ("${v}", "${v}", "${q}${v}${q}", "${#v}", "${v:1}", "${v:0:2}", "${v^^}", "${none:=a b}", "$${v}", "$v")
WORDS = (*" \n\t'\"#:é😀", " ", " ", ": ", " #", "- ", "C:\\\\tmp", "a\\/b", "$$", "word", "long " * 9, "012")
VALUES = (
    *("012345", "1.10", "1e3", "0x1F", "1_000", "yes", "null", "", "2001-01-01", "12:30", "9007199254740993", "éa"),
    *("[a, 1]", "{a: b}", "a: b", "a # b", "it's", '"3"', "'3'", "a\nb\n", "a\\nb", " a ", "*a", "plain", "two words"),
)


def test_generated_objects_are_substituted_as_in_flux() -> None:
    chance = random.Random(1)  # noqa: S311 - repeatable test data
    cases = [(_object(chance), _variables(chance)) for _ in range(OBJECTS)]
    lines = "".join(
        json.dumps({"object": obj, "variables": variables}, ensure_ascii=False) + "\n" for obj, variables in cases
    )
    done = subprocess.run([binary("fluxsubst")], input=lines.encode(), capture_output=True, check=True)
    answers = [json.loads(line) for line in done.stdout.splitlines()]
    for (obj, variables), expected in zip(cases, answers, strict=True):
        try:
            (found,) = substitute_as_flux([obj], variables, [])
        except BadInput:
            found = None
        assert found == expected, (obj, variables)
    assert OBJECTS / 2 > answers.count(None) > OBJECTS / 20


def _variables(chance: random.Random) -> dict[str, str]:
    return random_variables(chance) | {"v": chance.choice(VALUES), "q": chance.choice("\"'")}


def _object(chance: random.Random) -> dict[str, Any]:
    def text() -> str:
        if chance.random() < 0.3:
            return random_text(chance)
        parts = [chance.choice(EXPRESSIONS), *chance.choices(WORDS + EXPRESSIONS, k=chance.choice((0, 0, 2, 6)))]
        chance.shuffle(parts)
        return "".join(parts)

    key = text() if chance.random() < 0.1 else "key"
    value = chance.choice((text(), [text(), None, 1.5, 21600000, {}], {"nested": {"deeper": text(), "empty": None}}))
    return {"apiVersion": "v1", "kind": "Example", chance.choice(("data", "spec")): {key: value}}
