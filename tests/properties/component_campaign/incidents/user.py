"""The user of the variant, who commits mistakes, reverts them, and commits hotfixes while a workload crashes."""

from __future__ import annotations

from collections.abc import Callable

from hooks.common.clock import Random
from hooks.component.model.names import CONFIRM, RECONCILE_AT
from tests.properties.component_campaign.incidents.kubelet import Kubelet
from tests.properties.component_campaign.incidents.observer import CALM_SECONDS, TIMEOUT_SECONDS, IncidentObserver
from tests.properties.component_campaign.incidents.source import NETWORK_POLICY, PVC, Commit, Repository
from tests.properties.component_campaign.system import COMPONENTS_TABLE
from tests.properties.driver.result import Log, ViolationError, until_no_problem
from tests.support.component.app import advised_confirmation
from tests.support.component.running import ComponentSystem
from tests.support.types import Object

ROLLBACK_SECONDS = 2.5 * TIMEOUT_SECONDS
"""Seconds within which the operator would have rolled back an upgrade that is not ready."""
RECOVERY_SECONDS = 120.0
"""Seconds within which the cluster must follow. An incident must not last until the next regular reconciliation."""


class IncidentUser:
    """Has one application in the Component `app`. Only the user reads its status, to decide what to do next."""

    def __init__(self, cluster: ComponentSystem, rng: Random, log: Log, arm_faults: Callable[[], None]) -> None:
        """`arm_faults` is called before each commit, so that faults accompany it."""
        self.observer = IncidentObserver(cluster, log)
        self._kubelet = Kubelet(cluster.api)
        self._cluster = cluster
        self._kubectl = cluster.user()
        self._rng = rng
        self._log = log
        self._arm_faults = arm_faults
        self._repository = Repository(rng)
        self._commit: Commit = {}
        self._spec: Object = {"timeout": f"{TIMEOUT_SECONDS}s"}
        if rng.random() < 0.6:
            self._spec["rollback"] = {"history": 3, "automatic": rng.random() < 0.8}
        self._usually_waits = rng.random() < 0.75
        self._waits = self._usually_waits

    async def run(self) -> None:
        self._log(f"a {'chart' if self._repository.is_chart else 'folder'} with {self._spec}")
        await self._publish(self._repository.first_commit(), "the first commit")
        await self._expect_ready()
        for _ in range(self._rng.randint(2, 3)):
            if not self._kubelet.is_worker_crashing and self._rng.random() < 0.5:
                await self._begin_outage()
            await self._rng.choice((self._commit_hotfix, self._commit_and_revert, self._commit_and_revert))()
            await self._expect_commit()
            if not self._kubelet.is_worker_crashing or self._rng.random() < 0.4:
                await self._recover()
        await self._recover()
        if self._repository.is_chart:
            await self._commit_without_effect()
            await self._commit_with_failing_hook()

    async def _commit_without_effect(self) -> None:
        runs = self.observer.hook_runs
        self._repository.edit_unused_file()
        await self._publish(self._commit, "a commit without effect")
        await self._sleep(ROLLBACK_SECONDS)
        self._expect_hook_runs(runs)

    async def _commit_with_failing_hook(self) -> None:
        """The hook runs until it succeeds or its retries are used up. A commit without effect is no further attempt."""
        failures, retries = self._rng.randint(1, 3), self._rng.randint(0, 2)
        if retries:
            self._spec["retries"] = {"upgrade": retries}
            await self._publish(self._commit, f"{retries} retries")
            await self._sleep(ROLLBACK_SECONDS)
        runs = self.observer.hook_runs + min(failures, retries) + 1
        self._kubelet.hook_failures, self.observer.has_failing_hook = failures, failures > retries
        await self._publish(self._repository.with_new_settings(self._commit), f"a hook that fails {failures} times")
        await self._sleep((retries + 2) * ROLLBACK_SECONDS)
        self._expect_hook_runs(runs)
        if failures <= retries:
            await self._expect_ready()
        await self._commit_without_effect()

    def _expect_hook_runs(self, expected: int) -> None:
        if self.observer.hook_runs != expected:
            raise ViolationError(f"the hook has run {self.observer.hook_runs} times instead of {expected}")

    async def _begin_outage(self) -> None:
        self._log("the worker begins to crash")
        self._kubelet.set_outage(True)
        await self._sleep(self._rng.choice((0.5, 5.0, 45.0)))

    async def _commit_hotfix(self) -> None:
        await self._publish(self._repository.with_hotfix(self._commit, self._kubelet.is_worker_crashing), "a hotfix")

    async def _commit_and_revert(self) -> None:
        """Makes one or two commits on top of the working commit. The first one has a flaw."""
        repository, working = self._repository, self._commit
        is_crashing = self._kubelet.is_worker_crashing
        await self._publish(repository.with_flaw(working, is_crashing), "a mistake")
        await self._hesitate()
        if self._rng.random() < 0.3:
            edit = self._rng.choice((repository.with_flaw, repository.with_hotfix))
            await self._publish(edit(self._commit, is_crashing), "a further commit")
            await self._hesitate()
        await self._publish(working, "the revert")

    async def _hesitate(self) -> None:
        await self._sleep(self._rng.choice((0.5, 10.0, 10.0, ROLLBACK_SECONDS)))
        if self._rng.random() < 0.3:
            self._log("all Pods are evicted")
            self._kubelet.evict_pods()
        if self._rng.random() < 0.25:
            await self._reconcile()
            await self._sleep(5.0)

    async def _reconcile(self) -> None:
        self._log("reconcile")
        await self._kubectl.annotate("Component", "app", {RECONCILE_AT: str(self._cluster.clock.monotonic())})

    async def _expect_commit(self) -> None:
        """The cluster must equal the working commit. If a documented wait prevents that, the user sets the switch."""
        if self._rng.random() < 0.2:
            await self._sleep(self._rng.choice((0.0, 1.0, 10.0)))
            await self._reconcile()
        await self._sleep(ROLLBACK_SECONDS)
        await self._expect_no_unexplained_difference()
        is_held = self.observer.unwritten() or any(kind != PVC for kind, _ in self.observer.leftovers())
        is_isolated = any(kind == NETWORK_POLICY for kind, _ in self.observer.leftovers())
        if is_isolated or (is_held and self._rng.random() < 0.7):
            self._waits = False
            await self._publish(self._commit, "the switch")
            await self._sleep(ROLLBACK_SECONDS)
            await self._expect_no_unexplained_difference()
        elif is_held:
            await self._recover()

    async def _recover(self) -> None:
        """Ends the outage, after which the Component must become Ready with the commit, and removes the switch."""
        if self._kubelet.is_worker_crashing:
            self._log("the worker recovers")
            self._kubelet.set_outage(False)
        await self._expect_ready()
        if self._waits != self._usually_waits:
            self._waits = self._usually_waits
            await self._publish(self._commit, "the removal of the switch")
            await self._expect_ready()

    async def _publish(self, commit: Commit, title: str) -> None:
        changed = [" ".join(map(str, item)).strip() for item in commit.values() if item not in self._commit.values()]
        removed = [" ".join(key) for key in self._commit if key not in commit]
        self._log(f"{title}, with wait={self._waits}, has (kind, name, version, wave) {changed} and drops {removed}")
        self._commit = commit
        self.observer.record(commit, self._waits)
        self._arm_faults()
        switch = {} if self._waits else {"wait": False}
        await self._kubectl.deploy_files(self._repository.files(commit), **self._spec, **switch)

    async def _expect_no_unexplained_difference(self) -> None:
        await self._expect(lambda: ", ".join(self.observer.unexplained_differences()))

    async def _expect_ready(self) -> None:
        def find_difference() -> str:
            if self.observer.unwritten() or self.observer.leftovers():
                return f"it lacks {self.observer.unwritten()}, and has {self.observer.leftovers()}"
            live = self._component()
            is_current = live["status"].get("observedGeneration") == live["metadata"]["generation"]
            return "" if is_current and live["status"].get("state") == "Ready" else "the Component is not Ready"

        await self._expect(find_difference)
        await self._sleep(CALM_SECONDS)

    async def _expect(self, find_difference: Callable[[], str]) -> None:
        """Waits until the cluster no longer differs from the commit."""

        async def find_problem() -> str | None:
            self._raise_observed_problems()
            if not (difference := find_difference()):
                return None
            await self._confirm_removed_data()
            ready = next(iter(self._component()["status"].get("conditions", ())), {})
            return f"the cluster differs from the commit: {difference}. {ready.get('reason')}: {ready.get('message')}"

        await until_no_problem(find_problem, within=RECOVERY_SECONDS)

    async def _confirm_removed_data(self) -> None:
        """The operator asks before it deletes a PVC that a rollback has dropped or brought back."""
        live = self._component()
        advised = advised_confirmation(live["status"])
        is_given = advised == (live["metadata"].get("annotations") or {}).get(CONFIRM)
        is_about_removed_data = any(kind == PVC for kind, _ in self.observer.leftovers())
        if advised and not is_given and is_about_removed_data and not self.observer.unwritten():
            self._log(f"the user confirms {advised}")
            await self._kubectl.annotate("Component", "app", {CONFIRM: advised})

    def _component(self) -> Object:
        return self._cluster.api._store.get(COMPONENTS_TABLE, ("default", "app"))

    async def _sleep(self, seconds: float) -> None:
        await self._cluster.clock.sleep(seconds)
        self._raise_observed_problems()

    def _raise_observed_problems(self) -> None:
        if self.observer.problems:
            raise ViolationError(" | ".join(self.observer.problems))
