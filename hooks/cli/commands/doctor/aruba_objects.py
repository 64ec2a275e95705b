"""Checks for objects that are stalled, lack credentials, or still carry the Go operator's finalizer."""

from collections.abc import Iterable, Mapping
from typing import NamedTuple

from hooks.aruba.model.annotations import go_finalizer
from hooks.aruba.model.catalog import Catalog
from hooks.cli.commands.doctor.installation import report_predecessor
from hooks.cli.commands.doctor.progress import check_progress
from hooks.cli.connection.cluster import CommandClient, meta, path_name
from hooks.cli.inspection.finding import Finding, fail, merge_by_fix, not_checked, ok, warn
from hooks.cli.installation.operators import ARUBA
from hooks.cli.installation.workloads import Workload, find_predecessors
from hooks.cli.remedies import EXPLAIN
from hooks.common.advice import Subject
from hooks.common.kube_types.conditions import has_condition, ready_condition
from hooks.common.kube_types.objects import Raw
from hooks.common.kube_types.results import KubeFailure

MAX_NAMED = 3


class ObjectReport(NamedTuple):
    """Findings, the objects with the Go operator's finalizer, and the number of objects of each readable kind."""

    findings: list[Finding]
    with_go_finalizer: list[str]
    counts: Mapping[str, int]


async def check_objects(cluster: CommandClient, catalog: Catalog) -> ObjectReport:
    """Lists all objects and reports those that need attention."""
    unread: dict[str, Finding] = {}
    with_go_finalizer, counts = [], {}
    stalled: dict[str, Subject] = {}
    no_login: dict[str, Subject] = {}
    by_name: dict[str, Raw] = {}
    with cluster.progress.display():
        listed = await cluster.list_kinds(catalog, slim=True)
    for kind, items in listed.items():
        if isinstance(items, KubeFailure):
            unread[kind] = not_checked(f"{kind} objects", items)
        else:
            counts[kind] = len(items or ())
        finalizer = go_finalizer(catalog[kind].names.singular)
        for item in items if isinstance(items, list) else ():
            name = f"{kind} {path_name(item)}"
            by_name[name] = item
            with_go_finalizer += [name] if finalizer in (meta(item).get("finalizers") or ()) else []
            if has_condition(item, "Stalled"):
                stalled[name] = Subject.of("", kind, meta(item))
            if ready_condition(item).get("reason") in ("CredentialsUnavailable", "Forbidden"):
                no_login[name] = Subject.of("", kind, meta(item))
    problems = [*check_progress(by_name, cluster.now()), *_summarize(stalled, no_login)]
    healthy = [ok(f"objects: {len(by_name)}, none stalled")] if counts else []
    findings = [*merge_by_fix(unread), *(problems or healthy)]
    return ObjectReport(findings, with_go_finalizer, counts)


def _summarize(stalled: Mapping[str, Subject], no_login: Mapping[str, Subject]) -> list[Finding]:
    findings = []
    if no_login:
        explain = EXPLAIN.advise(next(iter(no_login.values())), plugin="aruba")  # it names the tenant and its secret
        findings.append(fail(f"credentials are refused or missing for {_format_names(list(no_login))}", explain))
    if stalled:
        steps = (EXPLAIN.advise(subject, plugin="aruba") for subject in list(stalled.values())[:MAX_NAMED])
        findings.append(warn(f"stalled: {_format_names(list(stalled))}", *steps))
    return findings


def check_go_operator(
    workloads: list[Workload] | KubeFailure | None, with_go_finalizer: list[str], base_urls: Iterable[str]
) -> list[Finding]:
    """Reports a running Go operator. With two active operators, both create and delete resources."""
    listed = workloads if isinstance(workloads, list) else []
    running = [item for item in find_predecessors(ARUBA, listed) if item.replicas]
    findings = [report_predecessor("the Go operator", item, "object", is_active=any(base_urls)) for item in running]
    if with_go_finalizer and not running:
        message = f"the Go operator's finalizer is on {_format_names(with_go_finalizer)}"
        fix = "before you activate this operator, make sure that the Go operator is scaled to 0, also in other clusters"
        findings.append(warn(message, fix))
    if not findings and isinstance(workloads, list):
        return [ok("the Go operator is not running")]
    return findings or [not_checked("Go operator", workloads if isinstance(workloads, KubeFailure) else None)]


def _format_names(names: list[str]) -> str:
    more = f" and {len(names) - MAX_NAMED} more" if len(names) > MAX_NAMED else ""
    return ", ".join(names[:MAX_NAMED]) + more
