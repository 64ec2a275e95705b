"""The migration from the last version of the operator without release Secrets.

The upgrade changes no password and writes to no application, and `doctor` knows when it is safe to go back.
"""

from __future__ import annotations

from functools import partial

import pytest

from hooks.component.model.names import ROLLBACK
from hooks.component.names import KEY_SECRET, NAMESPACE
from hooks.component.stored.release import legacy_hooks_secret_name, release_secret_name
from tests.compat.release_scenarios import App, Stage, Steps, run_scenarios
from tests.compat.trees import Tree
from tests.support.component.app import deployment
from tests.support.component.helm_releases import release_secret
from tests.support.component.runs import hook_job, wave_patch
from tests.support.component.user import User, config_map, secret
from tests.support.releases import BEFORE_RELEASE_SECRETS, LATEST_RELEASE, extract_release

pytestmark = [pytest.mark.sweep, pytest.mark.real_time]

WORD = "randAlphaNum 12"
HISTORY = {"history": 3, "automatic": False}
SECRET = "apiVersion: v1\nkind: Secret\nmetadata: {name: NAME-db}\nstringData:\n"


@pytest.fixture(scope="session")
def release(tmp_path_factory, home) -> Tree:
    root = extract_release(BEFORE_RELEASE_SECRETS, tmp_path_factory.mktemp("release"), ".", ":!tests")
    return Tree(root, home)


def db(*keys: str, **values: str) -> str:
    """Returns a Secret with a generated password for each of the `keys`, and with the pipelines in `values`."""
    pipelines = dict.fromkeys(keys, WORD) | values
    return SECRET + "".join(f"  {key}: {{{{ {pipeline} | quote }}}}\n" for key, pipeline in pipelines.items())


def web(version: int, takes: str = "0s", **annotations: object) -> str:
    return deployment("NAME-web", ready_after=takes, **annotations).replace("app:1", f"app:{version}")


def hook(events: str, takes: str = "never") -> str:
    return hook_job("NAME-hook", events, takes=takes)


ALL_FUNCTIONS = db(
    "word",
    token="uuidv4",
    hashed=f"{WORD} | sha256sum",
    key='genPrivateKey "ecdsa"',
    certificate='(genSelfSignedCert "db" nil nil 365).Cert',
    login='htpasswd "admin" "secret"',
    kept=f'lookup "v1" "Secret" "default" "NAME-db" | dig "data" "kept" ({WORD} | b64enc) | b64dec',
)
RESTARTING_WEB = web(1).replace("      labels:", "      annotations: {rollme: 'r{{ randAlpha 5 }}'}\n      labels:")


async def expect_no_write(app: App, state: str) -> None:
    await (app.until_stored() if state == "Ready" else app.until_reconciled())
    await app.until_state(state)
    assert app.writes == []


async def expect_edit_keeps(app: App, passwords: dict[str, str], *rolled_back: str, **other_files: str) -> None:
    """Renames the file and inserts a call, which only the stored seeds can survive.

    No generated value is dropped, not even one that was rolled back, because the operator would then ask.
    """
    await app.until_stored()
    await app.install({"renamed": db("inserted", *passwords, *rolled_back), **other_files})
    assert passwords.items() < (await app.passwords()).items()


async def at_rest(app: App) -> Steps:
    for version in (1, 2):
        await app.install({"db": ALL_FUNCTIONS, "web": RESTARTING_WEB}, values={"version": version})
    assert "rollme" in str(await app.user.live("Deployment", f"{app.name}-web"))
    before = await app.passwords()
    yield Stage.UPGRADED
    await expect_no_write(app, "Ready")
    await app.install({"renamed": ALL_FUNCTIONS, "web": RESTARTING_WEB})
    assert await app.passwords() | {"login": ""} == before | {"login": ""}


async def edited_while_stopped(app: App) -> Steps:
    await app.install({"db": db("word")})
    before = await app.passwords()
    yield Stage.STOPPED
    await app.deploy({"db": db("inserted", "word")})
    yield Stage.UPGRADED
    await app.until_state("Ready")
    after = await app.passwords()
    assert after["word"] == before["word"] != after["inserted"]


async def in_pre_hook(app: App) -> Steps:
    await app.install({"db": db("word"), "web": web(1)})
    before = await app.passwords()
    await app.deploy({"db": db("word", "added"), "web": web(2), "hook": hook("pre-upgrade,pre-delete")})
    await app.until_exists("Job", "hook")
    yield Stage.UPGRADED
    await expect_no_write(app, "Processing")
    await app.finish("Job", "hook")
    await app.until_state("Ready")
    assert "ADDED hook" not in app.writes
    assert before.items() < (await app.passwords()).items()


async def in_wave(app: App) -> Steps:
    await app.install({"db": db("word"), "web": web(1)})
    late = config_map("NAME-late", text="{{ randAlpha 9 }}")
    waves = {"patches": [wave_patch(1, kind="ConfigMap")]}
    await app.deploy({"db": db("word", "added"), "web": web(2, "never"), "late": late}, postBuild=waves)
    await app.until_state("Processing", f"{app.name}-web")
    before = await app.passwords()
    assert "added" in before
    yield Stage.UPGRADED
    await expect_no_write(app, "Processing")
    await app.finish("Deployment", "web")
    await app.until_state("Ready")
    assert "ADDED late" in app.writes
    await expect_edit_keeps(app, before, late=late)


async def begin_rollback(app: App, takes: str) -> dict[str, str]:
    """Requests a rollback to a version whose hook takes this time. Returns the passwords of that version."""
    await app.install({"db": db("word"), "web": web(1), "hook": hook("post-rollback", takes)}, rollback=HISTORY)
    passwords = await app.passwords()
    await app.install({"db": db("word", "added"), "web": web(2)}, rollback=HISTORY)
    await app.user.annotate("Component", app.name, {ROLLBACK: "1"})
    await app.until_exists("Job", "hook")
    return passwords


async def in_rollback(app: App) -> Steps:
    before = await begin_rollback(app, takes="never")
    yield Stage.UPGRADED
    await expect_no_write(app, "Processing")
    await app.finish("Job", "hook")
    await app.until_state("Pending/RolledBack")
    await expect_edit_keeps(app, before, "added")


async def after_rollback(app: App) -> Steps:
    before = await begin_rollback(app, takes="0s")
    await app.until_state("Pending/RolledBack")
    yield Stage.UPGRADED
    await expect_no_write(app, "Pending/RolledBack")
    await expect_edit_keeps(app, before, "added")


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


async def after_takeover(app: App) -> Steps:
    await take_over(app)
    assert (await app.status())["operation"]["takeover"]["values"]
    yield Stage.UPGRADED
    await expect_no_write(app, "Ready")
    await app.user.delete("Secret", f"{app.name}-db")
    await expect_edit_keeps(app, {"word": "madeByHelm12"})


async def block_by_longer_password(app: App) -> str:
    await app.install({"db": db("word")})
    await app.deploy({"db": db(word="randAlphaNum 30")})
    return await app.until_asked("new-passwords")


async def block_by_existing_secret(app: App) -> str:
    await app.user.apply(secret(f"{app.name}-db", word="from a backup"))
    await app.deploy({"db": db("word")}, adoptionPolicy="Always")
    return await app.until_asked("new-key")


async def block_by_lost_password_of_helm(app: App) -> str:
    await take_over(app)
    await app.user.patch("Secret", f"{app.name}-db", {"data": {"word": None, "other": "YQ=="}})
    await app.deploy({"db": db("word"), "web": web(1)}, values={"n": 1})
    return await app.until_asked("helm-passwords")


async def block_by_other_key(app: App) -> str:
    await app.install({"db": db("word")})
    await app.user.patch("Secret", KEY_SECRET, {"data": secret("", key="x" * 32)["data"]}, NAMESPACE)
    await app.deploy({"db": db("word"), "web": web(1)})
    return await app.until_asked("new-key")


async def blocked(app: App, block, confirms_first: bool, can_keep: bool = False) -> Steps:
    """The confirmation that the release has asked for is given before or after the operator's upgrade.

    With `can_keep`, the checkout keeps the live password, although the user has agreed to lose it.
    """
    confirmation = await block(app)
    before = await app.passwords()
    if confirms_first:
        yield Stage.STOPPED
        await app.confirm(confirmation)
    yield Stage.UPGRADED
    if not confirms_first:
        await app.until_reconciled()
        await app.until_state("Error")
        assert app.writes == []
        await app.confirm(confirmation)
    await app.until(lambda status: status["state"] == "Ready")
    assert ((await app.passwords())["word"] == before.get("word")) is can_keep


async def blocked_by_moved_call(app: App) -> Steps:
    """The checkout needs no confirmation for this upgrade."""
    await app.install({"db": db("word")})
    before = await app.passwords()
    await app.deploy({"db": db("inserted", "word")})
    await app.until_asked("new-passwords")
    yield Stage.UPGRADED
    await app.until_state("Ready")
    after = await app.passwords()
    assert after["word"] == before["word"] != after["inserted"]


async def confirmed_and_in_pre_hook(app: App) -> Steps:
    await app.install({"db": db("word")})
    await app.deploy({"db": db(word="randAlphaNum 30"), "hook": hook("pre-upgrade")})
    await app.confirm(await app.until_asked("new-passwords"))
    await app.until_exists("Job", "hook")
    yield Stage.UPGRADED
    await expect_no_write(app, "Processing")
    await app.finish("Job", "hook")
    await app.until_state("Ready")
    assert len((await app.passwords())["word"]) == 30


async def with_delete_hook(app: App, deletes_first: bool) -> Steps:
    await app.install({"db": db("word"), "hook": hook("pre-delete", "0s")})
    old_secret = legacy_hooks_secret_name((await app.user.live("Component", app.name))["metadata"]["uid"])
    assert await app.user.get("Secret", old_secret)
    if deletes_first:
        yield Stage.STOPPED
        await app.delete()
    yield Stage.UPGRADED
    if not deletes_first:
        await expect_no_write(app, "Ready")
        await app.delete()
    await app.until_deleted()
    assert app.writes.index("ADDED hook") < app.writes.index("DELETED db")
    for name in (old_secret, release_secret_name(app.name)):
        await app.user.until_gone("Secret", name)


async def test_an_upgrade_of_the_operator_changes_no_password_and_writes_nothing(release, checkout, tmp_path):
    scenarios = {
        "resting": at_rest,
        "edited": edited_while_stopped,
        "migrating": in_pre_hook,
        "waiting": in_wave,
        "returning": in_rollback,
        "returned": after_rollback,
        "taken": after_takeover,
        "moved": blocked_by_moved_call,
        "confirmed": confirmed_and_in_pre_hook,
    }
    blocks = {"longer": block_by_longer_password, "existing": block_by_existing_secret}
    blocks["helm"] = block_by_lost_password_of_helm
    for moment, is_first in (("before", True), ("after", False)):
        scenarios[f"deleted-{moment}"] = partial(with_delete_hook, deletes_first=is_first)
        for name, block in blocks.items():
            scenarios[f"{name}-{moment}"] = partial(blocked, block=block, confirms_first=is_first)
    await run_scenarios(scenarios, release, checkout, tmp_path)


@pytest.mark.parametrize("confirms_first", [True, False])
async def test_the_confirmation_of_another_key_outlasts_the_upgrade(release, checkout, tmp_path, confirms_first):
    """All Components share the key, so this scenario needs a cluster of its own."""
    scenario = partial(blocked, block=block_by_other_key, confirms_first=confirms_first, can_keep=True)
    await run_scenarios({"app": scenario}, release, checkout, tmp_path)


async def with_stored_seeds(app: App, template: str) -> Steps:
    """The seeds no longer follow from the positions of their calls."""
    await app.install({"db": db("word")})
    await app.install({"renamed": template})
    before = await app.passwords()
    yield Stage.UPGRADED
    await expect_no_write(app, "Ready")
    await app.install({"renamed": template + "  more: text\n"})
    assert before.items() < (await app.passwords()).items()


async def block_by_edit(app: App, template: str) -> str:
    await app.install({"db": db("word", "old")})
    await app.deploy({"db": template})
    return await app.until_asked("new-passwords")


async def test_the_passwords_and_the_questions_of_the_latest_release_stay_valid(checkout, home, tmp_path_factory):
    root = extract_release(LATEST_RELEASE, tmp_path_factory.mktemp("latest"), ".", ":!tests")
    token = '{{ define "hex" }}{{ range until 64 }}{{ randInt 0 16 | printf "%x" }}{{ end }}{{ end }}\n'
    tokens = token + db("word", first='include "hex" .', second='include "hex" .')
    scenarios = {
        "resting": partial(with_stored_seeds, template=ALL_FUNCTIONS),
        "tokens": partial(with_stored_seeds, template=tokens),
        "confirmed": confirmed_and_in_pre_hook,
        "returned": after_rollback,
    }
    edits = {"longer": db("old", word="randAlphaNum 30"), "other": db("old", word="uuidv4"), "user": db("word", "new")}
    for name, template in edits.items():
        block = partial(block_by_edit, template=template)
        scenarios[name] = partial(blocked, block=block, confirms_first=False, can_keep=name == "user")
    await run_scenarios(scenarios, Tree(root, home), checkout, tmp_path_factory.mktemp("cluster"))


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
    await app.install({"db": db("word"), "hook": hook("pre-delete", "0s")})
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
    with_hook = one | {"hook": hook("pre-upgrade", "0s")}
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
