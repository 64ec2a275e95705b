"""Reads the objects that the cluster has already, so that an import refers to them instead of repeating them."""

import os
from argparse import Namespace
from contextlib import suppress

from hooks.aruba.model.catalog import Catalog
from hooks.aruba.model.phases import API_VERSION
from hooks.cli.connection.cluster import CommandClient, open_client
from hooks.cli.connection.kubeconfigs import find_kubeconfigs
from hooks.common.clock import SystemClock
from hooks.common.http import InvalidURL
from hooks.common.kube_types.objects import Raw
from hooks.common.kube_types.results import KubeFailure, RequestFailed
from hooks.kube import KubeconfigError


def _has_cluster(args: Namespace) -> bool:
    return not args.no_cluster and bool(
        args.context or os.environ.get("KUBECONFIG") or find_kubeconfigs(args.kubeconfig, os.environ)
    )


async def namespace_exists(name: str, args: Namespace) -> bool | None:
    """Returns None without a cluster, or if the Namespace cannot be read."""
    if not _has_cluster(args):
        return None
    try:
        client, _ = open_client(args)
    except (KubeconfigError, InvalidURL):  # `read_existing` has reported it
        return None
    async with client:
        with suppress(RequestFailed):
            return await CommandClient(client, SystemClock()).get_path(f"/api/v1/namespaces/{name}") is not None
    return None


async def read_existing(catalog: Catalog, args: Namespace) -> tuple[Catalog, list[Raw], str]:
    """Returns the cluster's kinds (all without a cluster), objects and namespace. Raises `KubeconfigError`."""
    if not _has_cluster(args):
        return catalog, [], "default"
    client, namespace = open_client(args)
    found: list[Raw] = []
    async with client:
        cluster = CommandClient(client, SystemClock())
        served = await cluster.served_kinds(catalog)
        listings = await cluster.list_kinds(served)
        for kind, items in listings.items():
            if isinstance(items, KubeFailure):
                raise KubeconfigError(items.text)
            found += [{"apiVersion": API_VERSION, "kind": kind, **item} for item in items or ()]
    installed = any(items is not None for items in listings.values())
    return served if installed else catalog, found, namespace
