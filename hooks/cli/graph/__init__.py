"""`graph`: prints all objects with their owners and references as Mermaid or Graphviz source."""

from __future__ import annotations

import sys
from argparse import ArgumentParser, Namespace
from collections.abc import Iterator

from hooks.aruba.model.catalog import Catalog
from hooks.aruba.model.long_form import named_references
from hooks.cli.graph.drawing import MISSING, UNREAD, Edge, Picture, untangle, write
from hooks.cli.shared.arguments import add_scope, run_with
from hooks.cli.shared.cluster import OURS, Cluster, at, meta
from hooks.cli.shared.hierarchy import Key
from hooks.cli.shared.objects import Objects
from hooks.kube.wire import path_of
from hooks.meta.objects import Raw
from hooks.meta.outcomes import KubeFailure

EXAMPLES = """
%(prog)s -n shop
%(prog)s -A --format dot | dot -Tsvg > aruba.svg
"""


def add_arguments(parser: ArgumentParser) -> None:
    add_scope(parser)
    parser.add_argument(
        "--format", choices=("mermaid", "dot"), default="mermaid", help="format of the source (default: mermaid)"
    )


def run(args: Namespace) -> int:
    """Returns 0 with a complete graph on stdout, 1 if some kind is not readable, 2 for an unusable kubeconfig."""
    return run_with("graph", args, work)


async def work(objects: Objects, namespace: str, args: Namespace) -> int:
    picture = await gather(objects.cluster, objects.catalog, namespace)
    for line in picture.unread:
        print(f"graph: {line}", file=sys.stderr)
    if picture.nodes or not picture.unread:
        attached = {kind.names.kind for kind in objects.catalog if kind.used_by is not None}
        print(write(untangle(picture, attached), args.format))
    return 1 if picture.unread else 0


async def gather(cluster: Cluster, catalog: Catalog, namespace: str = "") -> Picture:
    """Reads all objects and those that they refer to."""
    found = await cluster.objects(catalog, namespace)
    nodes: dict[Key, str] = {}
    edges: list[Edge] = []
    errors: dict[str, list[str]] = {}
    for kind, items in found.items():
        if isinstance(items, KubeFailure):
            errors.setdefault(items.text, []).append(kind)
    unread = [f"{', '.join(kinds)}: {text}" for text, kinds in errors.items()]
    for kind, items in found.items():
        for item in items if isinstance(items, list) else ():
            key = Key(kind, str(meta(item).get("namespace", "")), str(meta(item).get("name", "")))
            nodes[key] = _phase(item)
            edges += _edges(catalog, key, item)
    for end in sorted({end for edge in edges for end in edge[:2]} - set(nodes)):
        outside = bool(namespace) and end.namespace != namespace
        nodes[end] = await _phase_elsewhere(cluster, catalog, end) if outside else _missing_or_unread(found[end.kind])
    return Picture(dict(sorted(nodes.items())), sorted(edges), unread)


def _phase(item: Raw) -> str:
    return str(at(item, "status", "phase") or "no status yet")


def _edges(catalog: Catalog, key: Key, item: Raw) -> Iterator[Edge]:
    kind, spec = catalog[key.kind], item.get("spec")
    for field, ref in named_references(kind, spec if isinstance(spec, dict) else {}, key.namespace, item.get("status")):
        target = Key(field.to.kind if field.to is not None else "", ref.namespace, ref.name)
        if kind.owner is not None and field.name == kind.owner.name:
            yield Edge(target, key)
        else:
            yield Edge(key, target, field.name.removesuffix("s").removesuffix("Reference"))


def _missing_or_unread(listed: list[Raw] | KubeFailure | None) -> str:
    return UNREAD if isinstance(listed, KubeFailure) else MISSING


async def _phase_elsewhere(cluster: Cluster, catalog: Catalog, key: Key) -> str:
    """Returns the phase of an object in another namespace."""
    try:
        path = path_of(OURS, catalog[key.kind].names.plural, key.namespace, key.name)
    except ValueError:
        return MISSING
    item = await cluster.get(path)
    return _missing_or_unread(None) if item is None else UNREAD if isinstance(item, KubeFailure) else _phase(item)
