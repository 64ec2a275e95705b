"""A removed child Component keeps what it needs until it is gone."""

import asyncio
import json

import pytest
import yaml

from hooks.component.model.names import CONFIRM, PRUNE
from tests.support.component.commands import Commands
from tests.support.component.rollbacks import claim, config_map_text
from tests.support.component.running import running_components
from tests.support.component.upgrades import PVC
from tests.support.component.user import blueprint, component, config_map
from tests.support.rbac import bare_object, binding, role, rule

pytestmark = pytest.mark.core
OWN = config_map("own")
RED = json.dumps({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "red"}})
NEEDS = (("Blueprint", "shop"), ("ServiceAccount", "deployer"), ("Role", "deployer"), ("RoleBinding", "deployer"))


def shop(text="1"):
    """Returns a child with a volume, together with its source and its permissions."""
    objects = (
        blueprint("shop", claim("uploads"), config_map("a", text=text)),
        component("shop", serviceAccountName="deployer"),
        bare_object("ServiceAccount", "deployer"),
        role("deployer", "default", rule("configmaps persistentvolumeclaims")),
        binding("deployer", "default"),
    )
    return list(map(json.dumps, objects))


async def existing_needs(user):
    found = [await user.get(*need) for need in NEEDS]
    return [obj["kind"] for obj in found if obj and "deletionTimestamp" not in obj["metadata"]]


async def remove_and_wait_for_the_question(user):
    await user.install(OWN, config_map("may-serve"), *shop())
    await user.set_manifests(OWN)
    await user.until_status("Ready", "need your confirmation")
    await asyncio.sleep(120)
    assert await user.get("ConfigMap", "may-serve")
    assert len(await existing_needs(user)) == len(NEEDS)


async def test_restoring_the_manifests_of_a_waiting_child_restores_everything():
    async with running_components(prune="confirm-deletion") as cluster:
        await remove_and_wait_for_the_question(user := cluster.user())
        await user.install(OWN, *shop("2"), as_revision=3)
        assert await config_map_text(user) == "2"


@pytest.mark.parametrize(("answer", "remaining"), [("--yes", 0), ("--keep", len(NEEDS))])
async def test_the_answer_for_a_child_also_applies_to_what_it_needs(answer, remaining):
    async with running_components(prune="confirm-deletion") as cluster:
        await remove_and_wait_for_the_question(user := cluster.user())
        await Commands(user)(f"component confirm app {answer}")
        await asyncio.sleep(120)
        assert (await user.status())["state"] == "Ready"
        assert len(await existing_needs(user)) == remaining
        assert bool(await user.get(PVC, "uploads")) == bool(remaining)
        assert bool(await user.get("ConfigMap", "may-serve")) == bool(remaining)


def tenant():
    """Returns the Namespace `red`, and a child that puts a volume there."""
    child = component("red")
    child["spec"]["namespace"] = "red"
    return RED, json.dumps(blueprint("red", claim("uploads"))), json.dumps(child)


async def add_volume_by_hand(user):
    volume = yaml.safe_load(claim("by-hand"))
    volume["metadata"]["namespace"] = "red"
    await user.apply(volume)


@pytest.mark.prune_automatic
async def test_a_consent_in_advance_covers_a_tenant_with_only_its_own_data(user):
    await user.install(OWN, *tenant())
    await user.set_manifests(OWN)
    await user.until_gone("Namespace", "red")


@pytest.mark.parametrize("is_child_gone", [False, True])
@pytest.mark.prune_automatic
async def test_a_consent_in_advance_does_not_cover_other_data_in_the_namespace_of_a_tenant(user, is_child_gone):
    await user.install(OWN, *tenant())
    await add_volume_by_hand(user)
    await user.set_manifests(OWN)
    await user.until_status("Ready", "need your confirmation")
    if is_child_gone:
        await user.delete("Component", "red")
    await asyncio.sleep(1300)
    assert await user.get(PVC, "by-hand", "red")
    assert bool(await user.get(PVC, "uploads", "red")) != is_child_gone
    await Commands(user)("component confirm app --yes")
    await user.until_gone("Namespace", "red")


async def test_deleting_a_parent_asks_about_other_data_in_the_namespace_of_a_tenant(user):
    await user.install(OWN, *tenant())
    await add_volume_by_hand(user)
    await user.delete("Component", "app")
    await asyncio.sleep(120)
    assert f"because it would delete {PVC} red/by-hand with the data" in await user.message()
    assert await user.get(PVC, "uploads", "red")
    assert await user.get("ConfigMap", "own")
    assert "red/by-hand" in await Commands(user)("component confirm app --yes")
    await user.until_gone("Component", "app")
    assert await user.get("Namespace", "red") is None


async def test_deleting_a_parent_by_hand_covers_the_data_that_its_children_have_applied(user):
    await user.install(OWN, *tenant())
    await user.delete("Component", "app")
    await user.until_gone("Namespace", "red")


async def test_a_confirmed_namespace_is_deleted_after_the_child_that_was_removed_with_it():
    async with running_components() as cluster:
        user = cluster.user()
        await user.install(OWN, *tenant())
        await user.set_manifests(OWN)
        await user.until_status("Ready", "need your confirmation")
        await Commands(user)("component confirm app --yes")
        await user.until_gone("Namespace", "red")


@pytest.mark.quick
@pytest.mark.parametrize("step", ["prune", "delete"])
@pytest.mark.prune_automatic
async def test_a_child_deletes_its_objects_before_it_loses_its_permissions(step):
    async with running_components() as cluster:
        user = cluster.user()
        await user.install(OWN, *shop())
        await (user.set_manifests(OWN) if step == "prune" else user.delete("Component", "app"))
        for need in (("Component", "shop"), *NEEDS):
            await user.until_gone(*need)
        assert await user.get(PVC, "uploads") is None


@pytest.mark.prune_automatic
async def test_the_status_names_a_namespace_that_is_kept_until_the_next_upgrade(user):
    await user.install(OWN, RED)
    other = component("other", suspend=True)
    other["metadata"]["namespace"] = "red"
    await user.apply(other)
    await user.set_manifests(OWN)
    await asyncio.sleep(700)
    assert (await user.status())["state"] == "Ready"
    assert "Namespace red is no longer managed, but is kept because it contains Component red/" in await user.message()
    await user.install(OWN, config_map("next"), as_revision=3)
    assert {item["name"] for item in (await user.status())["inventory"]} == {"own", "next"}
    assert await user.get("Namespace", "red")


async def test_the_status_names_a_confirmed_namespace_that_is_kept(user):
    await user.install(OWN, RED)
    await user.apply(config_map("protected", "red", delete_policy="orphan"))
    await add_volume_by_hand(user)
    await user.annotate("Component", "app", {PRUNE: "confirm-data"})
    await user.set_manifests(OWN)
    await user.until_status("Ready", "need your confirmation")
    await asyncio.sleep(60)
    await Commands(user)("component confirm app --yes")
    await asyncio.sleep(700)
    assert "Namespace red is no longer managed, but is kept because it contains ConfigMap" in await user.message()


async def test_a_question_about_a_volume_holds_what_was_removed_with_its_namespace(user):
    uploads = yaml.safe_load(claim("uploads"))
    uploads["metadata"]["namespace"] = "red"
    await user.install(OWN, RED, json.dumps(uploads), config_map("may-serve", "red"))
    await user.set_manifests(OWN)
    await user.until_status("Ready", "need your confirmation")
    await asyncio.sleep(120)
    assert await user.get("ConfigMap", "may-serve", "red")
    await Commands(user)("component confirm app --yes")
    await user.until_gone("Namespace", "red")


async def test_the_answer_for_one_tenant_does_not_depend_on_the_answer_for_another(user):
    def tenant(name):
        child = component(name, sourceRef={"blueprint": {"name": "tenant"}})
        child["metadata"]["namespace"], child["spec"]["namespace"] = "default", name
        namespace = {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": name}}
        return json.dumps(namespace), json.dumps(child), config_map("policy", name)

    await user.apply(blueprint("tenant", claim("uploads")))
    await user.install(OWN, *tenant("red"), *tenant("blue"), profile="recommended-v1")
    await user.set_manifests(OWN)
    await user.until_status("Ready", "need your confirmation")
    of_red = [token for token in (await user.status())["unconfirmed"] if "red" in token]
    await user.annotate("Component", "app", {CONFIRM: ",".join(of_red)})
    await asyncio.sleep(60)
    assert await user.get("ConfigMap", "policy", "blue")
    await Commands(user)("component confirm app --keep")
    await user.until_gone("Namespace", "red")
    assert await user.get("ConfigMap", "policy", "blue")
