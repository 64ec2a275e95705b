"""Finds what the confirmed deletion of a cloud object destroys. The status has room for only a few names."""

from collections.abc import Iterable, Mapping

from hooks.aruba.engine.read.other_object import OtherObject
from hooks.aruba.model.catalog import Catalog
from hooks.aruba.model.phases import API_VERSION
from hooks.aruba.model.reasons import BLOCKED
from hooks.aruba.model.remedies import USERS_ADVICE, advise_step
from hooks.aruba.planning import ShadowObjects
from hooks.aruba.planning.deletion import DeletionForecast, forecast_deletion
from hooks.cli.commands.confirm.losses import Listed, Losses, describe_resource, list_billed
from hooks.cli.objects.cached_reader import CachedReader
from hooks.cli.objects.object_client import CommandError
from hooks.cli.objects.views import ObjectView
from hooks.common.advice import Message
from hooks.common.advice.remedies import advise_deleting_copies
from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw
from hooks.common.kube_types.results import if_readable
from hooks.common.text import list_first

_OTHER_NAMESPACES = "You cannot list the cloud objects of other Namespaces. Your answer does not cover their data."


async def find_cloud_losses(
    reader: CachedReader, target: ObjectView, answer: Mapping[str, str], *, waits_for_users: bool
) -> Losses:
    """Returns the data of a cloud object, of the objects inside it, and of its copies that are being deleted.

    `answer` has the annotations that the object would get. With `waits_for_users`, an object that still uses this one
    is an obstacle: the consent would apply whenever that use ends, possibly weeks later.
    """
    catalog = reader.objects.catalog
    objects, notes = await _copy_objects(reader, target.key)
    metadata = target.raw["metadata"] | {"annotations": {**target.annotations, **answer}}
    answered = target.raw | {"apiVersion": API_VERSION, "kind": target.key.kind, "metadata": metadata}
    forecast = await forecast_deletion(answered, catalog, objects, reader.objects.cluster.now())
    lost = (*sorted(forecast.lost, key=str), *forecast.copies)
    inside = (other for other in forecast.contents if other.uid != target.uid and other not in forecast.kept)
    blocked = (other for other in inside if other.reason == BLOCKED and other.namespace == target.key.namespace)
    return Losses(
        lost=tuple(_describe(other, catalog) for other in lost),
        copies=tuple(other.object_key for other in forecast.copies),
        billed=list_billed(map(_as_raw, (*forecast.contents, *forecast.copies)), catalog),
        remaining=list_billed((_as_raw(other) for other in forecast.kept), catalog),
        obstacles=forecast.obstacles or (_describe_users(target.key, forecast) if waits_for_users else Message()),
        notes=notes,
        blocked=tuple(other.object_key for other in blocked),
    )


async def _copy_objects(reader: CachedReader, target: Key) -> tuple[ShadowObjects, tuple[str, ...]]:
    catalog = reader.objects.catalog
    notes: tuple[str, ...] = ()
    listing = await reader.list_all("")
    if listing.incomplete:
        listing, notes = await reader.list_all(target.namespace), (_OTHER_NAMESPACES,)
    if listing.incomplete:
        raise CommandError(f"cannot check what {target} contains, so nothing was confirmed: {listing.problems[0]}")
    views = {key: obj for key, obj in listing.by_key.items() if catalog.get(key.kind)}
    if target not in views:
        raise CommandError(f"{target} no longer exists. Run the command again")
    items = [obj.raw | {"apiVersion": API_VERSION, "kind": key.kind} for key, obj in views.items()]
    namespaces = await _read_namespaces(reader, {key.namespace for key in views})
    return ShadowObjects(catalog, items, namespaces), notes


async def _read_namespaces(reader: CachedReader, names: Iterable[str]) -> dict[str, Raw]:
    """Returns those that the user may read. Their annotations are the defaults of the policies."""
    found = {name: await if_readable(reader.get(Key("", "Namespace", "", name))) for name in sorted(names)}
    return {name: raw for name, raw in found.items() if raw is not None}


def _as_raw(other: OtherObject) -> Raw:
    return (other.raw or {}) | {"apiVersion": API_VERSION, "kind": str(other.kind)}


def _describe(other: OtherObject, catalog: Catalog) -> Listed:
    return Listed(other.identity, describe_resource(_as_raw(other), catalog))


def _describe_users(target: Key, forecast: DeletionForecast) -> Message:
    if not (forecast.users and forecast.lost):
        return Message()
    copies = [user.object_key for user in forecast.users if user.kind.source]
    advice = advise_deleting_copies(copies) if len(copies) == len(forecast.users) else advise_step(USERS_ADVICE)
    return Message(f"{target} is still used by {list_first(list(map(str, forecast.users)))}", (advice,))
