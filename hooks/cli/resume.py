"""`resume`: lets the operator continue with suspended objects."""

from __future__ import annotations

from argparse import Namespace

from hooks.cli.shared import asking
from hooks.cli.shared.arguments import run_with
from hooks.cli.shared.objects import Objects, reconciled

EXAMPLES = """
%(prog)s component/shop
%(prog)s cloudserver/web1
%(prog)s --all -n shop
"""
add_arguments = asking.add_arguments


def run(args: Namespace) -> int:
    return run_with("resume", args, work)


async def work(objects: Objects, namespace: str, args: Namespace) -> int:
    chosen = await asking.choose(objects, namespace, args)
    return await asking.ask(objects, chosen, None if args.no_wait else reconciled, suspend=False)
