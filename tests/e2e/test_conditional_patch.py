"""A real API server compares an object with a hook call in the same transaction as the patch."""

from __future__ import annotations

import pytest

from hooks.common.clock import SystemClock
from tests.e2e.controlplane.cluster import Cluster
from tests.e2e.system import install
from tests.support.conditional_patch import check_conditional_patch

pytestmark = pytest.mark.real_time


async def test_only_the_true_object_is_patched(cluster: Cluster) -> None:
    async with cluster.client() as kube:
        await install(kube)
        await check_conditional_patch(kube, SystemClock())
