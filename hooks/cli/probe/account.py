"""The probe's reads of the cloud. A failure that leaves a question open stops the probe."""

from __future__ import annotations

from typing import NamedTuple, TypeVar

from hooks.aruba.importing import Found, Survey, survey
from hooks.aruba.model.catalog import Catalog
from hooks.aruba.model.failure import Failure
from hooks.aruba.model.live import Live
from hooks.cli.shared.cloud import RetryingCloud
from hooks.clock import Clock

POLL = 3.0
"""Seconds between two reads of a wait, far below any rate limit."""

T = TypeVar("T")


class Stop(Exception):
    """Why the probe cannot go on."""


def must(answer: T | Failure) -> T:
    if isinstance(answer, Failure):
        raise Stop(answer.text)
    return answer


class Account(NamedTuple):
    catalog: Catalog
    cloud: RetryingCloud
    clock: Clock

    async def projects(self) -> list[Found]:
        kind = self.catalog["Project"]
        listing = must(await self.cloud.listing(kind.collection.path))
        if not listing.complete:
            raise Stop("the list of projects is incomplete: run the command again")
        return [Found(kind, kind.collection.path, row) for row in listing.rows]

    async def contents(self, project: Found) -> Survey | Failure:
        return await survey(self.catalog, project, self.cloud.listing, self.cloud.item)

    async def read(self, found: Found) -> Live | None:
        return must(await self.cloud.item(found.path, found.live.id)).live

    async def row(self, found: Found) -> Live | None:
        """Returns the resource as the list of its collection shows it."""
        return next((row for row in must(await self.cloud.listing(found.path)).rows if row.id == found.live.id), None)
