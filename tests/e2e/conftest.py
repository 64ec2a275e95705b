"""One real control plane for the whole run. Each scenario starts its own cloud, webhooks and Metacontroller."""

from __future__ import annotations

import os
from collections.abc import Iterator

import pytest

from tests.e2e.controlplane.cluster import Cluster
from tests.e2e.programs import Unavailable


def pytest_sessionstart() -> None:
    """A real Metacontroller needs the CRDs of the same release."""
    if bool(os.environ.get("METACONTROLLER")) != bool(os.environ.get("METACONTROLLER_CRDS")):
        pytest.exit("METACONTROLLER (its binary) and METACONTROLLER_CRDS (its manifest) go together", returncode=2)


def pytest_collection_modifyitems(items: list[pytest.Item]) -> None:
    """Starts the long tests first, so that no worker is still busy with one when the others have finished.

    Tests with a cluster or an image of their own take longest. While they run, the shared cluster is not needed yet.
    """
    items.sort(key=lambda item: (item.get_closest_marker("real_time") is None, "cluster" in item.fixturenames))


@pytest.fixture(scope="session")
def cluster(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Cluster]:
    made = Cluster(tmp_path_factory.mktemp("cluster"))
    try:
        made.start()
        yield made
    except Unavailable as fault:
        pytest.fail(str(fault), pytrace=False)
    finally:
        made.stop()
