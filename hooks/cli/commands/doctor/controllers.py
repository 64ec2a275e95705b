"""Checks that the CompositeControllers and DecoratorControllers match the generated ones."""

from collections.abc import Mapping
from types import MappingProxyType
from typing import Any, NamedTuple

from hooks.cli.commands.doctor.expected import ExpectedManifests
from hooks.cli.connection.cluster import CRD_API, METACONTROLLER_API, CommandClient, is_absent, meta
from hooks.cli.inspection import remedies
from hooks.cli.inspection.finding import Finding, fail, merge_by_fix, not_checked, ok, read_for_check, skip, warn
from hooks.cli.inspection.metacontroller import apply_crds
from hooks.cli.installation.setup import InstallMethod, OperatorSetup, Step
from hooks.cli.installation.webhooks import webhook_url
from hooks.common.advice import Applier, Tool
from hooks.common.kube_types.objects import Raw, dig
from hooks.common.kube_types.results import RequestFailed
from hooks.common.kube_types.tool_keys import MANAGED_BY
from hooks.common.times import parse_duration
from hooks.common.webhook_api.controller import decorated_plurals
from hooks.component.names import FLUX_API_VERSION
from hooks.component.sources import flux
from hooks.manifests import WEBHOOK_TIMEOUT, composite_controllers

WEBHOOKS = ("sync", "finalize", "customize")


class ControllerReport(NamedTuple):
    """Findings, the base URLs that the controllers call, and the resync period of each kind that sets one."""

    findings: list[Finding]
    base_urls: tuple[str, ...] = ()
    resync_periods: Mapping[str, float] = MappingProxyType({})


async def check_controllers(
    cluster: CommandClient, expected: ExpectedManifests, setup: OperatorSetup
) -> ControllerReport:
    """Returns one finding for all controllers that match this version, and one for each fix that the others need."""
    crd_path = f"{CRD_API}/customresourcedefinitions/compositecontrollers.metacontroller.k8s.io"
    lacks_crd = await is_absent(cluster.get_path(crd_path))
    if lacks_crd and setup.method is InstallMethod.LOCAL:
        return ControllerReport([skip("CompositeControllers not checked: local mode has them built in")])
    fix = setup.restore_controllers()
    if lacks_crd:
        return ControllerReport([fail("Metacontroller's CRD compositecontrollers is missing", apply_crds(), fix)])
    listing = cluster.list_items(f"{METACONTROLLER_API}/compositecontrollers")
    controllers = await read_for_check(listing, "CompositeControllers")
    if isinstance(controllers, Finding):
        return ControllerReport([controllers])
    results = {plural: _check_controller(expected, plural, controllers, setup, fix) for plural in expected.kinds}
    bases = [base for base, _ in results.values() if base]
    problems = {f"{plural}.{expected.names.group}": finding for plural, (_, finding) in results.items() if finding}
    matching = len(results) - len(problems)
    urls = " and ".join(dict.fromkeys(bases)) or "no URL"
    summary = [ok(f"CompositeControllers: {matching} of {len(expected.kinds)} match this version and call {urls}")]
    findings = [*(summary if matching else []), *merge_by_fix(problems), *_check_duplicates(expected, controllers)]
    findings += await _check_decorators(cluster, expected, controllers, setup) if expected.names.decorators else []
    return ControllerReport(findings, tuple(dict.fromkeys(bases)), _resync_periods(expected, controllers))


async def _check_decorators(
    cluster: CommandClient, expected: ExpectedManifests, composites: list[Raw], setup: OperatorSetup
) -> list[Finding]:
    """Checks that each kind that the CompositeControllers leave to a DecoratorController has one."""
    names, fix = expected.names, setup.restore_controllers()
    own = [item for item in composites if meta(item).get("name") == f"{names.decorators[0].plural}.{names.group}"]
    if not own:
        return []
    decorated = decorated_plurals(own[0])
    listing = cluster.list_items(f"{METACONTROLLER_API}/decoratorcontrollers")
    decorators = await read_for_check(listing, "DecoratorControllers")
    if isinstance(decorators, Finding):
        return [decorators]
    wake_url = webhook_url(dig(own[0], "spec", "hooks", "sync")).removesuffix("/sync") + "/wake"
    calling = (item for item in decorators if webhook_url(dig(item, "spec", "hooks", "sync")) == wake_url)
    reported = {dig(kind, "resource") for item in calling for kind in dig(item, "spec", "resources") or ()}
    needed = {kind.plural for item in names.decorators for kind in item.kinds} | (decorated - {*names.decorated})
    if missing := sorted(needed - reported):
        return [fail(f"no DecoratorController reports {', '.join(missing)}: Components notice their changes late", fix)]
    flux_findings = [] if setup.is_exported else await _check_flux(cluster, own[0], fix)  # an export never has them
    return [ok(f"DecoratorControllers: all {len(needed)} kinds are reported"), *flux_findings]


async def _check_flux(cluster: CommandClient, controller: Raw, fix: Step) -> list[Finding]:
    """Checks that the chart was last installed with the kinds of Flux that the cluster serves now."""
    if dig(controller, "metadata", "labels", MANAGED_BY) != "Helm":
        return []  # only the chart has DecoratorControllers for them
    try:
        discovery = await cluster.get_path(f"/apis/{FLUX_API_VERSION}")
    except RequestFailed as error:
        return [not_checked("the kinds of Flux", error.failure)]
    plurals = {kind.plural for kind in flux.KINDS}
    served = plurals & {dig(kind, "name") for kind in dig(discovery, "resources") or ()}
    decorated, findings = plurals & decorated_plurals(controller), []
    if added := ", ".join(sorted(served - decorated)):
        findings.append(
            warn(f"Flux's {added} were installed after the chart, which is slower with many Components", fix)
        )
    if removed := ", ".join(sorted(decorated - served)):
        findings.append(warn(f"Flux's {removed} were removed, and Metacontroller keeps trying to watch them", fix))
    return findings


def _resync_periods(expected: ExpectedManifests, controllers: list[Raw]) -> dict[str, float]:
    periods = {meta(item).get("name"): dig(item, "spec", "resyncPeriodSeconds") for item in controllers}
    by_kind = {kind: periods.get(f"{plural}.{expected.names.group}") for plural, kind in expected.kinds.items()}
    return {kind: float(period) for kind, period in by_kind.items() if isinstance(period, int) and period > 0}


def _check_controller(
    expected: ExpectedManifests, plural: str, controllers: list[Raw], setup: OperatorSetup, fix: Step
) -> tuple[str, Finding | None]:
    name, kind = f"{plural}.{expected.names.group}", expected.kinds[plural]
    live = next((item for item in controllers if meta(item).get("name") == name), None)
    if live is None:
        return "", fail(f"CompositeController {name} is missing: {kind} objects are not reconciled", fix)
    if meta(live).get("deletionTimestamp"):
        return "", fail(f"CompositeController {name} is being deleted: {kind} objects lose their finalizer", fix)
    hooks = {hook: dig(live, "spec", "hooks", hook) for hook in WEBHOOKS}
    base, ending, _ = webhook_url(hooks["sync"]).rpartition(f"/v2/{plural}/sync")
    if not ending:
        url = webhook_url(hooks["sync"])
        return "", fail(f"CompositeController {name} calls {url!r} instead of this operator", fix)
    (desired,) = composite_controllers(expected.names._replace(plurals=(plural,), base_url=base))
    difference = _first_difference(_comparable_spec(desired["spec"]), _comparable_spec(dig(live, "spec")), "spec")
    if difference:
        return base, fail(f"CompositeController {name} differs from the generated one at {difference}", fix)
    return base, _check_timeouts(name, hooks, setup)


def _comparable_spec(spec: Any) -> Raw:
    """Returns the parts that must match. Users choose the resync period and the timeouts."""
    hook_specs = {name: hook for name in WEBHOOKS if (hook := dig(spec, "hooks", name)) is not None}
    hooks = {name: {"version": dig(hook, "version"), "url": webhook_url(hook)} for name, hook in hook_specs.items()}
    parent = dig(spec, "parentResource")
    return {"generateSelector": dig(spec, "generateSelector"), "parentResource": parent, "hooks": hooks}


def _first_difference(desired: Any, live: Any, path: str) -> str:
    """Returns the path of the first generated value that `live` lacks. Additional values are allowed."""
    if isinstance(desired, dict):
        differences = (_first_difference(value, dig(live, name), f"{path}.{name}") for name, value in desired.items())
        return next((difference for difference in differences if difference), "")
    return "" if desired == live else path


def _check_timeouts(name: str, hooks: Raw, setup: OperatorSetup) -> Finding | None:
    for hook in (hook for hook in ("sync", "finalize") if hooks[hook] is not None):
        text = str(dig(hooks[hook], "webhook", "timeout") or "10s")
        try:
            too_short = parse_duration(text).total_seconds() < WEBHOOK_TIMEOUT
        except ValueError:
            too_short = True
        if too_short:
            message = f"CompositeController {name} has a timeout of {text} for {hook}, which aborts slower reconciles"
            edit = f"set spec.hooks.{hook}.webhook.timeout of the CompositeControllers to {WEBHOOK_TIMEOUT}s"
            return warn(message, setup.change("To raise it", {}, edit))
    return None


def _check_duplicates(expected: ExpectedManifests, controllers: list[Raw]) -> list[Finding]:
    """Reports further controllers for a kind: each would add its finalizer and create resources."""
    findings = []
    for item in controllers:
        parent, name = dig(item, "spec", "parentResource"), str(meta(item).get("name", ""))
        group = str(dig(parent, "apiVersion") or "").partition("/")[0]
        resource = dig(parent, "resource")
        if group == expected.names.group and resource in expected.names.plurals and name != f"{resource}.{group}":
            message = f"CompositeController {name} also serves {resource}: both controllers would create resources"
            applier = Applier.of(meta(item))
            source = "" if applier.tool is Tool.HAND else f"remove it from {applier.manifests}"
            findings.append(fail(message, remedies.DELETE_DUPLICATE.advise(name=name, source=source)))
    return findings
