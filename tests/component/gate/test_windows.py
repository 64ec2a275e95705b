"""A release behind `spec.release.windows` begins only in a window, or after an approval for an emergency."""

from __future__ import annotations

import asyncio

import pytest

from hooks.cli.objects.object_client import CommandError
from tests.support.component.app import deployment
from tests.support.component.gates import APPROVAL, AT_NINE, WINDOW, approve, gated_shop, state, until_nine, version
from tests.support.component.git_team import child
from tests.support.component.rollbacks import config_map_text
from tests.support.component.user import config_map

WAITS = "Ready/WaitingForWindow"


@pytest.mark.core
async def test_a_release_begins_when_the_window_opens_and_finishes_after_it_has_closed():
    async with gated_shop(WINDOW, timeout="1h") as pipeline:
        slow = {"shop/web.yaml": deployment("web", ready_after="700s", apply_order=-1)}
        await pipeline.merge(version("2") | slow, wait=10)
        assert "waits for the window that opens at 2026-07-01 11:00 CEST" in await pipeline.message("shop")
        assert (await pipeline.status("shop"))["gate"]["waitsFor"] == "2026-07-01 11:00 CEST"
        assert "Nothing waits" in await pipeline.run("component confirm")
        await until_nine(pipeline, -2)
        assert (await state(pipeline), await pipeline.user.get("Deployment", "web")) == (WAITS, None)
        await until_nine(pipeline, 5)
        assert await pipeline.user.get("Deployment", "web")
        await until_nine(pipeline, 720)
        assert await config_map_text(pipeline.user) == "2"
        await pipeline.merge(version("3"), wait=10)
        assert "2026-07-02 11:00 CEST" in await pipeline.message("shop")


@pytest.mark.core
async def test_an_approved_release_waits_for_its_window_also_if_it_is_approved_twice():
    async with gated_shop(APPROVAL | WINDOW) as pipeline:
        await pipeline.merge(version("2"), wait=10)
        assert "Approved for its next window" in await approve(pipeline)
        with pytest.raises(CommandError, match=r"only waits for its window.*confirm shop -n default --now"):
            await approve(pipeline)
        assert (await state(pipeline), await config_map_text(pipeline.user)) == (WAITS, "1")
        assert len([name for name, _, _ in pipeline.take_chat() if name == "shop"]) == 2
        await until_nine(pipeline, 5)
        assert await config_map_text(pipeline.user) == "2"
        await pipeline.merge(version("3"), wait=10)
        assert await state(pipeline) == "Ready/WaitingForApproval"


@pytest.mark.core
@pytest.mark.parametrize("rules", [WINDOW, APPROVAL | WINDOW])
async def test_a_hotfix_passes_a_closed_window_and_the_next_commit_does_not(rules):
    async with gated_shop(rules) as pipeline:
        await pipeline.merge(version("2"), wait=10)
        await approve(pipeline, answer="--now --dry-run")
        assert await config_map_text(pipeline.user) == "1"
        await approve(pipeline, answer="--now --yes")
        assert await config_map_text(pipeline.user) == "2"
        await pipeline.merge(version("3"), wait=10)
        assert await config_map_text(pipeline.user) == "2"


@pytest.mark.core
async def test_another_window_counts_only_after_an_approval():
    async with gated_shop(WINDOW) as pipeline:
        wider = {"windows": [AT_NINE, {"schedule": "0 * * * *", "duration": "1h"}]}
        await pipeline.merge({"apps/shop.yaml": child("shop", release=wider)} | version("2"), wait=10)
        assert (await state(pipeline), await config_map_text(pipeline.user)) == ("Ready/WaitingForApproval", "1")
        assert "Approved: Component" in await approve(pipeline)
        assert await config_map_text(pipeline.user) == "2"
        await pipeline.merge({"apps/shop.yaml": child("shop", release=WINDOW)} | version("3"), wait=10)
        assert await state(pipeline) == WAITS


@pytest.mark.quick
async def test_an_invalid_window_is_an_error_and_applies_nothing(user):
    await user.deploy(config_map("a"), release={"windows": [AT_NINE | {"timeZone": "Rome"}]})
    await user.until_status(
        "Error", "spec.release.windows[0].timeZone 'Rome' is unknown: use a name such as Europe/Rome"
    )
    await asyncio.sleep(10)
    assert await user.get("ConfigMap", "a") is None


@pytest.mark.core
async def test_an_invalid_window_changes_no_rule_and_does_not_end_the_repair():
    async with gated_shop(WINDOW, requeueInterval="1m") as pipeline:
        mistyped = {"windows": [AT_NINE | {"timeZone": "Europe/Roma"}]}
        await pipeline.merge({"apps/shop.yaml": child("shop", release=mistyped, requeueInterval="1m")} | version("2"))
        await pipeline.user.delete("ConfigMap", "a")
        await asyncio.sleep(70)
        assert (await state(pipeline), await config_map_text(pipeline.user)) == ("Error/Error", "1")
        assert (await pipeline.status("shop"))["gate"]["rules"] == WINDOW
