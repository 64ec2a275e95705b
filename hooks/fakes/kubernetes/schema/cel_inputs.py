"""Finds the values that CEL rules read. Rules that have passed need not run again while these are unchanged."""

import re
from collections.abc import Iterable
from typing import Any, NamedTuple

# A path ends before a method and before an escaped name. The whole value at its end counts as read.
_PATH = re.compile(r"(\bhas\()?\b(self|oldSelf)\b((?:\.[A-Za-z][A-Za-z0-9]*\b(?!\s*\())*)(\))?")


class RuleInput(NamedTuple):
    """A path below `self` or `oldSelf`. With `presence`, a rule only asks whether it exists."""

    old: bool
    steps: tuple[str, ...]
    presence: bool


def find_inputs(rules: Iterable[str]) -> list[RuleInput]:
    found = (match for rule in rules for match in _PATH.findall(rule))
    reads = {RuleInput(root != "self", tuple(path.split(".")[1:]), bool(has and end)) for has, root, path, end in found}
    return sorted(reads)


def fingerprint(inputs: list[RuleInput], new: Any, old: Any) -> str:
    """Returns a text that changes with any of the inputs."""
    return repr([_read_input(rule_input, old if rule_input.old else new) for rule_input in inputs])


def _read_input(rule_input: RuleInput, value: Any) -> tuple[int, Any]:
    for depth, step in enumerate(rule_input.steps):
        if not isinstance(value, dict) or step not in value:
            return depth, type(value)
        value = value[step]
    return len(rule_input.steps), type(value) if rule_input.presence else value
