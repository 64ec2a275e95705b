"""The promises EN-49 to EN-55 of aruba-operator.md, about the topic "Authentication Modes".

tests/process/vault repeats these tests with a real Vault.
The fixture `lifecycle` (conftest.py) has recorded a stack of 11 objects from its creation to its Project's deletion.
"""

from __future__ import annotations

import pytest

from hooks.aruba.settings import Settings
from hooks.fakes.aruba_cloud import token_path
from tests.promise.histories import until_phase
from tests.support.history import History, first_in_phase
from tests.support.manifests import name_of, project, ref, vpc
from tests.support.stacks import stack_of
from tests.support.system import API, PLURALS, System, running_system
from tests.support.types import MERGE_PATCH_HEADERS, Object
from tests.support.vault import FakeVault, vault_options

API_KEY = {"client-id": "aruba-local", "client-secret": "aruba-local-secret"}
# cmp-new-apikey is the default realm of Aruba's token service.
CONFIG = {"api-gateway": "http://cloud.test", "keycloak-url": "http://cloud.test/auth", "realm-api": "cmp-new-apikey"}


@pytest.mark.promise("EN-49")
def test_the_config_map_chooses_the_mode() -> None:
    """Direct mode is the default. With `vault-enabled: "true"` the direct credentials are never used."""
    for chosen in ({}, {"vault-enabled": "false"}, {"vault-enabled": ""}):
        loaded = Settings.load({**CONFIG, **chosen}, API_KEY, environ={})  # the data of the ConfigMap and of the Secret
        assert loaded.faults == ()  # no invalid setting
        assert loaded.settings is not None
        assert loaded.settings.vault_enabled is False
        assert loaded.settings.client_id == "aruba-local"
    vault = Settings.load({**CONFIG, "vault-enabled": "true"}, API_KEY, environ={})
    assert vault.settings is None
    assert [fault.partition(":")[0] for fault in vault.faults] == ["vault-address", "role-id", "role-secret"]


@pytest.mark.promise("EN-50")
async def test_direct_mode_uses_one_set_of_credentials() -> None:
    """Objects of three tenants use one client ID and one token."""
    async with running_system() as system:
        tenants = ["ARU-1", "ARU-2", "ARU-3"]
        for tenant in tenants:
            own = f"prj-{tenant.lower()}"
            await system.apply(project(own, tenant=tenant))
            await system.apply(vpc(f"net-{tenant.lower()}", tenant=tenant, projectReference=ref(own)))
        await system.until(system.all_active)
        calls = await system.calls()
        assert len(await system.writes()) == 6  # a project and a VPC for each tenant
        assert {call["clientId"] for call in calls} == {"aruba-local"}
        assert len(await _token_calls(system)) == 1


async def _token_calls(system: System) -> list[Object]:
    rows: list[Object] = await system.admin("GET", "calls")
    return [row for row in rows if row["path"] == token_path()]


@pytest.mark.promise("EN-51")
def test_tenant_may_be_given_on_each_resource(lifecycle: History) -> None:
    """Every object keeps its tenant. An annotation records the tenant whose credentials created the resource."""
    for versions in lifecycle.objects().values():
        version = first_in_phase(versions, "Active")
        assert version.object["spec"]["tenant"] == "ARU-000001"
        assert version.meta["annotations"]["arubacloud.com/resource-tenant"] == f"ARU-000001 {version.meta['uid']}"


@pytest.mark.promise("EN-52")
async def test_with_vault_each_tenant_has_credentials_of_its_own() -> None:
    """Two tenants share one operator. Calls for an object use the credentials that Vault has for its tenant."""
    vault = FakeVault(t_100=("one", "s1"), t_200=("two", "s2"))  # client ID and secret of t-100 and t-200
    async with running_system(**vault_options(vault)) as system:
        # The logins that the cloud accepts.
        await system.admin("POST", "tokens", {"clients": {"one": "s1", "two": "s2"}})
        clients = {"t-100": "one", "t-200": "two"}
        for tenant in clients:
            await system.apply(project(f"prj-{tenant}", tenant=tenant))
            await system.apply(vpc(f"net-{tenant}", tenant=tenant, projectReference=ref(f"prj-{tenant}")))
        await system.until(system.all_active)
        for tenant, client in clients.items():
            own = (await system.status("Project", f"prj-{tenant}"))["resourceID"]
            assert {call["clientId"] for call in await system.calls(path=own)} == {client}
        assert {call["clientId"] for call in await _token_calls(system)} == {"one", "two"}


@pytest.mark.promise("EN-53")
async def test_vault_is_read_once_per_tenant() -> None:
    """The operator reads one secret per tenant, not per object. A tenant without a secret is reported."""
    vault = FakeVault(t_1=("one", "s1"), t_2=("two", "s2"), t_3=("three", "s3"))
    async with running_system(**vault_options(vault)) as system:
        await system.admin("POST", "tokens", {"clients": {"one": "s1", "two": "s2", "three": "s3"}})
        for number in range(9):  # three Projects for each tenant
            await system.apply(project(f"prj-{number}", tenant=f"t-{number % 3 + 1}"))
        await system.until(system.all_active)
        assert sorted(vault.reads) == ["t-1", "t-2", "t-3"]  # the tenant of each secret that was read
        await system.apply(project("prj-lost", tenant="t-4"))
        await system.until(lambda: _has_message(system, "prj-lost", "there is no secret kv/t-4"))


async def _has_message(system: System, name: str, text: str) -> bool:
    return text in (await system.status("Project", name)).get("message", "")


@pytest.mark.promise("EN-54")
async def test_tenant_can_be_changed_except_on_a_project() -> None:
    """The API server accepts the change for every other kind, with and without a cloud resource."""
    system = System()  # only the API server, without the operator
    await system.prepare()
    try:
        items = stack_of("full")
        await system.apply(*items)
        for has_resource in (False, True):
            for item in items:
                if has_resource:
                    await _set_resource_id(system, item)
                await _change_tenant(system, item, "ARU-1" if has_resource else "ARU-2")
    finally:
        await system.kubernetes.aclose()


async def _set_resource_id(system: System, item: Object) -> None:
    """Writes a status with a resource ID, since no operator runs."""
    url = f"{API}/namespaces/default/{PLURALS[item['kind']]}/{name_of(item)}/status"
    patch = {"status": {"resourceID": "5da7", "phase": "Active"}}
    response = await system.kube.patch(url, json=patch, headers=MERGE_PATCH_HEADERS)
    assert response.status_code == 200


async def _change_tenant(system: System, item: Object, tenant: str) -> None:
    url = f"{API}/namespaces/default/{PLURALS[item['kind']]}/{name_of(item)}"
    patch = {"spec": {"tenant": tenant}}
    response = await system.kube.patch(url, json=patch, headers=MERGE_PATCH_HEADERS)
    if item["kind"] == "Project":
        assert response.status_code == 422
        assert "spec.tenant" in response.json()["message"]
        assert "tenant is immutable" in response.json()["message"]
    else:
        assert response.status_code == 200, response.text
        assert response.json()["spec"]["tenant"] == tenant


@pytest.mark.promise("EN-55")
async def test_a_wrong_tenant_is_corrected_in_place() -> None:
    async with running_system() as system:
        await system.apply(project(tenant="t-100"), vpc(tenant="t-999"))
        before = await until_phase(system, "VPC", "net-a", "Failed")
        await system.patch("VPC", "net-a", {"spec": {"tenant": "t-100"}})
        await system.until(system.all_active, within=10)
        after = await system.get("VPC", "net-a")
        assert after is not None
        assert before["metadata"]["uid"] == after["metadata"]["uid"]
        assert "resourceID" not in before["status"]
        assert after["status"]["resourceID"] == (await system.resources("VPC"))[0]["id"]
