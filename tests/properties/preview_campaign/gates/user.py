"""Commits, approves, rolls back, restores and disturbs at random. In the end, the last commit must run."""

from __future__ import annotations

import asyncio
import json
import re

from hooks.common.clock import Random
from hooks.common.kube_types.conditions import ready_condition
from hooks.common.kube_types.objects import dig
from hooks.component.model.names import APPROVE, RECONCILE_AT, ROLLBACK
from tests.properties.driver.result import Result, ViolationError
from tests.properties.preview_campaign.environment import Environment
from tests.properties.preview_campaign.gates.approvers import PIPELINE, Approvers
from tests.properties.preview_campaign.gates.audit import Auditor
from tests.properties.preview_campaign.gates.judge import TIMEOUT, Judge
from tests.properties.preview_campaign.gates.passwords import Passwords, is_distinctive, read_password
from tests.properties.preview_campaign.gates.printed import Approval, PrintedText
from tests.properties.preview_campaign.gates.repository import CHILD, NAME, SOURCE, VERSION, Shape, Version, files_of
from tests.properties.preview_campaign.gates.restore import restore_cluster
from tests.properties.preview_campaign.gates.unapproved import InputChanger
from tests.properties.preview_campaign.gates.windows import WINDOW_PERIOD, has_window
from tests.support.artifacts import pack
from tests.support.component.user import component, secret
from tests.support.types import Object

PAUSES = (0, 0.02, 0.1, 0.5, 3, 3, 10, 10, 40, 130)
RELEASE_TIME = 100.0
"""Seconds in which a release ends, also after an outage."""
ROTATION_TIME = 40.0
"""Seconds in which a new password is noticed and applied."""


class GateUser:
    def __init__(self, env: Environment, rules: Object, shape: Shape, rng: Random, result: Result) -> None:
        self._env = env
        self._admin = env.admin
        self._judge = Judge(env.admin.clock, result, rules)
        self._printed = PrintedText(env.admin.clock, result)
        self._passwords = Passwords(rng, result)
        self._approvers = Approvers(env, rng, result, self._note_approval)
        self._auditor = Auditor(env, self._printed, result)
        if rules.get("approval"):
            self._printed.gated.add(NAME)
        for judge in (self._judge, self._printed, self._passwords):
            env.watch(judge.record)
        self._shape = shape
        self._rng = rng
        self._result = result
        self._versions: list[Version] = []
        self._head = Version(0)
        self._commits = 0
        rollback = {"history": 5, "automatic": rng.random() < 0.5}
        spec = {
            "valuesFrom": [{"name": "values"}],
            "rollback": rollback,
            "timeout": f"{TIMEOUT}s",
            "requeueInterval": "80s",
        }
        self._manifest = component(NAME, sourceRef=SOURCE.ref, path=NAME, release=rules, **spec)

    async def run(self, steps: int, *, has_inputs: bool) -> None:
        """With `has_inputs`, the history ends with changes of Secrets and lookups."""
        await self.rotate()
        self._head = self._draw_version("1s")
        self._judge.committed(self._head.number)
        files = files_of(self._shape, self._head)
        self._auditor.committed("v0", files)
        await self._env.flux.publish(SOURCE.name, pack(files), "v0")
        await self._admin.apply(self._manifest)
        await self._release_head()
        actions = {
            self.commit: 6,
            self.commit_same: 2,
            self.revert: 2,
            self.commit_broken: 1,
            self.approve: 8,
            self.approve_and_overtake: 3,
            self.approve_now: 2,
            self.repeat_approval: 1,
            self.try_to_open: 2,
            self.rotate: 1,
            self.rotate_while_waiting: 4,
            self.restore: 2,
            self.reconcile: 1,
            self.delete_object: 1,
            self.roll_back: 1,
            self.roll_back_while_waiting: 1,
            self.crash: 4,
        }
        for action in self._rng.choices(list(actions), list(actions.values()), k=steps):
            self._result.log(f"STEP {action.__name__}")
            await action()
            await asyncio.sleep(self._rng.choice(PAUSES))
        await self._check_running()
        await self._push(self._draw_version("1s")._replace(has_inputs=has_inputs))
        await self._release_head()
        if has_inputs:
            await self._change_inputs()
        await self._auditor.check(NAME, self._judge.rules)
        if self._judge.rules.get("approval"):
            await self._auditor.check_annotation_is_removed(NAME)

    async def _change_inputs(self) -> None:
        password = self._passwords.current
        changer = InputChanger(self._env, self._judge, self._result, password, self._commit_dormant, self._release_head)
        await changer.run(self._shape, self._rng, steps=2)

    async def _commit_dormant(self, word: str) -> None:
        await self._push(self._head._replace(dormant_words=(*self._head.dormant_words, word)))

    def _draw_version(self, takes: str) -> Version:
        has_volume = self._rng.random() < 0.6
        has_script = self._rng.random() < 0.5
        self._versions.append(Version(len(self._versions) + 1, takes, has_volume, has_script))
        return self._versions[-1]

    async def _push(self, version: Version, *, is_broken: bool = False) -> None:
        self._head, self._commits = version, self._commits + 1
        self._result.log(f"commit {self._commits}: {version}")
        self._judge.committed(version.number)
        files = files_of(self._shape, version, self._commits, is_broken=is_broken)
        self._auditor.committed(f"v{self._commits}", files)
        await self._env.flux.release(SOURCE, f"v{self._commits}", pack(files))
        await self._env.flux.fetch(SOURCE)

    async def commit(self) -> None:
        await self._push(self._draw_version(self._rng.choice(("1s", "1s", "1s", "20s", "never"))))

    async def commit_same(self) -> None:
        await self._push(self._head)

    async def revert(self) -> None:
        await self._push(self._rng.choice(self._versions[-3:]))

    async def commit_broken(self) -> None:
        await self._push(self._head, is_broken=True)

    async def approve(self, *, is_urgent: bool = False) -> bool:
        return await self._approvers.approve(NAME, is_urgent=is_urgent)

    def _note_approval(self, approval: Approval) -> None:
        """The judge learns the version from the commit that the command has named."""
        if is_distinctive(approval.text):
            self._result.fail(f"confirm has printed a password: {approval.text}")
        self._printed.approved(approval)
        self._judge.volume_may_go |= bool(approval.losses)
        found = re.search(r"The release of v(\d+) waits", " ".join(approval.text.split()))
        number = self._judge.version_of_commit(int(found[1])) if found else 0
        self._judge.approved(number, passes_window=approval.is_urgent)

    async def approve_now(self) -> None:
        await self.approve(is_urgent=True)

    async def approve_and_overtake(self) -> None:
        await self.commit()
        await asyncio.sleep(8)
        if await self.approve(is_urgent=self._rng.random() < 0.5):
            await asyncio.sleep(self._rng.choice((0, 0.005, 0.015, 0.03, 0.06, 0.2, 5)))
            await asyncio.gather(self.commit(), *([self.crash()] if self._rng.random() < 0.5 else []))
            self._result.counts["commits that overtake an approval"] += 1

    async def repeat_approval(self) -> None:
        """Writes an earlier approval again. It can only cover what was approved then, and has not been released."""
        if self._printed.approvals:
            earlier = self._rng.choice(self._printed.approvals)
            repeated = earlier._replace(by=PIPELINE, time=self._admin.clock.monotonic(), is_urgent=False)
            self._printed.approvals.append(repeated)
            await self._annotate({APPROVE: earlier.token})

    async def try_to_open(self) -> None:
        """Removes the gate from the spec for a while, and applies the waiting token with the manifest.

        A restore in that time must keep the earlier rules.
        """
        await self.commit()
        await asyncio.sleep(8)
        token = dig(await self._admin.live("Component", NAME), "status", "gate", "waiting", "token")
        spec = {name: value for name, value in self._manifest["spec"].items() if name != "release"}
        metadata = {"name": NAME, "annotations": {APPROVE: f"{token},now"}}
        await self._admin.apply(self._manifest | {"spec": spec, "metadata": metadata})
        await asyncio.sleep(20)
        if self._rng.random() < 0.5:
            await self.restore()
        await self._admin.apply(self._manifest)

    async def rotate(self) -> None:
        await self._admin.apply(secret("values", values=json.dumps({"password": self._passwords.draw()})))

    async def rotate_while_waiting(self) -> None:
        """The running release gets the password without its hooks, and an approval for the next window remains."""
        await self.commit()
        await asyncio.sleep(20)
        rules, now = self._judge.rules, self._admin.clock.monotonic()
        is_closed = not has_window(rules, now, now + ROTATION_TIME + 1)
        if is_closed and rules.get("approval"):
            await self.approve()
            await asyncio.sleep(1)
        before = await self._condition()
        is_waiting = before["status"] == "True" and before["reason"].startswith("Waiting")
        if not (is_waiting and (is_closed or before["reason"] == "WaitingForApproval")):
            return
        old, hooks = await self._read_password(), self._judge.started_hooks
        await self.rotate()
        await asyncio.sleep(ROTATION_TIME)
        if self._judge.started_hooks != hooks:
            raise ViolationError("a new password has run hooks, although a release waits")
        await self._check_rotation(old, is_approved=before["reason"] == "WaitingForWindow")

    async def _find_waiting_secret(self) -> str:
        """After a restore, the digests of the input Secrets are unknown. The status then names the rendered one."""
        passed = dig(await self._admin.live("Component", NAME), "status", "gate", "passed", "inputSecrets")
        return "default/values" if passed else "default/password"

    async def _check_rotation(self, old: str, *, is_approved: bool) -> None:
        """A short password may occur in a text by chance. If it must wait for that reason, the status says so."""
        new, condition = self._passwords.current, await self._condition()
        if await self._read_password() == new:
            self._result.counts["passwords that pass a waiting release"] += 1
            if is_approved and "waits for an approval" in condition["message"]:
                raise ViolationError(f"a new password has ended the approval: {condition['message']}")
        elif is_distinctive(old) and is_distinctive(new):
            raise ViolationError(f"the new password waits behind a release: {condition['message']}")
        elif await self._find_waiting_secret() in condition["message"]:
            self._result.log(f"{new!r} waits to replace {old!r}")
            self._result.counts["short passwords that wait"] += 1
        else:
            raise ViolationError(f"the new password waits, but its Secret is not named: {condition['message']}")

    async def restore(self) -> None:
        await restore_cluster(self._env)
        self._env.replicas.add()
        await asyncio.sleep(10)
        self._result.counts["restores"] += 1

    async def reconcile(self) -> None:
        await self._annotate({RECONCILE_AT: str(self._admin.clock.monotonic())})

    async def delete_object(self) -> None:
        if await self._admin.get("ConfigMap", "first"):
            await self._admin.delete("ConfigMap", "first")

    async def roll_back(self) -> None:
        history = dig(await self._admin.live("Component", NAME), "status", "history") or ()
        if history:
            await self._annotate({ROLLBACK: f"{self._rng.choice(history)['revision']}@{self._commits}"})

    async def roll_back_while_waiting(self) -> None:
        """The status must list what the waiting release changes after the rollback, because approvers rely on that."""
        await self.commit()
        await asyncio.sleep(8)
        await self.roll_back()
        await asyncio.sleep(RELEASE_TIME)
        status = (await self._admin.live("Component", NAME))["status"]
        changes = dig(status, "gate", "waiting", "changes")
        if not (changes and dig(status, "operation", "rollback")):
            return
        is_listed = any("default/settings" in line for line in changes)
        text = dig(await self._admin.get("ConfigMap", "settings"), "data", "text")
        if is_listed != (text != self._head.settings):
            raise ViolationError(f"the cluster has {text} and {self._head.settings} waits, but the list is {changes}")
        self._result.counts["lists after a rollback"] += 1

    async def crash(self) -> None:
        await self._env.replicas.restart(self._rng.choice((0.1, 5, 60)), at_once=self._rng.random() < 0.7)
        self._env.replicas.add()
        self._result.counts["crashes"] += 1

    async def _annotate(self, annotations: Object) -> None:
        await self._approvers.annotate(NAME, annotations)

    async def _condition(self) -> Object:
        return ready_condition(await self._admin.live("Component", NAME))

    async def _read_password(self) -> str:
        live = await self._admin.get("Secret", "password")
        return read_password(live) if live else ""

    async def _release_head(self) -> None:
        """Approves once, and again after a rollback, and waits for a window. Then the last commit must run."""
        await asyncio.sleep(20)
        if self._judge.rules.get("approval") and not await self.approve():
            raise ViolationError(f"nothing can be approved: {await self._describe()}")
        deadline = self._admin.clock.monotonic() + RELEASE_TIME + WINDOW_PERIOD
        rollbacks = self._result.counts["rollbacks"]
        while problem := await self._find_unreleased():
            if self._result.counts["rollbacks"] > rollbacks:
                await self._release_head()
                return
            if self._admin.clock.monotonic() > deadline:
                raise ViolationError(f"version {self._head.number} is stuck at {problem}: {await self._describe()}")
            await asyncio.sleep(10)

    async def _find_unreleased(self) -> str:
        expected = {"first": self._head.number, "last": self._head.number}
        live = {name: await self._admin.get("ConfigMap", name) for name in ("first", "last", CHILD)}
        found = {name: int(dig(live[name], "metadata", "annotations", VERSION) or 0) for name in expected}
        texts = {"password": self._passwords.current}
        texts |= {CHILD: f"files {self._head.number}, spec {self._head.number}"} if self._shape.has_child else {}
        found_texts = {name: dig(live.get(name), "data", "text") for name in texts}
        found_texts["password"] = await self._read_password()
        is_released = (found, found_texts) == (expected, texts) and not self._env.observer.unready()
        return "" if is_released else f"{found} {found_texts}"

    async def _check_running(self) -> None:
        """A release that has begun has reached its last wave, unless its Deployment never becomes ready."""
        await asyncio.sleep(RELEASE_TIME)
        running = self._judge.running
        await asyncio.sleep(RELEASE_TIME)
        if running != self._judge.running or self._versions[running - 1].takes == "never":
            return
        for name in ("first", "last"):
            found = dig(await self._admin.get("ConfigMap", name), "metadata", "annotations", VERSION)
            if found != str(running):
                raise ViolationError(f"version {running} has begun, but {name} has {found}: {await self._describe()}")

    async def _describe(self) -> str:
        return "; ".join(self._env.observer.message(f"Component default/{name}") for name in (NAME, CHILD))
