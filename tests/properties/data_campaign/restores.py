"""Episodes (tasks of the user) that lose the cluster and follow the guide docs/operate/restore.md."""

from __future__ import annotations

import asyncio
from copy import deepcopy
from typing import NamedTuple

from tests.properties.data_campaign import renames
from tests.properties.data_campaign.harness import BEYOND_DELETION_DELAY, DataHarness
from tests.properties.data_campaign.repository import Repository, identity
from tests.support.checks import condition
from tests.support.types import Object

SAVED_METADATA = ("name", "namespace", "annotations", "labels")
INSTALLATION_TIME = 60.0
"""Seconds without a cluster. The operator recognises a restored status by its age."""


class Backup(NamedTuple):
    git: Repository
    objects: list[Object]
    connection_secrets: list[Object]


async def restore(harness: DataHarness) -> None:
    source = harness.rng.choice(("Git", "saved objects", "saved objects with status"))
    await restore_from(harness, await back_up(harness), source)


async def restore_old_backup(harness: DataHarness) -> None:
    """Restores a backup that is older than the last rename."""
    backup = await back_up(harness)
    await renames.move(harness)
    await restore_from(harness, backup, harness.rng.choice(("saved objects", "saved objects with status")))


async def back_up(harness: DataHarness) -> Backup:
    harness.log("back up the objects")
    secrets = await harness.cluster.secrets(harness.git.namespace)
    secrets.pop("password", None)  # `create_namespace` creates this Secret
    return deepcopy(Backup(harness.git, await harness.cluster.system.objects(), list(secrets.values())))


async def restore_from(harness: DataHarness, backup: Backup, source: str) -> None:
    harness.git, policy = backup.git, harness.rng.choice(("restore", "restore", "always"))
    await replace_cluster(harness, backup, source, policy)

    async def find_problem() -> str | None:
        if source == "Git":
            await _choose_database_backups(harness)
        return await harness.find_difference()

    await harness.until(find_problem)
    await forbid_adoption(harness)
    if source == "Git" and policy == "always":
        await _count_as_adopted(harness)
    await harness.wait_and_check(BEYOND_DELETION_DELAY)
    await harness.until(harness.find_difference)


async def replace_cluster(harness: DataHarness, backup: Backup, source: str, policy: str = "restore") -> None:
    harness.log(f"the cluster is lost, and the user restores it from {source}")
    await harness.cluster_stack.aclose()
    await asyncio.sleep(INSTALLATION_TIME)
    await harness.start_cluster()
    await create_objects(harness, backup, source, policy)


async def create_objects(harness: DataHarness, backup: Backup, source: str, policy: str = "restore") -> None:
    cluster, git = harness.cluster, harness.git
    await cluster.annotate_namespace(git.namespace, {"adoption-policy": policy})
    async with cluster.with_faults(harness.rng.choice((4.0, 12.0))):
        if source == "Git":
            git.unpruned = []
            await harness.send(harness.shuffled(git.changes_since(earlier=[])), harness.rng.choice((0.0, 2.0, 10.0)))
        else:
            await _create_saved(harness, backup, with_status=source == "saved objects with status")
    if source == "saved objects with status":
        await _await_own_status(harness)


async def forbid_adoption(harness: DataHarness) -> None:
    removed = {"adoption-policy": None}
    await harness.cluster.annotate_namespace(harness.git.namespace, removed)


async def _create_saved(harness: DataHarness, backup: Backup, with_status: bool) -> None:
    """Creates the objects. Velero writes each status after it has created the object."""
    kube = harness.cluster.system.kube
    if backup.connection_secrets and harness.sometimes(0.5):
        harness.log("create the saved connection Secrets")
        for secret in backup.connection_secrets:
            response = await kube.post(f"/api/v1/namespaces/{harness.git.namespace}/secrets", json=_as_new(secret))
            assert response.is_success, response.text
    pause, status_delay = harness.rng.choice((0.0, 0.2, 1.5)), harness.rng.choice((0.0, 0.0, 0.05, 1.0))
    for saved in harness.shuffled(backup.objects):
        if await harness.cluster.restore(_as_new(saved)) and with_status:
            await asyncio.sleep(status_delay)
            await harness.cluster.patch(f"{harness.cluster.url(saved)}/status", {"status": saved["status"]})
        await asyncio.sleep(pause)


async def _await_own_status(harness: DataHarness) -> None:
    """A restored status says Ready before the operator has seen the object, so the user asks for a confirmation."""
    token = f"restored-{harness.clock.monotonic():.0f}"
    for item in harness.git.manifests():
        await harness.cluster.annotate(item, {"reconcile-at": token})

    async def find_problem() -> str | None:
        for item in harness.git.manifests():
            if (await harness.cluster.system.status(*identity(item))).get("lastHandledReconcileAt") != token:
                return f"not Ready: {identity(item)} has not confirmed reconcile-at"
        return None

    await harness.until(find_problem)


def _as_new(saved: Object) -> Object:
    metadata = {key: saved["metadata"][key] for key in SAVED_METADATA if key in saved["metadata"]}
    return {key: value for key, value in saved.items() if key != "status"} | {"metadata": metadata}


async def _choose_database_backups(harness: DataHarness) -> None:
    """The cloud names these backups itself. If a database has several, the user has to give their IDs."""
    backups, objects = [entry for entry in harness.git if entry.kind == "DBaaSBackup"], await harness.cluster.objects()
    for entry in backups if len(backups) > 1 else ():
        live = objects.get(identity(harness.git.manifest(entry)), {})
        if condition(live, "Ready").get("reason") == "Ambiguous" and "resource-id" not in entry.annotations:
            await harness.annotate(entry, {"resource-id": harness.observer.resource(entry).id})


async def _count_as_adopted(harness: DataHarness) -> None:
    """With `always`, manifests cannot show who created the resources. Half of the users then set `delete-policy`."""
    deletes = harness.sometimes(0.5)
    for entry in harness.git.managed():
        entry.adopted = True
        if deletes and not harness.git.policy(entry, "delete-policy"):
            await harness.annotate(entry, {"delete-policy": "delete"})
