"""Follows the advice of the Component operator that needs Helm."""

# ruff: noqa: ASYNC240 - virtual time stands still while a command runs

from __future__ import annotations

import tempfile
from base64 import b64encode
from pathlib import Path

import pytest

from hooks.component.render.remedies import BUILD_DEPENDENCIES
from tests.advice.component import ComponentProblem, Row, as_cases
from tests.advice.harness import follow, parameters
from tests.advice.shell import run_line
from tests.e2e.programs import binary

CHART = """
apiVersion: v2
name: app
version: 1.0.0
dependencies: [{name: db, version: 1.0.0, repository: "file://../db"}]
"""


async def missing_subchart(problem: ComponentProblem) -> None:
    await problem.deploy(files={"Chart.yaml": CHART})


async def build_and_add_subchart(problem: ComponentProblem, line: str) -> None:  # `line` is the advised command
    with tempfile.TemporaryDirectory() as top:
        for name, text in (("app", CHART), ("db", "{apiVersion: v2, name: db, version: 1.0.0}")):
            Path(top, name).mkdir()
            Path(top, name, "Chart.yaml").write_text(text)
        await run_line(f"cd {top}/app; PATH={binary('helm').parent}:$PATH; {line}", problem.user.client)
        archive = b64encode(Path(top, "app/charts/db-1.0.0.tgz").read_bytes()).decode()
    await problem.user.patch("Blueprint", "app", {"spec": {"binaryFiles": {"charts/db-1.0.0.tgz": archive}}})


CASES = as_cases([Row(BUILD_DEPENDENCIES, missing_subchart, run=build_and_add_subchart)])  # remedy, problem, fix


@pytest.mark.parametrize(("case", "tool"), parameters(CASES))
async def test_following_the_advice_solves_the_problem(case, tool):
    await follow(case, tool)
