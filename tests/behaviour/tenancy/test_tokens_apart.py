"""No request carries the token of another tenant, even with parallel calls and expiring tokens."""

from __future__ import annotations

import asyncio
import json
from collections.abc import AsyncIterator, Awaitable, Callable
from contextlib import asynccontextmanager
from typing import Any
from urllib.parse import parse_qs

import pytest

from hooks.aruba.cloud.session import CloudSession
from hooks.common.clock import seeded_random
from hooks.common.http import AsyncClient, Request, Response
from hooks.fakes.aruba_cloud import token_path
from tests.support.manifests import cloud_object, project, ref
from tests.support.system import CLOUD, HOOKS, PLURALS, System
from tests.support.tenants import CLIENTS, OTHER, OWN, last_request_number, requests_since
from tests.support.types import Object
from tests.support.vault import FakeVault, vault_options

Trouble = Callable[[System], Awaitable[None]]
EACH = 25
LONGEST = 0.05
"""The longest delay of a call in each direction, in seconds."""
HOLD = 0.2
"""Seconds that a call with its token waits for a call of the other tenant."""


class Barrier:
    """Holds each call between "token fetched" and "request sent" until a call with another token is there too."""

    def __init__(self) -> None:
        self.arrivals = 0
        self._waiting: dict[str, set[asyncio.Event]] = {}

    async def __call__(self, token: str) -> None:
        others = [event for other, events in self._waiting.items() if other != token for event in events]
        if others:
            self.arrivals += 1
            for event in others:
                event.set()
            return
        mine = asyncio.Event()
        self._waiting.setdefault(token, set()).add(mine)
        try:
            async with asyncio.timeout(HOLD):
                await mine.wait()
        except TimeoutError:
            pass
        finally:
            self._waiting[token].discard(mine)


@pytest.fixture
def barrier(monkeypatch: pytest.MonkeyPatch) -> Barrier:
    made, original = Barrier(), CloudSession._attempt

    async def attempt(self: CloudSession, errand: Any, token: str) -> Any:
        await made(token)
        return await original(self, errand, token)

    monkeypatch.setattr(CloudSession, "_attempt", attempt)
    return made


class ParallelCalls:
    """Replaces Metacontroller and calls the webhooks for all objects in parallel."""

    wire: Wire

    def __init__(self, system: System) -> None:
        self.system = system
        self._hooks = AsyncClient(transport=system.net, base_url=f"http://{HOOKS}", timeout=None)

    async def round(self, kind: str) -> None:
        """Sends one `/sync` for each object and stores the responses."""
        await asyncio.gather(*(self._pass(item) for item in await self.system.list(kind)))

    async def until_active(self, kind: str, most: int, gap: float = 2.0, trouble: Trouble | None = None) -> None:
        """Repeats this until all are Active, with the trouble in every second round."""
        for number in range(most):
            await asyncio.gather(self.round(kind), *([trouble(self.system)] if trouble and number % 2 == 0 else []))
            if {(item.get("status") or {}).get("phase") for item in await self.system.list(kind)} == {"Active"}:
                return
            await asyncio.sleep(gap)
        raise AssertionError(await self.system.describe())

    async def _pass(self, item: Object) -> None:
        kind, of = item["kind"], item["spec"].get("projectReference")
        shown = {"Project.arubacloud.com/v1alpha1": {f"default/{of['name']}": await self._project(of)}} if of else {}
        body = {"controller": {}, "parent": item, "children": {}, "related": shown, "finalizing": False}
        answer = await self._hooks.post(f"/v2/{PLURALS[kind]}/sync", json=body)
        if answer.status_code == 200:
            url = f"{self.system.path(item)}/{item['metadata']['name']}"
            live = (await self.system.kube.get(url)).json()
            kept = await self.system.kube.put(f"{url}/status", json={**live, "status": answer.json()["status"]})
            assert kept.status_code == 200, kept.text

    async def _project(self, of: Object) -> Object | None:
        return await self.system.get("Project", of["name"])


@asynccontextmanager
async def parallel_calls(seed: int) -> AsyncIterator[ParallelCalls]:
    """Creates a Project for each tenant with many new VPCs, and delays calls randomly."""
    system = System(**vault_options(FakeVault(**{OWN: ("one", "s1"), OTHER: ("two", "s2")})))
    await system.prepare()
    await system.admin("POST", "tokens", {"clients": {"one": "s1", "two": "s2"}})
    made = ParallelCalls(system)
    try:
        await system.apply(project("prj-own", tenant=OWN), project("prj-other", tenant=OTHER))
        await made.until_active("Project", 6)
        for number in range(EACH):
            await system.apply(*(network(tenant, number) for tenant in (OWN, OTHER)))
        system.operator = system.start_hooks()  # a new replica without a token
        made.wire = Wire(system, seed)
        yield made
    finally:
        await system.kubernetes.aclose()
        system.operator.limiter.cancel_all()


def network(tenant: str, number: int) -> Object:
    of = ref("prj-own" if tenant == OWN else "prj-other")
    return cloud_object("VPC", f"{stem(tenant)}{number}", {"tenant": tenant, "projectReference": of})


def stem(tenant: str) -> str:
    return f"net-{tenant.lower()}-"


class Wire:
    """Delays every call to the cloud randomly and records its token."""

    def __init__(self, system: System, seed: int) -> None:
        self.owner: dict[str, str] = {}
        """The client ID for each issued token."""
        self.sent: list[tuple[str, str, str]] = []
        """Token, method and path of each call to the API."""
        self._pass_on, self._chance = system.net.handle_async_request, seeded_random(seed)
        system.net.handle_async_request = self  # type: ignore[method-assign]

    async def __call__(self, request: Request) -> Response:
        if request.url.host != CLOUD:
            return await self._pass_on(request)
        await asyncio.sleep(self._chance.uniform(0, LONGEST))
        if request.url.path != token_path():
            token = request.headers["authorization"].removeprefix("Bearer ")
            self.sent.append((token, request.method, request.url.path))
        answer = await self._pass_on(request)
        if request.url.path == token_path() and answer.status_code == 200:
            [client] = parse_qs((await request.aread()).decode())["client_id"]
            self.owner[json.loads(await answer.aread())["access_token"]] = client
        await asyncio.sleep(self._chance.uniform(0, LONGEST))
        return answer


async def nothing(system: System) -> None:
    """Tokens are valid for an hour."""


async def expiry(system: System) -> None:
    """Tokens expire every few seconds, in the middle of a round."""
    await system.admin("POST", "tokens", {"lifetime": 5})


async def cut_short(system: System) -> None:
    """Tokens expire earlier than the operator expects, so the cloud rejects them."""
    await system.admin("POST", "tokens", {"lifetime": 3})


async def revocation(system: System) -> None:
    """All tokens are revoked while calls are in progress. It ends, because a refused create needs a valid token."""
    await asyncio.sleep(0.15)
    if system.clock.monotonic() < 60:
        await system.admin("POST", "tokens", {"revoke": "all"})


@pytest.mark.parametrize(("seed", "trouble"), list(enumerate([nothing, expiry, cut_short, revocation])))
@pytest.mark.field_case(4)
async def test_every_call_carries_the_token_of_its_own_tenant(barrier: Barrier, seed: int, trouble: Trouble) -> None:
    """Fifty calls for two tenants run in parallel, from the first sync to Active."""
    async with parallel_calls(seed) as both:
        system = both.system
        projects = {
            (await system.status("Project", name))["resourceID"]: tenant
            for name, tenant in (("prj-own", OWN), ("prj-other", OTHER))
        }
        since, barrier.arrivals = await last_request_number(system), 0
        await both.until_active("VPC", 40, 4.8 if trouble is expiry else 3.0, trouble)
        carried(both.wire, projects)
        judged(await requests_since(system, since), projects, barrier, trouble)
        made = await system.resources("VPC")
        assert len(made) == 2 * EACH
        assert all(item["name"].startswith(stem(projects[item["projectId"]])) for item in made)


def carried(wire: Wire, projects: dict[str, str]) -> None:
    """Checks that every call in a project had a token of the project's tenant."""
    inside = [(token, path) for token, _, path in wire.sent if "/providers/" in path]
    assert len(inside) > 2 * EACH
    for token, path in inside:
        assert wire.owner[token] == CLIENTS[projects[path.split("/")[2]]], path


def judged(calls: list[Object], projects: dict[str, str], barrier: Barrier, trouble: Trouble) -> None:
    """Checks the same in the simulated cloud, and that calls of both tenants really overlapped."""
    inside = [call for call in calls if "/providers/" in call["path"]]
    for call in inside:
        tenant = projects[call["path"].split("/")[2]]
        assert call["clientId"] in (CLIENTS[tenant], *([None] if call["status"] == 401 else [])), call
        if call["method"] == "POST":
            assert call["requestBody"]["metadata"]["name"].startswith(stem(tenant))
    assert sum(call["method"] == "POST" and call["status"] == 201 for call in inside) == 2 * EACH
    assert barrier.arrivals > EACH
    asked = [call["clientId"] for call in calls if call["path"] == token_path()]
    for client in CLIENTS.values():
        assert (asked.count(client) > 1) == (trouble is not nothing)
    assert any(call["status"] == 401 for call in inside) == (trouble in (cut_short, revocation))
