"""The warnings about text that a render has changed, probably without the author's intent.

The changes are those of SAP's operator, and sources may rely on them. So they are neither prevented nor an error.
"""

from collections.abc import Iterable
from enum import StrEnum
from typing import NamedTuple

from hooks.common.advice import Message
from hooks.common.text import list_first
from hooks.component.model.names import DISABLE_SUBSTITUTION
from hooks.component.render import remedies

MAX_SUBJECT_LENGTH = 150


class Change(StrEnum):
    MISSING_VALUE = "missing-value"
    FOREIGN_TEMPLATE = "foreign-template"
    UNSET_VARIABLE = "unset-variable"
    BACKSLASH = "backslash"
    DOUBLE_DOLLAR = "double-dollar"


class TextWarning(NamedTuple):
    """It never quotes the text, which can be a password."""

    change: Change
    subject: str
    """The name of a variable, or the path of a file in the source, or else the kind and the name of an object."""
    line: int = 0
    """The line in the file, if it is known."""

    @property
    def place(self) -> str:
        subject = self.subject
        if len(subject) > MAX_SUBJECT_LENGTH:
            subject = f"…{subject[-MAX_SUBJECT_LENGTH:]}"
        return f"{subject}:{self.line}" if self.line else subject


_DESCRIPTIONS = {
    Change.MISSING_VALUE: (
        "A template printed a missing value in {} (spec.skipTemplates turns templates off)",
        remedies.KEEP_BRACES,
    ),
    Change.FOREIGN_TEMPLATE: (
        "Templates replaced text that seems meant for another program in {} (spec.skipTemplates turns templates off)",
        remedies.KEEP_BRACES,
    ),
    Change.UNSET_VARIABLE: ("These variables are not set, and became an empty text: {}", remedies.SET_VARIABLE),
    Change.BACKSLASH: (
        "Substitution removed backslashes in {} (spec.postBuild.syntax: Flux keeps them)",
        remedies.KEEP_BACKSLASHES,
    ),
    Change.DOUBLE_DOLLAR: (
        f"Substitution changed $$ to $ in {{}} (the annotation {DISABLE_SUBSTITUTION} prevents that)",
        remedies.KEEP_DOLLARS,
    ),
}
"""The cause names the setting too, because a status shows only its first advice, which can be about something else."""


def describe_warnings(warnings: Iterable[TextWarning]) -> Message:
    """Returns one sentence for each kind of change, with its first places. The message is empty without warnings."""
    ordered = sorted(warnings)
    parts = []
    for change, (cause, remedy) in _DESCRIPTIONS.items():
        if places := [warning.place for warning in ordered if warning.change is change]:
            parts.append(Message(cause.format(list_first(places)), (remedy.advise(),)))
    return Message.join(parts, ". ")
