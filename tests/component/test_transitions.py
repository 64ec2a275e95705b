"""Data is deleted only because the user has asked for it, also in re-creations, rollbacks and after lookups."""

from __future__ import annotations

import asyncio

import pytest

from hooks.component.model.names import CONFIRM, OWNER_ID, ROLLBACK
from tests.component.test_hooks_as_waves import lasting, lay_out, recorded
from tests.component.test_rollback import claim
from tests.support.component.app import GROUP, AppUser, confirm, widget
from tests.support.component.running import running_user
from tests.support.component.runs import hook_job, running_with_recorder, touch_component, with_helm_annotations
from tests.support.component.scenarios_protection import change_manifests, deploy, uid
from tests.support.component.scenarios_transitions import (
    PVC,
    SCENARIOS,
    create_owned_claim,
    delete_with,
    lose_lease,
    reapply,
    stateful_set,
    with_metadata,
)
from tests.support.component.user import config_map, crd_manifest, operator_annotations
from tests.support.rendering import chart

HISTORY = {"rollback": {"history": 3}, "timeout": "20s"}


def unless_found(kind: str, name: str, text: str) -> str:
    return f'{{{{ if not (lookup "v1" "{kind}" "default" "{name}") }}}}\n{text}{{{{ end }}}}'


async def roll_back(user: AppUser, revision: int = 1) -> str:
    await user.patch("Component", "app", {"metadata": {"annotations": {ROLLBACK: str(revision)}}})
    return await user.until_status("Pending/RolledBack")


@pytest.mark.parametrize("name", SCENARIOS)
async def test_scenario(name: str) -> None:
    async with running_user() as user:
        await SCENARIOS[name](user, "app")


@pytest.mark.quick
async def test_the_annotation_of_an_owner_does_not_recreate_the_claims_below_it() -> None:
    """The custom object owns a StatefulSet, which owns the PVC."""
    async with running_user() as user:
        await user.install_crd(crd_manifest(GROUP))
        await deploy(user, "app", widget("db", update_policy="recreate"))
        owner = await user.live("Widget", "db")
        await user.apply(stateful_set("db"))
        reference = {"apiVersion": owner["apiVersion"], "kind": "Widget", "name": "db", "uid": owner["metadata"]["uid"]}
        await user.patch("StatefulSet", "db", {"metadata": {"ownerReferences": [reference]}})
        await create_owned_claim(user, "data", await user.live("StatefulSet", "db"))
        await change_manifests(user, "app", widget("db", size=2, update_policy="recreate"))
        assert (await user.live("Widget", "db"))["spec"] == {"size": 2}
        assert await uid(user, PVC, "data")


async def test_confirm_data_also_counts_for_a_recreation_and_for_an_owner() -> None:
    async with running_user() as user:
        first = claim("data", update_policy="recreate")
        await deploy(user, "app", first, config_map("owner"), annotations={"prune": "confirm-data"})
        before = await uid(user, PVC, "data")
        await create_owned_claim(user, "owned", await user.live("ConfigMap", "owner"))
        message = await change_manifests(user, "app", with_metadata(first, "labels", tier="gold"))
        assert "ConfigMap default/owner owns PersistentVolumeClaim default/owned" in message
        assert await uid(user, PVC, "data") == before
        await confirm(user, message)
        await user.until_gone(PVC, "owned")


async def test_an_owner_is_not_pruned_with_a_claim_that_is_kept_or_still_in_the_source() -> None:
    async with running_user() as user:
        await deploy(user, "app", stateful_set("a"), stateful_set("b"), claim("wanted"))
        await create_owned_claim(
            user, "kept", await user.live("StatefulSet", "a"), operator_annotations({"delete_policy": "orphan"})
        )
        await create_owned_claim(user, "wanted", await user.live("StatefulSet", "b"))
        await change_manifests(
            user, "app", claim("wanted"), text="StatefulSet default/b owns PersistentVolumeClaim default/wanted"
        )
        assert all([await uid(user, PVC, name) for name in ("kept", "wanted")])


@pytest.mark.parametrize(
    "looked_up", [pytest.param((PVC, "data"), marks=pytest.mark.quick), ("ConfigMap", "once")], ids=["itself", "other"]
)
async def test_an_object_that_is_created_once_stays_until_its_template_is_removed(looked_up: tuple[str, str]) -> None:
    rest = chart(other=config_map("other", text="{{ .Values.n }}"))
    files = rest | chart(
        data=unless_found(*looked_up, claim("data")), once=unless_found("ConfigMap", "once", config_map("once"))
    )
    async with running_user() as user:
        await user.deploy_files(files, values={"n": 1}, **HISTORY)
        await user.until_live(PVC, "data")
        before = await uid(user, PVC, "data")
        await user.until_ready()
        await user.patch("ConfigMap", "once", {"data": {"text": "rotated"}})
        await user.deploy_files(files, values={"n": 2}, **HISTORY)
        await user.until_ready(2)
        assert "need your confirmation" not in await roll_back(user)
        assert await uid(user, PVC, "data") == before
        assert (await user.live("ConfigMap", "once"))["data"] == {"text": "rotated"}

        await user.deploy_files(rest, values={"n": 2}, **HISTORY)
        await user.until_gone(PVC, "data")


async def test_data_that_leaves_the_manifests_without_an_edit_waits_for_consent() -> None:
    files = chart(a=unless_found("Secret", "off", claim("data")), b=unless_found("Secret", "off", config_map("extra")))
    async with running_user() as user:
        await user.deploy_files(files | chart(c=config_map("c")), requeueInterval="10s")
        await user.until_ready()
        await user.apply({"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "off"}})
        await user.until_gone("ConfigMap", "extra")
        await user.deploy_files(files | chart(c=config_map("c", text="an upgrade is no consent")))
        await user.until_ready(2)
        assert await uid(user, PVC, "data")
        await confirm(user, await user.until_status("Ready", "although no values or files changed"))
        await user.until_gone(PVC, "data")


@pytest.mark.quick
async def test_a_rollback_deletes_no_newer_data_without_consent() -> None:
    async with running_user() as user:
        await deploy(user, "app", stateful_set("db", replicas=1, whenScaled="Delete"), **HISTORY)
        newer = claim("uploads"), stateful_set("cache"), stateful_set("queue", whenDeleted="Delete")
        await change_manifests(user, "app", stateful_set("db", replicas=3, whenScaled="Delete"), *newer)
        message = await roll_back(user)
        assert not await uid(user, "StatefulSet", "cache")
        assert await uid(user, "StatefulSet", "queue")
        assert await uid(user, PVC, "uploads")
        assert (await user.live("StatefulSet", "db"))["spec"]["replicas"] == 3
        assert "StatefulSet default/db keeps its 3 replicas" in message
        await confirm(user, message)
        await user.until_gone(PVC, "uploads")


async def test_only_an_edit_of_its_own_number_scales_down_a_stateful_set_whose_claims_go_then() -> None:
    def database(replicas: int, image: str = "db:1") -> str:
        return stateful_set("db", image, replicas=replicas, whenScaled="Delete")

    async def replicas() -> int:
        return (await user.live("StatefulSet", "db"))["spec"]["replicas"]

    async with running_user() as user:
        await deploy(user, "app", database(2))
        await change_manifests(user, "app", database(1))
        assert await replicas() == 1
        await user.patch("StatefulSet", "db", {"spec": {"replicas": 4}})
        await reapply(user, "app")
        await change_manifests(user, "app", database(1, "db:2"), text="keeps its 4 replicas")
        assert await replicas() == 4


@pytest.mark.quick
async def test_data_is_pruned_only_after_the_upgrade_has_succeeded() -> None:
    def version(name: str, hook: str) -> dict:
        return chart(data=claim(name), check=hook_job("check", "post-upgrade", takes=hook))

    async with running_user() as user:
        await user.deploy_files(version("one", "1s"), **HISTORY)
        await user.until_ready()
        before = await uid(user, PVC, "one")
        await user.deploy_files(version("two", "failed"), **HISTORY)
        await user.until_status("Error/RolledBack", within=300)
        assert await uid(user, PVC, "one") == before
        await user.deploy_files(version("two", "1s"), **HISTORY)
        await user.until_gone(PVC, "one")


async def test_a_hook_that_owns_a_claim_is_updated_and_not_replaced() -> None:
    files = chart(
        db=with_helm_annotations(widget("db"), hook="pre-install,pre-upgrade"),
        a=config_map("a", text="{{ .Values.n }}"),
    )
    async with running_user() as user:
        await user.install_crd(crd_manifest(GROUP))
        await user.deploy_files(files, values={"n": 1})
        await user.until_ready()
        await create_owned_claim(user, "data", await user.live("Widget", "db"))
        await user.deploy_files(files, values={"n": 2})
        await user.until_ready(2)
        assert await uid(user, PVC, "data")


async def test_a_rollback_leaves_out_what_has_moved_to_another_component() -> None:
    async with running_user() as user:
        await deploy(user, "app", claim("data"), config_map("a", text="one"), **HISTORY)
        await change_manifests(user, "app", claim("data", moved="true"), config_map("a", text="two"))
        await deploy(user, "taker", claim("data"))
        before = (await user.live(PVC, "data"))["metadata"]["labels"][OWNER_ID]
        await roll_back(user)
        assert (await user.live("ConfigMap", "a"))["data"] == {"text": "one"}
        assert (await user.live(PVC, "data"))["metadata"]["labels"][OWNER_ID] == before


@pytest.mark.quick
async def test_a_deletion_without_any_proof_waits_for_a_confirmation_that_names_the_data() -> None:
    """That is the state of a Component that has had no pass since an upgrade from a version without Leases."""
    async with running_user() as user:
        await deploy(user, "app", claim("data"), config_map("settings"))
        await user.restart_hooks(mode="observe")
        await lose_lease(user, "app")
        await delete_with(user, "app", "Orphan")
        await asyncio.sleep(1)
        await user.restart_hooks()
        message = await user.until_status("Deleting/DeletionBlocked", "delete PersistentVolumeClaim default/data")
        assert await uid(user, "ConfigMap", "settings")
        assert f"{CONFIRM}=delete:" in message
        await confirm(user, message)
        await user.until_gone("Component", "app")
        assert not await uid(user, PVC, "data")


async def test_a_lost_lease_is_created_again_in_the_next_pass() -> None:
    async with running_user() as user:
        await deploy(user, "app", config_map("a"))
        await lose_lease(user, "app")
        await touch_component(user)
        await user.until_live("Lease", f"component-{await uid(user, 'Component', 'app')}")


@pytest.mark.parametrize("suspended", [False, True])
@pytest.mark.parametrize("left", [{"type": "Install", "stage": "Objects"}, {"type": "Upgrade", "stage": "Done"}])
async def test_no_hook_runs_for_an_operation_that_an_older_operator_has_left_behind(
    left: dict, suspended: bool
) -> None:
    """The recording is what 166ccbf stores. It does not touch the field `operation` of a newer operator."""
    objects = recorded("upgraded")
    app = next(item for _, item in objects if (item["kind"], item["metadata"]["name"]) == ("Component", "app"))
    app["status"]["operation"] = left | {"revision": 1, "digest": "older values", "processingDigest": "older version"}
    if suspended:
        app["status"]["state"] = "Pending"
    async with running_with_recorder() as (user, runs):
        lay_out(runs, objects)
        before = await lasting(user, ("Secret", "key"))
        await asyncio.sleep(60)
        await user.until_ready(app["status"]["revision"])
        assert runs.take_started() == []
        assert await lasting(user, ("Secret", "key")) == before


async def test_a_lease_that_is_created_during_an_orphaning_deletion_proves_nothing() -> None:
    """A pass that began before the deletion can create it after the garbage collector has removed the owners."""
    async with running_user() as user:
        await deploy(user, "app", stateful_set("app", whenDeleted="Delete"))
        await asyncio.sleep(5)
        lease = await user.live("Lease", f"component-{await uid(user, 'Component', 'app')}")
        await lose_lease(user, "app")
        await delete_with(user, "app", "Orphan")
        await asyncio.sleep(0.5)
        late = {name: lease["metadata"][name] for name in ("name", "namespace", "ownerReferences")}
        await user.apply(lease | {"metadata": late})
        await asyncio.sleep(120)
        assert await uid(user, "StatefulSet", "app")
