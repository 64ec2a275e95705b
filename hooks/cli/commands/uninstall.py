"""`uninstall`: removes the operators' Helm releases. It deletes no cloud resource and no application."""

from __future__ import annotations

import sys
from argparse import Namespace
from contextlib import suppress
from typing import TYPE_CHECKING

from hooks.aruba.model.phases import GROUP as ARUBA_GROUP
from hooks.cli.commands.install import requested_charts, run_with_helm
from hooks.cli.connection.cluster import CommandClient, cluster_access, meta, with_cluster
from hooks.cli.installation.controllers import CLEANUP_FINALIZER, is_kept_by_helm, read_controllers
from hooks.cli.installation.operators import CHARTS
from hooks.cli.installation.releases import api
from hooks.cli.installation.releases.values import has_metacontroller
from hooks.cli.installation.setup.detection import find_controllers_in_use
from hooks.cli.installation.setup.remedies import KEEP_EXTRA_OBJECTS
from hooks.cli.installation.webhooks import belongs_to_webhooks
from hooks.cli.objects.object_client import CommandError
from hooks.cli.output.formatting import print_message
from hooks.common.clock import Polling
from hooks.common.kube_types.objects import Raw
from hooks.common.kube_types.results import RequestFailed, if_readable
from hooks.common.text import list_first
from hooks.component.model.names import GROUP as COMPONENT_GROUP

if TYPE_CHECKING:
    from hooks.cli.installation.releases.installations import ChartInstallation

STOP_TIMEOUT = 60.0
"""Seconds for which the command waits for the webhooks' Pods to stop."""
POLL_INTERVAL = 0.25


def run(args: Namespace) -> int:
    """Returns 0 if the operators are no longer installed, 1 if one is not removed, and 130 after Ctrl-C."""
    return run_with_helm("uninstall", args, lambda: _run(args))


def _run(args: Namespace) -> int:
    found: list[ChartInstallation] = []

    async def preview(cluster: CommandClient) -> int:
        found.extend(await _find_installed(cluster, args))
        for item in found:
            _describe(item, "This would uninstall the {what}. These would be kept:")
        return 0

    if args.dry_run or (not args.yes and sys.stdin and sys.stdin.isatty() and sys.stderr.isatty()):
        if (code := with_cluster("uninstall", args, preview)) or args.dry_run or not found:
            return code
        # Outside the event loop, in which Ctrl-C would not end the wait for an answer.
        print("Uninstall? [y/N] ", end="", file=sys.stderr, flush=True)
        if sys.stdin.readline().strip().lower() not in ("y", "yes"):
            raise CommandError("nothing was uninstalled")
    return with_cluster("uninstall", args, lambda cluster: _uninstall(cluster, args))


async def _find_installed(cluster: CommandClient, args: Namespace) -> list[ChartInstallation]:
    """Returns what to uninstall, in order, and writes nothing. Raises `CommandError` if it must not be removed."""
    from hooks.cli.installation.releases.helm import Helm  # noqa: PLC0415
    from hooks.cli.installation.releases.installations import find_installation  # noqa: PLC0415
    from hooks.cli.installation.releases.prerequisites import check_cluster  # noqa: PLC0415 - they need the extra

    print_message(f"Cluster: {cluster.server}, Kubernetes {await check_cluster(cluster)}")
    helm, charts = Helm(cluster_access(args)), requested_charts(args) or tuple(CHARTS.values())
    found = [await find_installation(cluster, helm, chart, args.namespace or "") for chart in charts]
    installed = sorted((item for item in found if item.release), key=_has_metacontroller)
    for item in found:
        if item.foreign and (args.operator or not installed):
            raise CommandError(item.foreign)
        if item.release and args.namespace not in (None, item.namespace):
            raise CommandError(f"the {item.chart.title} is in the Namespace {item.namespace}: correct --namespace")
    await _check_safe(cluster, installed)
    if not installed:
        print_message("Nothing to uninstall.")
    return installed


async def _uninstall(cluster: CommandClient, args: Namespace) -> int:
    from hooks.cli.installation.releases.helm import Helm  # noqa: PLC0415 - they need the extra
    from hooks.cli.installation.releases.installations import save_values  # noqa: PLC0415

    installed = await _find_installed(cluster, args)
    for item in installed:
        await save_values(cluster, item, item.values, "uninstall")
        await _stop_webhooks(cluster, item)
        await Helm(cluster_access(args)).uninstall(item.name, item.namespace)
        _describe(item, "Uninstalled the {what}. These are kept:")
    if installed:
        print_message(
            "`install` continues with all of this. An object that you delete until then waits for its operator, which "
            "then continues the deletion. To remove more, see docs/operate/uninstall.md."
        )
    return 0


def _describe(item: ChartInstallation, heading: str) -> None:
    print_message(heading.format(what=item.chart.title + " and Metacontroller" * _has_metacontroller(item)))
    print_message(f"  - {item.chart.kept_objects}")
    print_message(f"  - the Namespace {item.namespace}, with {item.chart.kept_secrets}")
    print_message(f"  - the chart's values, in the Secret {item.namespace}/{item.values_secret}")


async def _stop_webhooks(cluster: CommandClient, installation: ChartInstallation) -> None:
    """Deletes the webhooks' Deployment and waits for its Pods. Helm would remove their permissions while they run.

    A pass without permissions would leave an error in the status of a healthy object. If this step fails, Helm deletes
    the Deployment.
    """
    objects = installation.release.objects if installation.release else []
    for deployment in (item for item in objects if item["kind"] == "Deployment" and belongs_to_webhooks(item)):
        path = api.object_path(deployment)
        with suppress(RequestFailed):
            await cluster.request("DELETE", path, query={"propagationPolicy": "Foreground"})
        polling = Polling(cluster.clock, STOP_TIMEOUT, POLL_INTERVAL)
        while await if_readable(cluster.get_path(path)) and await polling.again():
            pass


async def _check_safe(cluster: CommandClient, installed: list[ChartInstallation]) -> None:
    """Raises `CommandError` if Helm would delete data, or a Metacontroller that something else needs."""
    for installation in installed:
        items = installation.release.objects if installation.release else []
        deleted = [item for item in items if not is_kept_by_helm(item)]
        if risky := [f"{item['kind']} {meta(item).get('name')}" for item in deleted if _stands_for_data(item)]:
            advice = KEEP_EXTRA_OBJECTS.advise(operator=installation.chart.operator)
            raise CommandError(f"Helm would also delete {list_first(risky)}, which can delete data", advice)
        await _check_finalizers_are_kept(cluster, installation, deleted)
    if not any(map(_has_metacontroller, installed)):
        return
    if others := await find_controllers_in_use(cluster, leaving=[item.chart for item in installed]):
        raise CommandError(
            f"this would also remove Metacontroller, which {list_first(others)} still need. If they belong to the "
            "other operator, uninstall both, and then install that operator again: it keeps its settings"
        )


async def _check_finalizers_are_kept(
    cluster: CommandClient, installation: ChartInstallation, deleted: list[Raw]
) -> None:
    """Raises `CommandError` if Helm would delete a controller whose objects Metacontroller would then release."""
    names = {meta(item).get("name") for item in deleted if item["kind"] == "CompositeController"}
    for controller in map(meta, await read_controllers(cluster, installation.chart)):
        if controller["name"] in names and CLEANUP_FINALIZER in controller.get("finalizers", ()):
            raise CommandError(
                f"Helm would delete the CompositeController {controller['name']}, whose objects would lose their "
                f"finalizer. Upgrade the {installation.chart.title} first (docs/operate/upgrade.md)"
            )


def _has_metacontroller(installation: ChartInstallation) -> bool:
    return has_metacontroller(installation.values)


def _stands_for_data(item: Raw) -> bool:
    """Whether deleting an object can delete data. The value `extraObjects` can put any object in a release."""
    managed = item["apiVersion"].partition("/")[0] in (ARUBA_GROUP, COMPONENT_GROUP)
    return managed or item["kind"] in ("CustomResourceDefinition", "Namespace", "PersistentVolumeClaim")
