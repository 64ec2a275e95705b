"""What a restore without UIDs, owner references and statuses leaves behind, as Velero makes it."""

from __future__ import annotations

import asyncio

from hooks.component.model.resources import COMPONENT, LEASES
from hooks.component.sources.secrets import SECRET
from tests.support.component.running import running_components
from tests.support.component.runs import hook_job
from tests.support.component.user import Object, component, config_map
from tests.support.rendering import chart


def restored(obj: Object, **metadata: str) -> Object:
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
        history = next(obj for name, obj in backup.items() if "history" in name)
        await user.apply(restored(history, name="a-copy"))
        for obj in (await stored()).values():
            await user.patch(obj["kind"], obj["metadata"]["name"], {"metadata": {"ownerReferences": None}})
        kept = await stored()

        await user.apply(*map(restored, backup.values()), restored(app))
        await user.until_ready()
        assert (await stored()).keys() > backup.keys()
        await user.delete("Component", "app")
        await user.until_gone("Component", "app")
        await asyncio.sleep(5)
        assert await stored() == kept
