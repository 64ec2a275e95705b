"""`doctor`: checks an installation and prints one line for each result, with a fix for each problem.

It only reads. Objects that the user has no right to read cause warnings, not failures.
"""

from __future__ import annotations

import sys
from argparse import ArgumentParser, Namespace
from collections.abc import AsyncIterator
from typing import NamedTuple

from hooks.aruba.kinds import discover
from hooks.aruba.model.catalog import Catalog
from hooks.aruba.names import ACCOUNT, NAMESPACE, operator_names
from hooks.cli.checks import Finding, fail, ok, warn
from hooks.cli.checks.config import config
from hooks.cli.checks.controllers import Controllers, controllers
from hooks.cli.checks.definitions import definitions
from hooks.cli.checks.finding import Level
from hooks.cli.checks.metacontroller import metacontroller
from hooks.cli.checks.objects import Objects, go_operator, objects
from hooks.cli.checks.pace import Load, pace
from hooks.cli.checks.rights import needed, rights
from hooks.cli.checks.serving import Serving, serving
from hooks.cli.checks.workloads import Workload, workloads
from hooks.cli.cluster import OURS, Cluster, add_kubeconfig, with_cluster
from hooks.http import AsyncClient
from hooks.kube.wire import path_of
from hooks.manifests import hooks_rbac, metacontroller_rbac
from hooks.meta.outcomes import KubeFailure

APPLY_RIGHTS = "kubectl apply -k metacontroller (of this version)"


class Installation(NamedTuple):
    """The workloads that serve the hooks, and their namespace."""

    served: list[Serving]
    namespace: str

    @property
    def workload(self) -> Workload | None:
        return next((served.workload for served in self.served if served.workload is not None), None)

    @property
    def peers(self) -> dict[str, str]:
        return {name: state for served in self.served for name, state in served.peers.items()}


def add_arguments(parser: ArgumentParser) -> None:
    add_kubeconfig(parser)
    help_text = f"namespace of the operator (default: that of the hook URLs, else {NAMESPACE})"
    parser.add_argument("-n", "--namespace", default="", help=help_text)


def run(args: Namespace) -> int:
    """Returns 0 if no check failed, 1 if one did, 2 for invalid arguments or an unusable kubeconfig."""

    async def work(cluster: Cluster) -> int:
        failed = False
        async with AsyncClient(timeout=10.0) as direct:
            async for finding in examine(cluster, direct, discover(), args.namespace):
                print(finding, flush=True)
                failed = failed or finding.level is Level.FAIL
        return int(failed)

    try:
        path_of(OURS, "projects", args.namespace)
    except ValueError:
        print(f"doctor: --namespace {args.namespace!r} is not a valid namespace name", file=sys.stderr)
        return 2
    return with_cluster("doctor", args.kubeconfig, work)


async def examine(
    cluster: Cluster, direct: AsyncClient, catalog: Catalog, namespace: str = ""
) -> AsyncIterator[Finding]:
    """Runs all checks, the Kubernetes API first. `direct` sends requests to URLs outside the cluster's API."""
    version = await cluster.get("/version")
    yield _version(cluster, version)
    if not isinstance(version, dict):
        return
    kinds = await definitions(cluster, catalog)
    called = await controllers(cluster, catalog, kinds.local)
    for finding in (*kinds.findings, *called.findings):
        yield finding
    found = await workloads(cluster)
    engine_findings, engine = metacontroller(found)
    running = found if isinstance(found, list) else []
    installation = _installation([await serving(cluster, direct, base, running) for base in called.bases], namespace)
    for finding in (*engine_findings, *_served(installation)):
        yield finding
    for finding in await _rights(cluster, catalog, installation, engine):
        yield finding
    for finding in await config(cluster, direct, installation.namespace, installation.workload, installation.peers):
        yield finding
    seen = await objects(cluster, catalog)
    for finding in (*go_operator(found, seen.held, called.bases), *seen.findings, *_paced(engine, called, seen)):
        yield finding


def _version(cluster: Cluster, version: dict[str, object] | KubeFailure | None) -> Finding:
    if isinstance(version, dict):
        return ok(f"the Kubernetes API answers: {version.get('gitVersion', 'of unknown version')} at {cluster.server}")
    why = "there is no Kubernetes API at this address" if version is None else version.text
    return fail(f"{cluster.server}: {why}", "check the server and the credentials in the kubeconfig")


def _installation(served: list[Serving], namespace: str) -> Installation:
    services = [one.service for one in served if one.service is not None]
    return Installation(served, namespace or (services[0].namespace if services else NAMESPACE))


def _served(installation: Installation) -> list[Finding]:
    findings = [finding for served in installation.served for finding in served.findings]
    return findings or [warn("hooks not checked: no CompositeController has their URL", "see above")]


def _paced(engine: Workload | None, called: Controllers, seen: Objects) -> list[Finding]:
    """Checks Metacontroller's limits if it was found. Kinds that are not readable do not count."""
    if engine is None:
        return []
    return pace(engine, {kind: Load(count, called.periods.get(kind)) for kind, count in seen.counts.items()})


async def _rights(
    cluster: Cluster, catalog: Catalog, installation: Installation, engine: Workload | None
) -> list[Finding]:
    """Checks the rights of the hooks, and those of Metacontroller if it was found."""
    ours = installation.workload
    account = (ours.namespace, ours.account) if ours is not None else (installation.namespace, ACCOUNT)
    if any(served.service is None for served in installation.served):
        return [warn("rights of the hooks not checked: the hooks run outside the cluster", "nothing to do")]
    findings = await rights(cluster, "the hooks", account, needed(hooks_rbac(operator_names(catalog))), APPLY_RIGHTS)
    if engine is not None:
        account, fix = (engine.namespace, engine.account), "bind the ClusterRole in metacontroller/ to it"
        findings += await rights(
            cluster, "Metacontroller", account, needed(metacontroller_rbac(operator_names(catalog))), fix
        )
    return findings
