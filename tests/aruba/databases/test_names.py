"""Databases, users and grants have a name but no ID or tag. The operator still never takes over somebody else's."""

from __future__ import annotations

import asyncio
import re
from datetime import timedelta

import pytest

from hooks.common.times import format_time
from tests.support import kinds
from tests.support.databases import (
    DBAAS_CHILD_KINDS,  # DBaaSDatabase, DBaaSUser and DBaaSGrant
    create_dbaas,
    create_in_console,
    database,
    dbaas_user,
    delete_in_console,
    grant,
    until_reason_message,
)
from tests.support.kinds import inject_create_fault
from tests.support.shop import renamed
from tests.support.system import System, running_system

pytestmark = pytest.mark.kinds(*DBAAS_CHILD_KINDS)
QUIRKS = [
    {"flatDates": "seconds", "secondCreate": 409, "thinCreate": "noBody", "grantsGoAlong": True},
    {"flatDates": "noZone", "namesIgnoreCase": True, "usersLag": 45.0, "emptyListIs404": True, "readLag": 3.0},
    {"flatDates": "null", "secondCreate": 201, "hyphensAllowed": True, "listLag": 5.0, "pageLimit": 2},
]
"""Clouds that differ in dates, duplicates, lag and paging; hooks/fakes/aruba_cloud/quirks.py explains each key."""


async def cloud_names(system: System, kind: str = "DBaaSDatabase") -> list[str]:
    return sorted(row["name"] for row in await system.resources(kind))


@pytest.mark.parametrize("quirks", [pytest.param({}, marks=pytest.mark.core), *QUIRKS], ids=str)
@pytest.mark.sample(1)
async def test_each_resource_is_created_once_and_deleted_with_the_project(quirks: dict[str, object]) -> None:
    async with running_system() as system:
        await system.set_quirks(**quirks)
        await create_dbaas(system, grant(), dbaas_user(), database())  # creates the DBaaS and these objects
        assert [await cloud_names(system, kind) for kind in DBAAS_CHILD_KINDS] == [["shop"]] * 3
        await asyncio.sleep(400)  # longer than the setting listing-age (300 s)
        assert await system.all_active()
        await system.delete_and_wait("Project", "shop", within=600)
        assert (await system.resources(), await system.objects()) == ([], [])
        refused = [call for call in await system.writes() if call["status"] >= 400]
        assert refused == [] or "usersLag" in quirks  # with this quirk, a new DBaaS refuses users at first


async def test_databases_in_two_dbaas_can_have_the_same_name() -> None:
    """Each of two DBaaS has a database `shop`. The first argument of `database()` names only the object."""
    async with running_system() as system:
        second = renamed(kinds.subject("DBaaS"), "second")
        second["spec"].pop("elasticIPReference", None)
        await create_dbaas(system, second, database(), database("other", service="second"))
        await system.delete_and_wait("DBaaSDatabase", "shop", within=600)
        assert (await cloud_names(system), await system.all_active()) == (["shop"], True)


async def test_the_older_of_two_objects_with_the_same_database_name_gets_the_database() -> None:
    async with running_system() as system:
        await system.apply(database("older"))
        await asyncio.sleep(2)
        await system.apply(database("a-younger"), *kinds.prerequisites("DBaaS"), kinds.subject("DBaaS"))
        await until_reason_message(system, "DBaaSDatabase", "Available", name="older")
        message = await until_reason_message(system, "DBaaSDatabase", "AlreadyExists", name="a-younger")
        assert "belongs to DBaaSDatabase default/older. Nothing was changed" in message
        assert all(text in message for text in ("moved-from=older", "change spec.name"))
        await system.delete_and_wait("DBaaSDatabase", "a-younger")
        assert await cloud_names(system) == ["shop"]


@pytest.mark.parametrize("is_reported_before_deletion", [True, pytest.param(False, marks=pytest.mark.core)])
async def test_a_database_that_a_person_has_created_again_is_kept(is_reported_before_deletion: bool) -> None:
    async with running_system() as system:
        await create_dbaas(system, database())
        await asyncio.sleep(100)  # longer than the setting propagation-window (60 s)
        await delete_in_console(system, "DBaaSDatabase")
        await create_in_console(system, "DBaaSDatabase")
        if is_reported_before_deletion:  # Ambiguous: the operator cannot tell whether the database is its own
            assert "was not created at the time" in await until_reason_message(system, "DBaaSDatabase", "Ambiguous")
        await system.delete("DBaaSDatabase", "shop")
        await asyncio.sleep(600)
        assert (await cloud_names(system), await kinds.deleted_paths(system)) == (["shop"], [])


async def test_a_database_that_a_person_has_created_again_is_adopted_as_advised() -> None:
    async with running_system() as system:
        await create_dbaas(system, database())
        await asyncio.sleep(400)  # longer than the settings propagation-window and create-window
        await delete_in_console(system, "DBaaSDatabase")
        await create_in_console(system, "DBaaSDatabase")
        [new_id] = re.findall("resource-id=([^']+)", await until_reason_message(system, "DBaaSDatabase", "Ambiguous"))
        await system.annotate("DBaaSDatabase", "shop", resource_id=new_id)
        status = (await system.until_reason("DBaaSDatabase", "shop", "Available", within=5))["status"]
        assert (status["resourceID"], status["origin"], status.get("message", "")) == (new_id, "Adopted", "")


async def test_database_names_are_case_sensitive() -> None:
    async with running_system() as system:
        await create_dbaas(system)
        await create_in_console(system, "DBaaSDatabase", name="Shop")
        await system.apply(database())
        await until_reason_message(system, "DBaaSDatabase", "Available")
        await system.delete_and_wait("DBaaSDatabase", "shop", within=600)
        assert await cloud_names(system) == ["Shop"]


async def test_a_database_deleted_in_the_console_is_recreated_only_if_its_own_annotation_says_so() -> None:
    async with running_system(environ={"ARUBA_ON_EXTERNAL_DELETE": "recreate"}) as system:  # applies to the DBaaSUser
        await create_dbaas(system, database(), dbaas_user())
        await asyncio.sleep(100)
        for kind in DBAAS_CHILD_KINDS[:2]:  # the database and the user
            await delete_in_console(system, kind)
        await until_reason_message(system, "DBaaSDatabase", "ExternallyDeleted")
        await asyncio.sleep(600)
        assert (await cloud_names(system), await cloud_names(system, "DBaaSUser")) == ([], ["shop"])
        await system.annotate("DBaaSDatabase", "shop", on_external_delete="recreate")
        await system.until(system.all_active, within=600)


@pytest.mark.core
@pytest.mark.parametrize("alone", [True, False])  # whether only the database is deleted, or the whole Project
async def test_a_database_that_is_found_after_a_lost_response_is_deleted_only_with_its_dbaas(alone: bool) -> None:
    async with running_system() as system:
        await create_dbaas(system)
        await inject_create_fault(system, "DBaaSDatabase", {"status": 500, "work": True})
        await system.apply(database())
        assert "somebody else may have created" in await until_reason_message(system, "DBaaSDatabase", "Available")
        assert (await system.status("DBaaSDatabase", "shop"))["origin"] == "Adopted"  # not "Created" by the operator
        await system.delete_and_wait("DBaaSDatabase" if alone else "Project", "shop", within=600)
        assert await cloud_names(system) == (["shop"] if alone else [])


async def test_a_database_that_the_cloud_creates_despite_a_422_can_be_adopted_as_the_message_says() -> None:
    async with running_system() as system:
        await create_dbaas(system)
        refusal = {"status": 422, "work": True, "body": {"title": "No", "status": 422}}
        await inject_create_fault(system, "DBaaSDatabase", refusal)
        await system.apply(database())
        message = await until_reason_message(system, "DBaaSDatabase", "AlreadyExists")
        await system.annotate("DBaaSDatabase", "shop", resource_id=re.findall(r"resource-id=([^\s`']+)", message)[0])
        await until_reason_message(system, "DBaaSDatabase", "Available")
        assert (await system.status("DBaaSDatabase", "shop"))["origin"] == "Adopted"


async def test_a_database_whose_object_has_lost_its_annotations_is_deleted_only_when_confirmed() -> None:
    async with running_system() as system:
        await create_dbaas(system, database())
        await system.replace(database())  # removes the annotations
        await asyncio.sleep(60)
        await system.delete("DBaaSDatabase", "shop")
        assert "is recorded only in the status" in await until_reason_message(system, "DBaaSDatabase", "Ambiguous")
        await system.annotate("DBaaSDatabase", "shop", delete_policy="delete")
        await system.until_gone("DBaaSDatabase", "shop", within=600)
        assert await cloud_names(system) == []


@pytest.mark.quick
async def test_a_dbaas_with_an_unmanaged_database_is_deleted_only_with_delete_policy_delete() -> None:
    async with running_system() as system:
        await create_dbaas(system, database())
        await create_in_console(system, "DBaaSDatabase", name="theirs")
        await system.delete("DBaaS", "shop")
        message = await until_reason_message(system, "DBaaS", "DatabasesExist")
        assert "databases that no object manages ('theirs')" in message
        assert "theirs" in await cloud_names(system)
        await system.annotate("DBaaS", "shop", delete_policy="delete")
        await system.until_gone("DBaaS", "shop", within=600)


async def test_a_name_with_a_hyphen_is_refused_until_it_is_edited() -> None:
    async with running_system() as system:
        await create_dbaas(system)
        await system.apply(database() | {"spec": database()["spec"] | {"name": "my-shop"}})
        message = await until_reason_message(system, "DBaaSDatabase", "IntentionValidationFailed")
        assert "use _ instead of a hyphen" in message
        await system.patch("DBaaSDatabase", "shop", {"spec": {"name": "my_shop"}})
        await system.until(system.all_active)
        assert await cloud_names(system) == ["my_shop"]


@pytest.mark.quick
async def test_a_database_that_is_older_than_a_lost_request_is_not_taken_for_its_result() -> None:
    """Such a request is sent if the cloud shows the other database late."""
    async with running_system() as system:
        await create_dbaas(system)
        await create_in_console(system, "DBaaSDatabase")
        created = system.clock.now()
        await asyncio.sleep(30)
        await system.apply(database())
        await until_reason_message(system, "DBaaSDatabase", "AlreadyExists")
        uid = (await system.get("DBaaSDatabase", "shop"))["metadata"]["uid"]
        sent_at = format_time(created + timedelta(seconds=30))
        await system.annotate("DBaaSDatabase", "shop", create_pending=f"{sent_at} {uid}")  # the record of that request
        await asyncio.sleep(300)
        await until_reason_message(system, "DBaaSDatabase", "AlreadyExists")
        assert "resourceID" not in await system.status("DBaaSDatabase", "shop")


async def test_a_suspended_object_grants_no_access_to_a_namesake_of_its_database() -> None:
    async with running_system() as system:
        await create_dbaas(system, database(), dbaas_user())
        await system.annotate("DBaaSDatabase", "shop", suspend="true")
        await asyncio.sleep(100)  # longer than the setting propagation-window (60 s)
        await delete_in_console(system, "DBaaSDatabase")
        await create_in_console(system, "DBaaSDatabase")
        await system.apply(grant())
        await asyncio.sleep(100)
        assert await system.resources("DBaaSGrant") == []
