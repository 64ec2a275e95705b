"""Fixtures that start the Component operator with its default settings, in the virtual time of the test.

A test that needs other settings calls `running_components` itself.
"""

import asyncio
import inspect
from collections.abc import Iterator
from contextlib import AsyncExitStack

import pytest

from tests.support.component.app import AppUser
from tests.support.component.running import ComponentSystem, running_components
from tests.support.component.runs import RunRecorder
from tests.support.time import virtual_loop


@pytest.fixture
def runner() -> Iterator[asyncio.Runner]:
    """The event loop that a test shares with its fixtures."""
    with asyncio.Runner(loop_factory=virtual_loop) as runner:
        yield runner
        # Since Python 3.12 the runner waits for threads with a timeout, which would expire at once in virtual time.
        runner.run(runner.get_loop().shutdown_default_executor())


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
