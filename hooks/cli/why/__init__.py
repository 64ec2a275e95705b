"""`why`: follows waiting and failure from an object to the root causes, and says what to do."""

from __future__ import annotations

import json
from argparse import ArgumentParser, Namespace

from hooks.cli.shared.arguments import NAMES, add_output, add_scope, run_with
from hooks.cli.shared.choosing import named
from hooks.cli.shared.hierarchy import Key, member_of
from hooks.cli.shared.objects import Objects
from hooks.cli.shared.reader import Reader
from hooks.cli.why import cloud, component, output, workload
from hooks.cli.why.finding import Cause, Finding, Inquiry, Suspect

EXAMPLES = """
%(prog)s shop
%(prog)s component/shop -o json
%(prog)s subnet/front -n shop
"""


def add_arguments(parser: ArgumentParser) -> None:
    parser.add_argument("names", nargs="+", metavar="OBJECT", help=NAMES)
    add_scope(parser)
    add_output(parser)


def run(args: Namespace) -> int:
    return run_with("why", args, work)


async def work(objects: Objects, namespace: str, args: Namespace) -> int:
    reader = Reader(objects)
    with objects.cluster.progress.shown():
        chosen = await named(reader, namespace, args)
        chosen = [one for one in chosen if not one.fine] or chosen
        findings = await search(Inquiry(reader), [Suspect(one.key, one.raw) for one in chosen])
    asked = [one.key for one in chosen]
    if args.output == "json":
        print(json.dumps(output.as_json(asked, findings), indent=2))
    else:
        print(*output.as_text(asked, findings), sep="\n")
    return 0


async def search(inquiry: Inquiry, suspects: list[Suspect]) -> dict[Key, Finding]:
    """Examines each object once, so that shared causes cost nothing more and cycles end."""
    findings: dict[Key, Finding] = {}
    stack: list[Cause] = [*reversed(suspects)]
    while stack:
        if (one := stack.pop()).key not in findings:
            findings[one.key] = one if isinstance(one, Finding) else await _examine(inquiry, one)
            inquiry.reader.objects.cluster.progress.count("Objects examined")
            stack += reversed(findings[one.key].causes)
    return findings


async def _examine(inquiry: Inquiry, one: Suspect) -> Finding:
    objects = inquiry.reader.objects
    if not objects.knows(one.key):
        return await workload.examine(inquiry, one)
    examine = component.examine if one.key.is_component else cloud.examine
    return await examine(inquiry, member_of(objects.catalog, *one))
