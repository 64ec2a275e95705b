"""`plan`: prints what applying or deleting manifests would do in Aruba Cloud, and the plans of Components.

It changes neither the cluster nor the cloud: the engine runs on copies of both in memory (hooks.aruba.planning). Start
with `plan_aruba` here, or with the module `components`.
"""

import asyncio
import os
import re
import sys
from argparse import ArgumentParser, Namespace
from collections.abc import Iterable, Iterator, Sequence
from functools import partial
from pathlib import Path

import uvloop

from hooks.aruba import operator
from hooks.aruba.kinds import discover
from hooks.aruba.model.catalog import Catalog
from hooks.aruba.model.groups import missing_group_hint
from hooks.aruba.model.phases import API_VERSION, GROUP
from hooks.aruba.model.published import unpublished
from hooks.aruba.planning import ShadowCloud, ShadowObjects, simulate
from hooks.aruba.planning.shadow_cluster import ObjectKey, SecretName
from hooks.aruba.planning.simulation import PlannedAction, PlanVerb, ShadowClock
from hooks.aruba.schedules.model import SCHEDULE
from hooks.aruba.settings import Settings
from hooks.cli.plan import components
from hooks.cli.plan.admission import check_admission
from hooks.cli.plan.aruba import build_report
from hooks.cli.plan.manifests import CannotPlan, RefusedManifest, describe_refusal, validate_manifests
from hooks.cli.plan.output import PlanReport, as_json, as_markdown, as_text, exit_code, with_cluster_flags, wrap_line
from hooks.cli.plan.renames import warn_of_renames
from hooks.cli.plan.schedules import SchedulePlanner, split_schedules
from hooks.cli.plan.secrets import is_password_secret, load_secrets, secrets_in_manifests
from hooks.cli.shared.cached_reader import MAX_NAMESPACED_REQUESTS
from hooks.cli.shared.cloud import RetryingCloud
from hooks.cli.shared.cluster import ApiClient, add_kubeconfig, dig, open_client, path_name
from hooks.cli.shared.formatting import terminal_width
from hooks.cli.shared.inputs import read_named_files, run_kustomize
from hooks.cli.shared.operators import check_installed
from hooks.cli.shared.progress import ProgressLine
from hooks.common.clock import SystemClock
from hooks.common.http import InvalidURL, clients
from hooks.common.kube_types.objects import Raw
from hooks.common.kube_types.results import KubeFailure
from hooks.common.parsing.documents import Content, read_objects
from hooks.common.parsing.errors import InvalidFileError
from hooks.common.settings import SettingsWatcher
from hooks.common.text import list_first
from hooks.common.times import format_time
from hooks.component.planning.offline import intended_kind
from hooks.kube import KubeconfigError

USAGE_ERROR = 1
"""The exit code for invalid arguments. It is not 2, which a pipeline would mistake for a plan with changes."""
EXAMPLES = """
%(prog)s -f shop.yaml
%(prog)s -f shop.yaml --delete           # what would deleting these objects delete?
%(prog)s -f shop/ --prune                # also show what a prune would delete
%(prog)s -f shop/ -o markdown            # a comment for a pull request
%(prog)s -f shop/ --detailed-exitcode    # 0: no changes, 1: error, 2: changes
%(prog)s -k overlays/prod --context prod
"""


def add_arguments(parser: ArgumentParser) -> None:
    help_text = "a file or directory with manifests, or - for stdin"
    parser.add_argument("-f", "--filename", action="append", default=[], metavar="FILE", help=help_text)
    parser.add_argument("-R", "--recursive", action="store_true", help="read the directories of -f recursively")
    parser.add_argument("-k", "--kustomize", metavar="DIR", help="a directory with a kustomization")
    help_text = "namespace for objects that have none (default: the context's namespace)"
    parser.add_argument("-n", "--namespace", default="", help=help_text)
    mode = parser.add_mutually_exclusive_group()
    mode.add_argument("--delete", action="store_true", help="plan `kubectl delete` instead of `kubectl apply`")
    help_text = "also plan the deletion of cloud objects that are in the files' Namespaces, but not in the files"
    mode.add_argument("--prune", action="store_true", help=help_text)
    parser.add_argument("-l", "--selector", default="", metavar="KEY=VALUE", help="prune only objects with this label")
    help_text = "output format (default: text)"
    parser.add_argument("-o", "--output", choices=("text", "json", "markdown"), default="text", help=help_text)
    parser.add_argument("--detailed-exitcode", action="store_true", help="exit with 2 if the plan has changes")
    parser.add_argument("--files", type=Path, metavar="DIR", help="a folder to use as the source of the Components")
    add_kubeconfig(parser)
    parser.add_argument("--config-dir", type=Path, help="directory with the ConfigMap's settings, one file per key")
    parser.add_argument("--secret-dir", type=Path, help="directory with the Secret's settings, one file per key")


def run(args: Namespace) -> int:
    """Returns 0; 1 for an error or an object that would not reach its goal; with --detailed-exitcode, 2 for changes."""
    notes: list[str] = []
    try:
        files = read_named_files(args.filename, notes.append, recursive=args.recursive)
        reports = _build_reports(files | (run_kustomize(args.kustomize) if args.kustomize else {}), notes, args)
        if args.output == "json":
            parts = [as_json(reports)]
        elif args.output == "markdown":
            parts = [as_markdown(plan) for plan in reports.values()]
        else:
            colour = sys.stdout.isatty() and not os.environ.get("NO_COLOR")
            parts = [as_text(with_cluster_flags(plan, args), colour=colour) for plan in reports.values()]
        print(*parts, sep="\n\n")
    except (CannotPlan, InvalidFileError, KubeconfigError, InvalidURL, OSError) as error:
        for note in notes:
            _log(f"note: {note}")
        for reason in error.args if isinstance(error, CannotPlan | InvalidFileError) else [str(error)]:
            _log(reason)
        return 1
    return exit_code(list(reports.values()), detailed=args.detailed_exitcode)


def _build_reports(files: dict[str, Content], notes: list[str], args: Namespace) -> dict[str, PlanReport]:
    if not args.filename and not args.kustomize:
        raise CannotPlan("specify the manifests with -f or -k")
    if args.selector and not (args.prune and re.fullmatch(r"[\w./-]+=[\w.-]*", args.selector)):
        raise CannotPlan("--selector needs --prune, and one label as KEY=VALUE")
    read_problems: list[str] = []
    with ProgressLine(f"Files to read: {len(files):,}").display():
        documents = read_objects(files, read_problems.append)
    kinds = [(item["apiVersion"].partition("/")[0], item["kind"]) for _, item in documents]
    has_components = args.files or any(intended_kind(*kind) for kind in kinds)
    if has_components and read_problems:
        read_objects(files)  # raises them: a lost Secret or Blueprint would change what the plan deletes
    notes += read_problems
    if has_components and args.delete:
        raise CannotPlan("--delete does not support Components or Blueprints: remove them from the files")
    if has_components and (problem := check_installed("component")):
        raise CannotPlan(problem)
    reports = {}
    if GROUP in dict(kinds) or (not has_components and any(is_password_secret(item) for _, item in documents)):
        reports["aruba"] = uvloop.run(_run_aruba(documents, notes, args))
    if has_components:
        reports["component"] = asyncio.run(components.plan_components(documents, [] if reports else notes, args))
    if not reports:
        raise CannotPlan(f"the files have no object of {API_VERSION} and no Component: check -f and apiVersion")
    return reports


async def _run_aruba(documents: list[tuple[str, Raw]], notes: list[str], args: Namespace) -> PlanReport:
    settings = SettingsWatcher(Settings, args.config_dir, args.secret_dir, os.environ)
    if settings.current is None or settings.faults:
        raise CannotPlan(*settings.faults)
    clock = SystemClock()
    client, namespace = open_client(args, lean=True)
    current = settings.current
    async with client, clients.outbound_client() as http, RetryingCloud(current, http, clock, "", _log) as cloud:
        cluster = ApiClient(client, clock, args.namespace or namespace)
        with cluster.progress.display():
            prune = args.selector if args.prune else None
            return await plan_aruba(documents, cluster, cloud, settings.current, notes, delete=args.delete, prune=prune)


async def plan_aruba(
    documents: list[tuple[str, Raw]],
    cluster: ApiClient,
    cloud: RetryingCloud,
    settings: Settings,
    earlier_notes: Sequence[str] = (),
    *,
    delete: bool,
    prune: str | None = None,
) -> PlanReport:
    """Returns the plan for objects, each with the name of its file. Raises `CannotPlan`.

    `prune` is the label selector of the other objects that are deleted; an empty one selects all.
    """
    all_kinds = discover()
    manifests, refusals = validate_manifests(all_kinds, documents, cluster.namespace)
    if delete and refusals:  # kubectl would delete them all the same
        raise CannotPlan(*map(describe_refusal, refusals))
    in_files = [*manifests, *(refusal.manifest for refusal in refusals)]
    schedules, manifests = split_schedules(manifests)
    served = await cluster.served_kinds(all_kinds)
    unserved = sorted({item["kind"] for item in in_files if served.get(item["kind"]) is None} - {SCHEDULE.kind})
    catalog = _with_unserved(all_kinds, served, unserved)
    foreign = [item for _, item in documents if item.get("apiVersion") != API_VERSION]
    namespaces = {str(dig(item, "metadata", "name")) for item in foreign if item.get("kind") == "Namespace"}
    objects = await copy_objects(catalog, cluster, [*manifests, *schedules])
    admissible = [item for item in manifests if item["kind"] not in unserved]
    notes, refused = await check_admission(cluster, objects, admissible, namespaces, delete=delete)
    notes, refusals, manifests = [*earlier_notes, *notes], [*refusals, *refused], _without(manifests, refused)
    notes += [f"the cluster has no kind {kind}: {missing_group_hint(all_kinds[kind].group)}" for kind in unserved]
    notes += _note_lookalikes(catalog, foreign)
    clock, absent = ShadowClock(cluster.now()), [] if delete else objects.prune_candidates(in_files, prune or "")
    planner = SchedulePlanner(catalog, cluster, objects, settings)
    if delete:
        keys = objects.delete_all(manifests, namespaces)
        await planner.delete(schedules)
    else:
        secrets = secrets_in_manifests(foreign, cluster.namespace)
        keys = _apply_all(objects, manifests, secrets, format_time(clock.now()))
        notes += await load_secrets(cluster, objects, keys, secrets)
        await planner.apply(schedules)
        keys += objects.delete_all(planner.surplus, ())
    if prune is not None:
        prune_notes, refused = await check_admission(cluster, objects, absent, namespaces, delete=True)
        notes, refusals, absent = [*notes, *prune_notes], [*refusals, *refused], _without(absent, refused)
        keys += objects.delete_all(absent, ())
        await planner.prune(in_files, prune)
    resources = ShadowCloud(catalog, cloud.for_tenant, clock)
    count_pass, engine = partial(cluster.progress.count, "Passes simulated"), operator.engine_settings(settings)
    planned, outcomes = await simulate(catalog, objects, resources, clock, engine, keys, count_pass)
    if failures := resources.read_failures():
        raise CannotPlan(f"cannot read the cloud: {failures[0].text}")
    notes += _warn_of_rejections(manifests, planned, objects)
    return build_report(
        planned + planner.actions,
        outcomes + planner.outcomes,
        [*notes, *warn_of_renames(catalog, planned, manifests, absent), *planner.notes],
        refusals,
    )


def _with_unserved(all_kinds: Catalog, served: Catalog, unserved: list[str]) -> Catalog:
    """Returns the served kinds, and those that the files need, as if their groups were enabled."""
    wanted = all_kinds.only({*served.groups, *(all_kinds[kind].group for kind in unserved)})
    return wanted.installed({*map(str, served), *unserved})


def _note_lookalikes(catalog: Catalog, foreign: list[Raw]) -> Iterator[str]:
    if lookalikes := [f"{obj.get('apiVersion')} {obj['kind']}" for obj in foreign if catalog.get(str(obj.get("kind")))]:
        yield f"left out, because the apiVersion is not {API_VERSION}: {list_first(lookalikes)}"


def _apply_all(
    objects: ShadowObjects, manifests: list[Raw], secrets: Iterable[SecretName], now: str
) -> list[ObjectKey]:
    """Applies the manifests. Returns the objects that they or these Secrets affect."""
    applied = [objects.apply(item, now) for item in manifests]
    watched = objects.followed_secrets()
    return objects.with_referrers([*applied, *(key for name in secrets for key in watched.get(name, ()))])


def _without(manifests: list[Raw], refusals: list[RefusedManifest]) -> list[Raw]:
    refused = {id(refusal.manifest) for refusal in refusals}
    return [item for item in manifests if id(item) not in refused]


def _warn_of_rejections(manifests: list[Raw], planned: list[PlannedAction], objects: ShadowObjects) -> Iterator[str]:
    """Yields the reasons why the real cloud may reject a request that its in-memory copy has accepted."""
    verbs = {(step.kind, step.path, step.verb) for step in planned}
    for item in manifests:
        kind, path = item["kind"], path_name(item)
        added = (kind, path, PlanVerb.ADD) in verbs
        if added:
            yield from (f"{kind} {path}: {text}" for _, text in unpublished(item.get("spec") or {}))
        if objects.key(item) in objects.refused and (added or (kind, path, PlanVerb.CHANGE) in verbs):
            yield f"{kind} {path}: the cloud refused the previous spec, and only the cloud can check the new spec"


async def copy_objects(catalog: Catalog, cluster: ApiClient, manifests: list[Raw]) -> ShadowObjects:
    """Copies the objects of the cluster. Kinds that are not installed yet have none."""
    found: list[Raw] = []
    for name, items in (await cluster.list_kinds(await cluster.served_kinds(catalog), slim=True)).items():
        if isinstance(items, KubeFailure):
            raise CannotPlan(f"{name}: {items.text}")
        found += [{"apiVersion": API_VERSION, "kind": name, **item} for item in items or ()]
    namespaces = {str(item["metadata"].get("namespace")) for item in (*found, *manifests)}
    listed = await cluster.list_items("/api/v1/namespaces") if len(namespaces) > MAX_NAMESPACED_REQUESTS else None
    if isinstance(listed, list):
        return ShadowObjects(catalog, found, {path_name(raw): raw for raw in listed})
    by_name = {name: await cluster.get(f"/api/v1/namespaces/{name}") for name in sorted(namespaces)}
    return ShadowObjects(catalog, found, {name: raw for name, raw in by_name.items() if isinstance(raw, dict)})


def _log(text: str) -> None:
    print(*wrap_line(f"plan: {text}", terminal_width(sys.stderr)), sep="\n", file=sys.stderr)
