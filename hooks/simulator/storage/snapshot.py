"""Snapshots. A volume that has snapshots cannot be deleted (api §8.8)."""

from __future__ import annotations

from collections.abc import Mapping

from hooks.simulator.resource import Json, Resource
from hooks.simulator.rules import CreateRequest
from hooks.simulator.storage import responses
from hooks.simulator.storage.copies import CopyRules
from hooks.simulator.storage.errors import orphan_snapshot
from hooks.simulator.storage.volume import SNAPSHOT
from hooks.simulator.validation import PERIODS
from hooks.simulator.world import World


class SnapshotRules(CopyRules):
    kind = SNAPSHOT
    source = "volume"

    def validate_create(self, world: World, draft: CreateRequest) -> Json:
        period = draft.properties.choice("billingPeriod", PERIODS)
        volume = self.require_volume(world, draft)
        copied = {name: volume.properties[name] for name in ("sizeGb", "dataCenter", "type", "bootable")}
        return {"billingPeriod": period, **copied}

    def check_deletable(self, world: World, resource: Resource, query: Mapping[str, str]) -> None:
        if not resource.hidden["volume"].alive:
            raise orphan_snapshot()

    def properties(self, world: World, resource: Resource) -> Json:
        return responses.snapshot(world, resource)
