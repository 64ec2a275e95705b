"""The commands with which a user takes each step: those of Helm, and those of `kubectl component`."""

from __future__ import annotations

from subprocess import CompletedProcess
from typing import NamedTuple, Protocol

from comparisons.versions.history import Action, Step
from hooks.common.http import AsyncClient
from hooks.component.model.names import API_VERSION
from hooks.component.model.remedies import CONFIRM_NEW_VALUES
from tests.e2e.controlplane.cluster import ControlPlane
from tests.e2e.controlplane.processes import run_helm, run_plugin
from tests.support.types import Object

TIMEOUT = "--timeout=3m"
SHORT_TIMEOUT = "--timeout=45s"
"""For a step in which Helm has failed. The operator retries such an error until the command gives up."""
CONFIRMATION = "--delete-data"


class Outcome(NamedTuple):
    error: str = ""
    """The end of the command's output, if it has failed."""
    confirmed: bool = False
    """The command has asked for a confirmation, and has run again with it."""

    @property
    def asks_about_passwords(self) -> bool:
        return CONFIRM_NEW_VALUES.action in self.error


class Deployer(Protocol):
    async def take(self, step: Step) -> Outcome:
        """Runs the command for a step, which waits until all objects are ready or deleted."""


class Helm:
    def __init__(self, cluster: ControlPlane, kube: AsyncClient, name: str) -> None:
        self._cluster = cluster
        self._kube = kube
        self._name = name
        self._revisions: list[int] = []

    async def take(self, step: Step) -> Outcome:
        if step.action is Action.REMOVE:
            command = ["uninstall", self._name]
        elif step.action is Action.ROLLBACK:
            command = ["rollback", self._name, str(self._revisions[step.target]), "--wait-for-jobs"]
        else:
            command = ["upgrade", "--install", self._name, *step.arguments, "--wait-for-jobs"]
            command.append("--disable-openapi-validation")  # it is slow, and the API server validates too
        result = await run_helm(self._cluster.admin, *command, f"--namespace={self._name}", "--wait", TIMEOUT)
        self._revisions.append(await self._revision())
        return Outcome(_error(result))

    async def _revision(self) -> int:
        path = f"/api/v1/namespaces/{self._name}/secrets"
        records = (await self._kube.get(path, params={"labelSelector": "owner=helm"})).json()["items"]
        return max((int(record["metadata"]["labels"]["version"]) for record in records), default=0)


class Plugin:
    def __init__(self, cluster: ControlPlane, kube: AsyncClient, name: str, failed_with_helm: set[Step]) -> None:
        self._failed_with_helm = failed_with_helm
        self._cluster = cluster
        self._kube = kube
        self._name = name
        self._path = f"/apis/{API_VERSION}/namespaces/{name}/components/{name}"
        self._revisions: list[int] = []

    async def take(self, step: Step) -> Outcome:
        if step.action is Action.REMOVE:
            command = ["remove", self._name]
        elif step.action is Action.ROLLBACK:
            command = ["rollback", self._name, f"--to-revision={self._revisions[step.target]}"]
        else:
            command = ["deploy", self._name, *step.arguments]
        command.append(SHORT_TIMEOUT if step in self._failed_with_helm else TIMEOUT)
        error = await self._run(*command)
        asks = CONFIRMATION in error and not Outcome(error).asks_about_passwords
        if asks:
            error = await self._run(*command, CONFIRMATION)
        self._revisions.append((await self._status()).get("revision", 0))
        return Outcome(error, confirmed=asks)

    async def _run(self, *command: str) -> str:
        return _error(await run_plugin(self._cluster.admin, *command, f"--namespace={self._name}"))

    async def _status(self) -> Object:
        response = await self._kube.get(self._path)
        return dict(response.json().get("status", {})) if response.is_success else {}


def _error(result: CompletedProcess[str]) -> str:
    if result.returncode == 0:
        return ""
    output = " ".join((result.stdout + result.stderr).split())
    return f"exit code {result.returncode}: {output[-1500:]}"
