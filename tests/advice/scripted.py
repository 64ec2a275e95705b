"""A `Problem` that is made of functions, for commands whose problems have little in common."""

from __future__ import annotations

import re
import shlex
from collections.abc import Awaitable, Callable, Iterable
from dataclasses import dataclass
from typing import Any

from hooks.common.advice import Advice, Message, Remedy
from tests.support.waiting import until


async def _nothing(*_: object) -> set[str]:
    return set()


@dataclass
class ScriptedProblem:
    """The problem is solved when `message` is empty and `check` holds."""

    message: Callable[[], Awaitable[Message]]
    run: Callable[[str], Awaitable[Any]] = _nothing
    take_manual_steps: Callable[[Advice], Awaitable[Any]] = _nothing
    apply_again: Callable[[], Awaitable[Any]] = _nothing
    data: Callable[[], Awaitable[set[str]]] = _nothing
    check: Callable[[], Awaitable[Any]] | None = None
    edit_manifest = _nothing

    async def is_solved(self) -> bool:
        return not await self.message() and (self.check is None or bool(await self.check()))

    async def until(self, condition: Callable[[], Awaitable[Any]], within: float = 60) -> None:
        await until(condition, within, every=0.5, describe=self.message)


def as_advice(items: list[dict]) -> tuple[Advice, ...]:  # the items are `remedies` from a command's JSON output
    return tuple(
        Advice(item["name"], item["action"], tuple(item.get("command", ())), "destroysData" in item) for item in items
    )


def parse_advice(text: str, remedies: Iterable[Remedy]) -> Message:
    """Returns the advice in the output of a command as a user reads it: a sentence, and the command that it quotes."""
    advice = []
    for remedy in remedies:
        start = re.sub(r"\\\{\w+\\\}", "[^`\n]*?", re.escape(remedy.action))
        if found := re.search(rf"({start}[^`\n]*) `([^`\n]+)`" if remedy.command else f"({start})()", text):
            advice.append(Advice(remedy.name, found[1], tuple(shlex.split(found[2])), remedy.destroys_data))
    return Message(text if advice else "", tuple(advice))
