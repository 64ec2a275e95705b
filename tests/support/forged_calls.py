"""Generates hook calls by mutation of real ones."""

from __future__ import annotations

import json
from collections.abc import Iterator, Sequence
from random import Random  # noqa: TID251 - always with a seed
from typing import Any, NamedTuple

from hooks.common.http import Request
from hooks.fakes.loopback import Loopback

VALUES: tuple[Any, ...] = (  # what a mutation puts in the place of a real value
    *(None, True, False, 0, -1, 7, 1.5, 1e308, 10**30),
    *("", " ", "x", "True", "Active", "Deleting", "../..", "a/b?c#d", "\x00\n", "é😀", "\ud800", "x" * 5000),
    *("0001-01-01T00:00:00Z", "9999-12-31T23:59:59Z", "2026-07-01T08:00:00", "2026-07-01T08:00:00Z"),
    *([], [None], [7], ["x"], [[]], [{}], [{"type": []}], {}, {"x": None}, {"name": [], "namespace": 7}),
)


class HookCall(NamedTuple):
    path: str
    body: bytes


class HookCallRecorder:
    def __init__(self) -> None:
        self.calls: list[HookCall] = []

    async def __call__(self, request: Request) -> None:
        if request.url.path.startswith("/v2/"):
            self.calls.append(HookCall(request.url.path, request.content))

    def listen(self, net: Loopback) -> None:
        send = net.handle_async_request

        async def recorded(request: Request) -> Any:
            await self(request)
            return await send(request)

        net.handle_async_request = recorded  # type: ignore[method-assign]


def mutated_calls(real: Sequence[HookCall], count: int, seed: int = 0) -> Iterator[HookCall]:
    """Yields calls with up to three changed values. Some have a broken text, or go to another hook."""
    rng = Random(seed)  # noqa: S311 - test data
    newest = list({call.path: call for call in real if call.path.endswith("/sync")}.values())
    for _ in range(count):
        path, text = rng.choice(rng.choice((real, newest)))  # an old call often ends early, as stale
        body = json.loads(text)
        for _ in range(rng.choice((1, 1, 2, 3))):
            _mutate(body, rng)
        text = json.dumps(body).encode()
        match rng.randrange(30):  # one call in six is cut, corrupted, misdirected or padded
            case 0:
                text = text[: rng.randrange(len(text))]
            case 1:
                at = rng.randrange(len(text))
                text = text[:at] + rng.randbytes(1) + text[at + 1 :]
            case 2 | 3:
                path = f"{path.rpartition('/')[0]}/{rng.choice(('sync', 'finalize', 'customize'))}"
            case 4:
                text += b" " * 200_000  # large calls have their own parser
        yield HookCall(path, text)


def _mutate(body: dict[str, Any], rng: Random) -> None:
    part = body.get(rng.choice(("parent", "parent", "related", "all")))
    places = list(_places(part)) or list(_places(body))
    if not places:
        return
    holder, key = rng.choice(places)
    other, other_key = rng.choice(places)
    match rng.randrange(8):  # delete it, copy another value, take one of the same type, or take any
        case 0:
            del holder[key]
        case 1:
            holder[key] = json.loads(json.dumps(other[other_key]))
        case 2 | 3 | 4:
            alike = [value for value in VALUES if type(value) is type(holder[key])]
            holder[key] = json.loads(json.dumps(rng.choice(alike)))
        case _:
            holder[key] = json.loads(json.dumps(rng.choice(VALUES)))


def _places(value: Any) -> Iterator[tuple[Any, Any]]:
    """Yields each container in a JSON value with each of its keys or indexes."""
    if isinstance(value, dict | list):
        for key in value if isinstance(value, dict) else range(len(value)):
            yield value, key
            if key != "managedFields":  # it would get half of all changes
                yield from _places(value[key])
