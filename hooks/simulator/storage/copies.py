"""What snapshots and backups share: they are made from a volume, and only their billing period can change."""

from __future__ import annotations

from typing import ClassVar

from hooks.simulator.errors import not_settled
from hooks.simulator.resource import Resource
from hooks.simulator.rules import Draft, Rules
from hooks.simulator.storage.volume import VOLUME
from hooks.simulator.validation import PERIODS, Reader, resolve
from hooks.simulator.world import World


class CopyRules(Rules):
    source: ClassVar[str]  # the property that names the volume
    periods: ClassVar[frozenset[str]] = PERIODS
    regional = True
    deleted_flag = "includeDeleted"
    puts = 202
    delete_body = True

    def volume(self, world: World, draft: Draft) -> Resource:
        """Returns the volume of a create. Raises an error if the request is invalid or the volume is not ready."""
        uri = draft.properties.uri(self.source, required=True)
        draft.check()
        volume = resolve(world, draft.project, VOLUME, uri, self.source)
        if volume is None or not volume.settled:
            raise not_settled(self.source)
        return volume

    def created(self, world: World, resource: Resource, draft: Draft) -> None:
        resource.hidden["volume"] = self.volume(world, draft)

    def replace(self, world: World, resource: Resource, metadata: Reader, properties: Reader) -> None:
        period = properties.choice("billingPeriod", self.periods, resource.properties["billingPeriod"])
        properties.check()
        resource.properties["billingPeriod"] = period
