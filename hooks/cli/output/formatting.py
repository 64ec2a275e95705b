"""Fits messages and tables to the terminal. In a pipe, a printed message or row is one line, for scripts."""

import os
import re
import shutil
import sys
import textwrap
from collections.abc import Container, Iterator, Mapping, Sequence
from contextlib import suppress
from types import MappingProxyType
from typing import TextIO

from hooks.cli.output.colours import Colour, paint
from hooks.common.advice import Advice, Message
from hooks.common.advice.responses import split_response, without_traces
from hooks.common.text import one_line

PIPE_WIDTH = 120
MIN_WIDTH = 40
MIN_CELL_WIDTH = 12
MAX_CELL_LENGTH = 300

_QUOTED = re.compile("`[^`]+`")
_KEPT_SPACE = "\0"
"""Replaces a space at which no line may break. Printed text has no control characters."""


def terminal_width(stream: TextIO | None = None) -> int | None:
    """Returns the columns of the terminal that shows the stream (default: stdout), or None for a pipe or a file."""
    stream = stream or sys.stdout
    if not stream.isatty():
        return None
    columns = int(text) if (text := os.environ.get("COLUMNS", "")).isdecimal() else 0
    with suppress(OSError):
        columns = columns or os.get_terminal_size(stream.fileno()).columns
    return max(MIN_WIDTH, columns or PIPE_WIDTH)


def print_message(message: Message | str, stream: TextIO | None = None) -> None:
    """Prints a message without control characters, but with its indentation. A terminal gets it wrapped."""
    message = Message(message) if isinstance(message, str) else message
    indent = " " * (len(message.cause) - len(message.cause.lstrip(" ")))
    message = message.fitted()
    if terminal_width(stream) is None:
        print_line(indent + str(message), stream)
        return
    cause, response = split_response(message.cause)
    if cause:
        print_line(indent + cause, stream)
    below = indent + "  " * bool(cause)
    for line in (*wrap_message(message.with_cause(""), below), *wrap_message(response, below)):
        print(line, file=stream, flush=True)


def print_line(line: str, stream: TextIO | None = None) -> None:
    """Like `print_message`, for a line that is printable already and whose spaces align columns."""
    width = terminal_width(stream)
    indent = " " * (len(line) - len(line.lstrip(" ")) + 2)
    print(*(wrap_line(line, width, indent) if width else [line]), sep="\n", file=stream, flush=True)


def print_stderr(command: str, *messages: Message | str) -> None:
    """Prints errors, warnings or notes, each after the name of the command."""
    for item in messages:
        message = Message(item) if isinstance(item, str) else item
        print_message(message.with_cause(f"{command}: {message.cause}"), sys.stderr)


def report_failure(command: str, *messages: Message | str, code: int = 2) -> int:
    """Prints why a command ends, and returns its exit code. The default is the code for invalid input."""
    print_stderr(command, *messages)
    return code


def wrap_line(line: str, width: int, indent: str) -> list[str]:
    """Breaks a line that is too long between words, and indents the rest. Text in backticks is never broken."""
    return [line] if len(line) <= width else _wrap(line, width, indent)


def wrap_message(message: Message | str, indent: str = "  ") -> list[str]:
    """Returns a message as paragraphs, also for a pipe. A command has its own line, so that it can be copied."""
    message = (Message(message) if isinstance(message, str) else message).fitted()
    width = max(_output_width(), len(indent) + MIN_WIDTH)
    cause, response = split_response(message.cause)
    lines = _wrap(indent + cause, width, indent)
    for advice in message.advice:
        lines += _wrap(indent + introduce(advice), width, indent)
        lines += [f"{indent}  {advice.command_line}"] if advice.command else []
    return lines + _wrap(indent + response, width, indent)


def introduce(advice: Advice) -> str:
    """Returns the sentence of advice whose command is shown below it."""
    return advice.action + (":" if advice.command else ".")


def _wrap(line: str, width: int, indent: str) -> list[str]:
    text = _QUOTED.sub(lambda quoted: quoted[0].replace(" ", _KEPT_SPACE), line)
    wrapper = textwrap.TextWrapper(width, "", indent, break_long_words=False, break_on_hyphens=False)
    return [wrapped.replace(_KEPT_SPACE, " ") for wrapped in wrapper.wrap(text)]


class ProgressMessages:
    """Prints the message of an object whenever it changes, and each advice only once."""

    def __init__(self, before: Message, indent: str = "") -> None:
        self._cause, self._indent = before.cause, indent
        self._advised: set[Advice] = set()

    def print(self, message: Message) -> None:
        if message and without_traces(message.cause) != without_traces(self._cause):
            advice = tuple(item for item in message.advice if item not in self._advised)
            print_message(Message(self._indent + message.cause, advice))
            self._advised.update(advice)
        self._cause = message.cause


def _output_width() -> int:
    return terminal_width() or shutil.get_terminal_size((PIPE_WIDTH, 24)).columns


def format_table(
    rows: Sequence[Sequence[str]],
    *,
    gap: int = 3,
    movable: int = 1,
    brief: Container[int] = (),
    cut: bool = False,
    uncut: Mapping[int, str] = MappingProxyType({}),
    colours: Mapping[int, Mapping[int, Colour]] = MappingProxyType({}),
) -> Iterator[str]:
    """Aligns a header and its rows. The last column is a message, and the other cells must be printable.

    On a terminal, what does not fit of the last `movable` columns is shown below its row, except for the rows whose
    index is in `brief`. A pipe gets one line for each row, with a message that `cut` limits to the usual width.
    `uncut` has the indexes of the rows to which that limit does not apply, each with its indentation below the row.
    `colours` has the colours of cells, by row and then by column.
    """
    widths = [max(map(len, column)) + gap for column in zip(*rows, strict=True)][:-1]
    width = terminal_width()
    if width is None:
        room = _output_width() - sum(widths) if cut else MAX_CELL_LENGTH
        for index, (*cells, message) in enumerate(rows):
            limit = MAX_CELL_LENGTH if index in uncut else room
            yield _align([*cells, one_line(message, limit) if limit >= MIN_CELL_WIDTH else ""], widths, {})
        return
    while len(widths) > len(rows[0]) - movable and sum(widths) - gap > width:
        widths.pop()
    room = width - sum(widths) if len(widths) == len(rows[0]) - 1 else 0
    if (excess := sum(widths) - gap - width) > 0:
        widths[widths.index(max(widths))] = max(MIN_CELL_WIDTH, max(widths) - excess)
    for index, row in enumerate(rows):
        head, moved = row[: len(widths)], [*row[len(widths) : -1], one_line(row[-1], MAX_CELL_LENGTH)]
        stays = index == 0 or index in brief or (room >= MIN_CELL_WIDTH and len(moved[-1]) <= room)
        last = one_line(row[-1], room) if stays and room >= MIN_CELL_WIDTH else ""
        yield from _align_with_long_cells([*head, last], widths, gap, colours.get(index, {}))
        if not stays:
            indent = uncut[index] if index in uncut and len(uncut[index]) <= width // 2 else "    "
            yield from _wrap(indent + ": ".join(filter(None, moved)), width, indent)


def _align(cells: Sequence[str], widths: Sequence[int], colours: Mapping[int, Colour]) -> str:
    columns = enumerate(zip(cells, [*widths, 0], strict=False))
    padded = (paint(cell, colours.get(column)) + " " * (width - len(cell)) for column, (cell, width) in columns)
    return "".join(padded).rstrip()


def _align_with_long_cells(
    cells: list[str], widths: Sequence[int], gap: int, colours: Mapping[int, Colour]
) -> Iterator[str]:
    """Aligns a row. After a cell that is wider than its column, the row continues on the next line."""
    for index, width in enumerate(widths[:-1]):
        if len(cells[index]) + gap > width:
            yield _align(cells[: index + 1], widths, colours)
            cells = [""] * (index + 1) + cells[index + 1 :]
    yield _align(cells, widths, colours)
