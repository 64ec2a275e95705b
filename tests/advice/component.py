"""A problem of the Component `app`, whose source is usually a chart, and whose own manifest a tool applies.

Helm, Flux and Argo CD are simulated by a forced server-side apply with their metadata. A parent Component is real.
"""

from __future__ import annotations

from collections.abc import AsyncIterator, Awaitable, Callable, Iterable
from contextlib import asynccontextmanager
from functools import partial
from typing import Any, NamedTuple

import yaml

from hooks.common.advice import Advice, Message, Remedy, Tool
from hooks.common.advice.details import read_message
from hooks.common.clock import seeded_random
from hooks.common.kube_types.keys import Key
from hooks.component.model.names import RECONCILE_AT
from hooks.fakes.kubernetes import KubernetesApi, kubeconfig
from hooks.fakes.kubernetes.registry.patch import json_patch, merge_patch
from hooks.fakes.lean_client import LeanClient
from tests.advice.harness import Case, advised_change
from tests.advice.shell import run_line
from tests.support.component.running import ComponentSystem, running_components
from tests.support.component.user import User, blueprint, component, secret
from tests.support.types import Object

OTHER_CLUSTER = "far.test"  # its kubeconfig is in the Secret `far`
TOOL_METADATA = {
    Tool.HAND: {"annotations": {"kubectl.kubernetes.io/last-applied-configuration": "{}"}},
    Tool.HELM: {"annotations": {"meta.helm.sh/release-name": "shop", "meta.helm.sh/release-namespace": "default"}},
    Tool.COMPONENT: {},
    Tool.FLUX: {"labels": {"kustomize.toolkit.fluxcd.io/name": "shop"}},
    Tool.ARGO_CD: {"annotations": {"argocd.argoproj.io/tracking-id": "shop:core.cs.sap.com/Component:default/app"}},
    Tool.OTHER: {},  # only its field manager shows it
}
DATA_PATHS = (  # the collections whose objects count as data
    "/api/v1/persistentvolumeclaims",
    "/apis/things.example/v1/widgets",
    "/api/v1/configmaps",
    "/api/v1/secrets",
)


class ComponentProblem:
    """Implements `harness.Problem` for a row of the table and a deployment tool."""

    def __init__(self, cluster: ComponentSystem, tool: Tool, row: Row) -> None:
        self.cluster, self.user, self.tool, self._row = cluster, cluster.user(), tool, row
        self.target: User = self.user
        """The user of the cluster with the objects."""
        self.manifest: Object | None = merge_patch(
            component("app"), {"metadata": {"namespace": "default"} | TOOL_METADATA[tool]}
        )
        """What the tool has in its source."""
        self.has_chart = True  # whether the manifests are published as the templates of a chart
        self.saved: Any = None
        """What a case keeps for its later steps, such as a backup."""
        self._applies, self._uses_other_cluster = 0, False

    async def set_manifests(self, *manifests: str, files: Object | None = None) -> None:
        """Publishes a version of the source."""
        if not self.has_chart:
            await self.user.set_manifests(*manifests)
            return
        templates = {f"templates/{number}.yaml": text for number, text in enumerate(manifests)}
        chart = {"Chart.yaml": "{apiVersion: v2, name: app, version: 1.0.0}"} | templates | (files or {})
        await self.user.apply(blueprint("app") | {"spec": {"files": chart}})

    async def deploy(self, *manifests: str, files: Object | None = None, **spec: Any) -> None:
        await self.set_manifests(*manifests, files=files)
        await self.edit({"spec": spec})

    async def install(self, *manifests: str, files: Object | None = None, **spec: Any) -> None:
        await self.deploy(*manifests, files=files, **spec)
        await self.until(self.is_ready)

    async def edit(self, change: Object) -> None:
        self.manifest = merge_patch(self.manifest, change)
        await self.apply_again()

    async def delete(self) -> None:
        self.manifest = None
        await self.user.delete("Component", "app")

    async def use_other_cluster(self) -> Object:
        """Returns the part of a spec that puts the objects into a second cluster."""
        self.cluster.net.hosts[OTHER_CLUSTER] = KubernetesApi(self.cluster.clock, seeded_random(2)).app
        self.target = User(
            LeanClient(transport=self.cluster.net, base_url=f"http://{OTHER_CLUSTER}"), self.cluster.clock
        )
        await self.user.apply(secret("far", value=kubeconfig(f"http://{OTHER_CLUSTER}")))
        return {"kubeConfig": {"secretRef": {"name": "far"}}}

    async def is_ready(self) -> bool:
        live = await self.user.get("Component", "app") or {"metadata": {}}
        status = live.get("status", {})
        return (status.get("state"), status.get("observedGeneration")) == ("Ready", live["metadata"].get("generation"))

    async def is_gone(self) -> bool:
        return await self.user.get("Component", "app") is None

    async def message(self) -> Message:
        status = (await self.user.get("Component", "app") or {}).get("status", {})
        return read_message(status, next((condition["message"] for condition in status.get("conditions", ())), ""))

    async def data(self) -> set[str]:
        """Returns the PVCs and Widgets, and the content of each ConfigMap and Secret with the name `data`."""
        found = [(await self.target.client.get(path)).json().get("items", ()) for path in DATA_PATHS]
        volumes = {item["metadata"]["uid"] for items in found[:2] for item in items}  # PVCs and Widgets
        return volumes | {
            str(item["data"]) for items in found[2:] for item in items if item["metadata"]["name"] == "data"
        }

    async def edit_manifest(self, key: Key, annotation: str, value: str | None) -> None:
        assert key == Key("", "Component", "default", "app")
        self.manifest = merge_patch(self.manifest, {"metadata": {"annotations": {annotation: value}}})

    async def take_manual_steps(self, advice: Advice) -> None:
        if "put the following change into" in advice.action:
            change = advised_change(advice)
            self.manifest = (json_patch if isinstance(change, list) else merge_patch)(self.manifest, change)
        self._uses_other_cluster = "switch kubectl to the cluster of the Secret default/far" in advice.action
        if self._row.step:
            await self._row.step(self)

    async def run(self, line: str) -> None:
        if self._row.run:
            await self._row.run(self, line)
        else:
            await run_line(line, (self.target if self._uses_other_cluster else self.user).client)

    async def apply_again(self) -> None:
        if self.manifest is None:
            return
        if self.tool is Tool.COMPONENT:
            await self._apply_with_parent(self.manifest)
            return
        manager = "kubectl-client-side-apply" if self.tool is Tool.HAND else self.tool
        live = await User(self.user.client, self.user.clock, manager=manager).apply(self.manifest)
        by_kubectl = [entry for entry in live["metadata"]["managedFields"] if entry["manager"].startswith("kubectl")]
        assert self.tool is not Tool.FLUX or all(map(self._is_in_manifest, by_kubectl)), "Flux undoes that"

    def _is_in_manifest(self, entry: Object) -> bool:
        """Whether a manager has written only annotations that the manifest has too."""
        annotations = entry["fieldsV1"].get("f:metadata", {}).get("f:annotations", {})
        written = {key.removeprefix("f:") for key in annotations} - {"."}
        return "f:spec" not in entry["fieldsV1"] and written <= set(self.manifest["metadata"].get("annotations", ()))

    async def _apply_with_parent(self, manifest: Object) -> None:
        """Lets the Component `parent` apply the manifest, and waits until it has done so."""
        self._applies += 1  # each apply requests a reconciliation with a new value
        request, parent = str(self._applies), component("parent", skipTemplates=True)
        parent["metadata"]["annotations"] = {RECONCILE_AT: request}
        await self.user.apply(blueprint("parent", yaml.safe_dump(manifest)), parent)

        async def has_applied() -> bool:
            status = (await self.user.live("Component", "parent")).get("status", {})
            items = status.get("inventory") or [{"due": True}]  # no inventory: the child is still to be written
            is_written = not items[0].get("due") and items[0]["phase"] != "ScheduledForApplication"
            return status.get("lastHandledReconcileAt") == request and status["state"] != "Pending" and is_written

        await self.until(has_applied)

    async def is_solved(self) -> bool:
        shown = {advice.name for advice in (await self.message()).advice}
        return self._row.remedy.name not in shown and bool(await self._row.solved(self))

    async def until(self, condition: Callable[[], Awaitable[Any]]) -> None:
        await self.user.until(condition, within=900)


Step = Callable[[ComponentProblem], Awaitable[Any]]


class Row(NamedTuple):
    """A case: `produce` causes the problem for which the remedy is shown, and `solved` tells when it has ended."""

    remedy: Remedy
    produce: Step
    step: Step | None = None
    """Does what the advice asks for besides its command."""
    solved: Step = ComponentProblem.is_ready
    run: Callable[[ComponentProblem, str], Awaitable[None]] | None = None
    """Runs a command that is about local files."""
    prune: str = ""
    """The operator's setting. With `automatic`, no question about data comes before or after the problem."""


def as_cases(rows: Iterable[Row]) -> list[Case]:
    """The first row of a remedy runs for each tool for which the advice differs."""
    cases: list[Case] = []
    for row in rows:
        is_first = all(case.remedy is not row.remedy for case in cases)
        tools = row.remedy.shown_for if is_first and row.remedy.depends_on_applier else (Tool.HAND,)
        cases.append(Case(row.remedy, row.produce.__name__, partial(_start, row), tools))
    return cases


@asynccontextmanager
async def _start(row: Row, tool: Tool) -> AsyncIterator[ComponentProblem]:
    async with running_components(prune=row.prune) as cluster:
        problem = ComponentProblem(cluster, tool, row)
        await row.produce(problem)
        yield problem
