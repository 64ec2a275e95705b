"""Finds the values that CEL rules read. Rules that have passed need not run again while these stay the same."""

from __future__ import annotations

import re
from collections.abc import Iterable
from typing import Any, NamedTuple

# A path ends before a method and before an escaped name. The whole value at its end counts as read.
_PATH = re.compile(r"(\bhas\()?\b(self|oldSelf)\b((?:\.[A-Za-z][A-Za-z0-9]*\b(?!\s*\())*)(\))?")


class Input(NamedTuple):
    """A path below `self` or `oldSelf`. With `presence`, a rule only asks whether it exists."""

    old: bool
    steps: tuple[str, ...]
    presence: bool


def inputs(rules: Iterable[str]) -> list[Input]:
    found = (match for rule in rules for match in _PATH.findall(rule))
    return sorted({Input(root != "self", tuple(path.split(".")[1:]), bool(a and z)) for a, root, path, z in found})


def fingerprint(read: list[Input], new: Any, old: Any) -> str:
    """Returns a text that changes with any of the inputs."""
    return repr([_value(one, old if one.old else new) for one in read])


def _value(one: Input, value: Any) -> tuple[int, Any]:
    for depth, step in enumerate(one.steps):
        if not isinstance(value, dict) or step not in value:
            return depth, type(value)
        value = value[step]
    return len(one.steps), type(value) if one.presence else value
