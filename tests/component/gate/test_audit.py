"""The status, the Events and the notifications say who approved which revision, and when."""

from __future__ import annotations

import asyncio

import pytest

from hooks.component.model.gate import read_approval
from hooks.component.model.names import APPROVE
from tests.support.component.backups import back_up, restore
from tests.support.component.commands import Commands, fake_host
from tests.support.component.gates import APPROVAL, WINDOW, approve, gated_shop, state, until_nine, version
from tests.support.component.git_team import child
from tests.support.component.rollbacks import claim, config_map_text
from tests.support.component.running import running_components
from tests.support.component.runs import RunRecorder, hook_job
from tests.support.component.user import config_map
from tests.support.rendering import chart, in_folder

pytestmark = pytest.mark.core
quick = pytest.mark.quick


async def approvals(pipeline) -> list[tuple[str | None, str]]:
    return [(record.get("by"), record["result"]) for record in (await pipeline.status("shop")).get("approvals", ())]


async def approve_as(pipeline, suffix: str) -> None:
    token = (await pipeline.status("shop"))["gate"]["waiting"]["token"]
    await pipeline.user.annotate("Component", "shop", {APPROVE: token + suffix})
    await asyncio.sleep(10)


async def test_an_approval_is_recorded_reported_and_then_removed():
    async with gated_shop() as pipeline:
        commit = await pipeline.merge(version("2"), wait=10)
        pipeline.take_chat()
        await approve(pipeline)
        shop = await pipeline.user.live("Component", "shop")
        [record] = shop["status"]["approvals"]
        assert record["revision"] == shop["status"]["history"][-1]["revision"]
        assert (record["sourceRevision"], record["result"]) == (f"main@sha1:{commit}", "Released")
        approved = f"was approved by {record['by']} at {record['at']}"
        assert [approved in text for name, _, text in pipeline.take_chat() if name == "shop"] == [True, True]
        assert any(approved in message for message in await pipeline.user.event_messages())
        assert APPROVE not in shop["metadata"]["annotations"]


async def test_an_approval_for_a_window_keeps_its_time_and_an_urgent_one_says_so():
    async with gated_shop(APPROVAL | WINDOW) as pipeline:
        await pipeline.merge(version("2"), wait=10)
        await approve_as(pipeline, ",now,by:Doe, Jane")
        await pipeline.merge(version("3"), wait=10)
        await approve_as(pipeline, ",at:2001-01-01T00:00:00Z")
        waiting = (await pipeline.status("shop"))["approvals"][-1]
        assert (waiting["result"], waiting["at"][:15]) == ("Waiting", "2026-07-01T08:0")
        await until_nine(pipeline, 10)
        assert await approvals(pipeline) == [("Doe, Jane", "ReleasedOutsideWindow"), (None, "Released")]
        assert (await pipeline.status("shop"))["approvals"][-1]["at"] == waiting["at"]


async def test_the_message_says_why_an_approval_has_ended_until_it_is_withdrawn():
    async with gated_shop(APPROVAL | WINDOW) as pipeline:
        await pipeline.merge(version("2"), wait=10)
        await approve_as(pipeline, ",by:alice")
        await pipeline.merge(version("3"), wait=10)
        assert "The approval by alice has ended, because the manifests have changed" in await pipeline.message("shop")
        await pipeline.user.annotate("Component", "shop", {APPROVE: None})
        await asyncio.sleep(10)
        assert (await approvals(pipeline), "has ended" in await pipeline.message("shop")) == ([], False)


async def test_the_removal_of_a_gate_is_recorded_and_outlasts_the_gate():
    async with gated_shop() as pipeline:
        await pipeline.merge(version("2") | {"apps/shop.yaml": child("shop")}, wait=10)
        await approve(pipeline)
        assert [result for _, result in await approvals(pipeline)] == ["LoosenedRules", "Released"]
        assert await pipeline.user.get("Secret", "component-gate-shop-1") is None


@quick
async def test_a_restore_keeps_the_approvals_and_the_rules_whose_removal_waits(cluster, user):
    await user.deploy(config_map("a", text="1"), release=APPROVAL)
    await user.until_status("Pending/WaitingForApproval")
    await Commands(user, fake_host())("component confirm app --yes")
    await user.until_status("Ready/Ready")
    records = (await user.status())["approvals"]
    await user.deploy(config_map("a", text="2"))
    await user.until_status("Ready/WaitingForApproval")
    backup = await back_up(cluster)
    async with running_components() as restored:
        await restore(restored, backup)
        user = restored.user()
        await user.until_status("Ready/WaitingForApproval", "loosens the gate")
        assert (await config_map_text(user), (await user.status())["approvals"]) == ("1", records)
        assert [text for text in await user.event_messages() if "Revision 1" in text] == []


@pytest.mark.parametrize("changes_hook", [False, pytest.param(True, marks=quick)])
async def test_the_revert_after_a_rollback_needs_no_approval_unless_it_changes_a_hook(changes_hook):
    def files(text: str, image: str = "job:1") -> dict[str, str]:
        hook = hook_job("migrate", "pre-upgrade").replace("job:1", image)
        return in_folder("shop", chart(a=config_map("a", text=text), hook=hook))

    async with gated_shop(files=files("1")) as pipeline:
        await pipeline.merge(files("bad"), wait=10)
        await approve(pipeline, wait=20)
        await pipeline.run("component rollback shop")
        runs = RunRecorder(pipeline.cluster)
        await pipeline.merge(files("1", "job:2" if changes_hook else "job:1"), wait=20)
        expected = "Pending/RolledBack" if changes_hook else "Ready/Ready"
        assert (await state(pipeline), runs.take_started()) == (expected, [])


@quick
@pytest.mark.parametrize(("name", "shown"), [("Zoë Doe", "Zoë Doe"), ("alice ", '"alice "'), ("", None)])
def test_a_name_never_looks_like_that_of_another_user(name, shown):
    assert read_approval({"metadata": {"annotations": {APPROVE: f"release:1,by:{name}"}}}).by == shown


async def test_a_release_that_waits_through_two_restores_still_owns_its_objects_and_the_kept_ones(cluster, user):
    await user.install(config_map("a", text="1"), claim("data"))
    await user.deploy(config_map("a", text="1"))
    await user.until_status("Ready", "need your confirmation")
    await user.deploy(config_map("a", text="2"), release=APPROVAL)
    await user.until_status("Ready/WaitingForApproval")
    backup = await back_up(cluster)
    for cluster_id in ("second", "third"):
        async with running_components() as restored:
            # Each simulated cluster hands out the same series of UIDs, so this one shifts that of the Component.
            backup.insert(0, {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": cluster_id}})
            await restore(restored, backup, cluster_id)
            await restored.user().until_status("Ready/WaitingForApproval", "need your confirmation")
            backup = await back_up(restored)
