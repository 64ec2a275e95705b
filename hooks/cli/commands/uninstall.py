"""`uninstall`: removes the operators' Helm releases. It deletes no cloud resource and no application."""

from __future__ import annotations

import sys
from argparse import Namespace
from typing import TYPE_CHECKING

from hooks.aruba.model.phases import GROUP as ARUBA_GROUP
from hooks.cli.commands.install import requested_charts, run_with_helm
from hooks.cli.connection.cluster import METACONTROLLER_API, ApiClient, cluster_access, meta, with_cluster
from hooks.cli.installation.operators import CHARTS
from hooks.cli.installation.releases import api
from hooks.cli.installation.releases.values import has_metacontroller
from hooks.cli.installation.setup.remedies import KEEP_EXTRA_OBJECTS
from hooks.cli.objects.object_client import CommandError
from hooks.cli.output.formatting import print_message
from hooks.common.kube_types.objects import Raw, dig
from hooks.common.text import list_first
from hooks.component.model.names import GROUP as COMPONENT_GROUP

if TYPE_CHECKING:
    from hooks.cli.installation.releases.installations import ChartInstallation

_CONTROLLER_KINDS = ("CompositeController", "DecoratorController")


def run(args: Namespace) -> int:
    """Returns 0 if the operators are no longer installed, 1 if one is not removed, and 130 after Ctrl-C."""
    return run_with_helm("uninstall", args, lambda: _run(args))


def _run(args: Namespace) -> int:
    found: list[ChartInstallation] = []

    async def preview(cluster: ApiClient) -> int:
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


async def _find_installed(cluster: ApiClient, args: Namespace) -> list[ChartInstallation]:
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


async def _uninstall(cluster: ApiClient, args: Namespace) -> int:
    from hooks.cli.installation.releases.helm import Helm  # noqa: PLC0415 - they need the extra
    from hooks.cli.installation.releases.installations import save_values  # noqa: PLC0415

    installed = await _find_installed(cluster, args)
    for item in installed:
        await save_values(cluster, item, item.values, "uninstall")
        await _stop_controllers(cluster, item)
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


async def _stop_controllers(cluster: ApiClient, installation: ChartInstallation) -> None:
    """Deletes the release's controllers first. Helm would begin with the webhooks' permissions.

    A pass without them would leave an error in the status of a healthy object. If this step fails, Helm deletes them.
    """
    for item in installation.release.objects if installation.release else ():
        if item["kind"] in _CONTROLLER_KINDS:
            await cluster.request("DELETE", f"{METACONTROLLER_API}/{item['kind'].lower()}s/{meta(item)['name']}")


async def _check_safe(cluster: ApiClient, installed: list[ChartInstallation]) -> None:
    """Raises `CommandError` if Helm would delete data, or a Metacontroller that something else needs."""
    objects: list[Raw] = []
    for installation in installed:
        items = installation.release.objects if installation.release else []
        if risky := [f"{item['kind']} {meta(item).get('name')}" for item in items if _would_delete_data(item)]:
            advice = KEEP_EXTRA_OBJECTS.advise(operator=installation.chart.operator)
            raise CommandError(f"Helm would also delete {list_first(risky)}, which can delete data", advice)
        objects += items
    if not any(map(_has_metacontroller, installed)):
        return
    own = {meta(item).get("name") for item in objects if item["kind"] in _CONTROLLER_KINDS}
    others = [
        name
        for plural in ("compositecontrollers", "decoratorcontrollers")
        for item in await api.read_all(cluster, f"{METACONTROLLER_API}/{plural}")
        if (name := meta(item)["name"]) not in own
    ]
    if others:
        raise CommandError(
            f"this would also remove Metacontroller, which {list_first(others)} still need. If they belong to the "
            "other operator, uninstall both, and then install that operator again: it keeps its settings"
        )


def _has_metacontroller(installation: ChartInstallation) -> bool:
    return has_metacontroller(installation.values)


def _would_delete_data(item: Raw) -> bool:
    """Whether Helm deletes an object that stands for data. The value `extraObjects` can put any object in a release."""
    if dig(item, "metadata", "annotations", "helm.sh/resource-policy") == "keep":
        return False
    managed = item["apiVersion"].partition("/")[0] in (ARUBA_GROUP, COMPONENT_GROUP)
    return managed or item["kind"] in ("CustomResourceDefinition", "Namespace", "PersistentVolumeClaim")
