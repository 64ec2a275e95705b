from __future__ import annotations

import asyncio
from copy import deepcopy

from tests.support.second_cluster import apply_saved_objects, restore_status
from tests.support.shop import until_all_ready
from tests.support.system import System


async def lose_cluster(system: System) -> list[dict]:
    """Saves the objects, and keeps this cluster's operator from doing anything more."""
    saved = deepcopy(await system.objects())
    await system.stop_metacontroller()
    await asyncio.sleep(60)
    return saved


async def restore(
    target: System, source: str, manifests: list[dict], saved: list[dict], policy: str = "restore"
) -> None:
    """Follows the guide: sets the adoption policy, applies the objects, waits, and removes the policy."""
    await target.annotate("Namespace", "default", adoption_policy=policy)
    await (target.apply(*deepcopy(manifests)) if source == "git" else apply_saved_objects(saved, target))
    for item in saved if source == "status" else ():
        await restore_status(item, target)
        await asyncio.sleep(0.05)  # so that the operator is ahead for some objects
    await asyncio.sleep(5)
    await until_all_ready(target)
    await target.annotate("Namespace", "default", adoption_policy=None)
