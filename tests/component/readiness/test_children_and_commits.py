"""A commit that changes both the files and the spec of a child Component reaches it as one change."""

from __future__ import annotations

import asyncio
import json

import pytest

from tests.support.component.app import deployment
from tests.support.component.cluster import KUBE
from tests.support.component.commands import Commands, fake_host
from tests.support.component.faults import refuse
from tests.support.component.git_team import child, git_team
from tests.support.component.pipeline import running_pipeline
from tests.support.component.rollbacks import claim, config_map_text
from tests.support.component.user import config_map

FILES = {"apps/shop.yaml": child("shop"), "shop/a.yaml": config_map("a", text="1")}
NEW_VERSION = {
    "apps/shop.yaml": child("shop", values={"tag": "2"}),
    "shop/a.yaml": config_map("a", text="""{{ .tag | default "latest" }}"""),
    "shop/.component-config.yaml": "",
}


@pytest.mark.parametrize("held_back", [pytest.param(False, marks=pytest.mark.core), True])
async def test_a_child_never_applies_the_new_files_with_its_old_values(held_back):
    async with running_pipeline(FILES) as pipeline:
        gate = {"apps/first.yaml": deployment("first", ready_after="50s", apply_order=-1)} if held_back else {}
        await pipeline.merge(NEW_VERSION | gate, wait=0)
        seen = []
        for _ in range(80):
            seen.append(await config_map_text(pipeline.user))
            await asyncio.sleep(1)
        assert set(seen) <= {"1", "2"}
        assert seen[-1] == "2"
        assert len([name for name, _, _ in pipeline.take_chat() if name == "shop"]) == 1


async def test_a_child_does_not_prune_with_the_policy_of_an_unfinished_commit_that_is_reverted(tmp_path):
    unfinished = {
        "apps/shop.yaml": child("shop", prune="automatic"),
        "shop/data.yaml": claim("data"),
        "shop/web.yaml": deployment("web", ready_after="never"),
    }
    async with git_team(tmp_path, FILES, prune="confirm-data") as team:
        await team.merge(FILES | unfinished)
        await team.merge(FILES)
        assert await team.user.get("Deployment", "web") is None
        assert await team.user.get("PersistentVolumeClaim", "data")


@pytest.mark.parametrize("depth", [1, 2])
async def test_an_object_moves_from_a_parent_to_a_component_below_it(tmp_path, depth):
    files = FILES | {"apps/a.yaml": config_map("other"), "shop/db.yaml": child("db"), "db/a.yaml": config_map("db")}
    receiver = ("shop", "db")[depth - 1]
    async with git_team(tmp_path, files | {"apps/moved.yaml": config_map("moved")}) as team:
        planned = await team.commit(files | {f"{receiver}/moved.yaml": config_map("moved")})
        assert (planned.code, planned.verbs) == (2, {"moved": "adopt"})
        assert planned.says("ConfigMap default/moved (is taken from Component default/root)")


async def test_the_preview_of_a_rollback_waits_for_a_broken_child_that_it_takes_back(tmp_path):
    files = FILES | {"apps/shop.yaml": child("shop", rollback={"history": 3, "automatic": False}, prune="confirm-data")}
    async with git_team(tmp_path, files | {"shop/db.yaml": child("db"), "db/a.yaml": claim("db")}) as team:
        await team.merge(files)
        kubectl = Commands(team.user, fake_host(team.cluster.net))

        preview = await kubectl.run("component rollback shop --dry-run")

        assert "Would wait for Component default/db" in preview.stdout
        await kubectl("component rollback shop --no-wait")
        await asyncio.sleep(120)
        assert (await team.states())["shop"] == "RollingBack"


async def test_a_plan_knows_that_the_setting_prune_makes_a_deleted_child_ask(tmp_path):
    database = {"apps/db.yaml": child("db"), "db/a.yaml": claim("data")}
    async with git_team(tmp_path, FILES | database, root_prune="automatic", prune="confirm-deletion") as team:
        planned = await team.plan(FILES)
        assert planned.code == 1
        assert planned.says("it needs a confirmation, because it would delete PersistentVolumeClaim default/data")
        await team.merge(FILES)
        assert (await team.states())["db"] == "DeletionBlocked"


@pytest.mark.parametrize(("trouble", "within"), [("broken", 5), ("suspended", 5), ("stuck", 45)])
async def test_a_parent_that_cannot_apply_the_commit_does_not_hold_up_its_children(trouble, within):
    async with running_pipeline(FILES) as pipeline:
        if trouble == "suspended":
            await pipeline.run("component suspend root")
        if trouble == "stuck":
            refuse(pipeline.cluster, "", "/components/root/status$", 500, host=KUBE)
        broken = {"apps/other.yaml": "{{ broken"} if trouble == "broken" else {}
        await pipeline.merge({"shop/a.yaml": config_map("a", text="new")} | broken, wait=within)
        assert await config_map_text(pipeline.user) == "new"


@pytest.mark.parametrize("policy", ["automatic", "confirm-data"])
async def test_a_child_that_is_removed_with_its_folder_is_no_failure(policy):
    shop = FILES | {"shop/data.yaml": claim("data")}
    async with running_pipeline(shop | {"apps/a.yaml": config_map("other")}) as pipeline:
        await pipeline.user.annotate("Component", "root", {"component-operator.cs.sap.com/prune": policy})
        await pipeline.merge(dict.fromkeys(shop), wait=200)
        assert {severity for _, severity, _ in pipeline.take_chat()} == {"info"}
        if policy == "confirm-data":
            output = " ".join((await pipeline.run("component why shop")).split())
            assert "Component default/root no longer has this Component in its manifests" in output
            assert "Child Components need your confirmation" in output


async def test_a_plan_says_that_a_child_has_data_only_if_it_would_delete_some(tmp_path):
    files = FILES | {"apps/db.yaml": child("db"), "db/a.yaml": claim("data"), "apps/a.yaml": config_map("other")}
    async with git_team(tmp_path, files, root_prune="confirm-data") as team:
        planned = await team.plan(
            {name: text for name, text in files.items() if name not in ("apps/shop.yaml", "apps/db.yaml")}
        )
        assert planned.verbs == {"shop": "hold", "db": "hold"}  # `shop` may serve `db`
        assert json.loads(planned.json)["risks"] == {
            "holdsData": ["Component default/db", "PersistentVolumeClaim default/data"]
        }


async def test_why_for_a_dropped_child_does_not_print_the_command_that_deletes_the_data_of_a_sibling():
    db = {"apps/db.yaml": child("db", prune="confirm-data"), "db/a.yaml": config_map("db"), "db/b.yaml": claim("data")}
    shop = FILES | {"shop/data.yaml": claim("own")}
    async with running_pipeline(shop | db) as pipeline:
        await pipeline.user.annotate("Component", "root", {"component-operator.cs.sap.com/prune": "confirm-data"})
        await pipeline.merge(dict.fromkeys((*shop, "db/b.yaml")), wait=200)
        output = await pipeline.run("component why shop")
        assert "To delete Component default/shop" in output
        assert "PersistentVolumeClaim/default/data" not in output
