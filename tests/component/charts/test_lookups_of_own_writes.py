"""A chart's lookups miss what the same operation has written, as with Helm, but find what others have changed."""

from __future__ import annotations

import asyncio
import json
import zlib
from base64 import b64decode, b64encode

import pytest
import yaml

from hooks.component.controllers.desired.own_writes import OwnView
from tests.support.component.app import AppUser, deployment
from tests.support.component.user import secret as secret_with
from tests.support.rendering import chart

OFTEN = {"requeueInterval": "5s", "reapplyInterval": "20s"}
FIND_SECRET = '{{- $old := lookup "v1" "Secret" "default" "db" }}\n'
FIND_MAP = '{{- $old := lookup "v1" "ConfigMap" "default" "db" }}\n'
SECRET = "apiVersion: v1\nkind: Secret\nmetadata: {name: db}\n"
CONFIG_MAP = SECRET.replace("Secret", "ConfigMap")
KEPT = FIND_SECRET + SECRET + 'data: {word: {{ dig "data" "word" (randAlphaNum 16 | b64enc) $old | quote }} }\n'
ENCODED_AGAIN = FIND_SECRET + SECRET + 'data: {word: {{ dig "data" "word" "first" $old | b64enc }} }\n'
COUNTER = FIND_MAP + CONFIG_MAP + 'data: {count: "{{ dig "data" "count" "0" $old | add1 }}"}\n'
CHECKSUM = '{{ include (print .Template.BasePath "/db.yaml") . | sha256sum }}'


def web(**annotations: str) -> str:
    item = yaml.safe_load(deployment("web", ready_after="3s"))
    item["spec"]["template"]["metadata"]["annotations"] = {name: name.upper() for name in annotations}
    text = yaml.safe_dump(item)
    for name, template in annotations.items():
        text = text.replace(name.upper(), f"x{template}")
    return text


async def settle(user: AppUser) -> None:
    await asyncio.sleep(30)
    await user.restart_hooks()
    await asyncio.sleep(30)
    await user.until_status("Ready")


async def word(user: AppUser, name: str = "db") -> str:
    return b64decode((await user.live("Secret", name))["data"]["word"]).decode()


async def set_word(user: AppUser, text: str) -> None:
    await user.patch("Secret", "db", {"data": {"word": b64encode(text.encode()).decode()}})
    await settle(user)


async def generation(user: AppUser) -> int:
    return (await user.live("Deployment", "web"))["metadata"]["generation"]


@pytest.mark.parametrize("is_hook", [False, True], ids=["object", "hook"])
async def test_an_installation_rolls_out_once(cluster, user, is_hook) -> None:
    secret = KEPT.replace("name: db}", "name: db, annotations: {helm.sh/hook: pre-install}}") if is_hook else KEPT
    await user.install_files(chart(db=secret, web=web(checksum=CHECKSUM)), requeueInterval="5s")
    await settle(user)
    assert await generation(user) == 1
    cluster.requests.clear()
    await asyncio.sleep(30)
    assert {method for method, _ in cluster.requests} == {"GET"}


async def test_a_deleted_secret_returns_without_a_rollout(user) -> None:
    await user.install_files(chart(db=KEPT, web=web(checksum=CHECKSUM)), requeueInterval="5s")
    before = await word(user)
    await user.delete("Secret", "db")
    await settle(user)
    assert (await word(user), await generation(user)) == (before, 1)


async def test_a_faulty_branch_for_upgrades_does_not_change_the_installed_password(user) -> None:
    await user.install_files(chart(db=ENCODED_AGAIN), **OFTEN)
    await settle(user)
    assert await word(user) == "first"


async def test_a_chart_reads_its_own_write_once_for_each_operation(user) -> None:
    for revision in (1, 2, 3):
        await user.install_files(chart(db=COUNTER), as_revision=revision, values={"n": revision}, **OFTEN)
        await settle(user)
        assert (await user.live("ConfigMap", "db"))["data"] == {"count": str(revision)}
    await user.annotate("Component", "app", {"example.com/note": "starts no operation"})
    await settle(user)
    assert (await user.live("ConfigMap", "db"))["data"] == {"count": "3"}


@pytest.mark.parametrize(
    "value",
    ['dig "spec" "template" "metadata" "annotations" "last" "" $old', "toJson $old | sha256sum"],
    ids=["a field", "the whole object"],
)
async def test_a_workload_that_looks_itself_up_rolls_out_once(user, value) -> None:
    files = chart(web='{{- $old := lookup "apps/v1" "Deployment" "default" "web" }}\n' + web(last=f"{{{{ {value} }}}}"))
    await user.install_files(files, requeueInterval="5s")
    await settle(user)
    assert await generation(user) == 1


async def test_a_list_misses_the_objects_that_the_operation_has_created(user) -> None:
    count = '{{ len (lookup "v1" "ConfigMap" "default" "").items }}'
    await user.install_files(chart(db=CONFIG_MAP, web=web(count=count)), requeueInterval="5s")
    await settle(user)
    assert await generation(user) == 1


async def test_each_password_that_is_set_by_hand_reaches_the_templates(user) -> None:
    await user.install_files(chart(db=KEPT, web=web(checksum=CHECKSUM)), **OFTEN)
    first, checksums = await word(user), set()
    for text in ("rotated", first):
        await set_word(user, text)
        assert await word(user) == text
        checksums.add(json.dumps((await user.live("Deployment", "web"))["spec"]["template"]))
    assert len(checksums) == 2


async def test_a_faulty_chart_does_not_loop_after_a_change_by_hand(user) -> None:
    await user.install_files(chart(db=ENCODED_AGAIN), **OFTEN)
    await set_word(user, "rotated")
    assert await word(user) == b64encode(b"rotated").decode()


async def test_a_key_that_another_controller_adds_reaches_the_templates(user) -> None:
    await user.install_files(chart(db=KEPT, web=FIND_SECRET + web(port='{{ dig "data" "port" "" $old }}')), **OFTEN)
    await user.patch("Secret", "db", {"data": {"port": "ODA="}})
    await user.until_live("Deployment", "web", lambda live: "xODA=" in json.dumps(live))


MOVES = {
    "key": (KEPT.replace("word", "former"), KEPT.replace('dig "data" "word"', 'dig "data" "former"'), "db"),
    "Secret": (KEPT, KEPT.replace("name: db", "name: login"), "login"),
}


@pytest.mark.parametrize("renamed", MOVES)
async def test_a_password_that_an_upgrade_moves_outlasts_its_old_place(user, renamed) -> None:
    before, after, name = MOVES[renamed]
    await user.install_files(chart(db=before), **OFTEN)
    (key,) = (await user.live("Secret", "db"))["data"]
    await user.patch("Secret", "db", {"data": {key: b64encode(b"rotated").decode()}})
    await settle(user)
    await user.install_files(chart(db=after), as_revision=2, **OFTEN)
    await settle(user)
    assert await word(user, name) == "rotated"


async def test_a_chart_may_copy_a_value_from_an_object_that_it_has_just_written(user) -> None:
    secret = SECRET + "stringData: {word: {{ .Values.word }} }\n"
    copy = FIND_SECRET + "{{ if $old }}\n" + SECRET.replace("db", "copy") + "data: {{ toJson $old.data }}\n{{ end }}"
    for revision, text in enumerate(("the-first", "the-second"), 1):
        await user.deploy_files(chart(db=secret, copy=copy), values={"word": text}, **OFTEN)
        await settle(user)
        assert ((await user.status())["revision"], await word(user, "copy")) == (revision, text)


async def test_a_chart_may_wait_for_the_status_of_its_workload(user) -> None:
    ready = '{{ if lookup "apps/v1" "Deployment" "default" "web" | dig "status" "readyReplicas" 0 }}\n'
    await user.install_files(chart(web=web(), later=ready + CONFIG_MAP + "{{ end }}"), **OFTEN)
    await user.until_live("ConfigMap", "db", bool)


async def test_a_folder_of_templates_sees_its_own_writes(user) -> None:
    await user.install(FIND_MAP + CONFIG_MAP + 'data: {exists: "{{ not (empty $old) }}"}\n', **OFTEN)
    await user.until_live("ConfigMap", "db", lambda live: live["data"] == {"exists": "true"})


async def test_the_right_to_write_secrets_cannot_fake_what_a_lookup_finds_of_another_kind(user) -> None:
    for revision in (1, 2):
        await user.install_files(chart(db=COUNTER), as_revision=revision, values={"n": revision}, **OFTEN)
    await settle(user)
    stored = zlib.decompress(b64decode((await user.live("Secret", "component-release-app"))["data"]["values"]))
    forged = stored.replace(b'{"count": "1"}', b'{"count": "50"}')
    assert forged != stored
    await user.patch("Secret", "component-release-app", {"data": {"values": b64encode(zlib.compress(forged)).decode()}})
    await settle(user)
    assert (await user.live("ConfigMap", "db"))["data"] == {"count": "2"}


async def install_with_legacy_password(user: AppUser, otherwise: str) -> None:
    """The chart keeps its own password, or else takes that of the Secret `legacy`."""
    legacy = '{{- $legacy := lookup "v1" "Secret" "default" "legacy" }}\n'
    value = "{{ with or $old $legacy }}{{ .data.word }}{{ else }}{{ " + otherwise + " }}{{ end }}"
    await user.apply(secret_with("legacy", word="of the database"))
    await user.install_files(chart(db=f"{legacy}{FIND_SECRET}{SECRET}data:\n  word: {value}\n"), requeueInterval="5s")


@pytest.mark.parametrize(
    ("otherwise", "new_legacy"),
    [
        pytest.param("randAlphaNum 16 | b64enc", None, marks=pytest.mark.core),
        ('b64enc "changeme"', None),
        ('fail "no password"', None),
        ("randAlphaNum 16 | b64enc", "of another database"),
    ],
)
async def test_a_chart_keeps_its_password_when_another_lookup_changes(user, otherwise, new_legacy) -> None:
    await install_with_legacy_password(user, otherwise)
    await (user.apply(secret_with("legacy", word=new_legacy)) if new_legacy else user.delete("Secret", "legacy"))
    await settle(user)
    assert await word(user) == "of the database"


@pytest.mark.quick
async def test_the_final_check_notices_a_password_that_changes_because_its_secret_is_hidden(user, monkeypatch) -> None:
    monkeypatch.setattr(OwnView, "hidden_data", lambda _: {})
    await install_with_legacy_password(user, 'b64enc "changeme"')
    await user.delete("Secret", "legacy")
    await user.until_status("Error", "the chart would replace the value of word in Secret default/db")
    assert await word(user) == "of the database"


@pytest.mark.core
async def test_another_lookup_that_changes_does_not_run_a_faulty_branch_for_upgrades(user) -> None:
    host = 'stringData: {host: {{ lookup "v1" "Secret" "default" "host" | dig "metadata" "name" "none" }} }\n'
    await user.install_files(chart(db=ENCODED_AGAIN + host), requeueInterval="5s")
    await user.apply(secret_with("host", word="any"))
    await user.until_live("Secret", "db", lambda live: b64decode(live["data"]["host"]) == b"host")
    assert await word(user) == "first"
