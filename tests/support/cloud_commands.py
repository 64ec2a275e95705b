"""Runs the everyday commands against a system, in virtual time."""

from __future__ import annotations

from argparse import ArgumentParser
from collections.abc import Awaitable, Callable
from importlib import import_module
from typing import Any

from hooks.aruba.kinds import discover
from hooks.cli.connection.cluster import CommandClient
from hooks.cli.objects.object_client import ObjectClient
from hooks.cli.usage import usage_of
from hooks.common.http import Response
from tests.support.system import System

BeforeWrite = Callable[[str, dict[str, Any]], Awaitable[Response | None]]

ENTRY_POINTS = {  # for each command, its function in the module hooks.cli.<command>
    "test": "run_tests",
    "confirm": "confirm_objects",
    "graph": "print_graph",
    "history": "print_history",
    "notes": "print_notes",
    "reconcile": "request_reconcile",
    "remove": "remove_component",
    "resume": "resume_objects",
    "rollback": "roll_back",
    "suspend": "suspend_objects",
    "tree": "print_tree",
    "undelete": "undelete_objects",
    "why": "explain",
}


async def run_command(system: System, line: str, before: BeforeWrite | None = None) -> int:
    """Returns the exit code. `before` sees method and arguments of each write, and may answer in the server's place."""

    class InterceptingClient(CommandClient):
        async def request(self, method: str, path: str, **options: Any) -> Response:
            response = await before(method, options) if before and method != "GET" else None
            return response or await super().request(method, path, **options)

    name, *words = line.split()
    parser = ArgumentParser()
    usage_of(name).add_arguments(parser)
    args = parser.parse_args(words)
    await system.clock.sleep(0.01)
    objects = ObjectClient(InterceptingClient(system.kube, system.clock), discover(), getattr(args, "timeout", 0.0))
    return await entry_point(name)(objects, "" if args.all_namespaces else args.namespace or "default", args)


def entry_point(name: str):
    """Returns the coroutine function that a command runs once it has its client and its Namespace."""
    return getattr(import_module(f"hooks.cli.commands.{name}"), ENTRY_POINTS[name])
