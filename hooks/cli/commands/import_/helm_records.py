"""Reads Helm's records of releases, and finds the releases that no Component is to take over."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Sequence
from typing import NamedTuple

from hooks.cli.connection.cluster import CommandClient, path_name, resource_path
from hooks.cli.installation.operators import CHARTS
from hooks.cli.objects.object_client import require
from hooks.common.kube_types.keys import Key
from hooks.common.kube_types.objects import Raw, dig
from hooks.common.kube_types.results import RequestFailed
from hooks.common.kube_types.tool_keys import FLUX_RELEASE
from hooks.common.parsing.documents import find_objects
from hooks.component.controllers.takeover.helm_release import by_revision, unpack_record
from hooks.component.importing.result import ImportNote
from hooks.component.model.flux import HELM_RELEASE
from hooks.kube.client import METADATA_LIST
from hooks.kube.transport import path_of


class RecordLocation(NamedTuple):
    """The Secret or ConfigMap with the last revision of a release."""

    plural: str
    meta: Raw


async def list_releases(cluster: CommandClient, namespace: str) -> dict[Key, RecordLocation]:
    """Lists the releases in a Namespace, or in all if it is empty. Raises `CommandError`."""
    releases = {}
    for plural in ("configmaps", "secrets"):
        items = await require(
            cluster.list_items(path_of("/api/v1", plural, namespace), "owner=helm", {"Accept": METADATA_LIST}),
            "cannot list Helm's records",
        )
        records = defaultdict(list)
        for item in items or ():
            meta = item["metadata"]
            records[Key("", "Release", meta["namespace"], meta["labels"].get("name") or meta["name"])].append(item)
        for key, group in records.items():
            revisions = by_revision(group)
            releases[key] = RecordLocation(plural, revisions[max(revisions)] if revisions else group[0]["metadata"])
    return dict(sorted(releases.items()))


async def read_record(
    key: Key, location: RecordLocation, components: Sequence[Raw], cluster: CommandClient
) -> Raw | ImportNote:
    """Returns the last record of a release, or why the release is left out."""
    if note := _find_component(key, components):
        return note
    if location.plural != "secrets":
        return ImportNote("its records are in ConfigMaps, but the operator continues only those in Secrets", True)
    try:
        secret = await cluster.get_path(path_of("/api/v1", "secrets", key.namespace, location.meta["name"]))
    except RequestFailed as error:
        return ImportNote(f"its record cannot be read: {error}", True)
    record = unpack_record(secret or {})
    names = (dig(record, "chart", "metadata", field) for field in ("name", "version"))
    if not all(isinstance(name, str) for name in names) or not isinstance(record.get("config") or {}, dict):
        return ImportNote(f"the Secret {location.meta['name']} is not a valid record of Helm", True)
    return await _find_other_manager(key, record, cluster) or _check_status(location.meta["labels"]) or record


def _find_component(key: Key, components: Sequence[Raw]) -> ImportNote | None:
    def release_of(component: Raw) -> tuple[str, ...]:
        return tuple(dig(component, "spec", field) or component["metadata"][field] for field in ("namespace", "name"))

    for component in components:
        if release_of(component) == key[2:] and not dig(component, "spec", "kubeConfig"):
            return ImportNote(f"it already has the Component {path_name(component)}")
    if f"{key.namespace}/{key.name}" in map(path_name, components):
        return ImportNote("a Component for another release has its name: write one by hand, with spec.name", True)
    return None


def _check_status(labels: Raw) -> ImportNote | None:
    status = labels.get("status")
    if status == "deployed":
        return None
    if status == "uninstalled":
        return ImportNote("it is uninstalled, and only its history is left")
    return ImportNote(f"its last revision has the status {status}: upgrade it or roll it back with Helm first", True)


async def _find_other_manager(key: Key, record: Raw, cluster: CommandClient) -> ImportNote | None:
    if record["chart"]["metadata"]["name"] in (chart.name for chart in CHARTS.values()):
        return ImportNote("it is one of these operators, which the command install manages")
    if owner := await _find_helm_release(str(record.get("manifest") or ""), cluster):
        return ImportNote(f"it belongs to the HelmRelease {owner}: import that with --flux")
    if record.get("namespace", key.namespace) != key.namespace:
        return ImportNote("it is recorded outside its own Namespace, as by Flux: import it with --flux", True)
    return None


async def _find_helm_release(manifest: str, cluster: CommandClient) -> str | None:
    """Returns the HelmRelease that Flux has named in the labels of the objects, unless it is known to be deleted."""
    objects = find_objects({"": manifest.encode(errors="replace")})[0] if FLUX_RELEASE[0] in manifest else ()
    owners = ([dig(obj, "metadata", "labels", label) for label in FLUX_RELEASE] for _, obj in objects)
    if (owner := next(filter(all, owners), None)) is None:
        return None
    name = "{}/{}".format(*owner)
    try:
        resource = (await cluster.resources(fresh=True)).find(HELM_RELEASE.group, HELM_RELEASE.kind)
        found = resource and await cluster.list_items(resource_path(resource, ""))
    except RequestFailed:
        return name
    return name if name in map(path_name, found or ()) else None
