"""`import`: writes manifests that adopt the resources of an existing cloud project.

It only reads the cloud. Resources that cannot be adopted unchanged are left out and reported with the reason.
"""

from __future__ import annotations

import asyncio
import os
import sys
from argparse import ArgumentParser, Namespace
from pathlib import Path

import uvloop

from hooks import stack
from hooks.aruba.importing import Found, Import, Place, Survey, select, survey
from hooks.aruba.importing.names import NAMESPACE
from hooks.aruba.kinds import discover
from hooks.aruba.model.catalog import Catalog
from hooks.aruba.model.failure import Failure
from hooks.aruba.model.wire import Reading
from hooks.aruba.settings import Settings
from hooks.cli.importing.retrying import RetryingCloud
from hooks.cli.importing.text import CannotWrite, stream, write
from hooks.clock import SystemClock
from hooks.settings import Watched

STDOUT = "-"


def add_arguments(parser: ArgumentParser) -> None:
    parser.add_argument("--project", required=True, metavar="ID", help="ID of the project in the cloud")
    parser.add_argument("--namespace", default="default", help="namespace of the objects (default: default)")
    parser.add_argument("--tenant", default="", help="spec.tenant of the objects (default: not set)")
    parser.add_argument(
        "--take-over", action="store_true", help="also adopt resources created by objects of a deleted cluster"
    )
    parser.add_argument(
        "--output", default=STDOUT, metavar="DIR", help="directory for one file per object (default: stdout)"
    )
    parser.add_argument("--force", action="store_true", help="overwrite existing files")
    parser.add_argument("--config-dir", type=Path, help="directory with the ConfigMap's settings, one file per key")
    parser.add_argument("--secret-dir", type=Path, help="directory with the Secret's settings, one file per key")


def run(args: Namespace) -> int:
    """Returns 0; 1 if resources were left out; 2, with one line on stderr, if reading or writing failed."""
    if not NAMESPACE.fullmatch(args.namespace):
        return _fail(f"--namespace {args.namespace!r} is not valid: use lowercase letters, digits and hyphens")
    settings = Watched(Settings, args.config_dir, args.secret_dir, os.environ)
    if settings.current is None or settings.faults:
        for line in settings.faults:
            print(line, file=sys.stderr)
        return 2
    for line in settings.warnings:
        _log(line)
    catalog = discover()
    with asyncio.Runner(loop_factory=uvloop.new_event_loop) as runner:
        found = runner.run(_read_project(catalog, settings.current, args))
    if isinstance(found, str):
        return _fail(found)
    made = select(catalog, found.found, Place(args.namespace, args.tenant, args.take_over))
    try:
        _write_output(made, found, args)
    except CannotWrite as fault:
        return _fail(str(fault))
    for line in [*found.doubts, *map(str, made.left)]:
        print(line, file=sys.stderr)
    return 1 if made.left or found.doubts else 0


def _fail(text: str) -> int:
    print(f"import: {text}", file=sys.stderr)
    return 2


def _write_output(made: Import, found: Survey, args: Namespace) -> None:
    if args.output == STDOUT:
        _print(stream(made, found, args.project))
        return
    count = write(made, found, args.project, Path(args.output), force=args.force)
    print(f"{count} manifests are in {args.output}: kubectl apply -f {args.output}", file=sys.stderr)


def _print(text: str) -> None:
    """Writes to stdout. Raises CannotWrite if the reader, such as `head`, has closed the pipe."""
    try:
        sys.stdout.write(text)
        sys.stdout.flush()
    except BrokenPipeError as fault:
        os.dup2(os.open(os.devnull, os.O_WRONLY), sys.stdout.fileno())  # Python would write the rest again at exit
        raise CannotWrite("the reader closed the output before its end") from fault


async def _read_project(catalog: Catalog, settings: Settings, args: Namespace) -> Survey | str:
    """Returns everything in the project, or the reason why it is not readable."""
    async with stack.pool() as http, RetryingCloud(settings, http, SystemClock(), args.tenant, _log) as cloud:
        kind = catalog["Project"]
        reading = await cloud.item(kind.collection.path, args.project)
        if not isinstance(reading, Reading):
            return f"project {args.project}: {reading.text}"
        if reading.live is None:
            return (
                f"project {args.project} was not found: it does not exist, or this API key has no access to it. "
                "Check --project, which is the ID and not the name, and the API key"
            )
        found = await survey(catalog, Found(kind, kind.collection.path, reading.live), cloud.listing, cloud.item)
        return found.text if isinstance(found, Failure) else found


def _log(text: str) -> None:
    print(f"import: {text}", file=sys.stderr)
