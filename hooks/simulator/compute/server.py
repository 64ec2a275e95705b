"""Cloud servers (api §8.9). A server uses its resources until its deletion is complete."""

from __future__ import annotations

from base64 import b64decode
from collections.abc import Mapping
from contextlib import suppress
from datetime import datetime

from hooks.simulator import lifecycle
from hooks.simulator.compute import errors, flavors, references, responses
from hooks.simulator.network.addresses import lease
from hooks.simulator.project.rules import PROJECT
from hooks.simulator.resource import Done, Json, Kind, Resource, link
from hooks.simulator.rules import Draft, Rules
from hooks.simulator.validation import ZONES, Reader
from hooks.simulator.world import World

CLOUD_SERVER = Kind("CloudServer", "cloudServers", "cloudServer", PROJECT, "Aruba.Compute", binds=True)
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
            raise errors.version_required()
        sent = draft.properties
        zone, flavor = sent.choice("dataCenter", ZONES), sent.text("flavorName", required=True)
        if flavor and flavor not in flavors.FLAVORS:
            sent.note("flavorName", errors.NO_FLAVOR)
        for name in ("vpc", "bootVolume"):
            sent.uri(name, required=True)
        for name in ("subnets", "securityGroups"):
            sent.uris(name, required=not sent.flag("vpcPreset"))
        draft.check()
        used = references.read(world, draft)
        if flavor and not flavors.supports_image(flavor, used.boot_volume.properties["image"]):
            sent.note("flavorName", errors.WINDOWS_TOO_SMALL)
        if flavor and world.quirks.trial_account and flavor != flavors.FOR_TRIAL:
            sent.note("FlavorId", f"{flavors.flavor(flavor)['id']} {errors.NOT_FOR_TRIAL}")
        return {"dataCenter": zone, "flavorName": flavor}

    def created(self, world: World, resource: Resource, draft: Draft) -> None:
        """Binds all referenced resources at once. Addresses are assigned when the creation is complete."""
        used = references.read(world, draft)
        resource.hidden |= {"vpc": used.vpc, "boot": used.boot_volume, "key": used.key_pair}
        resource.hidden["interfaces"] = [{"subnet": subnet, "mac": None, "ip": None} for subnet in used.subnets]
        resource.hidden["early"] = world.quirks.early_active
        resource.hidden["halts"] = _powers_off(world, draft.properties.text("userData") or "")
        for one in used:
            bind(resource, one, world.now())

    def completed(self, world: World, resource: Resource, when: datetime) -> None:
        assign_addresses(world, resource)
        if resource.hidden["halts"]:
            resource.hidden["power"] = "Stopped"

    def read(self, world: World, resource: Resource, body: Json, *, listed: bool) -> Json:
        if resource.hidden.pop("early", False) and resource.state == "InCreation":
            body["status"]["state"] = "Active"
        if listed and world.quirks.thin_server_list:
            body["properties"] |= {"networkInterfaces": None, "linkedResources": None}
        return body

    def replace(self, world: World, resource: Resource, metadata: Reader, properties: Reader) -> None:
        raise errors.boot_volume_in_use()

    def remove(self, world: World, resource: Resource, query: Mapping[str, str]) -> Done | None:
        """Deletes the boot volume after the server, if the query asks for it."""
        taken = world.quirks.server_takes_volumes or ("boot" if query.get(CASCADE, "").lower() == "true" else "")
        volumes = {"": [], "boot": [resource.hidden["boot"]], "all": resource.bound("BlockStorage")}[taken]

        def delete_volumes(when: datetime) -> None:
            for volume in volumes:
                if volume.alive:
                    lifecycle.begin_delete(world, volume)

        return delete_volumes

    def removable(self, world: World, resource: Resource, query: Mapping[str, str]) -> None:
        """A server can always be deleted, because no other resource depends on it."""

    def properties(self, world: World, resource: Resource) -> Json:
        return responses.cloud_server(world, resource)


def _powers_off(world: World, user_data: str) -> bool:
    """Of all that cloud-init can do, only `poweroff` is simulated, because the API shows it."""
    if not world.quirks.plain_user_data:
        with suppress(ValueError):
            user_data = b64decode(user_data, validate=True).decode()
    return user_data.startswith("#") and "poweroff" in user_data


def bind(server: Resource, other: Resource, when: datetime) -> None:
    link(server, other)
    lifecycle.refresh_state(other, when)


def assign_addresses(world: World, server: Resource) -> None:
    """Assigns a MAC and an IP address to each interface that has none."""
    for interface in server.hidden["interfaces"]:
        if interface["mac"] is None:
            interface |= {"mac": world.ids.mac(), "ip": lease(interface["subnet"])}
