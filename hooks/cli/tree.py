"""`tree`: prints objects with phase and reason, dependents below their owners."""

from __future__ import annotations

import json
import sys
from argparse import ArgumentParser, Namespace
from collections import Counter
from collections.abc import Iterator

from hooks.cli.shared.arguments import NAMES, add_output, add_scope, for_components, place, run_with
from hooks.cli.shared.choosing import named, surveyed
from hooks.cli.shared.forest import Forest, Node
from hooks.cli.shared.hierarchy import Key, Member
from hooks.cli.shared.inventory import records
from hooks.cli.shared.objects import CommandError, Objects
from hooks.cli.shared.reader import Reader
from hooks.cli.shared.text import gist, width
from hooks.component.model.resources import COMPONENT
from hooks.meta.objects import Raw
from hooks.meta.text import one_line, some_of

EXAMPLES = """
%(prog)s -A
%(prog)s shop -o json
%(prog)s vpc/main -n shop
"""
SHORTEST_MESSAGE = 12


def add_arguments(parser: ArgumentParser) -> None:
    parser.add_argument("names", nargs="*", metavar="OBJECT", help=f"only this one and its dependents: {NAMES}")
    add_scope(parser)
    add_output(parser)


def run(args: Namespace) -> int:
    return run_with("tree", args, work)


async def work(objects: Objects, namespace: str, args: Namespace) -> int:
    with objects.cluster.progress.shown():
        reader = Reader(objects)
        survey = await surveyed(reader, namespace)
        roots = await named(reader, namespace, args) if args.names else None
        if roots is None and for_components(args):
            if failure := survey.unread.get(COMPONENT.kind):
                raise CommandError(f"cannot list the kind {COMPONENT.kind}: {failure.text}")
            roots = [one for one in survey.members.values() if one.key.is_component]
        nodes = _arrange(await _with_inventories(reader, survey.members, roots), roots)
        elsewhere = await _elsewhere(objects, nodes, namespace)
    # The inventory of a Component tells enough about the objects that cannot be read.
    problems = [] if roots is not None and all(one.key.is_component for one in roots) else survey.problems
    if args.output == "json":
        print(json.dumps({"objects": list(map(_json, nodes)), "elsewhere": elsewhere, "unread": problems}, indent=2))
    elif nodes:
        print(*_text(nodes, namespace, elsewhere), sep="\n")
    elif not (problems and survey.incomplete):
        what = "Components" if for_components(args) else "readable objects" if problems else "objects"
        print(f"No {what} {place(namespace)}.")
    for line in problems:
        print(f"tree: cannot list {line}", file=sys.stderr)
    return 1 if problems and survey.incomplete else 0


async def _with_inventories(reader: Reader, known: dict[Key, Member], roots: list[Member] | None) -> dict[Key, Member]:
    """Adds the cloud objects and Components that Components have in other namespaces."""
    members = known | {one.key: one for one in roots or ()}
    todo = [one for one in (members.values() if roots is None else roots) if one.key.is_component]
    seen = {one.key for one in todo}
    while todo:
        for key in (one.key for one in records(todo.pop()) if reader.objects.knows(one.key) and one.key not in seen):
            seen.add(key)
            if isinstance(found := members.get(key) or await reader.member(key), Member):
                members[key] = found
                todo += [found] * key.is_component
    return members


def _arrange(members: dict[Key, Member], roots: list[Member] | None) -> list[Node]:
    """A cloud object that the user names has all its dependents below it, also those of Components."""
    whole = Forest(members.values())
    if roots is None:
        return list(whole.walk())
    nodes = list(whole.walk(one for one in roots if one.key.is_component))
    shown = {node.one.key for node in nodes}
    cloud = Forest(one for one in members.values() if not one.key.is_component)
    return [*nodes, *cloud.walk(one for one in roots if one.key not in shown)]


async def _elsewhere(objects: Objects, nodes: list[Node], namespace: str) -> dict[str, int] | None:
    """Counts by namespace the cloud objects that would be deleted with the shown ones. None if that is unknown."""
    shown = {node.one.key: node.one for node in nodes if isinstance(node.one, Member) and not node.one.key.is_component}
    if not (namespace and shown):
        return {}
    try:
        below = Forest((await objects.family("", slim=True)).members.values()).walk(shown.values())
    except CommandError:
        return None
    others = {node.one.key for node in below} - shown.keys()
    return dict(sorted(Counter(key.namespace for key in others if key.namespace != namespace).items()))


def _json(node: Node) -> Raw:
    one = node.one
    state = {"phase": one.phase, "ready": one.ready, "reason": one.reason, "message": one.message}
    return one.key.as_json() | state | {"parent": node.parent and node.parent.as_json(), "depth": node.depth}


def _text(nodes: list[Node], namespace: str, elsewhere: dict[str, int] | None) -> Iterator[str]:
    rows = [("NAMESPACE", "NAME", "PHASE", "READY", "REASON", "MESSAGE"), *map(_row, nodes)]
    at_home = namespace and all(node.one.key.namespace in ("", namespace) for node in nodes)
    yield from _table([row[1:] if at_home else row for row in rows])
    waiting = [node.one for node in nodes if not node.one.ready]
    hints = (f" For the cause, run: {one.key.command('why')}" for one in waiting if isinstance(one, Member))
    yield f"\n{len(nodes) - len(waiting)} of {len(nodes)} Ready.{next(hints, '')}"
    if elsewhere is None:
        yield "Other Namespaces cannot be listed, and may have more dependents."
    elif elsewhere:
        counts = some_of([f"{count} more in {other}" for other, count in elsewhere.items()])
        yield f"Dependents in other Namespaces: {counts}. To see them, add -A."


def _row(node: Node) -> tuple[str, ...]:
    one, key = node.one, node.one.key
    trunks = ["   " if last else "│  " for last in node.last[:-1]]
    lines = "".join([*trunks, *("└─ " if last else "├─ " for last in node.last[-1:])])
    message = one.message or (f"in the cluster {key.cluster}" if key.cluster else "")
    name = lines + one_line(f"{key.kind}/{key.name}")
    return one_line(key.namespace), name, one_line(one.phase), str(one.ready), one_line(one.reason), message


def _table(rows: list[tuple[str, ...]]) -> Iterator[str]:
    """Aligns the cells, and cuts the last one at the edge of the terminal."""
    widths = [max(map(len, column)) + 2 for column in zip(*rows, strict=True)][:-1]
    room = width() - sum(widths)
    for *cells, message in rows:
        last = gist(message, room) if room >= SHORTEST_MESSAGE else ""
        yield ("".join(map(str.ljust, cells, widths)) + last).rstrip()
