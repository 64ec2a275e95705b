"""Reads the children and dependers whose release is held back. `engine.decide.pruning.waiting_needs` has the rule."""

import asyncio
from collections import defaultdict
from collections.abc import Collection, Container, Mapping, Sequence
from contextlib import suppress
from datetime import UTC, datetime

from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw, dig, is_deleting
from hooks.common.kube_types.results import RequestRefused, if_readable
from hooks.component.controllers.ports import Ports
from hooks.component.controllers.stores.releases import Release
from hooks.component.engine.decide.handover.offers import OFFER_TIME
from hooks.component.engine.decide.handover.progress import is_dropped, pending_change, unwritten_entries
from hooks.component.engine.decide.pruning.waiting_needs import DroppedGroup, HeldComponent, find_needed, find_words
from hooks.component.engine.observe.concurrency import run_concurrently
from hooks.component.model.component import Component, read_component
from hooks.component.model.dependencies import dependency_names, qualified_source
from hooks.component.model.gate import has_waiting_gate, waiting_release
from hooks.component.model.keys import component_key_of
from hooks.component.model.kinds import COMPONENT_KIND
from hooks.component.model.parents import has_rendered, parent_of
from hooks.component.model.resources import COMPONENT
from hooks.component.model.status import OperationStage, State

_LONG_AGO = datetime.min.replace(tzinfo=UTC)


async def read_held_components(
    owner: Component, dropped: Container[Key], listed: Sequence[Raw], ports: Ports
) -> list[HeldComponent]:
    """`listed` are the Components in its scope. A plan finds none, because it passes every gate."""
    if ports.client.is_preview:
        return []
    by_name = {component_key_of(raw): raw for raw in listed}
    peers = (raw for raw in listed if dig(raw, "spec", "kubeConfig") == dig(owner.raw, "spec", "kubeConfig"))
    own_name, now = component_key_of(owner.raw), ports.clock.now()
    times = (item.since or now for item in owner.status.inventory if item.key in dropped)
    is_early = not owner.has_gate and any(now < time + OFFER_TIME for time in times)
    related = (raw for raw in peers if _may_use_objects_of(owner, raw, by_name))
    names = [component_key_of(raw) for raw in related if _may_be_held(raw, owner, is_early=is_early)]
    if not owner.checked_spec.kubeConfig:  # a setting can limit the list to the owner's Namespace
        children = (item.key for item in owner.status.inventory if item.is_needed and item.key[:2] == COMPONENT_KIND)
        names += (name for name in children if name not in by_name)
    found = await run_concurrently(
        if_readable(ports.kube.get_shared(COMPONENT.plural, name.namespace, name.name)) for name in sorted(names)
    )
    others = (raw for raw in found if raw and not is_deleting(raw) and component_key_of(raw) != own_name)
    parsed = (read_component(raw) for raw in others if _may_be_held(raw, owner, is_early=is_early))
    return await run_concurrently(_read_held(held, ports) for held in parsed if isinstance(held, Component))


def _may_use_objects_of(owner: Component, other: Raw, by_name: Mapping[Key, Raw]) -> bool:
    """The dependers of a Component that is being renamed have its new name already."""
    if is_dropped(owner.raw) and qualified_source(other) == qualified_source(owner.raw):
        return True
    return component_key_of(owner.raw) in (*dependency_names(other), *_list_above(other, by_name))


def _list_above(component: Raw, by_name: Mapping[Key, Raw]) -> list[Key]:
    above: list[Key] = []
    parent = parent_of(component)
    while parent and parent not in above:
        above.append(parent)
        parent = parent_of(by_name[parent]) if parent in by_name else None
    return above


def _may_be_held(component: Raw, owner: Component, *, is_early: bool) -> bool:
    """A release that has passed needs the same until it has finished. Another source may have yet to be read."""
    if has_waiting_gate(component):
        return True
    may_read_later = is_early and qualified_source(component) != qualified_source(owner.raw)
    is_current = dig(component, "status", "state") == State.READY and not is_dropped(component)
    return bool(dig(component, "status", "gate", "rules")) and (may_read_later or not is_current)


async def _read_held(component: Component, ports: Ports) -> HeldComponent:
    """A Component that has failed keeps only what it names, so that it cannot stop all pruning."""
    written = [item for item in component.status.inventory if item.lastAppliedAt]
    manifests = await _read_running(component, ports) if written else []
    words = None if manifests is None else await asyncio.to_thread(find_words, manifests)
    change, waiting = pending_change(component.raw), waiting_release(component.raw)
    is_rendered = has_rendered(component.raw) or (change is not None and change.added is not None)
    changed_at = waiting.since if waiting else None
    if waiting is None and (component.status.state is State.ERROR or component.is_rolled_back):
        changed_at = _LONG_AGO
    return HeldComponent(
        name=component_key_of(component.raw),
        namespaces={item.namespace for item in written},
        words=words,
        added=unwritten_entries(component.raw) if is_rendered else None,
        changed_at=changed_at,
        is_leaving=is_dropped(component.raw),
    )


async def _read_running(component: Component, ports: Ports) -> list[Raw] | None:
    """During an upgrade, the Pods of the revision before it still run."""
    operation = component.status.operation
    with suppress(RequestRefused):
        release = Release(await ports.releases.get_secret(component))
        target = await ports.releases.read_target(component, release)
        is_upgrading = operation is not None and operation.stage is not OperationStage.DONE
        finished = await ports.releases.read_finished(component, release) if is_upgrading else None
        return target and [*target.objects, *(finished.objects if finished else ())]
    return None


def describe_needs(
    owner: Component,
    held: Sequence[HeldComponent],
    contents: Mapping[Key, Collection[Key]],
    live: Mapping[Key, Raw],
    now: datetime,
) -> dict[Key, str]:
    """Returns the dropped objects that are kept, each with the reason."""
    since = {item.key: item.since for item in owner.status.inventory}
    by_time: dict[datetime, dict[Key, Collection[Key]]] = defaultdict(dict)
    for key, parts in contents.items():
        by_time[since.get(key) or now][key] = parts
    reasons: dict[Key, str] = {}
    for time, members in by_time.items():
        group = DroppedGroup(_find_time_of_change(owner, time), members)
        for other in held:
            event = "is gone" if other.is_leaving else "has finished its next release"
            reason = f"until {other.name} {event}, and no longer needs it"
            reasons |= dict.fromkeys(find_needed(group, other, live), reason)
    return reasons


def _find_time_of_change(owner: Component, dropped_at: datetime) -> datetime | None:
    """Behind a gate, an object is dropped at any time after its commit."""
    if owner.has_gate:
        return None
    operation = owner.status.operation
    return min(dropped_at, (operation and operation.startedAt) or dropped_at)
