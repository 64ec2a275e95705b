"""Checks that the CRDs are installed and match this version."""

import asyncio
from collections.abc import Iterator
from typing import Any

from hooks.cli.commands.doctor.expected import ExpectedManifests
from hooks.cli.connection.cluster import CRD_API, CommandClient, meta
from hooks.cli.inspection.finding import Finding, fail, merge_by_fix, not_checked, ok, warn
from hooks.cli.installation.setup import OperatorSetup, Step
from hooks.common.kube_types.conditions import conditions_by_type
from hooks.common.kube_types.objects import Raw, dig, list_at
from hooks.common.kube_types.results import KubeFailure, RequestFailed
from hooks.common.text import list_first


async def check_crds(cluster: CommandClient, expected: ExpectedManifests, setup: OperatorSetup) -> list[Finding]:
    """Returns one finding for all CRDs that match this version, and one for each fix that the others need."""
    desired = {crd["metadata"]["name"]: crd for crd in expected.crds}
    found = await asyncio.gather(*(_read_crd(cluster, name) for name in desired))
    if all(isinstance(live, KubeFailure) for live in found):
        return [not_checked("CRDs", next(live for live in found if isinstance(live, KubeFailure)))]
    fix = setup.reinstall_crds("To install the CRDs of this version", expected.groups)
    version = expected.names.version
    pairs = list(zip(desired.values(), found, strict=True))
    installed = [(crd, live) for crd, live in pairs if isinstance(live, dict)]
    extended = [crd["metadata"]["name"] for crd, live in installed if _accepts_more(live, crd, version)]
    # A CRD does not record its release, but releases only add fields. The fix replaces all CRDs at once, so one newer
    # CRD rules it out for the others too.
    is_any_older = any(_accepts_more(crd, live, version) for crd, live in installed)
    newer = [] if is_any_older else extended
    if extended:  # applying the desired CRDs could remove fields from stored objects
        fix = f"follow {setup.chart.migration_guide}, because the installed CRDs have fields that this version lacks"
    problems = {
        crd["metadata"]["name"]: finding
        for crd, live in pairs
        if (finding := _check_crd(crd, live, version, fix, compare=not newer))
    }
    if newer:
        kept = warn(
            f"the CRDs are newer than this version, which lacks fields or values of {list_first(newer)}",
            "keep them, because older CRDs would drop fields from your objects",
        )
        return [kept, *merge_by_fix(problems)]
    matching = len(desired) - len(problems)
    count = f"{matching} of {len(desired)}" if problems else f"all {len(desired)}"
    summary = [ok(f"CRDs: {count} are established and match this version")] if matching else []
    return [*summary, *merge_by_fix(problems)]


async def _read_crd(cluster: CommandClient, name: str) -> Raw | KubeFailure | None:
    """A failure is a result too, because the other CRDs are still checked."""
    try:
        return await cluster.get_path(f"{CRD_API}/customresourcedefinitions/{name}")
    except RequestFailed as error:
        return error.failure


def _accepts_more(crd: Raw, other: Raw, version: str) -> bool:
    """Says whether a CRD has fields or values that the other one lacks."""
    return bool(_fields_of(crd, version) - _fields_of(other, version))


def _fields_of(crd: Raw, version: str) -> set[str]:
    return set(_list_fields(dig(_find_version(crd, version), "schema", "openAPIV3Schema")))


def _list_fields(schema: Any, path: str = "") -> Iterator[str]:
    """Yields the path of each field in a schema, and each value of an enumeration."""
    if not isinstance(schema, dict):
        return
    yield path
    yield from (f"{path}={value}" for value in schema.get("enum") or ())
    for name, child in (schema.get("properties") or {}).items():
        yield from _list_fields(child, f"{path}.{name}")
    for key in ("items", "additionalProperties"):
        yield from _list_fields(schema.get(key), f"{path}[]")


def _check_crd(
    desired: Raw, live: Raw | KubeFailure | None, version: str, fix: Step, *, compare: bool
) -> Finding | None:
    name = desired["metadata"]["name"]
    if live is None:
        return fail(f"CRD {name} is missing", fix)
    if isinstance(live, KubeFailure):
        return not_checked(f"CRD {name}", live)
    if meta(live).get("deletionTimestamp"):
        return fail(f"CRD {name} and all its objects are being deleted", "wait until it is gone", fix)
    conditions = conditions_by_type(dig(live, "status", "conditions"))
    for condition in ("NamesAccepted", "Established"):
        if dig(conditions, condition, "status") != "True":
            reason = dig(conditions, condition, "message") or "the API server gives no reason"
            return fail(f"CRD {name} is not {condition}: {reason}", "look for another CRD with the same names")
    live_version = _find_version(live, version)
    if not live_version.get("served"):
        return fail(f"CRD {name} does not serve {version}", fix)
    return _compare_version(name, _find_version(desired, version), live_version, fix) if compare else None


def _compare_version(name: str, desired: Raw, live: Raw, fix: Step) -> Finding | None:
    for part in ("schema", "subresources"):
        field = find_difference(desired.get(part), live.get(part), part)
        if field:
            return fail(f"CRD {name} differs from this version at {field}", fix)
    field = find_difference(desired.get("additionalPrinterColumns"), live.get("additionalPrinterColumns"), "columns")
    return warn(f"CRD {name} differs from this version in its printer columns, at {field}", fix) if field else None


def _find_version(crd: Raw, name: str) -> Raw:
    versions = list_at(crd, "spec", "versions")
    return next((item for item in versions if dig(item, "name") == name), {})


def find_difference(desired: Any, live: Any, path: str = "") -> str:
    """Returns the path where two JSON values first differ, or "". Empty lists and strings equal missing values."""
    if isinstance(desired, dict) and isinstance(live, dict):
        for name in sorted(desired.keys() | live.keys()):
            differing = find_difference(desired.get(name), live.get(name), f"{path}.{name}".removeprefix("."))
            if differing:
                return differing
        return ""
    if isinstance(desired, list) and isinstance(live, list) and len(desired) == len(live):
        pairs = enumerate(zip(desired, live, strict=True))
        differences = (find_difference(left, right, f"{path}[{i}]") for i, (left, right) in pairs)
        return next(filter(None, differences), "")
    same = desired == live or (desired in (None, [], "") and live in (None, [], ""))
    return "" if same else path or "the top"
