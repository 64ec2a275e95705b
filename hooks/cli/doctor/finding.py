"""The result of a check, printed as one line."""

from enum import StrEnum
from typing import NamedTuple

from hooks.common.kube_types.results import KubeFailure
from hooks.common.text import one_line


class Level(StrEnum):
    """Severity. Only FAIL changes the exit code."""

    OK = "ok"
    SKIP = "skip"
    WARN = "warn"
    FAIL = "fail"


class Finding(NamedTuple):
    """A result and, for a problem, its fix."""

    level: Level
    what: str
    fix: str = ""
    topic: str = ""
    """Marks the findings that another command prints in its own way."""

    def __str__(self) -> str:
        """Formats the finding without control characters, because its text may come from any object in the cluster."""
        line = f"{self.level:<4}  {one_line(self.what)}"
        return f"{line}  — {one_line(self.fix)}" if self.fix else line


def ok(message: str) -> Finding:
    return Finding(Level.OK, message)


def skip(message: str) -> Finding:
    """Reports a check that does not apply here."""
    return Finding(Level.SKIP, message)


def warn(message: str, fix: str) -> Finding:
    return Finding(Level.WARN, message, fix)


def fail(message: str, fix: str) -> Finding:
    return Finding(Level.FAIL, message, fix)


def not_checked(subject: str, failure: KubeFailure | None) -> Finding:
    """Reports that a check was not possible, which is no proof of a problem."""
    if failure is None:
        return skip(f"{subject} not checked: the API server does not serve this resource")
    return warn(f"{subject} not checked: {failure.text}", "check that you have permission to read it")
