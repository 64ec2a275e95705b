"""Data is deleted only because the user has asked for it, also in re-creations, rollbacks and after lookups.

Each Component owns a Lease. If the Lease loses its owner reference, the deletion had `--cascade=orphan`.
"""

from __future__ import annotations

import asyncio

import pytest

from hooks.component.model.names import CONFIRM, OWNER_ID, ROLLBACK  # CONFIRM: the annotation for a user's consent
from tests.component.charts.older_release import fingerprints, recorded_objects, restore_objects
from tests.support.component.app import WIDGET_GROUP, confirm_as_advised, widget
from tests.support.component.rollbacks import WITH_QUICK_ROLLBACK, claim, roll_back
from tests.support.component.runs import hook_job, start_new_revision, with_helm_annotations
from tests.support.component.scenarios_protection import change_manifests, deploy, live_uid
from tests.support.component.scenarios_transitions import (
    PVC,
    SCENARIOS,
    create_owned_claim,  # creates a PVC with an owner reference to the given object
    delete_component,
    lose_lease,  # deletes the Lease of a Component
    reapply,  # asks the operator to apply the same manifests again, and waits until the Component is Ready
    stateful_set,  # `whenScaled` and `whenDeleted` are its retention policy for PVCs
    with_metadata,
)
from tests.support.component.user import config_map, crd_manifest, operator_annotations
from tests.support.rendering import chart


def unless_exists(kind: str, name: str, text: str) -> str:
    """Returns a template that renders `text` only if the object does not exist."""
    return f'{{{{ if not (lookup "v1" "{kind}" "default" "{name}") }}}}\n{text}{{{{ end }}}}'


@pytest.mark.parametrize("name", SCENARIOS)
async def test_the_shared_transition_scenario_succeeds(user, name) -> None:
    await SCENARIOS[name](user, "app")


@pytest.mark.quick
async def test_the_update_policy_recreate_does_not_replace_an_indirect_owner_of_a_pvc(user) -> None:
    """The custom object owns a StatefulSet, which owns the PVC."""
    await user.install_crd(crd_manifest(WIDGET_GROUP))
    await deploy(user, "app", widget("db", update_policy="recreate"))
    owner = await user.live("Widget", "db")
    await user.apply(stateful_set("db"))
    reference = {"apiVersion": owner["apiVersion"], "kind": "Widget", "name": "db", "uid": owner["metadata"]["uid"]}
    await user.patch("StatefulSet", "db", {"metadata": {"ownerReferences": [reference]}})
    await create_owned_claim(user, "data", await user.live("StatefulSet", "db"))
    await change_manifests(user, "app", widget("db", size=2, update_policy="recreate"))
    assert (await user.live("Widget", "db"))["spec"] == {"size": 2}
    assert await live_uid(user, PVC, "data")  # None if the object is gone or being deleted


async def test_prune_confirm_data_also_applies_to_recreating_a_pvc_and_to_pruning_its_owner(user) -> None:
    first = claim("data", update_policy="recreate")
    await deploy(user, "app", first, config_map("owner"), annotations={"prune": "confirm-data"})
    before = await live_uid(user, PVC, "data")
    await create_owned_claim(user, "owned", await user.live("ConfigMap", "owner"))
    message = await change_manifests(user, "app", with_metadata(first, "labels", tier="gold"))
    assert "ConfigMap default/owner owns PersistentVolumeClaim default/owned" in message
    assert await live_uid(user, PVC, "data") == before
    await confirm_as_advised(user, message)  # sets the annotation that the message advises
    await user.until_gone(PVC, "owned")


async def test_an_owner_is_not_pruned_with_a_claim_that_is_kept_or_still_in_the_source(user) -> None:
    await deploy(user, "app", stateful_set("a"), stateful_set("b"), claim("wanted"))
    await create_owned_claim(
        user, "kept", await user.live("StatefulSet", "a"), operator_annotations({"delete_policy": "orphan"})
    )
    await create_owned_claim(user, "wanted", await user.live("StatefulSet", "b"))
    await change_manifests(
        user, "app", claim("wanted"), text="StatefulSet default/b owns PersistentVolumeClaim default/wanted"
    )
    assert all([await live_uid(user, PVC, name) for name in ("kept", "wanted")])


@pytest.mark.parametrize(
    "looked_up", [pytest.param((PVC, "data"), marks=pytest.mark.core), ("ConfigMap", "once")], ids=[PVC, "ConfigMap"]
)
@pytest.mark.prune_automatic
async def test_an_object_that_is_created_once_is_kept_until_its_template_is_removed(user, looked_up) -> None:
    rest = chart(other=config_map("other", text="{{ .Values.n }}"))
    files = rest | chart(
        data=unless_exists(*looked_up, claim("data")), once=unless_exists("ConfigMap", "once", config_map("once"))
    )
    await user.deploy_files(files, values={"n": 1}, **WITH_QUICK_ROLLBACK)
    await user.until_live(PVC, "data")
    before = await live_uid(user, PVC, "data")
    await user.until_ready()
    await user.patch("ConfigMap", "once", {"data": {"text": "rotated"}})
    await user.install_files(files, as_revision=2, values={"n": 2}, **WITH_QUICK_ROLLBACK)
    assert "need your confirmation" not in await roll_back(user)  # the message after a rollback to revision 1
    assert await live_uid(user, PVC, "data") == before
    assert (await user.live("ConfigMap", "once"))["data"] == {"text": "rotated"}

    await user.deploy_files(rest, values={"n": 2}, **WITH_QUICK_ROLLBACK)
    await user.until_gone(PVC, "data")


@pytest.mark.core
async def test_a_rollback_and_its_end_do_not_delete_data_that_only_a_lookup_has_removed(user) -> None:
    files = chart(a=config_map("a", text="v{{ .Values.n }}"), data=unless_exists("Secret", "switch", claim("data")))
    await user.install_files(files, values={"n": 1}, **WITH_QUICK_ROLLBACK)
    await user.install_files(files, as_revision=2, values={"n": 2}, **WITH_QUICK_ROLLBACK)
    await user.apply({"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "switch"}})
    await user.until_status("Ready", "need your confirmation", within=900)
    await roll_back(user)
    await user.patch("Component", "app", {"metadata": {"annotations": {ROLLBACK: None}}})
    await user.until_status("Ready")
    await asyncio.sleep(60)
    assert await live_uid(user, PVC, "data")


async def test_a_chart_recognizes_its_own_object_by_the_metadata_of_helm(user) -> None:
    guard = """{{ $found := lookup "v1" "ConfigMap" "default" "shared" }}
{{ if or (not $found) (eq (get $found.metadata.annotations "meta.helm.sh/release-name") .Release.Name) }}"""
    files = chart(a=f"{guard}\n{config_map('shared', text='v{{ .Values.n }}')}{{{{ end }}}}", b=config_map("b"))
    await user.install_files(files, values={"n": 1})
    await user.install_files(files, as_revision=2, values={"n": 2})
    assert (await user.live("ConfigMap", "shared"))["data"] == {"text": "v2"}


async def test_a_template_check_at_installation_fails_only_for_a_pvc_that_existed_before(user) -> None:
    guard = """{{ if and .Release.IsInstall (lookup "v1" "PersistentVolumeClaim" "default" "data") }}
{{ fail "in use" }}{{ end }}"""
    await user.apply(claim("data"))
    await asyncio.sleep(2)  # creation times have whole seconds
    once = unless_exists("ConfigMap", "once", config_map("once"))
    await user.deploy_files(chart(a=once, guard=guard, z=once.replace("once", "later"), b=config_map("b")))
    await user.until_status("Error", "in use")
    await user.delete(PVC, "data")
    await user.until_state("Ready", "app", within=600)
    await user.apply(claim("data"))  # as the controller of a StatefulSet does
    for name in ("once", "later"):
        await user.patch("ConfigMap", name, {"data": {"text": "edited"}})
    await asyncio.sleep(4000)  # until after the hourly reapply
    assert (await user.status())["state"] == "Ready"
    assert [(await user.live("ConfigMap", name))["data"]["text"] for name in ("once", "later")] == ["edited"] * 2


async def test_a_claim_that_is_created_once_is_kept_if_an_upgrade_requires_another_object(user) -> None:
    check = """{{ if and .Release.IsUpgrade (not (lookup "v1" "ConfigMap" "default" "a")) }}{{ fail "no" }}{{ end }}"""
    files = chart(check=check, a=config_map("a", text="v{{ .Values.n }}"), b=unless_exists(PVC, "data", claim("data")))
    await user.install_files(files, values={"n": 1})
    before = await live_uid(user, PVC, "data")
    await user.install_files(files, as_revision=2, values={"n": 2})
    await asyncio.sleep(120)
    assert await live_uid(user, PVC, "data") == before


async def test_an_upgrade_does_not_prune_a_claim_that_the_chart_requires(user) -> None:
    check = f'{{{{ if .Release.IsUpgrade }}}}{{{{ $_ := required "no" (lookup "v1" "{PVC}" "default" "data").spec }}}}'
    files = chart(check=check + "{{ end }}", b=unless_exists(PVC, "data", claim("data")), c=config_map("c"))
    await user.install_files(files)
    await user.deploy_files(files | chart(c=config_map("c", text="new")))
    await user.until_status("Error", f"templates omit {PVC} default/data")
    assert await live_uid(user, PVC, "data")


async def test_a_chart_may_require_either_an_object_or_its_renamed_successor(user) -> None:
    await user.install_files(chart(a=config_map("old")))
    either = 'or (lookup "v1" "ConfigMap" "default" "new") (lookup "v1" "ConfigMap" "default" "old")'
    check = f'{{{{ if not ({either}) }}}}{{{{ fail "no" }}}}{{{{ end }}}}'
    await user.install_files(chart(check=check, a=config_map("new")), as_revision=2)
    await user.until_gone("ConfigMap", "old")


async def test_a_claim_that_a_new_chart_turns_into_an_install_hook_is_kept(user) -> None:
    await user.install_files(chart(a=config_map("a"), b=claim("data")))
    before, hook = await live_uid(user, PVC, "data"), with_helm_annotations(claim("data"), hook="pre-install")
    await user.install_files(chart(a=config_map("a"), b=hook), as_revision=2)
    await asyncio.sleep(120)
    assert await live_uid(user, PVC, "data") == before


async def test_data_that_leaves_the_manifests_without_an_edit_waits_for_consent(user) -> None:
    files = chart(
        a=unless_exists("Secret", "off", claim("data")), b=unless_exists("Secret", "off", config_map("extra"))
    )
    await user.install_files(files | chart(c=config_map("c")), requeueInterval="10s")
    await user.apply({"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "off"}})
    await user.until_gone("ConfigMap", "extra")
    await user.install_files(files | chart(c=config_map("c", text="an upgrade is no consent")), as_revision=2)
    assert await live_uid(user, PVC, "data")
    await confirm_as_advised(user, await user.until_status("Ready", "although no values or files changed"))
    await user.until_gone(PVC, "data")


@pytest.mark.core
async def test_a_rollback_deletes_no_newer_data_without_consent(user) -> None:
    await deploy(user, "app", stateful_set("db", replicas=1, whenScaled="Delete"), **WITH_QUICK_ROLLBACK)
    newer = claim("uploads"), stateful_set("cache"), stateful_set("queue", whenDeleted="Delete")
    await change_manifests(user, "app", stateful_set("db", replicas=3, whenScaled="Delete"), *newer)
    message = await roll_back(user)
    assert not await live_uid(user, "StatefulSet", "cache")
    assert await live_uid(user, "StatefulSet", "queue")
    assert await live_uid(user, PVC, "uploads")
    assert (await user.live("StatefulSet", "db"))["spec"]["replicas"] == 3
    assert "StatefulSet default/db keeps its 3 replicas" in message
    await confirm_as_advised(user, message)
    await user.until_gone(PVC, "uploads")


async def test_only_an_edit_of_replicas_scales_down_a_stateful_set_that_deletes_its_claims(user) -> None:
    def database(replicas: int, image: str = "db:1") -> str:
        return stateful_set("db", image, replicas=replicas, whenScaled="Delete")

    async def replicas() -> int:
        return (await user.live("StatefulSet", "db"))["spec"]["replicas"]

    await deploy(user, "app", database(replicas=2))
    await change_manifests(user, "app", database(replicas=1))
    assert await replicas() == 1
    await user.patch("StatefulSet", "db", {"spec": {"replicas": 4}})
    await reapply(user, "app")
    await change_manifests(user, "app", database(replicas=1, image="db:2"), text="keeps its 4 replicas")
    assert await replicas() == 4


@pytest.mark.core
@pytest.mark.prune_automatic
async def test_data_is_pruned_only_after_the_upgrade_has_succeeded(user) -> None:
    def version(name: str, hook_takes: str) -> dict:
        return chart(data=claim(name), check=hook_job("check", "post-upgrade", takes=hook_takes))

    await user.install_files(version("one", hook_takes="1s"), **WITH_QUICK_ROLLBACK)
    before = await live_uid(user, PVC, "one")
    await user.deploy_files(version("two", hook_takes="failed"), **WITH_QUICK_ROLLBACK)
    await user.until_status("Error/RolledBack", within=300)
    assert await live_uid(user, PVC, "one") == before
    await user.deploy_files(version("two", hook_takes="1s"), **WITH_QUICK_ROLLBACK)
    await user.until_gone(PVC, "one")


async def test_a_helm_hook_that_owns_a_pvc_is_updated_and_not_replaced(user) -> None:
    files = chart(
        db=with_helm_annotations(widget("db"), hook="pre-install,pre-upgrade"),
        a=config_map("a", text="{{ .Values.n }}"),
    )
    await user.install_crd(crd_manifest(WIDGET_GROUP))
    await user.install_files(files, values={"n": 1})
    await create_owned_claim(user, "data", await user.live("Widget", "db"))
    await user.install_files(files, as_revision=2, values={"n": 2})
    assert await live_uid(user, PVC, "data")


async def test_a_rollback_leaves_out_what_has_moved_to_another_component(user) -> None:
    await deploy(user, "app", claim("data"), config_map("a", text="one"), **WITH_QUICK_ROLLBACK)
    await change_manifests(user, "app", claim("data", moved="true"), config_map("a", text="two"))
    await deploy(user, "taker", claim("data"))  # the annotation `moved` lets this Component take the PVC
    before = (await user.live(PVC, "data"))["metadata"]["labels"][OWNER_ID]
    await roll_back(user)
    assert (await user.live("ConfigMap", "a"))["data"] == {"text": "one"}
    assert (await user.live(PVC, "data"))["metadata"]["labels"][OWNER_ID] == before


@pytest.mark.quick
async def test_a_deletion_without_a_lease_waits_for_a_confirmation_that_names_the_data(user) -> None:
    """That is the state of a Component that has had no pass since an upgrade from a version without Leases."""
    await deploy(user, "app", claim("data"), config_map("settings"))
    await user.restart_hooks(mode="observe")  # the operator must not create the Lease again
    await lose_lease(user, "app")
    await delete_component(user, "app", propagation="Orphan")
    await asyncio.sleep(1)
    await user.restart_hooks()
    message = await user.until_status("Deleting/DeletionBlocked", "delete PersistentVolumeClaim default/data")
    assert await live_uid(user, "ConfigMap", "settings")
    assert f"{CONFIRM}=delete:" in message
    await confirm_as_advised(user, message)
    await user.until_gone("Component", "app")
    assert not await live_uid(user, PVC, "data")


async def test_a_lost_lease_is_created_again_in_the_next_pass(user) -> None:
    await deploy(user, "app", config_map("a"))
    await lose_lease(user, "app")
    await start_new_revision(user)
    await user.until_live("Lease", f"component-{await live_uid(user, 'Component', 'app')}")


@pytest.mark.parametrize("suspended", [False, True])
@pytest.mark.parametrize("operation", [{"type": "Install", "stage": "Objects"}, {"type": "Upgrade", "stage": "Done"}])
async def test_no_hook_runs_for_an_operation_that_an_older_operator_has_left_behind(
    user, runs, operation, suspended
) -> None:
    """After a downgrade, the older operator leaves the field `operation` of the newer one unchanged."""
    objects = recorded_objects("upgraded")  # a recording of what an older version of the operator has left
    app = next(item for _, item in objects if (item["kind"], item["metadata"]["name"]) == ("Component", "app"))
    app["status"]["operation"] = operation | {
        "revision": 1,
        "digest": "older values",
        "processingDigest": "older version",
    }
    if suspended:
        app["status"]["state"] = "Pending"
    restore_objects(runs, objects)
    before = await fingerprints(user, ("Secret", "key"))  # UID and data of the Secret that a hook has made
    await asyncio.sleep(60)
    await user.until_ready(app["status"]["revision"])
    assert runs.take_started() == []  # `runs` records the Jobs and Pods that start
    assert await fingerprints(user, ("Secret", "key")) == before


async def test_a_lease_that_is_created_during_an_orphaning_deletion_does_not_make_it_cascade(user) -> None:
    """A pass that began before the deletion can create the Lease after the owner references were removed."""
    await deploy(user, "app", stateful_set("app", whenDeleted="Delete"))
    await asyncio.sleep(5)
    lease = await user.live("Lease", f"component-{await live_uid(user, 'Component', 'app')}")
    await lose_lease(user, "app")
    await delete_component(user, "app", propagation="Orphan")
    await asyncio.sleep(0.5)
    late_metadata = {name: lease["metadata"][name] for name in ("name", "namespace", "ownerReferences")}
    await user.apply(lease | {"metadata": late_metadata})
    await asyncio.sleep(120)
    assert await live_uid(user, "StatefulSet", "app")
