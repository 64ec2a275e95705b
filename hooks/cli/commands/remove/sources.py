"""Finds the Blueprint, its Secret and the GitRepository that `deploy` has created, and who else uses them."""

from __future__ import annotations

from collections.abc import Sequence
from contextlib import suppress
from typing import NamedTuple

from hooks.cli.commands.remove import remedies
from hooks.cli.commands.remove.forecast import Forecast
from hooks.cli.components.deployed import GIT_REPOSITORY, SOURCE_FIELDS, is_deployed, source_kind
from hooks.cli.connection.cluster import CommandClient, path_name, resource_path
from hooks.cli.objects.component_lookup import component_path
from hooks.cli.objects.object_client import CommandError, require
from hooks.common.advice import Message, Subject
from hooks.common.kube_types.api_resources import ApiResource
from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw, dig
from hooks.common.kube_types.results import RequestFailed, if_readable
from hooks.common.text import list_first
from hooks.component.model.resources import BLUEPRINT
from hooks.component.sources import flux, secret_files
from hooks.component.sources.secrets import SECRET

_FLUX_USERS = (
    ApiResource("kustomize.toolkit.fluxcd.io", "v1", "Kustomization", "kustomizations", namespaced=True),
    ApiResource(flux.GROUP, "v1", "HelmChart", "helmcharts", namespaced=True),
)
"""The kinds of Flux that read a GitRepository. A HelmRelease does so through a HelmChart."""


class LiveObject(NamedTuple):
    resource: ApiResource
    raw: Raw

    @classmethod
    async def read(cls, cluster: CommandClient, resource: ApiResource, namespace: str, name: str) -> LiveObject | None:
        """Returns None if the object does not exist. Raises `CommandError` if that is unknown."""
        found = await require(
            cluster.get_path(resource_path(resource, namespace, name)),
            f"cannot read {resource.kind} {namespace}/{name}, so nothing was deleted",
        )
        return None if found is None else cls(resource, found)

    @property
    def key(self) -> Key:
        meta = self.raw["metadata"]
        return Key(self.resource.group, self.resource.kind, meta["namespace"], meta["name"])

    @property
    def path(self) -> str:
        return resource_path(self.resource, self.key.namespace, self.key.name)


class Neighbours(NamedTuple):
    """The other Components that are not being deleted. Unless `complete`, those of other Namespaces are unknown."""

    active: list[Raw]
    complete: bool


async def list_neighbours(cluster: CommandClient, namespace: str, name: str) -> Neighbours:
    try:
        found, is_complete = await cluster.list_items(component_path("")), True
    except RequestFailed:
        found, is_complete = None, False
    if found is None:
        problem = "cannot list the Components that may need this one, so nothing was deleted"
        found = await require(cluster.list_items(component_path(namespace)), problem)
        is_complete = is_complete and found is None
    others = (item for item in found or () if path_name(item) != f"{namespace}/{name}")
    return Neighbours([item for item in others if not dig(item, "metadata", "deletionTimestamp")], is_complete)


async def find_sources(
    cluster: CommandClient, namespace: str, name: str, in_use: ApiResource | None
) -> list[LiveObject]:
    """Returns the sources with the label of `deploy`. There are two if the Component has changed its source."""
    sources = []
    for resource, _ in SOURCE_FIELDS:
        try:
            found = await cluster.get_path(resource_path(resource, namespace, name))
        except RequestFailed as error:
            # Without Flux, its kinds are forbidden for a user with a Role.
            if error.failure.permanent and resource == GIT_REPOSITORY and resource != in_use:
                continue
            cause = f"cannot read {resource.kind} {namespace}/{name}, so nothing was deleted: {error}"
            raise CommandError(cause) from None
        if found and is_deployed(found):
            sources.append(LiveObject(resource, found))
    return sources


async def plan_sources(
    cluster: CommandClient, sources: Sequence[LiveObject], neighbours: Neighbours
) -> tuple[list[LiveObject], list[Forecast]]:
    """Returns the objects to delete in their order, and the entry of each."""
    to_delete, forecasts = [], []
    for source in sources:
        objects = [*await _find_files_secret(cluster, source), source]
        reason = await _reason_to_keep(cluster, source, neighbours)
        to_delete += [] if reason else objects
        forecasts += [Forecast(item.key, not reason) for item in objects[:-1]]
        forecasts.append(Forecast(source.key, not reason, reason.cause, advice=reason.advice))
    return to_delete, forecasts


async def _find_files_secret(cluster: CommandClient, source: LiveObject) -> list[LiveObject]:
    """Returns the Secret with the sensitive files. After `deploy -o yaml`, it has no owner that would delete it."""
    if source.resource != BLUEPRINT or not dig(source.raw, "spec", "secretFilesDigest"):
        return []
    secret = await LiveObject.read(cluster, SECRET, source.key.namespace, secret_files.secret_name(source.key.name))
    return [secret] if secret and secret.raw.get("type") == secret_files.SECRET_TYPE else []


async def _reason_to_keep(cluster: CommandClient, source: LiveObject, neighbours: Neighbours) -> Message:
    """The operator holds back the deletion of a Blueprint that is in use, so its users need not all be known here."""
    namespace, name = source.key[2:]
    components = (item for item in neighbours.active if source_kind(item, namespace, name) == source.resource)
    users = [f"Component {path_name(item)}" for item in components]
    complete = neighbours.complete or source.resource == BLUEPRINT
    for resource in _FLUX_USERS if source.resource == GIT_REPOSITORY else ():
        items = await _list_flux_users(cluster, resource)
        if items is None:
            complete = False
        else:
            users += [f"{resource.kind} {path_name(item)}" for item in items if _reads(item, source.key)]
    if users:
        return Message(f"it is the source of {list_first(users)}")
    delete = remedies.DELETE_SOURCE.advise(Subject(source.key))
    return Message() if complete else Message("you cannot check whether other Namespaces use it", (delete,))


async def _list_flux_users(cluster: CommandClient, resource: ApiResource) -> list[Raw] | None:
    """Returns the objects of a kind that may read a source, or None if they are unknown."""
    with suppress(RequestFailed):
        return await cluster.list_items(resource_path(resource, "")) or []
    # A kind that is not installed is forbidden too, because no Role names it.
    installed = await if_readable(cluster.resources(fresh=True))
    if installed is None or resource.group in installed.unavailable:
        return None
    return None if installed.find(resource.group, resource.kind) else []


def _reads(item: Raw, source: Key) -> bool:
    ref = dig(item, "spec", "sourceRef") or {}
    return (ref.get("kind"), ref.get("namespace") or item["metadata"]["namespace"], ref.get("name")) == source[1:]
