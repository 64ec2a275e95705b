"""What `check` works on, and what it reports."""

from __future__ import annotations

from collections.abc import Iterable
from enum import StrEnum
from typing import NamedTuple

from hooks.cli.plan.manifests import suggest
from hooks.common.kube_types.objects import Raw
from hooks.component.model.status import Key


class FileOrigin(NamedTuple):
    """Where an object comes from. Paths are relative to the top of the repository."""

    path: str
    """A file, or a folder that has been rendered."""
    component: CheckedObject | None = None
    """The Component that has rendered it."""


class CheckedObject(NamedTuple):
    raw: Raw
    origin: FileOrigin

    @property
    def key(self) -> Key:
        return Key.of(self.raw)


class Severity(StrEnum):
    ERROR = "error"
    UNCHECKED = "not checked"


class CheckFinding(NamedTuple):
    severity: Severity
    text: str
    subject: CheckedObject | FileOrigin
    field: str = ""
    """A path such as `spec.ports[0].port`, or a value. Without it, the text decides which line is shown."""
    is_about_name: bool = False
    """The name of the field is wrong, so the origin of its value does not matter."""


def error(text: str, subject: CheckedObject | FileOrigin, field: str = "") -> CheckFinding:
    return CheckFinding(Severity.ERROR, text, subject, field)


def unchecked(text: str, subject: CheckedObject | FileOrigin, field: str = "") -> CheckFinding:
    return CheckFinding(Severity.UNCHECKED, text, subject, field)


def report_absent(key: Key, known: Iterable[Key], user: CheckedObject, consequence: str = "") -> CheckFinding:
    """Reports a source or a Secret that the files lack. It may exist elsewhere, unless it looks like a typing error."""
    one_character = 1 - 1 / max(len(key.name), 4)
    hint = suggest(key.name, (other.name for other in known if other[:3] == key[:3]), one_character)
    text = f"{key} is not in the files{consequence}"
    if hint:
        return error(f"{text}{hint} If it exists elsewhere, pass it with -f", user, key.name)
    return unchecked(f"{text}: pass it, or a stand-in, with -f", user, key.name)
