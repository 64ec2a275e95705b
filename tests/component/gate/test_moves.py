"""An approval deletes no data that moves, and a move or a rename does not pass a gate."""

from __future__ import annotations

import asyncio

import pytest

from tests.support.component.gates import APPROVAL, WINDOW, approve, gated_shop, state, version
from tests.support.component.git_team import child
from tests.support.component.rollbacks import claim, config_map_text
from tests.support.component.user import config_map

pytestmark = pytest.mark.core
quick = pytest.mark.quick
WEB_FILES = {"web/b.yaml": config_map("b")}
WEB = {"apps/web.yaml": child("web")} | WEB_FILES
VOLUME = {"shop/data.yaml": claim("data")}


async def volume_uid(pipeline) -> str:
    return (await pipeline.user.live("PersistentVolumeClaim", "data"))["metadata"]["uid"]


async def test_the_plan_says_that_a_volume_moves_and_its_taker_waits_without_an_error():
    async with gated_shop(files=version("1") | WEB | VOLUME) as pipeline:
        uid = await volume_uid(pipeline)
        await pipeline.merge({"shop/data.yaml": None, "web/data.yaml": claim("data")}, wait=10)
        assert await state(pipeline, "web") == "Ready/WaitingForRelease"
        output = " ".join((await approve(pipeline, wait=40)).split())
        assert (
            "default/data (is kept until it has moved to Component default/web; otherwise the operator will ask)"
            in output
        )
        assert "DATA" not in output
        assert (await volume_uid(pipeline), await state(pipeline, "web")) == (uid, "Ready/Ready")


@quick
@pytest.mark.parametrize("is_broken_later", [False, True])
async def test_an_approval_deletes_no_data_while_another_component_cannot_render_the_commit(is_broken_later):
    window = {"windows": [{"schedule": "3 8 * * *", "duration": "5m"}]}
    async with gated_shop(APPROVAL | window, files=version("1") | WEB | VOLUME) as pipeline:
        broken = {"web/broken.yaml": "{{ fail }}"}
        await pipeline.merge({"shop/data.yaml": None} | ({} if is_broken_later else broken), wait=10)
        assert ("destroys this data" in await approve(pipeline)) == is_broken_later
        await pipeline.merge(broken, wait=240)
        assert (await pipeline.status("shop"))["approvals"][-1]["result"] == "Released"
        assert await volume_uid(pipeline)


@quick
@pytest.mark.parametrize("text", ["1", "2"])
async def test_a_rename_without_the_gate_needs_an_approval(text):
    async with gated_shop() as pipeline:
        await pipeline.merge({"apps/shop.yaml": child("store", "shop")} | version(text), wait=60)
        assert "It takes over objects of Component default/shop, which has a gate" in await pipeline.message("store")
        assert await config_map_text(pipeline.user) == "1"
        await approve(pipeline, "store", wait=40)
        assert (await state(pipeline, "store"), await config_map_text(pipeline.user)) == ("Ready/Ready", text)


@quick
async def test_a_rename_waits_for_the_window_of_the_old_name_and_its_plan_lists_what_is_left_behind():
    async with gated_shop(WINDOW, files=version("1") | {"shop/old.yaml": config_map("old")}) as pipeline:
        await pipeline.merge({"apps/shop.yaml": child("store", "shop"), "shop/old.yaml": None} | version("2"), wait=10)
        output = " ".join((await approve(pipeline, "store")).split())
        assert "removed ConfigMap default/old (is deleted with Component default/shop" in output
        assert "Their later changes will wait at no gate" in output
        assert (await state(pipeline, "store"), await config_map_text(pipeline.user)) == (
            "Pending/WaitingForWindow",
            "1",
        )
        await approve(pipeline, "store", "--now --yes")
        assert (await pipeline.status("store"))["approvals"][-1]["result"] == "ReleasedOutsideWindow"


@quick
async def test_the_adoption_policy_does_not_pass_the_gate_and_a_revert_ends_the_wait():
    async with gated_shop(files=version("1") | WEB) as pipeline:
        await pipeline.merge({"web/a.yaml": config_map("a", text="2", adoption_policy="always")}, wait=10)
        assert (await state(pipeline, "web"), await config_map_text(pipeline.user)) == ("Ready/WaitingForApproval", "1")
        await pipeline.merge({"web/a.yaml": None}, wait=10)
        assert "gate" not in await pipeline.status("web")


@quick
async def test_the_approval_of_a_move_does_not_cover_a_change_by_the_taker():
    async with gated_shop(files=version("1") | WEB | {"shop/c.yaml": config_map("c")}) as pipeline:
        await pipeline.merge({"shop/a.yaml": None, "web/a.yaml": config_map("a", text="2")}, wait=10)
        await approve(pipeline, wait=40)
        assert (await state(pipeline, "web"), await config_map_text(pipeline.user)) == ("Ready/WaitingForApproval", "1")
        assert '"1" → "2"' in await approve(pipeline, "web")
        assert await config_map_text(pipeline.user) == "2"


async def test_two_gated_components_can_exchange_objects():
    async with gated_shop(files=version("1") | WEB) as pipeline:
        await pipeline.merge({"apps/web.yaml": child("web", release=APPROVAL)}, wait=10)
        exchange = {"shop/a.yaml": config_map("b"), "web/b.yaml": config_map("a", text="1")}
        await pipeline.merge(exchange, wait=10)
        for name in ("shop", "web"):
            await approve(pipeline, name)
        await asyncio.sleep(90)
        assert [await state(pipeline, name) for name in ("shop", "web")] == ["Ready/Ready", "Ready/Ready"]


async def test_a_dependency_takes_an_object_from_the_component_that_waits_for_it():
    web = {"apps/web.yaml": child("web", dependencies=[{"name": "shop"}]), "web/data.yaml": claim("data")}
    async with gated_shop(files=version("1") | WEB | web) as pipeline:
        uid = await volume_uid(pipeline)
        await pipeline.merge({"web/data.yaml": None} | VOLUME, wait=10)
        await approve(pipeline, wait=70)
        assert [await state(pipeline, name) for name in ("shop", "web")] == ["Ready/Ready", "Ready/Ready"]
        assert await volume_uid(pipeline) == uid


@quick
async def test_a_rename_needs_an_approval_although_the_waiting_release_of_the_old_name_drops_the_objects():
    async with gated_shop() as pipeline:
        await pipeline.merge({"shop/a.yaml": config_map("other")}, wait=10)
        await pipeline.merge({"apps/shop.yaml": child("store"), "store/a.yaml": config_map("a", text="1")}, wait=10)
        assert await state(pipeline, "store") == "Pending/WaitingForApproval"


@quick
@pytest.mark.parametrize("name", ["web", "new"])
async def test_a_dependency_without_a_gate_waits_for_an_object_of_the_gated_component_that_depends_on_it(name):
    def shop(dependency):
        return {"apps/shop.yaml": child("shop", release=APPROVAL, dependencies=[{"name": dependency}])}

    async with gated_shop(files=version("1") | WEB | VOLUME) as pipeline:
        await pipeline.merge(shop("web"), wait=10)
        uid = await volume_uid(pipeline)
        taker = {f"apps/{name}.yaml": child(name), f"{name}/data.yaml": claim("data")}
        await pipeline.merge({"shop/data.yaml": None} | shop(name) | taker, wait=60)
        assert (await state(pipeline, name)).endswith("/WaitingForRelease")
        await approve(pipeline, wait=70)
        assert [await state(pipeline, each) for each in ("shop", name)] == ["Ready/Ready", "Ready/Ready"]
        assert await volume_uid(pipeline) == uid


@quick
@pytest.mark.parametrize("moves", [True, False])
async def test_the_approval_of_a_parent_deletes_no_data_that_a_new_child_may_take(moves):
    old = {"shop/a.yaml": child("old"), "old/data.yaml": claim("data")}
    async with gated_shop(files=old) as pipeline:
        uid = await volume_uid(pipeline)
        await pipeline.merge({"shop/a.yaml": child("new", "old" if moves else "web")} | WEB_FILES, wait=10)
        output = " ".join((await approve(pipeline, wait=90)).split())
        unmoved = "which may move it there; otherwise the operator will ask"
        assert ("is taken from Component default/old" if moves else unmoved) in output
        assert "destroys this data" not in output
        assert await volume_uid(pipeline) == uid
        assert ("confirm" in await pipeline.message("shop")) != moves


@quick
async def test_the_plan_says_if_data_that_may_move_is_otherwise_deleted_without_a_question():
    async with gated_shop(files=version("1") | WEB | VOLUME) as pipeline:
        await pipeline.merge({"apps/shop.yaml": child("shop", release=APPROVAL, prune="automatic")}, wait=10)
        await pipeline.merge({"shop/data.yaml": None, "web/broken.yaml": "{{ fail }}"}, wait=10)
        assert "; otherwise it is deleted with its data" in " ".join((await approve(pipeline)).split())
