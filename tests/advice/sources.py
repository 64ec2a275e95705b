"""Installations without Helm's own commands: what a user or a GitOps tool keeps, and how it is applied."""

from __future__ import annotations

import io
import re
import subprocess
from contextlib import redirect_stderr, redirect_stdout
from copy import deepcopy
from functools import cache
from pathlib import Path
from tempfile import TemporaryDirectory

import yaml

from hooks.__main__ import main
from hooks.common.advice import Advice, Tool
from hooks.common.http import AsyncClient
from hooks.common.kube_types import tool_keys
from hooks.common.parsing.documents import merge_values
from tests.e2e.controlplane.cluster import apply
from tests.fakes.kubernetes.real_kubectl import KUBECTL
from tests.support.pages import REPO_ROOT
from tests.support.types import Object

HELM_RELEASE = "/apis/helm.toolkit.fluxcd.io/v2/namespaces/flux/helmreleases/ops"
TOOL_METADATA = {
    Tool.HAND: {},
    Tool.HELM: {"labels": dict(zip(tool_keys.FLUX_RELEASE, ("flux", "ops"), strict=True))},
    Tool.FLUX: {"labels": dict(zip(tool_keys.FLUX_KUSTOMIZATION, ("flux", "ops"), strict=True))},
    Tool.ARGO_CD: {"annotations": {tool_keys.ARGO_TRACKING_ID: "ops:apps/Deployment:a/b"}},
    Tool.COMPONENT: {"annotations": {tool_keys.COMPONENT_OWNER: "1/flux/ops"}},
    Tool.OTHER: {"labels": {tool_keys.APPLY_SET: "applyset-ops-v1"}},
}
"""`Tool.HELM` is a HelmRelease of Flux. tests/e2e has the releases of Helm itself."""
OVERLAYS = {  # for each operator, the folder of its CRDs and that of its overlay
    "aruba": ("crds", "metacontroller/overlays/direct"),
    "component": ("component-operator/crds", "component-operator/overlay"),
}


def schemaless_crd(group: str, version: str, kind: str, scope: str = "Namespaced") -> Object:
    """Returns a CRD without a schema, for a kind that the small API lacks."""
    plural = re.sub("y$", "ie", kind.lower()) + "s"
    schema = {"openAPIV3Schema": {"type": "object", "x-kubernetes-preserve-unknown-fields": True}}
    versions = [{"name": version, "served": True, "storage": True, "schema": schema}]
    spec = {"group": group, "scope": scope, "names": {"kind": kind, "plural": plural}, "versions": versions}
    head = {"apiVersion": "apiextensions.k8s.io/v1", "kind": "CustomResourceDefinition"}
    return head | {"metadata": {"name": f"{plural}.{group}"}, "spec": spec}


async def apply_as_tool(kube: AsyncClient, *items: Object, manager: str = "tool") -> None:
    """Applies objects as a GitOps tool does. The small API has no admission policies."""
    for item in (item for item in items if not item["kind"].startswith("ValidatingAdmissionPolicy")):
        api = "/api/v1" if item["apiVersion"] == "v1" else f"/apis/{item['apiVersion']}"
        namespace, plural = item["metadata"].get("namespace"), re.sub("y$", "ie", item["kind"].lower()) + "s"
        await apply(kube, f"{api}/namespaces/{namespace}/{plural}" if namespace else f"{api}/{plural}", item, manager)


class ManifestSource:
    """Manifests that a tool applies. `apply_again` writes only when the real tool would."""

    def __init__(self, kube: AsyncClient, tool: Tool, operator: str) -> None:
        self.kube, self.tool, self.operator = kube, tool, operator
        self.extra: list[Object] = []
        """Other manifests in the same source."""
        self.is_due = True  # whether a person or Helm would apply again; the other tools always do
        self._forced_at = None  # the last `forceAt` of the HelmRelease that was handled

    def render(self) -> list[Object]:
        return []

    def follow(self, advice: Advice) -> None:
        """Does what the sentence says about the source."""
        if self.tool is not Tool.HAND and re.search(r" in the (source|spec)|apply the ", advice.action):
            assert re.search(r"\bops\b", advice.action), "it names the wrong place"
        self.is_due |= bool(
            re.search(r"apply .* again|values of the (HelmRelease|Helm release) flux/ops", advice.action)
        )

    async def apply_again(self) -> None:
        if self.tool is Tool.HELM:
            annotations = (await self.kube.get(HELM_RELEASE)).json()["metadata"].get("annotations", {})
            forced, requested = (annotations.get(f"reconcile.fluxcd.io/{key}") for key in ("forceAt", "requestedAt"))
            self.is_due |= forced == requested != self._forced_at
            self._forced_at = forced
        if self.is_due or self.tool not in (Tool.HAND, Tool.HELM):
            tool_metadata = {"metadata": TOOL_METADATA[self.tool]}
            items = (merge_values(item, tool_metadata) for item in (*self.render(), *self.extra))
            await apply_as_tool(self.kube, *items, manager="kubectl" if self.tool is Tool.HAND else "tool")
        self.is_due = False


class ChartSource(ManifestSource):
    """The chart with its values, as `install --export` renders it."""

    values: tuple[str, ...] = ()

    def render(self) -> list[Object]:
        return deepcopy(_export(self.operator, self.values))

    def follow(self, advice: Advice) -> None:
        super().follow(advice)
        if found := re.search(rf", set (.*) for the chart {self.operator}", advice.action):
            self.values += tuple(found[1].split(" and "))


class KustomizationSource(ManifestSource):
    """The overlays, as docs/operate/install.md uses them."""

    def __init__(self, kube: AsyncClient, tool: Tool, operator: str) -> None:
        super().__init__(kube, tool, operator)
        self.kustomization: Object = {"resources": [OVERLAYS[operator][1]], "components": [], "patches": []}

    def render(self) -> list[Object]:
        return deepcopy(kustomize(yaml.safe_dump(self.kustomization)))

    def follow(self, advice: Advice) -> None:
        super().follow(advice)
        self.kustomization["components"] += re.findall(r"the component (\S+)", advice.action)
        self.kustomization["resources"] += re.findall(r"the resource (\S+)", advice.action)
        if found := re.search(r", set (.*) for (ConfigMap|Deployment) (\S+)/(\S+) in ", advice.action):
            settings, kind, namespace, object_name = found.groups()
            pairs = dict(re.split(": |=", pair) for pair in settings.split(" and "))
            env = [{"name": name, "value": value} for name, value in pairs.items()]
            pod = {"spec": {"template": {"spec": {"containers": [{"name": "hooks", "env": env}]}}}}
            body = {"apiVersion": "v1", "data": pairs} if kind == "ConfigMap" else {"apiVersion": "apps/v1"} | pod
            patch = body | {"kind": kind, "metadata": {"namespace": namespace, "name": object_name}}
            self.kustomization["patches"].append({"patch": yaml.safe_dump(patch)})


@cache
def _export(operator: str, values: tuple[str, ...]) -> list[Object]:
    words = ["install", "--export", "--operator", operator, "--registry", "registry.example", "-n", "ops"]
    with redirect_stdout(io.StringIO()) as printed, redirect_stderr(io.StringIO()) as errors:
        assert main([*words, *(f"--set={value}" for value in values)]) == 0, errors.getvalue()
    return list(filter(None, yaml.load_all(printed.getvalue(), yaml.CSafeLoader)))


@cache
def kustomize(text: str) -> list[Object]:
    with TemporaryDirectory() as folder:
        for name in ("crds", "metacontroller", "component-operator"):
            Path(folder, name).symlink_to(REPO_ROOT / name)
        Path(folder, "kustomization.yaml").write_text(text)
        built = subprocess.run([KUBECTL, "kustomize", folder], capture_output=True, text=True, check=False)
    assert built.returncode == 0, built.stderr
    return list(yaml.load_all(built.stdout, yaml.CSafeLoader))
