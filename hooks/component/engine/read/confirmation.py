"""Reads the annotation with which a user confirms a destructive step."""

from typing import NamedTuple

from hooks.component.engine.read.component import Component
from hooks.component.engine.read.digest import digest
from hooks.component.model.names import CONFIRM


def confirmed_tokens(component: Component) -> list[str]:
    """Returns the values of the annotation, which commas or blanks separate."""
    return component.annotations.get(CONFIRM, "").replace(",", " ").split()


class Confirmation(NamedTuple):
    """The confirmation of one step. The step itself changes `facts`, so a leftover annotation allows no second step."""

    subject: str
    facts: object

    @property
    def token(self) -> str:
        return f"{self.subject}:{digest(self.facts)[:12]}"

    @property
    def advice(self) -> str:
        return f"annotate the Component with {CONFIRM}={self.token}"

    def is_given(self, component: Component) -> bool:
        return self.token in confirmed_tokens(component)
