from __future__ import annotations

from tests.support.component.app import AppUser
from tests.support.component.upgrades import database_stateful_set
from tests.support.types import Object

DELETE_WHEN_SCALED = {"persistentVolumeClaimRetentionPolicy": {"whenScaled": "Delete"}}


def db(replicas: int, size: str = "1Gi", start: int = 0, **spec: object) -> str:
    """Returns the StatefulSet `db`, which deletes PVCs when it is scaled down. `start` is its first ordinal."""
    return database_stateful_set(
        size, replicas=replicas, **DELETE_WHEN_SCALED, **({"ordinals": {"start": start}} if start else {}), **spec
    )


async def spec_of(user: AppUser) -> Object:
    return (await user.live("StatefulSet", "db"))["spec"]
