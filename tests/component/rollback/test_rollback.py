"""Tests the history of a Component, and rollbacks after a failed upgrade or on request.

`version_manifests("2")` has the ConfigMap `a` with the text "2", the ConfigMap `only-2`, and the Deployment `web`.
`takes` is the time until `web` is ready. `deploy_versions` deploys versions 1 to `count` with `WITH_QUICK_ROLLBACK`,
which stores three revisions. Waits of 700 s or more are longer than the default requeue interval.
"""

from __future__ import annotations

import asyncio
import json
from base64 import b64encode
from hashlib import shake_128

import pytest

from hooks.cli.objects.object_client import CommandError
from hooks.component.controllers.stores import revision_secrets
from hooks.component.controllers.stores.revision_secrets import SECRET_TYPE  # of the Secrets that store revisions
from hooks.component.model.names import CONFIRM, DIGEST, PRUNE, ROLLBACK  # names of annotations
from tests.support.component.app import AppUser, confirm_as_advised, deployment, manifest
from tests.support.component.commands import Commands
from tests.support.component.faults import is_write, refuse, restart_operator_after
from tests.support.component.plans import plan
from tests.support.component.remote import KUBECONFIG_REF, add_cluster, kubeconfig
from tests.support.component.rollbacks import (
    ROLLBACK_TIMEOUT,  # seconds within which an upgrade fails and its rollback ends
    WITH_QUICK_ROLLBACK,
    claim,
    config_map_text,  # the text of the ConfigMap `a`
    deploy_versions,
    history_secrets,
    request_rollback,  # sets the annotation `rollback` to a revision, or removes it
    until_rolled_back,  # the state is Error after a failed upgrade, and Pending after a request
    version_manifests,
)
from tests.support.component.runs import RunRecorder, hook_job, start_new_revision
from tests.support.component.scenarios_secrets import assert_secrets_are_hidden
from tests.support.component.scenarios_transitions import delete_component
from tests.support.component.user import blueprint, component, config_map, crd_manifest, secret
from tests.support.faults import KUBE_FOR_HOOKS, inject, respond_with_status
from tests.support.rendering import chart
from tests.support.types import Object

NO_HISTORY = {"rollback": {"history": 0}}


async def stored_revisions(user: AppUser) -> list[int]:
    return [entry["revision"] for entry in (await user.status()).get("history", ())]


@pytest.mark.core
async def test_an_upgrade_that_times_out_is_undone_until_the_next_change(user) -> None:
    await deploy_versions(user, count=1)
    await user.set_manifests(*version_manifests("2", takes="never"))
    message = await until_rolled_back(user)
    assert (message.startswith("The upgrade failed: "), "was elsewhere" in message) == (True, True)
    assert "Not finished within 20s. Deployment default/web is not ready" in message
    assert (await config_map_text(user), await user.get("ConfigMap", "only-2")) == ("1", None)
    await user.delete("ConfigMap", "only-1")
    await user.until_live("ConfigMap", "only-1", within=700)
    await user.until_status("Error/RolledBack", within=1)
    await user.set_manifests(*version_manifests("3"))
    await user.until_ready(revision=3)
    assert (await config_map_text(user), await stored_revisions(user)) == ("3", [1, 3])
    await user.remove()
    assert await history_secrets(user) == []


async def test_a_rolled_back_upgrade_is_retried_only_after_a_relevant_change_or_an_annotation(user) -> None:
    def files(text: str, takes: str, readme: str = "") -> Object:
        return {"app/all.yaml": "---\n".join(version_manifests(text, takes)), "readme.txt": readme}

    await user.install_files(files("1", takes="1s"), path="app", **WITH_QUICK_ROLLBACK)
    await user.deploy_files(files("2", takes="never"), path="app", **WITH_QUICK_ROLLBACK)
    await until_rolled_back(user)
    resource_version = (await user.live("ConfigMap", "a"))["metadata"]["resourceVersion"]
    await user.deploy_files(files("2", takes="never", readme="another commit"), path="app", **WITH_QUICK_ROLLBACK)
    for suspend in (True, False):
        await asyncio.sleep(5)
        await user.patch("Component", "app", {"spec": {"suspend": suspend}})
    await until_rolled_back(user)
    assert (await user.live("ConfigMap", "a"))["metadata"]["resourceVersion"] == resource_version
    await start_new_revision(user)  # changes an annotation
    await user.until_live("ConfigMap", "only-2")
    await until_rolled_back(user)


@pytest.mark.core
async def test_a_failed_hook_is_tried_again_and_the_old_chart_runs_its_rollback_hooks(user, runs) -> None:
    def files(text: str) -> Object:
        return chart(
            a=config_map("a", text=text),
            check=hook_job("check", "post-upgrade", takes="failed"),
            before=hook_job(f"before-{text}", "pre-rollback"),
            after=hook_job(f"after-{text}", "post-rollback"),
            end=hook_job(f"end-{text}", "pre-delete"),
        )

    await user.install_files(files("1"), rollback={"history": 3, "retries": 2})
    await user.deploy_files(files("2"), rollback={"history": 3, "retries": 2})
    assert "the post-upgrade hook Job default/check failed" in (await until_rolled_back(user)).replace("The", "the")
    # `runs.take_started()` returns the Jobs started since its last call. `check` runs once, and is retried twice.
    assert (runs.take_started(), await config_map_text(user)) == (["check"] * 3 + ["before-1", "after-1"], "1")
    await user.remove()
    assert runs.take_started() == ["end-1"]


async def test_a_namespace_that_is_missing_for_a_short_time_does_not_fail_the_upgrade(user) -> None:
    await user.install(config_map("a"), rollback={"history": 3}, missingNamespacesPolicy="DoNotCreate")
    await user.set_manifests(config_map("a"), config_map("b", namespace="later"))
    await user.until_status("Error", "Namespace later does not exist")
    await asyncio.sleep(10)
    await user.apply(manifest("Namespace", "later"))
    await user.until_ready(revision=2)


@pytest.mark.core
async def test_an_upgrade_does_not_time_out_while_the_operator_cannot_read_the_component(cluster, user) -> None:
    await deploy_versions(user, count=1, timeout="60s")
    await user.set_manifests(deployment("new", ready_after="10s"), deployment("next", ready_after="50s", apply_order=1))
    await user.until_status("Processing", "Deployment default/new is not ready")
    outage = refuse(cluster, "GET", "/components/app", 503)  # fails these requests of the operator until `remove`
    await asyncio.sleep(600)
    assert await user.get("Deployment", "next") is None
    outage.remove()
    await user.until_ready(revision=2, within=600)


async def test_a_broken_version_after_an_unfinished_one_is_rolled_back_too(user) -> None:
    await deploy_versions(user, count=1, timeout="1h")
    await user.set_manifests(*version_manifests("2", takes="never"))
    await user.until_live("ConfigMap", "only-2")
    await user.set_manifests("{{ fail 'x' ")
    assert "The current version cannot be applied" in await until_rolled_back(user)
    assert await config_map_text(user) == "1"


@pytest.mark.core
@pytest.mark.parametrize("spec", [{"rollback": {"history": 3, "automatic": False}}, {}])
async def test_nothing_is_rolled_back_without_history_or_with_automatic_false(user, spec) -> None:
    await user.install(*version_manifests("1"), timeout="20s", **spec)
    await user.set_manifests(*version_manifests("2", takes="never"))
    await asyncio.sleep(ROLLBACK_TIMEOUT)
    await user.until_status("Error/Timeout", within=0)
    assert await config_map_text(user) == "2"
    assert len(await history_secrets(user)) == (1 if "rollback" in spec else 0)


async def test_a_rollback_asks_before_it_deletes_data_and_keeps_adopted_and_orphaned_objects(user) -> None:
    await user.apply(claim("theirs"))
    await user.set_manifests(*version_manifests("1"), claim("grown"))
    await user.apply(
        component("app", **WITH_QUICK_ROLLBACK) | {"metadata": {"name": "app", "annotations": {PRUNE: "confirm-data"}}}
    )
    await user.until_ready()
    added = claim("theirs"), claim("new"), claim("grown", "2Gi"), config_map("kept", delete_policy="orphan")
    await user.set_manifests(*version_manifests("2", takes="never"), *added)
    message = await until_rolled_back(user)
    assert "PersistentVolumeClaim/default/new@" in message  # it asks for a confirmation to delete this PVC
    assert "theirs" not in message
    await confirm_as_advised(user, message)  # sets the annotation that the message names
    await user.until_gone("PersistentVolumeClaim", "new")
    await until_rolled_back(user)
    assert await config_map_text(user) == "1"
    assert await user.get("PersistentVolumeClaim", "theirs")
    assert await user.get("ConfigMap", "kept")
    assert (await user.live("PersistentVolumeClaim", "grown"))["spec"]["resources"]["requests"]["storage"] == "2Gi"


@pytest.mark.parametrize("path", ["crds/a.yaml", "templates/a.yaml"])
async def test_a_crd_is_not_rolled_back(user, path) -> None:
    old = crd_manifest("things.example")
    new = old.replace("    singular:", "    shortNames: [wd]\n    singular:")
    await user.install_files(chart(web=deployment("web", ready_after="1s")) | {path: old}, **WITH_QUICK_ROLLBACK)
    await user.deploy_files(chart(web=deployment("other")) | {path: new}, **WITH_QUICK_ROLLBACK)
    await until_rolled_back(user)
    assert (await user.live("CustomResourceDefinition", "widgets.things.example"))["spec"]["names"]["shortNames"]


@pytest.mark.core
async def test_a_requested_rollback_needs_no_source_and_lasts_until_it_is_withdrawn(user) -> None:
    await deploy_versions(user, count=3, rollback={"history": 2})
    await asyncio.sleep(1)
    assert (await stored_revisions(user), len(await history_secrets(user))) == ([2, 3], 2)
    await request_rollback(user, value="1")
    await user.until_status("Error", "status.history: the stored revisions are 2, 3")
    await user.patch("Component", "app", {"spec": {"valuesFrom": [{"name": "gone"}]}})  # a missing Secret
    await request_rollback(user, value="2@now")  # the text after @ only makes it a new request
    assert "Secret default/gone does not exist" in await until_rolled_back(user, to=2, state="Pending")
    assert (await config_map_text(user), await user.get("ConfigMap", "only-3")) == ("2", None)
    await user.apply(secret("gone", values="{}"))
    await start_new_revision(user)
    await asyncio.sleep(60)
    await until_rolled_back(user, to=2, state="Pending")
    await request_rollback(user, value=None)
    await user.until_status("Ready")
    assert await config_map_text(user) == "3"


async def test_a_failed_upgrade_returns_to_the_revision_in_use_and_an_old_request_is_not_repeated(user) -> None:
    await deploy_versions(user, count=2)
    await request_rollback(user, value="1")
    await until_rolled_back(user, to=1, state="Pending")
    await user.set_manifests(*version_manifests("3", takes="never"))
    await until_rolled_back(user, to=1)
    await user.set_manifests(*version_manifests("4"))
    await user.until_status("Ready")
    assert await config_map_text(user) == "4"


@pytest.mark.parametrize("source", ["app", "gone"])
async def test_each_rollback_request_runs_the_helm_hooks_even_if_the_blueprint_is_missing(user, runs, source) -> None:
    await user.install_files(chart(hook=hook_job("hook", "pre-rollback")), **WITH_QUICK_ROLLBACK)
    await user.patch("Component", "app", {"spec": {"sourceRef": {"blueprint": {"name": source}}}})
    for token in "ab":
        await request_rollback(user, f"1@{token}")
        await asyncio.sleep(30)
        await until_rolled_back(user, to=1, state="Pending")
        assert runs.take_started() == ["hook"]


async def test_a_rollback_request_on_a_new_component_is_ignored(user) -> None:
    await user.set_manifests(*version_manifests("1"))
    await user.apply(
        component("app", **WITH_QUICK_ROLLBACK) | {"metadata": {"name": "app", "annotations": {ROLLBACK: "1"}}}
    )
    await user.until_ready()
    await asyncio.sleep(700)
    await user.until_ready(within=0)


@pytest.mark.core
async def test_a_corrupted_history_secret_is_never_applied_and_is_written_again(user) -> None:
    async def corrupt_history() -> None:
        name = (await user.status())["history"][-1]["secret"]
        await user.patch("Secret", name, {"data": {"manifests": b64encode(b"other").decode()}})

    await deploy_versions(user, count=1)
    await corrupt_history()
    await asyncio.sleep(700)
    [item] = await history_secrets(user)
    assert len(item["data"]["manifests"]) > 100  # the manifests are back
    await corrupt_history()
    await user.set_manifests(*version_manifests("2", takes="never"))
    await user.until_status("Error/Timeout", "of revision 1 is missing or changed", within=ROLLBACK_TIMEOUT)
    await request_rollback(user, value="1")
    await user.until_status("Error", "restore it. To cancel the rollback")


async def test_a_changed_lookup_result_updates_the_stored_revision(user) -> None:
    copy = config_map("a", text="TEXT").replace("TEXT", '{{ (lookup "v1" "ConfigMap" "default" "given").data.text }}')
    await user.apply(config_map("given", text="first"))
    await user.install_files(chart(a=copy), **WITH_QUICK_ROLLBACK)
    await user.apply(config_map("given", text="second"))
    await asyncio.sleep(700)
    await user.deploy_files(chart(a=config_map("a"), web=deployment("web")), **WITH_QUICK_ROLLBACK)
    await until_rolled_back(user)
    assert await config_map_text(user) == "second"
    assert await stored_revisions(user) == [1]
    assert len(await history_secrets(user)) == 1


async def test_a_rollback_does_not_skip_over_a_revision_that_was_too_large_to_store(user, monkeypatch) -> None:
    monkeypatch.setattr(revision_secrets, "MAX_SECRET_BYTES", 2000)
    await deploy_versions(user, count=1)
    # Random text, which compression cannot bring below the limit.
    await user.set_manifests(config_map("large", text=b64encode(shake_128(b"noise").digest(2000)).decode()))
    await user.until_status("Ready", "This revision cannot be stored for a rollback: its manifests take")
    await user.set_manifests(*version_manifests("3", takes="never"))
    await user.until_status("Error/Timeout", "was not stored: its manifests take", within=ROLLBACK_TIMEOUT)


async def test_the_history_is_deleted_when_it_is_switched_off_and_with_an_orphaning_deletion(user) -> None:
    await deploy_versions(user, count=2)
    await user.apply(component("app", **NO_HISTORY))
    await user.until_ready(revision=3)
    assert (await history_secrets(user), await stored_revisions(user)) == ([], [])
    await user.apply(component("app", **WITH_QUICK_ROLLBACK))
    await user.until_ready(revision=4)
    assert await stored_revisions(user) == [2]  # revisions 3 and 4 have changed no manifest
    await delete_component(user, "app", propagation="Orphan")
    await user.until_gone("Component", "app")
    assert (await history_secrets(user), await config_map_text(user)) == ([], "2")


PASSWORD = "apiVersion: v1\nkind: Secret\nmetadata: {name: db}\nstringData: {word: '%d-{{ randAlphaNum 8 }}'}\n"


@pytest.mark.parametrize("is_chart", [True, False])
async def test_a_rollback_restores_objects_and_passwords_although_the_operator_restarts_after_each_write(
    cluster, user, is_chart
) -> None:
    def files(text: str, takes: str, prefix: int) -> Object:
        parts = {"all": "---\n".join(version_manifests(text, takes)), "db": PASSWORD % prefix}
        if is_chart:
            return chart(**parts, up=hook_job("up", "pre-upgrade"), down=hook_job("down", "pre-rollback"))
        return {f"{name}.yaml": item for name, item in parts.items()} | {
            "kustomization.yaml": "resources: [all.yaml, db.yaml]"
        }

    runs, writes = RunRecorder(cluster), []

    def differs_from_last_write(scope) -> bool:
        write = scope["method"], scope["path"]
        if is_new := is_write(scope) and writes[-1:] != [write]:
            writes.append(write)
        return is_new

    restart_operator_after(cluster, differs_from_last_write)
    await user.deploy_files(files("1", takes="1s", prefix=8), **WITH_QUICK_ROLLBACK)
    await user.until_ready(within=ROLLBACK_TIMEOUT)
    password = (await user.live("Secret", "db"))["data"]
    await user.apply(blueprint("app") | {"spec": {"files": files("2", takes="never", prefix=9)}})
    await user.until_live("Secret", "db", lambda item: item["data"] != password, within=ROLLBACK_TIMEOUT)
    await until_rolled_back(user)
    assert (await config_map_text(user), await user.get("ConfigMap", "only-2")) == ("1", None)
    assert ((await user.live("Secret", "db"))["data"], len(await history_secrets(user))) == (password, 1)
    assert runs.take_started() == (["up", "down"] if is_chart else [])
    assert len(writes) > 8  # the operator has restarted after each of them


async def test_the_commands_list_the_revisions_and_go_back_step_by_step(user) -> None:
    await deploy_versions(user, count=3)
    kubectl = Commands(user)
    for text in "21":
        printed = await kubectl("component rollback app")
        assert await config_map_text(user) == text
    assert "Rolled back to revision 1, as requested" in printed
    rows = [line.split() for line in (await kubectl("component history component/app")).splitlines()[1:4]]  # no header
    changes = "changed: ConfigMap/a, Deployment/web; added: ConfigMap/only-{}; removed: ConfigMap/only-{}"
    assert [" ".join([row[0], *row[2:]]) for row in rows] == [  # revision, source, number of objects and remark
        "1 generation:1 3 in use",
        f"2 generation:2 3 {changes.format(2, 1)}",
        f"3 generation:3 3 {changes.format(3, 2)}",
    ]
    with pytest.raises(CommandError, match=r"no earlier revision\. Revision 1 is in use\..*: 1, 2, 3"):
        await Commands(user)("component rollback app")
    for flags, text in (("--to-revision 2", "2"), ("--undo", "3")):
        await kubectl(f"component rollback app {flags}")
        assert await config_map_text(user) == text
    history = json.loads(await kubectl("component history app -o json"))
    assert [item["inUse"] for item in history["revisions"]] == [False, False, True]


async def test_a_rollback_is_requested_during_a_suspension_so_that_resuming_prunes_nothing(user) -> None:
    await user.install(config_map("a"), claim("data"), rollback={"history": 2})
    before = (await user.live("PersistentVolumeClaim", "data"))["metadata"]["uid"]
    await user.set_manifests(deployment("web", ready_after="20s"))
    await user.until_live("Deployment", "web")
    await Commands(user)("component suspend app")
    await user.clock.sleep(30)
    with pytest.raises(CommandError, match="The rollback is requested"):
        await Commands(user)("component rollback app")
    await Commands(user)("component resume app")
    await user.until_status("Pending/RolledBack")
    assert (await user.live("PersistentVolumeClaim", "data"))["metadata"]["uid"] == before


async def test_the_rollback_command_ends_a_hanging_upgrade_and_says_what_it_cannot_do(user) -> None:
    await deploy_versions(user, count=2, timeout="1h")
    await user.set_manifests(*version_manifests("3", takes="never"))
    await user.until_live("ConfigMap", "only-3")
    with pytest.raises(CommandError, match="not finished within 1 s"):
        await Commands(user)("component rollback app --timeout 1s")
    await until_rolled_back(user, to=2, state="Pending")
    await user.patch("Component", "app", {"spec": {"suspend": True}})
    with pytest.raises(CommandError, match="is suspended"):
        await Commands(user)("component rollback app --undo")
    await user.deploy(config_map("a"), **NO_HISTORY)
    await user.patch("Component", "app", {"spec": {"suspend": False}})
    await user.until_status("Ready")
    with pytest.raises(CommandError, match=r"keeps no history.*deploy the previous files.*spec"):
        await Commands(user)("component history app")


async def test_the_command_rolls_back_to_the_revision_in_use_and_not_to_an_abandoned_one(user) -> None:
    await deploy_versions(user, count=2)
    await Commands(user)("component rollback app")
    await user.set_manifests(*version_manifests("3"))
    await user.until_status("Ready")
    await Commands(user)("component rollback app")
    assert await config_map_text(user) == "1"


@pytest.mark.core
async def test_an_upgrade_that_has_changed_nothing_continues_when_its_ownership_conflict_ends(user) -> None:
    await user.apply(blueprint("other", config_map("theirs")), component("other"))
    moved_away = config_map("gone", moved="true")  # a placeholder for an object that another Component has now
    await user.install(*version_manifests("1"), moved_away, **WITH_QUICK_ROLLBACK)
    await user.set_manifests(*version_manifests("2"), moved_away, config_map("theirs"))
    await asyncio.sleep(100)
    await user.until_status("Error/Error", "theirs", within=0)
    await user.delete("Component", "other")
    await user.until_ready(revision=2, within=ROLLBACK_TIMEOUT)


@pytest.mark.core
async def test_a_confirmation_or_a_suspension_by_kubectl_apply_does_not_retry_a_failed_upgrade(user) -> None:
    await deploy_versions(user, count=1)
    await user.set_manifests(*version_manifests("2", takes="never"))
    await until_rolled_back(user)
    resource_version = (await user.live("ConfigMap", "a"))["metadata"]["resourceVersion"]
    for suspend in (True, False):
        annotations = {"kubectl.kubernetes.io/last-applied-configuration": str(suspend), DIGEST: str(suspend)}
        annotations[CONFIRM] = str(suspend)  # any value that changes
        await user.patch("Component", "app", {"metadata": {"annotations": annotations}, "spec": {"suspend": suspend}})
        await asyncio.sleep(5)
    await until_rolled_back(user)
    assert (await user.live("ConfigMap", "a"))["metadata"]["resourceVersion"] == resource_version


@pytest.mark.core
async def test_a_rollback_hook_that_fails_says_how_to_go_on(user, runs) -> None:
    def files(text: str, takes: str) -> Object:
        return chart(
            all="---\n".join(version_manifests(text, takes)), hook=hook_job("down", "pre-rollback", takes="failed")
        )

    await user.install_files(files("1", takes="1s"), **WITH_QUICK_ROLLBACK)
    await user.deploy_files(files("2", takes="never"), **WITH_QUICK_ROLLBACK)
    await user.until_status("Error", "To roll back without hooks", within=ROLLBACK_TIMEOUT)
    await user.patch("Component", "app", {"spec": {"skipHooks": True}})
    await until_rolled_back(user, to=1)
    assert (await config_map_text(user), runs.take_started()) == ("1", ["down"])
    assert (await plan(user, blueprint("app") | {"spec": {"files": files("2", takes="never")}})).says("Rolled back to")
    assert (await plan(user, blueprint("app") | {"spec": {"files": files("3", "1s")}})).verbs["only-3"] == "create"


@pytest.mark.parametrize("from_manifest", [True, False])
async def test_an_api_error_in_a_rollback_shows_no_password_of_the_old_revision(cluster, user, from_manifest) -> None:
    """The password came from a Secret of that revision, or from values that have changed since."""
    old = "word-of-the-first"
    db_secret = manifest("Secret", "db") + f"stringData: {{word: {old}}}\n"
    first = db_secret if from_manifest else config_map("b", text="${word}")
    await user.apply(secret("given", word="other" if from_manifest else old))
    await user.install(
        config_map("a", text="1"), first, postBuild={"substituteFrom": [{"name": "given"}]}, **WITH_QUICK_ROLLBACK
    )
    await user.set_manifests(config_map("a", text="2"))
    await user.apply(secret("given", word="word-two"))
    await user.until_live("ConfigMap", "a", lambda live: live["data"]["text"] == "2")
    await asyncio.sleep(30)
    refuse(cluster, "PATCH", "/configmaps", message=f"no {old} here")
    await request_rollback(user, value="1")
    await user.until_status("Error", "no (hidden) here")
    await assert_secrets_are_hidden(user, old)


async def test_a_failed_write_or_deletion_of_a_history_secret_is_retried(cluster, user) -> None:
    deleting, writing = (refuse(cluster, verb, "/default/secrets") for verb in ("DELETE", "POST"))
    await deploy_versions(user, count=1, rollback={"history": 1})
    with pytest.raises(CommandError, match="revision 1 was not stored"):
        await Commands(user)("component rollback app --to-revision 1")
    [before] = (await user.status())["history"]
    await asyncio.sleep(100)
    writing.remove()
    await asyncio.sleep(30)
    [entry], [item] = (await user.status())["history"], await history_secrets(user)
    assert (entry["readyAt"], entry["secret"]) == (before["readyAt"], item["metadata"]["name"])
    await user.set_manifests(*version_manifests("2"))
    await user.until_ready(revision=2)
    await asyncio.sleep(30)
    assert await stored_revisions(user) == [1, 2]
    deleting.remove()
    await asyncio.sleep(700)
    assert (await stored_revisions(user), len(await history_secrets(user))) == ([2], 1)


async def test_a_deletion_removes_an_unlisted_history_secret_and_keeps_a_secret_of_another_type(user) -> None:
    await deploy_versions(user, count=1)
    await user.patch("Component", "app", {"spec": {"suspend": True}})
    name = (await history_secrets(user))[0]["metadata"]["name"]
    await user.delete("Secret", name)
    # The first Secret has an ordinary type; the second is named like the history of revision 2.
    await user.apply(secret(name), secret(f"{name[:-1]}2") | {"type": SECRET_TYPE})
    await user.remove()
    assert (await history_secrets(user), bool(await user.get("Secret", name))) == ([], True)


@pytest.mark.core
async def test_no_rollback_follows_a_first_installation_a_later_outage_or_an_upgrade_without_history(user) -> None:
    await user.deploy(*version_manifests("1", takes="never"), rollback={"history": 3, "retries": 1}, timeout="5s")
    await asyncio.sleep(60)
    assert "rollback" not in await user.until_status("Error/Timeout", within=0)
    await user.deploy(*version_manifests("2"), timeout="5s", **NO_HISTORY)
    await user.until_status("Ready")
    await user.deploy(*version_manifests("3", takes="never"), **WITH_QUICK_ROLLBACK)
    await user.until_status("Error/Timeout", "deploy or commit the previous files", within=ROLLBACK_TIMEOUT)
    await user.mark_deployment_ready("web")
    await user.until_status("Ready")
    await user.set_status("Deployment", "web", availableReplicas=0)
    await asyncio.sleep(800)
    await user.until_status("Error/Timeout", within=0)
    assert (await user.status())["operation"]["type"] == "Upgrade"


async def test_an_upgrade_whose_permissions_are_corrected_gets_its_full_timeout(cluster, user) -> None:
    await deploy_versions(user, count=1, timeout="1h")
    await user.set_manifests(*version_manifests("2", takes="400s"))
    await user.until_live("ConfigMap", "only-2")
    forbidden = refuse(cluster, "GET", "/deployments", 403)
    await user.until_status("Error", "403")
    await asyncio.sleep(60)
    forbidden.remove()
    await user.until_ready(revision=2, within=600)


@pytest.mark.core
async def test_an_upgrade_in_which_only_a_hook_has_run_is_undone(user, runs) -> None:
    def files(takes: str) -> Object:
        up, down = hook_job("up", "pre-upgrade", takes=takes), hook_job("down", "pre-rollback")
        return chart(a=config_map("a"), up=up, down=down)

    await user.install_files(files(takes="1s"), rollback={"history": 3}, timeout="5s")
    await user.deploy_files(files(takes="failed"), rollback={"history": 3}, timeout="5s")
    await user.until_status("Error/RolledBack", within=25)  # a short timeout also shortens the wait for retries
    assert runs.take_started() == ["up", "down"]
    await user.patch("Component", "app", {"spec": {"skipHooks": True}})
    await user.until_status("Ready")


async def test_a_rollback_in_another_cluster_returns_to_the_old_namespace(cluster, user) -> None:
    far = add_cluster(cluster)
    await user.apply(secret("far", value=kubeconfig()))
    await user.install(config_map("a"), kubeConfig=KUBECONFIG_REF, namespace="old", **WITH_QUICK_ROLLBACK)
    await user.deploy(
        config_map("a"), deployment("web"), kubeConfig=KUBECONFIG_REF, namespace="new", **WITH_QUICK_ROLLBACK
    )
    await until_rolled_back(user)
    assert [bool(await far.get("ConfigMap", "a", item)) for item in ("old", "new")] == [True, False]
    assert len(await history_secrets(user)) == 1


async def test_a_rollback_keeps_a_disabled_history_until_the_missing_values_secret_exists(user) -> None:
    await deploy_versions(user, count=2)
    await request_rollback(user, value="1")
    await until_rolled_back(user, to=1, state="Pending")
    for suspend in (True, False):
        await user.deploy(*version_manifests("2"), valuesFrom=[{"name": "gone"}], suspend=suspend, **NO_HISTORY)
        await asyncio.sleep(5)
    await asyncio.sleep(60)
    assert "default/gone" in await until_rolled_back(user, to=1, state="Pending")
    assert await stored_revisions(user) == [1]
    await user.apply(secret("gone", values="{}"))
    await user.until_status("Ready", within=30)
    assert (await config_map_text(user), await history_secrets(user)) == ("2", [])


async def test_a_rollback_request_overrides_a_simultaneous_spec_edit_and_a_later_edit_ends_the_rollback(user) -> None:
    await user.install_files(
        chart(a=config_map("a", text="1"), down=hook_job("down", "post-rollback", takes="never")), **WITH_QUICK_ROLLBACK
    )
    change = {"metadata": {"annotations": {ROLLBACK: "1"}}, "spec": {"values": {"new": 1}}}
    await user.patch("Component", "app", change)
    await user.until_live("Job", "down")
    await user.annotate("Component", "app", {"other": "x"})
    await asyncio.sleep(5)
    await user.until_status("Processing/RollingBack", within=0)
    await user.patch("Component", "app", {"spec": {"skipHooks": True, "timeout": "5s"}})
    await user.until_status("Ready")


async def test_the_rollback_command_refuses_a_needless_undo_an_invalid_spec_and_a_deleted_component(user) -> None:
    await deploy_versions(user, count=2)
    with pytest.raises(CommandError, match="no manual rollback"):
        await Commands(user)("component rollback app --undo")
    await user.patch("Component", "app", {"spec": {"ignoreFields": [{"paths": ["wrong"]}]}})
    with pytest.raises(CommandError, match="write a JSON pointer"):
        await Commands(user)("component rollback app")
    await user.delete("Component", "app")
    with pytest.raises(CommandError, match="is being deleted"):
        await Commands(user)("component rollback app")


async def test_a_revision_beyond_the_history_limit_is_deleted_at_once_unless_a_rollback_needs_it(cluster, user) -> None:
    for number in (1, 2, 3):
        await asyncio.sleep(5)
        await user.deploy(config_map("a", text="{{ .text }}"), values={"text": f"{number}"}, rollback={"history": 2})
        await user.until_ready(number)
    await asyncio.sleep(1)
    assert await stored_revisions(user) == [2, 3]

    error = respond_with_status(500, "InternalError")
    once = inject(cluster.net, KUBE_FOR_HOOKS, error, lambda scope: scope["method"] == "DELETE" and not once.requests)
    change = {"metadata": {"annotations": {ROLLBACK: "2"}}, "spec": {"rollback": {"history": 1}}}
    await user.patch("Component", "app", change)
    await until_rolled_back(user, to=2, state="Pending")
    assert await config_map_text(user) == "2"


async def test_a_changed_lookup_result_does_not_update_the_stored_revision_while_objects_are_unready(user) -> None:
    web = deployment("web", ready_after="TAKES").replace("app:1", "app:TAKES")
    web = web.replace("TAKES", '{{ (lookup "v1" "ConfigMap" "default" "given").data.text }}')
    await user.apply(config_map("given", text="1s"))
    await user.install_files(chart(web=web), requeueInterval="20s", **WITH_QUICK_ROLLBACK)
    before = (await user.status())["history"]
    await user.apply(config_map("given", text="never"))
    await user.until_status("Error/Timeout")
    assert (await user.status())["history"] == before


async def test_a_rollback_request_abandons_an_upgrade_that_waits_for_a_dependency(user) -> None:
    await user.install(*version_manifests("1", takes="5s"), rollback={"history": 3, "automatic": False}, timeout="20s")
    await user.set_manifests(*version_manifests("2", takes="never"))
    await user.until_status("Error/Timeout")
    await user.patch("Component", "app", {"spec": {"dependencies": [{"name": "absent"}]}})
    await user.set_manifests(*version_manifests("3"))
    await user.until_status("Pending", "default/absent is not found")
    await request_rollback(user, value="1")
    await user.until_status("Processing/RollingBack", "Deployment default/web is not ready")
    await until_rolled_back(user, to=1, state="Pending")
    assert await config_map_text(user) == "1"


@pytest.mark.parametrize("kind", ["Deployment", "StatefulSet"])
async def test_the_preview_of_a_rollback_names_an_immutable_field(user, kind) -> None:
    old = deployment("web", ready_after="0s").replace("kind: Deployment", f"kind: {kind}")
    await user.install(old, rollback={"history": 3})
    await user.patch("Component", "app", {"spec": {"suspend": True}})
    await user.delete(kind, "web")
    await user.deploy(old.replace("app: web", "app: other"), suspend=False, rollback={"history": 3})
    await user.until_live(kind, "web", lambda live: "other" in json.dumps(live))
    await user.until_status("Ready")
    preview = await Commands(user)("component rollback app --dry-run")
    stop = f"Would stop in the state Error: Cannot update {kind} default/web: a field cannot be changed: spec.selector"
    assert stop in " ".join(preview.split())
    assert "The current version" not in " ".join(preview.split())
    assert "--undo" not in preview
