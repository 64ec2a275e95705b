"""Compares an object with its resource in the simulated cloud, without using the operator's own rules."""

from __future__ import annotations

from collections.abc import Callable
from datetime import datetime
from typing import Any, NamedTuple

from hooks.fakes.aruba_cloud.resource import Resource
from tests.support.checks import OWNER_TAG, condition, is_deleting
from tests.support.manifests import KIND_BY_REFERENCE_FIELD
from tests.support.types import Object

ReferencedIds = Callable[[str, Any], set[str]]
"""Gets the name and the value of a reference field, and returns the IDs of the resources that it names."""
MUTABLE_TAGS = ("Project", "VPC", "Subnet", "SecurityGroup", "SecurityRule", "ElasticIP", "BlockStorage")
"""The kinds whose tags the cloud can change."""
LINKED_KINDS = {
    "subnetReferences": "Subnet",
    "securityGroupReferences": "SecurityGroup",
    "elasticIPReference": "ElasticIP",
    "dataVolumeReferences": "BlockStorage",
}


def differences(item: Object, resource: Resource, ids: ReferencedIds) -> dict[str, tuple[Any, Any]]:
    """Returns the wanted and the actual value of every field in which they differ."""
    spec, actual = item["spec"], resource.properties
    pairs = {
        "Project": lambda: {"description": (spec.get("description") or "", actual["description"] or "")},
        "Subnet": lambda: _subnet(spec, actual),
        "SecurityRule": lambda: _rule(spec, actual),
        "KeyPair": lambda: {"value": (spec["value"], actual["value"])},
        "ElasticIP": lambda: {"billingPeriod": (spec["billingPeriod"], actual["billingPlan"]["billingPeriod"])},
        "BlockStorage": lambda: _volume(spec, actual),
        "CloudServer": lambda: _server(spec, resource, ids),
    }.get(item["kind"], dict)()
    if item["kind"] != "Project" and resource.region is not None:
        pairs["region"] = (spec["region"], resource.region)
    found = {field: pair for field, pair in pairs.items() if pair[0] != pair[1]}
    tags = {tag for tag in resource.tags or () if not OWNER_TAG.fullmatch(tag)}
    wanted = tags if spec.get("tags") is None else set(spec["tags"])
    if tags != wanted and (item["kind"] in MUTABLE_TAGS or not wanted <= tags):
        found["tags"] = (wanted, tags)
    return found


def _subnet(spec: Object, actual: Object) -> dict[str, tuple[Any, Any]]:
    return {
        "type": (spec["type"], actual["type"]),
        "cidr": (spec["cidr"], actual["network"]["address"]),
        "dhcp.enabled": (spec["dhcp"]["enabled"], actual["dhcp"]["enabled"]),
    }


def _rule(spec: Object, actual: Object) -> dict[str, tuple[Any, Any]]:
    return {
        "protocol": (spec["protocol"], actual["protocol"]),
        "port": (spec["port"], actual["port"]),
        "direction": (spec["direction"], actual["direction"]),
        "target.value": (spec["target"]["value"], actual["target"]["value"]),
    }


def _volume(spec: Object, actual: Object) -> dict[str, tuple[Any, Any]]:
    fields = {"sizeGB": "sizeGb", "billingPeriod": "billingPeriod", "zone": "dataCenter", "image": "image"}
    return {name: (spec[name], actual[cloud_name]) for name, cloud_name in fields.items() if spec.get(name) is not None}


def _server(spec: Object, server: Resource, ids: ReferencedIds) -> dict[str, tuple[Any, Any]]:
    """Compares the references. Links that others added are no difference."""
    found: dict[str, tuple[Any, Any]] = {
        "bootVolumeReference": (ids("bootVolumeReference", spec["bootVolumeReference"]), {server.hidden["boot"].id}),
        "keyPairReference": (ids("keyPairReference", spec["keyPairReference"]), {server.hidden["key"].id}),
    }
    # Both sets have one ID.
    found = {field: (next(iter(wanted), None), *actual) for field, (wanted, actual) in found.items() if wanted}
    found["flavorName"] = (spec["flavorName"], server.properties["flavorName"])
    for field in LINKED_KINDS:
        wanted, attached = ids(field, spec.get(field)), linked_ids(server, field)
        found[field] = (wanted, attached & wanted)
    return found


def linked_ids(server: Resource, field: str) -> set[str]:
    """Returns the IDs of the resources that the server uses for this field."""
    linked = {item.id for item in server.linked(LINKED_KINDS[field])}
    return linked - {server.hidden["boot"].id}


DETACHABLE = ("dataVolumeReferences", "elasticIPReference")
"""References whose target a server detaches as soon as that target is being deleted."""


class ObservedObject(NamedTuple):
    """One object, its resource if that exists, and all other objects and resources."""

    item: Object
    resource: Resource | None
    objects: dict[tuple[str, str], Object]
    resources: dict[str, Resource]
    now: datetime
    refused: bool
    """The last write for the resource got a 400."""

    @property
    def name(self) -> str:
        return str(self.item["metadata"]["name"])

    @property
    def kind(self) -> str:
        return str(self.item["kind"])

    @property
    def status(self) -> Object:
        return dict(self.item.get("status") or {})

    @property
    def message(self) -> str:
        return str(self.status.get("message") or "")

    @property
    def ready(self) -> Object:
        return condition(self.item, "Ready")

    def annotation(self, name: str) -> str | None:
        found = self.item["metadata"].get("annotations", {}).get(f"arubacloud.com/{name}")
        return None if found is None else str(found)

    def differences(self) -> dict[str, tuple[Any, Any]]:
        return {} if self.resource is None else differences(self.item, self.resource, self.ids)

    def ids(self, field: str, value: Any) -> set[str]:
        """Returns the resource IDs of the objects that a reference field names."""
        kind = KIND_BY_REFERENCE_FIELD[field]
        refs = value if isinstance(value, list) else [value] if value else []
        found = [self.objects[kind, ref["name"]] for ref in refs if (kind, ref["name"]) in self.objects]
        wanted = [item for item in found if field not in DETACHABLE or not is_deleting(item)]
        return {item["status"]["resourceID"] for item in wanted if item.get("status", {}).get("resourceID")}
