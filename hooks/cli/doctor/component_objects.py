"""Checks for Components that are stuck, and for SAP's operator, which serves the same kinds."""

from __future__ import annotations

import re
from datetime import datetime, timedelta

from hooks.cli.doctor.finding import Finding, fail, not_checked, ok, warn
from hooks.cli.shared.cluster import at, meta, path_name
from hooks.cli.shared.workloads import Workload
from hooks.component.engine.read.sap_status import is_from_sap
from hooks.component.model.status import Reason, State
from hooks.meta.conditions import by_type
from hooks.meta.objects import Raw
from hooks.meta.outcomes import KubeFailure
from hooks.meta.text import NAMED, one_line, some_of
from hooks.meta.times import parse_time

UNSEEN = timedelta(minutes=1)
"""Time after which the operator must have noticed an edit."""
LONG = timedelta(minutes=10)
_SAP_IMAGE = re.compile(r"(^|/)sap/component-operator($|[:@])")


def components(items: list[Raw], now: datetime) -> list[Finding]:
    """Reports the first stuck Components one by one, and counts the rest."""
    stuck = [finding for item in items if (finding := _stuck(item, now))]
    if len(stuck) > NAMED:
        return [*stuck[:NAMED], warn(f"{len(stuck) - NAMED} more Components are stuck", "kubectl get components -A")]
    return stuck or [ok(f"Components: {len(items)}, none stuck")]


def _stuck(item: Raw, now: datetime) -> Finding | None:
    name, state = f"Component {path_name(item)}", at(item, "status", "state")
    ready = by_type(at(item, "status", "conditions")).get("Ready", {})
    deleted = parse_time(meta(item).get("deletionTimestamp"))
    if at(item, "status", "observedGeneration") != meta(item).get("generation"):
        edits = [one.get("time") for one in meta(item).get("managedFields") or () if not one.get("subresource")]
        times = filter(None, map(parse_time, (*edits, meta(item).get("creationTimestamp"))))
        late = now - (deleted or max(times, default=now)) > UNSEEN
        what = f"{name} was edited, but its status does not follow"
        return warn(what, "see the logs of Metacontroller and of the hooks") if late else None
    if state == State.READY or ready.get("reason") == Reason.SUSPENDED:
        return None
    lasting = now - (deleted or parse_time(ready.get("lastTransitionTime")) or now)
    if state != State.ERROR and lasting < LONG:
        return None
    what = f"{name} is {state} for {lasting // timedelta(minutes=1)} min: {one_line(ready.get('message') or '', 200)}"
    return warn(what, f"kubectl -n {meta(item).get('namespace')} describe component {meta(item).get('name')}")


def sap_operator(found: list[Workload] | KubeFailure | None, items: list[Raw], active: bool) -> list[Finding]:
    """Reports SAP's operator by its image, or else by its status. `active`: this operator writes dependents."""
    if not isinstance(found, list):
        return [not_checked("SAP's operator", found)]
    findings = []
    for one in found:
        if (one.wanted or one.ready) and any(map(_SAP_IMAGE.search, one.images)):
            what, stop = f"SAP's operator runs ({one})", f"{one.scale_command}0"
            both = fail(f"{what}, and this operator is active too: both act on every Component", stop)
            findings.append(both if active else warn(what, f"before you activate this operator: {stop}"))
    held = [path_name(one) for one in items if is_from_sap(one)]
    if held and not findings:
        fix = "make sure that it is stopped, also under another image name (docs/how-to/component-migrate.md)"
        return [warn(f"SAP's operator wrote the present status of {some_of(held)}", fix)]
    return findings or [ok("SAP's operator does not run")]
