"""Changes Secrets and the results of lookups behind the gate, after the last commit of a history has been released.

Each change has a unique word, and the templates put each input at one place. So the oracle needs no comparison of
manifests: it knows from the input whether its word may reach the API server before an approval or a window.
"""

from __future__ import annotations

import asyncio
import json
from collections.abc import Awaitable, Callable

from hooks.common.clock import Random
from hooks.common.kube_types.conditions import ready_condition
from tests.properties.driver.result import Result, ViolationError
from tests.properties.preview_campaign.environment import Environment
from tests.properties.preview_campaign.gates.judge import Judge
from tests.properties.preview_campaign.gates.repository import (
    LOOKED_UP,
    NAME,
    OTHER_INPUTS,
    SECRET_INPUTS,
    Shape,
    dormant_text,
)
from tests.properties.preview_campaign.gates.writes import mark
from tests.support.component.user import secret

REACTION_TIME = 70.0
"""Seconds in which a changed input is noticed, and an upgrade with hooks ends."""


def _word_for(name: str, step: int) -> str:
    """A value that neither comes from a Secret nor fills one is a mark, so `confirm` must print it."""
    is_public = name in LOOKED_UP and name not in SECRET_INPUTS
    return mark(step, name.lower()) if is_public else f"word-{step}-{name}"


class InputChanger:
    """`commit_dormant` commits a template that renders the same until an input has the given word.

    `release` approves what waits, and returns when it runs.
    """

    def __init__(
        self,
        env: Environment,
        judge: Judge,
        result: Result,
        password: str,
        commit_dormant: Callable[[str], Awaitable[None]],
        release: Callable[[], Awaitable[None]],
    ) -> None:
        self._admin = env.admin
        self._judge = judge
        self._result = result
        self._commit_dormant = commit_dormant
        self._release = release
        self._inputs = {"password": password}

    async def run(self, shape: Shape, rng: Random, steps: int) -> None:
        for step in range(steps):
            names = {rng.choice(SECRET_INPUTS), *rng.sample(OTHER_INPUTS, rng.choice((0, 1)))}
            words = {name: _word_for(name, step) for name in sorted(names)}
            is_dormant = rng.random() < 0.3
            begins_upgrade = not names <= set(LOOKED_UP)
            self._result.log(f"STEP change {sorted(names)}, {is_dormant=}")
            if is_dormant:
                await self._commit_same(next(word for name, word in words.items() if name in SECRET_INPUTS))
            if is_dormant or not names <= set(SECRET_INPUTS) or (begins_upgrade and shape.follows_operation):
                await self._expect_wait(words)
            else:
                await self._expect_rotation(words)

    async def _commit_same(self, word: str) -> None:
        self._judge.withhold([dormant_text(word)])
        await self._commit_dormant(word)
        await asyncio.sleep(10)
        if (reason := (await self._condition())["reason"]) != "Ready":
            raise ViolationError(f"a commit that renders the same has led to {reason}")

    async def _expect_rotation(self, words: dict[str, str]) -> None:
        await self._change(words)
        if (condition := await self._condition())["reason"] != "Ready":
            raise ViolationError(f"a rotation has not passed: {condition['message']}")
        await self._require_applied(words)
        self._result.counts["rotations that pass"] += 1

    async def _expect_wait(self, words: dict[str, str]) -> None:
        self._judge.withhold([word for name, word in words.items() if name not in SECRET_INPUTS])
        await self._change(words)
        condition = await self._condition()
        is_waiting = condition["reason"].startswith("Waiting")
        holds_values = not all(self._judge.has_seen(word) for name, word in words.items() if name not in LOOKED_UP)
        if is_waiting and holds_values and "default/values" not in condition["message"]:
            raise ViolationError(f"the changed Secret is not named: {condition['message']}")
        if is_waiting:
            await self._release()
        await self._require_applied(words)
        self._result.counts["changes of inputs that wait"] += 1

    async def _change(self, words: dict[str, str]) -> None:
        """Writes the Secret last, so that its rotation cannot pass before a change that must hold it back."""
        self._inputs |= words
        values = {name: text for name, text in self._inputs.items() if name not in LOOKED_UP}
        data = {name: text for name, text in self._inputs.items() if name in LOOKED_UP}
        outside = {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "outside"}, "data": data}
        await self._admin.apply(outside, secret("values", values=json.dumps(values)))
        await asyncio.sleep(REACTION_TIME)

    async def _require_applied(self, words: dict[str, str]) -> None:
        for _ in range(40):
            missing = [word for word in words.values() if not self._judge.has_seen(word)]
            if not missing and (await self._condition())["reason"] == "Ready":
                return
            await asyncio.sleep(10)
        raise ViolationError(f"{missing} is stuck: {(await self._condition())['message']}")

    async def _condition(self) -> dict[str, str]:
        return ready_condition(await self._admin.live("Component", NAME))
