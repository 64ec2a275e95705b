"""Formats the findings of `check` for people, for programs, and for GitHub."""

from __future__ import annotations

import json
from collections import defaultdict
from collections.abc import Callable, Iterator, Sequence
from typing import NamedTuple

from hooks.cli.checkout.findings import CheckedObject, CheckFinding, Severity
from hooks.cli.commands.check.locations import Place
from hooks.common.text import one_line

MAX_MESSAGE_LENGTH = 2000
_GITHUB_LEVELS = {Severity.ERROR: "error", Severity.WARNING: "warning", Severity.UNCHECKED: "notice"}


class LocatedFinding(NamedTuple):
    """`places` are relative to the working directory. The first is that of the mistake."""

    finding: CheckFinding
    places: list[Place]
    cluster: str = ""
    """The folder that was checked, if there are several and the place of the mistake is outside of it."""

    @property
    def message(self) -> str:
        subject = self.finding.subject
        prefix = f"{subject.key}: " if isinstance(subject, CheckedObject) else ""
        text = self.finding.text if self.finding.text.startswith(prefix) else prefix + self.finding.text
        others = "".join(f" (see also {file}:{line})" for file, line in self.places[1:])
        message = one_line(text, MAX_MESSAGE_LENGTH) + others
        if self.cluster:
            message += f" (in {one_line(self.cluster)})"
        return f"{message.removesuffix('.')}. {self.finding.hint}" if self.finding.hint else message


class CheckReport(NamedTuple):
    findings: Sequence[LocatedFinding]
    objects: int
    components: int

    def of(self, severity: Severity) -> list[LocatedFinding]:
        return sorted(
            (item for item in self.findings if item.finding.severity is severity), key=lambda item: item.places
        )

    def for_people(self) -> Iterator[tuple[LocatedFinding, str]]:
        """Yields the findings with their messages. What is not checked stands once for each reason, and comes first."""
        by_reason = defaultdict(list)
        for item in self.of(Severity.UNCHECKED):
            by_reason[item.finding.text, item.cluster].append(item)
        for first, *others in by_reason.values():
            yield first, first.message + f" (and {len(others)} more)" * bool(others)
        for severity in (Severity.WARNING, Severity.ERROR):
            yield from ((item, item.message) for item in self.of(severity))

    @property
    def summary(self) -> str:
        errors, warnings, skipped = (len(self.of(severity)) for severity in Severity)
        text = f"Objects: {self.objects}, Components: {self.components}, errors: {errors}, not checked: {skipped}"
        return f"{text}, warnings: {warnings}" if warnings else text


def as_text(report: CheckReport, redact: Callable[[str], str] = str) -> Iterator[str]:
    for item, message in report.for_people():
        yield f"{one_line(item.places[0].file)}:{item.places[0].line}: {item.finding.severity}: {redact(message)}"
    yield report.summary


def as_json(report: CheckReport) -> Iterator[str]:
    def entry(item: LocatedFinding) -> dict[str, object]:
        subject = item.finding.subject
        identity = {"object": subject.key._asdict()} if isinstance(subject, CheckedObject) else {}
        return {**item.places[0]._asdict(), "message": item.message, **identity}

    errors, warnings, skipped = (list(map(entry, report.of(severity))) for severity in Severity)
    counts = {"objects": report.objects, "components": report.components}
    yield json.dumps(
        {"errors": errors, "warnings": warnings, "notChecked": skipped, **counts}, indent=2, ensure_ascii=False
    )


def as_github(report: CheckReport) -> Iterator[str]:
    """Yields workflow commands, which GitHub shows as annotations in the pull request."""
    for item, message in report.for_people():
        (file, line), severity = item.places[0], item.finding.severity
        file = _escape(file).replace(":", "%3A").replace(",", "%2C")
        yield f"::{_GITHUB_LEVELS[severity]} file={file},line={line},title={severity}::{_escape(message)}"
    yield report.summary


def _escape(text: str) -> str:
    return text.replace("%", "%25").replace("\r", "%0D").replace("\n", "%0A")


FORMATS = {"text": as_text, "json": as_json, "github": as_github}
