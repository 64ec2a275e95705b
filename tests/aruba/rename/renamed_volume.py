from __future__ import annotations

from contextlib import asynccontextmanager

from tests.support.shop import apply_and_wait, network, volume_and_backup
from tests.support.system import running_system

PROJECT, (VOLUME, BACKUP) = network()[0], volume_and_backup()  # manifests, each with the name "shop"


@asynccontextmanager
async def running_with_volume():
    async with running_system(kinds=["Backup"]) as system:
        await apply_and_wait(system, PROJECT, VOLUME)
        yield system
