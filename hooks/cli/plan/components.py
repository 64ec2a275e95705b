"""The part of `plan` for Components: prints by wave what the operator would do (hooks.component.planning)."""

from __future__ import annotations

import os
from argparse import Namespace
from collections import Counter
from collections.abc import Iterator, Sequence
from contextlib import aclosing
from functools import partial
from itertools import groupby

from hooks import stack
from hooks.aruba.model.annotations import MOVED_FROM
from hooks.aruba.model.phases import GROUP
from hooks.cli.doctor.component_settings import installed_settings
from hooks.cli.plan.manifests import CannotPlan
from hooks.cli.plan.output import Report
from hooks.cli.plan.renames import rename_warning
from hooks.cli.render import Folder
from hooks.cli.shared.cluster import Cluster, at, connection
from hooks.cli.shared.progress import Progress
from hooks.clock import SystemClock
from hooks.component.engine.report.diff import diff
from hooks.component.model.hiding import Hider
from hooks.component.model.kinds import WITH_DATA
from hooks.component.model.names import NAME
from hooks.component.planning.changes import Change, Verb
from hooks.component.planning.offline import read_manifests
from hooks.component.planning.play import Planned, Planner
from hooks.component.planning.ports import Impossible
from hooks.component.render.fault import BadInput
from hooks.component.render.pool import Pool
from hooks.component.render.process import WorkerProcess
from hooks.component.settings import Settings
from hooks.kube.config import foreign_client
from hooks.meta.objects import Raw
from hooks.meta.text import some_of
from hooks.settings import Watched

_DETAIL = " " * 8


async def run(given: Sequence[tuple[str, Raw]], noted: Sequence[str], args: Namespace) -> Report:
    """Returns the plan for objects, each with the name of its file. Raises `CannotPlan`."""
    clock, files = SystemClock(), Folder(args.files) if args.files else None
    kube, namespace = connection(args, NAME, lean=True)
    async with (
        kube,
        stack.pool() as http,
        aclosing(Pool([WorkerProcess()])) as workers,
    ):
        installed, notes = await installed_settings(Cluster(kube, clock))
        settings = Watched(Settings, args.config_dir, args.secret_dir, {**installed, **os.environ})
        if settings.current is None:
            raise CannotPlan(*settings.faults)
        if files is not None and files.skipped:
            notes.append(f"a source has only plain files, so these are left out: {some_of(files.skipped)}")
        planner = Planner(settings.current, kube, http, partial(foreign_client, user_agent=NAME), workers, clock)
        async with aclosing(planner):
            try:
                with (progress := Progress()).shown():
                    plans = await planner.plan(
                        read_manifests(given), args.namespace or namespace, files, progress.count
                    )
            except (BadInput, Impossible) as fault:
                raise CannotPlan(planner.hider.message(str(fault))) from None
    return report(plans, [*noted, *notes, *planner.notes], planner.hider)


def _lost_in_renames(planned: Planned) -> Iterator[str]:
    """Warns if a Component deletes a cloud object with data, and creates one of that kind that does not take over."""
    for kind in sorted(kind for group, kind in WITH_DATA if group == GROUP):
        changes = [change for change in planned.changes if change.key[:2] == (GROUP, kind)]
        created = [change for change in changes if change.verb is Verb.CREATE]
        new = [change for change in created if MOVED_FROM not in (at(change.after, "metadata", "annotations") or {})]
        old = [change for change in changes if change.verb is Verb.DELETE]
        if new and len(old) > len(created) - len(new):
            names = ([f"{change.key.namespace}/{change.key.name}" for change in some] for some in (old, new))
            yield rename_warning(kind, next(names), next(names), "this plan deletes")


def report(plans: Sequence[Planned], notes: Sequence[str], hider: Hider) -> Report:
    """Describes each Component, then the notes and the totals."""
    notes = [*notes, *(warning for planned in plans for warning in _lost_in_renames(planned))]
    counts = Counter(change.verb for one in plans for change in one.changes)
    totals = ", ".join(f"{verb}: {counts[verb]}" for verb in Verb if counts[verb]) or "no changes"
    lines = [line for one in plans for line in _component(one, hider)]
    lines += [f"Note: {note}" for note in notes]
    ready = sum(not one.obstacles for one in plans)
    data = {
        "components": [_data(one, hider) for one in plans],
        "notes": list(notes),
        "summary": {verb: counts[verb] for verb in Verb},
    }
    summary = f"{totals}; {ready} of {len(plans)} Components would be Ready"
    return Report(lines, summary, data, bool(counts), ready == len(plans))


def _data(planned: Planned, hider: Hider) -> Raw:
    changes = [
        {
            "action": one.verb,
            "kind": one.key.kind,
            "namespace": one.key.namespace,
            "name": one.key.name,
            "wave": one.wave.order,
            "remarks": one.remarks,
            "diff": list(diff(one.before, one.after, hider)) if one.before and one.after else [],
        }
        for one in planned.changes
    ]
    return {
        "name": str(planned.name),
        "planned": planned.possible,
        "changes": changes,
        "problems": [hider.message(text) for text in planned.obstacles],
        "notes": planned.notes,
    }


def _component(planned: Planned, hider: Hider) -> Iterator[str]:
    yield f"Component {planned.name}{planned.rights and ', '}{planned.rights}"
    ordered = sorted(planned.changes, key=lambda one: (one.wave, one.key.namespace, one.key.kind, one.key.name))
    for wave, changes in groupby(ordered, key=lambda one: one.wave):
        yield f"  {'Delete wave' if wave.deletes else 'Wave'} {wave.order}"
        for change in changes:
            yield from _change(change, hider)
    if not ordered and not planned.obstacles:
        yield "  No changes"
    yield from (f"  Note: {note}" for note in planned.notes)
    yield from (f"  {hider.message(text)}" for text in planned.obstacles)
    yield ""


def _change(change: Change, hider: Hider) -> Iterator[str]:
    remarks = f"  ({'; '.join(change.remarks)})" if change.remarks else ""
    yield f"    {change.verb:<9}  {change.key}{remarks}"
    if change.before and change.after:
        yield from (_DETAIL + line for line in diff(change.before, change.after, hider))
