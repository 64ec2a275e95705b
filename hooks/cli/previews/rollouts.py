"""Keeps a plan during a rollout from taking the operator's newest resources for somebody else's.

A plan copies the objects first, and reads the cloud later. A resource that the operator creates in between has no
object that knows it. The plan is then repeated with a new copy of the objects, and with the same listings of the cloud.
"""

from collections.abc import Callable, Iterable
from functools import cache

from hooks.aruba.model.annotations import create_attempt
from hooks.aruba.model.catalog import Catalog
from hooks.aruba.model.failure import Failure
from hooks.aruba.model.wire import Listing, Reading
from hooks.aruba.planning import CloudReader, FinalStatus, ShadowObjects
from hooks.cli.connection.cluster import ARUBA_API, CommandClient
from hooks.common.kube_types.object_meta import ObjectMeta
from hooks.common.kube_types.objects import dig
from hooks.common.kube_types.results import if_readable
from hooks.kube.transport import path_of

MAX_REPEATS = 2


class _RememberingReader:
    def __init__(self, reader: CloudReader) -> None:
        self._reader = reader
        self._listings: dict[str, Listing | Failure] = {}

    async def list_resources(self, path: str) -> Listing | Failure:
        if path not in self._listings:
            self._listings[path] = await self._reader.list_resources(path)
        return self._listings[path]

    async def get_resource(self, path: str, resource_id: str) -> Reading | Failure:
        return await self._reader.get_resource(path, resource_id)


def remember_listings(reader_for: Callable[[str], CloudReader]) -> Callable[[str], CloudReader]:
    """Returns readers that list each collection of each tenant only once."""
    return cache(lambda tenant: _RememberingReader(reader_for(tenant)))


async def is_overtaken(
    catalog: Catalog, cluster: CommandClient, objects: ShadowObjects, outcomes: Iterable[FinalStatus]
) -> bool:
    """Whether the operator has sent a create for an object that, according to the plan, finds its name taken."""
    for outcome in outcomes:
        planned = objects.find(outcome.kind, outcome.path)
        if planned is None or not dig(planned, "status", "conflict"):
            continue
        path = path_of(ARUBA_API, catalog[outcome.kind].names.plural, *outcome.path.split("/"))
        if (live := await if_readable(cluster.get_path(path))) is None:
            continue
        sent_at = create_attempt(ObjectMeta.model_validate(live["metadata"])).at
        if sent_at not in (None, create_attempt(ObjectMeta.model_validate(planned["metadata"])).at):
            return True
    return False
