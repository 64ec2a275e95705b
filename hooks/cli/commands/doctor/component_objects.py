"""Checks for Components that are stuck, and for SAP's operator, which serves the same kinds."""

from datetime import datetime, timedelta

from hooks.cli.commands.doctor.installation import report_predecessor
from hooks.cli.commands.doctor.progress import check_progress
from hooks.cli.connection.cluster import meta, path_name
from hooks.cli.inspection.finding import Finding, not_checked, ok, warn
from hooks.cli.installation.operators import COMPONENT
from hooks.cli.installation.workloads import Workload, find_predecessors
from hooks.cli.remedies import EXPLAIN
from hooks.common.advice import Subject
from hooks.common.kube_types.conditions import ready_condition
from hooks.common.kube_types.objects import Raw, dig
from hooks.common.kube_types.results import KubeFailure
from hooks.common.text import MAX_LISTED, list_first, one_line
from hooks.common.times import parse_time
from hooks.component.model.conversion.status import is_from_sap
from hooks.component.model.status import Reason, State

STUCK_AFTER = timedelta(minutes=10)


def check_components(items: list[Raw], now: datetime) -> list[Finding]:
    """Reports the first stuck Components one by one, and counts the rest."""
    progress = check_progress({f"Component {path_name(item)}": item for item in items}, now)
    stuck = [finding for item in items if (finding := _check_stuck(item, now))]
    if len(stuck) > MAX_LISTED:
        summary = warn(
            f"{len(stuck) - MAX_LISTED} more Components are stuck", "check again after you have fixed those above"
        )
        stuck = [*stuck[:MAX_LISTED], summary]
    return [*progress, *stuck] or [ok(f"Components: {len(items)}, none stuck")]


def _check_stuck(item: Raw, now: datetime) -> Finding | None:
    name, state = f"Component {path_name(item)}", dig(item, "status", "state")
    ready = ready_condition(item)
    deleted_at = parse_time(meta(item).get("deletionTimestamp"))
    if dig(item, "status", "observedGeneration") != meta(item).get("generation"):
        return None
    explain = EXPLAIN.advise(Subject.of("", "Component", meta(item)), plugin="component")
    if state == State.READY or ready.get("reason") == Reason.SUSPENDED:
        return None
    age = now - (deleted_at or parse_time(ready.get("lastTransitionTime")) or now)
    if state != State.ERROR and age < STUCK_AFTER:
        return None
    message = f"{name} has been {state} for {age // timedelta(minutes=1)} min: "
    message += one_line(ready.get("message") or "", 200)
    return warn(message, explain)


def check_sap_operator(workloads: list[Workload] | KubeFailure | None, items: list[Raw], active: bool) -> list[Finding]:
    """Reports SAP's operator by its image, or else by its status. `active`: this operator writes dependents."""
    if not isinstance(workloads, list):
        return [not_checked("SAP's operator", workloads)]
    running = [item for item in find_predecessors(COMPONENT, workloads) if item.replicas or item.ready_replicas]
    findings = [report_predecessor("SAP's operator", item, "Component", is_active=active) for item in running]
    written_by_sap = [path_name(item) for item in items if is_from_sap(item)]
    if written_by_sap and not findings:
        fix = "make sure that it is stopped; it may run with another image name (docs/apps/from-sap.md)"
        return [warn(f"SAP's operator wrote the current status of {list_first(written_by_sap)}", fix)]
    return findings or [ok("SAP's operator is not running")]
