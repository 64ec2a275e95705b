"""Response bodies of the storage service."""

from __future__ import annotations

from datetime import timedelta

from hooks.simulator import wire
from hooks.simulator.resource import Json, Resource
from hooks.simulator.world import World


def volume(world: World, resource: Resource) -> Json:
    """Links to the server that uses the volume."""
    others = copies(world, resource, "Snapshot", "Backup") if world.quirks.volume_links_copies else []
    return {"linkedResources": wire.users(world, resource, others)} | resource.properties


def copies(world: World, volume: Resource, *kinds: str) -> list[Resource]:
    """Returns the existing snapshots or backups of a volume."""
    found = [one for kind in kinds for one in world.store.children(volume.project, kind)]
    return [one for one in found if one.hidden.get("volume") is volume]


def snapshot(world: World, resource: Resource) -> Json:
    source: Resource = resource.hidden["volume"]
    return {"volume": {"uri": wire.uri(world, source), "name": source.name}} | resource.properties


def backup(world: World, resource: Resource) -> Json:
    source: Resource = resource.hidden["volume"]
    shown = {"uri": wire.uri(world, source), "name": source.name, "bootable": source.properties["bootable"]}
    return {"sourceVolume": shown} | resource.properties


def backup_data(resource: Resource) -> Json:
    days = resource.properties["retentionDays"]
    end = f"{resource.created + timedelta(days=days):%Y-%m-%dT%H:%M:%SZ}" if isinstance(days, int) else None
    return {"data": {"info": {"expireAt": end}}}
