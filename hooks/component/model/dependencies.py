"""The rules for dependencies between Components: who waits for whom, in a rollout and in a deletion."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from functools import lru_cache

from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw, dig
from hooks.component.model.component import waits_for_readiness
from hooks.component.model.digest import short_digest
from hooks.component.model.keys import component_key, component_key_of, has_valid_name
from hooks.component.model.status import Artifact, OperationStage, State

MAX_DEPENDENCIES = 100
NOT_READY = "is not ready"
_name_digest = lru_cache(1024)(short_digest)


Edges = Mapping[Key, Iterable[Key]]


def short_id(component: Key) -> str:
    """Stands for the Component's name in labels, which have room for only 63 characters."""
    return _name_digest(component.namespace, component.name)


def dependency_names(component: Raw, cross_namespace: bool = True) -> list[Key]:
    """Returns the dependencies. It reads the raw spec, whose other fields may be invalid."""
    namespace = component_key_of(component).namespace
    refs = (component.get("spec") or {}).get("dependencies") or ()
    names = (component_key(ref.get("namespace") or namespace, ref.get("name") or "") for ref in refs)
    return [name for name in dict.fromkeys(names) if cross_namespace or name.namespace == namespace]


def check_dependency_names(component: Raw, cross_namespace: bool = True) -> str | None:
    """Says why the dependencies can never be met."""
    names = dependency_names(component)
    if len(names) > MAX_DEPENDENCIES:
        return f"spec.dependencies has {len(names)} entries: use at most {MAX_DEPENDENCIES}"
    for name in names:
        if not has_valid_name(name):
            return f"spec.dependencies has {name.path[:80]!r}, which is not a valid Component name"
        if name.namespace != component_key_of(component).namespace and not cross_namespace:
            return (
                f"spec.dependencies has {name.path}, but the setting cross-namespace-dependencies is false: remove it"
            )
    return None


def is_ready(component: Raw | None) -> bool:
    meta, status = ((component or {}).get(part) or {} for part in ("metadata", "status"))
    current = status.get("observedGeneration") == meta.get("generation") and not meta.get("deletionTimestamp")
    return current and status.get("state") == State.READY


def has_applied_version(component: Raw) -> bool:
    """Says whether the Component has written its current version, and has run its Jobs and hooks.

    That is so after its operation has finished, even if an object has failed since. With `spec.wait: false`, it is also
    so while objects are still starting. The version of a rollback counts too.
    """
    meta, status = component["metadata"], component.get("status") or {}
    operation = status.get("operation") or {}
    if status.get("observedGeneration") != meta.get("generation"):
        return False
    if operation.get("processingDigest") != status.get("processingDigest"):
        return False
    return operation.get("stage") == OperationStage.DONE or bool(operation.get("allWritten"))


def has_failed(component: Raw | None) -> bool:
    return ((component or {}).get("status") or {}).get("state") == State.ERROR


def unmet_reason(component: Raw, dependency: Raw | None, artifact: Artifact | None) -> str | None:
    """Says why the Component must wait for this dependency before it applies this version of its source."""
    if dependency is None:
        return "is not found: create it, or change spec.dependencies"
    if dependency["metadata"].get("deletionTimestamp"):
        return "is being deleted: delete this Component too, or change spec.dependencies"
    status = dependency.get("status") or {}
    attempted = (status.get("lastAttemptedDigest"), status.get("lastAttemptedRevision"))
    same_source = artifact and qualified_source(dependency) == qualified_source(component)
    if artifact and same_source and attempted != (artifact.digest, artifact.revision):
        return f"is not synced: it uses the same source and must apply {artifact.revision} first"
    is_held_by_component = dig(status, "gate", "waiting", "heldBy") == component_key_of(component).path
    if is_held_by_component and is_held_by_dependency(component, dependency, artifact):
        return None  # its gate holds the Component then, and there it says which objects it hands over
    return None if is_ready(dependency) or _can_pass(component, dependency) else NOT_READY


def is_held_by_dependency(component: Raw, dependency: Raw | None, artifact: Artifact | None) -> bool:
    """Says whether the dependency has the same source, and its gate holds this version of that source back."""
    if not (dependency and artifact and dig(dependency, "status", "gate", "waiting")):
        return False
    runs_other_files = dig(dependency, "status", "lastAppliedDigest") != artifact.digest
    return runs_other_files and qualified_source(dependency) == qualified_source(component)


def _can_pass(component: Raw, dependency: Raw) -> bool:
    """Says whether `spec.wait: false` of either Component ends the wait.

    A dependency that is rolled back lacks what the source has, so only the waiting Component can accept that.
    """
    is_rolled_back = dig(dependency, "status", "operation", "rollback") is not None
    lets_others_pass = not waits_for_readiness(dependency) and not is_rolled_back
    return (lets_others_pass or not waits_for_readiness(component)) and has_applied_version(dependency)


def qualified_source(component: Raw) -> Raw:
    """Returns `spec.sourceRef` with explicit Namespaces: equal names in two Namespaces are two sources."""
    namespace, refs = component_key_of(component).namespace, (component.get("spec") or {}).get("sourceRef") or {}
    used = {kind: ref for kind, ref in refs.items() if ref}
    return {
        kind: (ref.get("namespace") or namespace, ref["name"]) if "name" in ref else ref for kind, ref in used.items()
    }


def find_cycle(start: Key, edges: Edges) -> list[Key]:
    """Returns the shortest path from a Component back to itself, with both ends; empty if there is none."""
    previous = _reachable(start, edges)
    if start not in previous:
        return []
    path = [start, previous[start]]
    while path[-1] != start:
        path.append(previous[path[-1]])
    return path[::-1]


def _reachable(start: Key, edges: Edges) -> dict[Key, Key]:
    """Returns all Components that are reachable from `start`, each with its predecessor on the path."""
    previous: dict[Key, Key] = {}
    queue = [start]
    for name in queue:
        for other in edges.get(name, ()):
            if other not in previous:
                previous[other] = name
                queue.append(other)
    return previous


def dependency_summary(_plural: str, component: Raw) -> Raw:
    """Returns what `DependencyGraph` reads of a listed Component. Its values and its inventory can take megabytes."""
    meta, spec = component["metadata"], component.get("spec") or {}
    metadata = {name: meta.get(name) for name in ("namespace", "name", "uid", "deletionTimestamp")}
    return {"metadata": metadata, "spec": {"dependencies": spec.get("dependencies")}}


class DependencyGraph:
    """The dependencies of all Components."""

    def __init__(self, components: list[Raw], cross_namespace: bool) -> None:
        self.dependencies = {component_key_of(raw): dependency_names(raw, cross_namespace) for raw in components}
        self.dependers: dict[Key, list[Key]] = {}
        for name, others in self.dependencies.items():
            for other in others:
                self.dependers.setdefault(other, []).append(name)
        deleting = (raw for raw in components if raw["metadata"].get("deletionTimestamp"))
        self.deleting = {component_key_of(raw): raw["metadata"].get("uid") for raw in deleting}
        """The UIDs of the Components that are being deleted."""

    def remove_dependency(self, depender: Key, dependency: Key) -> None:
        if dependency in self.dependencies[depender]:
            self.dependencies[depender].remove(dependency)
            self.dependers[dependency].remove(depender)

    def blockers(self, name: Key) -> list[Key]:
        """Returns the Components that must be deleted first. A cycle is deleted once nothing else depends on it."""
        dependers = _reachable(name, self.dependers).keys()
        if dependers <= _reachable(name, self.dependencies).keys() & self.deleting.keys():
            return []
        return sorted(set(self.dependers[name]) - {name})
