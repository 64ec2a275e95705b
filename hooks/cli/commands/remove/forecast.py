"""Describes what the engine has decided about the objects of a Component that is to be deleted."""

from collections.abc import Iterable, Iterator, Sequence
from typing import NamedTuple

from hooks.cli.connection.cluster import CommandClient
from hooks.cli.previews.deletion import UNDESCRIBED, find_obstacles, find_undescribed, preview_deletions
from hooks.common.advice import Advice, Message
from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw, dig
from hooks.common.kube_types.results import if_readable
from hooks.component.engine.act.deletion_preview import DeletedObject, DeletionPreview, DeletionRequest
from hooks.component.engine.decide.pruning.keep_or_delete import Deletion, delete_policies
from hooks.component.model.component import Component
from hooks.component.model.kinds import NAMESPACE, PVC, STATEFUL_SET
from hooks.component.model.status import Item

_UNCHECKED = "unless the operator finds related objects that you cannot list"


class Forecast(NamedTuple):
    """Whether an object will be deleted or kept."""

    key: Key
    deleted: bool
    remark: str = ""
    loses_data: bool = False
    advice: tuple[Advice, ...] = ()


class ComponentForecast(NamedTuple):
    forecasts: list[Forecast]
    obstacles: Message = Message()
    """Why the operator would delete nothing."""
    objects: Sequence[Raw] = ()
    """The live objects that it would delete."""


async def forecast_deletion(cluster: CommandClient, component: Component) -> ComponentForecast:
    """Raises `CommandError` if a temporary failure prevents the forecast."""
    inventory = component.status.inventory
    request = DeletionRequest(component, inventory, delete_policies(component), deleting=True)
    preview = await preview_deletions(cluster, request)
    forecasts = list(_describe_objects(inventory, preview))
    if preview.access is None:
        return ComponentForecast(forecasts)
    undescribed = await find_undescribed((entry.key for entry in forecasts if entry.deleted), preview.access)
    forecasts = [_with_remark(entry, UNDESCRIBED) if entry.key in undescribed else entry for entry in forecasts]
    leftovers = [hook for hook in component.hooks if await if_readable(preview.access.read(hook.key))]
    forecasts += (Forecast(hook.key, False, "from a Helm hook") for hook in leftovers)
    return ComponentForecast(forecasts, await find_obstacles(component, preview), preview.deleted_objects)


def _with_remark(forecast: Forecast, remark: str) -> Forecast:
    return forecast._replace(remark="; ".join(filter(None, (forecast.remark, remark))))


def _describe_objects(inventory: Iterable[Item], preview: DeletionPreview) -> Iterator[Forecast]:
    deletions, live = preview.forecast.deletions, preview.forecast.snapshot.live
    for key in (item.key for item in inventory if item.key in live):
        deletion = deletions.objects.get(key)
        if deletion is None:
            yield Forecast(key, False, "it does not belong to this Component")
            continue
        yield _describe(key, deletion, preview)
        namespace = deletions.objects.get(Key(*NAMESPACE, "", key.namespace))
        keeps_namespace = namespace is None or namespace.is_kept
        if key[:2] == STATEFUL_SET and keeps_namespace and not (deletion.is_kept or deletion.loss):
            yield from _describe_remaining_pvcs(live[key])
    for obj in preview.deleted:
        if obj.container and obj.key not in live and (obj.loss or obj.key in deletions.parts):
            yield _describe_inner(obj, preview)


def _describe_inner(obj: DeletedObject, preview: DeletionPreview) -> Forecast:
    """Describes an object that is deleted with a child Component or another object."""
    remarks = [obj.loss.describe(), f"it is a part of {obj.container}"]
    if obj.unread:
        remarks.append(f"not checked: {obj.unread}")
    elif obj.key in preview.forecast.deletions.removal.unchecked:
        remarks.append(_UNCHECKED)
    return Forecast(obj.key, True, "; ".join(filter(None, remarks)), bool(obj.loss))


def _describe(key: Key, deletion: Deletion, preview: DeletionPreview) -> Forecast:
    if deletion.is_kept:
        return Forecast(key, False, deletion.describe())
    remarks = [deletion.describe()]
    if key in preview.unread:
        remarks = [deletion.loss.label, f"unless it is protected; not checked: {preview.unread[key]}"]
    elif key in preview.forecast.deletions.removal.unchecked:
        remarks.append(_UNCHECKED)
    return Forecast(key, True, "; ".join(filter(None, remarks)), deletion.loses_data)


def _describe_remaining_pvcs(stateful_set: Raw) -> Iterator[Forecast]:
    key = Key.of(stateful_set)
    for template in dig(stateful_set, "spec", "volumeClaimTemplates") or ():
        pattern = f"{dig(template, 'metadata', 'name')}-{key.name}-*"
        yield Forecast(Key(*PVC, key.namespace, pattern), False, "from a StatefulSet")
