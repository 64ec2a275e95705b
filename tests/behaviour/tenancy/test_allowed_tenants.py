"""Which tenants an object may use. The operator checks this before it calls Vault or the cloud (cases 3, 81)."""

from __future__ import annotations

import asyncio
from collections.abc import Callable
from typing import Any

import pytest

from hooks.aruba.credentials.credential import Credential
from hooks.aruba.credentials.tenants import Ages, Tenants
from hooks.aruba.credentials.vault_reader import Lookup, Outcome
from hooks.aruba.model.failure import Cause, Failure
from hooks.aruba.model.tenant import fits
from hooks.http import Request, Response
from tests.support import kinds
from tests.support.adoption import annotations_patch
from tests.support.checks import condition, no_leftovers
from tests.support.house import HOOKS, KUBE, House
from tests.support.kinds import absent
from tests.support.manifests import make, ref
from tests.support.running_house import running_house
from tests.support.tenants import (
    MERGE,
    OTHER,
    OWN,
    everything_since,
    last,
    moved,
    past_the_schema,
    ready,
    refused,
    say,
    tell,
    two_tenants,
    until_ready,
)
from tests.support.time import LoopClock
from tests.support.vault import ENVIRON, FakeVault

pytestmark = pytest.mark.every_kind("SecurityRule")

Object = dict[str, Any]
PATHS = ["t-200/../t-300", "../sys/mounts", "t-100%2f..", "T-100 ", "x" * 300]
"""The five values of case 3 (b)."""
BY_NAMESPACE = {"ARUBA_TENANT_POLICY": "namespace"}
BARRED, UNEQUAL = "TenantNotAllowed", "TenantMismatch"


async def clients(house: House, since: int = 0) -> set[str]:
    return {str(row["clientId"]) for row in await house.calls(since)}


@pytest.mark.parametrize("kind", kinds.ALL)
async def test_case_3_a_namespace_may_use_only_its_tenants(kind: str) -> None:
    """The object fails with `TenantNotAllowed` and without any call. It continues when the tenant is allowed."""
    async with two_tenants(**BY_NAMESPACE) as house:
        await say(house, "default", tenants="t-100, t-300")
        await house.apply(*kinds.needs(kind), kinds.subject(kind))
        item = await until_ready(house, kind, BARRED)
        await asyncio.sleep(300)
        refused(await house.get(kind, kinds.name(kind)) or {}, BARRED)
        assert f"'{OWN}' is not allowed in Namespace default" in item["status"]["message"]
        assert "arubacloud.com/tenants" in item["status"]["message"]
        assert house.vault.asked == []
        assert await everything_since(house, 0) == []
        await say(house, "default", tenants=f"t-100, {OWN}")
        await house.until(house.all_active, within=60)
        assert set(house.vault.reads) == {OWN}


@pytest.mark.parametrize("kind", kinds.CHILDREN)
@pytest.mark.parametrize("said", [OWN, ""])
async def test_case_3_a_child_cannot_use_another_tenant_through_its_parent(kind: str, said: str) -> None:
    """The child refers to a Project in another Namespace, with that Project's tenant or without any."""
    async with two_tenants(**BY_NAMESPACE) as house:
        await say(house, "default", tenants=OWN)
        await say(house, "team-blue", tenants=OTHER)
        await kinds.prepared(house, kind)
        since, reads = await last(house), len(house.vault.asked)
        await house.apply(moved(kinds.subject(kind, tenant=said), "team-blue"))
        refused(await until_ready(house, kind, BARRED, "team-blue"), BARRED)
        await asyncio.sleep(60)
        assert [row["path"] for row in await house.writes(since)] == []
        assert len(house.vault.asked) == reads
        assert await kinds.ever(house, kind) == []


async def test_case_3_a_namespace_without_the_annotation_may_use_no_tenant() -> None:
    """A missing or empty annotation allows nothing, not even an object without a tenant."""
    async with two_tenants(**BY_NAMESPACE) as house:
        for text in (None, "", " , ,", "*", f"{OWN}x"):
            await say(house, "default", tenants=text)
            await house.apply(kinds.subject("Project"))
            refused(await until_ready(house, "Project", BARRED), BARRED)
            await house.delete("Project", "shop")
            await house.until(house.all_gone)
        await house.apply(kinds.subject("Project", tenant=""))
        item = await until_ready(house, "Project", BARRED)
        assert "an object without a tenant is not allowed" in item["status"]["message"]
        assert house.vault.asked == []


@pytest.mark.parametrize("kind", kinds.ALL)
async def test_case_3_a_forged_tenant_annotation_gives_no_access(kind: str) -> None:
    """A user writes another tenant into the annotations of an Active object. The operator sends nothing as this tenant.

    The deletion waits, and the message names `delete-policy: orphan`, which works without a call.
    """
    async with two_tenants(**BY_NAMESPACE) as house:
        await say(house, "default", tenants=OWN)
        made = await kinds.active(house, kind)
        uid = (await house.get(kind, kinds.name(kind)) or {})["metadata"]["uid"]
        await asyncio.sleep(2)  # volumes and addresses still look at their new user
        since, reads = await last(house), len(house.vault.asked)
        await tell(house, kind, resource_tenant=f"{OTHER} {uid}", create_pending=f"2020-01-01T00:00:00Z {uid}")
        refused(await until_ready(house, kind, BARRED), BARRED)
        await house.delete(kind, kinds.name(kind))
        item = await until_ready(house, kind, "DeletionBlocked")
        assert f"'{OTHER}' is not allowed" in item["status"]["message"]
        assert "delete-policy: orphan" in item["status"]["message"]
        await asyncio.sleep(60)
        assert await everything_since(house, since) == []
        assert house.vault.asked[reads:] == []
        await tell(house, kind, delete_policy="orphan")
        await house.until(lambda: absent(house, kind))
        assert OTHER not in await clients(house, since)  # what a server used reads its own resource again
        assert await house.writes(since) == []
        assert made in {row["id"] for row in await house.resources()}


@pytest.mark.parametrize("kind", kinds.ALL)
async def test_case_3_a_forged_annotations_on_a_new_object(kind: str) -> None:
    """They claim an earlier create and an ID to adopt, under a tenant that is not allowed."""
    async with two_tenants(**BY_NAMESPACE) as house:
        await say(house, "default", tenants=OWN)
        item = await kinds.prepared(house, kind)
        house.operator.gate.cut_off()
        hooks = house.net.hosts[HOOKS]
        house.net.cut(HOOKS)
        await house.apply(item)
        uid = (await house.get(kind, kinds.name(kind)) or {})["metadata"]["uid"]
        since, reads = await last(house), len(house.vault.asked)
        marks = {"resource_tenant": f"{OTHER} {uid}", "create_pending": f"2020-01-01T00:00:00Z {uid}"}
        await tell(house, kind, **marks, resource_id="0123456789abcdef01234567", adoption_policy="always")
        house.net.hosts[HOOKS] = hooks
        house.operator = house.start_hooks()
        refused(await until_ready(house, kind, BARRED), BARRED)
        await asyncio.sleep(60)
        assert await clients(house, since) <= {"one"}
        assert OTHER not in house.vault.asked[reads:]
        assert await kinds.ever(house, kind) == []


@pytest.mark.parametrize("kind", kinds.CHILDREN)
async def test_case_3_a_tenant_is_changed_to_one_that_is_not_allowed(kind: str) -> None:
    """The reason is `TenantNotAllowed`, even if the tenant also differs from the parent's.

    When the edit is undone, the object is Active again. Nothing was sent.
    """
    async with two_tenants(**BY_NAMESPACE) as house:
        await say(house, "default", tenants=OWN)
        _, since, asked = await settled_mismatch(house, kind)
        refused(await until_ready(house, kind, BARRED), BARRED)
        await asyncio.sleep(60)
        await house.patch(kind, kinds.name(kind), {"spec": {"tenant": OWN}})
        await house.until(house.all_active)
        assert await house.writes(since) == []
        assert OTHER not in house.vault.asked[asked:]


def hide_namespaces(house: House, status: int) -> None:
    """Answers GETs of the Namespace with this status."""
    pass_on = house.net.handle_async_request

    async def answer(request: Request) -> Response:
        if (request.url.host, request.method) == (KUBE, "GET") and request.url.path == "/api/v1/namespaces/default":
            told = {"kind": "Status", "status": "Failure", "message": "not now", "code": status}
            return Response(status, json=told, request=request)
        return await pass_on(request)

    house.net.handle_async_request = answer  # type: ignore[method-assign]


@pytest.mark.parametrize("status", [403, 503])
@pytest.mark.parametrize("kind", kinds.ALL)
async def test_case_3_a_namespace_that_cannot_be_read_allows_no_tenant(kind: str, status: int) -> None:
    """The operator reports a 403 and retries after a 503. In the meantime it sends nothing.

    `delete-policy: orphan` still releases the object.
    """
    async with two_tenants(**BY_NAMESPACE) as house:
        await say(house, "default", tenants=OWN)
        made = await kinds.active(house, kind)
        hide_namespaces(house, status)
        await house.patch(kind, kinds.name(kind), {"metadata": {"annotations": {"arubacloud.com/reconcile-at": "now"}}})
        if status == 403:
            item = await until_ready(house, kind, BARRED)
            assert "it cannot be read: " in item["status"]["message"]
        since = await last(house)
        await house.delete(kind, kinds.name(kind))
        await asyncio.sleep(60)
        assert not await absent(house, kind)
        await tell(house, kind, delete_policy="orphan")
        await house.until(lambda: absent(house, kind))
        assert await house.writes(since) == []
        assert made in {row["id"] for row in await house.resources()}


@pytest.mark.parametrize("kind", kinds.ALL)
@pytest.mark.parametrize("tenant", PATHS)
async def test_case_3_b_the_schema_rejects_an_invalid_tenant(kind: str, tenant: str) -> None:
    """The API server answers 422 to the create and to the edit, and names the field."""
    async with two_tenants() as house:
        item = kinds.subject(kind, tenant=tenant)
        await house.namespace("default")
        answer = await house.kube.post(house.path(item), json=item)
        assert answer.status_code == 422, answer.text
        assert "spec.tenant" in answer.json()["message"]
        await house.apply(kinds.subject(kind))
        url = f"{house.path(item)}/{kinds.name(kind)}"
        answer = await house.kube.patch(url, json={"spec": {"tenant": tenant}}, headers=MERGE)
        assert answer.status_code == 422


@pytest.mark.parametrize("kind", kinds.ALL)
@pytest.mark.parametrize("tenant", [*PATHS, "a..b", "..", "t-200\n"])
async def test_case_3_b_an_invalid_tenant_that_bypassed_the_schema_is_not_used(kind: str, tenant: str) -> None:
    """Nothing is sent to Vault or the cloud, and the object can still be deleted."""
    async with two_tenants() as house:
        house.net.cut(HOOKS)
        await house.apply(kinds.subject(kind))
        past_the_schema(house, await house.get(kind, kinds.name(kind)) or {}, tenant=tenant)
        house.operator = house.start_hooks()
        item = await until_ready(house, kind, "IntentionValidationFailed")
        refused(item, "IntentionValidationFailed")
        assert "is invalid: a tenant has" in item["status"]["message"]
        await asyncio.sleep(60)
        await house.delete(kind, kinds.name(kind))
        await house.until(house.all_gone)
        assert house.vault.asked == []
        assert await everything_since(house, 0) == []


def test_case_3_b_valid_and_invalid_tenant_names() -> None:
    """Everybody who builds a path from a tenant uses this rule."""
    assert [name for name in (*PATHS, "a..b", "..", ".a", "-a", "a/b", "a\n", "ä") if fits(name)] == []
    assert all(fits(name) for name in ("", "ARU-000001", "t-100", "a.b_c-D", "9", "x" * 127))


@pytest.mark.parametrize("tenant", [*PATHS, "a..b", ""])
async def test_case_3_b_credentials_are_not_read_for_an_invalid_tenant(tenant: str) -> None:
    """No path is built from the name."""
    asked: list[str] = []

    def look(name: str) -> Lookup:
        asked.append(name)
        return Lookup(Outcome.OK, Credential("one", "s1"))

    async def at_once(call: Callable[[str], Lookup], name: str) -> Lookup:
        return call(name)

    source = Tenants(look, Ages, LoopClock(), at_once)
    found = await source.credential(tenant)
    assert isinstance(found, Failure)
    assert (found.cause, found.sent, asked) == (Cause.CREDENTIALS, False, [])


async def settled_mismatch(house: House, kind: str) -> tuple[str, int, int]:
    """Changes the tenant of an Active object. Returns its resource ID and the number of calls so far."""
    made = await kinds.active(house, kind)
    await asyncio.sleep(5)
    since, asked = await last(house), len(house.vault.asked)
    await house.patch(kind, kinds.name(kind), {"spec": {"tenant": OTHER}})
    return made, since, asked


@pytest.mark.parametrize("kind", kinds.CHILDREN)
async def test_case_81_a_changed_tenant_stops_all_changes(kind: str) -> None:
    """The API server accepts the edit, since a wrong tenant must be correctable. The object shows `TenantMismatch`.

    Its resource stays and is only read, as the tenant that created it, until the tenant matches the parent's again.
    """
    async with two_tenants(ARUBA_LISTING_AGE="1m") as house:
        made, since, asked = await settled_mismatch(house, kind)
        item = await until_ready(house, kind, UNEQUAL)
        refused(item, UNEQUAL)
        assert OTHER in item["status"]["message"]
        assert OWN in item["status"]["message"]
        rows = await house.resources()
        await asyncio.sleep(600)
        assert await house.writes(since) == []
        assert await clients(house, since) <= {"one"}
        assert OTHER not in house.vault.asked[asked:]
        await house.patch(kind, kinds.name(kind), {"spec": {"tenant": OWN}})
        await house.until(house.all_active, within=30)
        assert [row["path"] for row in await house.writes(since)] == []
        assert await house.resources() == rows
        assert (await house.status(kind, kinds.name(kind)))["resourceID"] == made


@pytest.mark.parametrize("kind", kinds.CHILDREN)
async def test_case_81_a_resource_is_deleted_with_the_credentials_of_its_creation(kind: str) -> None:
    """The object names another tenant when it is deleted."""
    async with two_tenants() as house:
        made, since, _ = await settled_mismatch(house, kind)
        await until_ready(house, kind, UNEQUAL)
        await house.delete(kind, kinds.name(kind))
        await house.until(lambda: absent(house, kind))
        assert made not in {row["id"] for row in await house.resources()}
        assert await clients(house, since) == {"one"}


@pytest.mark.parametrize("kind", kinds.CHILDREN)
@pytest.mark.parametrize("how", ["left out", "empty"])
async def test_case_81_a_child_without_a_tenant_uses_its_projects_tenant(kind: str, how: str) -> None:
    """All its calls use the Project's credentials."""
    async with two_tenants(**BY_NAMESPACE) as house:
        await say(house, "default", tenants=OWN)
        item = await kinds.prepared(house, kind)
        item["spec"]["tenant"] = ""
        if how == "left out":
            del item["spec"]["tenant"]
        await house.apply(item)
        await house.until(house.all_active)
        noted_as = (await house.get(kind, kinds.name(kind)) or {})["metadata"]
        assert noted_as["annotations"]["arubacloud.com/resource-tenant"] == f"{OWN} {noted_as['uid']}"
        await house.delete("Project", "shop")
        await house.until(house.all_gone)
        await no_leftovers(house)
        assert await clients(house) == {"one"}
        assert set(house.vault.reads) == {OWN}


async def test_case_81_a_projects_tenant_cannot_be_changed() -> None:
    """The API server rejects the edit, with and without a cloud resource."""
    async with two_tenants() as house:
        for step in range(2):
            if step:
                await house.until(house.all_active)
            else:
                await house.apply(kinds.subject("Project"))
            url = f"{house.path(kinds.subject('Project'))}/shop"
            answer = await house.kube.patch(url, json={"spec": {"tenant": OTHER}}, headers=MERGE)
            assert answer.status_code == 422
            assert "tenant is immutable" in answer.json()["message"]


async def test_case_81_a_project_needs_a_tenant_in_vault_mode() -> None:
    """The Project reports it and its children wait."""
    async with two_tenants() as house:
        await house.apply(kinds.subject("Project", tenant=""), kinds.subject("VPC", tenant=""))
        item = await until_ready(house, "Project", "IntentionValidationFailed")
        refused(item, "IntentionValidationFailed")
        assert "TenantRequired" in item["status"]["message"]
        await asyncio.sleep(60)
        assert (await house.status("VPC", "shop"))["phase"] == "Pending"
        assert house.vault.asked == []
        assert await everything_since(house, 0) == []
        await house.delete("Project", "shop")
        await house.delete("VPC", "shop")
        await house.until(house.all_gone)


@pytest.mark.parametrize("kind", kinds.CHILDREN)
async def test_case_81_a_404_for_another_tenant_does_not_prove_a_deletion(kind: str) -> None:
    """The recorded tenant is lost, and the one in the spec cannot see the resource (protocol §11).

    The deletion uses the Project's tenant or waits. It must not leave the resource behind.
    """
    async with two_tenants(ARUBA_PROPAGATION_WINDOW="10s") as house:
        made, _, _ = await settled_mismatch(house, kind)
        await house.apply(make("Project", "theirs", {"tenant": OTHER}))
        await until_ready(house, kind, UNEQUAL)
        await tell(house, kind, resource_tenant=None)
        await house.delete(kind, kinds.name(kind))
        await asyncio.sleep(600)
        there = made in {row["id"] for row in await house.resources()}
        assert there != await absent(house, kind), await house.told()


async def test_case_81_each_project_uses_the_credentials_of_its_tenant() -> None:
    """This applies to reads, creates and deletes."""
    async with two_tenants() as house:
        await house.apply(make("Project", "ours", {"tenant": OWN}), make("Project", "theirs", {"tenant": OTHER}))
        for name, tenant in (("ours", OWN), ("theirs", OTHER)):
            spec = {**kinds.subject("VPC")["spec"], "tenant": tenant, "projectReference": ref(name)}
            await house.apply(make("VPC", name, spec))
        await house.until(house.all_active)
        for name, client in (("ours", "one"), ("theirs", "two")):
            own = (await house.status("Project", name))["resourceID"]
            assert {row["clientId"] for row in await house.calls(path=own)} == {client}
        assert sorted(house.vault.reads) == sorted([OWN, OTHER])


async def test_case_81_a_resource_of_another_tenant_cannot_be_adopted() -> None:
    """The operator searches for the ID with the object's own credentials and does not find it, whatever the policy."""
    async with two_tenants() as house:
        await house.apply(make("Project", "theirs", {"tenant": OTHER}))
        await house.until(house.all_active)
        theirs = (await house.status("Project", "theirs"))["resourceID"]
        item = kinds.subject("Project")
        patch = annotations_patch(resource_id=theirs, adoption_policy="always")
        item["metadata"]["annotations"] = patch["metadata"]["annotations"]
        since = await last(house)
        await house.apply(item)
        await asyncio.sleep(120)
        found = await house.get("Project", "shop") or {}
        assert found["status"].get("resourceID") is None
        assert condition(found, "Ready")["status"] == "False"
        assert {row["clientId"] for row in await house.calls(since, path=theirs)} <= {"one"}
        assert await ready(house, "Project") != BARRED


@pytest.mark.parametrize("kind", kinds.ALL)
async def test_case_3_a_deletion_uses_the_tenant_of_the_creation(kind: str) -> None:
    """An edit to a tenant that is not allowed stops the object, but not its deletion."""
    if kind == "Project":
        pytest.skip("its tenant cannot be edited")
    async with two_tenants(**BY_NAMESPACE) as house:
        await say(house, "default", tenants=OWN)
        await kinds.active(house, kind)
        await house.patch(kind, kinds.name(kind), {"spec": {"tenant": OTHER}})
        await until_ready(house, kind, BARRED)
        await house.delete(kind, kinds.name(kind))
        await house.until(lambda: absent(house, kind), within=60)
        assert await clients(house) == {"one"}


async def test_objects_survive_the_change_from_direct_mode_to_vault_mode() -> None:
    """They were created without a tenant. When their Project has one, they continue with its credentials."""
    async with running_house() as house:
        await house.apply(make("Project", "shop-prod", {}))
        await house.apply(make("VPC", "shop-net", {"projectReference": ref("shop-prod")}))
        await house.until(house.all_active)
        house.vault = FakeVault(**{OWN: ("aruba-local", "aruba-local-secret")})
        house.environ.update(ENVIRON)
        house.net.cut(HOOKS)
        house.operator = house.start_hooks()
        await house.patch("Project", "shop-prod", {"spec": {"tenant": OWN}})
        since = (await house.calls())[-1]["n"]
        await house.patch("VPC", "shop-net", {"spec": {"tags": ["changed"]}})
        await house.until(lambda: _written(house, since), within=60)
        await house.delete("Project", "shop-prod")
        await house.until(house.all_gone, within=120)
        assert await house.resources() == []
        assert set(house.vault.reads) == {OWN}


async def _written(house: House, since: int) -> bool:
    return bool(await house.writes(since)) and await house.all_active()
