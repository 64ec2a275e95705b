"""A running system for one seed, with the steps and checks that the variants share."""

from __future__ import annotations

import asyncio
from collections.abc import AsyncIterator, Awaitable, Callable
from contextlib import asynccontextmanager
from typing import TYPE_CHECKING, Any

from hooks.common.clock import seeded_random
from hooks.fakes.aruba_cloud import token_path
from tests.properties.campaign.plan import Plan, draw_lasting_quirks
from tests.properties.driver.replicas import DelayedDelivery, Replicas
from tests.properties.driver.result import SETTLE_TIMEOUT, Result, run_concurrently
from tests.properties.driver.traffic import WRITE_MOMENTS, Traffic
from tests.support.checks import find_duplicates
from tests.support.second_cluster import restore_etcd_snapshot, second_cluster
from tests.support.system import CLOUD, System, running_system
from tests.support.types import Object

if TYPE_CHECKING:
    from tests.properties.campaign.chaos import Chaos
    from tests.properties.campaign.user import User

ENVIRON = {"ARUBA_LISTING_AGE": "30s"}
"""The operator reads the cloud every 30 seconds, so it soon notices resources that were removed in the console."""


class ArubaHarness:
    """The system, its replicas and its traffic. Each variant sets its own `chaos` and `user`."""

    chaos: Chaos
    user: User

    def __init__(self, system: System, delivery: DelayedDelivery, plan: Plan, result: Result) -> None:
        self.system, self.delivery, self.plan, self.result = system, delivery, plan, result
        self.log, self.problems = result.log, result.problems
        self.rng = seeded_random(system.seed)
        # The offset gives the replicas their own random numbers.
        self.replicas = Replicas(system, seeded_random(system.seed + 2))
        self.traffic = Traffic(system.net)

    async def set_lasting_quirks(self, more: dict[str, tuple[object, ...]], share: float = 0.0, **fixed: Any) -> None:
        """Sets the quirks of the seed, and each of `more` with the probability `share`."""
        drawn = {name: self.rng.choice(values) for name, values in more.items() if self.rng.random() < share}
        quirks = draw_lasting_quirks(self.result.seed) | drawn | fixed
        self.log(f"lasting quirks {quirks}")
        await self.system.set_quirks(**quirks)

    async def pause_until_write(self, max_seconds: float) -> None:
        """Waits for a random moment of the operator's next write, or for a random time."""
        await self.traffic.wait_for(self.rng.choice(WRITE_MOMENTS), self.rng.uniform(0.0, max_seconds))

    async def create_under_faults(
        self,
        meanwhile: Callable[[float], Awaitable[None]] | None = None,
        durations: tuple[float, ...] = (8.0, 20.0, 45.0, 90.0),
        max_faults: int = 10,
    ) -> None:
        """Lets the user apply and edit the objects during faults. `meanwhile` gets the duration of that period."""
        seconds = self.rng.choice(durations)

        async def apply_and_edit() -> None:
            await self.user.apply_all(self.rng.choice((0.0, 1.0, 4.0)))
            await self.user.edit_randomly(seconds / 2, self.rng.randint(1, 6))

        faults = self.chaos.inject_faults(seconds, self.rng.randint(2, max_faults))
        await run_concurrently(faults, apply_and_edit(), *([meanwhile(seconds)] if meanwhile else []))
        await self.chaos.end_faults()

    async def delete_under_faults(self, max_faults: int = 6) -> None:
        faults = self.chaos.inject_faults(self.rng.choice((6.0, 15.0, 40.0)), self.rng.randint(1, max_faults))
        await run_concurrently(faults, self.user.delete_all(self.rng.uniform(0.0, 3.0)))
        await self.chaos.end_faults()

    async def expect(self, condition: Callable[[], Any], problem: str) -> None:
        """Waits for a condition, and records the problem if it does not become true."""
        try:
            await self.system.until(condition, within=SETTLE_TIMEOUT, every=2.0)
        except AssertionError as timeout:
            self.problems.append(f"{problem}\n{timeout}")

    async def check_all_deleted(self) -> None:
        """Checks that all objects and their resources disappear, and that the foreign resources were kept."""
        self.problems += [f"a foreign resource was deleted: {item}" for item in await self.chaos.remove_foreign()]
        await self.expect(self.user.all_gone, "not all gone")
        self.problems += [f"left over {row['kind']} {row['id']}" for row in await self.system.resources()]

    async def check_writes(self, foreign: set[str]) -> None:
        """Checks that no write went to a foreign resource or detached anything, which the user never asks for."""
        for call in await self.system.writes():
            request, body = f"{call['method']} {call['path']}", call["requestBody"] or {}
            if foreign & set(call["path"].split("/")):
                self.problems.append(f"a foreign resource got {request}")
            if any(value for name, value in body.items() if name.endswith(("ToDetach", "IPsToDisassociate"))):
                self.problems.append(f"detached from its server: {request} {body}")

    @asynccontextmanager
    async def second_cluster(self, forbidden: tuple[str, ...], **environ: str) -> AsyncIterator[System]:
        """Starts another cluster for the same cloud. Each of its requests with a forbidden method is a problem."""

        async def cloud(scope: Any, receive: Any, send: Any) -> None:
            if scope["method"] in forbidden and scope["path"] != token_path():
                self.problems.append(f"a second cluster sent {scope['method']} {scope['path']}")
            await self.system.simulator.app(scope, receive, send)

        async with second_cluster(self.system, **environ) as second:
            second.net.hosts[CLOUD] = cloud
            yield second

    async def check_restored_cluster(self) -> None:
        """Restores etcd in a second cluster, and deletes everything there. The cloud may get no write from it."""
        self.log("the cluster's database is restored in a second cluster")
        async with self.second_cluster(("POST", "PUT", "PATCH", "DELETE")) as second:
            await restore_etcd_snapshot(self.system, second)
            await asyncio.sleep(5)
            for item in await second.objects():
                await second.delete(item["kind"], item["metadata"]["name"], item["metadata"]["namespace"])
            await asyncio.sleep(60)  # time for the second cluster to send a write


def cloud_property(system: System, row: Object, name: str) -> Any:
    return system.simulator.world.store.find(row["id"]).properties.get(name)


def describe_duplicates(system: System, rows: list[Object], differing_in: str = "") -> list[str]:
    """Ignores pairs that differ in the property `differing_in`: a replacement briefly exists beside the old one."""
    values = {row["id"]: cloud_property(system, row, differing_in) for row in rows}
    pairs = ((a, b) for a, b in find_duplicates(rows) if values[a["id"]] == values[b["id"]])
    return [f"duplicates {a['kind']} {a['id']} {b['id']}" for a, b in pairs]


@asynccontextmanager
async def running_harness(seed: int, plan: Plan, result: Result, **options: Any) -> AsyncIterator[ArubaHarness]:
    """Starts a system with these options. At the end, the webhooks' errors are added to the result."""
    delivery = DelayedDelivery(seeded_random(seed + 1))
    async with running_system(seed=seed, delivery=delivery, **options) as system:
        harness = ArubaHarness(system, delivery, plan, result)
        try:
            yield harness
        finally:
            harness.replicas.stop()
            result.problems += harness.replicas.problems()
            result.check_operator_log(system.log)


async def run_plan(
    seed: int, plan: Plan, scenario: Callable[[ArubaHarness], Awaitable[None]], kinds: Any = None, **environ: str
) -> Result:
    result = Result(seed, plan.objects, timeline=[f"with {', '.join([*sorted(set(plan.faults)), *plan.extras])}"])
    async with running_harness(seed, plan, result, environ=ENVIRON | environ, kinds=kinds) as harness:
        await scenario(harness)
        system = harness.system
        cloud, hooks = len(await system.calls()), sum(system.metacontroller.calls.values())
        result.statistics = f"{system.clock.monotonic():.0f} s, {cloud} cloud calls, {hooks} hook calls"
        result.digest = harness.traffic.digest
    return result
