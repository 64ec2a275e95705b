"""`history`: prints the revisions that a Component has kept."""

from __future__ import annotations

import json
from argparse import ArgumentParser, Namespace

from hooks.cli.shared.arguments import add_scope, run_with
from hooks.cli.shared.components import NAME, named_component
from hooks.cli.shared.objects import Objects
from hooks.cli.shared.revisions import in_use, kept, with_history
from hooks.meta.text import one_line
from hooks.meta.times import format_time

EXAMPLES = """
%(prog)s shop
%(prog)s shop -n team -o json
"""


def add_arguments(parser: ArgumentParser) -> None:
    parser.add_argument("names", nargs="+", metavar="NAME", help=NAME)
    add_scope(parser)
    parser.add_argument("-o", "--output", choices=("text", "json"), default="text", help="format (default: text)")


def run(args: Namespace) -> int:
    return run_with("history", args, work)


async def work(objects: Objects, namespace: str, args: Namespace) -> int:
    component = with_history(await named_component(objects.cluster, args.names, namespace))
    entries, present = kept(component), in_use(component)
    if args.output == "json":
        listed = [one.model_dump(mode="json", exclude_none=True) | {"inUse": one is present} for one in entries]
        print(json.dumps({"revisions": listed}, indent=2))
        return 0
    rows = [("REVISION", "READY AT", "SOURCE", "OBJECTS", "")]
    for one in entries:
        remarks = ["in use"] * (one is present) + [f"not stored: {one.message}"] * (not one.secret)
        ready_at = format_time(one.readyAt) if one.readyAt else ""
        rows.append((str(one.revision), ready_at, one.sourceRevision or "", str(one.objects), ", ".join(remarks)))
    cells = [[one_line(text, 300) for text in row] for row in rows]
    widths = [max(map(len, column)) for column in zip(*cells, strict=True)]
    for row in cells:
        print("   ".join(map(str.ljust, row, widths)).rstrip())
    for condition in component.status.conditions:
        if condition.status != "True":
            print(f"\n{one_line(f'{condition.reason}: {condition.message}', 4096)}")
    return 0
