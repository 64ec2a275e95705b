"""A deleted Component keeps its generated passwords as long as a volume may need them."""

from types import SimpleNamespace
from unittest.mock import AsyncMock

import pytest

from hooks.component.controllers.deletion.remaining_volumes import leaves_volumes
from hooks.component.controllers.stores.releases import Release
from hooks.component.stored.revision import StoredRevision
from tests.unit.component.engine.deletions import PVC, component, live
from tests.unit.component.engine.prepared_cluster import FORBIDDEN, UNAVAILABLE, PreparedCluster
from tests.unit.component.stores.prepared_stores import PreparedStores


@pytest.mark.parametrize("failure", [None, FORBIDDEN, UNAVAILABLE])
async def test_a_volume_that_cannot_be_checked_counts_as_existing(failure):
    target = SimpleNamespace(client=PreparedCluster(failures={f"list {PVC}": failure}))
    stored = StoredRevision([live(PVC)], None, "home")
    releases = SimpleNamespace(read_target=AsyncMock(return_value=stored))
    ports = SimpleNamespace(releases=releases, steps=SimpleNamespace(resolve_cluster=AsyncMock(return_value=target)))
    assert await leaves_volumes(component(), Release(), ports) == (failure is not None)


@pytest.mark.parametrize("stored", [None, {"target": "lost"}, {"problem": "it cannot be written"}])
async def test_a_release_whose_manifests_cannot_be_read_may_have_volumes(stored):
    owner = component(status={"release": stored})
    assert await leaves_volumes(owner, Release(), PreparedStores()) == bool(stored)
