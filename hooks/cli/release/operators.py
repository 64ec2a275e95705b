"""Finds the operators that would manage an object again after its release. Used by `release`."""

from __future__ import annotations

from typing import Any, NamedTuple

from hooks.aruba.model.kind import Kind
from hooks.aruba.model.phases import GROUP
from hooks.cli.shared.cluster import CONTROLLERS, DEFINITIONS, Cluster, at, meta
from hooks.cli.shared.workloads import go_operators, workloads
from hooks.local.guard import SESSION
from hooks.meta.outcomes import KubeFailure


class Operator(NamedTuple):
    """An active operator, and how to stop it."""

    name: str
    stop: str


async def active_operators(cluster: Cluster, kind: Kind) -> list[Operator]:
    """Returns the operators that act on objects of this kind. A lookup that fails counts as an active operator."""
    return [*await _controllers(cluster, kind), *await _local(cluster, kind), *await _go(cluster)]


async def _controllers(cluster: Cluster, kind: Kind) -> list[Operator]:
    found = await cluster.items(f"{CONTROLLERS}/compositecontrollers")
    if isinstance(found, KubeFailure):
        unknown = f"a possible CompositeController (lookup failed: {found.text})"
        return [Operator(unknown, "make sure that none exists for this kind")]
    ours = [item for item in found or () if _is_for(kind, at(item, "spec", "parentResource"))]
    names = [str(meta(item).get("name", "")) for item in ours]
    return [Operator(f"CompositeController {name}", f"kubectl delete compositecontroller {name}") for name in names]


def _is_for(kind: Kind, parent: Any) -> bool:
    group = str(at(parent, "apiVersion") or "").partition("/")[0]
    return group == GROUP and at(parent, "resource") == kind.names.plural


async def _local(cluster: Cluster, kind: Kind) -> list[Operator]:
    """Finds local mode's built-in Metacontroller, which runs without CompositeControllers."""
    definition = await cluster.get(f"{DEFINITIONS}/customresourcedefinitions/{kind.names.plural}.{GROUP}")
    if not isinstance(definition, dict) or SESSION not in (meta(definition).get("annotations") or {}):
        return []
    return [Operator("local mode's Metacontroller", "in local mode, release only objects that are being deleted")]


async def _go(cluster: Cluster) -> list[Operator]:
    found = await workloads(cluster)
    if isinstance(found, KubeFailure):
        return [Operator(f"a possible Go operator (lookup failed: {found.text})", "make sure that none runs")]
    running = [w for w in go_operators(found or []) if w.wanted]
    return [Operator(f"the Go operator ({w})", w.stop_command) for w in running]
