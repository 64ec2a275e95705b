"""Installs the Aruba operator with Helm as its guide says, and has the steps that several such tests share."""

from __future__ import annotations

from collections.abc import Collection
from functools import partial

from tests.e2e.install_environment import InstallEnvironment, replace_metacontroller_chart
from tests.e2e.pages import follow_page, skip_command

INSTALL_GUIDE = "docs/operate/install.md"
UPGRADE_GUIDE = "docs/operate/upgrade.md"
NEW_TAG = "build-2"
UNINSTALL_GUIDE = "docs/operate/uninstall.md"
INSTALL_SECTION = ["Install with Helm/1. Install the Aruba operator"]
BUNDLED_METACONTROLLER = "metacontroller:\n  enabled: true\n"
PROJECT_TREE = """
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
"""A Project with two cloud resources in it."""
TREE_KINDS = "projects,vpcs,elasticips"
INSTALLING_COMMANDS = ("helm install aruba", "rollout status", "aruba-hooks doctor")
"""Without these commands, the guide only prepares Metacontroller, the Secrets and aruba-values.yaml."""


async def install_with_helm(env: InstallEnvironment, skip: Collection[str] = ()) -> str:
    """Installs the Aruba operator and a separate Metacontroller, and returns the output of the guide's commands.

    Commands that contain one of the texts in `skip` are left out.
    """
    instead = {"oci://": partial(replace_metacontroller_chart, env)}
    await follow_page(env, INSTALL_GUIDE, ["Use your own Metacontroller"], instead)

    def edit_values(_name: str, text: str) -> str:
        return env.with_simulator_url(text.replace(BUNDLED_METACONTROLLER, ""))

    sections = [*INSTALL_SECTION, "Check the installation"]
    return await follow_page(env, INSTALL_GUIDE, sections, dict.fromkeys(skip, skip_command), edit_values)


async def upgrade_with_helm(env: InstallEnvironment, skipped: str = "component-operator") -> None:
    """Follows the upgrade guide for one operator. `skipped` is the release of the other."""
    instead = {f"helm upgrade {skipped} ": skip_command, "$tag": partial(run_with_new_tag, env)}
    await follow_page(env, UPGRADE_GUIDE, ["2. Upgrade/With Helm"], instead)


async def run_with_new_tag(env: InstallEnvironment, command: str) -> str:
    """Sets the variable that step 1 of the upgrade guide sets."""
    return await env.sh(f"tag={NEW_TAG}\n{command}")


async def create_project_tree(env: InstallEnvironment) -> None:
    """Writes PROJECT_TREE to the file tree.yaml, applies it, and waits until the objects are Ready."""
    env.write("tree.yaml", PROJECT_TREE)
    await env.sh("kubectl apply -f tree.yaml && kubectl wait --for=condition=Ready -f tree.yaml --timeout=90s")


async def read_uids(env: InstallEnvironment) -> str:
    """Returns the UIDs of all CRDs and of the objects in tree.yaml."""
    return await env.sh(f"kubectl get crd,{TREE_KINDS} -o jsonpath='{{.items[*].metadata.uid}}'")


async def edit_vpc_and_wait(env: InstallEnvironment, tag: str) -> None:
    """Changes the VPC's tags. `kubectl wait` compares observedGeneration, so the old Ready does not count."""
    await env.sh(f'kubectl patch vpc shop --type=merge -p \'{{"spec":{{"tags":["{tag}"]}}}}\'')
    await env.sh("kubectl wait --for=condition=Ready vpc/shop --timeout=60s")


async def is_token_refused(env: InstallEnvironment, token: str) -> bool:
    """Says whether the webhooks respond with 401 to this token. Shortly after a rollout, an old Pod may respond."""
    url = "http://aruba-cloud-operator-hooks.aruba-system.svc:8080/v2/vpcs/sync"
    curl = f"curl -s -o /dev/null -w '%{{http_code}}' -x {env.node.proxy} -X POST -H 'Authorization: Bearer {token}'"
    return await env.sh(f"{curl} {url}") == "401"


async def read_hook_token(env: InstallEnvironment) -> str:
    return await env.secret_value("aruba-system", "aruba-hook-token", "token")
