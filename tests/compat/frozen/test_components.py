"""The checkout continues with the Components of each release: it writes nothing by itself, and loses nothing later."""

from __future__ import annotations

import asyncio
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from datetime import datetime, timedelta
from functools import partial

from hooks.component.model.names import APPROVE, RECONCILE_AT, ROLLBACK
from hooks.fakes.kubernetes.kinds.readiness import READY_AFTER
from tests.compat.frozen import component_states as states
from tests.compat.frozen.component_steps import (
    HEX_TOKENS,
    confirm,
    db,
    image,
    install,
    install_chart,
    printed_token,
    read_passwords,
    set_source,
    web,
)
from tests.compat.frozen.upgrades import Frozen, Upgrade, each_release, upgraded_components
from tests.support.component.app import AppUser
from tests.support.component.user import blueprint, config_map, secret
from tests.support.manifests import name_of
from tests.support.releases import RELEASES
from tests.support.rendering import chart
from tests.support.types import Object


def lasting_status(component: Object) -> Object:
    """Returns the fields that change if an operation begins, if a record is lost, or if the history is."""
    status = component["status"]
    kept = (
        entry for entry in status.get("history", ()) if not entry.get("secret", "").startswith("component-release-")
    )
    return {
        "revision": status.get("revision"),
        "processingDigest": status.get("processingDigest"),
        "lastAppliedRevision": status.get("lastAppliedRevision"),
        "inventory": {(item["kind"], item["name"]) for item in status.get("inventory", ()) if item["kind"] != "Job"},
        "history": [entry["revision"] for entry in kept],
    }


def revision_names(secrets: list[Object]) -> set[str]:
    return {name_of(item) for item in secrets if name_of(item).startswith("component-history-")}


async def let_hours_pass(user: AppUser) -> None:
    """Gives `app` its first passes, and then those in which its objects are due to be applied again."""
    await asyncio.sleep(2)
    user.clock.skipped += timedelta(hours=2)  # timers do not notice that, so a label starts the pass
    await user.patch("Component", "app", {"metadata": {"labels": {"hour": str(user.clock.now().hour)}}})
    await asyncio.sleep(3)


@asynccontextmanager
async def opened(frozen: Frozen, state: str) -> AsyncIterator[tuple[AppUser, Upgrade]]:
    """Upgrades the operator, and checks that hours later, `app` has this state and nothing has changed.

    Without a write, no object is deleted, no hook runs, no Pod restarts, and no password changes.
    """
    async with upgraded_components(frozen) as (user, upgrade):
        await let_hours_pass(user)
        await user.until_status(state, within=0)
        assert upgrade.writes == []
        live = await user.live("Component", "app")
        assert lasting_status(live) == lasting_status(upgrade.stored("Component", "app"))
        stored_secrets = upgrade.content["objects"].get("secrets", [])
        assert revision_names(await user.list_secrets()) == revision_names(stored_secrets)
        assert state != "Ready" or live["status"]["release"]
        yield user, upgrade


async def finish_hook(user: AppUser, upgrade: Upgrade) -> None:
    """Lets the Job succeed. Its later changes do not count, because the operator then removes its finalizer."""
    upgrade.ignored.add("MODIFIED hook")
    await user.annotate("Job", "hook", {READY_AFTER: "0s"})


async def reapply(user: AppUser) -> None:
    await user.annotate("Component", "app", {RECONCILE_AT: "again"})
    await user.until_live("Component", "app", lambda item: item["status"].get("lastHandledReconcileAt") == "again")
    await asyncio.sleep(5)


async def expect_edit_keeps(user: AppUser, passwords: dict[str, str], *rolled_back: str, **templates: str) -> None:
    """Renames the file and inserts a call, which only the stored seeds can survive.

    No generated value is dropped, not even one that was rolled back, because the operator would then ask.
    """
    await install_chart(user, renamed=db("inserted", *passwords, *rolled_back), **templates)
    assert passwords.items() < (await read_passwords(user)).items()


async def roll_back(user: AppUser, revision: int) -> None:
    await user.annotate("Component", "app", {ROLLBACK: f"{revision}@upgraded"})
    await user.until_status("Pending/RolledBack", f"revision {revision}")


async def oldest_revision(user: AppUser) -> int:
    return min(entry["revision"] for entry in (await user.status())["history"])


# At rest


@each_release(states.plain_manifests)
async def test_components_at_rest_can_be_changed_and_deleted(frozen):
    async with opened(frozen, "Ready") as (user, upgrade):
        for name, state in {"depending": "Ready", "suspended": "Pending/Suspended", "invalid": "Error"}.items():
            await user.until_state(state, name, within=0)
        assert "gated" not in (await user.status())["operation"].get("converted", {})

        files = states.PLAIN_FILES | {"settings.yaml": config_map("settings", text="edited")}
        del files["web.yaml"]
        await install(user, files)
        assert upgrade.take_writes() == ["MODIFIED settings", "DELETED web"]

        await user.apply(blueprint("invalid", config_map("corrected")))
        await user.patch("Component", "suspended", {"spec": {"suspend": False}})
        for name in ("invalid", "suspended", "depending"):
            await user.until_state("Ready", name)
            await user.delete_and_wait("Component", name)
        await user.delete_and_wait("Component", "app")
        deleted = {write.removeprefix("DELETED ") for write in upgrade.writes if write.startswith("DELETED")}
        assert deleted == {"settings", "data", "corrected", "suspended", "depending"}
        await user.delete_and_wait("Blueprint", "app")


@each_release(states.upgraded_chart)
async def test_a_chart_runs_its_hooks_and_restarts_its_pods_only_in_the_next_upgrade(frozen):
    async with opened(frozen, "Ready") as (user, upgrade):
        await reapply(user)
        assert upgrade.writes == []

        before = await read_passwords(user)
        templates = states.FULL_CHART | {"settings": config_map("settings", text="3")}
        templates["renamed"] = templates.pop("db")
        await install_chart(user, **templates)
        assert await read_passwords(user) | {"login": ""} == before | {"login": ""}
        started = [write for write in upgrade.writes if write.startswith("ADDED")]
        assert started == ["ADDED migrate", "ADDED announce"]
        assert "MODIFIED web" in upgrade.writes
        assert "MODIFIED store" not in upgrade.writes


@each_release(states.with_delete_hook, quick=["caff5dd"])
async def test_a_password_survives_an_edit_that_was_made_while_no_operator_ran(frozen):
    edit = partial(set_source, files=chart(db=db("inserted", "word")))
    async with upgraded_components(frozen, edit) as (user, upgrade):
        before = upgrade.stored("Secret", "db")["data"]
        await user.until_live("Secret", "db", lambda item: "inserted" in item["data"])
        after = (await user.live("Secret", "db"))["data"]
        assert after["word"] == before["word"] != after["inserted"]


async def expect_deletion_after_hook(user: AppUser, upgrade: Upgrade) -> None:
    await user.until_gone("Component", "app")
    assert upgrade.writes.count("ADDED hook") == 1
    assert upgrade.writes.index("ADDED hook") < upgrade.writes.index("DELETED db")
    assert [name_of(item) for item in await user.list_secrets() if item["metadata"]["namespace"] == "default"] == []


@each_release(states.with_delete_hook, quick=["dc96a66"])
async def test_a_stored_delete_hook_runs(frozen):
    async with opened(frozen, "Ready") as (user, upgrade):
        await user.delete("Component", "app")
        await expect_deletion_after_hook(user, upgrade)


@each_release(states.with_delete_hook, quick=["caff5dd"])
async def test_a_stored_delete_hook_runs_for_a_component_that_was_deleted_while_no_operator_ran(frozen):
    async with upgraded_components(frozen, lambda user: user.delete("Component", "app")) as (user, upgrade):
        await expect_deletion_after_hook(user, upgrade)


@each_release(states.with_moved_seeds)
async def test_stored_seeds_keep_their_passwords(frozen):
    async with opened(frozen, "Ready") as (user, _):
        before = await read_passwords(user)
        await install_chart(user, renamed=HEX_TOKENS + "  more: text\n")
        assert before.items() < (await read_passwords(user)).items()


@each_release(states.taken_over_from_helm, quick=["1a334da"])
async def test_a_password_of_helm_outlasts_its_secret(frozen):
    async with opened(frozen, "Ready") as (user, _):
        await user.delete("Secret", "db")
        await expect_edit_keeps(user, {"word": "madeByHelm12"})


@each_release(states.with_history, quick=["ff77afbb"])
async def test_a_stored_revision_is_restored_with_the_secret_of_another_namespace(frozen):
    async with opened(frozen, "Ready") as (user, upgrade):
        await roll_back(user, await oldest_revision(user))
        assert sorted(write for write in upgrade.writes if "component-operator" not in write) == [
            "MODIFIED shared",
            "MODIFIED web",
        ]
        assert await image(user) == "example.org/app:1"
        assert await read_passwords(user, "shared", "other") == {"word": "secret-1"}


@each_release(states.with_damaged_text, quick=["166ccbf", "ff77afbb"])
async def test_damaged_text_that_is_applied_stays_as_it_is(frozen):
    async with opened(frozen, "Ready") as (user, upgrade):
        assert "{{" not in upgrade.stored("ConfigMap", "url")["data"]["text"]
        assert upgrade.stored("ConfigMap", "script")["data"]["text"] == 'rm -rf "/"* # example.com\n'
        await reapply(user)
        await user.until_status("Ready", within=0)
        await install(user, states.DAMAGED_FILES | {"added.yaml": config_map("added")})
        assert upgrade.writes == ["ADDED added"]


async def edit_files(user: AppUser, upgrade: Upgrade, name: str) -> None:
    """Adds a ConfigMap to the Blueprint."""
    files = upgrade.stored("Blueprint", name)["spec"]["files"] | {"added.yaml": config_map(f"added-to-{name}")}
    if "kustomization.yaml" in files:
        files["kustomization.yaml"] += "- added.yaml\n"
    await user.apply(blueprint(name) | {"spec": {"files": files}})


@each_release(states.with_all_files_decrypted, quick=RELEASES)
async def test_objects_that_flux_decrypts_differently_are_kept_and_no_rollback_writes_ciphertext(frozen):
    async with opened(frozen, "Ready") as (user, upgrade):
        for name in ("annotated", "usual", "binary"):
            await user.until_state("Ready", name, within=0)
        await user.delete("ConfigMap", "settings")
        await reapply(user)
        assert (await user.live("ConfigMap", "settings"))["data"] == upgrade.stored("ConfigMap", "settings")["data"]

        await user.patch("Component", "annotated", {"spec": {"rollback": {"history": 5}}})
        await user.until_live("Component", "annotated", lambda live: live["status"].get("history"))
        await edit_files(user, upgrade, "annotated")
        await user.until_state("Error", "annotated", "so nothing is applied")
        await user.annotate("Component", "annotated", {ROLLBACK: "1"})
        await asyncio.sleep(20)
        assert await read_passwords(user, "annotated") == {"password": "example"}


@each_release(states.with_all_files_decrypted, quick=RELEASES)
async def test_the_next_release_waits_only_if_ciphertext_would_replace_plain_text(frozen):
    async with opened(frozen, "Ready") as (user, upgrade):
        for name in ("app", "usual"):
            await edit_files(user, upgrade, name)
        await user.until_status("Error", "so nothing is applied")
        await user.until_live("ConfigMap", "added-to-usual")
        assert upgrade.take_writes() == ["ADDED added-to-usual"]
        await confirm(user, printed_token(await user.status()))
        await user.until_status("Ready")
        assert sorted(upgrade.writes) == ["ADDED added-to-app", "MODIFIED settings", "MODIFIED whole-file"]


@each_release(states.ready_over_failed_objects, quick=["dc96a66", "ff77afbb"])
async def test_failed_objects_start_neither_a_rollback_nor_an_upgrade(frozen):
    async with upgraded_components(frozen) as (user, upgrade):
        for _ in range(2):  # the first error may start the timeout
            await let_hours_pass(user)
        live = await user.live("Component", "app")
        assert live["status"]["state"] in ("Ready", "Error")
        assert live["status"]["conditions"][0]["reason"] != "RolledBack"
        assert lasting_status(live) == lasting_status(upgrade.stored("Component", "app"))
        assert upgrade.writes == []


# During an operation


@each_release(states.installing_in_hook, quick=["166ccbf"])
async def test_an_installation_continues_after_its_hook(frozen):
    async with opened(frozen, "Processing") as (user, upgrade):
        await finish_hook(user, upgrade)
        await user.until_status("Ready")
        assert upgrade.writes == ["ADDED db", "ADDED web"]


@each_release(states.upgrading_in_hook, quick=["166ccbf", "dc96a66", "9e2089c4"])
async def test_an_upgrade_continues_after_its_hook(frozen):
    async with opened(frozen, "Processing") as (user, upgrade):
        before = await read_passwords(user)
        await finish_hook(user, upgrade)
        await user.until_status("Ready")
        assert upgrade.writes == ["MODIFIED db", "MODIFIED web"]
        assert before.items() < (await read_passwords(user)).items()


@each_release(states.upgrading_in_wave)
async def test_an_upgrade_continues_with_its_next_wave(frozen):
    async with opened(frozen, "Processing") as (user, upgrade):
        before = await read_passwords(user)
        await user.mark_deployment_ready("web")
        await user.until_status("Ready")
        assert sorted(upgrade.writes) == ["ADDED late", "DELETED old"]
        await expect_edit_keeps(user, before, late=config_map("late", text="{{ randAlpha 9 }}"))


@each_release(states.waiting_for_earlier_hook, quick=["145470f"])
async def test_an_upgrade_waits_wherever_its_release_has_waited(frozen):
    async with opened(frozen, "Processing") as (user, upgrade):
        await finish_hook(user, upgrade)
        await user.until_status("Ready")
        assert upgrade.writes == ["MODIFIED web", "DELETED hook", "ADDED hook"]


@each_release(states.after_failed_hook, quick=["0aaf1e3a"])
async def test_a_failed_hook_does_not_run_again_until_the_chart_changes(frozen):
    async with opened(frozen, "Error") as (user, _):
        await install_chart(user, db=db("word"), web=web(3))
        assert await image(user) == "example.org/app:3"


@each_release(states.deleting, quick=["166ccbf"])
async def test_a_deletion_continues_with_its_next_wave(frozen):
    async with opened(frozen, "Deleting") as (user, upgrade):
        await user.patch("ConfigMap", "held", {"metadata": {"finalizers": None}})
        await user.until_gone("Component", "app")
        assert [write for write in upgrade.writes if write.startswith("DELETED")] == ["DELETED held", "DELETED data"]


@each_release(states.deleting_in_hook, quick=["dc96a66"])
async def test_a_deletion_continues_after_its_hook(frozen):
    async with opened(frozen, "Deleting") as (user, upgrade):
        await finish_hook(user, upgrade)
        await user.until_gone("Component", "app")
        assert "DELETED db" in upgrade.writes
        assert "ADDED hook" not in upgrade.writes


# Rollbacks


@each_release(states.rolling_back_in_hook)
async def test_a_rollback_continues_after_its_hook(frozen):
    async with opened(frozen, "Processing") as (user, upgrade):
        await finish_hook(user, upgrade)
        await user.until_status("Pending/RolledBack")
        assert upgrade.writes == []
        await expect_edit_keeps(user, await read_passwords(user), "added")


@each_release(states.rolled_back_on_request, quick=["dc96a66"])
async def test_a_requested_rollback_lasts_until_the_next_edit(frozen):
    async with opened(frozen, "Pending/RolledBack") as (user, _):
        assert await image(user) == "example.org/app:1"
        await expect_edit_keeps(user, await read_passwords(user), "added", web=web(3))
        assert await image(user) == "example.org/app:3"


@each_release(states.rolled_back_after_failure, quick=["dc96a66", "145470f", "9e2089c4"])
async def test_an_automatic_rollback_lasts_and_its_history_can_be_used(frozen):
    async with opened(frozen, "Error/RolledBack") as (user, upgrade):
        assert await image(user) == "example.org/app:2"
        await roll_back(user, await oldest_revision(user))
        assert await image(user) == "example.org/app:1"
        assert "MODIFIED db" not in upgrade.writes


# At the gate


async def expect_second_version(user: AppUser, upgrade: Upgrade, passwords: dict[str, str]) -> None:
    await user.until_status("Ready/Ready")
    assert await image(user) == "example.org/app:2"
    assert passwords.items() < (await read_passwords(user)).items()
    assert upgrade.writes.count("ADDED hook") == 1


@each_release(states.waiting_for_approval, quick=RELEASES)
async def test_a_waiting_release_accepts_the_token_that_was_shown_for_it(frozen):
    async with opened(frozen, "Ready/WaitingForApproval") as (user, upgrade):
        passwords = await read_passwords(user)
        token = upgrade.stored("Component", "app")["status"]["gate"]["waiting"]["token"]
        await user.annotate("Component", "app", {APPROVE: token})
        await expect_second_version(user, upgrade, passwords)


@each_release(states.approved_before_window, quick=RELEASES)
async def test_an_approval_stays_valid_until_the_window_opens(frozen):
    async with opened(frozen, "Ready/WaitingForWindow") as (user, upgrade):
        passwords = await read_passwords(user)
        opens_at = upgrade.stored("Component", "app")["status"]["gate"]["waiting"]["opensAt"]
        user.clock.skipped += datetime.fromisoformat(opens_at) - user.clock.now()
        await let_hours_pass(user)
        await expect_second_version(user, upgrade, passwords)


@each_release(states.gated_with_values_secret, quick=RELEASES)
async def test_a_rotation_passes_the_gate(frozen):
    async with opened(frozen, "Ready/Ready") as (user, _):
        await user.apply(secret("values", values="password: second-example"))
        await let_hours_pass(user)
        assert await read_passwords(user) == {"word": "second-example"}


# Waiting for a confirmation


async def answer_as_printed(user: AppUser, upgrade: Upgrade) -> None:
    """Gives the confirmation that the release has asked for."""
    await confirm(user, printed_token(upgrade.stored("Component", "app")["status"]))


@each_release(states.asking_to_prune, quick=RELEASES)
async def test_the_answer_prunes_only_the_data_in_question(frozen):
    async with opened(frozen, "Ready") as (user, upgrade):
        await answer_as_printed(user, upgrade)
        await user.until_gone("PersistentVolumeClaim", "removed")
        await user.until_status("Ready")
        assert set(upgrade.writes) - {"MODIFIED removed"} == {"DELETED removed"}


@each_release(states.asking_to_delete, quick=RELEASES)
async def test_the_answer_lets_a_deletion_continue(frozen):
    async with opened(frozen, "Deleting") as (user, upgrade):
        await answer_as_printed(user, upgrade)
        await user.until_gone("Component", "app")
        deleted = {write for write in upgrade.writes if write.startswith("DELETED")}
        assert deleted == {"DELETED data", "DELETED settings", "DELETED web"}


PASSWORD_QUESTIONS = (
    states.asking_for_longer_password,
    states.asking_for_other_function,
    states.asking_to_overwrite_secret,
    states.asking_about_password_of_helm,
)


async def expect_new_password(user: AppUser, upgrade: Upgrade) -> None:
    await user.until_status("Ready")
    before = upgrade.stored("Secret", "db")["data"]
    after = (await user.live("Secret", "db"))["data"]
    assert after["word"] != before.get("word")
    assert after.get("old") == before.get("old")


@each_release(*PASSWORD_QUESTIONS, quick=["dc96a66", "caff5dd"])
async def test_a_password_is_replaced_only_after_the_answer(frozen):
    async with opened(frozen, "Error") as (user, upgrade):
        await answer_as_printed(user, upgrade)
        await expect_new_password(user, upgrade)


async def answer_while_stopped(user: AppUser) -> None:
    await confirm(user, printed_token(await user.status()))


@each_release(*PASSWORD_QUESTIONS)
async def test_an_answer_that_was_given_while_no_operator_ran_counts(frozen):
    async with upgraded_components(frozen, answer_while_stopped) as (user, upgrade):
        await expect_new_password(user, upgrade)


@each_release(states.confirmed_and_in_hook)
async def test_an_answer_that_the_release_has_accepted_counts(frozen):
    async with opened(frozen, "Processing") as (user, upgrade):
        await finish_hook(user, upgrade)
        await expect_new_password(user, upgrade)
        assert upgrade.writes == ["MODIFIED db"]


@each_release(states.asking_to_drop_password, states.asking_about_other_key, quick=["caff5dd"])
async def test_an_answer_keeps_the_passwords_that_can_be_kept(frozen):
    async with opened(frozen, "Error") as (user, upgrade):
        before = await read_passwords(user)
        await answer_as_printed(user, upgrade)
        await user.until_status("Ready")
        assert (await read_passwords(user))["word"] == before["word"]


@each_release(states.asking_about_other_key)
async def test_another_key_that_was_confirmed_while_no_operator_ran_keeps_the_password(frozen):
    async with upgraded_components(frozen, answer_while_stopped) as (user, upgrade):
        await user.until_status("Ready")
        assert (await user.live("Secret", "db"))["data"] == upgrade.stored("Secret", "db")["data"]


@each_release(states.asking_about_moved_call, quick=RELEASES)
async def test_a_question_ends_if_the_checkout_can_keep_the_password(frozen):
    async with upgraded_components(frozen) as (user, upgrade):
        await user.until_status("Ready")
        assert upgrade.stored("Secret", "db")["data"].items() < (await user.live("Secret", "db"))["data"].items()
