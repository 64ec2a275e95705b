"""A revert or a hotfix ends an incident, although an object is broken or the API server refuses a part of a commit."""

import asyncio

import pytest

from tests.support.component.app import advised_commands, deployment, job, manifest
from tests.support.component.commands import Commands
from tests.support.component.rollbacks import WITH_QUICK_ROLLBACK, claim, config_map_text, roll_back, until_rolled_back
from tests.support.component.user import blueprint, component, config_map, whole_message
from tests.support.faults import KUBE_FOR_HOOKS, inject, matching, respond_with_status

RULE = manifest("ValidatingWebhookConfiguration", "rule", "admissionregistration.k8s.io/v1")
ACCOUNT = manifest("ServiceAccount", "leaked")
NOT_WAITING = {"spec": {"wait": False}}


def web(version="1", name="web", takes="1s", **annotations):
    return deployment(name, ready_after=takes, **annotations).replace("app:1", f"app:{version}")


OTHER = web(name="other")


async def crash(user, name="other"):
    """Makes a Deployment unready without a change of its manifest."""
    change = {"metadata": {"annotations": {"simulated/ready-after": "never"}}, "spec": {"minReadySeconds": 1}}
    await user.patch("Deployment", name, change)


async def image_of(user, name="web"):
    return (await user.live("Deployment", name))["spec"]["template"]["spec"]["containers"][0]["image"][-1]


async def revisions(user):
    return [entry["revision"] for entry in (await user.status())["history"]]


@pytest.mark.core
@pytest.mark.prune_automatic
async def test_a_hotfix_beside_a_crashing_workload_stays_prunes_and_is_the_target_of_the_next_rollback(user):
    await user.install(web(), OTHER, ACCOUNT, claim("data"), **WITH_QUICK_ROLLBACK)
    await crash(user)
    await user.set_manifests(web("2"), OTHER)
    await user.until_status("Error/Timeout", "other is not ready")
    assert await user.get("ServiceAccount", "leaked") is None
    assert await user.get("PersistentVolumeClaim", "data") is None
    assert await revisions(user) == [1, 2]
    await user.set_manifests(web("3", takes="never"), OTHER)
    await user.until_status("Processing", "web is not ready")

    async def is_back():
        return await image_of(user) == "2"

    await user.until(is_back, within=120)


@pytest.mark.quick
async def test_a_broken_rename_keeps_the_old_workload_through_an_unrelated_commit(user):
    await user.install(web())
    await user.set_manifests(web(name="new", takes="never"))
    await user.until_status("Processing", "new is not ready")
    await user.set_manifests(web(name="new", takes="never"), config_map("a"))
    await user.until_live("ConfigMap", "a")
    await user.until_status("Processing", "Not removed until the other objects are ready: Deployment default/web")


async def test_a_workload_that_breaks_during_an_upgrade_still_causes_a_rollback(user):
    await user.install(web(), OTHER, **WITH_QUICK_ROLLBACK)
    await user.set_manifests(web("2", takes="5s"), OTHER)
    await user.until_status("Processing", "web is not ready")
    await crash(user)
    await user.until_status("Processing/RollingBack", within=120)


async def test_an_unrelated_commit_does_not_excuse_the_workload_that_the_commit_before_has_broken(user):
    await user.install(web(), **WITH_QUICK_ROLLBACK)
    await user.set_manifests(web("2", takes="never"))
    await user.until_status("Processing", "web is not ready")
    await user.set_manifests(web("2", takes="never"), config_map("a"))
    await until_rolled_back(user)


async def test_a_refused_commit_writes_nothing_needs_no_rollback_and_names_its_removal(user):
    await user.install(config_map("a", text="old"), web(), OTHER, ACCOUNT, RULE, **WITH_QUICK_ROLLBACK)
    await user.set_manifests(config_map("a", text="new"), web("2"), OTHER.replace("app: other", "app: new"))
    await user.until_status("Error", "spec.selector")
    await user.delete("Deployment", "web")
    await asyncio.sleep(400)
    message = await user.until_status("Error/Error", "spec.selector")
    assert "ServiceAccount default/leaked, ValidatingWebhookConfiguration rule" in message
    assert (await config_map_text(user), await image_of(user)) == ("old", "1"), "the running version is repaired"
    assert (await user.status())["operation"]["type"] == "Upgrade"


async def test_a_refused_commit_is_rolled_back_if_an_earlier_wave_was_written(user):
    later = web(name="other", apply_order=1)
    await user.install(web(), later, **WITH_QUICK_ROLLBACK)
    await user.set_manifests(web("2"), later.replace("app: other", "app: new"))
    await until_rolled_back(user)
    assert await image_of(user) == "1"


async def test_an_admission_rule_that_may_not_be_deleted_does_not_block_the_commit(cluster, user):
    await user.install(web(), RULE)
    with inject(cluster.net, KUBE_FOR_HOOKS, respond_with_status(403, "Forbidden"), matching("DELETE")):
        await user.set_manifests(web("2"))
        await user.until_status("Error", "Cannot delete ValidatingWebhookConfiguration rule")
        assert await image_of(user) == "2"


async def test_a_removal_that_waits_for_another_deletion_is_named(user):
    await user.install(config_map("a"), config_map("stuck"), manifest("ServiceAccount", "leaked", delete_order=1))
    await user.patch("ConfigMap", "stuck", {"metadata": {"finalizers": ["example.org/never"]}})
    await user.set_manifests(config_map("a"))
    await user.until_status("Processing", "Not removed yet: ServiceAccount default/leaked")


@pytest.mark.parametrize("switched", ["app", "base"])
async def test_the_switch_of_either_component_lets_a_hotfix_pass_a_dependency_that_has_failed(user, switched):
    await user.apply(blueprint("base", OTHER), component("base", timeout="20s"))
    await user.install(config_map("a", text="old"), dependencies=[{"name": "base"}])
    await crash(user)
    await user.set_manifests(config_map("a", text="new"))
    await user.until_status("Pending", "spec.wait")
    await user.patch("Component", switched, NOT_WAITING)
    await user.until_status("Ready", within=5)
    assert await config_map_text(user) == "new"


async def test_a_dependency_whose_own_upgrade_fails_needs_the_switch_itself(user):
    await user.apply(blueprint("base", OTHER), component("base", timeout="20s"))
    await user.install(config_map("a", text="old"), dependencies=[{"name": "base"}], wait=False)
    await user.apply(blueprint("base", web("2", "other", "never")))
    await user.until_status("Pending")
    await user.set_manifests(config_map("a", text="new"))
    await user.until_status("Pending", "spec.wait")
    assert "component.core.cs.sap.com/base" in advised_commands(await user.status())["stop-waiting"]
    await user.patch("Component", "base", NOT_WAITING)
    await user.until_status("Ready", within=5)
    assert (await user.live("Component", "base"))["status"]["state"] != "Ready"


async def test_a_hotfix_passes_a_dependency_that_is_rolled_back(user):
    manual = {"rollback": {"history": 3, "automatic": False}}
    await user.install(web(), **manual)
    await user.apply(blueprint("shop", config_map("a", text="old")), component("shop", dependencies=[{"name": "app"}]))
    await user.until_state("Ready", "shop")
    await user.install(web("2"), as_revision=2, **manual)
    await roll_back(user)
    await user.apply(blueprint("shop", config_map("a", text="new")))
    await user.until_state("Pending", "shop", "spec.wait")
    await user.patch("Component", "shop", NOT_WAITING)
    await user.until_state("Ready", "shop")
    assert await config_map_text(user) == "new"


@pytest.mark.core
async def test_the_switch_does_not_end_a_rollback(user):
    await user.install(config_map("a", text="good"), **WITH_QUICK_ROLLBACK)
    await user.install(config_map("a", text="bad"), as_revision=2, **WITH_QUICK_ROLLBACK)
    await roll_back(user)
    await user.patch("Component", "app", NOT_WAITING)
    await asyncio.sleep(10)
    assert await config_map_text(user) == "good"


POLICY = manifest("NetworkPolicy", "deny", "networking.k8s.io/v1", spec={"podSelector": {}})


@pytest.mark.quick
async def test_no_rollback_returns_to_a_network_policy_under_which_the_workload_had_failed(user):
    await user.install(web(), POLICY, **WITH_QUICK_ROLLBACK)
    await crash(user, "web")
    await user.set_manifests(web("2", takes="never"))
    await asyncio.sleep(90)
    await user.until_status("Error/Timeout", "with spec.wait set to false")
    assert await image_of(user) == "2"
    await user.patch("Component", "app", NOT_WAITING)
    await user.until_gone("NetworkPolicy", "deny")


@pytest.mark.core
@pytest.mark.parametrize("has_helped", [False, True])
async def test_the_switch_ends_a_rollback_that_keeps_a_network_policy_unless_the_rollback_has_helped(user, has_helped):
    await user.install(web(), OTHER, POLICY, **WITH_QUICK_ROLLBACK)
    await user.set_manifests(web("2", takes="never"), OTHER)
    await user.until_status("Processing", "web is not ready")
    if not has_helped:
        await crash(user)
    await asyncio.sleep(120)
    assert await image_of(user) == "1"
    assert ("prune the removed network policy" in whole_message(await user.status())) != has_helped
    assert ("keepsPolicy" in (await user.status())["operation"]["rollback"]) != has_helped
    await user.patch("Component", "app", NOT_WAITING)
    await asyncio.sleep(10)
    assert bool(await user.get("NetworkPolicy", "deny")) == has_helped


async def test_why_does_not_blame_a_dependency_that_the_component_has_passed(user):
    await user.apply(blueprint("base", web(takes="never")), component("base", timeout="20s", wait=False))
    await user.deploy(job("migrate", ready_after="failed"), dependencies=[{"name": "base"}], timeout="20s")
    await user.until_status("Error/Timeout")
    printed = await Commands(user)("component why app")
    assert "Job default/migrate" in printed
    assert "default/base" not in printed
