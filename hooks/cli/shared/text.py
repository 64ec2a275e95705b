"""Fits the state of objects to the terminal."""

from __future__ import annotations

import shutil
import textwrap

from hooks.cli.shared.hierarchy import Member
from hooks.meta.text import one_line


def width() -> int:
    return shutil.get_terminal_size((120, 24)).columns


def state(one: Member) -> str:
    """Returns for example `VPC shop/main is Pending (WaitingForReferences)`."""
    reason = "" if one.reason == one.phase else f" ({one.reason or 'no status yet'})"
    return one_line(f"{one.key} is {one.phase}{reason}")


def paragraph(text: str, indent: str = "  ") -> list[str]:
    """Breaks a message into lines. A command at its end stays on one line, so that it can be copied."""
    prose, found, command = one_line(text, 4096).partition(": kubectl ")
    room = max(40, width() - len(indent))
    lines = textwrap.wrap(prose + found[:1], room, break_long_words=False, break_on_hyphens=False)
    return [indent + line for line in (*lines, *([f"  kubectl {command}"] if found else []))]
