"""The formats and the exit codes of `plan`, which both operators share (docs/design.md#plans)."""

from __future__ import annotations

import json
import re
import textwrap
from collections.abc import Mapping, Sequence
from types import MappingProxyType
from typing import NamedTuple

from hooks.meta.objects import Raw

WIDTH = 120
_COLOURS = MappingProxyType({"+ ": 32, "~ ": 33, "- ": 31, "! ": 35})


class Report(NamedTuple):
    """The plan of one operator, as text and as data. `succeeds`: every object would reach its goal."""

    lines: Sequence[str]
    summary: str
    data: Raw
    changes: bool
    succeeds: bool


def exit_code(reports: Sequence[Report], *, detailed: bool) -> int:
    if not all(one.succeeds for one in reports):
        return 1
    return 2 if detailed and any(one.changes for one in reports) else 0


def as_text(report: Report, *, colour: bool = False) -> str:
    lines = [part for line in (*report.lines, report.summary) for part in fitted(line)]
    return "\n".join(map(_coloured, lines) if colour else lines)


def as_markdown(report: Report) -> str:
    text = "\n".join(part for line in report.lines for part in fitted(line)).rstrip()
    fence = "`" + max(["``", *re.findall("`+", text)], key=len)  # so that no value can end the block
    return f"**{report.summary}**" + (f"\n\n{fence}diff\n{text}\n{fence}" if text else "")


def as_json(reports: Mapping[str, Report]) -> str:
    verdict = {
        "hasChanges": any(one.changes for one in reports.values()),
        "succeeds": all(one.succeeds for one in reports.values()),
    }
    return json.dumps(verdict | {name: one.data for name, one in reports.items()}, indent=2)


def fitted(line: str) -> list[str]:
    """Wraps a line, and spells out control characters: any object in the cluster could send them to the terminal."""
    line = "".join(char if char.isprintable() else ascii(char)[1:-1] for char in line)
    indent = " " * min(len(line) - len(line.lstrip()) + 4, 16)
    return textwrap.wrap(line, WIDTH, subsequent_indent=indent, break_on_hyphens=False) or [""]


def _coloured(line: str) -> str:
    code = _COLOURS.get(line.lstrip()[:2])
    return f"\x1b[{code}m{line}\x1b[0m" if code else line
