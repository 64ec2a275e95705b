"""Handles templates whose lookups find the Component's own objects.

Such templates may fail if an object exists, or render it only while it is missing. A second render, in which lookups
miss some objects, shows what depends on that.
"""

from collections.abc import Awaitable, Callable, Container, Iterator, Sequence
from functools import partial

from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw
from hooks.common.text import list_first
from hooks.common.times import parse_time
from hooks.component.controllers.desired.lookups import IsHidden
from hooks.component.engine.decide.release.operation import current_operation
from hooks.component.engine.read.dependent import Dependent
from hooks.component.model.component import Component, creation_time
from hooks.component.model.descriptions import may_hold_data
from hooks.component.model.gitops_annotations import CREATE_ONLY
from hooks.component.model.helm import annotations_of
from hooks.component.model.names import HOOK
from hooks.component.model.owners import OwnerId, is_owned_by
from hooks.component.model.resources import PVCS
from hooks.component.model.status import ComponentStatus, OperationType
from hooks.component.model.workloads import claim_sizes
from hooks.component.render.process import RenderResult

MAX_GUARDS = 5
"""How many failing checks an installation skips. Each costs a render in every pass, until the first upgrade."""
Render = Callable[[IsHidden | None], Awaitable[RenderResult]]


async def render_beside_own_objects(
    component: Component, status: ComponentStatus, owner: OwnerId, render: Render, render_live: Render
) -> RenderResult:
    """Renders so that no template fails, and no object disappears, only because the Component has created an object.

    Unlike those of `render`, the lookups of `render_live` see the writes of the current operation, as the next one
    will.
    """
    rendered = await render(None)
    if not (component.status.inventory and lookups_of(rendered)):
        return rendered
    guards: list[tuple[str, ...]] = []  # the lookups after which the installation has failed
    trips_guard, failed = partial(_trips_guard, component, owner, guards), rendered
    installs = status.operation is not None and status.operation.type is OperationType.INSTALL
    while rendered.fault and installs and len(guards) < MAX_GUARDS:
        if not (lookups := lookups_of(rendered)) or lookups[-1] in guards:
            break
        guards.append(lookups[-1])
        rendered = await render(trips_guard)
    if rendered.fault or (guards and current_operation(status, rendered.inputs).type is not OperationType.INSTALL):
        return failed
    return await _with_created_once(component, owner, rendered, render_live, trips_guard)


def _trips_guard(component: Component, owner: OwnerId, guards: Sequence[tuple[str, ...]], live: Raw) -> bool:
    """Says whether a guard finds an object that the installation has created, such as the PVC of a StatefulSet.

    A Secret does not count, because the templates would generate its passwords again if they missed it.
    """
    key, since = Key.of(live), creation_time(component.raw)
    created = parse_time(live["metadata"].get("creationTimestamp"))
    is_own = key.kind == PVCS.kind or (is_owned_by(live, owner) and key.kind != "Secret")
    return bool(created and since and created >= since) and is_own and any(can_find(guard, key) for guard in guards)


def _find_created_once(component: Component, rendered: RenderResult) -> set[Key]:
    """Returns the inventory objects that the render may lack only because of a guard like `if not (lookup ...)`.

    An object without data counts only if a lookup can have found that very object. Otherwise it is pruned as usual.
    """
    recorded, lookups = [item.key for item in component.status.inventory], lookups_of(rendered)
    looked_up = {key for key in recorded if any(can_find(lookup, key) for lookup in lookups)}
    in_render = {key for manifest in rendered.objects for key in possible_keys(manifest, component)}
    return {key for key in recorded if looked_up and key not in in_render and (key in looked_up or may_hold_data(key))}


async def _with_created_once(
    component: Component, owner: OwnerId, rendered: RenderResult, render: Render, is_hidden: IsHidden
) -> RenderResult:
    """Adds the objects that the templates render only while lookups miss them. They are never updated."""
    if not (missing := _find_created_once(component, rendered)):
        return rendered
    fresh = await render(lambda live: is_owned_by(live, owner) or is_hidden(live))
    if fresh.fault:  # for example, an upgrade requires a hidden Secret
        fresh = await render(lambda live: Key.of(live) in missing or is_hidden(live))
    if fresh.fault:
        return _refuse_pruning(component, rendered, missing)
    added = [
        manifest | {"metadata": manifest["metadata"] | {"annotations": annotations_of(manifest) | CREATE_ONLY}}
        for manifest in _without_hooks(fresh)
        if missing.intersection(possible_keys(manifest, component))
    ]
    return rendered._replace(objects=[*rendered.objects, *added]) if added else rendered


def _refuse_pruning(component: Component, rendered: RenderResult, required: Container[Key]) -> RenderResult:
    """Refuses to prune objects that the templates require, unless the templates also look up an object that is new."""
    inventory, lookups = component.status.inventory, lookups_of(rendered)
    applied = {item.key for item in inventory if item.lastAppliedAt}
    keys = (set(possible_keys(manifest, component)) for manifest in _without_hooks(rendered))
    new = (key for possible in keys if applied.isdisjoint(possible) for key in possible)
    pruned = [str(item.key) for item in inventory if item.key in required and not item.deletePolicy.keeps(False)]
    if not pruned or any(can_find(lookup, key) for key in new for lookup in lookups):
        return rendered
    problem = f"the templates omit {list_first(pruned)}, but would fail after the pruning"
    return rendered._replace(fault=f"{problem}: render each object also when it exists")


async def mark_irreplaceable(
    component: Component, rendered: RenderResult, objects: dict[Key, Dependent], render: Render
) -> dict[Key, Dependent]:
    """Marks each StatefulSet with new volume sizes whose absence would change the manifests.

    Its volumes cannot grow, because the pass that creates its successor would apply manifests that nobody has checked.
    """
    marked, lookups = {}, lookups_of(rendered)
    for item in component.status.inventory:
        if item.statefulSet is None or item.key not in objects or not any(can_find(one, item.key) for one in lookups):
            continue
        sizes = {name: str(size) for name, size in claim_sizes(objects[item.key].body).items()}
        if sizes != (item.statefulSet.sizes or {}):
            present, absent = await render(None), await render(partial(_has_key, item.key))
            if absent.fault or _without_hooks(absent) != _without_hooks(present):
                marked[item.key] = objects[item.key]._replace(needed_for_render=True)
    return objects | marked


def _has_key(key: Key, live: Raw) -> bool:
    return Key.of(live) == key


def _without_hooks(rendered: RenderResult) -> list[Raw]:
    return [manifest for manifest in rendered.objects if HOOK not in annotations_of(manifest)]


def lookups_of(rendered: RenderResult) -> list[tuple[str, ...]]:
    return [query for query in rendered.queries if query[0] in ("object", "list")]


def looks_up_own_secret(rendered: RenderResult, component: Component) -> bool:
    lookups = lookups_of(rendered)
    secrets = (manifest for manifest in rendered.objects if manifest.get("kind") == "Secret")
    keys = (key for secret in secrets for key in possible_keys(secret, component) if key.namespace)
    return any(can_find(lookup, key) for key in keys for lookup in lookups)


def needs_polling(rendered: RenderResult, component: Component) -> bool:
    """Says whether the templates look up anything but the Component's own Secrets.

    Most charts look up a Secret only to keep the password that they have generated, which is no reason for more passes.
    A template that calls `failRetriable` has chosen the time of its next attempt.
    """
    lookups = lookups_of(rendered)
    if not lookups or rendered.retry_after is not None:
        return False
    own = {item.key for item in (*component.status.inventory, *component.hooks)}
    own.update(key for manifest in rendered.objects for key in possible_keys(manifest, component))
    own_lookups = {("object", "v1", "Secret", key.namespace, key.name, "") for key in own if key[:2] == ("", "Secret")}
    return not own_lookups.issuperset(lookups)


def can_find(lookup: tuple[str, ...], key: Key) -> bool:
    query_type, api_version, kind, namespace, name, _ = lookup
    in_scope = not namespace or key.namespace in (namespace, "")
    return key[:2] == (api_version.rpartition("/")[0], kind) and in_scope and (query_type == "list" or name == key.name)


def possible_keys(manifest: Raw, component: Component) -> Iterator[Key]:
    """Yields the key of a manifest that is not validated yet, for a namespaced and for a cluster-scoped kind."""
    meta = manifest.get("metadata")
    if isinstance(meta, dict):
        group, default = str(manifest.get("apiVersion")).rpartition("/")[0], component.spec and component.spec.namespace
        for namespace in (meta.get("namespace") or default or component.namespace, ""):
            yield Key(group, str(manifest.get("kind")), str(namespace), str(meta.get("name")))
