"""Asks the operator for something with annotations, and waits for its answer in the status."""

from __future__ import annotations

from argparse import ArgumentParser, Namespace
from collections.abc import Callable, Mapping

from hooks.cli.shared.arguments import NAMES, add_scope, add_timeout, place, select
from hooks.cli.shared.hierarchy import Member
from hooks.cli.shared.objects import CommandError, Objects
from hooks.cli.shared.text import paragraph, state


def add_arguments(parser: ArgumentParser) -> None:
    which = parser.add_mutually_exclusive_group(required=True)
    which.add_argument("names", nargs="*", default=[], metavar="OBJECT", help=NAMES)
    which.add_argument("--all", action="store_true", help="all objects of the namespace")
    parser.add_argument("--no-wait", action="store_true", help="do not wait for the operator")
    add_timeout(parser)
    add_scope(parser)


async def choose(objects: Objects, namespace: str, args: Namespace) -> list[Member]:
    """Returns the objects that the arguments name."""
    everything = [one for _, one in (await objects.family(namespace)).walk()]
    if args.all and not everything:
        raise CommandError(f"there are no objects {place(namespace)}")
    return everything if args.all else select(objects.catalog, everything, args.names, namespace, unique=True)


async def ask(
    objects: Objects,
    chosen: list[Member],
    annotations: Mapping[str, str | None],
    done: Callable[[Member], bool] | None,
) -> int:
    """Annotates all objects, and prints the state of each as soon as `done` holds. Returns the exit code."""
    for one in chosen:
        await objects.annotate(one, annotations)
    for one in chosen:
        if done is None:
            print(f"{one.key} annotated")
        elif live := await objects.until(one.key, done):
            print(state(live), *paragraph("" if live.suspended else live.message), sep="\n", flush=True)
        else:
            print(f"{one.key} is gone")
    return 0
