"""Checks that Metacontroller runs in a supported version."""

import re
from typing import NamedTuple

from hooks.cli.connection.cluster import CommandClient
from hooks.cli.inspection.finding import Finding, fail, not_checked, ok, skip, warn
from hooks.cli.inspection.memory import check_memory
from hooks.cli.installation.operators import parse_version
from hooks.cli.installation.setup import InstallMethod, OperatorSetup, Step, find_workload_setup, remedies
from hooks.cli.installation.setup.steps import describe_pods
from hooks.cli.installation.workloads import Workload
from hooks.common.advice import Advice
from hooks.common.kube_types.objects import dig
from hooks.common.kube_types.results import KubeFailure
from hooks.manifests.metacontroller import MIN_VERSION, VERSION

GUIDE = "docs/operate/install.md#use-your-own-metacontroller"
_VERSION = re.compile(r":(v?\d+\.\d+\.\d+)")


class MetacontrollerReport(NamedTuple):
    """Findings, the workload of Metacontroller, and how it was installed. That may be with the other operator."""

    findings: list[Finding]
    setup: OperatorSetup
    workload: Workload | None = None


async def check_metacontroller(
    cluster: CommandClient, workloads: list[Workload] | KubeFailure | None, setup: OperatorSetup
) -> MetacontrollerReport:
    """Finds Metacontroller by its usual names. Not finding it is only a warning: it may run under another name."""
    candidates = list(filter(is_metacontroller, workloads)) if isinstance(workloads, list) else []
    if candidates:
        own = await find_workload_setup(cluster, candidates[0], setup.chart)
        findings = [check_running(candidates[0], own), *_check_duplicates(candidates)]
        return MetacontrollerReport([*findings, await check_memory(cluster, candidates[0], own)], own, candidates[0])
    if setup.method is InstallMethod.LOCAL:
        finding = skip("Metacontroller not checked: in local mode, it runs outside the cluster")
    elif not isinstance(workloads, list):
        finding = not_checked("Metacontroller", workloads)
    else:
        fix: Step = f"install version {MIN_VERSION} or later, unless it runs under another name or elsewhere ({GUIDE})"
        if setup.release and dig(setup.release.values, "metacontroller", "enabled"):
            fix = setup.reinstall("To restore it")
        finding = warn("Metacontroller was not found under its usual names", fix)
    return MetacontrollerReport([finding], setup)


def apply_crds() -> Advice:
    """Returns the step that installs Metacontroller's CRDs, which no upgrade of a chart does."""
    return remedies.APPLY_METACONTROLLER_CRDS.advise(version=VERSION)


def is_metacontroller(workload: Workload) -> bool:
    label = str(workload.labels.get("app.kubernetes.io/name", ""))
    images = [image.partition("@")[0].rpartition("/")[2].partition(":")[0] for image in workload.images]
    return label in ("metacontroller", "metacontroller-helm") or "metacontroller" in (workload.name, *images)


def check_running(workload: Workload, setup: OperatorSetup) -> Finding:
    image = next((image for image in workload.images if "metacontroller" in image), "".join(workload.images[:1]))
    if workload.ready_replicas == 0:
        reason = "it is scaled to 0" if workload.replicas == 0 else "no replica is ready"
        fix = describe_pods(workload) if workload.replicas else setup.start(workload, "To start it")
        return fail(f"Metacontroller ({workload}, {image}) is not running: {reason}", fix)
    version = _VERSION.search(image)
    if version and parse_version(version[1]) < parse_version(MIN_VERSION):
        edit = f"give the image of {workload} the tag v{VERSION}"
        fix = setup.change("To upgrade it", {"metacontroller.image.tag": f"v{VERSION}"}, edit)
        return fail(f"Metacontroller ({workload}) is too old: {image}", fix)
    return ok(f"Metacontroller is running: {workload}, {image}, {workload.ready_replicas} of {workload.replicas} ready")


def _check_duplicates(candidates: list[Workload]) -> list[Finding]:
    running = [workload for workload in candidates if workload.replicas]
    if len(running) < 2:
        return []
    fix = "make sure that only one of them serves these kinds"
    return [warn(f"several Metacontrollers are running: {', '.join(map(str, running))}", fix)]
