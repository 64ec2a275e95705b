"""Plays the history of one seed in virtual time, and compares the plan of each commit with what happens."""

from __future__ import annotations

import asyncio
import json
from collections.abc import Iterator
from contextlib import AsyncExitStack
from functools import partial
from pathlib import Path
from tempfile import TemporaryDirectory

from hooks.common.clock import seeded_random
from tests.properties.driver.replicas import Replicas
from tests.properties.driver.result import Result, ViolationError, until_no_problem
from tests.properties.driver.traffic import Traffic
from tests.properties.removal_campaign.checker import Checker, owner_of
from tests.properties.removal_campaign.repository import (
    NOBODY,
    ROOT,
    Obstacle,
    files_of,
    kind_of,
    manifest_of,
    owned_by,
)
from tests.properties.removal_campaign.stories import INPUT, Answer, ByHand, Commit, History, Step, draw_history
from tests.support.artifacts import ArtifactServer, FakeSourceController, pack
from tests.support.component.commands import Commands, fake_host
from tests.support.component.git_team import REPOSITORY
from tests.support.component.running import ComponentSystem, controllers_with_flux, running_components
from tests.support.kinds import collection_pattern
from tests.support.offline import write_files
from tests.support.system import PLURALS, System, running_system
from tests.support.types import Object

WATCH_TIME = 45.0
"""Seconds for which a step is watched after all that is due has happened. A removal waits at most 30 s for a clock."""
LONG_TIME = 1300.0
"""Seconds without an answer. They exceed two routine passes of each Component."""
STUCK_TIME = 300.0
"""Seconds after which something that is due counts as stuck."""
DOWNTIME = 45.0
QUOTA_RESPONSE = {"status": 400, "body": {"errors": [{"field": "Quota", "message": "The limit has been reached"}]}}


async def run_seed(seed: int, history: History | None = None) -> Result:
    history = history or draw_history(seed)
    result = Result(seed, f"{history.story}, prune: {history.policy or 'default'}")
    result.statistics = f"{len(history.steps)} steps"
    result.counts[f"story {history.story}"] += 1
    entries = (entry for step in history.steps if isinstance(step, Commit) for entry in step.repository.values())
    cloud_kinds = {entry.manifest["kind"] for entry in entries} & PLURALS.keys()
    async with AsyncExitStack() as stack:
        cluster = await stack.enter_async_context(running_components(controllers=controllers_with_flux, prune=""))
        cluster.start_hooks = partial(cluster.start_hooks, prune="")
        cloud = None
        if cloud_kinds:
            options = {"kinds": cloud_kinds, "environ": {"ARUBA_KIND_GROUPS": "databases"}}
            cloud = await stack.enter_async_context(running_system(kubernetes=cluster.api, **options))
        team = Team(cluster, cloud, Checker(history.policy, result), result)
        stack.callback(team.replicas.stop)
        await team.flux.install()
        try:
            for step in history.steps:
                await team.take(step)
                if result.problems:
                    break
        except ViolationError as error:
            result.problems.append(str(error))
        result.digest = team.traffic.digest
        result.check_operator_log(cluster.log)
    return result


class Team:
    """Takes the steps of a history. `cloud` is the system of the Aruba operator, if the history needs it."""

    def __init__(self, cluster: ComponentSystem, cloud: System | None, checker: Checker, result: Result) -> None:
        self._user = cluster.user()
        self.flux = FakeSourceController(self._user, ArtifactServer(cluster.net))
        self.replicas = Replicas(cluster, seeded_random(result.seed))
        self.traffic = Traffic(cluster.net)
        self._commands = Commands(self._user, fake_host(cluster.net))
        self._cloud = cloud
        self._checker = checker
        self._result = result
        self._is_at_rest = False
        cluster.api._store.observers.insert(0, checker.observe)

    async def take(self, step: Step) -> None:
        self._checker.deleted.clear()
        if isinstance(step, Commit):
            await self._commit(step)
        elif isinstance(step, ByHand):
            self._result.log(f"apply {step.manifest['metadata']['name']} by hand")
            self._checker.note_by_hand(owned_by(NOBODY, step.manifest))
            await self._user.apply(step.manifest)
        elif isinstance(step, Obstacle):
            self._result.log(f"end {step}")
            self._checker.ended_obstacles.add(step)
            await (self._user.apply(INPUT) if step is Obstacle.INPUT else self._cloud.admin("DELETE", "faults"))
            await self._come_to_rest()
        elif self._checker.questions():
            await self._answer(step)

    async def _answer(self, answer: Answer) -> None:
        self._result.log(f"answer about {', '.join(sorted(self._checker.questions()))}: {answer}")
        self._result.counts[f"answer: {answer}"] += 1
        if answer is Answer.NONE:
            await asyncio.sleep(LONG_TIME)
        else:
            self._checker.note_answer(answer)
            output = await self._commands.run(f"component confirm --all {answer}")
            if output.code:
                raise ViolationError(f"the answer was refused: {output.stderr}{output.stdout}")
        await self._come_to_rest()

    async def _commit(self, commit: Commit) -> None:
        self._result.log(f"commit: {commit.title}")
        checker, files = self._checker, files_of(commit.repository)
        plan = await self._plan(files) if self._is_at_rest and not commit.is_hurried else None
        before, old_obstacles, old_root = dict(checker.live), checker.obstacles(), checker.wanted.get(ROOT)
        checker.note_commit(commit)
        if Obstacle.QUOTA in checker.obstacles() - old_obstacles:
            refused = next(key for key, entry in commit.repository.items() if entry.obstacle is Obstacle.QUOTA)
            creates = {"method": "POST", "path": collection_pattern(kind_of(refused))}
            await self._cloud.inject_faults({"match": creates, "then": QUOTA_RESPONSE})
        await self.flux.publish(REPOSITORY.name, pack(files), f"v{len(self._result.timeline)}")
        root = commit.repository[ROOT]
        if old_root is None or (root.owner == NOBODY and root.manifest != old_root.manifest):
            await self._user.apply(manifest_of(commit.repository, ROOT))
        if commit.kill_at_write:
            await self._kill_webhooks(commit.kill_at_write)
        if commit.is_hurried:
            self._is_at_rest = False
            await asyncio.sleep(1.0)
            return
        await self._come_to_rest(WATCH_TIME if old_root else 0.0)
        if plan:
            is_foreseeable = checker.obstacles() - {Obstacle.INPUT} <= old_obstacles
            self._result.problems += (f"plan: {text}" for text in self._compare(plan, before, is_foreseeable))

    async def _kill_webhooks(self, at_write: int) -> None:
        for _ in range(at_write):
            await self.traffic.wait_for("patch", within=5.0)
        self._result.log("  the webhooks are killed")
        await self.replicas.restart(DOWNTIME)

    async def _come_to_rest(self, watch_time: float = WATCH_TIME) -> None:
        await asyncio.sleep(5.0)
        await until_no_problem(self._checker.find_unfinished, within=STUCK_TIME)
        await asyncio.sleep(watch_time)
        await until_no_problem(self._checker.find_unfinished, within=STUCK_TIME)
        self._checker.check_held_objects()
        self._is_at_rest = True

    async def _plan(self, files: dict[str, str]) -> Object:
        with TemporaryDirectory() as checkout:
            write_files(Path(checkout), files)
            output = await self._commands.run(f"component plan {checkout} -o json")
        if not output.stdout:
            raise ViolationError(f"plan has failed: {output.stderr}")
        return json.loads(output.stdout)["component"]

    def _compare(self, plan: Object, before: dict[str, Object], is_foreseeable: bool) -> Iterator[str]:
        """Yields the differences.

        A planned deletion may wait for a new manifest that does not become ready, which no plan can know. The same
        holds for a child whose plan is unknown, because somebody else may yet create its input.
        """
        checker = self._checker
        changes = [change for component in plan["components"] for change in component["changes"]]
        is_fully_planned = not any(component["unknown"] for component in plan["components"])
        for key, old in before.items():
            own = [change for change in changes if f"{change['kind']}/{change['name']}" == key]
            actions = {change["action"] for change in own if "waits until" not in str(change["remarks"])}
            said = "; ".join(f"{change['action']} {change['remarks']}" for change in own) or "nothing"
            if key in checker.deleted:
                if "delete" not in actions and owner_of(old) != NOBODY:
                    yield f"{key} was deleted, but the plan says {said}"
            elif "delete" in actions:
                if is_foreseeable and is_fully_planned:
                    yield f"{key} was not deleted, but the plan says {said}"
            elif is_foreseeable:
                owner = owner_of(checker.live[key])
                if ("adopt" in actions) != (owner not in (NOBODY, owner_of(old))):
                    yield f"{key} belongs to {owner}, but the plan says {said}"
        problems = [problem for component in plan["components"] for problem in component["problems"]]
        if problems and not (checker.obstacles() or checker.has_open_deletion()):
            yield f"all is Ready, but the plan says {problems[0]}"
