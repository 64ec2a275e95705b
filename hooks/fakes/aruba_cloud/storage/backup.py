"""Backups (api §8.12). They are kept when their volume is deleted; expiry is not simulated."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import datetime, timedelta

from hooks.fakes.aruba_cloud import bodies, lifecycle
from hooks.fakes.aruba_cloud.resource import Json, OnDone, Resource
from hooks.fakes.aruba_cloud.rules import CreateRequest
from hooks.fakes.aruba_cloud.storage.copies import CopyRules, require_volume
from hooks.fakes.aruba_cloud.storage.volume import BACKUP, copies_of
from hooks.fakes.aruba_cloud.validation import PERIODS, BodyReader
from hooks.fakes.aruba_cloud.world import World

TYPES = ("Full", "Incremental")
MAX_RETENTION_DAYS = 3650
"""The platform has a limit for the retention, but does not publish it."""


class BackupRules(CopyRules):
    kind = BACKUP
    source = "sourceVolume"
    blocking_kinds = ("VolumeRestore",)
    periods = PERIODS | {"Hourly", "Monthly", "Yearly"}  # the words of Aruba's SDK, which live tests use

    def validate_create(self, world: World, request: CreateRequest) -> Json:
        days = request.properties.number("retentionDays")
        max_days = world.quirks.retention_limit or MAX_RETENTION_DAYS
        if days is not None and not 1 <= days <= max_days:
            request.properties.add_error("retentionDays", f"1 to {max_days} days are expected")
        backup_type = request.properties.choice("type", TYPES, "Full")
        period = request.properties.choice("billingPeriod", self.periods, "Hour")
        properties = {"type": backup_type, "retentionDays": days, "billingPeriod": period}
        backups = copies_of(world, require_volume(world, request, self.source), "Backup")
        has_full = any(backup.settled and backup.properties["type"] == "Full" for backup in backups)
        if world.quirks.incremental_needs_full and properties["type"] == "Incremental" and not has_full:
            request.properties.add_error("type", "invalid")
        return properties

    def on_stored(self, world: World, resource: Resource, request: CreateRequest) -> None:
        super().on_stored(world, resource, request)
        backups = copies_of(world, resource.hidden["volume"], "Backup")
        full_backups = [backup for backup in backups if backup.properties["type"] == "Full"]
        if resource.properties["type"] == "Incremental" and full_backups:
            resource.hidden["full"] = full_backups[-1]

    def on_delete(self, world: World, resource: Resource, query: Mapping[str, str]) -> OnDone | None:
        def delete_incrementals(when: datetime) -> None:
            for backup in world.store.children(resource.project, "Backup"):
                if backup.hidden.get("full") is resource:
                    lifecycle.delete(world, backup, when)

        return delete_incrementals if world.quirks.full_backup_takes_incrementals else None

    def apply_update(self, world: World, resource: Resource, metadata: BodyReader, properties: BodyReader) -> None:
        restores = world.store.children(resource, "VolumeRestore")
        if world.quirks.restore_locks_backup and not all(restore.settled for restore in restores):
            properties.add_error("Backup", "can't be deleted or modified because there is a running restore operation")
        super().apply_update(world, resource, metadata, properties)

    def extra_fields(self, resource: Resource) -> Json:
        days = resource.properties["retentionDays"]
        end = f"{resource.created + timedelta(days=days):%Y-%m-%dT%H:%M:%SZ}" if isinstance(days, int) else None
        return {"data": {"info": {"expireAt": end}}}

    def properties(self, world: World, resource: Resource) -> Json:
        source: Resource = resource.hidden["volume"]
        reference = {"uri": bodies.uri(world, source), "name": source.name, "bootable": source.properties["bootable"]}
        return {"sourceVolume": reference} | resource.properties
