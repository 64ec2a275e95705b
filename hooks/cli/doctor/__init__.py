"""`doctor`: checks an installation and prints one line for each result, with a fix for each problem.

It only reads. Objects that the user has no right to read cause warnings, not failures.
"""

from __future__ import annotations

import json
import sys
from argparse import ArgumentParser, Namespace
from collections import Counter
from collections.abc import AsyncIterator
from pathlib import Path

from hooks.aruba.kinds import discover
from hooks.aruba.manifests import crds
from hooks.aruba.model.catalog import Catalog
from hooks.aruba.model.groups import GROUPS
from hooks.aruba.names import operator_names
from hooks.cli.doctor import component
from hooks.cli.doctor.config import config
from hooks.cli.doctor.expected import Expected
from hooks.cli.doctor.finding import Finding, Level, skip, warn
from hooks.cli.doctor.groups import enabled, groups
from hooks.cli.doctor.installation import installation
from hooks.cli.doctor.objects import go_operator, objects
from hooks.cli.doctor.rights import needed
from hooks.cli.doctor.way_back import has_crd, way_back
from hooks.cli.shared.cluster import CONTROLLERS, OURS, Cluster, add_kubeconfig, at, with_cluster
from hooks.cli.shared.inputs import named_files
from hooks.cli.shared.operators import OPERATORS
from hooks.component.manifests.kinds import crds as component_crds
from hooks.component.model.names import API_VERSION, GROUP
from hooks.http import AsyncClient
from hooks.kube.wire import path_of
from hooks.manifests import hooks_rbac, metacontroller_rbac
from hooks.meta.objects import Raw
from hooks.reading.documents import read_objects
from hooks.reading.fault import Unreadable
from hooks.stack import pool

EXAMPLES = """
%(prog)s
%(prog)s --context prod --operator aruba -o json
%(prog)s --back-to older-checkout
"""
CRD_FOLDERS = ("crds", "component-operator/crds")
"""Where a checkout has the CRDs of each operator."""


def add_arguments(parser: ArgumentParser) -> None:
    add_kubeconfig(parser)
    parser.add_argument("--operator", choices=tuple(OPERATORS), help="default: each that is installed")
    help_text = "namespace of the operator (default: that of the hook URLs, else the usual one)"
    parser.add_argument("-n", "--namespace", default="", help=help_text)
    help_text = "check only whether an older version can read the objects; PATH is its checkout, or has its CRDs"
    parser.add_argument("--back-to", metavar="PATH", help=help_text)
    parser.add_argument("-o", "--output", choices=("text", "json"), default="text", help="default: text")


def run(args: Namespace) -> int:
    """Returns 0 if no check failed, 1 if one did, 2 for invalid arguments or an unusable kubeconfig."""

    async def work(cluster: Cluster) -> int:
        checks = []
        as_text = args.output == "text"
        chosen = [args.operator] if args.operator else await installed(cluster)
        async with pool(timeout=10.0) as direct:
            for name in chosen:
                if as_text and len(chosen) > 1:
                    print(f"--operator {name}")
                async for finding in _checks(name, chosen, cluster, direct, args, older):
                    checks.append({"operator": name, **finding._asdict()})
                    if as_text:
                        print(finding, flush=True)
        counts = Counter(one["level"] for one in checks)
        if as_text:
            print("Summary:", ", ".join(f"{counts[level]} {level}" for level in reversed(Level) if counts[level]))
        else:
            print(json.dumps({"checks": checks, "summary": {level: counts[level] for level in Level}}, indent=2))
        return int(Level.FAIL in counts)

    try:
        path_of(OURS, "projects", args.namespace)
    except ValueError:
        print(f"doctor: --namespace {args.namespace!r} is not a valid namespace name", file=sys.stderr)
        return 2
    try:
        older = _definitions(args.back_to) if args.back_to else []
    except Unreadable as fault:
        print(f"doctor: --back-to: {fault}", file=sys.stderr)
        return 2
    return with_cluster("doctor", args, work)


def _definitions(name: str) -> list[Raw]:
    """Reads the CRDs of both operators in a checkout, or else those at the path. Other files may lie beside them."""
    left_out: list[str] = []
    tops = [str(Path(name, folder)) for folder in CRD_FOLDERS if Path(name, folder).is_dir()] or [name]
    folders = [*tops, *(str(Path(top, group)) for top in tops for group in GROUPS if Path(top, group).is_dir())]
    return [item for _, item in read_objects(named_files(folders, left_out.append), left_out.append)]


def _checks(
    operator: str, chosen: list[str], cluster: Cluster, direct: AsyncClient, args: Namespace, older: list[Raw]
) -> AsyncIterator[Finding]:
    if args.back_to:
        return _way_back(operator, chosen, cluster, older)
    if operator == "aruba":
        return examine(cluster, direct, discover(), args.namespace)
    return component.examine(cluster, direct, args.namespace)


async def _way_back(operator: str, chosen: list[str], cluster: Cluster, older: list[Raw]) -> AsyncIterator[Finding]:
    """A path with the CRDs of only one of two installed operators is no failure: they can go back separately."""
    present = {name: crds(discover()) if name == "aruba" else component_crds() for name in chosen}
    if not has_crd(present[operator], older) and any(has_crd(others, older) for others in present.values()):
        fix = "if it goes back too, name the whole checkout of the older version"
        yield warn(f"--operator {operator} not checked: --back-to has only the CRDs of the other operator", fix)
        return
    async for finding in way_back(cluster, present[operator], older):
        yield finding


async def installed(cluster: Cluster) -> list[str]:
    """Returns the operators whose kinds the cluster serves, or else the Aruba operator."""
    found = []
    for name, path, kind in (("aruba", OURS, ""), ("component", f"/apis/{API_VERSION}", "Component")):
        # Other operators of SAP have kinds in the same group.
        if any(kind in ("", at(one, "kind")) for one in at(await cluster.get(path), "resources") or ()):
            found.append(name)
    if len(found) > 1 and await cluster.get(f"{CONTROLLERS}/compositecontrollers/components.{GROUP}") is None:
        return ["aruba"]  # the Components are those of SAP's operator, or only their CRDs are left
    return found or ["aruba"]


async def examine(
    cluster: Cluster, direct: AsyncClient, catalog: Catalog, namespace: str = ""
) -> AsyncIterator[Finding]:
    """Runs all checks of the Aruba operator. `direct` sends requests to URLs outside the cluster's API."""
    known, catalog = catalog, await enabled(cluster, catalog)
    names = operator_names(catalog)
    expected = Expected(names, crds(catalog), groups=catalog.groups)
    findings, found = await installation(cluster, direct, expected, namespace)
    for finding in findings:
        yield finding
    if found is None:
        return
    for finding in await found.check_rights(cluster, needed(hooks_rbac(names)), needed(metacontroller_rbac(names))):
        yield finding
    async for finding in groups(cluster, known, catalog.groups, found):
        yield finding
    if found.local and found.workload is None:
        yield skip("settings not checked: local mode has its own")
    else:
        for finding in await config(cluster, direct, found.namespace, found.workload, found.peers):
            yield finding
    seen = await objects(cluster, catalog)
    earlier = go_operator(found.workloads, seen.held, found.called.bases)
    for finding in (*earlier, *seen.findings, *found.check_pace(seen.counts)):
        yield finding
