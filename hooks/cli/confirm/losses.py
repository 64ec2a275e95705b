"""Finds the data that a confirmed deletion destroys. The status of an object has room for only a few names."""

from collections.abc import Collection, Iterable
from typing import NamedTuple

from hooks.aruba.model.catalog import Catalog
from hooks.cli.shared.cached_reader import CachedReader
from hooks.cli.shared.deletion_preview import DeletionRequest, preview_deletions
from hooks.cli.shared.facts import read_facts
from hooks.cli.shared.object_client import CommandError
from hooks.cli.shared.views import ObjectKey, ObjectView
from hooks.common.advice import Message
from hooks.component.engine.decide.protection import delete_policies, token_subject
from hooks.component.engine.read.component import Component, read_component
from hooks.component.model.status import Key


class Loss(NamedTuple):
    """An object whose data is destroyed."""

    key: Key
    uid: str
    is_certain: bool
    detail: str

    def __str__(self) -> str:
        return f"{self.key} ({self.detail})" if self.detail else str(self.key)


class Losses(NamedTuple):
    lines: tuple[Loss, ...] = ()
    copies: tuple[ObjectKey, ...] = ()
    """The backups and snapshots that were deleted together with the data, and would otherwise ask again."""
    obstacles: Message = Message()
    """Why the pruning would not start despite a confirmation."""


async def find_cloud_losses(reader: CachedReader, target: ObjectKey) -> Losses:
    """Returns the data of a cloud object, of the objects inside it, and of its copies that are being deleted."""
    catalog, unchecked = reader.objects.catalog, []
    listing = await reader.list_all("")
    if listing.incomplete:
        listing = await reader.list_all(target.namespace)
        detail = "with any data of other Namespaces inside it, which you cannot list"
        unchecked.append(Loss(Key(target.group, target.kind, target.namespace, target.name), "", False, detail))
    if listing.incomplete:
        raise CommandError(f"cannot check what {target} contains, so nothing was confirmed: {listing.problems[0]}")
    objects = {key: obj for key, obj in listing.by_key.items() if catalog.get(key.kind)}
    inside = {key for key in objects if target in _with_owners(key, objects)}
    copies = [key for key, obj in objects.items() if key not in inside and _is_deleted_copy(obj, inside, catalog)]
    lost = (objects[key] for key in (*sorted(inside), *copies) if catalog[key.kind].holds_data)
    lines = [_describe(obj) for obj in lost if obj.resource_id]
    return Losses((*lines, *unchecked), tuple(copies))


def _with_owners(key: ObjectKey, objects: dict[ObjectKey, ObjectView]) -> Iterable[ObjectKey]:
    current: ObjectKey | None = key
    while current is not None and current in objects:
        yield current
        current = objects[current].owner


def _is_deleted_copy(obj: ObjectView, sources: Collection[ObjectKey], catalog: Catalog) -> bool:
    source_fields = {field.name for field in catalog[obj.key.kind].references if field.source}
    return obj.deleting and any(field in source_fields and key in sources for field, key in obj.references)


def _describe(obj: ObjectView) -> Loss:
    return Loss(Key.of(obj.raw), obj.uid, True, ", ".join(read_facts(obj).texts))


async def find_component_losses(reader: CachedReader, obj: ObjectView, tokens: Collection[str]) -> Losses:
    """Returns the data that a Component deletes: all of it if the Component is deleted, or else that of the tokens."""
    component = read_component(obj.raw)
    if not isinstance(component, Component):
        raise CommandError(f"{obj.key}: {component.text}")
    subjects = {token.rpartition("@")[0] for token in tokens}
    inventory = component.status.inventory
    confirmed = [item for item in inventory if obj.deleting or token_subject(item.key) in subjects]
    if not confirmed:
        return Losses()
    is_pruning = not obj.deleting and not any(item.is_needed for item in confirmed)
    items = [item for item in inventory if not item.is_needed] if is_pruning else confirmed
    policies = delete_policies(component)
    request = DeletionRequest(component, items, policies._replace(tokens=policies.tokens | {*tokens}), obj.deleting)
    forecast = (await preview_deletions(reader.objects.cluster, request)).forecast
    found = {**forecast.deletions.objects, **forecast.deletions.parts}
    lines = []
    for key in forecast.deletions.with_loss:
        loss = found[key].loss
        lines.append(Loss(key, "", bool(loss.objects), loss.describe()))
        inner = (other for other in (*loss.objects, *loss.named) if other != key)
        lines += (Loss(other, "", bool(loss.objects), f"with {key}") for other in inner)
    return Losses(tuple(lines), obstacles=forecast.obstacles if is_pruning else Message())
