"""The objects of a checkout with their origins, and the mistakes that are found in them."""

from __future__ import annotations

from enum import StrEnum
from typing import NamedTuple

from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw


class FileOrigin(NamedTuple):
    """Where an object comes from. Paths are relative to the top of the repository."""

    path: str
    """A file, or a folder that has been rendered."""
    component: CheckedObject | None = None
    """The Component that has rendered it."""


class CheckedObject(NamedTuple):
    raw: Raw
    origin: FileOrigin
    is_shared: bool = False
    """Other Components may render it too, for example because it is a CRD of a chart."""

    @property
    def key(self) -> Key:
        return Key.of(self.raw)


class Severity(StrEnum):
    ERROR = "error"
    WARNING = "warning"
    UNCHECKED = "not checked"


class CheckFinding(NamedTuple):
    severity: Severity
    text: str
    subject: CheckedObject | FileOrigin
    field: str = ""
    """A path such as `spec.ports[0].port`, or a value. Without it, the text decides which line is shown."""
    is_about_name: bool = False
    """The name of the field is wrong, so the origin of its value does not matter."""
    other: CheckedObject | None = None
    """A second object that is part of the mistake."""
    is_about_absence: bool = False
    """The subject needs an object that was not found, which another error may explain."""
    hint: str = ""
    """A sentence that follows the text. The objects that it names do not decide which line is shown."""


def error(text: str, subject: CheckedObject | FileOrigin, field: str = "") -> CheckFinding:
    return CheckFinding(Severity.ERROR, text, subject, field)


def unchecked(text: str, subject: CheckedObject | FileOrigin, field: str = "") -> CheckFinding:
    return CheckFinding(Severity.UNCHECKED, text, subject, field)


Loaded = tuple[list[CheckedObject], list[CheckFinding]]
