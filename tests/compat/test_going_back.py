"""`doctor --back-to` knows when it is safe to go back to the last version of the operator without release Secrets."""

from __future__ import annotations

import re
from functools import partial

import pytest

from hooks.component.model.names import ROLLBACK
from tests.compat.frozen import component_steps as steps
from tests.compat.release_scenarios import App, Stage, Steps, run_scenarios
from tests.compat.trees import Tree
from tests.support.component.helm_releases import release_secret
from tests.support.component.runs import hook_job
from tests.support.component.user import User, secret
from tests.support.releases import BEFORE_RELEASE_SECRETS, extract_release

pytestmark = [pytest.mark.sweep, pytest.mark.real_time]

HISTORY = {"history": 3, "automatic": False}


@pytest.fixture(scope="session")
def release(tmp_path_factory, home) -> Tree:
    root = extract_release(BEFORE_RELEASE_SECRETS, tmp_path_factory.mktemp("release"), ".", ":!tests")
    return Tree(root, home)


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
    await app.until_stored()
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


async def expect_doctor_is_right(app: App, is_safe: bool) -> None:
    """Going back is unsafe if the release changes an object, or stops because it would change a password."""
    if is_safe:
        await app.reapply()
        assert (app.findings, app.writes) == ([], [])
    else:
        assert "would generate other passwords" in "".join(app.findings)
        await app.until(lambda status: app.writes or "would generate another value" in str(status))


async def edited_and_downgraded(app: App, first: dict, second: dict, is_safe: bool) -> Steps:
    await app.install(first)
    yield Stage.UPGRADED
    await app.until_stored()
    await app.install(second)
    yield Stage.DOWNGRADED
    await expect_doctor_is_right(app, is_safe)


async def taken_over_and_downgraded(app: App, by_release: bool) -> Steps:
    """Only the release notes in the status where Helm's passwords are."""
    if by_release:
        await take_over(app)
    yield Stage.UPGRADED
    if not by_release:
        await take_over(app)
    await app.until_stored()
    yield Stage.DOWNGRADED
    await expect_doctor_is_right(app, is_safe=by_release)


async def rolled_back_and_downgraded(app: App) -> Steps:
    """The release applies the stored revision, but its next upgrade would not know the moved value."""
    yield Stage.UPGRADED
    for keys in (("word",), ("inserted", "word"), ("inserted", "word", "added")):
        await app.install({"db": db(*keys)}, rollback=HISTORY)
    await app.user.annotate("Component", app.name, {ROLLBACK: "2"})
    await app.until_state("Pending/RolledBack")
    yield Stage.CHECKED
    assert "would generate other passwords" in "".join(app.findings)


async def deleted_after_downgrade(app: App, waits: bool) -> Steps:
    """The warning is right, and so is its advice to wait until the Component is Ready again."""
    await app.install({"db": db("word"), "hook": hook("pre-delete")})
    yield Stage.UPGRADED
    await app.until_stored()
    yield Stage.CHECKED
    assert "cannot read its stored hooks" in "".join(app.findings)
    if not waits:
        await app.delete()
    yield Stage.DOWNGRADED
    if waits:
        await app.until_reconciled()
        await app.delete()
        await app.until_deleted()
        assert "ADDED hook" in app.writes
    else:
        await app.until(lambda status: "hooks is missing or changed" in str(status))


async def changed_while_downgraded(app: App, is_reinstalled: bool) -> Steps:
    """The release leaves the stored release alone, whose seeds then no longer are those of the passwords."""
    yield Stage.UPGRADED
    await app.install({"db": db("word")})
    stored = await app.passwords()
    yield Stage.DOWNGRADED
    if is_reinstalled:
        await app.delete()
        await app.until_deleted()
        await app.install({"db": db("word")})
    else:
        await app.deploy({"db": db("inserted", "word")})
        await app.confirm(await app.until_asked("new-passwords"))
        await app.until(lambda status: status["state"] == "Ready")
        await app.confirm("")
        await app.reapply()
    before = await app.passwords()
    assert before["word"] != stored["word"]
    yield Stage.UPGRADED_AGAIN
    await app.reapply()
    assert app.writes == []
    await expect_edit_keeps(app, {"word": before["word"]})


async def test_doctor_names_exactly_the_components_for_which_going_back_is_unsafe(release, checkout, tmp_path):
    one, two, key = {"db": db("word")}, {"db": db("word", "other")}, db(key='genPrivateKey "ecdsa"')
    with_hook = one | {"hook": hook("pre-upgrade")}
    edits = {
        "unchanged": ({"db": ALL_FUNCTIONS, "web": RESTARTING_WEB},) * 2 + (True,),
        "upgraded": ({"db": ALL_FUNCTIONS}, {"db": ALL_FUNCTIONS, "web": RESTARTING_WEB}, True),
        "appended": (one, two, True),
        "shortened": (two, one, True),
        "migrated": (one, with_hook, True),
        "inserted": (one, {"db": db("other", "word")}, False),
        "reordered": (two, {"db": db("other", "word")}, False),
        "renamed": ({"db": key}, {"renamed": key}, False),
    }
    scenarios = {
        name: partial(edited_and_downgraded, first=first, second=second, is_safe=is_safe)
        for name, (first, second, is_safe) in edits.items()
    }
    scenarios |= {
        "taken-early": partial(taken_over_and_downgraded, by_release=True),
        "taken-late": partial(taken_over_and_downgraded, by_release=False),
        "returned": rolled_back_and_downgraded,
        "deleted-early": partial(deleted_after_downgrade, waits=False),
        "deleted-late": partial(deleted_after_downgrade, waits=True),
        "confirmed": partial(changed_while_downgraded, is_reinstalled=False),
        "reinstalled": partial(changed_while_downgraded, is_reinstalled=True),
    }
    await run_scenarios(scenarios, release, checkout, tmp_path)
