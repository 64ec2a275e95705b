"""The operator generates the password of a new user, and stores it before the cloud gets it."""

from __future__ import annotations

import asyncio

import pytest

from hooks.aruba.model.marks import PASSWORD
from tests.aruba.adopt.lost_cluster import lose_cluster, restore
from tests.support.connection_secrets import secret_url, secret_values
from tests.support.databases import (
    DBAAS_CHILD_KINDS,
    create_dbaas,
    create_in_console,
    dbaas_user,
    password_in_cloud,
    until_reason_message,
    valid_password,
)
from tests.support.faults import inject, matching, respond_with_status
from tests.support.fleet import secret, store_secret
from tests.support.second_cluster import second_cluster
from tests.support.shop import renamed
from tests.support.system import KUBE, System, running_system

pytestmark = pytest.mark.kinds(*DBAAS_CHILD_KINDS)
GENERATED = {"secretKeyRef": {"name": "generated", "key": "password"}, "generate": True}


async def stored_password(system: System) -> str | None:
    return (await secret_values(system, "generated")).get("password")


@pytest.mark.core
async def test_no_password_is_sent_before_it_is_stored_and_a_lost_response_keeps_it():
    async with running_system(replicas=2) as system:
        await create_dbaas(system)
        refusal = respond_with_status(403, "Forbidden", message="admission webhook: you cannot create this Secret")
        with inject(system.net, KUBE, refusal, matching("POST", "/secrets")):
            await system.apply(dbaas_user(passwordFrom=GENERATED))
            message = await until_reason_message(system, "DBaaSUser", "SecretUnavailable")
            assert "has not let the operator create: check the quota, the admission policies" in message
            assert await system.calls(method="POST", path="/users$") == []
        await system.inject_faults(
            {"match": {"method": "POST", "path": "/users$"}, "times": 1, "then": {"drop": "after"}}
        )
        await until_reason_message(system, "DBaaSUser", "Available")
        assert await stored_password(system) == await password_in_cloud(system)


async def test_an_existing_secret_is_used_and_a_deleted_one_is_not_generated_again():
    async with running_system() as system:
        await store_secret(system, secret("generated", PASSWORD, password=valid_password(7)))
        await create_dbaas(system, dbaas_user(passwordFrom=GENERATED))
        await system.kube.delete(secret_url("generated"))
        await until_reason_message(system, "DBaaSUser", "SecretUnavailable")
        await asyncio.sleep(60)
        assert (await stored_password(system), await password_in_cloud(system)) == (None, valid_password(7))


@pytest.mark.quick
async def test_an_adopted_user_keeps_its_password():
    async with running_system() as system:
        await create_dbaas(system)
        await create_in_console(system, "DBaaSUser")
        await system.apply(renamed(dbaas_user(passwordFrom=GENERATED), "shop", adoption_policy="if-unowned"))
        await until_reason_message(system, "DBaaSUser", "Available")
        await asyncio.sleep(45)
        assert await stored_password(system) is None
        assert await system.calls(method="PUT", path="/password$") == []


async def test_the_password_survives_a_rename_and_a_restore_of_the_cluster():
    async with running_system() as system:
        await create_dbaas(system, dbaas_user(passwordFrom=GENERATED))
        password = await password_in_cloud(system)
        await system.apply(renamed(dbaas_user(passwordFrom=GENERATED), "next", moved_from="shop"))
        await until_reason_message(system, "DBaaSUser", "Available", "next")
        await system.delete_and_wait("DBaaSUser", "shop")
        backup = (await system.kube.get(secret_url("generated"))).json()
        assert (backup["type"], backup["metadata"].get("ownerReferences")) == (PASSWORD, None)
        saved = await lose_cluster(system)
        async with second_cluster(system) as second:
            await store_secret(second, backup | {"metadata": {"name": "generated", "namespace": "default"}})
            await restore(second, "backup", [], saved)
            assert await stored_password(second) == await password_in_cloud(system) == password
