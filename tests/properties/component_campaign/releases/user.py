"""The user of the variant, who edits the chart, blocks upgrades, and continues in a new cluster."""

from __future__ import annotations

import asyncio
from collections.abc import Callable

from hooks.common.clock import Random
from hooks.component.model.names import CONFIRM, RECONCILE_AT
from hooks.component.names import KEY_SECRET
from tests.properties.component_campaign.releases.observer import ReleaseObserver
from tests.properties.component_campaign.releases.source import (
    BLOCKS,
    Version,
    draw_damaged_files,
    draw_version,
    edit,
    may_ask,
    read_passwords,
    rearranges_services,
)
from tests.properties.component_campaign.system import COMPONENTS_TABLE, check_reapply
from tests.properties.driver.result import Log, ViolationError, until_no_problem
from tests.support.component.app import advised_confirmation
from tests.support.component.running import ComponentSystem
from tests.support.types import Object


class ReleaseUser:
    """Has one application in the Component `app`. Only the user reads its status, to decide what to do next."""

    def __init__(self, rng: Random, log: Log) -> None:
        self.observer = ReleaseObserver()
        self._rng = rng
        self._log = log
        self._running = draw_version(rng)
        """The last version that has become Ready."""
        self._published = self._running
        self._lengths = {self._running.length}
        self._layouts = {self._running.layout}

    def enter(self, cluster: ComponentSystem, arm_faults: Callable[[], None]) -> None:
        """Begins to work in an empty cluster. `arm_faults` is called before each step, so that faults accompany it."""
        self._cluster = cluster
        self._kubectl = cluster.user()
        self._arm_faults = arm_faults
        self.observer.objects.clear()
        cluster.api._store.observers.insert(0, self.observer.observe)

    async def install(self) -> None:
        await self._publish(self._running)
        await self._expect_ready()

    async def work(self, steps: int) -> None:
        for _ in range(steps):
            if self._rng.random() < 0.35:
                await self._delete_objects_while_blocked()
            await self._upgrade(edit(self._running, self._rng))

    async def commit_damaged_text(self) -> None:
        """No part of the commit may be applied or pruned. Then the user commits its other edits alone."""
        keys = sorted(self._running.objects())
        before = self._contents(keys)
        version = self._running._replace(number=self._published.number + 1)
        files = draw_damaged_files(version, self._rng)
        self._log(f"a commit with damaged text in {sorted(files.items() - version.files().items())}")
        self._arm_faults()
        await self._kubectl.deploy_files(files, **version.spec())
        await self._expect(lambda: self._status() and "damaged text" in self._message(), "the commit is refused")
        await asyncio.sleep(120)
        if self._contents(keys) != before:
            raise ViolationError("a part of the commit with damaged text was applied")
        await self._upgrade(self._running)

    async def prepare_backup(self) -> None:
        """Some backups are made while an upgrade is blocked."""
        if self._rng.random() < 0.3:
            await self._block_upgrade()

    async def restore(self, backup: list[Object]) -> None:
        """Restores all objects, the Component last. Some backups lack the operator's key."""
        has_key = self._rng.random() < 0.6
        self._log(f"restore into a new cluster, {'with' if has_key else 'without'} the key")
        self.observer.is_restoring = True
        self._arm_faults()
        await self._kubectl.apply(*(item for item in backup if has_key or item["metadata"]["name"] != KEY_SECRET))
        if self._published.block:
            await self._expect_blocked()
            if has_key:
                await self._delete_and_expect_repair([("ConfigMap", "settings")])
        else:
            await self._expect_ready()
            await check_reapply(self._cluster, "default", "app")
        self.observer.is_restoring = False
        if self._published.block:
            await self._upgrade(self._running)

    async def delete(self) -> None:
        self._log("deletion")
        self._arm_faults()
        await self._kubectl.delete("Component", "app")

        def leftovers() -> list[str]:
            return sorted(name for kind, name in self.observer.objects if kind != "Job" and name != KEY_SECRET)

        await self._expect(lambda: not (self._component() or leftovers()), "everything is deleted")

    async def _publish(self, version: Version) -> None:
        self._published = version._replace(number=self._published.number + 1)
        self._log(str(self._published))
        self._arm_faults()
        if version.block == "missing Secret":  # the spec comes first, or the files might be applied without it
            await self._kubectl.patch("Component", "app", {"spec": version.spec()})
        await self._kubectl.deploy_files(self._published.files(), **version.spec())

    async def _upgrade(self, version: Version) -> None:
        """If the operator asks, the user confirms the edit or reverts it."""
        before = self._published  # if it was blocked, its pre hook may have used the password of its further user
        self.observer.reverts_services = version.layout in self._layouts and rearranges_services(self._running, version)
        await self._publish(version)
        await self._expect(lambda: self._is_ready() or self._question(), "the upgrade ends or asks")
        if question := self._question():
            if not may_ask(before, version, self._lengths):
                raise ViolationError(f"the upgrade asks without a reason: {self._message()}")
            if self._rng.random() < 0.3 or "which may be another user" in self._message():
                await self._publish(self._running)
            else:
                self._log("the user confirms")
                self.observer.confirmed_length = version.length != self._running.length
                self.observer.confirmed_services = rearranges_services(self._running, version)
                await self._kubectl.annotate("Component", "app", {CONFIRM: question})
        await self._expect_ready()

    async def _block_upgrade(self) -> None:
        """The blocked version has a further user, whose Secret may come to exist only in the stored manifests."""
        guest = f"guest{self._running.length}"  # a user who returns with another length would cause a question
        users = self._running.users if self._rng.random() < 0.5 else (guest, *self._running.users)
        await self._publish(self._running._replace(users=users, block=self._rng.choice(list(BLOCKS))))
        await self._expect_blocked()

    async def _delete_objects_while_blocked(self) -> None:
        await self._block_upgrade()
        await self._delete_and_expect_repair(self._rng.sample(sorted(self._running.objects()), self._rng.randint(1, 3)))
        if self._published.block != "failed pre hook":  # after that, only missing objects are created
            await self._edit_and_expect_correction()

    async def _edit_and_expect_correction(self) -> None:
        keys = [("ConfigMap", "settings")]
        before = self._contents(keys)
        self._log("ConfigMap settings is edited by hand, and a reapply is requested")
        await self._kubectl.patch("ConfigMap", "settings", {"data": {"text": "by hand"}})
        await self._kubectl.annotate("Component", "app", {RECONCILE_AT: f"blocked-{self._published.number}"})
        await self._expect(lambda: self._contents(keys) == before, "the edit of the running version is undone")

    async def _delete_and_expect_repair(self, keys: list[tuple[str, str]]) -> None:
        before = self._contents(keys)
        self._arm_faults()
        for kind, name in keys:
            self._log(f"{kind} {name} is deleted by hand")
            await self._kubectl.delete(kind, name)
        await self._expect(lambda: self._contents(keys) == before, "the objects of the running version return")
        await self._expect_blocked()

    def _contents(self, keys: list[tuple[str, str]]) -> list[Object | None]:
        return [self._content(self.observer.objects.get(key, {})) for key in keys]

    def _content(self, live: Object) -> Object | None:
        """A restored Secret keeps the keys that later versions drop, because kubectl has written them."""
        if live.get("kind") != "Secret":
            return live.get("data") or live.get("spec")
        accounts = {*self._running.services, *self._running.users}
        return {account: word for account, word in read_passwords(live).items() if account in accounts}

    def _component(self) -> Object:
        return self._cluster.api._store.get(COMPONENTS_TABLE, ("default", "app")) or {}

    def _status(self) -> Object:
        """Returns the status if it is about the last version of the source and of the spec."""
        live = self._component()
        status = live.get("status", {})
        source = self._cluster.api._store.get("blueprints.core.cs.sap.com", ("default", "app"))
        has_source = status.get("lastAttemptedRevision") == f"generation:{source['metadata']['generation']}"
        has_spec = status.get("observedGeneration") == live["metadata"]["generation"]
        return status if has_spec and (has_source or self._published.block == "missing Secret") else {}

    def _message(self) -> str:
        conditions = self._component().get("status", {}).get("conditions", ())
        return next((condition["message"] for condition in conditions), "")

    def _question(self) -> str:
        return advised_confirmation(self._status())

    def _is_ready(self) -> bool:
        return self._status().get("state") == "Ready"

    async def _expect_blocked(self) -> None:
        cause = BLOCKS[self._published.block]
        await self._expect(lambda: self._status() and cause in self._message(), f"the status says {cause!r}")

    async def _expect_ready(self) -> None:
        version, observer = self._published, self.observer
        accounts = {*version.services, *version.users}

        def is_applied() -> bool:
            return self._is_ready() and observer.accounts() >= accounts and version.objects() <= observer.objects.keys()

        await self._expect(is_applied, "the Component becomes Ready")
        self._running = version
        self._lengths.add(version.length)
        self._layouts.add(version.layout)
        observer.forget_removed_accounts()
        observer.confirmed_length = observer.confirmed_services = observer.reverts_services = False

    async def _expect(self, condition: Callable[[], object], expected: str) -> None:
        """Waits for a condition. A problem that the observer has found ends the seed."""

        def find_problem() -> str | None:
            if self.observer.problems:
                raise ViolationError(" | ".join(self.observer.problems))
            return None if condition() else f"expected that {expected}, but: {self._message()}"

        await until_no_problem(find_problem)
