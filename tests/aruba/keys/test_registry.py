"""Tests what is special about a ContainerRegistry. tests/aruba/kinds covers the rest."""

from __future__ import annotations

import pytest

from hooks.fakes.aruba_cloud import REALISTIC
from tests.support import kinds
from tests.support.apply_and_delete import until_all_deleted
from tests.support.cloud_plans import exit_codes, plan_report
from tests.support.databases import create_in_console, until_reason_message
from tests.support.manifests import ref
from tests.support.system import running_system

REGISTRY = "ContainerRegistry"
pytestmark = pytest.mark.kinds(REGISTRY)


async def test_a_registry_does_not_share_its_address_and_volume() -> None:
    async with running_system() as system:
        resource_id = await kinds.create_subject(system, REGISTRY)
        status = await system.status(REGISTRY, "shop")
        # "Missing": the administrator has no password yet, and the operator cannot set one.
        assert (status["url"], status["passwordState"]) == (f"https://{resource_id}.registry.invalid", "Missing")
        second = kinds.subject(REGISTRY)
        await system.clock.sleep(30)
        for kind in ("ElasticIP", "BlockStorage"):
            assert (await system.status(kind, "registry"))["usedBy"] == "default/shop"
        second["metadata"]["name"] = "second"
        await system.apply(second)
        message = await until_reason_message(system, REGISTRY, "DependencyInUse", name="second")
        assert f"registries 'shop' ({resource_id})" in message
        assert len(await system.calls(method="POST", path="/registries")) == 1


@pytest.mark.kinds("Snapshot")
async def test_an_orphaned_registry_blocks_the_project_deletion_so_the_snapshot_of_its_volume_is_kept() -> None:
    async with running_system() as system:
        resource_id = await kinds.create_subject(system, REGISTRY)
        await system.apply(kinds.subject("Snapshot", volumeReference=ref("registry")))
        await system.annotate(REGISTRY, "shop", delete_policy="orphan")
        await system.delete(REGISTRY, "shop")
        await system.until(system.all_active)
        await system.delete("Project", "shop")
        message = await until_reason_message(system, "Project", "DeletionBlocked")
        assert f"ContainerRegistry 'shop' ({resource_id})" in message
        assert await kinds.deleted_paths(system) == []


async def test_a_failed_registry_that_survives_its_deletion_is_reported() -> None:
    async with running_system() as system:
        await system.set_quirks(registryFails=True)  # a new registry fails, and stays after its DELETE
        await system.apply(await kinds.create_prerequisites(system, REGISTRY))
        await until_reason_message(system, REGISTRY, "CloudFailed")
        await system.delete("Project", "shop")
        await system.clock.sleep(200)
        message = await until_reason_message(system, REGISTRY, "CloudFailed")
        assert ("accepted the deletion" in message, "orphan" in message) == (True, True)
        assert await kinds.deleted_paths(system, "BlockStorage") == []
        await system.set_quirks(registryFails=False)
        await system.until(system.all_gone, within=600, every=1)
        await until_all_deleted(system)


def prerequisites_without_rules() -> list[kinds.Object]:
    return [item for item in kinds.prerequisites(REGISTRY) if item["kind"] != "SecurityRule"]


async def test_a_registry_waits_for_the_rules_of_its_group_however_long_they_take() -> None:
    async with running_system(timings=REALISTIC) as system:
        https_in, traffic_out = (item for item in kinds.prerequisites(REGISTRY) if item["kind"] == "SecurityRule")
        other_ports = kinds.subject("SecurityRule", direction="Ingress", port="8000-8100")
        await system.apply(*prerequisites_without_rules(), other_ports, kinds.subject(REGISTRY))
        message = await until_reason_message(system, REGISTRY, "DependencyNotReady")
        group = "SecurityGroup default/shop of spec.securityGroupReference"
        assert f"{group} has no SecurityRule for incoming HTTPS" in message
        assert ("outgoing traffic" in message, "Detach" in message) == (True, False)
        await system.apply(https_in)
        await system.clock.fast_forward(minutes=70)  # longer than the hour after which a registry times out
        message = (await system.status(REGISTRY, "shop"))["message"]
        assert ("incoming HTTPS" in message, "outgoing traffic" in message) == (False, True)
        assert await kinds.create_requests(system, REGISTRY) == []
        await system.apply(traffic_out)
        await system.until(lambda: kinds.was_create_sent(system, REGISTRY), within=60)
        await system.clock.fast_forward(minutes=25)  # with these timings, a registry takes 30 minutes
        assert (await system.status(REGISTRY, "shop"))["phase"] == "Provisioning"
        await system.until(system.all_active, within=600, every=10)


@pytest.mark.sample(4)
@pytest.mark.parametrize(
    ("rule", "state", "allows_https"),
    [
        ({"protocol": "ANY"}, "Active", True),
        ({"protocol": "TCP", "port": "*"}, "Active", True),
        ({"protocol": "TCP", "port": "400-443"}, "Active", True),
        ({"protocol": "TCP", "port": "4430"}, "Active", False),
        ({"protocol": "UDP", "port": "443"}, "Active", False),
        ({"protocol": "ICMP"}, "Active", False),
        ({"protocol": "TCP", "port": "443"}, "Deleting", False),
    ],
    ids=str,
)
async def test_a_security_rule_from_the_console_unblocks_a_registry_if_it_allows_https(
    rule: dict[str, str], state: str, allows_https: bool
) -> None:
    async with running_system() as system:
        await system.apply_until_active(*prerequisites_without_rules())
        await create_in_console(system, "SecurityRule", name="rule-out", direction="Egress")
        row = await create_in_console(system, "SecurityRule", name="rule-in", **rule)
        await system.admin("POST", f"resources/{row['id']}", {"state": state})
        await system.apply(kinds.subject(REGISTRY))
        await until_reason_message(system, REGISTRY, "Available" if allows_https else "DependencyNotReady")
        assert await kinds.was_create_sent(system, REGISTRY) is allows_https


async def test_the_simulator_fails_a_registry_without_security_rules() -> None:
    async with running_system() as system:
        await system.apply_until_active(*prerequisites_without_rules())
        uris = {row["kind"]: {"uri": row["uri"]} for row in await system.resources()}
        uses = {"subnet": "Subnet", "securityGroup": "SecurityGroup", "publicIp": "ElasticIP"}
        properties = {member: uris[kind] for member, kind in (uses | {"blockStorage": "BlockStorage"}).items()}
        registry = await create_in_console(system, REGISTRY, adminUser={"username": "keeper"}, **properties)
        assert registry["state"] == "Failed"


async def test_a_plan_reports_that_a_registry_would_wait_for_rules() -> None:
    async with running_system() as system:
        result = await plan_report(system, *prerequisites_without_rules(), kinds.subject(REGISTRY))
        assert exit_codes(result)[0] == 1, result.lines  # 1: a problem
        assert "has no SecurityRule for incoming HTTPS" in " ".join(map(str, result.lines))
        result = await plan_report(system, kinds.subject(REGISTRY), *kinds.prerequisites(REGISTRY))
        assert exit_codes(result) == (0, 2), result.lines  # without and with --detailed-exitcode, where 2 means changes
