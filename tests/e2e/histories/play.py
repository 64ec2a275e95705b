"""Plays stories side by side in one cluster, and compares Helm and the Component after each step."""

from __future__ import annotations

import asyncio
import time
from collections.abc import AsyncIterator, Awaitable, Callable, Iterable
from contextlib import AsyncExitStack, asynccontextmanager
from dataclasses import dataclass
from difflib import unified_diff
from pathlib import Path
from typing import NamedTuple

from hooks.common.http import AsyncClient
from tests.e2e.components import real_components
from tests.e2e.controlplane.cluster import Cluster
from tests.e2e.controlplane.kubelet import Kubelet, kubelet
from tests.e2e.histories import differences
from tests.e2e.histories.chart import files_of
from tests.e2e.histories.journal import Journal, is_hook, lasting, progress, stable_name, text_of
from tests.e2e.histories.kills import Router
from tests.e2e.histories.sides import DONE, FAILED, Side, WithComponent, WithHelm
from tests.e2e.histories.story import Story, story_of
from tests.e2e.installed import PATHS
from tests.e2e.waiting import PATIENCE, until
from tests.support.types import Object

QUIET = 90.0
"""Seconds without any change after which a Component that differs is taken to have ended its step."""


class Result(NamedTuple):
    """`difference` is the report for a person, or empty. `history` has a line for each step."""

    seed: int
    difference: str
    history: list[str]
    hooks: int
    kills: int


@dataclass(frozen=True)
class Stage:
    cluster: Cluster
    folder: Path
    kube: AsyncClient
    node: Kubelet
    journal: Journal
    router: Router


async def play(
    cluster: Cluster, folder: Path, seeds: Iterable[int], at_once: int, tell: Callable[[Result], object] = id
) -> list[Result]:
    """`tell` gets each result as soon as it is known."""
    results, waiting = [], iter(seeds)

    async def work(stage: Stage) -> None:
        for seed in waiting:
            results.append(await Match(stage, story_of(seed)).play())
            tell(results[-1])

    async with _stage(cluster, folder) as stage, asyncio.TaskGroup() as group:
        for _ in range(at_once):
            group.create_task(work(stage))
    return results


@asynccontextmanager
async def _stage(cluster: Cluster, folder: Path) -> AsyncIterator[Stage]:
    router, journal = Router(cluster), Journal()
    async with (
        real_components(cluster, folder, router.before) as user,
        kubelet(cluster) as node,
        cluster.client() as watcher,
        asyncio.TaskGroup() as group,
    ):
        following = group.create_task(journal.run(watcher))
        yield Stage(cluster, folder, user.client, node, journal, router)
        following.cancel()


class Match:
    """One story on both sides."""

    def __init__(self, stage: Stage, story: Story) -> None:
        self._stage = stage
        self._story = story
        self._helm = WithHelm(story, f"helm-{story.seed}", stage.kube, stage.journal)
        self._ours = WithComponent(story, f"component-{story.seed}", stage.kube, stage.journal)
        self._history: list[str] = []
        self._rendered = self._deleted = False

    async def play(self) -> Result:
        seed, kube = self._story.seed, self._stage.kube
        async with AsyncExitStack() as stack:
            for side in (self._helm, self._ours):
                await _create_namespace(kube, side.namespace)
                stack.push_async_callback(kube.delete, _definition(side))
            killing = self._stage.router.killing(self._ours.namespace, seed)
            victim = await stack.enter_async_context(killing) if self._story.kills else None
            lines = await self._steps()
        hooks = len(self._stage.journal.past(self._ours.namespace).hooks)
        return Result(seed, self._report(lines) if lines else "", self._history, hooks, victim.kills if victim else 0)

    async def _steps(self) -> list[str]:
        """Returns the first difference."""
        place = self._stage.cluster, self._stage.folder
        for step in self._story.steps:
            self._rendered |= step.number not in self._story.broken
            title = f"step {step.number}, through the {step.through}"
            if lines := await self._both(title, self._ours.take(step), self._helm.take(step, *place)):
                return lines
            # What is Ready stays Ready when it is applied again, and remains equal to what Helm has left.
            if self._helm.outcome == DONE and (lines := await self._both("reapply", self._ours.reapply(step))):
                return lines
        self._deleted = True
        lines = await self._both("delete", self._ours.delete(hooks=True), self._helm.delete(*place, hooks=True))
        if lines or self._helm.outcome != FAILED:
            return lines
        return await self._both("skip hooks", self._ours.delete(hooks=False), self._helm.delete(*place, hooks=False))

    async def _both(self, title: str, *actions: Awaitable[None]) -> list[str]:
        """Waits until the Component is where Helm has ended. What it does too late shows in the next step."""
        for action in actions:
            await action
        self._history.append(f"{title}: {self._helm.outcome}")
        began = changed = time.monotonic()
        last = None
        while True:
            now, state = time.monotonic(), (len(self._stage.journal.changes[self._ours.namespace]), self._ours.status)
            changed, last = changed if state == last else now, state
            beyond = len(self._runs(self._ours)) > len(self._runs(self._helm))
            hopeless = beyond or now > min(changed + QUIET, began + 2 * PATIENCE)
            if hopeless or self._ours.outcome == self._helm.outcome:
                views = await self._view(self._helm), await self._view(self._ours)
                lines = list(unified_diff(*views, "Helm", "Component", n=100, lineterm=""))
                if hopeless or not lines:
                    return lines
            await asyncio.sleep(0.3)

    def _runs(self, side: Side) -> list[str]:
        return [
            f"runs {stable_name(run.owner, run.pod)}={text_of(run.pod)}: {'killed' if run.killed else run.code}"
            for run in self._stage.node.ran(side.namespace)
        ]

    async def _view(self, side: WithHelm | WithComponent) -> list[str]:
        """Returns all that is compared: the hooks since the first step, and the present objects."""
        past = self._stage.journal.past(side.namespace)
        lines = [f"outcome: {side.outcome}", *self._runs(side)]
        for number, (text, beside) in enumerate(past.hooks):
            seen = (f"{key}={one}" for key, one in beside.items() if key not in self._helm.forgotten.get(number, ()))
            lines.append(f"{text}, beside: {', '.join(seen)}")
        for key, item in sorted(past.objects.items()):
            creations = "" if is_hook(item) else f", created {past.creations[key]} times"
            creations += f", rolled out {past.rollouts[key]} more" if past.rollouts[key] else ""
            lines.append(f"has {key}{creations}: {_shown(item)}" if lasting(item) else f"still has {key}")
        if self._story.defines and differences.compares_definitions(rendered=self._rendered, deleted=self._deleted):
            widgets = await self._stage.kube.get(f"/apis/{side.namespace}.example.org/v1/widgets")
            found = [text_of(entry) for entry in widgets.json()["items"]] if widgets.is_success else "no definition"
            lines.append(f"has Widgets: {found}")
        return lines

    def _report(self, lines: list[str]) -> str:
        files = files_of(self._story, self._ours.namespace, 0)
        return "\n".join(
            [
                f"Seed {self._story.seed}{', with kills,' if self._story.kills else ''} differs. The chart:",
                *(f"--- {name}\n{text.rstrip()}" for name, text in files.items()),
                "\nThe history, with Helm's outcomes:",
                *self._history,
                f"\nHelm says: {self._helm.message}\nThe Component says: {self._ours.message}\n",
                *lines,
            ]
        )


def _shown(item: Object) -> str:
    meta = item["metadata"]
    marks = differences.without_marks(meta["labels"] | meta["annotations"])
    return f"{progress(item)} {marks} {item.get('data', '')} {meta.get('finalizers', '')}".strip()


def _definition(side: Side) -> str:
    return f"{PATHS['CustomResourceDefinition']}/widgets.{side.namespace}.example.org"


async def _create_namespace(kube: AsyncClient, name: str) -> None:
    """No Pod is admitted until the Namespace has its service account."""

    async def usable() -> bool:
        return (await kube.get(f"/api/v1/namespaces/{name}/serviceaccounts/default")).is_success

    (await kube.post(PATHS["Namespace"], json={"metadata": {"name": name}})).raise_for_status()
    await until(usable, lambda: f"{name} has no service account")
