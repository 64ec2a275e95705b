"""Finds out from the live objects how an operator was installed.

Only cluster-scoped objects decide, because only an administrator can write them. Otherwise any user could plant a
Deployment and a release, and the advice would make the administrator install that user's values.
"""

import gzip
import json
import zlib
from base64 import b64decode
from collections.abc import Collection, Iterable

from hooks.cli.connection.cluster import CRD_API, METACONTROLLER_API, CommandClient, is_absent, meta
from hooks.cli.connection.cluster_guard import SESSION_ANNOTATION
from hooks.cli.installation.controllers import CONTROLLERS, has_lost_service, is_in_group
from hooks.cli.installation.operators import CHARTS, INSTALL_LABELS, OperatorChart
from hooks.cli.installation.releases import api
from hooks.cli.installation.setup.steps import InstallMethod, OperatorSetup, ReleaseRecord
from hooks.cli.installation.workloads import Workload
from hooks.common.advice import Applier, Tool
from hooks.common.kube_types.objects import Raw, dig
from hooks.common.kube_types.results import RequestFailed, if_readable
from hooks.common.kube_types.tool_keys import FLUX_RELEASE, HELM_RELEASE
from hooks.component.model.names import OBJECT_NAME
from hooks.kube.client import METADATA_LIST

PART_OF = "app.kubernetes.io/part-of"
_CLUSTER_ROLES = "/apis/rbac.authorization.k8s.io/v1/clusterroles"


async def find_setup(cluster: CommandClient, chart: OperatorChart) -> OperatorSetup:
    """Returns the setup of an operator. What cannot be read counts as manifests, whose steps suit every cluster."""
    crds = _in_group(await _list_crds(cluster), chart)
    main_crd = next((crd for crd in crds if meta(crd)["name"] == chart.main_kind), None)
    if any(map(_is_from_local_mode, crds)):
        return OperatorSetup(chart, InstallMethod.LOCAL)
    try:
        marked = await _find_marked_object(cluster, chart)
    except RequestFailed:
        return OperatorSetup(chart)
    if marked is None:
        is_foreign = main_crd is not None and release_of(main_crd) is None
        return OperatorSetup(chart, InstallMethod.NONE, has_foreign_crds=is_foreign)
    labels, applier = meta(marked).get("labels") or {}, Applier.of(meta(marked))
    release, is_from_install = await _read_release(cluster, chart, marked) or (None, False)
    if FLUX_RELEASE[1] in labels:
        method = InstallMethod.HELM_RELEASE
    elif release and applier.tool is Tool.HELM:
        method = InstallMethod.INSTALL if is_from_install else InstallMethod.HELM
    else:
        method = InstallMethod.RENDERED if "helm.sh/chart" in labels else InstallMethod.MANIFESTS
    if release:
        manages_crds = dig(release.values, "crds", chart.crd_switch) is not False
    else:
        manages_crds = applier.tool is not Tool.HAND and any(Applier.of(meta(crd)) == applier for crd in crds)
    version = labels.get("app.kubernetes.io/version", "") if labels.get(PART_OF) == chart.name else ""
    return OperatorSetup(
        chart, method, applier, release, version, manages_crds, read_at=f"{cluster.now():%Y%m%dT%H%M%S.%f}"
    )


async def is_uninstalled(cluster: CommandClient, chart: OperatorChart) -> bool:
    """Whether the cluster certainly has no more of an operator than what an uninstallation keeps."""
    return await is_absent(_find_marked_object(cluster, chart))


async def find_controllers_in_use(cluster: CommandClient, leaving: Collection[OperatorChart] = ()) -> list[str]:
    """Returns the names of the controllers that need Metacontroller, once the operators in `leaving` are removed."""
    absent = [chart for chart in CHARTS.values() if chart in leaving or await is_uninstalled(cluster, chart)]
    return [
        meta(item)["name"]
        for plural in ("compositecontrollers", "decoratorcontrollers")
        for item in await api.read_all(cluster, f"{METACONTROLLER_API}/{plural}")
        if not any(is_in_group(item, chart) for chart in absent)
    ]


async def runs_local_mode(cluster: CommandClient) -> bool:
    """Whether local mode runs one of the operators in this cluster."""
    return any(map(_is_from_local_mode, await _list_crds(cluster)))


async def _list_crds(cluster: CommandClient) -> list[Raw]:
    path = f"{CRD_API}/customresourcedefinitions"
    return await if_readable(cluster.list_items(path, headers={"Accept": METADATA_LIST})) or []


def _is_from_local_mode(crd: Raw) -> bool:
    return bool(dig(crd, "metadata", "annotations", SESSION_ANNOTATION))


async def find_workload_setup(cluster: CommandClient, workload: Workload, chart: OperatorChart) -> OperatorSetup:
    """Returns the setup that has installed Metacontroller: that of either operator, or manifests of its own."""
    applier = workload.subject.applier
    for owner in (item for item in CHARTS.values() if workload.labels.get(PART_OF) == item.name):
        setup = await find_setup(cluster, owner)
        if setup.applier == applier and setup.method is not InstallMethod.NONE:
            return setup
    return OperatorSetup(chart, applier=applier)


def release_of(item: Raw | None) -> tuple[str, str] | None:
    """Returns the name and the Namespace of the Helm release that an object belongs to."""
    namespace, name = (dig(item, "metadata", "annotations", key) for key in HELM_RELEASE)
    return (name, namespace) if name and namespace else None


async def _find_marked_object(cluster: CommandClient, chart: OperatorChart) -> Raw | None:
    """Returns an object with the marks of the tool that has installed the operator, or None if there is none.

    A failed list raises only if the other one has no such object.
    """
    listed: dict[str, list[Raw]] = {}
    failure = None
    for path, selector in ((CONTROLLERS, ""), (_CLUSTER_ROLES, f"{PART_OF}={chart.name}")):
        try:
            listed[path] = await cluster.list_items(path, selector, slim=True) or []
        except RequestFailed as error:
            failure = failure or error
    own, roles = _in_group(listed.get(CONTROLLERS, []), chart), listed.get(_CLUSTER_ROLES)
    if own and roles == [] and await has_lost_service(cluster, own[0]):
        own = []  # an uninstallation has kept them
    # A chart can leave out its controllers, and those that `controllers` prints have no labels.
    found = [item for item in own if dig(item, "metadata", "labels", PART_OF)]
    found += [*(roles or ()), *own]
    if failure and not found:
        raise failure
    return found[0] if found else None


def _in_group(listed: list[Raw], chart: OperatorChart) -> list[Raw]:
    """Returns the CRDs or controllers whose names end with the API group of the operator."""
    return [item for item in listed if is_in_group(item, chart)]


async def _read_release(cluster: CommandClient, chart: OperatorChart, marked: Raw) -> tuple[ReleaseRecord, bool] | None:
    """Returns the release, and whether `install` has marked it.

    It is also None if a parent chart made the release: an upgrade with our chart would delete its other objects.
    """
    name, namespace = release_of(marked) or ("", "")
    if not (OBJECT_NAME.fullmatch(name) and OBJECT_NAME.fullmatch(namespace)):
        return None
    selector = f"owner=helm,name={name},status=deployed"
    secrets = await if_readable(cluster.list_items(f"/api/v1/namespaces/{namespace}/secrets", selector, slim=True))
    if not secrets:
        return None
    try:
        record = decode_release(secrets[-1])
    except (KeyError, ValueError, OSError, EOFError, zlib.error):
        return None
    if dig(record, "chart", "metadata", "name") != chart.name:
        return None
    release = ReleaseRecord(namespace, name, record.get("config") or {}, record.get("apply_method") == "ssa")
    return release, INSTALL_LABELS.items() <= meta(secrets[-1])["labels"].items()


def decode_release(secret: Raw) -> Raw:
    """Returns the record in one of Helm's Secrets."""
    record: Raw = json.loads(gzip.decompress(b64decode(b64decode(secret["data"]["release"]))))
    return record


def find_webhooks_workload(workloads: Iterable[Workload], setup: OperatorSetup) -> Workload | None:
    return next((workload for workload in workloads if _runs_webhooks(workload, setup)), None)


def _runs_webhooks(workload: Workload, setup: OperatorSetup) -> bool:
    """Recognizes the operator's Deployment without its Service. A Deployment that is being deleted does not count."""
    if meta(workload.raw).get("deletionTimestamp") or workload.subject.applier != setup.applier:
        return False
    labels = {PART_OF: setup.chart.name, "app.kubernetes.io/component": "hooks"}
    return labels.items() <= workload.labels.items() or workload.name == f"{setup.chart.name}-hooks"
