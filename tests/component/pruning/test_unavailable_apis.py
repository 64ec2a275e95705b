"""Tests that the objects of an unavailable API group count as unknown, and not as deleted."""

from __future__ import annotations

from collections.abc import AsyncIterator
from contextlib import asynccontextmanager

import pytest

from tests.support.component.scenarios_outages import GROUP, SCENARIOS, with_unavailable_group
from tests.support.faults import KUBE_FOR_HOOKS


async def _is_group_up() -> bool:  # while this is false, API discovery cannot list the kinds of GROUP
    return False


@pytest.mark.parametrize("name", SCENARIOS)
async def test_an_outage_removes_nothing(cluster, user, name) -> None:

    @asynccontextmanager
    async def outage() -> AsyncIterator[None]:
        cluster.net.hosts[KUBE_FOR_HOOKS] = with_unavailable_group(cluster.api.app, GROUP, _is_group_up)
        await cluster.clock.sleep(60)  # the operator caches the result of API discovery for a while
        yield
        cluster.net.hosts[KUBE_FOR_HOOKS] = cluster.api.app

    await SCENARIOS[name](user, outage)
