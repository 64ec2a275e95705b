"""The checks that are the same for all operators: Kubernetes API, CRDs, controllers, Metacontroller, webhooks."""

import asyncio
from collections.abc import Mapping, Sequence
from typing import NamedTuple

from hooks.cli.doctor.controllers import ControllerReport, check_controllers
from hooks.cli.doctor.crds import check_crds
from hooks.cli.doctor.expected import ExpectedManifests
from hooks.cli.doctor.finding import Finding, fail, ok, skip, warn
from hooks.cli.doctor.memory import check_memory
from hooks.cli.doctor.metacontroller import check_metacontroller
from hooks.cli.doctor.permissions import Permission, check_permissions
from hooks.cli.doctor.rate_limits import KindLoad, check_limits
from hooks.cli.doctor.webhook_server import ServerReport, check_server
from hooks.cli.shared.cluster import ApiClient, dig
from hooks.cli.shared.workloads import Workload, list_workloads
from hooks.common.http import AsyncClient
from hooks.common.kube_types.results import KubeFailure


class InstalledOperator(NamedTuple):
    """The parts of an operator that were found in the cluster."""

    expected: ExpectedManifests
    controllers: ControllerReport
    workloads: list[Workload] | KubeFailure | None
    metacontroller: Workload | None
    servers: list[ServerReport]
    namespace: str
    local: bool

    @property
    def workload(self) -> Workload | None:
        return next((server.workload for server in self.servers if server.workload is not None), None)

    @property
    def peers(self) -> dict[str, str]:
        return {name: state for server in self.servers for name, state in server.peers.items()}

    @property
    def account(self) -> tuple[str, str] | None:
        """Namespace and name of the webhooks' ServiceAccount; None if they run outside the cluster."""
        if any(server.service is None for server in self.servers):
            return None
        workload = self.workload
        default = (self.namespace, self.expected.names.service_account)
        return (workload.namespace, workload.account) if workload else default

    async def check_rbac(
        self, cluster: ApiClient, webhooks: Sequence[Permission], metacontroller: Sequence[Permission]
    ) -> list[Finding]:
        """Checks the permissions of the webhooks, and those of Metacontroller if it was found."""
        if self.account is None:
            return [skip("permissions of the operator not checked: it runs outside the cluster")]
        findings = await check_permissions(
            cluster, "the operator", self.account, webhooks, self.expected.apply_command()
        )
        if self.metacontroller is not None:
            account = self.metacontroller.namespace, self.metacontroller.account
            fix = f"bind the ClusterRole in {self.expected.folder}metacontroller/ to it"
            findings += await check_permissions(cluster, "Metacontroller", account, metacontroller, fix)
        return findings

    def check_rate_limits(self, counts: Mapping[str, int]) -> list[Finding]:
        """Checks Metacontroller's limits if it was found. `counts` has the objects of each readable kind."""
        loads = {kind: KindLoad(count, self.controllers.resync_periods.get(kind)) for kind, count in counts.items()}
        return check_limits(self.metacontroller, loads) if self.metacontroller else []


async def check_installation(
    cluster: ApiClient, http: AsyncClient, expected: ExpectedManifests, namespace: str
) -> tuple[list[Finding], InstalledOperator | None]:
    """Runs the shared checks. Returns None as the operator if the Kubernetes API does not respond."""
    version = await cluster.get("/version")
    if not isinstance(version, dict):
        reason = "there is no Kubernetes API at this address" if version is None else version.text
        return [fail(f"{cluster.server}: {reason}", "check the server and the credentials in the kubeconfig")], None
    api_ok = ok(f"the Kubernetes API responds: {version.get('gitVersion', 'unknown version')} at {cluster.server}")
    crd_report = await check_crds(cluster, expected)
    controller_report = await check_controllers(cluster, expected, crd_report.local)
    workloads = await list_workloads(cluster)
    mc_findings, metacontroller = check_metacontroller(workloads)
    if crd_report.local and metacontroller is None:
        mc_findings = [skip("Metacontroller not checked: in local mode, it runs outside the cluster")]
    if metacontroller is not None:
        mc_findings.append(await check_memory(cluster, metacontroller))
    listed_workloads = workloads if isinstance(workloads, list) else []
    servers = [await check_server(cluster, http, base, listed_workloads) for base in controller_report.base_urls]
    server_findings = [finding for server in servers for finding in server.findings]
    server_findings = server_findings or [skip("webhooks not checked: no CompositeController has their URL")]
    operator_namespace = namespace or next(
        (server.service.namespace for server in servers if server.service), expected.names.namespace
    )
    findings = [api_ok, *crd_report.findings, *await _check_ambiguous_names(cluster, expected)]
    findings += [*controller_report.findings, *mc_findings, *server_findings]
    return findings, InstalledOperator(
        expected, controller_report, workloads, metacontroller, servers, operator_namespace, crd_report.local
    )


async def _check_ambiguous_names(cluster: ApiClient, expected: ExpectedManifests) -> list[Finding]:
    """Warns of each plural that another API group has too: for a bare name, kubectl silently picks one group.

    A group that does not respond is skipped, as kubectl does.
    """
    own_group = expected.names.group
    groups = dig(await cluster.get("/apis"), "groups") or ()
    other_groups = [group for group in groups if dig(group, "name") != own_group]
    versions = [str(dig(group, "preferredVersion", "groupVersion")) for group in other_groups]
    served = await asyncio.gather(*(cluster.get(f"/apis/{version}") for version in versions))
    findings = []
    for plural in (crd["spec"]["names"]["plural"] for crd in expected.crds):
        clashes = [
            f"{plural}.{version.partition('/')[0]}"
            for version, found in zip(versions, served, strict=True)
            if any(dig(resource, "name") == plural for resource in dig(found, "resources") or ())
        ]
        if clashes:
            message = f"`kubectl get {plural}` shows only one of {plural}.{own_group} and {', '.join(clashes)}"
            findings.append(warn(message, f"use the full name in scripts, such as {clashes[0]}"))
    return findings
