"""Follows the guides about installing with Helm on a real cluster with a real Helm, including the uninstallation."""

from __future__ import annotations

import re
from pathlib import Path

import pytest

from tests.e2e.pages import nothing, walk
from tests.e2e.site import Site, metacontroller, site

pytestmark = pytest.mark.real_time

PAGE = "docs/operate/install-with-helm.md"
GUIDE = "docs/operate/install.md"
OPTIONS = "docs/reference/installation.md"
UPGRADE = "docs/operate/upgrade.md"
UNINSTALL = "docs/operate/uninstall.md"
FIRST_PART = ["1. Install the Aruba operator"]
BUNDLED = "metacontroller:\n  enabled: true\n"
TREE = """
apiVersion: arubacloud.com/v1alpha1
kind: Project
metadata: {name: shop, namespace: default}
spec: {tenant: ARU-000001}
---
apiVersion: arubacloud.com/v1alpha1
kind: VPC
metadata: {name: shop, namespace: default}
spec: {tenant: ARU-000001, region: ITBG-Bergamo, projectReference: {name: shop, namespace: default}}
---
apiVersion: arubacloud.com/v1alpha1
kind: ElasticIP
metadata: {name: shop, namespace: default}
spec: {tenant: ARU-000001, region: ITBG-Bergamo, projectReference: {name: shop, namespace: default}}
"""
ALL = "projects,vpcs,elasticips"
HELM = "helm install aruba ./helm/aruba-cloud-operator --namespace aruba-system --values aruba-values.yaml"


async def newcomer(here: Site, *without: str) -> str:
    """Installs with a separate Metacontroller, without commands that contain one of these texts. Returns the output."""

    async def engine(command: str) -> str:
        """The chart is in a public registry, so it is installed differently, with the page's flags."""
        (flags,) = re.findall(r"commandArgs=\{(.*?)\}", command)
        await metacontroller(here, flags.split(","))
        return ""

    here.keys()
    await walk(here, OPTIONS, ["Use your own Metacontroller"], {"oci://": engine})
    instead, sections = dict.fromkeys(without, nothing), [*FIRST_PART, "Check the result"]
    return await walk(here, PAGE, sections, instead, lambda _name, text: here.with_cloud(text.replace(BUNDLED, "")))


async def test_one_helm_install_leads_from_an_empty_cluster_to_a_vpc(tmp_path: Path) -> None:
    async with site(tmp_path) as here:
        here.keys()
        await walk(here, PAGE, FIRST_PART, edit=lambda _name, text: here.with_cloud(text))
        await walk(here, GUIDE, ["Create a first VPC"])
        assert await here.sh("kubectl get vpc first -o jsonpath={.status.phase}") == "Active"
        await here.sh("kubectl -n aruba-system rollout status statefulset/metacontroller")
        assert "Metacontroller is running" in await walk(here, PAGE, ["Check the result"])
        await walk(here, "docs/operate/monitor.md", ["2. Export the state of cloud objects"])
        await here.sh("kubectl auth can-i watch vpcs -A --as system:serviceaccount:monitoring:kube-state-metrics")

        second = "second helm/component-operator --set image.repository=component-operator,hookAuth.mode=none"
        refusal = await here.sh(f"helm install {second},metacontroller.enabled=true", fails=True)
        assert "only-one-metacontroller-per-cluster" in refusal
        assert "name: decoratorcontrollers." not in await here.sh(f"helm template {second} --include-crds")
        await _troubleshoot(here)


async def _troubleshoot(here: Site) -> None:
    """Runs the commands for an operator that is down. This control plane has no logs, and no route to the Pods."""

    async def without_logs(command: str) -> str:
        return await here.sh(re.sub(r"logs (\S+).*", r"get \1", command))

    async def without_proxy(command: str) -> str:
        ((service, port),) = re.findall(r"services/(\S+):(\w+)/proxy", command)
        assert port in await here.sh(f"kubectl -n aruba-system get service {service} -o jsonpath={{..ports..name}}")
        return ""

    await walk(
        here, "docs/troubleshooting.md", ["The operator is down"], {" logs ": without_logs, "--raw": without_proxy}
    )


async def upgrade(here: Site, skipped: str = "component-operator") -> None:
    await walk(here, UPGRADE, ["Upgrade with Helm instead"], {f"helm upgrade {skipped} ": nothing})


async def live(here: Site) -> None:
    here.write("tree.yaml", TREE)
    await here.sh("kubectl apply -f tree.yaml && kubectl wait --for=condition=Ready -f tree.yaml --timeout=90s")


async def uids(here: Site) -> str:
    return await here.sh(f"kubectl get crd,{ALL} -o jsonpath='{{.items[*].metadata.uid}}'")


@pytest.mark.field_case(61, 107)
async def test_install_run_rotate_uninstall_and_come_back(tmp_path: Path) -> None:
    """Uninstalling loses nothing. After a new installation everything continues."""
    async with site(tmp_path) as here:
        printed = await newcomer(here)
        assert "fail" not in printed.partition("aruba-hooks doctor")[2]
        await live(here)
        await upgrade(here)
        await _rotated(here)
        before, calls = await uids(here), await here.writes()
        await walk(here, UNINSTALL, ["Keep everything"])
        assert await uids(here) == before
        assert await here.sh("kubectl get compositecontrollers -o name") == ""
        await here.until(lambda: _no_hooks(here))
        await here.sh(f"kubectl delete -f tree.yaml --wait=false && kubectl get {ALL}")
        assert await here.writes() == calls
        await here.sh(HELM)
        await here.sh("kubectl wait --for=delete -f tree.yaml --timeout=90s")
        assert [call.split()[0] for call in (await here.writes())[len(calls) :]] == ["DELETE"] * 3
        await live(here)
        await walk(here, UNINSTALL, ["Aruba operator: delete the cloud resources"])
        assert await here.resources() == []
        assert "arubacloud.com" not in await here.sh("kubectl get crd -o name")


async def _no_hooks(here: Site) -> bool:
    """The last Pod still answers for a moment after the uninstallation."""
    return await here.sh("kubectl -n aruba-system get pods -o name --ignore-not-found") == ""


async def _rotated(here: Site) -> None:
    """Checks that the old token is rejected and that the operator works with the new one."""
    old = await here.sh(
        "kubectl -n aruba-system get secret aruba-hook-token --template='{{.data.token | base64decode}}'"
    )
    await walk(here, "docs/operate/rotate.md", ["The API key", "The webhook token"])
    await here.sh("kubectl -n aruba-system rollout status deployment/aruba-cloud-operator-hooks --timeout=60s")
    await here.until(lambda: refused(here, old))
    await here.sh("kubectl annotate vpc shop arubacloud.com/reconcile-at=now")
    await edited(here, "rotated")


async def edited(here: Site, tag: str) -> None:
    """Changes the VPC's tags. `kubectl wait` compares observedGeneration, so the old Ready does not count."""
    await here.sh(f'kubectl patch vpc shop --type=merge -p \'{{"spec":{{"tags":["{tag}"]}}}}\'')
    await here.sh("kubectl wait --for=condition=Ready vpc/shop --timeout=60s")


async def refused(here: Site, token: str) -> bool:
    """Checks that the webhooks answer 401 to this token. Calls can reach an old Pod shortly after a rollout."""
    url = "http://aruba-cloud-operator-hooks.aruba-system.svc:8080/v2/vpcs/sync"
    said = f"curl -s -o /dev/null -w '%{{http_code}}' -x {here.node.proxy} -X POST -H 'Authorization: Bearer {token}'"
    return await here.sh(f"{said} {url}") == "401"
