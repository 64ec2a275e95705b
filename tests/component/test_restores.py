"""Tests a restore as Velero makes it: without UIDs, owner references and statuses."""

from __future__ import annotations

import asyncio
from base64 import b64encode
from uuid import UUID

import pytest
import yaml

from hooks.component.model.names import CONFIRM, STORED_FOR
from hooks.component.model.resources import COMPONENT, LEASES
from hooks.component.sources.secrets import SECRET
from tests.support.component.app import deployment
from tests.support.component.runs import hook_job
from tests.support.component.user import blueprint, component, config_map, secret
from tests.support.rendering import chart
from tests.support.types import Object


def restored_copy(obj: Object, **metadata) -> Object:
    kept = {field: obj["metadata"][field] for field in ("name", "namespace", "labels") if field in obj["metadata"]}
    return {field: value for field, value in obj.items() if field != "status"} | {"metadata": kept | metadata}


async def test_only_the_secrets_and_the_lease_of_the_earlier_component_are_deleted_with_the_restored_one(
    cluster, user
) -> None:

    async def secrets_and_leases() -> dict[str, Object]:
        found = (*await cluster.list(SECRET), *await cluster.list(LEASES))
        return {obj["metadata"]["name"]: obj for obj in found if obj["metadata"]["namespace"] == "default"}

    await user.install_files(chart(a=config_map("a"), bye=hook_job("bye", "pre-delete")), rollback={"history": 2})
    backed_up, (app,) = await secrets_and_leases(), await cluster.list(COMPONENT)
    assert len(backed_up) == 3  # the Secrets with the history and the delete hooks, and the Lease
    await user.delete_and_wait("Component", "app")
    await user.apply(component("other"))
    await asyncio.sleep(5)
    (other_lease,) = await secrets_and_leases()
    history, lease = (next(obj for obj in backed_up.values() if obj["kind"] == kind) for kind in ("Secret", "Lease"))
    # These three only resemble the stored objects of `app`, and must be kept.
    await user.patch("Lease", other_lease, {"metadata": {"labels": lease["metadata"]["labels"]}})
    await user.apply(restored_copy(history, name=f"component-history-{app['metadata']['uid']}-2") | {"type": "Opaque"})
    await user.apply(restored_copy(lease, name=f"component-{UUID(int=1)}", labels={STORED_FOR: "another-name"}))
    lookalikes = await secrets_and_leases()

    await user.apply(*map(restored_copy, backed_up.values()), restored_copy(app))
    await user.until_ready()
    assert (await secrets_and_leases()).keys() > backed_up.keys()  # the restored objects are still there
    await user.delete_and_wait("Component", "app")
    await asyncio.sleep(5)
    assert await secrets_and_leases() == lookalikes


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
async def test_an_install_hook_does_not_replace_a_restored_password_before_the_fingerprint_is_set(
    user, keeps_managers
) -> None:
    files = chart_with_password_hook()
    await user.install_files(files)
    saved, fingerprint = await user.live("Secret", "db"), (await user.status())["keyFingerprint"]
    await user.delete_and_wait("Component", "app")
    if await user.get("Secret", "db"):
        await user.delete_and_wait("Secret", "db")
    await asyncio.sleep(60)  # the age of the backup
    await user.apply(restored_copy(saved, annotations=saved["metadata"]["annotations"]))
    if keeps_managers:
        await user.patch("Secret", "db", {"metadata": {"managedFields": saved["metadata"]["managedFields"]}})
    await user.deploy_files(files)
    await user.until_status("Error", "would overwrite those in Secret default/db")
    await user.annotate("Component", "app", {CONFIRM: f"restored:{fingerprint}"})
    await user.until_status("Ready")
    assert (await user.live("Secret", "db"))["data"] == saved["data"]


@pytest.mark.parametrize("spec", [{}, {"skipHooks": True}], ids=["the hook is for upgrades", "hooks are skipped"])
async def test_a_restored_hook_secret_needs_the_fingerprint_although_its_hook_does_not_run_yet(user, spec) -> None:
    await user.install_files(chart_with_password_hook("pre-install,pre-upgrade"))
    saved, fingerprint = await user.live("Secret", "db"), (await user.status())["keyFingerprint"]
    await user.delete_and_wait("Component", "app")
    await user.delete_and_wait("Secret", "db")
    await user.apply(restored_copy(saved, annotations=saved["metadata"]["annotations"]))
    await user.deploy_files(chart_with_password_hook("pre-install" if spec else "pre-upgrade"), **spec)
    await user.until_status("Error", "would overwrite those in Secret default/db")
    await user.annotate("Component", "app", {CONFIRM: f"restored:{fingerprint}"})
    await user.until_status("Ready")
    assert (await user.status())["keyFingerprint"] == fingerprint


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
    await user.until_status("Error", "another value for word in Secret default/db, because the existing value")
    assert (await user.live("Secret", "db"))["data"] == saved["data"]


@pytest.mark.parametrize(("length", "state"), [(9, "Ready"), (12, "Error")], ids=["same template", "edited template"])
async def test_a_late_fingerprint_replaces_only_the_values_of_the_new_seed(user, length, state) -> None:
    def files(length: int) -> dict[str, str]:
        return chart(other=secret_with_password("other"), upgrade=only_in_upgrades(secret_with_password("db", length)))

    saved, fingerprint = await upgrade_and_restore_secret(user, files(9))
    await user.install_files(files(9))  # records the fingerprint of a new seed
    await user.deploy_files(files(length) | {"values.yaml": "version: 2"})
    await user.until_status("Error", "another value for word in Secret default/db, because")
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
