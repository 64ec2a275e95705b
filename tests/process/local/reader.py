"""A reader of the documentation, who runs local mode in one terminal and the commands of a page in another."""

from __future__ import annotations

import asyncio
import json
import os
import signal
import subprocess
import sys
from collections.abc import Awaitable, Callable
from pathlib import Path
from threading import Thread
from typing import Any

from hooks.common.http import AsyncClient
from tests.support.foreign_project import ForeignProject
from tests.support.pages import GET_STARTED, Step, check_output, steps

STATE_FOLDER = ".local/state/aruba-hooks/local"
NOT_INHERITED = ("XDG_STATE_HOME", "MAKEFLAGS", "OPERATOR")
"""`make sweep OPERATOR=…` exports the last two, which would change what `make local` starts."""


class GuideReader:
    """Two terminals: local mode runs in the first one. The folder is also the home folder."""

    def __init__(self, checkout: Path, **environ: str) -> None:
        self._folder = checkout
        self.output = ""
        """All output of the first terminal so far."""
        self._foreground: Any = None
        """The process in the first terminal."""
        inherited = {name: value for name, value in os.environ.items() if name not in NOT_INHERITED}
        variables = {"HOME": str(checkout), "PATH": f"{Path(sys.executable).parent}:{os.environ['PATH']}"}
        # The workers of pytest-xdist inherit a width of 80 columns, at which tables leave out their messages.
        self._environ = {**inherited, **variables, "KUBECONFIG": "/nonexistent", "COLUMNS": "120", **environ}
        self._exports = ""
        self._output_thread = Thread(target=self._read_output, daemon=True)

    def start_local_mode(self) -> None:
        """Starts local mode and prepares the second terminal, as the manual says."""
        start, source = steps(GET_STARTED, "2. Start local mode")
        self.start(start.text)
        self.export(source.text)

    @property
    def cloud(self) -> str:
        """The address of the simulated cloud."""
        return json.loads((self._folder / STATE_FOLDER / "endpoints.json").read_text())["cloud"]

    def simulator(self, method: str, path: str, body: Any = None) -> Any:
        """Calls the admin API of the simulated cloud."""
        return self.in_cloud(lambda http: ForeignProject(http).admin(method, path, body))

    def in_cloud(self, action: Callable[[AsyncClient], Awaitable[Any]]) -> Any:
        """Runs an action with a client for the simulated cloud, and returns its result."""

        async def run() -> Any:
            async with AsyncClient(base_url=self.cloud, trust_env=False, timeout=120) as http:
                return await action(http)

        return asyncio.run(run())

    def resource_ids(self) -> set[str]:
        return {row["id"] for row in self.simulator("GET", "state")["resources"]}

    def start(self, command: str) -> None:
        """Starts a command in the first terminal, and returns when it asks for Ctrl-C."""
        self._foreground = subprocess.Popen(
            ["bash", "-c", command],
            cwd=self._folder,
            env=self._environ,
            text=True,
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            start_new_session=True,
        )
        while "Press Ctrl-C" not in self.output:
            line = self._foreground.stdout.readline()
            assert line, self.output
            self.output += line
        self._output_thread.start()

    def _read_output(self) -> None:
        """Reads the output, because a full pipe would block the operator."""
        with self._foreground.stdout as lines:
            for line in lines:
                self.output += line

    def export(self, block: str) -> None:
        """Runs this block before each later one, as if they all ran in one terminal."""
        self._exports = block

    def follow(self, step: Step) -> str:
        """Saves the file of this step, or runs its commands and compares their output with the page."""
        if step.file:
            (self._folder / step.file).parent.mkdir(parents=True, exist_ok=True)
            (self._folder / step.file).write_text(step.text)
            return ""
        printed = self.run(f"exec 2>&1\n{step.text}")
        check_output(step, printed)
        return printed

    def follow_page(self, page: str, *sections: str) -> str:
        """Follows the sections of a page whose titles begin with these words, or all. Returns the output."""
        chosen = steps(page, *sections)
        assert chosen, f"{page} has nothing to do"
        return "".join(self.follow(step) for step in chosen)

    def run(self, block: str) -> str:
        """Runs commands in the second terminal, and returns their output. Fails if a command fails."""
        text = f"{self._exports}\n{block}"
        result = subprocess.run(
            ["bash", "-euc", text],
            cwd=self._folder,
            env=self._environ,
            capture_output=True,
            text=True,
            timeout=120,
            check=False,
        )
        assert result.returncode == 0, f"{block}\n{result.stdout}{result.stderr}\n{self.output}"
        return result.stdout

    def interrupt(self) -> None:
        """Presses Ctrl-C in the first terminal and waits until all its processes have ended."""
        os.killpg(self._foreground.pid, signal.SIGINT)
        self._foreground.wait(timeout=90)
        self._output_thread.join(timeout=90)
        assert not self._output_thread.is_alive(), "a process still has the terminal open"

    def close(self) -> None:
        if self._foreground is not None and self._foreground.poll() is None:
            os.killpg(self._foreground.pid, signal.SIGKILL)
            self._foreground.wait()
