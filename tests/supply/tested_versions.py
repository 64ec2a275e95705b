"""Reads the table of tested versions."""

import re

from tests.support.pages import REPO_ROOT


def read_tested_versions() -> dict[str, tuple[str, str]]:
    """Returns the oldest and the newest version of each program."""
    page = (REPO_ROOT / "docs/reference/versions.md").read_text()
    rows = re.findall(r"(?m)^\| \[(.+?)\]\(\S+\) \| (\S+) \| (\S+) \|", page)
    return {program: (oldest, newest) for program, oldest, newest in rows}
