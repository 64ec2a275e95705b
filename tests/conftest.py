"""Runs `async def` tests in virtual time, or in real time if they are marked `real_time`."""

from __future__ import annotations

import asyncio
import inspect
from zlib import crc32

import looptime
import pytest
from hypothesis import settings

# Every run uses the same inputs. There is no deadline, since test machines can be busy.
settings.register_profile("house", deadline=None, derandomize=True, database=None)
settings.load_profile("house")


def pytest_addoption(parser: pytest.Parser) -> None:
    parser.addoption("--part", default="1/1", metavar="K/N", help="run only part K of N, always the same tests")


def pytest_configure(config: pytest.Config) -> None:
    config.addinivalue_line("markers", "real_time: needs real sockets or processes, so real time")
    config.addinivalue_line("markers", "slow: takes more than a few seconds")
    config.addinivalue_line(
        "markers", "every_kind(*kinds): the same for each kind; only these, or CORE, run outside of `make sweep`"
    )
    config.addinivalue_line("markers", "sweep: runs only with `make sweep`, for long tests and the remaining kinds")


CORE = ("Project", "BlockStorage", "SecurityRule")
"""One kind without a parent, one that keeps data, and the deepest one. These run with every change."""


def pytest_collection_modifyitems(config: pytest.Config, items: list[pytest.Item]) -> None:
    number, _, parts = config.getoption("--part").partition("/")
    items[:] = [item for item in items if crc32(item.nodeid.encode()) % int(parts) == int(number) - 1]
    for item in items:
        kind = getattr(item, "callspec", None) and item.callspec.params.get("kind")
        marked = item.get_closest_marker("every_kind")
        if isinstance(kind, str) and marked is not None and kind not in (marked.args or CORE):
            item.add_marker(pytest.mark.sweep)


@pytest.hookimpl(tryfirst=True)
def pytest_pyfunc_call(pyfuncitem: pytest.Function) -> bool | None:
    if not inspect.iscoroutinefunction(pyfuncitem.obj):
        return None
    real = pyfuncitem.get_closest_marker("real_time") is not None
    wanted = {name: pyfuncitem.funcargs[name] for name in pyfuncitem._fixtureinfo.argnames}
    factory = asyncio.new_event_loop if real else looptime.new_event_loop
    with asyncio.Runner(loop_factory=factory) as runner:
        runner.run(pyfuncitem.obj(**wanted))
    return True
