"""Reads the objects that the cluster has already, so that an import refers to them instead of repeating them."""

from __future__ import annotations

import os
from argparse import Namespace

from hooks.aruba.model.catalog import Catalog
from hooks.aruba.model.phases import API_VERSION
from hooks.cli.shared.cluster import Cluster, connection
from hooks.cli.shared.kubeconfigs import find_files
from hooks.clock import SystemClock
from hooks.kube import Unusable
from hooks.meta.objects import Raw
from hooks.meta.outcomes import KubeFailure


async def read_existing(catalog: Catalog, args: Namespace) -> tuple[Catalog, list[Raw], str]:
    """Returns the cluster's kinds, objects and default namespace; all kinds without a cluster. Raises `Unusable`."""
    if args.no_cluster or not (args.context or find_files(args.kubeconfig, os.environ)):
        return catalog, [], "default"
    client, namespace = connection(args)
    found: list[Raw] = []
    async with client:
        cluster = Cluster(client, SystemClock())
        served = await cluster.served(catalog)
        listed = await cluster.objects(served)
        for kind, items in listed.items():
            if isinstance(items, KubeFailure):
                raise Unusable(items.text)
            found += [{"apiVersion": API_VERSION, "kind": kind, **item} for item in items or ()]
    installed = any(items is not None for items in listed.values())
    return served if installed else catalog, found, namespace
