"""Follows the guides about installing the Component operator on a real cluster with a real Helm."""

from __future__ import annotations

from pathlib import Path

import pytest
import yaml

from hooks.component.names import ACCOUNT, KEY_SECRET, NAMESPACE
from tests.e2e.pages import nothing, walk
from tests.e2e.site import Site, metacontroller, site
from tests.e2e.test_install import GUIDE, PAGE, UNINSTALL, upgrade
from tests.support.pages import TOP
from tests.support.releases import RELEASES, extract_release

pytestmark = pytest.mark.real_time

WITHOUT_HELM = "docs/operate/install-without-helm.md"
RELEASE = f"component-operator --namespace {NAMESPACE}"
PASSWORD = "kubectl -n shop get secret database --ignore-not-found -o jsonpath='{.data.password}'"
FORBIDDEN = (
    "-n shop create configmaps",
    "-n shop list secrets",
    "-n default get secrets",
    "-n default impersonate serviceaccounts",
    f"-n {NAMESPACE} get secret/component-hook-token",
    "-A impersonate groups",
    "-A create namespaces",
)


async def test_install_restrict_upgrade_and_every_way_to_uninstall(tmp_path: Path) -> None:
    """One cluster for the whole page, because each way to uninstall must leave it fit for the next installation."""
    async with site(tmp_path) as here:
        await metacontroller(here, ["--discovery-interval=1s", "--client-go-qps=500", "--client-go-burst=1000"])
        await walk(here, PAGE, ["2. Install the Component operator"], edit=_for_this_cluster)
        await _first_component(here)
        await walk(here, "docs/reference/security.md", ["Run the Component operator without cluster-admin"])
        await here.sh(f"kubectl -n {NAMESPACE} rollout status deployment/{ACCOUNT}")
        await _without_all_rights(here)
        password = await here.sh(PASSWORD)

        refusal = await here.sh(f"helm uninstall {RELEASE}", fails=True)
        assert (TOP / UNINSTALL).read_text().split("```text\n")[1].split("```")[0].strip() in refusal
        await walk(here, UNINSTALL, ["If Helm refuses to uninstall"])
        await upgrade(here, skipped="aruba")
        await walk(here, UNINSTALL, ["Component operator: keep the applications"])
        assert await here.sh("kubectl get -f shop.yaml -o jsonpath='{..metadata.finalizers}'") == ""
        assert await here.sh(PASSWORD) == password

        await here.sh("kubectl -n shop delete secret database")
        await walk(here, WITHOUT_HELM, ["3. Install the Component operator"], edit=_for_this_cluster)
        # Metacontroller's calls failed until the Pod was ready. A new label ends its backoff.
        woken = f"kubectl -n shop label component shop --overwrite wake=$RANDOM > /dev/null; sleep 1; {PASSWORD}"
        assert await here.until(lambda: here.sh(woken)) == password, "the key has outlived the release"
        await here.sh("kubectl delete -f shop.yaml")
        await walk(here, WITHOUT_HELM, ["Undo"], {"delete -k aruba": nothing})
        assert await here.sh(PASSWORD) == ""

        await here.sh(f"helm install {RELEASE} ./helm/component-operator --values component-values.yaml --wait")
        await here.sh("kubectl apply -f shop.yaml")
        await here.until(lambda: here.sh(PASSWORD))
        await walk(here, UNINSTALL, ["Component operator: delete the applications"])
        assert await here.sh(PASSWORD) == ""
        rest = await here.sh("kubectl get crd,compositecontrollers,clusterroles,roles,deployments -A -o name")
        assert "component" not in rest


async def prepare(here: Site) -> None:
    """Creates the Namespace, the token and the values, but installs nothing."""
    skipped = {"helm install": nothing, "rollout status": nothing}
    await walk(here, PAGE, ["2. Install the Component operator"], skipped, _for_this_cluster)


async def _first_component(here: Site) -> None:
    await walk(here, PAGE, ["3. Prepare a Namespace for Components"])
    await walk(here, GUIDE, ["Deploy a first Component"])


def _for_this_cluster(name: str, text: str) -> str:
    """Uses the cluster's own Metacontroller, and one replica, which saves the time of a second start."""
    values = yaml.safe_load(text)
    if name == "component/kustomization.yaml":
        return yaml.safe_dump(values | {"replicas": [{"name": ACCOUNT, "count": 1}]})
    del values["metacontroller"]
    return yaml.safe_dump(values | {"controller": {"replicas": 1}})


async def _without_all_rights(here: Site) -> None:
    """The operator still creates its key and reads a Secret with values, but does nothing in other Namespaces."""
    for question in FORBIDDEN:
        answer = await here.sh(
            f"kubectl auth can-i {question} --as=system:serviceaccount:{NAMESPACE}:{ACCOUNT}", fails=True
        )
        assert answer.endswith("no\n"), question
    before = await here.sh(PASSWORD)
    await here.sh(f"kubectl -n {NAMESPACE} delete secret {KEY_SECRET}")
    await here.sh("kubectl -n shop create secret generic values --from-literal=values='a: b'")
    await here.sh("kubectl -n shop patch component shop --type=merge -p 'spec: {valuesFrom: [{name: values}]}'")
    await here.sh("kubectl -n shop wait --for=jsonpath='{.status.observedGeneration}'=2 component/shop --timeout=60s")
    asked = "kubectl -n shop get component shop -o jsonpath='{.status.conditions[0].message}' | sed -n /new-key/p"
    await here.until(lambda: here.sh(asked))
    await here.sh((await here.sh(asked)).split("`")[-2])  # the last command of the message
    await here.sh("kubectl -n shop wait --for=condition=Ready component/shop --timeout=60s")
    assert await here.sh(PASSWORD) not in ("", before)

    await here.sh("kubectl create rolebinding deployer --clusterrole=edit --serviceaccount=default:deployer")
    await here.sh("sed 's/namespace: shop/namespace: default/' shop.yaml | tee other.yaml | kubectl apply -f -")
    await here.until(lambda: here.sh("kubectl get component shop -o yaml | sed -n /impersonate/p"))
    assert await here.sh("kubectl get secrets -o name") == ""
    await here.sh("kubectl delete component shop --timeout=60s && kubectl delete blueprint shop --timeout=60s")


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


async def test_the_released_version_is_upgraded_in_place(tmp_path: Path) -> None:
    """Its chart and its webhooks install two Components. The new ones continue both, and write to no object."""
    old = extract_release(RELEASES[-1], tmp_path / "old", "helm", "hooks")
    source = [{"name": "PYTHONSAFEPATH", "value": "1"}, {"name": "PYTHONPATH", "value": str(old)}]
    versions = "kubectl -n shop get secrets,configmaps -o jsonpath='{..metadata.resourceVersion}'"
    operations = "kubectl -n shop get components -o jsonpath='{..status.operation.stage}'"
    async with site(tmp_path) as here:
        await metacontroller(here, ["--discovery-interval=1s", "--client-go-qps=500", "--client-go-burst=1000"])
        await prepare(here)
        here.write("source.yaml", {"controller": {"extraEnv": source}})
        await here.sh(
            f"helm install {RELEASE} {old}/helm/component-operator -f component-values.yaml -f source.yaml --wait"
        )
        await _first_component(here)
        here.write("chart.yaml", CHART)
        await here.sh("kubectl apply -f chart.yaml")
        await here.sh("kubectl -n shop wait --for=condition=Ready components --all --timeout=120s")
        before = await here.sh(versions)
        assert await here.sh(operations) == "", "the old webhooks run"

        without = "--set-json 'controller.extraEnv=[]'"
        await here.sh(f"helm upgrade {RELEASE} ./helm/component-operator --reuse-values {without} --wait")
        woken = f"kubectl -n shop label components --all --overwrite wake=$RANDOM > /dev/null; sleep 1; {operations}"
        await here.until(lambda: here.sh(f"{woken} | sed -n '/Done Done/p'"))
        await here.sh("kubectl -n shop wait --for=condition=Ready components --all --timeout=120s")
        assert await here.sh(versions) == before
        await here.sh("kubectl delete -f chart.yaml -f shop.yaml --timeout=90s")
        assert await here.sh("kubectl -n shop get secrets -o name") == ""
