"""Compares Components with the real Helm: the take-over guide, the apply order, and generated release histories."""

from __future__ import annotations

import asyncio
from pathlib import Path

import pytest
import yaml

from comparisons.histories.compare import compare_histories
from tests.e2e.components import real_components
from tests.e2e.controlplane.cluster import ControlPlane
from tests.e2e.controlplane.kubelet import Kubelet, kubelet
from tests.e2e.helm_hooks import hook
from tests.e2e.install_environment import AdminShell
from tests.e2e.pages import follow_page
from tests.support.artifacts import ArtifactServer, serving_artifacts
from tests.support.component.app import AppUser, deployment, manifest
from tests.support.component.user import config_map
from tests.support.pages import steps
from tests.support.rendering import chart
from tests.support.types import Object
from tests.support.waiting import REAL_TIMEOUT, until

pytestmark = pytest.mark.real_time

PAGE = "docs/apps/from-helm.md"
TAKEOVER_SECTIONS = list(dict.fromkeys(step.section for step in steps(PAGE) if step.section[0].isdigit()))
SECRETS = """
{{- $old := lookup "v1" "Secret" .Release.Namespace "found" }}
apiVersion: v1
kind: Secret
metadata: {name: found}
data:
  password: {{ dig "data" "password" (randAlphaNum 12 | b64enc) $old }}
---
apiVersion: v1
kind: Secret
metadata: {name: generated}
stringData:
  password: {{ randAlphaNum 12 | quote }}
  {{- if .Values.debug }}
  debug: "true"
  {{- end }}
"""
WORKLOADS = """
apiVersion: v1
kind: Service
metadata: {name: shop}
spec: {selector: {app: deployment}, ports: [{port: 80}]}
{{- range list "Deployment" "StatefulSet" }}
---
apiVersion: apps/v1
kind: {{ . }}
metadata: {name: shop}
spec:
  selector: {matchLabels: {app: {{ lower . }}}}
  template:
    metadata:
      labels: {app: {{ lower . }}}
      annotations:
        checksum: {{ include (print $.Template.BasePath "/settings.yaml") $ | sha256sum }}
        revision: {{ $.Release.Revision | quote }}
    spec:
      containers:
        - name: main
          image: example.org/shop:1
          env:
            - {name: MODE, value: shop}
            {{- if $.Values.debug }}
            - {name: DEBUG, value: "true"}
            {{- end }}
            {{- if $.Values.trace }}
            - {name: TRACE, value: "true"}
            {{- end }}
{{- end }}
"""
WEBHOOK = """
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {name: ordered}
webhooks:
  - name: ordered.example.org
    admissionReviewVersions: [v1]
    sideEffects: None
    failurePolicy: Fail
    clientConfig: {service: {namespace: ordered, name: web}}
    namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: ordered}}
    rules: [{operations: [CREATE], apiGroups: ["", apps], apiVersions: [v1], resources: [configmaps, deployments]}]
"""


SHOP_CHART = chart(
    secrets=SECRETS,
    settings=config_map("settings", text="{{ .Values.size }}"),
    workloads=WORKLOADS,
    install=hook("install", "pre-install"),
    upgrade=hook("upgrade", "post-upgrade"),
    delete=hook("delete", "pre-delete"),
) | {"Chart.yaml": "{apiVersion: v2, name: shop, version: 1.0.0}", "values.yaml": "{debug: true, trace: true, size: 1}"}


class ShopRelease(AdminShell):
    """The release `shop` in a Namespace of its own, with an administrator's shell. `node` is the fake kubelet."""

    def __init__(self, cluster: ControlPlane, folder: Path, user: AppUser, node: Kubelet) -> None:
        super().__init__(cluster, folder)
        self.namespace, self.user, self.node = folder.name, user, node
        config = yaml.safe_load(cluster.admin.read_text())
        config["contexts"][0]["context"]["namespace"] = self.namespace
        self.write("kubeconfig", config)
        self.environ["KUBECONFIG"] = str(folder / "kubeconfig")

    async def live(self, kind: str, name: str = "shop") -> Object:
        return await self.user.live(kind, name, self.namespace)

    def hook_runs(self) -> list[str]:  # the Pod's name for each run. Only the hook Pods are finite (meant to end)
        return [run.owner.removeprefix("Pod/") for run in self.node.finite_runs(self.namespace)]

    async def passwords(self) -> list[str]:
        return [(await self.live("Secret", name))["data"]["password"] for name in ("found", "generated")]

    async def pod_templates(self) -> list[Object]:
        return [(await self.live(kind))["spec"]["template"] for kind in ("Deployment", "StatefulSet")]

    async def env_names(self) -> set[str]:
        return {item["name"] for pod in await self.pod_templates() for item in pod["spec"]["containers"][0]["env"]}


async def test_a_release_is_taken_over_and_given_back(cluster: ControlPlane, tmp_path: Path) -> None:
    # A template would print this size with an exponent if it were a float. The second case is like Helm 3.
    cases = {"server-side": "--set size=20260101", "client-side": "--server-side=false"}
    async with real_components(cluster, tmp_path) as user, kubelet(cluster) as node, serving_artifacts() as server:
        shops = {ShopRelease(cluster, tmp_path / name, user, node): flags for name, flags in cases.items()}
        await asyncio.gather(*(_take_over_and_give_back(shop, flags, server) for shop, flags in shops.items()))


async def _take_over_and_give_back(shop: ShopRelease, flags: str, server: ArtifactServer) -> None:
    for name, text in sorted(SHOP_CHART.items()):
        shop.write(f"shop/{name}", text)
    await shop.sh("helm package shop")
    url = server.put(f"/{shop.namespace}/shop-1.0.0.tgz", (shop.folder / "shop-1.0.0.tgz").read_bytes(), etag="1")

    def with_local_url(text: str) -> str:
        return text.replace("https://charts.example/shop-1.0.0.tgz", url)

    await shop.sh(f"kubectl create namespace {shop.namespace}")
    await until(lambda: shop.user.get("ServiceAccount", "default", shop.namespace))
    await shop.sh(f"helm install shop {url} {flags} && helm upgrade shop {url} {flags}")
    passwords, templates = await shop.passwords(), await shop.pod_templates()

    await follow_page(shop, PAGE, TAKEOVER_SECTIONS)
    assert (await shop.passwords(), await shop.pod_templates()) == (passwords, templates)
    assert shop.hook_runs() == ["install", "upgrade"]

    await shop.sh(f"kubectl component deploy shop {url} --reuse-values --set debug=false")
    assert await shop.env_names() == {"MODE", "TRACE"}
    assert list((await shop.live("Secret", "generated"))["data"]) == ["password"]
    # Helm made the revisions 1 and 2.
    assert {pod["metadata"]["annotations"]["revision"] for pod in await shop.pod_templates()} == {"3"}
    assert await shop.passwords() == passwords

    shop.write("values.yaml", {"debug": False})
    # The function runs in place of each command that contains "charts.example".
    await follow_page(shop, PAGE, ["Undo"], {"charts.example": lambda command: shop.sh(with_local_url(command))})
    # Only the first password, which `lookup` finds, survives an upgrade by Helm.
    assert (await shop.passwords())[0] == passwords[0]
    await shop.sh(f"helm upgrade shop {url} --set debug=false,trace=false")
    assert await shop.env_names() == {"MODE"}
    assert shop.hook_runs() == ["install", *["upgrade"] * 4]  # three upgrades by Helm, and one by the Component

    # Only the generated values remain. They must not replace the password that Helm has generated since.
    assert set((await shop.live("Secret", "component-release-shop"))["data"]) == {"release", "values", "sealed-values"}
    passwords = await shop.passwords()
    await follow_page(shop, PAGE, TAKEOVER_SECTIONS)
    await shop.sh(f"kubectl component deploy shop {url} --reuse-values --set debug=true")
    assert await shop.passwords() == passwords
    await shop.sh("kubectl component remove shop")
    await shop.user.delete("Namespace", shop.namespace)


async def test_admission_webhooks_and_tokens_are_applied_late(cluster: ControlPlane, tmp_path: Path) -> None:
    """No server answers for the webhook, and Kubernetes deletes a token whose account is missing."""
    accounts = [f"robot-{number}" for number in range(10)]
    token = {"apiVersion": "v1", "kind": "Secret", "type": "kubernetes.io/service-account-token"}
    tokens = [
        token | {"metadata": {"name": name, "annotations": {"kubernetes.io/service-account.name": name}}}
        for name in accounts
    ]
    files = chart(  # in the order of these file names, the installation would fail
        a=WEBHOOK,
        b=yaml.safe_dump_all(tokens),
        c="---\n".join(manifest("ServiceAccount", name) for name in accounts),
        d=config_map("settings"),
        e=deployment("web", ready_after="0s"),
    )
    async with real_components(cluster, tmp_path) as user, kubelet(cluster):
        await user.deploy_files(files, namespace="ordered")
        await user.until_ready(revision=1, within=REAL_TIMEOUT)

        async def have_tokens() -> bool:
            return all(["token" in (await user.live("Secret", name, "ordered")).get("data", {}) for name in accounts])

        await until(have_tokens)
        body = yaml.safe_load(config_map("late"))

        async def webhook_refuses_writes() -> bool:
            response = await user.client.post("/api/v1/namespaces/ordered/configmaps?dryRun=All", json=body)
            return "ordered.example.org" in response.text

        await until(webhook_refuses_writes)
        await user.remove()
        await user.delete("Namespace", "ordered")


async def test_a_component_does_what_helm_does(cluster: ControlPlane, tmp_path: Path) -> None:
    """Plays nine generated release histories (the seeds 1 to 9) with both Helm and a Component."""
    results = await compare_histories(cluster, tmp_path, range(1, 10), at_once=9)
    if reports := [result.difference for result in results if result.difference]:
        pytest.fail("\n\n".join(reports), pytrace=False)
    assert any(result.kills for result in results)  # the webhooks were killed in some history
    assert any(result.hooks for result in results)  # and some history has run Helm hooks
