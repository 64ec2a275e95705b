"""The probe's reads of the cloud. A failure that leaves a question open ends the step."""

from collections.abc import Awaitable, Callable, Sequence
from typing import NamedTuple

from hooks.aruba.cloud.shapes import BodyParser
from hooks.aruba.importing import FoundResource, read_project
from hooks.aruba.importing.discovery import REFUSAL_STATUSES
from hooks.aruba.model.catalog import Catalog
from hooks.aruba.model.failure import Cause, Failure
from hooks.aruba.model.kind import Kind
from hooks.aruba.model.live import Live, last_segment
from hooks.aruba.model.states import StateClass, classify_state
from hooks.aruba.model.wire import Listing, Reading
from hooks.cli.commands.probe.errors import PublicProbeError, ReadError
from hooks.cli.commands.probe.steps import ProbeSteps, describe
from hooks.cli.commands.probe.waiting import POLL_INTERVAL
from hooks.cli.connection.cloud import RetryingCloud
from hooks.common.clock import Clock

LIST_ATTEMPTS = 3
"""Reads of a list whose rows differ from its total, which may happen while the collection changes."""

Observer = Callable[[str, FoundResource], None]
"""Receives the type of a response, `get` or `list`, and the resource in it."""


def is_unavailable(kind: Kind, failure: Failure) -> bool:
    """Whether a refused list means that the account lacks an optional service."""
    return bool(kind.group) and len(kind.collection.placeholders) == 1 and failure.status in REFUSAL_STATUSES


def is_changing(found: FoundResource) -> bool:
    """Whether the state shows that the cloud is working on the resource."""
    state = classify_state(found.kind.states, found.live.state)
    return bool(found.live.state) and state in (StateClass.IN_PROGRESS, StateClass.DELETING)


class _LiveWithoutId(Live):
    """A response that lacks its ID. Its body is unchanged, so that the report shows what the cloud has sent."""

    @property
    def id(self) -> str:
        return str(self.known["id"])


def with_id(live: Live, requested_id: str = "") -> Live:
    """Takes a missing ID from the request or from the resource's URI, so that the resource can still be deleted."""
    return live if live.id else _LiveWithoutId(live.body, {"id": requested_id or last_segment(live.meta("uri"))})


class AccountReader(NamedTuple):
    """Reads the cloud, and shows each resource that it reads to the `observers`."""

    catalog: Catalog
    cloud: RetryingCloud
    clock: Clock
    steps: ProbeSteps
    observers: tuple[Observer, ...] = ()

    def kind_at(self, path: str) -> Kind | None:
        """Returns the kind whose collection has this path."""
        candidates = (kind for kind in self.catalog if path.endswith(f"/{kind.collection.name}"))
        return next((kind for kind in candidates if kind.collection.has(path) and not kind.invocation), None)

    async def list_resources(self, path: str) -> Listing:
        """Reads a collection. An incomplete list is a failure, because the operator cannot rely on it either."""
        for _ in range(LIST_ATTEMPTS):
            listing = await self.list_any_rows(path)
            if listing.complete:
                return listing
            await self.clock.sleep(POLL_INTERVAL)
        problem = f"the rows of a list under `values` do not match its total, so {describe(self.steps.last_exchange)}"
        raise ReadError(Failure(Cause.TECHNICAL, problem))

    async def list_any_rows(self, path: str) -> Listing:
        """Reads a collection, and also returns an incomplete list."""
        listing = await self.cloud.list_resources(path)
        if isinstance(listing, Failure):
            raise ReadError(listing)
        return listing._replace(rows=tuple(self._observe("list", path, with_id(row)) for row in listing.rows))

    async def get_resource(self, path: str, resource_id: str) -> Reading | Failure:
        reading = await self.cloud.get_resource(path, resource_id)
        if not isinstance(reading, Failure):
            if reading.live is not None:
                self._observe("get", path, reading.live)
        elif reading.cause is Cause.TECHNICAL and self.observers:
            await self._observe_without_id(path, resource_id)
        return reading

    async def _observe_without_id(self, path: str, resource_id: str) -> None:
        """Reads the plain body again, because the client turns a response without an ID into a failure."""
        body = await self.cloud.download(f"{path}/{resource_id}")
        if body and not isinstance(body, Failure):
            live = BodyParser(kind.collection for kind in self.catalog).parse(path, body)
            self._observe("get", path, with_id(live, resource_id))

    def _observe(self, source: str, path: str, live: Live) -> Live:
        if self.observers and not live.is_mirror and (kind := self.kind_at(path)):
            for observe in self.observers:
                observe(source, FoundResource(kind, path, live))
        return live

    async def list_projects(self) -> list[FoundResource]:
        kind = self.catalog["Project"]
        listing = await self.list_resources(kind.collection.path)
        return [FoundResource(kind, kind.collection.path, row) for row in listing.rows]

    async def survey_project(self, project: FoundResource) -> Sequence[FoundResource]:
        """Reads all resources of a project. Each list is a step of its own, so the result omits those that fail."""
        if not project.live.id:
            raise PublicProbeError("the cloud lists a project without metadata.id, so its contents cannot be read")
        return await self.read_contents(project, self._list_as_step)

    async def read_contents(
        self, project: FoundResource, lister: Callable[[str], Awaitable[Listing]]
    ) -> Sequence[FoundResource]:
        contents = await read_project(self.catalog, project, lister, self.get_resource)
        assert not isinstance(contents, Failure)  # it only passes on the failures of the lister
        return contents.found

    async def _list_as_step(self, path: str) -> Listing:
        kind = self.kind_at(path)
        title = f"list the kind {kind}"
        with self.steps.run(title):
            try:
                return await self.list_resources(path)
            except ReadError as error:
                if kind is None or not is_unavailable(kind, error.failure):
                    raise
                self.steps.skip(title, f"the account cannot use this service (HTTP {error.failure.status})")
        return Listing((), complete=False, started=self.clock.now())

    async def read(self, found: FoundResource) -> Live | None:
        reading = await self.get_resource(found.path, found.live.id)
        if isinstance(reading, Failure):
            raise ReadError(reading)
        return reading.live

    async def find_in_list(self, found: FoundResource) -> Live | None:
        """Returns the resource as the list of its collection shows it."""
        listing = await self.list_resources(found.path)
        return next((row for row in listing.rows if row.id == found.live.id), None)
