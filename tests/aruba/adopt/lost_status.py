from __future__ import annotations

from tests.support import kinds
from tests.support.kinds import live_subject
from tests.support.system import System


async def erase_status(system: System, kind: str) -> None:
    async def try_write() -> bool:
        live = await live_subject(system, kind)
        return (await system.kube.put(f"{subject_url(system, kind)}/status", json={**live, "status": {}})).is_success

    await system.until(try_write, within=1, every=0.001)


def subject_url(system: System, kind: str) -> str:
    return f"{system.path(kinds.subject(kind))}/{kinds.name(kind)}"


async def delete_crd(system: System, plural: str) -> None:
    path = f"/apis/apiextensions.k8s.io/v1/customresourcedefinitions/{plural}.arubacloud.com"
    assert (await system.kube.delete(path)).status_code in (200, 202)
