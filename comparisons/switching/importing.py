"""Runs `import`, and reads the manifests, notes and steps that it gives the user."""

from __future__ import annotations

import re
import shlex
from pathlib import Path
from typing import NamedTuple

from comparisons.switching.environment import StepFailed
from comparisons.switching.tools import Tool, objects_in
from tests.support.types import Object

Command = list[str]


class Imported(NamedTuple):
    """The folder that `import` has written, and what it has printed."""

    folder: Path
    manifests: list[Object]
    notes: list[str]
    errors: list[str]
    """Why a Component is suspended or left out."""
    steps: list[list[Command]]
    """The step without commands is the one in which the user replaces the manifests in Git."""

    @property
    def components(self) -> list[Object]:
        return [obj for obj in self.manifests if obj["kind"] == "Component"]


async def run_import(tool: Tool) -> Imported:
    folder = tool.folder / "imported"
    printed = await tool.run_cli("import", tool.IMPORT_OPTION, f"--output={folder}", exit_codes=(0, 1))
    if not folder.is_dir():
        raise StepFailed(printed)
    manifests = [obj for file in sorted(folder.glob("*.yaml")) for obj in objects_in(file.read_bytes())]
    notes, errors = (re.findall(rf"(?m)^import: {severity}: (.*)", printed) for severity in ("note", "error"))
    texts = re.split(r"(?m)^\d+\. ", printed)[1:]
    steps = [[shlex.split(line) for line in re.findall(r"(?m)^  (kubectl .*)", text)] for text in texts]
    return Imported(folder, manifests, notes, errors, steps)
