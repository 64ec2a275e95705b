"""The result of a check. A pipe gets it as one line, and a terminal gets each command on a line of its own."""

from collections.abc import Awaitable, Iterator, Mapping
from enum import StrEnum
from types import MappingProxyType
from typing import NamedTuple, TypeVar

from hooks.cli.installation.setup import Step
from hooks.cli.output.colours import Colour, paint
from hooks.cli.output.formatting import print_line, terminal_width, wrap_line, wrap_message
from hooks.common.advice import Advice, Message
from hooks.common.kube_types.results import KubeFailure, RequestFailed
from hooks.common.text import capitalize, list_first, one_line

Result = TypeVar("Result")


class Level(StrEnum):
    """Severity. Only FAIL changes the exit code."""

    OK = "ok"
    SKIP = "skip"
    WARN = "warn"
    FAIL = "fail"


_COLOURS = MappingProxyType({Level.OK: Colour.GREEN, Level.WARN: Colour.YELLOW, Level.FAIL: Colour.RED})


class Finding(NamedTuple):
    """A result and, for a problem, the steps that fix it."""

    level: Level
    what: str
    steps: tuple[Step, ...] = ()
    topic: str = ""
    """Marks the findings that other code treats in its own way."""

    @property
    def fix(self) -> Message:
        """The steps without control characters, because their text may come from any object in the cluster."""
        texts = ". ".join(step for step in self.steps if isinstance(step, str))
        return Message(texts, tuple(step for step in self.steps if isinstance(step, Advice))).fitted()

    @property
    def message(self) -> Message:
        """The finding as sentences, for other commands."""
        return self.fix.with_cause(". ".join(filter(None, (self.what, capitalize(self.fix.cause)))))

    def __str__(self) -> str:
        return self._line(str(self.fix))

    def print(self, indent: str = "") -> None:
        width = terminal_width()
        if width is None:
            print_line(indent + str(self))
            return
        first, *rest = wrap_line(indent + self._line(self.fix.cause), width, f"{indent}  ")
        print(first.replace(self.level, paint(self.level, _COLOURS.get(self.level)), 1), *rest, sep="\n", flush=True)
        for line in wrap_message(self.fix.with_cause(""), f"{indent}      "):
            print(line)

    def _line(self, fix: str) -> str:
        return f"{self.level:<4}  {one_line(self.what)}" + (f"  — {fix}" if fix else "")


def ok(message: str, *steps: Step) -> Finding:
    return Finding(Level.OK, message, steps)


def skip(message: str) -> Finding:
    """Reports a check that does not apply here."""
    return Finding(Level.SKIP, message)


def warn(message: str, *steps: Step) -> Finding:
    return Finding(Level.WARN, message, steps)


def fail(message: str, *steps: Step) -> Finding:
    return Finding(Level.FAIL, message, steps)


def not_checked(subject: str, failure: KubeFailure | None) -> Finding:
    """Reports that a check was not possible, which is no proof of a problem."""
    if failure is None:
        return skip(f"{subject} not checked: the API server does not serve this resource")
    return warn(f"{subject} not checked: {failure.text}", "check that you have permission to read it")


async def read_for_check(read: Awaitable[Result | None], subject: str) -> Result | Finding:
    """Returns what a check needs, or the finding that it is not possible. None means that the kind is not served."""
    try:
        result = await read
    except RequestFailed as error:
        return not_checked(subject, error.failure)
    return not_checked(subject, None) if result is None else result


def merge_by_fix(findings: Mapping[str, Finding]) -> Iterator[Finding]:
    """Yields one finding for all that have the same level and steps. The keys name their objects."""
    groups: dict[tuple[Level, tuple[Step, ...]], list[str]] = {}
    for name, finding in findings.items():
        groups.setdefault((finding.level, finding.steps), []).append(name)
    for first, *others in groups.values():
        more = f". The same fix applies to {len(others)} more: {list_first(others)}" if others else ""
        yield findings[first]._replace(what=findings[first].what + more)
