"""One shared server per worker, with separate mounts for each test, and a private server if a test needs one."""

from __future__ import annotations

import itertools
from collections.abc import Iterator

import pytest

from tests.process.vault.bao import OpenBao, running_dev_server
from tests.process.vault.mounts import VaultMounts
from tests.process.vault.proxy import Proxy


@pytest.fixture(scope="session")
def bao(tmp_path_factory: pytest.TempPathFactory) -> Iterator[OpenBao]:
    """A shared server, which no test may seal or stop."""
    with running_dev_server(tmp_path_factory.mktemp("bao")) as server:
        yield server


@pytest.fixture(scope="session")
def mount_numbers() -> Iterator[int]:
    """Numbers that make the names of mounts unique on the shared server."""
    return itertools.count(1)


@pytest.fixture
def mounts(bao: OpenBao, mount_numbers: Iterator[int]) -> VaultMounts:
    """Separate mounts with the credentials of two tenants."""
    number = next(mount_numbers)
    return VaultMounts(bao, f"kv{number}", f"approle{number}").create()


@pytest.fixture
def proxy(mounts: VaultMounts) -> Iterator[Proxy]:
    with Proxy(mounts.bao.url).running() as proxy_server:
        yield proxy_server


@pytest.fixture
def unshared_bao(tmp_path_factory: pytest.TempPathFactory) -> Iterator[OpenBao]:
    """A private server, which the test may seal and stop."""
    with running_dev_server(tmp_path_factory.mktemp("bao")) as server:
        yield server
