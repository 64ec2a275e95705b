"""A Component stores its release before it applies it, repairs from it, and continues it after a restore."""

from __future__ import annotations

import asyncio
import json
import zlib
from base64 import b64decode, b64encode
from secrets import token_hex

import pytest
import yaml

from hooks.component.controllers import storing
from hooks.component.model.names import ROLLBACK
from hooks.component.model.owners import owner_id
from hooks.component.model.redaction import Redactor
from hooks.component.names import KEY_SECRET
from hooks.component.stored.revision import StoredRevision, pack_revision
from tests.support.component.app import AppUser, deployment, manifest
from tests.support.component.backups import back_up, restore
from tests.support.component.faults import refuse
from tests.support.component.running import running_components
from tests.support.component.runs import RunRecorder, hook_job, job, with_ttl
from tests.support.component.user import config_map
from tests.support.faults import KUBE_FOR_HOOKS, inject, matching
from tests.support.rendering import chart
from tests.support.types import Object

RELEASE = "component-release-app"
OFTEN = {"requeueInterval": "5s"}
BROKEN = '{{ required "set the value host" .Values.host }}'
PASSWORD = "apiVersion: v1\nkind: Secret\nmetadata: {name: db}\nstringData: {word: {{ randAlphaNum 20 | quote }} }\n"
ELSEWHERE = PASSWORD.replace("name: db", "name: db, namespace: other")


def web(version: int, **annotations) -> str:
    return deployment("web", ready_after="0s", **annotations).replace("app:1", f"app:{version}")


async def image(user: AppUser) -> str | None:
    live = await user.get("Deployment", "web")
    return live and live["spec"]["template"]["spec"]["containers"][0]["image"].removeprefix("example.org/")


BLOCKED_UPGRADES = {
    "template error": ({"new": BROKEN}, {}, "set the value host"),
    "missing Secret": ({}, {"valuesFrom": [{"name": "absent"}]}, "absent"),
    "failed pre hook": ({"hook": hook_job("migrate", "pre-upgrade", takes="failed")}, {}, "migrate failed"),
    "failed pre hook and a new object": (
        {"hook": hook_job("migrate", "pre-upgrade", takes="failed"), "new": config_map("new")},
        {},
        "migrate failed",
    ),
    "question about a password": ({"db": PASSWORD.replace("20", "30")}, {}, "another value"),
}


@pytest.mark.parametrize("cause", BLOCKED_UPGRADES)
async def test_the_running_version_is_repaired_while_an_upgrade_cannot_start(user, runs, cause) -> None:
    files, spec, text = BLOCKED_UPGRADES[cause]
    await user.install_files(chart(web=web(1), db=PASSWORD, once=job("once", ready_after="0s")), **OFTEN)
    password = (await user.live("Secret", "db"))["data"]
    await user.deploy_files(
        chart(web=web(2), once=job("once", ready_after="0s"), **{"db": PASSWORD} | files), **OFTEN, **spec
    )
    await user.until(lambda: has_message(user, text))
    runs.take_started()
    for kind, name in (("Deployment", "web"), ("Secret", "db"), ("Job", "once")):
        await user.delete(kind, name)
    await user.until(lambda: has_message(user, "Secret default/db"))
    await asyncio.sleep(30)
    assert (await image(user), (await user.live("Secret", "db"))["data"], runs.take_started()) == (
        "app:1",
        password,
        [],
    )
    assert await has_message(user, text)
    assert await has_message(user, "the running version was repaired")
    await user.deploy_files(chart(web=web(2), db=PASSWORD))
    assert "repaired" not in await user.until_status("Ready")


async def has_message(user: AppUser, text: str) -> bool:
    return text in json.dumps((await user.status()).get("conditions"))


async def test_nothing_is_repaired_while_a_pre_hook_runs(user) -> None:
    await user.install_files(chart(web=web(1)), **OFTEN)
    await user.deploy_files(chart(web=web(2), hook=hook_job("migrate", "pre-upgrade", takes="100s")), **OFTEN)
    await user.until_live("Job", "migrate", bool)
    await user.delete("Deployment", "web")
    await user.deploy_files(chart(web=web(2), new=BROKEN), **OFTEN)
    await asyncio.sleep(30)
    assert await image(user) is None


@pytest.mark.parametrize("damage", ["deleted", "forged"])
async def test_manifests_without_the_digest_of_the_status_are_never_applied(user, damage) -> None:
    await user.install_files(chart(web=web(1)), **OFTEN)
    await user.deploy_files(chart(web=web(2), new=BROKEN), **OFTEN)
    await user.until_status("Error")
    forged = pack_revision(StoredRevision([yaml.safe_load(web(9))], (), "default"), Redactor())
    patch = {"data": {(await user.status())["release"]["target"]: b64encode(forged).decode()}}
    await (user.delete("Secret", RELEASE) if damage == "deleted" else user.patch("Secret", RELEASE, patch))
    await user.delete("Deployment", "web")
    await user.until_status("Error", f"not repaired, because the Secret {RELEASE} has no usable manifests")
    assert await image(user) is None


async def test_a_deleted_secret_returns_with_the_password_that_was_changed_by_hand(user) -> None:
    kept = (
        '{{ lookup "v1" "Secret" "default" "db" | dig "data" "word" "" | b64dec | default (randAlphaNum 20) | quote }}'
    )
    await user.install_files(chart(db=PASSWORD.replace("{{ randAlphaNum 20 | quote }}", kept)), **OFTEN)
    rotated = {"word": b64encode(b"rotated").decode()}
    await user.patch("Secret", "db", {"data": rotated})
    await asyncio.sleep(20)
    await user.delete("Secret", "db")
    await asyncio.sleep(20)
    assert (await user.live("Secret", "db"))["data"] == rotated


async def test_nothing_is_written_at_rest_also_after_a_restart(cluster, user) -> None:
    await user.install_files(chart(web=web(1), db=PASSWORD, bye=hook_job("bye", "pre-delete")), **OFTEN)
    await asyncio.sleep(20)
    await user.restart_hooks()
    cluster.requests.clear()
    await asyncio.sleep(60)
    assert {method for method, _ in cluster.requests} == {"GET"}


async def test_a_component_works_and_says_so_if_its_release_is_refused(cluster, user) -> None:
    refusal = refuse(cluster, "POST", "/namespaces/default/secrets$", message="exceeded quota: secrets")
    await user.install_files(chart(a=config_map("a", text="{{ randAlpha 9 }}")), **OFTEN)
    before = await user.live("ConfigMap", "a")
    assert f"The Secret {RELEASE} cannot be written" in await user.until_status("Ready", "exceeded quota")
    refusal.remove()
    await asyncio.sleep(20)
    assert "quota" not in await user.message()
    assert await user.live("ConfigMap", "a") == before


async def test_a_component_works_and_says_so_if_its_release_is_too_large(user, monkeypatch) -> None:
    monkeypatch.setattr(storing, "MAX_SECRET_BYTES", 4096)
    await user.install_files(chart(large=config_map("large", text=token_hex(8192)), db=PASSWORD))
    await user.until_status("Ready", "take more than 4 KiB when compressed, so nothing is repaired")
    assert "values" in (await user.live("Secret", RELEASE))["data"]


async def test_a_secret_of_the_user_with_the_name_of_the_release_is_left_alone(user) -> None:
    own = await user.apply(manifest("Secret", RELEASE, stringData={"word": "mine"}))
    await user.install(config_map("a"))
    await user.until_status("Ready", "a Secret of another type has this name")
    await user.remove()
    assert await user.live("Secret", RELEASE) == own


def readable_parts(secret: Object) -> str:
    texts = []
    for part in map(b64decode, secret["data"].values()):
        try:
            texts.append(zlib.decompress(part).decode())
        except zlib.error:
            texts.append(part.decode(errors="replace"))
    return "".join(texts)


async def test_the_release_reveals_nothing_that_goes_to_another_namespace(user) -> None:
    await user.install_files(chart(db=ELSEWHERE.replace("stringData: {", "stringData: {fixed: hunter2, ")), **OFTEN)
    password = (await user.live("Secret", "db", "other"))["data"]
    stored = await user.live("Secret", RELEASE)
    assert "hunter2" not in readable_parts(stored)
    assert "randAlphaNum" not in readable_parts(stored)
    await user.deploy_files(chart(new=BROKEN), **OFTEN)
    await user.until_status("Error")
    await user.delete("Secret", "db", "other")
    await user.until_status("Error", "was repaired")
    assert (await user.live("Secret", "db", "other"))["data"] == password


async def test_planted_values_do_not_choose_a_password_in_another_namespace(user) -> None:
    await user.install_files(chart(db=PASSWORD))
    values = json.loads(zlib.decompress(b64decode((await user.live("Secret", RELEASE))["data"]["values"])))
    for call in values["calls"].values():
        call[4][0][1], call[5] = "other", "x" * 20  # the Namespace of its place, and the value in place of its result
    await user.patch("Component", "app", {"spec": {"suspend": True}})
    await user.patch(
        "Secret", RELEASE, {"data": {"values": b64encode(zlib.compress(json.dumps(values).encode())).decode()}}
    )
    await user.deploy_files(chart(db=ELSEWHERE), suspend=False)
    await user.until_status("Ready")
    assert b64decode((await user.live("Secret", "db", "other"))["data"]["word"]) != b"x" * 20


def full_chart(version: int) -> dict[str, str]:
    item = yaml.safe_load(web(version))
    annotations = {"rollme": "{{ randAlpha 5 }}", "at": "t{{ now }}", "revision": "r{{ .Release.Revision }}"}
    item["spec"]["template"]["metadata"]["annotations"] = annotations
    certificate = PASSWORD.replace("name: db", "name: tls").replace("randAlphaNum 20", '(genCA "ca" 365).Cert')
    hook, migration = hook_job("hook", "pre-install,pre-upgrade"), with_ttl(job("migrate", ready_after="0s"), seconds=0)
    item["spec"]["template"]["metadata"]["annotations"]["found"] = "FOUND"
    text = yaml.safe_dump(item).replace("FOUND", 'x{{ empty (lookup "v1" "ConfigMap" "default" "new") }}')
    new = config_map("new") if version > 1 else ""
    return chart(web=text, new=new, tls=certificate, hook=hook, migrate=migration, **{f"db{version}": PASSWORD})


async def contents(user: AppUser) -> list[Object]:
    secrets = [(await user.live("Secret", name))["data"] for name in ("db", "tls")]
    return [*secrets, (await user.live("Deployment", "web"))["spec"]]


@pytest.mark.parametrize("has_key", [True, False], ids=["with the operator's key", "only the Namespace"])
async def test_a_plain_restore_changes_nothing_and_runs_nothing(has_key) -> None:
    async with running_components() as old:
        for version in (1, 2):
            await old.user().install_files(full_chart(version), as_revision=version, rollback={"history": 2})
        before, backup = await contents(old.user()), await back_up(old)
    async with running_components() as new:
        user, runs = new.user(), RunRecorder(new)
        await restore(new, [item for item in backup if has_key or item["metadata"]["name"] != KEY_SECRET])
        await user.until_status("Ready")
        assert (await contents(user), runs.take_started()) == (before, [])
        await user.deploy_files(full_chart(3), rollback={"history": 2})
        await user.until_live("Deployment", "web", lambda live: "app:3" in json.dumps(live))
        await user.until_status("Ready")
        assert (await contents(user))[:2] == before[:2]
        assert "hook" in runs.take_started()
        await user.remove()
        assert await user.list_secrets() == []
        runs.close()


@pytest.mark.core
async def test_a_restore_finds_a_workload_that_an_interrupted_pass_takes_over_between_two_reads() -> None:
    async with running_components() as old:
        await old.user().install_files(full_chart(1))
        before, backup = await contents(old.user()), await back_up(old)
    async with running_components() as new:
        user, runs = new.user(), RunRecorder(new)
        owner = owner_id("another-cluster", "default", "app")

        async def take_over_after_read(app, *request) -> None:
            await app(*request)
            await user.patch("Deployment", "web", {"metadata": owner.metadata})

        with inject(new.net, KUBE_FOR_HOOKS, take_over_after_read, matching("GET", "/deployments$")):
            await restore(new, backup)
            await user.until_status("Ready")
        assert (await contents(user), runs.take_started()) == (before, [])
        runs.close()


async def test_a_restore_prunes_what_the_source_has_dropped_since_and_asks_before_data() -> None:
    claim = manifest(
        "PersistentVolumeClaim",
        "data",
        spec={"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}},
    )
    async with running_components() as old:
        await old.user().install(web(1), config_map("dropped"), claim)
        backup = await back_up(old)
    async with running_components() as new:
        await restore(new, [item for item in backup if item["kind"] not in ("Blueprint", "Component")])
        await new.user().deploy(web(2))
        await new.user().until_gone("ConfigMap", "dropped")
        await asyncio.sleep(60)
        assert (await new.user().status())["unconfirmed"]
        assert await new.user().get("PersistentVolumeClaim", "data")


async def test_a_rollback_that_is_restored_without_its_history_does_not_apply_the_source_that_was_rolled_back() -> None:
    async with running_components() as old:
        for version in (1, 2):
            await old.user().install(web(version), as_revision=version, rollback={"history": 2})
        await old.user().annotate("Component", "app", {ROLLBACK: "1"})
        await old.user().until_status("Pending/RolledBack")
        backup = await back_up(old)
    async with running_components() as new:
        await restore(new, [item for item in backup if "component-history" not in item["metadata"]["name"]])
        await new.user().until_status("Error", "The source is not applied, because it was rolled back")
        assert await image(new.user()) == "app:1"
        await new.user().set_manifests(web(3))
        await new.user().until_status("Ready")
        assert await image(new.user()) == "app:3"


async def test_a_new_component_prunes_nothing_that_an_orphaning_deletion_has_left(user) -> None:
    await user.install(PASSWORD, config_map("left"), deletePolicy="Orphan")
    before = (await user.live("Secret", "db"))["data"]
    await user.remove()
    await user.delete("Secret", "db")
    await user.install(PASSWORD)
    await asyncio.sleep(30)
    assert (await user.live("Secret", "db"))["data"] == before
    assert await user.get("ConfigMap", "left")
