"""Builds the plan of a waiting release, from the manifests that the operator has stored at the gate.

Approving needs no access to those manifests, nor to the objects. Without the objects, the plan compares the manifests
with those of the last release that has passed. Without the manifests, it has the names that the status lists.
"""

from argparse import Namespace
from collections.abc import Iterator, Sequence
from http import HTTPStatus

from hooks.cli.components.revisions import read_revision
from hooks.cli.connection.cluster import CommandClient
from hooks.cli.objects.component_lookup import require_component
from hooks.cli.objects.views import ObjectView
from hooks.cli.previews.cloud import check_rendered
from hooks.cli.previews.component_report import build_report
from hooks.cli.previews.components import find_rendered, open_planner
from hooks.cli.previews.manifests import CannotPlan
from hooks.cli.previews.output import PlanReport
from hooks.component.model.component import Component
from hooks.component.model.diff import HiddenFields, diff_lines
from hooks.component.model.gate import waiting_release
from hooks.component.model.messages import describe_end_of_rollback
from hooks.component.model.status import GatedRevision, WaitingRelease
from hooks.component.stored import StoredRevision, gate_secret_names

_NEEDS_OBJECTS = "The full plan needs the permission to get each object of the release, including its Secrets"
_NEEDS_MANIFESTS = (
    "For the values, ask the owner of the Namespace for the permission to get the Secrets {} and {}. "
    "They have all manifests of the Component, including its Secrets"
)


async def plan_release(
    cluster: CommandClient, obj: ObjectView, consent: Sequence[str], args: Namespace
) -> dict[str, PlanReport]:
    """Returns the reports of both operators. There is none if only a change of the rules waits."""
    waiting = waiting_release(obj.raw)
    if waiting is None or waiting.next is None:
        return {}
    component = require_component(obj.raw)
    stored = await read_revision(cluster, component, waiting.next)
    if not isinstance(stored, StoredRevision):
        notes = [f"only names are shown, because the manifests are not readable: {stored.text}"]
        if stored.code == HTTPStatus.FORBIDDEN:
            notes = ["only names are shown", _NEEDS_MANIFESTS.format(*gate_secret_names(component.name))]
        return {"component": _build_short_report(component, waiting, [], notes)}
    try:
        return await _run_planner(cluster, component, waiting.next, consent, args)
    except CannotPlan as error:
        running = await _read_last_passed(cluster, component)
        differences = list(_compare_manifests(component, running, stored)) if running else []
        notes = [f"the release was not compared with the cluster. {error.args[0]}", _NEEDS_OBJECTS]
        return {"component": _build_short_report(component, waiting, differences, notes)}


async def _read_last_passed(cluster: CommandClient, component: Component) -> StoredRevision | None:
    gate = component.status.gate
    if gate is None or gate.passed is None:
        return None
    found = await read_revision(cluster, component, gate.passed)
    return found if isinstance(found, StoredRevision) else None


async def _run_planner(
    cluster: CommandClient, component: Component, pointer: GatedRevision, consent: Sequence[str], args: Namespace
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
    return reports | {"component": build_report(plans, planner.notes, planner.redactor, edits={})}


def _compare_manifests(component: Component, running: StoredRevision, waiting: StoredRevision) -> Iterator[str]:
    """Yields the changed fields of the objects that both releases have."""
    cluster_scoped = {item.key[:2] for item in component.status.inventory if not item.namespace}
    before, after = running.bodies(cluster_scoped), waiting.bodies(cluster_scoped)
    redactor = component.redactor
    for key in sorted(before.keys() & after.keys()):
        hidden = HiddenFields(running.secret_fields_of(before[key]), waiting.secret_fields_of(after[key]))
        if lines := list(diff_lines(before[key], after[key], redactor, hidden)):
            yield redactor.redact_message(str(key))
            yield from (f"    {line}" for line in lines)


def _build_short_report(
    component: Component, waiting: WaitingRelease, differences: Sequence[str], notes: Sequence[str]
) -> PlanReport:
    """`notes` are the cause and the next step."""
    rollback = component.status.operation.rollback if component.status.operation else None
    all_notes = [describe_end_of_rollback(rollback.to)] if rollback else []
    all_notes.append(". ".join(text.removesuffix(".") for text in notes))
    lines = ["The operator lists these changes:", *(f"    {line}" for line in waiting.changes)]
    if differences:
        compared = "the release that was rolled back" if rollback else "the running release"
        lines += [f"The manifests differ from those of {compared}:", *(f"    {line}" for line in differences)]
    lines += ["", *(f"Note: {note}" for note in all_notes)]
    data = {"changes": list(waiting.changes), "differences": list(differences), "notes": all_notes}
    summary = "This is no full plan: it shows nothing of child Components or of the cloud"
    return PlanReport(lines, summary, data, has_changes=True, succeeds=True)
