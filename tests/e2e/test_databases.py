"""Enables and disables groups of kinds with Helm, and follows the guides about databases, peering and VPNs."""

from __future__ import annotations

import json
from pathlib import Path

import pytest

from tests.e2e.database_group import DISABLE_DATABASES, KUBECTL_AS_OPERATOR, UPGRADE
from tests.e2e.helm_installation import INSTALL_GUIDE, INSTALL_SECTION
from tests.e2e.install_environment import InstallEnvironment, install_environment
from tests.e2e.pages import follow_page
from tests.manifests.chart.rendering import MINIMAL_VALUES
from tests.support.guide_objects import SECOND_VPC
from tests.support.pages import REPO_ROOT, steps, warnings_in

pytestmark = pytest.mark.real_time

DATABASE_GUIDE = "docs/cloud/database.md"
MORE_KINDS_SECTION = "Enable more kinds"


async def install_with_network(env: InstallEnvironment) -> None:
    """Installs the operator, and creates the project and the network of "Get started"."""
    await follow_page(env, INSTALL_GUIDE, INSTALL_SECTION, edit=lambda _, text: env.with_simulator_url(text))
    await follow_page(env, "docs/start/get-started.md", ["4./Describe the network"])
    await env.sh("kubectl apply -f website/")
    await env.sh("kubectl wait --for=condition=Ready -f website/ --timeout=5m")


async def is_password_in_sync(env: InstallEnvironment, stack: str) -> bool:
    (user,) = (row for row in await env.cloud_resources() if row["kind"] == "DBaaSUser")
    in_cloud = (await env.simulator_client.get(f"resources/{user['id']}/password")).json()["password"]
    in_secrets = [await env.secret_value("default", f"{stack}-{end}", "password") for end in ("password", "database")]
    return in_cloud == in_secrets[0] == in_secrets[1]


async def test_single_groups_are_enabled_on_a_release_that_was_installed_with_kind_groups(tmp_path: Path) -> None:
    chart = "./helm/aruba-cloud-operator"
    async with install_environment(tmp_path) as env:
        values = tmp_path / "base.json"
        values.write_text(json.dumps(MINIMAL_VALUES | {"compositeControllers": {"enabled": False}}))
        await env.sh(
            f"helm install aruba {chart} -n aruba-system --create-namespace -f {values} --set 'kindGroups={{keys}}'"
        )
        variable = '{.spec.template.spec.containers[0].env[?(@.name=="ARUBA_KIND_GROUPS")].value}'
        for change, groups in (
            ("enableGroups.databases=true", "databases,keys"),
            ("enableGroups.connectivity=true", "connectivity,databases,keys"),
            ("kindGroups={operations}", "connectivity,databases,operations"),
            ("enableGroups.databases=false", "connectivity,operations"),
        ):
            await env.sh(f"{UPGRADE} --set '{change}'")
            get_groups = f"kubectl -n aruba-system get deployment aruba-cloud-operator-hooks -o jsonpath='{variable}'"
            assert (await env.sh(get_groups)).strip() == groups, change


async def test_a_database_works_until_its_group_is_disabled(tmp_path: Path) -> None:
    """The CI leaves this test out, because test_shop.py also has a database and checks the access to Secrets."""
    async with install_environment(tmp_path) as env:
        await install_with_network(env)
        assert "dbaas" not in await env.sh("kubectl get crd -o name")

        printed = await follow_page(env, INSTALL_GUIDE, [MORE_KINDS_SECTION])
        sections = ["1. Create a password", "2. Create the database"]
        printed += await follow_page(env, DATABASE_GUIDE, sections)
        assert warnings_in(printed) == []
        assert await is_password_in_sync(env, "shop")
        assert "ok    the group databases is enabled" in await env.sh("aruba-hooks doctor")
        await follow_page(env, DATABASE_GUIDE, ["Change the password"])
        await env.sh("kubectl annotate dbaasuser shop arubacloud.com/reconcile-at=now")  # saves the wait for a poll
        await env.until(lambda: is_password_in_sync(env, "shop"))
        rename = """kubectl patch dbaasgrant shop --type=merge -p '{"spec":{"connectionSecret":{"name":"renamed"}}}'"""
        await env.sh(f"{rename} && kubectl wait --for=delete secret/shop-database --timeout=60s")
        assert "kindGroups lacks databases, but the cluster has objects" in await env.sh(DISABLE_DATABASES, fails=True)

        await env.sh("kubectl delete -f database.yaml --timeout=300s")
        await env.sh("kubectl wait --for=delete secret/renamed --timeout=60s")
        assert sorted(row["kind"] for row in await env.cloud_resources()) == ["Project", "Subnet", "VPC"]
        await env.sh(DISABLE_DATABASES)
        assert "dbaas" in await env.sh("kubectl get compositecontrollers -o name")  # kept, as the CRDs are
        await env.sh(f"{KUBECTL_AS_OPERATOR} get dbaases")  # still allowed
        assert "Forbidden" in await env.sh(f"{KUBECTL_AS_OPERATOR} get secret renamed", fails=True)


async def test_one_apply_builds_a_web_server_with_a_generated_password(tmp_path: Path) -> None:
    example = "examples/blog.yaml"
    async with install_environment(tmp_path) as env:
        await follow_page(env, INSTALL_GUIDE, INSTALL_SECTION, edit=lambda _, text: env.with_simulator_url(text))
        await follow_page(env, INSTALL_GUIDE, [MORE_KINDS_SECTION])
        env.write(example, (REPO_ROOT / example).read_text())
        printed = await follow_page(env, DATABASE_GUIDE, ["Give a server the login"])
        assert warnings_in(printed) == []
        assert await is_password_in_sync(env, "blog")
        assert "Forbidden" in await env.sh(f"{KUBECTL_AS_OPERATOR} delete secret blog-password", fails=True)
        await env.sh(f"kubectl delete -f {example} --timeout=300s")
        assert await env.cloud_resources() == []


# Adds localCIDR to the route, and renames the objects.
PRINT_WITH_LOCAL_CIDR = "sed 's|  remoteCIDR|  localCIDR: 10.20.1.0/24\\n&|; s/^metadata: {name: /&new-/' office.yaml"


async def test_the_guides_connect_two_vpcs_and_an_office(tmp_path: Path) -> None:
    enable, allow_secrets = (step.text for step in steps(INSTALL_GUIDE) if step.section == MORE_KINDS_SECTION)
    async with install_environment(tmp_path) as env:
        await install_with_network(env)
        printed = await env.sh(enable.replace("databases", "connectivity"))
        env.write("tools.yaml", SECOND_VPC)
        await env.sh("kubectl apply -f tools.yaml")
        printed += await follow_page(env, "docs/cloud/networks.md", ["Connect two VPCs"])
        await env.sh(allow_secrets)
        printed += await follow_page(env, "docs/cloud/networks.md", ["Connect an office over VPN"])
        assert warnings_in(printed) == []
        address = await env.sh("kubectl get elasticip office -o jsonpath={.status.address}")
        assert address.strip() in await env.sh("kubectl get vpntunnel office")
        kinds = {row["kind"] for row in await env.cloud_resources()}
        assert {"VPCPeering", "VPCPeeringRoute", "VPNTunnel", "VPNRoute"} <= kinds
        refusal = await env.sh(f"{PRINT_WITH_LOCAL_CIDR} | kubectl apply --dry-run=server -f -", fails=True)
        assert "set either subnetReference or localCIDR" in refusal

        await env.sh("kubectl delete project.arubacloud.com website --timeout=300s")
        assert await env.cloud_resources() == []
