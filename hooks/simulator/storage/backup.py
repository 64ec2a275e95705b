"""Backups (api §8.12). They stay when their volume is deleted; chains and expiry are not simulated."""

from __future__ import annotations

from hooks.simulator.resource import Json, Resource
from hooks.simulator.rules import Draft
from hooks.simulator.storage import responses
from hooks.simulator.storage.copies import CopyRules
from hooks.simulator.storage.volume import BACKUP
from hooks.simulator.validation import PERIODS
from hooks.simulator.world import World

TYPES = ("Full", "Incremental")
LONGEST = 3650
"""The platform has a limit for the retention, but does not publish it."""


class BackupRules(CopyRules):
    kind = BACKUP
    source = "sourceVolume"
    parts = ("VolumeRestore",)
    periods = PERIODS | {"Hourly", "Monthly", "Yearly"}  # the words of Aruba's SDK, which live tests use

    def draft(self, world: World, draft: Draft) -> Json:
        days = draft.properties.number("retentionDays")
        longest = world.quirks.retention_limit or LONGEST
        if days is not None and not 1 <= days <= longest:
            draft.properties.note("retentionDays", f"1 to {longest} days are expected")
        properties = {
            "type": draft.properties.choice("type", TYPES, "Full"),
            "retentionDays": days,
            "billingPeriod": draft.properties.choice("billingPeriod", self.periods, "Hour"),
        }
        earlier = responses.copies(world, self.volume(world, draft), "Backup")
        full = any(one.settled and one.properties["type"] == "Full" for one in earlier)
        if world.quirks.incremental_needs_full and properties["type"] == "Incremental" and not full:
            draft.properties.note("type", "invalid")
        return properties

    def properties(self, world: World, resource: Resource) -> Json:
        return responses.backup(world, resource)

    def extras(self, resource: Resource) -> Json:
        return responses.backup_data(resource)
