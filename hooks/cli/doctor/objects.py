"""Checks for objects that are stalled, lack credentials, or still carry the Go operator's finalizer."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import NamedTuple

from hooks.aruba.model.catalog import Catalog
from hooks.aruba.model.phases import GROUP
from hooks.cli.doctor.finding import Finding, fail, not_checked, ok, warn
from hooks.cli.shared.cluster import Cluster, at, meta, path_name
from hooks.cli.shared.workloads import Workload, go_operators
from hooks.meta.conditions import by_type
from hooks.meta.outcomes import KubeFailure

NAMED = 3


class Objects(NamedTuple):
    """Findings, objects with the Go operator's finalizer (`held`), and the number of objects of each readable kind."""

    findings: list[Finding]
    held: list[str]
    counts: Mapping[str, int]


async def objects(cluster: Cluster, catalog: Catalog) -> Objects:
    """Lists all objects and reports those that need attention."""
    findings: list[Finding] = []
    held, stalled, refused, counts = [], [], [], {}
    with cluster.progress.shown():
        listed = await cluster.objects(catalog, slim=True)
    for kind, items in listed.items():
        if isinstance(items, KubeFailure):
            findings.append(not_checked(f"{kind} objects", items))
        else:
            counts[kind] = len(items or ())
        finalizer = f"{catalog[kind].names.singular}.{GROUP}/finalizer"
        for item in items if isinstance(items, list) else ():
            name = f"{kind} {path_name(item)}"
            conditions = by_type(at(item, "status", "conditions"))
            held += [name] if finalizer in (meta(item).get("finalizers") or ()) else []
            stalled += [name] if at(conditions, "Stalled", "status") == "True" else []
            refused += [name] if at(conditions, "Ready", "reason") == "CredentialsUnavailable" else []
    findings += _summary(sum(counts.values()), stalled, refused)
    return Objects(findings, held, counts)


def _summary(count: int, stalled: list[str], refused: list[str]) -> list[Finding]:
    findings = []
    if refused:
        fix = "check client-id, client-secret and realm-api; the objects' status.message quotes the response"
        findings.append(fail(f"credentials are refused or missing for {_some(refused)}", fix))
    if stalled:
        findings.append(warn(f"stalled: {_some(stalled)}", "kubectl aruba why NAME shows what each object needs"))
    return findings or [ok(f"objects: {count}, none stalled")]


def go_operator(found: list[Workload] | KubeFailure | None, held: list[str], bases: Iterable[str]) -> list[Finding]:
    """Reports a running Go operator. With two active operators, both create and delete resources."""
    findings = []
    running = [w for w in go_operators(found) if w.wanted] if isinstance(found, list) else []
    for workload in running:
        what = f"the Go operator runs ({workload})"
        if any(bases):
            what = f"{what}, and this operator is active too: both act on every object"
            findings.append(fail(what, workload.stop_command))
        else:
            findings.append(warn(what, f"before you activate this operator: {workload.stop_command}"))
    if held and not running:
        what = f"the Go operator's finalizer is on {_some(held)}"
        fix = "make sure that the Go operator is scaled to 0, also outside this cluster, before you activate this one"
        findings.append(warn(what, fix))
    if not findings and isinstance(found, list):
        return [ok("no Go operator runs")]
    return findings or [not_checked("Go operator", found if isinstance(found, KubeFailure) else None)]


def _some(names: list[str]) -> str:
    more = f" and {len(names) - NAMED} more" if len(names) > NAMED else ""
    return ", ".join(names[:NAMED]) + more
