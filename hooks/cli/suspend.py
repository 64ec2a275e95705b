"""`suspend`: stops the operator's work on objects."""

from __future__ import annotations

from argparse import Namespace

from hooks.cli.shared import asking
from hooks.cli.shared.arguments import run_with
from hooks.cli.shared.hierarchy import Member
from hooks.cli.shared.objects import Objects

EXAMPLES = """
%(prog)s component/shop
%(prog)s cloudserver/web1
%(prog)s --all -n shop
"""
add_arguments = asking.add_arguments


def run(args: Namespace) -> int:
    return run_with("suspend", args, work)


async def work(objects: Objects, namespace: str, args: Namespace) -> int:
    chosen = await asking.choose(objects, namespace, args)
    return await asking.ask(objects, chosen, None if args.no_wait else _stopped, suspend=True)


def _stopped(one: Member) -> bool:
    """A Component that is being deleted, or whose spec is not valid, has another reason. It applies nothing either."""
    return not one.behind if one.key.is_component else one.suspended
