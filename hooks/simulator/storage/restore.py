"""Restores (api §8.12). Each accepted request overwrites the volume; the resource is only its record."""

from __future__ import annotations

from hooks.simulator import wire
from hooks.simulator.errors import in_use, not_settled
from hooks.simulator.resource import Json, Kind, Resource
from hooks.simulator.rules import Draft, Rules
from hooks.simulator.storage.volume import BACKUP, VOLUME
from hooks.simulator.validation import resolve
from hooks.simulator.world import World

RESTORE = Kind("VolumeRestore", "restores", "restore", BACKUP, "Aruba.Storage")
TARGET = "destinationVolume"


class RestoreRules(Rules):
    kind = RESTORE
    regional = True
    deleted_flag = "includeDeleted"
    puts = 202
    delete_body = True

    def draft(self, world: World, draft: Draft) -> Json:
        if _volume(world, draft).used:
            raise in_use()
        return {}

    def created(self, world: World, resource: Resource, draft: Draft) -> None:
        resource.hidden["volume"] = _volume(world, draft)

    def properties(self, world: World, resource: Resource) -> Json:
        return {TARGET: {"uri": wire.uri(world, resource.hidden["volume"])}} | resource.properties


def _volume(world: World, draft: Draft) -> Resource:
    uri = draft.properties.uri(TARGET, required=True)
    draft.check()
    volume = resolve(world, draft.project, VOLUME, uri, TARGET)
    if volume is None or not volume.settled:
        raise not_settled(TARGET)
    return volume
