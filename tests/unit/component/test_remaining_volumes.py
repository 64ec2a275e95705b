"""A deleted Component keeps its generated passwords as long as a volume may need them."""

from types import SimpleNamespace
from unittest.mock import AsyncMock

import pytest

from hooks.component.controllers.deletion.remaining_volumes import leaves_volumes
from hooks.component.stored.revision import StoredRevision
from tests.unit.component.engine.deletions import PVC, component, live
from tests.unit.component.engine.prepared_cluster import FORBIDDEN, UNAVAILABLE, PreparedCluster


@pytest.mark.parametrize("failure", [None, FORBIDDEN, UNAVAILABLE])
async def test_a_volume_that_cannot_be_checked_counts_as_existing(failure):
    target = SimpleNamespace(client=PreparedCluster(failures={f"list {PVC}": failure}))
    stored = StoredRevision([live(PVC)], None, "home")
    releases = SimpleNamespace(get_secret=AsyncMock(return_value=None), read_manifests=AsyncMock(return_value=stored))
    ports = SimpleNamespace(releases=releases, steps=SimpleNamespace(resolve_cluster=AsyncMock(return_value=target)))
    assert await leaves_volumes(component(), ports) == (failure is not None)
