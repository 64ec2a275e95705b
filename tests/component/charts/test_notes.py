"""`deploy` and `notes` print a chart's notes, which never enter a status or an Event."""

from __future__ import annotations

import json
from base64 import b64decode

import pytest

from hooks.cli.bundles.bundle import PackedFiles
from hooks.cli.objects.object_client import CommandError
from tests.support.component.commands import Commands
from tests.support.component.deploying import deploy
from tests.support.component.user import config_map
from tests.support.rendering import chart

SECRET = "apiVersion: v1\nkind: Secret\nmetadata: {name: db}\nstringData: {word: {{ .Values.word | b64dec }} }\n"
FILES = chart(db=SECRET) | {"templates/NOTES.txt": "Log in with\n\x1b[2J  {{ .Values.word | b64dec }}\n"}
WORD = "aHVudGVyMg=="
NOTES = "Log in with\n  hunter2\n"


def packed(files: dict[str, str]) -> PackedFiles:
    return PackedFiles("chart", {path: text.encode() for path, text in files.items()})


async def test_deploy_prints_the_notes_and_a_command_shows_them_later(cluster, user, capsys) -> None:
    assert await deploy(user, packed(FILES), "--set", f"word={WORD}") == 0
    output = capsys.readouterr().out
    assert f"NOTES:\n{NOTES}" in output
    assert output.splitlines()[-1].startswith("Ready")
    assert await Commands(user)("component notes app") == NOTES
    events = await cluster.list(await user._resource("Event"))
    assert b64decode(WORD).decode() not in json.dumps([await user.status(), events])
    assert await deploy(user, packed(FILES), "--set", f"word={WORD}", "--hide-notes") == 0
    assert "hunter2" not in capsys.readouterr().out


async def test_the_command_says_why_it_has_no_notes(user) -> None:
    kubectl = Commands(user)
    await user.install_files(chart(a=config_map("a")))
    assert "has no notes" in await kubectl("component notes app")
    kubectl.forbidden = ("/secrets/",)
    with pytest.raises(CommandError, match="cannot read the chart's notes"):
        await kubectl("component notes app")


@pytest.mark.parametrize(
    "template",
    [SECRET.replace("name: db", "name: db, namespace: other"), '{{ $_ := lookup "v1" "Secret" "other" "db" }}'],
)
async def test_notes_that_could_reveal_a_secret_of_another_namespace_are_not_stored(user, template) -> None:
    await user.install_files(FILES | chart(other=template), values={"word": WORD})
    with pytest.raises(CommandError, match="could reveal Secrets of another Namespace"):
        await Commands(user)("component notes app")
    assert "notes" not in (await user.live("Secret", "component-release-app"))["data"]
