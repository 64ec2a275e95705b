"""Reads the steps of a documentation page from its Markdown: files to write and commands to run, in order."""

from __future__ import annotations

import re
from pathlib import Path
from typing import NamedTuple

REPO_ROOT = Path(__file__).parents[2]
GET_STARTED = "docs/start/get-started.md"
_BLOCK = re.compile(r"^```(\w+)\n(.*?)^```", re.DOTALL | re.MULTILINE)
_VARIABLE = re.compile(  # what differs from run to run
    r"\d{4}-\d\d-\d\dT[\d:]+Z"  # a time
    r"|\b(\d+[smhd])+\b"  # an age
    r"|\b[0-9a-f]{8,}\b"  # an ID or a digest
    r"|\b\d+\.\d+\.\d+\.\d+(:\d+)?"  # an address
)


class Step(NamedTuple):
    """One step of a section: a file to write if `file` is set, otherwise a command to run.

    `output` is the `text` block that follows the command on the page. `section` and `subsection` are the titles of the
    headings of the second and third level above the step.
    """

    section: str
    text: str
    file: str = ""
    output: str = ""
    subsection: str = ""

    def is_under(self, *titles: str) -> bool:
        """Whether the step's section begins with one of these texts. `Resize/1.` also selects a subsection."""
        for title in titles:
            section, _, subsection = title.partition("/")
            if self.section.startswith(section) and self.subsection.startswith(subsection):
                return True
        return False


def steps(page: str, *titles: str) -> list[Step]:
    """Returns the steps under these titles (see `Step.is_under`), or all, in the order of the page.

    `page` is a path relative to the repository.
    """
    found: list[Step] = []
    for section in re.split(r"^## ", (REPO_ROOT / page).read_text(), flags=re.MULTILINE)[1:]:
        title = section.partition("\n")[0]
        introduction, *subsections = re.split(r"^### ", section, flags=re.MULTILINE)
        found += _read_steps(introduction, title)
        for subsection in subsections:
            subtitle = subsection.partition("\n")[0]
            found += [step._replace(subsection=subtitle) for step in _read_steps(subsection, title)]
    for title in titles:
        assert any(step.is_under(title) for step in found), f"{page} has nothing to do under {title!r}"
    return [step for step in found if not titles or step.is_under(*titles)]


def _read_steps(text: str, section: str) -> list[Step]:
    found: list[Step] = []
    previous = ""
    for language, content in _BLOCK.findall(text):
        if language == "console":
            found += [Step(section, command) for command in _commands(content)]
        elif language == "sh":
            found.append(Step(section, content.strip()))
        elif language == "text" and previous in ("sh", "console"):
            found[-1] = found[-1]._replace(output=content)
        elif named := re.match(r"# ([\w./-]+\.\w+)\n", content):
            found.append(Step(section, content, named[1]))
        previous = language
    return found


def check_output(step: Step, printed: str) -> None:
    """Fails unless the command printed each line that the page shows below it.

    Spacing, times, ages, IDs and addresses may differ, and `…` on the page stands for any text.
    """
    actual = _normalise(printed)
    missing = [
        line
        for line in step.output.splitlines()
        if not re.search(".*".join(re.escape(part.strip()) for part in _normalise(line).split("…")), actual)
    ]
    assert not missing, f"$ {step.text}\nThe page shows:\n" + "\n".join(missing) + f"\nThe command printed:\n{printed}"


def _normalise(text: str) -> str:
    return " ".join(_VARIABLE.sub("*", text).split())


def _commands(content: str) -> list[str]:
    """Splits a console block into commands. A backslash continues a command, and a here-document belongs to it."""
    return [part.strip() for part in re.split(r"^\$ ", content, flags=re.MULTILINE) if part.strip()]


def warnings_in(printed: str) -> list[str]:
    """Returns the lines with a warning, without kubectl's own log, which has one if a busy server ends a watch."""
    lines = (line for line in printed.splitlines() if "Warning" in line)
    return [line for line in lines if not re.search(r"\b[IWE]\d{4} \d\d:\d\d:\d\d\.\d+ +\d+ \S+\.go:\d+\]", line)]
