"""Splits, renames and moves of Components in one commit, their reverts, and the setting `prune`."""

from __future__ import annotations

import pytest
import yaml

from hooks.component.model.names import CONFIRM, DROPPED
from tests.support.component.app import advised_commands, advised_confirmation
from tests.support.component.git_team import child, folder, git_team
from tests.support.component.rollbacks import claim
from tests.support.component.runs import RunRecorder, hook_job
from tests.support.component.upgrades import PVC, pod_mounting, workload
from tests.support.component.user import config_map, secret

CONFIRM_DATA = "confirm-data"
WEB, SETTINGS = workload("web"), config_map("settings")
STORAGE = claim("data"), workload("db", pod_mounting("data")), yaml.safe_dump(secret("login", password="a long secret"))
GENERATED = 'apiVersion: v1\nkind: Secret\nmetadata: {name: login}\nstringData: {password: "{{ randAlphaNum 16 }}"}'


def one_application(prune="", name="shop"):
    return folder("apps", child(name, "shop", prune=prune)) | folder("shop", WEB, SETTINGS, *STORAGE)


def split_application(prune="", **spec_of_shop):
    apps = folder("apps", child("shop", prune=prune, **spec_of_shop), child("db"))
    return apps | folder("shop", WEB, SETTINGS) | folder("db", *STORAGE)


def chart(name, *templates, **spec):
    files = {f"chart/templates/{number}.yaml": text for number, text in enumerate(templates)}
    return (
        folder("apps", child(name, "chart", **spec))
        | files
        | {"chart/Chart.yaml": "{apiVersion: v2, name: shop, version: 1.0.0}"}
    )


@pytest.mark.parametrize(
    ("setting", "annotation", "is_kept"),
    [
        ("automatic", "", False),
        pytest.param(CONFIRM_DATA, "", True, marks=pytest.mark.core),
        (CONFIRM_DATA, "automatic", False),
        ("automatic", CONFIRM_DATA, True),
    ],
)
async def test_a_component_overrides_the_setting_prune(tmp_path, setting, annotation, is_kept):
    apps = folder("apps", child("shop", prune=annotation))
    async with git_team(tmp_path, apps | folder("shop", SETTINGS, claim("data")), prune=setting) as team:
        output = await team.commit(apps | folder("shop", SETTINGS))
        assert (output.code, output.verbs) == (2, {"data": "hold" if is_kept else "delete"})
        assert bool(await team.user.get(PVC, "data")) == is_kept


@pytest.mark.parametrize(
    ("where", "spec"),
    [
        pytest.param("child", {}, marks=pytest.mark.core),
        ("installation", {}),
        pytest.param("nowhere", {}, marks=pytest.mark.core),
        ("nowhere", {"dependencies": [{"name": "db"}]}),
        ("child", {"dependencies": [{"name": "db"}]}),
        ("child", {"rollback": {"history": 3}}),
    ],
)
async def test_a_split_and_its_revert_keep_every_object(tmp_path, where, spec):
    prune, settings = (
        CONFIRM_DATA if where == "child" else "",
        {"prune": CONFIRM_DATA} if where == "installation" else {},
    )
    async with git_team(tmp_path, one_application(prune), **settings) as team:
        uids = await team.uids()
        output = await team.commit(split_application(prune, **spec))
        assert output.says("PersistentVolumeClaim default/data (is taken from Component default/shop)")
        assert await team.states() == dict.fromkeys(("root", "shop", "db"), "Ready")
        assert await team.message("shop") == "All objects are ready (2)"
        assert await team.uids() == uids
        assert await team.user.events(event_type="Warning") == []

        await team.commit(one_application(prune))
        assert await team.states() == dict.fromkeys(("root", "shop"), "Ready")
        assert await team.uids() == uids


@pytest.mark.core
async def test_a_split_without_data_keeps_every_object(tmp_path):
    worker = workload("worker"), config_map("worker")
    together = folder("apps", child("shop")) | folder("shop", WEB, *worker)
    async with git_team(tmp_path, together, prune=CONFIRM_DATA) as team:
        uids = await team.uids()
        split = folder("apps", child("shop"), child("worker")) | folder("shop", WEB) | folder("worker", *worker)
        output = await team.commit(split)
        assert output.says("Deployment default/worker (is taken from Component default/shop)")
        assert await team.uids() == uids


async def test_the_parent_prunes_a_child_soon_after_a_late_hand_over(tmp_path):
    async with git_team(tmp_path, one_application(), prune=CONFIRM_DATA) as team:
        await team.commit(split_application())
        await team.user.patch("Component", "shop", {"spec": {"suspend": True}})
        await team.merge(one_application())
        assert "Component default/db is kept until Component default/shop has applied" in await team.message("root")
        await team.user.patch("Component", "shop", {"spec": {"suspend": None}})
        await team.user.until_gone("Component", "db", within=60)


async def test_a_kept_volume_passes_in_a_split_too(tmp_path):
    apps, kept = (child("shop", prune=CONFIRM_DATA), child("db")), claim("data", delete_policy="orphan")
    async with git_team(tmp_path, folder("apps", apps[0]) | folder("shop", SETTINGS, kept)) as team:
        uids = await team.uids()
        await team.commit(folder("apps", *apps) | folder("shop", SETTINGS) | folder("db", kept))
        assert (set((await team.states()).values()), await team.uids()) == ({"Ready"}, uids)


async def test_a_plan_begins_with_the_data_that_is_pruned_after_an_obstacle(tmp_path):
    async with git_team(tmp_path, one_application()) as team:
        invalid = config_map("not a name")
        output = await team.plan(folder("apps", child("shop")) | folder("shop", WEB, SETTINGS, invalid))
        heading = "Prunes data once the Component can continue"
        assert output.text.startswith(f"{heading}:\n  PersistentVolumeClaim default/data\n\n"), output.text


@pytest.mark.parametrize("namespace", ["default", "other"])
async def test_an_object_does_not_pass_while_it_is_rendered_or_between_separated_namespaces(tmp_path, namespace):
    async with git_team(tmp_path, one_application(), prune=CONFIRM_DATA, cross_namespace_dependencies=False) as team:
        apps = folder("apps", child("shop"), child("db", namespace=namespace) + "  namespace: default\n")
        remaining = STORAGE if namespace == "default" else ()
        await team.commit(apps | folder("shop", WEB, *remaining) | folder("db", claim("data")))
        assert "already exists and is owned by Component default/shop" in await team.message("db", namespace)


@pytest.mark.parametrize("where", [pytest.param("root", marks=pytest.mark.core), "child", "installation", "nowhere"])
async def test_a_renamed_chart_keeps_its_objects_and_passwords_and_runs_no_install_or_delete_hook(tmp_path, where):
    hooks = hook_job("install", "pre-install"), hook_job("upgrade", "pre-upgrade"), hook_job("wipe", "pre-delete")
    templates, prune = (WEB, claim("data"), GENERATED, *hooks), CONFIRM_DATA if where == "child" else ""
    options = {"root": {"root_prune": CONFIRM_DATA}, "installation": {"prune": CONFIRM_DATA}}.get(where, {})
    async with git_team(tmp_path, chart("shop", *templates, prune=prune), **options) as team:
        uids, password = await team.uids(), (await team.user.live("Secret", "login"))["data"]
        runs = RunRecorder(team.cluster)
        for name in ("store", "shop"):  # the second commit is the revert
            output = await team.commit(chart(name, *templates, prune=prune))
            assert "Deletes data" not in output.text
            assert await team.states() == {"root": "Ready", name: "Ready"}, output.text
            assert runs.take_started() == ["upgrade"]
            assert (await team.uids(), (await team.user.live("Secret", "login"))["data"]) == (uids, password)


@pytest.mark.core
@pytest.mark.quick
async def test_a_rename_replaces_a_hook_that_the_old_name_still_runs(tmp_path):
    stuck, fixed = (hook_job("upgrade", "pre-upgrade", takes=takes) for takes in ("never", "1s"))
    async with git_team(tmp_path, chart("shop", WEB)) as team:
        await team.merge(chart("shop", WEB, stuck))
        await team.merge(chart("store", WEB, fixed))
        assert await team.states() == {"root": "Ready", "store": "Ready"}


async def test_a_rename_that_leaves_data_behind_waits_for_a_confirmation(tmp_path):
    shared, own = (WEB, SETTINGS), claim("x").replace("name: x", "name: '{{ .Release.Name }}'")
    async with git_team(tmp_path, chart("shop", *shared, own, prune=CONFIRM_DATA)) as team:
        await team.commit(chart("store", *shared, own, prune=CONFIRM_DATA))
        assert await team.states() == {"root": "Ready", "store": "Ready", "shop": "PartlyHandedOver"}
        assert "Deleting this Component also deletes PersistentVolumeClaim default/shop" in await team.message("shop")
        assert "set its spec.name to shop" in await team.message("root")


@pytest.mark.parametrize("has_password", [False, True])
async def test_without_a_parent_a_rename_deletes_nothing_and_advises_the_hand_over(tmp_path, has_password):
    def version(name):
        return chart(name, WEB, claim("data"), GENERATED) if has_password else one_application(name=name)

    async with git_team(tmp_path, version("shop") | folder("apps", config_map("other"))) as team:
        await team.user.apply(version("shop")["apps/all.yaml"])
        await team.user.until_state("Ready", "shop")
        uids = await team.uids()
        await team.user.apply(version("store")["apps/all.yaml"])
        await team.user.until_state("Error", "store")
        commands = advised_commands(await team.status("store"))
        assert "move-object" not in commands  # a placeholder would be in the files of both Components
        assert commands["hand-over"][-1] == f"{DROPPED}=true"

        await team.user.patch("Component", "shop", {"metadata": {"labels": {DROPPED: "true"}}})
        await team.user.until_state("Ready", "store", within=600)
        assert await team.uids() == uids


async def test_a_removed_component_waits_and_a_revert_brings_it_back(tmp_path):
    other = folder("other", config_map("other"))
    both = other | one_application() | folder("apps", child("shop"), child("other"))
    async with git_team(tmp_path, both, root_prune=CONFIRM_DATA) as team:
        uids = await team.uids()
        output = await team.commit(other | folder("apps", child("other")))
        assert output.text.startswith("Deletes data after a confirmation:\n  Component default/shop\n")
        await team.commit(both)
        assert DROPPED not in (await team.user.live("Component", "shop"))["metadata"]["labels"]
        assert (set((await team.states()).values()), await team.uids()) == ({"Ready"}, uids)


async def test_a_volume_does_not_move_to_another_namespace_and_the_status_says_so(tmp_path):
    async with git_team(tmp_path, one_application(CONFIRM_DATA)) as team:
        moved = folder("apps", child("shop", prune=CONFIRM_DATA) + "  namespace: other\n")
        await team.commit(one_application() | moved)
        message = await team.message("shop")
        assert "default/data is kept, because a PersistentVolumeClaim cannot move to another Namespace" in message
        assert "Secret default/login is kept too" in message

        token = advised_confirmation(await team.status("shop"))
        await team.user.annotate("Component", "shop", {CONFIRM: token})
        await team.user.until_gone(PVC, "data")
        await team.user.until_gone("Secret", "login")


async def test_a_ready_component_names_its_placeholders(user):
    await user.install(config_map("a", moved="true"))
    assert "moved marks a placeholder: ConfigMap default/a" in await user.message()
