"""The log, the metrics and the messages say whose API key has a problem, and what the problem is."""

from __future__ import annotations

import asyncio

import pytest

from hooks.common.http import AsyncClient
from tests.support.checks import whole_message
from tests.support.manifests import cloud_object, ref
from tests.support.reports import parse_log
from tests.support.system import HOOKS, System
from tests.support.tenants import OTHER_TENANT, OWN_TENANT, two_tenants

pytestmark = pytest.mark.kinds("VPC")
PROJECT = cloud_object("Project", "shop", {"tenant": OWN_TENANT})
VPC = cloud_object("VPC", "shop", {"projectReference": ref("shop")})  # it has the tenant of its Project
OTHER_PROJECT = cloud_object("Project", "theirs", {"tenant": OTHER_TENANT})
KEY_LOCATION = f"The key of tenant {OWN_TENANT} is the Vault secret kv/{OWN_TENANT}"


def counted_failures(system: System) -> set[tuple[str, str]]:
    """Returns the tenant and the outcome of each series of failed keys."""
    samples = (sample for metric in system.operator.telemetry.metrics.registry.collect() for sample in metric.samples)
    labels = (sample.labels for sample in samples if sample.name == "aruba_tenant_key_failures_total")
    return {(item["tenant"], item["outcome"]) for item in labels}


@pytest.mark.quick
async def test_the_log_line_of_a_pass_names_the_tenant_of_its_own_object() -> None:
    async with two_tenants() as system:
        await system.apply_until_active(PROJECT, OTHER_PROJECT)
        await system.apply_until_active(VPC)
        passes = [line for line in parse_log(system.log) if line["message"] == "pass" and line["outcome"] == "ok"]
        assert {(line["kind"], line["name"], line["tenant"]) for line in passes} == {
            ("Project", "shop", OWN_TENANT),
            ("VPC", "shop", OWN_TENANT),
            ("Project", "theirs", OTHER_TENANT),
        }
        assert counted_failures(system) == set()


@pytest.mark.core
@pytest.mark.parametrize("outcome", ["missing", "refused"])
async def test_the_metrics_and_the_warnings_name_only_the_tenant_whose_key_fails(outcome: str) -> None:
    async with two_tenants() as system:
        if outcome == "missing":
            del system.vault.secrets[OWN_TENANT]
        else:
            system.vault.secrets[OWN_TENANT] = ("one", "revoked")
        await system.apply(PROJECT, OTHER_PROJECT)
        await system.until_reason("Project", "shop", "CredentialsUnavailable")
        await system.until_reason("Project", "theirs", "Available")
        assert counted_failures(system) == {(OWN_TENANT, outcome)}
        warnings = [line for line in parse_log(system.log) if line["level"] == "WARN"]
        assert {line["tenant"] for line in warnings} == {OWN_TENANT}
        assert all(
            f"kv/{OWN_TENANT}" in line["error"] for line in warnings if line["message"] != "cloud request failed"
        )
        await asyncio.sleep(30)  # the next request for a token is the last one, and is refused
        await system.apply(cloud_object("Project", "again", {"tenant": OWN_TENANT}))
        await system.until_reason("Project", "again", "CredentialsUnavailable")
        readiness = await AsyncClient(transport=system.net).get(f"http://{HOOKS}/readyz")
        assert readiness.json()["peers"]["token endpoint"]["state"] == "ok", "the installation has no fault"


@pytest.mark.quick
async def test_after_a_403_a_corrected_key_is_read_from_vault_before_the_cached_one_is_old() -> None:
    async with two_tenants(ARUBA_CREDENTIALS_AGE="1h", ARUBA_CREDENTIALS_KEPT="2h") as system:
        await system.apply_until_active(PROJECT)
        await asyncio.sleep(30)
        reads = len(system.vault.reads)
        forbidden = {"status": 403, "body": {"title": "Forbidden", "status": 403}}
        await system.inject_faults({"match": {"method": "GET"}, "then": forbidden})
        await system.apply(VPC)
        await system.until_reason("VPC", "shop", "Forbidden")
        assert len(system.vault.reads) > reads


@pytest.mark.core
@pytest.mark.parametrize(
    ("response", "advice", "concerns_key"),
    [
        ({"body": {"title": "Forbidden", "status": 403}}, "If the API key is meant to allow this", True),
        ({"body": {"title": "Quota exceeded", "status": 403}}, "raise the quota", False),
        ({"text": "<html><title>Access denied</title></html>"}, "check the proxy", False),
    ],
    ids=["permission", "quota", "gateway"],
)
async def test_a_403_names_the_key_and_a_permission_only_if_nothing_else_explains_it(response, advice, concerns_key):
    async with two_tenants() as system:
        await system.apply_until_active(PROJECT)
        await system.inject_faults({"match": {"path": "/vpcs$"}, "then": {"status": 403, **response}})
        await system.apply(VPC)
        message = whole_message((await system.until_reason("VPC", "shop", "Forbidden"))["status"])
        assert advice in message
        assert (KEY_LOCATION in message, "permission" in message) == (concerns_key, concerns_key)


@pytest.mark.quick
async def test_a_quota_in_a_400_is_not_called_a_mistake_in_the_spec():
    async with two_tenants() as system:
        await system.apply_until_active(PROJECT)
        body = {"title": "Invalid", "status": 400, "errors": [{"field": "Quota", "message": "Maximum reached"}]}
        await system.inject_faults(
            {"match": {"method": "POST", "path": "/vpcs$"}, "then": {"status": 400, "body": body}}
        )
        await system.apply(VPC)
        message = whole_message((await system.until_reason("VPC", "shop", "ValidationFailed"))["status"])
        assert ("raise the quota" in message, "Correct the spec" in message) == (True, False)
