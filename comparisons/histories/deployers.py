"""Takes the steps of a history: with Helm in one Namespace, and with a Component in another."""

from __future__ import annotations

import gzip
import json
import re
from base64 import b64decode
from pathlib import Path

import yaml

from comparisons.histories import differences
from comparisons.histories.chart import files_of
from comparisons.histories.generator import History, Step
from comparisons.histories.journal import PATHS, Journal, stable_name
from hooks.common.http import AsyncClient
from hooks.component.model.names import API_VERSION, RECONCILE_AT
from hooks.component.model.status import Reason, State
from tests.e2e.controlplane.cluster import ControlPlane, apply, merge_patch
from tests.e2e.controlplane.processes import run_helm
from tests.support.component.user import blueprint, component
from tests.support.offline import write_files
from tests.support.types import Object

NAME = "app"
DONE, FAILED = "succeeded", "failed"


class Deployer:
    def __init__(self, history: History, namespace: str, kube: AsyncClient, journal: Journal) -> None:
        self.history = history
        self.namespace = namespace
        self._kube = kube
        self._journal = journal
        self._last_changes = {"files": 0, "values": 0}  # the number of the last step that has changed each

    def _advance(self, step: Step) -> tuple[dict[str, str], Object]:
        """Returns the files and the values."""
        self._last_changes[step.changed_in] = step.number
        files = files_of(self.history, self.namespace, self._last_changes["files"])
        return files, {"values": self._last_changes["values"]}


class HelmDeployer(Deployer):
    """Each method returns when Helm has ended. Then `outcome` and `message` are its result."""

    def __init__(self, history: History, namespace: str, kube: AsyncClient, journal: Journal) -> None:
        super().__init__(differences.for_helm(history), namespace, kube, journal)
        self.outcome = self.message = ""
        self.untracked: dict[int, list[str]] = {}
        """For each index in `Timeline.hooks`, the objects that Helm had lost track of. The comparison ignores them."""
        self._installed = False

    async def deploy(self, step: Step, cluster: ControlPlane, folder: Path) -> None:
        files, values = self._advance(step)
        chart = write_files(folder / self.namespace, files)
        verb = ("upgrade",) if self._installed else ("install", "--replace")
        flags = f"--set=values={values['values']}", "--wait-for-jobs", "--disable-openapi-validation"
        await self._helm(cluster, *verb, NAME, str(chart), *flags)
        self._installed |= self.outcome == DONE
        if self.outcome == DONE or re.search("post-(install|upgrade)", self.message):  # Helm has applied the objects
            await self._delete_untracked(await self._objects_of_last_release())

    async def delete(self, cluster: ControlPlane, *, hooks: bool) -> None:
        await self._helm(cluster, "uninstall", NAME, "--ignore-not-found", *(() if hooks else ("--no-hooks",)))
        if not await self._releases():
            await self._delete_untracked(released=set())

    async def _helm(self, cluster: ControlPlane, *arguments: str) -> None:
        result = await run_helm(cluster.admin, *arguments, f"--namespace={self.namespace}", "--wait", "--timeout=120s")
        self.message, self.outcome = result.stderr.strip(), FAILED if result.returncode else DONE

    async def _releases(self) -> list[Object]:
        path = f"/api/v1/namespaces/{self.namespace}/secrets"
        return list((await self._kube.get(path, params={"labelSelector": "owner=helm"})).json()["items"])

    async def _objects_of_last_release(self) -> set[str]:
        last = max(await self._releases(), key=lambda entry: int(entry["metadata"]["labels"]["version"]))
        # Both Kubernetes and Helm encode it.
        text = json.loads(gzip.decompress(b64decode(b64decode(last["data"]["release"]))))["manifest"]
        items = filter(None, yaml.safe_load_all(text))
        return {f"{item['kind']}/{stable_name(item['metadata']['name'], item)}" for item in items}

    async def _delete_untracked(self, released: set[str]) -> None:
        """Deletes the objects that Helm has lost track of, as a Component does."""
        timeline = self._journal.timeline(self.namespace)
        keys = differences.untracked_objects(timeline.objects, released)
        self.untracked = dict.fromkeys(range(len(timeline.hooks)), keys) | self.untracked
        for key in keys:
            kind, name = timeline.objects[key]["kind"], timeline.objects[key]["metadata"]["name"]
            group, _, plural = PATHS[kind].rpartition("/")
            path = f"{group}/namespaces/{self.namespace}/{plural}/{name}"
            await self._kube.delete(path, params={"propagationPolicy": "Background"})


class ComponentDeployer(Deployer):
    """Each method only makes the change. `outcome` is empty until the status shows the result of that change."""

    _generation = 0
    _revision = ""
    _deleted = False
    _reconcile_at: str | None = None

    async def deploy(self, step: Step) -> None:
        files, values = self._advance(step)
        source = await apply(self._kube, self._path("blueprints"), blueprint(NAME) | {"spec": {"files": files}})
        manifest = component(NAME, values=values, deletePolicy="Delete")  # Helm deletes data without asking too
        stored = await apply(self._kube, self._path("components"), manifest)
        self._revision = f"generation:{source['metadata']['generation']}"
        self._generation = stored["metadata"]["generation"]

    async def reapply(self, step: Step) -> None:
        self._reconcile_at = f"after step {step.number}"
        change = {"metadata": {"annotations": {RECONCILE_AT: self._reconcile_at}}}
        path = f"{self._path('components')}/{NAME}"
        (await merge_patch(self._kube, path, change)).raise_for_status()

    async def delete(self, *, hooks: bool) -> None:
        path, self._deleted = f"{self._path('components')}/{NAME}", True
        if hooks:
            response = await self._kube.delete(path)
        else:
            response = await merge_patch(self._kube, path, {"spec": {"skipHooks": True}})
        self._generation = response.json().get("metadata", {}).get("generation", 0)

    @property
    def status(self) -> Object:
        return dict(self._journal.components.get(self.namespace, {}).get("status", {}))

    @property
    def message(self) -> str:
        return " ".join(
            [self.status.get("state", ""), *(condition["message"] for condition in self.status.get("conditions", ()))]
        )

    @property
    def outcome(self) -> str:
        if self._deleted and self.namespace not in self._journal.components:
            return DONE
        seen = self.status.get("observedGeneration"), self.status.get("lastAttemptedRevision")
        if seen != (self._generation, self._revision):
            return ""
        if self._deleted:
            return FAILED if self.status["conditions"][0]["reason"] == Reason.DELETION_BLOCKED else ""
        inventory = self.status.get("inventory", ())  # `due` marks an object that has not been reapplied yet
        is_reapplying = self.status["state"] == State.READY and any(item.get("due") for item in inventory)
        if is_reapplying or self.status.get("lastHandledReconcileAt") != self._reconcile_at:
            return ""
        return {State.READY: DONE, State.ERROR: FAILED}.get(self.status["state"], "")

    def _path(self, plural: str) -> str:
        return f"/apis/{API_VERSION}/namespaces/{self.namespace}/{plural}"
