"""The part of `plan` for Aruba Cloud: runs the engine on copies of the cluster and the cloud (hooks.aruba.planning)."""

import sys
from argparse import Namespace
from collections.abc import AsyncIterator, Callable, Container, Iterable, Iterator, Mapping, Sequence
from contextlib import asynccontextmanager, suppress
from dataclasses import replace
from functools import partial
from typing import NamedTuple

from hooks.aruba.derived_settings import engine_settings
from hooks.aruba.engine.read.policies import EngineSettings
from hooks.aruba.kinds import discover
from hooks.aruba.model.catalog import Catalog
from hooks.aruba.model.failure import Cause, Failure
from hooks.aruba.model.failure_rules import KEY_CHANGED
from hooks.aruba.model.groups import missing_group_hint
from hooks.aruba.model.likely_mistakes import find_likely_mistakes
from hooks.aruba.model.long_form import named_references
from hooks.aruba.model.phases import API_VERSION
from hooks.aruba.model.published import unpublished
from hooks.aruba.planning import CloudReader, ShadowCloud, ShadowObjects, simulate
from hooks.aruba.planning.shadow_cluster import SecretName
from hooks.aruba.planning.simulation import FinalStatus, PlannedAction, PlanVerb, ShadowClock
from hooks.aruba.schedules.model import SCHEDULE
from hooks.aruba.settings import Settings
from hooks.cli.connection.cloud import RetryingCloud, with_key_hints
from hooks.cli.connection.cluster import CommandClient, path_name
from hooks.cli.objects.cached_reader import MAX_NAMESPACED_REQUESTS
from hooks.cli.output.formatting import terminal_width
from hooks.cli.previews.admission import check_admission
from hooks.cli.previews.cloud_deletions import (
    copy_confirmations,
    is_confirm_deletion_installed,
    note_questions,
    with_lost_manifests,
)
from hooks.cli.previews.cloud_report import build_report
from hooks.cli.previews.connection_secrets import with_secret_conflicts
from hooks.cli.previews.manifests import CannotPlan, RefusedManifest, describe_refusal, validate_manifests
from hooks.cli.previews.output import Highlight, PlanReport, Risk, as_text, with_cluster_flags, wrap_line
from hooks.cli.previews.pending_deletions import find_pending_losses, note_pending_losses
from hooks.cli.previews.renames import warn_of_renames, with_blocked_successors
from hooks.cli.previews.rendered import NOTHING_RENDERED, RenderedObjects
from hooks.cli.previews.rollouts import MAX_REPEATS, is_overtaken, remember_listings
from hooks.cli.previews.schedules import SchedulePlanner, split_schedules
from hooks.cli.previews.secrets import load_secrets, note_changed_variables, secrets_in_manifests
from hooks.cli.previews.suspended import note_suspended
from hooks.cli.previews.warnings import ObjectWarning, find_planned_warnings, read_warnings
from hooks.common.advice import Message
from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw, dig, with_annotations
from hooks.common.kube_types.results import KubeFailure, RequestFailed, if_readable
from hooks.common.kube_types.tool_keys import DELETION_CONFIRMED
from hooks.common.settings import SettingsWatcher
from hooks.common.text import list_first
from hooks.common.times import format_time
from hooks.component.model.names import OBJECT_NAME


class CloudPlan(NamedTuple):
    actions: list[PlannedAction]
    outcomes: list[FinalStatus]
    notes: list[Message | str]
    refusals: list[RefusedManifest]
    objects: ShadowObjects


class _UnreadableCloud(CannotPlan):
    """Has the problems that are certain even without the cloud."""

    def __init__(self, text: str, problems: list[FinalStatus], refusals: list[RefusedManifest]) -> None:
        super().__init__(text)
        self.problems, self.refusals = problems, refusals


class _NoCloud(NamedTuple):
    """Replaces the cloud for a user without its settings, so that the manifests are still checked."""

    text: str

    async def list_resources(self, path: str) -> Failure:
        return Failure(Cause.CREDENTIALS, self.text)

    async def get_resource(self, path: str, resource_id: str) -> Failure:
        return await self.list_resources(path)


async def plan_files(
    cluster: CommandClient,
    settings: Settings,
    documents: list[tuple[str, Raw]],
    notes: list[str],
    rendered: RenderedObjects,
    args: Namespace,
) -> PlanReport:
    prune = args.selector if args.prune else None
    async with _open_cloud(cluster, settings) as cloud:
        return await plan_aruba(
            documents, cluster, cloud.for_tenant, settings, notes, delete=args.delete, prune=prune, rendered=rendered
        )


async def check_rendered(rendered: RenderedObjects, args: Namespace, cluster: CommandClient) -> PlanReport:
    """Returns the plan for the cloud objects of Components. What cannot be checked is a note, not an error."""
    try:
        return await _plan_rendered(rendered, args, cluster)
    except CannotPlan as error:
        problems, refusals = (error.problems, error.refusals) if isinstance(error, _UnreadableCloud) else ([], [])
        note = f"the cloud objects are not fully checked: {error.args[0]}"
        report = build_report([], problems, [note], refusals, rendered.warnings)
        count = len(problems) + len(refusals)
        summary = f"No plan for the cloud. Problems in its manifests: {count}."
        unknown = Highlight(Risk.UNKNOWN, "what happens in Aruba Cloud")
        return report._replace(summary=summary, has_changes=True, highlights=[unknown])


async def _plan_rendered(rendered: RenderedObjects, args: Namespace, cluster: CommandClient) -> PlanReport:
    try:
        settings = read_settings(args, cluster.host.environ)
    except CannotPlan as error:
        no_cloud = _NoCloud(error.args[0])
        return await plan_aruba([], cluster, lambda _tenant: no_cloud, Settings(), delete=False, rendered=rendered)
    async with _open_cloud(cluster, settings) as cloud:
        return await plan_aruba([], cluster, cloud.for_tenant, settings, delete=False, rendered=rendered)


async def find_unchanged_warnings(live: Sequence[Raw], args: Namespace, cluster: CommandClient) -> list[ObjectWarning]:
    """Returns the warnings of cloud objects that no Component would write.

    They come from the status. With an API key, unmanaged contents are looked up too, because the status is minutes old.
    """
    containers = [item for item in live if (kind := discover().get(item["kind"])) and kind.reported_contents]
    current = {(item["kind"], path_name(item)): item for item in live}
    if containers:
        with suppress(CannotPlan):
            refreshed = await _refresh_status(containers, cluster, read_settings(args, cluster.host.environ))
            current |= {(item["kind"], path_name(item)): item for item in refreshed}
    return list(read_warnings(current.values()))


async def _refresh_status(items: list[Raw], cluster: CommandClient, settings: Settings) -> list[Raw]:
    """Returns these objects as their next passes would leave them, or none if the cloud cannot be read.

    Unlike in a plan, the objects that refer to them get no passes.
    """
    catalog = await cluster.served_kinds(discover())
    objects = await copy_objects(catalog, cluster, items)
    objects.resume_all(settings.policies)
    keys, clock = list(map(objects.key, items)), ShadowClock(cluster.now())
    async with _open_cloud(cluster, settings) as cloud:
        resources = ShadowCloud(catalog, cloud.for_tenant, clock)
        await simulate(catalog, objects, resources, clock, _engine_settings(settings), keys)
    return [] if resources.read_failures() else list(filter(None, map(objects.get, keys)))


async def plan_writes(
    cluster: CommandClient, applied: Iterable[Raw], deleted: Iterable[Raw], args: Namespace
) -> PlanReport | None:
    """Returns what these writes of a Component do in the cloud, or None if they do not concern it.

    The plan does not succeed if the writes would wait for a suspended object. It assumes that a person has confirmed
    the deletions on the Component.
    """
    confirmed = (with_annotations(obj, {DELETION_CONFIRMED: obj["metadata"]["uid"]}) for obj in deleted)
    rendered = RenderedObjects.of(applied, confirmed)
    if not rendered:
        return None
    report = await check_rendered(rendered, args, cluster)
    return report._replace(succeeds=False) if report.waits_for_resume else report


def print_cloud_plan(report: PlanReport | None, args: Namespace) -> None:
    if report:
        print("In Aruba Cloud:", as_text(with_cluster_flags(report, args)), sep="\n")


def read_settings(args: Namespace, environ: Mapping[str, str]) -> Settings:
    """Only `plan` has options for the folders."""
    settings = SettingsWatcher(Settings, getattr(args, "config_dir", None), getattr(args, "secret_dir", None), environ)
    if settings.current is None or settings.faults:
        raise CannotPlan(*with_key_hints(settings.faults))
    return settings.current


@asynccontextmanager
async def _open_cloud(cluster: CommandClient, settings: Settings) -> AsyncIterator[RetryingCloud]:
    async with cluster.host.open_http() as http, RetryingCloud(settings, http, cluster.clock, "", log) as cloud:
        with cluster.progress.display():
            yield cloud


def _is_certain(outcome: FinalStatus, objects: ShadowObjects, catalog: Catalog) -> bool:
    """Says whether an object has a problem that does not depend on what the cloud has."""
    named = ((catalog.get(other.kind), other) for other in outcome.message.objects)
    is_missing = any(kind and not objects.find(other.kind, other.path) for kind, other in named)
    return not outcome.done and (outcome.is_invalid or is_missing or outcome.kind == SCHEDULE.kind)


async def plan_aruba(
    documents: list[tuple[str, Raw]],
    cluster: CommandClient,
    reader_for: Callable[[str], CloudReader],
    settings: Settings,
    earlier_notes: Sequence[str] = (),
    *,
    delete: bool,
    prune: str | None = None,
    rendered: RenderedObjects = NOTHING_RENDERED,
) -> PlanReport:
    may_delete = delete or prune is not None or bool(rendered.deleted)
    if may_delete and not settings.confirm_deletion and await is_confirm_deletion_installed(cluster):
        settings = replace(settings, confirm_deletion=True)
    readings = remember_listings(reader_for)
    run = partial(
        simulate_manifests, documents, cluster, readings, settings, delete=delete, prune=prune, rendered=rendered
    )
    plan = await run()
    for _ in range(MAX_REPEATS):
        if not await is_overtaken(discover(), cluster, plan.objects, plan.outcomes):
            break
        plan = await run()
    pending = find_pending_losses(plan.objects, plan.outcomes)
    notes = [*earlier_notes, *plan.notes, *note_pending_losses(pending, plan.outcomes)]
    planned = {(outcome.kind, outcome.path) for outcome in plan.outcomes}
    warnings = find_planned_warnings(plan.objects, plan.actions, plan.outcomes)
    warnings += (warning for warning in rendered.warnings if (warning.kind, warning.path) not in planned)
    actions = list(map(rendered.without_secrets, plan.actions))
    report = build_report(actions, plan.outcomes, notes, plan.refusals, warnings)
    endangered = [Highlight(Risk.MAY_DELETE_DATA, name) for name in pending]
    return report._replace(highlights=[*report.highlights, *endangered])


async def simulate_manifests(
    documents: list[tuple[str, Raw]],
    cluster: CommandClient,
    reader_for: Callable[[str], CloudReader],
    settings: Settings,
    *,
    delete: bool = False,
    prune: str | None = None,
    rendered: RenderedObjects = NOTHING_RENDERED,
) -> CloudPlan:
    """Returns the plan for objects, each with the name of its file. Raises `CannotPlan`.

    `prune` is the label selector of the other objects that are deleted; an empty one selects all. The API server has
    checked the `rendered` objects already.
    """
    manifests, refusals, foreign = _read_documents(documents, rendered, cluster.namespace, delete=delete)
    in_files, whole = [*manifests, *(refusal.manifest for refusal in refusals)], rendered.names
    (schedules, manifests), (pruned_schedules, pruned) = split_schedules(manifests), split_schedules(rendered.deleted)
    catalog, unserved = await _find_kinds(cluster, in_files)
    namespaces = {str(dig(item, "metadata", "name")) for item in foreign if item.get("kind") == "Namespace"}
    unread: list[str] = []
    objects = await copy_objects(catalog, cluster, [*manifests, *schedules, *pruned], unread.append)
    admissible = _without_checked(manifests, unserved, whole)
    notes, refused = await check_admission(cluster, objects, admissible, namespaces, delete=delete)
    refusals, manifests = [*refusals, *refused], _without(manifests, refused)
    notes = [*unread, *notes, *_note_kinds(catalog, unserved, foreign)]
    clock, absent = ShadowClock(cluster.now()), [] if delete else objects.prune_candidates(in_files, prune or "")
    planner = SchedulePlanner(catalog, cluster, objects, settings)
    secrets = secrets_in_manifests(foreign, cluster.namespace)
    keys = [] if delete else _apply_all(objects, manifests, whole, secrets, format_time(clock.now()))
    resumed = objects.resume_all(settings.policies)
    if delete:
        keys = objects.delete_all(manifests, namespaces)
    else:
        notes += await load_secrets(cluster, objects, keys, secrets)
        await planner.apply(schedules)
        keys += objects.delete_all([*planner.surplus, *pruned], ())
        copy_confirmations(pruned, objects)
    await planner.delete(schedules if delete else pruned_schedules)
    if prune is not None:
        prune_notes, refused = await check_admission(cluster, objects, absent, namespaces, delete=True)
        notes, refusals, absent = [*notes, *prune_notes], [*refusals, *refused], _without(absent, refused)
        keys += objects.delete_all(absent, ())
        await planner.prune(in_files, prune)
    resources = ShadowCloud(catalog, reader_for, clock)
    count_pass, engine = partial(cluster.progress.count, "Passes simulated"), _engine_settings(settings)
    planned, outcomes = await simulate(catalog, objects, resources, clock, engine, keys, count_pass)
    await planner.check_sources(ignored=pruned)
    _check_cloud_reads(resources, [*outcomes, *planner.outcomes], refusals, objects, catalog)
    outcomes = with_blocked_successors(catalog, planned, with_secret_conflicts(catalog, objects, outcomes), rendered)
    outcomes = with_lost_manifests(catalog, outcomes, () if delete else _without_checked(manifests, (), whole))
    notes += [
        *note_questions(outcomes),
        *_warn_of_rejections(manifests, planned, objects),
        *note_changed_variables(planned, objects),
        *_note_other_key(settings, outcomes),
        *_note_likely_mistakes(catalog, () if delete else manifests),
    ]
    all_notes = [*notes, *(warn_of_renames(catalog, planned, manifests, absent) if documents else ()), *planner.notes]
    plan = CloudPlan(planned + planner.actions, outcomes + planner.outcomes, all_notes, refusals, objects)
    return _with_suspensions(plan, resumed, planner, rendered)


def _engine_settings(settings: Settings) -> EngineSettings:
    return engine_settings(settings)._replace(lets_children_settle=False)


def _with_suspensions(
    plan: CloudPlan, resumed: Iterable[Raw], planner: SchedulePlanner, rendered: RenderedObjects
) -> CloudPlan:
    """Says what happens only after a resume. `resumed` are the cloud objects whose suspension the plan has ignored."""
    suspended = {(item["kind"], path_name(item)): item for item in (*resumed, *planner.suspended)}
    # A suspended Component or schedule also delays the objects that it writes.
    waiting = {*suspended, *rendered.delayed, *planner.find_delayed(suspended)}
    actions = [action._replace(after_resume=(action.kind, action.path) in waiting) for action in plan.actions]
    outcomes = [outcome._replace(is_suspended=(outcome.kind, outcome.path) in suspended) for outcome in plan.outcomes]
    notes = [*plan.notes, *note_suspended(actions, outcomes, suspended)]
    return plan._replace(actions=actions, outcomes=outcomes, notes=notes)


def _read_documents(
    documents: list[tuple[str, Raw]], rendered: RenderedObjects, namespace: str, *, delete: bool
) -> tuple[list[Raw], list[RefusedManifest], list[Raw]]:
    """Returns the valid cloud objects, the invalid ones, and the objects of other API groups."""
    everything = [*documents, *(("a Component", item) for item in rendered.applied)]
    manifests, refusals = validate_manifests(discover(), everything, namespace)
    if delete and refusals:  # kubectl would delete them all the same
        raise CannotPlan(*map(describe_refusal, refusals))
    return manifests, refusals, [item for _, item in everything if item.get("apiVersion") != API_VERSION]


def _without_checked(manifests: list[Raw], unserved: Container[str], checked: Container[tuple[str, str]]) -> list[Raw]:
    """Returns the manifests that the API server can check, and has not checked yet."""
    return [
        item for item in manifests if item["kind"] not in unserved and (item["kind"], path_name(item)) not in checked
    ]


def _check_cloud_reads(
    resources: ShadowCloud,
    outcomes: Iterable[FinalStatus],
    refusals: list[RefusedManifest],
    objects: ShadowObjects,
    catalog: Catalog,
) -> None:
    if failures := resources.read_failures():
        certain = [outcome for outcome in outcomes if _is_certain(outcome, objects, catalog)]
        raise _UnreadableCloud(f"cannot read the cloud: {failures[0].text}", certain, refusals)


async def _find_kinds(cluster: CommandClient, manifests: list[Raw]) -> tuple[Catalog, list[str]]:
    """Returns the served kinds with those that the files need, as if their groups were enabled, and the latter."""
    served = await cluster.served_kinds(all_kinds := discover())
    unserved = sorted({item["kind"] for item in manifests if served.get(item["kind"]) is None} - {SCHEDULE.kind})
    return all_kinds.only({*served.groups, *(all_kinds[kind].group for kind in unserved)}), unserved


def _note_kinds(catalog: Catalog, unserved: Iterable[str], foreign: list[Raw]) -> Iterator[str]:
    yield from (f"the cluster has no kind {kind}: {missing_group_hint(catalog[kind].group)}" for kind in unserved)
    if lookalikes := [f"{obj.get('apiVersion')} {obj['kind']}" for obj in foreign if catalog.get(str(obj.get("kind")))]:
        yield f"left out, because the apiVersion is not {API_VERSION}: {list_first(lookalikes)}"


def _note_other_key(settings: Settings, outcomes: Iterable[FinalStatus]) -> Iterator[str]:
    if not settings.vault_enabled and any(KEY_CHANGED in outcome.message.cause for outcome in outcomes):
        yield "this plan has used the API key in your ARUBA_CLIENT_ID, so check that it is the operator's key"


def _note_likely_mistakes(catalog: Catalog, manifests: Iterable[Raw]) -> Iterator[str]:
    for item in manifests:
        yield from (f"{item['kind']} {path_name(item)}: {text}" for _, text in find_likely_mistakes(catalog, item))


def _apply_all(
    objects: ShadowObjects,
    manifests: list[Raw],
    whole: Container[tuple[str, str]],
    secrets: Iterable[SecretName],
    now: str,
) -> list[Key]:
    """Applies the manifests. Returns the objects that they or these Secrets affect."""
    applied = [objects.apply(item, now, replaces=(item["kind"], path_name(item)) in whole) for item in manifests]
    watched = objects.followed_secrets()
    followers = [key for name in secrets for key in watched.get(name, ())]
    return objects.with_replacements(objects.with_referrers([*applied, *followers]))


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


async def copy_objects(
    catalog: Catalog, cluster: CommandClient, manifests: list[Raw], note: Callable[[str], None] = lambda _: None
) -> ShadowObjects:
    """Copies the objects of the cluster. Kinds that are not installed yet have none."""
    served = await cluster.served_kinds(catalog)
    try:
        found = await _list_visible(served, cluster, manifests, note)
    except RequestFailed as error:
        raise CannotPlan(error.failure.text) from None
    namespaces = {str(item["metadata"].get("namespace")) for item in (*found, *manifests)}
    is_many = len(namespaces) > MAX_NAMESPACED_REQUESTS
    listed = await if_readable(cluster.list_items("/api/v1/namespaces")) if is_many else None
    if listed is not None:
        return ShadowObjects(catalog, found, {path_name(raw): raw for raw in listed})
    by_name = {name: await if_readable(cluster.get_path(f"/api/v1/namespaces/{name}")) for name in sorted(namespaces)}
    return ShadowObjects(catalog, found, {name: raw for name, raw in by_name.items() if raw is not None})


async def _list_visible(
    catalog: Catalog, cluster: CommandClient, manifests: list[Raw], note: Callable[[str], None]
) -> list[Raw]:
    try:
        return await _list_objects(catalog, cluster, "")
    except RequestFailed as error:
        if error.failure.code != 403:
            raise
    note("you cannot list the cloud objects of all Namespaces, so objects that depend on these may be missing")
    return await _list_related_namespaces(catalog, cluster, manifests)


async def _list_objects(catalog: Catalog, cluster: CommandClient, namespace: str) -> list[Raw]:
    found: list[Raw] = []
    for name, items in (await cluster.list_kinds(catalog, namespace, slim=True)).items():
        if isinstance(items, KubeFailure):
            raise RequestFailed(items._replace(text=f"{name}: {items.text}"))
        found += [{"apiVersion": API_VERSION, "kind": name, **item} for item in items or ()]
    return found


async def _list_related_namespaces(catalog: Catalog, cluster: CommandClient, manifests: list[Raw]) -> list[Raw]:
    """Lists the Namespaces of the manifests, and all that objects refer to. Otherwise targets would seem missing."""
    found: list[Raw] = []
    listed: set[str] = set()
    while pending := _named_namespaces(catalog, [*manifests, *found]) - listed:
        namespace = min(pending)
        found += await _list_objects(catalog, cluster, namespace)
        listed.add(namespace)
    return found


def _named_namespaces(catalog: Catalog, objects: list[Raw]) -> set[str]:
    names = set()
    for item in objects:
        namespace = item["metadata"]["namespace"]
        names.add(namespace)
        if kind := catalog.get(item["kind"]):
            names |= {ref.namespace for _, ref in named_references(kind, item.get("spec") or {}, namespace)}
    return {name for name in names if OBJECT_NAME.fullmatch(name)}


def log(text: str) -> None:
    print(*wrap_line(f"plan: {text}", terminal_width(sys.stderr)), sep="\n", file=sys.stderr)
