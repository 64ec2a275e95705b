"""Produces a problem, does what the product prints, and checks that the problem ends and that no data is lost.

Each module in `follow` has a table `CASES`, and runs it with `follow`. `test_catalog` fails if a remedy has no case.
A *remedy* is the declaration of a piece of advice, in a module `remedies` of the product.
"""

from __future__ import annotations

import json
import re
from collections.abc import Awaitable, Callable, Iterable, Sequence
from contextlib import AbstractAsyncContextManager
from typing import Any, NamedTuple, Protocol

import pytest

from hooks.common.advice import Advice, Message, Remedy, Tool
from hooks.common.kube_types.keys import Key

# `_SET` and `_REMOVE` find the edits of manifests that a sentence of advice asks for.
_SET = re.compile(r"give (?P<kind>\w+) (?P<path>\S+) the annotation (?P<key>[^=\s]+)=(?P<value>\S*) in the ")
_REMOVE = re.compile(r"remove (?P<key>\S+) of (?P<kind>\w+) (?P<path>\S+) from the ")
PLACEHOLDER = re.compile(
    r"(?<![\w$/.-])([A-Z]+_)*(ID|NAME|NAMESPACE|USER|CHART|FILE|FOLDER|PATH|URL|TAG|KIND|VALUE)(?![\w/-])"
    r"|<[\w -]+>|\.\.\.|…"
)
"""A word that the reader would have to replace before running a command."""


class Problem(Protocol):
    """A running system that has the problem, or is about to have it."""

    async def message(self) -> Message:
        """Returns what the product says now."""

    async def data(self) -> set[str]:
        """Returns the identities of all things that hold data, such as the IDs of volumes and the UIDs of PVCs."""

    async def edit_manifest(self, key: Key, annotation: str, value: str | None) -> None:
        """Sets or removes an annotation where the tool keeps the manifest."""

    async def take_manual_steps(self, advice: Advice) -> None:
        """Does what the sentence asks for besides its command, such as an edit of the spec."""

    async def run(self, line: str) -> None:
        """Runs a command line as it is printed."""

    async def apply_again(self) -> None:
        """Lets the tool apply its manifests, as it does after each change and at intervals."""

    async def is_solved(self) -> bool:
        """Whether the purpose of the advice is reached."""

    async def until(self, condition: Callable[[], Awaitable[Any]]) -> None:
        """Waits until the condition holds, or fails with the state of the system."""


class Case(NamedTuple):
    """One situation in which a remedy is shown."""

    remedy: Remedy
    title: str
    start: Callable[[Tool], AbstractAsyncContextManager[Problem]]
    tools: Sequence[Tool] = (Tool.HAND,)
    """The tools that apply the objects, each in a run of its own. `Tool.HAND` is a person with kubectl."""
    all_advice_destroys_data: bool = False
    """The remedy destroys data, and there is no safe one."""


def advised_change(advice: Advice) -> Any:
    """Returns the patch that a piece of advice has in its command, or else at the end of its sentence."""
    if advice.command:
        return json.loads(advice.command[advice.command.index("-p") + 1])
    return json.loads(re.search(r"put the following change into .*?: ([{\[].*)", advice.action)[1])


def parameters(cases: Iterable[Case]) -> list[Any]:
    """Returns the values of the parameters `case` and `tool`."""
    return [
        pytest.param(case, tool, id=f"{case.remedy.name}-{case.title.replace(' ', '-')}-{tool}")
        for case in cases
        for tool in case.tools
    ]


async def follow(case: Case, tool: Tool) -> None:
    """Produces the problem, follows its advice, and checks that the problem ends without a loss of data."""
    async with case.start(tool) as problem:

        async def shown() -> list[Advice]:
            return [advice for advice in (await problem.message()).advice if advice.name == case.remedy.name]

        await problem.until(shown)
        advice, message, data = (await shown())[0], await problem.message(), await problem.data()
        assert not [item for item in message.advice if PLACEHOLDER.search(item.command_line)], message
        assert not await problem.is_solved(), "the case has no problem"
        assert case.all_advice_destroys_data or not message.advice[0].destroys_data, (
            f"no safe way is offered first: {message}"
        )

        for step in (*_REMOVE.finditer(advice.action), *_SET.finditer(advice.action)):
            namespace, _, name = step["path"].rpartition("/")
            key = Key("", step["kind"], namespace, name)
            value = step.groupdict().get("value")
            assert f"{step['key']}={value}" not in advice.command, "Git could not remove what is also set by hand"
            await problem.edit_manifest(key, step["key"], value)
        await problem.take_manual_steps(advice)
        if advice.command:
            await problem.run(advice.command_line)

        for _ in range(2):  # a tool must not undo the advice, and the problem must not return
            await problem.apply_again()
            await problem.until(problem.is_solved)
        assert not await shown(), f"the advice is repeated: {await problem.message()}"
        lost = data - await problem.data()
        assert advice.destroys_data or not lost, f"following {advice} has lost {sorted(lost)}"
