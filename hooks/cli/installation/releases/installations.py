"""Finds the installation of an operator, and keeps its values while it has no Helm release.

The search starts at cluster-scoped objects, which only an administrator can write. A search for Helm's Secrets in all
Namespaces would let any user plant a release, whose values the administrator would then install.
"""

import gzip
import json
from base64 import b64encode
from contextlib import suppress
from datetime import UTC, datetime, timedelta
from typing import NamedTuple

from hooks.aruba.kinds import discover
from hooks.cli.connection.cluster import ARUBA_API, CRD_API, CommandClient, meta
from hooks.cli.installation.controllers import CONTROLLERS
from hooks.cli.installation.operators import OperatorChart
from hooks.cli.installation.recorded_restrictions import RESTRICTIONS, recorded_restrictions
from hooks.cli.installation.releases import api
from hooks.cli.installation.releases.helm import Helm, Release, effective_values, has_webhooks
from hooks.cli.installation.setup.detection import decode_release, is_uninstalled, release_of
from hooks.cli.objects.object_client import CommandError
from hooks.common.kube_types.objects import Raw, dig
from hooks.common.kube_types.results import RequestFailed
from hooks.common.kube_types.tool_keys import FLUX_RELEASE
from hooks.common.parsing.documents import merge_values

ABANDONED_AFTER = timedelta(minutes=5)
"""Helm's default timeout. A release that is pending for longer belongs to a process that was killed."""


class ChartInstallation(NamedTuple):
    """The state of one operator in a cluster. `name` and `namespace` are those that its release has, or will have."""

    chart: OperatorChart
    name: str
    namespace: str
    release: Release | None = None
    saved_values: Raw | None = None
    """The values that `uninstall` or an unfinished `install` has left."""
    saved_version: str = ""
    """The version that `uninstall` has removed. Its CRDs are still in the cluster."""
    unfinished: bool = False
    """Whether `install` has begun with this operator, and has not finished its release."""
    foreign: str = ""
    """Why the commands must not change this installation, with the next step."""
    has_crds: bool = False
    owns_crds: bool = False
    restrictions: Raw | None = None
    """The values that restrict users, as the chart has recorded them in its CRD. They outlast `helm uninstall`."""
    kept_groups: tuple[str, ...] = ()
    """The groups of kinds whose CRDs `helm uninstall` has left."""

    @property
    def values(self) -> Raw:
        if self.release:
            return self.release.values
        groups = {"enableGroups": dict.fromkeys(self.kept_groups, True)} if self.kept_groups else {}
        return self.saved_values or (self.restrictions or {}) | groups

    @property
    def has_lost_values(self) -> bool:
        """Whether `helm uninstall` has removed an earlier release, and with it all values."""
        return self.owns_crds and not self.release and self.saved_values is None

    @property
    def version(self) -> str:
        return self.release.version if self.release else self.saved_version

    @property
    def values_secret(self) -> str:
        return f"{self.name}-saved-values"


async def find_installation(
    cluster: CommandClient, helm: Helm, chart: OperatorChart, namespace: str
) -> ChartInstallation:
    """Returns the state of an operator. `namespace` is the user's choice for a new installation, or empty."""
    controller = await api.read(cluster, f"{CONTROLLERS}/{chart.main_kind}")
    crd = await api.read(cluster, f"{CRD_API}/customresourcedefinitions/{chart.main_kind}")
    new_owner = (chart.release, namespace or chart.namespace)
    owner = release_of(controller) or release_of(crd) or new_owner
    release = await helm.read(*owner)
    if controller and not release and await is_uninstalled(cluster, chart):
        # A new installation adopts the controller, so only the CRDs tie it to a release.
        controller = None
        owner = release_of(crd) or (owner if namespace in ("", owner[1]) else new_owner)
        release = await helm.read(*owner)
    found = ChartInstallation(chart, *owner, has_crds=crd is not None, owns_crds=release_of(crd) == owner)
    if foreign := _find_other_manager(found, controller, release):
        values = release.values if release else _read_restrictions(chart, crd)
        return found._replace(foreign=foreign, saved_values=values if controller else None)
    if release and release.status != "uninstalled":
        return found._replace(release=release)
    saved = await api.read_secret(cluster, found.namespace, found.values_secret) or {}
    if "values" not in saved and release:
        return found._replace(saved_values=release.values, saved_version=release.version)
    if "values" not in saved:
        groups = await _find_kept_groups(cluster) if chart.has_kind_groups and found.owns_crds else ()
        return found._replace(restrictions=_read_restrictions(chart, crd), kept_groups=groups)
    return found._replace(
        saved_values=_parse_values(found, saved["values"]),
        saved_version=saved.get("version", b"").decode(errors="replace"),
        unfinished=saved.get("by") == b"install",
    )


async def save_values(cluster: CommandClient, installation: ChartInstallation, values: Raw, command: str) -> None:
    data = {"values": json.dumps(values).encode(), "version": installation.version.encode(), "by": command.encode()}
    await api.write_secret(cluster, installation.namespace, installation.values_secret, data)


async def forget_changed_restrictions(cluster: CommandClient, chart: OperatorChart, values: Raw) -> None:
    """Removes the record of restrictions if the user has changed one, which the chart might otherwise refuse.

    The saved values have the others, and the new release records them again.
    """
    path = f"{CRD_API}/customresourcedefinitions/{chart.main_kind}"
    recorded = _read_restrictions(chart, await api.read(cluster, path)) or {}
    effective = effective_values(chart, values)
    if dig(effective, "crds", chart.crd_switch) and merge_values(effective, recorded) != effective:
        with suppress(RequestFailed):  # the chart then refuses the values with its own message
            await cluster.patch_path(path, {"metadata": {"annotations": {RESTRICTIONS: None}}}, api.MANAGER)


async def unlock_release(cluster: CommandClient, installation: ChartInstallation, release: Release) -> None:
    """Marks a release as failed if an operation on it never ended. Helm would refuse every later upgrade."""
    if not release.status.startswith(("pending", "uninstalling")):
        return
    namespace, name = installation.namespace, f"sh.helm.release.v1.{installation.name}.v{release.revision}"
    stored = await api.read(cluster, api.secret_path(namespace, name)) or {}
    labels = meta(stored)["labels"]
    changed_at = datetime.fromtimestamp(int(labels.get("modifiedAt") or labels.get("createdAt") or 0), UTC)
    if (remaining := (changed_at + ABANDONED_AFTER - cluster.now()).total_seconds()) > 0:
        raise CommandError(
            f"another Helm operation on the release {installation.name} is running, or was killed. "
            f"Run the command again when it has finished, or in {remaining:.0f} seconds"
        )
    record = decode_release(stored)
    record["info"] |= {"status": "failed", "description": "The operation was interrupted"}
    data = api.secret(namespace, name, {"release": b64encode(gzip.compress(json.dumps(record).encode()))})["data"]
    metadata = {"resourceVersion": meta(stored)["resourceVersion"], "labels": {"status": "failed"}}
    with suppress(RequestFailed):  # Helm then refuses the upgrade with its own message
        await cluster.patch_path(api.secret_path(namespace, name), {"metadata": metadata, "data": data}, api.MANAGER)


def _find_other_manager(found: ChartInstallation, controller: Raw | None, release: Release | None) -> str:
    title = found.chart.title
    if release and not (release.chart == found.chart.name and has_webhooks(release)):
        return (
            f"the {title} conflicts with the Helm release {found.namespace}/{found.name} of another chart "
            f"({release.chart}). To switch from that operator, follow {found.chart.migration_guide}"
        )
    if helm_release := dig(controller, "metadata", "labels", FLUX_RELEASE[1]):
        return f"Flux manages the {title}: change its HelmRelease {helm_release} instead"
    if controller and not release:
        return f"the {title} was installed without a Helm release: change it with the tool that installed it"
    return ""


def _read_restrictions(chart: OperatorChart, crd: Raw | None) -> Raw | None:
    """Returns the recorded values that differ from the chart's defaults. None means that there is no record."""
    try:
        recorded = recorded_restrictions(crd)
    except ValueError as error:
        raise CommandError(f"{error}: correct it") from None
    if recorded is None:
        return None
    defaults = effective_values(chart, {})
    if dig(recorded, "options", "prune") == "automatic":  # it is no restriction, and may have been a chart's default
        del recorded["options"]["prune"]
    sections = {
        section: {key: value for key, value in values.items() if value != dig(defaults, section, key)}
        for section, values in recorded.items()
    }
    return {section: values for section, values in sections.items() if values}


async def _find_kept_groups(cluster: CommandClient) -> tuple[str, ...]:
    served = {resource["kind"] for resource in dig(await api.read(cluster, ARUBA_API), "resources") or ()}
    return tuple(sorted({kind.group for kind in discover() if kind.group and str(kind) in served}))


def _parse_values(installation: ChartInstallation, content: bytes) -> Raw:
    try:
        values = json.loads(content)
    except ValueError:
        values = None
    if not isinstance(values, dict):
        secret = f"{installation.namespace}/{installation.values_secret}"
        raise CommandError(f"the key `values` of the Secret {secret} is not a JSON object: correct it")
    return values
