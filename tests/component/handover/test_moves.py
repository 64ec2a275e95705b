"""An object that moves between Components in one commit keeps its UID, also under the default policy."""

from __future__ import annotations

import asyncio
import re

import pytest
import yaml

from hooks.component.model.names import APPLY_ORDER, OWNER_ID, ROLLBACK
from tests.support.artifacts import pack
from tests.support.component.app import deployment
from tests.support.component.git_team import REPOSITORY, child, folder, git_team
from tests.support.component.rollbacks import claim
from tests.support.component.upgrades import PVC, pod_mounting, workload
from tests.support.component.user import config_map

MOVED = claim("data"), workload("db", pod_mounting("data")), config_map("settings")
LOGIN = """
apiVersion: v1
kind: Secret
metadata: {name: {{ print "log" "in" }} }
stringData: {password: "{{ randAlphaNum 24 }}"}
"""
NO_VALUES = {"values.yaml": "e30="}
CHILDREN = {"apps": ("left", "right"), "left": ("inner",), "right": (), "inner": ()}


def repository(holder, *, without=(), extra=None, **specs):
    """Returns the folders of `root` (which is `apps`), of its children `left` and `right`, and of `inner` in `left`."""
    files = {}
    for name in CHILDREN.keys() - set(without):
        children = (child(other, **specs.get(other, {})) for other in CHILDREN[name] if other not in without)
        moved = MOVED if name == holder else ()
        files |= folder(name, config_map(f"base-{name}"), *children, *moved, *(extra or {}).get(name, ()))
    return files


def move_to_late_chart(**spec):
    """Returns the repository with the objects in a new chart of a later wave, which computes their names."""
    late = yaml.safe_load(child("late", **spec))
    late["metadata"]["annotations"] = {APPLY_ORDER: "1"}
    computed = re.sub(r"\b(data|db|settings)\b(?!\"?:)", r'{{ "\1" }}', "\n---\n".join(MOVED))
    files = repository("", extra={"apps": (yaml.safe_dump(late),)})
    return files | {"late/Chart.yaml": "name: late\nversion: 1.0.0\n", "late/templates/all.yaml": computed}


def moved_uids(uids):
    return {name: uid for name, uid in uids.items() if "base-" not in name}


async def assert_moves(team, files, receiver):
    uids = moved_uids(await team.uids())
    output = await team.commit(files)
    assert {name: output.verbs[name] for name in ("data", "db", "settings")} == dict.fromkeys(
        ("data", "db", "settings"), "adopt"
    )
    assert set((await team.states()).values()) == {"Ready"}
    assert moved_uids(await team.uids()) == uids
    assert PVC in {item["kind"] for item in (await team.status(receiver))["inventory"]}
    assert "pendingChange" not in await team.status(receiver)


@pytest.mark.parametrize(
    ("old", "new"),
    [
        pytest.param("left", "right", marks=pytest.mark.core),
        pytest.param("apps", "left", marks=pytest.mark.core),
        ("apps", "inner"),
        ("inner", "right"),
    ],
)
async def test_objects_move_in_each_direction_and_back(tmp_path, old, new):
    async with git_team(tmp_path, repository(old)) as team:
        await assert_moves(team, repository(new), new)
        await assert_moves(team, repository(old), old.replace("apps", "root"))
        assert await team.user.events(event_type="Warning") == []


@pytest.mark.core
@pytest.mark.parametrize(("old", "new"), [("inner", "apps"), ("inner", "right")])
async def test_objects_leave_a_child_that_the_same_commit_removes(tmp_path, old, new):
    async with git_team(tmp_path, repository(old)) as team:
        await assert_moves(team, repository(new, without=("left", "inner")), new.replace("apps", "root"))
        assert await team.user.get("Component", "left") is None


@pytest.mark.core
async def test_objects_move_between_the_children_of_a_parent_that_is_rolled_back(tmp_path):
    rejected = {"apps": (config_map("rejected"),)}
    async with git_team(tmp_path, repository("left")) as team:
        await team.user.patch("Component", "root", {"spec": {"rollback": {"history": 3}}})
        await team.merge(repository("left", extra={"apps": (config_map("good"),)}))
        good = (await team.status("root"))["history"][-1]["revision"]
        await team.merge(repository("left", extra=rejected))
        await team.user.patch("Component", "root", {"metadata": {"annotations": {ROLLBACK: str(good)}}})
        await team.user.patch("Component", "right", {"spec": {"suspend": True}})
        await team.user.until_gone("ConfigMap", "rejected")
        uids = moved_uids(await team.uids())

        await team.merge(repository("right", extra=rejected))
        assert (await team.states())["root"] == "RolledBack"
        assert moved_uids(await team.uids()) == uids

        await team.user.patch("Component", "right", {"spec": {"suspend": None}})
        await asyncio.sleep(60)
        assert moved_uids(await team.uids()) == uids
        assert "db" in {item["name"] for item in (await team.status("right"))["inventory"]}


@pytest.mark.core
async def test_a_removed_grandchild_does_not_claim_to_repair_what_it_has_handed_over(tmp_path):
    async with git_team(tmp_path, repository("inner"), root_prune="confirm-data") as team:
        await team.merge(repository("apps", without=("left", "inner")))
        assert "repaired" not in " ".join(await team.user.event_messages())


async def test_a_removed_child_that_hands_over_only_a_part_of_its_data_needs_a_confirmation(tmp_path):
    async with git_team(tmp_path, repository("left", without=["inner"], extra={"left": [claim("rest")]})) as team:
        output = await team.commit(repository("apps", without=["left", "inner"]))
        assert (output.verbs["data"], output.verbs["left"]) == ("adopt", "hold")
        assert (await team.states())["left"] == "PartlyHandedOver"


@pytest.mark.core
@pytest.mark.parametrize("depender", ["left", "right"])
async def test_objects_move_between_components_of_which_one_depends_on_the_other(tmp_path, depender):
    spec = {depender: {"dependencies": [{"name": "right" if depender == "left" else "left"}]}}
    async with git_team(tmp_path, repository("left", **spec)) as team:
        await assert_moves(team, repository("right", **spec), "right")


async def test_two_components_exchange_objects(tmp_path):
    other = (config_map("other"),)
    async with git_team(tmp_path, repository("left", extra={"right": other})) as team:
        await assert_moves(team, repository("right", extra={"left": other}), "right")


async def test_objects_move_to_a_component_in_another_namespace(tmp_path):
    def files(holder):
        away = child("away", namespace="other") + "  namespace: default\n"
        moved = MOVED if holder == "away" else ()
        return repository(holder, extra={"apps": (away,)}) | folder("away", config_map("base-away"), *moved)

    async with git_team(tmp_path, files("left")) as team:
        uids = await team.uids()
        await team.commit(files("away"))
        assert (set((await team.states()).values()), await team.uids()) == ({"Ready"}, uids)


@pytest.mark.core
@pytest.mark.parametrize(
    "obstacle",
    [
        {"extra": {"right": ("kind: [broken",)}},
        {"right": {"suspend": True}},
        {"right": {"dependencies": [{"name": "missing"}]}},
    ],
    ids=["invalid-file", "suspended", "unmet-dependency"],
)
async def test_objects_are_kept_for_a_component_that_cannot_take_them_yet_and_others_are_pruned(tmp_path, obstacle):
    async with git_team(tmp_path, repository("left", extra={"left": (config_map("retired"),)})) as team:
        uids = moved_uids(await team.uids())
        del uids["ConfigMap/retired"]
        output = await team.plan(repository("right", **obstacle))
        await team.merge(repository("right", **obstacle))
        assert moved_uids(await team.uids()) == uids
        assert (await team.states())["left"] == "Ready"
        assert re.search(f"{PVC} default/data is kept until [^;]*Component default/right", await team.message("left"))
        assert output.verbs["retired"] == "delete"
        assert output.verbs["data"] in ("hold", "adopt"), output.text

        await team.merge(repository("right"))
        assert (set((await team.states()).values()), moved_uids(await team.uids())) == ({"Ready"}, uids)


@pytest.mark.core
async def test_objects_are_kept_for_a_new_child_of_a_suspended_component(tmp_path):
    async with git_team(tmp_path, repository("right", without=["inner"], left={"suspend": False})) as team:
        uids = moved_uids(await team.uids())
        await team.merge(repository("inner", left={"suspend": True}))
        assert moved_uids(await team.uids()) == uids


async def test_objects_are_kept_for_a_new_child_in_a_later_wave(tmp_path):
    wave = "annotations: {component-operator.cs.sap.com/apply-order: '1'}"
    late = child("late").replace("annotations: {}", wave)
    async with git_team(tmp_path, repository("left")) as team:
        uids = moved_uids(await team.uids())
        await team.merge(repository("", extra={"apps": (late,)}) | folder("late", *MOVED))
        assert (set((await team.states()).values()), moved_uids(await team.uids())) == ({"Ready"}, uids)


@pytest.mark.core
async def test_a_namesake_in_a_suspended_component_keeps_nothing(tmp_path):
    twin = {"right": (config_map("settings").replace("name: settings", "name: settings\n  namespace: other"),)}
    async with git_team(tmp_path, repository("left", extra=twin)) as team:
        await team.user.patch("Component", "right", {"spec": {"suspend": True}})
        await team.merge(repository("", extra=twin))
        assert await team.user.get("ConfigMap", "settings") is None


@pytest.mark.prune_automatic
async def test_an_object_is_pruned_when_the_component_for_which_it_was_kept_does_not_take_it(tmp_path):
    commented = {"right": ("# " + claim("data").replace("\n", " "),)}
    async with git_team(tmp_path, repository("left")) as team:
        await team.user.patch("Component", "right", {"spec": {"suspend": True}})
        await team.merge(repository("", extra=commented))
        assert await team.user.get(PVC, "data")
        await team.user.patch("Component", "right", {"spec": {"suspend": None}})
        await team.user.until_gone(PVC, "data", within=90)


async def test_a_broken_workload_of_the_taker_does_not_stop_a_move(tmp_path):
    async with git_team(tmp_path, repository("left")) as team:
        uids = moved_uids(await team.uids())
        await team.merge(repository("right", extra={"right": (deployment("base-broken"),)}))
        await asyncio.sleep(60)
        assert (await team.message("left"), moved_uids(await team.uids())) == ("All objects are ready (2)", uids)


@pytest.mark.prune_automatic
async def test_moved_data_is_pruned_without_a_question_under_the_policy_automatic(tmp_path):
    async with git_team(tmp_path, repository("left")) as team:
        await team.merge(repository("right"))
        assert (await team.commit(repository(""))).verbs["data"] == "delete"


@pytest.mark.core
async def test_an_object_that_another_component_has_taken_and_given_up_is_owned_again(tmp_path):
    """Both moves can happen between two passes of the first owner, whose record then never changes."""
    async with git_team(tmp_path, repository("left")) as team:
        owner = (await team.user.live("ConfigMap", "settings"))["metadata"]["labels"][OWNER_ID]
        released = {"labels": {OWNER_ID: None}, "annotations": {OWNER_ID: "cluster/default/right"}}
        await team.user.patch("ConfigMap", "settings", {"metadata": released})
        await asyncio.sleep(15 * 60)
        assert (await team.user.live("ConfigMap", "settings"))["metadata"].get("labels") == {OWNER_ID: owner}


@pytest.mark.core
@pytest.mark.prune_automatic
async def test_data_waits_for_an_undecided_component_whose_files_do_not_name_it(tmp_path):
    async with git_team(tmp_path, repository("left")) as team:
        await team.merge(repository("", right={"suspend": True}))
        assert await team.user.get("ConfigMap", "settings") is None
        assert f"{PVC} default/data is kept until Component default/right has" in await team.message("left")
        assert (await team.states())["left"] == "Ready"
        await team.merge(repository(""))
        assert await team.user.get(PVC, "data") is None


@pytest.mark.core
@pytest.mark.prune_automatic
async def test_a_giver_keeps_everything_for_a_new_chart_in_a_later_wave_and_does_not_block_that_wave(tmp_path):
    async with git_team(tmp_path, repository("left")) as team:
        uids = moved_uids(await team.uids())
        await team.flux.release(REPOSITORY, "v1", pack(team.root | move_to_late_chart()))
        await team.flux.fetch(REPOSITORY)
        await asyncio.sleep(20)
        assert (set((await team.states()).values()), moved_uids(await team.uids())) == ({"Ready"}, uids)
        assert PVC in {item["kind"] for item in (await team.status("late"))["inventory"]}


@pytest.mark.core
@pytest.mark.prune_automatic
async def test_what_is_dropped_with_data_for_an_undecided_component_is_still_offered(tmp_path):
    async with git_team(tmp_path, repository("left")) as team:
        await team.flux.publish(REPOSITORY.name, pack(team.root | repository("", right={"suspend": True})))
        await asyncio.sleep(10)
        assert await team.user.get("Deployment", "db")
        await team.user.until_gone("Deployment", "db")


@pytest.mark.core
async def test_a_move_to_an_earlier_wave_does_not_wait_for_the_new_spec_of_the_giver(tmp_path):
    def in_waves(holder, **spec):
        giver = yaml.safe_load(child("left", **spec))
        giver["metadata"]["annotations"] = {APPLY_ORDER: "1"}
        return repository(holder) | folder("apps", yaml.safe_dump(giver), child("right"))

    async with git_team(tmp_path, in_waves("left")) as team:
        uids = await team.uids()
        output = await team.commit(in_waves("right", timeout="7m"))
        assert (output.verbs["data"], await team.uids()) == ("adopt", uids)
        assert set((await team.states()).values()) == {"Ready"}


@pytest.mark.core
async def test_a_dropped_child_that_returns_is_not_ready_without_the_objects_that_it_has_handed_over(tmp_path):
    cache = {"left": (claim("cache"),)}
    async with git_team(tmp_path, repository("left", without=("inner",), extra=cache)) as team:
        await team.merge(repository("right", without=("left", "inner")))
        assert (await team.states())["left"] == "PartlyHandedOver"
        await team.merge(repository("left", without=("inner",), extra=cache, right={"suspend": True}))
        assert "owned by Component default/right" in await team.message("left")


@pytest.mark.core
@pytest.mark.prune_automatic
async def test_a_workload_waits_for_a_chart_in_a_later_wave_whose_new_input_is_late(tmp_path):
    before = move_to_late_chart() | folder("left", config_map("base-left"), child("inner"), *MOVED)
    before["late/templates/all.yaml"] = config_map("base-late")
    async with git_team(tmp_path, before) as team:
        uids = moved_uids(await team.uids())
        files = move_to_late_chart(valuesFrom=[{"name": "input"}])
        await team.flux.publish(REPOSITORY.name, pack(team.root | files))
        await asyncio.sleep(15 * 60)
        assert moved_uids(await team.uids()) == uids
        assert (await team.states())["left"] == "Ready"
        await team.user.apply({"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "input"}, "data": NO_VALUES})
        await asyncio.sleep(120)
        assert (set((await team.states()).values()), moved_uids(await team.uids())) == ({"Ready"}, uids)


@pytest.mark.core
async def test_a_plan_does_not_fail_for_the_missing_folder_of_a_grandchild_that_waits_for_its_deletion(tmp_path):
    async with git_team(tmp_path, repository("inner")) as team:
        output = await team.plan(repository("", without=("left", "inner")))
        assert (output.verbs["left"], "Would stop" in output.text) == ("hold", False)


@pytest.mark.core
async def test_everything_is_kept_for_a_component_whose_new_spec_is_wrong(tmp_path):
    async with git_team(tmp_path, repository("left", extra={"left": (config_map("retired"),)})) as team:
        mistyped = repository("right", right={"path": "rihgt"})
        assert (await team.plan(mistyped)).verbs["retired"] == "hold"
        await team.merge(mistyped)
        assert await team.user.get("ConfigMap", "retired")
        await team.merge(repository("right"))
        assert await team.user.get("ConfigMap", "retired") is None


@pytest.mark.core
@pytest.mark.prune_automatic
@pytest.mark.parametrize("removed", [(), ("inner",)], ids=["dropped", "in-a-dropped-child"])
async def test_a_generated_password_is_kept_for_a_broken_chart_until_it_takes_it(tmp_path, removed):
    def chart(name, *templates):
        text = "\n---\n".join((config_map(f"base-{name}"), *templates))
        return {f"{name}/Chart.yaml": f"name: {name}\nversion: 1.0.0\n", f"{name}/templates/all.yaml": text}

    def files(inner=(), right=(), without=()):
        plain = {name: text for name, text in repository("", without=without).items() if name[:4] in ("apps", "left")}
        return plain | chart("inner", *inner) | chart("right", *right)

    async with git_team(tmp_path, files(inner=[LOGIN])) as team:
        password = (await team.user.live("Secret", "login"))["data"]
        await team.merge(files(right=[LOGIN, '{{ fail "broken" }}'], without=removed))
        assert "is kept until Component default/right has" in await team.message("left" if removed else "inner")
        await team.merge(files(right=[LOGIN], without=removed))
        assert (await team.user.live("Secret", "login"))["data"] == password
        assert "login" in {item["name"] for item in (await team.status("right"))["inventory"]}
