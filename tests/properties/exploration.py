"""What the exhaustive searches share."""

from __future__ import annotations

import gc
from collections.abc import Coroutine, Iterator
from contextlib import contextmanager
from typing import Any

import pytest

from hooks.aruba.model.wire import ProjectVisibility


def only_exhaustive(*values: Any) -> Any:
    """Returns a test case that is too slow for any turn of the CI. `.ci/run --all` and `make exhaustive` run it."""
    return pytest.param(*values, marks=pytest.mark.sample(0))


@contextmanager
def without_garbage_collection() -> Iterator[None]:
    """A search keeps millions of tuples, which the collector would visit again and again."""
    gc.disable()
    try:
        yield
    finally:
        gc.enable()


def run_without_loop(coroutine: Coroutine[Any, Any, Any]) -> Any:
    """Runs a coroutine that never waits. That is much faster than an event loop."""
    try:
        coroutine.send(None)
    except StopIteration as done:
        return done.value
    raise AssertionError("the engine waited for something that this model does not have")


def format_path(previous: dict[Any, Any], end: Any) -> str:
    """Returns the states that lead to `end`, one on each line. `previous` has the state before each state."""
    states = []
    while end is not None:
        states.append(end)
        end = previous[end]
    return "\n".join(map(str, reversed(states)))


class CloudWithoutLimits:
    """The parts of the engine's cloud interface that a model does not vary: one account, and no rate limits."""

    def begin_pass(self, *_: object) -> None:
        return None

    async def admit_write(self, *_: object) -> None:
        return None

    async def reserve(self, *_: object) -> None:
        return None

    async def account(self, *_: object) -> str:
        return "account"

    async def project_visibility(self, *_: object) -> ProjectVisibility:
        return ProjectVisibility.PROJECT_EXISTS
