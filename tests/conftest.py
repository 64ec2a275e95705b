"""Runs `async def` tests in virtual time, or in real time if they are marked `real_time`."""

from __future__ import annotations

import asyncio
import gc
import inspect

import pytest
from hypothesis import settings

from tests.support.time import virtual_loop

# Every run uses the same inputs. There is no deadline, since test machines can be busy.
settings.register_profile("system", deadline=None, derandomize=True, database=None)
settings.load_profile("system")
# The simulated world creates many objects with a short life; the default of 700 starts a collection with each request.
gc.set_threshold(50_000)


def pytest_configure(config: pytest.Config) -> None:
    config.addinivalue_line("markers", "real_time: needs real sockets or processes, so real time")
    config.addinivalue_line("markers", "slow: takes more than a few seconds")
    config.addinivalue_line(
        "markers", "every_kind(*kinds): the same for each kind; only these, or CORE, run outside of `make sweep`"
    )
    config.addinivalue_line("markers", "sweep: runs only with `make sweep`, for long tests and the remaining kinds")


CORE = ("Project", "BlockStorage")
"""One kind without a parent, and one that keeps data. These run in `make test`."""
LIMITED = {"Backup": ("adopt", "create", "update"), "Snapshot": ("update",)}
"""These kinds are almost the same. To save time, they run only in these folders and in each test_every_kind.py."""


def _kind(item: pytest.Item) -> object:
    return getattr(item, "callspec", None) and item.callspec.params.get("kind")


def _left_out(item: pytest.Item) -> bool:
    folders = LIMITED.get(str(_kind(item)))
    if folders is None or item.get_closest_marker("every_kind") is None:
        return False
    return item.path.parent.name not in folders and item.path.name != "test_every_kind.py"


def pytest_collection_modifyitems(items: list[pytest.Item]) -> None:
    items[:] = [item for item in items if not _left_out(item)]
    for item in items:
        kind = _kind(item)
        marked = item.get_closest_marker("every_kind")
        if isinstance(kind, str) and marked is not None and kind not in (marked.args or CORE):
            item.add_marker(pytest.mark.sweep)


def pytest_collection_finish() -> None:
    """Keeps the garbage collector from visiting all modules and collected tests again and again."""
    gc.freeze()


@pytest.hookimpl(tryfirst=True)
def pytest_pyfunc_call(pyfuncitem: pytest.Function) -> bool | None:
    if not inspect.iscoroutinefunction(pyfuncitem.obj):
        return None
    real = pyfuncitem.get_closest_marker("real_time") is not None
    wanted = {name: pyfuncitem.funcargs[name] for name in pyfuncitem._fixtureinfo.argnames}
    factory = asyncio.new_event_loop if real else virtual_loop
    with asyncio.Runner(loop_factory=factory) as runner:
        runner.run(pyfuncitem.obj(**wanted))
    return True
