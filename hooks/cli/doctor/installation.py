"""The checks that are the same for all operators: Kubernetes API, CRDs, controllers, Metacontroller and hooks."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import NamedTuple

from hooks.cli.doctor.controllers import Controllers, controllers
from hooks.cli.doctor.definitions import definitions
from hooks.cli.doctor.expected import Expected
from hooks.cli.doctor.finding import Finding, fail, ok, skip
from hooks.cli.doctor.metacontroller import metacontroller
from hooks.cli.doctor.pace import Load, pace
from hooks.cli.doctor.rights import Right, rights
from hooks.cli.doctor.serving import Serving, serving
from hooks.cli.doctor.short_names import shared_names
from hooks.cli.shared.cluster import Cluster
from hooks.cli.shared.workloads import Workload, workloads
from hooks.http import AsyncClient
from hooks.meta.outcomes import KubeFailure


class Installation(NamedTuple):
    """What the cluster has of an operator. `engine` is Metacontroller."""

    expected: Expected
    called: Controllers
    workloads: list[Workload] | KubeFailure | None
    engine: Workload | None
    served: list[Serving]
    namespace: str
    local: bool

    @property
    def workload(self) -> Workload | None:
        return next((served.workload for served in self.served if served.workload is not None), None)

    @property
    def peers(self) -> dict[str, str]:
        return {name: state for served in self.served for name, state in served.peers.items()}

    @property
    def account(self) -> tuple[str, str] | None:
        """Namespace and name of the hooks' service account; None if they run outside the cluster."""
        if any(served.service is None for served in self.served):
            return None
        ours = self.workload
        return (ours.namespace, ours.account) if ours else (self.namespace, self.expected.names.account)

    async def check_rights(self, cluster: Cluster, hooks: Sequence[Right], engine: Sequence[Right]) -> list[Finding]:
        """Checks the rights of the hooks, and those of Metacontroller if it was found."""
        if self.account is None:
            return [skip("rights of the hooks not checked: the hooks run outside the cluster")]
        findings = await rights(cluster, "the hooks", self.account, hooks, self.expected.apply())
        if self.engine is not None:
            account = self.engine.namespace, self.engine.account
            fix = f"bind the ClusterRole in {self.expected.folder}metacontroller/ to it"
            findings += await rights(cluster, "Metacontroller", account, engine, fix)
        return findings

    def check_pace(self, counts: Mapping[str, int]) -> list[Finding]:
        """Checks Metacontroller's limits if it was found. `counts` has the objects of each readable kind."""
        loads = {kind: Load(count, self.called.periods.get(kind)) for kind, count in counts.items()}
        return pace(self.engine, loads) if self.engine else []


async def installation(
    cluster: Cluster, direct: AsyncClient, expected: Expected, namespace: str
) -> tuple[list[Finding], Installation | None]:
    """Returns no installation if the Kubernetes API does not answer. `direct` is for URLs outside of it."""
    version = await cluster.get("/version")
    if not isinstance(version, dict):
        why = "there is no Kubernetes API at this address" if version is None else version.text
        return [fail(f"{cluster.server}: {why}", "check the server and the credentials in the kubeconfig")], None
    api = ok(f"the Kubernetes API answers: {version.get('gitVersion', 'of unknown version')} at {cluster.server}")
    kinds = await definitions(cluster, expected)
    called = await controllers(cluster, expected, kinds.local)
    found = await workloads(cluster)
    engine_findings, engine = metacontroller(found)
    if kinds.local and engine is None:
        engine_findings = [skip("Metacontroller not checked: in local mode, it runs outside the cluster")]
    served = [await serving(cluster, direct, base, found if isinstance(found, list) else []) for base in called.bases]
    hooks = [finding for one in served for finding in one.findings]
    hooks = hooks or [skip("hooks not checked: no CompositeController has their URL")]
    home = namespace or next((one.service.namespace for one in served if one.service), expected.names.namespace)
    findings = [
        api,
        *kinds.findings,
        *await shared_names(cluster, expected),
        *called.findings,
        *engine_findings,
        *hooks,
    ]
    return findings, Installation(expected, called, found, engine, served, home, kinds.local)
