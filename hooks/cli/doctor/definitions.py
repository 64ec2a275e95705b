"""Checks that the CRDs are installed and match this version."""

from __future__ import annotations

import asyncio
from typing import Any, NamedTuple

from hooks.cli.doctor.expected import Expected
from hooks.cli.doctor.finding import Finding, fail, not_checked, ok, warn
from hooks.cli.shared.cluster import DEFINITIONS, Cluster, at, meta
from hooks.local.guard import SESSION
from hooks.meta.conditions import by_type
from hooks.meta.objects import Raw
from hooks.meta.outcomes import KubeFailure


class Definitions(NamedTuple):
    """Findings, and whether local mode created the CRDs: its built-in parts are not visible in the cluster."""

    findings: list[Finding]
    local: bool


async def definitions(cluster: Cluster, expected: Expected) -> Definitions:
    """Returns one finding for all CRDs that match this version, and one for each that does not."""
    wanted = expected.crds
    paths = [f"{DEFINITIONS}/customresourcedefinitions/{crd['metadata']['name']}" for crd in wanted]
    found = await asyncio.gather(*(cluster.get(path) for path in paths))
    if all(isinstance(live, KubeFailure) for live in found):
        return Definitions([not_checked("CRDs", next(live for live in found if isinstance(live, KubeFailure)))], False)
    checked = [
        _check(crd, live, expected.names.version, expected.apply("crds"))
        for crd, live in zip(wanted, found, strict=True)
    ]
    faults = [finding for finding in checked if finding is not None]
    local = any(isinstance(live, dict) and SESSION in (meta(live).get("annotations") or {}) for live in found)
    fine = len(wanted) - len(faults)
    count = f"{fine} of {len(wanted)}" if faults else f"all {len(wanted)}"
    good = [ok(f"CRDs: {count} are established and match this version")] if fine else []
    return Definitions([*good, *faults], local)


def _check(wanted: Raw, live: Raw | KubeFailure | None, version: str, fix: str) -> Finding | None:
    name = wanted["metadata"]["name"]
    if live is None:
        return fail(f"CRD {name} is missing", fix)
    if isinstance(live, KubeFailure):
        return not_checked(f"CRD {name}", live)
    if meta(live).get("deletionTimestamp"):
        return fail(f"CRD {name} and all its objects are being deleted", f"wait until it is gone, then {fix}")
    conditions = by_type(at(live, "status", "conditions"))
    for condition in ("NamesAccepted", "Established"):
        if at(conditions, condition, "status") != "True":
            why = at(conditions, condition, "message") or "the API server gives no reason"
            return fail(f"CRD {name} is not {condition}: {why}", f"kubectl describe crd {name}")
    return _compare(name, _version(wanted, version), _version(live, version), fix)


def _compare(name: str, wanted: Raw, live: Raw, fix: str) -> Finding | None:
    if not live.get("served"):
        return fail(f"CRD {name} does not serve {wanted['name']}", fix)
    for part in ("schema", "subresources"):
        place = difference(wanted.get(part), live.get(part), part)
        if place:
            return fail(f"CRD {name} differs from this version's at {place}", fix)
    place = difference(wanted.get("additionalPrinterColumns"), live.get("additionalPrinterColumns"), "columns")
    return warn(f"CRD {name} has other kubectl columns than this version, at {place}", fix) if place else None


def _version(crd: Raw, name: str) -> Raw:
    versions = at(crd, "spec", "versions")
    found = (item for item in versions if at(item, "name") == name) if isinstance(versions, list) else iter(())
    return next(found, {})


def difference(wanted: Any, live: Any, path: str = "") -> str:
    """Returns the path where two JSON values first differ, or "". Empty lists and strings equal missing values."""
    if isinstance(wanted, dict) and isinstance(live, dict):
        for name in sorted(wanted.keys() | live.keys()):
            place = difference(wanted.get(name), live.get(name), f"{path}.{name}".removeprefix("."))
            if place:
                return place
        return ""
    if isinstance(wanted, list) and isinstance(live, list) and len(wanted) == len(live):
        pairs = enumerate(zip(wanted, live, strict=True))
        return next((place for i, (one, other) in pairs if (place := difference(one, other, f"{path}[{i}]"))), "")
    same = wanted == live or (wanted in (None, [], "") and live in (None, [], ""))
    return "" if same else path or "the top"
