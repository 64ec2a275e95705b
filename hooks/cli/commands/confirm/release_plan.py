"""Builds the plan of a waiting release, from the manifests that the operator has stored at the gate.

Approving needs no access to those manifests. Without it, the plan has the names that the status lists.
"""

from argparse import Namespace
from collections.abc import Sequence

from hooks.cli.commands.confirm.component import require_component
from hooks.cli.components.revisions import read_revision
from hooks.cli.connection.cluster import ApiClient
from hooks.cli.objects.views import ObjectView
from hooks.cli.previews.cloud import check_rendered
from hooks.cli.previews.component_report import build_report
from hooks.cli.previews.components import find_rendered, open_planner
from hooks.cli.previews.manifests import CannotPlan
from hooks.cli.previews.output import PlanReport
from hooks.component.engine.read.component import Component
from hooks.component.engine.read.gate import waiting_release
from hooks.component.model.status import GatedRelease, WaitingRelease
from hooks.component.stored import StoredManifests


async def plan_release(
    cluster: ApiClient, obj: ObjectView, consent: Sequence[str], args: Namespace
) -> dict[str, PlanReport]:
    """Returns the reports of both operators. There is none if only a change of the rules waits."""
    waiting = waiting_release(obj.raw)
    if waiting is None or waiting.release is None:
        return {}
    try:
        return await _run_planner(cluster, require_component(obj), waiting.release, consent, args)
    except CannotPlan as error:
        return {"component": _list_changes(waiting, error.args[0])}


async def _run_planner(
    cluster: ApiClient, component: Component, release: GatedRelease, consent: Sequence[str], args: Namespace
) -> dict[str, PlanReport]:
    async with open_planner(cluster, cluster.host.new_worker()) as planner:
        stored = await read_revision(cluster, component._replace(redactor=planner.redactor), release.as_revision)
        if not isinstance(stored, StoredManifests):
            raise CannotPlan(f"the manifests are not readable: {stored.text}")
        plans = await planner.plan_release(component, stored, consent)
    own = plans[0]
    if not own.possible or (own.unknown and not own.is_complete):
        raise CannotPlan(planner.redactor.redact_message((own.unknown or own.obstacles[0]).cause))
    reports = {}
    if rendered := find_rendered(plans):
        in_cloud = await check_rendered(rendered, args, cluster)
        reports["aruba"] = in_cloud._replace(lines=["In Aruba Cloud:", *in_cloud.lines])
    return reports | {"component": build_report(plans, planner.notes, planner.redactor, edits={})}


def _list_changes(waiting: WaitingRelease, cause: str) -> PlanReport:
    note = f"only names are shown, and nothing of child Components or of the cloud, because {cause}"
    lines = [*(f"    {line}" for line in waiting.changes), "", f"Note: {note}"]
    data = {"changes": list(waiting.changes), "notes": [note]}
    return PlanReport(lines, "as the operator has listed it", data, has_changes=True, succeeds=True)
