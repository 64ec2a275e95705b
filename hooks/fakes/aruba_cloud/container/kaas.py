"""Kubernetes clusters (api §8.15). Each makes a subnet and a security group of its own, deleted with it."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import datetime

from hooks.fakes.aruba_cloud import bodies, lifecycle
from hooks.fakes.aruba_cloud.collection import Collection
from hooks.fakes.aruba_cloud.container import kubeconfig, pools
from hooks.fakes.aruba_cloud.errors import OTHER_VPC, ApiError
from hooks.fakes.aruba_cloud.network import addresses
from hooks.fakes.aruba_cloud.network.subnet import SUBNET
from hooks.fakes.aruba_cloud.network.vpc import VPC
from hooks.fakes.aruba_cloud.project.rules import PROJECT
from hooks.fakes.aruba_cloud.resource import Json, Kind, OnDone, Resource
from hooks.fakes.aruba_cloud.rules import CreateRequest, KindRules
from hooks.fakes.aruba_cloud.validation import REGION, BodyReader, read_billing_plan, require_resource
from hooks.fakes.aruba_cloud.world import World

KAAS = Kind("KaaS", "kaas", "kaas", PROJECT, "Aruba.Container", binds=True)
VERSIONS = ("1.32.3", "1.33.2", "1.34.1")
CASCADE_FLAG = "deleteOnCascade"


class KaaSRules(KindRules):
    kind = KAAS
    regional = True
    deleted_flag = "ignoreDeletedStatus"
    unsafe_flags = ("preset",)
    delete_flags = (CASCADE_FLAG,)

    def __init__(self, collections: Mapping[str, Collection]) -> None:
        self._collections = collections

    def validate_create(self, world: World, request: CreateRequest) -> Json:
        reader = request.properties
        if reader.flag("preset"):
            reader.add_error("preset", "the simulator has no preset network for a cluster")
        pod_cidr = reader.text("podCidr") or "10.244.0.0/16"
        if addresses.parse_network(pod_cidr) is None:
            reader.add_error("podCidr", f"'{pod_cidr}' is not a CIDR")
        stored = {
            "preset": False,
            "kubernetesVersion": {"value": _read_version(reader)},
            "nodePools": pools.read_pools(world, reader, []),
            "podcidr": {"address": pod_cidr},
            "ha": bool(reader.flag("ha")),
            "managementIp": None,
            **_read_settings(reader),
        }
        for name, member in (("vpc", "uri"), ("subnet", "uri"), ("securityGroup", "name"), ("nodeCidr", "name")):
            if not reader.nested(name).text(member):
                reader.add_error(name, f"{name}.{member} must not be empty")
        reader.check()
        vpc, _ = _require_network(world, request)
        nodes = BodyReader({"network": {"address": reader.nested("nodeCidr").text("address")}})
        addresses.read_network(nodes, addresses.used_networks(world.store.children(vpc, "Subnet")), required=True)
        for _, problem in nodes.findings:
            reader.add_error("NodeCidr.Address", problem)
        groups = world.store.children(vpc, "SecurityGroup")
        if any(group.name == reader.nested("securityGroup").text("name") for group in groups):
            reader.add_error("SecurityGroup.Name", "a security group with this name already exists")
        return stored

    def on_stored(self, world: World, resource: Resource, request: CreateRequest) -> None:
        vpc, subnet = _require_network(world, request)
        nodes, group = request.properties.nested("nodeCidr"), request.properties.nested("securityGroup")
        network = {"address": nodes.text("address")}
        subnet_properties = {"type": "Advanced", "network": network, "dhcp": {"enabled": True}}
        parts = (
            self._create_part("Subnet", vpc, nodes.text("name"), subnet_properties),
            self._create_part("SecurityGroup", vpc, group.text("name")),
        )
        resource.hidden |= {"vpc": vpc, "subnet": subnet, "own": parts}
        for item in (vpc, subnet, *parts):
            lifecycle.bind_resource(resource, item, world.now())
        if world.quirks.cluster_volume:
            resource.hidden["volume"] = self._create_volume(resource)
            lifecycle.bind_resource(resource, resource.hidden["volume"], world.now())
        kubeconfig.rotate(world, resource)

    def on_created(self, world: World, resource: Resource, when: datetime) -> None:
        resource.properties["managementIp"] = world.ids.public_address()

    def apply_update(self, world: World, resource: Resource, metadata: BodyReader, properties: BodyReader) -> None:
        """The pools of the request replace all pools. A new version shows in `upgradeTo` until the update ends.

        With `upgradeDate`, it remains there: the simulator never starts a scheduled upgrade. Any other PUT cancels it.
        """
        stored, quirks = resource.properties, world.quirks
        if not properties.items("nodePools"):
            raise ApiError(500, "Internal Server Error")
        version, requested = _read_version(properties), pools.read_pools(world, properties, stored["nodePools"])
        running = stored["kubernetesVersion"]["value"]
        if version and _version_key(version) < _version_key(running):
            properties.add_error("KubernetesVersion", "the version cannot be downgraded")
        if stored["ha"] and properties.flag("ha") is False:
            properties.add_error("Ha", "high availability cannot be disabled")
        settings, ha = _read_settings(properties), properties.flag("ha")
        date = None if quirks.upgrade_date_ignored else properties.nested("kubernetesVersion").text("upgradeDate")
        properties.check()
        stored |= {name: value for name, value in settings.items() if name in properties or quirks.put_resets_omitted}
        names = {pool["name"] for pool in requested}
        omitted = [pool for pool in stored["nodePools"] if quirks.put_keeps_pools and pool["name"] not in names]
        stored |= {"nodePools": requested + omitted, "ha": stored["ha"] or bool(ha)}
        stored["kubernetesVersion"] = {"value": running}
        if version != running:
            stored["kubernetesVersion"]["upgradeTo"] = {"value": version} | ({"scheduledAt": date} if date else {})

    def on_updated(self, world: World, resource: Resource, when: datetime) -> None:
        version = resource.properties["kubernetesVersion"]
        if version.get("upgradeTo") and not version["upgradeTo"].get("scheduledAt"):
            resource.properties["kubernetesVersion"] = version["upgradeTo"]
            kubeconfig.rotate(world, resource, resource.hidden["kubeconfig"])

    def check_deletable(self, world: World, resource: Resource, query: Mapping[str, str]) -> None:
        """A cluster can always be deleted, because no other resource depends on it."""

    def on_delete(self, world: World, resource: Resource, query: Mapping[str, str]) -> OnDone | None:
        """With the query's flag, deletes the elastic IPs of its load balancers too."""
        addresses_to_delete = resource.linked("ElasticIP") if query.get(CASCADE_FLAG, "").lower() == "true" else []

        def clean_up(when: datetime) -> None:
            for address in addresses_to_delete:
                if address.alive:
                    lifecycle.delete(world, address, when)
            if world.quirks.cluster_volume == "deleted" and "volume" in resource.hidden:
                lifecycle.delete(world, resource.hidden["volume"], when)
            if world.quirks.cluster_leaves_volume:
                self._create_volume(resource)

        return clean_up

    def properties(self, world: World, resource: Resource) -> Json:
        nodes, group = resource.hidden["own"]
        result: Json = {
            "linkedResources": bodies.links(world, list(resource.links.values())),
            "vpc": bodies.reference(world, resource.hidden["vpc"]),
            "subnet": bodies.reference(world, resource.hidden["subnet"]),
            "nodecidr": {"address": nodes.properties["network"]["address"], "name": nodes.name},
            "securityGroup": {"name": group.name},
        }
        for name, part in (("nodecidr", nodes), ("securityGroup", group)):
            result[name] |= bodies.part_reference(world, part) | ({"name": None} if world.quirks.thin_cluster else {})
        result |= resource.properties
        if world.quirks.thin_cluster:
            result |= {"managementIp": None, "podcidr": None}
        if world.quirks.pools_misnamed:
            result["nodesPool"] = result.pop("nodePools")
        return result

    def _create_volume(self, cluster: Resource) -> Resource:
        properties = {"sizeGb": 10, "billingPeriod": "Hour"}
        return self._create_part("BlockStorage", cluster.project, f"pvc-{cluster.id}", properties)

    def _create_part(self, kind: str, parent: Resource, name: str | None, properties: Json | None = None) -> Resource:
        body = {"metadata": {"name": name, "location": {"value": REGION}}, "properties": properties or {}}
        return self._collections[kind].create_resource(parent, body, {}, parent.owner)


def _require_network(world: World, request: CreateRequest) -> tuple[Resource, Resource]:
    reader = request.properties
    vpc = require_resource(world, request.project, VPC, reader.uri("vpc"), "vpc")
    subnet = require_resource(world, request.project, SUBNET, reader.uri("subnet"), "subnet")
    if subnet.parent is not vpc:
        reader.add_error("subnet", OTHER_VPC)
    return vpc, subnet


def _read_version(reader: BodyReader) -> str | None:
    version = reader.nested("kubernetesVersion").text("value")
    if version not in VERSIONS:
        reader.add_error("KubernetesVersion", f"version {version} not found")
        return None
    return version


def _version_key(version: str) -> list[int]:
    return [int(part) for part in version.split(".")]


def _read_settings(reader: BodyReader) -> Json:
    """Reads the optional members that a create and a PUT share."""
    access = reader.nested("apiServerAccessProfile")
    ranges = access.items("authorizedIpRanges")
    if not all(isinstance(item, str) and addresses.parse_network(item) for item in ranges):
        reader.add_error("ApiServerAccessProfile.AuthorizedIpRanges", "CIDRs are expected")
    private = bool(access.flag("enablePrivateCluster"))
    return {
        "storage": {"maxCumulativeVolumeSize": reader.nested("storage").number("maxCumulativeVolumeSize")},
        "billingPlan": read_billing_plan(reader),
        "apiServerAccessProfile": {"authorizedIpRanges": ranges, "enablePrivateCluster": private},
    }
