"""Keeps the objects that a template renders only while a lookup does not find them.

Charts use `if not (lookup ...)` to create an object once. The next render lacks the object, although the user has not
removed it. A second render, in which lookups miss the Component's own objects, shows which objects these are.
"""

from collections.abc import Container, Iterator

from hooks.common.kube_types.objects import Raw
from hooks.component.engine.read.component import Component
from hooks.component.engine.read.gitops_annotations import CREATE_ONLY
from hooks.component.model.descriptions import may_hold_data
from hooks.component.model.faults import Fault
from hooks.component.model.helm import annotations_of
from hooks.component.model.names import HOOK
from hooks.component.model.status import Key
from hooks.component.render.process import RenderResult


def find_created_once(component: Component, rendered: RenderResult) -> set[Key]:
    """Returns the inventory objects that the render may lack only because a lookup found an own object.

    An object without data counts only if a lookup can have found that very object. Otherwise it is pruned as usual.
    """
    lookups = [query for query in rendered.queries if query[0] in ("object", "list")]
    if not lookups:
        return set()
    recorded = [item.key for item in component.status.inventory]
    looked_up = {key for key in recorded if any(_can_find(lookup, key) for lookup in lookups)}
    in_render = {key for manifest in rendered.objects for key in _possible_keys(manifest, component)}
    return {key for key in recorded if looked_up and key not in in_render and (key in looked_up or may_hold_data(key))}


def with_created_once(
    component: Component, rendered: RenderResult, fresh_render: RenderResult | Fault, once_keys: Container[Key]
) -> RenderResult:
    """Adds the `once_keys` from `fresh_render`, whose lookups missed them. As with Helm, they are never updated."""
    if isinstance(fresh_render, Fault):
        return rendered
    added = [
        manifest | {"metadata": manifest["metadata"] | {"annotations": annotations_of(manifest) | CREATE_ONLY}}
        for manifest in fresh_render.objects
        if HOOK not in annotations_of(manifest) and any(key in once_keys for key in _possible_keys(manifest, component))
    ]
    return rendered._replace(objects=[*rendered.objects, *added])


def _can_find(lookup: tuple[str, ...], key: Key) -> bool:
    query_type, api_version, kind, namespace, name, _ = lookup
    in_scope = not namespace or key.namespace in (namespace, "")
    return key[:2] == (api_version.rpartition("/")[0], kind) and in_scope and (query_type == "list" or name == key.name)


def _possible_keys(manifest: Raw, component: Component) -> Iterator[Key]:
    """Yields the key of a manifest that is not validated yet, for a namespaced and for a cluster-scoped kind."""
    meta = manifest.get("metadata")
    if isinstance(meta, dict):
        group, default = str(manifest.get("apiVersion")).rpartition("/")[0], component.spec and component.spec.namespace
        for namespace in (meta.get("namespace") or default or component.namespace, ""):
            yield Key(group, str(manifest.get("kind")), str(namespace), str(meta.get("name")))
