"""The checks that are the same for all operators: Kubernetes API, CRDs, controllers, Metacontroller, webhooks."""

import asyncio
from collections.abc import Awaitable, Iterable, Iterator, Mapping, Sequence
from http import HTTPStatus
from typing import NamedTuple

from hooks.cli.commands.doctor import progress
from hooks.cli.commands.doctor.controllers import ControllerReport, check_controllers
from hooks.cli.commands.doctor.crds import check_crds
from hooks.cli.commands.doctor.expected import ExpectedManifests
from hooks.cli.commands.doctor.rate_limits import KindLoad, check_limits
from hooks.cli.commands.doctor.webhook_server import ServerReport, check_server
from hooks.cli.connection.cluster import METACONTROLLER_API, CommandClient
from hooks.cli.inspection.finding import Finding, Level, fail, not_checked, ok, skip, warn
from hooks.cli.inspection.metacontroller import MetacontrollerReport, check_metacontroller
from hooks.cli.inspection.permissions import Permission, check_permissions
from hooks.cli.inspection.teams import describe_metacontroller
from hooks.cli.installation.operators import OperatorChart
from hooks.cli.installation.setup import InstallMethod, OperatorSetup, Step, find_setup
from hooks.cli.installation.setup.detection import PART_OF, find_webhooks_workload, runs_local_mode
from hooks.cli.installation.setup.remedies import RESTART, RUN_BOTH_LOCALLY
from hooks.cli.installation.setup.steps import install, read_log, scale
from hooks.cli.installation.workloads import Workload, find_predecessors, list_workloads, survey_workloads
from hooks.common.http import AsyncClient
from hooks.common.kube_types.objects import dig
from hooks.common.kube_types.results import KubeFailure, RequestFailed, if_readable


class InstalledOperator(NamedTuple):
    """The parts of an operator that were found in the cluster."""

    expected: ExpectedManifests
    setup: OperatorSetup
    controllers: ControllerReport
    workloads: list[Workload] | KubeFailure | None
    metacontroller: MetacontrollerReport
    servers: list[ServerReport]
    namespace: str
    is_down: bool
    """A check of the parts has failed, which explains why nothing is reconciled."""

    @property
    def workload(self) -> Workload | None:
        return self.setup.workload

    @property
    def found_namespace(self) -> str:
        """The Namespace in which the operator was found, or an empty string. `namespace` may be only assumed."""
        return _find_namespace(self.servers, self.setup)

    @property
    def _search_failure(self) -> KubeFailure | None:
        """The failed read because of which the operator was not found."""
        return self.workloads if isinstance(self.workloads, KubeFailure) and not self.found_namespace else None

    @property
    def peers(self) -> dict[str, str]:
        return {name: state for server in self.servers for name, state in server.peers.items()}

    @property
    def account(self) -> tuple[str, str] | None:
        """Namespace and name of the webhooks' ServiceAccount; None if it is unknown, or outside the cluster."""
        if self._search_failure:
            return None
        if self.setup.method is InstallMethod.LOCAL or any(server.service is None for server in self.servers):
            return None
        workload = self.workload
        default = (self.found_namespace or self.namespace, self.expected.names.service_account)
        return (workload.namespace, workload.account) if workload else default

    async def check_rbac(
        self, cluster: CommandClient, webhooks: Sequence[Permission], metacontroller: Sequence[Permission]
    ) -> list[Finding]:
        """Checks the permissions of the webhooks, and those of Metacontroller if it was found."""
        if self._search_failure:
            return [not_checked("permissions of the operator", self._search_failure)]
        if self.account is None:
            return [skip("permissions of the operator not checked: it runs outside the cluster")]
        fix = self.setup.restore_roles()
        findings = await check_permissions(cluster, "the operator", self.account, webhooks, fix)
        if (workload := self.metacontroller.workload) is not None:
            values = {"metacontroller.namespace": workload.namespace, "metacontroller.serviceAccount": workload.account}
            is_own = workload.labels.get(PART_OF) == self.setup.chart.name
            edit = f"bind the ClusterRole {self.expected.names.metacontroller_role} to this service account"
            fix = self.setup.change("To grant them", {} if is_own else values, edit)
            account = workload.namespace, workload.account
            findings += await check_permissions(cluster, "Metacontroller", account, metacontroller, fix)
        return findings

    def explain_progress(self, findings: Iterable[Finding]) -> Iterator[Finding]:
        """Adds steps to the findings about objects without a status, or omits those if their cause is known."""
        metacontroller = self.metacontroller.workload
        steps: list[Step] = [read_log(workload) for workload in (self.workload, metacontroller) if workload]
        steps.append(RESTART.advise(metacontroller.subject) if metacontroller else "check that Metacontroller runs")
        for finding in findings:
            if finding.topic != progress.TOPIC:
                yield finding
            elif not self.is_down:
                yield finding._replace(steps=(*finding.steps, *steps))

    def check_rate_limits(self, counts: Mapping[str, int]) -> list[Finding]:
        """Checks Metacontroller's limits if it was found. `counts` has the objects of each readable kind."""
        loads = {kind: KindLoad(count, self.controllers.resync_periods.get(kind)) for kind, count in counts.items()}
        _, setup, workload = self.metacontroller
        return check_limits(workload, loads, setup) if workload else []


async def check_installation(
    cluster: CommandClient, http: AsyncClient, expected: ExpectedManifests, namespace: str
) -> tuple[list[Finding], InstalledOperator | None]:
    """Runs the shared checks. Returns None as the operator if the API does not respond, or if it is not installed."""
    try:
        version, reason = await cluster.get_path("/version"), "there is no Kubernetes API at this address"
    except RequestFailed as error:
        version, reason = None, error.failure.text
    if version is None:
        return [fail(f"{cluster.server}: {reason}", "check the server and the credentials in the kubeconfig")], None
    api_ok = ok(f"the Kubernetes API responds: {version.get('gitVersion', 'unknown version')} at {cluster.server}")
    setup, workloads = await find_setup(cluster, expected.chart), await survey_workloads(cluster)
    if _is_absent(setup, workloads):
        return [await _report_absent(cluster, [setup])], None
    listed = workloads if isinstance(workloads, list) else []
    setup = setup._replace(workload=find_webhooks_workload(listed, setup))
    crd_findings = await check_crds(cluster, expected, setup)
    controllers = await check_controllers(cluster, expected, setup)
    metacontroller = await check_metacontroller(cluster, workloads, setup)
    servers = [await check_server(cluster, http, base, listed, setup) for base in controllers.base_urls]
    setup = setup._replace(workload=next((server.workload for server in servers if server.workload), setup.workload))
    server_findings = [finding for server in servers for finding in server.findings]
    server_findings = server_findings or [skip("webhooks not checked: no CompositeController has their URL")]
    namespace = namespace or _find_namespace(servers, setup) or expected.names.namespace
    parts = [*controllers.findings, *metacontroller.findings, *server_findings]
    is_down = any(finding.level is Level.FAIL for finding in parts)
    findings = [api_ok, *crd_findings, *await _check_ambiguous_names(cluster, expected), *parts]
    if metacontroller.workload:
        findings.append(describe_metacontroller(metacontroller.workload.namespace))
    operator = InstalledOperator(expected, setup, controllers, workloads, metacontroller, servers, namespace, is_down)
    return findings, operator


def _find_namespace(servers: Sequence[ServerReport], setup: OperatorSetup) -> str:
    parts = (*(server.service for server in servers), setup.workload)
    return next((part.namespace for part in parts if part), "")


async def check_may_read_installation(cluster: CommandClient) -> Finding | None:
    """Returns the only finding for a user who may read neither of the lists that lead to an operator."""
    controllers = cluster.list_items(f"{METACONTROLLER_API}/compositecontrollers", slim=True)
    if not (await _is_forbidden(controllers) and await _is_forbidden(list_workloads(cluster))):
        return None
    text = "`doctor` needs a cluster administrator: you have no permission to read the installation"
    return warn(text, "to check your own objects, use the commands `tree` and `why`")


async def _is_forbidden(read: Awaitable[object]) -> bool:
    try:
        await read
    except RequestFailed as error:
        return error.failure.code == HTTPStatus.FORBIDDEN
    return False


async def check_any_is_installed(cluster: CommandClient, charts: Iterable[OperatorChart]) -> Finding | None:
    """Returns the only finding for a cluster that has none of these operators."""
    if await if_readable(cluster.get_path("/version")) is None:
        return None
    setups = [await find_setup(cluster, chart) for chart in charts]
    if any(setup.method is not InstallMethod.NONE for setup in setups):
        return None
    workloads = await survey_workloads(cluster)
    return await _report_absent(cluster, setups) if all(_is_absent(setup, workloads) for setup in setups) else None


def _is_absent(setup: OperatorSetup, workloads: list[Workload] | KubeFailure | None) -> bool:
    """Whether neither the operator nor the one that it replaces is there. `install` would refuse the latter."""
    if setup.method is not InstallMethod.NONE or isinstance(workloads, KubeFailure):
        return False
    others = find_predecessors(setup.chart, workloads or [])
    return not others and find_webhooks_workload(workloads or (), setup) is None


async def _report_absent(cluster: CommandClient, setups: Sequence[OperatorSetup]) -> Finding:
    subject = f"the {setups[0].chart.title} is" if len(setups) == 1 else "the operators are"
    step = RUN_BOTH_LOCALLY.advise() if await runs_local_mode(cluster) else install(setups)
    return fail(f"{subject} not installed at {cluster.server}", step)


def report_predecessor(title: str, workload: Workload, subject: str, *, is_active: bool) -> Finding:
    """Reports that the operator which this one replaces is running. `is_active`: this operator writes too."""
    message = f"{title} is running ({workload})"
    if not is_active:
        return warn(message, scale(workload, 0, "To stop it before you activate this operator"))
    message += f", and this operator is active too: both act on every {subject}"
    return fail(message, scale(workload, 0, f"To stop {title}"))


async def _check_ambiguous_names(cluster: CommandClient, expected: ExpectedManifests) -> list[Finding]:
    """Warns of each plural that another API group has too: for a bare name, kubectl silently picks one group.

    A group that does not respond is skipped, as kubectl does.
    """
    own_group = expected.names.group
    groups = dig(await if_readable(cluster.get_path("/apis")), "groups") or ()
    other_groups = [group for group in groups if dig(group, "name") != own_group]
    versions = [str(dig(group, "preferredVersion", "groupVersion")) for group in other_groups]
    served = await asyncio.gather(*(if_readable(cluster.get_path(f"/apis/{version}")) for version in versions))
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
