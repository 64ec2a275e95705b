"""Volumes (api §8.8)."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import datetime

from hooks.simulator import lifecycle
from hooks.simulator.errors import not_settled
from hooks.simulator.project.rules import PROJECT
from hooks.simulator.resource import Done, Json, Kind, Resource
from hooks.simulator.rules import Draft, Rules
from hooks.simulator.storage import responses
from hooks.simulator.storage.errors import FIXED_TYPE, FIXED_ZONE, SHRINK, has_snapshots
from hooks.simulator.validation import PERIODS, ZONES, Reader, resolve
from hooks.simulator.world import World

VOLUME = Kind("BlockStorage", "blockStorages", "blockStorage", PROJECT, "Aruba.Storage", settled="NotUsed")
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
LARGEST = 16384


class VolumeRules(Rules):
    kind = VOLUME
    regional = True
    deleted_flag = "includeDeleted"
    puts = 202
    delete_body = True

    def draft(self, world: World, draft: Draft) -> Json:
        properties = draft.properties
        for name, kind in (("snapshot", SNAPSHOT), ("backup", BACKUP)):
            source = resolve(world, draft.project, kind, properties.uri(name), name)
            if source is not None and not source.settled:
                raise not_settled(name)
        zone = properties.choice("dataCenter", ZONES, "")
        return {
            "sizeGb": _read_size(properties),
            "billingPeriod": properties.choice("billingPeriod", PERIODS),
            "dataCenter": zone or None,
            "type": properties.choice("type", TYPES, "Standard"),
            **_read_image(properties),
        }

    def pace(self, resource: Resource) -> str:
        return "createBootable" if resource.properties["bootable"] else "create"

    def replace(self, world: World, resource: Resource, metadata: Reader, properties: Reader) -> None:
        """The size can grow and the billing period can change. A different type or data center is an error."""
        now = resource.properties
        size = properties.number("sizeGb")
        period = properties.choice("billingPeriod", PERIODS, now["billingPeriod"])
        if size is not None and size < now["sizeGb"]:
            properties.note("sizeGb", SHRINK)
        if size is not None and size > LARGEST:
            properties.note("sizeGb", f"at most {LARGEST} GB")
        if properties.choice("type", TYPES, now["type"]) != now["type"]:
            properties.note("type", FIXED_TYPE)
        if "dataCenter" in properties and properties.text("dataCenter") != now["dataCenter"]:
            properties.note("dataCenter", FIXED_ZONE)
        properties.check()
        now |= {"sizeGb": size or now["sizeGb"], "billingPeriod": period}

    def removable(self, world: World, resource: Resource, query: Mapping[str, str]) -> None:
        super().removable(world, resource, query)
        if responses.copies(world, resource, "Snapshot"):
            raise has_snapshots()

    def remove(self, world: World, resource: Resource, query: Mapping[str, str]) -> Done | None:
        def delete_backups(when: datetime) -> None:
            for backup in responses.copies(world, resource, "Backup"):
                lifecycle.delete(world, backup, when)

        return delete_backups if world.quirks.volume_takes_backups else None

    def properties(self, world: World, resource: Resource) -> Json:
        return responses.volume(world, resource)


def _read_size(properties: Reader) -> int | None:
    size = properties.number("sizeGb", required=True)
    if size is not None and not 1 <= size <= LARGEST:
        properties.note("sizeGb", f"1 to {LARGEST} GB are expected")
    return size


def _read_image(properties: Reader) -> Json:
    """An image requires a bootable volume."""
    bootable, image = properties.flag("bootable") or False, properties.text("image") or None
    if image and image not in IMAGES:
        properties.note("image", f"image '{image}' not found")
    if image and not bootable:
        properties.note("image", "an image needs bootable to be true")
    return {"bootable": bootable, "image": image}
