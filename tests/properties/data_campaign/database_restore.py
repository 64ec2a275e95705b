"""A DBaaSRestore that stays in Git with its consent, through renames and the loss of the cluster. It may run once."""

from __future__ import annotations

from collections.abc import AsyncIterator
from contextlib import asynccontextmanager

from tests.properties.data_campaign.observer import ViolationError
from tests.properties.data_campaign.repository import Change, identity
from tests.properties.data_campaign.scene import Scene
from tests.support.checks import condition
from tests.support.manifests import cloud_object, ref
from tests.support.types import Object

KIND, NAME = "DBaaSRestore", "undo"
ENDS = ("Available", "MayHaveRun", "ConsentMissing")


async def run_once(scene: Scene) -> None:
    """Applies the restore before its consent, and then allows it."""
    async with _applied(scene):
        scene.observer.allowed_restores = 1
        async with scene.cluster.disturbed(8.0):
            await scene.annotate(scene.git.entries["database"], {"allow-restore": NAME})
        await _until_reason(scene, ENDS[:2])
    scene.observer.allowed_restores = scene.observer.restores()
    if not scene.observer.allowed_restores:  # a kill before the request: the user gives up
        await scene.annotate(scene.git.entries["database"], {"allow-restore": None})


async def apply_again(scene: Scene) -> None:
    """Lets the deployment tool bring the manifest back, while the database's manifest still has the consent."""
    async with _applied(scene):
        await scene.linger(5.0)


@asynccontextmanager
async def _applied(scene: Scene) -> AsyncIterator[None]:
    manifest = _manifest(scene)
    async with scene.cluster.disturbed(4.0):
        await scene.cluster.send(Change(None, manifest))
    await _until_reason(scene, ENDS)
    yield
    await scene.cluster.send(Change(manifest, None))
    await scene.until(scene.not_ready)


def _manifest(scene: Scene) -> Object:
    roles = {"backupReference": "dump", "databaseReference": "database"}
    spec = {field: ref(scene.git.entries[role].name, scene.git.namespace) for field, role in roles.items()}
    return cloud_object(KIND, NAME, spec, scene.git.namespace)


async def _until_reason(scene: Scene, reasons: tuple[str, ...]) -> None:
    async def missing() -> str | None:
        live = (await scene.cluster.objects()).get(identity(_manifest(scene)))
        reason = condition(live, "Ready").get("reason")
        if reason == "Available" and not scene.observer.restores():
            raise ViolationError("the restore is Ready, but was never sent")
        return None if reason in reasons else f"the restore shows {reason}"

    await scene.until(missing)
