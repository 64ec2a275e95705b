"""One run of a drill with one tool: the commits that it makes, and the observations that it records.

Drills use these kinds of step:

| Step | Waits | Recorded | Compared with Flux |
|---|---|---|---|
| `wait_for` | until the state is reached, or the run fails | no | no |
| `expect` | until the state is reached, or the patience ends | yes | yes |
| `check` | no | yes | yes |
| `expect_of_ours` | as `expect` does, but only for a Component | yes | no |
| `note_held` | no | yes, and a Component must not have the state | no |

`check` and `note_held` show that something does not happen, so they follow a wait for the tool's result. Use them only
for states that must not change during the whole step. A slow machine then cannot make them fail.
"""

from __future__ import annotations

import time
from collections.abc import Iterable, Mapping, Sequence
from contextlib import suppress
from typing import NamedTuple

import yaml

from comparisons.incidents.conditions import APP, Condition, has_result, is_ready
from comparisons.incidents.manifests import in_namespace
from comparisons.incidents.namespace import DrillNamespace, poll_pause
from comparisons.incidents.repository import DrillRepository
from comparisons.incidents.sides import Components, Options, Side
from tests.support.types import Object
from tests.support.waiting import until

CHART = "{apiVersion: v2, name: app, version: 1.0.0}"


class Observation(NamedTuple):
    text: str
    is_met: bool
    is_expected: bool = True
    """The value that `is_met` must have for a Component."""
    is_compared: bool = True
    messages: str = ""
    """What the applications reported at that time."""


class Run:
    def __init__(self, side: Side, namespace: DrillNamespace, repository: DrillRepository, patience: float) -> None:
        """`patience` is the time in seconds after which an expected state counts as not reached."""
        self.side = side
        self.namespace = namespace
        self.observations: list[Observation] = []
        self.as_chart = side.DEPLOYS_CHARTS
        """Whether the manifests are committed as the templates of a chart, which a Kustomization cannot deploy."""
        self.repository = repository
        self._patience = patience
        self._files: dict[str, str] = {}
        self._applications: list[str] = []

    async def install(self, *objects: Object, **options: object) -> None:
        """Makes the first commit, creates the application with these `Options`, and waits until it is Ready."""
        await self.commit(*objects)
        await self.create_application(APP, **options)

    async def create_application(self, name: str, **options: object) -> None:
        """Creates the application for a folder, and waits until it is Ready."""
        await self.start_application(name, **options)
        await self.wait_for(is_ready(name))

    async def start_application(self, name: str, **options: object) -> None:
        self._applications.append(name)
        await self.namespace.apply(self.side.application(name, Options(**options)))

    async def commit(self, *objects: Object, **other_folders: Iterable[Object]) -> None:
        """Replaces all manifests. The keywords name the folders of further applications."""
        self._files = {}
        for folder, manifests in {APP: objects, **other_folders}.items():
            self._files |= self._files_of(folder, manifests)
        await self.repository.commit(self._files)

    async def commit_readme(self, text: str) -> None:
        """Makes a commit that changes a file beside the manifests."""
        await self.repository.commit(self._files | {f"{APP}/README.md": text})

    async def commit_broken_template(self, text: str) -> None:
        await self.repository.commit(self._files | {f"{APP}/templates/broken.yaml": text})

    async def commit_and_wait(self, *objects: Object) -> None:
        """Commits, and waits until the application has a result for that commit, whether good or bad."""
        await self.commit(*objects)
        await self.wait_for(has_result())

    async def wait_for(self, *conditions: Condition) -> None:
        """Waits for states without which the drill cannot continue."""
        for condition in conditions:
            await self._until(condition)

    async def expect(self, *conditions: Condition) -> None:
        """Records whether each state is reached."""
        await self._observe_eventually(conditions, is_compared=True)

    async def expect_of_ours(self, *conditions: Condition) -> None:
        """Records whether each state is reached, for what a Kustomization does not promise."""
        if isinstance(self.side, Components):
            await self._observe_eventually(conditions, is_compared=False)

    async def check(self, *conditions: Condition, is_expected: bool = True) -> None:
        """Records whether each state is present now. `is_expected=False` marks a known limit of Components."""
        for condition in conditions:
            await self._observe(condition, is_expected=is_expected)

    async def note_held(self, condition: Condition) -> None:
        """Records a state that a Component holds back by design, so that the table shows the difference."""
        await self._observe(condition, is_expected=False, is_compared=False)

    async def _observe_eventually(self, conditions: Sequence[Condition], *, is_compared: bool) -> None:
        end = time.monotonic() + self._patience
        for condition in conditions:
            is_met = False
            with suppress(_NotReached):
                await self._until(condition, within=end - time.monotonic())
                is_met = True
            await self._record(Observation(condition.text, is_met, is_compared=is_compared))

    async def _observe(self, condition: Condition, **fields: bool) -> None:
        is_met = await condition.is_met(self.namespace, self.side)
        await self._record(Observation(condition.text, is_met, **fields))

    async def _record(self, observation: Observation) -> None:
        if observation.is_met != observation.is_expected:
            observation = observation._replace(messages=await self._read_messages())
        self.observations.append(observation)

    async def _until(self, condition: Condition, **limit: float) -> None:
        async def fail() -> None:
            raise _NotReached(f"gave up waiting until {condition.text}\n{await self._read_messages()}")

        await until(lambda: condition.is_met(self.namespace, self.side), every=poll_pause, describe=fail, **limit)

    async def _read_messages(self) -> str:
        lines = []
        for name in self._applications:
            report = await self.side.report(name)
            lines.append(f"{name} is {report.progress.name}: {report.message}")
        return "\n".join(lines)

    def _files_of(self, folder: str, objects: Iterable[Object]) -> Mapping[str, str]:
        text = yaml.safe_dump_all(in_namespace(obj, self.namespace.name) for obj in objects)
        if self.as_chart:
            return {f"{folder}/Chart.yaml": CHART, f"{folder}/templates/all.yaml": text}
        return {f"{folder}/all.yaml": text}


class _NotReached(AssertionError):
    """The time for a state has ended. A failed request raises another error, and is not recorded as an observation."""
