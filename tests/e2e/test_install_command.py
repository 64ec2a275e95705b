"""`install` and `uninstall` on a real control plane, from a wheel outside the checkout."""

from __future__ import annotations

import json
import shlex
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from pathlib import Path

import pytest
import yaml

from tests.e2e.pages import walk
from tests.e2e.site import Site, metacontroller, site
from tests.e2e.test_install import GUIDE
from tests.supply.test_image_runs import build_wheel, install
from tests.support.ordinary_user import as_ordinary_user
from tests.support.pages import check_output, steps
from tests.support.releases import extract_release

pytestmark = pytest.mark.real_time

KEY = "--client-id-file client-id --client-secret-file client-secret"
INSTALL = f"aruba-hooks install --registry registry.example/team --values settings.yaml {KEY}"
FAST = ["--discovery-interval=1s", "--client-go-qps=500", "--client-go-burst=1000", "--workers=20"]
ONE_REPLICA = {"controller": {"replicas": 1}}
OBJECTS = """
{apiVersion: arubacloud.com/v1alpha1, kind: Project, metadata: {name: first}, spec: {}}
---
{apiVersion: arubacloud.com/v1alpha1, kind: VPC, metadata: {name: first}, spec: {projectReference: {name: first}}}
---
apiVersion: core.cs.sap.com/v1alpha1
kind: Blueprint
metadata: {name: shop}
spec:
  files:
    db.yaml: '{apiVersion: v1, kind: Secret, metadata: {name: db}, stringData: {word: "{{ randAlphaNum 9 }}"}}'
---
apiVersion: core.cs.sap.com/v1alpha1
kind: Component
metadata: {name: shop}
spec: {sourceRef: {blueprint: {name: shop}}}
"""
READY = "kubectl wait --for=condition=Ready vpc/first component/shop --timeout=90s"
PODS = "kubectl get pods -A -o jsonpath='{.items[*].metadata.uid}'"
BREAK_TEAMS = """
kubectl delete namespace shop --timeout=90s
kubectl delete rolebinding component-operator-hooks-components
kubectl create rolebinding component-operator-hooks-components --clusterrole=view --user=somebody
"""
RELEASES = "helm list -A -q"


@asynccontextmanager
async def packaged_site(folder: Path) -> AsyncIterator[Site]:
    """A site in which the commands come from a wheel, and no file of the checkout is at hand.

    They run as an ordinary user, who has no home folder and cannot write to the package.
    """
    python = install(folder / "venv", build_wheel(folder))
    async with site(folder) as here:
        await here.sh("rm helm crds metacontroller component-operator")
        program = ["env", "HOME=/nonexistent", python.with_name("aruba-hooks")]
        command = as_ordinary_user(program, owns=[here.folder], reads=[folder / "venv", here.cluster.folder])
        here.write("bin/aruba-hooks", f'#!/bin/sh\nexec {shlex.join(command)} "$@"\n')
        here.environ = here.environ | {"PYTHONPATH": ""}
        here.keys()
        here.write("objects.yaml", OBJECTS)
        yield here


def write_settings(here: Site, **aruba: object) -> None:
    cloud = yaml.safe_load(here.with_cloud("{}"))
    here.write("settings.yaml", {"aruba": cloud | ONE_REPLICA | aruba, "component": dict(ONE_REPLICA)})


async def secrets(here: Site) -> dict[str, object]:
    """Returns the content of all Secrets except Helm's records and the saved values."""
    items = json.loads(await here.sh("kubectl get secrets -A --field-selector type=Opaque -o json"))["items"]
    return {item["metadata"]["name"]: item["data"] for item in items if "values" not in item["data"]}


async def assert_teams_are_separated(here: Site) -> None:
    """The team `shop` tries each way to the Component in `default`."""
    own, other = {"sourceRef": {"blueprint": {"name": "own"}}}, {"name": "shop", "namespace": "default"}
    attempts = {
        "cross-namespace-sources": {"sourceRef": {"blueprint": other}},
        "cross-namespace-dependencies": {**own, "dependencies": [other]},
        "http-sources": {"sourceRef": {"httpRepository": {"url": f"{here.cloud}/artifact.tgz"}}},
        "remote-clusters": {**own, "kubeConfig": {"secretRef": {"name": "own"}}},
    }
    items = [("Blueprint", "own", {"files": {"a.yaml": "{apiVersion: v1, kind: ConfigMap, metadata: {name: a}}"}})]
    items += [("Component", name, spec) for name, spec in attempts.items()]
    base = {"apiVersion": "core.cs.sap.com/v1alpha1"}
    objects = [{**base, "kind": kind, "metadata": {"name": name}, "spec": spec} for kind, name, spec in items]
    here.write("attempts.yaml", yaml.safe_dump_all(objects))
    await here.sh("kubectl -n shop apply -f attempts.yaml")
    await here.sh("kubectl -n shop wait components --all --for=jsonpath='{.status.state}'=Error --timeout=90s")
    for item in json.loads(await here.sh("kubectl -n shop get components -o json"))["items"]:
        assert item["metadata"]["name"] in item["status"]["conditions"][0]["message"]
    await here.sh("kubectl -n shop delete -f attempts.yaml --timeout=90s")


async def test_install_again_uninstall_and_install(tmp_path: Path) -> None:
    async with packaged_site(tmp_path) as here:
        write_settings(here, metacontroller={"args": FAST})
        here.write("wrong", "not-the-secret")
        assert "refuses the API key" in await here.sh(INSTALL.replace("file client-secret", "file wrong"), fails=True)
        assert "-system" not in (await here.sh("kubectl get namespaces -o name")).replace("kube-system", "")

        build, command = (step for step in steps(GUIDE) if step.section in ("1. Build the images", "2. Install"))
        assert len(f"{build.text}\n{command.text}".splitlines()) == 2
        databases = "--databases-in shop --databases-in default"
        check_output(command, said := await here.sh(f"{command.text} {databases} --values settings.yaml {KEY}"))
        await here.sh("aruba-hooks install --restrict-to default")
        assert "aruba-local-secret" not in said + await here.sh("helm get all aruba -n aruba-system")
        await here.sh(f"kubectl apply -f objects.yaml && {READY}")
        admin = "kubectl auth can-i create clusterroles --as=system:serviceaccount:"
        for account in ("default:deployer", "component-system:component-operator-hooks"):
            await here.sh(admin + account, fails=True)
        await assert_teams_are_separated(here)
        await here.sh(BREAK_TEAMS)
        refusal = await here.sh("aruba-hooks install --operator component", fails=True)
        assert (
            "add --restrict-to shop. To give it up, add --operator component --set 'rbac.namespaces={default}'"
            in refusal
        )
        repaired = await here.sh("aruba-hooks install --operator component --restrict-to shop")
        assert "Replacing the RoleBinding default/component-operator-hooks-components" in repaired
        assert (
            "they run only in default, shop, by default as the ServiceAccount deployer, which has the role admin in its"
            in repaired
        )

        pods, stored, writes = await here.sh(PODS), await secrets(here), await here.writes()
        again = await here.sh("ARUBA_CLIENT_ID=another ARUBA_CLIENT_SECRET=example aruba-hooks install")
        assert "The stored API key is kept" in again
        assert "Components are restricted" in again
        await here.sh("aruba-hooks manifests charts --to carried")
        await here.sh("helm upgrade aruba carried/helm/aruba-cloud-operator -n aruba-system --reuse-values")
        assert (await here.sh(PODS), await secrets(here)) == (pods, stored)

        assert "still need" in await here.sh("aruba-hooks uninstall --operator aruba", fails=True)
        assert "would uninstall" in await here.sh("aruba-hooks uninstall --dry-run")
        assert len((await here.sh(RELEASES)).split()) == 2
        assert "all cloud resources" in await here.sh("aruba-hooks uninstall")
        assert await here.sh(RELEASES) == ""
        await here.sh(f"{READY} && kubectl wait pods -A --all --for=delete --timeout=90s")

        assert "Components are restricted" in await here.sh("aruba-hooks install")
        await here.sh("aruba-hooks reconcile vpc/first component/shop --timeout 5m")
        await here.sh(READY)
        assert (await secrets(here), await here.writes()) == (stored, writes)
        assert len(await here.resources()) == 2
        operator = "--as=system:serviceaccount:aruba-system:aruba-cloud-operator-hooks"
        await here.sh(f"kubectl get secret db {operator} && kubectl get backupschedules,dbaases {operator}")


async def test_over_the_charts_of_an_earlier_release(tmp_path: Path) -> None:
    """Helm has installed them with other names, another Secret for the key, and a Metacontroller of its own."""
    old = extract_release("dc96a66", tmp_path / "old", "helm") / "helm"
    async with packaged_site(tmp_path) as here:
        here.write("cloud.yaml", here.with_cloud("{config: {existingSecret: key}, settings: {rate-limit: 7}}"))
        await metacontroller(here, FAST)
        common = "-n ops --wait --set controller.replicas=1,hookAuth.token.existingSecret=token,image.repository="
        await here.sh(f"""
            kubectl create namespace ops
            kubectl -n ops create secret generic key --from-file=client-id --from-file=client-secret
            kubectl -n ops create secret generic token --from-literal=token="$(openssl rand -hex 32)"
            helm install cloud {old}/aruba-cloud-operator -f cloud.yaml {common}aruba-cloud-operator
            helm install apps {old}/component-operator {common}component-operator
            kubectl apply -f objects.yaml && {READY}
        """)
        values = "helm get values cloud -n ops && helm get values apps -n ops"
        before = await here.sh(values), await secrets(here), await here.writes()

        said = await walk(here, "docs/operate/upgrade.md", ["1. Upgrade"])
        assert "Components are not restricted" in said
        assert (await here.sh(RELEASES)).split() == ["apps", "cloud"]
        pods = await here.sh(f"{PODS} --field-selector status.phase=Running")
        await here.sh(f"aruba-hooks install && aruba-hooks reconcile vpc/first component/shop --timeout 5m && {READY}")
        assert set((await here.sh(PODS)).split()) <= set(pods.split())
        assert (await here.sh(values), await secrets(here), await here.writes()) == before

        await here.sh("aruba-hooks uninstall")
        await here.sh(f"{READY} && kubectl -n metacontroller rollout status statefulset/metacontroller")
        assert (await secrets(here), await here.writes()) == before[1:]


@pytest.mark.sample(0)
async def test_each_problem_has_a_message_and_the_same_command_finishes_later(tmp_path: Path) -> None:
    async with packaged_site(tmp_path) as here:
        write_settings(here)
        here.write("visitor", here.cluster.certified("visitor", "visitors"))
        assert "you lack the permission" in await here.sh(f"{INSTALL} --kubeconfig visitor", fails=True)

        await metacontroller(here, FAST)
        image = "kubectl -n metacontroller set image sts/metacontroller metacontroller=metacontroller:v{}"
        rollout = "kubectl -n metacontroller rollout status sts/metacontroller"
        await here.sh(f"{image.format('4.11.0')} && {rollout}")
        assert "too old" in await here.sh(INSTALL, fails=True)
        await here.sh(f"{image.format('4.17.2')} && {rollout}")

        for signal, operation, helm in (("INT", "install", ""), ("KILL", "upgrade", "$(cat /proc/$!/task/*/children)")):
            await here.sh(f"""
                set -m
                {INSTALL} --set aruba.image.repository=missing > log 2>&1 &
                until kubectl -n aruba-system get secrets -l status=pending-{operation} -o name | grep -q .
                do kill -0 $!; done
                kill -{signal} $! {helm}; wait $! || true
            """)
            assert ("interrupted" in await here.sh("cat log")) == (signal == "INT")
        assert "is running, or was killed" in await here.sh(INSTALL, fails=True)
        await here.sh(_AGE_THE_RELEASE)

        broken = await here.sh(f"{INSTALL} --set aruba.image.repository=missing --timeout 10s", fails=True)
        assert "missing:" in broken
        assert "uses the existing Metacontroller" in await here.sh(INSTALL)
        await here.sh(f"kubectl apply -f objects.yaml && {READY}")


_AGE_THE_RELEASE = """
name=$(kubectl -n aruba-system get secrets -l status=pending-upgrade -o name)
kubectl -n aruba-system label --overwrite "$name" modifiedAt=1 createdAt=1
"""
