"""A graph of objects and references, and its source as Mermaid or Graphviz DOT. Used by `graph`."""

from __future__ import annotations

from collections import deque
from collections.abc import Callable, Container, Iterator
from itertools import islice
from types import MappingProxyType
from typing import NamedTuple

from hooks.aruba.model.phases import Phase
from hooks.cli.shared.hierarchy import Key
from hooks.meta.text import one_line

MISSING, UNREAD = "missing", "not readable"
SEARCHED = 500
"""Lines that the search for a longer way follows. Without a limit, its time would grow with the square of all."""
STYLES = MappingProxyType(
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
_BY_PHASE = MappingProxyType(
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
        UNREAD: "unread",
    }
)


class Edge(NamedTuple):
    """An arrow from an owner to its child without a label, or from an object to a reference with the field's name."""

    start: Key
    end: Key
    label: str = ""


class Picture(NamedTuple):
    """Nodes with their phases, edges, and why some kinds are not readable."""

    nodes: dict[Key, str]
    edges: list[Edge]
    unread: list[str]


def untangle(picture: Picture, attached: Container[str]) -> Picture:
    """Leaves out each line whose ends a longer way connects, such as that from a server to the VPC of its subnet.

    Lines run from shared objects to their users, and from there to the `attached` kinds. So a volume is drawn next to
    its server.
    """
    edges = {
        Edge(end, start, label) if label and end.kind not in attached else Edge(start, end, label)
        for start, end, label in picture.edges
    }
    into: dict[Key, dict[Edge, None]] = {key: {} for key in picture.nodes}  # ordered, so that a search is repeatable
    for edge in sorted(edges):
        into[edge.end][edge] = None
    for edge in sorted(edges, key=lambda edge: (not edge.label, edge)):
        del into[edge.end][edge]
        if edge.start not in islice(_before(edge.end, into), SEARCHED):
            into[edge.end][edge] = None
    kept = sorted(edge for some in into.values() for edge in some)
    return picture._replace(nodes={key: picture.nodes[key] for key in _depth_first(picture, kept)}, edges=kept)


def _depth_first(picture: Picture, edges: list[Edge]) -> list[Key]:
    """Orders the nodes for the layout of Mermaid. With owners first, servers stay near their security group."""
    owners, ends = {edge.start for edge in edges if not edge.label}, {edge.end for edge in edges}
    after: dict[Key, list[Key]] = {key: [] for key in picture.nodes}
    for edge in sorted(edges, key=lambda edge: edge.end not in owners):
        after[edge.start].append(edge.end)
    found: dict[Key, None] = {}
    stack = sorted(picture.nodes, key=lambda key: key in ends)[::-1]
    while stack:
        if (key := stack.pop()) not in found:
            found[key] = None
            stack += reversed(after[key])
    return list(found)


def _before(key: Key, into: dict[Key, dict[Edge, None]]) -> Iterator[Key]:
    """Yields the start of each line that leads to this node, the nearest first."""
    found, queue = {key}, deque([key])
    while queue:
        for edge in into[queue.popleft()]:
            yield edge.start
            if edge.start not in found:
                found.add(edge.start)
                queue.append(edge.start)


def write(picture: Picture, form: str) -> str:
    """Returns the source of the graph."""
    return "\n".join(_mermaid(picture) if form == "mermaid" else _dot(picture))


def style(phase: str) -> str:
    """Returns the class of a node in this phase."""
    return _BY_PHASE.get(phase, "waiting")


def _mermaid(picture: Picture) -> Iterator[str]:
    ids = {key: f"n{number}" for number, key in enumerate(picture.nodes)}
    yield "flowchart LR"
    for key, phase in picture.nodes.items():
        yield f'  {ids[key]}["{_label(key, phase, mermaid_text, "<br/>")}"]:::{style(phase)}'
    for start, end, label in picture.edges:
        arrow = "-.-" if label else "-->"
        yield f"  {ids[start]} {arrow} {ids[end]}"
    for name, fill in STYLES.items():
        dashes = ",stroke-dasharray:4" if name in ("missing", "unread") else ""
        strong = ",stroke:#b02a37" if name in ("failed", "missing") else ""
        yield f"  classDef {name} fill:{fill},color:#000000{strong}{dashes}"
    yield '  %%{init: {"flowchart": {"nodeSpacing": 12, "rankSpacing": 110, "padding": 6}}}%%'


def _dot(picture: Picture) -> Iterator[str]:
    ids = {key: f"n{number}" for number, key in enumerate(picture.nodes)}
    yield "digraph aruba {"
    yield "  graph [rankdir=LR, nodesep=0.12, ranksep=0.9];"
    yield '  node [shape=box, style=filled, fontname="sans-serif"];'
    for key, phase in picture.nodes.items():
        name = style(phase)
        line = ', style="filled,dashed"' if name in ("missing", "unread") else ""
        edge = ', color="#b02a37"' if name in ("failed", "missing") else ""
        label = _label(key, phase, dot_text, "\\n")
        yield f'  {ids[key]} [label="{label}", class="{name}", fillcolor="{STYLES[name]}"{line}{edge}];'
    for start, end, label in picture.edges:
        attributes = f' [style=dashed, dir=none, color="#6c757d", tooltip="{dot_text(label)}"]' if label else ""
        yield f"  {ids[start]} -> {ids[end]}{attributes};"
    yield "}"


def _label(key: Key, phase: str, escape: Callable[[str], str], line_break: str) -> str:
    name = f"{key.namespace}/{key.name}" if key.namespace else key.name
    return line_break.join(escape(part) for part in (name, f"{key.kind} - {phase}", key.cluster) if part)


def mermaid_text(text: str) -> str:
    """Escapes text for a quoted label, so that neither Mermaid nor the page around it reads markup in it."""
    return "".join(c if c.isalnum() or c in " -._/" else f"#{ord(c)};" for c in one_line(text, 300))


def dot_text(text: str) -> str:
    """Escapes text for a quoted string. Graphviz also reads entities such as `&lt;`."""
    return one_line(text, 300).replace("&", "&amp;").replace("\\", "\\\\").replace('"', '\\"')
