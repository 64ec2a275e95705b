"""Finds out what the deletion of a cloud object would destroy, for the command `confirm`.

It asks the engine, with the objects of the cluster alone, because the person who confirms needs no API key.
"""

from datetime import datetime, timedelta
from typing import NamedTuple

from hooks.aruba.engine.decide.confirmation import find_deleted_resources, find_lost_data
from hooks.aruba.engine.decide.deletion_guards import check_protected_descendants, find_objections
from hooks.aruba.engine.decide.objections import ObjectionEffect
from hooks.aruba.engine.observe.deletion.claimants import CandidateCache
from hooks.aruba.engine.observe.deletion.collect_facts import observe_objects
from hooks.aruba.engine.observe.deletion.facts import DeletionFacts
from hooks.aruba.engine.observe.deletion.tree import ObjectLister
from hooks.aruba.engine.observe.observation import Observation, ResourceState
from hooks.aruba.engine.read.context import Context, Goal, build_context
from hooks.aruba.engine.read.live_state import read_deletion_state, read_live_state
from hooks.aruba.engine.read.other_object import OtherObject
from hooks.aruba.engine.read.policies import EngineSettings
from hooks.aruba.model.catalog import Catalog
from hooks.aruba.model.phases import GROUP
from hooks.aruba.planning.shadow_cluster import ShadowObjects
from hooks.common.advice import Message
from hooks.common.kube_types.objects import Raw, dict_at
from hooks.common.times import format_time
from hooks.common.webhook_api.requests import Parent, SyncCall


class DeletionForecast(NamedTuple):
    lost: tuple[OtherObject, ...] = ()
    """The objects whose data is destroyed."""
    contents: tuple[OtherObject, ...] = ()
    """The object and its descendants, as far as they have resources."""
    copies: tuple[OtherObject, ...] = ()
    """The backups and snapshots of its resource that are being deleted too."""
    users: tuple[OtherObject, ...] = ()
    """The objects that go on using it. The deletion waits for these."""
    obstacles: Message = Message()
    """What blocks the deletion whatever a person confirms."""
    kept: tuple[OtherObject, ...] = ()
    """Those of the contents whose resources remain."""


async def forecast_deletion(item: Raw, catalog: Catalog, objects: ShadowObjects, now: datetime) -> DeletionForecast:
    """Forecasts the deletion of `item`, which has the annotations of the answer already."""
    ctx = await _build_context(item, catalog, objects, now)
    may_exist = bool(ctx.previous.resource_id or ctx.attempt.at)
    facts = DeletionFacts(ctx.goal is Goal.DELETE, deletes_children=False, may_exist=may_exist)
    lister = ObjectLister(CandidateCache(), objects)
    _, found = await observe_objects(ctx, Observation(ResourceState.NOT_CHECKED), facts, lister)
    objections = find_objections(ctx, found)
    descendants = (descendant.object for descendant in found.descendants if descendant.has_resource)
    contents = (*([ctx.as_object] if may_exist else []), *descendants)
    if any(objection.effect is ObjectionEffect.ORPHAN for objection in objections):
        return DeletionForecast(contents=contents, kept=contents)
    deleted_copies = tuple(copy for copy in found.copies if copy.object.deleting and copy.loses_resource)
    copies = tuple(copy.object for copy in deleted_copies)
    objections += tuple(check_protected_descendants(ctx, found._replace(descendants=deleted_copies)))
    blocks = (objection for objection in objections if objection.effect is ObjectionEffect.BLOCK)
    obstacles = Message.join(objection.message for objection in blocks if not objection.needs_consent)
    users = tuple(user for user in found.remaining_users if user.namespace == ctx.as_object.namespace or user.id)
    deleted = {other.uid for other in find_deleted_resources(ctx, found)}
    kept = tuple(other for other in contents if other.uid not in deleted)
    return DeletionForecast(tuple(find_lost_data(ctx, found)), contents, copies, users, obstacles, kept)


async def _build_context(item: Raw, catalog: Catalog, objects: ShadowObjects, now: datetime) -> Context:
    kind = catalog[item["kind"]]
    metadata = {"deletionTimestamp": format_time(now), **item["metadata"]}
    parent = Parent.model_validate(item | {"metadata": metadata})
    call = SyncCall(parent=parent, related=objects.watch_related(objects.key(item), parent), finalizing=True)
    settings = EngineSettings(default_policies=_default_policies(item), deletion_delay=timedelta())
    live = await read_live_state(kind, catalog, call, settings, objects)
    live = await read_deletion_state(kind, catalog, parent, live, objects)
    return build_context(kind, catalog, call, settings, now, live)


def _default_policies(item: Raw) -> dict[str, str]:
    """Takes the defaults from the status, because a user may be unable to read the operator's settings."""
    inherited = dict_at(item, "status", "inheritedPolicies")
    return {f"{GROUP}/{name}": str(value) for name, value in inherited.items()}
