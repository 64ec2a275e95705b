"""Installs, changes, restores and removes examples/shop on a real control plane, with the commands of its guide."""

from __future__ import annotations

import asyncio
from contextlib import AsyncExitStack
from pathlib import Path

import pytest
import yaml

from hooks.aruba.model.marks import CONNECTION  # the type of the Secrets that the Aruba operator writes
from tests.e2e.database_group import DISABLE_DATABASES, KUBECTL_AS_OPERATOR  # a `helm upgrade`, and `kubectl --as`
from tests.e2e.install_environment import InstallEnvironment, install_environment
from tests.e2e.pages import follow_page
from tests.e2e.shop_installation import PAGE, install
from tests.support.component.user import blueprint, component

pytestmark = pytest.mark.real_time


async def assert_operator_is_denied_other_secrets(env: InstallEnvironment) -> None:
    for write in ("create secret generic other", "annotate secret shop-password a=b", "delete secret shop-password"):
        assert f"only Secrets of the type {CONNECTION}" in await env.sh(
            f"{KUBECTL_AS_OPERATOR} -n shop-dev {write}", fails=True
        )
    for read in ("-n shop-dev get secrets", "-n aruba-system get secret aruba-hook-token"):
        assert "Forbidden" in await env.sh(f"{KUBECTL_AS_OPERATOR} {read}", fails=True)


async def assert_dev_cannot_reach_prod(env: InstallEnvironment, project: str) -> None:
    """Acts as an editor of dev, and then as dev's ServiceAccount, which every editor can use."""
    await env.sh("kubectl -n shop-dev create rolebinding dev --clusterrole=edit --user=dev")
    for resource_type in ("secrets", "projects"):
        assert "Forbidden" in await env.sh(f"kubectl --as=dev -n shop-prod get {resource_type}", fails=True)

    [prod] = await env.items("projects -n shop-prod")
    cloud = {"apiVersion": "arubacloud.com/v1alpha1"}
    reference = {"projectReference": {"name": prod["metadata"]["name"], "namespace": "shop-prod"}}
    adoption = {"name": "adopt", "annotations": {"arubacloud.com/resource-id": project}}
    config_map = "apiVersion: v1\nkind: ConfigMap\n"
    lookup = '{{ lookup "v1" "Secret" "shop-prod" "shop-password" | toJson | quote }}'
    refused = {
        "may not use": cloud | {"kind": "VPC", "metadata": {"name": "refer"}, "spec": reference},
        "may not adopt": cloud | {"kind": "Project", "metadata": adoption, "spec": prod["spec"]},
    }
    as_deployer = "kubectl --as=system:serviceaccount:shop-dev:deployer -n shop-dev"
    for refusal, attempt in refused.items():
        env.write("attempt.yaml", attempt)
        assert refusal in await env.sh(f"{as_deployer} create -f attempt.yaml", fails=True)

    attempts = [
        blueprint("write", config_map + "metadata: {name: stray, namespace: shop-prod}"),
        component("write"),
        blueprint("read", config_map + "metadata: {name: copy}\ndata:\n  secret: " + lookup),
        component("read"),
    ]
    for attempt in attempts:
        attempt["metadata"]["namespace"] = "shop-dev"
    env.write("attempts.yaml", yaml.safe_dump_all(attempts))
    await env.sh("kubectl create -f attempts.yaml")  # the Components act as that account too
    for name in ("write", "read"):
        conditions = f"kubectl -n shop-dev get component/{name} -o jsonpath='{{.status.conditions}}'"
        await env.until_prints(conditions, "forbidden")
    await env.sh("kubectl delete -f attempts.yaml --timeout=3m")


def edit_prod(env: InstallEnvironment, **values: object) -> None:
    component = yaml.safe_load((env.folder / "shop/environments/prod.yaml").read_text())
    component["spec"]["values"] |= values
    env.write("shop/environments/prod.yaml", component)


async def until_component_state(env: InstallEnvironment, namespace: str, name: str, state: str) -> None:
    await env.sh(
        f"kubectl -n {namespace} wait component/{name} --for=jsonpath='{{.status.state}}'={state} --timeout=90s"
    )


async def prod_pod_images(env: InstallEnvironment) -> dict[str, str]:
    """Returns the image of each Pod of prod that is not terminating, by the Pod's name."""
    items = (await env.kube.get("/api/v1/namespaces/shop-prod/pods")).json()["items"]
    live = (item for item in items if "deletionTimestamp" not in item["metadata"])
    return {item["metadata"]["name"]: item["spec"]["containers"][0]["image"] for item in live}


async def resource_ids(env: InstallEnvironment, namespace: str, resource_type: str = "aruba") -> set[str]:
    items = await env.items(f"{resource_type} -n {namespace}")  # "aruba" is the category of the cloud kinds
    return {item["status"]["resourceID"] for item in items if "resourceID" in item["status"]}


async def resources_of(env: InstallEnvironment, project: str) -> dict[str, str]:
    """Returns the kind of each cloud resource in the project, by its ID."""
    return {row["id"]: row["kind"] for row in await env.cloud_resources() if row["projectId"] == project}


async def lose_and_restore_data(env: InstallEnvironment, project: str) -> None:
    resources = await resources_of(env, project)
    [database] = (item for item in env.simulator.world.store if resources.get(item.id) == "DBaaSDatabase")
    database.hidden["data"] = "orders"  # the simulated content of the database

    async def restore_after_a_loss(command: str) -> str:
        database.hidden["data"] = "nothing"
        return await env.sh(command)

    await follow_page(env, PAGE, ["Restore the database"], {"kind: DBaaSRestore": restore_after_a_loss})
    assert database.hidden["data"] == "orders"


async def test_the_guide_to_the_shop_works_and_loses_no_data(tmp_path: Path) -> None:
    async with install_environment(tmp_path) as env, AsyncExitStack() as stack:
        await install(env, stack)
        await assert_operator_is_denied_other_secrets(env)
        assert "delete these bindings" not in await env.sh("aruba-hooks doctor --operator component")
        await env.sh("kubectl -n shop-dev annotate backupschedule nightly arubacloud.com/run-at=now")
        [project] = await resource_ids(env, "shop-prod", "projects")
        created, writes = await resources_of(env, project), await env.cloud_writes()
        await assert_dev_cannot_reach_prod(env, project)

        await follow_page(env, PAGE, ["Promote a version"])
        await until_component_state(env, "shop-prod", "shop", "Ready")
        promoted = await prod_pod_images(env)
        assert list(promoted.values()) == ["nginx:1.29"] * 2  # prod has two replicas

        edit_prod(env, image="misspelt:1.30")
        await env.until_prints("kubectl component why shop -n shop-prod", "ImagePullBackOff")
        await follow_page(env, PAGE, ["Roll back"])
        assert await prod_pod_images(env) == promoted
        edit_prod(env, image="nginx:1.29")
        await until_component_state(env, "shop-prod", "shop", "Ready")
        assert [write for write in (await env.cloud_writes())[len(writes) :] if project in write] == []

        old_password = await env.secret_value("shop-prod", "shop-database", "password")
        await follow_page(env, PAGE, ["Change the password"])

        await env.sh("mv shop/environments/prod.yaml .")  # an accidental removal must not delete prod
        unconfirmed = "kubectl get component environments -o jsonpath='[{.status.unconfirmed[*]}]'"
        await env.until_prints(unconfirmed, "[Component/shop-prod/shop@")
        await env.sh("mv prod.yaml shop/environments")
        await env.until_prints(unconfirmed, "[]")

        assert await resource_ids(env, "shop-dev", "dbaasbackups")
        await asyncio.gather(lose_and_restore_data(env, project), follow_page(env, PAGE, ["Remove an environment"]))
        remaining = {row["id"]: row["kind"] for row in await env.cloud_resources()}
        [backup] = await resource_ids(env, "shop-prod", "dbaasbackups")
        assert remaining == created | {backup: "DBaaSBackup"}
        assert "No resources found" in await env.sh("kubectl -n shop-dev get aruba,secrets,deployments,services")

        # The operators look for a new password twice a minute, so this is checked last.
        async def has_restarted() -> bool:
            running = await prod_pod_images(env)
            return len(running) == 2 and running.keys().isdisjoint(promoted)

        await env.until(has_restarted)
        await env.sh("kubectl component reconcile shop -n shop-prod --timeout 5m")  # a reapply keeps the password
        [user] = (key for key, kind in created.items() if kind == "DBaaSUser")
        in_cloud = (await env.simulator_client.get(f"resources/{user}/password")).json()["password"]
        for secret in ("shop-password", "shop-database"):
            assert in_cloud == await env.secret_value("shop-prod", secret, "password") != old_password

        await follow_page(env, PAGE, ["Stop following the repository"])
        assert await env.sh("kubectl get components -A -o jsonpath='{..deletionTimestamp}'") == ""
        assert await resources_of(env, project) == created | {backup: "DBaaSBackup"}

        assert "kindGroups lacks databases, but the cluster has objects" in await env.sh(DISABLE_DATABASES, fails=True)
