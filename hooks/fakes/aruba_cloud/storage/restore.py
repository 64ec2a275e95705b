"""Restores (api §8.12). Each accepted request overwrites the volume; the resource is only its record."""

from hooks.fakes.aruba_cloud import bodies
from hooks.fakes.aruba_cloud.errors import in_use, invalid, not_settled
from hooks.fakes.aruba_cloud.resource import Json, Kind, Resource
from hooks.fakes.aruba_cloud.rules import CreateRequest, KindRules
from hooks.fakes.aruba_cloud.storage.volume import BACKUP, VOLUME
from hooks.fakes.aruba_cloud.validation import resolve_uri
from hooks.fakes.aruba_cloud.world import World

RESTORE = Kind("VolumeRestore", "restores", "restore", BACKUP, "Aruba.Storage")
TARGET = "destinationVolume"


class RestoreRules(KindRules):
    kind = RESTORE
    regional = True
    deleted_flag = "includeDeleted"
    put_status = 202
    delete_has_body = True

    def validate_create(self, world: World, request: CreateRequest) -> Json:
        if _require_volume(world, request).used:
            raise in_use()
        full_backup = request.parent.hidden.get("full") if request.parent else None
        if world.quirks.incremental_restore_needs_full and full_backup is not None and not full_backup.alive:
            raise invalid(("Backup", "the full backup of this backup is deleted"))
        return {}

    def on_stored(self, world: World, resource: Resource, request: CreateRequest) -> None:
        resource.hidden["volume"] = _require_volume(world, request)

    def properties(self, world: World, resource: Resource) -> Json:
        return {TARGET: {"uri": bodies.uri(world, resource.hidden["volume"])}} | resource.properties


def _require_volume(world: World, request: CreateRequest) -> Resource:
    uri = request.properties.uri(TARGET, required=True)
    request.check()
    volume = resolve_uri(world, request.project, VOLUME, uri, TARGET)
    if volume is None or not volume.settled:
        raise not_settled(TARGET)
    return volume
