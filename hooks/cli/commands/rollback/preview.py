"""Prints what a rollback will do. The planner runs the operator's passes on copies, as it does for `plan`."""

from argparse import Namespace

from hooks.cli.commands.rollback.returning_data import warn_of_returning_data
from hooks.cli.components.revisions import current_revision, read_revision
from hooks.cli.connection.cluster import CommandClient
from hooks.cli.installation.operators import check_installed
from hooks.cli.objects.object_client import CommandError
from hooks.cli.output.formatting import print_message
from hooks.cli.previews.cloud import check_rendered
from hooks.cli.previews.component_report import build_report
from hooks.cli.previews.components import find_rendered, open_planner
from hooks.cli.previews.manifests import CannotPlan
from hooks.cli.previews.output import PlanReport, render
from hooks.component.model.component import Component
from hooks.component.model.status import Revision
from hooks.component.stored import StoredRevision


async def print_preview(cluster: CommandClient, component: Component, target: Revision, args: Namespace) -> bool:
    """Returns false if the revision cannot be read. Raises `CommandError` if the cluster can no longer accept it."""
    title = f"A rollback to revision {target.revision}" + (f" ({target.chart})" if target.chart else "")
    stored = await read_revision(cluster, component, target)
    if not isinstance(stored, StoredRevision):
        print_message(
            f"{title} makes changes that cannot be shown, because its manifests are not readable: {stored.text}"
        )
        return False
    try:
        reports = await _build_reports(cluster, component, target, stored, args)
    except CannotPlan as error:  # the operator needs nothing of this machine, so the rollback can still be requested
        print_message(f"{title} makes changes that cannot be shown: {error.args[0]}")
        return True
    print_message(f"{title} will make these changes:")
    print(f"\n{render(reports, args)}\n")
    return True


async def _build_reports(
    cluster: CommandClient, component: Component, target: Revision, stored: StoredRevision, args: Namespace
) -> dict[str, PlanReport]:
    async with open_planner(cluster, cluster.host.new_worker()) as planner:
        if in_use := current_revision(component):  # for the secrets that the live objects contain
            await read_revision(cluster, component._replace(redactor=planner.redactor), in_use)
        plans = await planner.plan_rollback(component, target.revision, stored)
        kinds = await planner.read_kinds()
    if refusal := plans[0].refusal:
        cause = planner.redactor.redact_message(refusal.cause)
        raise CommandError(f"a rollback to revision {target.revision} would fail: {cause}", *refusal.advice)
    reports = {}
    if rendered := find_rendered(plans):
        in_cloud = await check_rendered(rendered, args, cluster)
        reports["aruba"] = in_cloud._replace(lines=["In Aruba Cloud:", *in_cloud.lines])
    if len(plans) > 1 and (problem := check_installed("component")):
        planner.notes.append(f"this machine cannot render the templates of other Components, because {problem}")
    warn_of_returning_data(plans, component, stored, kinds, reports.get("aruba"))
    reports["component"] = build_report(plans, planner.notes, planner.redactor, edits={})
    return reports
