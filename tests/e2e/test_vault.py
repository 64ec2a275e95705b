"""Credentials of each tenant in a real OpenBao, with login through the webhooks' service account.

Follows docs/operate/vault.md, and the section on tenants of docs/operate/teams.md.
"""

from __future__ import annotations

from pathlib import Path

import pytest
import yaml

from tests.e2e.helm_installation import INSTALLING_COMMANDS, create_project_tree, install_with_helm
from tests.e2e.install_environment import InstallEnvironment, install_environment
from tests.e2e.pages import follow_page
from tests.process.vault.bao import running_dev_server

pytestmark = pytest.mark.real_time

VAULT = "docs/operate/vault.md"
TEAMS = "docs/operate/teams.md"
OTHER_PROJECT = "apiVersion: arubacloud.com/v1alpha1\nkind: Project\nmetadata: {name: other, namespace: blue}\n"


async def test_the_webhooks_log_in_to_vault_with_their_service_account(tmp_path: Path) -> None:
    """The cluster stores no Vault credential. The API server rejects a tenant that the writer may not use."""
    (tmp_path / "bao").mkdir()
    with running_dev_server(tmp_path / "bao") as server:
        async with install_environment(tmp_path) as env:
            env.environ |= {"BAO_ADDR": server.url, "BAO_TOKEN": server.token}
            await install_with_helm(env, skip=INSTALLING_COMMANDS)  # prepares Metacontroller, Secrets and values
            await _configure_vault(env)
            await follow_page(
                env, VAULT, ["4. Configure the operator"], edit=lambda _, text: _local_values(env, server.url, text)
            )
            await env.sh("kubectl create namespace blue")
            await follow_page(env, TEAMS, ["Let a team write cloud objects", "Give a team a tenant"])
            await env.sh("kubectl -n aruba-system rollout status deployment/aruba-cloud-operator-hooks --timeout=90s")
            await create_project_tree(env)  # the Project `shop`, a VPC and an ElasticIP
            apply_as_member = "kubectl apply -f other.yaml --dry-run=server --as=member --as-group=team-blue"
            env.write("other.yaml", f"{OTHER_PROJECT}spec: {{tenant: ARU-000002}}\n")
            assert "ARU-000002" in await env.sh(apply_as_member, fails=True)
            env.write("other.yaml", f"{OTHER_PROJECT}spec: {{tenant: ARU-000001}}\n")
            await env.sh(apply_as_member)
            report = await env.sh("aruba-hooks doctor")
            assert "fail" not in report
            await env.sh("kubectl delete project shop --timeout=90s")
            assert await env.cloud_resources() == []


async def _configure_vault(env: InstallEnvironment) -> None:
    """Follows the page. Commands that contain the cluster's address or the API key run with those of this test."""

    async def with_cluster_url(command: str) -> str:
        return await env.sh(command.replace("https://kubernetes.example:6443", env.cluster.url))

    async def with_simulator_key(command: str) -> str:
        return await env.sh(command.replace("client-id=cmp-5a1b7c", "client-id=aruba-local"))

    (env.folder / "ca.crt").write_bytes((env.cluster.folder / "ca.crt").read_bytes())
    sections = ["1. Store the API keys", "2. Create a read-only policy", "3. Let the operator log in"]
    await follow_page(env, VAULT, sections, {"kubernetes_host=": with_cluster_url, "bao kv put": with_simulator_key})


def _local_values(env: InstallEnvironment, url: str, text: str) -> str:
    """Points the chart's values at the simulator and at OpenBao. Removes the CA: a development server has no TLS."""
    values = yaml.safe_load(env.with_simulator_url(text))
    vault = values["config"]["auth"]["multi"]["vault"]
    del vault["ca"]
    vault["address"] = url
    return yaml.safe_dump(values)
