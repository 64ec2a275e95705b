"""What snapshots and backups share: they are made from a volume, and only their billing period can change."""

from typing import ClassVar

from hooks.fakes.aruba_cloud.resource import Resource
from hooks.fakes.aruba_cloud.rules import CreateRequest
from hooks.fakes.aruba_cloud.storage.volume import VOLUME, StorageRules
from hooks.fakes.aruba_cloud.validation import PERIODS, BodyReader, require_resource
from hooks.fakes.aruba_cloud.world import World


class CopyRules(StorageRules):
    source: ClassVar[str]  # the property that names the volume
    periods: ClassVar[frozenset[str]] = PERIODS

    def on_stored(self, world: World, resource: Resource, request: CreateRequest) -> None:
        resource.hidden["volume"] = require_volume(world, request, self.source)

    def failure_reason(self, world: World, resource: Resource) -> str | None:
        return "" if world.quirks.copy_fails else None

    def apply_update(self, world: World, resource: Resource, metadata: BodyReader, properties: BodyReader) -> None:
        period = properties.choice("billingPeriod", self.periods, resource.properties["billingPeriod"])
        properties.check()
        resource.properties["billingPeriod"] = period


def require_volume(world: World, request: CreateRequest, member: str) -> Resource:
    """Returns the volume that a create names. Raises an error if the request is invalid or the volume is not ready."""
    uri = request.properties.uri(member, required=True)
    request.properties.check()
    return require_resource(world, request.project, VOLUME, uri, member)
