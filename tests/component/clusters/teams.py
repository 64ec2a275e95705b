from __future__ import annotations

from collections.abc import AsyncIterator
from contextlib import asynccontextmanager

from tests.support.component.running import ComponentSystem, running_components
from tests.support.rbac import bare_object

NO_CROSS_NAMESPACE = {"cross_namespace_dependencies": False}


@asynccontextmanager
async def two_teams(**settings) -> AsyncIterator[ComponentSystem]:
    async with running_components(**settings) as cluster:
        await cluster.user().apply(bare_object("Namespace", "team-a"))
        yield cluster
