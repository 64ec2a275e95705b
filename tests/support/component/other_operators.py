"""Objects of other operators that have a bundled health check. The tests write their status."""

from __future__ import annotations

from typing import Any

from tests.support.component.app import manifest
from tests.support.component.user import User, crd_manifest
from tests.support.types import MERGE_PATCH_HEADERS

GROUPS = {"Rollout": "argoproj.io", "SealedSecret": "bitnami.com", "Cluster": "postgresql.cnpg.io"}
ABORTED = "RolloutAborted: Rollout aborted update to revision 2"


def rollout(image: str = "app:1", **annotations: Any) -> str:
    return manifest("Rollout", "web", "argoproj.io/v1", {"image": image}, **annotations)


async def install_kind(user: User, kind: str = "Rollout") -> None:
    """Creates the CRD outside of any Component, and waits until it is served."""
    await user.apply(crd_manifest(GROUPS[kind], kind))

    async def is_served() -> bool:
        return (await user.client.get(f"/apis/{GROUPS[kind]}/v1/{kind.lower()}s")).status_code == 200

    await user.until(is_served)


async def write_status(user: User, kind: str, name: str, **status: Any) -> None:
    path = f"/apis/{GROUPS[kind]}/v1/namespaces/default/{kind.lower()}s/{name}/status"
    await user.until(lambda: user.get(kind, name))
    response = await user.client.patch(path, json={"status": status}, headers=MERGE_PATCH_HEADERS)
    assert response.is_success, response.text


async def report_rollout(user: User, phase: str, image: str = "app:1", message: str = ABORTED) -> None:
    """Waits until the Rollout has this image, and writes the status for that generation."""

    async def has_image() -> bool:
        live = await user.get("Rollout", "web")
        return live is not None and live["spec"]["image"] == image

    await user.until(has_image)
    generation = str((await user.live("Rollout", "web"))["metadata"]["generation"])
    text = message if phase == "Degraded" else None
    await write_status(user, "Rollout", "web", phase=phase, message=text, observedGeneration=generation)
