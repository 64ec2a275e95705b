"""Reads and checks the resources that the create of a server refers to (api §9.2)."""

from collections.abc import Iterator
from dataclasses import dataclass

from hooks.fakes.aruba_cloud.compute.keypair import KEY_PAIR
from hooks.fakes.aruba_cloud.errors import OTHER_VPC, boot_volume_in_use
from hooks.fakes.aruba_cloud.network.elasticip import ELASTIC_IP
from hooks.fakes.aruba_cloud.network.security import SECURITY_GROUP
from hooks.fakes.aruba_cloud.network.subnet import SUBNET
from hooks.fakes.aruba_cloud.network.vpc import VPC
from hooks.fakes.aruba_cloud.resource import Kind, Resource
from hooks.fakes.aruba_cloud.rules import CreateRequest
from hooks.fakes.aruba_cloud.storage.volume import VOLUME
from hooks.fakes.aruba_cloud.validation import BodyReader, check_unused, require_resource, resolve_uri
from hooks.fakes.aruba_cloud.world import World


@dataclass(frozen=True)
class ServerReferences:
    """The resources that a new server uses."""

    vpc: Resource
    boot_volume: Resource
    key_pair: Resource | None
    elastic_ip: Resource | None
    subnets: list[Resource]
    groups: list[Resource]

    def __iter__(self) -> Iterator[Resource]:
        yield from (self.vpc, self.boot_volume, *self.subnets, *self.groups)
        yield from (item for item in (self.key_pair, self.elastic_ip) if item is not None)


def read_references(world: World, request: CreateRequest) -> ServerReferences:
    """Returns the references of a new server. Raises an error if a resource is missing, not ready, or in use."""
    reader, project = request.properties, request.project
    vpc = require_resource(world, project, VPC, reader.uri("vpc", required=True), "vpc")
    boot_volume = require_resource(world, project, VOLUME, reader.uri("bootVolume", required=True), "bootVolume")
    key_uri, address_uri = reader.uri("keyPair"), reader.uri("elasticIp")
    key_pair = require_resource(world, project, KEY_PAIR, key_uri, "keyPair") if key_uri else None
    elastic_ip = resolve_uri(world, project, ELASTIC_IP, address_uri, "elasticIp") if address_uri else None
    subnets = require_in_vpc(world, vpc, SUBNET, reader, "subnets")
    groups = require_in_vpc(world, vpc, SECURITY_GROUP, reader, "securityGroups")
    check_boot_volume(reader, boot_volume)
    _check_lags(world, reader, boot_volume, groups)
    if elastic_ip is not None:
        check_unused(elastic_ip, "elasticIp")
    return ServerReferences(vpc, boot_volume, key_pair, elastic_ip, subnets, groups)


def _check_lags(world: World, reader: BodyReader, boot_volume: Resource, groups: list[Resource]) -> None:
    """Notes errors that pass by themselves, although they name a field (quirks `releaseLag`, `ruleBusiesGroup`)."""
    quirks, now = world.quirks, world.now()
    if quirks.release_lag:
        ends = (item.deleted for item in world.store if item.hidden.get("boot") is boot_volume and item.deleted)
        if any((now - end).total_seconds() < quirks.release_lag for end in ends):
            reader.add_error("BootVolume", "BootVolume in use")
    rules = (rule for group in groups for rule in world.store.children(group, "SecurityRule"))
    if any((now - rule.created).total_seconds() < quirks.rule_busies_group for rule in rules):
        reader.add_error("SecurityGroups", "Invalid status")


def require_in_vpc(world: World, vpc: Resource, kind: Kind, reader: BodyReader, field: str) -> list[Resource]:
    """Returns the referenced subnets or security groups, which must be in the server's VPC."""
    found = [require_resource(world, vpc.project, kind, uri, kind.typology) for uri in reader.uris(field)]
    if any(item.parent is not vpc for item in found):
        reader.add_error(field, OTHER_VPC)
    return list(dict.fromkeys(found))


def check_boot_volume(reader: BodyReader, volume: Resource) -> None:
    if volume.state != "NotUsed":
        raise boot_volume_in_use()
    if not volume.properties["bootable"]:
        reader.add_error("bootVolume", "volume is not bootable")
    check_zone(reader, volume, reader.text("dataCenter"), "bootVolume")


def check_zone(reader: BodyReader, volume: Resource, zone: str | None, field: str) -> None:
    """Notes an error if the volume is in another zone. A volume without a data center is available in all zones."""
    if volume.properties["dataCenter"] not in (None, zone):
        reader.add_error(field, "volume is in another dataCenter")
