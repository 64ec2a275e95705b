"""Follows the guides about installing with Helm on a real cluster with a real Helm, including the uninstallation."""

from __future__ import annotations

import re
from pathlib import Path

import pytest

from tests.e2e.helm_installation import (
    INSTALL_GUIDE,
    INSTALL_SECTION,
    TREE_KINDS,
    UNINSTALL_GUIDE,
    create_project_tree,
    edit_vpc_and_wait,
    install_with_helm,
    is_token_refused,
    read_hook_token,
    read_uids,
    upgrade_with_helm,
)
from tests.e2e.install_environment import InstallEnvironment, install_environment
from tests.e2e.pages import follow_page

pytestmark = pytest.mark.real_time

HELM_INSTALL = "helm install aruba ./helm/aruba-cloud-operator --namespace aruba-system --values aruba-values.yaml"


async def test_one_helm_install_leads_from_an_empty_cluster_to_a_vpc(tmp_path: Path) -> None:
    async with install_environment(tmp_path) as env:
        await follow_page(env, INSTALL_GUIDE, INSTALL_SECTION, edit=lambda _name, text: env.with_simulator_url(text))
        await create_project_tree(env)
        assert await env.sh("kubectl get vpc shop -o jsonpath={.status.phase}") == "Active"
        await env.sh("kubectl -n aruba-system rollout status statefulset/metacontroller")
        assert "Metacontroller is running" in await follow_page(env, INSTALL_GUIDE, ["Check the installation"])
        await follow_page(
            env, "docs/operate/monitor.md", ["Set up metrics and alerts/2. Export the state of cloud objects"]
        )
        await env.sh("kubectl auth can-i watch vpcs -A --as system:serviceaccount:monitoring:kube-state-metrics")

        second = "second helm/component-operator --set image.repository=component-operator,hookAuth.mode=none"
        refusal = await env.sh(f"helm install {second},metacontroller.enabled=true", fails=True)
        assert "only-one-metacontroller-per-cluster" in refusal
        assert "name: decoratorcontrollers." not in await env.sh(f"helm template {second} --include-crds")
        await _troubleshoot(env)


async def _troubleshoot(env: InstallEnvironment) -> None:
    """Runs the commands for an operator that is down. This control plane has no logs, and no route to the Pods."""

    async def logs_as_get(command: str) -> str:
        return await env.sh(re.sub(r"logs (\S+).*", r"get \1", command))

    async def check_port(command: str) -> str:
        ((service, port),) = re.findall(r"services/(\S+):(\w+)/proxy", command)
        assert port in await env.sh(f"kubectl -n aruba-system get service {service} -o jsonpath={{..ports..name}}")
        return ""

    await follow_page(
        env,
        "docs/troubleshooting.md",
        ["The operator is down"],
        {" logs ": logs_as_get, "--raw": check_port},  # these functions replace the commands with these texts
    )


@pytest.mark.field_case(61, 107)
async def test_an_upgrade_a_credential_rotation_and_a_reinstallation_lose_nothing(tmp_path: Path) -> None:
    async with install_environment(tmp_path) as env:
        printed = await install_with_helm(env)
        assert "fail" not in printed.partition("aruba-hooks doctor")[2]
        await create_project_tree(env)  # writes and applies tree.yaml: a Project, a VPC and an ElasticIP
        await upgrade_with_helm(env)
        await _rotate_credentials(env)
        before, calls = await read_uids(env), await env.cloud_writes()
        await follow_page(env, UNINSTALL_GUIDE, ["Keep everything"])
        assert await read_uids(env) == before
        assert "vpcs.arubacloud.com" in await env.sh("kubectl get compositecontrollers -o name")
        await env.until_prints("kubectl -n aruba-system get pods", "No resources found")  # a stopping Pod would respond
        await env.sh(f"kubectl delete -f tree.yaml --wait=false && kubectl get {TREE_KINDS}")
        assert await env.cloud_writes() == calls
        await env.sh(HELM_INSTALL)
        await env.sh("kubectl wait --for=delete -f tree.yaml --timeout=90s")
        assert [call.split()[0] for call in (await env.cloud_writes())[len(calls) :]] == ["DELETE"] * 3  # of tree.yaml
        await create_project_tree(env)
        await follow_page(env, UNINSTALL_GUIDE, ["Aruba operator: delete the cloud resources"])
        assert await env.cloud_resources() == []
        assert "arubacloud.com" not in await env.sh("kubectl get crd,compositecontrollers -o name")


async def _rotate_credentials(env: InstallEnvironment) -> None:
    """Rotates the API key and the webhook token. Checks that the old token is rejected and the new one works."""
    old = await read_hook_token(env)
    await follow_page(env, "docs/operate/rotate.md", ["The API key", "The webhook token"])
    await env.sh("kubectl -n aruba-system rollout status deployment/aruba-cloud-operator-hooks --timeout=60s")
    await env.until(lambda: is_token_refused(env, old))
    await env.sh("kubectl annotate vpc shop arubacloud.com/reconcile-at=now")
    await edit_vpc_and_wait(env, "rotated")
