"""Follows the advice of `finalizers --remove`, of `probe`, and of `doctor` about objects."""

from __future__ import annotations

import shlex
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from pathlib import Path
from tempfile import TemporaryDirectory

import pytest

from hooks.cli.commands.doctor.component_objects import check_components
from hooks.cli.commands.probe.remedies import CLEAN_UP
from hooks.cli.connection.cluster import CommandClient
from hooks.cli.remedies import EXPLAIN  # the advice to run `why`
from hooks.common.advice import Message, Tool
from hooks.common.advice.remedies import SHOW_OPTIONS
from tests.advice.follow.command_output import output_of
from tests.advice.harness import Case, follow, parameters
from tests.advice.scripted import ScriptedProblem, parse_advice
from tests.advice.shell import run_line
from tests.support.component.runs import running_operator_and_job_recorder
from tests.support.component.user import config_map
from tests.support.probing import ProbedCloud

CHART = {"Chart.yaml": "name: a\nversion: 1.0.0\n", "templates/a.yaml": config_map("a")}


@asynccontextmanager
async def unfinished_probe(_tool: Tool) -> AsyncIterator[ScriptedProblem]:
    with TemporaryDirectory() as folder:
        cloud = ProbedCloud(Path(folder))  # a simulated account, in which `probe` runs the command
        await cloud.set_quirks({"neverSettle": "Subnet"})  # operations on subnets never finish
        printed = [await output_of(cloud.probe("--network", "--timeout=2m"))]
        assert "time limit was reached" in printed[0]
        assert "left: Subnet probe-advanced" in printed[0]
        await cloud.set_quirks({"neverSettle": None})

        async def message() -> Message:
            return parse_advice(printed[0], [CLEAN_UP])

        async def run(line: str) -> None:
            printed[0] = await output_of(cloud.probe(*shlex.split(line)[2:]))  # without `aruba-hooks probe`

        async def is_empty() -> bool:
            return not await cloud.resources()

        yield ScriptedProblem(message, run, check=is_empty)


@asynccontextmanager
async def stuck_component(_tool: Tool) -> AsyncIterator[ScriptedProblem]:
    async with running_operator_and_job_recorder() as (user, _):
        await user.deploy_files({"a.yaml": config_map("a").replace("ConfigMap", "ConfigMop")})  # an unknown kind
        cluster = CommandClient(user.client, user.clock)

        async def message() -> Message:
            items = await cluster.list_items("/apis/core.cs.sap.com/v1alpha1/components")
            return Message.join(finding.message for finding in check_components(items, cluster.now()) if finding.steps)

        async def run(line: str) -> None:
            assert "ConfigMop" in await output_of(run_line(line, user.client))
            await user.deploy_files({"a.yaml": config_map("a")})

        yield ScriptedProblem(message, run)


@asynccontextmanager
async def status_with_further_advice(_tool: Tool) -> AsyncIterator[ScriptedProblem]:
    async with running_operator_and_job_recorder() as (user, _):
        await user.apply(config_map("a"))
        await user.deploy(config_map("a"), adoptionPolicy="Never")
        await user.until_status("Error")

        async def message() -> Message:
            return parse_advice((await user.status())["conditions"][0]["message"], [SHOW_OPTIONS])

        async def run(line: str) -> None:
            assert "adoption-policy=if-unowned" in await output_of(run_line(line, user.client))
            await user.set_manifests(config_map("a", adoption_policy="if-unowned"))

        yield ScriptedProblem(message, run)


CASES = [
    Case(SHOW_OPTIONS, "an object exists already", status_with_further_advice),
    Case(CLEAN_UP, "probe timed out", unfinished_probe),
    Case(EXPLAIN, "unknown kind", stuck_component),
]


@pytest.mark.parametrize(("case", "tool"), parameters(CASES))
async def test_following_the_advice_ends_the_problem(case: Case, tool: Tool) -> None:
    await follow(case, tool)
