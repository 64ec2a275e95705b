"""Rate limits, expired tokens, cancelled calls, a slow Vault and long lists."""

from __future__ import annotations

import asyncio
import threading
import tracemalloc
from typing import Any

import pytest

from hooks.aruba.credential_selection import VaultPort
from hooks.aruba.credentials.tenant_cache import MAX_THREADS, ThreadedRunner
from hooks.aruba.credentials.vault_types import VaultConfig
from hooks.aruba.operator import assemble
from hooks.aruba.settings import Settings
from hooks.common.clock import SystemClock, seeded_random
from hooks.common.http import AsyncClient
from hooks.common.telemetry import Telemetry
from hooks.common.telemetry.log import create_logger
from hooks.common.telemetry.metrics import Metrics
from hooks.fakes.aruba_cloud import token_path
from hooks.server import Server, assembly
from tests.support import kinds
from tests.support.checks import assert_no_duplicates, condition
from tests.support.manifests import cloud_object, ref
from tests.support.manual_calls import MANUAL_HOOKS, manual_calls
from tests.support.system import KUBE, System, running_system
from tests.support.tenants import OTHER, OWN, last_request_number, requests_since, two_tenants
from tests.support.types import Object
from tests.support.vault import FakeVault, vault_options

pytestmark = pytest.mark.every_kind("BlockStorage")

SOON = "Wed, 01 Jul 2026 08:01:00 GMT"
PAUSES = [("7", 7, 7), (SOON, 0, 60), (None, 1, 30), ("100000", 600, 600)]
"""`Retry-After` with the shortest and longest allowed pause in seconds."""


async def token_calls(system: System, since: int = 0) -> list[Object]:
    return [row for row in await requests_since(system, since) if row["path"] == token_path()]


@pytest.mark.parametrize(("told", "least", "most"), PAUSES)
@pytest.mark.parametrize("kind", kinds.ALL)
@pytest.mark.field_case(89)
async def test_a_throttled_create_waits_as_long_as_the_cloud_asks(
    kind: str, told: str | None, least: int, most: int
) -> None:
    """The object shows `Throttled` and continues afterwards, also if `Retry-After` is missing or huge."""
    async with running_system(environ={"ARUBA_PHASE_TIMEOUT": "1h"}) as system:
        item = await kinds.create_prerequisites(system, kind)
        headers = {} if told is None else {"Retry-After": told}
        match = {"method": "POST", "path": kinds.collection_pattern(kind)}
        await system.inject_faults(
            {"match": match, "times": 1, "then": {"status": 429, "body": {}, "headers": headers}}
        )
        await system.apply(item)
        await system.until(lambda: struck(system, kind))
        since, at = await last_request_number(system), system.clock.monotonic()
        await asyncio.sleep(3)
        shown = await system.get(kind, kinds.name(kind)) or {}
        assert shown["status"]["phase"] == "Creating"
        assert condition(shown, "Stalled")["status"] == "False"
        assert condition(shown, "Ready")["reason"] == "Throttled"
        await system.until(system.all_active, within=most + 100)
        assert system.clock.monotonic() - at >= least
        assert [row for row in await system.calls(since) if row["status"] == 429] == []
        assert len(await kinds.resources_ever_created(system, kind)) == 1


async def struck(system: System, kind: str) -> bool:
    return any(row["status"] == 429 for row in await system.calls(path=kinds.KINDS[kind].collection.name))


@pytest.mark.field_case(89)
async def test_a_pause_applies_to_one_tenant() -> None:
    """The objects of the throttled collection wait. Objects of other tenants continue."""
    async with two_tenants(ARUBA_LISTING_AGE="5s") as system:
        for name, tenant in (("ours", OWN), ("theirs", OTHER)):
            spec = {**kinds.subject("VPC")["spec"], "tenant": tenant, "projectReference": ref(name)}
            await system.apply(cloud_object("Project", name, {"tenant": tenant}), cloud_object("VPC", name, spec))
        await system.until(system.all_active)
        ours = (await system.status("Project", "ours"))["resourceID"]
        then = {"status": 429, "body": {}, "headers": {"Retry-After": "60"}}
        await system.inject_faults({"match": {"method": "GET", "path": ours}, "times": 1, "then": then})
        await system.until(lambda: throttled(system))
        since = await last_request_number(system)
        await system.patch("VPC", "ours", {"spec": {"tags": ["changed-ours"]}})
        await system.patch("VPC", "theirs", {"spec": {"tags": ["changed-theirs"]}})
        await asyncio.sleep(50)
        assert {row["clientId"] for row in await system.calls(since, path="/vpcs")} == {"two"}
        assert len([row for row in await system.writes(since) if row["clientId"] == "two"]) == 1
        await asyncio.sleep(60)
        assert len([row for row in await system.writes(since) if row["clientId"] == "one"]) == 1
        await system.until(system.all_active)


async def throttled(system: System) -> bool:
    return any(row["status"] == 429 for row in await system.calls())


@pytest.mark.field_case(89)
async def test_creates_and_deletes_have_priority_over_periodic_reads() -> None:
    """With one request per second and forty idle objects, a create and a delete do not wait for them."""
    async with running_system(environ={"ARUBA_RATE_LIMIT": "1", "ARUBA_LISTING_AGE": "10s"}) as system:
        await system.apply(kinds.subject("Project"))
        for number in range(40):
            item = kinds.subject("VPC")
            item["metadata"]["name"] = f"net-{number:02}"
            await system.apply(item)
        await system.until(system.all_active, within=1200)
        await asyncio.sleep(60)
        await system.apply(kinds.subject("VPC"))
        await system.delete("VPC", "net-00")
        assert await system.seconds_until(lambda: has(system, "DELETE"), within=40) < 40
        assert await system.seconds_until(lambda: has(system, "POST", "shop"), within=40) < 40
        assert all(condition(item, "Ready")["status"] == "True" for item in await system.list("VPC") if waits(item))


def waits(item: Object) -> bool:
    return item["metadata"]["name"] not in ("shop", "net-00")


async def has(system: System, method: str, name: str = "") -> bool:
    rows = await system.calls(method=method, path="/vpcs")
    return any(name in ("", (row["requestBody"] or {}).get("metadata", {}).get("name")) for row in rows)


@pytest.mark.parametrize("lifetime", [5, 3600, 20, 1])
@pytest.mark.field_case(76)
async def test_tokens_with_a_short_lifetime(lifetime: int) -> None:
    """The operator replaces a token before it expires and does not request one per call.

    A token that lives less than five seconds may cause a 401, which no object shows.
    """
    async with running_system(environ={"ARUBA_LISTING_AGE": "5s"}) as system:
        await system.admin("POST", "tokens", {"lifetime": lifetime})
        await system.apply(*kinds.prerequisites("Subnet"), kinds.subject("Subnet"))
        await system.until(system.all_active)
        began = system.clock.monotonic()
        await asyncio.sleep(300)
        assert lifetime < 5 or [row for row in await system.calls() if row["status"] == 401] == []
        assert all(condition(item, "Ready")["status"] == "True" for item in await system.objects())
        spent = system.clock.monotonic() - began
        assert len(await token_calls(system)) <= spent / max(lifetime / 2, 1) + 10


@pytest.mark.field_case(77)
async def test_all_tokens_are_revoked() -> None:
    """A hundred objects need only one new token, and none of them shows an error."""
    async with running_system() as system:
        await system.apply(kinds.subject("Project"))
        for number in range(100):
            item = kinds.subject("KeyPair")
            item["metadata"]["name"] = f"key-{number:03}"
            await system.apply(item)
        await system.until(system.all_active)
        since = await last_request_number(system)
        await system.admin("POST", "tokens", {"revoke": "all"})
        for item in await system.list("KeyPair"):
            await system.delete("KeyPair", item["metadata"]["name"])
        await asyncio.sleep(60)
        assert len(await token_calls(system, since)) == 1
        assert await system.list("KeyPair") == []


@pytest.mark.parametrize("kind", kinds.ALL)
@pytest.mark.field_case(77)
async def test_the_cloud_answers_401_to_every_token(kind: str) -> None:
    """The object shows `CredentialsUnavailable`. The operator retries at growing intervals."""
    async with running_system() as system:
        await kinds.create_subject(system, kind)
        await system.inject_faults(
            {"match": {"path": "^/projects"}, "times": None, "then": {"status": 401, "body": {}}}
        )
        since = await last_request_number(system)
        await system.delete(kind, kinds.name(kind))
        await asyncio.sleep(600)
        item = await system.get(kind, kinds.name(kind)) or {}
        assert condition(item, "Ready")["reason"] == "CredentialsUnavailable"
        assert len(await token_calls(system, since)) <= 25
        assert len(await system.calls(since)) <= 40 + 40 * len(await system.objects())  # with the reads of the owner


@pytest.mark.parametrize("kind", kinds.ALL)
@pytest.mark.field_case(88)
async def test_metacontroller_cancels_hundreds_of_calls(kind: str) -> None:
    """Calls are cancelled at every moment. The operator finishes what it sent and repeats nothing."""
    async with manual_calls(kind) as hand:
        system = hand.system
        system.net.latency = 0.005
        for turn in range(500 if kind == "Project" else 60):
            one = asyncio.ensure_future(hand.sync())
            await asyncio.sleep((turn % 20) * 0.004)
            one.cancel()
            await asyncio.gather(one, return_exceptions=True)
        await asyncio.sleep(70)
        began = system.clock.monotonic()
        answers = await asyncio.gather(*(hand.sync() for _ in range(10)))
        assert {answer.code for answer in answers} <= {200, 429}
        assert system.clock.monotonic() - began < 2
        for _ in range(12):
            answer = await hand.sync(MANUAL_HOOKS)
            if answer.code == 200:
                await hand.write_status(answer.status)
            await asyncio.sleep(10)
        assert (await hand.parent())["status"]["phase"] == "Active"
        assert len(await kinds.resources_ever_created(system, kind)) == 1
        await assert_no_duplicates(system)


class Slow(FakeVault):
    """Blocks each thread that reads a secret until `go` is set."""

    def __init__(self, **secrets: tuple[str, str]) -> None:
        super().__init__(**secrets)
        self.go = threading.Event()
        self.busy = threading.Semaphore(0)

    def read_api_key(self, config: VaultConfig, token: str, tenant: str) -> tuple[str, str]:
        if tenant != "quick":
            self.busy.release()
            self.go.wait(20)
        return super().read_api_key(config, token, tenant)


@pytest.mark.real_time
@pytest.mark.field_case(93)
async def test_a_slow_vault_does_not_block_other_calls() -> None:
    """Fifty calls wait for Vault. Health checks and calls that need no Vault are still answered within 100 ms."""
    names = [f"slow-{number}" for number in range(50)]
    vault = Slow(**dict.fromkeys(names, ("aruba-local", "aruba-local-secret")))
    system = System(**vault_options(vault))
    await system.prepare()
    system.clock = SystemClock()  # type: ignore[assignment]
    operator = served(system, vault)
    server = Server(operator.app)
    await server.start()
    try:
        async with AsyncClient(base_url=server.url, timeout=60) as client:
            bodies = [await first_call(system, name) for name in names]
            waiting = [asyncio.ensure_future(client.post("/v2/projects/sync", json=body)) for body in bodies]
            for _ in range(MAX_THREADS):
                await asyncio.to_thread(vault.busy.acquire)
            spent = [await timed(system.clock, client.get("/healthz")) for _ in range(30)]
            spent.append(await timed(system.clock, client.post("/v2/projects/customize", json=bodies[0])))
            assert sorted(spent)[len(spent) // 2] < 0.1, spent
            assert max(spent) < 2, (
                spent
            )  # generous, since the machine may be busy; a blocked loop would take ten times as long
            assert not any(item.done() for item in waiting)
            vault.go.set()
            answers = await asyncio.gather(*waiting)
            assert {answer.status_code for answer in answers} <= {200, 429}
    finally:
        vault.go.set()
        await server.stop()
        operator.limiter.cancel_all()
        await system.kubernetes.aclose()


def served(system: System, vault: FakeVault) -> assembly.OperatorApp:
    """Builds the webhooks as in production: Vault is read in worker threads, in real time."""
    settings = Settings.load({}, {}, system.environ).settings
    assert settings is not None
    kube = AsyncClient(transport=system.net, base_url=f"http://{KUBE}")
    telemetry = Telemetry(create_logger(system.log, "info", system.clock.now), Metrics("aruba"))
    return assemble(
        settings,
        kube=kube,
        http=AsyncClient(transport=system.net),
        clock=system.clock,
        rng=seeded_random(1),
        telemetry=telemetry,
        vault=VaultPort(vault, ThreadedRunner()),
    )


async def first_call(system: System, tenant: str) -> Object:
    """Creates a Project and returns its first call, which needs credentials."""
    item = cloud_object("Project", f"prj-{tenant}", {"tenant": tenant})
    await system.apply(item)
    url = f"{system.path(item)}/prj-{tenant}"
    body: Object = {"controller": {}, "children": {}, "related": {}, "finalizing": False}
    return {**body, "parent": (await system.kube.get(url)).json()}


async def timed(clock: Any, call: Any) -> float:
    began = clock.monotonic()
    answer = await call
    assert answer.status_code == 200, answer.text
    return float(clock.monotonic() - began)


@pytest.mark.field_case(95)
async def test_a_list_with_thousands_of_resources() -> None:
    """The operator reads the whole list once for all objects and keeps only a few fields per resource."""
    async with running_system() as system:
        await system.apply(*kinds.prerequisites("VPC"))
        await system.until(system.all_active)
        project = (await system.status("Project", "shop"))["resourceID"]
        for number in range(3000):
            row = {"kind": "VPC", "projectId": project, "name": f"net-{number}", "tags": ["x" * 30] * 30}
            await system.admin("POST", "resources", row)
        tracemalloc.start()
        try:
            await system.apply(kinds.subject("VPC"))
            took = await system.seconds_until(system.all_active, within=60)
            _, peak = tracemalloc.get_traced_memory()
        finally:
            tracemalloc.stop()
        assert took < 20
        assert peak < 64 * 2**20
        pages = [row["query"] for row in await system.calls(method="GET", path="/vpcs") if "limit" in row["query"]]
        assert pages
        assert all(int(query["limit"]) <= 200 for query in pages)
