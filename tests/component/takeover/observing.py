from __future__ import annotations

import asyncio
from collections.abc import AsyncIterator, Callable
from contextlib import asynccontextmanager

from tests.support import sap
from tests.support.component.app import AppUser
from tests.support.component.running import ComponentSystem, running_components
from tests.support.types import Object


@asynccontextmanager
async def observing_saps_component(
    edit: Callable[[Object], object] = lambda _component: None,
) -> AsyncIterator[tuple[ComponentSystem, AppUser]]:
    """Runs the operator in the mode `observe` on objects recorded from SAP's operator. `edit` edits the Component."""

    def prepare(item: Object) -> None:
        if item["kind"] == "Component":
            edit(item)
        elif item["kind"] == "Job":  # the small API would not set the defaults again after an apply
            pod = {"restartPolicy": "Never", "containers": [{"name": "main", "image": "example.org/job"}]}
            item["spec"] = {"template": {"spec": pod}}
        elif item["kind"] == "Deployment":
            del item["spec"]["strategy"], item["spec"]["template"]["spec"]["containers"][0]["resources"]

    async with running_components() as cluster:
        cluster.start_hooks(mode="observe")
        await sap.create_recorded_objects(cluster.user(), prepare)
        await asyncio.sleep(30)
        yield cluster, cluster.user()
