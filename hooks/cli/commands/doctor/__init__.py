"""`doctor`: checks an installation and prints one line for each result, with a fix for each problem.

It only reads, apart from dry runs. A missing permission causes a warning, not a failure. Each module checks one
subject; start with `installation`, which has the checks that both operators share.
"""

from __future__ import annotations

import json
from argparse import Namespace
from collections import Counter
from collections.abc import AsyncIterator, Mapping
from importlib import import_module
from pathlib import Path
from typing import Protocol

from hooks.aruba.model.groups import GROUPS
from hooks.cli.checkout.inputs import read_named_files
from hooks.cli.commands.doctor.downgrade import check_downgrade, shares_any_crd
from hooks.cli.commands.doctor.downgrade_values import check_dropped_values
from hooks.cli.commands.doctor.installation import check_any_is_installed, check_may_read_installation
from hooks.cli.connection.cluster import CommandClient, with_cluster
from hooks.cli.connection.cluster_flags import with_cluster_flags
from hooks.cli.inspection.finding import Finding, Level, skip, warn
from hooks.cli.installation.operators import CHARTS
from hooks.cli.installation.setup import InstallMethod, find_setup
from hooks.cli.output.formatting import report_failure
from hooks.cli.usage.options import DEFAULT_OPERATOR
from hooks.common.advice.details import advice_as_json
from hooks.common.http import AsyncClient
from hooks.common.http.clients import outbound_client
from hooks.common.kube_types.objects import Raw
from hooks.common.parsing.documents import read_objects
from hooks.common.parsing.errors import InvalidFileError
from hooks.component.model.names import OBJECT_NAME

CRD_FOLDERS = ("crds", "component-operator/crds")
"""Where a checkout has the CRDs of each operator."""


def run(args: Namespace) -> int:
    """Returns 0 if no check failed, 1 if one did, 2 for invalid arguments or an unusable kubeconfig."""

    async def report(cluster: CommandClient) -> int:
        checks, as_text = [], args.output == "text"
        charts = [chart for name, chart in CHARTS.items() if args.operator in (None, name)]
        obstacle = None
        if not args.back_to:
            obstacle = await check_may_read_installation(cluster) or await check_any_is_installed(cluster, charts)
        async for name, found in _run_all_checks(cluster, args, older_crds, obstacle):
            finding = for_selected_cluster(found, args)
            checks.append({"operator": name, **_as_json(finding)})
            if as_text:
                finding.print()
        counts = Counter(Level(check["level"]) for check in checks)
        if not as_text:
            print(json.dumps({"checks": checks, "summary": {level: counts[level] for level in Level}}, indent=2))
        elif obstacle is None:
            print(_summarize(counts))
        return int(Level.FAIL in counts)

    if args.namespace and not OBJECT_NAME.fullmatch(args.namespace):
        return report_failure("doctor", f"--namespace {args.namespace!r} is not a valid namespace name")
    try:
        older_crds = _read_older_crds(args.back_to) if args.back_to else []
    except InvalidFileError as error:
        return report_failure("doctor", f"--back-to: {error}")
    return with_cluster("doctor", args, report)


async def _run_all_checks(
    cluster: CommandClient, args: Namespace, older_crds: list[Raw], obstacle: Finding | None
) -> AsyncIterator[tuple[str, Finding]]:
    """Yields each finding with its operator. In the text, a heading precedes the findings of each operator.

    An `obstacle` makes all checks pointless, so it is the only finding.
    """
    if obstacle:
        yield args.operator or DEFAULT_OPERATOR, obstacle
        return
    seen: set[Finding] = set()
    operators, left_out = ([args.operator], {}) if args.operator else await find_installed_operators(cluster)
    async with outbound_client(timeout=10.0) as http:
        for name in operators:
            if args.output == "text" and len(operators) > 1:
                print(f"--operator {name}")
            if args.back_to:
                findings = _check_operator_downgrade(name, operators, cluster, older_crds, Path(args.back_to))
            else:
                findings = _import_checks(name).check_operator(cluster, http, args.namespace)
            async for finding in findings:
                if finding not in seen or finding.level in (Level.OK, Level.SKIP):  # both may share a Metacontroller
                    yield name, finding
                seen.add(finding)
    for name, finding in left_out.items():
        yield name, finding


def for_selected_cluster(finding: Finding, args: Namespace) -> Finding:
    steps = (step if isinstance(step, str) else with_cluster_flags(step, args) for step in finding.steps)
    return finding._replace(steps=tuple(steps))


def _as_json(finding: Finding) -> Raw:
    advice = [advice_as_json(item) for item in finding.fix.advice]
    return {"level": finding.level, "what": finding.what, "fix": str(finding.fix), "advice": advice}


async def check_operators(cluster: CommandClient, operators: list[str]) -> list[Finding]:
    async with outbound_client(timeout=10.0) as http:
        checks = (_import_checks(name).check_operator(cluster, http) for name in operators)
        return [finding for findings in checks async for finding in findings]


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


async def _check_operator_downgrade(
    operator: str, operators: list[str], cluster: CommandClient, older_crds: list[Raw], checkout: Path
) -> AsyncIterator[Finding]:
    """Checks the downgrade of one operator. It is no failure if the path has only the other operator's CRDs."""
    current = {name: _import_checks(name).current_crds() for name in operators}
    if not shares_any_crd(current[operator], older_crds) and any(
        shares_any_crd(crds, older_crds) for crds in current.values()
    ):
        fix = "if you downgrade this operator too, specify the whole checkout of the older version"
        yield warn(f"--operator {operator} not checked: --back-to has only the CRDs of the other operator", fix)
        return
    async for finding in check_downgrade(cluster, current[operator], older_crds):
        yield finding
    if shares_any_crd(current[operator], older_crds):
        for finding in await check_dropped_values(cluster, CHARTS[operator], checkout):
            yield finding


async def find_installed_operators(cluster: CommandClient) -> tuple[list[str], dict[str, Finding]]:
    """Returns the operators whose kinds the cluster serves, or else the default, and why any are left out."""
    found = [name for name in CHARTS if await _import_checks(name).serves_kinds(cluster)]
    cause = "it is not installed, so its CRDs are those of SAP's operator, or are left over"
    left_out = {
        name: skip(f"{CHARTS[name].title} not checked: {cause}")
        for name in found[1:]
        if (await find_setup(cluster, CHARTS[name])).method is InstallMethod.NONE
    }
    return [name for name in found if name not in left_out] or [DEFAULT_OPERATOR], left_out


class _OperatorChecks(Protocol):
    """The module of this package that has the name of an operator."""

    async def serves_kinds(self, cluster: CommandClient) -> bool: ...
    def current_crds(self) -> list[Raw]: ...
    def check_operator(
        self, cluster: CommandClient, http: AsyncClient, namespace: str = ""
    ) -> AsyncIterator[Finding]: ...


def _import_checks(operator: str) -> _OperatorChecks:
    return import_module(f"{__name__}.{operator}")
