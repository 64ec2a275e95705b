"""`reconcile`: makes the operator read the cloud and retry now."""

from __future__ import annotations

from argparse import Namespace

from hooks.cli.shared import asking
from hooks.cli.shared.arguments import run_with
from hooks.cli.shared.objects import Objects, reconciled

EXAMPLES = """
%(prog)s cloudserver/web1
%(prog)s --all -n shop
"""
add_arguments = asking.add_arguments


def run(args: Namespace) -> int:
    return run_with("reconcile", args, work)


async def work(objects: Objects, namespace: str, args: Namespace) -> int:
    chosen = await asking.choose(objects, namespace, args)
    suspended = [one.key for one in chosen if one.suspended]
    for key in suspended:
        print(f"{key} is suspended, so it is skipped. Run: kubectl aruba resume {key.arguments}")
    others = [one for one in chosen if not one.suspended]
    await asking.ask(objects, others, objects.new_pass(), None if args.no_wait else reconciled)
    return 1 if suspended else 0
