"""`plan`, `remove` and `rollback --dry-run` also run the Aruba operator's plan for a Component's cloud objects."""

from __future__ import annotations

import json
from argparse import Namespace
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager

import pytest
import yaml

from hooks.cli.components.live_edits import LiveEditFinder
from hooks.cli.connection.cluster import CommandClient
from hooks.cli.objects.object_client import CommandError
from hooks.cli.previews import cloud as cloud_plan
from hooks.cli.previews.components import find_rendered
from hooks.cli.previews.output import as_text
from hooks.common.http import AsyncClient, clients
from hooks.component.model.names import MOVED, UPDATE_POLICY
from hooks.component.planning.changes import ChangeVerb
from hooks.component.planning.plan import ComponentPlan
from tests.support import rbac
from tests.support.component import deploying
from tests.support.component.cloud_objects import (
    BOOT_DISK,
    KEEP_OBJECT,  # an annotation with which the Component operator keeps an object
    NETWORK,  # Project, VPC, Subnet and SecurityGroup, all named `shop`
    PROJECT,
    PROTECTED,  # the annotation deletion-protection of the Aruba operator
    PlatformTeam,
    cloud_manifest,
    dbaas,
    disk,  # a BlockStorage, by default `data`
    running_both_operators,
    schedule,  # the BackupSchedule `nightly`, which runs at "0 3 * * *"
    security_rule,
    server,
)
from tests.support.component.commands import Commands
from tests.support.component.plans import PlanOutput, plan
from tests.support.component.user import blueprint, component, secret


@asynccontextmanager
async def running_with_cloud(monkeypatch: pytest.MonkeyPatch, can_log_in: bool = True) -> AsyncIterator[PlatformTeam]:
    """Starts both operators, and lets the commands reach the cloud. With `can_log_in`, they get the API key."""
    async with running_both_operators() as platform:
        for name, value in platform.system.environ.items():
            if can_log_in or "CLIENT" not in name:
                monkeypatch.setenv(name, value)
        monkeypatch.setattr(clients, "outbound_client", lambda: AsyncClient(transport=platform.system.net))
        yield platform


async def plan_both(platform: PlatformTeam, *manifests: str) -> tuple[PlanOutput, bool, str]:
    """Returns the Component's plan, and whether the plan for the cloud succeeds, with its text in one line."""
    output = await plan(platform.user, blueprint("app", *manifests), component("app"))
    rendered = find_rendered([ComponentPlan(("default", "app"), changes=output.changes)])
    report = await cloud_plan.check_rendered(
        rendered, args=Namespace(), cluster=CommandClient(platform.user.client, platform.user.clock)
    )
    return output, report.succeeds, " ".join(as_text(report).split())


@pytest.mark.quick
async def test_the_plan_for_the_cloud_hides_the_fields_that_depend_on_a_secret(monkeypatch) -> None:
    project = cloud_manifest("Project", "shop", description="{{ .word | b32enc }}", tags=["public"])
    async with running_with_cloud(monkeypatch) as platform:
        await platform.user.apply(secret("values", values="word: old-sesame"))
        output = await plan(platform.user, blueprint("app", project), component("app", valuesFrom=[{"name": "values"}]))
        rendered = find_rendered([ComponentPlan(("default", "app"), changes=output.changes)])
        cluster = CommandClient(platform.user.client, platform.user.clock)
        text = as_text(await cloud_plan.check_rendered(rendered, Namespace(), cluster))
    assert ("description: (hidden)" in text, "tags: [public]" in text) == (True, True)


@pytest.mark.parametrize("has_credentials", [True, False])
async def test_a_plan_finds_the_mistakes_in_cloud_objects(
    monkeypatch: pytest.MonkeyPatch, has_credentials: bool
) -> None:
    # A misspelt reference and an invalid port; below, a schedule with the hour 25.
    mistakes = (cloud_manifest("Subnet", "other", vpcReference="shpo", cidr="10.20.2.0/24"), security_rule(port=70000))
    async with running_with_cloud(monkeypatch, has_credentials) as platform:
        _, succeeds, text = await plan_both(platform, *NETWORK, *mistakes, disk(), schedule().replace("0 3", "0 25"))
        assert not succeeds
        for mistake in ("VPC default/shpo", "70000", "BackupSchedule default/nightly"):
            assert mistake in text
        assert ("not fully checked" in text) != has_credentials
        _, succeeds, _ = await plan_both(platform, *NETWORK, disk())
        assert succeeds


@pytest.mark.prune_automatic
async def test_an_object_that_another_component_creates_again_is_destroyed(monkeypatch: pytest.MonkeyPatch) -> None:
    async with running_with_cloud(monkeypatch) as platform:
        await platform.deploy(PROJECT, disk())
        (deletion,) = (await plan(platform.user, blueprint("app", PROJECT), component("app"))).changes
        creation = deletion._replace(verb=ChangeVerb.CREATE, before=None, after=deletion.before)
        plans = [
            ComponentPlan(("default", "app"), changes=[deletion]),
            ComponentPlan(("default", "db"), changes=[creation]),
        ]
        cluster = CommandClient(platform.user.client, platform.user.clock)
        report = await cloud_plan.check_rendered(find_rendered(plans), args=Namespace(), cluster=cluster)
        assert (report.succeeds, "1 to destroy" in report.summary) == (True, True), as_text(report)


@pytest.mark.prune_automatic
async def test_a_plan_says_what_happens_to_data(monkeypatch: pytest.MonkeyPatch) -> None:
    async with running_with_cloud(monkeypatch) as platform:
        await platform.deploy(PROJECT, disk(), disk("safe", PROTECTED))
        output, succeeds, text = await plan_both(platform, PROJECT, disk("safe", PROTECTED))
        assert output.says("delete BlockStorage default/data (WITH ITS DATA)")
        assert (succeeds, "this cannot be undone" in text) == (True, True)

        recreated = disk("data", {UPDATE_POLICY: "recreate"}, tags=["other"])
        _, _, text = await plan_both(platform, PROJECT, recreated, disk("safe", PROTECTED))
        assert "1 to destroy" in text

        output, _, _ = await plan_both(platform, PROJECT, disk())
        assert (output.code, output.changes) == (1, [])  # exit code 1: the plan fails
        assert output.says("BlockStorage default/safe is protected")

        renamed = disk("newer", PROTECTED | {"arubacloud.com/moved-from": "safe"})
        output, succeeds, text = await plan_both(platform, PROJECT, disk(), renamed)
        assert (output.code, succeeds, "WITH ITS DATA" in output.text) == (0, True, False), text
        assert "0 to destroy, 1 to move" in text


async def test_remove_lists_what_is_kept_and_refuses_what_cannot_finish(monkeypatch: pytest.MonkeyPatch) -> None:
    async with running_with_cloud(monkeypatch) as platform:
        kubectl = Commands(platform.user)
        assert await deploying.deploy(platform.user, deploying.packed_manifests(PROJECT, disk(), disk("other"))) == 0
        await platform.annotate("BlockStorage", "data", KEEP_OBJECT)
        text = await kubectl("component remove app --dry-run")
        assert "Project default/shop (for BlockStorage default/data)" in text.partition("Will be kept")[2]
        assert "1 to destroy" in text
        await platform.annotate("BlockStorage", "other", PROTECTED)
        with pytest.raises(CommandError, match="nothing was deleted, because BlockStorage default/other is protected"):
            await kubectl("component remove app --delete-data")
        assert "deletionTimestamp" not in (await platform.user.live("Component", "app"))["metadata"]


async def test_remove_is_not_blocked_by_a_dependent_resource_that_it_deletes_too(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    async with running_with_cloud(monkeypatch) as platform:
        await deploying.deploy(platform.user, deploying.packed_manifests(*NETWORK, dbaas(), disk("data", KEEP_OBJECT)))
        await platform.user.until_state("Ready", "app", within=600)
        # All but the disk and its Project: DBaaS, VPC, Subnet and SecurityGroup.
        assert "4 to destroy" in await Commands(platform.user)("component remove app --dry-run")


@pytest.mark.prune_automatic
async def test_previews_work_for_a_user_with_access_to_only_one_namespace(monkeypatch: pytest.MonkeyPatch) -> None:
    async with running_with_cloud(monkeypatch) as platform:
        user = platform.user
        assert await deploying.deploy(user, deploying.packed_manifests(PROJECT, disk())) == 0
        await user.apply(rbac.role("me", "default", rbac.rule("*", "*", "*")), rbac.binding("me", "default"))
        await user.apply(rbac.role("ids", "", rbac.rule("namespaces", "get")), rbac.binding("me", "", "ids"))
        user.client.headers["Impersonate-User"] = rbac.username("me")
        text = await Commands(user)("component remove app --dry-run")
        assert "Project default/shop (WITH ITS DATA; unless the operator finds related objects" in text
        output = await plan(user, blueprint("app", PROJECT), component("app"))
        assert (output.code, output.says("delete BlockStorage default/data (WITH ITS DATA)")) == (0, True), output.text


async def test_the_preview_of_a_rollback_lists_what_is_kept(monkeypatch: pytest.MonkeyPatch) -> None:
    history = {"rollback": {"history": 5}}  # spec fields that keep revisions for a rollback
    async with running_with_cloud(monkeypatch) as platform:
        await platform.deploy(PROJECT, disk("older", tags=["first"]), disk(), schedule(keep=1), **history)
        renamed = disk("newer", {"arubacloud.com/moved-from": "older"}, tags=["second"])
        added = cloud_manifest("VPC", projectReference="shop")
        await platform.deploy(PROJECT, renamed, disk("data", PROTECTED), schedule(keep=14), added, **history)
        text = " ".join((await Commands(platform.user)("component rollback app --dry-run")).split())
        for line in (
            "hold VPC default/shop (is kept until",
            "BackupSchedule default/nightly keeps spec.keep (14)",
            "BlockStorage default/data keeps arubacloud.com/deletion-protection=true",
            "BlockStorage default/newer keeps its name instead of older",
            "In Aruba Cloud: ~ BlockStorage default/newer",
            "Plan: 0 to add, 1 to change, 0 to destroy",
        ):
            assert line in text
        assert "EMPTY" not in text
        await platform.roll_back()  # to revision 1
        cluster = CommandClient(platform.user.client, platform.user.clock)
        found = await LiveEditFinder(cluster).find(await platform.user.live("Component", "app"))
        # The operator will revert no manual edit of a dependent. `reverted` is None if that is unknown.
        assert [edit.summary for edit in found.edits if edit.fate.reverted is not False] == []


@pytest.mark.parametrize(
    ("policy", "has_credentials", "remark"),
    [
        ("orphan", True, "adopts its kept resource"),
        ("delete", True, "comes back EMPTY, without its earlier data"),
        ("orphan", False, "comes back EMPTY unless its resource was kept, which could not be checked"),
    ],
)
async def test_the_preview_of_a_rollback_says_whether_data_comes_back(
    monkeypatch: pytest.MonkeyPatch, policy: str, has_credentials: bool, remark: str
) -> None:
    async with running_with_cloud(monkeypatch, has_credentials) as platform:
        await platform.deploy(PROJECT, disk(), rollback={"history": 5})
        await platform.annotate("BlockStorage", "data", {"arubacloud.com/delete-policy": policy})
        await platform.deploy(PROJECT, rollback={"history": 5})
        text = " ".join((await Commands(platform.user)("component rollback app --dry-run")).split())
        assert f"create BlockStorage default/data ({remark})" in text
        assert ("Comes back without its data: BlockStorage default/data" in text) == ("EMPTY" in remark)


@pytest.mark.prune_automatic
async def test_previews_include_the_objects_of_a_child_component(monkeypatch: pytest.MonkeyPatch) -> None:
    def manifests(*disks: str) -> tuple[str, ...]:
        return PROJECT, *map(yaml.safe_dump, (blueprint("child", disk("first"), *disks), component("child")))

    async with running_with_cloud(monkeypatch) as platform:
        assert await deploying.deploy(platform.user, deploying.packed_manifests(*manifests(disk()))) == 0
        output, _, text = await plan_both(platform, *manifests())
        assert output.says("Component default/child")
        assert output.says("delete BlockStorage default/data (WITH ITS DATA)")
        assert "1 to destroy" in text
        # The Project and both disks.
        assert "3 to destroy" in await Commands(platform.user)("component remove app --dry-run")


async def test_a_plan_with_the_placeholder_of_a_moved_object_reports_no_edit(monkeypatch: pytest.MonkeyPatch) -> None:
    async with running_with_cloud(monkeypatch) as platform:
        await platform.deploy(PROJECT, disk())
        # A manifest with MOVED is a placeholder: it is never applied, and gives the object up to another Component.
        output, _, _ = await plan_both(platform, PROJECT, disk("data", {MOVED: "true"}))
        assert "somebody" not in output.text
        assert output.says("orphan BlockStorage default/data")


SERVER_PARTS = (*NETWORK, BOOT_DISK, disk("boot-2", bootable=True, image="LU22-001"), disk())
WITH_DATA = {"dataVolumeReferences": [{"name": "data"}]}


@pytest.mark.parametrize("receiver_exists", [True, False])
async def test_a_plan_gives_the_volume_of_a_removed_server_to_another_one(monkeypatch, receiver_exists) -> None:
    async with running_with_cloud(monkeypatch) as platform:
        others = [server("other", bootVolumeReference="boot-2")] if receiver_exists else []
        await platform.deploy(*SERVER_PARTS, server(**WITH_DATA), *others)
        manifests = *SERVER_PARTS, server("other", bootVolumeReference="boot-2", **WITH_DATA)
        _, succeeds, text = await plan_both(platform, *manifests)
        assert succeeds, text
        await platform.deploy(*manifests, state="Ready")


async def test_a_plan_says_that_a_renamed_server_would_wait_for_the_old_one(monkeypatch) -> None:
    async with running_with_cloud(monkeypatch) as platform:
        await platform.deploy(*SERVER_PARTS, server())
        _, succeeds, text = await plan_both(platform, *SERVER_PARTS, server("renamed"))
        assert not succeeds
        assert "needs BlockStorage default/boot, which CloudServer default/shop still uses" in text
        assert "moved-from: shop" in text

        annotated = yaml.safe_load(server("renamed"))
        annotated["metadata"]["annotations"] = {"arubacloud.com/moved-from": "shop"}
        _, succeeds, text = await plan_both(platform, *SERVER_PARTS, yaml.safe_dump(annotated))
        assert succeeds, text


async def test_a_server_does_not_wait_for_one_that_another_component_removes(monkeypatch) -> None:
    async with running_with_cloud(monkeypatch) as platform:
        await platform.deploy(*SERVER_PARTS, server())
        giver = blueprint("app", *SERVER_PARTS), component("app")
        receiver = blueprint("web", server("other")), component("web")
        changes = [change for objects in (giver, receiver) for change in (await plan(platform.user, *objects)).changes]
        rendered = find_rendered([ComponentPlan(("default", "app"), changes=changes)])
        cluster = CommandClient(platform.user.client, platform.user.clock)
        report = await cloud_plan.check_rendered(rendered, args=Namespace(), cluster=cluster)
        assert report.succeeds, as_text(report)
        assert "1 to add, 0 to change, 1 to destroy" in report.summary


@pytest.mark.core
@pytest.mark.prune_automatic
async def test_a_plan_says_which_removal_waits_for_a_stuck_object(monkeypatch: pytest.MonkeyPatch) -> None:
    stuck = disk("next", projectReference="missing")
    async with running_with_cloud(monkeypatch) as platform:
        user = platform.user
        await user.install(*NETWORK, security_rule(22), disk("former"))
        await user.set_manifests(*NETWORK, security_rule(22), disk("former"), stuck)
        await user.until_status("Processing", "BlockStorage default/next is not ready")
        await user.clock.sleep(5)

        output, _, _ = await plan_both(platform, *NETWORK, stuck)
        remarks = {change.key.name: " ".join(change.remarks) for change in output.changes}
        assert remarks == {"shop": "", "former": "WITH ITS DATA waits until BlockStorage default/next is ready"}

        await user.set_manifests(*NETWORK, stuck)
        await user.until_gone("SecurityRule", "shop")
        await user.until_status("Processing", "BlockStorage default/former")
        await user.clock.sleep(120)
        assert "deletionTimestamp" not in (await user.live("BlockStorage", "former"))["metadata"]


@pytest.mark.core
@pytest.mark.prune_automatic
async def test_a_plan_says_that_a_network_waits_with_the_data_that_a_rollback_may_need(monkeypatch) -> None:
    stuck, history = cloud_manifest("ElasticIP", "next", projectReference="missing"), {"history": 3, "automatic": False}
    async with running_with_cloud(monkeypatch) as platform:
        user = platform.user
        await user.install(*NETWORK, dbaas(), rollback=history)
        await user.set_manifests(*NETWORK, dbaas(), stuck)
        await user.until_status("Processing", "ElasticIP default/next is not ready")
        await user.clock.sleep(5)

        output = await plan(user, blueprint("app", PROJECT, stuck), component("app", rollback=history))
        waiting = {change.key.kind for change in output.changes if "waits until ElasticIP" in " ".join(change.remarks)}
        assert waiting == {"DBaaS", "VPC", "Subnet", "SecurityGroup"}

        await user.set_manifests(PROJECT, stuck)
        await user.clock.sleep(120)
        for kind in waiting:
            assert "deletionTimestamp" not in (await user.live(kind, "shop"))["metadata"]


@pytest.mark.core
async def test_a_plan_lists_the_source_of_a_kept_backup_that_waits_because_of_the_installations_setting() -> None:
    backup = cloud_manifest("Backup", "copy", {"arubacloud.com/delete-policy": "orphan"}, volumeReference="data")
    async with running_both_operators(prune="confirm-deletion") as platform:
        user = platform.user
        await user.install(PROJECT, disk(), backup)
        await user.set_manifests(PROJECT)
        await user.until_status("Ready", "need your confirmation")

        output = await plan(user, component("app"), prune="confirm-deletion")
        assert json.loads(output.json)["risks"] == {"holdsData": ["BlockStorage default/data"]}
