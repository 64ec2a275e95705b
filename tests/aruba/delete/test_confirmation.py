"""With the setting `confirm-deletion`, no data is deleted before a person has confirmed that with `confirm`."""

import asyncio
import io
import json
from argparse import ArgumentParser
from contextlib import asynccontextmanager

import pytest

from hooks.aruba.kinds import discover
from hooks.aruba.model.annotations import ALLOW_DELETE
from hooks.cli.commands import confirm
from hooks.cli.commands.confirm import review
from hooks.cli.connection.cluster import CommandClient
from hooks.cli.objects.object_client import CommandError, ObjectClient
from hooks.cli.usage import usage_of
from hooks.common.advice.details import read_message
from hooks.common.kube_types.tool_keys import APPLY_SET, CONFIRMED_DATA, DELETION_CONFIRMED
from tests.advice.shell import run_line
from tests.support import kinds, schedules, shop
from tests.support.cloud_commands import run_command
from tests.support.cloud_plans import plan_report
from tests.support.component.user import User
from tests.support.faults import forbid
from tests.support.manifests import cloud_object, project, ref
from tests.support.second_cluster import restore_etcd_snapshot, second_cluster
from tests.support.system import running_system

ASKING = {"ARUBA_CONFIRM_DELETION": "true"}
CONSENTS = {ALLOW_DELETE, DELETION_CONFIRMED, CONFIRMED_DATA}
ASKS = "ConfirmationRequired"
PROJECT = shop.network()[0]
VOLUME, BACKUP = shop.volume_and_backup()


@asynccontextmanager
async def asking_with(*items, served=("Backup",), **options):
    async with running_system(environ=ASKING, kinds=served, **options) as system:
        await shop.apply_and_wait(system, *items)
        yield system


async def assert_nothing_is_deleted(system):
    await asyncio.sleep(120)
    assert await system.calls(method="DELETE") == []


@pytest.mark.quick
async def test_a_volume_waits_until_its_deletion_is_confirmed(capsys):
    async with asking_with(PROJECT, VOLUME, replicas=2) as system:
        await system.delete("BlockStorage", "shop")
        await system.until_reason("BlockStorage", "shop", ASKS)
        assert (
            "kubectl aruba confirm blockstorage/shop -n default"
            in (await system.status("BlockStorage", "shop"))["message"]
        )
        with pytest.raises(CommandError, match="add --yes"):
            await run_command(system, "confirm blockstorage/shop")
        await run_command(system, "confirm blockstorage/shop --dry-run")
        assert "destroys this data:\n    BlockStorage default/shop (20 GB" in capsys.readouterr().out
        await assert_nothing_is_deleted(system)
        await run_command(system, "confirm blockstorage/shop --yes")
        await system.until_gone("BlockStorage", "shop")
        assert await system.resources("BlockStorage") == []
        await system.delete_and_wait("Project", "shop")  # it has no data any more


@pytest.mark.quick
@pytest.mark.parametrize(("manager", "labels"), [("Terraform", {}), ("kubectl", {APPLY_SET: "applyset-shop-v1"})])
async def test_data_that_any_tool_has_applied_asks_also_after_an_undelete(manager, labels, tmp_path, monkeypatch):
    monkeypatch.setenv("XDG_STATE_HOME", str(tmp_path))
    async with running_system(kinds=["BlockStorage"]) as system:
        await system.apply(PROJECT)
        await User(system.kube, system.clock, manager=manager).apply(
            VOLUME | {"metadata": {"name": "shop", "labels": labels}}
        )
        await system.until(system.all_active)
        for answer in ("undelete blockstorage/shop", "confirm blockstorage/shop --yes"):
            await system.delete("BlockStorage", "shop")
            await system.until_reason("BlockStorage", "shop", ASKS)
            assert await system.calls(method="DELETE") == []
            assert await run_command(system, answer) == 0
        await system.until_gone("BlockStorage", "shop")


@pytest.mark.quick
async def test_a_deleted_namespace_asks_about_data_that_a_tool_has_applied_below_a_project_of_a_person():
    async with running_system(kinds=["BlockStorage"]) as system:
        await system.apply(project("shop", "team"))
        volume = cloud_object("BlockStorage", "shop", {"projectReference": {"name": "shop"}}, "team")
        await User(system.kube, system.clock, manager="Terraform").apply(volume)
        await system.until(system.all_active)
        await system.kube.delete("/api/v1/namespaces/team")
        await assert_nothing_is_deleted(system)
        assert "needs a confirmation" in (await system.status("Project", "shop", "team"))["message"]


@pytest.mark.quick
async def test_a_plan_does_not_list_data_that_waits_for_its_own_answer():
    async with asking_with(PROJECT, VOLUME) as system:
        await system.delete("BlockStorage", "shop")
        await system.until_reason("BlockStorage", "shop", ASKS)
        report = await plan_report(system, project("other"))
        assert (report.has_changes, list(report.highlights)) == (True, [])


@pytest.mark.core
@pytest.mark.parametrize(("selection", "pause"), [("project/shop", 0), ("project/shop", 2), ("--all", 0)])
async def test_confirm_waits_for_the_question_about_a_deletion_that_has_just_begun(selection, pause):
    async with asking_with(PROJECT, VOLUME) as system:
        await system.delete("Project", "shop")
        await asyncio.sleep(pause)
        assert await run_command(system, f"confirm {selection} --yes") == 0
        await system.until_gone("Project", "shop")
        assert await system.resources("BlockStorage") == []


@pytest.mark.quick
async def test_confirm_does_not_wait_for_the_end_of_a_long_delay():
    async with running_system(environ=ASKING | {"ARUBA_DELETION_DELAY": "10m"}) as system:
        await shop.apply_and_wait(system, PROJECT, VOLUME)
        await system.delete("BlockStorage", "shop")
        with pytest.raises(CommandError, match="The deletion is delayed until"):
            await run_command(system, "confirm blockstorage/shop --yes")


@pytest.mark.parametrize("deleted", ["project", "all objects", "all objects, slowly"])
@pytest.mark.sample(2)
async def test_one_confirmation_covers_a_project_with_everything_in_it(deleted, capsys):
    async with asking_with(*shop.shop(), served=("Backup", "DBaaSGrant", "KMSKey")) as system:
        data = ("BlockStorage", "Backup", "DBaaS", "DBaaSDatabase", "KMS", "KMSKey")
        before = await shop.resource_ids(system, *data)
        items = [PROJECT] if deleted == "project" else shop.shop()[::-1]
        await shop.delete_objects(system, items, pause=20 if "slowly" in deleted else 0)
        await system.until_reason("Project", "shop", ASKS)
        await asyncio.sleep(120)
        assert await shop.resource_ids(system, *data) == before
        if "slowly" not in deleted:
            await run_command(system, "confirm")
            assert capsys.readouterr().out.count(" is Deleting ") == 1
        await run_command(system, "confirm project/shop --yes")
        shown = capsys.readouterr().out
        assert all(f"    {kind} default/shop" in shown for kind in data)
        await system.until(system.all_gone, within=900)
        assert await system.resources() == []


@pytest.mark.quick
@pytest.mark.parametrize(("answer", "remaining"), [("--yes", 0), ("--keep", 2)])
async def test_the_answer_for_a_volume_also_applies_to_the_backup_that_was_deleted_with_it(answer, remaining, capsys):
    async with asking_with(PROJECT, VOLUME, BACKUP) as system:
        await shop.delete_objects(system, [BACKUP, VOLUME])
        await system.until_reason("BlockStorage", "shop", ASKS)
        await run_command(system, f"confirm blockstorage/shop {answer}")
        assert "    Backup default/shop" in capsys.readouterr().out
        await system.until_gone("BlockStorage", "shop")
        await system.until_gone("Backup", "shop")
        assert len(await shop.resource_ids(system, "BlockStorage", "Backup")) == remaining


@pytest.mark.quick
async def test_the_answer_for_a_volume_does_not_cover_a_backup_that_the_list_has_omitted(monkeypatch):
    find_losses = review.find_cloud_losses

    async def omit_backup(*args, **options):
        losses = await find_losses(*args, **options)
        return losses._replace(lost=tuple(item for item in losses.lost if item.identity.key.kind != "Backup"))

    monkeypatch.setattr(review, "find_cloud_losses", omit_backup)
    async with asking_with(PROJECT, VOLUME, BACKUP) as system:
        await shop.delete_objects(system, [BACKUP, VOLUME])
        await system.until_reason("BlockStorage", "shop", ASKS)
        await run_command(system, "confirm blockstorage/shop --yes")
        await system.until_reason("Backup", "shop", ASKS)


@pytest.mark.quick
async def test_the_answer_for_a_volume_applies_to_no_other_backup(capsys):
    other_volume = shop.renamed(VOLUME, "other")
    other_backup = cloud_object("Backup", "other", {"volumeReference": ref("other")})
    async with asking_with(PROJECT, VOLUME, other_volume, other_backup) as system:
        await shop.delete_objects(system, [other_backup, VOLUME])
        await system.until_reason("Backup", "other", ASKS)
        await system.until_reason("BlockStorage", "shop", ASKS)
        await run_command(system, "confirm blockstorage/shop --yes")
        assert "    Backup" not in capsys.readouterr().out
        assert await confirmed_objects(system) <= {("BlockStorage", "shop")}


async def confirmed_objects(system):
    objects = await system.objects()
    return {(obj["kind"], obj["metadata"]["name"]) for obj in objects if CONSENTS & set(obj["metadata"]["annotations"])}


@pytest.mark.quick
async def test_a_user_who_may_list_only_one_namespace_learns_that_the_list_may_be_incomplete(capsys):
    async with asking_with(PROJECT, VOLUME) as system:
        await system.delete("Project", "shop")
        await system.until_reason("Project", "shop", ASKS)
        await run_command(system, "confirm project/shop --dry-run")
        assert "other Namespaces" not in capsys.readouterr().out
        forbid(system, lambda scope: scope["path"].endswith("/v1alpha1/blockstorages"))
        await run_command(system, "confirm project/shop --dry-run")
        assert "You cannot list the cloud objects of other Namespaces" in capsys.readouterr().out


@pytest.mark.quick
async def test_nothing_is_confirmed_if_a_kind_cannot_be_listed():
    async with asking_with(PROJECT, VOLUME) as system:
        await system.delete("Project", "shop")
        await system.until_reason("Project", "shop", ASKS)
        forbid(system, lambda scope: scope["path"].endswith("/blockstorages"))
        for line, error in [
            ("confirm project/shop --yes", "cannot check what Project default/shop contains"),
            ("confirm --all --yes", "cannot find all that is waiting"),
            ("confirm", "the list may be incomplete"),
        ]:
            with pytest.raises(CommandError, match=error):
                await run_command(system, line)
        assert await confirmed_objects(system) == set()


@pytest.mark.quick
async def test_a_name_that_several_objects_have_confirms_none_of_them():
    async with asking_with(PROJECT, VOLUME, BACKUP) as system:
        await shop.delete_objects(system, [BACKUP, VOLUME])
        await system.until_reason("BlockStorage", "shop", ASKS)
        with pytest.raises(CommandError, match="blockstorage/shop"):
            await run_command(system, "confirm shop --yes")
        assert await confirmed_objects(system) == set()


@pytest.mark.quick
async def test_confirm_shows_the_data_of_another_installation_only_if_the_answer_deletes_it(capsys):
    async with running_system() as first:
        await shop.apply_and_wait(first, PROJECT, VOLUME)
        async with second_cluster(first) as second:
            await restore_etcd_snapshot(first, second)
            await second.until_reason("BlockStorage", "shop", "ManagedElsewhere", within=100)
            await run_command(second, "confirm blockstorage/shop --dry-run")
            assert "destroys" not in capsys.readouterr().out
            await second.delete("BlockStorage", "shop")
            await asyncio.sleep(10)
            await run_command(second, "confirm blockstorage/shop --dry-run")
            assert "destroys this data:\n    BlockStorage default/shop" in capsys.readouterr().out


async def test_a_deleted_namespace_waits_for_one_confirmation():
    items = [item | {"metadata": {"name": "shop", "namespace": "team"}} for item in (PROJECT, VOLUME, BACKUP)]
    items[1]["spec"], items[2]["spec"] = {"projectReference": {"name": "shop"}}, {"volumeReference": {"name": "shop"}}
    async with asking_with(*items) as system:
        (await system.kube.delete("/api/v1/namespaces/team")).raise_for_status()
        await assert_nothing_is_deleted(system)
        await run_command(system, "confirm project/shop -n team --yes")
        await system.until(system.all_gone, within=600)
        assert await system.resources() == []


@pytest.mark.quick
async def test_all_confirms_separate_deletions_and_nothing_else():
    others = [shop.renamed(VOLUME, name) for name in ("second", "third")]
    async with asking_with(PROJECT, VOLUME, *others) as system:
        await shop.delete_objects(system, others)
        await system.until_reason("BlockStorage", "third", ASKS)
        await system.until_reason("BlockStorage", "second", ASKS)
        await run_command(system, "confirm --all --yes")
        await system.until_gone("BlockStorage", "second")
        await system.until_gone("BlockStorage", "third")
        assert [row["name"] for row in await system.resources("BlockStorage")] == ["shop"]
        with pytest.raises(CommandError, match="nothing waits"):
            await run_command(system, "confirm --all --yes")
        with pytest.raises(CommandError, match="does not wait for a confirmation"):
            await run_command(system, "confirm blockstorage/shop --yes")


@pytest.mark.quick
async def test_nothing_is_confirmed_if_other_data_would_be_lost_than_was_shown():
    async with asking_with(PROJECT, VOLUME, shop.renamed(VOLUME, "other")) as system:
        await system.delete("Project", "shop")
        await system.until_reason("Project", "shop", ASKS)
        objects = ObjectClient(CommandClient(system.kube, system.clock), discover(), 0.0)
        shown = await confirm._review_and_print(objects, "default", parse("project/shop"))
        await system.annotate("BlockStorage", "other", allow_delete="other")
        await system.delete_and_wait("BlockStorage", "other")
        with pytest.raises(CommandError, match="has changed meanwhile"):
            await confirm._answer(objects, shown, confirm.Answer.YES)
        assert await confirmed_objects(system) == set()


@pytest.fixture
def omitted(monkeypatch):
    """The names that the next previews leave out."""
    hidden, find = set(), review.find_cloud_losses

    async def find_less(*arguments, **options):
        losses = await find(*arguments, **options)
        return losses._replace(lost=tuple(item for item in losses.lost if item.identity.key.name not in hidden))

    monkeypatch.setattr(review, "find_cloud_losses", find_less)
    return hidden


@pytest.mark.core
@pytest.mark.parametrize("by_hand", [False, True])
async def test_a_volume_that_the_list_omits_costs_a_second_question(by_hand, omitted):
    async with asking_with(PROJECT, VOLUME, shop.renamed(VOLUME, "other")) as system:
        await system.delete("Project", "shop")
        await system.until_reason("Project", "shop", ASKS)
        omitted.add("other")
        await run_command(system, "confirm project/shop --yes")
        await assert_nothing_is_deleted(system)
        message = (await system.status("Project", "shop"))["message"]
        assert "did not list the data of BlockStorage default/other." in message
        omitted.clear()
        if by_hand:
            await system.annotate("Project", "shop", allow_delete="shop")
        else:
            await run_command(system, "confirm project/shop --yes")
        await system.until(system.all_gone, within=600)


@pytest.mark.quick
async def test_the_answer_to_another_guard_is_limited_too_even_without_the_setting(omitted):
    async with running_system(kinds=("Backup",)) as system:
        await shop.apply_and_wait(system, PROJECT, VOLUME, BACKUP)
        await system.annotate("Backup", "shop", delete_policy="orphan")
        await system.delete_and_wait("Backup", "shop")
        await system.delete("BlockStorage", "shop")
        await system.until_reason("BlockStorage", "shop", "BackupsExist")
        omitted.add("shop")
        await run_command(system, "confirm blockstorage/shop --yes")
        await system.until_reason("BlockStorage", "shop", ASKS)
        await assert_nothing_is_deleted(system)
        advice = read_message(status := await system.status("BlockStorage", "shop"), status["message"]).advice[-1]
        await run_line(advice.command_line, system.kube)
        await system.until_gone("BlockStorage", "shop")


@pytest.mark.quick
async def test_a_confirmation_does_not_accept_the_risk_to_a_backup_that_is_kept_after_the_list():
    async with asking_with(PROJECT, VOLUME, BACKUP) as system:
        await shop.delete_objects(system, [BACKUP, VOLUME])
        await system.until_reason("BlockStorage", "shop", ASKS)

        async def keep_backup(*_):
            await system.annotate("Backup", "shop", delete_policy="orphan")

        await run_command(system, "confirm blockstorage/shop --yes", keep_backup)
        await system.until_reason("BlockStorage", "shop", "BackupsExist")


@pytest.mark.quick
async def test_a_volume_that_is_still_used_is_not_confirmed():
    async with asking_with(PROJECT, VOLUME, BACKUP) as system:
        await system.delete("BlockStorage", "shop")
        await system.until_reason("BlockStorage", "shop", ASKS)
        with pytest.raises(CommandError, match="is still used by Backup default/shop"):
            await run_command(system, "confirm blockstorage/shop --yes")
        assert await confirmed_objects(system) == set()


@pytest.mark.quick
async def test_the_risk_to_a_kept_backup_is_not_confirmed_while_other_copies_are_in_the_way():
    async with asking_with(PROJECT, VOLUME, BACKUP, shop.renamed(BACKUP, "last", delete_policy="orphan")) as system:
        await system.delete_and_wait("Backup", "last")
        await system.delete("BlockStorage", "shop")
        await asyncio.sleep(120)
        with pytest.raises(CommandError, match=r"[Ss]till used by Backup default/shop"):
            await run_command(system, "confirm blockstorage/shop --yes")
        assert await confirmed_objects(system) == set()


@pytest.mark.core
async def test_the_status_has_one_command_for_the_copies_that_keep_a_volume_in_use():
    async with running_system(kinds=("Backup",)) as system:
        await shop.apply_and_wait(system, PROJECT, VOLUME, BACKUP, shop.renamed(BACKUP, "older"))
        await system.delete("BlockStorage", "shop")
        await system.until_reason("BlockStorage", "shop", "InUse")
        with pytest.raises(CommandError, match=r"does not wait for a confirmation. Still used by Backup default/older"):
            await run_command(system, "confirm blockstorage/shop --yes")
        [advice] = read_message(status := await system.status("BlockStorage", "shop"), status["message"]).advice
        await run_line(advice.command_line, system.kube)
        await system.until_gone("BlockStorage", "shop", within=600)


@pytest.mark.quick
async def test_a_protected_backup_that_was_deleted_with_its_volume_is_an_obstacle():
    async with asking_with(PROJECT, VOLUME, BACKUP) as system:
        await shop.delete_objects(system, [BACKUP, VOLUME])
        await system.until_reason("BlockStorage", "shop", ASKS)
        await system.annotate("Backup", "shop", deletion_protection="true")
        with pytest.raises(CommandError, match="nothing was confirmed, because Backup default/shop is protected"):
            await run_command(system, "confirm blockstorage/shop --yes")


@pytest.mark.core
async def test_an_answer_on_a_volume_also_lists_the_data_of_the_project_that_it_unblocks(capsys):
    last = shop.renamed(BACKUP, "last", delete_policy="orphan")
    async with running_system(kinds=("Backup",)) as system:
        await shop.apply_and_wait(system, PROJECT)
        await system.annotate("Project", "shop", delete_policy="orphan")
        await system.delete_and_wait("Project", "shop")
        adopted = shop.renamed(PROJECT, "shop", adoption_policy="always")
        await shop.apply_and_wait(system, adopted, VOLUME, last, shop.renamed(VOLUME, "other"))
        await system.delete_and_wait("Backup", "last")
        await system.delete("Project", "shop")
        await system.until_reason("Project", "shop", "BackupsExist")
        await run_command(system, "confirm project/shop --yes -o json")
        [shown] = json.loads(capsys.readouterr().out)["waiting"]
        assert sorted(loss["name"] for loss in shown["losses"]) == ["other", "shop"]
        await system.until(system.all_gone, within=600)


@pytest.mark.quick
async def test_an_answer_that_another_obstacle_would_leave_without_effect_is_not_recorded():
    async with asking_with(PROJECT, VOLUME) as system:
        await system.delete("Project", "shop")
        await system.until_reason("Project", "shop", ASKS)
        await system.annotate("BlockStorage", "shop", deletion_protection="true")
        with pytest.raises(CommandError, match="nothing was confirmed, because BlockStorage default/shop is protected"):
            await run_command(system, "confirm project/shop --yes")
        assert await confirmed_objects(system) == set()


@pytest.mark.core
async def test_the_list_of_an_adopted_project_leaves_out_what_is_kept(capsys):
    kept = shop.renamed(VOLUME, "kept", delete_policy="orphan")
    contents = VOLUME, kept, *shop.key_store(delete_policy="orphan")  # the key is kept with its owner
    async with running_system(environ=ASKING, kinds=("BlockStorage", "KMSKey")) as system:
        await shop.apply_and_wait(system, PROJECT)
        await system.annotate("Project", "shop", delete_policy="orphan")
        await system.delete_and_wait("Project", "shop")
        await shop.apply_and_wait(system, shop.renamed(PROJECT, "shop", adoption_policy="always"), *contents)
        await system.delete("Project", "shop")
        await system.until_reason("Project", "shop", ASKS)
        await run_command(system, "confirm project/shop --yes -o json")
        [shown] = json.loads(capsys.readouterr().out)["waiting"]
        assert [(loss["kind"], loss["name"]) for loss in shown["losses"]] == [("BlockStorage", "shop")]
        assert [item["name"] for item in shown["keeps"]] == ["kept", "shop", "shop"]
        assert [item["kind"] for item in shown["remains"]] == ["BlockStorage", "KMS"]
        await system.until(system.all_gone, within=600)
        assert [row["name"] for row in await system.resources("BlockStorage")] == ["kept"]
        assert len(await system.resources("KMSKey")) == 1


def parse(line):
    parser = ArgumentParser()
    usage_of("confirm").add_arguments(parser)
    return parser.parse_args(line.split())


@pytest.mark.parametrize(
    ("flag", "typed", "answers"),
    [
        ("", "yes\n", ["yes"]),
        ("", "keep\n", ["keep"]),
        ("", "y\n", []),
        ("", "", []),
        ("--now", "yes\n", ["now"]),
        ("--now", "", []),
    ],
)
@pytest.mark.quick
def test_only_a_typed_word_is_an_answer(flag, typed, answers, monkeypatch):
    class Terminal(io.StringIO):
        def isatty(self):
            return True

    given = []

    async def answer(objects, reviews, typed_answer):
        given.append(typed_answer)
        return 0

    async def review(*arguments):
        return []

    monkeypatch.setattr("sys.stdin", Terminal(typed))
    monkeypatch.setattr(confirm, "_review_and_print", review)
    monkeypatch.setattr(confirm, "_answer", answer)
    monkeypatch.setattr(confirm, "run_with_objects", lambda name, args, action: asyncio.run(action(None, "", args)))
    assert (confirm.run(parse(f"project/shop {flag}")), given) == (0 if answers else 1, answers)


@pytest.mark.core
async def test_retention_does_not_ask_but_the_deletion_of_a_scheduled_copy_by_hand_does():
    async with running_system(environ=ASKING, kinds=("VolumeRestore",)) as system:  # its group has the schedules
        await schedules.create_schedule(system)
        await schedules.run_on_july_days(system, 2, 3, 4)
        assert await schedules.copy_names(system) == schedules.copy_names_of_days(3, 4)
        await system.delete("Backup", schedules.copy_name(4))
        await system.until_reason("Backup", schedules.copy_name(4), ASKS)


@pytest.mark.quick
async def test_only_a_scheduled_copy_is_released_by_switching_its_protection_off():
    unprotected = cloud_object("BlockStorage", "shop", {"projectReference": ref("shop")}, deletion_protection="false")
    async with asking_with(PROJECT, unprotected) as system:
        copied = {"component-operator.cs.sap.com/deletion-confirmed": "the UID of another object"}
        await system.patch("BlockStorage", "shop", {"metadata": {"annotations": copied}})
        await system.annotate("Project", "shop", allow_delete="shop")  # the Project itself is not deleted
        await system.delete("BlockStorage", "shop")
        await system.until_reason("BlockStorage", "shop", ASKS)


async def test_deletions_that_destroy_no_data_do_not_ask():
    async with asking_with(*shop.network(), VOLUME, served=("Backup", "Subnet", "SecurityGroup")) as system:
        await system.delete_and_wait("VPC", "shop")
        await system.apply(shop.renamed(VOLUME, "files", moved_from="shop"))
        await system.delete_and_wait("BlockStorage", "shop")
        await system.annotate("BlockStorage", "files", delete_policy="orphan")
        await system.delete_and_wait("BlockStorage", "files")
        assert await system.events(reason=ASKS) == []
        assert len(await system.resources("BlockStorage")) == 1


async def test_a_waiting_deletion_can_be_cancelled_and_a_plan_shows_what_it_would_destroy(tmp_path, monkeypatch):
    monkeypatch.setenv("XDG_STATE_HOME", str(tmp_path))
    async with asking_with(PROJECT, VOLUME) as system:
        assert "2 to destroy" in (await plan_report(system, PROJECT, delete=True)).summary
        await system.delete("Project", "shop")
        await system.until_reason("Project", "shop", ASKS)
        await run_command(system, "undelete project/shop")
        await shop.until_all_ready(system)
        await assert_nothing_is_deleted(system)


@pytest.mark.quick
async def test_confirm_also_allows_a_restore_and_why_advises_it(capsys):
    async with running_system(kinds=("VolumeRestore",)) as system:
        restore = await kinds.create_prerequisites(system, "VolumeRestore")
        for volume in await system.list("BlockStorage"):
            await system.annotate("BlockStorage", volume["metadata"]["name"], allow_restore=None)
        await system.apply(restore)
        await asyncio.sleep(20)
        await run_command(system, "why volumerestore/shop")
        assert "kubectl aruba confirm volumerestore/shop -n default" in capsys.readouterr().out
        with pytest.raises(CommandError, match="no deletion whose data can be kept"):
            await run_command(system, "confirm volumerestore/shop --keep")
        await run_command(system, "confirm volumerestore/shop --yes")
        assert "To overwrite the data of BlockStorage" in capsys.readouterr().out
        await system.until(system.all_active, within=600)


@pytest.mark.quick
@pytest.mark.parametrize(("kind", "data"), [("BlockStorage", " and any data in it"), ("KeyPair", "")])
async def test_the_choice_to_delete_is_indented_like_the_others_and_mentions_only_possible_data(kind, data, capsys):
    async with running_system() as system:
        await system.apply_until_active(*kinds.prerequisites(kind), kinds.subject(kind))
        await system.annotate(kind, "shop", deletion_protection="true")
        await system.delete(kind, "shop")
        await system.until_reason(kind, "shop", "DeletionBlocked")
        await run_command(system, f"why {kind.lower()}/shop")
        assert capsys.readouterr().out.splitlines()[-2] == f"  To delete {kind} default/shop{data}, run:"


@pytest.mark.core
async def test_data_asks_if_the_owner_of_its_owner_is_protected_and_one_answer_covers_its_contents():
    async with running_system(kinds=["KMSKey", "VPC"]) as system:
        vpc = shop.network()[1]
        await shop.apply_and_wait(system, PROJECT, vpc, *shop.key_store())
        await system.annotate("Project", "shop", deletion_protection="true")
        await system.delete_and_wait("VPC", "shop")  # it holds no data
        await system.delete("KMSKey", "shop")
        await asyncio.sleep(120)
        assert "inside Project default/shop, which is protected" in (await system.status("KMSKey", "shop"))["message"]
        await system.delete("KMS", "shop")
        await asyncio.sleep(120)
        assert len(await shop.resource_ids(system, "KMS", "KMSKey")) == 2
        await system.annotate("KMS", "shop", allow_delete="shop")
        await system.until_gone("KMS", "shop")
        assert not await shop.resource_ids(system, "KMS", "KMSKey")


@pytest.mark.quick
async def test_confirm_answers_for_a_volume_and_its_backup_in_a_protected_project():
    async with running_system(kinds=["Backup"]) as system:
        await shop.apply_and_wait(system, PROJECT, VOLUME, BACKUP)
        await system.annotate("Project", "shop", deletion_protection="true")
        await shop.delete_objects(system, [BACKUP, VOLUME])
        await assert_nothing_is_deleted(system)
        await run_command(system, "confirm blockstorage/shop --yes")
        await system.until_gone("BlockStorage", "shop")
        assert not await shop.resource_ids(system, "BlockStorage", "Backup")


@pytest.mark.quick
@pytest.mark.parametrize(("state", "asks"), [("Disabled", True), ("Failed", False)])
async def test_a_kept_backup_counts_as_data_while_it_is_disabled(state, asks):
    async with running_system(kinds=["Backup"]) as system:
        await shop.apply_and_wait(system, PROJECT, VOLUME, shop.renamed(BACKUP, "last", delete_policy="orphan"))
        await system.delete_and_wait("Backup", "last")
        [backup] = await system.resources("Backup")
        await system.admin("POST", f"resources/{backup['id']}", {"state": state})
        await system.delete("BlockStorage", "shop")
        await asyncio.sleep(60)
        assert bool(await system.calls(method="DELETE")) != asks
