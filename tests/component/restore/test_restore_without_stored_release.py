"""Restores of backups that lack the stored release. test_stored_release.py has those of complete backups."""

from __future__ import annotations

import asyncio
from base64 import b64encode

import pytest
import yaml

from hooks.component.model.names import CONFIRM
from tests.support.component.app import deployment
from tests.support.component.user import blueprint, component, config_map, secret
from tests.support.rendering import chart
from tests.support.types import Object


def restored_copy(obj: Object, **metadata) -> Object:
    kept = {field: obj["metadata"][field] for field in ("name", "namespace", "labels") if field in obj["metadata"]}
    return {field: value for field, value in obj.items() if field != "status"} | {"metadata": kept | metadata}


async def test_a_restored_secret_alone_does_not_turn_the_installation_into_an_upgrade(user) -> None:
    files = chart(db=yaml.safe_dump(secret("db", word="a")), web=deployment("web", ready_after="0s"))
    await user.install_files(files)
    saved = await user.live("Secret", "db")
    await user.delete_and_wait("Component", "app")
    await user.apply(restored_copy(saved, annotations=saved["metadata"]["annotations"]))
    await user.install_files(files)
    assert (await user.status())["operation"]["type"] == "Install"


def chart_with_password_hook(events: str = "pre-install") -> dict[str, str]:
    metadata = {"name": "db", "annotations": {"helm.sh/hook": events}}
    hook = secret("db") | {"metadata": metadata, "stringData": {"word": "{{ randAlpha 9 }}"}}
    return chart(db=yaml.safe_dump(hook), web=deployment("web", ready_after="0s"))


async def test_an_install_hook_replaces_the_secret_that_an_earlier_installation_left(user) -> None:
    await user.install_files(chart_with_password_hook())
    await user.delete_and_wait("Component", "app")
    leftover = await user.live("Secret", "db")
    await asyncio.sleep(60)
    await user.install_files(chart_with_password_hook())
    assert (await user.live("Secret", "db"))["data"] != leftover["data"]


@pytest.mark.parametrize("keeps_managers", [False, True])
async def test_an_install_hook_does_not_replace_a_restored_password(user, keeps_managers) -> None:
    files = chart_with_password_hook()
    await user.install_files(files)
    saved = await user.live("Secret", "db")
    await user.delete_and_wait("Component", "app")
    if await user.get("Secret", "db"):
        await user.delete_and_wait("Secret", "db")
    await asyncio.sleep(60)  # the age of the backup
    await user.apply(restored_copy(saved, annotations=saved["metadata"]["annotations"]))
    if keeps_managers:
        await user.patch("Secret", "db", {"metadata": {"managedFields": saved["metadata"]["managedFields"]}})
    await user.install_files(files)
    assert (await user.live("Secret", "db"))["data"] == saved["data"]


@pytest.mark.parametrize("spec", [{}, {"skipHooks": True}], ids=["the hook is for upgrades", "hooks are skipped"])
async def test_a_restored_hook_secret_keeps_its_password_although_its_hook_does_not_run_yet(user, spec) -> None:
    await user.install_files(chart_with_password_hook("pre-install,pre-upgrade"))
    saved = await user.live("Secret", "db")
    await user.delete_and_wait("Component", "app")
    await user.delete_and_wait("Secret", "db")
    await user.apply(restored_copy(saved, annotations=saved["metadata"]["annotations"]))
    await user.install_files(chart_with_password_hook("pre-install" if spec else "pre-upgrade"), **spec)
    await user.deploy_files(chart_with_password_hook("pre-upgrade") | {"values.yaml": "version: 2"})
    await user.until(lambda: has_upgraded(user))
    assert (await user.live("Secret", "db"))["data"] == saved["data"]


async def has_upgraded(user) -> bool:
    status = await user.status()
    return (status["state"], status["operation"]["type"], status["operation"]["stage"]) == ("Ready", "Upgrade", "Done")


async def test_a_secret_of_the_user_can_stand_in_for_a_skipped_hook(user) -> None:
    await user.apply(secret("db") | {"stringData": {"word": "chosen"}})
    await user.install_files(chart_with_password_hook(), skipHooks=True)
    assert (await user.live("Secret", "db"))["data"]["word"] == b64encode(b"chosen").decode()


def secret_with_password(name: str, length: int = 9, **metadata) -> str:
    password = {"stringData": {"word": f"{{{{ randAlpha {length} }}}}"}}
    return yaml.safe_dump(secret(name) | password | {"metadata": {"name": name, **metadata}})


def only_in_upgrades(manifest: str) -> str:
    return "{{ if .Release.IsUpgrade }}\n" + manifest + "{{ end }}"


async def upgrade_and_restore_secret(user, files: dict[str, str]) -> tuple[Object, str]:
    """Leaves only a restored copy of the Secret `db`. Returns the original, and the fingerprint of its Component."""
    await user.install_files(files)
    await user.install_files(files | {"values.yaml": "version: 2"}, as_revision=2)
    saved, fingerprint = await user.live("Secret", "db"), (await user.status())["keyFingerprint"]
    await user.delete_and_wait("Component", "app")
    if await user.get("Secret", "db"):  # a hook outlives its Component
        await user.delete_and_wait("Secret", "db")
    await user.apply(restored_copy(saved, annotations=saved["metadata"]["annotations"]))
    return saved, fingerprint


@pytest.mark.parametrize("annotations", [{}, {"helm.sh/hook": "pre-upgrade"}], ids=["an object", "a hook"])
async def test_a_restored_secret_that_only_an_upgrade_renders_keeps_its_password(user, annotations) -> None:
    db = secret_with_password("db", annotations=annotations)
    files = chart(other=secret_with_password("other"), upgrade=only_in_upgrades(db))
    saved, _ = await upgrade_and_restore_secret(user, files)
    await user.install_files(files)  # records the fingerprint of a new seed
    await user.deploy_files(files | {"values.yaml": "version: 2"})
    await user.until(lambda: has_upgraded(user))
    assert (await user.live("Secret", "db"))["data"] == saved["data"]


@pytest.mark.parametrize(("length", "state"), [(9, "Ready"), (12, "Error")], ids=["same template", "edited template"])
async def test_a_late_fingerprint_replaces_only_the_values_of_the_new_seed(user, length, state) -> None:
    def files(length: int) -> dict[str, str]:
        return chart(other=secret_with_password("other"), upgrade=only_in_upgrades(secret_with_password("db", length)))

    saved, fingerprint = await upgrade_and_restore_secret(user, files(9))
    await user.install_files(files(9))  # records the fingerprint of a new seed
    await user.deploy_files(files(length) | {"values.yaml": "version: 2"})
    await asyncio.sleep(5)
    other = await user.live("Secret", "other")
    await user.annotate("Component", "app", {CONFIRM: f"restored:{fingerprint}"})
    await asyncio.sleep(5)
    assert (await user.status())["state"] == state
    assert ((await user.live("Secret", "other"))["data"] != other["data"]) == (state == "Ready")
    assert (await user.live("Secret", "db"))["data"] == saved["data"]


async def test_a_restored_fingerprint_is_recorded_although_the_installation_generates_nothing(user) -> None:
    files = chart(a=config_map("a"), upgrade=only_in_upgrades(secret_with_password("db")))
    saved, fingerprint = await upgrade_and_restore_secret(user, files)
    restored = component("app")
    restored["metadata"]["annotations"] = {CONFIRM: f"restored:{fingerprint}"}
    await user.apply(blueprint("app") | {"spec": {"files": files}}, restored)
    await user.until_ready()
    assert (await user.status()).get("keyFingerprint") == fingerprint
    await user.deploy_files(files | {"values.yaml": "version: 2"})  # also removes the annotation
    await asyncio.sleep(5)
    assert (await user.status())["state"] == "Ready"
    assert (await user.live("Secret", "db"))["data"] == saved["data"]
