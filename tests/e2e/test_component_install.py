"""Follows the guides about installing the Component operator on a real cluster with a real Helm."""

from __future__ import annotations

import json
import shlex
from pathlib import Path

import pytest

from hooks.component.model.names import OWNER_ID
from hooks.component.names import ACCOUNT, KEY_SECRET, NAMESPACE
from tests.e2e.component_installation import WITH_HELM, _adapt_to_cluster, prepare_installation
from tests.e2e.helm_installation import INSTALL_GUIDE, UNINSTALL_GUIDE, upgrade_with_helm
from tests.e2e.install_environment import InstallEnvironment, install_environment, install_metacontroller
from tests.e2e.pages import follow_page, skip_command
from tests.e2e.released_code import count_passes, prepare_released_code, running_versions, until_only_checkout_runs
from tests.support.component.app import advised_commands
from tests.support.pages import REPO_ROOT
from tests.support.releases import LATEST_RELEASE, extract_release

pytestmark = pytest.mark.real_time

WITH_KUSTOMIZE = ["Install with Kustomize/3. Apply the Component operator"]
REMOVE_KUSTOMIZED = ["Install with Kustomize/Remove the Kustomize installation"]
RELEASE = f"component-operator --namespace {NAMESPACE}"  # names the Helm release in a command
GET_PASSWORD = "kubectl -n shop get secret database --ignore-not-found -o jsonpath='{.data.password}'"
FORBIDDEN_REQUESTS = (
    "-n shop create configmaps",
    "-n shop list secrets",
    "-n default get secrets",
    "-n default impersonate serviceaccounts",
    f"-n {NAMESPACE} get secret/component-hook-token",
    "-A impersonate groups",
    "-A create namespaces",
)
FIRST_COMPONENT = """
apiVersion: core.cs.sap.com/v1alpha1
kind: Blueprint
metadata: {name: shop, namespace: shop}
spec:
  files:
    password.yaml: |
      apiVersion: v1
      kind: Secret
      metadata: {name: database}
      stringData: {password: "{{ randAlphaNum 24 }}"}
---
apiVersion: core.cs.sap.com/v1alpha1
kind: Component
metadata: {name: shop, namespace: shop}
spec:
  sourceRef:
    blueprint: {name: shop}
"""


async def test_the_guides_install_restrict_upgrade_and_uninstall(tmp_path: Path) -> None:
    """One cluster for the whole page, because each way to uninstall must leave it fit for the next installation."""
    async with install_environment(tmp_path) as env:
        await install_metacontroller(env)
        await follow_page(env, INSTALL_GUIDE, WITH_HELM, edit=_adapt_to_cluster)
        await _deploy_first_component(env)
        await follow_page(env, "docs/reference/security.md", ["Run the Component operator without cluster-admin"])
        await env.sh(f"kubectl -n {NAMESPACE} rollout status deployment/{ACCOUNT}")  # named as its ServiceAccount
        await _check_restricted_operator(env)
        password = await env.sh(GET_PASSWORD)

        refusal = await env.sh(f"helm uninstall {RELEASE}", fails=True)
        # The page quotes the message.
        assert (REPO_ROOT / UNINSTALL_GUIDE).read_text().split("```text\n")[1].split("```")[0].strip() in refusal
        await follow_page(env, UNINSTALL_GUIDE, ["If Helm refuses to uninstall"])
        await upgrade_with_helm(env, skipped="aruba")  # upgrades only the Component operator
        await follow_page(env, UNINSTALL_GUIDE, ["Component operator: keep the applications"])
        assert await env.sh("kubectl get -f shop.yaml -o jsonpath='{..metadata.finalizers}'") == ""
        assert await env.sh(GET_PASSWORD) == password

        await env.sh("kubectl -n shop delete secret database")
        await follow_page(env, INSTALL_GUIDE, WITH_KUSTOMIZE, edit=_adapt_to_cluster)
        # Metacontroller's calls failed until the Pod was ready. A new label ends its backoff.
        wake_and_read = (
            f"kubectl -n shop label component shop --overwrite wake=$RANDOM > /dev/null; sleep 1; {GET_PASSWORD}"
        )
        assert await env.until(lambda: env.sh(wake_and_read)) == password, "the key for passwords must be kept"
        await env.sh("kubectl delete -f shop.yaml")
        await follow_page(env, INSTALL_GUIDE, REMOVE_KUSTOMIZED, {"delete -k aruba": skip_command})
        assert await env.sh(GET_PASSWORD) == ""

        install = f"helm install {RELEASE} ./helm/component-operator --values component-values.yaml --wait"
        assert "would drop its restrictions" in await env.sh(install, fails=True)
        await env.sh(f"{install} --values namespaces.yaml")
        await env.sh("kubectl apply -f shop.yaml")
        await env.until(lambda: env.sh(GET_PASSWORD))
        await follow_page(env, UNINSTALL_GUIDE, ["Component operator: delete the applications"])
        assert await env.sh(GET_PASSWORD) == ""
        remaining = await env.sh("kubectl get crd,compositecontrollers,clusterroles,roles,deployments -A -o name")
        assert "component" not in remaining


async def _deploy_first_component(env: InstallEnvironment) -> None:
    await follow_page(env, INSTALL_GUIDE, ["Install with Helm/3. Prepare a Namespace for Components"])
    env.write("shop.yaml", FIRST_COMPONENT)
    await env.sh("kubectl apply -f shop.yaml")
    await env.sh("kubectl -n shop wait --for=condition=Ready component/shop --timeout=120s")


async def _check_restricted_operator(env: InstallEnvironment) -> None:
    """The operator still creates its key and reads a Secret with values, but does nothing in other Namespaces."""
    for request in FORBIDDEN_REQUESTS:
        response = await env.sh(
            f"kubectl auth can-i {request} --as=system:serviceaccount:{NAMESPACE}:{ACCOUNT}", fails=True
        )
        assert response.endswith("no\n"), request
    before = await env.sh(GET_PASSWORD)
    await env.sh(f"kubectl -n {NAMESPACE} delete secret {KEY_SECRET}")  # the key for generated passwords
    await env.sh("kubectl -n shop delete secret component-release-shop")  # with it, the password needs no key
    await env.sh("kubectl -n shop create secret generic values --from-literal=values='a: b'")
    await env.sh("kubectl -n shop patch component shop --type=merge -p 'spec: {valuesFrom: [{name: values}]}'")
    await env.sh("kubectl -n shop wait --for=jsonpath='{.status.observedGeneration}'=2 component/shop --timeout=60s")
    get_status = "kubectl -n shop get component shop -o jsonpath='{.status}' | sed -n /new-key/p"
    commands = advised_commands(json.loads(await env.until(lambda: env.sh(get_status)))).values()
    await env.sh(next(line for line in map(shlex.join, commands) if "new-key" in line))
    await env.sh("kubectl -n shop wait --for=condition=Ready component/shop --timeout=60s")
    await env.sh(f"kubectl -n {NAMESPACE} get secret {KEY_SECRET}")
    assert await env.sh(GET_PASSWORD) == before, "the live password is kept, also with a new key"

    await env.sh("kubectl create rolebinding deployer --clusterrole=edit --serviceaccount=default:deployer")
    await env.sh("sed 's/namespace: shop/namespace: default/' shop.yaml | tee other.yaml | kubectl apply -f -")
    await env.until_prints("kubectl get component shop -o yaml", "impersonate")
    assert await env.sh("kubectl get secrets -o name") == ""
    await env.sh("kubectl delete component shop --timeout=60s && kubectl delete blueprint shop --timeout=60s")


CHART = """
apiVersion: core.cs.sap.com/v1alpha1
kind: Blueprint
metadata: {name: chart, namespace: shop}
spec:
  files:
    Chart.yaml: "{apiVersion: v2, name: chart, version: 1.0.0}"
    templates/all.yaml: |
      apiVersion: v1
      kind: Secret
      metadata: {name: chart}
      stringData: {password: "{{ randAlphaNum 24 }}", revision: "{{ .Release.Revision }}"}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: hook, annotations: {helm.sh/hook: "pre-install,pre-upgrade"}}
---
apiVersion: core.cs.sap.com/v1alpha1
kind: Component
metadata: {name: chart, namespace: shop}
spec: {sourceRef: {blueprint: {name: chart}}}
"""


@pytest.mark.core
async def test_the_latest_release_is_upgraded_in_place(tmp_path: Path) -> None:
    """A release installs two Components. The current code continues both, and writes to no dependent."""
    old = extract_release(LATEST_RELEASE, tmp_path / "old", "helm", "hooks")
    dependents = f"secrets,configmaps -l {OWNER_ID}"
    versions = f"kubectl -n shop get {dependents} -o jsonpath='{{..metadata.resourceVersion}}'"
    operations = "kubectl -n shop get components -o jsonpath='{..status.operation.stage}'"
    async with install_environment(tmp_path) as env:
        await install_metacontroller(env)
        await prepare_installation(env)
        env.write("old.yaml", prepare_released_code(old))
        await env.sh(
            f"helm install {RELEASE} {old}/helm/component-operator -f component-values.yaml -f old.yaml --wait"
        )
        await _deploy_first_component(env)
        env.write("chart.yaml", CHART)
        await env.sh("kubectl apply -f chart.yaml")
        await env.sh("kubectl -n shop wait --for=condition=Ready components --all --timeout=120s")
        before = await env.sh(versions)
        assert before
        assert await running_versions(env, NAMESPACE) == {"release"}

        without_old_code = "--set-json 'controller.extraEnv=[]'"
        await env.sh(f"helm upgrade {RELEASE} ./helm/component-operator --reuse-values {without_old_code} --wait")
        await until_only_checkout_runs(env, NAMESPACE)
        assert "automatic" not in await env.sh(f"kubectl -n {NAMESPACE} get deployments -o jsonpath='{{..env}}'")

        async def wake_and_check_passes() -> bool:
            """Asks for two passes of each Component, because the result of the first is then stored."""
            await env.sh("kubectl -n shop label components --all --overwrite wake=$RANDOM")
            passes = await count_passes(env, NAMESPACE)
            return passes["Component", "shop"] >= 2 and passes["Component", "chart"] >= 2

        await env.until(wake_and_check_passes, every=1)
        await env.until_prints(operations, "Done Done")  # one for each Component
        await env.sh("kubectl -n shop wait --for=condition=Ready components --all --timeout=120s")
        assert await env.sh(versions) == before
        await env.sh("kubectl delete -f chart.yaml -f shop.yaml --timeout=90s")
        assert await env.sh("kubectl -n shop get secrets -o name") == ""
