"""A change after which no template generates a password asks first, unless the user supplies the new one."""

from __future__ import annotations

import asyncio
import json
from base64 import b64decode

import pytest

from hooks.component.render.files import CONFIG_FILE
from tests.support.component.app import AppUser, confirm_as_advised
from tests.support.component.plans import plan
from tests.support.component.user import component, secret

QUESTION = "would replace the generated value of password in Secret default/db"
RANDOM = "{{ randAlphaNum 24 }}"


def database(text: str) -> str:
    return f"apiVersion: v1\nkind: Secret\nmetadata: {{name: db}}\nstringData:\n  password: {json.dumps(text)}\n"


def generator(text: str) -> dict[str, str]:
    return {"kustomization.yaml": "secretGenerator: [{name: db, envs: [env]}]", "env": f"password={text}"}


async def passwords(user: AppUser) -> list[str]:
    found = (item for item in await user.list_secrets() if item["metadata"]["name"].startswith("db"))
    return [b64decode(item["data"]["password"]).decode() for item in found]


def other_path(old: str, new: str):
    files = {"a/db.yaml": database(old), "b/db.yaml": database(new)}
    return (files, {"path": "a"}), (files, {"path": "b"})


def setting(files: dict[str, str], **spec):
    return (files, {}), (files, spec)


PLAIN = {"db.yaml": database(RANDOM)}
UNRENDERED = {
    "profile": setting(PLAIN, profile="recommended-v1"),
    "transformed": setting({"db.yaml": database("{{ randAlpha 9 | sha256sum }}")}, skipTemplates=True),
    "variable": setting({"db.yaml": "# {{ $word := randAlpha 9 }}\n" + database("{{ $word }}")}, skipTemplates=True),
    "generator": setting(generator(RANDOM), skipTemplates=True),
    "suffix": ((PLAIN, {}), (PLAIN | {CONFIG_FILE: "templateSuffix: .tpl"}, {})),
}
CHANGES = {
    "path": other_path(RANDOM, "changeme"),
    "encoded": other_path("{{ randAlpha 9 | b64enc }}", "changeme"),
    "emptied": other_path(RANDOM, ""),
    "URL": other_path(f"postgres://shop:{RANDOM}@db", "postgres://test:example@db"),
    "line": other_path(f"user=shop\nword={RANDOM}\n", "user=shop\nword=changeme\n"),
}
QUICK = ("variable", "path")


def each_of(changes):
    cases = [pytest.param(name, marks=[pytest.mark.quick] if name in QUICK else []) for name in changes]
    return pytest.mark.parametrize("change", cases)


@each_of(UNRENDERED)
async def test_no_confirmation_makes_the_text_of_a_template_the_password(user, change) -> None:
    (files, spec), (new_files, new_spec) = UNRENDERED[change]
    await user.install_files(files, **spec)
    before = await passwords(user)
    await user.deploy_files(new_files, **new_spec)
    message = await user.until_status("Error", "the text of a template that is not rendered " + QUESTION)
    assert "new-passwords" not in message
    assert await passwords(user) == before


@each_of(CHANGES)
async def test_the_password_is_kept_until_the_user_confirms(user, change) -> None:
    (files, spec), (new_files, new_spec) = CHANGES[change]
    await user.install_files(files, **spec)
    before = await passwords(user)
    await user.deploy_files(new_files, **new_spec)
    message = await user.until_status("Error", QUESTION)
    await asyncio.sleep(60)
    assert await passwords(user) == before
    await confirm_as_advised(user, message)
    await user.until_status("Ready")
    assert set(await passwords(user)) - set(before)


async def test_a_plan_names_the_refusal_and_undoing_the_change_ends_it(user) -> None:
    await user.install_files(PLAIN)
    before = await passwords(user)
    assert (await plan(user, component("app", profile="recommended-v1"))).says(QUESTION)
    await user.deploy_files(PLAIN, profile="recommended-v1")
    await user.until_status("Error", QUESTION)
    await user.deploy_files(PLAIN, profile="recommended-v1", skipTemplates=False)
    await user.until_status("Ready")
    assert await passwords(user) == before


@pytest.mark.parametrize(
    ("text", "spec"),
    [
        pytest.param("url={{ .word }};", {"values": {"word": "mine"}}, marks=pytest.mark.quick),
        ("url=${WORD};", {"postBuild": {"substitute": {"WORD": "mine"}}}),
        ("url={{ (lookup `v1` `Secret` `default` `own`).data.word | b64dec }};", {}),
    ],
)
async def test_a_supplied_password_needs_no_confirmation(user, text, spec) -> None:
    await user.apply(secret("own", word="mine"))
    await user.install(database(f"url={RANDOM};"), **spec)
    await user.install(database(text), as_revision=2, **spec)
    assert await passwords(user) == ["url=mine;"]


@pytest.mark.quick
async def test_a_removed_line_and_a_later_edit_of_a_written_password_need_no_confirmation(user) -> None:
    await user.install(database(f"user=shop\nword={RANDOM}\n"))
    await user.install(database("user=shop\n"), as_revision=2)
    await user.install(database("user=shop\nword=first\n"), as_revision=3)
    await user.install(database("user=shop\nword=second\n"), as_revision=4)
