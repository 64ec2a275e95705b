"""What a restore without UIDs, owner references and statuses leaves behind, as Velero makes it."""

from __future__ import annotations

import asyncio
from uuid import UUID

from hooks.component.model.names import STORED_FOR
from hooks.component.model.resources import COMPONENT, LEASES
from hooks.component.sources.secrets import SECRET
from tests.support.component.running import running_components
from tests.support.component.runs import hook_job
from tests.support.component.user import component, config_map
from tests.support.rendering import chart
from tests.support.types import Object


def restored(obj: Object, **metadata) -> Object:
    kept = {field: obj["metadata"][field] for field in ("name", "namespace", "labels") if field in obj["metadata"]}
    return {field: value for field, value in obj.items() if field != "status"} | {"metadata": kept | metadata}


async def test_only_the_secrets_and_the_lease_of_the_earlier_component_are_deleted_with_the_restored_one() -> None:
    async with running_components() as cluster:
        user = cluster.user()

        async def stored() -> dict[str, Object]:
            found = (*await cluster.list(SECRET), *await cluster.list(LEASES))
            return {obj["metadata"]["name"]: obj for obj in found if obj["metadata"]["namespace"] == "default"}

        await user.deploy_files(chart(a=config_map("a"), bye=hook_job("bye", "pre-delete")), rollback={"history": 2})
        await user.until_ready()
        backup, (app,) = await stored(), await cluster.list(COMPONENT)
        assert len(backup) == 3
        await user.delete("Component", "app")
        await user.until_gone("Component", "app")
        await user.apply(component("other"))
        await asyncio.sleep(5)
        (other,) = await stored()
        history, lease = (next(obj for obj in backup.values() if obj["kind"] == kind) for kind in ("Secret", "Lease"))
        await user.patch("Lease", other, {"metadata": {"labels": lease["metadata"]["labels"]}})
        await user.apply(restored(history, name=f"component-history-{app['metadata']['uid']}-2") | {"type": "Opaque"})
        await user.apply(restored(lease, name=f"component-{UUID(int=1)}", labels={STORED_FOR: "another-name"}))
        kept = await stored()

        await user.apply(*map(restored, backup.values()), restored(app))
        await user.until_ready()
        assert (await stored()).keys() > backup.keys()
        await user.delete("Component", "app")
        await user.until_gone("Component", "app")
        await asyncio.sleep(5)
        assert await stored() == kept
