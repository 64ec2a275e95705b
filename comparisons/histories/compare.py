"""Runs generated histories at the same time in one cluster, and compares Helm and the Component after each step."""

from __future__ import annotations

import asyncio
import time
from collections.abc import AsyncIterator, Awaitable, Callable, Iterable
from contextlib import AsyncExitStack, asynccontextmanager
from dataclasses import dataclass
from difflib import unified_diff
from pathlib import Path
from typing import NamedTuple

from comparisons.histories import differences
from comparisons.histories.chart import files_of
from comparisons.histories.deployers import DONE, FAILED, ComponentDeployer, Deployer, HelmDeployer
from comparisons.histories.generator import History, generate_history
from comparisons.histories.journal import Journal, is_hook, is_lasting, progress, stable_name, text_of
from comparisons.histories.kills import ReplicaRouter
from hooks.common.http import AsyncClient
from tests.e2e.components import real_components
from tests.e2e.controlplane.cluster import ControlPlane
from tests.e2e.controlplane.kubelet import Kubelet, kubelet
from tests.e2e.metacontroller import COLLECTION_PATHS, until_found
from tests.support.types import Object
from tests.support.waiting import REAL_TIMEOUT, until

QUIET_SECONDS = 90.0
"""Seconds without any change after which a Component that differs is taken to have ended its step."""


class Result(NamedTuple):
    """`difference` is the report for a person, or empty. `history` has a line for each step. The rest are counts."""

    seed: int
    difference: str
    history: list[str]
    hooks: int
    kills: int


@dataclass(frozen=True)
class SharedParts:
    cluster: ControlPlane
    folder: Path
    kube: AsyncClient
    node: Kubelet
    journal: Journal
    router: ReplicaRouter


async def compare_histories(
    cluster: ControlPlane, folder: Path, seeds: Iterable[int], at_once: int, on_result: Callable[[Result], object] = id
) -> list[Result]:
    """Compares the histories of these seeds, `at_once` of them at a time. `on_result` gets each result at once."""
    results, waiting = [], iter(seeds)

    async def work(shared: SharedParts) -> None:
        for seed in waiting:
            results.append(await Comparison(shared, generate_history(seed)).run())
            on_result(results[-1])

    async with _start_shared_parts(cluster, folder) as shared, asyncio.TaskGroup() as group:
        for _ in range(at_once):
            group.create_task(work(shared))
    return results


@asynccontextmanager
async def _start_shared_parts(cluster: ControlPlane, folder: Path) -> AsyncIterator[SharedParts]:
    router, journal = ReplicaRouter(cluster), Journal()
    async with (
        real_components(cluster, folder, router.with_default) as user,
        kubelet(cluster) as node,
        cluster.client() as watcher,
        asyncio.TaskGroup() as group,
    ):
        following = group.create_task(journal.run(watcher))
        yield SharedParts(cluster, folder, user.client, node, journal, router)
        following.cancel()


class Comparison:
    """Takes the steps of one history with Helm and with a Component, and compares the results."""

    def __init__(self, shared: SharedParts, history: History) -> None:
        self._shared = shared
        self._history = history
        self._helm = HelmDeployer(history, f"helm-{history.seed}", shared.kube, shared.journal)
        self._ours = ComponentDeployer(history, f"component-{history.seed}", shared.kube, shared.journal)
        self._steps_taken: list[str] = []
        self._rendered = self._deleted = False  # whether a render has succeeded, and whether the deletion has begun

    async def run(self) -> Result:
        seed, kube = self._history.seed, self._shared.kube
        async with AsyncExitStack() as stack:
            for side in (self._helm, self._ours):
                await _create_namespace(kube, side.namespace)
                stack.push_async_callback(kube.delete, _crd_path(side))
            killing = self._shared.router.killing(self._ours.namespace, seed)
            killed = await stack.enter_async_context(killing) if self._history.kills else None
            lines = await self._run_steps()
        hooks = len(self._shared.journal.timeline(self._ours.namespace).hooks)
        return Result(
            seed, self._report(lines) if lines else "", self._steps_taken, hooks, killed.kills if killed else 0
        )

    async def _run_steps(self) -> list[str]:
        """Returns the first difference."""
        for step in self._history.steps:
            self._rendered |= step.number not in self._history.broken_steps
            title = f"step {step.number}, through the {step.changed_in}"
            if lines := await self._run_and_compare(
                title, self._ours.deploy(step), self._helm.deploy(step, self._shared.cluster, self._shared.folder)
            ):
                return lines
            # What is Ready stays Ready when it is applied again, and remains equal to what Helm has left.
            if self._helm.outcome == DONE and (
                lines := await self._run_and_compare("reapply", self._ours.reapply(step))
            ):
                return lines
        self._deleted = True
        lines = await self._run_and_compare(
            "delete", self._ours.delete(hooks=True), self._helm.delete(self._shared.cluster, hooks=True)
        )
        if lines or self._helm.outcome != FAILED:
            return lines
        return await self._run_and_compare(
            "skip hooks", self._ours.delete(hooks=False), self._helm.delete(self._shared.cluster, hooks=False)
        )

    async def _run_and_compare(self, title: str, *actions: Awaitable[None]) -> list[str]:
        """Runs the actions, and waits until the Component has reached Helm's state, or returns the difference.

        Anything that the Component does too late shows in the next step.
        """
        for action in actions:
            await action
        self._steps_taken.append(f"{title}: {self._helm.outcome}")
        last_state, last_change, lines = None, time.monotonic(), []

        async def is_decided() -> bool:
            nonlocal last_state, last_change, lines
            state = len(self._shared.journal.changes[self._ours.namespace]), self._ours.status
            if state != last_state:
                last_state, last_change = state, time.monotonic()
            has_extra_run = len(self._runs(self._ours)) > len(self._runs(self._helm))
            is_final = has_extra_run or time.monotonic() > last_change + QUIET_SECONDS
            if not is_final and self._ours.outcome != self._helm.outcome:
                return False
            views = await self._view(self._helm), await self._view(self._ours)
            lines = list(unified_diff(*views, "Helm", "Component", n=100, lineterm=""))
            return is_final or not lines

        await until(is_decided, within=2 * REAL_TIMEOUT, every=0.3, describe=lambda: self._report(lines))
        return lines

    def _runs(self, side: Deployer) -> list[str]:
        return [
            f"runs {stable_name(run.owner, run.pod)}={text_of(run.pod)}: {'killed' if run.killed else run.code}"
            for run in self._shared.node.finite_runs(side.namespace)
        ]

    async def _view(self, side: HelmDeployer | ComponentDeployer) -> list[str]:
        """Returns all that is compared: the hooks since the first step, and the present objects."""
        timeline = self._shared.journal.timeline(side.namespace)
        lines = [f"outcome: {side.outcome}", *self._runs(side)]
        for number, (text, others) in enumerate(timeline.hooks):
            untracked = self._helm.untracked.get(number, ())
            seen = (f"{key}={state}" for key, state in others.items() if key not in untracked)
            lines.append(f"{text}, beside: {', '.join(seen)}")
        for key, item in sorted(timeline.objects.items()):
            creations = "" if is_hook(item) else f", created {timeline.creations[key]} times"
            creations += f", rolled out {timeline.rollouts[key]} more" if timeline.rollouts[key] else ""
            lines.append(f"has {key}{creations}: {_describe(item)}" if is_lasting(item) else f"still has {key}")
        if self._history.has_crds and differences.compares_definitions(rendered=self._rendered, deleted=self._deleted):
            widgets = await self._shared.kube.get(f"/apis/{side.namespace}.example.org/v1/widgets")
            found = [text_of(entry) for entry in widgets.json()["items"]] if widgets.is_success else "no definition"
            lines.append(f"has Widgets: {found}")
        return lines

    def _report(self, lines: list[str]) -> str:
        files = files_of(self._history, self._ours.namespace, number=0)
        return "\n".join(
            [
                f"Seed {self._history.seed}{', with kills,' if self._history.kills else ''} differs. The chart:",
                *(f"--- {name}\n{text.rstrip()}" for name, text in files.items()),
                "\nThe history, with Helm's outcomes:",
                *self._steps_taken,
                f"\nHelm says: {self._helm.message}\nThe Component says: {self._ours.message}\n",
                *lines,
            ]
        )


def _describe(item: Object) -> str:
    meta = item["metadata"]
    metadata = differences.without_own_metadata(meta["labels"] | meta["annotations"])
    return f"{progress(item)} {metadata} {item.get('data', '')} {meta.get('finalizers', '')}".strip()


def _crd_path(side: Deployer) -> str:
    return f"{COLLECTION_PATHS['CustomResourceDefinition']}/widgets.{side.namespace}.example.org"


async def _create_namespace(kube: AsyncClient, name: str) -> None:
    """No Pod is admitted until the Namespace has its service account."""
    (await kube.post(COLLECTION_PATHS["Namespace"], json={"metadata": {"name": name}})).raise_for_status()
    await until_found(kube, f"/api/v1/namespaces/{name}/serviceaccounts/default")
