"""A small project as the API returns it, with one resource of every kind."""

from __future__ import annotations

from copy import deepcopy
from typing import Any

from hooks.aruba.importing import FoundResource, ImportResult, ImportTarget, build_import
from hooks.aruba.kinds import discover
from hooks.aruba.model.live import Live
from tests.support.types import Object

CATALOG = discover()
TARGET = ImportTarget("shop")
PROJECT = "/projects/p1"
NET, COMPUTE, STORAGE = (f"{PROJECT}/providers/Aruba.{name}" for name in ("Network", "Compute", "Storage"))
VPC = f"{NET}/vpcs/v1"
SECURITY_GROUP = f"{VPC}/securityGroups/g1"
PATHS = {
    "Project": "/projects",
    "VPC": f"{NET}/vpcs",
    "Subnet": f"{VPC}/subnets",
    "SecurityGroup": f"{VPC}/securityGroups",
    "SecurityRule": f"{SECURITY_GROUP}/securityRules",
    "KeyPair": f"{COMPUTE}/keyPairs",
    "ElasticIP": f"{NET}/elasticIps",
    "BlockStorage": f"{STORAGE}/blockStorages",
    "CloudServer": f"{COMPUTE}/cloudServers",
    "Snapshot": f"{STORAGE}/snapshots",
    "Backup": f"{STORAGE}/backups",
}
ANYWHERE = {"kind": "IP", "value": "0.0.0.0/0"}
RULE = {"direction": "Ingress", "protocol": "TCP", "port": "443", "target": ANYWHERE}
SERVER = {
    "dataCenter": "ITBG-2",
    "flavor": {"name": "CSO2A4"},
    "vpc": {"uri": VPC},
    "keyPair": {"uri": f"{COMPUTE}/keyPairs/k1"},
    "bootVolume": {"uri": f"{STORAGE}/blockStorages/b1"},
    "networkInterfaces": [{"subnet": f"{VPC}/subnets/s1"}],
    "linkedResources": [
        {"uri": SECURITY_GROUP},
        {"uri": f"{NET}/elasticIPs/E1"},
        {"uri": f"{STORAGE}/blockStorages/b1"},
        {"uri": f"{STORAGE}/blockStorages/b2"},
    ],
}
BOOT = {"sizeGb": 30, "billingPeriod": "Hour", "dataCenter": "ITBG-2", "bootable": True, "image": "LU24-001"}


def found_resource(kind: str, resource_id: str, properties: Object | None = None, **more: Any) -> FoundResource:
    """Returns a resource. `more` can replace `state`, `name`, `tags`, `region` (None omits it), `path` and `data`."""
    region = more.get("region", "ITBG-Bergamo")
    metadata: Object = {"id": resource_id, "name": more.get("name", f"{kind.lower()}-{resource_id}")}
    metadata |= {"tags": more.get("tags", []), "project": {"id": "p1"}, "managedBy": more.get("managed")}
    if region is not None and kind != "Project":
        metadata["location"] = {"value": region}
    body = {"metadata": metadata, "properties": deepcopy(properties or {}), "data": more.get("data")}
    if kind != "Project":
        body["status"] = {"state": more.get("state", "Active"), "failureReason": more.get("failure_reason")}
    return FoundResource(CATALOG[kind], more.get("path", PATHS[kind]), Live(body))


def shop() -> dict[str, FoundResource]:
    """Returns the resources by ID. The second volume has no zone, and those inside the VPC have no region."""
    subnet = {"type": "Advanced", "network": {"address": "10.20.1.0/24"}, "dhcp": {"enabled": True}, "default": False}
    rows = [
        found_resource("Project", "p1", {"description": None, "default": False}),
        found_resource("VPC", "v1", {"default": False}),
        found_resource("Subnet", "s1", subnet, region=None),
        found_resource("SecurityGroup", "g1", {"default": False}, region=None),
        found_resource("SecurityRule", "r1", RULE, region=None),
        found_resource("KeyPair", "k1", {"value": "ssh-ed25519 AAAA ops"}),
        found_resource("ElasticIP", "e1", {"billingPlan": {"billingPeriod": "hourly"}}, state="Used"),
        found_resource("BlockStorage", "b1", BOOT, state="Used"),
        found_resource("BlockStorage", "b2", {"sizeGb": 50, "billingPeriod": "Hour", "dataCenter": None}, state="Used"),
        found_resource("CloudServer", "c1", SERVER),
    ]
    return {row.live.id: row for row in rows}


def import_resources(rows: dict[str, FoundResource] | list[FoundResource]) -> ImportResult:
    return build_import(CATALOG, list(rows.values()) if isinstance(rows, dict) else rows, TARGET)


def import_shop_with(*rows: FoundResource) -> ImportResult:
    """Imports the shop with these resources added, or in place of those with the same ID."""
    return import_resources(shop() | {row.live.id: row for row in rows})


def manifests(result: ImportResult) -> dict[str, Object]:
    """Returns the manifests by resource ID."""
    return {item.found.live.id: item.manifest for item in result.imported}


def skip_reasons(result: ImportResult) -> dict[str, str]:
    """Returns the reasons for the resources that are left out, by ID."""
    return {item.found.live.id: item.reason for item in result.skipped}


def imported_spec(result: ImportResult, resource_id: str) -> Object:
    return dict(manifests(result)[resource_id]["spec"])
