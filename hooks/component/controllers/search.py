"""The one search for the Components that another object concerns. Deletion guards and wake-ups both use it.

Anybody can write labels and annotations, so these only find candidates. A candidate counts if its spec or its status
names the object. If the settings forbid dependencies across Namespaces, the search for those reads no other Namespace.

A deletion guard must not rely on labels or a cache, so it lists all Components that may refer to the object. Components
that are deleted together share that list.
"""

from collections.abc import Callable, Collection
from typing import NamedTuple

from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw, dig, is_deleting
from hooks.component.engine.observe.concurrency import run_concurrently
from hooks.component.model.component import Component, read_component
from hooks.component.model.dependencies import DependencyGraph, dependency_names, short_id
from hooks.component.model.keys import component_key_of, has_valid_name
from hooks.component.model.names import DEPENDS_ON_PREFIX, HAS_DEPENDERS, LOCAL
from hooks.component.model.options import Options
from hooks.component.model.own_cluster import OwnCluster
from hooks.component.model.resources import COMPONENT
from hooks.component.model.spec import SELECTABLE_NAMES, SELECTABLE_NAMESPACES
from hooks.component.sources.blueprint_versions import BlueprintVersionId
from hooks.kube.interface import ClusterClient

ALL_NAMESPACES = ""


class SourceName(NamedTuple):
    field: str
    """Its field in `spec.sourceRef`."""
    namespace: str
    name: str


def depends_on_label(dependency: Key) -> str:
    return DEPENDS_ON_PREFIX + short_id(dependency)


class ComponentSearch(NamedTuple):
    """Returns summaries of Components. Most searches read the API server's cache, so they may miss a new Component."""

    client: ClusterClient
    kube: OwnCluster
    options: Callable[[], Options]

    def dependency_scope(self, namespace: str) -> str:
        """Returns the Namespace with the possible dependencies and dependers of the Components in this one."""
        return ALL_NAMESPACES if self.options().cross_namespace_dependencies else namespace

    async def list_scope(self, scope: str) -> list[Raw]:
        """Returns the Components in a `dependency_scope`. It relies on no label and no cache."""
        if scope == ALL_NAMESPACES:
            return await self.kube.list_objects(COMPONENT.plural, "")
        return await self.kube.list_in_namespace(COMPONENT.plural, scope, "")

    async def read_graph(self, scope: str) -> DependencyGraph:
        return DependencyGraph(await self.list_scope(scope), scope == ALL_NAMESPACES)

    async def find_dependers(self, dependency: Raw, unseen: str = "") -> list[Raw]:
        """Returns the labelled Components that depend on this one; with `unseen`, those without that label value."""
        name = component_key_of(dependency)
        label = depends_on_label(name)
        found = await self._find_labelled(f"{label},{label}!={unseen}" if unseen else label, dependency)
        return [raw for raw in found if name in dependency_names(raw)]

    async def find_dependencies(self, depender: Raw, short_ids: Collection[str]) -> list[Raw]:
        """Returns the labelled Components with these IDs, as far as this Component may depend on them."""
        found = await self._find_labelled(f"{HAS_DEPENDERS} in ({','.join(sorted(short_ids))})", depender)
        return [raw for raw in found if short_id(component_key_of(raw)) in short_ids]

    async def _find_labelled(self, selector: str, origin: Raw) -> list[Raw]:
        """Returns the candidates in the dependency scope of `origin`, in a state that is not older than `origin`."""
        meta = origin["metadata"]
        scope, since = self.dependency_scope(meta["namespace"]), meta["resourceVersion"]
        return await self.client.search(COMPONENT, selector=selector, namespace=scope, since=since, summary=_summary)

    async def find_source_users(self, source: SourceName, *, consistent: bool = False) -> list[Raw]:
        """Returns the Components whose spec names this source. A `consistent` search misses none."""

        def names_source(raw: Raw) -> bool:
            ref = dig(raw, "spec", "sourceRef", source.field)
            return (dig(ref, "namespace") or raw["metadata"]["namespace"], dig(ref, "name")) == source[1:]

        read, path = self.client.list if consistent else self.client.search, f"spec.sourceRef.{source.field}"
        by_name = {f"{path}.name": source.name} if source.field in SELECTABLE_NAMES else {}
        queries = [(ALL_NAMESPACES, by_name)]
        # Many Namespaces can have a source of this name, so two narrow searches are cheaper. A consistent result needs
        # one list, because both searches could miss a Component that is edited between them.
        if source.field in SELECTABLE_NAMESPACES and not consistent:
            implicit, explicit = (by_name | {f"{path}.namespace": value} for value in ("", source.namespace))
            queries = [(source.namespace, implicit), (ALL_NAMESPACES, explicit)]
        lists = await run_concurrently(
            read(COMPONENT, namespace=namespace, fields=fields, summary=_summary) for namespace, fields in queries
        )
        users = {component_key_of(raw): raw for found in lists for raw in found if names_source(raw)}
        return [raw for raw in users.values() if not is_deleting(raw)]

    async def find_version_users(self, version: BlueprintVersionId) -> list[Raw]:
        """Returns the Components whose status names this version of a Blueprint."""
        path = ("status", "sourceRef", "artifact", "url")
        fields = {".".join(path): version.url}
        found = await self.client.search(COMPONENT, fields=fields, summary=_summary)
        return [raw for raw in found if dig(raw, *path) == version.url and not is_deleting(raw)]

    async def find_owner(self, key: Key, claimed: Key) -> Component | None:
        """Returns the whole Component that an object claims as its owner, if its inventory has the object."""
        if not has_valid_name(claimed):
            return None
        raw = await self.client.get_cached(COMPONENT, claimed.namespace, claimed.name)
        found = None if raw is None else read_component(raw)
        if not isinstance(found, Component):
            return None
        is_recorded = any(item.key == key and item.is_needed for item in found.status.inventory)
        is_hook = any(item.key == key for item in found.hooks)
        return found if (is_recorded or is_hook) and found.status.cluster in (None, LOCAL) else None


def _summary(component: Raw) -> Raw:
    """Leaves out the values and the inventory, which can take megabytes. Nothing else has to be valid."""
    meta = {name: component["metadata"].get(name) for name in ("namespace", "name", "labels", "deletionTimestamp")}
    spec = {name: dig(component, "spec", name) for name in ("sourceRef", "dependencies")}
    status = {name: dig(component, "status", name) for name in ("state", "sourceRef")}
    return {"metadata": meta, "spec": spec, "status": status}
