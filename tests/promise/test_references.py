"""The promises EN-27 to EN-33 of aruba-operator.md, about the topic "Cross-Resource References".

The fixture `lifecycle` (conftest.py) has recorded a stack of 11 objects from its creation to its Project's deletion.
"""

from __future__ import annotations

import asyncio
import json

import pytest
import yaml

from tests.promise.histories import until_phase
from tests.promise.owners import schemas  # the spec schema of each kind
from tests.support.checks import condition, phase_conditions
from tests.support.history import History, first_in_phase
from tests.support.manifests import (
    KIND_BY_REFERENCE_FIELD,
    cloud_object,
    name_of,
    project,
    ref,
    references,
    spread_over_namespaces,
    vpc,
)
from tests.support.stacks import stack_of
from tests.support.system import API, System, running_system
from tests.support.types import Object


@pytest.mark.promise("EN-27")
async def test_a_reference_is_a_name_and_a_namespace() -> None:
    """Tests the example of the published text and every reference field. Only the name is required."""
    lines = "projectReference:\n  name: my-project\n  namespace: default\n"
    async with running_system() as system:
        await system.apply(
            project("my-project"), cloud_object("VPC", "net-a", {"tenant": "t-100", **yaml.safe_load(lines)})
        )
        await system.until(system.all_active)
        for incomplete in ({}, {"namespace": "default"}):
            refused = await system.kube.post(
                f"{API}/namespaces/default/vpcs", json=vpc("net-b", projectReference=incomplete)
            )
            assert refused.status_code == 422
            assert "spec.projectReference" in refused.json()["message"]
    seen = set()
    for spec in schemas().values():
        for name, schema in _reference_schemas(spec).items():
            assert set(schema["properties"]) == {"name", "namespace"}
            assert schema["required"] == ["name"]
            seen.add(name)
    assert seen == {name for name in KIND_BY_REFERENCE_FIELD if "." not in name}  # without nested fields


def _reference_schemas(spec: Object) -> dict[str, Object]:
    fields = {k: v for k, v in spec["properties"].items() if k.endswith(("Reference", "References"))}
    return {name: schema.get("items", schema) for name, schema in fields.items()}


@pytest.mark.promise("EN-28")
async def test_name_and_namespace_identify_the_object() -> None:
    """Two projects have the same name. The namespace decides in which one a VPC is created."""
    async with running_system() as system:
        namespaces = ("blue", "green")
        await system.apply(*[project("prj-b", namespace) for namespace in namespaces])
        await system.apply(
            *[vpc(f"net-{namespace}", "default", projectReference=ref("prj-b", namespace)) for namespace in namespaces]
        )
        await system.until(system.all_active)
        ids = {
            namespace: (await system.status("Project", "prj-b", namespace))["resourceID"] for namespace in namespaces
        }
        assert ids["blue"] != ids["green"]
        assert {row["name"]: row["projectId"] for row in await system.resources("VPC")} == {
            f"net-{namespace}": ids[namespace] for namespace in namespaces
        }


@pytest.mark.promise("EN-29")
def test_the_referenced_resource_id_goes_into_the_call(lifecycle: History) -> None:
    """All IDs in the path and body of a create request are the status.resourceID of referenced objects."""
    ids = {
        key: first_in_phase(versions, "Active").status["resourceID"] for key, versions in lifecycle.objects().items()
    }
    collections = {row["uri"].rpartition("/")[0]: row["kind"] for row in lifecycle.resources}
    checked = 0
    for call in lifecycle.sent("POST"):  # the requests to the cloud
        if call["path"] not in collections:  # an action, and no create
            continue
        kind, name = collections[call["path"]], call["requestBody"]["metadata"]["name"]
        item = lifecycle.of(kind, name)[0].object  # the first recorded version
        wanted = {
            (KIND_BY_REFERENCE_FIELD[field], reference["name"])
            for field, reference in references(item)
            if field != "dataVolumeReferences"  # data volumes are attached after the create
        }
        text = f"{call['path']} {json.dumps(call['requestBody'])}"
        used = {key for key, resource_id in ids.items() if resource_id in text}
        assert used == wanted, f"{kind} {name}"
        checked += 1
    assert checked == 11  # the objects of the stack


@pytest.mark.promise("EN-30")
async def test_references_and_ownership_cross_namespaces() -> None:
    """Each object is in another Namespace than its references. Deleting the Project deletes all."""
    async with running_system() as system:
        items = spread_over_namespaces(stack_of("network-and-volume"), ["blue", "green", "red"])
        crossing = [
            reference
            for item in items
            for _, reference in references(item)
            if reference["namespace"] != _namespace_of(item)
        ]
        assert len(crossing) >= 8  # most references cross a Namespace
        await system.apply_until_active(*reversed(items))
        for item in await system.objects():
            assert "ownerReferences" not in item["metadata"]
            if item["kind"] != "Project":
                (owner,) = json.loads(item["metadata"]["annotations"]["arubacloud.com/owner-references"])
                label = f"arubacloud.com/owner-{owner['kind'].lower()}"
                assert item["metadata"]["labels"][label] == owner["uid"]
        await system.delete("Project", "shop", _namespace_of(items[0]))
        await system.until(system.all_gone)
        assert await system.resources() == []


def _namespace_of(item: Object) -> str:
    return str(item["metadata"]["namespace"])


IN_PROJECT = {"tenant": "t-100", "projectReference": ref("prj-a")}
IN_NET_B = {**IN_PROJECT, "vpcReference": ref("net-b")}
SUBNET = {"type": "Advanced", "cidr": "10.1.0.0/24", "dhcp": {"enabled": True}}
RULE = {"protocol": "TCP", "port": "80", "direction": "Ingress", "target": {"type": "Ip", "value": "0.0.0.0/0"}}
SERVER = {
    "flavorName": "CSO4A8",
    "subnetReferences": [ref("sn-a")],
    "securityGroupReferences": [ref("sg-a")],
    "keyPairReference": ref("key-a"),
    "bootVolumeReference": ref("boot-a"),
}
INCONSISTENT_OBJECTS = {
    "ProjectMustMatchVPC": cloud_object(
        "Subnet", "x-1", {**SUBNET, "projectReference": ref("prj-b"), "vpcReference": ref("net-a")}
    ),
    "VPCMustMatchSecurityGroup": cloud_object(
        "SecurityRule", "x-2", {**IN_NET_B, **RULE, "securityGroupReference": ref("sg-a")}
    ),
    "VPCMustMatchAllSubnets": cloud_object("CloudServer", "x-3", {**IN_NET_B, **SERVER}),
    "RegionMustMatchVPC": cloud_object(
        "SecurityGroup", "x-4", {**IN_PROJECT, "vpcReference": ref("net-a"), "region": "ITMI-Milano"}
    ),
    "ZoneMustMatchBootVolume": cloud_object(
        "CloudServer", "x-5", {**IN_NET_B, **SERVER, "vpcReference": ref("net-a"), "zone": "ITBG-2"}
    ),
}
"""Objects by the name of the validation rule that they break. The objects that they refer to are consistent."""


@pytest.mark.promise("EN-31")
async def test_references_are_checked_against_each_other_before_provisioning() -> None:
    async with running_system() as system:
        subnet = cloud_object("Subnet", "sn-a", {**IN_PROJECT, **SUBNET, "vpcReference": ref("net-a")})
        group = cloud_object("SecurityGroup", "sg-a", {**IN_PROJECT, "vpcReference": ref("net-a")})
        key = cloud_object("KeyPair", "key-a", {**IN_PROJECT, "value": "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIJqk"})
        boot = cloud_object("BlockStorage", "boot-a", {**IN_PROJECT, "bootable": True, "image": "LU24-001"})
        await system.apply_until_active(project(), project("prj-b"), vpc(), vpc("net-b"), subnet, group, key, boot)
        await system.apply(*INCONSISTENT_OBJECTS.values())
        for rule, item in INCONSISTENT_OBJECTS.items():
            live = await until_phase(system, item["kind"], name_of(item), "Failed", within=5)
            failed = condition(live, "Failed")
            assert failed["reason"] == "IntentionValidationFailed"
            assert f"[{rule}] " in failed["message"], failed["message"]
        assert not [row for row in await system.resources() if row["name"].startswith("x-")]


@pytest.mark.promise("EN-32")
async def test_a_subnets_tenant_matches_its_vpcs() -> None:
    async with running_system() as system:
        other = cloud_object(
            "Subnet", "sn-x", {**IN_PROJECT, **SUBNET, "tenant": "t-200", "vpcReference": ref("net-a")}
        )
        same = cloud_object("Subnet", "sn-a", {**IN_PROJECT, **SUBNET, "vpcReference": ref("net-a")})
        await system.apply(project(), vpc(), other, same)
        await until_phase(system, "Subnet", "sn-a", "Active")
        status = await system.status("Subnet", "sn-x")
        assert status["phase"] == "Failed"
        others = "Project default/prj-a and VPC default/net-a"
        assert f"spec.tenant is 't-200', but {others} have 't-100'" in status["message"]


CHILDREN = ["VPC", "Subnet", "SecurityGroup", "SecurityRule", "KeyPair", "ElasticIP", "BlockStorage", "CloudServer"]


@pytest.mark.promise("EN-33")
async def test_a_mismatch_fails_before_any_api_call() -> None:
    """Children of all kinds refer to a Project of another tenant. The operator sends no request for them."""
    async with running_system() as system:
        items = stack_of("full")
        for item in items:
            item["spec"]["tenant"] = "ARU-000001" if item["kind"] == "Project" else "ARU-000002"
        await system.apply(*reversed(items))
        await system.until(lambda: _all_failed(system), within=20)
        await asyncio.sleep(120)
        failed = [item for item in await system.objects() if item["kind"] != "Project"]
        assert {item["kind"] for item in failed} == set(CHILDREN)
        for item in failed:
            by_phase = phase_conditions(item)  # all conditions but Ready and Stalled
            reasons = {phase: found["reason"] for phase, found in by_phase.items() if found["status"] == "True"}
            assert reasons == {"Failed": "IntentionValidationFailed"}  # the operator's own check, before any request
            assert "[TenantMustMatchProject]" in item["status"]["message"]
        assert await system.calls(path="/providers/") == []  # the path of every kind but Project


async def _all_failed(system: System) -> bool:
    items = [item for item in await system.objects() if item["kind"] != "Project"]
    return all(item.get("status", {}).get("phase") == "Failed" for item in items)
