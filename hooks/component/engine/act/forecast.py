"""Says what passes would do to the dependents of a Component, in all waves. Its only writes are dry runs."""

from __future__ import annotations

from collections.abc import Mapping

from hooks.component.engine.decide.protection import Purpose, Verdict, Wishes, may_delete, wishes_of
from hooks.component.engine.decide.sharing import only_uses
from hooks.component.engine.decide.waves import may_recreate
from hooks.component.engine.observe.live import observe
from hooks.component.engine.observe.ownership import OwnerId, is_ours, judge
from hooks.component.engine.observe.requests import side_by_side
from hooks.component.engine.read.component import Component
from hooks.component.engine.read.dependent import Dependent
from hooks.component.engine.read.digest import ONCE
from hooks.component.engine.read.other_tools import is_paused
from hooks.component.model.names import DIGEST
from hooks.component.model.status import Item, Key, Phase
from hooks.kube.objects import Objects
from hooks.meta.deadline import Deadline
from hooks.meta.objects import Raw
from hooks.meta.outcomes import KubeFailure
from hooks.meta.resources import Resources

_IN_SYNC = "in sync"


async def forecast(
    component: Component, wanted: Mapping[Key, Dependent], owner: OwnerId, objects: Objects, deadline: Deadline
) -> dict[Key, str] | KubeFailure:
    """Returns a verb for each object that would be written. `wanted` is empty in a deletion."""
    moved, wishes = {key for key, one in wanted.items() if one.moved}, wishes_of(component)
    wanted = {key: one for key, one in wanted.items() if not one.moved}
    resources = await objects.resources(deadline)
    if isinstance(resources, KubeFailure):
        return resources
    live = await observe(component.status.inventory, wanted, owner, resources, objects, deadline)
    if isinstance(live, KubeFailure):
        return live
    items = {item.key: item for item in component.status.inventory}
    verbs = {key: _verb(one, items.get(key), live.get(key), owner, wishes) for key, one in wanted.items()}
    resting = [key for key, verb in verbs.items() if verb == _IN_SYNC]
    tried = await side_by_side(_reapplied(wanted[key], resources, objects, deadline) for key in resting)
    verbs.update(zip(resting, tried, strict=True))
    purpose = Purpose.DELETE if component.deleting else Purpose.PRUNE
    for key in (items.keys() - wanted.keys() - moved) & live.keys():
        if is_ours(live[key], owner) and may_delete(purpose, items[key], live[key], wishes) is Verdict.YES:
            verbs[key] = "delete"
    return {key: verb for key, verb in sorted(verbs.items()) if verb}


def _verb(dependent: Dependent, item: Item | None, live: Raw | None, owner: OwnerId, wishes: Wishes) -> str:
    purged = (Phase.SCHEDULED_FOR_COMPLETION, Phase.COMPLETING, Phase.COMPLETED)
    if item and item.digest == dependent.digest and item.phase in purged:
        if live is None or not is_ours(live, owner):
            return ""
        return "delete" if may_delete(Purpose.PURGE, item, live, wishes, dependent.body) is Verdict.YES else ""
    if live is None:
        return (
            "" if dependent.held and item and (item.digest, item.phase) == (dependent.digest, Phase.READY) else "create"
        )
    if only_uses(dependent, live, owner) or is_paused(live) or (dependent.create_only and is_ours(live, owner)):
        return ""
    if not is_ours(live, owner):
        return "refuse to adopt" if judge(live, owner, dependent.adoption) else "adopt"
    if (live["metadata"].get("annotations") or {}).get(DIGEST) != dependent.digest:
        return "re-create" if item and may_recreate(dependent, item, live, owner, wishes) is Verdict.YES else "update"
    return "" if dependent.digest == ONCE or dependent.held else _IN_SYNC


async def _reapplied(dependent: Dependent, resources: Resources, objects: Objects, deadline: Deadline) -> str:
    """Finds drift, and manifests that SAP's operator rendered differently. Only the API server knows the defaults."""
    group, kind, namespace, name = dependent.key
    resource = resources.find(group, kind, dependent.version)
    before = resource and await objects.get(resource, namespace, name, deadline)
    after = resource and await objects.try_apply(resource, dependent.body, deadline)
    if not isinstance(before, dict) or not isinstance(after, dict):
        return "possibly fail to reapply"
    ignored = {"metadata": None, "status": None}
    return "" if before | ignored == after | ignored else "at the next reapply change"
