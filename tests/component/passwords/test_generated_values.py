"""A generated value stays with the place where it is used. Where that is unclear, the upgrade asks."""

from __future__ import annotations

import asyncio
import re
from base64 import b64decode, b64encode

import pytest
import yaml

from hooks.component.model.names import ROLLBACK
from hooks.component.render.generated import keeping
from tests.support.component.app import AppUser, confirm_as_advised
from tests.support.component.password_charts import (
    CERTIFICATE_KEY,
    EDITS,
    QUESTIONS,
    WORD,
    json_list,
    keys,
    looked_up,
    loop,
    numbered_secrets,
    parallel_lists,
    secret_with,
    services,
    text,
    yaml_list,
)
from tests.support.component.user import config_map, secret
from tests.support.rendering import chart


async def data(user: AppUser, name: str = "db") -> dict[str, str]:
    return {key: b64decode(value).decode() for key, value in (await user.live("Secret", name))["data"].items()}


async def upgrade(user: AppUser, old: dict | str, new: dict | str) -> tuple[dict[str, str], dict[str, str]]:
    """Returns the data of the Secret before and after. The operator restarts in between, so that no cache helps."""
    old, new = (chart(db=one) if isinstance(one, str) else one for one in (old, new))
    await user.install_files(old)
    before = await data(user)
    await user.restart_hooks()
    await user.install_files(new, as_revision=2)
    return before, await data(user)


@pytest.mark.parametrize("edit", EDITS)
async def test_a_value_stays_with_its_key_and_no_other_key_gets_it(user, edit) -> None:
    before, after = await upgrade(user, *EDITS[edit])
    assert all(after[key] == before[key] for key in before.keys() & after.keys())
    assert all(after[key] not in before.values() for key in after.keys() - before.keys())


@pytest.mark.core
@pytest.mark.parametrize("is_added", [True, False])
async def test_the_values_stay_when_a_manifest_begins_or_ceases_to_name_its_namespace(user, is_added) -> None:
    without = loop("word", "other") + keys("word", "other", value=CERTIFICATE_KEY, name="tls")
    versions = without, without.replace("metadata: {", "metadata: {namespace: {{ .Release.Namespace }}, ")
    before, after = await upgrade(user, *(versions if is_added else versions[::-1]))
    assert after == before


@pytest.mark.core
async def test_a_value_stays_while_the_text_around_it_changes(user) -> None:
    old = text("url=postgres://shop:{{ randAlpha 9 }}@db", "id={{ uuidv4 }}")
    new = text(
        "first={{ randAlpha 9 }}",
        "log=debug id={{ uuidv4 }} more={{ uuidv4 }}",
        "url=postgres://shop:{{ randAlpha 9 }}@pool",
    )
    before, after = await upgrade(user, old, new)
    password, token = re.search(r"shop:(\w+)@db\nid=(\S+)", before["word"]).groups()
    assert f"id={token} more=" in after["word"]
    assert f"shop:{password}@pool" in after["word"]
    assert after["word"].count(password) == after["word"].count(token) == 1


@pytest.mark.parametrize(
    "lines",
    [
        ("- name: {{ . }}", "  password: {{ randAlpha 9 }}"),
        ("- password: {{ randAlpha 9 }}", "  name: {{ . }}"),
        ("[{{ . }}]", "password: {{ randAlpha 9 }}"),
        ("user {{ . }}", "password: {{ randAlpha 9 }}"),
    ],
    ids=["list", "list with the name last", "sections", "plain lines"],
)
async def test_users_in_one_file_keep_their_passwords_when_they_are_reordered(user, lines) -> None:
    def users(names: str) -> str:
        return text(f"{{{{- range list {names} }}}}", *lines, "{{- end }}")

    before, after = await upgrade(user, users('"ann" "bob"'), users('"new" "bob" "ann"'))
    (ann, bob), (new, *others) = (re.findall(r"password: (\w+)", one["word"]) for one in (before, after))
    assert others == [bob, ann]
    assert new not in others


async def test_a_second_line_with_the_same_label_needs_no_confirmation(user) -> None:
    before, after = await upgrade(user, *(text(*["key={{ randAlpha 9 }}"] * count) for count in (1, 2)))
    assert after["word"].startswith(before["word"])


@pytest.mark.parametrize(("key", "name"), [("password", "login"), ("db-password", "db")])
async def test_a_value_follows_a_renamed_secret_or_key(user, key, name) -> None:
    await user.install_files(chart(db=keys("password")))
    before = await data(user)
    await user.install_files(chart(db=keys(key, name=name)), as_revision=2)
    assert await data(user, name) == {key: before["password"]}


async def test_a_revert_brings_back_the_password_of_a_removed_user(user) -> None:
    before, _ = await upgrade(user, loop("other", "word"), loop("word"))
    await user.install_files(chart(db=loop("word", "new", "other")), as_revision=3)
    assert before.items() < (await data(user)).items()


@pytest.mark.parametrize("edit", QUESTIONS)
async def test_an_ambiguous_upgrade_asks_and_then_reuses_no_value(user, edit) -> None:
    *templates, cause = QUESTIONS[edit]
    old, new = (chart(db=one) if isinstance(one, str) else one for one in templates)
    await user.install_files(old)
    before = await data(user)
    await user.deploy_files(new)
    message = await user.until_status("Error", cause)
    assert await data(user) == before
    await confirm_as_advised(user, message)
    await user.until_status("Ready")
    guest = await data(user, "guest") if "Secret of" in edit else await data(user)
    assert not {guest.get("guest"), guest.get("password")} & set(before.values())


async def test_a_config_map_is_protected_like_a_secret(user) -> None:
    await user.install(config_map("a", text="id={{ randAlpha 9 }}"))
    await user.deploy(config_map("a", text="log=debug id={{ randAlpha 10 }}"))
    await user.until_status("Error", "would generate another value for text in ConfigMap default/a")


async def test_a_chart_that_fails_with_other_random_values_does_not_change_a_hashed_password(user) -> None:
    """The places are found with other seeds. Here, only the real seed passes the template's check."""
    first, hashed = "  first: {{ $first := randAlpha 9 }}{{ $first }}", "  word: a{{ randAlpha 20 | sha256sum }}"
    await user.install(secret_with("stringData:", first, hashed))
    check = f'{{{{ if ne $first "{(await data(user))["first"]}" }}}}{{{{ fail "unexpected value" }}}}{{{{ end }}}}'
    await user.deploy(secret_with("stringData:", first, check, "  a: {{ randAlpha 5 }}", hashed))
    await user.until_status("Error", "would generate another value for word in Secret default/db")


async def test_hashes_certificates_and_checksums_follow_their_arguments(user) -> None:
    def template(name: str) -> str:
        values = {
            "word": "$word",
            "hash": f'htpasswd "admin" "{name}"',
            "pem": f'(genSelfSignedCert "db" nil (list "{name}") 9).Cert',
            "sum": f'cat $word "{name}" | sha256sum',
        }
        lines = (f"  {key}: {{{{ {value} | quote }}}}" for key, value in values.items())
        return "{{ $word := randAlpha 9 }}\n" + secret_with("stringData:", *lines)

    before, after = await upgrade(user, template("old"), template("new"))
    assert [key for key in before if before[key] == after[key]] == ["word"]


async def test_without_a_table_a_new_user_does_not_get_the_password_that_a_lookup_keeps(user) -> None:
    await user.install_files(chart(db=looked_up("word")))
    await user.forget_release()
    await user.install_files(chart(db=looked_up("word", "guest")), as_revision=2)
    assert len(set((await data(user)).values())) == 2


async def test_a_lost_release_changes_no_value_whose_call_has_moved(user) -> None:
    _, before = await upgrade(user, keys("word"), keys("other", "word"))
    await user.delete("Secret", "component-release-app")
    await user.install_files(chart(db=keys("other", "word", "third")), as_revision=3)
    assert before.items() < (await data(user)).items()
    assert len(set((await data(user)).values())) == 3
    assert await user.events(reason="ReleaseLost")


async def passwords_by_user(user: AppUser) -> dict[str, str]:
    found = {}
    for name in (live["metadata"]["name"] for live in await user.list_secrets()):
        values = await data(user, name) if name.startswith("db") else {}
        if "username" in values:
            found[values["username"]] = values["password"]
        elif "client-users" in values:
            found |= zip(values["client-users"].split(","), values["client-passwords"].split(","), strict=True)
        elif values:
            found |= {item["name"]: item["password"] for item in yaml.safe_load(next(iter(values.values())))}
    return found


@pytest.mark.parametrize("form", [numbered_secrets, parallel_lists, json_list, yaml_list])
async def test_a_password_follows_the_name_next_to_it(user, form) -> None:
    known: dict[str, str] = {}
    for revision, names in enumerate(("ann bob", "new ann bob", "bob new ann", "new ann"), 1):
        await user.install_files(chart(db=form(names)), as_revision=revision)
        found = await passwords_by_user(user)
        known = found | known
        assert found == {name: known[name] for name in names.split()}
    assert len(set(known.values())) == 3
    await user.deploy_files(chart(db=form("eve ann")))
    await user.until_status("Error", "If that is the same user under a new name")


@pytest.mark.parametrize("names", ["new ann bob", "bob ann"])
async def test_the_passwords_in_one_file_are_recovered_after_the_loss_of_the_release(user, names) -> None:
    for revision, current in enumerate(("ann bob", names), 1):
        await user.install_files(chart(db=yaml_list(current)), as_revision=revision)
    before = await passwords_by_user(user)
    await user.delete("Secret", "component-release-app")
    await user.install_files(chart(db=yaml_list(names)), as_revision=3, values={"n": 1})
    assert await passwords_by_user(user) == before


async def test_a_value_from_a_shared_helper_follows_a_key_in_another_spelling(user) -> None:
    def files(key: str) -> dict[str, str]:
        secret = secret_with("stringData:", *(f'  {name}: {{{{ include "word" . }}}}' for name in ("other", key)))
        return chart(db='{{ define "word" }}{{ randAlpha 9 }}{{ end }}\n' + secret)

    before, after = await upgrade(user, files("session-key"), files("SESSION_KEY"))
    assert after == {"other": before["other"], "SESSION_KEY": before["session-key"]}


@pytest.mark.core
async def test_a_service_does_not_get_the_password_of_another_one_with_the_same_user(user) -> None:
    await user.install_files(services("db"))
    before = await data(user)
    await user.deploy_files(services("dashboard"))
    message = await user.until_status("Error", "would drop the generated value of password in Secret default/db")
    assert await data(user) == before
    await confirm_as_advised(user, message)
    await user.until_gone("Secret", "db")
    await user.deploy_files(services("db", "dashboard"))
    await user.until_live("Secret", "db", bool)
    assert await data(user) == before != await data(user, "dashboard")


@pytest.mark.quick
async def test_a_wrong_match_stops_the_upgrade(user, monkeypatch) -> None:
    await user.install_files(services("db", "cache"))
    before = await data(user)
    monkeypatch.setattr(
        keeping, "match_calls", lambda layout, *_: dict(zip(layout.new, reversed(layout.new), strict=True))
    )
    await user.deploy_files(services("db", "cache"), values={"n": 2})
    await user.until_status("Error", "would give the generated value of")
    assert await data(user) == before


@pytest.mark.core
@pytest.mark.parametrize("has_moved", [True, False])
async def test_a_password_that_is_lost_together_with_the_release_returns_or_needs_a_confirmation(
    user, has_moved
) -> None:
    _, before = await upgrade(user, keys("word"), keys("other", "word") if has_moved else keys("word", "other"))
    for name in ("component-release-app", "db"):
        await user.delete("Secret", name)
    await user.annotate("Component", "app", {"example.com/note": "starts a pass"})
    if has_moved:
        message = await user.until_status("Error", "component-release-app is missing or damaged")
        assert await user.get("Secret", "db") is None
        await confirm_as_advised(user, message)
    await user.until_live("Secret", "db", bool)
    assert has_moved or await data(user) == before


@pytest.mark.quick
@pytest.mark.parametrize("is_generated_first", [True, False])
async def test_an_upgrade_that_drops_a_lookup_asks_about_the_password_that_it_has_kept(
    user, is_generated_first
) -> None:
    if not is_generated_first:
        await user.apply(secret("db", word="set by hand"))
    await user.install_files(chart(db=looked_up("word")), requeueInterval="5s")
    await user.patch("Secret", "db", {"data": {"word": b64encode(b"set by hand").decode()}})
    await asyncio.sleep(8)
    await user.deploy_files(chart(db=keys("word")))
    await user.until_status("Error", "would generate another value for word in Secret default/db")
    assert await data(user) == {"word": "set by hand"}


@pytest.mark.quick
async def test_supplying_a_password_and_reverting_that_needs_no_confirmation(user) -> None:
    files = chart(db=keys("word", value=f".Values.word | default ({WORD})"))
    words = []
    for revision, supplied in enumerate(("", "supplied", ""), 1):
        await user.install_files(files, as_revision=revision, values={"word": supplied})
        words.append((await data(user))["word"])
    assert words == [words[0], "supplied", words[0]]


@pytest.mark.core
async def test_a_confirmation_does_not_cover_the_next_change(user) -> None:
    await user.install(keys("word"))
    await user.deploy(keys("word", value="randAlpha 10"))
    await confirm_as_advised(user, await user.until_status("Error"))
    await user.until_status("Ready")
    await user.set_manifests(keys("word", value="randAlpha 11"))
    await user.until_status("Error", "the arguments of its random function")


@pytest.mark.core
async def test_the_revert_of_a_longer_password_needs_no_confirmation_after_a_rollback(user) -> None:
    history = {"history": 3, "automatic": False}
    short, long = (keys("admin-password", value=f"randAlpha {length}") + "  user: admin\n" for length in (9, 20))
    await user.install(short, rollback=history)
    before = await data(user)
    await user.set_manifests(long)
    await confirm_as_advised(user, await user.until_status("Error", "for admin-password in Secret default/db"))
    await user.until_status("Ready")
    await user.annotate("Component", "app", {ROLLBACK: "1"})
    await user.until_status("Pending/RolledBack")
    await user.set_manifests(short, config_map("more"))
    await user.until_status("Ready")
    assert await data(user) == before
