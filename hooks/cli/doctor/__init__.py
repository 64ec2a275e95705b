"""`doctor`: checks an installation and prints one line for each result, with a fix for each problem.

It only reads. A missing permission causes a warning, not a failure. Each module checks one subject; start with
`installation`, which has the checks that both operators share.
"""

from __future__ import annotations

import json
import sys
from argparse import Namespace
from collections import Counter
from collections.abc import AsyncIterator, Mapping
from pathlib import Path

from hooks.aruba.kinds import discover
from hooks.aruba.manifests import crds as aruba_crds
from hooks.aruba.model.catalog import Catalog
from hooks.aruba.model.groups import GROUPS
from hooks.aruba.names import operator_names
from hooks.cli.doctor import component
from hooks.cli.doctor.aruba_objects import check_go_operator, check_objects
from hooks.cli.doctor.aruba_settings import check_aruba_settings
from hooks.cli.doctor.downgrade import check_downgrade, shares_any_crd
from hooks.cli.doctor.expected import ExpectedManifests
from hooks.cli.doctor.finding import Finding, Level, skip, warn
from hooks.cli.doctor.installation import check_any_is_installed, check_installation
from hooks.cli.doctor.kind_groups import check_kind_groups, find_enabled_kinds
from hooks.cli.doctor.permissions import permissions_in
from hooks.cli.shared.charts import ARUBA, CHARTS, COMPONENT
from hooks.cli.shared.cluster import ARUBA_API, ApiClient, dig, with_cluster
from hooks.cli.shared.cluster_flags import with_cluster_flags
from hooks.cli.shared.inputs import read_named_files
from hooks.cli.shared.setup import InstallMethod, find_setup
from hooks.common.advice.details import advice_as_json
from hooks.common.http import AsyncClient
from hooks.common.http.clients import outbound_client
from hooks.common.kube_types.objects import Raw
from hooks.common.parsing.documents import read_objects
from hooks.common.parsing.errors import InvalidFileError
from hooks.component.manifests.kinds import crds as component_crds
from hooks.component.model.names import API_VERSION
from hooks.kube.transport import path_of
from hooks.manifests import metacontroller_rbac, webhooks_rbac

CRD_FOLDERS = ("crds", "component-operator/crds")
"""Where a checkout has the CRDs of each operator."""


def run(args: Namespace) -> int:
    """Returns 0 if no check failed, 1 if one did, 2 for invalid arguments or an unusable kubeconfig."""

    async def report(cluster: ApiClient) -> int:
        checks, as_text = [], args.output == "text"
        charts = [chart for name, chart in CHARTS.items() if args.operator in (None, name)]
        absent = None if args.back_to else await check_any_is_installed(cluster, charts)
        async for name, found in _run_all_checks(cluster, args, older_crds, absent):
            finding = for_selected_cluster(found, args)
            checks.append({"operator": name, **_as_json(finding)})
            if as_text:
                finding.print()
        counts = Counter(Level(check["level"]) for check in checks)
        if not as_text:
            print(json.dumps({"checks": checks, "summary": {level: counts[level] for level in Level}}, indent=2))
        elif absent is None:
            print(_summarize(counts))
        return int(Level.FAIL in counts)

    try:
        path_of(ARUBA_API, "projects", args.namespace)
    except ValueError:
        print(f"doctor: --namespace {args.namespace!r} is not a valid namespace name", file=sys.stderr)
        return 2
    try:
        older_crds = _read_older_crds(args.back_to) if args.back_to else []
    except InvalidFileError as error:
        print(f"doctor: --back-to: {error}", file=sys.stderr)
        return 2
    return with_cluster("doctor", args, report)


async def _run_all_checks(
    cluster: ApiClient, args: Namespace, older_crds: list[Raw], absent: Finding | None
) -> AsyncIterator[tuple[str, Finding]]:
    """Yields each finding with its operator. In the text, a heading precedes the findings of each operator."""
    if absent:
        yield args.operator or "aruba", absent
        return
    seen: set[Finding] = set()
    operators, left_out = ([args.operator], []) if args.operator else await find_installed_operators(cluster)
    async with outbound_client(timeout=10.0) as http:
        for name in operators:
            if args.output == "text" and len(operators) > 1:
                print(f"--operator {name}")
            async for finding in _run_checks(name, operators, cluster, http, args, older_crds):
                if finding not in seen or finding.level in (Level.OK, Level.SKIP):  # both may share a Metacontroller
                    yield name, finding
                seen.add(finding)
    for finding in left_out:
        yield "component", finding


def for_selected_cluster(finding: Finding, args: Namespace) -> Finding:
    steps = (step if isinstance(step, str) else with_cluster_flags(step, args) for step in finding.steps)
    return finding._replace(steps=tuple(steps))


def _as_json(finding: Finding) -> Raw:
    advice = [advice_as_json(item) for item in finding.fix.advice]
    return {"level": finding.level, "what": finding.what, "fix": str(finding.fix), "advice": advice}


async def check_operators(cluster: ApiClient, operators: list[str]) -> list[Finding]:
    async with outbound_client(timeout=10.0) as http:
        return [finding for name in operators async for finding in _check_operator(name, cluster, http, "")]


def print_problems(findings: list[Finding]) -> bool:
    """Prints the warnings and failures, and a summary. Returns whether no check failed."""
    for finding in dict.fromkeys(findings):
        if finding.level in (Level.WARN, Level.FAIL):
            finding.print("  ")
    counts = Counter(finding.level for finding in findings)
    print(f"  {_summarize(counts)}")
    return Level.FAIL not in counts


def _summarize(counts: Mapping[Level, int]) -> str:
    return "Summary: " + ", ".join(f"{counts[level]} {level}" for level in reversed(Level) if counts.get(level))


def _read_older_crds(name: str) -> list[Raw]:
    """Reads the CRDs of both operators in a checkout, or else those at the path. Other files may lie beside them."""
    skipped: list[str] = []
    roots = [str(Path(name, folder)) for folder in CRD_FOLDERS if Path(name, folder).is_dir()] or [name]
    folders = [*roots, *(str(Path(root, group)) for root in roots for group in GROUPS if Path(root, group).is_dir())]
    return [item for _, item in read_objects(read_named_files(folders, skipped.append), skipped.append)]


def _run_checks(
    operator: str, operators: list[str], cluster: ApiClient, http: AsyncClient, args: Namespace, older_crds: list[Raw]
) -> AsyncIterator[Finding]:
    if args.back_to:
        return _check_operator_downgrade(operator, operators, cluster, older_crds)
    return _check_operator(operator, cluster, http, args.namespace)


def _check_operator(operator: str, cluster: ApiClient, http: AsyncClient, namespace: str) -> AsyncIterator[Finding]:
    if operator == "aruba":
        return check_aruba(cluster, http, discover(), namespace)
    return component.check_component_operator(cluster, http, namespace)


async def _check_operator_downgrade(
    operator: str, operators: list[str], cluster: ApiClient, older_crds: list[Raw]
) -> AsyncIterator[Finding]:
    """Checks the downgrade of one operator. It is no failure if the path has only the other operator's CRDs."""
    current = {name: aruba_crds(discover()) if name == "aruba" else component_crds() for name in operators}
    if not shares_any_crd(current[operator], older_crds) and any(
        shares_any_crd(crds, older_crds) for crds in current.values()
    ):
        fix = "if you downgrade this operator too, specify the whole checkout of the older version"
        yield warn(f"--operator {operator} not checked: --back-to has only the CRDs of the other operator", fix)
        return
    async for finding in check_downgrade(cluster, current[operator], older_crds):
        yield finding


async def find_installed_operators(cluster: ApiClient) -> tuple[list[str], list[Finding]]:
    """Returns the operators whose kinds the cluster serves, or else the Aruba operator, and why one is left out."""
    found = []
    for name, path, kind in (("aruba", ARUBA_API, ""), ("component", f"/apis/{API_VERSION}", "Component")):
        # Other operators of SAP have kinds in the same group.
        if any(kind in ("", dig(resource, "kind")) for resource in dig(await cluster.get(path), "resources") or ()):
            found.append(name)
    if len(found) > 1 and (await find_setup(cluster, COMPONENT)).method is InstallMethod.NONE:
        cause = "it is not installed, so its CRDs are those of SAP's operator, or are left over"
        return ["aruba"], [skip(f"Component operator not checked: {cause}")]
    return found or ["aruba"], []


async def check_aruba(
    cluster: ApiClient, http: AsyncClient, catalog: Catalog, namespace: str = ""
) -> AsyncIterator[Finding]:
    """Runs all checks of the Aruba operator. `http` sends requests to URLs outside the cluster's API."""
    all_kinds, catalog = catalog, await find_enabled_kinds(cluster, catalog)
    names = operator_names(catalog)
    expected = ExpectedManifests(ARUBA, names, aruba_crds(catalog), catalog.groups)
    findings, operator = await check_installation(cluster, http, expected, namespace)
    for finding in findings:
        yield finding
    if operator is None:
        return
    for finding in await operator.check_rbac(
        cluster, permissions_in(webhooks_rbac(names)), permissions_in(metacontroller_rbac(names))
    ):
        yield finding
    async for finding in check_kind_groups(cluster, all_kinds, catalog.groups, operator):
        yield finding
    if operator.setup.method is InstallMethod.LOCAL and operator.workload is None:
        yield skip("settings not checked: local mode uses its own settings")
    else:
        for finding in await check_aruba_settings(cluster, http, operator.namespace, operator.setup, operator.peers):
            yield finding
    objects = await check_objects(cluster, catalog)
    go_findings = check_go_operator(operator.workloads, objects.with_go_finalizer, operator.controllers.base_urls)
    for finding in (
        *go_findings,
        *operator.explain_progress(objects.findings),
        *operator.check_rate_limits(objects.counts),
    ):
        yield finding
