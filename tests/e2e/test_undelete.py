"""`undelete` with a real API server and the admission policies of the chart."""

from __future__ import annotations

from pathlib import Path

import pytest

from tests.component.test_undelete import GENERATED, chart
from tests.e2e.components import real_components
from tests.e2e.controlplane.cluster import Cluster
from tests.e2e.site import site
from tests.e2e.test_install import TREE, newcomer
from tests.support.component.commands import Commands
from tests.support.component.runs import with_helm_annotations
from tests.support.component.user import blueprint, component, config_map

pytestmark = pytest.mark.real_time

READY = "kubectl wait --for=condition=Ready -f tree.yaml --timeout=90s"
UNDELETE = "XDG_STATE_HOME=$PWD aruba-hooks undelete"


async def test_a_project_comes_back_and_deletes_its_resources_later(tmp_path: Path) -> None:
    async with site(tmp_path) as here:
        await newcomer(here, "doctor")
        await here.sh("kubectl create namespace shop")
        tree = TREE.replace("namespace: default", "namespace: shop").replace("spec: {", "spec: {tags: [first], ")
        here.write("tree.yaml", tree)
        await here.sh(f"kubectl apply --server-side -f tree.yaml && {READY}")
        writes = await here.writes()
        await here.sh("aruba-hooks suspend --all -n shop && kubectl delete -f tree.yaml --wait=false")
        await here.sh("kubectl annotate -f tree.yaml arubacloud.com/deletion-protection=true arubacloud.com/suspend-")
        assert (await here.sh(f"{UNDELETE} project/shop -n shop && {READY}")).count("Undeleted") == 3
        assert await here.writes() == writes
        here.write("edited.yaml", tree.replace("first", "second"))
        await here.sh("kubectl apply --server-side --dry-run=server -f edited.yaml")

        await here.sh("kubectl annotate -f tree.yaml arubacloud.com/deletion-protection- arubacloud.com/suspend=true")
        await here.sh("kubectl delete -f tree.yaml --wait=false && kubectl delete namespace shop --wait=false")
        refused = "kubectl create configmap probe -n shop --dry-run=server 2>&1 | grep terminated || true"
        await here.until(lambda: here.sh(refused))
        assert "being terminated" in await here.sh(f"! {UNDELETE} project/shop -n shop 2>&1")
        assert await here.writes() == writes
        await here.sh("kubectl annotate -f tree.yaml arubacloud.com/mode-")
        await here.sh("kubectl wait --for=delete projects.arubacloud.com/shop -n shop --timeout=90s")
        assert await here.resources() == []


async def test_a_component_keeps_its_secrets_despite_the_garbage_collector(
    cluster: Cluster, tmp_path: Path, monkeypatch
) -> None:
    monkeypatch.setenv("XDG_STATE_HOME", str(tmp_path))
    async with real_components(cluster, tmp_path) as user:
        kubectl, manifest = Commands(user), component("app", rollback={"history": 3})
        await user.apply(chart(GENERATED, with_helm_annotations(config_map("farewell"), hook="pre-delete")), manifest)
        await user.until_state("Ready", "app")
        await user.apply(component("app", rollback={"history": 3}, values={"version": 2}))
        await user.apply(blueprint("user", config_map("b")), component("user", dependencies=[{"name": "app"}]))
        await user.until_state("Ready", "app")
        await user.until_state("Ready", "user")
        secret = await user.live("Secret", "generated")
        await user.delete("Component", "app")
        assert "is Ready" in await kubectl("component undelete app")
        assert (await user.live("Secret", "generated"), await user.get("ConfigMap", "farewell")) == (secret, None)
        await kubectl("component rollback app")
        await user.delete("Component", "user")
        await user.delete("Component", "app")
        await user.until_gone("Component", "app")
        assert await user.get("ConfigMap", "farewell")
