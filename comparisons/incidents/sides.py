"""The tools that a drill can use: Components, and Flux's Kustomizations. `chart_sides` has those for charts.

An *application* is one object of such a tool. It deploys the folder of the repository that has its name.
"""

from __future__ import annotations

from abc import ABC, abstractmethod
from datetime import UTC, datetime, timedelta
from enum import Enum, auto
from typing import ClassVar, NamedTuple

from comparisons.incidents.environment import Environment
from comparisons.incidents.manifests import manifest
from comparisons.incidents.namespace import DrillNamespace, poll_pause
from comparisons.incidents.repository import REQUESTED_AT, DrillRepository
from hooks.common.times import parse_time
from hooks.component.model.names import API_VERSION, RECONCILE_AT, WOKEN
from hooks.component.model.operations import FAILURE_GRACE
from tests.e2e.controlplane.processes import run_plugin
from tests.support.checks import condition
from tests.support.component.user import whole_message
from tests.support.types import Object
from tests.support.waiting import until

HISTORY = 3
"""How many revisions a Component with a rollback policy keeps."""


class Progress(Enum):
    """How far an application has come with the newest commit."""

    BUSY = auto()
    READY = auto()
    STOPPED = auto()
    """It reports an error, a timeout, or something that it cannot begin without."""
    ROLLED_BACK = auto()


class Report(NamedTuple):
    progress: Progress
    message: str


class Options(NamedTuple):
    """The settings of an application."""

    depends_on: str = ""
    rollback: str = ""
    """Either `automatic` or `manual`. A Kustomization has no such setting."""
    runs_tests: bool = False
    values_secret: str = ""


class Side(ABC):
    """One tool, in the Namespace of one run of a drill."""

    NAME: ClassVar[str]
    API_VERSION: ClassVar[str]
    KIND: ClassVar[str]
    DEPLOYS_CHARTS: ClassVar[bool] = False

    def __init__(self, env: Environment, namespace: DrillNamespace, repository: DrillRepository, timeout: int) -> None:
        """`timeout` is the time in seconds that the objects get to become ready."""
        self.timeout = timeout
        self._env = env
        self._namespace = namespace
        self._repository = repository

    def application(self, name: str, options: Options) -> Object:
        """Returns the manifest of an application."""
        spec = {"path": name, "timeout": f"{self.timeout}s", **self._own_fields(options)}
        return self._identity(name) | {"spec": spec}

    async def report(self, name: str) -> Report:
        live = await self._namespace.get(self._identity(name))
        status = live.get("status", {})
        is_observed = bool(live) and self._observed_generation(live) == live["metadata"]["generation"]
        progress = self._progress(live) if is_observed and self._has_commit(status) else Progress.BUSY
        return Report(progress, self._message(live))

    async def stop_waiting(self, name: str) -> None:
        """Sets `spec.wait` to false."""
        await self._namespace.patch(self._identity(name), {"spec": {"wait": False}})

    async def set_suspended(self, name: str, *, suspended: bool) -> None:
        await self._namespace.patch(self._identity(name), {"spec": {"suspend": suspended}})

    async def set_values(self, name: str, **values: str) -> None:
        await self._namespace.patch(self._identity(name), {"spec": {"values": values}})

    @abstractmethod
    async def restart_controller(self) -> None:
        """Kills the tool in the middle of its work, and starts it again."""

    async def suspend_all(self) -> None:
        """Suspends the applications, which would otherwise take CPU time from later drills."""
        for live in await self._namespace.list_like(self._identity("")):
            if "deletionTimestamp" not in live["metadata"]:
                await self._namespace.patch(live, {"spec": {"suspend": True}})

    @abstractmethod
    async def reconcile(self, name: str) -> None:
        """Applies all objects again, as the tool's command `reconcile` does."""

    @abstractmethod
    async def roll_back(self, name: str) -> None:
        """Goes back from the second version to the first, without a commit."""

    @abstractmethod
    async def until_remediated(self, name: str) -> None:
        """After a failure, waits until the tool has decided whether it rolls back."""

    @abstractmethod
    def _own_fields(self, options: Options) -> Object:
        """Returns the fields of the spec that the other tool lacks, or spells differently."""

    @abstractmethod
    def _observed_generation(self, live: Object) -> int | None: ...

    @abstractmethod
    def _progress(self, live: Object) -> Progress: ...

    async def _request_reconciliation(self, name: str, annotation: str) -> None:
        identity = self._identity(name)
        await self._namespace.patch(identity, {"metadata": {"annotations": {annotation: "now"}}})

        async def is_handled() -> bool:
            status = (await self._namespace.get(identity))["status"]
            return status.get("lastHandledReconcileAt") == "now" and not self._is_reapplying(status)

        await until(is_handled, every=poll_pause, describe=lambda: f"{name} has not handled {annotation}")

    def _has_commit(self, status: Object) -> bool:
        return status.get("lastAttemptedRevision") == self._repository.revision

    def _message(self, live: Object) -> str:
        return str(condition(live, "Ready").get("message", ""))

    def _is_reapplying(self, _status: Object) -> bool:
        return False

    def _identity(self, name: str) -> Object:
        return manifest(self.API_VERSION, self.KIND, name)


class Components(Side):
    NAME = "ours"
    API_VERSION = API_VERSION
    KIND = "Component"

    async def reconcile(self, name: str) -> None:
        await self._request_reconciliation(name, RECONCILE_AT)

    async def roll_back(self, name: str) -> None:
        """Ignores the exit code, because the drill observes the result in the cluster."""
        await run_plugin(self._env.cluster.admin, "rollback", name, f"--namespace={self._namespace.name}")

    async def until_remediated(self, name: str) -> None:
        """A decision against a rollback changes no status, so this waits for a pass after the rollback is due."""
        grace = min(FAILURE_GRACE, timedelta(seconds=self.timeout))

        async def is_due() -> bool:
            live = await self._namespace.get(self._identity(name))
            if live["status"]["operation"].get("rollback"):
                return True
            ready = condition(live, "Ready")
            since = parse_time(ready["lastTransitionTime"])
            return ready["status"] == "False" and datetime.now(UTC) >= since + grace

        await until(is_due, every=poll_pause, describe=lambda: f"{name} does not keep failing")
        await self._start_pass(name)
        await self._start_pass(name)  # the second pass begins when the result of the first is stored

    async def restart_controller(self) -> None:
        for replica in self._env.webhooks.replicas:
            await replica.restart()

    async def _start_pass(self, name: str) -> None:
        passes = self._env.webhooks.passes
        key = self._namespace.name, name
        before = passes[key]
        await self._namespace.patch(self._identity(name), {"metadata": {"labels": {WOKEN: f"drill-{before}"}}})
        await until(lambda: passes[key] > before, describe=lambda: f"{name} gets no pass")

    def _own_fields(self, options: Options) -> Object:
        fields: Object = {"sourceRef": self._repository.source.ref}
        if options.depends_on:
            fields["dependencies"] = [{"name": options.depends_on}]
        if options.rollback:
            fields["rollback"] = {"history": HISTORY, "automatic": options.rollback == "automatic"}
        return fields

    def _observed_generation(self, live: Object) -> int | None:
        return live.get("status", {}).get("observedGeneration")

    def _progress(self, live: Object) -> Progress:
        status = live["status"]
        if status["state"] == "Processing":
            return Progress.BUSY
        if status.get("operation", {}).get("rollback"):
            return Progress.ROLLED_BACK
        return Progress.READY if status["state"] == "Ready" else Progress.STOPPED

    def _message(self, live: Object) -> str:
        return whole_message(live.get("status", {}))

    def _is_reapplying(self, status: Object) -> bool:
        return any(item.get("due") for item in status["inventory"])


class Kustomizations(Side):
    """Prunes and waits as a Component does. It retries every few seconds, so that no result depends on its interval."""

    NAME = "flux"
    API_VERSION = "kustomize.toolkit.fluxcd.io/v1"
    KIND = "Kustomization"

    async def reconcile(self, name: str) -> None:
        await self._request_reconciliation(name, REQUESTED_AT)

    async def roll_back(self, _name: str) -> None:
        await self._repository.pin("v1")

    async def until_remediated(self, _name: str) -> None:
        """A Kustomization never rolls back."""

    async def restart_controller(self) -> None:
        self._env.flux_controllers[self.KIND].start()

    def _own_fields(self, options: Options) -> Object:
        source = {"kind": "GitRepository", "name": self._repository.source.name}
        fields = {"sourceRef": source, "interval": "10m", "retryInterval": "5s", "prune": True, "wait": True}
        if options.depends_on:
            fields["dependsOn"] = [{"name": options.depends_on}]
        return fields

    def _observed_generation(self, live: Object) -> int | None:
        """Flux updates `status.observedGeneration` only after a success."""
        return condition(live, "Ready").get("observedGeneration")

    def _progress(self, live: Object) -> Progress:
        by_status = {"True": Progress.READY, "False": Progress.STOPPED}
        return by_status.get(condition(live, "Ready")["status"], Progress.BUSY)
