"""RELEASING.md gives a reason for each dependency."""

from __future__ import annotations

import re
import tomllib

from packaging.requirements import Requirement

from tests.support.pages import REPO_ROOT


def test_the_table_of_dependencies_matches_pyproject() -> None:
    declared = tomllib.loads((REPO_ROOT / "pyproject.toml").read_text())
    project = declared["project"]
    groups = {"": project["dependencies"], **project["optional-dependencies"], **declared["dependency-groups"]}
    section = (REPO_ROOT / "RELEASING.md").read_text().split("\n## Dependencies\n")[1]
    rows = re.findall(r"^\| (.+?) \| (.+?) \| .+ \|$", section, re.MULTILINE)[1:]  # without the head of the table
    listed = {  # package and group; the group is "" for the main dependencies, which have no backticks
        (name, group.strip("`") if group.startswith("`") else "")
        for names, used_by in rows
        for name in names.split(", ")
        for group in used_by.split(", ")
    }
    assert listed == {(Requirement(line).name, group) for group, lines in groups.items() for line in lines}
