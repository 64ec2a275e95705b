"""The WordPress example, and `MANIFESTS`: a Component with a database, a cluster (KaaS) and an application."""

from __future__ import annotations

import asyncio

import pytest
import yaml

from hooks.cli.commands.demo.platform import MANIFESTS, PROPAGATION_TIMEOUT  # seconds for a new password to arrive
from hooks.component.model.names import ROLLBACK
from tests.support.checks import assert_no_leftovers
from tests.support.databases import delete_in_console, password_in_cloud, valid_password
from tests.support.platform import running_platform, secret_value


async def test_a_new_password_reaches_the_application_which_is_deleted_before_its_cluster() -> None:
    async with running_platform() as platform:
        (_, user, system), remote = platform, await platform.new_cluster()  # `remote` is the managed cluster
        await user.apply(MANIFESTS.read_text())
        await platform.until_ready()
        assert await secret_value(remote, "database", "password") == await password_in_cloud(system)
        assert await platform.change_password(remote, valid_password()) <= PROPAGATION_TIMEOUT  # seconds it took
        reconcile_request = {"component-operator.cs.sap.com/reconcile-at": "now"}
        await user.annotate("Component", "shop", reconcile_request)
        await asyncio.sleep(PROPAGATION_TIMEOUT)
        assert await password_in_cloud(system) == valid_password()
        assert (await remote.live("Deployment", "web"))["metadata"]["generation"] == 2, "new Pods, and only once"

        await remote.patch("Deployment", "web", {"metadata": {"finalizers": ["example.com/slow"]}})
        removal = asyncio.ensure_future(platform.remove())
        await asyncio.sleep(10)
        assert await system.calls(method="DELETE") == []
        await remote.patch("Deployment", "web", {"metadata": {"finalizers": None}})
        await removal
        await assert_no_leftovers(system)


# `first` is what is deleted first: the Project object, or the managed cluster in the cloud's console.
@pytest.mark.parametrize("first", ["Project", "console"])
async def test_the_component_is_deleted_although_its_cluster_was_deleted_first(first: str) -> None:
    async with running_platform() as platform:
        (cluster, user, system), _ = platform, await platform.new_cluster()
        await user.apply(MANIFESTS.read_text())
        await platform.until_ready()
        cluster.net.cut("kaas.test")  # the managed cluster's API server becomes unreachable
        await (delete_in_console(system, "KaaS") if first == "console" else user.delete(first, "shop"))
        assert await platform.remove() < 900  # seconds until the deleted Component is gone
        await assert_no_leftovers(system)


async def test_the_application_moves_to_the_cluster_that_replaces_a_deleted_one() -> None:
    async with running_platform() as platform:
        (cluster, user, system), _ = platform, await platform.new_cluster()
        await user.apply(MANIFESTS.read_text())
        await platform.until_ready()
        await user.delete("KaaS", "shop")
        cluster.net.cut("kaas.test")
        successor = await platform.new_cluster("successor.test")  # the kubeconfig of each KaaS now names this host
        await system.until(lambda: successor.get("Deployment", "web"), within=900, every=1)
        assert len(await system.resources("KaaS")) == 1


async def test_data_that_is_removed_from_the_chart_is_kept_and_a_rollback_shrinks_nothing() -> None:
    async with running_platform() as platform:
        (_, user, system), _ = platform, await platform.new_cluster()
        await user.apply(MANIFESTS.read_text())
        await platform.until_ready()
        await user.patch("Component", "shop", {"spec": {"values": {"databaseGB": 40, "kubernetesVersion": "1.34.1"}}})
        await user.until_state("Ready", "shop")
        await user.annotate("Component", "shop", {ROLLBACK: "1"})  # goes back to revision 1
        await asyncio.sleep(10)
        assert (await user.live("DBaaS", "shop"))["spec"]["sizeGB"] == 40
        assert (await user.live("KaaS", "shop"))["spec"]["kubernetesVersion"] == "1.34.1"
        await user.annotate("Component", "shop", {ROLLBACK: None})
        removed = dict.fromkeys(f"templates/{name}.yaml" for name in ("cluster", "database", "application"))
        await user.patch("Blueprint", "platform", {"spec": {"files": removed}})  # None removes a file
        await user.until_state("Ready", "shop", "need your confirmation")
        assert {"DBaaS", "DBaaSDatabase", "KaaS"} <= {row["kind"] for row in await system.resources()}


async def test_wordpress_starts_with_the_login_of_its_database() -> None:
    async with running_platform() as platform:
        _, user, system = platform
        await user.apply(MANIFESTS.with_name("wordpress.yaml").read_text())
        await platform.until_ready("blog")
        assert await system.all_active()
        user_data = yaml.safe_load(await secret_value(user, "blog-start", "userData"))
        assert dict(line.split("=", 1) for line in user_data["write_files"][0]["content"].split()) == {
            "WORDPRESS_DB_HOST": f"{(await system.status('ElasticIP', 'blog-db'))['address']}:3306",
            "WORDPRESS_DB_NAME": "wordpress",
            "WORDPRESS_DB_USER": "wordpress",
            "WORDPRESS_DB_PASSWORD": await password_in_cloud(system),
        }
        await platform.remove("blog")
        await assert_no_leftovers(system)
