"""`undelete`, which takes back a pending deletion, with a real API server and the admission policies of the chart."""

from __future__ import annotations

from pathlib import Path

import pytest

from tests.component.pruning.generated_chart import (  # GENERATED: template of the Secret `generated`
    GENERATED,
    chart_blueprint,
)
from tests.e2e.components import real_components
from tests.e2e.controlplane.cluster import ControlPlane
from tests.e2e.helm_installation import PROJECT_TREE, install_with_helm
from tests.e2e.install_environment import install_environment
from tests.support.component.commands import Commands
from tests.support.component.runs import with_helm_annotations
from tests.support.component.user import blueprint, component, config_map

pytestmark = pytest.mark.real_time

WAIT_UNTIL_READY = "kubectl wait --for=condition=Ready -f tree.yaml --timeout=90s"
UNDELETE = "XDG_STATE_HOME=$PWD aruba-hooks undelete"


async def test_an_undeleted_project_keeps_its_resources_and_can_be_deleted_later(tmp_path: Path) -> None:
    async with install_environment(tmp_path) as env:
        await install_with_helm(env, skip=["doctor"])  # follows the installation guide, except that command
        await env.sh("kubectl create namespace shop")
        tree = PROJECT_TREE.replace("namespace: default", "namespace: shop")  # a Project, a VPC and an ElasticIP
        tree = tree.replace("spec: {", "spec: {tags: [first], ")
        env.write("tree.yaml", tree)
        await env.sh(f"kubectl apply --server-side -f tree.yaml && {WAIT_UNTIL_READY}")
        writes = await env.cloud_writes()
        await env.sh("aruba-hooks suspend --all -n shop && kubectl delete -f tree.yaml --wait=false")
        await env.sh("kubectl annotate -f tree.yaml arubacloud.com/deletion-protection=true arubacloud.com/suspend-")
        assert (await env.sh(f"{UNDELETE} project/shop -n shop && {WAIT_UNTIL_READY}")).count("Undeleted") == 3
        assert await env.cloud_writes() == writes
        env.write("edited.yaml", tree.replace("first", "second"))
        await env.sh("kubectl apply --server-side --dry-run=server -f edited.yaml")  # no conflict of field managers

        await env.sh("kubectl annotate -f tree.yaml arubacloud.com/deletion-protection- arubacloud.com/suspend=true")
        await env.sh("kubectl delete -f tree.yaml --wait=false && kubectl delete namespace shop --wait=false")
        await env.until_prints("kubectl create configmap probe -n shop --dry-run=server", "terminated")
        refusal = await env.sh(f"! {UNDELETE} project/shop -n shop 2>&1")
        assert "the Namespace of Project shop/shop is being deleted" in refusal
        assert await env.cloud_writes() == writes
        await env.sh("kubectl annotate -f tree.yaml arubacloud.com/suspend-")  # `undelete` has changed nothing
        await env.sh("kubectl wait --for=delete projects.arubacloud.com/shop -n shop --timeout=90s")
        assert await env.cloud_resources() == []


async def test_a_team_member_undeletes_only_with_the_permission_to_adopt(tmp_path: Path) -> None:
    bind = "kubectl create rolebinding {0} -n default --user=ann --clusterrole=aruba-cloud-operator-{0}"
    undelete, get_uids = f"{UNDELETE} project/shop --as=ann", "kubectl get -f tree.yaml -o jsonpath={..metadata.uid}"
    async with install_environment(tmp_path) as env:
        await install_with_helm(env, skip=["doctor"])
        env.write("tree.yaml", PROJECT_TREE)
        await env.sh(f"{bind.format('edit')} && kubectl apply -f tree.yaml --as=ann && {WAIT_UNTIL_READY}")
        writes, uids = await env.cloud_writes(), await env.sh(get_uids)
        await env.sh("aruba-hooks suspend --all --as=ann && kubectl delete -f tree.yaml --wait=false --as=ann")
        await env.sh("kubectl annotate -f tree.yaml arubacloud.com/deletion-protection=true arubacloud.com/suspend-")
        refusal = await env.sh(f"! {undelete} 2>&1")
        assert "aruba-cloud-operator-adopt" in refusal
        assert await env.sh(get_uids) == uids
        await env.sh(bind.format("adopt"))
        assert (await env.sh(f"{undelete} && {WAIT_UNTIL_READY}")).count("Undeleted") == 3
        assert await env.cloud_writes() == writes


async def test_a_component_keeps_its_secrets_despite_the_garbage_collector(
    cluster: ControlPlane, tmp_path: Path, monkeypatch
) -> None:
    monkeypatch.setenv("XDG_STATE_HOME", str(tmp_path))
    async with real_components(cluster, tmp_path) as user:
        kubectl, manifest = Commands(user), component("app", rollback={"history": 3})
        hook = with_helm_annotations(config_map("farewell"), hook="pre-delete")
        await user.apply(chart_blueprint(GENERATED, hook), manifest)  # the Blueprint `app` has a chart with both
        await user.until_state("Ready", "app")
        await user.apply(component("app", rollback={"history": 3}, values={"version": 2}))  # for the rollback below
        await user.apply(blueprint("user", config_map("b")), component("user", dependencies=[{"name": "app"}]))
        await user.until_state("Ready", "app")
        await user.until_state("Ready", "user")
        secret = await user.live("Secret", "generated")
        await user.delete("Component", "app")  # the deletion waits, because `user` depends on it
        assert "is Ready" in await kubectl("component undelete app")
        assert (await user.live("Secret", "generated"), await user.get("ConfigMap", "farewell")) == (secret, None)
        await kubectl("component rollback app")
        await user.delete("Component", "user")
        await user.delete_and_wait("Component", "app")
        assert await user.get("ConfigMap", "farewell")  # only the real deletion runs the pre-delete hook
