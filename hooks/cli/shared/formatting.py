"""Fits the state of objects to the terminal."""

import re
import shutil
import textwrap

from hooks.cli.shared.views import ObjectView
from hooks.common.text import one_line

_PREAMBLE = re.compile(
    r"^validation failed: |^Waiting: |\[[A-Z]\w+\] |^(?:Create|Change|Delete) failed: (?:.*?Validation: )?"
    r"|^\w+ took longer than \S+ without progress\. |^Not finished within \S+\. |^Cannot render the manifests: "
    r"|^condition \w+ is \w+ \("
)
"""What the operators put before the field and the cause. The reason says the same."""


def terminal_width() -> int:
    return shutil.get_terminal_size((120, 24)).columns


def shorten_message(message: str, max_width: int) -> str:
    """Fits a message into one cell. A message that is too long loses its preamble first, to keep field and cause."""
    text, previous = one_line(message, 4096), ""
    while len(text) > max_width and text != previous:
        text, previous = _PREAMBLE.sub("", text), text
    return one_line(text, max_width)


def format_state(obj: ObjectView) -> str:
    """Returns for example `VPC shop/main is Pending (WaitingForReferences)`."""
    reason = "" if obj.reason == obj.phase else f" ({obj.reason or 'no status yet'})"
    return one_line(f"{obj.key} is {obj.phase}{reason}")


def wrap_message(text: str, indent: str = "  ") -> list[str]:
    """Breaks a message into lines. A command at its end is kept on one line, so that it can be copied."""
    prose, marker, command = one_line(text, 4096).partition(": kubectl ")
    max_width = max(40, terminal_width() - len(indent))
    lines = textwrap.wrap(prose + marker[:1], max_width, break_long_words=False, break_on_hyphens=False)
    return [indent + line for line in (*lines, *([f"  kubectl {command}"] if marker else []))]
