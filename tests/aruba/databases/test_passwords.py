"""A password comes from a Secret, follows it, and appears nowhere else.

`valid_password(n)` differs for each n. The Secret `password` starts with `valid_password()`.
"""

from __future__ import annotations

import asyncio

import pytest

from hooks.aruba.model.annotations import SUSPEND
from tests.support import kinds
from tests.support.adoption import with_annotations, with_resource_id
from tests.support.connection_secrets import assert_not_reported, secret_values, until_secret_value
from tests.support.console import last_call_number
from tests.support.databases import (
    DBAAS_CHILD_KINDS,
    create_dbaas,
    create_in_console,
    database,
    dbaas_user,
    grant,
    password_in_cloud,
    set_password,
    until_reason_message,
    valid_password,
)
from tests.support.second_cluster import restore_status
from tests.support.system import System, running_system
from tests.support.tenants import until_subject_has_reason
from tests.support.types import MERGE_PATCH_HEADERS

pytestmark = pytest.mark.kinds(*DBAAS_CHILD_KINDS)
SECRETS = "/api/v1/namespaces/default/secrets"
DEBUG_LOGGING = {"ARUBA_LOG_LEVEL": "debug"}


async def cloud_has_password(system: System, text: str) -> bool:
    return await password_in_cloud(system) == text


async def test_a_changed_secret_changes_the_password_once_and_keeps_the_user() -> None:
    async with running_system(environ=DEBUG_LOGGING) as system:
        await create_dbaas(system, dbaas_user())
        assert await cloud_has_password(system, valid_password())
        await asyncio.sleep(100)
        since = await last_call_number(system)
        await set_password(system, valid_password(2))
        await system.until(lambda: cloud_has_password(system, valid_password(2)), within=25)  # a read every 20 s
        await asyncio.sleep(900)
        assert [(write["method"], write["path"].rpartition("/")[2]) for write in await system.writes(since)] == [
            ("PUT", "password")
        ]
        await until_reason_message(system, "DBaaSUser", "Available")
        await assert_not_reported(system, valid_password(), valid_password(2))  # in no object, Event or log line


@pytest.mark.parametrize("user_exists", [False, True])
async def test_a_refused_password_is_not_quoted_and_the_next_password_is_sent(user_exists: bool) -> None:
    async with running_system(environ=DEBUG_LOGGING) as system:
        await system.set_quirks(refusalQuotesPassword=True)
        await create_dbaas(system, *([dbaas_user()] if user_exists else []))
        await asyncio.sleep(700)  # a DBaaS counts as new for ten minutes, in which it may refuse good passwords
        await set_password(system, "tooweakword")
        await system.apply(*([] if user_exists else [dbaas_user()]))
        message = await until_reason_message(system, "DBaaSUser", "ValidationFailed")
        assert "Put another password into the Secret password of spec.passwordFrom" in message
        await assert_not_reported(system, "tooweakword")
        await set_password(system, valid_password(2))
        await asyncio.sleep(45)  # longer than the 20 s between two reads of a Secret
        assert await cloud_has_password(system, valid_password(2))
        await until_reason_message(system, "DBaaSUser", "Available")


async def test_a_cloud_that_cannot_change_passwords_keeps_the_user() -> None:
    async with running_system() as system:
        await system.set_quirks(noPasswordCall=404)  # the response to every change of a password
        await create_dbaas(system, dbaas_user())
        await set_password(system, valid_password(2))
        await asyncio.sleep(900)
        conditions = (await system.status("DBaaSUser", "shop"))["conditions"]
        assert [item["status"] for item in conditions if item["type"] == "Ready"] != ["True"]
        assert (await cloud_has_password(system, valid_password()), await kinds.deleted_paths(system)) == (True, [])


async def test_a_missing_secret_or_one_of_another_type_is_named() -> None:
    async with running_system() as system:
        await create_dbaas(system, dbaas_user())
        await system.kube.delete("/api/v1/namespaces/default/secrets/password")
        await set_password(system, valid_password(2), kind="Opaque")
        message = await until_reason_message(system, "DBaaSUser", "SecretUnavailable")
        assert "secretKeyRef names the Secret default/password, but no such Secret has the type" in message
        assert "kubectl patch secret/password -n default" in message
        assert await cloud_has_password(system, valid_password())
        await system.kube.delete("/api/v1/namespaces/default/secrets/password")
        await set_password(system, valid_password(2))
        await until_reason_message(system, "DBaaSUser", "Available")
        await system.until(lambda: cloud_has_password(system, valid_password(2)), within=25)


async def test_an_adopted_user_keeps_its_password() -> None:
    async with running_system() as system:
        await create_dbaas(system)
        await create_in_console(system, "DBaaSUser", password=valid_password(7))
        await system.apply(with_resource_id(dbaas_user(), "shop"))  # requests adoption; a user's ID is its name
        assert await until_reason_message(system, "DBaaSUser", "Available") == ""
        await asyncio.sleep(600)
        assert await cloud_has_password(system, valid_password(7))


async def adopt_user(system: System, *, with_secret: bool = True) -> None:
    """Adopts a user whose password differs from the one in the Secret, and gives it a DBaaSGrant."""
    await create_dbaas(system, database())
    await create_in_console(system, "DBaaSUser", password=valid_password(7))
    item = dbaas_user() if with_secret else dbaas_user(passwordFrom=None)
    await system.apply(with_resource_id(item, "shop"), grant(connectionSecret={"name": "out"}))
    await until_reason_message(system, "DBaaSGrant", "Available")


async def patch_secret_and_wait(system: System, **metadata: dict[str, str]) -> None:
    response = await system.kube.patch(f"{SECRETS}/password", json={"metadata": metadata}, headers=MERGE_PATCH_HEADERS)
    assert response.is_success, response.text
    await asyncio.sleep(45)  # longer than the 20 s between two reads of a Secret


async def patch_status(system: System, **status: str | None) -> None:
    await restore_status(dbaas_user() | {"status": status}, system)


@pytest.mark.parametrize("origin", ["created", pytest.param("adopted", marks=pytest.mark.core)])
async def test_only_a_new_value_changes_the_password(origin: str) -> None:
    async with running_system() as system:
        await (adopt_user(system) if origin == "adopted" else create_dbaas(system, dbaas_user()))
        since = await last_call_number(system)
        await patch_secret_and_wait(system, labels={"team": "shop"})
        await patch_secret_and_wait(system, annotations={"note": "checked"})
        await system.kube.delete(f"{SECRETS}/password")
        await until_reason_message(system, "DBaaSUser", "SecretUnavailable")
        await set_password(system, valid_password())
        await until_reason_message(system, "DBaaSUser", "Available")
        await asyncio.sleep(60)
        assert await system.writes(since) == []
        await set_password(system, valid_password(2))
        await system.until(lambda: cloud_has_password(system, valid_password(2)), within=25)


async def test_the_annotation_confirmed_on_the_secret_sets_the_password_of_an_adopted_user_once() -> None:
    async with running_system() as system:
        await adopt_user(system)
        message = (await system.status("DBaaSGrant", "shop"))["message"]
        assert "secret/password -n default --overwrite confirmed=" in message
        since = await last_call_number(system)
        await patch_secret_and_wait(system, annotations={"confirmed": "today"})
        assert await cloud_has_password(system, valid_password())
        assert (await secret_values(system))["password"] == valid_password()  # in the grant's Secret `out`
        await patch_secret_and_wait(system, annotations={"confirmed": "tomorrow"})
        assert len(await system.writes(since)) == 1


async def test_the_annotation_confirmed_from_before_the_adoption_does_not_set_the_password() -> None:
    async with running_system() as system:
        await create_dbaas(system)
        await patch_secret_and_wait(system, annotations={"confirmed": "last year"})
        await create_in_console(system, "DBaaSUser", password=valid_password(7))
        await system.apply(with_resource_id(dbaas_user(), "shop"))
        await until_reason_message(system, "DBaaSUser", "Available")
        await patch_secret_and_wait(system, labels={"team": "shop"})
        assert await cloud_has_password(system, valid_password(7))


@pytest.mark.parametrize("secret_comes_later", [False, True])
async def test_adding_a_secret_to_an_adopted_user_sets_its_password(secret_comes_later: bool) -> None:
    async with running_system() as system:
        await adopt_user(system, with_secret=False)
        if secret_comes_later:
            await system.kube.delete(f"{SECRETS}/password")
        await system.patch("DBaaSUser", "shop", {"spec": dbaas_user()["spec"]})
        if secret_comes_later:
            await until_reason_message(system, "DBaaSUser", "SecretUnavailable")
            await set_password(system, valid_password())
        await system.until(lambda: cloud_has_password(system, valid_password()), within=25)
        await until_secret_value(system, "password", valid_password())


@pytest.mark.parametrize("origin", ["created", "adopted"])
async def test_a_status_without_a_digest_of_the_secret_causes_no_password_change(origin: str) -> None:
    """`secretDigest` is a hash of the accepted password. Older operators recorded only the Secret's version."""
    async with running_system() as system:
        await (adopt_user(system) if origin == "adopted" else create_dbaas(system, dbaas_user()))
        since = await last_call_number(system)
        await patch_status(system, secretDigest=None)
        await asyncio.sleep(30)
        await patch_secret_and_wait(system, labels={"team": "shop"})
        if origin == "adopted":  # the Secret changed during the upgrade, so the status has an older version of it
            # "unsent" means that the user keeps the password that it had before its adoption.
            await patch_status(system, secretDigest=None, sentSecret="uid/1/password unsent")
            await asyncio.sleep(30)
        assert await system.writes(since) == []
        await set_password(system, valid_password(2))
        await system.until(lambda: cloud_has_password(system, valid_password(2)), within=25)


async def test_the_old_password_is_sent_again_if_the_reply_to_a_new_one_was_lost() -> None:
    async with running_system() as system:
        await create_dbaas(system, dbaas_user())
        await system.inject_faults({"match": {"method": "PUT"}, "times": 1, "then": {"status": 504, "work": True}})
        await set_password(system, valid_password(2))
        await system.until(lambda: cloud_has_password(system, valid_password(2)), within=25, every=0.01)
        await set_password(system, valid_password())
        await asyncio.sleep(120)
        assert (await cloud_has_password(system, valid_password()), len(await system.calls(method="PUT"))) == (True, 2)


async def test_reverting_a_refused_password_does_not_change_an_adopted_user() -> None:
    async with running_system() as system:
        await adopt_user(system)
        await set_password(system, "weak")
        await until_reason_message(system, "DBaaSUser", "ValidationFailed")
        await set_password(system, valid_password())
        await until_reason_message(system, "DBaaSUser", "Available")
        assert await cloud_has_password(system, valid_password(7))


@pytest.mark.parametrize(("user_exists", "end"), [(False, "\n"), (True, "\n"), (True, "\r\n")])
@pytest.mark.sample(2)
async def test_a_password_with_a_final_line_break_is_not_sent(user_exists: bool, end: str) -> None:
    async with running_system() as system:
        await create_dbaas(system, *([dbaas_user()] if user_exists else []))
        since = await last_call_number(system)
        await set_password(system, valid_password(2) + end)
        await system.apply(*([] if user_exists else [dbaas_user()]))
        await asyncio.sleep(30 if user_exists else 700)  # 700 s: longer than the setting phase-timeout
        assert await kinds.has_ready_reason(system, "DBaaSUser", "SecretUnavailable"), "a timeout would hide the cause"
        assert "ends with a line break" in (await system.status("DBaaSUser", "shop"))["message"]
        assert await system.writes(since) == []
        await set_password(system, valid_password(2))
        await until_reason_message(system, "DBaaSUser", "Available")
        assert await cloud_has_password(system, valid_password(2))


# Too short, too long (twice), and without a special character.
@pytest.mark.parametrize("password", ["aaaa", "Zz9#" * 6, "Zz9#" * 8, "Zz9z" * 3])
@pytest.mark.sample(1)
async def test_a_bad_password_is_reported_at_once_on_a_new_dbaas(password: str) -> None:
    async with running_system() as system:
        await create_dbaas(system)
        await set_password(system, password)
        await system.apply(dbaas_user())
        await until_subject_has_reason(system, "DBaaSUser", "ValidationFailed", within=10)
        assert "12 to 16 characters" in (await system.status("DBaaSUser", "shop"))["message"]
        await asyncio.sleep(700)
        attempts = len(await system.calls(method="POST", path="/users"))
        assert attempts == 14, "nine in the first five minutes, then one a minute while the DBaaS is new"
        await asyncio.sleep(1800)
        assert len(await system.calls(method="POST", path="/users")) == attempts + 2, "after 20 and 40 minutes"


async def test_a_good_password_is_accepted_soon_if_a_new_dbaas_refuses_it_at_first() -> None:
    async with running_system() as system:
        await system.set_quirks(usersLag=200.0)  # seconds in which a new DBaaS refuses every password
        await create_dbaas(system)
        await system.apply(dbaas_user())
        await system.until(system.all_active, within=300, every=1)


async def test_a_user_without_a_password_is_adopted_by_its_name() -> None:
    async with running_system() as system:
        await create_dbaas(system)
        await system.apply(with_annotations(dbaas_user(passwordFrom=None), adoption_policy="always"))
        assert "a new user needs" in await until_reason_message(system, "DBaaSUser", "IntentionValidationFailed")
        await create_in_console(system, "DBaaSUser", password=valid_password(7))
        await until_reason_message(system, "DBaaSUser", "Available")
        assert await cloud_has_password(system, valid_password(7))


async def test_a_secret_that_is_added_during_an_operator_upgrade_sets_the_password() -> None:
    """Older operators recorded no `sentSecret` (the Secret's version) for an adopted user without a Secret."""
    async with running_system() as system:
        await adopt_user(system, with_secret=False)
        await system.patch("DBaaSUser", "shop", {"metadata": {"annotations": {SUSPEND: "true"}}})
        await asyncio.sleep(2)
        await patch_status(system, sentSecret=None)
        await system.patch(
            "DBaaSUser", "shop", {"metadata": {"annotations": {SUSPEND: None}}, "spec": dbaas_user()["spec"]}
        )
        await system.until(lambda: cloud_has_password(system, valid_password()), within=25)
