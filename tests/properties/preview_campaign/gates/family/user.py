"""Commits to a family, and approves late, in part or in any order. In the end, the last commit must run."""

from __future__ import annotations

import asyncio

from hooks.common.clock import Random
from tests.properties.driver.result import Result, ViolationError, until_no_problem
from tests.properties.preview_campaign.environment import Environment
from tests.properties.preview_campaign.gates.approvers import Approvers
from tests.properties.preview_campaign.gates.audit import BEFORE_OTHER, OUTSIDE_WINDOW, Auditor
from tests.properties.preview_campaign.gates.family.judge import WAITING_REASONS, FamilyJudge
from tests.properties.preview_campaign.gates.family.repository import (
    DB,
    GATES,
    ROOT,
    TEAM,
    TIMEOUT,
    WEB,
    App,
    Commit,
    Shape,
    files_of,
    root_manifest,
)
from tests.properties.preview_campaign.gates.printed import Approval, PrintedText
from tests.properties.preview_campaign.gates.repository import SOURCE
from tests.properties.preview_campaign.gates.restore import restore_cluster
from tests.properties.preview_campaign.gates.writes import MAIN, mark, marks_of
from tests.support.artifacts import pack

REACTION_TIME = 8.0
"""Seconds in which all Components have read a commit, or a release ends."""
ABSENCES = (TIMEOUT + 5, TIMEOUT + 5, TIMEOUT + 40)
"""Seconds without an approver. A parent would time out in each, and roll back in the longest."""
STUCK_TIME = 180.0
"""Seconds for all approvals, and for the pruning that follows the last release within about a minute."""


class FamilyUser:
    def __init__(self, env: Environment, shape: Shape, rng: Random, result: Result) -> None:
        self._env = env
        self._shape = shape
        self._rng = rng
        self._result = result
        self._printed = PrintedText(env.admin.clock, result)
        self._judge = FamilyJudge(result, self._printed.gated)
        self._approvers = Approvers(env, rng, result, self._note_approval)
        self._auditor = Auditor(env, self._printed, result)
        env.watch(self._printed.record)
        env.watch(self._judge.record)
        apps = {DB: App(DB, self._draw_gate()), WEB: App(WEB, rng.choice(("", self._draw_gate())))}
        self._head = Commit(apps, volume_folder=rng.choice((DB, WEB)), page_folder=rng.choice((DB, WEB)))
        self._number = 0
        """The number of the next commit."""
        self._takers: set[str] = set()
        """The Components that take over objects. They may need an approval without having a gate."""

    async def run(self, steps: int) -> None:
        if self._shape.team_gate:
            self._printed.gated.add(TEAM)
        await self._push(self._head)
        await self._env.admin.apply(root_manifest())
        await self.release_all()
        commits = {
            self.change_app: 1,
            self.rename_shared: 4,
            self.add_child: 2,
            self.move: 4,
            self.move_to_broken_app: 1,
            self.rename_app: 3,
            self.release_hotfix: 2,
        }
        reactions = {self.approve_one: 5, self.stay_away: 4, self.restore: 1, self.crash: 1, self.release_all: 1}
        for commit in self._rng.choices(list(commits), list(commits.values()), k=steps):
            following = self._rng.choices(list(reactions), list(reactions.values()), k=self._rng.randint(0, 2))
            for action in (commit, *following):
                self._result.log(f"STEP {action.__name__}")
                self._result.counts[f"family: {action.__name__}"] += 1
                await action()
                await asyncio.sleep(REACTION_TIME)
        await self.release_all()
        await self._audit()

    async def change_app(self) -> None:
        folder = self._rng.choice(list(self._head.apps))
        await self._push(self._head.with_app(folder, version=self._number))

    async def rename_shared(self) -> None:
        """Renames some objects in their owner and in their users."""
        names = self._rng.sample(("shared", "service", "note", "address"), self._rng.randint(1, 3))
        await self._push(self._head._replace(**dict.fromkeys(names, self._number)))

    async def add_child(self) -> None:
        folder = next((name for name in ("jobs", "mail") if name not in self._head.apps), None)
        if folder:
            apps = {**self._head.apps, folder: App(folder, self._draw_gate(), self._number)}
            await self._push(self._head._replace(apps=apps, note=self._number))

    async def move(self) -> None:
        """Moves the volume, or a ConfigMap that may change on the way."""
        await self._finish_takeovers()
        head = self._head
        if self._rng.random() < 0.6:
            await self._push(head._replace(volume_folder=self._draw_taker(head.volume_folder)))
            return
        page = self._rng.choice((head.page, self._number, self._number))
        taker = self._draw_taker(head.page_folder)
        await self._push(head._replace(page_folder=taker, page=page, adopts_page=self._rng.random() < 0.4))

    async def move_to_broken_app(self) -> None:
        """The giver is approved while nothing shows that the other Component takes the volume."""
        await self.release_all()
        giver = self._head.volume_folder
        taker = self._draw_taker(giver)
        self._judge.has_broken_commit = True
        await self._push(self._head._replace(volume_folder=taker).with_app(taker, is_broken=True))
        await asyncio.sleep(REACTION_TIME)
        if self._head.name_of(giver) in self._find_waiting():
            await self._approve(self._head.name_of(giver))
        await asyncio.sleep(max(ABSENCES))
        await self._push(self._head.with_app(taker, is_broken=False))
        await asyncio.sleep(REACTION_TIME)
        self._judge.has_broken_commit = False

    async def rename_app(self) -> None:
        """The new Component may lack the gate of the old one, and may have another image."""
        await self._finish_takeovers()
        folder = self._rng.choice((DB, WEB))
        app, name = self._head.apps[folder], f"{folder}-{self._number}"
        version = self._rng.choice((app.version, self._number, self._number))
        self._takers.add(name)
        await self._push(self._head.with_app(folder, name=name, gate=self._rng.choice(("", app.gate)), version=version))

    async def release_hotfix(self) -> None:
        """Releases `web` while the release of its parent or of its dependency goes on waiting."""
        await self.release_all()
        if self._shape.team_gate:
            holder = TEAM
            await self._push(self._head.with_app(WEB, setting=self._number))
        elif self._shape.has_dependency and self._head.apps[DB].gate:
            holder = self._head.name_of(DB)
            await self._push(self._head.with_app(DB, version=self._number))
        else:
            return
        await asyncio.sleep(REACTION_TIME)
        name, hotfix = self._head.name_of(WEB), mark(self._number, WEB + MAIN)
        await self._push(self._head.with_app(WEB, version=self._number))
        await asyncio.sleep(REACTION_TIME)
        if self._is_running(hotfix):
            raise ViolationError(f"{name} has overtaken the waiting release of {holder}")
        await self._approvers.approve(name, is_urgent=True)
        await asyncio.sleep(REACTION_TIME)
        if not self._is_running(hotfix):
            raise ViolationError(f"the hotfix has not passed {holder}: {self._judge.condition_of(name)['message']}")
        if holder not in self._find_waiting():
            raise ViolationError(f"{holder} no longer waits: {self._judge.condition_of(holder)['message']}")
        results = [record["result"] for record in await self._auditor.read_records(name)]
        if results[-1:] != [OUTSIDE_WINDOW if self._head.apps[WEB].gate == "window" else BEFORE_OTHER]:
            raise ViolationError(f"the history of {name} does not show the hotfix: {results}")
        self._result.counts["hotfixes"] += 1

    async def approve_one(self) -> None:
        if waiting := self._find_waiting():
            await self._approve(self._rng.choice(waiting))

    async def stay_away(self) -> None:
        """A parent says that it waits, and holds back no removal that it need not."""
        await asyncio.sleep(self._rng.choice(ABSENCES))
        for name in (ROOT, TEAM) if self._shape.has_team else (ROOT,):
            condition = self._judge.condition_of(name)
            if condition["reason"] not in ("Ready", *WAITING_REASONS):
                self._result.fail(f"{name} is {condition['reason']} during a wait: {condition['message']}")
        notes = [title for title in self._judge.live if title.startswith("ConfigMap default/note-")]
        if notes != [f"ConfigMap default/note-{self._head.note}"]:
            message = self._judge.condition_of(ROOT)["message"]
            self._result.fail(f"the root keeps a ConfigMap that nobody uses: {message}")

    async def restore(self) -> None:
        await restore_cluster(self._env)

    async def crash(self) -> None:
        """Kills the webhooks in the passes that follow an approval."""
        await self.approve_one()
        await asyncio.sleep(self._rng.choice((0.005, 0.02, 0.05, 0.2, 1.1)))
        await self._env.replicas.restart(self._rng.choice((0.1, 5)))

    async def release_all(self) -> None:
        async def approve_and_compare() -> str:
            await self.approve_one()
            differences = "; ".join(self._judge.find_differences(self._shape, self._head))
            return differences and f"commit {self._number - 1} is stuck: {differences}"

        await until_no_problem(approve_and_compare, every=4.0, within=STUCK_TIME)
        self._takers.clear()

    async def _finish_takeovers(self) -> None:
        if self._takers:
            await self.release_all()

    async def _audit(self) -> None:
        gates = {app.name: app.gate for app in self._head.apps.values()}
        for name in self._judge.components:
            await self._auditor.check(name, GATES[gates.get(name, "")])

    def _draw_gate(self) -> str:
        return self._rng.choice(("approval", "approval", "approval", "window"))

    def _draw_taker(self, giver: str) -> str:
        folder = self._rng.choice([folder for folder in self._head.apps if folder != giver])
        self._takers.add(self._head.name_of(folder))
        return folder

    def _is_running(self, main_mark: str) -> bool:
        return any(main_mark in marks_of(obj) for obj in self._judge.live.values())

    def _find_waiting(self) -> list[str]:
        """Returns the Components that wait for an approver."""
        reasons = {name: self._judge.condition_of(name).get("reason") for name in sorted(self._judge.components)}
        return [name for name, reason in reasons.items() if reason in ("WaitingForApproval", "WaitingForWindow")]

    async def _approve(self, name: str) -> None:
        condition = self._judge.condition_of(name)
        if name not in self._printed.gated | self._takers:
            raise ViolationError(f"{name} has no gate and takes nothing over, but says: {condition['message']}")
        await self._approvers.approve(name, is_urgent="the window that opens" in condition["message"])

    def _note_approval(self, approval: Approval) -> None:
        self._judge.check_approval(approval)
        self._printed.approved(approval)

    async def _push(self, commit: Commit) -> None:
        changes = {name: value for name, value in commit._asdict().items() if value != getattr(self._head, name)}
        self._result.log(f"commit {self._number}: {changes or commit}")
        revision, files = f"v{self._number}", files_of(self._shape, commit)
        self._head = commit
        self._number += 1
        self._printed.gated.update(app.name for app in commit.apps.values() if app.gate)
        self._printed.committed()
        self._auditor.committed(revision, files)
        await self._env.flux.publish(SOURCE.name, pack(files), revision)
