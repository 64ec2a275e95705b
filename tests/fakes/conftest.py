"""Clients of new fakes. Their setup takes no virtual time and leaves no task, so it can have its own event loop."""

import asyncio

import pytest

from hooks.common.http import AsyncClient
from tests.fakes.aruba_cloud.harness import CloudClient, logged_in_client
from tests.fakes.kubernetes.widgets import widget_api
from tests.support.time import virtual_loop


@pytest.fixture
def client() -> AsyncClient:
    """The client of a Kubernetes API that serves Widgets."""
    with asyncio.Runner(loop_factory=virtual_loop) as runner:
        return runner.run(widget_api())


@pytest.fixture
def cloud() -> CloudClient:
    """The client of an empty cloud, logged in as `one`."""
    with asyncio.Runner(loop_factory=virtual_loop) as runner:
        return runner.run(logged_in_client())
