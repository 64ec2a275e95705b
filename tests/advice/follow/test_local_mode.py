"""Follows the advice about local mode (`aruba-hooks local`, a simulated cluster and cloud), with its real process."""

from __future__ import annotations

import asyncio
import json
import shlex
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from functools import partial
from subprocess import PIPE, STDOUT
from tempfile import TemporaryDirectory

import pytest

from hooks.aruba.model.annotations import DELETE_POLICY
from hooks.cli.commands.local.remedies import ORPHAN_BY_POLICY
from hooks.cli.installation.setup.remedies import RESTART_LOCAL, RUN_BOTH_LOCALLY
from hooks.cli.remedies import START_LOCAL
from hooks.common.advice import Advice, Message, Remedy, Tool
from tests.advice.harness import Case, follow, parameters
from tests.advice.scripted import ScriptedProblem, parse_advice
from tests.advice.shell import OUR_COMMAND
from tests.process.local.manifests import PROJECT
from tests.process.local.process import KUBECTL

pytestmark = pytest.mark.real_time


class HomeFolder:
    """Runs shell lines and local mode (the process `local`) in a home folder that starts without a kubeconfig."""

    def __init__(self, home: str) -> None:
        self.environ = {"HOME": home, "PATH": f"{KUBECTL.parent}:/usr/bin:/bin"}
        self.local: asyncio.subprocess.Process | None = None

    async def _start(self, line: str) -> asyncio.subprocess.Process:
        script = f'env="$HOME/.local/state/aruba-hooks/local/env"; [ -f "$env" ] && source "$env"; {line}'
        script = script if "aruba-hooks" not in line else line.replace("aruba-hooks", f"exec {OUR_COMMAND}")
        return await asyncio.create_subprocess_exec("bash", "-c", script, env=self.environ, stdout=PIPE, stderr=STDOUT)

    async def sh(self, line: str) -> str:
        return (await (await self._start(line)).communicate())[0].decode()

    async def restart(self, line: str = "aruba-hooks local --operator aruba") -> None:
        await self.stop()
        self.local = await self._start(line)
        assert b" up" in await self.local.stdout.readline()  # the first line reports that local mode is running

    async def stop(self) -> None:
        if self.local:
            self.local.terminate()
            await self.local.communicate()


@asynccontextmanager
async def problem_found_by_doctor(remedy: Remedy, breaking_command: str, _tool: Tool) -> AsyncIterator[ScriptedProblem]:
    """Starts local mode and runs `breaking_command`. If that is empty, local mode is not started."""
    with TemporaryDirectory() as home:
        home_folder, printed = HomeFolder(home), []

        async def message() -> Message:
            printed[:] = printed or [await home_folder.sh("aruba-hooks doctor")]  # runs only if no output is kept
            return parse_advice(printed[0], [remedy])

        async def restart(advice: Advice) -> None:
            await home_folder.restart(*filter(None, [advice.command_line]))
            printed.clear()

        async def is_healthy() -> bool:
            return "Summary" in printed[0] and "fail" not in printed[0]

        try:
            if breaking_command:
                await home_folder.restart()
                await home_folder.sh(breaking_command)
            yield ScriptedProblem(message, take_manual_steps=restart, check=is_healthy)
        finally:
            await home_folder.stop()


@asynccontextmanager
async def only_the_aruba_operator_runs(command: str, _tool: Tool) -> AsyncIterator[ScriptedProblem]:
    with TemporaryDirectory() as home:
        home_folder, printed = HomeFolder(home), []

        async def message() -> Message:
            printed[:] = printed or [await home_folder.sh(command)]  # runs only if no output is kept
            return parse_advice(printed[0], [RUN_BOTH_LOCALLY])

        async def restart(_advice: Advice) -> None:
            await home_folder.restart("aruba-hooks local --operator both")
            printed.clear()

        async def serves_components() -> bool:
            return "/components.core.cs.sap.com" in await home_folder.sh("kubectl get crd -o name")

        try:
            await home_folder.restart()
            await home_folder.sh("kubectl create configmap app --dry-run=client -o yaml > $HOME/app.yaml")
            yield ScriptedProblem(message, take_manual_steps=restart, check=serves_components)
        finally:
            await home_folder.stop()


@asynccontextmanager
async def delete_with_cascade_orphan(_tool: Tool) -> AsyncIterator[ScriptedProblem]:
    with TemporaryDirectory() as home:
        home_folder = HomeFolder(home)

        async def message() -> Message:
            printed = await home_folder.sh("kubectl get project shop && kubectl delete project shop --cascade=orphan")
            return parse_advice(printed, [ORPHAN_BY_POLICY])

        async def delete(_advice: Advice) -> None:
            await home_folder.sh(f"kubectl annotate project shop {DELETE_POLICY}=orphan && kubectl delete project shop")

        async def data() -> set[str]:
            state = await home_folder.sh('curl -s "$SIMULATOR_ADMIN/state"')  # local mode's file `env` sets this URL
            return {item["id"] for item in json.loads(state)["resources"] if item.get("state") != "Deleted"}

        try:
            await home_folder.restart()
            await home_folder.sh(
                f"kubectl apply -f - <<< {shlex.quote(PROJECT)}; kubectl wait --for=condition=Ready project/shop"
            )
            yield ScriptedProblem(message, take_manual_steps=delete, data=data)
        finally:
            await home_folder.stop()


CASES = [
    Case(START_LOCAL, "no kubeconfig", partial(problem_found_by_doctor, START_LOCAL, "")),
    Case(
        RESTART_LOCAL,
        "no CRD",
        partial(problem_found_by_doctor, RESTART_LOCAL, "kubectl delete crd vpcs.arubacloud.com"),
        all_advice_destroys_data=True,  # a restart discards local mode's data, and there is no alternative
    ),
    *(
        Case(
            RUN_BOTH_LOCALLY,
            command.split()[0],
            partial(only_the_aruba_operator_runs, f"aruba-hooks {command}"),
            all_advice_destroys_data=True,
        )
        for command in ("deploy app $HOME/app.yaml", "doctor --operator component", "history app")
    ),
    Case(ORPHAN_BY_POLICY, "project", delete_with_cascade_orphan),
]


@pytest.mark.parametrize(("case", "tool"), parameters(CASES))
@pytest.mark.sample(1)
async def test_following_the_advice_ends_the_problem(case: Case, tool: Tool) -> None:
    await follow(case, tool)
