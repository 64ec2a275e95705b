"""Reads the annotation with which a manifest says what its object needs to count as ready."""

from typing import NamedTuple

from hooks.common.text import one_line
from hooks.component.model.names import STATUS_HINT
from hooks.component.model.policies import to_kebab

_MAX_QUOTE_LENGTH = 200
SYNTAX_ADVICE = (
    "expected a comma-separated list of always-ready, has-observed-generation, has-ready-condition and conditions=A;B"
)


class HintFault(NamedTuple):
    """The annotation with the hints is invalid. The manifest must be changed."""

    text: str


class StatusHints(NamedTuple):
    observed_generation: bool = False
    """The controller sets `status.observedGeneration`, so the object is not ready without it."""
    ready_condition: bool = False
    """The controller sets the condition Ready, so the object is not ready without it."""
    conditions: tuple[str, ...] = ()
    """Conditions that must be True."""
    always_ready: bool = False
    """The object is ready whatever its status says."""


def read_hints(text: str) -> StatusHints | HintFault:
    hints = StatusHints()
    for hint in filter(None, map(str.strip, text.split(","))):
        name, has_value, value = hint.partition("=")
        conditions = tuple(filter(None, map(str.strip, value.split(";"))))
        match to_kebab(name.strip()), bool(has_value), bool(conditions):
            case "always-ready", False, _:
                hints = hints._replace(always_ready=True)
            case "has-observed-generation", False, _:
                hints = hints._replace(observed_generation=True)
            case "has-ready-condition", False, _:
                hints = hints._replace(ready_condition=True)
            case "conditions", _, True:
                hints = hints._replace(conditions=hints.conditions + conditions)
            case _:
                quoted = one_line(hint, _MAX_QUOTE_LENGTH)
                return HintFault(f'the annotation {STATUS_HINT} contains "{quoted}": {SYNTAX_ADVICE}')
    return hints
