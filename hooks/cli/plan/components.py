"""The part of `plan` for Components: prints by wave what the operator would do (hooks.component.planning)."""

import os
from argparse import Namespace
from collections import Counter
from collections.abc import AsyncIterator, Iterator, Mapping, Sequence
from contextlib import aclosing, asynccontextmanager
from functools import partial
from itertools import groupby
from pathlib import Path

from hooks.aruba.kinds import discover
from hooks.aruba.model.annotations import MOVED_FROM
from hooks.aruba.model.phases import GROUP
from hooks.cli.doctor.component_settings import read_installed_settings
from hooks.cli.plan.manifests import CannotPlan
from hooks.cli.plan.output import PlanReport, prefixed, remedies_of
from hooks.cli.plan.renames import rename_warning
from hooks.cli.plan.rendered import RenderedObjects
from hooks.cli.shared.cluster import ApiClient, open_client
from hooks.cli.shared.components import component_path
from hooks.cli.shared.live_edits import LiveEditFinder, LiveEdits
from hooks.cli.shared.progress import ProgressLine
from hooks.cli.shared.source_folder import SourceFolder
from hooks.common.advice import Message
from hooks.common.clock import SystemClock
from hooks.common.http import clients
from hooks.common.kube_types.objects import Raw, dig
from hooks.common.kube_types.results import KubeFailure
from hooks.common.settings import SettingsWatcher
from hooks.common.text import list_first
from hooks.component.engine.decide.dependencies import ComponentName
from hooks.component.engine.report.diff import diff_lines
from hooks.component.model.names import SAP_OPERATOR_NAME
from hooks.component.model.redaction import Redactor
from hooks.component.planning.changes import ChangeVerb, ObjectChange
from hooks.component.planning.offline import read_manifests
from hooks.component.planning.planner import ComponentPlan, ComponentPlanner
from hooks.component.planning.ports import NoPlanError
from hooks.component.render.fault import BadInput
from hooks.component.render.pool import Worker, WorkerPool
from hooks.component.render.process import WorkerProcess
from hooks.component.settings import Settings
from hooks.kube.config import untrusted_client

_DIFF_INDENT = " " * 8


async def plan_components(
    documents: Sequence[tuple[str, Raw]], warnings: Sequence[str], args: Namespace
) -> tuple[PlanReport, RenderedObjects]:
    """Returns the plan for objects with the names of their files, and its cloud objects. Raises `CannotPlan`."""
    files = SourceFolder(args.files) if args.files else None
    kube, namespace = open_client(args, SAP_OPERATOR_NAME, lean=True)
    cluster = ApiClient(kube, SystemClock())
    async with kube, open_planner(cluster, WorkerProcess(), args.config_dir, args.secret_dir) as planner:
        if files is not None and files.skipped:
            skipped = list_first(files.skipped)
            planner.notes.append(f"a source can contain only regular files, so these are left out: {skipped}")
        with (progress := ProgressLine()).display():
            plans = await planner.plan(read_manifests(documents), args.namespace or namespace, files, progress.count)
            edits = await find_planned_edits(cluster, plans)
    return build_report(plans, [*warnings, *planner.notes], planner.redactor, edits), find_rendered(plans)


@asynccontextmanager
async def open_planner(
    cluster: ApiClient, worker: Worker, config_dir: Path | None = None, secret_dir: Path | None = None
) -> AsyncIterator[ComponentPlanner]:
    """Yields a planner with the settings of the installed operator. Turns its errors into `CannotPlan`."""
    async with clients.outbound_client() as http, aclosing(WorkerPool([worker])) as workers:
        variables, notes = await read_installed_settings(cluster)
        settings = SettingsWatcher(Settings, config_dir, secret_dir, {**variables, **os.environ})
        if settings.current is None:
            raise CannotPlan(*settings.faults)
        connect = partial(untrusted_client, user_agent=SAP_OPERATOR_NAME)
        planner = ComponentPlanner(settings.current, cluster.client, http, connect, workers, cluster.clock)
        planner.notes[:0] = notes
        async with aclosing(planner):
            try:
                yield planner
            except (BadInput, NoPlanError) as error:
                raise CannotPlan(planner.redactor.redact_message(str(error))) from None


def find_rendered(plans: Sequence[ComponentPlan]) -> RenderedObjects:
    """A re-created object counts as deleted, because its resource is destroyed before the new one is planned."""
    changes = [change for plan in plans if plan.is_local for change in plan.changes]
    removals = (ChangeVerb.DELETE, ChangeVerb.RECREATE)
    applied = (change.after for change in changes if change.verb not in removals)
    deleted = (change.before for change in changes if change.verb in removals)
    return RenderedObjects.of(filter(None, applied), filter(None, deleted))


async def find_planned_edits(cluster: ApiClient, plans: Sequence[ComponentPlan]) -> dict[ComponentName, LiveEdits]:
    """Returns the live edits of each Component. Those of an object that the plan writes are reverted by that write."""
    finder, edits = LiveEditFinder(cluster), {}
    for plan in (plan for plan in plans if plan.possible):
        raw = await cluster.get(component_path(*plan.name))
        if isinstance(raw, KubeFailure):
            edits[plan.name] = LiveEdits(unread=(f"Live edits are unknown: {raw.text}",))
        elif raw:
            found = await finder.find(raw, plan.unchanged)
            edits[plan.name] = found.reverted_by({change.key for change in plan.changes})
    return edits


def _warn_of_renames(plan: ComponentPlan) -> Iterator[Message]:
    """Warns if a Component deletes a cloud object with data, and creates one of that kind that does not take over."""
    for kind in sorted(str(kind) for kind in discover() if kind.may_contain_data):
        changes = [change for change in plan.changes if change.key[:2] == (GROUP, kind)]
        created = [change for change in changes if change.verb is ChangeVerb.CREATE]
        new = [change for change in created if MOVED_FROM not in (dig(change.after, "metadata", "annotations") or {})]
        old = [change for change in changes if change.verb is ChangeVerb.DELETE]
        if new and len(old) > len(created) - len(new):
            names = ([f"{change.key.namespace}/{change.key.name}" for change in group] for group in (old, new))
            yield rename_warning(kind, next(names), next(names), "this plan deletes")


def build_report(
    plans: Sequence[ComponentPlan], notes: Sequence[str], redactor: Redactor, edits: Mapping[ComponentName, LiveEdits]
) -> PlanReport:
    """Describes each Component, then the notes and the totals."""
    remarks: list[Message | str] = [*notes, *(warning for plan in plans for warning in _warn_of_renames(plan))]
    counts = Counter(change.verb for plan in plans for change in plan.changes)
    totals = ", ".join(f"{verb}: {counts[verb]}" for verb in ChangeVerb if counts[verb]) or "no changes"
    edited = len({edit.key for found in edits.values() for edit in found.edits if edit.is_drift})
    totals += f"; edited in the cluster: {edited}" * bool(edited)
    with_edits = [(plan, edits.get(plan.name, LiveEdits())) for plan in plans]
    lines = [line for plan, found in with_edits for line in _format_component(plan, found, redactor)]
    lines += [prefixed("Note: ", note) for note in remarks]
    ready = sum(not plan.obstacles for plan in plans)
    by_verb = {verb: counts[verb] for verb in ChangeVerb}
    described = [_to_json(plan, redactor) | {"liveEdits": found.as_json()} for plan, found in with_edits]
    data = {
        "components": described,
        "notes": list(map(str, remarks)),
        "remedies": remedies_of(*remarks),
        "summary": by_verb,
    }
    summary = f"{totals}; {ready} of {len(plans)} Components would be Ready"
    return PlanReport(lines, summary, data, bool(counts or edited), ready == len(plans))


def _to_json(plan: ComponentPlan, redactor: Redactor) -> Raw:
    changes = [
        {
            "action": change.verb,
            "kind": change.key.kind,
            "namespace": change.key.namespace,
            "name": change.key.name,
            "wave": change.wave.order,
            "remarks": change.remarks,
            "diff": list(diff_lines(change.before, change.after, redactor)) if change.before and change.after else [],
        }
        for change in plan.changes
    ]
    problems = [_redact(message, redactor) for message in plan.obstacles]
    return {
        "name": str(plan.name),
        "planned": plan.possible,
        "changes": changes,
        "problems": list(map(str, problems)),
        "notes": list(map(str, plan.notes)),
        "remedies": remedies_of(*problems, *plan.notes),
    }


def _redact(message: Message, redactor: Redactor) -> Message:
    """Omits advice with a secret, because a redacted command is another command."""
    advice = tuple(item for item in message.advice if redactor.redact_message(str(item)) == str(item))
    return Message(redactor.redact_message(message.cause), advice)


def _format_component(plan: ComponentPlan, edits: LiveEdits, redactor: Redactor) -> Iterator[Message | str]:
    yield f"Component {plan.name}{plan.acting_as and ', '}{plan.acting_as}"
    ordered = sorted(plan.changes, key=lambda item: (item.wave, item.key.namespace, item.key.kind, item.key.name))
    for wave, changes in groupby(ordered, key=lambda item: item.wave):
        yield f"  {'Delete wave' if wave.deletes else 'Wave'} {wave.order}"
        for change in changes:
            yield from _format_change(change, redactor)
    if not ordered and not plan.obstacles:
        yield "  No changes in the manifests" if edits.edits else "  No changes"
    if edits.edits:
        yield "  Live edits"
        *first, last = (f"    {paragraph}" for paragraph in edits.describe())
        yield from first
        yield Message(last, edits.advice)
    yield from (f"  Note: {text}" for text in edits.unknown)
    yield from (prefixed("  Note: ", note) for note in plan.notes)
    yield from (prefixed("  ", _redact(message, redactor)) for message in plan.obstacles)
    yield ""


def _format_change(change: ObjectChange, redactor: Redactor) -> Iterator[str]:
    remarks = f"  ({'; '.join(change.remarks)})" if change.remarks else ""
    yield f"    {change.verb:<9}  {change.key}{remarks}"
    if change.before and change.after:
        yield from (_DIFF_INDENT + line for line in diff_lines(change.before, change.after, redactor))
