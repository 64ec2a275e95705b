"""Builds the plan of a waiting release, from the manifests that the operator has stored at the gate.

The first report is the difference between the two stored revisions, which is the same for all who may read them. The
others say what that does to the cluster and the cloud, if the user may read the objects. Approving needs neither.
"""

from argparse import Namespace
from collections.abc import Mapping, Sequence

from hooks.cli.commands.confirm.difference_report import report_difference
from hooks.cli.commands.confirm.object_changes import ManifestChange
from hooks.cli.commands.confirm.release_difference import find_difference
from hooks.cli.components.revisions import read_revision
from hooks.cli.connection.cluster import CommandClient
from hooks.cli.objects.component_lookup import require_component
from hooks.cli.objects.views import ObjectView
from hooks.cli.previews.cloud import check_rendered
from hooks.cli.previews.component_report import build_report
from hooks.cli.previews.components import find_rendered, open_planner
from hooks.cli.previews.manifests import CannotPlan
from hooks.cli.previews.output import PlanReport
from hooks.common.kube_types.keys import Key
from hooks.component.model.component import Component
from hooks.component.model.diff import KnownChanges
from hooks.component.model.gate import waiting_release
from hooks.component.model.messages import describe_end_of_rollback
from hooks.component.model.status import GatedRevision, WaitingRelease
from hooks.component.stored import StoredRevision

_NEEDS_OBJECTS = "The full plan needs the permission to get each object of the release, including its Secrets"
_IN_CLUSTER = "In the cluster, without the fields that are shown above:"


async def plan_release(
    cluster: CommandClient, obj: ObjectView, consent: Sequence[str], args: Namespace
) -> dict[str, PlanReport]:
    """Returns the difference, and the reports of both operators. There is none if only a change of the rules waits."""
    waiting = waiting_release(obj.raw)
    if waiting is None or waiting.next is None:
        return {}
    component = require_component(obj.raw)
    difference = await find_difference(cluster, component, waiting)
    reports = {"revisions": report_difference(difference)}
    if difference.changes is None:
        return reports | {"component": _build_short_report(component, waiting, [])}
    try:
        return reports | await _run_planner(
            cluster, component, waiting.next, consent, _by_key(difference.changes), args
        )
    except CannotPlan as error:
        note = f"the release was not compared with the cluster. {error.args[0].removesuffix('.')}. {_NEEDS_OBJECTS}"
        return reports | {"component": _build_short_report(component, waiting, [note])}


def _by_key(changes: Sequence[ManifestChange]) -> dict[Key, KnownChanges]:
    return {
        change.key: {
            field.raw_path: (field.old and field.old.raw, field.new and field.new.raw) for field in change.fields
        }
        for change in changes
    }


async def _run_planner(
    cluster: CommandClient,
    component: Component,
    pointer: GatedRevision,
    consent: Sequence[str],
    known: Mapping[Key, KnownChanges],
    args: Namespace,
) -> dict[str, PlanReport]:
    async with open_planner(cluster, cluster.host.new_worker()) as planner:
        # This second read registers the secrets of the release with the planner's redactor.
        stored = await read_revision(cluster, component._replace(redactor=planner.redactor), pointer)
        if not isinstance(stored, StoredRevision):
            raise CannotPlan(stored.text)
        if stored.operation is None:
            raise CannotPlan("an older operator has stored this release")
        plans = await planner.plan_release(component, stored, consent)
    own = plans[0]
    if not own.possible or (own.unknown and not own.is_complete):
        raise CannotPlan(planner.redactor.redact_message((own.unknown or own.obstacles[0]).cause))
    reports = {}
    if rendered := find_rendered(plans):
        in_cloud = await check_rendered(rendered, args, cluster)
        reports["aruba"] = in_cloud._replace(lines=["In Aruba Cloud:", *in_cloud.lines])
    in_cluster = build_report(plans, planner.notes, planner.redactor, edits={}, known=known)
    return reports | {"component": in_cluster._replace(lines=[_IN_CLUSTER, *in_cluster.lines])}


def _build_short_report(component: Component, waiting: WaitingRelease, notes: Sequence[str]) -> PlanReport:
    """Stands for the plan against the cluster."""
    rollback = component.status.operation.rollback if component.status.operation else None
    all_notes = [describe_end_of_rollback(rollback.to), *notes] if rollback else list(notes)
    data = {"changes": list(waiting.changes), "notes": all_notes}
    summary = "This is no full plan: it shows nothing of child Components or of the cloud"
    return PlanReport([f"Note: {note}" for note in all_notes], summary, data, has_changes=True, succeeds=True)
