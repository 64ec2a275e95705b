"""Fixtures that start the Component operator with its default settings, in the virtual time of the test.

A test that needs other settings calls `running_components` itself.
"""

import asyncio
import inspect
import json
from collections.abc import Iterator
from contextlib import AsyncExitStack
from pathlib import Path

import pytest

from hooks.__main__ import main
from hooks.cli.commands import check
from tests.support.component.app import AppUser
from tests.support.component.running import ComponentSystem, running_components
from tests.support.component.runs import RunRecorder
from tests.support.rendering import InProcessWorker
from tests.support.time import virtual_loop


@pytest.fixture
def runner() -> Iterator[asyncio.Runner]:
    """The event loop that a test shares with its fixtures."""
    with asyncio.Runner(loop_factory=virtual_loop) as runner:
        yield runner


@pytest.fixture
def cluster(runner: asyncio.Runner) -> Iterator[ComponentSystem]:
    """The running operator, with the simulated Kubernetes API and Metacontroller."""
    stack = AsyncExitStack()
    yield runner.run(stack.enter_async_context(running_components()))
    runner.run(stack.aclose())


@pytest.fixture
def user(cluster: ComponentSystem) -> AppUser:
    """Applies, reads and waits for objects in `cluster`."""
    return cluster.user()


@pytest.fixture
def runs(cluster: ComponentSystem) -> Iterator[RunRecorder]:
    """Records the Jobs and Pods that start in `cluster`."""
    recorder = RunRecorder(cluster)
    yield recorder
    recorder.close()


@pytest.hookimpl(tryfirst=True)
def pytest_pyfunc_call(pyfuncitem: pytest.Function) -> bool | None:
    """Runs a test that uses these fixtures in their event loop. tests/conftest.py runs all other tests."""
    arguments = pyfuncitem.funcargs
    if "runner" not in arguments:
        return None
    arguments["runner"].run(
        pyfuncitem.obj(**{name: arguments[name] for name in inspect.signature(pyfuncitem.obj).parameters})
    )
    return True


@pytest.fixture
def run_check(tmp_path, monkeypatch, capsys):
    """Writes files and runs `check`. Returns the errors and what is not checked, each as `FILE:LINE: MESSAGE`."""
    monkeypatch.chdir(tmp_path)
    monkeypatch.setattr(check, "WorkerProcess", InProcessWorker)  # renders templates without a subprocess

    def run_check(files: dict[str, str], *arguments: str) -> tuple[list[str], list[str]]:
        for name, text in files.items():
            Path(name).parent.mkdir(parents=True, exist_ok=True)
            Path(name).write_text(text)
        code = main(["check", *arguments, "-o", "json"])
        report = json.loads(capsys.readouterr().out)
        assert code == bool(report["errors"])
        return tuple(
            [f"{item['file']}:{item['line']}: {item['message']}" for item in report[part]]
            for part in ("errors", "notChecked")
        )

    return run_check
