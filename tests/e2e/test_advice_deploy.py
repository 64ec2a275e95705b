"""Follows the advice of `deploy` about published charts, with the real Helm and a real registry."""

from __future__ import annotations

import asyncio
import os
import pty
import shlex
import termios
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from functools import partial
from pathlib import Path
from tempfile import TemporaryDirectory

import pytest

from hooks.cli.charts import pull, remedies
from hooks.common.advice import Advice, Message, Remedy, Tool
from tests.advice.harness import Case, follow, parameters
from tests.advice.scripted import ScriptedProblem, parse_advice
from tests.e2e.programs import binary
from tests.e2e.published_charts import (
    PASSWORD,
    USER,
    WRONG_PASSWORD,
    ChartClient,
    basic_auth,
    isolate_helm_configuration,
    published_charts,
)
from tests.support.waiting import until

pytestmark = pytest.mark.real_time


async def type_into_helm(line: str, user: str = "") -> None:
    """Runs a Helm command in a terminal, and types the user and, once Helm has turned the echo off, the password."""
    keyboard, terminal = pty.openpty()  # Helm reads from `terminal` what is written to `keyboard`
    process = await asyncio.create_subprocess_exec(binary("helm"), *shlex.split(line)[1:], stdin=terminal)
    os.write(keyboard, user.encode())
    # Index 3 has the terminal's local modes.
    await until(lambda: process.returncode is not None or not termios.tcgetattr(terminal)[3] & termios.ECHO)
    os.write(keyboard, f"{PASSWORD}\n".encode())
    assert await process.wait() == 0
    os.close(keyboard)
    os.close(terminal)


@asynccontextmanager
async def failed_download(remedy: Remedy, _tool: Tool) -> AsyncIterator[ScriptedProblem]:
    with TemporaryDirectory() as folder, pytest.MonkeyPatch.context() as monkeypatch:
        async with published_charts(client := isolate_helm_configuration(Path(folder), monkeypatch)):
            is_registry = remedy is remedies.LOG_IN_TO_REGISTRY
            lacks_user = remedy is remedies.NAME_USER_OF_REPOSITORY
            # `ours` is Helm's name for the test's private chart repository.
            source = f"oci://{client.registry}/charts/web --plain-http" if is_registry else "ours/web --version 1.0.0"
            if remedy is remedies.PULL_CHART:
                source = f"web --repo {client.repository}/public --version 1.0.0"
                monkeypatch.setattr(pull, "PULL_TIMEOUT", 0)  # every download times out
            elif lacks_user:
                await client.helm("repo remove ours")
                source = f"web --repo {client.repository}/private --version 1.0.0"
            else:
                store_wrong_passwords(client)
            printed = [await client.run_cli(f"deploy web {source} -o yaml", code=2)]  # the latest output

            async def message() -> Message:
                return parse_advice(printed[0], [remedy])

            async def run(line: str) -> None:
                await type_into_helm(line, user=f"{USER}\n" if is_registry else "")
                next_source = "web-1.0.0.tgz" if remedy is remedies.PULL_CHART else source
                printed[0] = await client.run_cli(f"deploy web {next_source} -o yaml")

            async def add_repository(advice: Advice) -> None:
                if lacks_user:
                    url = advice.action.partition(" add ")[2].split()[0]
                    await run(f"helm repo add ours {url} --username {USER}")

            yield ScriptedProblem(message, run, add_repository)


def store_wrong_passwords(client: ChartClient) -> None:
    for file in (client.folder / "HELM_REGISTRY_CONFIG", client.folder / "HELM_CONFIG_HOME/repositories.yaml"):
        file.write_text(
            file.read_text().replace(PASSWORD, WRONG_PASSWORD).replace(basic_auth(PASSWORD), basic_auth(WRONG_PASSWORD))
        )


CASES = [
    Case(remedy, "download", partial(failed_download, remedy))
    for remedy in (
        remedies.LOG_IN_TO_REGISTRY,
        remedies.LOG_IN_TO_REPOSITORY,
        remedies.NAME_USER_OF_REPOSITORY,
        remedies.PULL_CHART,
    )
]


@pytest.mark.parametrize(("case", "tool"), parameters(CASES))
async def test_the_advice_ends_the_problem(case, tool):
    await follow(case, tool)
