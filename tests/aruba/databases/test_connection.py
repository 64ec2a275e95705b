"""A DBaaSGrant or KaaS writes only its own connection Secret, and no credentials of another Namespace."""

from __future__ import annotations

import asyncio
from typing import Any

import pytest

from hooks.aruba.model import annotations
from hooks.aruba.model.marks import CONNECTION
from tests.support import kinds
from tests.support.adoption import with_annotations
from tests.support.connection_secrets import (
    WITH_SECRET,
    all_reports,
    assert_not_reported,
    secret_url,
    secret_values,
    until_secret_value,
)
from tests.support.databases import (
    DBAAS_CHILD_KINDS,
    create_dbaas,
    create_in_console,
    database,
    dbaas_user,
    grant,
    set_password,
    until_reason_message,
    valid_password,
)
from tests.support.faults import forbid, matching
from tests.support.manifests import cloud_object, ref
from tests.support.manual_calls import HookCaller
from tests.support.second_cluster import restore_status
from tests.support.system import HOOKS, System, running_system
from tests.support.tenants import in_namespace
from tests.support.types import MERGE_PATCH_HEADERS

GRANT, KAAS = "DBaaSGrant", "KaaS"

DEBUG_LOGGING = {"ARUBA_LOG_LEVEL": "debug"}
with_database_kinds, with_cluster_kinds = pytest.mark.kinds(*DBAAS_CHILD_KINDS), pytest.mark.kinds(KAAS)


async def create_grant(system: System) -> None:
    await create_dbaas(system, database(), dbaas_user(), grant(**WITH_SECRET))
    await until_reason_message(system, GRANT, "Available")


async def create_cluster(system: System, **spec: Any) -> str:
    await system.apply(*kinds.prerequisites(KAAS), kinds.subject(KAAS, **spec))
    await until_reason_message(system, KAAS, "Available")
    return (await system.status(KAAS, "shop"))["resourceID"]


async def kubeconfig(system: System, cluster_id: str, *, renew: bool = False) -> str:
    """Returns the kubeconfig that the cloud has for the cluster. With `renew`, the cloud first issues a new one."""
    path = f"resources/{cluster_id}/kubeconfig"
    return (await (system.admin("POST", path, {}) if renew else system.admin("GET", path)))["content"]


async def count_downloads(system: System) -> int:
    return len(await system.calls(path="/download"))


@with_database_kinds
@pytest.mark.core
async def test_a_grant_writes_the_login_and_only_passwords_that_the_cloud_has() -> None:
    async with running_system(environ=DEBUG_LOGGING) as system:
        await create_grant(system)
        service = await system.status("DBaaS", "shop")
        login = {"host": service["privateIP"], "port": "3306", "database": "shop", "username": "shop"}
        public = {"publicHost": service["publicIP"]} if "publicIP" in service else {}
        assert await secret_values(system) == login | public | {"password": valid_password()}
        assert (await system.kube.get(secret_url())).json()["type"] == CONNECTION  # arubacloud.com/connection

        await set_password(system, "weak")  # changes the Secret of the DBaaSUser to a password that is not valid
        await asyncio.sleep(45)  # longer than the 20 s between two reads of a Secret
        assert (await secret_values(system))["password"] == valid_password()
        await system.kube.delete(secret_url())
        assert "DBaaSUser default/shop" in await until_reason_message(system, GRANT, "WaitingForSecret")
        await until_secret_value(system, "username", "shop")
        assert await secret_values(system) == login | public

        await set_password(system, valid_password(2))
        await until_secret_value(system, "password", valid_password(2))
        await until_reason_message(system, GRANT, "Available")
        await assert_not_reported(system, valid_password(), valid_password(2))
        await system.delete(GRANT, "shop")
        await until_secret_value(system, "host", text=None, within=120)


@with_database_kinds
async def test_the_secret_is_restored_renamed_and_removed() -> None:
    async with running_system() as system:
        await create_grant(system)
        expected = await secret_values(system)
        edited = {"password": "eA==", "more": "eA==", "host": None}  # "eA==" is "x" in base64
        await system.kube.patch(secret_url(), json={"data": edited}, headers=MERGE_PATCH_HEADERS)
        await until_secret_value(system, "more", text=None)
        assert await secret_values(system) == expected
        await system.kube.delete(secret_url())
        await until_secret_value(system, "password", valid_password())

        before = (await system.kube.get(secret_url())).json(), await system.get(GRANT, "shop")
        await asyncio.sleep(100)
        assert ((await system.kube.get(secret_url())).json(), await system.get(GRANT, "shop")) == before

        await system.patch(GRANT, "shop", {"spec": {"connectionSecret": {"name": "new"}}})
        await until_secret_value(system, "host", text=None)
        assert await secret_values(system, name="new") == expected
        await system.patch(GRANT, "shop", {"spec": {"connectionSecret": None}})
        await until_secret_value(system, "host", text=None, name="new")
        await until_reason_message(system, GRANT, "Available")
        assert "connection" not in await system.status(GRANT, "shop")


@with_database_kinds
@pytest.mark.core
async def test_a_secret_of_another_type_or_without_the_owner_reference_is_never_touched() -> None:
    async with running_system() as system:
        await create_grant(system)
        owners = (await system.kube.get(secret_url())).json()["metadata"]["ownerReferences"]
        for name, kind, owned in (("opaque", "Opaque", owners), ("foreign", CONNECTION, [])):
            body = {"metadata": {"name": name, "ownerReferences": owned}, "type": kind, "data": {"own": "eA=="}}
            body |= {"apiVersion": "v1", "kind": "Secret"}
            assert (await system.kube.post("/api/v1/namespaces/default/secrets", json=body)).is_success
            await system.patch(GRANT, "shop", {"spec": {"connectionSecret": {"name": name}}})
            await asyncio.sleep(5)
            assert f"{name} of spec.connectionSecret" in await until_reason_message(system, GRANT, "SecretConflict")
            assert (await secret_values(system))["password"] == valid_password()  # the old Secret is kept meanwhile
        await system.patch(GRANT, "shop", {"spec": {"connectionSecret": None}})
        await until_secret_value(system, "host", text=None)
        assert await secret_values(system, name="opaque") == await secret_values(system, name="foreign") == {"own": "x"}


@with_database_kinds
async def test_the_password_of_another_namespace_is_left_out() -> None:
    async with running_system() as system:
        await create_dbaas(system, database(), dbaas_user())
        await system.ensure_namespace("other")
        await set_password(system, valid_password(3), namespace="other")
        await system.apply(in_namespace(grant(**WITH_SECRET), "other"))
        assert "another Namespace" in await until_reason_message(system, GRANT, "Available", namespace="other")
        assert {"host", "password"} & (await secret_values(system, namespace="other")).keys() == {"host"}


@with_database_kinds
async def test_the_secret_has_the_password_of_an_adopted_user_only_after_the_password_is_changed() -> None:
    async with running_system() as system:
        await create_dbaas(system, database())
        await create_in_console(system, "DBaaSUser")
        await system.apply(with_annotations(dbaas_user(), adoption_policy="if-unowned"), grant(**WITH_SECRET))
        assert "adopted" in await until_reason_message(system, GRANT, "Available")
        assert "password" not in await secret_values(system)
        await set_password(system, valid_password(2))
        await until_secret_value(system, "password", valid_password(2))


@with_database_kinds
async def test_a_reference_to_another_user_does_not_change_the_login() -> None:
    async with running_system() as system:
        await create_grant(system)
        await system.apply(dbaas_user("second", username="second"))
        await until_reason_message(system, "DBaaSUser", "Available", name="second")
        remove_rules = [{"op": "remove", "path": "/spec/versions/0/schema/openAPIV3Schema/x-kubernetes-validations"}]
        crd = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions/dbaasgrants.arubacloud.com"
        # Without the CRD's validation rules, the API server accepts the edit below.
        await system.kube.patch(crd, json=remove_rules, headers={"Content-Type": "application/json-patch+json"})
        await system.patch(GRANT, "shop", {"spec": {"userReference": ref("second")}})
        await asyncio.sleep(60)
        assert (await secret_values(system))["username"] == "shop"


@with_cluster_kinds
@pytest.mark.parametrize("form", [None, "plain"], ids=["base64", "plain"])
async def test_the_kubeconfig_is_renewed_after_an_upgrade_and_survives_a_failed_download(form: str | None) -> None:
    async with running_system(environ=DEBUG_LOGGING) as system:
        await system.set_quirks(kubeconfigForm=form)  # how the cloud encodes the download
        cluster_id = await create_cluster(system, **WITH_SECRET)
        first = await kubeconfig(system, cluster_id)
        await asyncio.sleep(100)
        assert (await secret_values(system), await count_downloads(system)) == ({"value": first}, 1)

        for then in ({"status": 500}, {"status": 200, "body": {"content": "PGh0bWw+"}}):  # "<html>" in base64
            await system.admin("DELETE", "faults")
            await system.inject_faults({"match": {"path": ".*/download"}, "then": then})
            await system.patch(KAAS, "shop", {"spec": {"kubernetesVersion": "1.33.2"}})  # an upgrade
            before = await count_downloads(system)
            await asyncio.sleep(100)
            assert 0 < await count_downloads(system) - before < 20  # the retries have pauses
            assert "keeps its last value" in await until_reason_message(system, KAAS, "Available")
            assert await secret_values(system) == {"value": first}
        await system.admin("DELETE", "faults")
        second = await kubeconfig(system, cluster_id)
        await until_secret_value(system, "value", second)
        assert first != second
        assert "kaas.invalid" not in await all_reports(system)  # the host in the kubeconfig


@with_cluster_kinds
async def test_the_kubeconfig_is_deleted_only_with_the_proof_that_its_cluster_is_lost() -> None:
    async with running_system() as system:
        cluster_id = await create_cluster(system, **WITH_SECRET)
        await system.inject_faults(
            {"match": {"method": "GET", "path": "/projects"}, "times": 1000, "then": {"status": 404}}
        )
        await asyncio.sleep(900)
        assert await secret_values(system), "a 404 for every path does not prove that the cluster is lost"
        await system.admin("DELETE", "faults")
        await system.admin("DELETE", f"resources/{cluster_id}")
        await until_secret_value(system, "value", text=None, within=900)
        await asyncio.sleep(5)
        before = await system.get(KAAS, "shop")
        await asyncio.sleep(600)
        assert await system.get(KAAS, "shop") == before, "the status no longer changes"


@with_cluster_kinds
async def test_the_kubeconfig_is_renewed_daily() -> None:
    async with running_system() as system:
        cluster_id = await create_cluster(system, **WITH_SECRET)
        second = await kubeconfig(system, cluster_id, renew=True)
        await asyncio.sleep(60)
        assert await secret_values(system) != {"value": second}
        last_year = {"connection": {"time": f"{system.clock.now().year - 1}-01-01T00:00:00Z"}}
        await restore_status(kinds.subject(KAAS) | {"status": last_year}, system)  # patches in an old download time
        await until_secret_value(system, "value", second)


@with_cluster_kinds
@pytest.mark.parametrize("policy", [{annotations.MODE: "observe"}, {annotations.SUSPEND: "true"}])
async def test_an_observed_or_suspended_object_writes_no_secret(policy: dict[str, str]) -> None:
    async with running_system() as system:
        await create_cluster(system)
        await system.patch(KAAS, "shop", {"metadata": {"annotations": policy}, "spec": WITH_SECRET})
        await asyncio.sleep(60)
        assert (await secret_values(system), await count_downloads(system)) == ({}, 0)


@with_cluster_kinds
async def test_without_the_permission_for_secrets_the_message_names_the_role() -> None:
    async with running_system() as system:
        await create_cluster(system)
        forbid(system, matching(path="/secrets"))  # these requests to Kubernetes get a 403
        await system.patch(KAAS, "shop", {"spec": WITH_SECRET})
        message = await until_reason_message(system, KAAS, "SecretUnavailable")
        assert "bind the ClusterRole aruba-cloud-operator-secrets" in message  # the refusal names no ServiceAccount
        await system.patch(KAAS, "shop", {"spec": {"connectionSecret": None}})
        assert not await until_reason_message(system, KAAS, "Available")


@with_cluster_kinds
async def test_a_forged_webhook_call_gets_no_kubeconfig() -> None:
    async with running_system() as system:
        await create_cluster(system)
        caller = HookCaller(system, KAAS, "shop")
        parent = await caller.live_object()  # the stored object, which a webhook call names its parent
        parent["spec"] |= WITH_SECRET
        parent["status"]["connection"] = {"names": ["out"]}  # claims that the Secret "out" was written before
        await caller.call("sync", parent, HOOKS)  # sends the forged object in Metacontroller's place
        assert (await secret_values(system), await count_downloads(system)) == ({}, 0)


@with_cluster_kinds
async def test_a_copied_manifest_gets_no_kubeconfig_but_an_adoption_does() -> None:
    async with running_system() as system:
        cluster_id = await create_cluster(system)
        await system.annotate(KAAS, "shop", delete_policy="orphan")
        old = await system.get(KAAS, "shop") or {}
        await system.delete_and_wait(KAAS, "shop")
        attempts = {
            "copied": old["metadata"]["annotations"] | {annotations.RESOURCE_NAME: "shop"},
            "by-id": {annotations.RESOURCE_ID: cluster_id, annotations.ADOPTION_POLICY: "always"},
        }
        for name, reason in (("copied", "AlreadyExists"), ("by-id", "Available")):
            item = kinds.subject(KAAS, connectionSecret={"name": name})
            item["metadata"] = {"name": name, "namespace": "other", "annotations": attempts[name]}
            await system.apply(item)
            await until_reason_message(system, KAAS, reason, name=name, namespace="other")
        assert not await secret_values(system, "copied", "other")
        assert await secret_values(system, "by-id", "other") == {"value": await kubeconfig(system, cluster_id)}


@pytest.mark.kinds("DBaaSRestore", *DBAAS_CHILD_KINDS)
async def test_the_secret_gets_a_new_password_after_a_restore_has_created_the_database_again() -> None:
    async with running_system() as system:
        await system.set_quirks(restoreRecreatesDatabase=True)
        await create_grant(system)
        await system.apply_until_active(kinds.subject("DBaaSBackup"))
        first_id = (await system.status("DBaaSDatabase", "shop"))["resourceID"]
        await system.annotate("DBaaSDatabase", "shop", allow_restore="undo")
        references = {"backupReference": ref("shop"), "databaseReference": ref("shop")}
        await system.apply(cloud_object("DBaaSRestore", "undo", references))
        await asyncio.sleep(400)  # longer than the setting listing-age (300 s)
        assert (await system.status("DBaaSDatabase", "shop"))["resourceID"] != first_id
        await set_password(system, valid_password(2))
        await until_secret_value(system, "password", valid_password(2), within=60)
