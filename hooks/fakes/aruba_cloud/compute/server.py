"""Cloud servers (api §8.9). A server uses its resources until its deletion is complete."""

from __future__ import annotations

from base64 import b64decode
from collections.abc import Mapping
from contextlib import suppress
from datetime import datetime

from hooks.fakes.aruba_cloud import lifecycle
from hooks.fakes.aruba_cloud.compute import flavors, references, responses
from hooks.fakes.aruba_cloud.errors import NO_FLAVOR, boot_volume_in_use, invalid
from hooks.fakes.aruba_cloud.network.addresses import lease_address
from hooks.fakes.aruba_cloud.project.rules import PROJECT
from hooks.fakes.aruba_cloud.resource import Json, Kind, OnDone, Resource
from hooks.fakes.aruba_cloud.rules import CreateRequest, KindRules
from hooks.fakes.aruba_cloud.validation import ZONES, BodyReader
from hooks.fakes.aruba_cloud.world import World

CLOUD_SERVER = Kind("CloudServer", "cloudServers", "cloudServer", PROJECT, "Aruba.Compute", binds=True)
CASCADE_FLAG = "deleteBootVolumeOnCascade"


class CloudServerRules(KindRules):
    kind = CLOUD_SERVER
    properties = staticmethod(responses.cloud_server)
    regional = True
    shows_owner = False
    deleted_flag = "ignoreDeletedStatus"
    delete_has_body = True
    unsafe_flags = ("vpcPreset",)
    delete_flags = (CASCADE_FLAG,)

    def validate_create(self, world: World, request: CreateRequest) -> Json:
        if request.query.get("api-version") != "1.1":
            raise invalid(("api-version", "api-version 1.1 is required"))
        reader = request.properties
        zone, flavor = reader.choice("dataCenter", ZONES), reader.text("flavorName", required=True)
        if flavor:
            check_flavor_exists(reader, "flavorName", flavor)
        for name in ("vpc", "bootVolume"):
            reader.uri(name, required=True)
        for name in ("subnets", "securityGroups"):
            reader.uris(name, required=not reader.flag("vpcPreset"))
        reader.check()
        used = references.read_references(world, request)
        if flavor:
            check_flavor_allowed(world, reader, "flavorName", flavor, used.boot_volume)
        if world.quirks.boot_volume_once and used.boot_volume.hidden.get("booted"):
            reader.add_error("bootVolume", "The volume belongs to another server")
        return {"dataCenter": zone, "flavorName": flavor}

    def on_stored(self, world: World, resource: Resource, request: CreateRequest) -> None:
        """Binds all referenced resources at once. Addresses are assigned when the creation is complete."""
        used = references.read_references(world, request)
        resource.hidden |= {"vpc": used.vpc, "boot": used.boot_volume, "key": used.key_pair}
        resource.hidden["interfaces"] = [{"subnet": subnet, "mac": None, "ip": None} for subnet in used.subnets]
        used.boot_volume.hidden["booted"] = True
        resource.hidden["early"] = world.quirks.early_active
        resource.hidden["userData"] = request.properties.text("userData") or ""
        resource.hidden["halts"] = _powers_off(world, resource.hidden["userData"])
        for other in used:
            lifecycle.bind_resource(resource, other, world.now())

    def on_created(self, world: World, resource: Resource, when: datetime) -> None:
        assign_addresses(world, resource)
        if resource.hidden["halts"]:
            resource.hidden["power"] = "Stopped"

    def read_response(self, world: World, resource: Resource, body: Json, *, listed: bool) -> Json:
        if resource.hidden.pop("early", False) and resource.state == "InCreation":
            body["status"]["state"] = "Active"
        if listed and world.quirks.thin_server_list:
            body["properties"] |= {"networkInterfaces": None, "linkedResources": None, "privateIp": None}
        return body

    def apply_update(self, world: World, resource: Resource, metadata: BodyReader, properties: BodyReader) -> None:
        raise boot_volume_in_use()

    def on_delete(self, world: World, resource: Resource, query: Mapping[str, str]) -> OnDone | None:
        """Deletes the boot volume after the server, if the query asks for it."""
        scope = world.quirks.server_takes_volumes or ("boot" if query.get(CASCADE_FLAG, "").lower() == "true" else "")
        volumes = {"": [], "boot": [resource.hidden["boot"]], "all": resource.linked("BlockStorage")}[scope]

        def delete_volumes(when: datetime) -> None:
            for volume in volumes:
                if volume.alive:
                    lifecycle.begin_delete(world, volume)

        return delete_volumes

    def check_deletable(self, world: World, resource: Resource, query: Mapping[str, str]) -> None:
        """A server can always be deleted, because no other resource depends on it."""


def check_flavor_exists(reader: BodyReader, field: str, flavor: str) -> None:
    if flavor not in flavors.FLAVORS:
        reader.add_error(field, NO_FLAVOR)


def check_flavor_allowed(world: World, reader: BodyReader, field: str, flavor: str, boot_volume: Resource) -> None:
    """Records an error if the image needs a larger flavor, or the account may not use this flavor."""
    if not flavors.supports_image(flavor, boot_volume.properties["image"]):
        reader.add_error(field, "flavor is too small for this image")
    if world.quirks.trial_account and flavor != flavors.TRIAL_FLAVOR:
        reader.add_error("FlavorId", f"{flavors.flavor_body(flavor)['id']} not available for trial")


def _powers_off(world: World, user_data: str) -> bool:
    """Whether the user data powers the server off. Nothing else of cloud-init is simulated, or visible in the API."""
    if not world.quirks.plain_user_data:
        with suppress(ValueError):
            user_data = b64decode(user_data, validate=True).decode()
    return user_data.startswith("#") and "poweroff" in user_data


def assign_addresses(world: World, server: Resource) -> None:
    """Assigns a MAC and an IP address to each interface that has none."""
    for interface in server.hidden["interfaces"]:
        if interface["mac"] is None:
            interface |= {"mac": world.ids.mac(), "ip": lease_address(interface["subnet"])}
