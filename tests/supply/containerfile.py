"""Parses the Containerfile, as far as this repository uses its syntax."""

from __future__ import annotations

import json
import re
from dataclasses import dataclass


@dataclass(frozen=True)
class Stage:
    """One FROM and its instructions. `steps` are pairs of instruction and argument."""

    steps: tuple[tuple[str, str], ...]

    def all(self, instruction: str) -> list[str]:
        return [argument for word, argument in self.steps if word == instruction]

    def words(self, instruction: str) -> list[str]:
        """Returns the list of the last such instruction, which must be in JSON form."""
        return list(json.loads(self.all(instruction)[-1]))

    def pairs(self, instruction: str) -> dict[str, str]:
        """Returns the NAME=value pairs of an instruction such as ENV."""
        found = (pair for argument in self.all(instruction) for pair in re.findall(r'([\w.]+)=("[^"]*"|\S+)', argument))
        return {name: value.strip('"') for name, value in found}


def stages(text: str) -> tuple[dict[str, str], list[Stage]]:
    """Returns the ARG defaults before the first FROM, and the stages in order."""
    result: list[Stage] = []
    arguments: dict[str, str] = {}
    for word, argument in steps(text):
        if word == "FROM":
            result.append(Stage(()))
        elif not result:
            assert word == "ARG", f"{word} before the first FROM"
            name, _, value = argument.partition("=")
            arguments[name] = value
        else:
            result[-1] = Stage((*result[-1].steps, (word, argument)))
    return arguments, result


def steps(text: str) -> list[tuple[str, str]]:
    lines = [line for line in text.splitlines() if line.strip() and not line.lstrip().startswith("#")]
    joined = re.sub(r"\s*\\\n\s*", " ", "\n".join(lines))
    return [(line.split(None, 1)[0].upper(), line.split(None, 1)[1].strip()) for line in joined.splitlines()]
