"""A second cluster with its own operator that uses the same cloud account, and ways to copy the first one's objects."""

from __future__ import annotations

from collections.abc import AsyncIterator
from contextlib import asynccontextmanager

from tests.support.system import CLOUD, GROUP, PLURALS, System, running_system
from tests.support.types import MERGE_PATCH_HEADERS, Object


@asynccontextmanager
async def second_cluster(first: System, **environ: str) -> AsyncIterator[System]:
    """Starts another cluster with its own operator, the same cloud and the same API key."""
    async with running_system(seed=first.seed + 7, environ=environ) as other:  # another seed gives other UIDs
        other.simulator = first.simulator
        other.net.hosts[CLOUD] = first.simulator.app
        yield other


async def restore_etcd_snapshot(source: System, target: System, saved: list[Object] | None = None) -> None:
    """Copies all objects with UID and status, as a restored etcd snapshot has them."""
    for item in saved or await source.objects():
        target.kubernetes._store.put(f"{PLURALS[item['kind']]}.{GROUP}", item)


async def apply_saved_objects(source: list[Object], target: System) -> None:
    """Applies what `kubectl get -o yaml` showed: Kubernetes gives each object a new UID and no status."""
    for item in source:
        kept = {key: item["metadata"].get(key, {}) for key in ("name", "namespace", "annotations", "labels")}
        await target.apply({**{key: item[key] for key in ("apiVersion", "kind", "spec")}, "metadata": kept})


async def restore_status(item: Object, target: System) -> None:
    """Writes the status of a saved object, as some backup tools do after they have applied it."""
    path = f"{target.path(item)}/{item['metadata']['name']}/status"
    (await target.kube.patch(path, json={"status": item["status"]}, headers=MERGE_PATCH_HEADERS)).raise_for_status()
