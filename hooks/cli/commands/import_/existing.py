"""Reads the objects that the cluster has already, so that an import refers to them instead of repeating them."""

import os
from argparse import Namespace
from collections.abc import Iterable

from hooks.aruba.model.catalog import Catalog
from hooks.aruba.model.phases import API_VERSION
from hooks.cli.connection.cluster import CRD_API, ApiClient, open_client
from hooks.cli.connection.kubeconfigs import find_kubeconfigs
from hooks.cli.installation.operators import ARUBA
from hooks.cli.installation.recorded_restrictions import recorded_restrictions
from hooks.common.clock import SystemClock
from hooks.common.http import InvalidURL
from hooks.common.kube_types.objects import Raw, dict_at
from hooks.common.kube_types.results import KubeFailure
from hooks.kube import KubeconfigError


def _has_cluster(args: Namespace) -> bool:
    return not args.no_cluster and bool(
        args.context or os.environ.get("KUBECONFIG") or find_kubeconfigs(args.kubeconfig, os.environ)
    )


async def _read_paths(paths: Iterable[str], args: Namespace) -> dict[str, Raw | KubeFailure | None]:
    """Returns the object at each path, or nothing without a cluster."""
    if not _has_cluster(args):
        return {}
    try:
        client, _ = open_client(args)
    except (KubeconfigError, InvalidURL):  # `read_existing` has reported it
        return {}
    async with client:
        cluster = ApiClient(client, SystemClock())
        return {path: await cluster.get(path) for path in paths}


async def read_namespaces(names: Iterable[str], args: Namespace) -> dict[str, Raw | None]:
    """Returns each Namespace that can be read, and None for one that does not exist."""
    found = await _read_paths((f"/api/v1/namespaces/{name}" for name in names), args)
    return {path.rpartition("/")[2]: item for path, item in found.items() if not isinstance(item, KubeFailure)}


async def read_installed_settings(args: Namespace) -> Raw | KubeFailure:
    """Returns the operator's settings that restrict users, as far as its chart has recorded them."""
    path = f"{CRD_API}/customresourcedefinitions/{ARUBA.main_kind}"
    crd = (await _read_paths([path], args)).get(path)
    if isinstance(crd, KubeFailure):
        return crd
    try:
        return dict_at(recorded_restrictions(crd) or {}, "settings")
    except ValueError as error:
        return KubeFailure(str(error))


async def read_existing(catalog: Catalog, args: Namespace) -> tuple[Catalog, list[Raw], str]:
    """Returns the cluster's kinds (all without a cluster), objects and namespace. Raises `KubeconfigError`."""
    if not _has_cluster(args):
        return catalog, [], "default"
    client, namespace = open_client(args)
    found: list[Raw] = []
    async with client:
        cluster = ApiClient(client, SystemClock())
        served = await cluster.served_kinds(catalog)
        listings = await cluster.list_kinds(served)
        for kind, items in listings.items():
            if isinstance(items, KubeFailure):
                raise KubeconfigError(items.text)
            found += [{"apiVersion": API_VERSION, "kind": kind, **item} for item in items or ()]
    installed = any(items is not None for items in listings.values())
    return served if installed else catalog, found, namespace
