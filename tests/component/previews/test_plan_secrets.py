"""A preview hides whatever depends on a secret input, on both sides of a diff, and shows the rest."""

from __future__ import annotations

import pytest

from hooks.cli.bundles.bundle import PackedFiles, build_bundle
from tests.support.component.commands import Commands, fake_host
from tests.support.component.deploying import deploy
from tests.support.component.plans import plan
from tests.support.component.user import blueprint, component, secret
from tests.support.sops import age_key, encrypted

VALUES_FROM = {"valuesFrom": [{"name": "values"}]}
ENCODINGS = {
    "basic": 'printf "app:%s" $word | b64enc',
    "upper": "$word | upper",
    "hash": "$word | sha256sum",
    "salted": 'htpasswd "app" $word',
    "piece": "$word | substr 1 7 | b32enc",
}


def settings(word: str, color: str = "blue", encodings: dict[str, str] = ENCODINGS, **plain: str) -> dict[str, str]:
    """Returns a chart whose ConfigMap has the result of the expression `word` in each encoding."""
    lines = [f"  {key}: {{{{ {expression} | quote }}}}" for key, expression in encodings.items()]
    lines += [f"  {key}: {text}" for key, text in {"color": color, **plain}.items()]
    head = f"{{{{ $word := {word} }}}}\napiVersion: v1\nkind: ConfigMap\nmetadata: {{name: a}}\ndata:\n"
    return {"Chart.yaml": "{apiVersion: v2, name: app, version: 1.0.0}", "templates/a.yaml": head + "\n".join(lines)}


def with_files(files):
    return blueprint("app") | {"spec": {"files": files}}


async def encoded_values(user) -> list[str]:
    data = (await user.live("ConfigMap", "a"))["data"]
    return [data[key] for key in ENCODINGS if key in data]


def leaks(values: list[str], *texts: str) -> list[str]:
    assert values
    return [value for value in values if any(value in text for text in texts)]


LOOKUP = '(lookup "v1" "Secret" "default" "values").data.word | b64dec'


@pytest.mark.core
@pytest.mark.parametrize(
    ("word", "spec"),
    [
        (".Values.word", VALUES_FROM),
        (".Values.db.word", {"valuesFrom": [{"name": "values", "key": "word", "targetPath": "db.word"}]}),
        (LOOKUP, {}),
    ],
    ids=["values", "target-path", "lookup"],
)
async def test_a_changed_password_is_hidden_in_every_encoding(user, word, spec) -> None:
    await user.apply(secret("values", values="word: old-sesame", word="old-sesame"))
    await user.install_files(settings(word), **spec)
    old = await encoded_values(user)
    change = secret("values", values="word: new-almond", word="new-almond"), with_files(settings(word, "green"))
    output = await plan(user, *change)
    await user.apply(*change)
    await user.until_live("ConfigMap", "a", lambda live: live["data"]["color"] == "green")
    assert leaks([*old, *await encoded_values(user)], output.text, output.json) == []
    assert all(output.says(f"~ data.{key}: (hidden) → (hidden)") for key in ENCODINGS)
    assert output.says("~ data.color: blue → green")


@pytest.mark.quick
@pytest.mark.parametrize("has_release", [True, False])
async def test_the_old_value_is_hidden_if_the_commit_stops_using_the_secret(user, has_release) -> None:
    await user.apply(secret("values", values="word: old-sesame"))
    await user.install_files(settings(".Values.word"), **VALUES_FROM)
    old = await encoded_values(user)
    if not has_release:
        await user.delete("Secret", "component-release-app")
    app = component("app", valuesFrom=[])
    output = await plan(user, app, with_files(settings('""', "green", {}, basic="none")))
    assert leaks(old, output.text, output.json) == []
    assert output.says("~ data.basic: (hidden) → none")
    assert output.says("- data.hash: (hidden)")
    assert output.says(f"~ data.color: {'blue' if has_release else '(hidden)'} → green")


@pytest.mark.core
async def test_a_generated_password_is_hidden_in_a_field_that_gets_it(user) -> None:
    await user.install_files(settings("randAlphaNum 20", encodings={"upper": ENCODINGS["upper"]}))
    files = settings("randAlphaNum 20", "green")
    output = await plan(user, with_files(files))
    await user.apply(with_files(files))
    await user.until_ready(2)
    assert leaks(await encoded_values(user), output.text) == []
    assert (output.says("+ data.basic: (hidden)"), output.says("~ data.color: blue → green")) == (True, True)


@pytest.mark.quick
async def test_all_values_are_hidden_if_the_templates_refuse_other_secrets(user) -> None:
    word = '(ternary .Values.word "" (hasSuffix "sesame" .Values.word) | required "no sesame")'
    await user.apply(secret("values", values="word: old-sesame"))
    await user.install_files(settings(word), **VALUES_FROM)
    output = await plan(user, secret("values", values="word: new-sesame"), with_files(settings(word, "green")))
    assert (output.code, output.says("all values are hidden")) == (0, True)
    assert output.says("~ data.basic: (hidden) → (hidden) ~ data.color: (hidden) → (hidden)")


@pytest.mark.quick
async def test_a_text_keeps_its_other_lines(user) -> None:
    def files(level: str):
        text = f"|\n    host=db\n    level={level}\n    auth={{{{ upper $word | b32enc }}}}\n    end"
        return settings(".Values.word", encodings={}, file=text)

    await user.apply(secret("values", values="word: old-sesame"))
    await user.install_files(files("low"), **VALUES_FROM)
    output = await plan(user, with_files(files("high")))
    assert output.says("host=db - level=low + level=high (hidden)")


@pytest.mark.quick
async def test_a_message_of_the_api_server_does_not_quote_a_derived_value(user) -> None:
    label = 'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a, labels: {a: "{{ .word | b32enc }} !"}}'
    await user.apply(secret("values", values="word: old-sesame"))
    output = await plan(user, blueprint("app", label), component("app", **VALUES_FROM))
    assert (output.code, output.says("(hidden)"), "N5WGILLTMVZWC3LF" in output.text) == (1, True, False)


async def test_a_decrypted_value_is_hidden(user) -> None:
    key = age_key()

    def files(word: str, color: str):
        return settings(".Values.word", color) | {
            "values.yaml": encrypted("values.yaml", f"word: {word}", key).decode()
        }

    await user.apply(secret("keys", **{"a.agekey": key.private.decode()}))
    await user.install_files(files("old-sesame", "blue"), decryption={"secretRef": {"name": "keys"}})
    output = await plan(user, with_files(files("new-almond", "green")))
    assert output.says("~ data.basic: (hidden) → (hidden) ~ data.color: blue → green")


@pytest.mark.core
async def test_a_value_that_is_decrypted_after_the_build_is_hidden(user) -> None:
    key = age_key()

    def files(word: str, color: str):
        text = f"apiVersion: v1\nkind: ConfigMap\nmetadata: {{name: a}}\ndata: {{color: {color}, word: '{word}'}}"
        return {"a.yaml": encrypted("a.yaml", text, key, "--encrypted-regex=^word$").decode()}

    await user.apply(secret("keys", **{"a.agekey": key.private.decode()}))
    spec = {"decryption": {"secretRef": {"name": "keys"}}, "postBuild": {"syntax": "Flux"}}
    await user.install_files(files("12", "blue"), **spec)
    output = await plan(user, with_files(files("47", "green")))
    assert output.says("~ data.color: blue → green ~ data.word: (hidden) → (hidden)")


@pytest.mark.core
async def test_the_preview_of_a_rollback_hides_the_secret_fields_of_both_revisions(user) -> None:
    await user.apply(secret("values", values="word: old-sesame"))
    await user.install_files(settings(".Values.word"), rollback={"history": 3}, **VALUES_FROM)
    old = await encoded_values(user)
    await user.apply(with_files(settings(".Values.word", "green", {"other": "$word | b32enc"}, basic="none")))
    await user.until_ready(2)
    text = await Commands(user, fake_host())("component rollback app --dry-run")
    assert leaks([*old, (await user.live("ConfigMap", "a"))["data"]["other"]], text) == []
    assert ("~ data.color: green → blue" in text, "~ data.basic: (hidden) → (hidden)" in text) == (True, True)


async def test_a_sensitive_file_of_deploy_is_hidden(user, capsys) -> None:
    def packed(word: str, color: str) -> PackedFiles:
        files = settings('.Files.Get "db.key"', color) | {"db.key": word}
        return PackedFiles("a chart", {name: text.encode() for name, text in files.items()})

    await deploy(user, packed("old-sesame", "blue"))
    bundle = build_bundle("app", packed("new-almond", "green"), {}, secret_paths=["db.key"])
    output = await plan(user, bundle.secret(None), *bundle.objects(None))
    assert output.says("~ data.basic: (hidden) → (hidden) ~ data.color: blue → green")
