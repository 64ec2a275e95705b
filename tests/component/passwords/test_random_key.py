"""The operator's random key, from which new values derive, and on which Components without a stored release depend."""

from __future__ import annotations

import re
from base64 import b64encode

import pytest

from hooks.component.model.names import CONFIRM  # the annotation with which a user confirms a step
from hooks.component.names import KEY_SECRET, NAMESPACE  # the Secret with the random key, and its Namespace
from tests.support.component.app import AppUser, confirm_as_advised  # sets CONFIRM as a message advises
from tests.support.component.cluster import KUBE
from tests.support.component.faults import refuse
from tests.support.component.plans import plan
from tests.support.component.user import blueprint, component, config_map

PASSWORD_TEMPLATE = "apiVersion: v1\nkind: Secret\nmetadata: {name: db}\nstringData:\n  word: a{{ randAlphaNum 20 }}\n"
OTHER_KEY = b64encode(b"k" * 32).decode()


async def password(user: AppUser, name: str = "db") -> str:
    return str((await user.live("Secret", name))["data"]["word"])


async def deploy_password(user: AppUser) -> str:
    await user.install(PASSWORD_TEMPLATE, requeueInterval="5s")
    return await password(user)


async def swap_random_key(user: AppUser, key: str | None) -> str | None:
    """Replaces or deletes the operator's key, from which it derives random values. Returns the previous key."""
    if old := await user.get("Secret", KEY_SECRET, NAMESPACE):
        await user.delete("Secret", KEY_SECRET, NAMESPACE)
    if key is not None:
        metadata = {"name": KEY_SECRET, "namespace": NAMESPACE}
        await user.apply({"apiVersion": "v1", "kind": "Secret", "metadata": metadata, "data": {"key": key}})
    return old and old["data"]["key"]


async def forget_fingerprint(user: AppUser) -> None:
    """Removes `keyFingerprint`, which identifies the key and UID behind the passwords. Older operators stored none."""
    await user.set_status("Component", "app", keyFingerprint=None)


@pytest.mark.core
@pytest.mark.parametrize(("key", "text"), [(None, "is missing"), (OTHER_KEY, "does not contain the random key")])
async def test_a_lost_key_stops_a_component_without_a_stored_release_until_it_is_restored(user, key, text) -> None:
    before = await deploy_password(user)
    await user.forget_release()
    saved = await swap_random_key(user, key)
    message = await user.until_status("Error", text)
    planned = await plan(user, component("app"))
    assert all(map(planned.says, re.split("The running version is not repaired[^.]*[.] ?", message)))
    await user.clock.sleep(60)
    assert await swap_random_key(user, saved) == key, "the operator has not replaced the key"
    await user.until_status("Ready")
    assert await password(user) == before


@pytest.mark.parametrize("key", [None, OTHER_KEY])
async def test_a_lost_key_does_not_matter_to_a_stored_release(user, key) -> None:
    before = await deploy_password(user)
    await swap_random_key(user, key)
    await user.deploy(PASSWORD_TEMPLATE + "  more: a{{ randAlphaNum 20 }}\n")
    await user.until_ready(revision=2)
    assert await password(user) == before


@pytest.mark.parametrize("key", [None, OTHER_KEY])
async def test_a_confirmation_accepts_one_new_key_and_not_the_next_loss_of_the_key(user, key) -> None:
    before = await deploy_password(user)
    await user.forget_release()
    await swap_random_key(user, key)
    await confirm_as_advised(user, await user.until_status("Error", f"{CONFIRM}=new-key:"))
    await user.until_status("Ready")
    await user.forget_release()
    await swap_random_key(user, None)
    await user.until_status("Error", "is missing")
    assert await password(user) == before


async def test_a_short_key_is_refused(user) -> None:
    await user.apply({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": NAMESPACE}})
    await swap_random_key(user, b64encode(b"k" * 31).decode())
    await user.deploy(PASSWORD_TEMPLATE)
    await user.until_status("Error", "needs 32 random bytes")
    assert await user.get("Secret", "db") is None


async def test_only_a_component_with_random_functions_has_a_fingerprint(user) -> None:
    await user.install(PASSWORD_TEMPLATE.replace("{{ randAlphaNum 20 }}", "fixed"))
    assert "keyFingerprint" not in await user.status()
    await user.set_manifests(PASSWORD_TEMPLATE)
    await user.until_ready(revision=2)
    assert "keyFingerprint" in await user.status()


async def test_the_status_of_an_older_release_gets_the_key_fingerprint_without_a_write_to_the_secret(user) -> None:
    await deploy_password(user)
    before, fingerprint = await user.live("Secret", "db"), (await user.status())["keyFingerprint"]
    await forget_fingerprint(user)
    await user.clock.sleep(30)
    assert (await user.status())["keyFingerprint"] == fingerprint
    assert await user.live("Secret", "db") == before


async def test_a_key_that_was_lost_before_the_status_had_a_fingerprint_overwrites_no_password(user) -> None:
    before = await deploy_password(user)
    await user.forget_release()
    await forget_fingerprint(user)
    await swap_random_key(user, OTHER_KEY)
    await user.clock.sleep(30)
    await user.until_status("Ready")
    assert await password(user) == before


@pytest.mark.quick
async def test_a_new_component_does_not_overwrite_a_password_that_it_finds(user) -> None:
    await user.apply(PASSWORD_TEMPLATE.replace("{{ randAlphaNum 20 }}", "old"), config_map("plain", text="old"))
    before = await password(user)
    await user.deploy(PASSWORD_TEMPLATE, config_map("plain"))
    message = await user.until_status("Error", "would generate another value for word in Secret default/db, because")
    assert await password(user) == before
    await confirm_as_advised(user, message)
    await user.until_status("Ready")
    assert await password(user) != before


async def test_a_new_component_needs_no_confirmation_for_a_password_that_it_never_updates(user) -> None:
    await user.apply(PASSWORD_TEMPLATE.replace("{{ randAlphaNum 20 }}", "old"))
    before = await password(user)
    annotations = "annotations: {kustomize.toolkit.fluxcd.io/ssa: IfNotPresent}"
    await user.install(PASSWORD_TEMPLATE.replace("name: db", f"name: db, {annotations}"))
    assert await password(user) == before


async def test_a_copied_fingerprint_does_not_reveal_the_password_of_another_component(user) -> None:
    before = await deploy_password(user)
    other = component("other")  # it claims to be `app`, restored from a backup
    other["metadata"]["annotations"] = {CONFIRM: f"restored:{(await user.status())['keyFingerprint']}"}
    await user.apply(blueprint("other", PASSWORD_TEMPLATE.replace("db", "copy")), other)
    message = await user.until_state("Error", "other", "does not contain the random key")
    await confirm_as_advised(user, message, "other")  # the advised value still has the token `restored:...`
    await user.until_state("Ready", "other")
    assert await password(user, "copy") != before


async def test_a_plan_needs_no_permission_to_read_the_key(cluster, user) -> None:
    await deploy_password(user)

    refuse(cluster, method="", path=f"{KEY_SECRET}$", host=KUBE)  # responds with 403 to any method
    output = await plan(user, component("app"))
    assert (output.code, output.says("may wrongly appear as changed")) == (0, True)


@pytest.mark.parametrize("has_fingerprint", [True, False])
async def test_a_component_that_is_restored_with_its_status_keeps_its_passwords(user, has_fingerprint) -> None:
    """Its UID is new, and its generation begins at 1 again."""
    await deploy_password(user)
    await user.apply(component("app", deletePolicy="Orphan"))
    await user.until_ready(revision=2)
    before, status = await password(user), await user.status()
    await user.delete_and_wait("Component", "app")
    await user.apply(component("app", suspend=True))
    await user.until_status("Pending/Suspended")
    await user.set_status("Component", "app", **status | ({} if has_fingerprint else {"keyFingerprint": None}))
    for edit in range(2):
        await user.apply(component("app", values={"a": edit}))
        await user.until_status("Ready")
    assert await password(user) == before
