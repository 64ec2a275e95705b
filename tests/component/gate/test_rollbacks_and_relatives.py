"""Rollbacks pass a gate, and a waiting release holds back only those Components that need it."""

from __future__ import annotations

import asyncio

import pytest

from hooks.component.model.names import PARENT_ROLLBACK
from tests.support.component.app import deployment
from tests.support.component.cluster import KUBE
from tests.support.component.gates import APPROVAL, approve, gated_shop, state, version
from tests.support.component.git_team import child
from tests.support.component.rollbacks import claim, config_map_text
from tests.support.component.user import config_map
from tests.support.faults import inject, matching, respond_with_status

pytestmark = pytest.mark.core
WAITS = "Ready/WaitingForApproval"


async def test_a_requested_rollback_does_not_wait_and_the_waiting_fix_can_still_be_approved():
    async with gated_shop(rollback={"history": 5}) as pipeline:
        await pipeline.merge(version("2"), wait=10)
        await approve(pipeline)
        await pipeline.merge(version("3"), wait=10)
        await pipeline.run("component rollback shop")
        await asyncio.sleep(30)
        assert (await state(pipeline), await config_map_text(pipeline.user)) == ("Pending/RolledBack", "1")
        assert '"1" → "3"' in await approve(pipeline)
        assert (await state(pipeline), await config_map_text(pipeline.user)) == ("Ready/Ready", "3")


@pytest.mark.parametrize("forbidden", ["/secrets", "/configmaps"])
async def test_after_a_rollback_a_short_plan_shows_that_the_rejected_change_comes_back(forbidden):
    files = version("1") | {"shop/b.yaml": config_map("b", text="1")}
    async with gated_shop(files=files, rollback={"history": 5}) as pipeline:
        await pipeline.merge(version("bad"), wait=10)
        await approve(pipeline)
        await pipeline.merge({"shop/b.yaml": config_map("b", text="2")}, wait=10)
        await pipeline.run("component rollback shop")
        await asyncio.sleep(30)
        with inject(pipeline.cluster.net, KUBE, respond_with_status(403, "Forbidden"), matching(path=forbidden)):
            output = " ".join((await approve(pipeline, answer="--dry-run", wait=0)).split())
        names = "update ConfigMap default/a: data.text update ConfigMap default/b: data.text"
        values = 'default/a ~ data.text: "1" → bad changed ConfigMap default/b ~ data.text: "1" → "2"'
        assert (names if forbidden == "/secrets" else values) in output, output
        assert "the rejected changes come back" in output
        assert ("- component-history-" in output) == (forbidden == "/secrets")


async def test_an_automatic_rollback_does_not_wait_although_another_release_does():
    async with gated_shop(rollback={"history": 5}, timeout="60s") as pipeline:
        await pipeline.merge(version("2") | {"shop/web.yaml": deployment("web")}, wait=10)
        await approve(pipeline)
        await pipeline.merge(version("3") | {"shop/web.yaml": None}, wait=200)
        assert (await state(pipeline), await config_map_text(pipeline.user)) == ("Error/RolledBack", "1")
        assert (await pipeline.message("shop")).count("waits for an approval") == 1
        await approve(pipeline, wait=30)
        assert (await state(pipeline), await config_map_text(pipeline.user)) == ("Ready/Ready", "3")


async def test_the_rollback_of_a_parent_passes_but_its_label_lets_nothing_new_pass():
    files = {"shop/a.yaml": config_map("a", text="{{ .text }}")}
    async with gated_shop(files=files, values={"text": "1"}) as pipeline:
        await pipeline.user.patch("Component", "root", {"spec": {"rollback": {"history": 5}}})
        await asyncio.sleep(10)
        await pipeline.merge({"apps/shop.yaml": child("shop", release=APPROVAL, values={"text": "2"})}, wait=10)
        await approve(pipeline)
        await pipeline.run("component rollback root")
        await asyncio.sleep(20)
        assert await config_map_text(pipeline.user) == "1"
        assert PARENT_ROLLBACK in (await pipeline.user.live("Component", "shop"))["metadata"]["labels"]
        await pipeline.merge(version("3"), wait=60)
        assert (await state(pipeline), await config_map_text(pipeline.user)) == (WAITS, "1")


async def test_a_child_follows_its_source_unless_the_waiting_release_of_its_parent_changes_it():
    files = {"shop/web.yaml": child("web"), "web/a.yaml": config_map("a", text="1")}
    async with gated_shop(files=files) as pipeline:
        await pipeline.merge({"shop/b.yaml": config_map("b"), "web/a.yaml": config_map("a", text="2")}, wait=5)
        assert await config_map_text(pipeline.user) == "2"
        slow = deployment("first", ready_after="50s", apply_order=-1)
        together = {"shop/web.yaml": child("web", values={"tag": "3"}), "shop/first.yaml": slow}
        together["web/.component-config.yaml"] = ""
        await pipeline.merge(together | {"web/a.yaml": config_map("a", text="""{{ .tag | default "x" }}""")}, wait=900)
        assert (await state(pipeline), await state(pipeline, "web")) == (WAITS, "Ready/WaitingForRelease")
        await approve(pipeline, wait=0)
        seen = []
        for _ in range(70):
            seen.append(await config_map_text(pipeline.user))
            await asyncio.sleep(1)
        assert list(dict.fromkeys(seen)) == ["2", "3"]
        assert "gate" not in await pipeline.status("web")


async def test_a_child_that_the_waiting_release_drops_keeps_running_without_its_folder():
    files = version("1") | {"shop/web.yaml": child("web"), "web/b.yaml": config_map("b")}
    async with gated_shop(files=files) as pipeline:
        await pipeline.merge({"shop/web.yaml": None, "web/b.yaml": None}, wait=100)
        assert (await state(pipeline), await state(pipeline, "web")) == (WAITS, "Ready/WaitingForRelease")
        await approve(pipeline, wait=60)
        assert await pipeline.user.get("ConfigMap", "b") is None


async def test_a_component_does_not_overtake_a_dependency_with_the_same_source():
    files = version("1") | {
        "apps/web.yaml": child("web", dependencies=[{"name": "shop"}]),
        "web/b.yaml": config_map("b"),
    }
    async with gated_shop(files=files) as pipeline:
        await pipeline.merge(version("2") | {"web/b.yaml": config_map("b", text="2")}, wait=60)
        assert await state(pipeline, "web") == "Ready/WaitingForRelease"
        assert await config_map_text(pipeline.user, "b") == "hello"
        await approve(pipeline)
        assert await config_map_text(pipeline.user, "b") == "2"


@pytest.mark.parametrize(("giver", "taker"), [("web", "shop"), ("shop", "web")])
async def test_an_object_moves_only_when_the_gated_side_has_released(giver, taker):
    files = version("1") | {"apps/web.yaml": child("web", prune="automatic"), "web/b.yaml": config_map("b")}
    async with gated_shop(files=files | {f"{giver}/data.yaml": claim("data")}) as pipeline:
        before = (await pipeline.user.live("PersistentVolumeClaim", "data"))["metadata"]
        await pipeline.merge({f"{giver}/data.yaml": None, f"{taker}/data.yaml": claim("data")}, wait=900)
        assert (await pipeline.user.live("PersistentVolumeClaim", "data"))["metadata"]["labels"] == before["labels"]
        await approve(pipeline, wait=400)
        after = (await pipeline.user.live("PersistentVolumeClaim", "data"))["metadata"]
        assert (after["uid"], after["labels"] != before["labels"]) == (before["uid"], True)
        assert (await state(pipeline), await state(pipeline, "web")) == ("Ready/Ready", "Ready/Ready")


async def test_a_gated_component_offers_nothing_while_it_waits_for_a_dependency():
    files = version("1") | {
        "shop/b.yaml": config_map("b"),
        "apps/web.yaml": child("web"),
        "web/c.yaml": config_map("c"),
    }
    async with gated_shop(files=files) as pipeline:
        before = (await pipeline.user.live("ConfigMap", "b"))["metadata"]["labels"]
        waiting = child("shop", release=APPROVAL, dependencies=[{"name": "absent"}])
        await pipeline.merge({"apps/shop.yaml": waiting, "shop/b.yaml": None, "web/b.yaml": config_map("b")}, wait=60)
        assert (await pipeline.user.live("ConfigMap", "b"))["metadata"]["labels"] == before


async def test_a_child_keeps_its_release_if_its_gated_parent_cannot_render_the_commit():
    async with gated_shop(files={"shop/web.yaml": child("web"), "web/a.yaml": config_map("a", text="1")}) as pipeline:
        await pipeline.merge({"shop/broken.yaml": "[", "web/a.yaml": config_map("a", text="2")}, wait=60)
        assert (await state(pipeline), await state(pipeline, "web")) == ("Error/Error", "Ready/WaitingForRelease")
        await pipeline.merge({"shop/broken.yaml": None}, wait=40)
        assert await config_map_text(pipeline.user) == "2"
