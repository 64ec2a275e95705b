"""The simulator on a real socket: command, ready file, cut connections, shutdown."""

from __future__ import annotations

import asyncio
import json
import os
import signal
import sys
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from pathlib import Path
from typing import Any

import pytest

from hooks.common.http import AsyncClient, TransportError

SIMULATOR_SCRIPT = """
import argparse, sys
from hooks.cli.commands import simulator
from hooks.cli.usage import usage_of
parser = argparse.ArgumentParser()
usage_of("simulator").add_arguments(parser)
sys.exit(simulator.run(parser.parse_args()))
"""


@asynccontextmanager
async def running_simulator(*arguments: str) -> AsyncIterator[asyncio.subprocess.Process]:
    process = await asyncio.create_subprocess_exec(
        sys.executable, "-c", SIMULATOR_SCRIPT, *arguments, stderr=asyncio.subprocess.PIPE
    )
    try:
        yield process
    finally:
        if process.returncode is None:
            process.kill()
            await process.communicate()


async def until_listening(process: asyncio.subprocess.Process) -> None:
    """Waits for the log line that reports readiness. The ready file exists by then."""
    assert process.stderr is not None
    async with asyncio.timeout(20):
        while b"is listening at" not in await process.stderr.readline():
            assert process.returncode is None


def read_ready_file(file: Path) -> dict[str, Any]:
    assert list(file.parent.iterdir()) == [file], "no temporary file is left"
    return dict(json.loads(file.read_text()))


@pytest.mark.sweep
@pytest.mark.real_time
async def test_the_command_serves_cuts_connections_and_stops(tmp_path: Path) -> None:
    file = tmp_path / "ready.json"
    async with running_simulator("--port", "0", "--ready-file", str(file)) as process, AsyncClient() as client:
        await until_listening(process)
        urls = read_ready_file(file)
        assert set(urls) == {"cloud", "token", "admin", "pid"}
        assert urls["pid"] == process.pid
        form = {"grant_type": "client_credentials", "client_id": "aruba-local", "client_secret": "aruba-local-secret"}
        token = (await client.post(urls["token"], data=form)).json()["access_token"]
        client.headers["authorization"] = f"Bearer {token}"
        for drop, project_count in (("before", 0), ("after", 1)):  # cut before or after the cloud does the work
            rule = {"match": {"method": "POST"}, "times": 1, "then": {"drop": drop}}
            await client.post(f"{urls['admin']}/faults", json=[rule])
            with pytest.raises(TransportError):
                await client.post(f"{urls['cloud']}/projects", json={"metadata": {"name": "demo"}})
            assert (await client.get(f"{urls['cloud']}/projects")).json()["total"] == project_count
        os.kill(process.pid, signal.SIGTERM)
        async with asyncio.timeout(5):
            _, log = await process.communicate()
        assert process.returncode == 0
        lines = [json.loads(line) for line in log.decode().splitlines()]
        assert {line["level"] for line in lines} == {"info"}, "a dropped connection is not logged as an error"
        assert "Shutting down" in [line["message"] for line in lines]


@pytest.mark.sweep
@pytest.mark.real_time
async def test_a_missing_timings_file_is_named_in_the_error(tmp_path: Path) -> None:
    async with running_simulator("--timings", str(tmp_path / "none.yaml")) as process:
        _, log = await process.communicate()
    assert process.returncode == 2
    assert b"none.yaml" in log
