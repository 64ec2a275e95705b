"""Checks that the CompositeControllers match the generated ones."""

from __future__ import annotations

from collections.abc import Mapping
from types import MappingProxyType
from typing import Any, NamedTuple

from hooks.cli.doctor.expected import Expected
from hooks.cli.doctor.finding import Finding, fail, not_checked, ok, skip, warn
from hooks.cli.doctor.metacontroller import INSTALL
from hooks.cli.shared.cluster import CONTROLLERS, DEFINITIONS, Cluster, at, meta
from hooks.manifests import HOOK_TIMEOUT, composite_controllers
from hooks.meta.objects import Raw
from hooks.meta.times import parse_duration

HOOKS = ("sync", "finalize", "customize")


class Controllers(NamedTuple):
    """Findings, the base URLs that the controllers call, and the resync period of each kind that sets one."""

    findings: list[Finding]
    bases: tuple[str, ...] = ()
    periods: Mapping[str, float] = MappingProxyType({})


async def controllers(cluster: Cluster, expected: Expected, local: bool) -> Controllers:
    """Returns one finding for all controllers that match this version, and one for each that does not."""
    definition = await cluster.get(
        f"{DEFINITIONS}/customresourcedefinitions/compositecontrollers.metacontroller.k8s.io"
    )
    if definition is None and local:
        return Controllers([skip("CompositeControllers not checked: local mode has them built in")])
    if definition is None:
        fix = f"{INSTALL}, then {expected.apply()}"
        return Controllers([fail("Metacontroller's CRD compositecontrollers is missing", fix)])
    found = await cluster.items(f"{CONTROLLERS}/compositecontrollers")
    if not isinstance(found, list):
        return Controllers([not_checked("CompositeControllers", found)])
    bases, faults, fine = [], [], 0
    for plural in expected.kinds:
        base, finding = _check(expected, plural, found)
        bases += [base] if base else []
        faults += [finding] if finding is not None else []
        fine += finding is None
    good = [ok(f"CompositeControllers: {fine} of {len(expected.kinds)} match this version and call {_targets(bases)}")]
    findings = [*(good if fine else []), *faults, *_duplicates(expected, found)]
    return Controllers(findings, tuple(dict.fromkeys(bases)), _periods(expected, found))


def _periods(expected: Expected, found: list[Raw]) -> dict[str, float]:
    periods = {meta(item).get("name"): at(item, "spec", "resyncPeriodSeconds") for item in found}
    named = {kind: periods.get(f"{plural}.{expected.names.group}") for plural, kind in expected.kinds.items()}
    return {kind: float(period) for kind, period in named.items() if isinstance(period, int) and period > 0}


def _targets(bases: list[str]) -> str:
    return " and ".join(dict.fromkeys(bases)) or "no URL"


def _check(expected: Expected, plural: str, found: list[Raw]) -> tuple[str, Finding | None]:
    name, kind, fix = f"{plural}.{expected.names.group}", expected.kinds[plural], expected.apply()
    live = next((item for item in found if meta(item).get("name") == name), None)
    if live is None:
        return "", fail(f"CompositeController {name} is missing: {kind} objects are not reconciled", fix)
    hooks = {hook: at(live, "spec", "hooks", hook) for hook in HOOKS}
    base, ending, _ = url_of(hooks["sync"]).rpartition(f"/v2/{plural}/sync")
    if not ending:
        return "", fail(f"CompositeController {name} calls {url_of(hooks['sync'])!r} instead of this operator", fix)
    (wanted,) = composite_controllers(expected.names._replace(plurals=(plural,), base_url=base))
    place = _first_difference(_comparable(wanted["spec"]), _comparable(at(live, "spec")), "spec")
    if place:
        return base, fail(f"CompositeController {name} differs from the generated one at {place}", fix)
    return base, _short_timeout(name, hooks)


def url_of(hook: Any) -> str:
    """Returns the URL of a hook, given as `url` or as `service` and `path` (mc §1.3), without `?edition=`."""
    webhook = at(hook, "webhook")
    service = at(webhook, "service")
    if not isinstance(service, dict):
        return str(at(webhook, "url") or "").partition("?edition=")[0]
    scheme, port = service.get("protocol") or "http", service.get("port") or 80
    path = str(at(webhook, "path") or "")
    return f"{scheme}://{service.get('name')}.{service.get('namespace')}.svc:{port}/{path.removeprefix('/')}"


def _comparable(spec: Any) -> Raw:
    """Returns the parts that must match. Users choose the resync period and the timeouts."""
    hooks = {
        name: {"version": at(hook, "version"), "url": url_of(hook)}
        for name in HOOKS
        if (hook := at(spec, "hooks", name)) is not None
    }
    parent = at(spec, "parentResource")
    return {"generateSelector": at(spec, "generateSelector"), "parentResource": parent, "hooks": hooks}


def _first_difference(wanted: Any, live: Any, path: str) -> str:
    """Returns the path of the first generated value that `live` lacks. Additional values are allowed."""
    if isinstance(wanted, dict):
        places = (_first_difference(value, at(live, name), f"{path}.{name}") for name, value in wanted.items())
        return next((place for place in places if place), "")
    return "" if wanted == live else path


def _short_timeout(name: str, hooks: Raw) -> Finding | None:
    for hook in ("sync", "finalize"):
        text = str(at(hooks[hook], "webhook", "timeout") or "10s")
        try:
            short = parse_duration(text).total_seconds() < HOOK_TIMEOUT
        except ValueError:
            short = True
        if short:
            why = f"CompositeController {name} has a timeout of {text} for {hook}, which cuts off longer reconciles"
            return warn(why, f"set spec.hooks.{hook}.webhook.timeout to {HOOK_TIMEOUT}s")
    return None


def _duplicates(expected: Expected, found: list[Raw]) -> list[Finding]:
    """Reports further controllers for a kind: each would add its finalizer and create resources."""
    findings = []
    for item in found:
        parent, name = at(item, "spec", "parentResource"), str(meta(item).get("name", ""))
        group = str(at(parent, "apiVersion") or "").partition("/")[0]
        resource = at(parent, "resource")
        if group == expected.names.group and resource in expected.names.plurals and name != f"{resource}.{group}":
            what = f"CompositeController {name} also serves {resource}: both controllers would create resources"
            findings.append(fail(what, f"kubectl delete compositecontroller {name}"))
    return findings
