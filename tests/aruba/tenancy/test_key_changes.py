"""A tenant's API key is replaced: by a second key of the same account, or by mistake with another customer's key."""

from __future__ import annotations

import asyncio

import pytest

from tests.support import kinds
from tests.support.checks import condition, whole_message
from tests.support.console import last_call_number
from tests.support.edits import is_up_to_date
from tests.support.faults import forbid, matching
from tests.support.history import recording
from tests.support.manifests import cloud_object
from tests.support.reports import parse_log
from tests.support.system import running_system
from tests.support.tenants import OTHER_TENANT, OWN_TENANT, two_tenants

VOLUME = "BlockStorage"
SECOND_KEY = {"clients": {"one-b": "s1b"}, "accounts": {"one-b": "one"}}
CHANGED = f"The API key of tenant {OWN_TENANT} has changed. Restore the previous key"
FREQUENT_READS = {"ARUBA_CREDENTIALS_AGE": "10s", "ARUBA_LISTING_AGE": "20s"}


async def until_message(system, kind, reason, name="shop"):
    return whole_message((await system.until_reason(kind, name, reason, within=300))["status"])


def assert_always_ready(history):
    assert {condition(version.object, "Ready")["status"] for version in history.of(VOLUME, "shop")} == {"True"}


async def check_edit_and_deletion(system):
    await system.patch(VOLUME, "shop", {"spec": {"sizeGB": 80}})
    await system.until(lambda: is_up_to_date(system, VOLUME))
    await system.delete_and_wait("Project", "shop", within=300)
    assert await system.resources() == []


@pytest.mark.usefixtures("one_or_two_replicas")
async def test_the_documented_rotation_in_vault_interrupts_nothing():
    async with two_tenants() as system:
        await kinds.create_subject(system, VOLUME)
        since = await last_call_number(system)
        async with recording(system) as history:
            await system.admin("POST", "tokens", SECOND_KEY)
            system.vault.secrets[OWN_TENANT] = ("one-b", "s1b")
            await asyncio.sleep(300)  # the guide's five minutes, before the old key is deleted
            await system.admin("POST", "tokens", {"clients": {"one": "deleted"}, "revoke": "one"})
            await asyncio.sleep(700)
        assert_always_ready(history)
        assert await system.writes(since) == []
        assert (await system.calls())[-1]["clientId"] == "one-b"
        await check_edit_and_deletion(system)


async def test_replicas_that_get_the_new_key_at_different_times_keep_objects_ready():
    async with running_system(replicas=2) as system:
        await kinds.create_subject(system, VOLUME)
        await system.admin("POST", "tokens", {"clients": {"new": "s"}, "accounts": {"new": "aruba-local"}})
        system.environ |= {"ARUBA_CLIENT_ID": "new", "ARUBA_CLIENT_SECRET": "s"}
        async with recording(system) as history:
            system.restart_replica(1)
            await system.annotate(VOLUME, "shop", reconcile_at="1")
            await asyncio.sleep(60)
            system.restart_replica(0)
            await system.admin("POST", "tokens", {"clients": {"aruba-local": "deleted"}, "revoke": "aruba-local"})
            await asyncio.sleep(400)
        assert_always_ready(history)
        await check_edit_and_deletion(system)


@pytest.mark.quick
async def test_another_customers_key_is_named_as_the_cause_for_old_new_and_deleted_objects():
    async with two_tenants(**FREQUENT_READS) as system:
        await kinds.create_subject(system, VOLUME)
        system.vault.secrets[OWN_TENANT] = ("two", "s2")
        messages = [await until_message(system, VOLUME, "Forbidden")]
        await system.apply(cloud_object(VOLUME, "later", kinds.subject(VOLUME)["spec"]))
        messages.append(await until_message(system, VOLUME, "Forbidden", "later"))
        await system.delete(VOLUME, "shop")
        await asyncio.sleep(30)
        messages.append(await until_message(system, VOLUME, "Forbidden"))
        for message in messages:
            assert CHANGED in message
            assert "grant" not in message
        system.vault.secrets[OWN_TENANT] = ("one", "s1")
        await system.until_gone(VOLUME, "shop", within=400)


def project(name, tenant=OWN_TENANT):
    return cloud_object("Project", name, {"tenant": tenant})


@pytest.mark.quick
@pytest.mark.usefixtures("one_or_two_replicas")
async def test_no_project_is_created_with_another_customers_key():
    async with two_tenants(**FREQUENT_READS) as system:
        await system.apply(project("shop"))
        await system.until_reason("Project", "shop", "Available")
        system.vault.secrets[OWN_TENANT] = ("two", "s2")
        await asyncio.sleep(30)
        since = await last_call_number(system)
        await system.apply(project("staging"))
        assert "might be created in another customer's account" in await until_message(
            system, "Project", "Forbidden", "staging"
        )
        assert await system.writes(since) == []
        await system.admin("POST", "tokens", SECOND_KEY)
        system.vault.secrets[OWN_TENANT] = ("one-b", "s1b")
        await system.until_reason("Project", "staging", "Available", within=400)


@pytest.mark.quick
@pytest.mark.parametrize(
    ("failing", "code", "cause"),
    [("cloud", 500, "HTTP 500"), ("cloud", 404, "another customer"), ("Kubernetes", 403, None)],
)
async def test_no_project_is_created_with_a_new_key_while_the_existing_projects_cannot_be_read(failing, code, cause):
    async with two_tenants(ARUBA_CREDENTIALS_AGE="10s") as system:
        await system.apply(project("shop"))
        await system.until_reason("Project", "shop", "Available")
        await system.annotate("Project", "shop", suspend="true")
        if failing == "cloud":
            reads = {"method": "GET", "path": "/projects/[^/]+$"}
            await system.inject_faults({"match": reads, "then": {"status": code}})
        else:
            forbid(system, matching("GET", "/v1alpha1/projects$"))
        system.vault.secrets[OWN_TENANT] = ("two", "s2")
        await asyncio.sleep(30)
        since = await last_call_number(system)
        await system.apply(project("staging"))
        await asyncio.sleep(30)
        message = whole_message((await system.get("Project", "staging")).get("status", {}))
        assert [text for text in ("HTTP 500", "another customer") if text in message] == ([cause] if cause else [])
        assert await system.writes(since) == []


@pytest.mark.quick
async def test_a_project_is_created_with_a_new_key_of_the_same_account_and_beside_other_tenants():
    async with two_tenants(ARUBA_CREDENTIALS_AGE="10s") as system:
        await system.apply(project("other", OTHER_TENANT))
        await system.until_reason("Project", "other", "Available")
        await system.apply(project("shop"))
        await system.until_reason("Project", "shop", "Available")
        await system.annotate("Project", "shop", suspend="true")  # so its status keeps the previous key
        await system.admin("POST", "tokens", SECOND_KEY)
        system.vault.secrets[OWN_TENANT] = ("one-b", "s1b")
        await asyncio.sleep(30)
        await system.apply(project("staging"))
        await system.until_reason("Project", "staging", "Available")


async def test_a_mistyped_client_id_is_named_as_the_cause():
    async with two_tenants(**FREQUENT_READS) as system:
        await kinds.create_subject(system, VOLUME)
        system.vault.secrets[OWN_TENANT] = ("onw", "s1")
        assert CHANGED in await until_message(system, VOLUME, "CredentialsUnavailable")


@pytest.mark.core
@pytest.mark.parametrize("is_rotated", [False, True])
async def test_a_forbidden_write_advises_a_permission_only_for_the_original_key(is_rotated):
    async with two_tenants(**FREQUENT_READS) as system:
        await kinds.create_subject(system, VOLUME)
        if is_rotated:
            await system.admin("POST", "tokens", SECOND_KEY)
            system.vault.secrets[OWN_TENANT] = ("one-b", "s1b")
            await asyncio.sleep(60)  # the new key reads all resources
        await system.inject_faults({"match": {"method": "PUT"}, "then": {"status": 403}})
        await system.patch(VOLUME, "shop", {"spec": {"sizeGB": 80}})
        message = await until_message(system, VOLUME, "Forbidden")
        assert (CHANGED in message, "grant" in message) == (is_rotated, not is_rotated)


@pytest.mark.parametrize("policy", [pytest.param("orphan", marks=pytest.mark.core), "delete"])
async def test_each_kept_resource_is_logged_with_its_tenant_and_id(policy):
    async with two_tenants() as system:
        await kinds.create_subject(system, "Subnet")
        await system.annotate("Project", "shop", delete_policy=policy)
        if policy == "orphan":  # a tenant that has left has no key any more
            del system.vault.secrets[OWN_TENANT]
            system.start_hooks()
        await system.delete_and_wait("Project", "shop", within=300)
        lines = [line for line in parse_log(system.log) if "resourceID" in line]
        logged = {(line["tenant"], line["resourceKind"], line["resourceID"]) for line in lines}
        assert logged == {(OWN_TENANT, row["kind"], row["id"]) for row in await system.resources()}
        assert len(logged) == (3 if policy == "orphan" else 0)
