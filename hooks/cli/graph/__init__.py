"""`graph`: prints all objects with their owners and references as Mermaid or Graphviz source."""

from __future__ import annotations

import sys
from argparse import ArgumentParser, Namespace
from collections.abc import Iterator

from hooks.aruba.model.phases import GROUP
from hooks.cli.graph.drawing import MISSING, UNREAD, Edge, Picture, untangle, write
from hooks.cli.shared.arguments import add_scope, run_with
from hooks.cli.shared.cluster import at
from hooks.cli.shared.hierarchy import Key, Member
from hooks.cli.shared.inventory import dependencies, records, source
from hooks.cli.shared.objects import Objects
from hooks.cli.shared.reader import Reader
from hooks.meta.conditions import by_type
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
    reader = Reader(objects)
    attached = {kind.names.kind for kind in objects.catalog if kind.used_by is not None}
    with objects.cluster.progress.shown():
        picture, incomplete = await gather(reader, namespace), (await reader.survey(namespace)).incomplete
        text = write(untangle(picture, attached), args.format)
    for line in picture.unread:
        print(f"graph: {line}", file=sys.stderr)
    if picture.nodes or not incomplete:
        print(text)
    return 1 if incomplete else 0


async def gather(reader: Reader, namespace: str = "") -> Picture:
    """Reads the objects of both operators, and those that they refer to."""
    survey = await reader.survey(namespace)
    nodes: dict[Key, str] = {}
    edges: list[Edge] = []
    for key, one in survey.members.items():
        if key.is_component:
            contents = [record for record in records(one) if record.key != key]
            nodes |= {record.key: record.phase for record in contents}
            edges += (Edge(key, record.key) for record in contents)
        edges += _references(one)
    nodes |= {key: _phase(key, one.raw) for key, one in survey.members.items()}
    for end in sorted({end for edge in edges for end in edge[:2]} - set(nodes)):
        refused = survey.unread.get(end.kind) if namespace in ("", end.namespace) else None
        found = refused or await reader.get(end)
        nodes[end] = MISSING if found is None else UNREAD if isinstance(found, KubeFailure) else _phase(end, found)
    return Picture(dict(sorted(nodes.items())), sorted(edges), survey.problems)


def _phase(key: Key, item: Raw) -> str:
    if key.group == GROUP or key.is_component:
        return str(at(item, "status", "state" if key.is_component else "phase") or "no status yet")
    ready = at(by_type(at(item, "status", "conditions")), "Ready", "status")  # a source; a Blueprint has no conditions
    return "Ready" if ready in (None, "True") else "not ready"


def _references(one: Member) -> Iterator[Edge]:
    if one.key.is_component:
        yield from (Edge(one.key, other, "dependency") for other in dependencies(one) if other != one.key)
        yield from (Edge(one.key, other, "source") for other in (source(one),) if other)
    for field, other in one.references:
        if other == one.owner:
            yield Edge(other, one.key)
        else:
            yield Edge(one.key, other, field.removesuffix("s").removesuffix("Reference"))
