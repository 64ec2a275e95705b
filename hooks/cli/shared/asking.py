"""Asks the operators for something with a patch, and waits for their answer in the status."""

from __future__ import annotations

import sys
from argparse import ArgumentParser, Namespace
from collections.abc import Callable

from hooks.aruba.model.annotations import SUSPEND
from hooks.cli.shared.arguments import NAMES, add_scope, add_timeout, for_components, place
from hooks.cli.shared.choosing import named, surveyed
from hooks.cli.shared.cluster import at
from hooks.cli.shared.forest import owners_first
from hooks.cli.shared.hierarchy import Member
from hooks.cli.shared.objects import CommandError, Objects
from hooks.cli.shared.reader import Reader
from hooks.cli.shared.text import paragraph, state
from hooks.component.model.resources import COMPONENT
from hooks.meta.objects import Raw

MANAGER = "aruba-hooks"
"""A Component removes what `kubectl` has added to its objects. With that name, a suspension would not last."""


def add_arguments(parser: ArgumentParser) -> None:
    which = parser.add_mutually_exclusive_group(required=True)
    which.add_argument("names", nargs="*", default=[], metavar="OBJECT", help=NAMES)
    everything = "all cloud objects of the namespace; with `kubectl component`, all Components"
    which.add_argument("--all", action="store_true", help=everything)
    parser.add_argument("--no-wait", action="store_true", help="do not wait for the operator")
    add_timeout(parser)
    add_scope(parser)


async def choose(objects: Objects, namespace: str, args: Namespace) -> list[Member]:
    """Returns the objects that the arguments name."""
    reader, components = Reader(objects), for_components(args)
    if not args.all:
        return await named(reader, namespace, args, unique=True)
    survey = await surveyed(reader, namespace)
    for kind, failure in survey.unread.items():
        if (kind == COMPONENT.kind) == components:
            raise CommandError(f"cannot list the kind {kind}: {failure.text}")
    chosen = [one for one in survey.members.values() if one.key.is_component == components]
    if not components and len(chosen) < len(survey.members):
        print("--all leaves out the Components. For those, use: kubectl component", file=sys.stderr)
    if not chosen:
        raise CommandError(f"there are no {'Components' if components else 'cloud objects'} {place(namespace)}")
    return owners_first(chosen)


def request(objects: Objects, one: Member, *, suspend: bool | None) -> Raw:
    """Returns the patch that suspends an object, resumes it with a new pass, or for None only asks for that pass."""
    # The end of a pause must not start an upgrade again that has failed and was rolled back.
    quiet = suspend or (suspend is False and at(one.raw, "status", "operation", "rollback", "failure"))
    annotations: Raw = {} if quiet else dict(objects.new_pass(one.key))
    if suspend is not None and one.key.is_component:
        return {"metadata": {"annotations": annotations}, "spec": {"suspend": suspend or None}}
    if suspend is not None:
        annotations[SUSPEND] = "true" if suspend else None
    return {"metadata": {"annotations": annotations}}


async def ask(
    objects: Objects, chosen: list[Member], done: Callable[[Member], bool] | None, *, suspend: bool | None = None
) -> int:
    """Patches all objects, and prints the state of each as soon as `done` holds. Returns the exit code."""
    for one in chosen:
        await objects.patch(one, lambda live: request(objects, live, suspend=suspend), MANAGER)
    for one in chosen:
        if done is None:
            print(f"{one.key} {'patched' if one.key.is_component else 'annotated'}")
        elif live := await objects.until(one.key, done):
            print(state(live), *paragraph("" if live.suspended else live.message), sep="\n", flush=True)
        else:
            print(f"{one.key} is gone")
    return 0
