"""Plants a fault in an operator, so that a test can show that a campaign or a search notices it."""

from __future__ import annotations

import inspect
import sys
from collections.abc import Callable, Iterator
from contextlib import ExitStack, contextmanager
from pkgutil import resolve_name
from typing import Any, NamedTuple
from unittest.mock import patch

Replace = Callable[[Any], Any]
"""Receives a real function or constant, and returns its replacement."""


class PlantedFault(NamedTuple):
    """A check (guard) that is removed from an operator, and a seed that passes with it and fails without it."""

    target: str
    """The function or constant as `module:name`, relative to the package `hooks`."""
    replace: Replace
    seed: int
    finding: str
    """A pattern for the problem that the seed must report. A mere crash is no finding."""


def wrong_result(change: Callable[..., Any]) -> Replace:
    """The function still runs. `change` gets its result and its positional arguments, and returns another result."""

    def replace(real: Callable[..., Any]) -> Callable[..., Any]:
        async def asynchronous(*args: Any, **kwargs: Any) -> Any:
            return change(await real(*args, **kwargs), *args)

        if inspect.iscoroutinefunction(real):
            return asynchronous
        return lambda *args, **kwargs: change(real(*args, **kwargs), *args)

    return replace


def always(result: Any) -> Replace:
    """The function still runs, but it returns this result."""
    return wrong_result(lambda *_: result)


def stub(function: Callable[..., Any]) -> Replace:
    """This function runs in place of the real function."""
    return lambda _real: function


@contextmanager
def plant(target: str, replace: Replace) -> Iterator[None]:
    """Replaces the target, also in all modules that have imported it. Raises an error if it does not exist."""
    for entry in ("aruba.operator", "component.operator", "component.planning.schedule"):
        resolve_name(f"hooks.{entry}")  # a module that is imported later would keep the replacement
    module, path = target.split(":")
    class_name, _, name = path.rpartition(".")
    owner = resolve_name(f"hooks.{module}:{class_name}")
    real = vars(owner)[name]
    modules = [module for key, module in sys.modules.items() if key.startswith(("hooks.", "tests.properties."))]
    replacement = replace(real)
    with ExitStack() as stack:
        for place in {owner, *(module for module in modules if vars(module).get(name) is real)}:
            stack.enter_context(patch.object(place, name, replacement))
        yield
