"""Lost or incomplete responses to a create must not lead to a second resource."""

from __future__ import annotations

import asyncio
import json
from datetime import datetime
from typing import Any

import pytest

from hooks.common.http import ConnectError, Request, Response
from hooks.fakes.aruba_cloud import FAST, Timings
from hooks.fakes.aruba_cloud.transitions import AfterSeconds
from tests.behaviour.create.test_concurrent_calls import CHANGED
from tests.behaviour.errors.test_recovery import told
from tests.behaviour.status.test_while_waiting import History, Sample
from tests.support import kinds
from tests.support.checks import condition
from tests.support.kinds import is_subject_gone, live_subject
from tests.support.manual_calls import HookCaller
from tests.support.system import CLOUD, System, running_system
from tests.support.types import Object

pytestmark = pytest.mark.every_kind


async def cut(system: System, kind: str, side: str) -> None:
    """Applies the subject. Its POSTs lose their responses: all after the work was done, or one before."""
    item = await kinds.create_prerequisites(system, kind)
    times = {"times": 1} if side == "before" else {}
    match = {"method": "POST", "path": kinds.collection_pattern(kind)}
    await system.inject_faults({"match": match, **times, "then": {"delay": 0.5, "drop": side}})
    await system.apply(item)


@pytest.mark.quick
@pytest.mark.parametrize("kind", kinds.ALL)
@pytest.mark.field_case(41)
async def test_the_response_to_the_post_is_lost(kind: str) -> None:
    """The operator finds the resource by its owner tag within seconds and sends no second POST."""
    async with running_system() as system:
        await cut(system, kind, "after")
        await system.until(system.all_active, within=20)
        assert len(await kinds.create_requests(system, kind)) == 1
        [made] = await kinds.resources_ever_created(system, kind)
        assert (await live_subject(system, kind))["status"]["resourceID"] == made["id"]


class Torn:
    """Breaks the connection in the middle of every response to a create."""

    def __init__(self, system: System) -> None:
        self._cloud = system.net.hosts[CLOUD]
        system.net.hosts[CLOUD] = self

    async def __call__(self, scope: Any, receive: Any, send: Any) -> None:
        async def half(message: Any) -> None:
            body = message.get("body", b"")
            await send({**message, "body": body[: len(body) // 2], "more_body": True} if body else message)
            if body:
                raise ConnectionError("torn")

        await self._cloud(scope, receive, half if scope["method"] == "POST" and "Aruba" in scope["path"] else send)


@pytest.mark.parametrize("kind", kinds.CHILDREN)
@pytest.mark.field_case(41)
async def test_the_response_to_the_post_is_incomplete(kind: str) -> None:
    """The operator does not use the half response. It finds the resource by its owner tag."""
    async with running_system() as system:
        item = await kinds.create_prerequisites(system, kind)
        Torn(system)
        await system.apply(item)
        await system.until(system.all_active, within=20)
        assert len(await kinds.create_requests(system, kind)) == 1
        [made] = await kinds.resources_ever_created(system, kind)
        assert (await live_subject(system, kind))["status"]["resourceID"] == made["id"]


@pytest.mark.quick
@pytest.mark.parametrize("kind", kinds.ALL)
@pytest.mark.without_consent
@pytest.mark.field_case(41)
async def test_the_post_never_arrives(kind: str) -> None:
    """Nothing was created. The operator searches for the whole propagation window before it sends one more POST."""
    async with running_system() as system:
        await cut(system, kind, "before")
        await system.until(system.all_active, within=120)
        first, second = (datetime.fromisoformat(row["time"]) for row in await kinds.create_requests(system, kind))
        assert 60 <= (second - first).total_seconds() < 80
        looks = await system.calls((await kinds.create_requests(system, kind))[0]["n"], method="GET")
        assert len([row for row in looks if datetime.fromisoformat(row["time"]) < second]) >= 3
        assert len(await kinds.resources_ever_created(system, kind)) == 1


class Unplugged:
    """Refuses a number of connections for POSTs to a collection."""

    def __init__(self, system: System, kind: str, times: int) -> None:
        self.left = times
        self._segment = f"/{kinds.KINDS[kind].collection.name}"
        self._pass_on = system.net.handle_async_request
        system.net.handle_async_request = self  # type: ignore[method-assign]

    async def __call__(self, request: Request) -> Response:
        ours = request.url.host == CLOUD and request.method == "POST" and request.url.path.endswith(self._segment)
        if ours and self.left:
            self.left -= 1
            raise ConnectError("connection refused", request=request)
        return await self._pass_on(request)


@pytest.mark.parametrize("kind", kinds.ALL)
@pytest.mark.field_case(41)
async def test_no_connection_to_the_cloud(kind: str) -> None:
    """A refused connection proves that no POST was sent. The operator retries with pauses, without the window."""
    async with running_system() as system:
        item = await kinds.create_prerequisites(system, kind)
        plug = Unplugged(system, kind, times=5)
        began = system.clock.monotonic()
        await system.apply(item)
        await system.until(lambda: _left(plug, 1), within=30)
        await asyncio.sleep(0.5)
        assert HookCaller.create_pending(await live_subject(system, kind)).startswith("none ")
        assert (await told(system, kind))[:2] == ("Creating", "ApiUnreachable")
        await system.until(system.all_active, within=40)
        assert system.clock.monotonic() - began < 45
        assert plug.left == 0
        assert [row["status"] for row in await kinds.create_requests(system, kind)] == [201]


async def _left(plug: Unplugged, number: int) -> bool:
    return plug.left == number


@pytest.mark.parametrize("kind", kinds.ALL)
@pytest.mark.field_case(41)
async def test_responses_to_updates_and_deletes_are_lost(kind: str) -> None:
    """The cloud performs each PUT, action and DELETE. The operator reads the result and does not repeat the request."""
    lost = {"delay": 0.5, "drop": "after"}
    async with running_system() as system:
        resource = await kinds.create_subject(system, kind)
        for verb in ("PUT", "POST", "DELETE"):
            await system.inject_faults({"match": {"method": verb, "path": f"/{resource}(/|$)"}, "then": lost})
        since = (await system.calls())[-1]["n"]
        await system.patch(kind, kinds.name(kind), {"spec": CHANGED.get(kind, {})})
        await asyncio.sleep(60)
        assert (await told(system, kind))[:2] == ("Active", "Available")
        assert len(await system.writes(since)) == (1 if kind in CHANGED else 0)
        await system.delete(kind, kinds.name(kind))
        await system.until(lambda: is_subject_gone(system, kind), within=200)
        assert len(await kinds.deleted_paths(system)) == 1


@pytest.mark.parametrize("thin", ["noUri", "noStatus", "noBody", "204"])
@pytest.mark.parametrize("kind", kinds.ALL)
@pytest.mark.field_case(43)
async def test_the_response_to_the_post_lacks_fields(kind: str, thin: str) -> None:
    """The response has no URI, no state or no body. The operator sends one POST and reads the rest."""
    async with running_system() as system:
        item = await kinds.create_prerequisites(system, kind)
        await system.set_quirks(thinCreate=thin)
        await system.apply(item)
        await system.until(system.all_active, within=20)
        assert len(await kinds.create_requests(system, kind)) == 1
        [made] = await kinds.resources_ever_created(system, kind)
        status = (await live_subject(system, kind))["status"]
        assert status["resourceID"] == made["id"]
        assert kind != "ElasticIP" or status["address"].startswith("203.0.113.")


BARE = ("Project", "KeyPair")
"""Kinds that are ready as soon as they exist."""


class Liar:
    """Answers every create with a wrong state and wrong values."""

    LIE = "198.51.100.66"

    def __init__(self, system: System, state: str | None) -> None:
        self.state, self.told = state, 0
        self._cloud = system.net.hosts[CLOUD]
        system.net.hosts[CLOUD] = self

    async def __call__(self, scope: Any, receive: Any, send: Any) -> None:
        sent: list[Any] = []

        async def keep(message: Any) -> None:
            sent.append(message)

        await self._cloud(scope, receive, keep)
        body = b"".join(message.get("body", b"") for message in sent)
        if sent[0]["status"] == 201:
            body = self._twisted(json.loads(body))
        headers = [pair for pair in sent[0].get("headers", []) if pair[0] != b"content-length"]
        await send({**sent[0], "headers": headers})
        await send({"type": "http.response.body", "body": body})

    def _twisted(self, made: Object) -> bytes:
        self.told += 1
        made["properties"] = {**made["properties"], "address": self.LIE, "networkInterfaces": [{"ips": [self.LIE]}]}
        return json.dumps({**made, "status": {"state": self.state}}).encode()


@pytest.mark.parametrize("state", ["", "Active", None], ids=["empty", "active", "null"])
@pytest.mark.parametrize("kind", kinds.ALL)
@pytest.mark.field_case(43)
async def test_the_response_to_the_post_has_wrong_values(kind: str, state: str | None) -> None:
    """The response says that the resource is ready, while a GET shows InCreation for eight seconds.

    The object becomes Ready only after a GET shows it. No value of the first response appears in the status.
    """
    late = {operation: AfterSeconds(8) for operation in ("create", "createBootable")}
    slow = FAST if kind in BARE else Timings({**FAST.durations, kind: {**FAST.durations[kind], **late}})
    history = History(kind)
    async with running_system(delivery=history, timings=slow) as system:
        item = await kinds.create_prerequisites(system, kind)
        history.system, liar = system, Liar(system, state)
        await system.apply(item)
        await system.until(system.all_active, within=60)
    assert liar.told == 1
    assert [sample.item for sample in history.samples if _ready(sample) and not sample.settled] == []
    early = [sample for sample in history.samples if (sample.item.get("status") or {}).get("resourceID")]
    assert len(early) > 1
    assert early[0].settled == (kind in BARE)
    assert _ready(history.samples[-1])
    assert [sample.item for sample in history.samples if Liar.LIE in str(sample.item)] == []


def _ready(sample: Sample) -> bool:
    return condition(sample.item, "Ready").get("status") == "True"
