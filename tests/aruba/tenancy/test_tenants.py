"""Tests which tenant an object uses. The operator checks its name before it calls Vault or the cloud.

The tenant `OWN_TENANT` logs in with the client ID `one`, and the tenant `OTHER_TENANT` with `two`.
`system.vault.reads` lists the tenants whose secret was read from Vault. `all_calls` also has the logins and renewals.
"""

from __future__ import annotations

import asyncio
from collections.abc import Callable

import pytest

from hooks.aruba.credentials.credential import Credential
from hooks.aruba.credentials.tenant_cache import CacheAges, TenantCredentialCache
from hooks.aruba.credentials.vault_reader import LookupOutcome, VaultLookup
from hooks.aruba.model.annotations import RESOURCE_TENANT
from hooks.aruba.model.failure import Cause, Failure
from hooks.aruba.model.tenant import is_valid_tenant
from tests.support import kinds
from tests.support.adoption import with_annotations
from tests.support.checks import assert_no_leftovers, condition
from tests.support.console import last_call_number
from tests.support.edits import is_up_to_date, try_patch
from tests.support.kinds import delete_subject, is_subject_gone, live_subject
from tests.support.manifests import cloud_object, ref
from tests.support.shop import resource_ids
from tests.support.system import HOOKS, System, running_system
from tests.support.tenants import (
    OTHER_TENANT,
    OWN_TENANT,
    annotate_subject,
    assert_refused,
    last_call_or_login_number,
    requests_since,
    store_without_validation,
    two_tenants,
    until_subject_has_reason,
)
from tests.support.time import LoopClock
from tests.support.vault import ENVIRON, FakeVault

pytestmark = pytest.mark.every_kind("SecurityRule")

INVALID_TENANTS = ["t-200/../t-300", "../sys/mounts", "t-100%2f..", "T-100 ", "x" * 300]  # unsafe in a path in Vault
MISMATCH = "TenantMismatch"  # the tenant differs from the parent's


async def client_ids(system: System, since: int = 0) -> set[str]:
    return {str(row["clientId"]) for row in await system.calls(since)}


@pytest.mark.sample(5)
@pytest.mark.parametrize("kind", kinds.WITH_ID)
@pytest.mark.parametrize("tenant", INVALID_TENANTS)
@pytest.mark.field_case(3)
async def test_the_schema_rejects_an_invalid_tenant(kind: str, tenant: str) -> None:
    """The API server responds with 422 to the create and to the edit, and names the field."""
    async with two_tenants() as system:
        item = kinds.subject(kind, tenant=tenant)
        await system.ensure_namespace("default")
        response = await system.kube.post(system.path(item), json=item)
        assert response.status_code == 422, response.text
        assert "spec.tenant" in response.json()["message"]
        await system.apply(kinds.subject(kind))
        assert (await try_patch(system, kind, {"tenant": tenant})).status_code == 422


@pytest.mark.sample(6)
@pytest.mark.parametrize("kind", kinds.WITH_ID)
@pytest.mark.parametrize("tenant", [*INVALID_TENANTS, "a..b", "..", "t-200\n"])
@pytest.mark.field_case(3)
async def test_an_invalid_tenant_that_bypassed_the_schema_is_not_used(kind: str, tenant: str) -> None:
    """Nothing is sent to Vault or the cloud, and the object can still be deleted."""
    async with two_tenants() as system:
        system.net.cut(HOOKS)  # the webhooks are unreachable until `start_hooks`
        await system.apply(kinds.subject(kind))
        store_without_validation(system, await live_subject(system, kind), tenant=tenant)
        system.operator = system.start_hooks()
        item = await until_subject_has_reason(system, kind, "IntentionValidationFailed")
        assert_refused(item, "IntentionValidationFailed")
        assert "is invalid: a tenant has" in item["status"]["message"]
        await asyncio.sleep(60)
        await system.delete(kind, kinds.name(kind))
        await system.until(system.all_gone)
        assert system.vault.all_calls == []
        assert await requests_since(system, n=0) == []


@pytest.mark.quick
async def test_a_deletion_names_the_invalid_tenant_of_a_resource_that_exists() -> None:
    async with two_tenants() as system:
        await system.apply(kinds.subject("Project"))
        item = await until_subject_has_reason(system, "Project", "Available")
        del item["metadata"]["annotations"][RESOURCE_TENANT]
        store_without_validation(system, item, tenant="a..b")
        await system.delete("Project", kinds.name("Project"))
        blocked = await until_subject_has_reason(system, "Project", "DeletionBlocked")
        assert "the tenant 'a..b' is invalid" in blocked["status"]["message"]


@pytest.mark.field_case(3)
def test_a_valid_tenant_is_a_plain_name_that_is_safe_in_a_path() -> None:
    assert not any(map(is_valid_tenant, (*INVALID_TENANTS, "a..b", "..", ".a", "-a", "a/b", "a\n", "ä")))
    assert all(is_valid_tenant(name) for name in ("", "ARU-000001", "t-100", "a.b_c-D", "9", "x" * 127))


@pytest.mark.parametrize("tenant", [*INVALID_TENANTS, "a..b", ""])
@pytest.mark.field_case(3)
async def test_credentials_are_not_read_for_an_invalid_tenant(tenant: str) -> None:
    requested: list[str] = []

    def read_secret(name: str) -> VaultLookup:
        requested.append(name)
        return VaultLookup(LookupOutcome.OK, Credential("one", "s1"))  # client ID and secret

    async def call_without_thread(call: Callable[[str], VaultLookup], name: str) -> VaultLookup:
        return call(name)

    cache = TenantCredentialCache(look_up=read_secret, ages=CacheAges, clock=LoopClock(), run=call_without_thread)
    found = await cache.get_credential(tenant)
    assert isinstance(found, Failure)
    assert (found.cause, found.sent, requested) == (Cause.CREDENTIALS, False, [])  # sent: whether a request was made


async def create_and_change_tenant(system: System, kind: str) -> tuple[str, int, int]:
    """Changes the tenant of an Active object. Returns its resource ID, and the numbers of calls and Vault reads."""
    resource_id = await kinds.create_subject(system, kind)
    await asyncio.sleep(5)
    since, reads = await last_call_or_login_number(system), len(system.vault.all_calls)
    await system.patch(kind, kinds.name(kind), {"spec": {"tenant": OTHER_TENANT}})
    return resource_id, since, reads


@pytest.mark.parametrize("kind", kinds.IN_A_PROJECT)
@pytest.mark.field_case(3, 81)
async def test_a_changed_tenant_stops_all_changes(kind: str) -> None:
    """The API server accepts the edit, since a wrong tenant must be correctable.

    The resource is kept and only read, as the tenant that created it, until the tenant matches the parent's again.
    """
    async with two_tenants(ARUBA_LISTING_AGE="1m") as system:  # reads the cloud every minute
        resource_id, since, reads = await create_and_change_tenant(system, kind)
        item = await until_subject_has_reason(system, kind, MISMATCH)
        assert_refused(item, MISMATCH)
        assert all(tenant in item["status"]["message"] for tenant in (OTHER_TENANT, OWN_TENANT))
        rows = await system.resources()
        await asyncio.sleep(200)
        assert await system.writes(since) == []
        assert await client_ids(system, since) <= {"one"}
        assert OTHER_TENANT not in system.vault.all_calls[reads:]
        await system.patch(kind, kinds.name(kind), {"spec": {"tenant": OWN_TENANT}})
        await system.until(system.all_active, within=30)
        assert [row["path"] for row in await system.writes(since)] == []
        assert await system.resources() == rows
        assert (await system.status(kind, kinds.name(kind)))["resourceID"] == resource_id


@pytest.mark.sample(2)
@pytest.mark.parametrize("kind", kinds.IN_A_PROJECT)
@pytest.mark.parametrize("how", ["left out", "empty"])
@pytest.mark.field_case(81)
async def test_a_child_without_a_tenant_uses_its_projects_tenant(kind: str, how: str) -> None:
    async with two_tenants() as system:
        item = await kinds.create_prerequisites(system, kind)
        item["spec"]["tenant"] = ""
        if how == "left out":
            del item["spec"]["tenant"]
        await system.apply_until_active(item)
        metadata = (await live_subject(system, kind))["metadata"]
        assert metadata["annotations"]["arubacloud.com/resource-tenant"] == f"{OWN_TENANT} {metadata['uid']}"
        await system.delete("Project", "shop")
        await system.until(system.all_gone)
        await assert_no_leftovers(system)
        assert await client_ids(system) == {"one"}
        assert set(system.vault.reads) == {OWN_TENANT}


@pytest.mark.field_case(81)
async def test_a_projects_tenant_cannot_be_changed() -> None:
    """The API server rejects the edit, with and without a cloud resource."""
    async with two_tenants() as system:
        await system.apply(kinds.subject("Project"))
        for _ in ("before the create", "after the create"):
            response = await try_patch(system, "Project", {"tenant": OTHER_TENANT})
            assert response.status_code == 422
            assert "tenant is immutable" in response.json()["message"]
            await system.until(system.all_active)


@pytest.mark.field_case(81)
async def test_a_project_needs_a_tenant_in_vault_mode() -> None:
    """The Project reports the missing tenant, and its children wait."""
    async with two_tenants() as system:
        await system.apply(kinds.subject("Project", tenant=""), kinds.subject("VPC", tenant=""))
        item = await until_subject_has_reason(system, "Project", "IntentionValidationFailed")
        assert_refused(item, "IntentionValidationFailed")
        assert "TenantRequired" in item["status"]["message"]
        await asyncio.sleep(60)
        assert (await system.status("VPC", "shop"))["phase"] == "Pending"
        assert system.vault.all_calls == []
        assert await requests_since(system, n=0) == []
        await system.delete("Project", "shop")
        await system.delete("VPC", "shop")
        await system.until(system.all_gone)


@pytest.mark.sample(1)
@pytest.mark.parametrize("kind", kinds.IN_A_PROJECT)
@pytest.mark.field_case(81)
async def test_a_404_for_another_tenant_does_not_prove_a_deletion(kind: str) -> None:
    """The recorded tenant is lost, and the one in the spec cannot see the resource (protocol §11).

    The deletion uses the Project's tenant or waits. It must not leave the resource behind.
    """
    async with two_tenants(ARUBA_PROPAGATION_WINDOW="10s") as system:  # so that a 404 is believed early
        resource_id, _, _ = await create_and_change_tenant(system, kind)
        await system.apply(cloud_object("Project", "theirs", {"tenant": OTHER_TENANT}))
        await until_subject_has_reason(system, kind, MISMATCH)
        await annotate_subject(system, kind, resource_tenant=None)
        await system.delete(kind, kinds.name(kind))
        await asyncio.sleep(600)
        exists = resource_id in await resource_ids(system)
        assert exists != await is_subject_gone(system, kind), await system.describe()  # both or neither are gone


@pytest.mark.core
@pytest.mark.field_case(81)
async def test_each_project_uses_the_credentials_of_its_tenant() -> None:
    async with two_tenants() as system:
        await system.apply(
            cloud_object("Project", "ours", {"tenant": OWN_TENANT}),
            cloud_object("Project", "theirs", {"tenant": OTHER_TENANT}),
        )
        for name, tenant in (("ours", OWN_TENANT), ("theirs", OTHER_TENANT)):
            spec = {**kinds.subject("VPC")["spec"], "tenant": tenant, "projectReference": ref(name)}
            await system.apply_until_active(cloud_object("VPC", name, spec))
        for name, client in (("ours", "one"), ("theirs", "two")):
            project_id = (await system.status("Project", name))["resourceID"]
            await system.delete_and_wait("Project", name)
            sent = {(row["method"], row["clientId"]) for row in await system.calls(path=project_id)}
            assert sent == {("GET", client), ("POST", client), ("DELETE", client)}
        assert sorted(system.vault.reads) == sorted([OWN_TENANT, OTHER_TENANT])


@pytest.mark.parametrize("policy", ["never", "if-unowned", "always", "restore"])
@pytest.mark.field_case(81)
async def test_a_resource_of_another_tenant_cannot_be_adopted(policy: str) -> None:
    """The operator searches for the ID with the object's own credentials and does not find it, whatever the policy."""
    async with two_tenants() as system:
        await system.apply_until_active(cloud_object("Project", "theirs", {"tenant": OTHER_TENANT}))
        foreign_id = (await system.status("Project", "theirs"))["resourceID"]
        item = with_annotations(kinds.subject("Project"), resource_id=foreign_id, adoption_policy=policy)
        since = await last_call_or_login_number(system)
        await system.apply(item)
        await asyncio.sleep(120)
        found = await system.get("Project", "shop") or {}
        assert found["status"].get("resourceID") is None
        assert condition(found, "Ready")["status"] == "False"
        assert {row["clientId"] for row in await system.calls(since, path=foreign_id)} == {"one"}


@pytest.mark.parametrize("kind", kinds.IN_A_PROJECT)
@pytest.mark.field_case(3, 81)
async def test_a_deletion_uses_the_tenant_of_the_creation(kind: str) -> None:
    """An edit to another tenant stops the object but not its deletion."""
    async with two_tenants() as system:
        resource_id, _, _ = await create_and_change_tenant(system, kind)
        await until_subject_has_reason(system, kind, MISMATCH)
        await delete_subject(system, kind, within=60)
        assert resource_id not in await resource_ids(system)
        assert await client_ids(system) == {"one"}


async def test_objects_survive_the_change_from_direct_mode_to_vault_mode() -> None:
    """The objects were created without a tenant. Once their Project names a tenant, they use its credentials."""
    async with running_system() as system:
        await system.apply(cloud_object("Project", "shop-prod", {}))
        await system.apply_until_active(cloud_object("VPC", "shop-net", {"projectReference": ref("shop-prod")}))
        system.vault = FakeVault(**{OWN_TENANT: ("aruba-local", "aruba-local-secret")})
        system.environ.update(ENVIRON)  # the settings of Vault mode
        system.net.cut(HOOKS)
        system.operator = system.start_hooks()
        await system.patch("Project", "shop-prod", {"spec": {"tenant": OWN_TENANT}})
        since = await last_call_number(system)
        await system.patch("VPC", "shop-net", {"spec": {"tags": ["changed"]}})
        await system.until(lambda: is_change_applied(system, since), within=60)
        await system.delete("Project", "shop-prod")
        await system.until(system.all_gone, within=120)
        assert await system.resources() == []
        assert set(system.vault.reads) == {OWN_TENANT}


async def is_change_applied(system: System, since: int) -> bool:
    return bool(await system.writes(since)) and await system.all_active()


async def test_a_tenant_that_was_added_to_an_existing_project_can_be_removed_again() -> None:
    async with running_system(kinds=("Project",)) as system:
        project = kinds.subject("Project")
        del project["spec"]["tenant"]
        await system.apply_until_active(project)
        since = await last_call_number(system)

        assert (await try_patch(system, "Project", {"tenant": OWN_TENANT})).is_success
        await system.until(lambda: is_up_to_date(system, "Project"))
        assert (await try_patch(system, "Project", {"tenant": OTHER_TENANT})).status_code == 422
        assert (await try_patch(system, "Project", {"tenant": None})).is_success
        await system.until(lambda: is_up_to_date(system, "Project"))

        assert "tenantAdded" not in (await live_subject(system, "Project"))["status"]
        assert await system.writes(since) == []
