"""The latest release of the Component operator continues what the checkout has stored, as `doctor --back-to` says."""

from __future__ import annotations

import re
from functools import partial

import pytest

from hooks.component.model.names import ROLLBACK
from tests.compat.frozen import component_steps as steps
from tests.compat.release_scenarios import App, Stage, Steps, run_scenarios
from tests.support.component.helm_releases import release_secret
from tests.support.component.runs import hook_job
from tests.support.component.user import User, secret

pytestmark = [pytest.mark.sweep, pytest.mark.real_time]

HISTORY = {"history": 3, "automatic": False}


def db(*keys: str, **values: str) -> str:
    return for_scenario(steps.db(*keys, **values))


def for_scenario(template: str) -> str:
    """The scenarios share a Namespace, so each object begins with the name of its Component."""
    return re.sub(r"\b(db|web)\b", r"NAME-\1", template)


def hook(events: str) -> str:
    return hook_job("NAME-hook", events, takes="0s")


ALL_FUNCTIONS = for_scenario(steps.ALL_FUNCTIONS)
RESTARTING_WEB = for_scenario(steps.RESTARTING_WEB)


async def expect_edit_keeps(app: App, passwords: dict[str, str]) -> None:
    """Renames the file and inserts a call, which only the stored seeds can survive."""
    await app.install({"renamed": db("inserted", *passwords)})
    assert passwords.items() < (await app.passwords()).items()


async def take_over(app: App) -> None:
    """Takes over a release of Helm, which has generated the password."""
    record = release_secret(1, "deployed", app.files({"db": db("word")}))
    record["metadata"]["name"] = f"sh.helm.release.v1.{app.name}.v1"
    record["metadata"]["labels"]["name"] = app.name
    generated = secret(f"{app.name}-db", word="madeByHelm12")
    generated["metadata"]["annotations"] = {"meta.helm.sh/release-name": app.name}
    await User(app.user.client, app.user.clock, manager="helm").apply(record, generated)
    await app.install({"db": db("word")}, values={"n": 1})
    assert await app.passwords() == {"word": "madeByHelm12"}


async def expect_safe_downgrade(app: App) -> None:
    await app.reapply()
    assert (app.findings, app.writes) == ([], [])


async def edited_and_downgraded(app: App, first: dict, second: dict) -> Steps:
    await app.install(first)
    yield Stage.UPGRADED
    await app.install(second)
    yield Stage.DOWNGRADED
    await expect_safe_downgrade(app)


async def taken_over_and_downgraded(app: App) -> Steps:
    yield Stage.UPGRADED
    await take_over(app)
    yield Stage.DOWNGRADED
    await expect_safe_downgrade(app)


async def rolled_back_and_downgraded(app: App) -> Steps:
    yield Stage.UPGRADED
    for keys in (("word",), ("inserted", "word"), ("inserted", "word", "added")):
        await app.install({"db": db(*keys)}, rollback=HISTORY)
    await app.user.annotate("Component", app.name, {ROLLBACK: "2"})
    await app.until_state("Pending/RolledBack")
    yield Stage.DOWNGRADED
    await app.until_reconciled()
    await app.until_state("Pending/RolledBack")
    assert (app.findings, app.writes) == ([], [])


async def deleted_after_downgrade(app: App) -> Steps:
    yield Stage.UPGRADED
    await app.install({"db": db("word"), "hook": hook("pre-delete")})
    yield Stage.DOWNGRADED
    await app.until_reconciled()  # the older release stores the hooks in its own format
    await app.delete()
    await app.until_deleted()
    assert "ADDED hook" in app.writes


async def changed_while_downgraded(app: App) -> Steps:
    yield Stage.UPGRADED
    await app.install({"db": db("word")})
    yield Stage.DOWNGRADED
    await app.install({"db": db("other", "word")})
    stored = await app.passwords()
    yield Stage.UPGRADED_AGAIN
    await app.reapply()
    assert app.writes == []
    await expect_edit_keeps(app, stored)


async def test_going_back_to_the_latest_release_changes_no_object(release, checkout, tmp_path):
    one, key = {"db": db("word")}, db(key='genPrivateKey "ecdsa"')
    edits = {
        "upgraded": ({"db": ALL_FUNCTIONS}, {"db": ALL_FUNCTIONS, "web": RESTARTING_WEB}),
        "migrated": (one, one | {"hook": hook("pre-upgrade")}),
        "inserted": (one, {"db": db("other", "word")}),
        "renamed": ({"db": key}, {"renamed": key}),
    }
    scenarios = {
        name: partial(edited_and_downgraded, first=first, second=second) for name, (first, second) in edits.items()
    }
    scenarios |= {
        "taken": taken_over_and_downgraded,
        "returned": rolled_back_and_downgraded,
        "deleted": deleted_after_downgrade,
        "changed": changed_while_downgraded,
    }
    await run_scenarios(scenarios, release, checkout, tmp_path)
