"""Episodes in which the user loses the cluster and follows the guide docs/operate/restore-cloud.md."""

from __future__ import annotations

import asyncio
from copy import deepcopy
from typing import NamedTuple

from tests.properties.data_campaign import renames
from tests.properties.data_campaign.cluster import MERGE
from tests.properties.data_campaign.repository import Repository, identity
from tests.properties.data_campaign.scene import Scene
from tests.support.checks import condition
from tests.support.types import Object

SAVED_METADATA = ("name", "namespace", "annotations", "labels")
INSTALLATION_TIME = 60.0
"""Seconds without a cluster. The operator tells a restored status by its age."""


class Backup(NamedTuple):
    git: Repository
    objects: list[Object]
    connection_secrets: list[Object]


async def restore(scene: Scene) -> None:
    source = scene.chance.choice(("Git", "saved objects", "saved objects with status"))
    await restore_from(scene, await back_up(scene), source)


async def restore_old_backup(scene: Scene) -> None:
    """Restores a backup that is older than the last rename."""
    backup = await back_up(scene)
    await renames.move(scene)
    await restore_from(scene, backup, scene.chance.choice(("saved objects", "saved objects with status")))


async def back_up(scene: Scene) -> Backup:
    scene.note("back up the objects")
    secrets = await scene.cluster.secrets(scene.git.namespace)
    secrets.pop("password", None)
    return deepcopy(Backup(scene.git, await scene.cluster.system.objects(), list(secrets.values())))


async def restore_from(scene: Scene, backup: Backup, source: str) -> None:
    scene.git, policy = backup.git, scene.chance.choice(("restore", "restore", "always"))
    await replace_cluster(scene, backup, source, policy)

    async def missing() -> str | None:
        if source == "Git":
            await _choose_database_backups(scene)
        return await scene.not_ready()

    await scene.until(missing)
    await forbid_adoption(scene)
    if source == "Git" and policy == "always":
        await _count_as_adopted(scene)
    await scene.linger(6.0)
    await scene.until(scene.not_ready)


async def replace_cluster(scene: Scene, backup: Backup, source: str, policy: str = "restore") -> None:
    scene.note(f"the cluster is lost, and the user restores it from {source}")
    await scene.running.aclose()
    await asyncio.sleep(INSTALLATION_TIME)
    await scene.start_cluster()
    await create_objects(scene, backup, source, policy)


async def create_objects(scene: Scene, backup: Backup, source: str, policy: str = "restore") -> None:
    cluster, git = scene.cluster, scene.git
    await cluster.annotate_namespace(git.namespace, {"adoption-policy": policy, "allow-adoption-in": "*"})
    async with cluster.disturbed(scene.chance.choice((4.0, 12.0))):
        if source == "Git":
            git.unpruned = []
            await scene.send(scene.shuffled(git.changes_since([])), scene.chance.choice((0.0, 2.0, 10.0)))
        else:
            await _create_saved(scene, backup, with_status=source == "saved objects with status")
    if source == "saved objects with status":
        await _await_own_status(scene)


async def forbid_adoption(scene: Scene) -> None:
    await scene.cluster.annotate_namespace(scene.git.namespace, {"adoption-policy": None, "allow-adoption-in": None})


async def _create_saved(scene: Scene, backup: Backup, with_status: bool) -> None:
    """Creates the objects. Velero writes each status after it has created the object."""
    kube = scene.cluster.system.kube
    if backup.connection_secrets and scene.sometimes(0.5):
        scene.note("create the saved connection Secrets")
        for secret in backup.connection_secrets:
            response = await kube.post(f"/api/v1/namespaces/{scene.git.namespace}/secrets", json=_as_new(secret))
            assert response.is_success, response.text
    pause, status_delay = scene.chance.choice((0.0, 0.2, 1.5)), scene.chance.choice((0.0, 0.0, 0.05, 1.0))
    for saved in scene.shuffled(backup.objects):
        if await scene.cluster.restore(_as_new(saved)) and with_status:
            await asyncio.sleep(status_delay)
            url = f"{scene.cluster.url(saved)}/status"
            response = await kube.patch(url, json={"status": saved["status"]}, headers=MERGE)
            assert response.is_success, response.text
        await asyncio.sleep(pause)


async def _await_own_status(scene: Scene) -> None:
    """A restored status says Ready before the operator has seen the object, so the user asks for a confirmation."""
    token = f"restored-{scene.clock.monotonic():.0f}"
    for item in scene.git.manifests():
        await scene.cluster.annotate(item, {"reconcile-at": token})

    async def missing() -> str | None:
        for item in scene.git.manifests():
            if (await scene.cluster.system.status(*identity(item))).get("lastHandledReconcileAt") != token:
                return f"not Ready: {identity(item)} has not confirmed reconcile-at"
        return None

    await scene.until(missing)


def _as_new(saved: Object) -> Object:
    metadata = {key: saved["metadata"][key] for key in SAVED_METADATA if key in saved["metadata"]}
    return {key: value for key, value in saved.items() if key != "status"} | {"metadata": metadata}


async def _choose_database_backups(scene: Scene) -> None:
    """The cloud names these backups itself. If a database has several, the user has to give their IDs."""
    backups, objects = [entry for entry in scene.git if entry.kind == "DBaaSBackup"], await scene.cluster.objects()
    for entry in backups if len(backups) > 1 else ():
        live = objects.get(identity(scene.git.manifest(entry)), {})
        if condition(live, "Ready").get("reason") == "Ambiguous" and "resource-id" not in entry.annotations:
            await scene.annotate(entry, {"resource-id": scene.observer.resource(entry).id})


async def _count_as_adopted(scene: Scene) -> None:
    """With `always`, manifests cannot show who created the resources. Half of the users then set `delete-policy`."""
    deletes = scene.sometimes(0.5)
    for entry in scene.git.managed():
        entry.adopted = True
        if deletes and not scene.git.policy(entry, "delete-policy"):
            await scene.annotate(entry, {"delete-policy": "delete"})
