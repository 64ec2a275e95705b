"""Cloud servers (api §8.9). A server uses its resources until its deletion is complete."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import datetime

from hooks.simulator import lifecycle
from hooks.simulator.compute import references, responses
from hooks.simulator.compute.errors import NO_FLAVOR, WINDOWS_TOO_SMALL, boot_volume_in_use, version_required
from hooks.simulator.compute.flavors import FLAVORS, supports_image
from hooks.simulator.network.addresses import lease
from hooks.simulator.project.rules import PROJECT
from hooks.simulator.resource import Done, Json, Kind, Resource, link
from hooks.simulator.rules import Draft, Rules
from hooks.simulator.validation import ZONES, Reader
from hooks.simulator.world import World

CLOUD_SERVER = Kind("CloudServer", "cloudServers", "cloudServer", PROJECT, "Aruba.Compute")
CASCADE = "deleteBootVolumeOnCascade"


class CloudServerRules(Rules):
    kind = CLOUD_SERVER
    regional = True
    owned = False
    delete_body = True
    flags = ("vpcPreset",)
    delete_flags = (CASCADE,)

    def draft(self, world: World, draft: Draft) -> Json:
        if draft.query.get("api-version") != "1.1":
            raise version_required()
        sent = draft.properties
        zone, flavor = sent.choice("dataCenter", ZONES), sent.text("flavorName", required=True)
        if flavor and flavor not in FLAVORS:
            sent.note("flavorName", NO_FLAVOR)
        for name in ("vpc", "bootVolume"):
            sent.uri(name, required=True)
        for name in ("subnets", "securityGroups"):
            sent.uris(name, required=not sent.flag("vpcPreset"))
        draft.check()
        used = references.read(world, draft)
        if flavor and not supports_image(flavor, used.boot_volume.properties["image"]):
            sent.note("flavorName", WINDOWS_TOO_SMALL)
        return {"dataCenter": zone, "flavorName": flavor}

    def created(self, world: World, resource: Resource, draft: Draft) -> None:
        """Binds all referenced resources at once. Addresses are assigned when the creation is complete."""
        used = references.read(world, draft)
        resource.hidden |= {"vpc": used.vpc, "boot": used.boot_volume, "key": used.key_pair}
        resource.hidden["interfaces"] = [{"subnet": subnet, "mac": None, "ip": None} for subnet in used.subnets]
        for one in used:
            bind(resource, one, world.now())

    def completed(self, world: World, resource: Resource, when: datetime) -> None:
        assign_addresses(world, resource)

    def replace(self, world: World, resource: Resource, metadata: Reader, properties: Reader) -> None:
        raise boot_volume_in_use()

    def remove(self, world: World, resource: Resource, query: Mapping[str, str]) -> Done | None:
        """Deletes the boot volume after the server, if the query asks for it."""
        boot: Resource = resource.hidden["boot"]

        def delete_boot_volume(when: datetime) -> None:
            if boot.alive:
                lifecycle.begin_delete(world, boot)

        return delete_boot_volume if query.get(CASCADE, "").lower() == "true" else None

    def removable(self, world: World, resource: Resource, query: Mapping[str, str]) -> None:
        """A server can always be deleted, because no other resource depends on it."""

    def properties(self, world: World, resource: Resource) -> Json:
        return responses.cloud_server(world, resource)


def bind(server: Resource, other: Resource, when: datetime) -> None:
    link(server, other)
    lifecycle.refresh_state(other, when)


def assign_addresses(world: World, server: Resource) -> None:
    """Assigns a MAC and an IP address to each interface that has none."""
    for interface in server.hidden["interfaces"]:
        if interface["mac"] is None:
            interface |= {"mac": world.ids.mac(), "ip": lease(interface["subnet"])}
