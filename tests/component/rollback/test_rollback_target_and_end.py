"""A rollback reaches the last working release, holds until the source is fixed, and says what it keeps.

`commit` changes only the files of the source, as a push to Git does. 700 s are longer than the requeue interval.
"""

from __future__ import annotations

import asyncio

import pytest

from hooks.cli.objects.object_client import CommandError
from hooks.component.names import KEY_SECRET
from tests.support.component.app import AppUser, deployment, manifest
from tests.support.component.backups import back_up, restore
from tests.support.component.commands import Commands
from tests.support.component.plans import plan
from tests.support.component.rollbacks import (
    WITH_QUICK_ROLLBACK,
    config_map_text,
    deploy_versions,
    history_secrets,
    request_rollback,
    roll_back,
    until_rolled_back,
    version_manifests,
)
from tests.support.component.running import running_components
from tests.support.component.runs import hook_job, start_new_revision
from tests.support.component.user import blueprint, config_map
from tests.support.rendering import chart
from tests.support.types import Object

MANUAL = {"rollback": {"history": 3, "automatic": False}, "timeout": "20s"}
README = {"README.md": "Notes"}
PASSWORD = "apiVersion: v1\nkind: Secret\nmetadata: {name: db}\nstringData: {word: '{{ randAlphaNum 16 }}'}\n"
KEPT_PASSWORD = """{{ $old := lookup "v1" "Secret" "default" "db" }}
apiVersion: v1
kind: Secret
metadata: {name: db}
data: {word: {{ if $old }}{{ $old.data.word }}{{ else }}{{ randAlphaNum 16 | b64enc }}{{ end }}}
"""
ROLLME = deployment("web", ready_after="0s").replace(
    "    metadata:\n", "    metadata:\n      annotations: {rollme: 'x{{ randAlphaNum 5 }}'}\n"
)
BINDING = manifest("RoleBinding", "leaver").replace("apiVersion: v1", "apiVersion: rbac.authorization.k8s.io/v1")
BINDING += "roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: admin}\n"
KEPT_BINDING = "Removed from the source, but restored or kept by the rollback: RoleBinding default/leaver"


def release(text: str, **templates: str) -> Object:
    return chart(a=config_map("a", text=text), **templates)


def source(files: Object) -> Object:
    return blueprint("app") | {"spec": {"files": files}}


async def commit(user: AppUser, files: Object) -> None:
    await user.apply(source(files))
    await asyncio.sleep(60)


async def upgrade_to_bad(user: AppUser, **templates: str) -> None:
    await user.install_files(release("good", **templates), **MANUAL)
    await commit(user, release("bad", **templates))
    assert await config_map_text(user) == "bad"


async def assert_holds(user: AppUser) -> None:
    await user.until_status("Pending/RolledBack", within=0)
    assert await config_map_text(user) == "good"


async def revision_numbers(user: AppUser) -> list[int]:
    return [entry["revision"] for entry in (await user.status()).get("history", ())]


@pytest.mark.core
async def test_commits_that_change_no_object_do_not_evict_the_previous_release(user) -> None:
    await upgrade_to_bad(user)
    for number in range(4):
        await commit(user, release("bad") | {"values.yaml": f"unused: {number}"})
    assert (await revision_numbers(user), len(await history_secrets(user))) == ([1, 6], 2)
    printed = await Commands(user)("component history app")
    assert "in use  changed: ConfigMap/a; same objects since revision 2" in printed
    assert "some numbers are missing" in printed
    await Commands(user)("component rollback app")
    await assert_holds(user)
    assert "Revision 3 has the same objects as" in await Commands(user)("component rollback app --to-revision 3")
    await request_rollback(user, "2")
    await asyncio.sleep(30)
    await until_rolled_back(user, to=6, state="Pending")
    assert await config_map_text(user) == "bad"


async def test_a_shared_entry_has_the_newest_hooks(user, runs) -> None:
    await user.install_files(release("good", down=hook_job("old", "pre-rollback")), **MANUAL)
    await commit(user, release("good", down=hook_job("new", "pre-rollback")))
    with pytest.raises(CommandError, match="no earlier revision"):
        await Commands(user)("component rollback app")
    await commit(user, release("bad"))
    await roll_back(user, 1)
    assert runs.take_started() == ["new"]


@pytest.mark.parametrize(
    "template",
    [
        pytest.param("", marks=pytest.mark.core, id="plain"),
        pytest.param(PASSWORD, id="password"),
        pytest.param(KEPT_PASSWORD, id="looked-up-password"),
        pytest.param(config_map("b", text="r{{ .Release.Revision }} {{ now }}"), id="revision-and-time"),
        pytest.param(ROLLME, id="rollme"),
        pytest.param(hook_job("up", "pre-upgrade"), id="hook"),
    ],
)
@pytest.mark.parametrize("has_source", [True, False], ids=["with-source", "without-source"])
async def test_a_readme_does_not_end_a_requested_rollback_but_a_fix_does(user, runs, template, has_source) -> None:
    await upgrade_to_bad(user, other=template)
    if not has_source:
        await commit(user, release("{{ broken"))
    await roll_back(user)
    for text in "12":
        await commit(user, release("bad", other=template) | {"README.md": text})
        await assert_holds(user)
    await commit(user, release("fixed", other=template))
    await user.until_status("Ready")
    assert await config_map_text(user) == "fixed"
    if ".Release.Revision" in template:  # not the number with which it was compared
        assert (await config_map_text(user, "b")).startswith(f"r{(await user.status())['operation']['revision']} ")


async def test_a_password_that_only_the_rejected_version_has_does_not_end_the_rollback(user) -> None:
    await user.install_files(release("good"), **MANUAL)
    await commit(user, release("bad", db=KEPT_PASSWORD))
    await roll_back(user)
    await asyncio.sleep(5)
    await commit(user, release("bad", db=KEPT_PASSWORD) | README)
    await assert_holds(user)


@pytest.mark.parametrize("has_source", [True, False])
async def test_a_fix_to_a_hook_alone_ends_a_requested_rollback(user, runs, has_source) -> None:
    await upgrade_to_bad(user, up=hook_job("wrong", "pre-upgrade"))
    if not has_source:
        await commit(user, release("{{ broken"))
    await roll_back(user)
    await commit(user, release("bad", up=hook_job("right", "pre-upgrade")))
    await user.until_status("Ready")
    assert runs.take_started() == ["wrong", "right"]


async def test_a_changed_lookup_does_not_end_a_requested_rollback(user) -> None:
    copy = config_map("b", text="TEXT").replace("TEXT", '{{ (lookup "v1" "ConfigMap" "default" "given").data.text }}')
    await user.apply(config_map("given", text="first"))
    await upgrade_to_bad(user, b=copy)
    await roll_back(user)
    await user.apply(config_map("given", text="second"))
    await start_new_revision(user)
    await asyncio.sleep(60)
    await assert_holds(user)
    await user.apply(config_map("given", text="third"))
    await asyncio.sleep(700)
    await commit(user, release("bad", b=copy) | README)
    await assert_holds(user)


async def test_a_revert_ends_a_requested_rollback_and_is_a_new_entry(user) -> None:
    await upgrade_to_bad(user)
    await roll_back(user)
    await commit(user, release("good"))
    await user.until_status("Ready", within=0)
    assert len(await revision_numbers(user)) == 3


async def test_any_commit_ends_a_rollback_that_was_requested_after_the_revert(user) -> None:
    await upgrade_to_bad(user)
    await commit(user, release("good"))
    await roll_back(user)
    await commit(user, release("good") | README)
    await user.until_status("Ready", within=0)


@pytest.mark.core
async def test_the_revert_of_a_template_error_ends_a_rollback_to_the_running_revision(user) -> None:
    await user.install_files(release("good"), **MANUAL)
    await commit(user, release("{{ broken"))
    await roll_back(user)
    await commit(user, release("good"))
    await user.until_status("Ready", within=0)


@pytest.mark.core
async def test_an_automatic_rollback_is_announced_and_begins_on_time(user) -> None:
    spec = {"rollback": {"history": 3}}
    await user.install_files(release("good"), **spec)
    await user.deploy_files(release("bad", smoke=hook_job("smoke", "post-upgrade", takes="failed")), **spec)
    await user.until_status("Error", "an automatic rollback follows")
    await asyncio.sleep(27)
    assert await config_map_text(user) == "bad"
    await user.until_live("ConfigMap", "a", lambda live: live["data"]["text"] == "good", within=4)
    assert "rollback follows" not in await until_rolled_back(user)


@pytest.mark.parametrize("has_source", [True, False])
async def test_a_version_that_never_became_ready_stays_rejected(user, has_source) -> None:
    bad = release("bad", web=deployment("web"))
    await user.install_files(release("good"), **MANUAL)
    await commit(user, bad)
    await user.until_status("Error/Timeout")
    if not has_source:
        await commit(user, release("{{ broken"))
    await roll_back(user)
    await commit(user, bad | README)
    await assert_holds(user)
    await request_rollback(user, None)
    await user.until_live("Deployment", "web")


async def test_a_plan_says_whether_a_commit_ends_the_rollback(user) -> None:
    await upgrade_to_bad(user)
    await roll_back(user)
    holds = await plan(user, source(release("bad") | README))
    assert holds.says("the rollback to revision 1 holds")
    assert not holds.changes
    ends = await plan(user, source(release("bad", b=config_map("b"))))
    assert ends.says("this ends the rollback to revision 1, so the rejected changes come back")
    assert ends.verbs == {"a": "change", "b": "create"}


@pytest.mark.parametrize("is_automatic", [pytest.param(True, marks=pytest.mark.core), False])
async def test_a_rollback_names_the_object_that_the_source_has_removed(user, is_automatic) -> None:
    policy = {"history": 3, "automatic": is_automatic}
    await user.install(*version_manifests("1"), BINDING, rollback=policy, timeout="20s")
    bad_image = version_manifests("2", takes="never")[2]
    await user.set_manifests(*version_manifests("1")[:2], bad_image)
    await user.until_status("Error/Timeout", "RoleBinding default/leaver")
    if not is_automatic:
        await request_rollback(user, "1")
    await until_rolled_back(user, state="Error" if is_automatic else "Pending")
    await asyncio.sleep(700)
    message = await user.until_status(f"{'Error' if is_automatic else 'Pending'}/RolledBack", KEPT_BINDING, within=0)
    assert message.count("leaver") == 1
    assert KEPT_BINDING in " ".join((await Commands(user)("component why app")).split())


async def test_the_command_says_each_thing_once_and_names_the_object_that_it_brings_back(user) -> None:
    await user.install(*version_manifests("1", takes="5s"), BINDING, **MANUAL)
    await user.set_manifests(*version_manifests("2"))
    await user.until_ready(revision=2)
    printed = " ".join((await Commands(user)("component rollback app")).split())
    assert printed.lower().count("rolling back") == printed.count("Rolled back to revision 1") == 1
    assert printed.count("kept by the rollback: ConfigMap default/only-1, RoleBinding default/leaver") == 1
    assert "has changed" not in printed
    assert "Deployment default/web is not ready" in printed


async def test_a_finished_rollback_stays_finished_and_reports_a_lasting_outage_as_an_error(user) -> None:
    await deploy_versions(user, count=2)
    await roll_back(user)
    await user.set_status("Deployment", "web", availableReplicas=0)
    await asyncio.sleep(800)
    message = await user.until_status("Error/Timeout", "Rolled back to revision 1, as requested")
    assert "Not everything is ready: Deployment default/web is not ready" in message
    version = (await user.live("Component", "app"))["metadata"]["resourceVersion"]
    await asyncio.sleep(100)
    assert (await user.live("Component", "app"))["metadata"]["resourceVersion"] == version


@pytest.mark.core
async def test_the_command_does_not_wait_for_an_object_that_was_broken_before(user) -> None:
    other = deployment("other")
    await user.deploy(config_map("a", text="good"), other, **MANUAL)
    await user.until_live("Deployment", "other")
    await user.mark_deployment_ready("other")
    await user.until_ready()
    await user.set_status("Deployment", "other", availableReplicas=0)
    await asyncio.sleep(60)
    await user.set_manifests(config_map("a", text="bad"), other)
    await asyncio.sleep(60)
    printed = " ".join((await Commands(user)("component rollback app --timeout 15s")).split())
    assert "Rolled back to revision 1, as requested. Not everything is ready: Deployment default/other" in printed
    assert "Note: Deployment default/other is not ready, and the rollback does not change it" in printed
    assert "the rollback would finish" in printed
    await user.mark_deployment_ready("other")
    await assert_holds(user)


def as_documented(backup: list[Object]) -> list[Object]:
    """Returns what the guide saves: no workloads, so that the application is installed again."""
    return [item for item in backup if item["kind"] in ("Namespace", "Secret", "Blueprint", "Component")]


@pytest.mark.parametrize("has_workloads", [True, False])
async def test_the_history_survives_two_restores(has_workloads) -> None:
    async with running_components() as old:
        await deploy_versions(old.user(), count=2)
        backup = await back_up(old, with_owners=not has_workloads)
    for is_last in (False, True):
        async with running_components() as new:
            user = new.user()
            if is_last:  # otherwise both simulated clusters would give the Component the same UID
                await user.apply(config_map("unrelated"))
            await restore(new, backup if has_workloads else as_documented(backup))
            await user.until_status("Ready")
            await asyncio.sleep(60)
            backup = await back_up(new, with_owners=not has_workloads)
            assert (len(await revision_numbers(user)), await user.events(reason="HistoryLost")) == (2, [])
            if is_last:
                await Commands(user)("component rollback app")
                assert await config_map_text(user) == "1"
                await user.remove()
                assert await history_secrets(user) == []


@pytest.mark.parametrize("has_workloads", [True, False])
async def test_a_restored_rollback_holds(has_workloads) -> None:
    async with running_components() as old:
        await upgrade_to_bad(old.user())
        await roll_back(old.user())
        backup = await back_up(old)
    async with running_components() as new:
        await restore(new, backup if has_workloads else as_documented(backup))
        await new.user().until_status("Pending/RolledBack")
        await commit(new.user(), release("bad") | README)
        await assert_holds(new.user())
        assert await revision_numbers(new.user()) == [2, 1]


async def test_a_restore_without_the_key_reports_the_lost_history_once() -> None:
    async with running_components() as old:
        await deploy_versions(old.user(), count=2, **WITH_QUICK_ROLLBACK)
        backup = await back_up(old)
    async with running_components() as new:
        await restore(new, [item for item in backup if item["metadata"]["name"] != KEY_SECRET])
        await new.user().until_status("Ready")
        await asyncio.sleep(700)
        [event] = await new.user().events(reason="HistoryLost")
        assert event.get("count", 1) == 1
        assert (await revision_numbers(new.user()), len(await history_secrets(new.user()))) == ([2], 1)
