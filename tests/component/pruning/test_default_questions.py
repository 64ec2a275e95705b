"""With default settings, a missing manifest destroys no data, and nothing asks where no data would be lost."""

import asyncio

import pytest
import yaml

from hooks.cli.bundles.bundle import PackedFiles
from hooks.common.kube_types.tool_keys import APPLY_SET, FLUX_KUSTOMIZATION, HELM_RELEASE
from hooks.component.model.names import PRUNE, ROLLBACK
from tests.support.component.app import WIDGET_GROUP, manifest, widget
from tests.support.component.cloud_objects import NETWORK, PROJECT, dbaas, disk, running_both_operators
from tests.support.component.commands import Commands
from tests.support.component.deploying import deploy, packed_manifests
from tests.support.component.rollbacks import claim
from tests.support.component.running import running_components
from tests.support.component.scenarios_transitions import with_metadata
from tests.support.component.upgrades import PVC, database_stateful_set
from tests.support.component.user import User, blueprint, component, config_map, crd_manifest
from tests.support.rendering import chart

pytestmark = pytest.mark.core
BASE = config_map("base")
BY_FLUX = {"labels": {FLUX_KUSTOMIZATION[1]: "apps"}}
BY_HELM = {"annotations": {HELM_RELEASE[1]: "apps"}}
AUTOMATIC = {"annotations": {PRUNE: "automatic"}}


def child(name="child", metadata=None, **spec):
    body = component(name, **spec)
    return yaml.safe_dump(body | {"metadata": body["metadata"] | (metadata or {})})


async def question(user, name="app"):
    """Returns the objects about which the Component asks, when it has come to rest."""
    await asyncio.sleep(60)
    tokens = (await user.live("Component", name))["status"].get("unconfirmed", ())
    return [token.partition("@")[0].partition(":")[0] for token in tokens]


async def test_a_renamed_volume_waits_while_the_rest_proceeds_and_its_manifest_ends_the_question(user):
    await user.install(BASE, claim("old"), config_map("unused"))
    uid = (await user.live(PVC, "old"))["metadata"]["uid"]
    await user.set_manifests(BASE, claim("new"))
    assert await question(user) == [f"{PVC}/default/old"]
    assert ((await user.status())["state"], await user.get("ConfigMap", "unused")) == ("Ready", None)
    await user.set_manifests(BASE, claim("old"), claim("new"))
    assert await question(user) == []
    assert (await user.live(PVC, "old"))["metadata"]["uid"] == uid


@pytest.mark.parametrize(
    ("volume", "spec", "asks"),
    [
        (claim("data", delete_policy="delete"), {}, False),
        (claim("data", delete_policy="orphan-on-delete"), {}, False),
        (claim("data"), {"deletePolicy": "Delete"}, False),
        (with_metadata(claim("data"), "annotations", **{"argocd.argoproj.io/sync-options": "Delete=false"}), {}, True),
        (claim("data", delete_policy="delete"), {"profile": "recommended-v1"}, True),
        (claim("data"), {"deletePolicy": "Delete", "profile": "recommended-v1"}, True),
    ],
)
async def test_a_written_delete_policy_is_a_consent_unless_the_user_has_chosen_questions(user, volume, spec, asks):
    await user.install(BASE, volume, **spec)
    await user.set_manifests(BASE)
    assert (bool(await question(user)), bool(await user.get(PVC, "data"))) == (asks, asks)


async def test_a_policy_that_asks_for_confirmations_asks_only_about_a_namespace_with_data(user):
    namespaces = manifest("Namespace", "empty"), manifest("Namespace", "team")
    await user.install(BASE, *namespaces, config_map("c", "empty"), profile="recommended-v1")
    by_hand = yaml.safe_load(claim("by-hand", delete_policy="delete"))
    by_hand["metadata"]["namespace"] = "team"
    await user.apply(by_hand)
    await user.set_manifests(BASE, namespaces[1])
    assert (await question(user), await user.get("Namespace", "empty")) == ([], None)
    await user.set_manifests(BASE)
    assert await question(user) == ["Namespace/team"]


async def test_a_rollback_asks_only_about_a_namespace_with_data_even_if_that_has_a_consent(user):
    await user.install(BASE, rollback={"history": 5})
    await user.install(BASE, manifest("Namespace", "empty"), as_revision=2, rollback={"history": 5})
    await Commands(user)("component rollback app")
    assert (await question(user), await user.get("Namespace", "empty")) == ([], None)
    await user.set_manifests(BASE, manifest("Namespace", "team"))
    await asyncio.sleep(60)
    by_hand = yaml.safe_load(claim("by-hand", delete_policy="delete"))
    by_hand["metadata"]["namespace"] = "team"
    await user.apply(by_hand)
    await user.annotate("Component", "app", {ROLLBACK: "1"})
    assert await question(user) == ["Namespace/team"]


@pytest.mark.parametrize("prune", [pytest.param("", marks=pytest.mark.core), "confirm-deletion"])
async def test_containers_without_data_are_pruned_without_a_question(prune):
    async with running_components(prune=prune) as cluster:
        user = cluster.user()
        await user.apply(blueprint("child", config_map("a"), child("inner")), blueprint("inner", config_map("b")))
        database = with_metadata(database_stateful_set(), "annotations", **{"simulated/ready-after": "1s"})
        namespace = manifest("Namespace", "empty"), config_map("c", "empty")
        await user.install(BASE, child(), *namespace, database, crd_manifest(WIDGET_GROUP), widget("w"))
        await user.set_manifests(BASE)
        await asyncio.sleep(60)
        assert await question(user) == []
        assert [item["name"] for item in (await user.status())["inventory"]] == ["base"]
        assert await user.get("ConfigMap", "b") is None


async def test_one_question_names_the_data_in_children_namespaces_and_later_waves(user):
    await user.apply(blueprint("child", child("inner")), blueprint("inner", claim("deep")))
    late = widget("late", delete_order=1)
    await user.install_crd(crd_manifest(WIDGET_GROUP))
    await user.install(BASE, child(), manifest("Namespace", "team"), late)
    by_hand, owned = yaml.safe_load(claim("by-hand")), yaml.safe_load(claim("owned"))
    by_hand["metadata"]["namespace"] = "team"
    uid = (await user.live("Widget", "late"))["metadata"]["uid"]
    owner = {"apiVersion": f"{WIDGET_GROUP}/v1", "kind": "Widget", "name": "late", "uid": uid}
    owned["metadata"]["ownerReferences"] = [owner]
    await user.apply(by_hand, owned)
    await user.set_manifests(BASE)
    assert sorted(await question(user)) == ["Component/default/child", "Namespace/team", "Widget/default/late"]
    printed = await Commands(user)("component confirm app --yes")
    assert [name for name in ("default/deep", "team/by-hand", "default/owned") if name not in printed] == []
    assert await question(user) == []
    assert (await user.client.get("/api/v1/persistentvolumeclaims")).json()["items"] == []


@pytest.mark.parametrize(
    ("subject", "volume"),
    [
        (child(metadata=AUTOMATIC), claim("data")),
        (child(deletePolicy="Delete"), claim("data")),
        pytest.param(child(), claim("data", delete_policy="delete"), marks=pytest.mark.core),
        pytest.param(child(), child("inner", AUTOMATIC), marks=pytest.mark.core),
    ],
)
async def test_a_consent_inside_a_child_needs_no_question_of_its_parent(user, subject, volume):
    await user.apply(blueprint("child", volume), blueprint("inner", claim("data")))
    await user.install(BASE, subject)
    await user.set_manifests(BASE)
    assert (await question(user), await user.get(PVC, "data"), await user.get("Component", "child")) == ([], None, None)


@pytest.mark.parametrize(("count", "answer"), [pytest.param(30, "--yes", marks=pytest.mark.core), (30, "--keep")])
async def test_one_answer_covers_the_whole_list(user, count, answer):
    await user.install("\n---\n".join([BASE, *(claim(f"uploads-of-the-customer-{index}") for index in range(count))]))
    await user.set_manifests(BASE)
    assert len(await question(user)) == count
    assert (await Commands(user)(f"component confirm app {answer}")).count("WITH ITS DATA") == count
    assert await question(user) == []
    remaining = (await user.client.get("/api/v1/persistentvolumeclaims")).json()["items"]
    assert len(remaining) == (count if answer == "--keep" else 0)


# The deletion of a Component


@pytest.mark.parametrize(
    ("metadata", "spec", "content", "asks"),
    [
        (BY_FLUX, {}, claim("data"), True),
        ({"labels": {APPLY_SET: "applyset-apps-v1"}}, {}, claim("data"), True),
        (BY_HELM, {}, child(), True),
        ({}, {}, child(), False),
        (BY_FLUX | AUTOMATIC, {}, claim("data"), False),
        (BY_FLUX, {"deletePolicy": "Delete"}, claim("data"), False),
        (BY_FLUX, {}, claim("data", delete_policy="delete"), False),
        (BY_FLUX, {}, child("stateless"), False),
    ],
)
async def test_a_component_that_a_tool_may_have_pruned_asks_for_its_data(user, metadata, spec, content, asks):
    await user.apply(blueprint("app", content), blueprint("child", claim("data")), blueprint("stateless", BASE))
    await user.apply(child("app", metadata, **spec))
    await user.until_ready()
    await user.delete("Component", "app")
    if asks:
        assert (await question(user), bool(await user.get(PVC, "data"))) == (["delete"], True)
        assert f"{PVC} default/data" in await Commands(user)("component confirm app --yes")
    await user.until_gone("Component", "app", within=120)
    assert await user.get(PVC, "data") is None


async def test_undelete_cancels_the_pruning_by_a_tool(user, tmp_path, monkeypatch):
    monkeypatch.setenv("XDG_STATE_HOME", str(tmp_path))
    await User(user.client, user.clock, manager="Terraform").apply(blueprint("app", claim("data")), child("app"))
    await user.until_ready()
    uid = (await user.live(PVC, "data"))["metadata"]["uid"]
    await user.delete("Component", "app")
    assert await question(user) == ["delete"]
    await Commands(user)("component undelete app")
    assert (await question(user), (await user.live(PVC, "data"))["metadata"]["uid"]) == ([], uid)
    await user.delete("Component", "app")
    assert await question(user) == ["delete"]


@pytest.mark.parametrize("metadata", [BY_FLUX, {}])
async def test_a_namespace_that_a_tool_may_have_pruned_does_not_take_data_of_other_namespaces_along(user, metadata):
    await user.apply({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "team", **metadata}})
    source, app = blueprint("app", claim("data")), component("app", namespace="default")
    source["metadata"]["namespace"] = app["metadata"]["namespace"] = "team"
    await user.apply(source, app)
    await user.until_live(PVC, "data")
    await asyncio.sleep(10)
    await user.delete("Namespace", "team")
    await asyncio.sleep(120)
    assert bool(await user.get(PVC, "data")) == bool(metadata)


# deploy


async def test_deploy_deletes_a_removed_volume_only_with_delete_data(user, capsys):
    assert await deploy(user, packed_manifests(BASE, claim("data"))) == 0
    assert await deploy(user, packed_manifests(BASE)) == 0
    assert "kubectl component confirm app" in capsys.readouterr().out
    assert await question(user) == [f"{PVC}/default/data"]
    assert await deploy(user, packed_manifests(BASE), "--delete-data") == 0
    assert (await user.get(PVC, "data"), (await user.status()).get("unconfirmed")) == (None, None)


async def test_delete_data_does_not_answer_for_data_that_only_a_lookup_has_removed(user):
    switch = '{{ if lookup "v1" "ConfigMap" "default" "switch" }}\n' + claim("data") + "{{ end }}"
    files = chart(base=BASE, data=switch)
    packed = PackedFiles("a chart", {name: text.encode() for name, text in files.items()})
    await user.apply(config_map("switch"))
    assert await deploy(user, packed) == 0
    await user.delete("ConfigMap", "switch")
    await asyncio.sleep(700)
    assert await deploy(user, packed, "--delete-data") == 0
    assert await question(user) == [f"{PVC}/default/data"]


# Cloud objects


async def test_a_project_without_data_is_pruned_without_a_question():
    async with running_both_operators(prune="", kinds=("BlockStorage", "Subnet", "SecurityGroup")) as team:
        await team.deploy(BASE, *NETWORK, disk("scratch", {"arubacloud.com/allow-delete": "scratch"}))
        await team.deploy(BASE)
        assert (await question(team.user), await team.cloud_kinds()) == ([], [])


async def test_a_project_asks_for_a_volume_that_no_manifest_has_named():
    async with running_both_operators(prune="", kinds=("BlockStorage",)) as team:
        await team.deploy(BASE, PROJECT)
        await team.user.apply(disk())
        await asyncio.sleep(60)
        await team.deploy(BASE)
        assert await question(team.user) == ["Project/default/shop"]
        assert "BlockStorage default/data" in await Commands(team.user)("component confirm app --yes")
        await asyncio.sleep(120)
        assert await team.cloud_kinds() == []


@pytest.mark.parametrize("network", [NETWORK, (child("network"),)], ids=["own", "child"])
async def test_the_network_of_a_database_that_waits_is_kept_and_goes_with_the_same_answer(network):
    async with running_both_operators(prune="") as team:
        await team.user.apply(blueprint("network", *NETWORK), blueprint("database", dbaas()))
        await team.deploy(BASE, *network, child("database"))
        before = await team.cloud_kinds()
        await team.deploy(BASE)
        await team.assert_cloud_has_only(before)
        await Commands(team.user)("component confirm app --yes")
        await asyncio.sleep(600)
        assert (await question(team.user), await team.cloud_kinds()) == ([], [])


async def test_the_deletion_of_a_component_by_hand_covers_the_volume_that_flux_has_put_into_its_project():
    async with running_both_operators(prune="", kinds=("BlockStorage",)) as team:
        await team.deploy(PROJECT)
        await team.user.apply(with_metadata(disk(), "labels", **BY_FLUX["labels"]))
        await asyncio.sleep(60)
        await team.remove()
        assert await team.cloud_kinds() == []
