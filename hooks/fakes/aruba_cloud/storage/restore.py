"""Restores (api §8.12). Each accepted request overwrites the volume; the resource is only its record."""

from hooks.fakes.aruba_cloud import bodies
from hooks.fakes.aruba_cloud.errors import in_use, invalid
from hooks.fakes.aruba_cloud.resource import Json, Kind, Resource
from hooks.fakes.aruba_cloud.rules import CreateRequest
from hooks.fakes.aruba_cloud.storage.copies import require_volume
from hooks.fakes.aruba_cloud.storage.volume import BACKUP, StorageRules
from hooks.fakes.aruba_cloud.world import World

RESTORE = Kind("VolumeRestore", "restores", "restore", BACKUP, "Aruba.Storage")
TARGET = "destinationVolume"


class RestoreRules(StorageRules):
    kind = RESTORE

    def validate_create(self, world: World, request: CreateRequest) -> Json:
        if require_volume(world, request, TARGET).used:
            raise in_use()
        full_backup = request.parent.hidden.get("full") if request.parent else None
        if world.quirks.incremental_restore_needs_full and full_backup is not None and not full_backup.alive:
            raise invalid(("Backup", "the full backup of this backup is deleted"))
        return {}

    def on_stored(self, world: World, resource: Resource, request: CreateRequest) -> None:
        resource.hidden["volume"] = require_volume(world, request, TARGET)

    def properties(self, world: World, resource: Resource) -> Json:
        return {TARGET: {"uri": bodies.uri(world, resource.hidden["volume"])}} | resource.properties
