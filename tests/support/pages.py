"""Reads the steps of a documentation page from its Markdown: files to write and commands to run, in order."""

from __future__ import annotations

import re
from pathlib import Path
from typing import NamedTuple

TOP = Path(__file__).parents[2]
_BLOCK = re.compile(r"^```(\w+)\n(.*?)^```", re.DOTALL | re.MULTILINE)


class Step(NamedTuple):
    """One step of a section: a file to write if `file` is set, otherwise a command to run."""

    section: str
    text: str
    file: str = ""


def steps(page: str) -> list[Step]:
    """Returns all steps in the order of the page. `page` is a path relative to the repository."""
    made: list[Step] = []
    for section in re.split(r"^## ", (TOP / page).read_text(), flags=re.MULTILINE)[1:]:
        title = section.partition("\n")[0]
        for language, content in _BLOCK.findall(section):
            if language == "console":
                made += [Step(title, command) for command in _commands(content)]
            elif language == "sh":
                made.append(Step(title, content.strip()))
            elif named := re.match(r"# ([\w./-]+\.\w+)\n", content):
                made.append(Step(title, content, named[1]))
    return made


def _commands(content: str) -> list[str]:
    """Splits a console block into commands. A backslash continues a command, and a here-document belongs to it."""
    return [part.strip() for part in re.split(r"^\$ ", content, flags=re.MULTILINE) if part.strip()]
