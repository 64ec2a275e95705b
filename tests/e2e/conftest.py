"""Offers the real control planes, and orders the tests. Each test starts its own cloud, webhooks and Metacontroller."""

from __future__ import annotations

import os
from collections.abc import Iterator

import pytest

from tests.e2e.controlplane.cluster import ControlPlane

MOSTLY_WAITING = ("test_component_sources", "test_gitops", "test_stored")
"""These files use the shared cluster, but wait most of the time. That leaves the cores to other long tests."""


def pytest_sessionstart() -> None:
    """A real Metacontroller needs the CRDs of the same release."""
    if bool(os.environ.get("METACONTROLLER")) != bool(os.environ.get("METACONTROLLER_CRDS")):
        pytest.exit("METACONTROLLER (its binary) and METACONTROLLER_CRDS (its manifest) go together", returncode=2)


def pytest_collection_modifyitems(items: list[pytest.Item]) -> None:
    """Starts the long tests first, so that no worker is still busy with one when the others have finished."""
    items.sort(key=_rank)


def _rank(item: pytest.Item) -> int:
    """Tests with a cluster or an image of their own take longest. Those without a server are the shortest."""
    if item.get_closest_marker("real_time") is None:
        return 2
    return 0 if item.path.stem in MOSTLY_WAITING or {"cluster", "remote_cluster"}.isdisjoint(item.fixturenames) else 1


@pytest.fixture(scope="session")
def cluster(tmp_path_factory: pytest.TempPathFactory) -> Iterator[ControlPlane]:
    """The control plane that all tests of one worker share."""
    with ControlPlane(tmp_path_factory.mktemp("cluster")) as cluster:
        yield cluster


@pytest.fixture
def empty_cluster(tmp_path_factory: pytest.TempPathFactory) -> Iterator[ControlPlane]:
    """A control plane for one test, without the CRDs of other tests."""
    with ControlPlane(tmp_path_factory.mktemp("empty")) as cluster:
        yield cluster
