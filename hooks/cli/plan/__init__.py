"""`plan`: prints what applying or deleting manifests would do in Aruba Cloud, and the plans of Components.

It changes neither the cluster nor the cloud: the engine runs on copies of both in memory (hooks.aruba.planning).
"""

from __future__ import annotations

import asyncio
import os
import sys
from argparse import ArgumentParser, Namespace
from pathlib import Path

import uvloop

from hooks import stack
from hooks.aruba import operator
from hooks.aruba.kinds import discover
from hooks.aruba.model.catalog import Catalog
from hooks.aruba.model.phases import API_VERSION, GROUP
from hooks.aruba.planning import Objects, Resources, play
from hooks.aruba.planning.play import ShadowClock
from hooks.aruba.settings import Settings
from hooks.cli.plan import components
from hooks.cli.plan.admission import admit
from hooks.cli.plan.aruba import report
from hooks.cli.plan.manifests import CannotPlan, documents, read, read_texts
from hooks.cli.plan.output import Report, as_json, as_markdown, as_text, exit_code, fitted
from hooks.cli.shared.cloud import RetryingCloud
from hooks.cli.shared.cluster import Cluster, add_kubeconfig, at, connection
from hooks.cli.shared.operators import missing
from hooks.clock import SystemClock
from hooks.component.model.resources import BLUEPRINT, COMPONENT
from hooks.http import InvalidURL
from hooks.kube import Unusable
from hooks.meta.objects import Raw
from hooks.meta.outcomes import KubeFailure
from hooks.meta.text import some_of
from hooks.meta.times import format_time
from hooks.settings import Watched

USAGE_ERROR = 1
"""A pipeline must not mistake a wrong option for a plan with changes."""
EXAMPLES = """
%(prog)s -f shop.yaml
%(prog)s -f shop.yaml --delete           # what would go with these objects?
%(prog)s -f shop/ -o markdown            # a comment for a pull request
%(prog)s -f shop/ --detailed-exitcode    # 0: no changes, 1: error, 2: changes
kubectl kustomize overlays/prod | %(prog)s -f - --context prod
"""


def add_arguments(parser: ArgumentParser) -> None:
    parser.add_argument(
        "-f",
        "--filename",
        action="append",
        required=True,
        metavar="FILE",
        help="a file or directory with manifests, or - for stdin",
    )
    parser.add_argument("-n", "--namespace", default="", help="for objects without one (default: the context's)")
    parser.add_argument("--delete", action="store_true", help="plan `kubectl delete` instead of `kubectl apply`")
    parser.add_argument("-o", "--output", choices=("text", "json", "markdown"), default="text", help="default: text")
    parser.add_argument("--detailed-exitcode", action="store_true", help="exit with 2 if the plan has changes")
    parser.add_argument("--files", type=Path, metavar="DIR", help="a folder to use as the source of the Components")
    add_kubeconfig(parser)
    parser.add_argument("--config-dir", type=Path, help="directory with the ConfigMap's settings, one file per key")
    parser.add_argument("--secret-dir", type=Path, help="directory with the Secret's settings, one file per key")


def run(args: Namespace) -> int:
    """Returns 0; 1 for an error or an object that would not reach its goal; with --detailed-exitcode, 2 for changes."""
    try:
        reports = _reports(list(read_texts(args.filename)), args)
        if args.output == "json":
            parts = [as_json(reports)]
        elif args.output == "markdown":
            parts = [as_markdown(one) for one in reports.values()]
        else:
            colour = sys.stdout.isatty() and not os.environ.get("NO_COLOR")
            parts = [as_text(one, colour=colour) for one in reports.values()]
        print(*parts, sep="\n\n")
    except (CannotPlan, Unusable, InvalidURL, OSError) as fault:
        for reason in fault.args if isinstance(fault, CannotPlan) else [str(fault)]:
            _log(reason)
        return 1
    return exit_code(list(reports.values()), detailed=args.detailed_exitcode)


def _reports(texts: list[tuple[str, str]], args: Namespace) -> dict[str, Report]:
    found = [(str(item.get("apiVersion")).partition("/")[0], item.get("kind")) for _, item in documents(texts)]
    of_components = args.files or any((one.group, one.kind) in found for one in (COMPONENT, BLUEPRINT))
    if of_components and args.delete:
        raise CannotPlan("--delete cannot plan for Components or Blueprints: leave them out of the files")
    if of_components and (lacking := missing("component")):
        raise CannotPlan(lacking)
    reports = {}
    if GROUP in dict(found):
        reports["aruba"] = uvloop.run(_run_aruba(texts, args))
    if of_components:
        reports["component"] = asyncio.run(components.run(texts, args))
    if not reports:
        raise CannotPlan(f"the files have no object of {API_VERSION} and no Component: check -f and apiVersion")
    return reports


async def _run_aruba(texts: list[tuple[str, str]], args: Namespace) -> Report:
    settings = Watched(Settings, args.config_dir, args.secret_dir, os.environ)
    if settings.current is None or settings.faults:
        raise CannotPlan(*settings.faults)
    clock = SystemClock()
    client, namespace = connection(args)
    async with client, stack.pool() as http, RetryingCloud(settings.current, http, clock, "", _log) as cloud:
        cluster = Cluster(client, clock, args.namespace or namespace)
        return await plan_aruba(texts, cluster, cloud, settings.current, delete=args.delete)


async def plan_aruba(
    texts: list[tuple[str, str]], cluster: Cluster, cloud: RetryingCloud, settings: Settings, *, delete: bool
) -> Report:
    """Returns the plan for files, each a name and a text. Raises `CannotPlan`."""
    catalog = discover()
    manifests = list(read(catalog, texts, cluster.namespace))
    others = [item for _, item in documents(texts) if item.get("apiVersion") != API_VERSION]
    namespaces = [at(item, "metadata", "name") for item in others if item.get("kind") == "Namespace"]
    objects = await shadow(catalog, cluster, manifests)
    notes = await admit(cluster, objects, manifests, namespaces, delete=delete)
    if alike := [f"{one.get('apiVersion')} {one['kind']}" for one in others if catalog.get(str(one.get("kind")))]:
        notes.append(f"left out, because the apiVersion is not {API_VERSION}: {some_of(alike)}")
    time = ShadowClock(cluster.now())
    if delete:
        keys = objects.delete_all(manifests, namespaces)
    else:
        keys = objects.concerned([objects.apply(item, format_time(time.now())) for item in manifests])
    resources = Resources(catalog, cloud.of, time)
    planned, outcomes = await play(catalog, objects, resources, time, operator.policy(settings), keys)
    if failures := resources.unreadable():
        raise CannotPlan(f"cannot read the cloud: {failures[0].text}")
    return report(planned, outcomes, notes)


async def shadow(catalog: Catalog, cluster: Cluster, manifests: list[Raw]) -> Objects:
    """Copies the objects of the cluster. Kinds that are not installed yet have none."""
    found: list[Raw] = []
    for name, items in (await cluster.objects(catalog)).items():
        if isinstance(items, KubeFailure):
            raise CannotPlan(f"{name}: {items.text}")
        found += [{"apiVersion": API_VERSION, "kind": name, **item} for item in items or ()]
    spaces = {str(item["metadata"].get("namespace")) for item in (*found, *manifests)}
    known = {name: await cluster.get(f"/api/v1/namespaces/{name}") for name in sorted(spaces)}
    return Objects(catalog, found, {name: raw for name, raw in known.items() if isinstance(raw, dict)})


def _log(text: str) -> None:
    print(*fitted(f"plan: {text}"), sep="\n", file=sys.stderr)
