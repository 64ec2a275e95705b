"""Tests that no request carries the token of another tenant, even with parallel calls and expiring tokens."""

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
from hooks.fakes.aruba_cloud import token_path  # the path of the cloud's token endpoint
from tests.support.manifests import cloud_object, project, ref
from tests.support.system import CLOUD, HOOKS, PLURALS, System
from tests.support.tenants import CLIENTS, OTHER_TENANT, OWN_TENANT, last_call_or_login_number, requests_since
from tests.support.types import Object
from tests.support.vault import FakeVault, vault_options

TokenFault = Callable[[System], Awaitable[None]]
VPCS_PER_TENANT = 25
MAX_DELAY = 0.05
"""The longest delay of a call in each direction, in seconds."""
BARRIER_TIMEOUT = 0.2
"""Seconds that a call with its token waits for a call of the other tenant."""


class Barrier:
    """Holds each call between "token fetched" and "request sent" until a call with another token is there too."""

    def __init__(self) -> None:
        self.overlaps = 0  # how often a call has found a waiting call with another token
        self._waiting: dict[str, set[asyncio.Event]] = {}

    async def __call__(self, token: str) -> None:
        others = [event for other, events in self._waiting.items() if other != token for event in events]
        if others:
            self.overlaps += 1
            for event in others:
                event.set()
            return
        event_of_call = asyncio.Event()
        self._waiting.setdefault(token, set()).add(event_of_call)
        try:
            async with asyncio.timeout(BARRIER_TIMEOUT):
                await event_of_call.wait()
        except TimeoutError:
            pass
        finally:
            self._waiting[token].discard(event_of_call)


@pytest.fixture
def barrier(monkeypatch: pytest.MonkeyPatch) -> Barrier:
    instance, original = Barrier(), CloudSession._attempt  # sends one request to the cloud with a given token

    async def attempt(self: CloudSession, request: Any, token: str) -> Any:
        await instance(token)
        return await original(self, request, token)

    monkeypatch.setattr(CloudSession, "_attempt", attempt)
    return instance


class ParallelCalls:
    """Replaces Metacontroller and calls the webhooks for all objects in parallel."""

    recorder: CloudRecorder

    def __init__(self, system: System) -> None:
        self.system = system
        self._hooks = AsyncClient(transport=system.net, base_url=f"http://{HOOKS}", timeout=None)

    async def sync_all(self, kind: str) -> None:
        """Sends one `/sync` for each object and stores the responses."""
        await asyncio.gather(*(self._sync(item) for item in await self.system.list(kind)))

    async def until_active(self, kind: str, rounds: int, pause: float = 2.0, fault: TokenFault | None = None) -> None:
        """Repeats `sync_all` until all objects are Active, and runs `fault` during every second round."""
        for number in range(rounds):
            await asyncio.gather(self.sync_all(kind), *([fault(self.system)] if fault and number % 2 == 0 else []))
            if {(item.get("status") or {}).get("phase") for item in await self.system.list(kind)} == {"Active"}:
                return
            await asyncio.sleep(pause)
        raise AssertionError(await self.system.describe())

    async def _sync(self, item: Object) -> None:
        kind, reference = item["kind"], item["spec"].get("projectReference")
        related = {}
        if reference:
            owner = await self.system.get("Project", reference["name"])
            related["Project.arubacloud.com/v1alpha1"] = {f"default/{reference['name']}": owner}
        body = {"controller": {}, "parent": item, "children": {}, "related": related, "finalizing": False}
        response = await self._hooks.post(f"/v2/{PLURALS[kind]}/sync", json=body)
        if response.status_code == 200:
            url = f"{self.system.path(item)}/{item['metadata']['name']}"
            live = (await self.system.kube.get(url)).json()
            written = await self.system.kube.put(f"{url}/status", json={**live, "status": response.json()["status"]})
            assert written.status_code == 200, written.text


@asynccontextmanager
async def parallel_calls(seed: int) -> AsyncIterator[ParallelCalls]:
    """Creates a Project and many new VPCs per tenant, and delays calls. Vault has each client ID and secret."""
    system = System(**vault_options(FakeVault(**{OWN_TENANT: ("one", "s1"), OTHER_TENANT: ("two", "s2")})))
    await system.prepare()
    await system.admin("POST", "tokens", {"clients": {"one": "s1", "two": "s2"}})  # client IDs and secrets
    caller = ParallelCalls(system)
    try:
        await system.apply(project("prj-own", tenant=OWN_TENANT), project("prj-other", tenant=OTHER_TENANT))
        await caller.until_active("Project", rounds=6)
        for number in range(VPCS_PER_TENANT):
            await system.apply(*(tenant_vpc(tenant, number) for tenant in (OWN_TENANT, OTHER_TENANT)))
        system.operator = system.start_hooks()  # a new replica without a token
        caller.recorder = CloudRecorder(system, seed)
        yield caller
    finally:
        await system.kubernetes.aclose()
        system.operator.limiter.cancel_all()  # ends the running passes


def tenant_vpc(tenant: str, number: int) -> Object:
    reference = ref("prj-own" if tenant == OWN_TENANT else "prj-other")
    return cloud_object("VPC", f"{name_prefix(tenant)}{number}", {"tenant": tenant, "projectReference": reference})


def name_prefix(tenant: str) -> str:
    return f"net-{tenant.lower()}-"


class CloudRecorder:
    """Delays every call to the cloud randomly and records its token."""

    def __init__(self, system: System, seed: int) -> None:
        self.client_ids: dict[str, str] = {}  # the client ID for each issued token
        self.sent: list[tuple[str, str, str]] = []
        """Token, method and path of each call to the API."""
        self._forward, self._rng = system.net.handle_async_request, seeded_random(seed)
        system.net.handle_async_request = self  # type: ignore[method-assign]

    async def __call__(self, request: Request) -> Response:
        if request.url.host != CLOUD:
            return await self._forward(request)
        await asyncio.sleep(self._rng.uniform(0, MAX_DELAY))
        if request.url.path != token_path():
            token = request.headers["authorization"].removeprefix("Bearer ")
            self.sent.append((token, request.method, request.url.path))
        response = await self._forward(request)
        if request.url.path == token_path() and response.status_code == 200:
            [client] = parse_qs((await request.aread()).decode())["client_id"]
            self.client_ids[json.loads(await response.aread())["access_token"]] = client
        await asyncio.sleep(self._rng.uniform(0, MAX_DELAY))
        return response


async def keep_tokens(system: System) -> None:
    """Does nothing, so that tokens stay valid for an hour."""


async def expire_tokens(system: System) -> None:
    """Makes tokens expire every 5 s, in the middle of a round of `sync_all`."""
    await system.admin("POST", "tokens", {"lifetime": 5})


async def expire_tokens_early(system: System) -> None:
    """Tokens expire before the 5 s that the operator assumes at least, so the cloud rejects them."""
    await system.admin("POST", "tokens", {"lifetime": 3})


async def revoke_tokens(system: System) -> None:
    """Revokes all tokens while calls are in progress. It stops after a minute, so that the creates can succeed."""
    await asyncio.sleep(0.15)
    if system.clock.monotonic() < 60:
        await system.admin("POST", "tokens", {"revoke": "all"})


@pytest.mark.parametrize(
    ("seed", "fault"),
    [
        *(pytest.param(*case, marks=pytest.mark.sample(1)) for case in enumerate([keep_tokens, expire_tokens])),
        (2, expire_tokens_early),
        (3, revoke_tokens),
    ],
)
@pytest.mark.field_case(4)
async def test_every_call_carries_the_token_of_its_own_tenant(barrier: Barrier, seed: int, fault: TokenFault) -> None:
    """The calls for all VPCs of two tenants run in parallel, from the first sync to Active."""
    async with parallel_calls(seed) as caller:
        system = caller.system
        projects = {
            (await system.status("Project", name))["resourceID"]: tenant
            for name, tenant in (("prj-own", OWN_TENANT), ("prj-other", OTHER_TENANT))
        }
        since, barrier.overlaps = await last_call_or_login_number(system), 0
        await caller.until_active("VPC", rounds=40, pause=4.8 if fault is expire_tokens else 3.0, fault=fault)
        assert_sent_tokens(caller.recorder, projects)
        assert_cloud_calls(await requests_since(system, since), projects, barrier, fault)
        vpcs = await system.resources("VPC")
        assert len(vpcs) == 2 * VPCS_PER_TENANT
        assert all(item["name"].startswith(name_prefix(projects[item["projectId"]])) for item in vpcs)


def assert_sent_tokens(recorder: CloudRecorder, projects: dict[str, str]) -> None:
    """Checks that every call in a project had a token of the project's tenant."""
    in_projects = [(token, path) for token, _, path in recorder.sent if "/providers/" in path]
    assert len(in_projects) > 2 * VPCS_PER_TENANT
    for token, path in in_projects:
        assert recorder.client_ids[token] == CLIENTS[projects[path.split("/")[2]]], path  # /projects/<ID>/…


def assert_cloud_calls(calls: list[Object], projects: dict[str, str], barrier: Barrier, fault: TokenFault) -> None:
    """Checks the tenant of each call that the simulated cloud saw, and that calls of both tenants really overlapped."""
    in_projects = [call for call in calls if "/providers/" in call["path"]]
    for call in in_projects:
        tenant = projects[call["path"].split("/")[2]]
        assert call["clientId"] in (CLIENTS[tenant], *([None] if call["status"] == 401 else [])), call
        if call["method"] == "POST":
            assert call["requestBody"]["metadata"]["name"].startswith(name_prefix(tenant))
    assert sum(call["method"] == "POST" and call["status"] == 201 for call in in_projects) == 2 * VPCS_PER_TENANT
    assert barrier.overlaps > VPCS_PER_TENANT
    logins = [call["clientId"] for call in calls if call["path"] == token_path()]
    for client in CLIENTS.values():
        assert (logins.count(client) > 1) == (fault is not keep_tokens)
    assert any(call["status"] == 401 for call in in_projects) == (fault in (expire_tokens_early, revoke_tokens))
