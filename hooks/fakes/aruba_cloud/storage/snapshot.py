"""Snapshots. A volume that has snapshots cannot be deleted (api §8.8)."""

from collections.abc import Mapping

from hooks.fakes.aruba_cloud import bodies
from hooks.fakes.aruba_cloud.errors import dependency
from hooks.fakes.aruba_cloud.resource import Json, Resource
from hooks.fakes.aruba_cloud.rules import CreateRequest
from hooks.fakes.aruba_cloud.storage.copies import CopyRules, require_volume
from hooks.fakes.aruba_cloud.storage.volume import SNAPSHOT
from hooks.fakes.aruba_cloud.validation import PERIODS
from hooks.fakes.aruba_cloud.world import World


class SnapshotRules(CopyRules):
    kind = SNAPSHOT
    source = "volume"

    def validate_create(self, world: World, request: CreateRequest) -> Json:
        period = request.properties.choice("billingPeriod", PERIODS)
        volume = require_volume(world, request, self.source)
        copied = {name: volume.properties[name] for name in ("sizeGb", "dataCenter", "type", "bootable")}
        return {"billingPeriod": period, **copied}

    def check_deletable(self, world: World, resource: Resource, query: Mapping[str, str]) -> None:
        if not resource.hidden["volume"].alive:
            # A platform bug: a snapshot can never be deleted after its volume was deleted (api §8.8).
            raise dependency("source volume not found")

    def properties(self, world: World, resource: Resource) -> Json:
        source: Resource = resource.hidden["volume"]
        return {"volume": {"uri": bodies.uri(world, source), "name": source.name}} | resource.properties
