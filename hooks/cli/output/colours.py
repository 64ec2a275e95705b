"""Colours for a terminal. They are added after a text is cleaned, wrapped and aligned, so they change no layout."""

import os
import sys
from enum import IntEnum


class Colour(IntEnum):
    """The ANSI code of each colour."""

    RED = 31
    GREEN = 32
    YELLOW = 33
    MAGENTA = 35


def uses_colour() -> bool:
    """Whether the standard output is a terminal that can show colours, and the user has not set NO_COLOR."""
    return sys.stdout.isatty() and not os.environ.get("NO_COLOR") and os.environ.get("TERM") != "dumb"


def paint(text: str, colour: Colour | None) -> str:
    """Returns the text in this colour, if the standard output gets colours."""
    return f"\x1b[{colour}m{text}\x1b[0m" if text and colour and uses_colour() else text


def colour_of_state(*, ready: bool, failing: bool) -> Colour:
    """Returns red for a failure, green for a ready object, and yellow for an object that waits or is in progress."""
    if failing:
        return Colour.RED
    return Colour.GREEN if ready else Colour.YELLOW
