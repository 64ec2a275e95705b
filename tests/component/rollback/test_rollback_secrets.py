"""A rollback keeps the current passwords, and its stored revisions show nobody the Secrets of another Namespace."""

from __future__ import annotations

import asyncio
import json
import zlib
from base64 import b64decode
from contextlib import suppress

import pytest

from hooks.component.names import KEY_SECRET
from hooks.component.settings import Settings
from tests.support.component.app import deployment
from tests.support.component.commands import Commands, fake_host
from tests.support.component.rollbacks import WITH_QUICK_ROLLBACK, request_rollback, until_rolled_back
from tests.support.component.user import blueprint, config_map, secret

LOGIN = """
apiVersion: v1
kind: Secret
metadata: {name: login}
stringData:
  password: {{ .Values.password }}
  url: postgres://app:{{ .Values.password }}@{{ .Values.host }}/app
  htpasswd: {{ htpasswd "app" .Values.password }}
  header: Basic {{ printf "app:%s" .Values.password | b64enc }}
"""
HOOK = """
apiVersion: v1
kind: ConfigMap
metadata: {name: undo, annotations: {helm.sh/hook: pre-rollback}}
data: {command: "migrate --password={{ .Values.password }}"}
"""
KEPT = "The current passwords from the Secrets in the spec are kept in"


def chart_of(*templates: str) -> dict[str, str]:
    files = {f"templates/{number}.yaml": text for number, text in enumerate(templates)}
    return files | {"Chart.yaml": "{apiVersion: v2, name: app, version: 1.0.0}"}


async def data_of(user, name: str, namespace: str = "default") -> dict[str, str]:
    return {key: b64decode(text).decode() for key, text in (await user.live("Secret", name, namespace))["data"].items()}


@pytest.mark.core
async def test_a_requested_rollback_keeps_the_password_in_all_forms_and_undoes_the_rest(user) -> None:
    await user.apply(secret("values", values="{password: old-sesame, host: old-host}"))
    await user.install_files(chart_of(LOGIN, HOOK), valuesFrom=[{"name": "values"}], **WITH_QUICK_ROLLBACK)
    padding = " " * 300_000  # the size of the Secret does not matter
    await user.apply(secret("values", values="{password: new-example, host: new-host}" + padding))
    await user.until_ready(2)
    expected = await data_of(user, "login") | {"url": "postgres://app:new-example@old-host/app"}

    text = " ".join((await Commands(user, fake_host())("component rollback app")).split())
    assert text.count(f"{KEPT} Secret login, ConfigMap undo") == 2, "in the preview and in the result"
    assert ("data.url" in text, "data.password" in text) == (True, False)
    assert await data_of(user, "login") == expected
    assert (await user.live("ConfigMap", "undo"))["data"] == {"command": "migrate --password=new-example"}

    await user.delete("Secret", "values")
    await asyncio.sleep(700)
    assert await data_of(user, "login") == expected


@pytest.mark.core
async def test_a_rotated_password_does_not_end_a_requested_rollback_but_another_value_does(user) -> None:
    await user.apply(secret("values", values="{password: first-sesame, host: db}"))
    versions = [chart_of(LOGIN, config_map("page", text=text)) for text in ("good", "bad")]
    await user.install_files(versions[0], valuesFrom=[{"name": "values"}], **WITH_QUICK_ROLLBACK)
    await user.deploy_files(versions[1], valuesFrom=[{"name": "values"}], **WITH_QUICK_ROLLBACK)
    await user.until_ready(2)
    await request_rollback(user, "1")
    await until_rolled_back(user, state="Pending")

    for password, host, page in (
        ("second-almond", "db", "good"),
        ("third-walnut", "db", "good"),
        ("last-pecan", "new", "bad"),
    ):
        await user.apply(secret("values", values=f"{{password: {password}, host: {host}}}"))
        await asyncio.sleep(700)
        assert (await data_of(user, "login"))["password"] == password
        assert (await user.live("ConfigMap", "page"))["data"] == {"text": page}


@pytest.mark.core
async def test_a_rollback_keeps_a_password_that_has_moved_to_a_secret_since(user) -> None:
    await user.install_files(chart_of(LOGIN), values={"password": "old-sesame", "host": "db"}, **WITH_QUICK_ROLLBACK)
    await user.apply(secret("values", values="password: new-example"))
    await user.patch("Component", "app", {"spec": {"values": {"password": None}, "valuesFrom": [{"name": "values"}]}})
    await user.until_ready(2)
    await request_rollback(user, "1")
    await until_rolled_back(user, state="Pending")
    assert (await data_of(user, "login"))["url"] == "postgres://app:new-example@db/app"


SETTINGS = """
apiVersion: v1
kind: Secret
metadata: {name: settings}
stringData:
  version: is {{ .Values.version }}
  database.json: {{ dict "url" .Values.jdbc "version" .Values.version | toJson | quote }}
  unknown: pin is {{ .Values.pin }}
  same: text
"""


@pytest.mark.core
async def test_a_rollback_keeps_a_connection_string_and_names_each_key_with_an_older_value(user) -> None:
    url = "jdbc:mysql://db/shop?user=shop&password={}".format
    await user.apply(secret("values", values=f"{{version: one, jdbc: '{url('old-sesame')}', pin: 1}}"))
    await user.install_files(chart_of(SETTINGS), valuesFrom=[{"name": "values"}], **WITH_QUICK_ROLLBACK)
    await user.apply(secret("values", values=f"{{version: two, jdbc: '{url('new-example')}', pin: 2}}"))
    await user.until_ready(2)

    text = " ".join((await Commands(user, fake_host())("component rollback app")).split())
    named = "These keys return to an older value: database.json, unknown, version in Secret default/settings"
    assert text.count(named) == 2, "in the preview and in the result"
    assert json.loads((await data_of(user, "settings"))["database.json"])["url"] == url("new-example")
    await asyncio.sleep(700)
    await user.until_status("Pending", named)


async def test_an_automatic_rollback_keeps_the_password_of_a_variable(user) -> None:
    uses = config_map("a", text="db://app:${DB_PASSWORD}@db")
    await user.apply(secret("variables", DB_PASSWORD="old-sesame"))
    await user.install(uses, postBuild={"substituteFrom": [{"name": "variables"}]}, **WITH_QUICK_ROLLBACK)
    await user.apply(secret("variables", DB_PASSWORD="new-example"), blueprint("app", uses, deployment("web")))
    assert KEPT in await until_rolled_back(user)
    assert (await user.live("ConfigMap", "a"))["data"] == {"text": "db://app:new-example@db"}


def far_secret(word: str, metadata: str = "name: far") -> str:
    return f"apiVersion: v1\nkind: Secret\nmetadata: {{namespace: blue, {metadata}}}\nstringData: {{word: {word}}}"


async def readable_text(user) -> str:
    """Returns all that a reader of the Secrets in the Component's Namespace can see."""
    texts = []
    for stored in (await user.client.get("/api/v1/namespaces/default/secrets")).json()["items"]:
        for part in map(b64decode, stored["data"].values()):
            with suppress(zlib.error):
                part = zlib.decompress(part)  # noqa: PLW2901 - the same part
            texts.append(part.decode(errors="replace"))
    return "".join(texts)


async def install_two_revisions(user) -> None:
    hook = far_secret("sesame-hook", "name: last, annotations: {helm.sh/hook: pre-delete}")
    await user.install_files(chart_of(far_secret("sesame-1"), hook), **WITH_QUICK_ROLLBACK)
    await user.apply(blueprint("app") | {"spec": {"files": chart_of(far_secret("sesame-2"), hook)}})
    await user.until_ready(2)


@pytest.mark.core
async def test_the_secrets_of_another_namespace_are_stored_encrypted_and_still_work(user) -> None:
    await install_two_revisions(user)
    assert "sesame" not in await readable_text(user)
    kubectl = Commands(user, fake_host())
    assert "changed: Secret/far" in await kubectl("component history app")
    assert "~ data.word: (hidden)" in await kubectl("component rollback app --dry-run")

    kubectl.forbidden = (KEY_SECRET,)
    assert "encrypted with the operator's key" in " ".join((await kubectl("component rollback app")).split())
    assert await data_of(user, "far", "blue") == {"word": "sesame-1"}
    assert "sesame" not in await readable_text(user)
    await user.remove()
    assert await data_of(user, "last", "blue") == {"word": "sesame-hook"}


@pytest.mark.quick
async def test_a_secret_that_is_looked_up_in_another_namespace_is_stored_encrypted(user) -> None:
    source = secret("source", word="sesame")
    source["metadata"]["namespace"] = "blue"
    await user.apply({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "blue"}}, source)
    copy = config_map("a", text='{{ (lookup "v1" "Secret" "blue" "source").data.word | b64dec }}')
    await user.install_files(chart_of(copy), **WITH_QUICK_ROLLBACK)
    assert "sesame" not in await readable_text(user)


async def test_without_the_key_a_rollback_is_refused_and_changes_nothing(user) -> None:
    await install_two_revisions(user)
    await user.delete("Secret", KEY_SECRET, Settings().namespace)
    await request_rollback(user, "1")
    await user.until_status("Error", "Revision 1 is encrypted")
    assert await data_of(user, "far", "blue") == {"word": "sesame-2"}
    await request_rollback(user, None)
    await user.until_status("Ready")
