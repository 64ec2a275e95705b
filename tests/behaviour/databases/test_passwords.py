"""A password comes from a Secret, follows it, and appears nowhere else."""

from __future__ import annotations

from base64 import b64encode

import pytest

from tests.support import kinds
from tests.support.databases import (
    FLAT,
    allow_adoption,
    by_hand,
    password_in_cloud,
    set_password,
    until_reason,
    user,
    with_service,
    word,
)
from tests.support.running_system import running_system
from tests.support.system import System

pytestmark = pytest.mark.kinds(*FLAT)
DEBUG = {"ARUBA_LOG_LEVEL": "debug"}


async def has(system: System, text: str) -> bool:
    return await password_in_cloud(system) == text


async def nothing_shows(system: System, *texts: str) -> None:
    shown = f"{await system.objects()} {await system.events()} {system.log.getvalue()}"
    assert [text for text in texts if text in shown or b64encode(text.encode()).decode() in shown] == []


@pytest.mark.quick
async def test_a_changed_secret_changes_the_password_once_and_keeps_the_user() -> None:
    async with running_system(environ=DEBUG) as system:
        await with_service(system, user())
        assert await has(system, word())
        await system.clock.sleep(100)
        since = (await system.calls())[-1]["n"]
        await set_password(system, word(2))
        await system.until(lambda: has(system, word(2)), within=25)
        await system.clock.sleep(900)
        assert [(one["method"], one["path"].rpartition("/")[2]) for one in await system.writes(since)] == [
            ("PUT", "password")
        ]
        await until_reason(system, "DBaaSUser", "Available")
        await nothing_shows(system, word(), word(2))


@pytest.mark.parametrize("exists", [False, True])
async def test_a_refused_password_is_not_quoted_and_the_next_one_mends_it(exists: bool) -> None:
    async with running_system(environ=DEBUG) as system:
        await system.quirks(refusalQuotesPassword=True)
        await with_service(system, *[user()] * exists)
        await system.clock.sleep(700)
        await set_password(system, "tooweakword")
        await system.apply(*[user()] * (not exists))
        message = await until_reason(system, "DBaaSUser", "ValidationFailed")
        assert "Put another password into the Secret password of spec.passwordFrom" in message
        await nothing_shows(system, "tooweakword")
        await set_password(system, word(2))
        await system.clock.sleep(45)
        assert await has(system, word(2))
        await until_reason(system, "DBaaSUser", "Available")


async def test_a_cloud_without_the_call_keeps_the_user() -> None:
    async with running_system() as system:
        await system.quirks(noPasswordCall=404)
        await with_service(system, user())
        await set_password(system, word(2))
        await system.clock.sleep(900)
        ready = (await system.status("DBaaSUser", "shop"))["conditions"]
        assert [one["status"] for one in ready if one["type"] == "Ready"] != ["True"]
        assert (await has(system, word()), await kinds.deletes(system)) == (True, [])


async def test_a_missing_secret_or_one_of_another_type_is_named() -> None:
    async with running_system() as system:
        await with_service(system, user())
        await system.kube.delete("/api/v1/namespaces/default/secrets/password")
        await set_password(system, word(2), kind="Opaque")
        message = await until_reason(system, "DBaaSUser", "SecretUnavailable")
        assert "secretKeyRef names the Secret default/password, but there is none with the type" in message
        assert await has(system, word())
        await system.kube.delete("/api/v1/namespaces/default/secrets/password")
        await set_password(system, word(2))
        await until_reason(system, "DBaaSUser", "Available")
        await system.until(lambda: has(system, word(2)), within=25)


async def test_an_adopted_user_keeps_its_password_until_the_secret_changes() -> None:
    async with running_system() as system:
        await with_service(system)
        await by_hand(system, "DBaaSUser", password=word(7))
        item = user()
        item["metadata"]["annotations"] = {"arubacloud.com/resource-id": "shop"}
        await system.apply(item)
        await until_reason(system, "DBaaSUser", "AdoptionNotAllowed")
        await allow_adoption(system)
        assert await until_reason(system, "DBaaSUser", "Available") == ""
        await system.clock.sleep(600)
        assert await has(system, word(7))
        await set_password(system, word(2))
        await system.until(lambda: has(system, word(2)), within=25)
