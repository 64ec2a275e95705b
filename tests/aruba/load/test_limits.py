"""The operator copes with rate limits, expired tokens, cancelled calls, a slow Vault and long lists."""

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
from tests.support.kinds import apply_with_create_fault, live_subject
from tests.support.manifests import cloud_object, name_of, ref
from tests.support.manual_calls import manual_calls
from tests.support.shop import renamed
from tests.support.system import KUBE, System, running_system
from tests.support.tenants import OTHER_TENANT, OWN_TENANT, last_call_or_login_number, requests_since, two_tenants
from tests.support.types import Object
from tests.support.vault import FakeVault, vault_options

pytestmark = pytest.mark.every_kind("BlockStorage")

RETRY_DATE = "Wed, 01 Jul 2026 08:01:00 GMT"  # one minute after the start of the virtual clock
RETRY_AFTER_CASES = [(RETRY_DATE, 0, 60), (None, 1, 30), ("100000", 600, 600)]
"""`Retry-After` with the shortest and longest allowed pause in seconds. The operator waits 600 s at most."""


async def token_requests(system: System, since: int = 0) -> list[Object]:
    return [row for row in await requests_since(system, since) if row["path"] == token_path()]


@pytest.mark.parametrize(("retry_after", "min_seconds", "max_seconds"), RETRY_AFTER_CASES)
@pytest.mark.parametrize("kind", kinds.WITH_ID)
@pytest.mark.field_case(89)
@pytest.mark.sample(4)
async def test_a_throttled_create_waits_as_long_as_the_cloud_asks(
    kind: str, retry_after: str | None, min_seconds: int, max_seconds: int
) -> None:
    """The object shows `Throttled` and continues afterwards, also if `Retry-After` is missing or huge."""
    async with running_system(environ={"ARUBA_PHASE_TIMEOUT": "1h"}) as system:  # longer than the longest pause
        headers = {} if retry_after is None else {"Retry-After": retry_after}
        await apply_with_create_fault(system, kind, {"status": 429, "body": {}, "headers": headers}, times=1)
        await system.until(lambda: was_throttled(system))
        since, throttled_at = await last_call_or_login_number(system), system.clock.monotonic()
        await asyncio.sleep(3)
        live = await live_subject(system, kind)
        assert live["status"]["phase"] == "Creating"
        assert condition(live, "Stalled")["status"] == "False"
        assert condition(live, "Ready")["reason"] == "Throttled"
        await system.until(system.all_active, within=max_seconds + 100)
        assert system.clock.monotonic() - throttled_at >= min_seconds
        assert [row for row in await system.calls(since) if row["status"] == 429] == []
        assert len(await kinds.resources_ever_created(system, kind)) == 1


@pytest.mark.field_case(89)
async def test_a_429_pauses_only_the_requests_of_the_throttled_tenant() -> None:
    async with two_tenants(ARUBA_LISTING_AGE="5s") as system:  # frequent reads of the cloud
        for name, tenant in (("ours", OWN_TENANT), ("theirs", OTHER_TENANT)):
            spec = {**kinds.subject("VPC")["spec"], "tenant": tenant, "projectReference": ref(name)}
            await system.apply(cloud_object("Project", name, {"tenant": tenant}), cloud_object("VPC", name, spec))
        await system.until(system.all_active)
        ours = (await system.status("Project", "ours"))["resourceID"]
        then = {"status": 429, "body": {}, "headers": {"Retry-After": "60"}}
        await system.inject_faults({"match": {"method": "GET", "path": ours}, "times": 1, "then": then})
        await system.until(lambda: was_throttled(system))
        since = await last_call_or_login_number(system)
        await system.patch("VPC", "ours", {"spec": {"tags": ["changed-ours"]}})
        await system.patch("VPC", "theirs", {"spec": {"tags": ["changed-theirs"]}})
        await asyncio.sleep(50)
        assert {row["clientId"] for row in await system.calls(since, path="/vpcs")} == {"two"}  # OTHER_TENANT's key
        assert len([row for row in await system.writes(since) if row["clientId"] == "two"]) == 1
        await asyncio.sleep(60)
        assert len([row for row in await system.writes(since) if row["clientId"] == "one"]) == 1  # OWN_TENANT's key
        await system.until(system.all_active)


async def was_throttled(system: System) -> bool:
    return any(row["status"] == 429 for row in await system.calls())


@pytest.mark.field_case(89)
async def test_creates_and_deletes_have_priority_over_periodic_reads() -> None:
    """With one request per second and forty idle objects, a create and a delete do not wait for them."""
    async with running_system(environ={"ARUBA_RATE_LIMIT": "1", "ARUBA_LISTING_AGE": "10s"}) as system:
        await system.apply(kinds.subject("Project"))
        await system.apply_until_active(
            *(renamed(kinds.subject("VPC"), f"net-{number:02}") for number in range(40)), within=1200
        )
        await asyncio.sleep(60)
        await system.apply(kinds.subject("VPC"))
        await system.delete("VPC", "net-00")
        assert await system.seconds_until(lambda: was_sent(system, "DELETE"), within=40) < 40
        assert await system.seconds_until(lambda: was_sent(system, "POST", name="shop"), within=40) < 40
        assert all(
            condition(item, "Ready")["status"] == "True"
            for item in await system.list("VPC")
            if name_of(item) not in ("shop", "net-00")
        )


async def was_sent(system: System, method: str, name: str = "") -> bool:
    rows = await system.calls(method=method, path="/vpcs")
    return any(name in ("", (row["requestBody"] or {}).get("metadata", {}).get("name")) for row in rows)


@pytest.mark.parametrize("lifetime", [5, 3600, 20, 1])
@pytest.mark.field_case(76)
@pytest.mark.sample(2)
async def test_tokens_with_a_short_lifetime_are_replaced_in_time(lifetime: int) -> None:
    """The operator replaces a token before it expires and does not request one per call.

    A token that lives less than five seconds may cause a 401, which no object shows.
    """
    async with running_system(environ={"ARUBA_LISTING_AGE": "5s"}) as system:
        await system.admin("POST", "tokens", {"lifetime": lifetime})
        await system.apply_until_active(*kinds.prerequisites("Subnet"), kinds.subject("Subnet"))
        began = system.clock.monotonic()
        await asyncio.sleep(300)
        assert lifetime < 5 or [row for row in await system.calls() if row["status"] == 401] == []
        assert all(condition(item, "Ready")["status"] == "True" for item in await system.objects())
        seconds = system.clock.monotonic() - began
        assert len(await token_requests(system)) <= seconds / max(lifetime / 2, 1) + 10  # two for each lifetime


@pytest.mark.field_case(77)
async def test_one_new_token_serves_all_objects_after_a_revocation() -> None:
    async with running_system(kinds=["KeyPair"]) as system:
        await system.apply(kinds.subject("Project"))
        await system.apply_until_active(
            *(renamed(kinds.subject("KeyPair"), f"key-{number:03}") for number in range(30))
        )
        since = await last_call_or_login_number(system)
        await system.admin("POST", "tokens", {"revoke": "all"})
        for item in await system.list("KeyPair"):
            await system.delete("KeyPair", item["metadata"]["name"])
        await asyncio.sleep(60)
        assert len(await token_requests(system, since)) == 1
        assert await system.list("KeyPair") == []


@pytest.mark.parametrize("kind", kinds.WITH_ID)
@pytest.mark.field_case(77)
@pytest.mark.sample(1)
@pytest.mark.usefixtures("one_or_two_replicas")
async def test_retries_are_limited_if_the_cloud_refuses_every_token(kind: str) -> None:
    """The object shows `CredentialsUnavailable`. The operator retries at growing intervals."""
    async with running_system() as system:
        await kinds.create_subject(system, kind)
        await system.inject_faults({"match": {"path": "^/projects"}, "then": {"status": 401, "body": {}}})
        since = await last_call_or_login_number(system)
        await system.delete(kind, kinds.name(kind))
        await asyncio.sleep(600)
        item = await live_subject(system, kind)
        assert condition(item, "Ready")["reason"] == "CredentialsUnavailable"
        assert len(await token_requests(system, since)) <= 25 * len(system.replicas)  # in ten minutes
        assert len(await system.calls(since)) <= 40 + 60 * len(await system.objects())  # its owners are read too


@pytest.mark.parametrize("kind", kinds.WITH_ID)
@pytest.mark.field_case(88)
@pytest.mark.sample(1)
async def test_hundreds_of_cancelled_calls_create_one_resource(kind: str) -> None:
    """Calls of `sync` are cancelled at varying moments. The operator finishes its create and does not repeat it."""
    async with manual_calls(kind) as caller:  # `caller` takes Metacontroller's place for the subject
        system = caller.system
        system.net.latency = 0.005
        for turn in range(500 if kind == "Project" else 60):
            call = asyncio.ensure_future(caller.sync())
            await asyncio.sleep((turn % 20) * 0.004)  # 0 to 76 ms into the call
            call.cancel()
            await asyncio.gather(call, return_exceptions=True)
        await asyncio.sleep(70)  # longer than the setting propagation-window (60 s)
        began = system.clock.monotonic()
        responses = await asyncio.gather(*(caller.sync() for _ in range(10)))
        assert {response.code for response in responses} <= {200, 429}
        assert system.clock.monotonic() - began < 2
        for _ in range(12):
            response = await caller.sync()
            if response.code == 200:
                await caller.write_status(response.status)
            await asyncio.sleep(10)
        assert (await caller.live_object())["status"]["phase"] == "Active"
        assert len(await kinds.resources_ever_created(system, kind)) == 1
        await assert_no_duplicates(system)


class BlockingVault(FakeVault):
    """Blocks each thread that reads a secret until `unblocked` is set."""

    def __init__(self, **secrets: tuple[str, str]) -> None:
        super().__init__(**secrets)
        self.unblocked = threading.Event()
        self.busy = threading.Semaphore(0)  # released once by each blocked thread

    def read_api_key(self, config: VaultConfig, token: str, tenant: str) -> tuple[str, str]:
        self.busy.release()
        self.unblocked.wait(20)
        return super().read_api_key(config, token, tenant)


@pytest.mark.real_time
@pytest.mark.field_case(93)
async def test_a_slow_vault_does_not_block_other_calls() -> None:
    """Fifty calls wait for Vault. Health checks and calls that need no Vault still take under 100 ms in the median."""
    names = [f"slow-{number}" for number in range(50)]
    vault = BlockingVault(**dict.fromkeys(names, ("aruba-local", "aruba-local-secret")))  # an API key for each tenant
    system = System(**vault_options(vault))
    await system.prepare()
    system.clock = SystemClock()  # type: ignore[assignment]
    operator = assemble_with_threads(system, vault)
    server = Server(operator.app)
    await server.start()
    try:
        async with AsyncClient(base_url=server.url, timeout=60) as client:
            bodies = [await first_call_body(system, name) for name in names]
            waiting = [asyncio.ensure_future(client.post("/v2/projects/sync", json=body)) for body in bodies]
            for _ in range(MAX_THREADS):  # until all threads for Vault are blocked
                await asyncio.to_thread(vault.busy.acquire)
            seconds = [await response_time(system.clock, client.get("/healthz")) for _ in range(30)]
            seconds.append(await response_time(system.clock, client.post("/v2/projects/customize", json=bodies[0])))
            assert sorted(seconds)[len(seconds) // 2] < 0.1, seconds
            assert max(seconds) < 2, seconds  # a blocked event loop would take 20 seconds
            assert not any(item.done() for item in waiting)
            vault.unblocked.set()
            responses = await asyncio.gather(*waiting)
            assert {response.status_code for response in responses} <= {200, 429}
    finally:
        vault.unblocked.set()
        await server.stop()
        operator.limiter.cancel_all()  # ends the running passes
        await system.kubernetes.aclose()


def assemble_with_threads(system: System, vault: FakeVault) -> assembly.OperatorApp:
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


async def first_call_body(system: System, tenant: str) -> Object:
    """Creates a Project and returns the body of its first webhook call, whose pass needs the tenant's API key."""
    item = cloud_object("Project", f"prj-{tenant}", {"tenant": tenant})
    await system.apply(item)
    url = f"{system.path(item)}/prj-{tenant}"
    body: Object = {"controller": {}, "children": {}, "related": {}, "finalizing": False}
    return {**body, "parent": (await system.kube.get(url)).json()}


async def response_time(clock: Any, call: Any) -> float:
    began = clock.monotonic()
    response = await call
    assert response.status_code == 200, response.text
    return float(clock.monotonic() - began)


@pytest.mark.field_case(95)
async def test_a_list_with_thousands_of_resources_needs_little_time_and_memory() -> None:
    """The operator reads the whole list once for all objects and keeps only a few fields per resource."""
    async with running_system(kinds=["VPC"]) as system:
        await system.apply_until_active(*kinds.prerequisites("VPC"))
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
        assert took < 20  # seconds
        assert peak < 64 * 2**20  # 64 MiB
        pages = [row["query"] for row in await system.calls(method="GET", path="/vpcs") if "limit" in row["query"]]
        assert pages
        assert all(int(query["limit"]) <= 200 for query in pages)  # no huge pages
