"""Follows docs/cloud/database.md on a real cluster with a real Helm, and enables and disables groups."""

from __future__ import annotations

import json
from pathlib import Path

import pytest

from hooks.fakes.aruba_cloud import ADMIN_PATH
from tests.e2e.pages import walk
from tests.e2e.site import Site, site
from tests.e2e.test_install import FIRST_PART, GUIDE
from tests.e2e.test_install import PAGE as INSTALL
from tests.manifests.chart.charted import BASE
from tests.support.releases import extract_release

pytestmark = pytest.mark.real_time

PAGE = "docs/cloud/database.md"
MORE_KINDS = "Enable more kinds"
AS_HOOKS = "kubectl --as system:serviceaccount:aruba-system:aruba-cloud-operator-hooks"
UPGRADE = "helm upgrade aruba ./helm/aruba-cloud-operator -n aruba-system --reuse-values"
OFF = f"{UPGRADE} --set enableGroups.databases=false"


async def install_with_network(here: Site) -> None:
    """Installs the operator, and creates the project and the network of the tutorial."""
    here.keys()
    await walk(here, INSTALL, FIRST_PART, edit=lambda _, text: here.with_cloud(text))
    await walk(here, "docs/cloud/tutorial.md", ["2. Create the project and its network"])
    await here.sh("kubectl wait --for=condition=Ready -f website/ --timeout=5m")


async def password(here: Site, secret: str) -> str:
    return await here.sh(f"kubectl get secret {secret} --template='{{{{.data.password | base64decode}}}}'")


async def arrived(here: Site) -> bool:
    (user,) = (row for row in await here.resources() if row["kind"] == "DBaaSUser")
    in_cloud = (await here.books.get(f"{ADMIN_PATH}/resources/{user['id']}/password")).json()["password"]
    return in_cloud == await password(here, "shop-password") == await password(here, "shop-database")


@pytest.mark.sample(0)
async def test_groups_are_enabled_one_at_a_time_on_a_release_that_has_the_list(tmp_path: Path) -> None:
    """The release is one whose chart has only the list, so the values that Helm reuses lack the switches."""
    folder = "helm/aruba-cloud-operator"
    async with site(tmp_path) as here:
        values = tmp_path / "base.json"
        values.write_text(json.dumps(BASE | {"compositeControllers": {"enabled": False}}))
        chart = extract_release("dc96a66", tmp_path / "released", folder) / folder
        await here.sh(
            f"helm install aruba {chart} -n aruba-system --create-namespace -f {values} --set 'kindGroups={{keys}}'"
        )
        variable = '{.spec.template.spec.containers[0].env[?(@.name=="ARUBA_KIND_GROUPS")].value}'
        for change, groups in (
            ("enableGroups.databases=true", "databases,keys"),
            ("enableGroups.connectivity=true", "connectivity,databases,keys"),
            ("kindGroups={operations}", "connectivity,databases,operations"),
            ("enableGroups.databases=false", "connectivity,operations"),
        ):
            await here.sh(f"{UPGRADE} --set '{change}'")
            shown = f"kubectl -n aruba-system get deployment aruba-cloud-operator-hooks -o jsonpath='{variable}'"
            assert (await here.sh(shown)).strip() == groups, change


@pytest.mark.sample(0)
async def test_a_database_from_enabling_its_group_to_disabling_it(tmp_path: Path) -> None:
    """The CI has the life of a database, and the limits of the access to Secrets, in test_shop.py."""
    async with site(tmp_path) as here:
        await install_with_network(here)
        assert "dbaas" not in await here.sh("kubectl get crd -o name")

        printed = await walk(here, GUIDE, [MORE_KINDS])
        printed += await walk(here, PAGE, ["1. Create a password", "2. Create the database", "Check the result"])
        assert "Warning" not in printed
        assert await arrived(here)
        assert "ok    the group databases is enabled" in await here.sh("aruba-hooks doctor")
        await walk(here, PAGE, ["Change the password"])
        await here.sh("kubectl annotate dbaasuser shop arubacloud.com/reconcile-at=now")  # saves the wait for a poll
        await here.until(lambda: arrived(here))
        rename = """kubectl patch dbaasgrant shop --type=merge -p '{"spec":{"connectionSecret":{"name":"renamed"}}}'"""
        await here.sh(f"{rename} && kubectl wait --for=delete secret/shop-database --timeout=60s")
        assert "kindGroups lacks databases, but the cluster has objects" in await here.sh(OFF, fails=True)

        await walk(here, PAGE, ["Undo"])
        await here.sh("kubectl wait --for=delete secret/renamed --timeout=60s")
        assert sorted(row["kind"] for row in await here.resources()) == ["Project", "Subnet", "VPC"]
        await here.sh(OFF)
        assert "dbaas" not in await here.sh("kubectl get compositecontrollers -o name")
        await here.sh(f"{AS_HOOKS} get dbaases")
        assert "Forbidden" in await here.sh(f"{AS_HOOKS} get secret renamed", fails=True)
