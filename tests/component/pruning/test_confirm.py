"""`confirm` answers the questions of a Component, and one answer is enough for its children and its cloud objects."""

import asyncio

import pytest
import yaml

from hooks.cli.objects.object_client import CommandError
from hooks.component.model.names import CONFIRM, DELETE_POLICY, PRUNE
from tests.support.component.app import deployment, manifest
from tests.support.component.cloud_objects import PROJECT, PROTECTED, disk, running_both_operators
from tests.support.component.commands import Commands
from tests.support.component.deploying import deploy, packed_manifests
from tests.support.component.remote import KUBECONFIG_REF, add_cluster, kubeconfig
from tests.support.component.rollbacks import claim
from tests.support.component.running import running_components
from tests.support.component.upgrades import PVC
from tests.support.component.user import blueprint, component, config_map, secret

pytestmark = pytest.mark.core
ASKING = {"prune": "confirm-deletion", "environ": {"ARUBA_CONFIRM_DELETION": "true"}, "kinds": ("BlockStorage",)}


@pytest.mark.parametrize(("answer", "is_kept"), [("--yes", False), ("--keep", True)])
async def test_the_answer_to_a_prune_needs_only_the_permission_to_change_the_component(answer, is_kept):
    async with running_components(prune="confirm-data") as cluster:
        user = cluster.user()
        kubectl, dropped = Commands(user), [(PVC, "logs"), (PVC, "orders"), ("Secret", "login")]
        await user.install(config_map("a"), claim("logs"), claim("orders"), manifest("Secret", "login"))
        await user.set_manifests(config_map("a"))
        await user.until_status("Ready", "kubectl component confirm app -n default")
        assert "Component default/app is Ready" in await kubectl("component confirm")
        assert "kubectl component confirm app -n default --keep" in await kubectl("component why app")
        written = []

        async def record(method, options):
            written.append(kubectl.requests[-1].rpartition("/namespaces/")[2])

        kubectl.before_write = record
        printed = await kubectl(f"component confirm app {answer}")
        assert f"{PVC} default/orders (WITH ITS DATA)" in printed
        assert "removed by mistake" in printed
        assert written == ["default/components/app"]
        await asyncio.sleep(60)
        assert [bool(await user.get(*key)) for key in dropped] == [is_kept] * 3
        assert "Nothing waits" in await kubectl("component confirm")


@pytest.mark.parametrize(("answer", "is_kept"), [("--yes", False), ("--keep", True)])
async def test_the_deletion_of_a_component_with_data_deletes_nothing_before_the_answer(answer, is_kept):
    async with running_components(prune="confirm-deletion") as cluster:
        user = cluster.user()
        await user.install(config_map("a"), claim("orders"))
        await user.annotate("Component", "app", {PRUNE: "confirm-data"})  # it does not weaken the setting
        await user.delete("Component", "app")
        await user.until_status("Deleting/DeletionBlocked", f"delete {PVC} default/orders with the data")
        await asyncio.sleep(60)
        assert (await user.status())["unconfirmed"]
        assert await user.get("ConfigMap", "a")
        assert f"{PVC} default/orders (WITH ITS DATA)" in await Commands(user)(f"component confirm app {answer}")
        await user.until_gone("Component", "app")
        assert bool(await user.get(PVC, "orders")) == is_kept


@pytest.mark.quick
@pytest.mark.parametrize(
    ("setting", "annotation", "has_data"),
    [("confirm-data", "", True), ("confirm-deletion", "automatic", True), ("confirm-deletion", "", False)],
)
async def test_other_deletions_of_a_component_do_not_ask(setting, annotation, has_data):
    async with running_components(prune=setting) as cluster:
        user = cluster.user()
        await user.install(claim("orders") if has_data else config_map("a"))
        await user.annotate("Component", "app", {PRUNE: annotation or None})
        await user.delete_and_wait("Component", "app")


@pytest.mark.parametrize("data_namespace", ["team", "default"])
async def test_the_deletion_of_a_namespace_asks_only_for_data_outside_it(data_namespace):
    async with running_components(prune="confirm-deletion") as cluster:
        user = cluster.user()
        items = [blueprint("app", claim("orders")), component("app", namespace=data_namespace)]
        await user.apply({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "team"}})
        await user.apply(*(item | {"metadata": item["metadata"] | {"namespace": "team"}} for item in items))
        await user.until(lambda: user.get(PVC, "orders", data_namespace))
        await asyncio.sleep(10)
        await user.delete("Namespace", "team")
        await asyncio.sleep(90)
        remaining = await user.get("Component", "app", "team"), await user.get(PVC, "orders", data_namespace)
        assert list(map(bool, remaining)) == [data_namespace == "default"] * 2


@pytest.mark.quick
async def test_the_deletion_of_a_namespace_asks_for_data_in_a_namespace_of_the_same_name_in_another_cluster():
    async with running_components(prune="confirm-deletion") as cluster:
        user, remote = cluster.user(), add_cluster(cluster)
        items = [
            blueprint("app", claim("orders")),
            component("app", kubeConfig=KUBECONFIG_REF),
            secret("far", value=kubeconfig()),
        ]
        await user.apply({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "team"}})
        await user.apply(*(item | {"metadata": item["metadata"] | {"namespace": "team"}} for item in items))
        await user.until(lambda: remote.get(PVC, "orders", "team"))
        await asyncio.sleep(10)
        await user.delete("Namespace", "team")
        await asyncio.sleep(90)
        assert await remote.get(PVC, "orders", "team")


@pytest.mark.quick
async def test_remove_with_delete_data_is_not_asked_again():
    async def wait_for_the_question(method, options):
        if method == "PATCH" and "dryRun" not in str(options):
            await user.until_status("Deleting", "needs a confirmation")

    async with running_components(prune="confirm-deletion") as cluster:
        user = cluster.user()
        await deploy(user, packed_manifests(claim("orders")))
        kubectl = Commands(user)
        kubectl.before_write = wait_for_the_question
        assert "confirmation" not in await kubectl("component remove app --delete-data")
        assert await user.get(PVC, "orders") is None


@pytest.mark.quick
async def test_a_confirmation_that_destroys_no_data_does_not_warn_of_data():
    async with running_components(prune="confirm-data") as cluster:
        user = cluster.user()
        await user.apply(blueprint("child", claim("orders")))
        await user.install(config_map("a"), yaml.safe_dump(component("child")))
        await user.deploy(config_map("a"))
        await user.until_status("Ready", "need your confirmation")
        await user.patch(PVC, "orders", {"metadata": {"annotations": {DELETE_POLICY: "orphan"}}})
        printed = await Commands(user)("component confirm app --dry-run")
        assert ("destroys no data" in printed, "with all data" in printed) == (True, False)


@pytest.mark.parametrize("step", [pytest.param("prune", marks=pytest.mark.core), "delete", "prune the child"])
async def test_one_confirmation_is_enough_for_both_operators(step):
    async with running_both_operators(**ASKING) as platform:
        user = platform.user
        if step == "prune the child":
            await user.apply(blueprint("child", PROJECT, disk()))
            await platform.deploy(config_map("a"), yaml.safe_dump(component("child")))
        else:
            await platform.deploy(config_map("a"), PROJECT, disk())
        if step == "delete":
            await platform.blocked_deletion()
        else:
            await platform.deploy(config_map("a"))
            await user.until_status("Ready", "need your confirmation")
            await platform.assert_cloud_has_only(["BlockStorage", "Project"])
        assert "BlockStorage default/data" in await Commands(user)("component confirm app --yes")
        await platform.system.until(platform.system.all_gone, within=600)
        assert await platform.cloud_kinds() == []


async def test_the_cloud_operator_asks_for_a_deletion_that_nobody_has_confirmed_on_the_component():
    async with running_both_operators(**ASKING | {"prune": "automatic"}) as platform:
        await platform.deploy(PROJECT, disk())
        await platform.annotate("Component", "app", {"component-operator.cs.sap.com/confirm": "BlockStorage/x/y@1"})
        await platform.deploy(PROJECT, state="Processing")
        await platform.system.until_reason("BlockStorage", "data", "ConfirmationRequired")


async def test_a_confirmation_ends_when_the_manifests_have_the_object_again():
    async with running_components(prune="confirm-data") as cluster:
        user = cluster.user()
        mounting = yaml.safe_load(deployment("web", ready_after="1s"))
        volume = {"name": "data", "persistentVolumeClaim": {"claimName": "data"}}
        mounting["spec"]["template"]["spec"]["volumes"] = [volume]  # the deletion waits for this workload
        await user.install(yaml.safe_dump(mounting), claim("data"))
        await user.set_manifests(yaml.safe_dump(mounting))
        await user.until_status("Ready", "need your confirmation")
        with pytest.raises(CommandError, match=f"which is in the manifests, still mounts {PVC} default/data"):
            await Commands(user)("component confirm app --yes")
        [token] = (await user.status())["unconfirmed"]
        await user.annotate("Component", "app", {CONFIRM: f"{token},only={token}"})
        await asyncio.sleep(30)
        await user.set_manifests(yaml.safe_dump(mounting), claim("data"))
        await asyncio.sleep(30)
        assert CONFIRM not in (await user.live("Component", "app"))["metadata"].get("annotations", {})
        await user.set_manifests(config_map("a"))
        await asyncio.sleep(60)
        assert await user.get(PVC, "data")
        await user.until_status("Ready", "need your confirmation")


async def test_a_pruning_that_would_be_blocked_is_not_confirmed():
    async with running_both_operators(**ASKING) as platform:
        await platform.deploy(PROJECT, disk())
        await platform.annotate("BlockStorage", "data", PROTECTED)
        await platform.deploy(PROJECT)
        await platform.user.until_status("Ready", "need your confirmation")
        kubectl = Commands(platform.user)
        printed = " ".join((await kubectl("component confirm app --dry-run")).split())
        assert "destroys this data: BlockStorage default/data" in printed
        assert "cannot confirm this yet, because BlockStorage default/data is protected" in printed
        assert ", confirm." not in printed
        with pytest.raises(CommandError, match="nothing was confirmed, because BlockStorage default/data is protected"):
            await kubectl("component confirm app --yes")
        assert CONFIRM not in await platform.annotations("Component", "app")
