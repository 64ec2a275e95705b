"""The formats and the exit codes of `plan`, which both operators share."""

import json
import re
import textwrap
from argparse import Namespace
from collections.abc import Iterable, Iterator, Mapping, Sequence
from enum import StrEnum
from types import MappingProxyType
from typing import NamedTuple

from pydantic.alias_generators import to_camel

from hooks.cli.connection.cluster_flags import for_cluster
from hooks.cli.output import formatting
from hooks.cli.output.colours import Colour, paint
from hooks.cli.output.formatting import PIPE_WIDTH, introduce, terminal_width
from hooks.common.advice import Advice, Message
from hooks.common.advice.details import advice_as_json
from hooks.common.advice.responses import split_response
from hooks.common.kube_types.objects import Raw

_COLOURS = MappingProxyType({"+ ": Colour.GREEN, "~ ": Colour.YELLOW, "- ": Colour.RED, "! ": Colour.MAGENTA})
_CONTINUATION = " " * 14 + "↪ "


class Verbatim(str):
    """A line whose text must reach the reader unchanged. It stays one line in a pipe."""

    __slots__ = ()


class Risk(StrEnum):
    """What a reviewer must not overlook, the worst first. Each value is a heading."""

    DELETES_DATA = "Deletes data"
    MAY_DELETE_DATA = "May delete data"
    RETURNS_WITHOUT_DATA = "Comes back without its data"
    IRREVERSIBLE = "Cannot be undone"
    REPLACES = "Replaces"
    HOLDS_DATA = "Deletes data after a confirmation"
    DELETES_DATA_LATER = "Prunes data once the Component can continue"
    UNKNOWN = "Cannot be predicted"


class Highlight(NamedTuple):
    risk: Risk
    subject: str


class PlanReport(NamedTuple):
    """The plan of one operator, as text and as data. `succeeds`: every object would reach its goal."""

    lines: Sequence[Message | str]
    summary: str
    data: Raw
    has_changes: bool
    succeeds: bool
    highlights: Sequence[Highlight] = ()
    is_long: bool = False
    """A reader could overlook something, so the output begins with the highlights of all reports."""
    scope: str = ""
    """Precedes "No changes" next to another report, where it could be read as the result of the whole plan."""
    waits_for_resume: bool = False
    """Some changes happen only after a suspension has ended."""
    asks: bool = False
    """The Aruba operator would ask for a confirmation."""


def render(reports: Mapping[str, PlanReport], args: Namespace, output: str = "text") -> str:
    """Returns all that a command prints of its plans."""
    if output == "json":
        return as_json(reports)
    highlights = _group_highlights(reports) if any(report.is_long for report in reports.values()) else {}
    if len(reports) > 1:
        reports = _with_common_verdict({name: _with_scope(report) for name, report in reports.items()})
    if output == "markdown":
        parts = [_highlights_as_markdown(highlights), *map(as_markdown, reports.values())]
    else:
        texts = (as_text(with_cluster_flags(report, args), colour=True) for report in reports.values())
        parts = [_highlights_as_text(highlights), *texts]
    return "\n\n".join(filter(None, parts))


def _with_scope(report: PlanReport) -> PlanReport:
    is_ambiguous = report.scope and not report.has_changes
    return report._replace(summary=f"{report.scope}: {report.summary}") if is_ambiguous else report


def _with_common_verdict(reports: Mapping[str, PlanReport]) -> Mapping[str, PlanReport]:
    """Keeps the last line from reading as a success if an earlier report has a problem, or waits for a person."""
    *earlier, (name, last) = reports.items()
    if not last.succeeds:
        return reports
    if not all(report.succeeds for _, report in earlier):
        summary = f"{last.summary}, but only after you correct the cloud objects that are marked with ! above"
    elif any(report.asks for _, report in earlier):
        summary = f"{last.summary}, but only after you confirm the deletions in the cloud"
    elif any(report.waits_for_resume for _, report in earlier):
        summary = f"{last.summary}; changes in the cloud wait for a resume"
    else:
        return reports
    return {**reports, name: last._replace(summary=summary)}


def _group_highlights(reports: Mapping[str, PlanReport]) -> dict[Risk, list[str]]:
    """A Component may delete an object without asking, whose data the Aruba operator then asks about."""
    found = {highlight for report in reports.values() for highlight in report.highlights}
    asked = (highlight for report in reports.values() if report.asks for highlight in report.highlights)
    found -= {Highlight(Risk.DELETES_DATA, subject) for risk, subject in asked if risk is Risk.HOLDS_DATA}
    groups = {risk: sorted(subject for other, subject in found if other is risk) for risk in Risk}
    return {risk: subjects for risk, subjects in groups.items() if subjects}


def _highlights_as_text(highlights: Mapping[Risk, Sequence[str]]) -> str:
    lines: list[str] = []
    for risk, subjects in highlights.items():
        lines += [f"{risk}:", *(f"  {subject}" for subject in subjects)]
    return "\n".join(_wrap_all(lines, terminal_width()))


def _highlights_as_markdown(highlights: Mapping[Risk, Sequence[str]]) -> str:
    blocks = (f"**{risk}**\n\n{_fence(_wrap_all(subjects), 'text')}" for risk, subjects in highlights.items())
    return "\n\n".join(blocks)


def exit_code(reports: Sequence[PlanReport], *, detailed: bool) -> int:
    """Returns 1 if an object would not reach its goal. Otherwise returns 0, or 2 for changes with `detailed`.

    These are the exit codes of Terraform, because pipelines expect them. An adoption or a release counts as a change.
    """
    if not all(report.succeeds for report in reports):
        return 1
    return 2 if detailed and any(report.has_changes for report in reports) else 0


def with_cluster_flags(report: PlanReport, args: Namespace) -> PlanReport:
    return report._replace(lines=[line if isinstance(line, str) else for_cluster(line, args) for line in report.lines])


def prefixed(prefix: str, message: Message | str) -> Message:
    return Message(prefix + message) if isinstance(message, str) else message.with_cause(prefix + message.cause)


def remedies_of(*messages: Message | str) -> list[Raw]:
    """Returns the advice of the messages for the JSON output."""
    return list(map(advice_as_json, Message.join(prefixed("", message) for message in messages).advice))


def as_text(report: PlanReport, *, colour: bool = False) -> str:
    lines = list(_wrap_all((*report.lines, report.summary), terminal_width()))
    return "\n".join(map(_colourize, lines) if colour else lines)


def as_markdown(report: PlanReport) -> str:
    block = _fence(_wrap_all(report.lines), "diff")
    return f"**{report.summary}**" + (f"\n\n{block}" if block else "")


def _fence(lines: Iterable[str], language: str) -> str:
    """Returns a code block that no value can end, or an empty text if there are no lines."""
    text = "\n".join(lines).rstrip()
    fence = "`" + max(["``", *re.findall("`+", text)], key=len)
    return f"{fence}{language}\n{text}\n{fence}" if text else ""


def as_json(reports: Mapping[str, PlanReport]) -> str:
    has_changes = any(report.has_changes for report in reports.values())
    verdict = {"hasChanges": has_changes, "succeeds": all(report.succeeds for report in reports.values())}
    risks = {to_camel(risk.name.lower()): subjects for risk, subjects in _group_highlights(reports).items()}
    return json.dumps(verdict | {"risks": risks} | {name: report.data for name, report in reports.items()}, indent=2)


def _wrap_all(lines: Sequence[Message | str], terminal: int | None = None) -> Iterator[str]:
    """Wraps the lines. Each advice appears once, below its cause, and its command is never broken."""
    advised: set[Advice] = set()
    for line in lines:
        if isinstance(line, Verbatim):
            yield from _fold(_escape(line), terminal)
            continue
        message = prefixed("", line)
        cause, response = split_response(message.cause)
        yield from wrap_line(cause, terminal)
        indent = " " * (len(message.cause) - len(message.cause.lstrip(" ")) + 2)
        for advice in (advice for advice in message.fitted().advice if advice not in advised):
            advised.add(advice)
            yield from wrap_line(indent + introduce(advice), terminal)
            yield from [f"{indent}  {advice.command_line}"] * bool(advice.command)
        if response:
            yield from wrap_line(indent + response, terminal)


def _fold(line: str, terminal: int | None) -> list[str]:
    """Marks where a line continues. If the terminal broke it, a value with many blanks could forge another line."""
    if terminal is None:
        return [line]
    room = terminal - len(_CONTINUATION)
    return [line[:terminal], *(_CONTINUATION + line[at : at + room] for at in range(terminal, len(line), room))]


def _escape(line: str) -> str:
    """Spells out control characters: any object in the cluster could send them to the terminal."""
    return "".join(char if char.isprintable() else ascii(char)[1:-1] for char in line)


def wrap_line(line: str, terminal: int | None = None) -> list[str]:
    """Wraps a line, and spells out its control characters."""
    line = _escape(line)
    indent = " " * min(len(line) - len(line.lstrip()) + 4, 16)
    if terminal or "`" in line:  # a quoted command must stay on one line
        return formatting.wrap_line(line, min(terminal or PIPE_WIDTH, PIPE_WIDTH), indent)
    return textwrap.wrap(line, PIPE_WIDTH, subsequent_indent=indent, break_on_hyphens=False) or [""]


def _colourize(line: str) -> str:
    return paint(line, _COLOURS.get(line.lstrip()[:2]))
