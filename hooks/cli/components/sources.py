"""Reads the sources of Components, and makes Flux fetch them now."""

from hooks.cli.components.fetching import SourceState, fetch_state
from hooks.cli.connection.cluster import patch_existing, path_if_served
from hooks.cli.objects.inventory import source_of
from hooks.cli.objects.object_client import FIELD_MANAGER, POLL_INTERVAL, CommandError, ObjectClient, require
from hooks.cli.objects.views import ObjectView
from hooks.cli.output.formatting import print_message
from hooks.common.advice import Message
from hooks.common.clock import Polling
from hooks.common.kube_types.api_resources import ApiResources
from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw, dig
from hooks.common.times import format_precise
from hooks.component.model.source_revisions import matches_revision, short_revision
from hooks.component.sources import flux
from hooks.component.sources.blueprints import revision_of
from hooks.component.sources.flux_origins import FLUX_GROUPS, origins_of
from hooks.kube.client import METADATA_ONLY


class SourceClient:
    def __init__(self, objects: ObjectClient) -> None:
        self._objects = objects
        self._cluster = objects.cluster
        self._resources: ApiResources | None = None

    async def fetch(self, key: Key, waiting: tuple[Key, ...] = ()) -> SourceState:
        """Makes Flux fetch a source, and before it all that the source is built from. Raises `CommandError`.

        `waiting` are the objects that are built from this one. Generators can form a cycle.
        """
        live = await self._require(key)
        for origin in origins_of(key, live):
            # Flux keeps no index of an OCI registry, and does not answer a request for one.
            if origin not in waiting and dig(await self._require(origin), "spec", "type") != "oci":
                await self.fetch(origin, (*waiting, key))
        takes_requests = key.kind != flux.EXTERNAL_ARTIFACT and not dig(live, "spec", "suspend")
        if takes_requests:
            await self.request_fetch(key)
        polling = Polling(self._cluster.clock, self._objects.timeout, POLL_INTERVAL)
        while (state := fetch_state(await self._require(key))).message:
            if state.failed:
                raise CommandError(state.message)
            if not await polling.again():
                raise CommandError(f"{state.message} after {self._objects.timeout:g}s: check that it is running")
        return state

    async def request_fetch(self, key: Key) -> None:
        """Raises `CommandError` if the request cannot be made."""
        change = {"metadata": {"annotations": {flux.FETCH_REQUEST: format_precise(self._cluster.now())}}}
        path = await self._path(key)
        assert path, "the source was just read"
        await require(patch_existing(self._cluster, path, change, FIELD_MANAGER), f"cannot ask Flux to fetch {key}")

    async def _require(self, key: Key) -> Raw:
        live = await require(self.get(key), f"cannot read {key}")
        if live is None:
            raise CommandError(f"{key} does not exist")
        return live

    async def get(self, key: Key) -> Raw | None:
        """Reads only the metadata of a Blueprint, because its files can be large."""
        path = await self._path(key)
        headers = None if key.group in FLUX_GROUPS else METADATA_ONLY
        return await self._cluster.get_path(path, headers) if path else None

    async def _path(self, key: Key) -> str | None:
        resources = self._resources = self._resources or await self._cluster.resources(fresh=True)
        return path_if_served(resources, key.group, resources.find(key.group, key.kind), key.namespace, key.name)


def describe_source(key: Key, live: Raw | None) -> SourceState:
    """Returns the version that a source has now."""
    if live is None:
        return SourceState(message=Message(f"{key} does not exist"))
    if key.group != flux.GROUP:
        return SourceState(revision=revision_of(live["metadata"]["generation"]))
    # A suspended source still has its last version.
    if dig(live, "spec", "suspend") and (revision := dig(live, "status", "artifact", "revision")):
        return SourceState(revision=str(revision))
    return fetch_state(live)


async def fetch_sources(sources: SourceClient, components: list[ObjectView], wanted: str | None = None) -> None:
    """Only Flux has to be asked: the operator reads the other types of source in each pass."""
    for key in dict.fromkeys(key for key in map(source_of, components) if key and key.group == flux.GROUP):
        revision = (await sources.fetch(key)).revision
        print_message(f"{key} is at {short_revision(revision)}")
        if wanted and not matches_revision(revision, wanted):
            raise CommandError(
                f"{key} is not at {wanted}. Either a newer version has replaced it, or it is not on the "
                "branch or tag that this source follows"
            )
