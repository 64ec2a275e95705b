"""Finds the Metacontroller of a cluster, and checks that it can serve the operators."""

from hooks.cli.connection.cluster import CRD_API, CommandClient, meta
from hooks.cli.inspection.finding import Level
from hooks.cli.inspection.metacontroller import GUIDE, apply_crds, check_running, is_metacontroller
from hooks.cli.installation.operators import OperatorChart
from hooks.cli.installation.releases import api
from hooks.cli.installation.releases.helm import metacontroller_crds
from hooks.cli.installation.setup import OperatorSetup
from hooks.cli.installation.setup.detection import find_controllers_in_use
from hooks.cli.installation.workloads import Workload
from hooks.cli.objects.object_client import CommandError
from hooks.common.kube_types.objects import dig
from hooks.common.text import list_first
from hooks.manifests.metacontroller import MIN_VERSION

_CONTROLLERS = "compositecontrollers.metacontroller.k8s.io"


async def find_metacontroller(cluster: CommandClient, workloads: list[Workload]) -> Workload | None:
    """Returns the workload of Metacontroller.

    The name alone proves nothing, and the charts let this workload read all Secrets. So it counts only if an
    administrator has already allowed it to watch CompositeControllers.
    """
    for workload in filter(is_metacontroller, workloads):
        user = {
            "user": f"system:serviceaccount:{workload.namespace}:{workload.account}",
            "groups": ["system:serviceaccounts", f"system:serviceaccounts:{workload.namespace}"],
        }
        if not meta(workload.raw).get("deletionTimestamp") and await api.is_allowed(
            cluster, "watch", _CONTROLLERS, user
        ):
            return workload
    return None


def check_usable(workload: Workload, setup: OperatorSetup) -> None:
    """Raises `CommandError` if a Metacontroller that the charts did not install cannot serve the operators."""
    finding = check_running(workload, setup)
    if finding.level is Level.FAIL:
        raise CommandError(finding._replace(what=f"{finding.what}. Fix that first").message)
    words = [str(word) for item in workload.containers for word in (*item.get("command", ()), *item.get("args", ()))]
    if any(word.lstrip("-").startswith("target-label-selector") and not word.endswith("=") for word in words):
        raise CommandError(
            f"Metacontroller ({workload}) has the flag --target-label-selector, so it may ignore the operators. Give "
            "them its labels in the value commonLabels, and set metacontroller.namespace and serviceAccount"
        )


async def check_crd(cluster: CommandClient) -> None:
    """Raises `CommandError` if Metacontroller's CRD would silently drop the token from the CompositeControllers."""
    crd = await api.read(cluster, f"{CRD_API}/customresourcedefinitions/{_CONTROLLERS}")
    schema = dig(crd, "spec", "versions", 0, "schema", "openAPIV3Schema")
    for field in ("spec", "hooks", "sync", "webhook"):
        schema = dig(schema, "properties", field)
    if dig(schema, "properties") and not dig(schema, "properties", "authorization"):
        raise CommandError(f"the CRD {_CONTROLLERS} is older than Metacontroller {MIN_VERSION}", apply_crds())


async def has_crds(cluster: CommandClient, chart: OperatorChart) -> bool:
    """Whether the cluster has all of Metacontroller's CRDs. Those of another installer conflict with the chart's."""
    found = [await api.read(cluster, api.object_path(crd)) for crd in metacontroller_crds(chart)]
    return None not in found


async def check_none_is_hidden(cluster: CommandClient) -> None:
    """Raises `CommandError` if controllers exist without a known Metacontroller. A second one would repeat calls."""
    if names := await find_controllers_in_use(cluster):
        raise CommandError(
            f"the cluster has controllers for Metacontroller ({list_first(names)}), but Metacontroller was not found. "
            f"If it runs under another name, set the value metacontroller.namespace ({GUIDE}). "
            "If it does not run, set metacontroller.enabled=true"
        )
