"""Kubernetes clusters (api §8.15). Each makes a subnet and a security group of its own, which go with it."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import datetime

from hooks.simulator import lifecycle, wire
from hooks.simulator.collection import Collection
from hooks.simulator.compute.errors import OTHER_VPC
from hooks.simulator.compute.references import required_resource
from hooks.simulator.compute.server import bind
from hooks.simulator.container import kubeconfig, pools
from hooks.simulator.errors import ApiError
from hooks.simulator.network import addresses
from hooks.simulator.network.subnet import SUBNET
from hooks.simulator.network.vpc import VPC
from hooks.simulator.project.rules import PROJECT
from hooks.simulator.resource import Done, Json, Kind, Resource
from hooks.simulator.rules import Draft, Rules
from hooks.simulator.validation import REGION, Reader, read_plan
from hooks.simulator.world import World

KAAS = Kind("KaaS", "kaas", "kaas", PROJECT, "Aruba.Container", binds=True)
VERSIONS = ("1.32.3", "1.33.2", "1.34.1")
CASCADE = "deleteOnCascade"


class KaaSRules(Rules):
    kind = KAAS
    regional = True
    deleted_flag = "ignoreDeletedStatus"
    flags = ("preset",)
    delete_flags = (CASCADE,)

    def __init__(self, others: Mapping[str, Collection]) -> None:
        self._others = others

    def draft(self, world: World, draft: Draft) -> Json:
        sent = draft.properties
        if sent.flag("preset"):
            sent.note("preset", "the simulator has no preset network for a cluster")
        pods = sent.text("podCidr") or "10.244.0.0/16"
        if addresses.network_of(pods) is None:
            sent.note("podCidr", f"'{pods}' is not a CIDR")
        stored = {
            "preset": False,
            "kubernetesVersion": {"value": _version(sent)},
            "nodePools": pools.read_all(world, sent, []),
            "podcidr": {"address": pods},
            "ha": bool(sent.flag("ha")),
            "managementIp": None,
            **_settings(sent),
        }
        for name, member in (("vpc", "uri"), ("subnet", "uri"), ("securityGroup", "name"), ("nodeCidr", "name")):
            if not sent.inner(name).text(member):
                sent.note(name, f"{name}.{member} must not be empty")
        draft.check()
        vpc, _ = _network(world, draft)
        nodes = Reader({"network": {"address": sent.inner("nodeCidr").text("address")}})
        addresses.read_network(nodes, addresses.taken(world.store.children(vpc, "Subnet")), required=True)
        for _, problem in nodes.findings:
            sent.note("NodeCidr.Address", problem)
        groups = world.store.children(vpc, "SecurityGroup")
        if any(group.name == sent.inner("securityGroup").text("name") for group in groups):
            sent.note("SecurityGroup.Name", "a security group with this name already exists")
        return stored

    def created(self, world: World, resource: Resource, draft: Draft) -> None:
        vpc, subnet = _network(world, draft)
        nodes, group = draft.properties.inner("nodeCidr"), draft.properties.inner("securityGroup")
        ranged = {"type": "Advanced", "network": {"address": nodes.text("address")}}
        own = (
            self._make("Subnet", vpc, nodes.text("name"), ranged),
            self._make("SecurityGroup", vpc, group.text("name")),
        )
        resource.hidden |= {"vpc": vpc, "subnet": subnet, "own": own}
        for one in (vpc, subnet, *own):
            bind(resource, one, world.now())
        kubeconfig.rotate(world, resource)

    def completed(self, world: World, resource: Resource, when: datetime) -> None:
        resource.properties["managementIp"] = world.ids.public_address()

    def replace(self, world: World, resource: Resource, metadata: Reader, properties: Reader) -> None:
        """The pools of the request replace all pools. A new version shows in `upgradeTo` until the update ends.

        With `upgradeDate`, it stays there: the simulator never starts a scheduled upgrade. Any other PUT cancels it.
        """
        stored, quirks = resource.properties, world.quirks
        if not properties.items("nodePools"):
            raise ApiError(500, "Internal Server Error")
        version, wanted = _version(properties), pools.read_all(world, properties, stored["nodePools"])
        running = stored["kubernetesVersion"]["value"]
        if version and _numbers(version) < _numbers(running):
            properties.note("KubernetesVersion", "the version cannot be downgraded")
        if stored["ha"] and properties.flag("ha") is False:
            properties.note("Ha", "high availability cannot be disabled")
        settings, ha = _settings(properties), properties.flag("ha")
        date = None if quirks.upgrade_date_ignored else properties.inner("kubernetesVersion").text("upgradeDate")
        properties.check()
        stored |= {name: value for name, value in settings.items() if name in properties or quirks.put_resets_omitted}
        names = {pool["name"] for pool in wanted}
        kept = [pool for pool in stored["nodePools"] if quirks.put_keeps_pools and pool["name"] not in names]
        stored |= {"nodePools": wanted + kept, "ha": stored["ha"] or bool(ha)}
        stored["kubernetesVersion"] = {"value": running}
        if version != running:
            stored["kubernetesVersion"]["upgradeTo"] = {"value": version} | ({"scheduledAt": date} if date else {})

    def updated(self, world: World, resource: Resource, when: datetime) -> None:
        version = resource.properties["kubernetesVersion"]
        if version.get("upgradeTo") and not version["upgradeTo"].get("scheduledAt"):
            resource.properties["kubernetesVersion"] = version["upgradeTo"]
            kubeconfig.rotate(world, resource, resource.hidden["kubeconfig"])

    def removable(self, world: World, resource: Resource, query: Mapping[str, str]) -> None:
        """No other resource depends on a cluster."""

    def remove(self, world: World, resource: Resource, query: Mapping[str, str]) -> Done | None:
        """With the query's flag, deletes the elastic IPs of its load balancers too."""
        taken = resource.bound("ElasticIP") if query.get(CASCADE, "").lower() == "true" else []

        def clean_up(when: datetime) -> None:
            for address in taken:
                if address.alive:
                    lifecycle.delete(world, address, when)
            if world.quirks.cluster_leaves_volume:
                self._make(
                    "BlockStorage", resource.project, f"pvc-{resource.id}", {"sizeGb": 10, "billingPeriod": "Hour"}
                )

        return clean_up

    def properties(self, world: World, resource: Resource) -> Json:
        nodes, group = resource.hidden["own"]
        shown: Json = {
            "linkedResources": wire.linked(world, list(resource.links.values())),
            "vpc": wire.reference(world, resource.hidden["vpc"]),
            "subnet": wire.reference(world, resource.hidden["subnet"]),
            "nodecidr": {"address": nodes.properties["network"]["address"], "name": nodes.name},
            "securityGroup": {"name": group.name},
        }
        for name, own in (("nodecidr", nodes), ("securityGroup", group)):
            shown[name] |= wire.reference(world, own) | ({"name": None} if world.quirks.thin_cluster else {})
        shown |= resource.properties
        if world.quirks.thin_cluster:
            shown |= {"managementIp": None, "podcidr": None}
        if world.quirks.pools_misnamed:
            shown["nodesPool"] = shown.pop("nodePools")
        return shown

    def _make(self, kind: str, parent: Resource, name: str | None, properties: Json | None = None) -> Resource:
        body = {"metadata": {"name": name, "location": {"value": REGION}}, "properties": properties or {}}
        return self._others[kind].make(parent, body, {}, parent.owner)


def _network(world: World, draft: Draft) -> tuple[Resource, Resource]:
    sent = draft.properties
    vpc = required_resource(world, draft.project, VPC, sent.uri("vpc"), "vpc")
    subnet = required_resource(world, draft.project, SUBNET, sent.uri("subnet"), "subnet")
    if subnet.parent is not vpc:
        sent.note("subnet", OTHER_VPC)
    return vpc, subnet


def _version(sent: Reader) -> str | None:
    version = sent.inner("kubernetesVersion").text("value")
    if version not in VERSIONS:
        sent.note("KubernetesVersion", f"version {version} not found")
        return None
    return version


def _numbers(version: str) -> list[int]:
    return [int(part) for part in version.split(".")]


def _settings(sent: Reader) -> Json:
    """Reads the optional members that a create and a PUT share."""
    access = sent.inner("apiServerAccessProfile")
    ranges = access.items("authorizedIpRanges")
    if not all(isinstance(one, str) and addresses.network_of(one) for one in ranges):
        sent.note("ApiServerAccessProfile.AuthorizedIpRanges", "CIDRs are expected")
    private = bool(access.flag("enablePrivateCluster"))
    return {
        "storage": {"maxCumulativeVolumeSize": sent.inner("storage").number("maxCumulativeVolumeSize")},
        "billingPlan": read_plan(sent),
        "apiServerAccessProfile": {"authorizedIpRanges": ranges, "enablePrivateCluster": private},
    }
