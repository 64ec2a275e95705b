"""The part of `plan` for Components: finds out what the operator would do (hooks.component.planning)."""

from argparse import Namespace
from collections.abc import AsyncIterator, Iterator, Sequence
from contextlib import aclosing, asynccontextmanager
from functools import partial
from pathlib import Path
from typing import NamedTuple

from hooks.aruba.model.phases import GROUP
from hooks.aruba.planning.suspension import is_reported_suspended
from hooks.cli.charts.downloads import ChartDownloads
from hooks.cli.checkout.source_folder import SourceFolder
from hooks.cli.components.live_edits import LiveEditFinder, LiveEdits
from hooks.cli.connection.cluster import CommandClient
from hooks.cli.connection.permissions import read_team_permissions
from hooks.cli.connection.throttling import RepeatingClient
from hooks.cli.inspection.component_settings import read_installed_settings
from hooks.cli.objects.component_lookup import component_path
from hooks.cli.output.progress import ProgressLine
from hooks.cli.previews.checkout import CheckoutRoots, Documents, replace_source
from hooks.cli.previews.cloud import find_unchanged_warnings
from hooks.cli.previews.component_report import build_report
from hooks.cli.previews.deletion import UNDESCRIBED, find_undescribed
from hooks.cli.previews.manifests import CannotPlan
from hooks.cli.previews.output import PlanReport
from hooks.cli.previews.rendered import RenderedObjects
from hooks.cli.previews.root_pruning import PruningFinder, RootPruning
from hooks.cli.previews.suspended import read_cloud_objects
from hooks.common.clock import Clock
from hooks.common.http import AsyncClient
from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import dig
from hooks.common.kube_types.results import RequestFailed
from hooks.common.settings import SettingsWatcher
from hooks.common.text import list_first
from hooks.component.model.names import SAP_OPERATOR_NAME
from hooks.component.planning.changes import ChangeVerb
from hooks.component.planning.local_files import LocalFiles
from hooks.component.planning.offline import read_manifests
from hooks.component.planning.plan import ComponentPlan
from hooks.component.planning.planner import ComponentPlanner
from hooks.component.planning.ports import NoPlanError
from hooks.component.planning.remote_charts import DownloadChart
from hooks.component.planning.schedule import ProgressCallback
from hooks.component.render.fault import BadInput
from hooks.component.render.pool import Worker, WorkerPool
from hooks.component.settings import Settings
from hooks.kube.config import untrusted_client
from hooks.kube.kubeconfig import RestConfig

_IGNORES_CHECKOUT = "this plan uses the commit that Flux has fetched: to preview a checkout, pass its folder without -f"
_IGNORES_CLOUD = (
    "the Components' cloud objects are unchanged, so this plan has not compared them with the cloud. The operator does "
    "that regularly, and reports differences in their status"
)
_COMPARES_ONLY_SUSPENDED = (
    "the Components' cloud objects are unchanged, so this plan has compared only the suspended ones with the cloud"
)


async def plan_components(
    cluster: CommandClient, inputs: Documents | CheckoutRoots, warnings: Sequence[str], args: Namespace
) -> tuple[PlanReport, RenderedObjects, Documents]:
    """Returns the plan, the cloud objects that Components would write, and the objects that the user applies.

    Raises `CannotPlan`.
    """
    namespace = args.namespace or cluster.namespace
    download = ChartDownloads().download if args.download_charts else None
    while True:
        progress, worker = ProgressLine(), cluster.host.new_worker()
        async with open_planner(cluster, worker, args.config_dir, args.secret_dir, download) as planner:
            planner.notes[:0] = warnings
            args.permissions = await read_team_permissions(cluster, namespace)
            with progress.display():
                planned = await plan_inputs(planner, inputs, args.files, namespace, progress.count)
                if isinstance(planned, CheckoutRoots):
                    inputs = planned
                    continue
                edits = await find_planned_edits(cluster, planned.plans)
                unchanged = (key for plan in planned.plans if plan.is_local for key in plan.unchanged or ())
                live = await read_cloud_objects(cluster, unchanged)
                break
    # A change can wait in a suspended object although its manifest stays.
    suspended = list(filter(is_reported_suspended, live))
    warnings_in_cloud = await find_unchanged_warnings(live, args, cluster)
    if suspended and _IGNORES_CLOUD in planner.notes:
        planner.notes[planner.notes.index(_IGNORES_CLOUD)] = _COMPARES_ONLY_SUSPENDED
    report = build_report(planned.plans, planner.notes, planner.redactor, edits, planner.direct_changes)
    rendered = find_rendered(planned.plans).with_unchanged(suspended)
    return report, rendered._replace(warnings=warnings_in_cloud), planned.documents


class PlannedInputs(NamedTuple):
    plans: list[ComponentPlan]
    documents: Documents


async def plan_inputs(
    planner: ComponentPlanner,
    inputs: Documents | CheckoutRoots,
    source_folder: Path | None,
    namespace: str,
    progress: ProgressCallback,
) -> PlannedInputs | CheckoutRoots:
    """Plans a checkout, or single objects. The cloud objects among them have a plan of their own.

    If a new child renders files that the plan has applied as loose manifests, the plan is wrong. The result is then the
    checkout without those files, which needs a new planner.
    """
    local: LocalFiles | None = None
    pruning = RootPruning([], [], [])
    if isinstance(inputs, CheckoutRoots):
        named = (dig(raw, "metadata", "namespace") for _, raw in inputs.documents())
        live = await planner.list_components({namespace, *filter(None, named)})
        inputs = inputs.without_applied(live)
        documents, local = inputs.documents(), inputs.local_files(live)
        pruning = await PruningFinder(inputs, live, await planner.open_cluster()).find()
    else:
        documents = inputs
        if source_folder:
            local = replace_source(inputs, source_folder, namespace)
    planner.notes += _describe_files(local, documents)
    manifests = read_manifests(documents)
    cloud_objects = (item for item in manifests if item.group == GROUP)
    in_cloud = {Key(GROUP, item.kind, item.namespace or namespace, item.name) for item in cloud_objects}
    others = [item for item in manifests if item.group != GROUP]
    plans = await planner.plan(others, namespace, local, progress, in_cloud)
    if isinstance(inputs, CheckoutRoots):
        remaining = inputs.without_children(await planner.list_planned())
        if len(remaining.loose.units) < len(inputs.loose.units):
            return remaining
        if errors := [*inputs.errors, *map(planner.redactor.redact_message, planner.errors)]:
            raise CannotPlan(*errors)
        planner.notes[:0] = inputs.notes
    planner.notes += pruning.notes
    changed = [change.key for plan in plans if plan.is_local for change in plan.changes if change.before]
    if undescribed := await find_undescribed(changed, await planner.open_cluster()):
        planner.notes.append(f"{UNDESCRIBED}: {list_first(list(map(str, undescribed)))}")
    planner.direct_changes += pruning.changes
    has_cloud_objects = any(key.group == GROUP for plan in plans for key in plan.unchanged or ())
    if has_cloud_objects and not (planner.direct_changes or any(plan.changes for plan in plans)):
        planner.notes.append(_IGNORES_CLOUD)
    removed = {plan.name: plan for plan in pruning.components}
    return PlannedInputs([*(plan for plan in plans if plan.name not in removed), *removed.values()], documents)


def _describe_files(local: LocalFiles | None, documents: Documents) -> Iterator[str]:
    """Yields the notes about files that the Components get, although the user may expect others."""
    if local is None:
        if any(dig(raw, "spec", "sourceRef", "fluxGitRepository") for _, raw in documents):
            yield _IGNORES_CHECKOUT
    elif isinstance(local.files, SourceFolder):
        if local.files.skipped:
            yield f"a source can contain only regular files, so these are left out: {list_first(local.files.skipped)}"
        if not local.is_whole_checkout:
            yield from local.files.describe_doubts()


@asynccontextmanager
async def open_planner(
    cluster: CommandClient,
    worker: Worker,
    config_dir: Path | None = None,
    secret_dir: Path | None = None,
    download: DownloadChart | None = None,
) -> AsyncIterator[ComponentPlanner]:
    """Yields a planner with the settings of the installed operator. Turns its errors into `CannotPlan`."""
    async with cluster.host.open_http() as http, aclosing(WorkerPool([worker])) as workers:
        variables, notes = await read_installed_settings(cluster)
        settings = SettingsWatcher(Settings, config_dir, secret_dir, {**variables, **cluster.host.environ})
        if settings.current is None:
            raise CannotPlan(*settings.faults)
        connect = partial(_connect_remote, clock=cluster.clock)
        planner = ComponentPlanner(settings.current, cluster.client, http, connect, workers, cluster.clock, download)
        planner.notes[:0] = notes
        async with aclosing(planner):
            try:
                yield planner
            except (BadInput, NoPlanError) as error:
                raise CannotPlan(planner.redactor.redact_message(str(error))) from None


def find_rendered(plans: Sequence[ComponentPlan]) -> RenderedObjects:
    """An object that any Component creates again counts as deleted, because its resource is destroyed first."""
    changes = [change for plan in plans if plan.is_local for change in plan.changes]
    removals = (ChangeVerb.DELETE, ChangeVerb.RECREATE)
    deleted = {change.key: change.before for change in changes if change.verb in removals}
    applied = (change.after for change in changes if change.key not in deleted)
    rendered = RenderedObjects.of(filter(None, applied), filter(None, deleted.values()))
    hidden = {(change.key.kind, change.key.path): change.hidden for change in changes}
    delayed = (change.key for change in changes if change.after_resume and change.key.group == GROUP)
    return rendered._replace(hidden=hidden, delayed=frozenset((key.kind, key.path) for key in delayed))


async def find_planned_edits(cluster: CommandClient, plans: Sequence[ComponentPlan]) -> dict[Key, LiveEdits]:
    """Returns the live edits of each Component. Those of an object that the plan writes are reverted by that write."""
    finder, edits = LiveEditFinder(cluster), {}
    for plan in (plan for plan in plans if plan.possible and not plan.is_leaving):
        try:
            raw = await cluster.get_path(component_path(plan.name.namespace, plan.name.name))
        except RequestFailed as error:
            edits[plan.name] = LiveEdits(unread=(f"Live edits are unknown: {error}",))
            continue
        if raw:
            found = await finder.find(raw, plan.unchanged)
            edits[plan.name] = found.reverted_by({change.key for change in plan.changes})
    return edits


def _connect_remote(config: RestConfig, clock: Clock) -> AsyncClient:
    """Returns a client for the cluster in a Component's `spec.kubeConfig`."""
    return RepeatingClient(untrusted_client(config, SAP_OPERATOR_NAME), clock)
