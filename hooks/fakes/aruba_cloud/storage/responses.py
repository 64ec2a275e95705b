"""Response bodies of the storage service."""

from datetime import timedelta

from hooks.fakes.aruba_cloud import bodies
from hooks.fakes.aruba_cloud.resource import Json, Resource
from hooks.fakes.aruba_cloud.world import World


def volume(world: World, resource: Resource) -> Json:
    """Links to the server that uses the volume."""
    others = copies_of(world, resource, "Snapshot", "Backup") if world.quirks.volume_links_copies else []
    return {"linkedResources": bodies.user_links(world, resource, others)} | resource.properties


def copies_of(world: World, volume: Resource, *kinds: str) -> list[Resource]:
    """Returns the existing snapshots or backups of a volume."""
    found = [copy for kind in kinds for copy in world.store.children(volume.project, kind)]
    return [copy for copy in found if copy.hidden.get("volume") is volume]


def snapshot(world: World, resource: Resource) -> Json:
    source: Resource = resource.hidden["volume"]
    return {"volume": {"uri": bodies.uri(world, source), "name": source.name}} | resource.properties


def backup(world: World, resource: Resource) -> Json:
    source: Resource = resource.hidden["volume"]
    reference = {"uri": bodies.uri(world, source), "name": source.name, "bootable": source.properties["bootable"]}
    return {"sourceVolume": reference} | resource.properties


def backup_data(resource: Resource) -> Json:
    days = resource.properties["retentionDays"]
    end = f"{resource.created + timedelta(days=days):%Y-%m-%dT%H:%M:%SZ}" if isinstance(days, int) else None
    return {"data": {"info": {"expireAt": end}}}
