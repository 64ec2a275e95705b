"""`reconcile`: makes the operator read the cloud, or apply the objects of a Component, and retry now."""

from __future__ import annotations

from argparse import Namespace

from hooks.cli.shared import asking
from hooks.cli.shared.arguments import run_with
from hooks.cli.shared.cluster import at
from hooks.cli.shared.hierarchy import Member
from hooks.cli.shared.objects import Objects, reconciled

EXAMPLES = """
%(prog)s component/shop
%(prog)s cloudserver/web1
%(prog)s --all -n shop
"""
add_arguments = asking.add_arguments


def run(args: Namespace) -> int:
    return run_with("reconcile", args, work)


async def work(objects: Objects, namespace: str, args: Namespace) -> int:
    chosen = await asking.choose(objects, namespace, args)
    suspended = [one.key for one in chosen if _suspended(one)]
    for key in suspended:
        print(f"{key} is suspended, so it is skipped. Run: {key.command('resume')}")
    others = [one for one in chosen if not _suspended(one)]
    await asking.ask(objects, others, None if args.no_wait else reconciled)
    return 1 if suspended else 0


def _suspended(one: Member) -> bool:
    """The status of a Component can lag behind its spec. Its deletion goes on in any case."""
    return bool(at(one.raw, "spec", "suspend") and not one.deleting) if one.key.is_component else one.suspended
