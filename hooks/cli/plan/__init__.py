"""`plan`: prints what applying or deleting manifests would do in Aruba Cloud, and the plans of Components.

It changes neither the cluster nor the cloud: the engine runs on copies of both in memory (hooks.aruba.planning).
"""

from __future__ import annotations

import asyncio
import os
import re
import sys
from argparse import ArgumentParser, Namespace
from collections.abc import Iterator, Sequence
from functools import partial
from pathlib import Path

import uvloop

from hooks import stack
from hooks.aruba import operator
from hooks.aruba.kinds import discover
from hooks.aruba.model.catalog import Catalog
from hooks.aruba.model.groups import needs
from hooks.aruba.model.phases import API_VERSION, GROUP
from hooks.aruba.model.published import unpublished
from hooks.aruba.planning import Objects, Resources, play
from hooks.aruba.planning.play import Planned, ShadowClock, Verb
from hooks.aruba.settings import Settings
from hooks.cli.plan import components
from hooks.cli.plan.admission import admit
from hooks.cli.plan.aruba import report
from hooks.cli.plan.manifests import CannotPlan, checked
from hooks.cli.plan.output import Report, as_json, as_markdown, as_text, exit_code, fitted
from hooks.cli.plan.renames import lost_in_renames
from hooks.cli.plan.secrets import given_secrets, is_password, load_secrets
from hooks.cli.shared.cloud import RetryingCloud
from hooks.cli.shared.cluster import Cluster, add_kubeconfig, at, connection, path_name
from hooks.cli.shared.inputs import built, named_files
from hooks.cli.shared.operators import missing
from hooks.cli.shared.progress import Progress
from hooks.cli.shared.reader import SCATTERED
from hooks.clock import SystemClock
from hooks.component.model.resources import BLUEPRINT, COMPONENT
from hooks.http import InvalidURL
from hooks.kube import Unusable
from hooks.meta.objects import Raw
from hooks.meta.outcomes import KubeFailure
from hooks.meta.text import some_of
from hooks.meta.times import format_time
from hooks.reading.documents import Content, read_objects
from hooks.reading.fault import Unreadable
from hooks.settings import Watched

USAGE_ERROR = 1
"""A pipeline must not mistake a wrong option for a plan with changes."""
EXAMPLES = """
%(prog)s -f shop.yaml
%(prog)s -f shop.yaml --delete           # what would go with these objects?
%(prog)s -f shop/ --prune                # and what would a prune delete?
%(prog)s -f shop/ -o markdown            # a comment for a pull request
%(prog)s -f shop/ --detailed-exitcode    # 0: no changes, 1: error, 2: changes
%(prog)s -k overlays/prod --context prod
"""


def add_arguments(parser: ArgumentParser) -> None:
    parser.add_argument(
        "-f",
        "--filename",
        action="append",
        default=[],
        metavar="FILE",
        help="a file or directory with manifests, or - for stdin",
    )
    parser.add_argument("-R", "--recursive", action="store_true", help="also read the directories below those of -f")
    parser.add_argument("-k", "--kustomize", metavar="DIR", help="a directory with a kustomization")
    parser.add_argument("-n", "--namespace", default="", help="for objects without one (default: the context's)")
    what = parser.add_mutually_exclusive_group()
    what.add_argument("--delete", action="store_true", help="plan `kubectl delete` instead of `kubectl apply`")
    what.add_argument(
        "--prune",
        action="store_true",
        help="also plan the deletion of cloud objects that are in the files' Namespaces, but not in the files",
    )
    parser.add_argument("-l", "--selector", default="", metavar="KEY=VALUE", help="prune only objects with this label")
    parser.add_argument("-o", "--output", choices=("text", "json", "markdown"), default="text", help="default: text")
    parser.add_argument("--detailed-exitcode", action="store_true", help="exit with 2 if the plan has changes")
    parser.add_argument("--files", type=Path, metavar="DIR", help="a folder to use as the source of the Components")
    add_kubeconfig(parser)
    parser.add_argument("--config-dir", type=Path, help="directory with the ConfigMap's settings, one file per key")
    parser.add_argument("--secret-dir", type=Path, help="directory with the Secret's settings, one file per key")


def run(args: Namespace) -> int:
    """Returns 0; 1 for an error or an object that would not reach its goal; with --detailed-exitcode, 2 for changes."""
    notes: list[str] = []
    try:
        files = named_files(args.filename, notes.append, recursive=args.recursive)
        reports = _reports(files | (built(args.kustomize) if args.kustomize else {}), notes, args)
        if args.output == "json":
            parts = [as_json(reports)]
        elif args.output == "markdown":
            parts = [as_markdown(one) for one in reports.values()]
        else:
            colour = sys.stdout.isatty() and not os.environ.get("NO_COLOR")
            parts = [as_text(one, colour=colour) for one in reports.values()]
        print(*parts, sep="\n\n")
    except (CannotPlan, Unreadable, Unusable, InvalidURL, OSError) as fault:
        for note in notes:
            _log(f"note: {note}")
        for reason in fault.args if isinstance(fault, CannotPlan | Unreadable) else [str(fault)]:
            _log(reason)
        return 1
    return exit_code(list(reports.values()), detailed=args.detailed_exitcode)


def _reports(files: dict[str, Content], notes: list[str], args: Namespace) -> dict[str, Report]:
    if not args.filename and not args.kustomize:
        raise CannotPlan("name the manifests with -f or -k")
    if args.selector and not (args.prune and re.fullmatch(r"[\w./-]+=[\w.-]*", args.selector)):
        raise CannotPlan("--selector needs --prune, and one label as KEY=VALUE")
    doubts: list[str] = []
    with Progress(f"Files to read: {len(files):,}").shown():
        given = read_objects(files, doubts.append)
    found = [(item["apiVersion"].partition("/")[0], item["kind"]) for _, item in given]
    of_components = args.files or any((one.group, one.kind) in found for one in (COMPONENT, BLUEPRINT))
    if of_components and doubts:
        read_objects(files)  # raises them: a lost Secret or Blueprint would change what the plan deletes
    notes += doubts
    if of_components and args.delete:
        raise CannotPlan("--delete cannot plan for Components or Blueprints: leave them out of the files")
    if of_components and (lacking := missing("component")):
        raise CannotPlan(lacking)
    reports = {}
    if GROUP in dict(found) or (not of_components and any(is_password(item) for _, item in given)):
        reports["aruba"] = uvloop.run(_run_aruba(given, notes, args))
    if of_components:
        reports["component"] = asyncio.run(components.run(given, [] if reports else notes, args))
    if not reports:
        raise CannotPlan(f"the files have no object of {API_VERSION} and no Component: check -f and apiVersion")
    return reports


async def _run_aruba(given: list[tuple[str, Raw]], notes: list[str], args: Namespace) -> Report:
    settings = Watched(Settings, args.config_dir, args.secret_dir, os.environ)
    if settings.current is None or settings.faults:
        raise CannotPlan(*settings.faults)
    clock = SystemClock()
    client, namespace = connection(args, lean=True)
    async with client, stack.pool() as http, RetryingCloud(settings.current, http, clock, "", _log) as cloud:
        cluster = Cluster(client, clock, args.namespace or namespace)
        with cluster.progress.shown():
            return await plan_aruba(
                given,
                cluster,
                cloud,
                settings.current,
                notes,
                delete=args.delete,
                prune=args.selector if args.prune else None,
            )


async def plan_aruba(
    given: list[tuple[str, Raw]],
    cluster: Cluster,
    cloud: RetryingCloud,
    settings: Settings,
    noted: Sequence[str] = (),
    *,
    delete: bool,
    prune: str | None = None,
) -> Report:
    """Returns the plan for objects, each with the name of its file. Raises `CannotPlan`.

    `prune` is the label selector of the other objects that are deleted; an empty one selects all.
    """
    known = discover()
    manifests = checked(known, given, cluster.namespace)
    served = await cluster.served(known)
    unserved = sorted({item["kind"] for item in manifests if served.get(item["kind"]) is None})
    catalog = known.only({*served.groups, *(known[kind].group for kind in unserved)})
    others = [item for _, item in given if item.get("apiVersion") != API_VERSION]
    namespaces = {str(at(item, "metadata", "name")) for item in others if item.get("kind") == "Namespace"}
    objects = await shadow(catalog, cluster, manifests)
    admissible = [item for item in manifests if item["kind"] not in unserved]
    notes = [*noted, *await admit(cluster, objects, admissible, namespaces, delete=delete)]
    notes += [f"the cluster has no kind {kind}: {needs(known[kind].group)}" for kind in unserved]
    if alike := [f"{one.get('apiVersion')} {one['kind']}" for one in others if catalog.get(str(one.get("kind")))]:
        notes.append(f"left out, because the apiVersion is not {API_VERSION}: {some_of(alike)}")
    time, absent = ShadowClock(cluster.now()), [] if delete else objects.not_among(manifests, prune or "")
    if delete:
        keys = objects.delete_all(manifests, namespaces)
    else:
        applied = [objects.apply(item, format_time(time.now())) for item in manifests]
        secrets, followed = given_secrets(others, cluster.namespace), objects.followed_secrets()
        keys = objects.concerned([*applied, *(key for name in secrets for key in followed.get(name, ()))])
        notes += await load_secrets(cluster, objects, keys, secrets)
    if prune is not None:
        notes += await admit(cluster, objects, absent, namespaces, delete=True)
        keys += objects.delete_all(absent, ())
    resources = Resources(catalog, cloud.of, time)
    passed = partial(cluster.progress.count, "Passes simulated")
    planned, outcomes = await play(catalog, objects, resources, time, operator.policy(settings), keys, passed)
    if failures := resources.unreadable():
        raise CannotPlan(f"cannot read the cloud: {failures[0].text}")
    notes += [*_doubts(manifests, planned, objects), *lost_in_renames(catalog, planned, manifests, absent)]
    return report(planned, outcomes, notes)


def _doubts(manifests: list[Raw], planned: list[Planned], objects: Objects) -> Iterator[str]:
    """Says why the real cloud may refuse a request that its copy has accepted."""
    verbs = {(one.kind, one.path, one.verb) for one in planned}
    for item in manifests:
        kind, path = item["kind"], path_name(item)
        added = (kind, path, Verb.ADD) in verbs
        if added:
            yield from (f"{kind} {path}: {text}" for _, text in unpublished(item.get("spec") or {}))
        if objects.key(item) in objects.refused and (added or (kind, path, Verb.CHANGE) in verbs):
            yield f"{kind} {path}: the cloud has refused its earlier spec, and only the cloud can check the new one"


async def shadow(catalog: Catalog, cluster: Cluster, manifests: list[Raw]) -> Objects:
    """Copies the objects of the cluster. Kinds that are not installed yet have none."""
    found: list[Raw] = []
    for name, items in (await cluster.objects(await cluster.served(catalog), slim=True)).items():
        if isinstance(items, KubeFailure):
            raise CannotPlan(f"{name}: {items.text}")
        found += [{"apiVersion": API_VERSION, "kind": name, **item} for item in items or ()]
    spaces = {str(item["metadata"].get("namespace")) for item in (*found, *manifests)}
    listed = await cluster.items("/api/v1/namespaces") if len(spaces) > SCATTERED else None
    if isinstance(listed, list):
        return Objects(catalog, found, {path_name(raw): raw for raw in listed})
    known = {name: await cluster.get(f"/api/v1/namespaces/{name}") for name in sorted(spaces)}
    return Objects(catalog, found, {name: raw for name, raw in known.items() if isinstance(raw, dict)})


def _log(text: str) -> None:
    print(*fitted(f"plan: {text}"), sep="\n", file=sys.stderr)
