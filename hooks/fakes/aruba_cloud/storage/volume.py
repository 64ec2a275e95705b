"""Volumes (api §8.8)."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import datetime

from hooks.fakes.aruba_cloud import bodies, lifecycle
from hooks.fakes.aruba_cloud.errors import dependency
from hooks.fakes.aruba_cloud.project.rules import PROJECT
from hooks.fakes.aruba_cloud.resource import Json, Kind, OnDone, Resource
from hooks.fakes.aruba_cloud.rules import CreateRequest, KindRules
from hooks.fakes.aruba_cloud.validation import PERIODS, ZONES, BodyReader, require_resource
from hooks.fakes.aruba_cloud.world import World

VOLUME = Kind("BlockStorage", "blockStorages", "blockStorage", PROJECT, "Aruba.Storage", settled_state="NotUsed")
SNAPSHOT = Kind("Snapshot", "snapshots", "snapshot", PROJECT, "Aruba.Storage")
BACKUP = Kind("Backup", "backups", "backup", PROJECT, "Aruba.Storage")

IMAGES = frozenset(
    {
        "LU24-001",
        "LU22-001",
        "LU20-001",
        "DE12-001",
        "DE11-001",
        "alma9",
        "alma8",
        "osuse15_2_x64_1_0",
        "WS22-001_W2K22_1_0",
        "WS19-001_W2K19_1_0",
    }
)
TYPES = ("Standard", "Performance")
MAX_SIZE_GB = 16384


class StorageRules(KindRules):
    regional = True
    deleted_flag = "includeDeleted"
    put_status = 202
    delete_has_body = True


class VolumeRules(StorageRules):
    kind = VOLUME

    def validate_create(self, world: World, request: CreateRequest) -> Json:
        properties = request.properties
        for name, kind in (("snapshot", SNAPSHOT), ("backup", BACKUP)):
            if uri := properties.uri(name):
                require_resource(world, request.project, kind, uri, name)
        zone = properties.choice("dataCenter", ZONES, "")
        return {
            "sizeGb": _read_size(properties),
            "billingPeriod": properties.choice("billingPeriod", PERIODS),
            "dataCenter": zone or None,
            "type": properties.choice("type", TYPES, "Standard"),
            **_read_image(properties),
        }

    def create_operation(self, resource: Resource) -> str:
        return "createBootable" if resource.properties["bootable"] else "create"

    def apply_update(self, world: World, resource: Resource, metadata: BodyReader, properties: BodyReader) -> None:
        """The size can grow and the billing period can change. A different type or data center is an error."""
        current = resource.properties
        size = properties.number("sizeGb")
        period = properties.choice("billingPeriod", PERIODS, current["billingPeriod"])
        if size is not None and size < current["sizeGb"]:
            properties.add_error("Size", "invalid")  # the words of the live cloud (api §14)
        if size is not None and size > MAX_SIZE_GB:
            properties.add_error("sizeGb", f"at most {MAX_SIZE_GB} GB")
        if size is not None and size > current["sizeGb"] and world.quirks.volume_growth:
            size = None
            if world.quirks.volume_growth == "refused":
                properties.add_error("sizeGb", "the size cannot be modified")
        if properties.choice("type", TYPES, current["type"]) != current["type"]:
            properties.add_error("type", "type cannot be modified")
        if "dataCenter" in properties and properties.text("dataCenter") != current["dataCenter"]:
            properties.add_error("dataCenter", "dataCenter cannot be modified")
        properties.check()
        current |= {"sizeGb": size or current["sizeGb"], "billingPeriod": period}

    def check_deletable(self, world: World, resource: Resource, query: Mapping[str, str]) -> None:
        super().check_deletable(world, resource, query)
        if copies_of(world, resource, "Snapshot"):
            raise dependency("volume can't be deleted due to the presence of snapshots")

    def on_delete(self, world: World, resource: Resource, query: Mapping[str, str]) -> OnDone | None:
        def delete_backups(when: datetime) -> None:
            for backup in copies_of(world, resource, "Backup"):
                lifecycle.delete(world, backup, when)

        return delete_backups if world.quirks.volume_takes_backups else None

    def properties(self, world: World, resource: Resource) -> Json:
        """Links to the server that uses the volume."""
        others = copies_of(world, resource, "Snapshot", "Backup") if world.quirks.volume_links_copies else []
        return {"linkedResources": bodies.user_links(world, resource, others)} | resource.properties


def copies_of(world: World, volume: Resource, *kinds: str) -> list[Resource]:
    """Returns the existing snapshots or backups of a volume."""
    found = [copy for kind in kinds for copy in world.store.children(volume.project, kind)]
    return [copy for copy in found if copy.hidden.get("volume") is volume]


def _read_size(properties: BodyReader) -> int | None:
    size = properties.number("sizeGb", required=True)
    if size is not None and not 1 <= size <= MAX_SIZE_GB:
        properties.add_error("sizeGb", f"1 to {MAX_SIZE_GB} GB are expected")
    return size


def _read_image(properties: BodyReader) -> Json:
    """An image requires a bootable volume."""
    bootable, image = properties.flag("bootable") or False, properties.text("image") or None
    if image and image not in IMAGES:
        properties.add_error("image", f"image '{image}' not found")
    if image and not bootable:
        properties.add_error("image", "an image needs bootable to be true")
    return {"bootable": bootable, "image": image}
