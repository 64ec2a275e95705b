"""A release that waits is no failure of a parent, and keeps what the running one needs."""

from __future__ import annotations

import asyncio

import pytest

from hooks.cli.objects.object_client import CommandError
from tests.support.component.app import deployment
from tests.support.component.gates import APPROVAL, approve, gated_shop, state, version
from tests.support.component.git_team import child
from tests.support.component.rollbacks import config_map_text
from tests.support.component.user import config_map

pytestmark = pytest.mark.core
WAITS = "Processing/WaitingForRelease"


async def roll_back_automatically(pipeline) -> None:
    await pipeline.user.patch("Component", "root", {"spec": {"rollback": {"history": 5}, "timeout": "20s"}})
    await asyncio.sleep(5)


async def exists(pipeline, name: str, kind: str = "ConfigMap") -> bool:
    return await pipeline.user.get(kind, name) is not None


async def test_no_parent_times_out_while_a_grandchild_and_its_depender_wait_for_an_approval():
    async with gated_shop() as pipeline:
        await roll_back_automatically(pipeline)
        files = {"apps/team.yaml": child("team", timeout="20s"), "team/db.yaml": child("db", release=APPROVAL)}
        files["team/web.yaml"] = child("web", dependencies=[{"name": "db"}])
        await pipeline.merge(files | {f"{name}/a.yaml": config_map(name) for name in ("db", "web")}, wait=90)
        assert [await state(pipeline, name) for name in ("root", "team")] == [WAITS, WAITS]
        await approve(pipeline, "db", wait=30)
        assert (await state(pipeline, "root"), await exists(pipeline, "web")) == ("Ready/Ready", True)


async def test_a_parent_still_rolls_back_for_its_own_object_beside_a_waiting_child():
    async with gated_shop() as pipeline:
        await roll_back_automatically(pipeline)
        files = {"apps/db.yaml": child("db", release=APPROVAL), "db/a.yaml": config_map("db")}
        await pipeline.merge(files | {"apps/web.yaml": deployment("web")}, wait=90)
        assert (await pipeline.status("root"))["operation"]["type"] == "Rollback"


async def test_a_new_child_holds_back_only_the_removal_of_its_possible_predecessor():
    old = {"apps/web.yaml": deployment("web", ready_after="1s"), "apps/unused.yaml": config_map("unused")}
    async with gated_shop(files=version("1") | old) as pipeline:
        new = {"apps/next.yaml": child("next", release=APPROVAL), "next/a.yaml": deployment("next", ready_after="1s")}
        await pipeline.merge(new | {"apps/web.yaml": None}, wait=60)
        await pipeline.merge({"apps/unused.yaml": None}, wait=30)
        assert (await exists(pipeline, "web", "Deployment"), await exists(pipeline, "unused")) == (True, False)
        await approve(pipeline, "next", wait=70)
        assert not await exists(pipeline, "web", "Deployment")


async def test_the_commit_that_adds_a_waiting_child_removes_what_that_cannot_need():
    async with gated_shop(files=version("1") | {"apps/unused.yaml": config_map("unused")}) as pipeline:
        new = {"apps/db.yaml": child("db", release=APPROVAL), "db/a.yaml": config_map("db")}
        await pipeline.merge(new | {"apps/unused.yaml": None}, wait=20)
        assert (await state(pipeline, "root"), await exists(pipeline, "unused")) == (WAITS, False)


@pytest.mark.quick
async def test_a_parent_keeps_what_the_running_release_names_until_the_next_one_is_ready():
    def shop(name: str, takes: str) -> dict[str, str]:
        return {"shop/web.yaml": deployment("web", ready_after=takes, uses=name)}

    shared = {f"apps/{name}.yaml": config_map(name) for name in ("old", "new", "unused")}
    async with gated_shop(files=shop("old", "1s") | shared) as pipeline:
        await pipeline.merge({"shop/web.yaml": shop("new", "100s")["shop/web.yaml"].replace("app:1", "app:2")}, wait=40)
        await pipeline.merge({"apps/old.yaml": None, "apps/unused.yaml": None}, wait=10)
        assert "default/old is kept until Component default/shop has" in await pipeline.message("root")
        assert (await state(pipeline, "root"), await exists(pipeline, "unused")) == ("Ready/Ready", False)
        await approve(pipeline, wait=80)
        assert await exists(pipeline, "old")
        await asyncio.sleep(90)
        assert not await exists(pipeline, "old")


async def test_a_child_in_a_later_wave_keeps_its_release_while_an_earlier_wave_waits():
    def web(text: str) -> dict[str, str]:
        manifest = child("web", timeout="20s", values={"text": text})
        in_later_wave = manifest.replace(
            "annotations: {}", "annotations: {component-operator.cs.sap.com/apply-order: '1'}"
        )
        return {"apps/web.yaml": in_later_wave, "web/b.yaml": config_map("b", text=f"{text} {{{{ .text }}}}")}

    async with gated_shop(files=version("1") | web("one")) as pipeline:
        files = {"apps/db.yaml": child("db", release=APPROVAL), "db/a.yaml": config_map("db")}
        await pipeline.merge(files | web("two"), wait=90)
        assert await config_map_text(pipeline.user, "b") == "one one"
        await approve(pipeline, "db", wait=40)
        assert await config_map_text(pipeline.user, "b") == "two two"


@pytest.mark.quick
async def test_only_an_urgent_answer_lets_a_hotfix_pass_the_release_of_a_dependency():
    web = {"apps/web.yaml": child("web", dependencies=[{"name": "shop"}]), "web/b.yaml": config_map("b")}
    async with gated_shop(files=version("1") | web) as pipeline:
        await pipeline.merge(version("2") | {"web/b.yaml": config_map("b", text="fix")}, wait=10)
        assert "confirm web -n default --now" in (await pipeline.run.run("component why web")).stdout
        with pytest.raises(CommandError, match="only waits for that of another Component"):
            await approve(pipeline, "web")
        assert "hello → fix" in await approve(pipeline, "web", "--now --yes")
        assert [await config_map_text(pipeline.user, name) for name in "ab"] == ["1", "fix"]
        assert [record["result"] for record in (await pipeline.status("web"))["approvals"]] == ["ReleasedBeforeOther"]
        assert not await exists(pipeline, "component-gate-web-1", "Secret")

        await pipeline.merge({"web/b.yaml": config_map("b", text="later")}, wait=10)
        assert await state(pipeline, "web") == "Ready/WaitingForRelease"


async def test_a_waiting_release_that_adds_a_child_holds_back_no_unrelated_removal():
    async with gated_shop(files=version("1") | {"apps/unused.yaml": config_map("unused")}) as pipeline:
        await pipeline.merge({"shop/web.yaml": child("web"), "web/b.yaml": config_map("b"), "apps/unused.yaml": None})
        assert (await state(pipeline, "root"), await exists(pipeline, "unused")) == ("Ready/Ready", False)
