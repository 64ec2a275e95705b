"""`graph`: prints all objects with their owners and references as Mermaid or Graphviz source.

This module reads the objects, and `drawing` simplifies and formats the graph.
"""

from argparse import Namespace
from collections.abc import Iterator

from hooks.aruba.model.phases import GROUP
from hooks.cli.commands.graph.drawing import (
    MISSING,
    UNREADABLE,
    GraphEdge,
    ObjectGraph,
    format_graph,
    remove_transitive_edges,
    sort_edges,
)
from hooks.cli.objects.arguments import run_with_objects
from hooks.cli.objects.cached_reader import CachedReader
from hooks.cli.objects.inventory import inventory_of, source_of
from hooks.cli.objects.keys import AnyKey, display_order, is_component
from hooks.cli.objects.object_client import ObjectClient
from hooks.cli.objects.views import ObjectView
from hooks.cli.output.formatting import print_stderr
from hooks.common.kube_types.conditions import conditions_by_type
from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw, dig
from hooks.common.kube_types.results import RequestFailed
from hooks.component.model.dependencies import dependency_names


def run(args: Namespace) -> int:
    """Returns 0 with a complete graph on stdout, 1 if some kind is not readable, 2 for an unusable kubeconfig."""
    return run_with_objects("graph", args, print_graph)


async def print_graph(objects: ObjectClient, namespace: str, args: Namespace) -> int:
    reader = CachedReader(objects)
    attached_kinds = {kind.names.kind for kind in objects.catalog if kind.used_by is not None}
    with objects.cluster.progress.display():
        graph, incomplete = await build_graph(reader, namespace), (await reader.list_all(namespace)).incomplete
        text = format_graph(remove_transitive_edges(graph, attached_kinds), args.format)
    for line in graph.problems:
        print_stderr("graph", line)
    if graph.nodes or not incomplete:
        print(text)
    return 1 if incomplete else 0


async def build_graph(reader: CachedReader, namespace: str = "") -> ObjectGraph:
    """Reads the objects of both operators, and those that they refer to."""
    listing = await reader.list_all(namespace)
    nodes: dict[AnyKey, str] = {}
    edges: list[GraphEdge] = []
    for key, obj in listing.by_key.items():
        if is_component(key):
            records = [record for record in inventory_of(obj) if record.key != key]
            nodes |= {record.key: record.phase for record in records}
            edges += (GraphEdge(key, record.key) for record in records)
        edges += _reference_edges(obj)
    nodes |= {key: _phase(key, obj.raw) for key, obj in listing.by_key.items()}
    ends = {end for edge in edges for end in edge[:2] if isinstance(end, Key)}
    for end in sorted(ends - set(nodes), key=display_order):
        failure = listing.failures.get(end.kind) if namespace in ("", end.namespace) else None
        nodes[end] = UNREADABLE if failure else await _read_phase(reader, end)
    ordered = {key: nodes[key] for key in sorted(nodes, key=display_order)}
    return ObjectGraph(ordered, sort_edges(edges), listing.problems)


async def _read_phase(reader: CachedReader, key: Key) -> str:
    try:
        found = await reader.get(key)
    except RequestFailed:
        return UNREADABLE
    return MISSING if found is None else _phase(key, found)


def _phase(key: Key, item: Raw) -> str:
    if key.group == GROUP or is_component(key):
        return str(dig(item, "status", "state" if is_component(key) else "phase") or "no status yet")
    # A source has conditions; a Blueprint has none.
    ready = dig(conditions_by_type(dig(item, "status", "conditions")), "Ready", "status")
    return "Ready" if ready in (None, "True") else "not ready"


def _reference_edges(obj: ObjectView) -> Iterator[GraphEdge]:
    if is_component(obj.key):
        yield from (GraphEdge(obj.key, other, "dependency") for other in dependency_names(obj.raw) if other != obj.key)
        yield from (GraphEdge(obj.key, other, "source") for other in (source_of(obj),) if other)
    for field, other in obj.references:
        if other == obj.owner:
            yield GraphEdge(other, obj.key)
        else:
            yield GraphEdge(obj.key, other, field.removesuffix("s").removesuffix("Reference"))
