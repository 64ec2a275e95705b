"""A member of a team, who has only the role edit in one Namespace of a strict installation, runs the commands."""

from __future__ import annotations

import re
from pathlib import Path

import pytest

from tests.e2e.flux.definitions import flux_definitions
from tests.e2e.install_command import INSTALL, write_settings_file
from tests.e2e.install_environment import FAST_METACONTROLLER_FLAGS, InstallEnvironment, install_environment

pytestmark = pytest.mark.real_time

DEPLOY = "kubectl component deploy web app -n blue"
AS_DEPLOYER = "--as=system:serviceaccount:blue:deployer"
TEMPLATE = """
{apiVersion: arubacloud.com/v1alpha1, kind: Project, metadata: {name: site}, spec: {}}
---
{apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: web}, rules: []}
{{- if .Values.size }}
---
apiVersion: arubacloud.com/v1alpha1
kind: BlockStorage
metadata: {name: files}
spec: {projectReference: {name: site}, sizeGB: {{ .Values.size }}, zone: ITBG-1, billingPeriod: Hour}
{{- end }}
{{- if .Values.queue }}
---
{apiVersion: example.com/v1, kind: Queue, metadata: {name: jobs}}
{{- end }}
"""
QUEUES = """
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: queues.example.com}
spec:
  group: example.com
  scope: Namespaced
  names: {kind: Queue, plural: queues}
  versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: queues, labels: {rbac.authorization.k8s.io/aggregate-to-edit: "true"}}
rules:
  - {apiGroups: [example.com], resources: [queues], verbs: ["*"]}
  - {apiGroups: [source.toolkit.fluxcd.io], resources: ["*"], verbs: ["*"]}
"""
BLUEPRINT = """
apiVersion: core.cs.sap.com/v1alpha1
kind: Blueprint
metadata: {name: notes, namespace: blue}
spec: {files: {a.yaml: "{apiVersion: v1, kind: ConfigMap, metadata: {name: NAME}}"}}
"""
COMPONENT = """
apiVersion: core.cs.sap.com/v1alpha1
kind: Component
metadata: {name: notes, namespace: blue}
spec: {sourceRef: {blueprint: {name: notes}}}
"""


async def become_member(env: InstallEnvironment) -> None:
    write_settings_file(env, metacontroller={"args": FAST_METACONTROLLER_FLAGS})
    env.write("queues.yaml", QUEUES)
    env.write("sources.yaml", flux_definitions("GitRepository")[0])
    await env.sh("kubectl apply -f queues.yaml -f sources.yaml")
    await env.sh(f"{INSTALL} --strict --restrict-to blue")
    await env.sh("kubectl -n blue create rolebinding team --clusterrole=edit --group=team-blue")
    env.write("member", env.cluster.user_kubeconfig("member", "team-blue"))
    env.environ["KUBECONFIG"] = str(env.folder / "member")
    await env.until_prints("kubectl auth can-i create components -n blue", "yes")
    for hidden in ("namespace default", "namespaces", "clusterrole admin", "deployments -n component-system", "crds"):
        assert "Forbidden" in await env.sh(f"kubectl get {hidden}", fails=True)


async def check_previews(env: InstallEnvironment) -> None:
    preview = await env.sh(f"{DEPLOY} --set size=10 --diff")
    assert "Component blue/web, as ServiceAccount deployer" in preview
    assert "assumes the defaults" not in preview
    await env.sh(f"{DEPLOY} --set size=10,queue=true")
    assert "spec.sizeGB: 10 → 20" in await env.sh(f"{DEPLOY} --set size=20,queue=true --diff")
    pruning = await env.sh(f"{DEPLOY} --diff")
    assert "hold       BlockStorage blue/files" in pruning
    assert "you cannot read its CRD: Queue blue/jobs" in pruning
    assert re.search(
        "Queue blue/jobs .*cannot read its CRD", await env.sh("kubectl component remove web -n blue --dry-run")
    )

    key = "ARUBA_CLIENT_ID=$(cat client-id) ARUBA_CLIENT_SECRET=$(cat client-secret)"
    with_key = f"{key} ARUBA_API_GATEWAY={env.cloud} ARUBA_KEYCLOAK_URL={env.cloud}/auth"
    in_cloud = await env.sh(f"{with_key} {DEPLOY} --set size=20,queue=true --diff")
    assert "Plan: 0 to add, 1 to change, 0 to destroy" in in_cloud
    assert "you cannot list the cloud objects of all Namespaces" in in_cloud
    assert "HTTP 200" in await env.sh(f"{with_key} kubectl aruba why blockstorage/files -n blue --show-requests")


async def check_plan_finds_the_users_of_a_source(env: InstallEnvironment) -> None:
    env.write("notes.yaml", f"{BLUEPRINT.replace('NAME', 'first')}---{COMPONENT}")
    await env.sh(
        "kubectl apply -f notes.yaml && kubectl -n blue wait component/notes --for=condition=Ready --timeout=90s"
    )
    env.write("changed.yaml", BLUEPRINT.replace("NAME", "second"))
    assert "create     ConfigMap blue/second" in await env.sh("kubectl component plan -f changed.yaml")


async def check_advice(env: InstallEnvironment) -> None:
    for command in ("reconcile", "suspend", "resume"):
        line = f"kubectl aruba {command} blockstorage/files -n blue"
        assert f"add {AS_DEPLOYER}" in await env.sh(line, fails=True)
        await env.sh(f"{line} {AS_DEPLOYER}")

    assert "BlockStorage blue/files (WITH ITS DATA; 10 GB)" in await env.sh(f"{DEPLOY} --delete-data")
    await env.sh("kubectl -n blue wait blockstorage/files --for=delete --timeout=90s")

    refusal = await env.sh("kubectl component remove web -n blue", fails=True)
    (keep,) = re.findall(r"`(kubectl annotate project[^`]+)`", refusal)
    await env.sh(keep)
    assert "Blueprint blue/web is deleted" in await env.sh("kubectl component remove web -n blue")
    await env.sh("kubectl -n blue get project site")


async def check_a_preview_is_removed_before_its_source(env: InstallEnvironment) -> None:
    await env.sh("kubectl component deploy pr-1 https://git.example/shop.git --branch pr-1 -n blue --timeout 0s")
    assert "pr-1" in await env.sh("kubectl -n blue get gitrepositories")
    removal = await env.sh("kubectl component remove pr-1 -n blue")
    assert "cannot check whether other Namespaces use it" in removal
    (delete,) = re.findall(r"kubectl delete .*", removal)
    await env.sh(delete)
    assert "pr-1" not in await env.sh("kubectl -n blue get gitrepositories")


async def test_a_member_previews_correctly_and_can_follow_the_advice(tmp_path: Path) -> None:
    async with install_environment(tmp_path) as env:
        await become_member(env)
        env.write("app/Chart.yaml", {"apiVersion": "v2", "name": "app", "version": "1.0.0"})
        env.write("app/templates/all.yaml", TEMPLATE)
        await check_previews(env)
        await check_plan_finds_the_users_of_a_source(env)
        await check_advice(env)
        await check_a_preview_is_removed_before_its_source(env)
