"""The probe's reads of the cloud. A failure that leaves a question open stops the probe."""

from typing import NamedTuple, TypeVar

from hooks.aruba.importing import FoundResource, ProjectContents, read_project
from hooks.aruba.model.catalog import Catalog
from hooks.aruba.model.failure import Failure
from hooks.aruba.model.live import Live
from hooks.cli.shared.cloud import RetryingCloud
from hooks.common.clock import Clock

POLL_INTERVAL = 3.0
"""Seconds between two reads of a wait, far below any rate limit."""

T = TypeVar("T")


class ProbeError(Exception):
    """The probe cannot continue. The message says why."""


def or_raise(result: T | Failure) -> T:
    if isinstance(result, Failure):
        raise ProbeError(result.text)
    return result


class AccountReader(NamedTuple):
    catalog: Catalog
    cloud: RetryingCloud
    clock: Clock

    async def list_projects(self) -> list[FoundResource]:
        kind = self.catalog["Project"]
        listing = or_raise(await self.cloud.list_resources(kind.collection.path))
        if not listing.complete:
            raise ProbeError("the list of projects is incomplete: run the command again")
        return [FoundResource(kind, kind.collection.path, row) for row in listing.rows]

    async def survey_project(self, project: FoundResource) -> ProjectContents | Failure:
        return await read_project(self.catalog, project, self.cloud.list_resources, self.cloud.get_resource)

    async def read(self, found: FoundResource) -> Live | None:
        return or_raise(await self.cloud.get_resource(found.path, found.live.id)).live

    async def find_in_list(self, found: FoundResource) -> Live | None:
        """Returns the resource as the list of its collection shows it."""
        listing = or_raise(await self.cloud.list_resources(found.path))
        return next((row for row in listing.rows if row.id == found.live.id), None)
