"""`import`: writes manifests that adopt the resources of an existing cloud project.

It only reads the cloud and the cluster. Resources that cannot be adopted unchanged are left out, with the reason.
"""

from __future__ import annotations

import os
import sys
from argparse import ArgumentParser, Namespace
from pathlib import Path

import uvloop

from hooks import stack
from hooks.aruba.importing import Found, Import, Place, Survey, select, survey
from hooks.aruba.importing.names import NAMESPACE
from hooks.aruba.importing.scope import by_resource, matching
from hooks.aruba.kinds import discover
from hooks.aruba.model.catalog import Catalog
from hooks.aruba.model.failure import Failure
from hooks.aruba.model.groups import GROUPS
from hooks.aruba.model.wire import Listing, Reading
from hooks.aruba.settings import Settings
from hooks.cli.import_.existing import read_existing, read_namespaces
from hooks.cli.import_.steps import commands, needed_grants, secret_notes
from hooks.cli.import_.text import CannotWrite, stream, write
from hooks.cli.shared.cloud import RetryingCloud
from hooks.cli.shared.cluster import add_kubeconfig, at, path_name
from hooks.cli.shared.progress import Progress
from hooks.clock import SystemClock
from hooks.http import InvalidURL
from hooks.kube import Unusable
from hooks.meta.objects import Raw
from hooks.meta.text import one_line, some_of
from hooks.settings import Watched

STDOUT = "-"
SAVED = "imported.yaml"

EXAMPLES = """
%(prog)s --list
%(prog)s --project 66a10244f62b99c686572a9f -n shop --output shop/
%(prog)s --project 66a10244f62b99c686572a9f --resource elasticip/spare-ip
"""


def add_arguments(parser: ArgumentParser) -> None:
    what = parser.add_mutually_exclusive_group(required=True)
    what.add_argument("--list", action="store_true", help="list the projects with their IDs")
    what.add_argument("--project", metavar="ID", help="ID of the project in the cloud")
    only = "only this resource and what it refers to: an ID, a name or KIND/NAME; may be repeated"
    parser.add_argument("--resource", action="append", default=[], help=only)
    parser.add_argument("-n", "--namespace", help="of the objects (default: the Project's, else the context's)")
    parser.add_argument("--tenant", default="", help="spec.tenant of the objects (default: the Project's, else none)")
    add_kubeconfig(parser)
    parser.add_argument("--no-cluster", action="store_true", help="do not look for objects that exist already")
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
    if args.namespace and not NAMESPACE.fullmatch(args.namespace):
        return _fail(f"--namespace {args.namespace!r} is not valid: use lowercase letters, digits and hyphens")
    settings = Watched(Settings, args.config_dir, args.secret_dir, os.environ)
    if settings.current is None or settings.faults:
        for line in settings.faults:
            print(line, file=sys.stderr)
        return 2
    for line in settings.warnings:
        _log(line)
    try:
        return uvloop.run(_run(discover(), settings.current, args))
    except CannotWrite as fault:
        return _fail(str(fault))


async def _run(catalog: Catalog, settings: Settings, args: Namespace) -> int:
    try:
        catalog, objects, namespace = await read_existing(catalog, args)
    except (Unusable, InvalidURL) as fault:
        # The cluster may be the lost one that is to be rebuilt. The exit code keeps a script from applying duplicates.
        if not args.force:
            await _with_objects(catalog, settings, args, [], "default")
        result = "no file is overwritten" if args.force else "the output may repeat some of them"
        return _fail(f"cannot read the objects of the cluster, so {result}: {fault}. If it has none, pass --no-cluster")
    return await _with_objects(catalog, settings, args, objects, namespace)


async def _with_objects(
    catalog: Catalog, settings: Settings, args: Namespace, objects: list[Raw], namespace: str
) -> int:
    project = by_resource(objects).get(("Project", (args.project or "").lower()))
    namespace = args.namespace or at(project, "metadata", "namespace") or namespace
    place = Place(namespace, args.tenant or at(project, "spec", "tenant") or "", args.take_over)
    async with stack.pool() as http, RetryingCloud(settings, http, SystemClock(), place.tenant, _log) as cloud:
        if args.list:
            return _list(await cloud.listing(catalog["Project"].collection.path), objects)
        with (progress := Progress()).shown():
            found = await _read_project(catalog, cloud, args.project, progress)
    return _fail(found) if isinstance(found, str) else await _import(catalog, settings, found, objects, place, args)


def _list(projects: Listing | Failure, objects: list[Raw]) -> int:
    if isinstance(projects, Failure):
        return _fail(projects.text)
    managed, rows = by_resource(objects), [("ID", "NAME", "OBJECT")]
    for one in sorted(projects.rows, key=lambda one: one.name):
        rows.append((one_line(one.id), one_line(one.name), path_name(managed.get(("Project", one.id.lower()), {}))))
    width = max(len(name) for _, name, _ in rows)
    _print("".join(f"{key:<24}   {name:<{width}}   {item or '<none>'}\n" for key, name, item in rows))
    if not projects.complete:
        _log("the list may be incomplete: run the command again")
    return int(not projects.complete)


async def _import(
    catalog: Catalog, settings: Settings, found: Survey, objects: list[Raw], place: Place, args: Namespace
) -> int:
    only = []
    for word in args.resource:
        matches = matching(found.found, word)
        if len(matches) != 1:
            which = some_of([str(one) for one in matches]) if matches else "nothing in this project"
            return _fail(f"--resource {word} matches {which}: pass the ID of one resource")
        only += matches
    with Progress(f"Resources to check: {len(only or found.found):,}").shown():
        made = select(catalog, found.found, place, objects, only)
    _write_output(made, found, args)
    if count := len(by_resource(objects).keys() & {one.key for one in only or found.found}):
        _log(f"resources that have an object in the cluster already, and get no manifest: {count}")
    if args.output != STDOUT or not sys.stdout.isatty():  # otherwise the terminal shows them as comments
        for line in [*found.doubts, *found.refused, *map(str, made.left)]:
            print(line, file=sys.stderr)
    await _print_steps(catalog, settings, made, place.namespace, args)
    return 1 if made.left or found.doubts else 0


async def _print_steps(catalog: Catalog, settings: Settings, made: Import, namespace: str, args: Namespace) -> None:
    """Prints the next steps to stderr. For manifests on stdout, it does so only if applying them is not enough."""
    to_files = args.output != STDOUT
    if off := [group for group in GROUPS if group not in catalog.groups]:
        _log(f"resources of groups of kinds that are off in the cluster were not read: {', '.join(off)}")
    if not made.adopted:
        _log("no resource gets a manifest, so there is nothing to apply")
        return
    grants, notes = needed_grants(made, args.project, settings), list(secret_notes(made))
    if not (to_files or grants or notes):
        return
    namespaces = await read_namespaces({namespace, *(grant.namespace for grant in grants)}, args)
    where = f"{len(made.adopted)} manifests are in {args.output}" if to_files else f"Save the manifests as {SAVED}"
    lines = commands(made, namespace, grants, namespaces, args.output if to_files else SAVED)
    print(f"{where}. To adopt the resources, run:", *(f"  {line}" for line in lines), *notes, sep="\n", file=sys.stderr)


def _fail(text: str) -> int:
    print(f"import: {text}", file=sys.stderr)
    return 2


def _write_output(made: Import, found: Survey, args: Namespace) -> None:
    progress = Progress(f"Manifests to write: {len(made.adopted):,}")
    if args.output == STDOUT:
        with progress.shown():
            text = stream(made, found, args.project)
        _print(text)
        return
    with progress.shown():
        write(made, found, args.project, Path(args.output), force=args.force)


def _print(text: str) -> None:
    """Writes to stdout. Raises CannotWrite if the reader, such as `head`, has closed the pipe."""
    try:
        sys.stdout.write(text)
        sys.stdout.flush()
    except BrokenPipeError as fault:
        os.dup2(os.open(os.devnull, os.O_WRONLY), sys.stdout.fileno())  # Python would write the rest again at exit
        raise CannotWrite("the reader closed the output before its end") from fault


async def _read_project(catalog: Catalog, cloud: RetryingCloud, project: str, progress: Progress) -> Survey | str:
    """Returns everything in the project, or the reason why it is not readable."""
    kind = catalog["Project"]
    reading = await cloud.item(kind.collection.path, project)
    if not isinstance(reading, Reading):
        return f"project {project}: {reading.text}"
    if reading.live is None:
        return (
            f"project {project} was not found: it does not exist, or this API key has no access to it. "
            "--project is the ID and not the name: --list shows both"
        )

    async def listing(path: str) -> Listing | Failure:
        listed = await cloud.listing(path)
        progress.count("Resources read", 0 if isinstance(listed, Failure) else len(listed.rows))
        return listed

    found = await survey(catalog, Found(kind, kind.collection.path, reading.live), listing, cloud.item)
    return found.text if isinstance(found, Failure) else found


def _log(text: str) -> None:
    print(f"import: {text}", file=sys.stderr)
