"""Runs scenarios across upgrades and downgrades of the Component operator. They share a cluster, and run concurrently.

A scenario is an asynchronous generator that begins while the release runs. With `yield Stage.UPGRADED`, it waits until
the cluster has reached that stage. Each scenario has one Component, and all its objects begin with that name.
"""

from __future__ import annotations

import asyncio
import json
from base64 import b64decode
from collections.abc import AsyncIterator, Callable
from contextlib import nullcontext
from enum import Enum, auto
from pathlib import Path
from typing import Any

from hooks.component.model.names import RECONCILE_AT
from hooks.fakes.kubernetes.registry.store import StoreEvent
from tests.compat.trees import Tree
from tests.compat.upgrade import UpgradeCluster, upgrade_cluster
from tests.support.component.user import blueprint, component
from tests.support.rendering import chart
from tests.support.types import Object

TIMEOUT = 180.0


class Stage(Enum):
    RELEASED = auto()
    UPGRADED = auto()
    CHECKED = auto()
    """The checkout has stopped, after `doctor --back-to` has run."""
    DOWNGRADED = auto()
    UPGRADED_AGAIN = auto()


class App:
    """The Component of one scenario. In its templates, `NAME` stands for its name."""

    def __init__(self, cluster: UpgradeCluster, name: str) -> None:
        self.cluster = cluster
        self.name = name
        self.user = cluster.user
        self.findings: list[str] = []
        """The lines of `doctor --back-to` that name the Component."""
        self.writes: list[str] = []
        """The changes of its objects since the operator was last started, such as "MODIFIED db"."""
        self._version = 0
        cluster.kubernetes._store.observers.append(self._record_write)

    def _record_write(self, _table: str, change: StoreEvent) -> None:
        owner, _, name = change.new["metadata"]["name"].rpartition("-")
        is_status = change.verb == "MODIFIED" and change.old.get("status") != change.new.get("status")
        if owner == self.name and not is_status:
            self.writes.append(f"{change.verb} {name}")

    def files(self, templates: Object) -> Object:
        return chart(**{file: text.replace("NAME", self.name) for file, text in templates.items()})

    async def deploy(self, templates: Object, **spec: Any) -> None:
        source = await self.user.apply(blueprint(self.name) | {"spec": {"files": self.files(templates)}})
        self._version = source["metadata"]["generation"]
        await self.user.apply(component(self.name, timeout="1h", **spec))

    async def install(self, templates: Object, **spec: Any) -> None:
        await self.deploy(templates, **spec)
        await self.until_state("Ready")

    async def status(self) -> Object:
        return (await self.user.live("Component", self.name)).get("status", {})

    async def until(self, predicate: Callable[[Object], object]) -> None:
        """Waits until `predicate` is true for the status."""

        async def is_true() -> object:
            return predicate(await self.status())

        await self.user.until(is_true, TIMEOUT)

    async def until_state(self, state: str, text: str = "") -> None:
        """Waits for a state of the last version of the source."""
        await self.until(lambda status: status.get("lastAttemptedRevision") == f"generation:{self._version}")
        await self.user.until_state(state, self.name, text, TIMEOUT)

    async def until_reconciled(self) -> None:
        """Waits until the running operator has completed a pass."""

        def has_passed() -> bool:
            lines = (line for line in self.cluster.serve.lines if f'"{self.name}"' in line and line.endswith("}"))
            passes = (record for record in map(json.loads, lines) if record["message"] == "pass")
            return any((record["kind"], record["outcome"]) == ("Component", "ok") for record in passes)

        await self.user.until(has_passed, TIMEOUT)

    async def reapply(self) -> None:
        """Lets the running operator apply all objects again, and waits until it has done so."""
        request = str(self.user.clock.monotonic())
        await self.user.annotate("Component", self.name, {RECONCILE_AT: request})

        def is_done(status: Object) -> bool:
            is_due = any(item.get("due") for item in status["inventory"])
            return status.get("lastHandledReconcileAt") == request and status["state"] == "Ready" and not is_due

        await self.until(is_done)

    async def passwords(self) -> dict[str, str]:
        secret = await self.user.live("Secret", f"{self.name}-db")
        return {key: b64decode(value).decode() for key, value in secret["data"].items()}

    async def delete(self) -> None:
        await self.user.delete("Component", self.name)

    async def until_deleted(self) -> None:
        await self.user.until_gone("Component", self.name, within=TIMEOUT)


Steps = AsyncIterator[Stage]
Scenario = Callable[[App], Steps]


async def run_scenarios(scenarios: dict[str, Scenario], release: Tree, checkout: Tree, folder: Path) -> None:
    """Raises the errors of all scenarios together."""
    trees = {
        Stage.RELEASED: release,
        Stage.UPGRADED: checkout,
        Stage.DOWNGRADED: release,
        Stage.UPGRADED_AGAIN: checkout,
    }
    errors: list[Exception] = []
    async with upgrade_cluster("component", folder) as cluster:
        apps = [App(cluster, name) for name in scenarios]
        steps = {app: scenarios[app.name](app) for app in apps}
        awaited: dict[App, Stage | None] = dict.fromkeys(apps, Stage.RELEASED)

        async def advance(app: App, stage: Stage) -> None:
            try:
                awaited[app] = await anext(steps[app], None)
            except AssertionError as error:
                error.add_note(f"in the scenario {app.name}, at the stage {stage.name}")
                errors.append(error)
                awaited[app] = None

        for stage in Stage:
            if not any(awaited.values()):
                break
            for app in apps:
                app.writes.clear()
            if stage is Stage.CHECKED:
                await _run_doctor(cluster, apps, release, checkout)
            keeps_crds = stage is Stage.DOWNGRADED
            async with cluster.running(trees[stage], keeps_crds) if stage in trees else nullcontext():
                await asyncio.gather(*(advance(app, stage) for app in apps if awaited[app] is stage))
    if errors:
        raise ExceptionGroup("scenarios have failed", errors)


async def _run_doctor(cluster: UpgradeCluster, apps: list[App], release: Tree, checkout: Tree) -> None:
    command = f"doctor --operator component --back-to {release.root}"
    result = (await cluster.run_commands(checkout, command))[command]
    assert result["stdout"], result
    for app in apps:
        app.findings = [line for line in result["stdout"].splitlines() if f"Component default/{app.name}:" in line]
