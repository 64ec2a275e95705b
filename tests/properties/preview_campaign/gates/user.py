"""Commits, approves, rolls back and disturbs at random. In the end, the last commit must run."""

from __future__ import annotations

import asyncio
import json
import re
from base64 import b64decode

from hooks.cli.objects.object_client import CommandError
from hooks.common.clock import Random
from hooks.common.kube_types.objects import dig
from hooks.component.model.names import APPROVE, RECONCILE_AT, ROLLBACK
from tests.properties.driver.result import Result, ViolationError
from tests.properties.preview_campaign.environment import Environment
from tests.properties.preview_campaign.gates.judge import TIMEOUT, WINDOW_PERIOD, Judge
from tests.properties.preview_campaign.gates.repository import CHILD, NAME, SOURCE, VERSION, Shape, Version, files_of
from tests.properties.preview_campaign.gates.unapproved import InputChanger
from tests.support.artifacts import pack
from tests.support.component.user import component, secret
from tests.support.types import Object

PAUSES = (0, 0.02, 0.1, 0.5, 3, 3, 10, 10, 40, 130)
RELEASE_TIME = 100.0
"""Seconds in which a release ends, also after an outage."""


class GateUser:
    def __init__(self, env: Environment, judge: Judge, shape: Shape, rng: Random, result: Result) -> None:
        self._env = env
        self._admin = env.admin
        self._judge = judge
        self._shape = shape
        self._rng = rng
        self._result = result
        self._versions: list[Version] = []
        self._head = Version(0)
        self._commits = 0
        self._password = 0
        self._old_approvals: list[str] = []
        rollback = {"history": 5, "automatic": rng.random() < 0.5}
        spec = {
            "valuesFrom": [{"name": "values"}],
            "rollback": rollback,
            "timeout": f"{TIMEOUT}s",
            "requeueInterval": "80s",
        }
        self._manifest = component(NAME, sourceRef=SOURCE.ref, path=NAME, release=judge.rules, **spec)

    async def run(self, steps: int) -> None:
        await self.rotate()
        self._head = self._draw_version("1s")
        self._judge.committed(self._head.number)
        await self._env.flux.publish(SOURCE.name, pack(files_of(self._shape, self._head)), "v0")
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
            self.try_to_open: 1,
            self.rotate: 1,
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
        await self._finish()
        password = f"password-{self._password}"
        changer = InputChanger(self._env, self._judge, self._result, password, self._commit_dormant, self._release_head)
        await changer.run(self._shape, self._rng, steps=2)

    async def _commit_dormant(self, word: str) -> None:
        await self._push(self._head._replace(dormant_words=(*self._head.dormant_words, word)))

    def _draw_version(self, takes: str) -> Version:
        self._versions.append(Version(len(self._versions) + 1, takes, has_volume=self._rng.random() < 0.6))
        return self._versions[-1]

    async def _push(self, version: Version, *, is_broken: bool = False) -> None:
        self._head, self._commits = version, self._commits + 1
        self._result.log(f"commit {self._commits}: {version}")
        self._judge.committed(version.number)
        files = files_of(self._shape, version, self._commits, is_broken=is_broken)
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

    async def approve(self, answer: str = "--yes") -> bool:
        """The judge learns the version from the plan that the command has shown, and before the answer is written."""
        review = await self._confirm("--dry-run")
        if not (review and review["release"]):
            return False
        found = re.search(r"app:\d+ → example.org/app:(\d+)", json.dumps(review["release"]["plan"], ensure_ascii=False))
        number = self._number_of_commit(review["message"])
        if found and int(found[1]) != number:
            raise ViolationError(f"confirm shows version {found[1]} for the commit with version {number}")

        async def note_answer(_method: str, options: Object) -> None:
            if "dryRun" in str(options):
                return
            if review["release"]["approval"] not in str(options):
                raise CommandError("the user stops, because the command shows another plan by now")
            self._judge.approved(number, passes_window="--now" in answer)
            self._judge.volume_may_go |= bool(review["losses"])

        self._env.commands.before_write = note_answer
        answered = await self._confirm(answer)
        self._env.commands.before_write = None
        if answered:
            self._old_approvals.append(answered["release"]["approval"])
            self._result.log(f"approved version {number} with {answer}")
            self._result.counts[f"approvals with {answer}"] += 1
        return answered is not None

    def _number_of_commit(self, message: str) -> int:
        found = re.search(r"The release of v(\d+) waits", message)
        return self._judge.version_of_commit(int(found[1])) if found else 0

    async def _confirm(self, answer: str) -> Object | None:
        output = await self._env.commands.run(f"component confirm {NAME} -o json {answer}")
        if output.code:
            self._result.log(f"confirm {answer}: {output.stderr.strip()}")
            return None
        return json.loads(output.stdout)["waiting"][0]

    async def approve_now(self) -> None:
        await self.approve("--now --yes")

    async def approve_and_overtake(self) -> None:
        await self.commit()
        await asyncio.sleep(8)
        if await self.approve(self._rng.choice(("--yes", "--now --yes"))):
            await asyncio.sleep(self._rng.choice((0, 0.005, 0.015, 0.03, 0.06, 0.2, 5)))
            await asyncio.gather(self.commit(), *([self.crash()] if self._rng.random() < 0.5 else []))
            self._result.counts["commits that overtake an approval"] += 1

    async def repeat_approval(self) -> None:
        """Writes an earlier approval again. It can only cover what was approved then, and has not been released."""
        if self._old_approvals:
            await self._annotate({APPROVE: self._rng.choice(self._old_approvals)})

    async def try_to_open(self) -> None:
        """Removes the gate from the spec for a while, and applies the waiting token with the manifest."""
        token = dig(await self._admin.live("Component", NAME), "status", "gate", "waiting", "token")
        spec = {name: value for name, value in self._manifest["spec"].items() if name != "release"}
        metadata = {"name": NAME, "annotations": {APPROVE: f"{token},now"}}
        await self._admin.apply(self._manifest | {"spec": spec, "metadata": metadata})
        await asyncio.sleep(20)
        await self._admin.apply(self._manifest)

    async def rotate(self) -> None:
        self._password += 1
        await self._admin.apply(secret("values", values=f"password: password-{self._password}"))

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
        path = f"/apis/{self._manifest['apiVersion']}/namespaces/default/components/{NAME}?fieldManager=by-hand"
        headers = {"content-type": "application/merge-patch+json"}
        response = await self._admin.client.patch(
            path, json={"metadata": {"annotations": annotations}}, headers=headers
        )
        assert response.is_success, response.text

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
        texts = {"password": f"is password-{self._password}"}
        texts |= {CHILD: f"files {self._head.number}, spec {self._head.number}"} if self._shape.has_child else {}
        found_texts = {name: dig(live.get(name), "data", "text") for name in texts}
        found_texts["password"] = b64decode(
            dig(await self._admin.get("Secret", "password"), "data", "text") or ""
        ).decode()
        is_released = (found, found_texts) == (expected, texts) and not self._env.observer.unready()
        return "" if is_released else f"{found} {found_texts}"

    async def _finish(self) -> None:
        await self._check_running()
        await self._push(self._draw_version("1s")._replace(has_inputs=True))
        await self._release_head()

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
