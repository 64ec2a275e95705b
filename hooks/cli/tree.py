"""`tree`: prints objects with phase and reason, dependents below their owners."""

from __future__ import annotations

from argparse import ArgumentParser, Namespace
from collections.abc import Iterator

from hooks.cli.shared.arguments import NAMES, add_scope, place, run_with, select
from hooks.cli.shared.hierarchy import Family, Member
from hooks.cli.shared.objects import Objects
from hooks.cli.shared.text import width
from hooks.meta.text import one_line

EXAMPLES = """
%(prog)s -A
%(prog)s vpc/main -n shop
"""
SHORTEST_MESSAGE = 12


def add_arguments(parser: ArgumentParser) -> None:
    parser.add_argument("names", nargs="*", metavar="OBJECT", help=f"only this one and its dependents: {NAMES}")
    add_scope(parser)


def run(args: Namespace) -> int:
    return run_with("tree", args, work)


async def work(objects: Objects, namespace: str, args: Namespace) -> int:
    family = await objects.family(namespace)
    named = {one.key: one for one in select(objects.catalog, family.members.values(), args.names, namespace)}
    roots = [one for key, one in named.items() if named.keys().isdisjoint(family.owners(key))] or family.children()
    shown = [row for root in roots for row in _branch(family, root, "", "")]
    if not shown:
        print(f"No objects {place(namespace)}.")
        return 0
    rows = [("NAMESPACE", "NAME", "PHASE", "READY", "REASON", "MESSAGE")]
    for lines, one in shown:
        name = f"{lines}{one.key.kind}/{one.key.name}"
        rows.append((one.key.namespace, name, one_line(one.phase), str(one.ready), one_line(one.reason), one.message))
    print(*_table([row[1:] if namespace else row for row in rows]), sep="\n")
    waiting = [one.key for _, one in shown if not one.ready]
    hint = f" For the cause, run: kubectl aruba why {waiting[0].arguments}" if waiting else ""
    print(f"\n{len(shown) - len(waiting)} of {len(shown)} Ready.{hint}")
    return 0


def _branch(family: Family, one: Member, own: str, below: str) -> Iterator[tuple[str, Member]]:
    """Yields an object and its dependents, each with the lines in front of its name."""
    yield own, one
    children = family.children(one.key)
    for child in children:
        corner, trunk = ("└─ ", "   ") if child is children[-1] else ("├─ ", "│  ")
        yield from _branch(family, child, below + corner, below + trunk)


def _table(rows: list[tuple[str, ...]]) -> Iterator[str]:
    """Aligns the cells, and cuts the last one at the edge of the terminal."""
    widths = [max(map(len, column)) + 2 for column in zip(*rows, strict=True)][:-1]
    room = width() - sum(widths)
    for *cells, message in rows:
        last = one_line(message, room) if room >= SHORTEST_MESSAGE else ""
        yield ("".join(map(str.ljust, cells, widths)) + last).rstrip()
