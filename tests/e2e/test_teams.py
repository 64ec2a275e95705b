"""Follows docs/operate/teams.md in a default installation, and meets the refusals as a member of a team does."""

from __future__ import annotations

import re
from pathlib import Path

import pytest

from tests.e2e.install_command import INSTALL, write_settings_file
from tests.e2e.install_environment import FAST_METACONTROLLER_FLAGS, InstallEnvironment, install_environment
from tests.e2e.pages import follow_page
from tests.support.component.rollbacks import claim

pytestmark = pytest.mark.real_time

PAGE = "docs/operate/teams.md"
SECTIONS = [
    "Let a team write cloud objects",
    "Share cloud objects",
    "Let a team adopt",
    "Give a team a tenant",
    "Let a team deploy",
    "Limit the number of objects",
]
AS_MEMBER = "KUBECONFIG=member"
DEPLOY = f"{AS_MEMBER} kubectl component deploy web app -n blue"
SHARED_PROJECT = "{apiVersion: arubacloud.com/v1alpha1, kind: Project, metadata: {name: shared}, spec: {}}"
VPC = """
apiVersion: arubacloud.com/v1alpha1
kind: VPC
metadata: {name: website}
spec: {region: ITBG-Bergamo, projectReference: {name: shared, namespace: network}}
"""
CHILD = """
apiVersion: core.cs.sap.com/v1alpha1
kind: Component
metadata: {name: child}
spec: {serviceAccountName: deployer, sourceRef: {blueprint: {name: shared, namespace: network}}}
"""
SHARED_BLUEPRINT = """
apiVersion: core.cs.sap.com/v1alpha1
kind: Blueprint
metadata: {name: shared}
spec: {files: {a.yaml: "{apiVersion: v1, kind: ConfigMap, metadata: {name: of-child}}"}}
"""


def grant_in(output: str) -> str:
    (command,) = set(re.findall(r"can\s+run\s+`([^`\n]+)`", output))
    return command


async def check_deploy_writes_nothing_without_a_service_account(env: InstallEnvironment) -> None:
    env.write("app/secret.yaml", "{apiVersion: v1, kind: Secret, metadata: {name: key}, stringData: {a: made-up}}")
    assert "may not write or delete a Component without" in " ".join((await env.sh(DEPLOY, fails=True)).split())
    assert "web" not in await env.sh("kubectl -n blue get blueprints,components,secrets -o name")


async def check_refusal_ends_with_its_command(env: InstallEnvironment, manifest: str, cause: str) -> None:
    env.write("app/refused.yaml", manifest)
    deploy = f"{DEPLOY} --service-account deployer"
    planned = await env.sh(f"{deploy} --diff", fails=True)
    deployed = await env.sh(deploy, fails=True)
    explained = await env.until_prints(f"{AS_MEMBER} kubectl component why web -n blue", "create rolebinding")
    status = await env.sh("kubectl -n blue get component web -o jsonpath='{.status.conditions[0].message}'")
    assert cause in status
    assert "change the manifest" not in status
    assert grant_in(planned) == grant_in(deployed) == grant_in(explained) == grant_in(status)
    await env.sh(grant_in(status))
    await env.sh("kubectl -n blue wait component/web --for=condition=Ready --timeout=90s")


async def check_the_restricted_operator_can_withdraw_an_answer(env: InstallEnvironment) -> None:
    """That is the only write of the operator itself which the policy checks."""
    deploy, component = "kubectl component deploy data data -n green", "kubectl -n green get component data"
    env.write("data/a.yaml", "{apiVersion: v1, kind: ConfigMap, metadata: {name: a}}")
    env.write("data/claim.yaml", claim("files"))
    await env.sh(f"{deploy} --timeout 0s")
    await env.until_prints("kubectl -n green get pvc", "files")
    await env.sh(f"mv data/claim.yaml . && {deploy} --timeout 0s")
    token = await env.until_prints(f"{component} -o jsonpath='{{.status.unconfirmed[0]}}'", "files@")
    answer = f"component-operator.cs.sap.com/confirm={token}0"  # for another object of that name, so nothing is deleted
    await env.sh(f"kubectl -n green annotate component data {answer}")
    await env.sh(f"mv claim.yaml data && {deploy} --timeout 0s")
    await env.until_prints(f"{component} -o jsonpath='[{{.metadata.annotations}}]'", "[]")


async def test_the_page_works_and_each_refusal_ends_with_its_command(tmp_path: Path) -> None:
    async with install_environment(tmp_path) as env:
        write_settings_file(env, metacontroller={"args": FAST_METACONTROLLER_FLAGS})
        await env.sh(f"{INSTALL} && kubectl create namespace blue && kubectl create namespace network")
        await follow_page(env, PAGE, SECTIONS)
        env.write("member", env.cluster.user_kubeconfig("member", "team-blue"))

        env.write("shared.yaml", f"{SHARED_PROJECT}\n---{SHARED_BLUEPRINT}")
        await env.sh("kubectl -n network apply -f shared.yaml")
        cloud_role = "--clusterrole=aruba-cloud-operator-edit --serviceaccount=blue:deployer"
        await env.sh(f"kubectl -n blue create rolebinding deployer-cloud {cloud_role}")
        await check_deploy_writes_nothing_without_a_service_account(env)
        await check_refusal_ends_with_its_command(env, VPC, "may not use projects/shared")
        await check_refusal_ends_with_its_command(env, f"{VPC}---{CHILD}", "may not read the source blueprints/shared")

        await env.sh("kubectl -n blue delete components web shop --timeout=90s")  # the page allows only green
        await follow_page(env, PAGE, ["Restrict the Component operator"])
        await check_the_restricted_operator_can_withdraw_an_answer(env)
