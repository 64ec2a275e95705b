"""A fake cluster for an offline render: it has the built-in kinds of Kubernetes, and the objects from files."""

from __future__ import annotations

import posixpath
import re
from collections.abc import Iterator, Sequence

from hooks.common.kube_types.api_resources import ApiResource, ApiResources
from hooks.common.kube_types.labels import selector_matches
from hooks.common.kube_types.objects import Raw
from hooks.component.controllers.desired.lookups import api_resources
from hooks.component.engine.read.known_kinds import KindDefinition, Scope, read_kind_definition
from hooks.component.engine.read.manifest import Manifest
from hooks.component.model.built_in_kinds import BUILT_IN_GROUPS, BUILT_IN_KINDS
from hooks.component.render.fault import BadInput

VERBS = frozenset({"create", "delete", "get", "list", "patch", "update", "watch"})


class OfflineCluster:
    """Serves the built-in kinds, those that the given objects define or have, and `api_versions`.

    An entry of `api_versions` is `group/version` or `group/version/Kind`. Objects default to `default_namespace`.
    """

    def __init__(
        self,
        manifests: Sequence[Manifest],
        api_versions: Sequence[str],
        default_namespace: str,
        may_have_other_apis: bool = False,
    ) -> None:
        self.not_found: set[str] = set()
        """What the lookups have asked for in vain, such as `Secret shop/db`."""
        self.assumed_kinds: set[str] = set()
        """The unknown kinds that were looked up, in the form `group/version/Kind`."""
        self._may_have_other_apis = may_have_other_apis
        self._versions = {name for name in api_versions if name.islower()}
        built_in = [
            _guess_resource(version, kind) for version, kinds in BUILT_IN_KINDS.items() for kind in kinds.split()
        ]
        from_flags = [_guess_resource(*name.rsplit("/", 1)) for name in api_versions if name not in self._versions]
        self._kinds: dict[tuple[str, str], ApiResource] = {}
        used = (_guess_resource(obj.raw["apiVersion"], obj.kind) for obj in manifests)
        for resource in (*built_in, *_defined_kinds(manifests), *from_flags, *used):
            self._kinds.setdefault((resource.api_version, resource.kind), resource)
        self._objects: dict[tuple[str, str, str, str], Raw] = {}
        for item in manifests:
            namespaced = self._kinds[item.raw["apiVersion"], item.kind].namespaced
            namespace = (item.namespace or default_namespace) if namespaced else ""
            self._objects[item.group, item.kind, namespace, item.name] = item.body(namespace)

    def api_resources(self) -> list[Raw]:
        empty = sorted(self._versions - {version for version, _ in self._kinds})
        return [*api_resources(self._kinds.values()), *({"GroupVersion": name, "APIResources": []} for name in empty)]

    def resources_for(self, rendered: Sequence[Manifest]) -> tuple[ApiResources, list[ApiResource]]:
        """Returns the kinds to validate with, and those among them that only a real cluster can confirm."""
        defined = {*self._kinds, *((obj.api_version, obj.kind) for obj in _defined_kinds(rendered))}
        used = {_guess_resource(obj.raw["apiVersion"], obj.kind) for obj in rendered}
        possible = (obj for obj in used if obj.group not in BUILT_IN_GROUPS or obj.api_version in self._versions)
        assumed = sorted(obj for obj in possible if (obj.api_version, obj.kind) not in defined)
        return ApiResources([*self._kinds.values(), *assumed]), assumed

    async def get(self, resource: ApiResource, namespace: str, name: str) -> Raw | None:
        return self._objects.get((resource.group, resource.kind, namespace, name))

    def look_up(
        self, query_type: str, api_version: str, kind: str, namespace: str, selector: str
    ) -> Raw | list[Raw] | None:
        """Reads an `object` or a `list`. `selector` is the object's name, or the label selector of the list."""
        resource = self._kinds.get((api_version, kind)) or self._assume_kind(api_version, kind)
        namespace = namespace if resource.namespaced else ""
        if query_type == "object":
            found = self._objects.get((resource.group, kind, namespace, selector))
            if found is None:
                self.not_found.add(f"{kind} {posixpath.join(namespace, selector)}")
            return found
        keys = sorted(key for key in self._objects if key[:2] == (resource.group, kind) and namespace in ("", key[2]))
        candidates = (self._objects[key] for key in keys)
        try:
            items = [obj for obj in candidates if selector_matches(selector, obj)]
        except ValueError as error:
            raise BadInput(str(error)) from None
        if not items:
            self.not_found.add(f"any {kind} in {namespace}" if namespace else f"any {kind}")
        return items

    def _assume_kind(self, api_version: str, kind: str) -> ApiResource:
        resource = _guess_resource(api_version, kind)
        if not self._may_have_other_apis or resource.group in BUILT_IN_GROUPS:
            raise BadInput(f"the kind {kind} in {api_version} is not known: add --api-versions {api_version}/{kind}")
        self.assumed_kinds.add(f"{api_version}/{kind}")
        return resource


def _guess_resource(api_version: str, marked_kind: str) -> ApiResource:
    """Guesses the plural of a kind. A `*` before the kind means that it is cluster-scoped."""
    (group, _, version), kind = api_version.rpartition("/"), marked_kind.removeprefix("*")
    stem = re.sub(r"(?<![aeou])y$", "ie", re.sub(r"ss$", "sse", kind.lower()))
    return ApiResource(group, version, kind, f"{stem.removesuffix('s')}s", kind == marked_kind, VERBS)


def _defined_kinds(manifests: Sequence[Manifest]) -> Iterator[ApiResource]:
    for found in map(read_kind_definition, manifests):
        if isinstance(found, KindDefinition):
            kind = "*" * (found.scope is Scope.CLUSTER) + found.managed.kind
            yield from (_guess_resource(f"{found.managed.group}/{version}", kind) for version in found.versions)
