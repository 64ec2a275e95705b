"""Which revision a pass rolls out: after a lost reply, a broken commit, a restore, or an unprepared rollback."""

from __future__ import annotations

import asyncio
from secrets import token_hex

import pytest

from hooks.component.controllers import history
from hooks.component.model.names import APPROVE, RECONCILE_AT
from hooks.component.names import KEY_SECRET, NAMESPACE
from tests.support.component.app import AppUser, deployment
from tests.support.component.backups import back_up, restore
from tests.support.component.faults import refuse
from tests.support.component.gates import APPROVAL
from tests.support.component.git_team import child, folder, git_team
from tests.support.component.rollbacks import config_map_text, history_secrets, roll_back, version_manifests
from tests.support.component.running import ComponentSystem, running_components
from tests.support.component.runs import hook_job
from tests.support.component.user import blueprint, component, config_map
from tests.support.faults import KUBE, Injection, delay_request, inject, matching
from tests.support.rendering import chart

quick = pytest.mark.quick
BROKEN = "kind: [broken"
OFTEN = {"requeueInterval": "5s"}


def count_passes(cluster: ComponentSystem) -> int:
    return cluster.metacontroller.calls["components", "sync"]


def replies_are_lost(cluster: ComponentSystem) -> Injection:
    return refuse(cluster, "PUT", "/components/app/status$", 500, host=KUBE)


async def edit_by_hand(user: AppUser, name: str = "a") -> None:
    await user.patch("ConfigMap", name, {"data": {"text": "by hand"}})


@quick
async def test_the_first_pass_of_an_installation_and_of_a_change_writes_the_objects(cluster, user) -> None:
    with replies_are_lost(cluster):
        await user.deploy(config_map("a", text="1"))
        await user.until_live("ConfigMap", "a")
    await user.until_ready()
    with replies_are_lost(cluster):
        await user.set_manifests(config_map("a", text="2"), config_map("b"))
        await user.until_live("ConfigMap", "b")
    await user.until_ready(2)


@quick
@pytest.mark.parametrize("replaces_key", [False, True])
async def test_after_a_lost_reply_no_object_is_forgotten_and_no_number_is_used_again(
    cluster, user, replaces_key
) -> None:
    number = config_map("a", text="{{ .Release.Revision }}")
    await user.install_files(chart(a=number))
    with replies_are_lost(cluster):
        await user.deploy_files(chart(a=number, lost=config_map("lost")))
        await user.until_live("ConfigMap", "lost")
        if replaces_key:
            await user.delete("Secret", KEY_SECRET, NAMESPACE)
        await user.deploy_files(chart(a=number, later=config_map("later")))
    await user.until_live("ConfigMap", "later")
    await user.until_gone("ConfigMap", "lost")
    assert await config_map_text(user) == ("4" if replaces_key else "3")


@quick
async def test_a_deletion_after_a_lost_reply_deletes_the_objects_and_runs_their_hook(cluster, user, runs) -> None:
    with replies_are_lost(cluster):
        await user.deploy_files(chart(a=config_map("a"), bye=hook_job("bye", "pre-delete")))
        await user.until_live("ConfigMap", "a")
        await asyncio.sleep(5)
        await user.delete("Component", "app")
    await user.until_gone("Component", "app")
    assert (await user.get("ConfigMap", "a"), runs.take_started()) == (None, ["bye"])


@quick
async def test_a_repair_after_a_lost_reply_does_not_go_back(cluster, user) -> None:
    await user.install(config_map("a", text="1"))
    with replies_are_lost(cluster):
        await user.set_manifests(config_map("a", text="2"))
        await user.until_live("ConfigMap", "a", lambda live: live["data"]["text"] == "2")
        await user.set_manifests(BROKEN)
    await user.until_status("Error")
    await asyncio.sleep(30)
    assert await config_map_text(user) == "2"


@quick
async def test_drift_is_corrected_while_a_commit_cannot_be_rendered(user) -> None:
    await user.install(config_map("a", text="1", drift="correct"), config_map("b", text="1"))
    await user.set_manifests(BROKEN)
    message = await user.until_status("Error")
    for name in "ab":
        await edit_by_hand(user, name)
    await asyncio.sleep(20)
    assert [await config_map_text(user, name) for name in "ab"] == ["1", "by hand"]
    await user.annotate("Component", "app", {RECONCILE_AT: "now"})
    await asyncio.sleep(5)
    assert (await config_map_text(user, "b"), await user.message()) == ("1", message)


async def test_an_upgrade_finishes_but_prunes_nothing_while_the_next_commit_cannot_be_rendered(user) -> None:
    await user.install(config_map("old"))
    manifests = deployment("web"), config_map("late", apply_order=1)
    await user.set_manifests(*manifests)
    await user.until_live("Deployment", "web")
    await user.set_manifests(BROKEN)
    await user.until_status("Error")
    await user.mark_deployment_ready("web")
    await user.until_live("ConfigMap", "late")
    await asyncio.sleep(60)
    assert await user.get("ConfigMap", "old")
    await user.set_manifests(*manifests)
    await user.until_gone("ConfigMap", "old")


@quick
async def test_a_broken_commit_does_not_undo_the_release_whose_post_hook_has_failed(user, runs) -> None:
    await user.install_files(chart(a=config_map("a", text="1")), **OFTEN)
    hook = hook_job("smoke", "post-upgrade", takes="failed")
    await user.deploy_files(chart(a=config_map("a", text="2"), hook=hook), **OFTEN)
    await user.until_status("Error", "smoke failed")
    await user.deploy_files(chart(a=BROKEN), **OFTEN)
    await user.until_status("Error", "annot render")
    await user.delete("ConfigMap", "a")
    await asyncio.sleep(60)
    assert (await config_map_text(user), runs.take_started()) == ("2", ["smoke"])


async def test_the_running_revision_is_corrected_while_a_new_object_has_another_owner(user) -> None:
    await user.apply(blueprint("other", config_map("taken")), component("other"))
    await user.install(config_map("a", text="1", drift="correct"))
    await user.set_manifests(config_map("a", text="2", drift="correct"), config_map("taken"))
    await user.until_status("Error", "ConfigMap default/taken")
    await edit_by_hand(user)
    await asyncio.sleep(20)
    assert (await config_map_text(user), (await user.status())["operation"]["revision"]) == ("1", 1)


@pytest.mark.core
@pytest.mark.parametrize("is_gated", [False, True], ids=["broken commit", "waiting release"])
async def test_the_running_revision_is_repaired_after_a_restore(is_gated) -> None:
    async with running_components() as old:
        await old.user().install(config_map("a", text="1"), deployment("web", ready_after="0s"), **OFTEN)
        if is_gated:
            await old.user().patch("Component", "app", {"spec": {"release": APPROVAL}})
        await old.user().set_manifests(config_map("a", text="2") if is_gated else BROKEN)
        await asyncio.sleep(10)
        backup = await back_up(old)
    async with running_components() as new:
        user = new.user()
        await restore(new, [item for item in backup if item["kind"] != "ConfigMap"])
        await user.until_live("ConfigMap", "a")
        await user.until_status("Ready/WaitingForApproval" if is_gated else "Error")
        await user.delete("Deployment", "web")
        await user.until_live("Deployment", "web")
        assert await config_map_text(user) == "1"
        if is_gated:
            await user.annotate("Component", "app", {APPROVE: (await user.status())["gate"]["waiting"]["token"]})
            await user.until_status("Ready/Ready")
            assert await config_map_text(user) == "2"


@quick
async def test_by_default_the_revision_before_the_running_one_can_be_restored(user) -> None:
    for number in (1, 2, 3):
        await user.install(*version_manifests(str(number), takes="0s"), as_revision=number)
    assert [entry["revision"] for entry in (await user.status())["history"]] == [2, 3]
    assert await history_secrets(user) == []
    await roll_back(user, 2)
    assert await config_map_text(user) == "2"


async def test_by_default_a_failed_upgrade_is_rolled_back_only_on_request_and_with_the_rollback_hooks(
    user, runs
) -> None:
    files = chart(a=config_map("a", text="1"), undo=hook_job("undo", "pre-rollback"))
    await user.install_files(files, timeout="20s")
    await user.deploy_files(files | chart(a=config_map("a", text="2"), web=deployment("web")), timeout="20s")
    await asyncio.sleep(200)
    await user.until_status("Error/Timeout", within=0)
    await roll_back(user, 1)
    assert (await config_map_text(user), runs.take_started()) == ("1", ["undo"])


async def test_the_default_history_outlasts_a_restore() -> None:
    async with running_components() as old:
        for number in (1, 2):
            await old.user().install(*version_manifests(str(number), takes="0s"), as_revision=number)
        backup = await back_up(old)
    async with running_components() as new:
        await restore(new, backup)
        await new.user().until_status("Ready")
        await roll_back(new.user(), 1)
        assert await config_map_text(new.user()) == "1"


async def test_a_release_proceeds_and_says_so_if_a_quota_refuses_the_secret_of_its_history(
    cluster, user, monkeypatch
) -> None:
    monkeypatch.setattr(history, "MAX_SHARING_BYTES", 4096)
    await user.install(config_map("a"))
    with refuse(cluster, "POST", "/namespaces/default/secrets$", message="exceeded quota: secrets"):
        await user.set_manifests(config_map("a", text=token_hex(8192)))
        await user.until_status("Ready", "cannot be stored for a rollback")
    await asyncio.sleep(20)
    assert (len(await history_secrets(user)), "quota" in await user.message()) == (1, False)
    await user.remove()
    assert await history_secrets(user) == []


@pytest.mark.core
async def test_an_installation_and_a_change_of_a_workload_need_two_passes_each(cluster, user) -> None:
    await user.apply(blueprint("app", *version_manifests("1", takes="0s")))
    for number in (1, 2):
        await asyncio.sleep(5)
        before = count_passes(cluster)
        await (user.set_manifests(*version_manifests("2", takes="0s")) if number > 1 else user.apply(component("app")))
        await user.until_ready(number)
        assert count_passes(cluster) - before == 2


@quick
async def test_an_unprepared_rollback_keeps_an_object_that_the_rejected_revision_has_adopted(user) -> None:
    await user.apply(config_map("theirs"))
    await user.install(config_map("a"))
    await user.set_manifests(config_map("a"), config_map("theirs"), config_map("new"))
    await user.until_ready(revision=2)
    await roll_back(user)
    await user.until_gone("ConfigMap", "new")
    await asyncio.sleep(60)
    assert await user.get("ConfigMap", "theirs")


@quick
async def test_a_parent_is_not_ready_with_a_commit_that_breaks_its_grandchild(tmp_path) -> None:
    parents = folder("apps", child("team")) | folder("team", child("shop"))
    async with git_team(tmp_path, parents | folder("shop", config_map("a"))) as team:
        with inject(team.cluster.net, KUBE, delay_request(1), matching("GET", "/components/shop$")):
            await team.merge(parents | folder("shop", deployment("web")))
        assert (await team.user.live("Component", "root"))["status"]["state"] == "Processing"
