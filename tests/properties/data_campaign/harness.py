"""What all episodes (tasks of the user) of a seed share: the repository, the cluster, the observer, and the waits."""

from __future__ import annotations

import asyncio
from collections.abc import Awaitable, Callable
from contextlib import AsyncExitStack
from hashlib import sha256
from itertools import count
from types import ModuleType
from typing import Any

from hooks.common.clock import seeded_random
from hooks.fakes.aruba_cloud import FAST, Simulator
from hooks.fakes.aruba_cloud.quirks import Quirks
from tests.properties.campaign.plan import Plan
from tests.properties.data_campaign.cluster import DataCluster, running_cluster
from tests.properties.data_campaign.observer import CloudObserver
from tests.properties.data_campaign.repository import NAMED_IN_SPEC, TENANT, Change, Entry, identity
from tests.properties.data_campaign.stacks import repository_of
from tests.properties.driver.result import Result, ViolationError, until_no_problem
from tests.support.checks import condition, is_active_and_ready
from tests.support.databases import set_password, valid_password
from tests.support.time import LoopClock
from tests.support.types import Object

COMMIT_SECONDS = 2.9
"""Seconds within which all requests of a commit arrive if a deletion comes first. The deletion delay is longer."""
BEYOND_DELETION_DELAY = 6.0  # seconds; the operator waits 5 seconds (ARUBA_DELETION_DELAY) before it deletes
DELETION_START_SECONDS = 50.0
"""Seconds after which a deletion that nothing blocks has started. It is more than all documented delays together."""
# The keys that the connection Secret of each kind must have.
SECRET_KEYS = {"DBaaSGrant": {"host", "port", "database", "username", "password"}, "KaaS": {"value"}}


class DataHarness:
    """The user's Git repository, the present cluster, the cloud and its observer. Clusters can be replaced."""

    cluster: DataCluster
    prunes_last = False
    """Whether the deployment tool deletes old objects only when the new ones are Ready."""

    def __init__(self, plan: Plan, seed: int) -> None:
        self.plan = plan
        self.result = Result(seed, " ".join([plan.objects, *plan.extras]))
        self.rng, self.log = seeded_random(seed), self.result.log
        self.clock = LoopClock()
        self.cloud = Simulator(self.clock, seed=seed, timings=FAST)
        self.cloud.world.set_quirks(Quirks(unsafe_defaults=True))  # a flag that a request omits counts as true
        self.observer = CloudObserver(self.cloud.world)
        self.git = repository_of(plan.objects, self.rng)
        if self.sometimes(0.1):  # a stored annotation that has no meaning for this release
            self.git.namespace_annotations["tenants"] = TENANT
        self.cluster_stack = AsyncExitStack()
        self.numbers = count(2)
        """For names that the seed has not used yet."""

    async def run(self, scenario: Awaitable[None]) -> Result:
        """Runs a scenario until its end or its first violation."""
        async with self.cluster_stack:
            try:
                await scenario
            except ViolationError as violation:
                self.result.problems.append(f"{violation}\n{await self.describe()}")
        self.result.statistics = f"{self.clock.monotonic():.0f} s, {self.observer.call_count()} cloud calls"
        self.result.digest = sha256(self.result.digest.encode()).hexdigest()[:12]
        return self.result

    async def run_episode(self, name: str, *modules: ModuleType) -> None:
        """Runs the function with this name from the first module that has it."""
        self.log(f"episode {name}")
        await next(getattr(module, name) for module in modules if hasattr(module, name))(self)

    async def install(self) -> None:
        await self.start_cluster()
        await self.send(self.git.changes_since(earlier=[]))
        await self.cluster.system.until(self.cluster.system.all_active, within=600, every=1.0)
        self.observer.register(self.git.managed())
        await self.until(self.find_difference)

    async def describe(self) -> str:
        """Returns the state of the cluster, for a failing seed."""
        return await self.cluster.system.describe()

    def sometimes(self, share: float) -> bool:
        return self.rng.random() < share

    def choose_entry(self, entries: list[Entry], preferred: tuple[str, ...]) -> Entry:
        """Entries of the preferred kinds are four times as likely as the others."""
        return self.rng.choices(entries, [4 if entry.kind in preferred else 1 for entry in entries])[0]

    async def start_cluster(self) -> None:
        """Starts a cluster that has only the Namespace. Closing `cluster_stack` ends it without any deletion."""
        seed, kinds = self.rng.getrandbits(40), self.kinds()
        starting = running_cluster(seed, self.cloud, self.plan, self.result, kinds=kinds)
        self.cluster = await self.cluster_stack.enter_async_context(starting)
        self.cluster.system.clock.skipped = self.clock.skipped
        await self.create_namespace()

    def kinds(self) -> list[str]:
        """Returns the kinds that the cluster serves."""
        kinds = sorted({entry.kind for entry in self.git})
        if "KMS" in kinds:
            kinds.append("KMSKey")  # a real installation knows the kind of a key that somebody makes in the console
        if "DBaaSBackup" in kinds:
            kinds += ["DBaaSRestore", "BlockStorage"]  # without an inventory, only known kinds are listed
        return kinds

    async def create_namespace(self) -> None:
        await self.cluster.system.ensure_namespace(self.git.namespace)
        await self.cluster.annotate_namespace(self.git.namespace, self.git.namespace_annotations)
        if "user" in self.git.entries:
            await set_password(self.cluster.system, valid_password(), self.git.namespace)

    def keeps(self, _entry: Entry) -> bool:
        """Whether the deployment tool leaves the object in the cluster when its manifest is removed."""
        return False

    def shuffled(self, items: list) -> list:
        """Returns the items in their order, in reverse order, or in a random order, as different tools send them."""
        return self.rng.choice((items, items[::-1], *[self.rng.sample(items, len(items))] * 2))

    async def send(self, changes: list[Change], within: float = 0.0) -> None:
        """Sends the requests in this order. The last request follows the first after at most `within` seconds."""
        weights = [self.rng.choice((0.01, 1, 1, 5)) for _ in changes[1:]]  # the relative lengths of the pauses
        for change, weight in zip(changes, [0, *weights], strict=False):
            await asyncio.sleep(within * weight / (sum(weights) or 1))
            await self.cluster.send(change)

    async def annotate(self, entry: Entry, annotations: dict[str, str | None]) -> None:
        """Changes the annotations in Git and in the cluster. None removes an annotation."""
        entry.annotations = {name: value for name, value in (entry.annotations | annotations).items() if value}
        await self.cluster.annotate(self.git.manifest(entry), annotations)

    async def annotate_namespace(self, annotations: dict[str, str | None]) -> None:
        merged = self.git.namespace_annotations | annotations
        self.git.namespace_annotations = {name: value for name, value in merged.items() if value}
        await self.cluster.annotate_namespace(self.git.namespace, annotations)

    async def wait_and_check(self, seconds: float = DELETION_START_SECONDS) -> None:
        """Gives the operator the time to do something wrong."""
        await asyncio.sleep(seconds)
        self.observer.check()

    async def until(self, find_problem: Callable[[], Any]) -> None:
        """Waits until `find_problem` returns no text. Meanwhile, the observer checks the cloud."""
        await until_no_problem(lambda: self.observer.check() or find_problem(), every=1.0)

    async def until_ready(self, manifest: Object, problem: str = "not Ready") -> None:
        async def find_problem() -> str | None:
            live = (await self.cluster.objects()).get(identity(manifest), {})
            reason = condition(live, "Ready").get("reason")
            return None if live and is_active_and_ready(live) else f"{problem}: {identity(manifest)} shows {reason}"

        await self.until(find_problem)

    async def objects_from_git(self) -> dict[tuple[str, str, str], Object]:
        return await self.cluster.objects()

    def expected(self) -> list[Entry]:
        """Returns the entries whose objects must become Ready."""
        return self.git.managed()

    async def find_difference(self) -> str | None:
        """Describes the first difference between the cluster and Git, or returns None."""
        objects = await self.objects_from_git()
        for entry in self.expected():
            live = objects.pop(identity(self.git.manifest(entry)), None)
            if live is None or "deletionTimestamp" in live["metadata"]:
                return f"not Ready: the object of {entry} was deleted"
            if not is_active_and_ready(live):
                return f"not Ready: {entry} shows {condition(live, 'Ready').get('reason')}"
            if entry.kind not in NAMED_IN_SPEC and live["status"]["resourceID"] != self.observer.resource(entry).id:
                return f"not Ready: {entry} shows another resource, {live['status']['resourceID']}"
        for old in self.git.unpruned:
            if condition(objects.pop(identity(old), {}), "Ready").get("reason") not in ("Moved", None):
                return f"not Ready: the old object {identity(old)} does not show Moved"
        if objects:
            return f"not gone: the old objects {sorted(objects)}"
        return await self._incomplete_secret()

    async def _incomplete_secret(self) -> str | None:
        for entry in (entry for entry in self.git.managed() if "connectionSecret" in entry.spec):
            data = await self.cluster.secret_data(self.git.namespace, entry.spec["connectionSecret"]["name"])
            if not data or not SECRET_KEYS.get(entry.kind, set()) <= data.keys():
                return f"the connection Secret of {entry} has only {sorted(data)}"
            if entry.kind == "DBaaSGrant" and not data["password"] == self.password_in_cloud() == valid_password():
                return f"the connection Secret of {entry}, the password's Secret and the cloud differ in the password"
        return None

    def password_in_cloud(self) -> str:
        return self.observer.resource(self.git.entries["user"]).hidden["password"]
