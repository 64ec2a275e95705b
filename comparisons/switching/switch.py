"""Takes one case from its tool to Components and back, and judges each step by snapshots of the API server.

A case with later commits runs twice: first as a control run that stays with its tool, and then with the switch. The
control run is removed in between, so both have the same names and their objects can be compared directly.
"""

from __future__ import annotations

import re
from collections.abc import Awaitable, Callable, Iterable
from enum import StrEnum
from functools import partial
from itertools import chain
from typing import NamedTuple

from comparisons.switching import snapshots
from comparisons.switching.cases import Case, manifest
from comparisons.switching.environment import StepFailed, TakeoverEnvironment, path_of
from comparisons.switching.importing import Imported, run_import
from comparisons.switching.scope import AfterCommit, Checkpoint, Scope
from comparisons.switching.snapshots import belongs_to, differences, has_all_replicas, without_identity
from comparisons.switching.tolerated import faults_among
from comparisons.switching.tools import FluxControllers, Helm
from hooks.component.model.names import CONFIRM, RECONCILE_AT
from hooks.component.model.status import Reason
from tests.support.checks import condition
from tests.support.types import Object


class Verdict(StrEnum):
    UNCHANGED = "unchanged"
    STOPPED = "stopped"
    NEEDLESS = "stopped needlessly"
    FAULT = "FAULT"
    NOT_INSTALLED = "not installed"
    """The other tool has failed, so there was nothing to take over."""


class Result(NamedTuple):
    case: Case
    verdict: Verdict
    text: str = ""


class Switch:
    def __init__(self, env: TakeoverEnvironment, case: Case) -> None:
        self._env, self._case = env, case
        self._tool = (FluxControllers if case.applied else Helm)(env, case)
        self._step = "installation"

    async def run(self) -> Result:
        try:
            self._manifests = await self._tool.prepare()
            kinds, manifests = await snapshots.discover(self._env.kube), [*chain(*self._manifests)]
            self._scope = Scope(self._env, self._case, kinds, manifests)
            async with self._env.reservations.holding(self._scope.reserved):
                try:
                    return await self._switch(await self._run_control() if self._case.is_generated else [])
                finally:
                    await self._scope.clean_up()
        except StepFailed as failure:
            is_fault_of_tool = self._step == "installation" and not self._case.is_generated
            return Result(
                self._case, Verdict.NOT_INSTALLED if is_fault_of_tool else Verdict.FAULT, f"{self._step}: {failure}"
            )

    async def _run_control(self) -> list[AfterCommit]:
        await self._install()
        await self._scale_back()
        self._step = "commits of the control run"
        outcomes, checkpoint = [], await self._scope.until_stable()
        for commit in range(1, len(self._case.commits)):
            checkpoint, outcome = await self._apply_commit(partial(self._tool.upgrade, commit), checkpoint)
            outcomes.append(outcome)
        await self._scope.clean_up()
        return outcomes

    async def _install(self) -> None:
        self._step = "installation"
        await self._scope.create_prerequisites()
        await self._tool.install()
        for edit in self._case.edits:
            key = self._scope.key(manifest(edit.api_version, edit.kind, edit.name))
            await self._env.patch(self._scope.path(key), edit.patch)
        await self._scale(self._manifests[0], by=1)

    async def _switch(self, control: list[AfterCommit]) -> Result:
        await self._install()
        await self._tool.save_helm_releases()
        before = await self._scope.until_stable()
        self._step = "import"
        imported = await run_import(self._tool)
        if stop := "; ".join(imported.errors) or await self._follow_steps(imported):
            if self._case.is_generated:
                raise StepFailed(stop)
            return await self._judge_stop(stop, imported, before)
        self._step = "reapply"
        for component in imported.components:
            await self._change(component, {"metadata": {"annotations": {RECONCILE_AT: "now"}}})
        self._step = "switch"
        await self._require_unchanged(before)
        await self._scale_back()
        before = await self._compare_commits(control, imported)
        self._step = "deletion of the Components"
        await self._delete_components(imported)
        before = await self._require_unchanged(before)
        self._step = "way back"
        await self._go_back(before)
        return Result(self._case, Verdict.UNCHANGED)

    async def _follow_steps(self, imported: Imported) -> str:
        """Does what `import` has printed. Returns the message of a Component that stops, or nothing."""
        for number, commands in enumerate(imported.steps, 1):
            self._step = f"step {number} of the switch"
            for _, *arguments in commands:  # the first word is `kubectl`
                if "wait" in arguments and (stop := await self._find_stop(imported)):
                    return stop  # kubectl would wait for its whole timeout
                await self._tool.run_kubectl(*arguments)
            if not commands:
                await self._tool.replace_manifests(imported.manifests)
        return ""

    async def _compare_commits(self, control: list[AfterCommit], imported: Imported) -> Checkpoint:
        first = checkpoint = await self._scope.until_stable()
        for commit, expected in enumerate(control, 1):
            self._step = f"commit {commit + 1}, compared with the control run"
            checkpoint, actual = await self._apply_commit(
                partial(self._tool.upgrade_components, commit, imported.components), checkpoint
            )
            found = self._scope.differences_from_control(expected, actual, first.objects)
            _require_none(faults_among(found, imported.notes))
        return checkpoint

    async def _apply_commit(
        self, upgrade: Callable[[], Awaitable[None]], before: Checkpoint
    ) -> tuple[Checkpoint, AfterCommit]:
        await upgrade()
        after = await self._scope.until_stable()
        return after, AfterCommit(without_identity(after.objects), set(self._scope.started_between(before, after)))

    async def _judge_stop(self, stop: str, imported: Imported, before: Checkpoint) -> Result:
        """Requires that nothing was written, and shows whether the stop has prevented anything."""
        await self._require_unchanged(before, exact=True)
        if not imported.components:
            return Result(self._case, Verdict.STOPPED, stop)
        if not imported.errors:
            self._step = "deletion after the stop"
            await self._delete_components(imported)
            await self._require_unchanged(before, exact=True)
        self._step = "confirmation"
        (component,) = imported.components
        await self._tool.run_kubectl("apply", "--server-side", "--force-conflicts", "-f", imported.folder)
        await self._env.patch(path_of(component), {"spec": {"suspend": False}})
        value = re.search(rf"{re.escape(CONFIRM)}=([\w:]+)", await self._find_stop(imported))
        if value is None:
            raise StepFailed("the Component has not stopped with a value to confirm")
        await self._require_unchanged(before, exact=True)
        try:
            await self._change(component, {"metadata": {"annotations": {CONFIRM: value[1]}}})
            changes = self._scope.changes_between(before, await self._scope.until_stable())
        except StepFailed as failure:
            live = await self._env.until(path_of(component), bool)
            if condition(live, "Ready")["reason"] == Reason.TAKEOVER_BLOCKED:
                raise
            changes = [str(failure)]
        if not changes:
            return Result(self._case, Verdict.NEEDLESS, stop)
        return Result(self._case, Verdict.STOPPED, f"{stop}\nAfter the confirmation: {'; '.join(changes[:6])}")

    async def _go_back(self, before: Checkpoint) -> None:
        """Allows only the changes that the tool makes in each of its own upgrades."""
        await self._tool.take_back()
        after = await self._scope.until_stable()
        expected = set(map(self._scope.key, await self._tool.manifests_of_upgrade()))
        known, changes = before.objects | after.objects, differences(before.objects, after.objects)
        _require_none(found.text for found in changes if not belongs_to(found.key, expected, known))

    async def _find_stop(self, imported: Imported) -> str:
        """Waits until all Components are Ready. Returns the message of the first one that stops instead."""

        def has_ended(live: Object) -> bool:
            state, reason = live.get("status", {}).get("state"), condition(live, "Ready").get("reason")
            return state == "Ready" or (state, reason) == ("Error", Reason.TAKEOVER_BLOCKED)

        for component in sorted(imported.components, key=lambda obj: "dependencies" in obj["spec"]):
            ready = condition(await self._env.until(path_of(component), has_ended, strict=True), "Ready")
            if ready["status"] != "True":
                return str(ready["message"])
        return ""

    async def _change(self, component: Object, change: Object) -> None:
        """Returns when the Component is Ready with the change."""
        previous = (await self._env.patch(path_of(component), change))["status"]

        def is_ready(live: Object) -> bool:
            is_new = previous["state"] != "Ready" or live["status"]["processingDigest"] != previous["processingDigest"]
            return is_new and live["status"]["state"] == "Ready"

        await self._env.until(path_of(component), is_ready, strict=True)

    async def _delete_components(self, imported: Imported) -> None:
        """Deletes the parent first, because it would restore the others. A dependency waits for its dependents."""
        parent = self._case.parent and self._case.parent["metadata"]["name"]
        order = sorted(
            imported.components, key=lambda obj: (obj["metadata"]["name"] != parent, "dependencies" not in obj["spec"])
        )
        for path in map(path_of, order):
            await self._env.patch(path, {"spec": {"deletePolicy": "Orphan"}})
            await self._env.delete(path)

    async def _scale_back(self) -> None:
        """Undoes the scaling: Flux and Helm reset the replicas that a manifest has, while a Component keeps them."""
        await self._scale((obj for obj in self._manifests[0] if "replicas" in (obj.get("spec") or ())), by=-1)

    async def _scale(self, manifests: Iterable[Object], by: int) -> None:
        for key in map(self._scope.key, manifests if self._case.scaled else ()):
            if key.kind in ("Deployment", "StatefulSet"):
                path = self._scope.path(key)
                replicas = (await self._env.kube.get(path)).json()["spec"]["replicas"] + by
                await self._env.patch(f"{path}/scale", {"spec": {"replicas": replicas}}, "kube-controller-manager")
                await self._env.until(path, has_all_replicas)

    async def _require_unchanged(self, before: Checkpoint, *, exact: bool = False) -> Checkpoint:
        after = await self._scope.until_stable()
        _require_none(self._scope.changes_between(before, after, exact=exact))
        return after


def _require_none(faults: Iterable[str]) -> None:
    if texts := list(faults):
        raise StepFailed("; ".join(texts[:6]))
