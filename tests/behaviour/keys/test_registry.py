"""What is special about a ContainerRegistry. The tests of all kinds cover the rest."""

from __future__ import annotations

import pytest

from hooks.fakes.aruba_cloud import REALISTIC
from tests.support import kinds
from tests.support.apply_and_delete import until_all_deleted
from tests.support.databases import create_in_console, until_reason
from tests.support.manifests import ref
from tests.support.system import running_system
from tests.unit.cli.test_plan_report import exit_codes, plan

REGISTRY = "ContainerRegistry"
pytestmark = pytest.mark.kinds(REGISTRY)


async def test_it_has_its_address_and_volume_for_itself() -> None:
    async with running_system() as system:
        made = await kinds.create_subject(system, REGISTRY)
        status = await system.status(REGISTRY, "shop")
        assert (status["url"], status["passwordState"]) == (f"https://{made}.registry.invalid", "Missing")
        second = kinds.subject(REGISTRY)
        await system.clock.sleep(30)
        for kind in ("ElasticIP", "BlockStorage"):
            assert (await system.status(kind, "registry"))["usedBy"] == "default/shop"
        second["metadata"]["name"] = "second"
        await system.apply(second)
        assert f"registries 'shop' ({made})" in await until_reason(system, REGISTRY, "DependencyInUse", "second")
        assert len(await system.calls(method="POST", path="/registries")) == 1


@pytest.mark.kinds("Snapshot")
async def test_a_registry_without_an_object_keeps_the_copies_of_its_volume() -> None:
    async with running_system() as system:
        made = await kinds.create_subject(system, REGISTRY)
        await system.apply(kinds.subject("Snapshot", volumeReference=ref("registry")))
        await system.annotate(REGISTRY, "shop", delete_policy="orphan")
        await system.delete(REGISTRY, "shop")
        await system.until(system.all_active)
        await system.delete("Project", "shop")
        assert f"ContainerRegistry 'shop' ({made})" in await until_reason(system, "Project", "DeletionBlocked")
        assert await kinds.deleted_paths(system) == []


async def test_a_failed_one_that_survives_its_deletion_is_told() -> None:
    async with running_system() as system:
        await system.set_quirks(registryFails=True)
        await system.apply(await kinds.create_prerequisites(system, REGISTRY))
        await until_reason(system, REGISTRY, "CloudFailed")
        await system.delete("Project", "shop")
        await system.clock.sleep(200)
        message = await until_reason(system, REGISTRY, "CloudFailed")
        assert ("accepted the deletion" in message, "orphan" in message) == (True, True)
        assert await kinds.deleted_paths(system, "BlockStorage") == []
        await system.set_quirks(registryFails=False)
        await system.until(system.all_gone, within=600, every=1)
        await until_all_deleted(system)


def needs_without_rules() -> list[kinds.Object]:
    return [item for item in kinds.prerequisites(REGISTRY) if item["kind"] != "SecurityRule"]


@pytest.mark.quick
async def test_it_waits_for_the_rules_of_its_group_however_long_they_take() -> None:
    async with running_system(timings=REALISTIC) as system:
        https_in, traffic_out = (item for item in kinds.prerequisites(REGISTRY) if item["kind"] == "SecurityRule")
        other_ports = kinds.subject("SecurityRule", direction="Ingress", port="8000-8100")
        await system.apply(*needs_without_rules(), other_ports, kinds.subject(REGISTRY))
        message = await until_reason(system, REGISTRY, "DependencyNotReady")
        assert (
            "SecurityGroup default/shop of spec.securityGroupReference has no SecurityRule for incoming HTTPS"
            in message
        )
        assert ("outgoing traffic" in message, "Detach" in message) == (True, False)
        await system.apply(https_in)
        await system.clock.sleep(4000)
        message = (await system.status(REGISTRY, "shop"))["message"]
        assert ("incoming HTTPS" in message, "outgoing traffic" in message) == (False, True)
        assert await kinds.create_requests(system, REGISTRY) == []
        await system.apply(traffic_out)
        await system.until(lambda: kinds.was_create_sent(system, REGISTRY), within=60)
        await system.clock.sleep(1500)
        assert (await system.status(REGISTRY, "shop"))["phase"] == "Provisioning"
        await system.until(system.all_active, within=600, every=10)


@pytest.mark.parametrize(
    ("rule", "state", "enough"),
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
async def test_rules_from_the_console_count_too(rule: dict[str, str], state: str, enough: bool) -> None:
    async with running_system() as system:
        await system.apply(*needs_without_rules())
        await system.until(system.all_active)
        await create_in_console(system, "SecurityRule", "rule-out", direction="Egress")
        made = await create_in_console(system, "SecurityRule", "rule-in", **rule)
        await system.admin("POST", f"resources/{made['id']}", {"state": state})
        await system.apply(kinds.subject(REGISTRY))
        await until_reason(system, REGISTRY, "Available" if enough else "DependencyNotReady")
        assert await kinds.was_create_sent(system, REGISTRY) is enough


async def test_the_simulator_fails_a_registry_without_the_rules() -> None:
    async with running_system() as system:
        await system.apply(*needs_without_rules())
        await system.until(system.all_active)
        uris = {row["kind"]: {"uri": row["uri"]} for row in await system.resources()}
        uses = {"subnet": "Subnet", "securityGroup": "SecurityGroup", "publicIp": "ElasticIP"}
        properties = {member: uris[kind] for member, kind in (uses | {"blockStorage": "BlockStorage"}).items()}
        made = await create_in_console(system, REGISTRY, adminUser={"username": "keeper"}, **properties)
        assert made["state"] == "Failed"


async def test_a_plan_foresees_the_wait() -> None:
    async with running_system() as system:
        made = await plan(system, *needs_without_rules(), kinds.subject(REGISTRY))
        assert (exit_codes(made)[0], "has no SecurityRule for incoming HTTPS" in " ".join(map(str, made.lines))) == (
            1,
            True,
        ), made.lines
        made = await plan(system, kinds.subject(REGISTRY), *kinds.prerequisites(REGISTRY))
        assert exit_codes(made) == (0, 2), made.lines
