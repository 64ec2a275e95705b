"""Which tenants an object may use. The operator checks this before it calls Vault or the cloud."""

from __future__ import annotations

import asyncio
from collections.abc import Callable

import pytest

from hooks.aruba.credentials.credential import Credential
from hooks.aruba.credentials.tenant_cache import CacheAges, TenantCredentialCache
from hooks.aruba.credentials.vault_reader import LookupOutcome, VaultLookup
from hooks.aruba.model.failure import Cause, Failure
from hooks.aruba.model.tenant import is_valid_tenant
from hooks.common.http import Request, Response
from tests.support import kinds
from tests.support.adoption import annotations_patch
from tests.support.checks import assert_no_leftovers, condition
from tests.support.kinds import is_subject_gone
from tests.support.manifests import cloud_object, ref
from tests.support.system import HOOKS, KUBE, System, running_system
from tests.support.tenants import (
    OTHER,
    OWN,
    annotate_subject,
    assert_refused,
    in_namespace,
    last_request_number,
    ready_reason,
    requests_since,
    store_without_validation,
    two_tenants,
    until_ready_reason,
)
from tests.support.time import LoopClock
from tests.support.types import MERGE_PATCH_HEADERS
from tests.support.vault import ENVIRON, FakeVault

pytestmark = pytest.mark.every_kind("SecurityRule")

PATHS = ["t-200/../t-300", "../sys/mounts", "t-100%2f..", "T-100 ", "x" * 300]
"""The five values of case 3 (b)."""
BY_NAMESPACE = {"ARUBA_TENANT_POLICY": "namespace"}
BARRED, UNEQUAL = "TenantNotAllowed", "TenantMismatch"


async def clients(system: System, since: int = 0) -> set[str]:
    return {str(row["clientId"]) for row in await system.calls(since)}


@pytest.mark.quick
@pytest.mark.parametrize("kind", kinds.ALL)
@pytest.mark.field_case(3)
async def test_a_namespace_may_use_only_its_tenants(kind: str) -> None:
    """The object fails with `TenantNotAllowed` and without any call. It continues when the tenant is allowed."""
    async with two_tenants(**BY_NAMESPACE) as system:
        await system.annotate("Namespace", "default", tenants="t-100, t-300")
        await system.apply(*kinds.prerequisites(kind), kinds.subject(kind))
        item = await until_ready_reason(system, kind, BARRED)
        await asyncio.sleep(300)
        assert_refused(await system.get(kind, kinds.name(kind)) or {}, BARRED)
        assert f"'{OWN}' is not allowed in Namespace default" in item["status"]["message"]
        assert "arubacloud.com/tenants" in item["status"]["message"]
        assert system.vault.asked == []
        assert await requests_since(system, 0) == []
        await system.annotate("Namespace", "default", tenants=f"t-100, {OWN}")
        await system.until(system.all_active, within=60)
        assert set(system.vault.reads) == {OWN}


@pytest.mark.parametrize("kind", kinds.CHILDREN)
@pytest.mark.parametrize("said", [OWN, ""])
@pytest.mark.without_grants
@pytest.mark.field_case(3)
async def test_a_child_cannot_use_another_tenant_through_its_parent(kind: str, said: str) -> None:
    """The child refers to a Project in another Namespace, with that Project's tenant or without any."""
    async with two_tenants(**BY_NAMESPACE) as system:
        await system.annotate("Namespace", "default", tenants=OWN)
        await system.annotate("Namespace", "team-blue", tenants=OTHER)
        await kinds.create_prerequisites(system, kind)
        since, reads = await last_request_number(system), len(system.vault.asked)
        await system.apply(in_namespace(kinds.subject(kind, tenant=said), "team-blue"))
        assert_refused(await until_ready_reason(system, kind, BARRED, "team-blue"), BARRED)
        await asyncio.sleep(60)
        assert [row["path"] for row in await system.writes(since)] == []
        assert len(system.vault.asked) == reads
        assert await kinds.resources_ever_created(system, kind) == []


@pytest.mark.field_case(3)
async def test_a_namespace_without_the_annotation_may_use_no_tenant() -> None:
    """A missing or empty annotation allows nothing, not even an object without a tenant."""
    async with two_tenants(**BY_NAMESPACE) as system:
        for text in (None, "", " , ,", "*", f"{OWN}x"):
            await system.annotate("Namespace", "default", tenants=text)
            await system.apply(kinds.subject("Project"))
            assert_refused(await until_ready_reason(system, "Project", BARRED), BARRED)
            await system.delete("Project", "shop")
            await system.until(system.all_gone)
        await system.apply(kinds.subject("Project", tenant=""))
        item = await until_ready_reason(system, "Project", BARRED)
        assert "an object without a tenant is not allowed" in item["status"]["message"]
        assert system.vault.asked == []


@pytest.mark.parametrize("kind", kinds.ALL)
@pytest.mark.field_case(3)
async def test_a_forged_tenant_annotation_gives_no_access(kind: str) -> None:
    """A user writes another tenant into the annotations of an Active object. The operator sends nothing as this tenant.

    The deletion waits, and the message names `delete-policy: orphan`, which works without a call.
    """
    async with two_tenants(**BY_NAMESPACE) as system:
        await system.annotate("Namespace", "default", tenants=OWN)
        made = await kinds.create_subject(system, kind)
        uid = (await system.get(kind, kinds.name(kind)) or {})["metadata"]["uid"]
        await asyncio.sleep(2)  # volumes and addresses still look at their new user
        since, reads = await last_request_number(system), len(system.vault.asked)
        await annotate_subject(
            system, kind, resource_tenant=f"{OTHER} {uid}", create_pending=f"2020-01-01T00:00:00Z {uid}"
        )
        assert_refused(await until_ready_reason(system, kind, BARRED), BARRED)
        await system.delete(kind, kinds.name(kind))
        item = await until_ready_reason(system, kind, "DeletionBlocked")
        assert f"'{OTHER}' is not allowed" in item["status"]["message"]
        assert "delete-policy=orphan" in item["status"]["message"]
        await asyncio.sleep(60)
        later = await requests_since(system, since)  # what the subject needs is still read from time to time
        assert {(call["method"], call["clientId"]) for call in later} <= {("GET", "one")}
        assert [call for call in later if kinds.KINDS[kind].collection.name in call["path"]] == []
        assert system.vault.asked[reads:] == []
        await annotate_subject(system, kind, delete_policy="orphan")
        await system.until(lambda: is_subject_gone(system, kind))
        assert OTHER not in await clients(system, since)  # what a server used reads its own resource again
        assert await system.writes(since) == []
        assert made in {row["id"] for row in await system.resources()}


@pytest.mark.parametrize("kind", kinds.ALL)
@pytest.mark.field_case(3)
async def test_a_forged_annotations_on_a_new_object(kind: str) -> None:
    """They claim an earlier create and an ID to adopt, under a tenant that is not allowed."""
    async with two_tenants(**BY_NAMESPACE) as system:
        await system.annotate("Namespace", "default", tenants=OWN)
        item = await kinds.create_prerequisites(system, kind)
        system.operator.limiter.cancel_all()
        hooks = system.net.hosts[HOOKS]
        system.net.cut(HOOKS)
        await system.apply(item)
        uid = (await system.get(kind, kinds.name(kind)) or {})["metadata"]["uid"]
        since, reads = await last_request_number(system), len(system.vault.asked)
        marks = {"resource_tenant": f"{OTHER} {uid}", "create_pending": f"2020-01-01T00:00:00Z {uid}"}
        await annotate_subject(system, kind, **marks, resource_id="0123456789abcdef01234567", adoption_policy="always")
        system.net.hosts[HOOKS] = hooks
        system.operator = system.start_hooks()
        assert_refused(await until_ready_reason(system, kind, BARRED), BARRED)
        await asyncio.sleep(60)
        assert await clients(system, since) <= {"one"}
        assert OTHER not in system.vault.asked[reads:]
        assert await kinds.resources_ever_created(system, kind) == []


@pytest.mark.parametrize("kind", kinds.CHILDREN)
@pytest.mark.field_case(3)
async def test_a_tenant_is_changed_to_one_that_is_not_allowed(kind: str) -> None:
    """The reason is `TenantNotAllowed`, even if the tenant also differs from the parent's.

    When the edit is undone, the object is Active again. Nothing was sent.
    """
    async with two_tenants(**BY_NAMESPACE) as system:
        await system.annotate("Namespace", "default", tenants=OWN)
        _, since, asked = await settled_mismatch(system, kind)
        assert_refused(await until_ready_reason(system, kind, BARRED), BARRED)
        await asyncio.sleep(60)
        await system.patch(kind, kinds.name(kind), {"spec": {"tenant": OWN}})
        await system.until(system.all_active)
        assert await system.writes(since) == []
        assert OTHER not in system.vault.asked[asked:]


def hide_namespaces(system: System, status: int) -> None:
    """Answers GETs of the Namespace with this status."""
    pass_on = system.net.handle_async_request

    async def answer(request: Request) -> Response:
        if (request.url.host, request.method) == (KUBE, "GET") and request.url.path == "/api/v1/namespaces/default":
            told = {"kind": "Status", "status": "Failure", "message": "not now", "code": status}
            return Response(status, json=told, request=request)
        return await pass_on(request)

    system.net.handle_async_request = answer  # type: ignore[method-assign]


@pytest.mark.parametrize("status", [403, 503])
@pytest.mark.parametrize("kind", kinds.ALL)
@pytest.mark.field_case(3)
async def test_a_namespace_that_cannot_be_read_allows_no_tenant(kind: str, status: int) -> None:
    """The operator reports a 403 and retries after a 503. In the meantime it sends nothing.

    `delete-policy: orphan` still releases the object.
    """
    async with two_tenants(**BY_NAMESPACE) as system:
        await system.annotate("Namespace", "default", tenants=OWN)
        made = await kinds.create_subject(system, kind)
        hide_namespaces(system, status)
        await system.patch(
            kind, kinds.name(kind), {"metadata": {"annotations": {"arubacloud.com/reconcile-at": "now"}}}
        )
        if status == 403:
            item = await until_ready_reason(system, kind, BARRED)
            assert "it cannot be read: " in item["status"]["message"]
        since = await last_request_number(system)
        await system.delete(kind, kinds.name(kind))
        await asyncio.sleep(60)
        assert not await is_subject_gone(system, kind)
        await annotate_subject(system, kind, delete_policy="orphan")
        await system.until(lambda: is_subject_gone(system, kind))
        assert await system.writes(since) == []
        assert made in {row["id"] for row in await system.resources()}


@pytest.mark.parametrize("kind", kinds.ALL)
@pytest.mark.parametrize("tenant", PATHS)
@pytest.mark.field_case(3)
async def test_b_the_schema_rejects_an_invalid_tenant(kind: str, tenant: str) -> None:
    """The API server answers 422 to the create and to the edit, and names the field."""
    async with two_tenants() as system:
        item = kinds.subject(kind, tenant=tenant)
        await system.ensure_namespace("default")
        answer = await system.kube.post(system.path(item), json=item)
        assert answer.status_code == 422, answer.text
        assert "spec.tenant" in answer.json()["message"]
        await system.apply(kinds.subject(kind))
        url = f"{system.path(item)}/{kinds.name(kind)}"
        answer = await system.kube.patch(url, json={"spec": {"tenant": tenant}}, headers=MERGE_PATCH_HEADERS)
        assert answer.status_code == 422


@pytest.mark.parametrize("kind", kinds.ALL)
@pytest.mark.parametrize("tenant", [*PATHS, "a..b", "..", "t-200\n"])
@pytest.mark.field_case(3)
async def test_b_an_invalid_tenant_that_bypassed_the_schema_is_not_used(kind: str, tenant: str) -> None:
    """Nothing is sent to Vault or the cloud, and the object can still be deleted."""
    async with two_tenants() as system:
        system.net.cut(HOOKS)
        await system.apply(kinds.subject(kind))
        store_without_validation(system, await system.get(kind, kinds.name(kind)) or {}, tenant=tenant)
        system.operator = system.start_hooks()
        item = await until_ready_reason(system, kind, "IntentionValidationFailed")
        assert_refused(item, "IntentionValidationFailed")
        assert "is invalid: a tenant has" in item["status"]["message"]
        await asyncio.sleep(60)
        await system.delete(kind, kinds.name(kind))
        await system.until(system.all_gone)
        assert system.vault.asked == []
        assert await requests_since(system, 0) == []


@pytest.mark.field_case(3)
def test_b_valid_and_invalid_tenant_names() -> None:
    """Everybody who builds a path from a tenant uses this rule."""
    assert [name for name in (*PATHS, "a..b", "..", ".a", "-a", "a/b", "a\n", "ä") if is_valid_tenant(name)] == []
    assert all(is_valid_tenant(name) for name in ("", "ARU-000001", "t-100", "a.b_c-D", "9", "x" * 127))


@pytest.mark.parametrize("tenant", [*PATHS, "a..b", ""])
@pytest.mark.field_case(3)
async def test_b_credentials_are_not_read_for_an_invalid_tenant(tenant: str) -> None:
    """No path is built from the name."""
    asked: list[str] = []

    def look(name: str) -> VaultLookup:
        asked.append(name)
        return VaultLookup(LookupOutcome.OK, Credential("one", "s1"))

    async def at_once(call: Callable[[str], VaultLookup], name: str) -> VaultLookup:
        return call(name)

    source = TenantCredentialCache(look, CacheAges, LoopClock(), at_once)
    found = await source.get_credential(tenant)
    assert isinstance(found, Failure)
    assert (found.cause, found.sent, asked) == (Cause.CREDENTIALS, False, [])


async def settled_mismatch(system: System, kind: str) -> tuple[str, int, int]:
    """Changes the tenant of an Active object. Returns its resource ID and the number of calls so far."""
    made = await kinds.create_subject(system, kind)
    await asyncio.sleep(5)
    since, asked = await last_request_number(system), len(system.vault.asked)
    await system.patch(kind, kinds.name(kind), {"spec": {"tenant": OTHER}})
    return made, since, asked


@pytest.mark.parametrize("kind", kinds.CHILDREN)
@pytest.mark.field_case(81)
async def test_a_changed_tenant_stops_all_changes(kind: str) -> None:
    """The API server accepts the edit, since a wrong tenant must be correctable. The object shows `TenantMismatch`.

    Its resource stays and is only read, as the tenant that created it, until the tenant matches the parent's again.
    """
    async with two_tenants(ARUBA_LISTING_AGE="1m") as system:
        made, since, asked = await settled_mismatch(system, kind)
        item = await until_ready_reason(system, kind, UNEQUAL)
        assert_refused(item, UNEQUAL)
        assert OTHER in item["status"]["message"]
        assert OWN in item["status"]["message"]
        rows = await system.resources()
        await asyncio.sleep(600)
        assert await system.writes(since) == []
        assert await clients(system, since) <= {"one"}
        assert OTHER not in system.vault.asked[asked:]
        await system.patch(kind, kinds.name(kind), {"spec": {"tenant": OWN}})
        await system.until(system.all_active, within=30)
        assert [row["path"] for row in await system.writes(since)] == []
        assert await system.resources() == rows
        assert (await system.status(kind, kinds.name(kind)))["resourceID"] == made


@pytest.mark.parametrize("kind", kinds.CHILDREN)
@pytest.mark.field_case(81)
async def test_a_resource_is_deleted_with_the_credentials_of_its_creation(kind: str) -> None:
    """The object names another tenant when it is deleted."""
    async with two_tenants() as system:
        made, since, _ = await settled_mismatch(system, kind)
        await until_ready_reason(system, kind, UNEQUAL)
        await system.delete(kind, kinds.name(kind))
        await system.until(lambda: is_subject_gone(system, kind))
        assert made not in {row["id"] for row in await system.resources()}
        assert await clients(system, since) == {"one"}


@pytest.mark.parametrize("kind", kinds.CHILDREN)
@pytest.mark.parametrize("how", ["left out", "empty"])
@pytest.mark.field_case(81)
async def test_a_child_without_a_tenant_uses_its_projects_tenant(kind: str, how: str) -> None:
    """All its calls use the Project's credentials."""
    async with two_tenants(**BY_NAMESPACE) as system:
        await system.annotate("Namespace", "default", tenants=OWN)
        item = await kinds.create_prerequisites(system, kind)
        item["spec"]["tenant"] = ""
        if how == "left out":
            del item["spec"]["tenant"]
        await system.apply(item)
        await system.until(system.all_active)
        noted_as = (await system.get(kind, kinds.name(kind)) or {})["metadata"]
        assert noted_as["annotations"]["arubacloud.com/resource-tenant"] == f"{OWN} {noted_as['uid']}"
        await system.delete("Project", "shop")
        await system.until(system.all_gone)
        await assert_no_leftovers(system)
        assert await clients(system) == {"one"}
        assert set(system.vault.reads) == {OWN}


@pytest.mark.field_case(81)
async def test_a_projects_tenant_cannot_be_changed() -> None:
    """The API server rejects the edit, with and without a cloud resource."""
    async with two_tenants() as system:
        for step in range(2):
            if step:
                await system.until(system.all_active)
            else:
                await system.apply(kinds.subject("Project"))
            url = f"{system.path(kinds.subject('Project'))}/shop"
            answer = await system.kube.patch(url, json={"spec": {"tenant": OTHER}}, headers=MERGE_PATCH_HEADERS)
            assert answer.status_code == 422
            assert "tenant is immutable" in answer.json()["message"]


@pytest.mark.field_case(81)
async def test_a_project_needs_a_tenant_in_vault_mode() -> None:
    """The Project reports it and its children wait."""
    async with two_tenants() as system:
        await system.apply(kinds.subject("Project", tenant=""), kinds.subject("VPC", tenant=""))
        item = await until_ready_reason(system, "Project", "IntentionValidationFailed")
        assert_refused(item, "IntentionValidationFailed")
        assert "TenantRequired" in item["status"]["message"]
        await asyncio.sleep(60)
        assert (await system.status("VPC", "shop"))["phase"] == "Pending"
        assert system.vault.asked == []
        assert await requests_since(system, 0) == []
        await system.delete("Project", "shop")
        await system.delete("VPC", "shop")
        await system.until(system.all_gone)


@pytest.mark.quick
@pytest.mark.parametrize("kind", kinds.CHILDREN)
@pytest.mark.field_case(81)
async def test_a_404_for_another_tenant_does_not_prove_a_deletion(kind: str) -> None:
    """The recorded tenant is lost, and the one in the spec cannot see the resource (protocol §11).

    The deletion uses the Project's tenant or waits. It must not leave the resource behind.
    """
    async with two_tenants(ARUBA_PROPAGATION_WINDOW="10s") as system:
        made, _, _ = await settled_mismatch(system, kind)
        await system.apply(cloud_object("Project", "theirs", {"tenant": OTHER}))
        await until_ready_reason(system, kind, UNEQUAL)
        await annotate_subject(system, kind, resource_tenant=None)
        await system.delete(kind, kinds.name(kind))
        await asyncio.sleep(600)
        there = made in {row["id"] for row in await system.resources()}
        assert there != await is_subject_gone(system, kind), await system.describe()


@pytest.mark.quick
@pytest.mark.field_case(81)
async def test_each_project_uses_the_credentials_of_its_tenant() -> None:
    """This applies to reads, creates and deletes."""
    async with two_tenants() as system:
        await system.apply(
            cloud_object("Project", "ours", {"tenant": OWN}), cloud_object("Project", "theirs", {"tenant": OTHER})
        )
        for name, tenant in (("ours", OWN), ("theirs", OTHER)):
            spec = {**kinds.subject("VPC")["spec"], "tenant": tenant, "projectReference": ref(name)}
            await system.apply(cloud_object("VPC", name, spec))
        await system.until(system.all_active)
        for name, client in (("ours", "one"), ("theirs", "two")):
            own = (await system.status("Project", name))["resourceID"]
            assert {row["clientId"] for row in await system.calls(path=own)} == {client}
        assert sorted(system.vault.reads) == sorted([OWN, OTHER])


@pytest.mark.field_case(81)
async def test_a_resource_of_another_tenant_cannot_be_adopted() -> None:
    """The operator searches for the ID with the object's own credentials and does not find it, whatever the policy."""
    async with two_tenants() as system:
        await system.apply(cloud_object("Project", "theirs", {"tenant": OTHER}))
        await system.until(system.all_active)
        theirs = (await system.status("Project", "theirs"))["resourceID"]
        item = kinds.subject("Project")
        patch = annotations_patch(resource_id=theirs, adoption_policy="always")
        item["metadata"]["annotations"] = patch["metadata"]["annotations"]
        since = await last_request_number(system)
        await system.apply(item)
        await asyncio.sleep(120)
        found = await system.get("Project", "shop") or {}
        assert found["status"].get("resourceID") is None
        assert condition(found, "Ready")["status"] == "False"
        assert {row["clientId"] for row in await system.calls(since, path=theirs)} <= {"one"}
        assert await ready_reason(system, "Project") != BARRED


@pytest.mark.parametrize("kind", kinds.ALL)
@pytest.mark.field_case(3)
async def test_a_deletion_uses_the_tenant_of_the_creation(kind: str) -> None:
    """An edit to a tenant that is not allowed stops the object, but not its deletion."""
    if kind == "Project":
        pytest.skip("does not apply to a Project, whose tenant cannot be edited; nothing is missing")
    async with two_tenants(**BY_NAMESPACE) as system:
        await system.annotate("Namespace", "default", tenants=OWN)
        await kinds.create_subject(system, kind)
        await system.patch(kind, kinds.name(kind), {"spec": {"tenant": OTHER}})
        await until_ready_reason(system, kind, BARRED)
        await system.delete(kind, kinds.name(kind))
        await system.until(lambda: is_subject_gone(system, kind), within=60)
        assert await clients(system) == {"one"}


async def test_objects_survive_the_change_from_direct_mode_to_vault_mode() -> None:
    """They were created without a tenant. When their Project has one, they continue with its credentials."""
    async with running_system() as system:
        await system.apply(cloud_object("Project", "shop-prod", {}))
        await system.apply(cloud_object("VPC", "shop-net", {"projectReference": ref("shop-prod")}))
        await system.until(system.all_active)
        system.vault = FakeVault(**{OWN: ("aruba-local", "aruba-local-secret")})
        system.environ.update(ENVIRON)
        system.net.cut(HOOKS)
        system.operator = system.start_hooks()
        await system.patch("Project", "shop-prod", {"spec": {"tenant": OWN}})
        since = (await system.calls())[-1]["n"]
        await system.patch("VPC", "shop-net", {"spec": {"tags": ["changed"]}})
        await system.until(lambda: _written(system, since), within=60)
        await system.delete("Project", "shop-prod")
        await system.until(system.all_gone, within=120)
        assert await system.resources() == []
        assert set(system.vault.reads) == {OWN}


async def _written(system: System, since: int) -> bool:
    return bool(await system.writes(since)) and await system.all_active()
