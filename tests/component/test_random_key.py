"""Generated passwords change only if the user confirms it."""

from __future__ import annotations

from base64 import b64encode

import pytest

from hooks.component.model.names import API_VERSION, CONFIRM
from hooks.component.names import KEY_SECRET, NAMESPACE
from tests.support.component.app import AppUser, confirm
from tests.support.component.plans import plan
from tests.support.component.running import running_components, running_user
from tests.support.component.user import blueprint, component, config_map
from tests.support.types import MERGE_PATCH_HEADERS, Object

PASSWORD = "apiVersion: v1\nkind: Secret\nmetadata: {name: db}\nstringData:\n  word: a{{ randAlphaNum 20 }}\n"
OTHER = b64encode(b"k" * 32).decode()


async def password(user: AppUser, name: str = "db") -> str:
    return str((await user.live("Secret", name))["data"]["word"])


async def deployed(user: AppUser) -> str:
    await user.deploy(PASSWORD, requeueInterval="5s")
    await user.until_ready()
    return await password(user)


async def set_key(user: AppUser, key: str | None) -> str | None:
    """Replaces or deletes the key, and returns the previous one."""
    if old := await user.get("Secret", KEY_SECRET, NAMESPACE):
        await user.delete("Secret", KEY_SECRET, NAMESPACE)
    if key is not None:
        metadata = {"name": KEY_SECRET, "namespace": NAMESPACE}
        await user.apply({"apiVersion": "v1", "kind": "Secret", "metadata": metadata, "data": {"key": key}})
    return old and old["data"]["key"]


async def set_status(user: AppUser, status: Object) -> None:
    path = f"/apis/{API_VERSION}/namespaces/default/components/app/status"
    answer = await user.client.patch(path, json={"status": status}, headers=MERGE_PATCH_HEADERS)
    assert answer.is_success, answer.text


async def forget_fingerprint(user: AppUser) -> None:
    """Leaves the status as releases without that field stored it."""
    await set_status(user, {"keyFingerprint": None})


@pytest.mark.quick
@pytest.mark.parametrize(("key", "text"), [(None, "is missing"), (OTHER, "does not contain the random key")])
async def test_a_lost_key_stops_the_component_until_it_is_restored(key: str | None, text: str) -> None:
    async with running_user() as user:
        before = await deployed(user)
        saved = await set_key(user, key)
        message = await user.until_status("Error", text)
        assert (await plan(user, component("app"))).says(message)
        await user.clock.sleep(60)
        assert await set_key(user, saved) == key
        await user.until_status("Ready")
        assert await password(user) == before


@pytest.mark.parametrize("key", [None, OTHER])
async def test_a_confirmation_is_for_one_new_key(key: str | None) -> None:
    async with running_user() as user:
        before = await deployed(user)
        await set_key(user, key)
        await confirm(user, await user.until_status("Error", f"{CONFIRM}=new-key:"))
        await user.until_status("Ready")
        assert (second := await password(user)) != before
        await set_key(user, None)
        await user.until_status("Error", "is missing")
        assert await password(user) == second


async def test_a_short_key_is_refused() -> None:
    async with running_user() as user:
        await user.apply({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": NAMESPACE}})
        await set_key(user, b64encode(b"k" * 31).decode())
        await user.deploy(PASSWORD)
        await user.until_status("Error", "needs 32 random bytes")
        assert await user.get("Secret", "db") is None


async def test_only_a_component_with_random_functions_has_a_fingerprint() -> None:
    async with running_user() as user:
        await user.deploy(PASSWORD.replace("{{ randAlphaNum 20 }}", "fixed"))
        await user.until_ready()
        assert "keyFingerprint" not in await user.status()
        await user.set_manifests(PASSWORD)
        await user.until_ready(2)
        assert "keyFingerprint" in await user.status()


async def test_an_older_status_gets_the_fingerprint_without_a_write() -> None:
    async with running_user() as user:
        await deployed(user)
        before, fingerprint = await user.live("Secret", "db"), (await user.status())["keyFingerprint"]
        await forget_fingerprint(user)
        await user.clock.sleep(30)
        assert (await user.status())["keyFingerprint"] == fingerprint
        assert await user.live("Secret", "db") == before


async def test_a_key_that_was_lost_before_the_status_had_a_fingerprint() -> None:
    async with running_user() as user:
        before = await deployed(user)
        await forget_fingerprint(user)
        saved = await set_key(user, OTHER)
        await user.until_status("Error", "would overwrite those in Secret default/db")
        await set_key(user, saved)
        await user.until_status("Ready")
        assert await password(user) == before


@pytest.mark.quick
async def test_a_new_component_does_not_overwrite_a_password_that_it_finds() -> None:
    async with running_user() as user:
        await user.apply(PASSWORD.replace("{{ randAlphaNum 20 }}", "old"), config_map("plain", text="old"))
        before = await password(user)
        await user.deploy(PASSWORD, config_map("plain"))
        message = await user.until_status("Error", "would overwrite those in Secret default/db. ")
        assert await password(user) == before
        await confirm(user, message)
        await user.until_status("Ready")
        assert await password(user) != before


async def test_the_fingerprint_of_another_component_gives_no_password() -> None:
    async with running_user() as user:
        before = await deployed(user)
        other = component("other")
        other["metadata"]["annotations"] = {CONFIRM: f"restored:{(await user.status())['keyFingerprint']}"}
        await user.apply(blueprint("other", PASSWORD.replace("db", "copy")), other)
        message = await user.until_state("Error", "other", "does not contain the random key")
        await confirm(user, message, "other")  # it keeps the other token
        await user.until_state("Ready", "other")
        assert await password(user, "copy") != before


async def test_a_plan_needs_no_right_to_read_the_key() -> None:
    async with running_components() as cluster:
        user, app = cluster.user(), cluster.api.app
        await deployed(user)

        async def forbidding(scope, receive, send) -> None:
            if not scope["path"].endswith(KEY_SECRET):
                await app(scope, receive, send)
                return
            await send({"type": "http.response.start", "status": 403, "headers": []})
            await send({"type": "http.response.body", "body": b'{"kind": "Status", "reason": "Forbidden"}'})

        cluster.net.hosts["kube.test"] = forbidding
        shown = await plan(user, component("app"))
        assert (shown.code, shown.says("may wrongly appear as changed")) == (0, True)


@pytest.mark.quick
@pytest.mark.parametrize("fingerprint", [True, False])
async def test_a_component_that_is_restored_with_its_status(fingerprint: bool) -> None:
    """Its UID is new, and its generation begins at 1 again."""
    async with running_user() as user:
        await deployed(user)
        await user.apply(component("app", deletePolicy="Orphan"))
        await user.until_ready(2)
        before, status = await password(user), await user.status()
        await user.delete("Component", "app")
        await user.until_gone("Component", "app")
        await user.apply(component("app", suspend=True))
        await user.until_status("Pending/Suspended")
        await set_status(user, status | ({} if fingerprint else {"keyFingerprint": None}))
        for edit in range(2):
            await user.apply(component("app", values={"a": edit}))
            await user.until_status(*(("Ready",) if fingerprint else ("Error", "would overwrite")))
        assert await password(user) == before
