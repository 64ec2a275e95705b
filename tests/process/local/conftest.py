"""Two terminals of a newcomer, for tests that follow a page of the documentation."""

from __future__ import annotations

import json
import os
import signal
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path
from threading import Thread

import pytest

from tests.support.pages import TOP, Step, check_output, steps

STATE = ".local/state/aruba-hooks/local"


@pytest.fixture
def checkout(tmp_path: Path) -> Path:
    """Links to this repository, with its own state. Tools are not installed again."""
    for name in (".ci", "Makefile", "docs", "hooks", "pyproject.toml", "requirements"):
        (tmp_path / name).symlink_to(TOP / name)
    (tmp_path / ".venv").symlink_to(sys.prefix)
    for stamp in (".local", ".component"):
        (Path(sys.prefix) / stamp).touch()
    return tmp_path


class Newcomer:
    """Two terminals: local mode runs in the first one. The folder is also the home folder."""

    def __init__(self, checkout: Path, **environ: str) -> None:
        self._folder = checkout
        self._said = ""
        self._first: subprocess.Popen[str] | None = None
        inherited = {name: value for name, value in os.environ.items() if name != "XDG_STATE_HOME"}
        own = {"HOME": str(checkout), "PATH": f"{Path(sys.executable).parent}:{os.environ['PATH']}"}
        # The workers of pytest-xdist inherit a width of 80 columns, at which tables leave out their messages.
        self._environ = {**inherited, **own, "KUBECONFIG": "/nonexistent", "COLUMNS": "120", **environ}
        self._exports = ""
        self._reader = Thread(target=self._read_on, daemon=True)

    def start_local_mode(self) -> None:
        """Starts local mode and prepares the second terminal, as the manual says."""
        start, source = (step for step in steps("docs/start/local-mode.md") if step.section.startswith(("2.", "3.")))
        self.start(start.text)
        self.export(source.text)

    @property
    def cloud(self) -> str:
        """The address of the simulated cloud."""
        return json.loads((self._folder / STATE / "endpoints.json").read_text())["cloud"]

    def start(self, command: str) -> None:
        self._first = subprocess.Popen(
            ["bash", "-c", command],
            cwd=self._folder,
            env=self._environ,
            text=True,
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            start_new_session=True,
        )
        assert self._first.stdout is not None
        while "Press Ctrl-C" not in self._said:
            line = self._first.stdout.readline()
            assert line, self._said
            self._said += line
        self._reader.start()

    def _read_on(self) -> None:
        """Reads the output, because a full pipe would block the operator."""
        assert self._first is not None
        assert self._first.stdout is not None
        with self._first.stdout as lines:
            for line in lines:
                self._said += line

    @property
    def said(self) -> str:
        """All output of the first terminal so far."""
        return self._said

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

    def walk(self, page: str, *sections: str) -> str:
        """Follows the sections of a page whose titles begin with these words, or all. Returns the output."""
        chosen = [step for step in steps(page) if step.section.startswith(sections or "")]
        assert chosen, f"{page} has nothing to do under {sections}"
        return "".join(self.follow(step) for step in chosen)

    def run(self, block: str) -> str:
        text = f"{self._exports}\n{block}"
        done = subprocess.run(
            ["bash", "-euc", text],
            cwd=self._folder,
            env=self._environ,
            capture_output=True,
            text=True,
            timeout=120,
            check=False,
        )
        assert done.returncode == 0, f"{block}\n{done.stdout}{done.stderr}\n{self._said}"
        return done.stdout

    def interrupt(self) -> None:
        """Presses Ctrl-C in the first terminal and waits until all its processes have ended."""
        assert self._first is not None
        os.killpg(self._first.pid, signal.SIGINT)
        self._first.wait(timeout=90)
        self._reader.join(timeout=90)
        assert not self._reader.is_alive(), "a process still has the terminal open"

    def end(self) -> None:
        if self._first is not None and self._first.poll() is None:
            os.killpg(self._first.pid, signal.SIGKILL)
            self._first.wait()


@pytest.fixture
def reader_type() -> type[Newcomer]:
    """A test can set this parameter to a reader who follows the steps in another way."""
    return Newcomer


@pytest.fixture
def newcomer(checkout: Path, reader_type: type[Newcomer]) -> Iterator[Newcomer]:
    made = reader_type(checkout)
    yield made
    made.end()


@pytest.fixture
def reader(newcomer: Newcomer) -> Newcomer:
    """A newcomer who has started local mode."""
    newcomer.start_local_mode()
    return newcomer
