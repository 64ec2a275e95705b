"""`install` and `uninstall` on a real control plane, from a wheel outside the checkout."""

from __future__ import annotations

import shlex
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from functools import partial
from pathlib import Path

import pytest
import yaml

from tests.e2e.helm_installation import NEW_TAG, UPGRADE_GUIDE, run_with_new_tag
from tests.e2e.install_command import API_KEY_FLAGS, INSTALL, write_settings_file
from tests.e2e.install_environment import (
    FAST_METACONTROLLER_FLAGS,
    InstallEnvironment,
    install_environment,
    install_metacontroller,
)
from tests.e2e.pages import follow_page
from tests.supply.wheel import build_wheel, install
from tests.support.component.user import blueprint, component, config_map
from tests.support.manifests import cloud_object
from tests.support.ordinary_user import as_ordinary_user
from tests.support.pages import GET_STARTED, check_output, steps
from tests.support.releases import LATEST_RELEASE, extract_release

pytestmark = pytest.mark.real_time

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
WAIT_UNTIL_READY = "kubectl wait --for=condition=Ready vpc/first component/shop --timeout=90s"
GET_POD_UIDS = "kubectl get pods -A -o jsonpath='{.items[*].metadata.uid}'"
BREAK_RESTRICTED_NAMESPACES = """
kubectl delete namespace shop --timeout=90s
kubectl delete rolebinding component-operator-hooks-components
kubectl create rolebinding component-operator-hooks-components --clusterrole=view --user=somebody
"""
"""Deletes one Namespace of `--restrict-to`, and replaces the operator's RoleBinding in the other with a foreign one."""
LIST_RELEASES = "helm list -A -q"


@asynccontextmanager
async def packaged_environment(folder: Path) -> AsyncIterator[InstallEnvironment]:
    """An environment in which the commands come from a wheel, and no file of the checkout is available.

    They run as an ordinary user, who has no home folder and cannot write to the package.
    """
    python = install(folder / "venv", build_wheel(folder))
    async with install_environment(folder) as env:
        await env.sh("rm helm crds metacontroller component-operator")  # the links to the checkout
        program = ["env", "HOME=/nonexistent", python.with_name("aruba-hooks")]
        command = as_ordinary_user(program, owns=[env.folder], reads=[folder / "venv", env.cluster.folder])
        env.write("bin/aruba-hooks", f'#!/bin/sh\nexec {shlex.join(command)} "$@"\n')
        env.environ = env.environ | {"PYTHONPATH": ""}
        env.write("objects.yaml", OBJECTS)
        yield env


async def secrets(env: InstallEnvironment) -> dict[str, object]:
    """Returns the content of all Secrets except Helm's records and the saved values."""
    items = await env.items("secrets -A --field-selector type=Opaque")
    return {item["metadata"]["name"]: item["data"] for item in items if "values" not in item["data"]}


async def assert_teams_are_separated(env: InstallEnvironment) -> None:
    """Components in the Namespace `shop` use each feature that could reach beyond it, and each is refused."""
    own, other = {"sourceRef": {"blueprint": {"name": "own"}}}, {"name": "shop", "namespace": "default"}
    attempts = {
        "cross-namespace-dependencies": {**own, "dependencies": [other]},
        "remote-clusters": {**own, "kubeConfig": {"secretRef": {"name": "own"}}},
    }
    objects = [blueprint("own", config_map("a")), *(component(name, **spec) for name, spec in attempts.items())]
    env.write("attempts.yaml", yaml.safe_dump_all(objects))
    await env.sh("kubectl -n shop apply -f attempts.yaml")
    await env.sh("kubectl -n shop wait components --all --for=jsonpath='{.status.state}'=Error --timeout=90s")
    for item in await env.items("components -n shop"):
        assert item["metadata"]["name"] in item["status"]["conditions"][0]["message"]
    await env.sh("kubectl -n shop delete -f attempts.yaml --timeout=90s")


async def assert_an_editor_reaches_no_other_team(env: InstallEnvironment) -> None:
    """A user has the role edit in `shop`, and so can also act as its ServiceAccount. The other team is in `default`."""
    await env.sh("kubectl -n shop create rolebinding editor --clusterrole=edit --user=editor")
    project_id = await env.sh("kubectl get project first -o jsonpath={.status.resourceID}")
    writes = await env.cloud_writes()
    objects = (
        cloud_object("VPC", "guest", {"projectReference": {"name": "first", "namespace": "default"}}, "shop"),
        cloud_object("Project", "guest", {}, "shop", resource_id=project_id, adoption_policy="always"),
    )
    env.write("guest.yaml", yaml.safe_dump_all(objects))
    assert "Forbidden" in await env.sh("kubectl apply -f guest.yaml --as=editor", fails=True)
    for user in ("editor", "system:serviceaccount:shop:deployer"):
        for action in ("get vpcs", "get components", "get secrets", "annotate namespace shop a=b"):
            assert "Forbidden" in await env.sh(f"kubectl -n default {action} --as={user}", fails=True)
    refusal = await env.sh("kubectl apply -f guest.yaml --as=system:serviceaccount:shop:deployer", fails=True)
    assert "may not use projects/first" in refusal
    assert "may not adopt" in refusal
    assert await env.cloud_writes() == writes


@pytest.mark.core
async def test_install_can_be_repeated_and_a_reinstallation_keeps_everything(tmp_path: Path) -> None:
    async with packaged_environment(tmp_path) as env:
        write_settings_file(env, metacontroller={"args": FAST_METACONTROLLER_FLAGS})
        env.write("wrong", "not-the-secret")
        assert "refuses the API key" in await env.sh(INSTALL.replace("file client-secret", "file wrong"), fails=True)
        assert "-system" not in (await env.sh("kubectl get namespaces -o name")).replace("kube-system", "")

        (command,) = steps(GET_STARTED, "6./Install the operators")
        databases = "--databases-in shop --databases-in default"  # lets the operator read Secrets there
        output = await env.sh(f"{command.text} {databases} --values settings.yaml {API_KEY_FLAGS}")
        check_output(command, output)  # the output has each line that the guide shows
        await env.sh("aruba-hooks install --strict --confirm-deletion --restrict-to default --restrict-to shop")
        assert "aruba-local-secret" not in output + await env.sh("helm get all aruba -n aruba-system")  # the API key
        await env.sh(f"kubectl apply -f objects.yaml && {WAIT_UNTIL_READY}")
        can_create_roles = "kubectl auth can-i create clusterroles --as=system:serviceaccount:"
        for account in ("default:deployer", "component-system:component-operator-hooks"):
            await env.sh(can_create_roles + account, fails=True)
        await assert_teams_are_separated(env)
        await assert_an_editor_reaches_no_other_team(env)
        await env.sh(BREAK_RESTRICTED_NAMESPACES)
        refusal = await env.sh("aruba-hooks install --operator component", fails=True)
        advice = "leave it out of --restrict-to, and add --set 'component.rbac.namespaces={default}'"
        assert advice in refusal
        repaired = await env.sh("aruba-hooks install --operator component --restrict-to shop")
        assert "Replacing the RoleBinding default/component-operator-hooks-components" in repaired
        assert "run only in default, shop, by default as the ServiceAccount deployer" in repaired

        pods, stored, writes = await env.sh(GET_POD_UIDS), await secrets(env), await env.cloud_writes()
        again = await env.sh("ARUBA_CLIENT_ID=another ARUBA_CLIENT_SECRET=example aruba-hooks install")
        assert "The stored API key is kept" in again
        assert "Components are restricted" in again
        await env.sh("aruba-hooks manifests charts --to exported")
        await env.sh("helm upgrade aruba exported/helm/aruba-cloud-operator -n aruba-system --reuse-values")
        assert (await env.sh(GET_POD_UIDS), await secrets(env)) == (pods, stored)

        assert "still need" in await env.sh("aruba-hooks uninstall --operator aruba", fails=True)  # its Metacontroller
        assert "would uninstall" in await env.sh("aruba-hooks uninstall --dry-run")
        assert len((await env.sh(LIST_RELEASES)).split()) == 2  # one release for each operator
        assert "all cloud resources" in await env.sh("aruba-hooks uninstall")
        assert await env.sh(LIST_RELEASES) == ""
        await env.sh(f"{WAIT_UNTIL_READY} && kubectl wait pods -A --all --for=delete --timeout=90s")

        assert "Components are restricted" in await env.sh("aruba-hooks install")
        await env.sh("aruba-hooks reconcile vpc/first component/shop --timeout 5m")
        await env.sh(WAIT_UNTIL_READY)
        assert (await secrets(env), await env.cloud_writes()) == (stored, writes)
        assert len(await env.cloud_resources()) == 2  # the Project and the VPC
        operator = "--as=system:serviceaccount:aruba-system:aruba-cloud-operator-hooks"
        await env.sh(f"kubectl get secret db {operator} && kubectl get backupschedules,dbaases {operator}")

        await env.sh("helm uninstall component-operator -n component-system --no-hooks")
        await env.sh("helm uninstall aruba -n aruba-system")
        planned = await env.sh("aruba-hooks install --registry registry.example/team --strict --dry-run")
        assert planned.count("keeps the restrictions of its earlier release") == 2
        assert "options." not in planned  # they are all strict already
        assert "settings." not in planned


async def test_no_reinstallation_lifts_a_restriction_unasked(tmp_path: Path) -> None:
    async with install_environment(tmp_path) as env:
        write_settings_file(env)
        install = f"aruba-hooks install --registry registry.example --values settings.yaml {API_KEY_FLAGS}"
        await env.sh(
            f"{install} --strict --confirm-deletion --restrict-to blue --restrict-to green --databases-in blue"
        )
        await env.sh("kubectl -n green delete rolebinding deployer-cloud")
        await env.sh("aruba-hooks install --strict --restrict-to red")
        releases = {"component-operator": "component-system", "aruba": "aruba-system"}
        uninstall = " && ".join(f"helm uninstall {name} -n {place} --no-hooks" for name, place in releases.items())
        await env.sh(uninstall)

        plain = "--dry-run=server --set image.repository=a,hookAuth.mode=none,metacontroller.enabled=true"
        aruba = f"helm install aruba helm/aruba-cloud-operator -n aruba-system {plain},config.existingSecret=key"
        components = f"helm install component-operator helm/component-operator -n component-system {plain}"
        recorded = {aruba: "settings.confirm-deletion=true", components: 'rbac.namespaces=["blue","green","red"]'}
        for command, value in recorded.items():
            refusal = await env.sh(command, fails=True)
            keep, drop = (line for line in refusal.splitlines() if line.startswith("  "))
            assert f"--set-json '{value}'" in keep
            await env.sh(f"{command} {keep}")

        await env.sh(f"{install} --strict --set component.options.remoteClusters=true")  # lifts only this restriction
        assert await env.sh("kubectl -n green get rolebinding deployer-cloud --ignore-not-found") == ""
        await env.sh("kubectl -n red get rolebinding deployer-cloud")
        await env.sh("kubectl get compositecontroller dbaases.arubacloud.com")

        await env.sh(uninstall)
        await env.sh(components, fails=True)
        await env.sh(f"{drop} && {components}")


async def test_install_upgrades_the_charts_of_the_latest_release(tmp_path: Path) -> None:
    """The Helm releases and the Secret of the API key have custom names. Metacontroller is installed separately."""
    old = extract_release(LATEST_RELEASE, tmp_path / "old", "helm") / "helm"
    async with packaged_environment(tmp_path) as env:
        env.write("cloud.yaml", env.with_simulator_url("{config: {existingSecret: key}, settings: {rate-limit: 7}}"))
        await install_metacontroller(env)
        common = "-n ops --wait --set controller.replicas=1,hookAuth.token.existingSecret=token,image.repository="
        await env.sh(f"""
            kubectl create namespace ops
            kubectl -n ops create secret generic key --from-file=client-id --from-file=client-secret
            kubectl -n ops create secret generic token --from-literal=token="$(openssl rand -hex 32)"
            helm install cloud {old}/aruba-cloud-operator -f cloud.yaml {common}aruba-cloud-operator
            helm install apps {old}/component-operator {common}component-operator
            kubectl create rolebinding editor --clusterrole=edit --user=editor
            kubectl create secret generic values --from-literal=values='a: b'
            sed -i 's/{{sourceRef/{{valuesFrom: [{{name: values}}], sourceRef/' objects.yaml
            kubectl apply -f objects.yaml
            {WAIT_UNTIL_READY}
        """)
        values = "helm get values cloud -n ops && helm get values apps -n ops"
        before = await env.sh(values), await secrets(env), await env.cloud_writes()

        output = await env.sh("aruba-hooks install")
        assert "To run a new build, pass --image-tag" in output
        assert "Secret default/values, read by default/shop: User editor (RoleBinding default/editor)" in output
        assert "Everybody who has the role edit" not in output
        refusal = await env.sh("aruba-hooks install --strict --dry-run", fails=True)
        assert "- Because their Namespaces have no ServiceAccount deployer:\n    Component default/shop\n" in refusal
        assert "Nothing was changed" in await env.sh("aruba-hooks install --strict --restrict-to default --dry-run")
        assert (await env.sh(LIST_RELEASES)).split() == ["apps", "cloud"]
        pods = await env.sh(f"{GET_POD_UIDS} --field-selector status.phase=Running")
        await env.sh(
            f"aruba-hooks install && aruba-hooks reconcile vpc/first component/shop --timeout 5m && {WAIT_UNTIL_READY}"
        )
        assert set((await env.sh(GET_POD_UIDS)).split()) <= set(pods.split())
        assert (await env.sh(values), await secrets(env), await env.cloud_writes()) == before

        await follow_page(env, UPGRADE_GUIDE, ["2. Upgrade/With install"], {"$tag": partial(run_with_new_tag, env)})
        report = await follow_page(env, UPGRADE_GUIDE, ["3. Check the result"])
        assert f"aruba-cloud-operator:{NEW_TAG}" in report
        assert f"component-operator:{NEW_TAG}" in report

        await env.sh("aruba-hooks uninstall")
        await env.sh(f"{WAIT_UNTIL_READY} && kubectl -n metacontroller rollout status statefulset/metacontroller")
        assert (await secrets(env), await env.cloud_writes()) == before[1:]  # without the Helm values


async def test_install_explains_each_failure_and_succeeds_when_it_is_run_again(tmp_path: Path) -> None:
    async with packaged_environment(tmp_path) as env:
        write_settings_file(env)
        env.write("visitor", env.cluster.user_kubeconfig("visitor", "visitors"))
        assert "you lack the permission" in await env.sh(f"{INSTALL} --kubeconfig visitor", fails=True)

        await install_metacontroller(env)
        image = "kubectl -n metacontroller set image sts/metacontroller metacontroller=metacontroller:v{}"
        rollout = "kubectl -n metacontroller rollout status sts/metacontroller"
        await env.sh(f"{image.format('4.11.0')} && {rollout}")
        assert "too old" in await env.sh(INSTALL, fails=True)
        await env.sh(f"{image.format('4.17.2')} && {rollout}")

        helm_pids = "$(cat /proc/$!/task/*/children)"  # the child processes of the background `install`
        for signal, operation, other_pids in (("INT", "install", ""), ("KILL", "upgrade", helm_pids)):
            await env.sh(f"""
                set -m
                # If the tests run in the background, their processes inherit an ignored SIGINT.
                env --default-signal=INT {INSTALL} --set aruba.image.repository=missing > log 2>&1 &
                until kubectl -n aruba-system get secrets -l status=pending-{operation} -o name | grep -q .
                do kill -0 $!; done
                kill -{signal} $! {other_pids}; wait $! || true
            """)
            assert ("interrupted" in await env.sh("cat log")) == (signal == "INT")
        assert "is running, or was killed" in await env.sh(INSTALL, fails=True)
        await env.sh(_BACKDATE_PENDING_UPGRADE)  # so that `install` treats the upgrade as killed

        broken = await env.sh(f"{INSTALL} --set aruba.image.repository=missing --timeout 10s", fails=True)
        assert "missing:" in broken
        assert "uses the existing Metacontroller" in await env.sh(INSTALL)
        await env.sh(f"kubectl apply -f objects.yaml && {WAIT_UNTIL_READY}")


_BACKDATE_PENDING_UPGRADE = """
name=$(kubectl -n aruba-system get secrets -l status=pending-upgrade -o name)
kubectl -n aruba-system label --overwrite "$name" modifiedAt=1 createdAt=1
"""
