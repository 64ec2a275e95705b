"""A graph of objects and references, and its source as Mermaid or Graphviz DOT. Used by `graph`."""

from collections import deque
from collections.abc import Callable, Container, Iterable, Iterator
from itertools import islice
from types import MappingProxyType
from typing import NamedTuple

from hooks.aruba.model.phases import Phase
from hooks.cli.objects.keys import AnyKey, cluster_of, display_order, without_cluster
from hooks.common.text import one_line

MISSING, UNREADABLE = "missing", "not readable"
MAX_SEARCHED_EDGES = 500
"""Limits the search for a longer path, whose time would otherwise grow with the square of the edges."""
FILL_COLOURS = MappingProxyType(
    {
        "active": "#d1e7dd",
        "waiting": "#fff3cd",
        "leaving": "#e2e3e5",
        "failed": "#f8d7da",
        "missing": "#ffffff",
        "unread": "#ffffff",
    }
)
"""Fill colour of each class of nodes."""
_STYLE_BY_PHASE = MappingProxyType(
    {
        Phase.ACTIVE.value: "active",
        "Ready": "active",
        "Completed": "active",
        "Error": "failed",
        "DeletionPending": "leaving",
        Phase.DELETING.value: "leaving",
        Phase.DELETED.value: "leaving",
        Phase.FAILED.value: "failed",
        MISSING: "missing",
        UNREADABLE: "unread",
    }
)


class GraphEdge(NamedTuple):
    """An arrow from an owner to its child without a label, or from an object to a reference with the field's name."""

    start: AnyKey
    end: AnyKey
    label: str = ""

    @property
    def order(self) -> tuple[tuple[str, ...], tuple[str, ...], str]:
        return display_order(self.start), display_order(self.end), self.label


class ObjectGraph(NamedTuple):
    """Nodes with their phases, edges, and why some kinds are not readable."""

    nodes: dict[AnyKey, str]
    edges: list[GraphEdge]
    problems: list[str]


def sort_edges(edges: Iterable[GraphEdge]) -> list[GraphEdge]:
    return sorted(edges, key=lambda edge: edge.order)


def remove_transitive_edges(graph: ObjectGraph, attached: Container[str]) -> ObjectGraph:
    """Removes each edge whose ends a longer path connects, such as that from a server to the VPC of its subnet.

    Edges run from shared objects to their users, and from there to the `attached` kinds. So a volume is drawn next to
    its server.
    """
    edges = {
        GraphEdge(end, start, label) if label and end.kind not in attached else GraphEdge(start, end, label)
        for start, end, label in graph.edges
    }
    # Dicts instead of sets, so that a search is repeatable.
    incoming: dict[AnyKey, dict[GraphEdge, None]] = {key: {} for key in graph.nodes}
    for edge in sort_edges(edges):
        incoming[edge.end][edge] = None
    for edge in sorted(edges, key=lambda edge: (not edge.label, edge.order)):
        del incoming[edge.end][edge]
        if edge.start not in islice(_predecessors(edge.end, incoming), MAX_SEARCHED_EDGES):
            incoming[edge.end][edge] = None
    drawn = sort_edges(edge for group in incoming.values() for edge in group)
    return graph._replace(nodes={key: graph.nodes[key] for key in _order_depth_first(graph, drawn)}, edges=drawn)


def _order_depth_first(graph: ObjectGraph, edges: list[GraphEdge]) -> list[AnyKey]:
    """Orders the nodes for the layout of Mermaid. With owners first, servers stay near their security group."""
    owners, ends = {edge.start for edge in edges if not edge.label}, {edge.end for edge in edges}
    successors: dict[AnyKey, list[AnyKey]] = {key: [] for key in graph.nodes}
    for edge in sorted(edges, key=lambda edge: edge.end not in owners):
        successors[edge.start].append(edge.end)
    visited: dict[AnyKey, None] = {}
    stack = sorted(graph.nodes, key=lambda key: key in ends)[::-1]
    while stack:
        if (key := stack.pop()) not in visited:
            visited[key] = None
            stack += reversed(successors[key])
    return list(visited)


def _predecessors(key: AnyKey, incoming: dict[AnyKey, dict[GraphEdge, None]]) -> Iterator[AnyKey]:
    """Yields the start of each edge that leads to this node, the nearest first."""
    visited, queue = {key}, deque([key])
    while queue:
        for edge in incoming[queue.popleft()]:
            yield edge.start
            if edge.start not in visited:
                visited.add(edge.start)
                queue.append(edge.start)


def format_graph(graph: ObjectGraph, syntax: str) -> str:
    """Returns the source of the graph."""
    return "\n".join(_format_mermaid(graph) if syntax == "mermaid" else _format_dot(graph))


def style_of(phase: str) -> str:
    """Returns the class of a node in this phase."""
    return _STYLE_BY_PHASE.get(phase, "waiting")


def _format_mermaid(graph: ObjectGraph) -> Iterator[str]:
    ids = {key: f"n{number}" for number, key in enumerate(graph.nodes)}
    yield "flowchart LR"
    for key, phase in graph.nodes.items():
        yield f'  {ids[key]}["{_format_label(key, phase, escape_mermaid, "<br/>")}"]:::{style_of(phase)}'
    for start, end, label in graph.edges:
        arrow = "-.-" if label else "-->"
        yield f"  {ids[start]} {arrow} {ids[end]}"
    for name, fill in FILL_COLOURS.items():
        dashes = ",stroke-dasharray:4" if name in ("missing", "unread") else ""
        border = ",stroke:#b02a37" if name in ("failed", "missing") else ""
        yield f"  classDef {name} fill:{fill},color:#000000{border}{dashes}"
    yield '  %%{init: {"flowchart": {"nodeSpacing": 12, "rankSpacing": 110, "padding": 6}}}%%'


def _format_dot(graph: ObjectGraph) -> Iterator[str]:
    ids = {key: f"n{number}" for number, key in enumerate(graph.nodes)}
    yield "digraph aruba {"
    yield "  graph [rankdir=LR, nodesep=0.12, ranksep=0.9];"
    yield '  node [shape=box, style=filled, fontname="sans-serif"];'
    for key, phase in graph.nodes.items():
        name = style_of(phase)
        dashes = ', style="filled,dashed"' if name in ("missing", "unread") else ""
        border = ', color="#b02a37"' if name in ("failed", "missing") else ""
        label = _format_label(key, phase, escape_dot, "\\n")
        yield f'  {ids[key]} [label="{label}", class="{name}", fillcolor="{FILL_COLOURS[name]}"{dashes}{border}];'
    for start, end, label in graph.edges:
        attributes = f' [style=dashed, dir=none, color="#6c757d", tooltip="{escape_dot(label)}"]' if label else ""
        yield f"  {ids[start]} -> {ids[end]}{attributes};"
    yield "}"


def _format_label(key: AnyKey, phase: str, escape: Callable[[str], str], line_break: str) -> str:
    name = without_cluster(key).path
    return line_break.join(escape(part) for part in (name, f"{key.kind} - {phase}", cluster_of(key)) if part)


def escape_mermaid(text: str) -> str:
    """Escapes text for a quoted label, so that neither Mermaid nor the page around it reads markup in it."""
    return "".join(char if char.isalnum() or char in " -._/" else f"#{ord(char)};" for char in one_line(text, 300))


def escape_dot(text: str) -> str:
    """Escapes text for a quoted string. Graphviz also reads entities such as `&lt;`."""
    return one_line(text, 300).replace("&", "&amp;").replace("\\", "\\\\").replace('"', '\\"')
