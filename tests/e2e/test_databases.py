"""Follows docs/how-to/databases.md on a real cluster with a real Helm, and tries the limits of the group's rights."""

from __future__ import annotations

from pathlib import Path

import pytest

from hooks.aruba.model.marks import CONNECTION
from hooks.simulator import ADMIN
from tests.e2e.pages import nothing, walk
from tests.e2e.site import Site, site
from tests.e2e.test_install import BUNDLED, FIRST_PART
from tests.e2e.test_install import PAGE as INSTALL

pytestmark = pytest.mark.real_time

PAGE = "docs/how-to/databases.md"
AS_HOOKS = "kubectl --as system:serviceaccount:aruba-system:aruba-cloud-operator-hooks"
OFF = "helm upgrade aruba ./helm/aruba-cloud-operator -n aruba-system --reuse-values --set 'kindGroups={}'"


async def password(here: Site, secret: str) -> str:
    return await here.sh(f"kubectl get secret {secret} --template='{{{{.data.password | base64decode}}}}'")


async def arrived(here: Site) -> bool:
    (user,) = (row for row in await here.resources() if row["kind"] == "DBaaSUser")
    in_cloud = (await here.books.get(f"{ADMIN}/resources/{user['id']}/password")).json()["password"]
    return in_cloud == await password(here, "shop-password") == await password(here, "shop-database")


async def only_its_own_type(here: Site) -> None:
    for write in (
        "create secret generic other",
        "annotate secret shop-password a=b",
        "delete secret shop-password",
    ):
        assert f"only Secrets of the type {CONNECTION}" in await here.sh(f"{AS_HOOKS} {write}", fails=True)
    for read in ("get secrets", "-n aruba-system get secret aruba-hook-token"):
        assert "Forbidden" in await here.sh(f"{AS_HOOKS} {read}", fails=True)


async def test_a_database_from_enabling_its_group_to_disabling_it(tmp_path: Path) -> None:
    async with site(tmp_path) as here:
        here.keys()
        instead = {"make image": nothing, "podman push": nothing}
        sections = [*FIRST_PART, "4. A first VPC"]
        await walk(here, INSTALL, sections, instead, lambda _, text: here.with_cloud(text) if BUNDLED in text else text)
        assert "dbaas" not in await here.sh("kubectl get crd -o name")

        printed = await walk(here, PAGE, ["1. Enable the kinds", "2. Create it"])
        assert "Warning" not in printed
        assert await arrived(here)
        assert "ok    the group databases is on" in await here.sh("aruba-hooks doctor")
        await only_its_own_type(here)
        await walk(here, PAGE, ["3. Change the password"])
        await here.sh("kubectl annotate dbaasuser shop arubacloud.com/reconcile-at=now")  # saves the wait for a poll
        await here.until(lambda: arrived(here))
        rename = """kubectl patch dbaasgrant shop --type=merge -p '{"spec":{"connectionSecret":{"name":"renamed"}}}'"""
        await here.sh(f"{rename} && kubectl wait --for=delete secret/shop-database --timeout=60s")
        assert "kindGroups lacks databases, but the cluster has objects" in await here.sh(OFF, fails=True)

        await walk(here, PAGE, ["4. Delete it"])
        await here.sh("kubectl wait --for=delete secret/renamed --timeout=60s")
        assert sorted(row["kind"] for row in await here.resources()) == ["Project", "VPC"]
        await here.sh(OFF)
        assert "dbaas" not in await here.sh("kubectl get compositecontrollers -o name")
        await here.sh(f"{AS_HOOKS} get dbaases")
        assert "Forbidden" in await here.sh(f"{AS_HOOKS} get secret renamed", fails=True)
